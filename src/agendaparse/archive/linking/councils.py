"""Give minutes that name no council to the council whose members they list."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from agendaparse.archive.linking.files import StoredFile
from agendaparse.archive.linking.rosters import Roster, read_rosters
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.grammar.meetings.names import is_local_council
from agendaparse.matching.titles import same_body
from agendaparse.utils.grouping import group_by, group_pairs

_Councils = Mapping[str, Sequence[Roster]]


def infer_councils(files: Sequence[StoredFile], catalogue: Catalogue) -> None:
    """Set the council of each file that names none, if its members fit only one council in its folder.

    Also note the councils that its members rule out, so that a shared date does not join it to one of them.
    """
    with_council = {file.folder for file in files if file.named and file.own_council}
    mixed = with_council & {file.folder for file in files if file.named and not file.own_council}
    rosters = read_rosters(catalogue, [file for file in files if file.folder in mixed])
    fitting: dict[str, set[str]] = defaultdict(set)  # by pack, because a duplicate may be in another folder
    for in_folder in group_by(rosters, lambda roster: roster.file.folder).values():
        known = group_pairs((roster.meeting.council, roster) for roster in in_folder if roster.meeting.council)
        unknown = [roster for roster in in_folder if not roster.file.own_council]
        for roster, councils in _fitting_councils(unknown, known):
            fitting[roster.file.row["pack"]].update(councils)
        for roster in unknown:
            roster.file.ruled_out.update(name for name, lists in known.items() if _has_other_members(roster, lists))
    for file in files:
        if len(councils := fitting[file.row["pack"]]) == 1:
            file.set_council(*councils)
            file.council_from = "members"
            file.ruled_out.clear()


def _fitting_councils(unknown: Sequence[Roster], known: _Councils) -> Iterator[tuple[Roster, set[str]]]:
    """Yield the rosters that fit any council, each with those councils.

    Members change over the years, so a roster that has found its council is evidence in the next round.
    A council that heads a paper is preferred to one that papers only mention.
    """
    stated = {council for council, rosters in known.items() if any(roster.file.is_attributed for roster in rosters)}
    while known:
        joined: dict[str, list[Roster]] = defaultdict(list)
        remaining = []
        for roster in unknown:
            councils = {
                name for name, lists in known.items() if _may_be_of(roster, name) and any(map(roster.fits, lists))
            }
            councils = councils & stated or councils
            if not councils:
                remaining.append(roster)
                continue
            yield roster, councils
            if len(councils) == 1:
                joined[min(councils)].append(roster)
        unknown, known = remaining, joined


def _may_be_of(roster: Roster, council: str) -> bool:
    """Whether the tiers agree. Minutes of "the Town Council" are not the district's, whoever sits on both."""
    return is_local_council(council) or not is_local_council(roster.meeting.committee or "")


def _has_other_members(roster: Roster, of_council: Sequence[Roster]) -> bool:
    """Whether a council has lists that should have most of a roster's members, and none does."""
    comparable = [other for other in of_council if _should_agree(roster, other)]
    return bool(comparable) and all(
        2 * len(other.matches(roster.present)) < len(roster.present) for other in comparable
    )


def _should_agree(roster: Roster, other: Roster) -> bool:
    """Whether two lists would have the same members if they were of one council. A panel's may change each time."""
    if not roster.is_of_committee and not other.is_of_committee:
        return roster.is_near(other)
    return roster.meeting.date == other.meeting.date and same_body(roster.meeting.committee, other.meeting.committee)
