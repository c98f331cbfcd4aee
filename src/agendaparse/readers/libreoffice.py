"""Convert old Word, rich text and OpenDocument files to .docx by running LibreOffice.

Each file gets its own process and LibreOffice profile, so the user's windows and settings are not touched. The profile
disables macros and linked content.
"""

import subprocess
import time
from dataclasses import replace
from pathlib import Path

from agendaparse import limits
from agendaparse.document import Document
from agendaparse.errors import DamagedError, EncryptedError, NotAPdfError
from agendaparse.readers.source import Source, open_source
from agendaparse.readers.word import read_word
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.runtime.locks import ProcessLock
from agendaparse.runtime.workers import run_program, temporary_folder
from agendaparse.utils.programs import LIBREOFFICE

INSTALL = f"Install LibreOffice ({LIBREOFFICE.advice()}), or open the file in a word processor and save it as .docx."

_RESTART = 81  # the exit code with which LibreOffice asks to be restarted, as it does with every new profile
# The file extension and description of each format that it converts.
_FORMATS = {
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
_one_at_a_time = ProcessLock()


def find_libreoffice() -> str | None:
    """Return the path of the command, or None if it is not installed."""
    if (found := LIBREOFFICE.find()) is None:
        return None
    path = Path(found).resolve()
    binary = path.with_name("soffice.bin")  # run the binary, not its wrapper, so that a timeout ends it
    return str(binary if binary.exists() else path)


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
    extension, name = _FORMATS[kind]
    command = find_libreoffice()
    if command is None:
        raise NotAPdfError(
            f"{source.called} is {name}, which needs LibreOffice, and LibreOffice is not installed.",
            remedy=INSTALL,
        )
    data = source.content()
    if _is_encrypted(data):
        raise EncryptedError(source.name or None, remedy="Open it in Word with its password and save it without one.")
    with temporary_folder("agendaparse-office-") as folder:
        original = folder / f"paper.{extension}"
        original.write_bytes(data)
        converted = folder / "out" / "paper.docx"
        reason = _convert(command, original, converted)
        if not converted.exists():
            raise DamagedError(f"{source.called} cannot be read: {reason}.")
        document = read_word(open_source(converted))
    return replace(document, name=source.name, sha256=source.sha256, media_type=kind)


def _convert(command: str, original: Path, converted: Path) -> str:
    """Convert a file to .docx. Return the reason to report if no output appears."""
    profile = original.with_name("profile")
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
        str(converted.parent),
        str(original),
    ]
    variables = {"TMPDIR": str(original.parent)}  # if it is killed, it leaves its copies of the paper there
    with _one_at_a_time.held():
        deadline = time.monotonic() + limits.MAX_CONVERSION_SECONDS
        while True:
            remaining = deadline - time.monotonic()
            try:
                done = run_program(arguments, remaining, variables)
            except subprocess.TimeoutExpired:
                return f"LibreOffice did not finish it in {limits.MAX_CONVERSION_SECONDS:g} seconds"
            except OSError as error:
                reraise_interruption(error)
                return f"LibreOffice does not start ({error.strerror or error})"
            if done.returncode != _RESTART:
                return "LibreOffice could not convert it"


def _registry() -> str:
    """Return the profile's settings in LibreOffice's XML format."""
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


def _is_encrypted(data: bytes) -> bool:
    """Whether the header of an old Word file has the encryption flag."""
    block = data[512:528]
    return data.startswith(b"\xd0\xcf\x11\xe0") and block[:2] == b"\xec\xa5" and bool(block[11] & 0x01)
