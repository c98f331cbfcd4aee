"""LibreOffice, run as a command: old Word files, rich text and OpenDocument come back as .docx.

Each file gets a process and a profile of its own, so that no other window or setting of the user's is touched. The
profile forbids macros and everything that a file would fetch from elsewhere.
"""

from __future__ import annotations

import shutil
import subprocess
import tempfile
import threading
import time
from dataclasses import replace
from pathlib import Path

from agendaparse import limits
from agendaparse.document import Document
from agendaparse.errors import DamagedError, EncryptedError, NotAPdfError
from agendaparse.readers.source import Source, open_source
from agendaparse.readers.word import read_word

INSTALL = (
    "Install LibreOffice (on Debian: apt-get install --no-install-recommends libreoffice-writer), or open the file in "
    "a word processor and save it as .docx."
)

_RESTART = 81  # what it ends with when it wants to be started again, as with every new profile
_PLACES = ("/Applications/LibreOffice.app/Contents/MacOS/soffice", r"C:\Program Files\LibreOffice\program\soffice.exe")
# Ending and name of each form it reads for us.
_FORMS = {
    "application/msword": ("doc", "an old Word document (.doc)"),
    "application/rtf": ("rtf", "a rich-text document (.rtf)"),
    "application/vnd.oasis.opendocument.text": ("odt", "an OpenDocument text (.odt)"),
}
_SETTINGS = (
    ("Common/Security/Scripting", "MacroSecurityLevel", "3"),
    ("Common/Security/Scripting", "DisableMacrosExecution", "true"),
    ("Common/Security/Scripting", "DisableActiveContent", "true"),
    ("Common/Security/Scripting", "BlockUntrustedRefererLinks", "true"),
    ("Writer/Content/Update", "Link", "0"),
)
_one_at_a_time = threading.Lock()


def find_libreoffice() -> str | None:
    """The command, or None where it is not installed."""
    found = shutil.which("soffice") or shutil.which("libreoffice")
    path = Path(found).resolve() if found else next((place for place in map(Path, _PLACES) if place.exists()), None)
    if path is None:
        return None
    itself = path.with_name("soffice.bin")  # what the command starts: ended with us, which its children are not
    return str(itself if itself.exists() else path)


def read_office(source: Source, kind: str) -> Document:
    """Read a file through LibreOffice.

    Args:
        source: What to read.
        kind: Its media type: that of .doc, .rtf or .odt.

    Returns:
        The document, as if it had been saved as .docx.

    Raises:
        NotAPdfError: LibreOffice is not installed.
        EncryptedError: The file is locked.
        DamagedError: LibreOffice cannot read it, or not in time.
    """
    ending, name = _FORMS[kind]
    command = find_libreoffice()
    if command is None:
        raise NotAPdfError(
            f"{source.called} is {name}, which needs LibreOffice, and LibreOffice is not installed.",
            remedy=INSTALL,
        )
    data = source.content()
    if _is_locked(data):
        raise EncryptedError(source.name or None, remedy="Open it in Word with its password and save it without one.")
    with tempfile.TemporaryDirectory(prefix="agendaparse-office-") as folder:
        given = Path(folder) / f"paper.{ending}"
        given.write_bytes(data)
        made = Path(folder) / "out" / "paper.docx"
        said = _convert(command, given, made)
        if not made.exists():
            raise DamagedError(f"{source.called} cannot be read: {said}.")
        document = read_word(open_source(made))
    return replace(document, name=source.name, sha256=source.sha256, media_type=kind)


def _convert(command: str, given: Path, made: Path) -> str:
    """Have a file written as .docx; what was wrong where none comes of it."""
    profile = given.with_name("profile")
    settings = profile / "user" / "registrymodifications.xcu"
    settings.parent.mkdir(parents=True)
    settings.write_text(_registry(), encoding="utf-8")
    arguments = [
        command,
        f"-env:UserInstallation={profile.as_uri()}",
        "--headless",
        "--norestore",
        "--convert-to",
        "docx:MS Word 2007 XML",
        "--outdir",
        str(made.parent),
        str(given),
    ]
    with _one_at_a_time:
        deadline = time.monotonic() + limits.MAX_CONVERSION_SECONDS
        while True:
            left = deadline - time.monotonic()
            try:
                done = subprocess.run(
                    arguments, capture_output=True, check=False, timeout=max(left, 0.1), stdin=subprocess.DEVNULL
                )
            except subprocess.TimeoutExpired:
                return f"LibreOffice did not finish it in {limits.MAX_CONVERSION_SECONDS:g} seconds"
            except OSError as error:
                return f"LibreOffice does not start ({error.strerror or error})"
            if done.returncode != _RESTART:
                return "LibreOffice could not convert it"


def _registry() -> str:
    """The settings of a profile, as LibreOffice keeps them."""
    items = "".join(
        f'<item oor:path="/org.openoffice.Office.{path}"><prop oor:name="{name}" oor:op="fuse">'
        f"<value>{value}</value></prop></item>"
        for path, name, value in _SETTINGS
    )
    return (
        '<?xml version="1.0" encoding="UTF-8"?><oor:items xmlns:oor="http://openoffice.org/2001/registry" '
        f'xmlns:xs="http://www.w3.org/2001/XMLSchema" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">{items}'
        "</oor:items>"
    )


def _is_locked(data: bytes) -> bool:
    """Whether an old Word file says in its first block that it is encrypted."""
    block = data[512:528]
    return data.startswith(b"\xd0\xcf\x11\xe0") and block[:2] == b"\xec\xa5" and bool(block[11] & 0x01)
