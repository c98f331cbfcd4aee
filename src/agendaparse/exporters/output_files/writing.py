"""Write an output atomically, or through a link, pipe or device."""

import errno
import os
import stat
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from agendaparse.errors import SourceError
from agendaparse.exporters.output_files.backups import back_up_likely_paper
from agendaparse.utils.atomic import atomic_write


@contextmanager
def writing_output(path: Path, *, create_folder: bool = False, first_input: Path | None = None) -> Iterator[Path]:
    """Yield a temporary file, whose content goes to `path` if the block succeeds.

    A file is replaced atomically, and keeps its permissions. A link, pipe or device stays, and gets the content.
    A file that may be a paper is first copied to a backup. `first_input` is the first file that a command reads.

    Raises:
        SourceError: The output cannot be written.
    """
    if is_stream(path):
        with _copying_to(path) as draft:
            yield draft
        return
    target = link_target(path)
    with atomic_write(target) as draft:
        if create_folder:
            target.parent.mkdir(parents=True, exist_ok=True)
        draft.touch(0o600 if target.is_file() else 0o666)  # a file that exists may be private
        yield draft
        back_up_likely_paper(path, draft, first_input)
        keep_permissions(target, draft)


def save_output(path: Path, content: bytes) -> None:
    """Write like `Path.write_bytes`, and with its errors, but atomically wherever the file can be replaced.

    A file may be writable but not replaceable: its folder is read-only, or on Windows a viewer has it open.
    """
    if path.exists() and not os.access(path, os.W_OK):
        raise PermissionError(errno.EACCES, os.strerror(errno.EACCES), str(path))
    try:
        with writing_output(path) as draft:
            draft.write_bytes(content)
    except SourceError as error:
        reason = error.__cause__
        assert isinstance(reason, OSError)
        if reason.errno not in (errno.EACCES, errno.EBUSY, errno.EPERM, errno.EROFS):
            raise OSError(reason.errno, reason.strerror, str(path)) from None  # the number selects the subclass
        path.write_bytes(content)


def link_target(path: Path) -> Path:
    """The file that a symbolic link leads to. Any other path stays as it was typed, for messages."""
    return Path(os.path.realpath(path)) if os.path.islink(path) else path


def is_stream(path: Path) -> bool:
    """Whether a path is a pipe or a device, or a link such as /dev/stdout to the file that the shell has opened."""
    try:
        status = path.stat()
        if stat.S_ISREG(status.st_mode):
            return path.is_symlink() and any(os.path.samestat(status, os.fstat(number)) for number in (1, 2))
    except OSError:
        return False
    return not stat.S_ISDIR(status.st_mode)


def keep_permissions(old: Path, new: Path) -> None:
    """Give a file the group, owner and mode of the one that it will replace, as far as the system allows."""
    if not hasattr(os, "chown") or not old.is_file():  # on Windows, a file inherits its folder's permissions
        return
    status = old.stat()
    with suppress(OSError):
        os.chown(new, -1, status.st_gid)
        os.chown(new, status.st_uid, -1)  # only root may
    with suppress(OSError):  # some filesystems have no modes
        new.chmod(stat.S_IMODE(status.st_mode))


@contextmanager
def _copying_to(stream: Path) -> Iterator[Path]:
    """Yield a file and then copy it to a stream, in which a writer such as SQLite could not seek."""
    import shutil
    import tempfile

    try:
        with tempfile.TemporaryDirectory() as folder:
            draft = Path(folder, "output")
            yield draft
            with draft.open("rb") as content, stream.open("ab") as destination:
                shutil.copyfileobj(content, destination)
    except SourceError:  # a missing input is an `OSError` too
        raise
    except OSError as error:
        raise SourceError.for_writing(stream, error) from error
