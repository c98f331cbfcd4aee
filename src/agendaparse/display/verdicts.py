"""What became of the recommendations of an item, and where a meeting did not follow them."""

from collections.abc import Iterator, Sequence

from agendaparse.display.view import Content, DisplayPart, Entry, Line, Outline, OutlineLine, Tally, shortened
from agendaparse.display.wording import counted, joined, page_name
from agendaparse.models import ClauseVerdict, ItemPapers

MAX_CLAUSE_CHARS = 300  # of a clause or its evidence, at the start of a meeting's view
CONTEXT_CHARS = 80  # of a quotation, before the words that were changed
_NO_VERDICT = "No verdict on any clause. Compare the recommendation with the minutes."


def verdict_lines(papers: ItemPapers) -> Iterator[Content]:
    """How many clauses of an item were adopted, and each of the others in full."""
    if not papers.verdicts:
        is_asked = any(report.recommendations for report in papers.reports)
        yield Line(_NO_VERDICT, "flagged") if is_asked and papers.minuted else None
        return
    if adopted := [clause for clause in papers.verdicts if clause.verdict == "adopted"]:
        labels = ", ".join(clause.label or "" for clause in adopted) if all(map(_is_numbered, adopted)) else ""
        yield Line(f"Adopted: {counted(len(adopted), 'clause')}" + (f" ({labels})" if labels else ""), "strong")
    yield from (_clause_entry(clause) for clause in papers.verdicts if clause.verdict != "adopted")


def departures(items: Sequence[tuple[str | None, Sequence[ClauseVerdict]]]) -> DisplayPart | None:
    """The items that did not go as recommended, each given as its title and its clauses; None if there are none."""
    entries = []
    for title, verdicts in items:
        if others := [clause for clause in verdicts if clause.verdict not in ("adopted", None)]:
            body = [_clause_entry(clause, MAX_CLAUSE_CHARS) for clause in others]
            entries.append(Entry(title or "No title was read", body, style="ruled"))
    return DisplayPart("Not as recommended", entries, is_section=True) if entries else None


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


def _clause_entry(clause: ClauseVerdict, max_chars: int | None = None) -> Entry:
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
        Line(", ".join(filter(None, (clause.decision_file, page_name(clause.decision_page, None)))), "faint"),
    ]
    return Entry(joined((title, vote)), body, style="nested")
