"""Signs in the records themselves that something was missed: empty fields, unclaimed cues, unknown movers."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import fold
from agendaparse.models import AgendaPack, Diagnostic, Evidence, MinuteItem, Minutes, Person, RagTable, Report, Section

FEWEST_ATTENDEES = 3  # with fewer, the attendance is too incomplete to check movers against
FEWEST_EMPTY_ITEMS = 3
EMPTY_ITEM_SHARE = 0.5  # of the items of minutes; a heading over sub-items is empty too
UNRATED_ROW_SHARE = 0.5  # of the rows of a RAG table
FEWEST_WORDS = 40  # a shorter file, such as a placeholder, is not expected to hold records

_DECISION_CUE = regex.compile(r"\bRESOLVED\b|^(?:It was )?[Rr]esolved\b")
_COUNTED_VOTE = regex.compile(
    r"""
      \b\d{1,3}\ (?:votes?\ (?:for|to|in\ favour|against)|against|abstentions?)\b    # by 9 votes to 1
    | \b(?:against|abstain(?:ed|ing)?|abstentions?)\ ?[:(–-]\ ?\d{1,3}\b             # Against: 4
    | \b(?:recorded|named|roll[ -]call)\ vote\ (?:was|being|having\ been)\ taken      # A recorded vote was taken
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_RECOMMENDATIONS = regex.compile(r"(?:officer )?recommendation(?:s|\(s\))?\W*", regex.IGNORECASE)


def check_completeness(pack: AgendaPack) -> list[Diagnostic]:
    """Report records that lack what papers of their kind nearly always print."""
    found = [*_check_front_sheet(pack), *_check_recognised(pack)]
    for minutes in pack.minutes:
        found += [*_check_minutes_fields(minutes), *_check_decisions(minutes), *_check_movers(minutes)]
        found += filter(None, map(_check_votes, minutes.items))
    for report in pack.reports:
        found += _check_report(report, pack.sections)
    for table in pack.rag_tables:
        found += _check_ratings(table)
    return found


def _missing(record: str, values: Mapping[str, object], where: Evidence) -> Iterator[Diagnostic]:
    if names := [name for name, value in values.items() if not value]:
        message = f"Not found in the {record}: {', '.join(names)}."
        yield Diagnostic(code="field-missing", message=message, where=where[:1], counts={"fields": len(names)})


def _check_front_sheet(pack: AgendaPack) -> Iterator[Diagnostic]:
    sheet = next((section for section in pack.sections if section.kind == "front_sheet"), None)
    if sheet is not None and pack.parts is None:
        meeting = pack.meeting
        values = {"date": meeting and meeting.date, "committee": meeting and meeting.committee, "items": pack.agenda}
        yield from _missing("front sheet", values, sheet.where)


def _check_recognised(pack: AgendaPack) -> Iterator[Diagnostic]:
    if pack.parts or pack.meeting or pack.agenda or pack.minutes or pack.reports or pack.rag_tables or pack.work_plans:
        return
    if (words := sum(len(section.text.split()) for section in pack.sections)) >= FEWEST_WORDS:
        message = f"No meeting, minutes, report, RAG table or work plan was found in {words} words of text."
        yield Diagnostic(code="nothing-recognised", message=message, counts={"words": words})


def _check_minutes_fields(minutes: Minutes) -> Iterator[Diagnostic]:
    present = any(one.status in ("present", "virtual") for one in minutes.attendance)
    values = {"date": minutes.date, "committee": minutes.committee, "those present": present, "items": minutes.items}
    yield from _missing("minutes", values, minutes.where)
    empty = [item for item in minutes.items if not (item.paragraphs or item.resolutions or item.tables)]
    if len(empty) >= max(FEWEST_EMPTY_ITEMS, EMPTY_ITEM_SHARE * len(minutes.items)):
        yield Diagnostic(
            code="minute-items-empty",
            message=f"{len(empty)} of {len(minutes.items)} items of the minutes have a heading and no text.",
            where=empty[0].where,
            counts={"empty": len(empty), "items": len(minutes.items)},
        )


def _check_decisions(minutes: Minutes) -> Iterator[Diagnostic]:
    for item in minutes.items:
        cues = sum(_DECISION_CUE.search(paragraph.text) is not None for paragraph in item.paragraphs)
        if cues and not item.resolutions:
            message = f"{_name(item)} says that something was resolved, but no resolution was found in it."
            yield Diagnostic(code="decision-unclaimed", message=message, where=item.where, counts={"cues": cues})


def _check_votes(item: MinuteItem) -> Diagnostic | None:
    printed = sum(_COUNTED_VOTE.search(paragraph.text) is not None for paragraph in item.paragraphs)
    votes = [motion.vote for motion in item.motions if motion.vote is not None]
    sides = [side for vote in votes for side in (vote.ayes, vote.noes, vote.abstentions)]
    if not printed or any(side.count is not None or side.people for side in sides):
        return None
    message = f"{_name(item)} records a count of votes, but no vote was found in it."
    return Diagnostic(code="vote-unclaimed", message=message, where=item.where, counts={"cues": printed})


def _check_movers(minutes: Minutes) -> Iterator[Diagnostic]:
    attending = [one.person for one in minutes.attendance if one.status not in ("apologies", "absent")]
    if len(attending) < FEWEST_ATTENDEES:
        return
    known = {word for person in attending for word in fold(person.name).split()}
    motions = [motion for item in minutes.items for motion in item.motions]
    movers = ((person, motion) for motion in motions for person in (motion.proposer, motion.seconder) if person)
    strangers = {person.name: motion for person, motion in movers if _is_stranger(person, known)}
    if strangers:
        yield Diagnostic(
            code="mover-not-present",
            message=f"Moved or seconded a motion but is not among those present: {', '.join(strangers)}.",
            where=next(iter(strangers.values())).where,
            counts={"people": len(strangers)},
        )


def _is_stranger(person: Person, known_words: set[str]) -> bool:
    """Whether no attendee has the person's last name. Initials alone ("JB") and offices cannot be checked."""
    surname = fold(person.name).rpartition(" ")[2]
    return person.office is not None and not person.name.isupper() and surname not in known_words


def _check_report(report: Report, sections: Iterable[Section]) -> Iterator[Diagnostic]:
    pages = {place.page for place in report.where}
    headings = (
        block.text
        for section in sections
        if section.kind == "report" and not pages.isdisjoint(section.pages)
        for block in section.blocks
        if block.kind == "heading" and any(place.page in pages for place in block.where)
    )
    recommended = report.recommendations or not any(map(_RECOMMENDATIONS.fullmatch, headings))
    yield from _missing("report", {"title": report.title, "recommendations": recommended}, report.where)


def _check_ratings(table: RagTable) -> Iterator[Diagnostic]:
    unrated = sum(row.status is None for row in table.rows)
    if unrated > UNRATED_ROW_SHARE * len(table.rows):
        yield Diagnostic(
            code="status-missing",
            message=f"{unrated} of {len(table.rows)} rows of {table.title or 'a RAG table'!r} have no status.",
            where=table.where,
            counts={"unrated": unrated, "rows": len(table.rows)},
        )


def _name(item: MinuteItem) -> str:
    return f"Minute {item.number}" if item.number else f"The minute {item.title or ''!r}"
