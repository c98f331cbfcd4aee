"""Find the files in a zip file, and refuse those that are unsafe to unpack."""

from collections.abc import Iterator
from functools import partial
from typing import Final
from zipfile import BadZipFile, ZipFile, ZipInfo

from agendaparse.archive.inputs.files import (
    DOWNLOAD_SECONDS,
    MAX_FILE_BYTES,
    is_web,
    members,
    opened_zip,
)
from agendaparse.archive.inputs.found import (
    ZIP,
    FoundFile,
    clean_name,
    failed_request,
    is_hidden,
    is_mac_companion,
    unless_working_file,
    unreadable_file,
)
from agendaparse.errors import SourceError
from agendaparse.readers.containers import BROKEN
from agendaparse.readers.source import HEAD_SIZE

MAX_MEMBERS: Final = 200_000
MAX_RATIO: Final = 200
"""A zip file is refused if it unpacks to more than this times its size and more than `MIN_BOMB_BYTES`."""
MIN_BOMB_BYTES: Final = 256 << 20


def find_in_zip(source: str, size: int | None, seconds: float = DOWNLOAD_SECONDS) -> Iterator[FoundFile]:
    """List the files in a zip file. Nested zip files are not opened."""
    try:
        with opened_zip(source, seconds) as archive:
            found = list(_zip_members(archive, source, size))
    except SourceError as error:
        is_download = is_web(source) and not isinstance(error.__cause__, BadZipFile)
        found = [failed_request(source, error) if is_download else unreadable_file(source, "damaged", str(error))]
    yield from found


def _zip_members(archive: ZipFile, source: str, size: int | None) -> Iterator[FoundFile]:
    entries = members(archive)
    unpacked = sum(member.file_size for member in entries.values())
    packed = size if size is not None else sum(member.compress_size for member in entries.values())
    if len(entries) > MAX_MEMBERS or (unpacked > MIN_BOMB_BYTES and unpacked > MAX_RATIO * packed):
        text = f"{source!r} would unpack from {packed >> 10} kB to {unpacked >> 20} MB in {len(entries)} files."
        yield unreadable_file(source, "unsafe-archive", text)
        return
    for key, member in sorted(entries.items()):
        name = member.filename
        location = f"zip://{key}::{source}"
        if member.is_dir() or is_mac_companion(name):
            continue
        if name.lower().endswith(ZIP):
            yield unreadable_file(
                location, "unsafe-archive", f"{name!r} is a zip file inside a zip file; unpack it first."
            )
        elif is_hidden(name.lstrip("./\\")):
            continue
        elif member.flag_bits & 1:
            yield unreadable_file(location, "encrypted", f"{name!r} is encrypted inside its zip file.")
        elif member.file_size > MAX_FILE_BYTES:
            yield unreadable_file(location, "too-large", f"{name!r} would unpack to {member.file_size >> 20} MB.")
        else:
            found = FoundFile(location, clean_name(name), member.file_size, f"crc:{member.CRC:08x}")
            yield unless_working_file(found, partial(_member_head, archive, member))


def _member_head(archive: ZipFile, member: ZipInfo) -> bytes:
    try:
        with archive.open(member) as file:
            return file.read(HEAD_SIZE)
    except BROKEN:
        return b""
