"""Joins a review: the pages, the facts and the scripts in one file that needs nothing else."""

from __future__ import annotations

import json
import os
from base64 import b64encode
from collections.abc import Callable, Iterator, Sequence
from hashlib import sha256
from html import escape
from importlib.resources import files
from string import Template
from typing import Any, cast

from agendaparse import __version__
from agendaparse.api import gather
from agendaparse.corrections import judge, load_corrections
from agendaparse.corrections.find import split_path, steps_of
from agendaparse.diagnostics import CATALOGUE
from agendaparse.display.review.pages import pictures, read_pages
from agendaparse.display.review.parts import Part, put_together
from agendaparse.layout import lay_out
from agendaparse.models import AgendaPack
from agendaparse.pipeline.profile import using_profile
from agendaparse.profiles import ProfileLike
from agendaparse.readers import FORMS, Form, Ocr, Source, SourceLike, open_source, read
from agendaparse.schema import json_schema

SCRIPTS = ("facts.js", "pages.js", "corrections.js", "quote.js", "find.js", "review.js")


def review(
    source: SourceLike | Source | AgendaPack | Sequence[SourceLike | Source],
    *,
    pack: AgendaPack | None = None,
    page: int | None = None,
    password: str | None = None,
    ocr: Ocr = "auto",
    form: Form | None = None,
    corrections: str | os.PathLike[str] | None = None,
    progress: Callable[[int, int], None] | None = None,
    profile: ProfileLike | None = None,
) -> str:
    """Show a document beside what was read from it.

    Args:
        source: What `parse` takes: a path, bytes, or a file open in binary mode; a list of them for a pack that was
            published in parts. A pack alone is shown without pages.
        pack: What was read from it before, such as a pack of an archive; it is parsed when None.
        page: The physical page to show first, from 1.
        password: What opens an encrypted document.
        ocr: Whether pages that are pictures are read by OCR, as in `parse`.
        form: What to read the content as, where it would be taken for another form.
        corrections: What was saved in an earlier review of the paper, to go on from: a file, or a folder of them.
        progress: Called after each page drawn with the number of pages done and the number of all.
        profile: The council's own names and wording, as in `parse`.

    Returns:
        An HTML page that works from a file, without a network: write it to one and open it in a browser.

    Raises:
        AgendaParseError: What `parse` raises.
    """
    if isinstance(source, AgendaPack):
        return _joined(source, [], iter(()), corrections, page)
    parts: list[Part] = []
    with using_profile(profile):
        for one in source if isinstance(source, list | tuple) else [cast("SourceLike | Source", source)]:
            file = one if isinstance(one, Source) else open_source(one)
            document = read(file, password=password, ocr=ocr, form=form)
            drawn: Iterator[tuple[int, str]] = iter(())
            if document.media_type == FORMS["pdf"]:
                drawn = pictures(file, password, document.pages, progress)
            laid = lay_out(document)
            read_pack = pack or gather(laid)
            parts.append(Part(read_pack, read_pages(laid, read_pack), drawn))
    whole = parts[0] if len(parts) == 1 else put_together(parts)
    return _joined(*whole, corrections, page)


def _title(pack: AgendaPack) -> str:
    """The meeting that a pack is of, and its file."""
    told = pack.meeting or next(iter(pack.minutes), None)
    day = f"{told.date.day} {told.date:%B %Y}" if told and told.date else None
    named = (told and (told.committee or told.council), day, pack.source.name)
    return " · ".join(part for part in named if part) or "A document"


def _resumed(pack: AgendaPack, corrections: str | os.PathLike[str] | None) -> dict[str, object]:
    """Saved corrections: those that still change something, where they belong now, and the others as they are."""
    known = {} if corrections is None else load_corrections(corrections)
    mine = known.get(pack.source.sha256)
    result = pack.model_dump(mode="json") if mine else {}
    verdicts = [judge(result, change) for change in mine.changes] if mine else []
    settled = [verdict.change.model_dump(mode="json") for verdict in verdicts if verdict.state in ("right", "lost")]
    changes = []
    for verdict in verdicts:
        if verdict.state in ("wrong", "otherwise") and verdict.found is not None:
            change, steps = verdict.change, verdict.found.steps
            if change.action != "strike":
                steps += split_path(change.path)[1] if change.action == "correct" else steps_of(change.path)[-1:]
            changes.append({"action": change.action, "steps": steps, "value": change.value})
    follows = (*mine.follows, mine.saved) if mine else ()
    return {"changes": changes, "settled": settled, "follows": follows}


def _joined(
    pack: AgendaPack,
    pages: list[dict[str, Any]],
    drawn: Iterator[tuple[int, str]],
    corrections: str | os.PathLike[str] | None,
    first: int | None,
) -> str:
    here = files(__package__)
    script = '"use strict";\n' + "\n".join(here.joinpath(name).read_text("utf-8") for name in SCRIPTS)
    data = {
        "version": __version__,
        "pack": pack.model_dump(mode="json", exclude={"sections": {"__all__": {"blocks"}}}),  # the pages show the text
        "pages": pages,
        "first": first,
        "schema": json_schema(),
        "codes": {code: (entry.meaning, f"What to do: {entry.remedy}") for code, entry in CATALOGUE.items()},
        **_resumed(pack, corrections),
    }
    return Template(here.joinpath("review.html").read_text("utf-8")).substitute(
        title=escape(_title(pack)),
        style=here.joinpath("review.css").read_text("utf-8"),
        script=script,
        hash=b64encode(sha256(script.encode()).digest()).decode(),  # no other script may run, nothing may be loaded
        data=json.dumps(data, ensure_ascii=False, separators=(",", ":")).replace("<", "\\u003c"),
        pictures="\n".join(f'<script type="text/plain" id="picture-{n}">{address}</script>' for n, address in drawn),
    )
