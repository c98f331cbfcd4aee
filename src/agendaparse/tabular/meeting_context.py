"""Determine a paper's meeting from its text, from the user's `--council`, and from file and folder names."""

import datetime as dt
from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cache, cached_property, lru_cache
from itertools import filterfalse
from typing import Any, Final
from urllib.parse import unquote

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import find_council_name, is_council_name
from agendaparse.grammar.meetings.own_council import NamedPlace, main_place, own_council
from agendaparse.grammar.meetings.places import full_place_in_name
from agendaparse.grammar.meetings.publishers import council_in_letterhead, council_of_own_address
from agendaparse.grammar.reports.contacts import find_emails
from agendaparse.matching.names import canonical_name, committee_name, may_be_spelling_of, meeting_key, normalise_name
from agendaparse.matching.papers import appendix_heading
from agendaparse.matching.titles import same_body
from agendaparse.models import AgendaPack
from agendaparse.models.context.origins import printed_meeting
from agendaparse.models.context.parents import Origin
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.texts import texts_in

FROM_OTHER_PAPERS: Final = ("pack", "members")
"""The values of `council_from` for a paper that names no council, and was given one by linking."""

_INFERRED_CODES: Final = ("council-from-text", "meeting-from-properties")
_HEADING_LINES: Final = 6
_SEPARATORS: Final = regex.compile(r"[-_+\s]+")
_DATE: Final = regex.compile(
    r"""(?x) (?<!\d) (?P<year> (?:19|20) \d\d )
    (?P<sign> [-_. ]? ) (?P<month> \d\d )   # "2024-03-12", "2024_03_12", "20240312"
    (?P=sign) (?P<day> \d\d ) (?!\d)        # the same separator again
    """
)
_BODY_SUFFIX: Final = regex.compile(r"\s+(?:committee|meeting)$", regex.IGNORECASE)


@dataclass(frozen=True)
class MeetingContext:
    """The meeting that a paper, or a part of it, is for.

    Attributes:
        council: Its council, under the name the archive gives it.
        committee: The body that meets.
        date: Its date.
        council_from: How the council is known: "front", "user", "text", "pack", "members", "folder" or "spelling".
        meeting_from: How committee and date are known: "front", "text", "pack" or "folder".
        document_row: The id of the paper's own row in `all_meetings`, or None.
        agenda_item: The agenda item that a paper published alone was matched to.
        item_title: Title of that item.
        overruled: Names that the parser inferred for the council and that the user's name replaces.
        printed_council: The paper's name for the council, if the archive has another.
        printed_committee: The body's name without anything that other papers have shown.
        unnamed_key: The key of the meeting that a paper published alone was matched to, if its council is unknown.
    """

    council: str | None = None
    committee: str | None = None
    date: dt.date | None = None
    council_from: str | None = None
    meeting_from: str | None = None
    document_row: str | None = None
    agenda_item: str | None = None
    item_title: str | None = None
    overruled: frozenset[str] = frozenset()
    printed_council: str | None = None
    printed_committee: str | None = None
    unnamed_key: str | None = None

    @cached_property
    def key(self) -> str | None:
        """The `meeting_key`, or None if the meeting is not known."""
        return meeting_key(self.council, self.committee, self.date) or self.unnamed_key

    @property
    def meeting(self) -> str | None:
        """The id in `meetings`: the shared key if it is known, else this document's own row."""
        return self.key or self.document_row

    def for_meeting(
        self, council: str | None, committee: str | None, date: dt.date | None, document_row: str | None = None
    ) -> MeetingContext:
        """Return the context for a part of the paper. The council is inherited unless the part names another."""
        name = self.council if self._means_own_council(council) else canonical_name(council) or self.council
        if self.printed_council:
            committee = committee_name(committee, self.printed_council)
        committee = name if self._means_own_council(committee) else committee
        return replace(
            self,
            council=name,
            committee=committee_name(committee, name),
            printed_committee=committee_name(committee, None if self.council_from in FROM_OTHER_PAPERS else name),
            date=date,
            document_row=document_row,
        )

    def for_later_pack(self) -> MeetingContext:
        """Return the context for a second pack in the same file. Only a council that the user named applies."""
        if self.council_from in ("user", "folder"):
            return MeetingContext(self.council, council_from=self.council_from, overruled=self.overruled)
        return MeetingContext()

    def _means_own_council(self, printed: str | None) -> bool:
        if printed in self.overruled:
            return True
        name = canonical_name(printed)
        return any(may_be_spelling_of(name, own) for own in (self.council, self.printed_council) if name and own)


def context_of_pack(
    pack: AgendaPack, council: str | None = None, source: str | None = None, *, spelling: str | None = None
) -> MeetingContext:
    """Determine which meeting a paper is for.

    Args:
        pack: The paper.
        council: The council that the user named.
        source: Its path or URL. Folder and file names are used as hints for what the paper does not state.
        spelling: The right name of its council, if other papers show that it has a misprint or another form.
    """
    name, council_from = _council_of(pack, council, source or "")
    base = MeetingContext(name, council_from=council_from, overruled=_inferred_names(pack) if council else frozenset())
    if name and spelling and name != spelling:
        council_from = "spelling" if council_from == "front" else council_from
        base = replace(base, council=spelling, council_from=council_from, printed_council=name)
    printed = printed_meeting(pack)
    own = base.for_meeting(printed.council, printed.committee, printed.date)
    if printed.has_heading:
        return replace(own, meeting_from="front")
    if own.date is None and (hinted := date_from_path(source or "")):
        return replace(own, date=hinted, meeting_from="folder")
    return replace(own, meeting_from="text" if own.date else None)


def context_of_origin(origin: Origin) -> MeetingContext:
    """Determine the meeting of a record whose pack is not at hand."""
    date = origin.date or (date_from_path(origin.file or "") if origin.is_dated_by_file else None)
    return context_of_heading(origin.council, origin.committee, date)


@lru_cache(maxsize=1024)
def context_of_heading(council: str | None, committee: str | None, date: dt.date | None) -> MeetingContext:
    """Return the meeting that a printed heading names."""
    return MeetingContext(canonical_name(council)).for_meeting(None, committee, date)


def context_of_file(pack: AgendaPack, row: Mapping[str, Any]) -> MeetingContext:
    """Return the meeting that a paper names, completed from its row of `files` by what it was matched to."""
    council_from = row.get("council_from")
    if council_from in (None, "user", *FROM_OTHER_PAPERS):
        own = context_of_pack(pack, row.get("council"), row.get("source"))
    else:
        is_renamed = council_from == "spelling" or row.get("printed_council")
        own = context_of_pack(pack, None, row.get("source"), spelling=row["council"] if is_renamed else None)
    if council_from in FROM_OTHER_PAPERS and own.council_from == "user":
        own = replace(own, council_from=council_from)
        if pack.meeting:
            own = replace(own, printed_committee=committee_name(pack.meeting.committee, None))
    if own.meeting_from == "front":
        return own
    own = replace(own, agenda_item=row.get("agenda_item"), item_title=row.get("item_title"))
    if own.council is None:
        own = replace(own, unnamed_key=row.get("meeting"))
    if not row.get("committee"):
        return own
    return replace(own.for_meeting(None, row["committee"], row["meeting_date"]), meeting_from=row["meeting_from"])


def _council_of(pack: AgendaPack, given: str | None, source: str) -> tuple[str | None, str | None]:
    """The council's name and the value for `council_from`, from the most reliable source that has one."""
    found = _council_names(pack)
    inferred = _inferred_names(pack)
    if name := next((name for name in found if name not in inferred), None):
        return canonical_name(name), "front"
    headed = canonical_name(_council_in_title(pack))
    if headed and not (
        given and _place_name(headed) == _place_name(given) and same_body(headed, canonical_name(given))
    ):
        return headed, "front"
    if given:
        return canonical_name(given), "user"
    addressed = (_BODY_SUFFIX.sub("", report.committee or "") for report in pack.reports)
    if name := next(filter(None, [*found, *map(find_council_name, addressed)]), None):
        return canonical_name(name), "text"
    if name := _council_from_heading(pack) or _council_of_contacts(pack) or _council_of_text(pack):
        return canonical_name(name), "text"
    name = _council_from_folder(source)
    return canonical_name(name), "folder" if name else None


def _council_in_title(pack: AgendaPack) -> str | None:
    """The council in the title of a saved page or at the head of a report. An appendix may be another body's paper."""
    if names := _council_names(pack):
        is_mentioned = any(diagnostic.code == "council-from-text" for diagnostic in pack.diagnostics)
        return names[0] if "html" in pack.source.media_type and not is_mentioned else None
    return _council_from_heading(pack) if (pack.reports or pack.work_plans) and not appendix_heading(pack) else None


def _council_names(pack: AgendaPack) -> list[str]:
    own_minutes = filterfalse(SectionIndex(pack).is_in_later_pack, pack.minutes)
    return [record.council for record in (pack.meeting, *own_minutes) if record and record.council]


def _inferred_names(pack: AgendaPack) -> frozenset[str]:
    """The names of councils that the parser took from running text or file properties, as its diagnostics report."""
    notes = [note for note in pack.diagnostics if note.code in _INFERRED_CODES]
    quoted = [normalise_name(note.value) for note in notes if note.value]
    return frozenset(name for name in _council_names(pack) if any(normalise_name(name) in text for text in quoted))


def _council_from_heading(pack: AgendaPack) -> str | None:
    """The council whose name is a line at the top of the first paper, whatever its kind."""
    blocks = next((section.blocks for section in pack.sections if section.blocks), ())
    lines = [line for block in blocks[:_HEADING_LINES] for line in block.full_text.split("\n")[:1]]
    return next(filter(None, map(council_in_letterhead, lines)), None)


def _council_of_contacts(pack: AgendaPack) -> str | None:
    """The council in the text whose e-mail addresses the authors have. Mentions alone do not show who publishes."""
    officers = (officer for report in pack.reports for officer in report.contact_officers)
    emails = [officer.email for officer in officers if officer.email]
    emails += [found.value for text in texts_in(pack.work_plans) for found in find_emails(text)]
    domains = {email.partition("@")[2].casefold() for email in emails}
    if not domains or (pack.minutes and not pack.meeting):  # a report that is attached to minutes may be a visitor's
        return None
    texts = tuple(texts_in((*pack.reports, *pack.rag_tables, *pack.work_plans)))
    return _council_with_domain(tuple(sorted(domains)), texts)


@lru_cache(maxsize=1)  # each copy of a pack asks again
def _council_with_domain(domains: tuple[str, ...], texts: tuple[str, ...]) -> str | None:
    names = filter(None, map(find_council_name, set(texts)))
    own = {canonical_name(name) for name in set(names) if any(_owns_domain(name, domain) for domain in domains)}
    if not own:
        return council_of_own_address([*domains, *(text for text in texts if "Council" in text)])
    return own.pop() if len(own) == 1 else None


def _council_of_text(pack: AgendaPack) -> str | None:
    """The council that a paper speaks of as itself. Agendas and minutes report on many, and are known by members."""
    return None if pack.meeting or pack.minutes else own_council(*_text_and_subject(pack))


def place_of_pack(pack: AgendaPack) -> NamedPlace | None:
    """Return the place that a paper names most."""
    return main_place(*_text_and_subject(pack))


def _text_and_subject(pack: AgendaPack) -> tuple[str, str]:
    text = "\n\n".join(section.text for section in pack.sections)
    subjects = [section.title for section in pack.sections[:1]]
    subjects += [subject for report in pack.reports for subject in (report.title, report.wards)]
    return text, " ".join(filter(None, subjects))


def _place_name(council: str) -> str:
    return "".join(filter(str.isalpha, full_place_in_name(council).casefold()))


def _owns_domain(name: str, domain: str) -> bool:
    """Whether a domain is the council's: elm.gov.uk is Elm City Council's, elmshire.gov.uk is not."""
    place = regex.escape(_place_name(name))
    return bool(place) and _domain_pattern(place).match(domain) is not None


@cache
def _domain_pattern(place: str) -> regex.Pattern[str]:
    return regex.compile(rf"{place}(?:-\w+|(?:city|council|[cbdt]c|[ml]bc)*)\.")


def _path_parts(source: str) -> list[str]:
    """The folders and name in a path or URL. An archive may have been made on Windows, wherever it is read."""
    return unquote(source).replace("\\", "/").rstrip("/").split("/")


def _council_from_folder(source: str) -> str | None:
    """The name of the nearest folder that is named after a council."""
    for folder in reversed(_path_parts(source)[:-1]):
        name = folder.strip() if " " in folder.strip() else _SEPARATORS.sub(" ", folder).strip()
        name = name.title() if name in (name.lower(), name.upper()) else name
        if is_council_name(name):
            return name
    return None


@lru_cache(maxsize=1024)
def date_from_path(source: str) -> dt.date | None:
    """Return the year-month-day date in the file's name, or else in the nearest folder name that has one."""
    for part in reversed(_path_parts(source)):
        for found in _DATE.finditer(part):
            try:
                return dt.date(*(int(found[name]) for name in ("year", "month", "day")))
            except ValueError:
                continue
    return None
