"""The title block of a report: what its labels and its loose lines say."""

from __future__ import annotations

import datetime as dt
from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.addressed import EDGE, NONE, addressed, as_name, before_date, body_and_date, is_date_line
from agendaparse.grammar.bodies import is_committee, is_council_name
from agendaparse.grammar.dates import find_dates, parse_date
from agendaparse.grammar.label_words import Field
from agendaparse.grammar.labels import is_generic_title, is_release_status, parse_yes_no, ticked
from agendaparse.grammar.pages import item_stamp
from agendaparse.grammar.people import opens_with_person
from agendaparse.grammar.references import find_reference
from agendaparse.grammar.report_headings import heading_kind
from agendaparse.grammar.text import fold
from agendaparse.models.common import Where
from agendaparse.models.report import Consideration, Report
from agendaparse.roles.report.anatomy import Anatomy, Entry, Section
from agendaparse.roles.report.labels import is_status
from agendaparse.roles.report.titles import item_in, title_of
from agendaparse.split.paper import Paper

_POINTED = regex.compile(r"\b(\d{1,2})\.(\d{1,2})\.(\d\d)\b")  # "4.5.31", a day only behind the label of one
_KEY_NUMBER = regex.compile(r"key\s+decision\s+(?:no|number|ref|reference)\b\W*(?=[\p{L}\d/.-]*\d)", regex.IGNORECASE)
_DATE_OF = regex.compile(
    r"(?P<body>.+?(?:committee|cabinet|council|board|panel|executive|forum))\s+(?:meeting\s+)?date(?:\s+\d{4}/\d\d(?:\d\d)?)?",
    regex.IGNORECASE,
)
_LED_BY_BODY = regex.compile(
    r"(?P<body>(?:\p{Lu}[\p{L}’']*,?\s+(?:(?:and|&|of)\s+)?){1,5}?(?:Committee|Panel|Board|Forum))\s+\p{L}"
)
_SAID_KEY = regex.compile(
    r"\b(?:this|it|(?:this|the)\s+(?:matter|report|item|decision|proposal))\s+(?:is|represents|constitutes)\s+"
    r"(?P<not>not\s+)?(?:(?:deemed|considered)\s+(?:to\s+be\s+)?)?(?P<not>not\s+)?a\s+key\s+decision\b",
    regex.IGNORECASE,
)
_OF_ITEM = regex.compile(
    r"(?:agenda\s+)?item\s+(?:no\.?\s*)?(?P<item>\d{1,3}(?:\.\d)?[a-z]?)\s*[:–-]\s+(?P<title>\S.*)",
    regex.IGNORECASE | regex.DOTALL,
)
_PAPER = regex.compile(
    r"(?:(?:\p{L}+\s+)?(?:report|paper)\s+)?(?:(?:no|number|ref|reference)\.?\s*:?\s*)?"
    r"(?P<ref>(?-i:[A-Z]{1,6})[-/ ]?\d[\da-z]*(?:[/.\-][\da-z]+)*)",
    regex.IGNORECASE,
)
_JOINED = regex.compile(r"^(?:and|&|then)\s+")
_ARTICLE = regex.compile(r"^the\s+", regex.IGNORECASE)
_END = 6  # lines of a signature
_OF_REPORT = frozenset(("date of report", "dated", "date written"))
_SITES = frozenset(
    ("site", "site address", "location", "address", "address of site", "site location", "application site")
)


def read_title_block(anatomy: Anatomy, paper: Paper, ctx: Context) -> Report:
    """Read the labels, and the lines without label, of a title block: the report as far as they tell it.

    Args:
        anatomy: The report, cut up.
        paper: Where it stands; its title names a report that prints none, its running heads who meets and when.
        ctx: For citing.
    """
    labels = [entry for entry in anatomy.labels if not entry.back]
    counted = next((match for entry in labels if entry.kind == "title" and (match := item_in(entry.value))), None)
    committee, date = _committee_and_date(labels, anatomy.loose)
    date = date or _signed_on(anatomy.sections)
    if committee is None and date is None:
        committee, date = _in_title([piece.text for piece in anatomy.loose if piece.may_be("heading")])
    if committee is None and date is None and paper.pages:
        committee, date = _committee_and_date((), [Block("paragraph", f.text) for f in paper.pages[0].furniture])
        date = date if committee is not None else None  # a day alone may be that of the print
    title, title_at = title_of(anatomy, committee)
    author = _first(labels, "author") or _first(labels, "report_author")
    author = addressed(author).author if author else None
    if author is None and not labels:
        author = next((piece.text for piece in anatomy.loose if opens_with_person(piece.text)), None)
    release = anatomy.release.text if anatomy.release is not None else None
    keys = [e for e in anatomy.labels if e.kind == "key_decision"]
    key = next((e for e in keys if _answer(e.value) is not None), keys[0] if keys else None)
    lines = [text for piece in anatomy.loose for text in ([line.text for line in piece.lines] or [piece.text])]
    reference = (
        _first(labels, "reference")
        or find_reference(key.value if key is not None else "")
        or next((found for piece in anatomy.loose if (found := find_reference(piece.whole))), None)
        or next((match["ref"] for text in lines if (match := _PAPER.fullmatch(text))), None)
    )
    decision = _answer(key.value) if key is not None else _told_as_key(labels, anatomy.loose)
    if decision is None:
        decision = _said_to_be_key(anatomy.sections)
    stated = [entry for entry in labels if committee is None or body_and_date(entry.value)[0] != committee]
    opened = next((e.value for e in stated if e.kind == "status" and is_release_status(e.value)), None)
    stated = [entry for entry in stated if entry.value != opened]
    meant = _first(stated, "purpose")
    item = counted["item"] if counted else _first(labels, "agenda_item")
    numbered = _OF_ITEM.fullmatch(title or "") or _OF_ITEM.fullmatch(f"item {item}")
    title = numbered["title"] if numbered else title
    return Report(
        title=title
        or (None if paper.bookmarked else _site(labels))
        or (paper.title if heading_kind(paper.title or "") is None else None),
        reference=reference,
        committee=committee,
        date=date,
        agenda_item=paper.agenda_item
        or (numbered["item"] if numbered else None)
        or item
        or (title_at.numeral if title_at is not None and not title_at.answers else None)
        or next((found for text in lines if (found := item_stamp(text))), None),
        author=author,
        status=_first(stated, "status") or (meant if meant and is_status(meant) else None),
        purpose=max((entry.value for entry in labels if entry.kind == "purpose"), key=len, default="") or None,
        classification=_first(anatomy.labels, "classification")
        or release
        or opened
        or (counted["open"] if counted else None)
        or None,
        header=_header(labels),
        key_decision=decision,
        also_considered_by=_also_considered(labels, ctx),
        wards=_first(anatomy.labels, "wards"),
    )


def _also_considered(labels: Sequence[Entry], ctx: Context) -> tuple[Consideration, ...]:
    """Other bodies, each with the date of its meeting."""
    made: list[Consideration] = []
    for entry in labels:
        for text in (entry.texts or [entry.value]) if entry.kind == "also_considered_by" else ():
            if fold(text).strip(EDGE) not in NONE:
                where = ctx.where(sources_of(entry.pieces or [entry.at]), text=text)
                made.extend(_considerations(text, where))
    return tuple(made)


def _considerations(text: str, where: tuple[Where, ...]) -> list[Consideration]:
    """The bodies a text names, each before its day, or the only one without."""
    if not (dates := find_dates(text)):
        body = text.strip(EDGE)
        return [Consideration(body=body, date=None, where=where)] if is_committee(body) else []
    made: list[Consideration] = []
    start = 0
    for found in dates:
        body = _JOINED.sub("", before_date(text[start : found.start])) or (made[-1].body if made else "")
        if body and len(body.split()) <= 14:
            made.append(Consideration(body=body, date=found.date, where=where))
        start = found.end
    return made


def _answer(text: str) -> bool | None:
    """Yes or no, behind the question where it was printed with its answer."""
    return parse_yes_no(text.rpartition("?")[2])


def _told_as_key(labels: Sequence[Entry], loose: Sequence[Block]) -> bool | None:
    """Whether it is a key decision, by its type ("Non-key") or by having a number as one ("Key Decision No. 7/24")."""
    for entry in labels:
        if entry.kind == "status" and "key" in entry.value.casefold():
            return parse_yes_no(entry.value)
    texts = [
        *(f"{entry.label} {entry.value}" for entry in labels if entry.kind == "reference"),
        *(p.text for p in loose),
    ]
    return any(_KEY_NUMBER.match(text) for text in texts) or None


def _said_to_be_key(sections: Sequence[Section]) -> bool | None:
    """What a sentence of the report says of it: "This is deemed to be a Key Decision"; None where two disagree."""
    found = {m["not"] is None for s in sections for piece in s.pieces if (m := _SAID_KEY.search(piece.text))}
    return found.pop() if len(found) == 1 else None


def _in_title(titles: Sequence[str]) -> tuple[str | None, dt.date | None]:
    """The body and the day of a title between them: "Play Committee grant applications, 4 May 2031"."""
    for title in titles:
        match, dates = _LED_BY_BODY.match(title), find_dates(title)
        if len(dates) == 1 and dates[0].end >= len(title.rstrip(". ")) and (match or "meeting" in title.casefold()):
            return match["body"] if match else None, dates[0].date
    return None, None


def _signed_on(sections: Sequence[Section]) -> dt.date | None:
    """The day that stands alone at the end, where a decision is signed."""
    last = sections[-1].pieces[-_END:] if sections else []
    days = {parse_date(piece.text) for piece in last if is_date_line(piece.text)}
    return days.pop() if len(days) == 1 else None


def _header(labels: Sequence[Entry]) -> dict[str, str]:
    header: dict[str, str] = {}
    for entry in labels:
        key = " ".join(entry.label.split()).rstrip(" :")
        header[key] = " ".join(filter(None, (header.get(key), entry.value)))
    return header


def _first(labels: Sequence[Entry], kind: Field) -> str | None:
    """The first value of a kind that says something."""
    told = (ticked(entry.value) or entry.value for entry in labels if entry.kind == kind)
    return next((value for value in told if fold(value).strip(EDGE) not in NONE), None)


def _committee_and_date(labels: Sequence[Entry], loose: Sequence[Block]) -> tuple[str | None, dt.date | None]:
    committee: str | None = None
    date: dt.date | None = None
    for entry in labels:
        body, day = body_and_date(_POINTED.sub(r"\1/\2/\3", entry.value))
        to_body = entry.kind == "status" and is_committee(as_name(body))  # "Report for: Cabinet, 4 May 2031"
        dated = entry.kind == "other" and _DATE_OF.fullmatch(entry.label) is not None
        if not entry.value or not (to_body or dated or entry.kind in ("committee", "date")):
            continue
        if entry.kind == "committee" and opens_with_person(body):  # a member who decides alone, by name
            continue
        meets = regex.search("committee|meeting", entry.label, regex.IGNORECASE) and is_committee(body)
        if body and (to_body or entry.kind == "committee" or meets):
            committee = committee or _ARTICLE.sub("", body)
        date = date or day
    for piece in sorted(loose, key=lambda piece: not all(body_and_date(piece.text))):
        if committee is not None and date is not None:
            break
        text = piece.text
        if any(map(is_generic_title, text.split(" – "))):  # "HILLSHIRE COUNCIL – RECORD OF DECISION"
            continue
        body, day = body_and_date(text)
        named = is_committee(as_name(body)) and not is_council_name(body) and not opens_with_person(body)
        if body and named and committee is None:
            if find_dates(text) or len(body.split()) <= 8:
                committee = body
                date = date or day
        elif date is None and is_date_line(text):
            date = day
    date = date or next((parse_date(e.value) for e in labels if fold(e.label).strip(" :") in _OF_REPORT), None)
    for entry in labels:  # last, because a report to another body may be laid before this one
        if entry.kind == "author":
            told = addressed(entry.value)
            committee, date = committee or told.committee, date or told.date
    return committee, date


def _site(labels: Sequence[Entry]) -> str | None:
    """The address an application is for, which names its report where nothing else does."""
    if not any(entry.kind == "reference" for entry in labels):
        return None
    return next((entry.value for entry in labels if fold(entry.label).strip(" :") in _SITES and entry.value), None)
