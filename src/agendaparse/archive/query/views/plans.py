"""The view `plan_outcomes`: the entries of work plans, matched to the items that meetings took."""

import datetime as dt
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import pairwise
from operator import itemgetter
from typing import Final

from agendaparse.archive.query.rows import Readers, Row, grouped, without_flags
from agendaparse.archive.query.views.outcomes import Outcomes, is_body_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.matching.evidence import planned_title_score
from agendaparse.matching.items import MIN_REWORDED_SIMILARITY, MIN_SCORE
from agendaparse.matching.titles import Terms, similarity, terms_of

MAX_DELAY: Final = dt.timedelta(days=300)  # after this, the same title may be next year's report

_date = itemgetter("meeting_date")
_SCHEDULING_NOTE = regex.compile(  # it comes and goes from plan to plan, while the item stays the same
    r"""(?ix) \b (?: date \  )? (?: tb[acd] | to\ be\ confirmed ) \b            # "Pier Lease (date TBC)"
    | (?: [(\[] | \ [-–]\  )
      (?: (?: provisional | confirmed | new (?: \ item )? ) (?= [)\]] | $ )     # but not "Budget - Provisional Outturn"
        | (?: deferred | moved | postponed | rescheduled )                      # "(deferred from 4 June)"
          (?: \ from\ [^)\]]*+ )? (?= [)\]] | $ ) )"""
)


@dataclass(eq=False)
class _PlanEntry:
    """A planned item.

    Attributes:
        row: Its row of `work_plan_entries`.
        body: The body that is to take it.
        taken: The item or record of decision that matches.
        earlier_date: Its date in the earliest of the plans before this one that gave it a date.
        in_latest_plan: Whether no later plan has replaced this one; None if that is unknown.
    """

    row: Row
    body: str | None
    taken: Row | None = None
    earlier_date: dt.date | None = None
    in_latest_plan: bool | None = None

    @cached_property
    def title(self) -> str:
        return _SCHEDULING_NOTE.sub(" ", self.row["title"] or "")

    @property
    def subject(self) -> tuple[Terms, Terms]:
        """What the entries for one item share in every plan."""
        return terms_of(self.body) - {"committee"}, terms_of(self.title)

    @cached_property
    def summary(self) -> Terms:
        return terms_of(self.row["summary"])

    @property
    def first_date(self) -> dt.date | None:
        return self.earlier_date or self.row["planned_date"] or None

    @property
    def plan(self) -> tuple[str, ...]:
        return tuple(str(self.row["id"]).split("/")[:3])

    @property
    def issued(self) -> dt.date | None:
        return self.row["as_at"] or self.row["meeting_date"] or None

    @property
    def due(self) -> dt.date | None:
        return self.row["planned_date"] or self.issued

    def score(self, item: Row) -> float:
        titles = (item["title"], *(item.get("other_titles") or ()))
        return planned_title_score(self.title, titles, terms_of(self.row["council"]))


def plan_outcomes(tables: Readers) -> Iterator[Row]:
    """Yield each planned item once, with what became of it."""
    outcomes = Outcomes(tables)
    recorded = without_flags(tables["decisions"].where(basis="record"))
    records = [row | {"committee": row["decided_by"]} for row in recorded]
    held = [row for row in outcomes.items.values() if not row["not_held"]]
    business = grouped(sorted(filter(_date, (*held, *records)), key=itemgetter("meeting_date", "id")), "council")
    meetings = grouped(filter(_date, outcomes.minuted.values()), "council")
    for council, rows in grouped(tables["work_plan_entries"].rows(), "council").items():
        for entry in _matched(rows, business[council]):
            row = entry.row | {"first_planned_date": entry.first_date, "in_latest_plan": entry.in_latest_plan}
            if (taken := entry.taken) is None:
                yield row | outcomes.without_item(_planned_meeting(entry, meetings[council]), "no_item_found")
                continue
            if taken["id"] in outcomes.items:
                outcome = outcomes.of_item(taken)
            else:
                outcome = {"item_id": taken["item_id"], "decision": taken["text"], "state": "decided"}
            yield row | outcome | {"taken_on": _date(taken), "item_title": taken["title"]}


def _matched(rows: Sequence[Row], items: Sequence[Row]) -> list[_PlanEntry]:
    """Match one council's entries on their planned dates, drop the repeats, and look for the rest on other dates."""
    committees = sorted({item["committee"] for item in items if item["committee"]})
    entries = [_PlanEntry(row, _body(row, committees)) for row in rows]
    entries.sort(key=lambda entry: (entry.issued or dt.date.min, entry.plan), reverse=True)
    _mark_latest_plans(entries, committees)
    for entry in entries:
        if date := entry.row["planned_date"]:
            entry.taken = _on_date(entry, _between(items, date, date))
    subjects = grouped(entries, lambda entry: entry.subject)
    entries = [entry for same in subjects.values() for entry in _without_repeats(same)]
    _keep_best_claims(entries)
    claimed = {entry.taken["id"]: entry for entry in reversed(entries) if entry.taken}
    waiting = grouped((entry for entry in entries if not entry.taken), lambda entry: entry.row["planned_date"])
    for entry in entries:
        if entry.taken is None and entry.due and entry.row["council"]:  # without a council, only the date is evidence
            free = (item for item in _on_other_dates(entry, entry.due, items) if item["id"] not in claimed)
            entry.taken = next((item for item in free if not _may_be_anothers(item, entry, waiting[_date(item)])), None)
            if entry.taken:
                claimed[entry.taken["id"]] = entry
    return _without_relisted(_without_reworded(entries, claimed), subjects)


def _keep_best_claims(entries: Sequence[_PlanEntry]) -> None:
    """Leave each item to one entry of a plan: the one that fits it best, or else the first."""
    claims = grouped(entries, lambda entry: entry.taken and (entry.plan, entry.taken["id"]))
    for rivals in claims.values():
        if len(rivals) > 1 and (item := rivals[0].taken):
            scores = [(entry.score(item), _likeness(entry, item)) for entry in rivals]
            del rivals[scores.index(max(scores))]
            for entry in rivals:
                entry.taken = None


def _may_be_anothers(item: Row, entry: _PlanEntry, of_its_date: Sequence[_PlanEntry]) -> bool:
    """Whether an entry for the item's own date resembles it. An entry with the item's very title need not give way."""
    return terms_of(entry.title) != terms_of(item["title"]) and any(
        other is not entry and is_body_of(other.body, item) and _likeness(other, item) >= MIN_SCORE
        for other in of_its_date
    )


def _likeness(entry: _PlanEntry, item: Row) -> float:
    council = terms_of(entry.row["council"])
    return similarity(terms_of(entry.title) - council, terms_of(item["title"]) - council)


def _without_relisted(
    entries: Sequence[_PlanEntry], listings: Mapping[object, Sequence[_PlanEntry]]
) -> list[_PlanEntry]:
    """Merge each entry that its meeting deferred into the entry that gives it a new date.

    Args:
        entries: The entries without their repeats.
        listings: The entries of all plans, by subject.
    """
    dated = sorted(
        (entry for entry in entries if entry.row["planned_date"]), key=lambda entry: entry.row["planned_date"]
    )
    relisted = set()
    for subject, same in grouped(dated, lambda entry: entry.subject).items():
        for entry, following in pairwise(same):
            if _is_deferred_to(entry, following, listings[subject]):
                following.earlier_date = entry.first_date
                relisted.add(entry)
    return [entry for entry in entries if entry not in relisted]


def _is_deferred_to(entry: _PlanEntry, following: _PlanEntry, listings: Sequence[_PlanEntry]) -> bool:
    """Whether the next entry with a title is there because a meeting deferred this one.

    If it was already planned by then, it is the next of a regular series, such as a quarterly report.
    """
    if entry.taken is None or not entry.taken.get("deferred"):
        return False
    deferred_on = _date(entry.taken)
    already_planned = {other.row["planned_date"] for other in listings if (other.issued or dt.date.min) <= deferred_on}
    return following.first_date not in already_planned and following.first_date <= deferred_on + MAX_DELAY


def _without_reworded(entries: Sequence[_PlanEntry], claimed: Mapping[str, _PlanEntry]) -> list[_PlanEntry]:
    """Drop the entries whose item a later plan lists under another title."""
    kept = []
    for entry in entries:
        latest = claimed[entry.taken["id"]] if entry.taken else entry
        if latest.plan == entry.plan:
            kept.append(entry)
        else:
            latest.earlier_date = entry.first_date or latest.earlier_date
    return kept


def _mark_latest_plans(entries: Sequence[_PlanEntry], committees: Sequence[str]) -> None:
    """Set `in_latest_plan`. A register of who will decide what does not replace the committee's own work programme."""
    registers = {entry.plan for entry in entries if entry.row["decision_taker"]}
    series = grouped(entries, lambda entry: (_owner(entry.row, committees), entry.plan in registers))
    for same in series.values():
        latest = max((entry.issued for entry in same if entry.issued), default=None)
        is_only_edition = len({entry.row["pack"] for entry in same}) == 1
        latest_packs = {entry.row["pack"] for entry in same if entry.issued == latest}
        for entry in same:
            if entry.issued or is_only_edition:
                entry.in_latest_plan = entry.row["pack"] in latest_packs


def _body(row: Row, committees: Sequence[str]) -> str | None:
    """Who is to take an entry."""
    return row["decision_taker"] or _owner(row, committees)


def _owner(row: Row, committees: Sequence[str]) -> str | None:
    """Whose plan an entry is in. A committee also receives the plans of others, such as the cabinet's."""
    title = terms_of(row["plan_title"]) - terms_of(row["council"])
    named = (name for name in (row["committee"], *committees) if name and terms_of(name) - {"committee"} <= title)
    return next(named, row["committee"]) or None


def _between(items: Sequence[Row], first: dt.date, last: dt.date) -> Sequence[Row]:
    return items[bisect_left(items, first, key=_date) : bisect_right(items, last, key=_date)]


def _on_date(entry: _PlanEntry, items: Sequence[Row]) -> Row | None:
    """The only item that fits best. That of a body with another name needs nearly the same title."""
    own = [item for item in items if is_body_of(entry.body, item)]
    by_score = grouped(items if entry.row["council"] and not own else own, entry.score)
    best = max(by_score, default=0.0)
    is_clear = best >= (MIN_SCORE if own else MIN_REWORDED_SIMILARITY) and len(by_score[best]) == 1
    return by_score[best][0] if is_clear else None


def _on_other_dates(entry: _PlanEntry, due: dt.date, items: Sequence[Row]) -> list[Row]:
    """The items of its body with nearly the same title since the plan was issued, the nearest to its date first."""
    if entry.issued and due < entry.issued:
        return []  # the plan lists it as past business
    first = min(due, entry.issued + dt.timedelta(days=1)) if entry.issued else due
    near = _between(items, max(first, due - MAX_DELAY), due + MAX_DELAY)
    found = (item for item in near if is_body_of(entry.body, item) and entry.score(item) >= MIN_REWORDED_SIMILARITY)
    return sorted(found, key=lambda item: abs(_date(item) - due))


def _without_repeats(entries: Sequence[_PlanEntry]) -> list[_PlanEntry]:
    """Of the entries with one title, latest plan first, drop those that a later plan repeats or gives a new date."""
    kept: list[_PlanEntry] = []
    plans = grouped(entries, lambda entry: entry.plan).values()
    is_recurring = any(len({entry.row["planned_date"] for entry in plan}) > 1 for plan in plans)
    for plan in plans:
        pairs = _paired_by_summary(plan, kept)
        for entry, later in pairs.items():
            later.earlier_date = entry.row["planned_date"] or later.earlier_date
        rest = [entry for entry in plan if entry not in pairs]
        own_dates = {entry.row["planned_date"] for entry in rest}
        free = [later for later in kept if later not in pairs.values()]
        new_dates = [later for later in free if own_dates.isdisjoint({later.row["planned_date"], later.first_date})]
        for entry in rest:
            date = entry.row["planned_date"]
            if repeat := next((later for later in free if date in (later.row["planned_date"], later.first_date)), None):
                repeat.earlier_date = date or repeat.earlier_date
            elif moved := _rescheduled(entry, new_dates):
                # A rolling plan drops a regular report once it is past, and adds the next. That is not a delay.
                has_passed = bool(date and moved.issued and date <= moved.issued)
                if not (is_recurring and has_passed):
                    moved.earlier_date = date or moved.earlier_date
            else:
                kept.append(entry)
                free.append(entry)
    return kept


def _paired_by_summary(plan: Sequence[_PlanEntry], kept: Sequence[_PlanEntry]) -> dict[_PlanEntry, _PlanEntry]:
    """The later entry that continues each entry of a plan, where summaries tell several with one title apart."""
    own, later = (grouped(entries, lambda entry: entry.summary) for entries in (plan, kept))
    if len(own) < 2 and len(later) < 2:
        return {}
    unique = (summary for summary in own if summary and len(own[summary]) == len(later.get(summary, ())) == 1)
    return {own[summary][0]: moved for summary in unique if (moved := _rescheduled(own[summary][0], later[summary]))}


def _rescheduled(entry: _PlanEntry, later_entries: Sequence[_PlanEntry]) -> _PlanEntry | None:
    """The entry of a later plan that gives a new date to an item which was not taken: the nearest, if there are two."""

    def delay(later: _PlanEntry) -> dt.timedelta:
        due = later.earlier_date or later.due
        return abs(due - entry.due) if due and entry.due else MAX_DELAY

    nearest = min(later_entries, key=delay, default=None)
    return nearest if nearest and entry.taken is None and delay(nearest) <= MAX_DELAY else None


def _planned_meeting(entry: _PlanEntry, minuted: Sequence[Row]) -> Row | None:
    return next(
        (
            meeting
            for meeting in minuted
            if _date(meeting) == entry.row["planned_date"] and is_body_of(entry.body, meeting)
        ),
        None,
    )
