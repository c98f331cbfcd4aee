"""Assemble the review page from the page images, the result and the scripts."""

from __future__ import annotations

import json
import os
from base64 import b64encode
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import nullcontext
from functools import cache
from hashlib import sha256
from importlib.resources import files
from itertools import count
from string import Template
from typing import TYPE_CHECKING, cast

from agendaparse import __version__
from agendaparse.corrections import Corrections
from agendaparse.diagnostics import CATALOGUE
from agendaparse.display.pack_views import coloured_blocks, describe_model, describe_quality
from agendaparse.display.status import CELL_FILLS
from agendaparse.document import Document
from agendaparse.document.reprint import as_printed
from agendaparse.errors import UsageError
from agendaparse.grammar.names.words import MEMBER_TITLES, OFFICE_KINDS, OFFICES, POST_NOMINALS, SHORT_MEMBER_TITLES
from agendaparse.inspection.blocks.tracing import blocks_by_path, number_blocks
from agendaparse.inspection.review.citations import citations_of
from agendaparse.inspection.review.page_images import page_images
from agendaparse.inspection.review.pages import page_blocks
from agendaparse.inspection.review.parts import ReviewData, combine_files
from agendaparse.inspection.review.result import ReviewPage
from agendaparse.inspection.review.saved_work import saved_work
from agendaparse.matching.substantive import source_of_wording
from agendaparse.models import AgendaPack, Motion
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.pipeline.model_options import ModelLike, reader_of
from agendaparse.pipeline.profile import using_profile
from agendaparse.pipeline.stages import run_stages
from agendaparse.profiles import ProfileLike
from agendaparse.readers import FORMS, Form, Ocr, papers_in, read
from agendaparse.readers.source import Source, SourceLike, open_source
from agendaparse.runtime.arguments import checks_types
from agendaparse.runtime.collector import collector_paused
from agendaparse.schema import json_schema
from agendaparse.utils.advice import warn_caller

if TYPE_CHECKING:
    from agendaparse.model_reader.reader import ModelReader

SCRIPTS = (
    "facts.js", "tables.js", "pages.js", "text.js", "changes.js", "consequences.js", "clauses.js", "clause_order.js",
    "votes.js", "validate.js", "typed.js", "editors.js", "saving.js", "last_save.js", "resuming.js", "status.js",
    "notes.js", "citing.js", "corrections.js", "quote.js", "find.js", "keys.js", "review.js",
)  # fmt: skip

_KINDS_OF_COUNCILLOR = (f"{kind} {title}" for kind in OFFICE_KINDS for title in map(str.lower, MEMBER_TITLES))
_OFFICES = sorted({office.rstrip(".") for office in (*OFFICES, *SHORT_MEMBER_TITLES, *_KINDS_OF_COUNCILLOR)})
_cached_schema = cache(json_schema)  # generating it takes longer than the rest of a short page


@checks_types("source", "profile", "model")
def review(
    source: SourceLike | Source | AgendaPack | Sequence[SourceLike | Source],
    *,
    pack: AgendaPack | None = None,
    page: int | None = None,
    lines: tuple[int, int] | None = None,
    password: str | None = None,
    ocr: Ocr = "auto",
    form: Form | None = None,
    corrections: str | os.PathLike[str] | Mapping[str, Corrections] | None = None,
    progress: Callable[[int, int], None] | None = None,
    profile: ProfileLike | None = None,
    model: ModelLike | ModelReader | None = None,
    answers: str | os.PathLike[str] | None = None,
) -> ReviewPage:
    """Make a page that shows a document next to its parsed data, for checking and correcting.

    Args:
        source: A path, bytes or a binary file, as for `parse`; or a list of them for a pack that was published in
            parts. An `AgendaPack` on its own is shown without the document.
        pack: An earlier result for the document, such as one from an archive. If None, the document is parsed.
            So it is if the result is corrected and `corrections` are given, which the page then has as its changes.
        page: The PDF page to show first, from 1.
        lines: For a text or Markdown file, the first and last line to highlight and show first.
        password: The password of an encrypted document.
        ocr: Whether to use OCR on scanned pages, as in `parse`.
        form: The input format, if it should not be detected from the content.
        corrections: Corrections saved from an earlier review, to continue from. They are given as to `parse`.
        profile: The council's own names and wording, as in `parse`.
        progress: Called after each page is rendered, with the number of pages done and the total.
        model: A language model as a second reader, as in `parse`.
        answers: The folder of its stored answers, as in `parse`.

    Returns:
        A self-contained HTML page, as a string. A notebook shows it, and its `save` writes a file for a browser.

    Raises:
        UsageError: The file of corrections is for another paper.
        AgendaParseError: The same errors as `parse`.
    """
    if isinstance(source, AgendaPack):
        return _render_html(ReviewData(source, []), corrections, page)
    if pack is not None and pack.corrections and corrections:
        pack = None
    parts: list[ReviewData] = []
    block_numbers = count(1)
    with using_profile(profile), reader_of(model, answers) as reader, nullcontext() if reader else collector_paused():
        given = source if isinstance(source, list | tuple) else [cast("SourceLike | Source", source)]
        if not given:
            raise UsageError("There is no file to review.", remedy="Give at least one.")
        for file in (paper for part in given for paper in papers_in(open_source(part))):
            document = read(file, password=password, ocr=ocr, form=form)
            is_pdf = document.media_type == FORMS["pdf"]
            with page_images(file, password, document.pages, progress) if is_pdf else nullcontext(()) as images:
                part = _without_images(document, pack, reader, block_numbers)
                parts.append(part._replace(images=list(images)))
    combined = parts[0] if len(parts) == 1 else combine_files(parts)
    return _render_html(combined, corrections, page, lines)


def _without_images(
    document: Document, pack: AgendaPack | None, reader: ModelReader | None, block_numbers: Iterator[int]
) -> ReviewData:
    """The blocks of a file and its result. It is parsed unless the caller gave the `pack`."""
    layout = lay_out_pack(document)
    if layout.source.reprint is None:  # the records of a reprint cite boxes
        number_blocks(layout, block_numbers)
    traced = None
    if pack is None:
        stages = run_stages(layout, reader=reader)
        layout, pack = stages.layout, stages.pack
    elif layout.source.has_block_numbers:
        traced = run_stages(layout).pack
    return ReviewData(pack, page_blocks(as_printed(layout), pack), traced=traced)


def _repeated_wordings(pack: AgendaPack) -> Iterator[tuple[str, tuple[str, int]]]:
    """The path of each substantive motion that has the words of another record, and that record's list and index."""
    for paper, minutes in enumerate(pack.minutes):
        for number, item in enumerate(minutes.items):
            for index, motion in enumerate(item.motions):
                source = source_of_wording(item, index)
                if source is not None and source.text == motion.text:
                    name = "motions" if isinstance(source, Motion) else "resolutions"
                    path = f"minutes[{paper}].items[{number}].motions[{index}]"
                    yield path, (name, getattr(item, name).index(source))


def _without_text(pack: AgendaPack) -> AgendaPack:
    """The pages show the text of a pack, so its sections keep only their coloured tables."""
    tables = zip(pack.sections, coloured_blocks(pack), strict=True)
    sections = tuple(section.model_copy(update={"blocks": tuple(blocks)}) for section, blocks in tables)
    return pack.model_copy(update={"sections": sections})


def _render_html(
    content: ReviewData,
    corrections: str | os.PathLike[str] | Mapping[str, Corrections] | None,
    first: int | None,
    lines: tuple[int, int] | None = None,
) -> ReviewPage:
    pack, pages, images, traced, _ = content
    last = pack.source.page_count
    if first is not None and last and not 1 <= first <= last:
        warn_caller(f"There is no page {first} to show first. Give a PDF page from 1 to {last}.")
    shown = _without_text(pack)
    here = files(__package__)
    script = '"use strict";\n' + "\n".join(here.joinpath(name).read_text("utf-8") for name in SCRIPTS)
    data = {
        "version": __version__,
        "pack": shown.model_dump(mode="json"),
        "result": sha256(shown.model_dump_json(exclude={"source"}).encode()).hexdigest(),  # for which paths hold
        "blocks": dict(blocks_by_path(shown, _without_text(traced) if traced else shown)),
        "pages": pages,
        "citations": citations_of(content._replace(pack=shown)),
        "first": first,
        "lines": lines,
        "quality": " · ".join(filter(None, (describe_quality(pack.quality), describe_model(pack)))),
        "fills": CELL_FILLS,
        "offices": _OFFICES,
        "letters": POST_NOMINALS,
        "wordings": dict(_repeated_wordings(pack)),
        "schema": _cached_schema(),
        "codes": {code: (entry.meaning, f"What to do: {entry.remedy}") for code, entry in CATALOGUE.items()},
        **saved_work(pack, corrections),
    }
    html = Template(here.joinpath("review.html").read_text("utf-8")).substitute(
        style=here.joinpath("review.css").read_text("utf-8"),
        script=script,
        hash=b64encode(sha256(script.encode()).digest()).decode(),  # for the content security policy
        data=json.dumps(data, ensure_ascii=False, separators=(",", ":")).replace("<", "\\u003c"),
        pictures="\n".join(f'<script type="text/plain" id="picture-{n}">{url}</script>' for n, url in images),
    )
    return ReviewPage(html)
