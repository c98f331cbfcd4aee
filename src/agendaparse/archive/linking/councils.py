"""Give minutes that name no council to the council whose members they list."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence

from agendaparse.archive.linking.files import StoredFile
from agendaparse.archive.linking.rosters import MAX_TIME_APART, MIN_SHARE_PRESENT, Roster, read_rosters
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.grammar.names.keys import surname_of
from agendaparse.matching.titles import same_body
from agendaparse.utils.grouping import group_by, group_pairs

_MAX_YEARS_APART = MAX_TIME_APART.days // 365 + 1  # in calendar years

_Councils = Mapping[str, Sequence[Roster]]


def infer_councils(files: Sequence[StoredFile], catalogue: Catalogue) -> None:
    """Set the council of each file that names none, if its members fit only one council of the archive.

    Its own folder is tried first, so that a user can settle which of two councils it is. If it stays unknown,
    note the councils in its folder that its members rule out, so that a shared date does not join it to one of them.
    """
    named = [file for file in files if file.named and file.own_council]
    unknown = list(read_rosters(catalogue, [file for file in files if file.named and not file.own_council]))
    if not unknown:
        return
    known = list(read_rosters(catalogue, named))
    neighbours = group_by(known, lambda roster: roster.file.folder)
    by_folder = group_by(unknown, lambda roster: roster.file.folder)

    fitting: dict[Roster, set[str]] = {}
    for folder, rosters in by_folder.items():
        stated = _by_council(roster for roster in neighbours[folder] if roster.file.is_attributed)
        fitting.update(_fitting_councils(rosters, stated, filed_under={}))

    everywhere = _by_council(known)
    for roster, councils in fitting.items():
        if len(councils) == 1:
            everywhere[min(councils)].append(roster)
    remaining = [roster for roster in unknown if roster not in fitting]
    fitting.update(_fitting_councils(remaining, everywhere, _filed_under(remaining, named, everywhere)))

    _set_councils(files, fitting)
    for folder, rosters in by_folder.items():
        _rule_out(rosters, _by_council(neighbours[folder]))


def infer_councils_of_reports(files: Sequence[StoredFile], catalogue: Catalogue) -> bool:
    """Do the same for the councils that only reports name, once the agendas and minutes beside these have them.

    Otherwise a committee would have its council only at the meetings where a report happens to give it.
    Return whether any file has gained a council.
    """
    stated = {file.own_council for file in files if file.named}
    beside_reports = [file for file in files if file.named and file.council and file.council not in stated]
    if not beside_reports:
        return False
    known = group_pairs(
        (roster.file.council, roster) for roster in read_rosters(catalogue, beside_reports) if roster.file.council
    )
    unknown = list(read_rosters(catalogue, [file for file in files if file.named and not file.council]))
    fitting = dict(_fitting_councils(unknown, known, filed_under={}))
    _set_councils(files, fitting)
    return bool(fitting)


def _by_council(rosters: Iterable[Roster]) -> dict[str, list[Roster]]:
    return group_pairs((roster.meeting.council, roster) for roster in rosters if roster.meeting.council)


def _set_councils(files: Sequence[StoredFile], fitting: Mapping[Roster, set[str]]) -> None:
    """Set the council of each file whose lists together fit only one."""
    by_pack: dict[str, set[str]] = defaultdict(set)  # a duplicate may be in another folder
    for roster, councils in fitting.items():
        by_pack[roster.file.row["pack"]].update(councils)
    for file in files:
        if len(councils := by_pack[file.row["pack"]]) == 1:
            file.set_council(*councils)
            file.council_from = "members"


def _filed_under(rosters: Iterable[Roster], named: Iterable[StoredFile], known: _Councils) -> dict[Roster, str]:
    """The council among whose papers each roster is filed, if there is only one and its members may be the same.

    The roster must not join another council then: all of a town's committee may sit on the district council too.
    """
    inside: dict[str, set[str]] = defaultdict(set)
    for file in named:
        if file.own_council and file.is_attributed:
            for folder in _folders_around(file):
                inside[folder].add(file.own_council)
    found = {}
    for roster in rosters:
        nearest = next((inside[folder] for folder in _folders_around(roster.file) if folder in inside), set())
        if len(nearest) == 1 and _may_sit_on(roster, known.get(min(nearest), ())):
            found[roster] = min(nearest)
    return found


def _folders_around(file: StoredFile) -> Iterator[str]:
    """Yield a file's folder, and then each folder above it."""
    folder = file.folder
    while folder:
        yield folder
        folder = folder.rpartition("/")[0]


def _may_sit_on(roster: Roster, of_council: Sequence[Roster]) -> bool:
    """Whether a roster's members may be a council's: a list has half of them, or none is of the whole council."""
    if any(roster.is_near(other) and other.has_half_of(roster) for other in of_council):
        return True
    return all(other.is_of_committee for other in of_council if roster.is_near(other))


def _fitting_councils(
    unknown: Sequence[Roster], known: _Councils, filed_under: Mapping[Roster, str]
) -> Iterator[tuple[Roster, set[str]]]:
    """Yield the rosters that fit any council, each with those councils.

    Members change over the years, so a roster that has found its council is evidence in the next round.
    A council that heads a paper is preferred to one that papers only mention.
    A roster in `filed_under` can fit only the council that it has there.
    """
    stated = {council for council, rosters in known.items() if any(roster.file.is_attributed for roster in rosters)}
    while known and unknown:
        index = _MemberIndex(known)
        joined: dict[str, list[Roster]] = defaultdict(list)
        remaining = []
        for roster in unknown:
            councils = index.councils_that_fit(roster)
            if roster in filed_under:
                councils &= {filed_under[roster]}
            councils = councils & stated or councils
            if not councils:
                remaining.append(roster)
                continue
            yield roster, councils
            if len(councils) == 1:
                joined[min(councils)].append(roster)
        unknown, known = remaining, joined


class _MemberIndex:
    """The lists of some councils by surname and year, so that a roster is compared with few of them."""

    def __init__(self, known: _Councils) -> None:
        self._by_year = {council: group_by(rosters, _year_of) for council, rosters in known.items()}
        self._with_surname: dict[str, set[str]] = defaultdict(set)
        for council, rosters in known.items():
            for surname in {surname for roster in rosters for surname in roster.by_surname}:
                self._with_surname[surname].add(council)

    def councils_that_fit(self, roster: Roster) -> set[str]:
        """Return the councils that have a list which a roster fits."""
        shared: Counter[str] = Counter()
        for name in roster.present:
            shared.update(self._with_surname.get(surname_of(name), ()))
        needed = MIN_SHARE_PRESENT * len(roster.present)
        possible = (council for council, count in shared.items() if count >= needed and _may_be_of(roster, council))
        return {council for council in possible if self._fits(roster, council)}

    def _fits(self, roster: Roster, council: str) -> bool:
        own, by_year = _year_of(roster), self._by_year[council]
        near = (year for year in by_year if own is None or year is None or abs(year - own) <= _MAX_YEARS_APART)
        return any(roster.fits(other) and not roster.is_of_neighbour(other) for year in near for other in by_year[year])


def _year_of(roster: Roster) -> int | None:
    return roster.meeting.date.year if roster.meeting.date else None


def _may_be_of(roster: Roster, council: str) -> bool:
    """Whether the tiers agree. Minutes of "the Town Council" are not the district's, whoever sits on both."""
    if is_local_council(council):
        return True
    if roster.is_of_committee and roster.has_local_clerk:
        return "City" in council  # a city may have a town clerk
    return not is_local_council(roster.meeting.committee or "")


def _rule_out(rosters: Sequence[Roster], known: _Councils) -> None:
    for roster in rosters:
        if not roster.file.own_council:
            roster.file.ruled_out.update(name for name, lists in known.items() if _has_other_members(roster, lists))


def _has_other_members(roster: Roster, of_council: Sequence[Roster]) -> bool:
    """Whether a council has lists that should have a roster's members, and each lacks them or is a neighbour's."""
    comparable = [other for other in of_council if _should_agree(roster, other)]
    agreeing = (other for other in comparable if other.has_half_of(roster))
    return bool(comparable) and all(map(roster.is_of_neighbour, agreeing))


def _should_agree(roster: Roster, other: Roster) -> bool:
    """Whether two lists would have the same members if they were of one council. A panel's may change each time."""
    if not roster.is_of_committee and not other.is_of_committee:
        return roster.is_near(other)
    return roster.meeting.date == other.meeting.date and same_body(roster.meeting.committee, other.meeting.committee)
