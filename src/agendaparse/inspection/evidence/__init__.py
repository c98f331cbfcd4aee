"""Show the source of a value: a strip of its page or some lines of its file, with a highlight."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from textwrap import shorten
from typing import TYPE_CHECKING, Any, Protocol, cast, runtime_checkable

from agendaparse.errors import UsageError
from agendaparse.inspection.evidence.boxes import draw_boxes
from agendaparse.inspection.evidence.files import choose_file
from agendaparse.inspection.evidence.lines import draw_lines, text_lines
from agendaparse.inspection.evidence.places import CitedFile, CitedPlace, cited_places
from agendaparse.inspection.picture import draw_text
from agendaparse.models import AgendaPack
from agendaparse.models.common import describe_lines
from agendaparse.readers import only_paper
from agendaparse.readers.source import Source, SourceLike, open_source
from agendaparse.runtime.arguments import checks_types
from agendaparse.utils.grouping import group_by

if TYPE_CHECKING:
    from PIL.Image import Image

MAX_PAGES = 12  # a person can be named on hundreds of pages of an archive
CAPTION_HEIGHT = 26  # pixels
CAPTION_FILL = "#eceff1"


@runtime_checkable
class Originals(Protocol):
    """A collection that can find the files of its packs, as an archive does."""

    def source(self, sha256: str) -> Source:
        """Return the file with this hash."""


@checks_types("source")
def show_evidence(
    source: SourceLike | Sequence[SourceLike] | Originals,
    record: Any,
    *,
    password: str | None = None,
    pack: AgendaPack | None = None,
) -> Image:
    """Show where a record is printed.

    Args:
        source: The PDF, text or Markdown file that was parsed, as a path, bytes or a binary file; or a list of the
            files of a merged pack. For a result from an archive, pass the archive, which finds the files.
        record: Any record that has `where`, or one `Where`; a hit, row, person, meeting or history from an archive;
            a row of a data frame with `brief=False`; or a list of these.
        password: The password of an encrypted document.
        pack: The pack that the record is from, which identifies its file by the hash. Without it, a file is accepted
            if the record's words or votes are in the cited place, or if it has none to look for, as a `Where` has none.

    Returns:
        An image with a highlighted strip of each cited page or range of lines. A notebook displays it.

    Raises:
        UsageError: The record cites no position, or is not from this file.
        SourceError: The file cannot be found or read.
        EncryptedError: The password is missing or wrong.
        DamagedError: The file cannot be opened.
    """
    from PIL import Image

    _reject_result_as_file(source)
    groups = list(group_by(cited_places(record), lambda place: (place.file, place.lines or place.page)).values())
    shown = groups[:MAX_PAGES]
    files = _files(source, [place for group in shown for place in group], pack, password)
    strips = list(_strips(shown, files, password))
    if not strips:
        raise _not_in_file(record, list(files))
    if len(groups) > MAX_PAGES:
        strips.append(_caption(f"… and {len(groups) - MAX_PAGES} more places", strips[0].width))
    image = Image.new("RGB", (max(strip.width for strip in strips), sum(strip.height for strip in strips)), "white")
    top = 0
    for strip in strips:
        image.paste(strip, (0, top))
        top += strip.height
    return image


def _reject_result_as_file(source: object) -> None:
    if isinstance(source, AgendaPack):
        names = [file.name or "pack.pdf" for file in source.source.files or [source.source]]
        raise UsageError(
            "show_evidence needs the file that was parsed, because a pack does not keep its pages.",
            remedy=f"Give its path: show_evidence({names if len(names) > 1 else names[0]!r}, record).",
        )


def _files(
    source: SourceLike | Sequence[SourceLike] | Originals,
    places: Sequence[CitedPlace],
    pack: AgendaPack | None,
    password: str | None,
) -> dict[CitedFile, Source | None]:
    """Each cited file, or None if it is not among the sources."""
    by_file = group_by(places, lambda place: place.file)
    if isinstance(source, Originals):
        return {cited: source.source(cited.sha256) if cited.sha256 else None for cited in by_file}
    sources = source if isinstance(source, list | tuple) else [cast("SourceLike", source)]
    given = [open_source(entry) for entry in sources]
    return {cited: choose_file(given, own, pack, password) for cited, own in by_file.items()}


def _strips(
    groups: Sequence[list[CitedPlace]], files: dict[CitedFile, Source | None], password: str | None
) -> Iterator[Image]:
    """Draw each group of places, which share a page or their lines, below its caption."""
    for group in groups:
        first = group[0]
        file = files[first.file]
        caption = first.caption or (first.file.name if len(files) > 1 else None)
        strip = None
        if file and first.lines:
            strip = draw_lines(text_lines(only_paper(file)), *first.lines)
            caption = caption or ", ".join(filter(None, (file.name, describe_lines(first.lines))))
        elif file and first.page:
            strip = draw_boxes(only_paper(file), first.page, [place.box for place in group if place.box], password)
        if strip is not None:
            if caption:
                yield _caption(caption, strip.width)
            yield strip


def _not_in_file(record: object, cited: Sequence[CitedFile]) -> UsageError:
    remedy = "Give the file that it was parsed from"
    if names := [file.name for file in cited if file.name]:
        remedy += f": {', '.join(names)}."
    elif cited:
        remedy += ". If its words were corrected since, also give `pack`."
    else:
        remedy += ". Word and HTML files have no positions, but `review` shows their sources."
    return UsageError(f"{shorten(repr(record), 120)} cites no position in this file.", remedy=remedy)


def _caption(text: str, width: int) -> Image:
    """A caption for the strip below it."""
    from PIL import Image, ImageDraw

    caption = Image.new("RGB", (width, CAPTION_HEIGHT), CAPTION_FILL)
    draw_text(ImageDraw.Draw(caption), 8, 5, text, "black", CAPTION_FILL)
    return caption
