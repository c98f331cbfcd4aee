"""Which meeting a paper is for: from its own words, from what the user says, from the names of file and folders."""

from __future__ import annotations

import datetime as dt
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cache, cached_property
from pathlib import PurePosixPath
from typing import Any, Final
from urllib.parse import unquote

from agendaparse.archive.names import committee_name, levelled, meeting_key, one_name
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import find_council_name, is_council_name
from agendaparse.grammar.reports.contacts import find_emails
from agendaparse.models import AgendaPack
from agendaparse.models.texts import texts_in

_INFERRED: Final = ("council-from-text", "meeting-from-properties")
_APART: Final = regex.compile(r"[-_+\s]+")
_DAY: Final = regex.compile(
    r"(?<!\d)(?P<year>(?:19|20)\d\d)(?P<sign>[-_. ]?)(?P<month>\d\d)(?P=sign)(?P<day>\d\d)(?!\d)"
)
_OF_BODY: Final = regex.compile(r"\s+(?:committee|meeting)$", regex.IGNORECASE)
_NO_PLACE: Final = regex.compile(
    r"^(?:the )?(?:council of the )?(?:(?:royal |london |metropolitan )*borough|city) of |[^\p{L}\s]"
    r"|\b(?:(?:county|district|borough|city|town|parish|community|metropolitan|mayoral|combined) )*"
    r"(?:council|authority)$"
)


@dataclass(frozen=True)
class Setting:
    """The meeting that a paper, or a part of it, is for.

    Attributes:
        council: Its council, under the name the archive gives it.
        committee: The body that meets.
        date: Its day.
        council_from: How the council is known: "front", "user", "text", "pack" or "folder".
        meeting_from: How committee and date are known: "front", "text", "pack" or "folder".
        telling: The row of `all_meetings` in which the paper tells of it; None where it has none.
        agenda_item: The agenda item that a paper published alone was matched to.
        item_title: Title of that item.
        overruled: Names that the parser inferred for the council and that the user's name replaces.
    """

    council: str | None = None
    committee: str | None = None
    date: dt.date | None = None
    council_from: str | None = None
    meeting_from: str | None = None
    telling: str | None = None
    agenda_item: str | None = None
    item_title: str | None = None
    overruled: frozenset[str] = frozenset()

    @cached_property
    def key(self) -> str | None:
        """What the papers of one meeting have in common; None where something of it is not known."""
        return meeting_key(self.council, self.committee, self.date)

    @property
    def meeting(self) -> str | None:
        """The row of `meetings`, which all papers of the meeting have in common where it is known."""
        return self.key or self.telling

    def of(
        self, council: str | None, committee: str | None, date: dt.date | None, telling: str | None = None
    ) -> Setting:
        """The meeting that a part of the paper is for, of this council unless it names another."""
        name = self.council if council in self.overruled else one_name(council) or self.council
        committee = name if committee in self.overruled else committee
        return replace(self, council=name, committee=committee_name(committee, name), date=date, telling=telling)


def setting_of(pack: AgendaPack, council: str | None = None, source: str | None = None) -> Setting:
    """Find out which meeting a paper is for.

    Args:
        pack: The paper.
        council: Whose it is, as the user says.
        source: Where it was found; names of folders and files are hints where the paper itself says nothing.
    """
    name, known_from = _council_of(pack, council, source or "")
    whose = Setting(name, council_from=known_from, overruled=_inferred_names(pack) if council else frozenset())
    if pack.meeting or pack.minutes:
        told = pack.meeting or (pack.minutes[0] if len(pack.minutes) == 1 else None)
        # A heading that names the council alone is that of the council's own meeting.
        own = whose.of(told.council, told.committee or told.council, told.date) if told else whose
        return replace(own, meeting_from="front")
    written_for = {(report.committee, report.date) for report in pack.reports}
    committee, date = written_for.pop() if len(written_for) == 1 else (None, None)
    date = date or next((plan.as_at for plan in pack.work_plans if plan.as_at), None)
    if date is None and (hinted := _day_in(source or "")):
        return replace(whose.of(None, committee, hinted), meeting_from="folder")
    return replace(whose.of(None, committee, date), meeting_from="text" if date else None)


def setting_of_file(pack: AgendaPack, row: Mapping[str, Any]) -> Setting:
    """Return the meeting that a paper names, completed from its row of `files` by what it was matched to."""
    named = row.get("council") if row.get("council_from") in (None, "user") else None
    own = setting_of(pack, named, row.get("source"))
    if own.meeting_from == "front":
        return own
    own = replace(own, agenda_item=row.get("agenda_item"), item_title=row.get("item_title"))
    if row.get("council_from") == "pack":
        own = replace(own, council=row["council"], council_from="pack")
    if not row.get("committee"):
        return own
    return replace(own.of(None, row["committee"], row["meeting_date"]), meeting_from=row["meeting_from"])


def _council_of(pack: AgendaPack, said: str | None, source: str) -> tuple[str | None, str | None]:
    """The council, and how it is known."""
    found = _council_names(pack)
    inferred = _inferred_names(pack)
    if name := next((name for name in found if name not in inferred), None):
        return one_name(name), "front"
    if said:
        return one_name(said), "user"
    addressed = (_OF_BODY.sub("", report.committee or "") for report in pack.reports)
    if name := next(filter(None, [*found, *map(find_council_name, addressed)]), None):
        return one_name(name), "text"
    if name := _named(pack):
        return one_name(name), "text"
    name = _of_folder(source)
    return one_name(name), "folder" if name else None


def _council_names(pack: AgendaPack) -> list[str]:
    return [record.council for record in (pack.meeting, *pack.minutes) if record and record.council]


def _inferred_names(pack: AgendaPack) -> frozenset[str]:
    """The names of councils that the parser took from running text or file properties, as its diagnostics report."""
    messages = [levelled(one.message) for one in pack.diagnostics if one.code in _INFERRED]
    return frozenset(name for name in _council_names(pack) if any(levelled(name) in text for text in messages))


def _named(pack: AgendaPack) -> str | None:
    """The council whose e-mail addresses a document gives; without any, the one it names far more than all others."""
    names: Counter[str] = Counter()
    domains: set[str] = set()
    spelled: dict[str, str] = {}
    for text in texts_in((*pack.minutes, *pack.reports, *pack.rag_tables, *pack.work_plans)):
        if "@" in text:
            domains.update(found.value.partition("@")[2].casefold() for found in find_emails(text))
        if name := find_council_name(text):
            names[levelled(name)] += 1
            spelled.setdefault(levelled(name), name)
    if domains:
        own = [name for name in spelled.values() if any(_writes_from(name, domain) for domain in domains)]
        return own[0] if len(own) == 1 else None
    (most, count), (_, second) = (*names.most_common(2), ("", 0), ("", 0))[:2]
    return spelled[most] if count > 2 * max(second, 1) else None


def _writes_from(name: str, domain: str) -> bool:
    """Whether a domain is the council's: derby.gov.uk is Derby City Council's, derbyshire.gov.uk is not."""
    place = "".join(regex.escape(word) for word in _NO_PLACE.sub(" ", name.casefold()).split())
    return bool(place) and _domain_of(place).match(domain) is not None


@cache
def _domain_of(place: str) -> regex.Pattern[str]:
    return regex.compile(rf"{place}(?:-\w+|(?:city|council|[cbdt]c|[ml]bc)*)\.")


def _of_folder(source: str) -> str | None:
    """A folder that bears the name of a council, the nearest first."""
    for folder in reversed(PurePosixPath(unquote(source)).parts[:-1]):
        name = folder.strip() if " " in folder.strip() else _APART.sub(" ", folder).strip()
        name = name.title() if name in (name.lower(), name.upper()) else name
        if is_council_name(name):
            return name
    return None


def _day_in(source: str) -> dt.date | None:
    """The day that the name of the file, or of the nearest folder that has one, begins or ends with."""
    for part in reversed(PurePosixPath(unquote(source)).parts):
        for found in _DAY.finditer(part):
            try:
                return dt.date(*(int(found[name]) for name in ("year", "month", "day")))
            except ValueError:
                continue
    return None
