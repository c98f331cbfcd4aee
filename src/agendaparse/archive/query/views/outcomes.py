"""What became of each item."""

from collections.abc import Sequence

from agendaparse.archive.query.decisions import is_business
from agendaparse.archive.query.rows import Readers, Row, by_id, grouped, without_flags
from agendaparse.archive.query.views.gaps import Gaps
from agendaparse.grammar.names.words import STAFF_POSTS
from agendaparse.matching.names import committee_name
from agendaparse.matching.titles import same_body, terms_of

_ONE_PERSON = terms_of(" ".join(("member holder leader chief", *STAFF_POSTS)))


class Outcomes:
    """The outcome of each item of an archive.

    Attributes:
        items: The rows of `items`, by id.
        minuted: The rows of `meetings` that have minutes, by id.
    """

    def __init__(self, tables: Readers) -> None:
        """Read the items with their minutes and decisions."""
        self.items = {row["id"]: row for row in tables["items"].rows()}
        self.minuted = {row["id"]: row for row in tables["meetings"].where(source="minutes").rows()}
        self._minutes = by_id(tables["all_minutes"], "pack", "page", "meeting")
        self._decisions = grouped(filter(is_business, without_flags(tables["decisions"])), "item_id")
        lost = tables["motions"].where(outcome="lost").rows("item_id", "kind")
        self._lost = {row["item_id"] for row in lost if row["kind"] in ("original", "substantive")}
        self._gaps = Gaps(tables, "items-unreadable")
        self._shortened = {
            row["pack"] for row in tables["all_diagnostics"].where(code="page-text-shortened").rows("pack")
        }

    def of_item(self, item: Row) -> Row:
        """Return the columns that describe the outcome of an item."""
        minute = self._minutes.get(item["minute"])
        meeting = self._meeting_of(item)
        decisions = self.decisions_of(item)
        return {
            "item_id": item["id"],
            "matter_id": item["matter_id"],
            "decision": _joined(decisions) or None,
            "state": self._state(item, minute or meeting, decisions),
            "needs_review": meeting and meeting["needs_review"],
        }

    def decisions_of(self, item: Row) -> list[Row]:
        """Return the rows of `decisions` for an item."""
        meeting = self._meeting_of(item)
        return [  # the record of a member's decision may be reprinted for a meeting that only reviews it
            row
            for row in self._decisions[item["taken_with"] or item["id"]]
            if row["basis"] != "record" or (not meeting and row["meeting_date"] == item["meeting_date"])
        ]

    def _meeting_of(self, item: Row) -> Row | None:
        return self.minuted.get((self._minutes.get(item["minute"]) or item)["meeting"])

    def without_item(self, meeting: Row | None, state: str) -> Row:
        """Return the same columns for business that matches no item.

        Args:
            meeting: Its row of `minuted`, if any.
            state: Its state if those minutes were read whole.
        """
        if meeting is None:
            return {"item_id": None, "state": "minutes_missing"}
        if not self.items:  # an early release wrote the archive, and did not link it
            return {"item_id": None, "state": None, "needs_review": True}
        state = "minutes_incomplete" if self._gaps.in_paper_of(meeting) else state
        return {"item_id": None, "state": state, "needs_review": meeting["needs_review"]}

    def _state(self, item: Row, minutes: Row | None, decisions: Sequence[Row]) -> str:
        if item["not_held"]:
            return "not_held"
        if item["deferred"]:
            return "deferred"
        is_shortened = minutes is not None and minutes["pack"] in self._shortened
        if is_shortened and item["cut_short"]:
            return "minutes_incomplete"
        if any(row["basis"] != "narrative" or row["kind"] != "noted" for row in decisions):
            return "decided"
        if minutes is None:
            return "minutes_missing"
        if self._gaps.in_paper_of(minutes) or (is_shortened and item["cut_short"] is None):
            return "minutes_incomplete"
        if (item["taken_with"] or item["id"]) in self._lost:
            return "lost"
        return "decided" if decisions else "no_decision_found"


def _joined(decisions: Sequence[Row]) -> str:
    return "\n".join(row["text"] for row in decisions if row["text"])


def is_body_of(name: str | None, row: Row) -> bool:
    """Whether a printed name can be the committee of a row. A cabinet member is not the cabinet."""
    own, other = committee_name(name, row["council"]), row["committee"]
    return not (own and other) or (same_body(own, other) and _ONE_PERSON.isdisjoint(terms_of(own) ^ terms_of(other)))
