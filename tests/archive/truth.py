"""Compute the expected answers to archive queries from gold facts, without using the package.

A row is the council, the meeting date and the queried values. A fact in two papers of one meeting counts once. Parts of
a meeting that the gold does not cover are not scored.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any

Gold = dict[str, Any]
Row = tuple[str, ...]
Fact = tuple[str, tuple[object, ...], list[tuple[object, ...]]]

_IGNORED_WORDS = frozenset("the and cllr cllrs councillor alderman mr mrs ms miss dr".split())


@dataclass
class Truth:
    """The expected rows of a query.

    Attributes:
        rows: The rows.
        covered: The row prefixes that the gold covers.
        ambiguous: Rows that the page neither supports nor rules out.
    """

    rows: Counter[Row] = field(default_factory=Counter)
    covered: set[Row] = field(default_factory=set)
    ambiguous: set[Row] = field(default_factory=set)

    def known(self, rows: Iterable[Row]) -> Counter[Row]:
        """Keep only the rows that the gold covers."""
        in_paper = (row for row in rows if row not in self.ambiguous)
        return Counter(row for row in in_paper if any(row[:size] in self.covered for size in range(1, len(row) + 1)))


def normalise(value: object) -> str:
    """Normalise a value for comparison: no case, punctuation or honorifics."""
    text = "" if value is None else str(value).casefold().replace("’", "").replace("'", "")
    return " ".join(word for word in re.findall(r"\w+", text) if word not in _IGNORED_WORDS)


def true_answers(papers: Iterable[tuple[str, Gold]]) -> dict[str, Truth]:
    """Map each question to its expected answer, given the council and gold of each paper."""
    found: dict[str, Truth] = defaultdict(Truth)
    minuted: dict[Row, dict[str, list[str]]] = defaultdict(dict)  # council and date → minute title → outcomes
    reported: set[Row] = set()
    for body, gold in papers:
        in_paper: dict[str, Counter[Row]] = defaultdict(Counter)
        for question, part, values in _facts(gold):
            prefix = (body, *map(normalise, part))
            found[question].covered.add(prefix)
            in_paper[question].update((*prefix, *map(normalise, value)) for value in values)
        for question, rows in in_paper.items():
            found[question].rows |= rows
        for minutes in gold.get("minutes", ()):
            found["who attended"].ambiguous |= {  # a guest among those present
                (body, normalise(minutes.get("date")), normalise(one["person"]["name"]))
                for one in minutes.get("attendance", ())
                if one.get("status") is None
            }
            for item in minutes.get("items", ()):
                outcomes = [normalise(motion.get("outcome")) for motion in item.get("motions", ())]
                minuted[body, normalise(minutes.get("date"))].setdefault(normalise(item.get("title")), outcomes)
        reported |= {(body, normalise(one.get("date")), normalise(one.get("title"))) for one in gold.get("reports", ())}
    decided, planned = {row for row in reported if minuted.get(row[:2]) and row[2]}, found["what is planned"].rows
    found["what became of reports"] = Truth(
        Counter((*row, outcome) for row in decided for outcome in minuted[row[:2]].get(row[2]) or [""]), decided
    )
    came = {(body, date, title) for body, _, date, title in planned if title in minuted.get((body, date), ())}
    found["what came of the plan"] = Truth(Counter(came), {row[:2] for row in minuted})
    return dict(found)


def _facts(gold: Gold) -> Iterator[Fact]:
    """Yield a question, the part of a meeting that the gold covers, and the expected rows there."""
    meetings = [gold.get("meeting") or {}, *(gold.get("minutes") or ())]
    for date in {one["date"] for one in meetings if one.get("date")}:
        starts = {one.get("commenced") for one in meetings if one.get("date") == date} - {None}
        yield "meetings", (date,), [()] * max(len(starts), 1)  # an annual meeting, and then an ordinary one
    for minutes in gold.get("minutes", ()):
        yield from _minuted(minutes)
    for report in gold.get("reports", ()):
        part = report.get("date") or (gold.get("meeting") or {}).get("date"), report.get("title")
        if not part[1]:
            continue
        if "key_decision" in report and "contact_officers" in report:
            officers = [(officer["name"],) for officer in report["contact_officers"]]
            yield "key decisions", part, officers if report["key_decision"] else []
        if "recommendations" in report:
            yield "recommendations", part, [()] * len(report["recommendations"])
    for table in gold.get("rag_tables", ()):
        red = [row for row in table["rows"] if row["status"] == "red"]
        turned = [(row["title"],) for row in red if row.get("previous_status") not in (None, "red")]
        if "title" in table:
            yield "indicators turned red", (table["title"],), turned
    for plan in gold.get("work_plans", ()):
        listed = [(entry["date"], entry["title"]) for entry in plan.get("register", ())]
        listed = listed or [(entry["date"], title) for entry in plan.get("entries", ()) for title in entry["items"]]
        yield "what is planned", (plan["as_at"],), listed


def _minuted(minutes: Gold) -> Iterator[Fact]:
    date = minutes.get("date")
    if "attendance" in minutes:
        present = [(one["person"]["name"],) for one in minutes["attendance"] if one.get("status") == "present"]
        yield "who attended", (date,), present
    for item in minutes.get("items", ()):
        part = (date, item.get("title") or item.get("number"))
        if "resolutions" in item:
            yield "decisions", part, [()] * len(item["resolutions"])
        if all(one.get("person") for one in item.get("declarations", [{}])):  # not those known by initials alone
            yield "declarations", part, [(one["person"]["name"],) for one in item["declarations"] if one.get("person")]
        if "motions" in item:
            votes = [motion["vote"] for motion in item["motions"] if motion.get("vote")]
            sides = [(side, vote.get(side) or {}) for vote in votes for side in ("ayes", "noes", "abstentions")]
            yield (
                "how people voted",
                part,
                [(who["name"], side) for side, one in sides for who in one.get("people", ())],
            )
            counts = [[(vote.get(side) or {}).get("count") for side in ("ayes", "noes")] for vote in votes]
            yield "motions lost by one", part, [(a, n) for a, n in counts if a is not None and n == a + 1]
