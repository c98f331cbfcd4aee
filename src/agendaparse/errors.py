"""The exceptions a caller may meet, each with an exit code and a remedy.

Everything derives from `AgendaParseError`, so one `except` catches every error that the library raises on purpose. A
document that is merely odd raises nothing: uncertain readings and repairs become a `Diagnostic` in the result.
"""

from __future__ import annotations

import errno
import os
from dataclasses import dataclass
from itertools import takewhile
from sys import platform
from typing import TYPE_CHECKING, ClassVar, Final

if TYPE_CHECKING:
    from agendaparse.models import Diagnostic


@dataclass(frozen=True, slots=True)
class ExitCode:
    """One line of the table of exit codes of the `agendaparse` command.

    Attributes:
        code: The command's exit status.
        name: The name of the corresponding exception, or a word if there is none.
        meaning: What happened, in a sentence.
        remedy: What to do next, in a sentence.
    """

    code: int
    name: str
    meaning: str
    remedy: str


_SQLITE_FULL: Final = 13  # SQLite's error code for a full disk

NOTHING_READ: Final = 7
"""Exit code of `batch` for a source that does not exist or in which nothing could be read."""

EXIT_CODES: tuple[ExitCode, ...] = (
    ExitCode(0, "success", "Every file was parsed.", "Check `quality.needs_review` and `diagnostics` in the output."),
    ExitCode(
        1,
        "AgendaParseError",
        "An error occurred that no other code covers.",
        "If the message does not help, report it with the file and the version (`agendaparse --version`).",
    ),
    ExitCode(
        2,
        "UsageError",
        "An argument or option is invalid.",
        "Run the command with --help to see its options.",
    ),
    ExitCode(
        3,
        "SourceError",
        "The file could not be found, read or written.",
        "Check the path and its permissions.",
    ),
    ExitCode(
        4,
        "NotAPdfError",
        "The file is empty or in an unsupported format, such as a picture or a spreadsheet.",
        "Open the file to see what it is. A failed download may have saved a web page instead.",
    ),
    ExitCode(
        5,
        "EncryptedError",
        "The file is encrypted and the password is missing or wrong.",
        "Give the password with --password, or `parse(source, password=...)` in Python.",
    ),
    ExitCode(
        6,
        "DamagedError",
        "The file is damaged beyond repair, or exceeds a size limit.",
        "Download the file again; if that does not help, ask the council for another copy.",
    ),
    ExitCode(
        NOTHING_READ,
        "nothing-read",
        "A source of `batch` does not exist, or nothing in it could be read.",
        "Check the path in the last line of output. The archive's `files` table gives the reason for each file.",
    ),
)
"""Every exit code of the command, in numerical order."""

_BY_NUMBER = {entry.code: entry for entry in EXIT_CODES}
_BY_NAME = {entry.name: entry for entry in EXIT_CODES}


class AgendaParseError(Exception):
    """Base class of the errors that the library raises on purpose.

    Attributes:
        exit_code: The command's exit status; see `EXIT_CODES`.
        remedy: What to do next, in a sentence. Python prints it under the traceback too.
    """

    exit_code: ClassVar[int] = 1
    remedy: str

    def __init__(self, message: str, *, remedy: str | None = None) -> None:
        """Create the error.

        Args:
            message: What happened, in a sentence, with the file's name if it is known.
            remedy: What to do next. The default is the remedy of the exit code.
        """
        from agendaparse.url_secrets import without_login  # too slow for `import agendaparse`

        super().__init__(without_login(message))
        self.remedy = remedy or _BY_NUMBER[self.exit_code].remedy
        self.add_note(f"What to do: {self.remedy}")

    def _render_traceback_(self) -> list[str]:
        """Give IPython the call and the message, without the library's own frames. `%debug` still has them."""
        import traceback
        from pathlib import Path  # like `traceback`, too slow for `import agendaparse`

        package = str(Path(__file__).parent) + os.sep
        frames = traceback.extract_tb(self.__traceback__)[1:]  # the first is IPython's
        callers = list(takewhile(lambda frame: not frame.filename.startswith(package), frames))
        calls = [f"Line {frame.lineno} in {frame.name}: {frame.line}" for frame in callers]
        return [*calls, f"{type(self).__name__}: {self}", *self.__notes__]


class AgendaParseWarning(UserWarning):
    """The records that an `extract_` function or a data frame gives may be wrong or incomplete.

    It also reports a likely mistake in a call that still returns, such as a committee that the archive lacks, and a
    backup that an export kept.

    Attributes:
        diagnostic: The problem, with its code and page.
    """

    def __init__(self, message: str, diagnostic: Diagnostic | None = None) -> None:
        """Create the warning."""
        super().__init__(message)
        self.diagnostic = diagnostic


class UsageError(AgendaParseError):
    """An argument is invalid, such as an unknown engine or page range."""

    exit_code = 2


class MissingExtraError(UsageError, ImportError):
    """An optional dependency is not installed. A handler for either base class catches it."""


class ModelError(UsageError):
    """The model's server refuses every request: the key is wrong, the model is unknown or the credit is spent."""


class SourceError(AgendaParseError):
    """The file could not be found or read."""

    exit_code = 3

    @classmethod
    def for_path(cls, path: str | os.PathLike[str], reason: OSError) -> SourceError:
        """Create the error for a file that could not be read.

        Args:
            path: The path that was given.
            reason: The operating system's error.
        """
        name = os.fspath(path)
        is_missing = (
            isinstance(reason, FileNotFoundError) or reason.errno == errno.EINVAL
        )  # Windows forbids "*" and ":"
        if is_missing and "://" in name:
            return MissingFileError(
                f"{name!r} does not exist as a file: it is a URL.",
                remedy="Check the address. Download the file first, or give its URL to `batch` or `run_batch`.",
            )
        if is_missing and "*" in name:
            return MissingFileError(
                f"{name!r} does not exist as a file: it is a pattern.",
                remedy="Check that it matches some files. Loop over `glob.glob(pattern)`, or give it to `batch`.",
            )
        if isinstance(reason, FileNotFoundError):
            return MissingFileError(f"{name!r} does not exist.", remedy="Check the spelling and the current folder.")
        if isinstance(reason, IsADirectoryError) or (_is_denied_on_windows(reason) and _can_list(name)):
            return cls(
                f"{name!r} is a folder, not a file.",
                remedy="Give the files in it, or parse them all with `agendaparse batch`.",
            )
        if _is_denied_on_windows(reason) and os.path.isfile(name):
            return cls(f"{name!r} is open in another program, or protected.", remedy="Close it, or ask for access.")
        if isinstance(reason, PermissionError):
            return cls(f"No permission to read {name!r}.", remedy="Ask for permission to read it, or copy it.")
        return cls(f"{name!r} could not be read: {reason.strerror or reason}.")

    @classmethod
    def for_writing(cls, path: str | os.PathLike[str], reason: Exception) -> SourceError:
        """Create the error for a file or folder that could not be written.

        Args:
            path: The file or folder.
            reason: The error from the operating system or SQLite.
        """
        name = os.fspath(path)
        number = getattr(reason, "errno", None)
        sqlite_code = getattr(reason, "sqlite_errorcode", None)
        if number in (errno.ENOSPC, errno.EDQUOT, errno.EFBIG) or sqlite_code == _SQLITE_FULL:
            return cls(
                f"There is no space on the disk for {name!r}.",
                remedy="Free some space or choose a path on another disk, then run the same command again.",
            )
        if _is_denied_on_windows(reason) and os.path.isfile(name):
            return cls(
                f"{name!r} is open in another program, or read-only.",
                remedy="Close it and run the same command again, or choose another path.",
            )
        if isinstance(reason, PermissionError) or number == errno.EROFS:
            return cls(
                f"No permission to write to {name!r}.",
                remedy="Ask for permission to write there, or choose another folder.",
            )
        if isinstance(reason, IsADirectoryError):
            return cls(f"{name!r} could not be written: it is a folder.", remedy="Add the name of a file to the path.")
        if isinstance(reason, FileNotFoundError | NotADirectoryError):
            return cls(f"The folder for {name!r} does not exist.", remedy="Create the folder, or check the spelling.")
        return cls(
            f"{name!r} could not be written: {getattr(reason, 'strerror', None) or reason}.",
            remedy="Check the disk, or choose another path.",
        )


def _is_denied_on_windows(reason: Exception) -> bool:
    """Windows also denies permission to open a folder as a file, and to use a file that another program has open."""
    return platform == "win32" and isinstance(reason, PermissionError)


def _can_list(path: str) -> bool:
    try:
        os.scandir(path).close()
    except OSError:
        return False
    return True


class MissingFileError(SourceError, FileNotFoundError):
    """A file or an archive does not exist. A handler for either base class catches it."""

    errno = errno.ENOENT


class DownloadTimeoutError(SourceError):
    """A file was not downloaded within the time limit."""

    @classmethod
    def after(cls, url: str, seconds: float) -> DownloadTimeoutError:
        """Create the error for a URL and its time limit."""
        return cls(f"{url!r} was not downloaded in {seconds:g} seconds.", remedy="Run again with a longer --timeout.")


class ParseTimeoutError(AgendaParseError, TimeoutError):
    """A parse did not finish within its `timeout`."""

    @classmethod
    def after(cls, seconds: float) -> ParseTimeoutError:
        """Create the error for a time limit."""
        return cls(
            f"The parse did not finish within its timeout of {seconds:g} s.",
            remedy="Give a longer timeout, or read less with `pages` or `ocr=False`.",
        )


class NotAPdfError(AgendaParseError):
    """The file is empty, or in a format that is unsupported or unknown.

    Attributes:
        kind: The kind of file if it cannot be a paper, such as "spreadsheet" or "picture"; else None.
    """

    exit_code = 4
    kind: str | None = None

    @classmethod
    def for_file(cls, name: str, what: str, *, remedy: str | None = None) -> NotAPdfError:
        """Create the error for content that is not a paper.

        Args:
            name: The name of the file; empty if it has none.
            what: A description such as "is a spreadsheet".
            remedy: What to do next, if the format suggests more than the usual remedy.
        """
        message = f"{repr(name) if name else 'The source'} cannot be parsed: it {what}."
        return cls(message, remedy=remedy)


class EncryptedError(AgendaParseError):
    """The file is encrypted, and no password or a wrong one was given.

    Attributes:
        password_given: True if a wrong password was given, False if none was given.
    """

    exit_code = 5
    password_given: bool

    def __init__(self, name: str | None = None, *, password_given: bool = False, remedy: str | None = None) -> None:
        """Create the error.

        Args:
            name: The name of the file, if it has one.
            password_given: Whether a password was given, and so was wrong.
            remedy: What to do next, if giving a password would not help.
        """
        what = repr(name) if name else "The PDF"
        if password_given:
            message = f"{what} is encrypted and the password is wrong."
            remedy = remedy or "Check the password, including capital letters and spaces."
        else:
            message = f"{what} is encrypted and no password was given."
        super().__init__(message, remedy=remedy)
        self.args = (name,)
        self.password_given = password_given
        self._message = message

    def __str__(self) -> str:
        """Return what happened, in a sentence."""
        return self._message


class DamagedError(AgendaParseError):
    """The file is damaged beyond repair. A single damaged page is a `page-unreadable` diagnostic instead."""

    exit_code = 6


class TooLargeError(DamagedError):
    """The input exceeds one of the limits in `agendaparse.limits`, all of which are far above real papers."""

    @classmethod
    def beyond(cls, name: str, limit: int, unit: str) -> TooLargeError:
        """Create the error for an exceeded limit.

        Args:
            name: The name of the file.
            limit: The limit.
            unit: What it counts, in the plural.
        """
        return cls(
            f"{name} is too large to read: it has more than {limit:,} {unit}.",
            remedy="Check that it is the file you meant. If it is, split it and parse the parts as a list.",
        )


_FAILURE_REASONS: tuple[tuple[type[BaseException], str], ...] = (
    (EncryptedError, "encrypted"),
    (DamagedError, "damaged"),
    (NotAPdfError, "not-a-pdf"),
    (DownloadTimeoutError, "timeout"),
    (SourceError, "unreadable"),
    (MemoryError, "memory"),
)


def failure_reason(error: BaseException) -> str:
    """Classify why a file could not be parsed, as in the archive's `files.reason`. A bug is "defect"."""
    return next((reason for kind, reason in _FAILURE_REASONS if isinstance(error, kind)), "defect")


def explain_exit(code: int | str) -> str | None:
    """Explain an exit code or an exception by its number or name.

    Args:
        code: A number (5 or "5") or a name ("EncryptedError").

    Returns:
        A few lines of text, or None when there is no such exit code.
    """
    number = isinstance(code, int) or code.isdecimal()
    entry = _BY_NUMBER.get(int(code)) if number else _BY_NAME.get(str(code))
    if entry is None:
        return None
    return f"exit code {entry.code} ({entry.name})\n{entry.meaning}\nWhat to do: {entry.remedy}"
