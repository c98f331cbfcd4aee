"""What became of the recommendations of an item, and where a meeting did not follow them."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.display.view import Content, DisplayPart, Entry, Line, Outline, OutlineLine, Tally, section, shortened
from agendaparse.display.wording import counted, joined, page_name
from agendaparse.models import ClauseVerdict, ItemPapers, MinuteItem

MAX_CLAUSE_CHARS = 300  # of a clause or its evidence, at the start of a meeting's view
CONTEXT_CHARS = 80  # of a quotation, before the words that were changed
_NO_VERDICT = "No verdict on any clause. Compare the recommendation with the minutes."
_NO_TITLE = "No title was read"
_VERDICT_NAMES = {
    "adopted": "adopted", "amended": "amended", "rejected": "rejected", "deferred": "deferred",
    None: "without a verdict",
}  # fmt: skip


class ItemVerdicts(NamedTuple):
    """The title of an item, its recommended clauses, and those that an amendment added.

    `minute` is the one that decided it, and `anchor` the name of that minute's entry in the same view.
    """

    title: str | None
    verdicts: Sequence[ClauseVerdict]
    added: Sequence[ClauseVerdict]
    minute: MinuteItem | None = None
    anchor: str = ""


def verdict_lines(papers: ItemPapers) -> Iterator[Content]:
    """How many clauses of an item were adopted, and each of the others in full."""
    if papers.added_clauses:
        yield Line(f"Not as recommended: an amendment added {counted(len(papers.added_clauses), 'clause')}.", "flagged")
    if not papers.verdicts and _has_open_minutes(papers) and any(report.recommendations for report in papers.reports):
        yield Line(_NO_VERDICT, "flagged")
    if adopted := [clause for clause in papers.verdicts if clause.verdict == "adopted"]:
        labels = ", ".join(clause.label or "" for clause in adopted) if all(map(_is_numbered, adopted)) else ""
        yield Line(f"Adopted: {counted(len(adopted), 'clause')}" + (f" ({labels})" if labels else ""), "strong")
    yield from (_clause_entry(clause, papers.minuted) for clause in papers.verdicts if clause.verdict != "adopted")
    yield from (_added_entry(clause, papers.minuted) for clause in papers.added_clauses)


def _has_open_minutes(papers: ItemPapers) -> bool:
    """A saved page leaves out the verdicts on private business, which is not the same as having none."""
    return bool(papers.minuted) and not any(minute.has_exempt_text for minute in papers.minuted)


def meeting_verdicts(items: Sequence[ItemVerdicts]) -> Iterator[Content]:
    """What became of the clauses of a meeting, and the items that did not go as recommended.

    Clauses without a verdict are counted, or it would seem that they were adopted.
    """
    counts = Counter(clause.verdict for item in items for clause in item.verdicts)
    phrases = [f"{counts[verdict]:,} {name}" for verdict, name in _VERDICT_NAMES.items() if counts[verdict]]
    summary = f"Recommended clauses: {', '.join(phrases)}" if phrases else ""
    unknown = [line for line in map(_without_verdict, items) if line]
    yield DisplayPart(summary, unknown, is_folded=True, is_flagged=True) if unknown else Line(summary, "faint")
    yield section("Not as recommended", list(map(_departure, items)))


def _without_verdict(item: ItemVerdicts) -> Line | None:
    count = sum(clause.verdict is None for clause in item.verdicts)
    clauses = f"{count:,} of {counted(len(item.verdicts), 'clause')}"
    return Line(f"{item.title or _NO_TITLE}: no verdict on {clauses}.", "faint") if count else None


def _departure(item: ItemVerdicts) -> Entry | None:
    others = [clause for clause in item.verdicts if clause.verdict not in ("adopted", None)]
    minuted = [item.minute] if item.minute else []
    body = [
        *(_clause_entry(clause, minuted, MAX_CLAUSE_CHARS) for clause in others),
        *(_added_entry(clause, minuted) for clause in item.added),
    ]
    title = Line(item.title or _NO_TITLE, "strong", f"#{item.anchor}" if item.anchor else None)
    number = item.minute and item.minute.number and f"minute {item.minute.number}"
    return Entry(title, body, detail=number or "", style="ruled") if body else None


def _added_entry(clause: ClauseVerdict, minuted: Sequence[MinuteItem]) -> Entry:
    words = Outline([OutlineLine(line) for line in clause.clause.splitlines()], style="decided")
    return Entry(f"Added by amendment {_label(clause)}".strip(), [words, _source(clause, minuted)], style="nested")


def _source(clause: ClauseVerdict, minuted: Sequence[MinuteItem]) -> Line:
    """The file and page of a verdict. Only its minute has the number that is printed on that page."""
    labels = (place.label for minute in minuted for place in minute.where if place.page == clause.decision_page)
    page = page_name(clause.decision_page, next(labels, None))
    return Line(", ".join(filter(None, (clause.decision_file, page))), "faint")


def _is_numbered(clause: ClauseVerdict) -> bool:
    return (clause.label or "")[:1].isalnum()


def _label(clause: ClauseVerdict) -> str:
    return f"({clause.label})" if _is_numbered(clause) else ""


def _excerpt(text: str, changed: Sequence[str], max_chars: int) -> str:
    """Cut a long text around the first of the phrases that were changed, if its start does not show that."""
    start = text.find(changed[0]) if changed else -1
    if start < 0 or start + len(changed[0]) <= max_chars:
        return shortened(text, max_chars)
    first_word = text.rfind(" ", 0, max(start - CONTEXT_CHARS, 0)) + 1
    return ("… " if first_word else "") + shortened(text[first_word:], max_chars)


def _clause_entry(clause: ClauseVerdict, minuted: Sequence[MinuteItem], max_chars: int | None = None) -> Entry:
    def quoted(text: str, cue: str, changed: Sequence[str]) -> Outline:
        lines = _excerpt(text, changed, max_chars).splitlines() if max_chars else text.splitlines()
        return Outline([OutlineLine(line) for line in lines], cue, style="decided" if cue == "Minutes" else "")

    has_vote = clause.verdict == "rejected" and (clause.ayes is not None or clause.noes is not None)
    vote = Tally(None, clause.ayes, clause.noes).text if has_vote else ""
    title = f"{(clause.verdict or 'No verdict').capitalize()} {_label(clause)}".strip()
    changes = (("Dropped", clause.dropped), ("Added", clause.added))
    body = [
        Line(joined(f"{name}: “{'”, “'.join(phrases)}”" for name, phrases in changes if phrases), "strong"),
        quoted(clause.clause, "Recommended", clause.dropped),
        quoted(clause.evidence, "Minutes", clause.added) if clause.evidence else None,
        _source(clause, minuted),
    ]
    return Entry(joined((title, vote)), body, style="nested")
