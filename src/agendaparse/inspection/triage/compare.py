"""Find out what a profile does, by parsing each paper again without it and without some of its entries."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from agendaparse.inspection.changes import FactChange, ProfileComparison, changes_between
from agendaparse.models import AgendaPack
from agendaparse.pipeline.checks.profile_entries import unmatched_in
from agendaparse.profiles import Profile, ProfileEntry


@dataclass
class Comparer:
    """Collects the changes in a run. `is_needed` has each printed entry, and whether a paper has needed it so far."""

    profile: Profile
    papers: int = 0
    changes: list[FactChange] = field(default_factory=list)
    is_needed: dict[ProfileEntry, bool] = field(default_factory=dict)

    def add(self, source: str, pack: AgendaPack, parse: Callable[[Profile | None], AgendaPack]) -> None:
        """Compare one paper, given its result with the whole profile and a function that parses it with another."""
        changes = list(changes_between(parse(None), pack, source))
        unmatched = set(unmatched_in(pack, self.profile) or ())
        entries = (ProfileEntry(key, text) for key, text, _ in self.profile.entries())
        untried = [entry for entry in entries if str(entry) not in unmatched and not self.is_needed.get(entry)]

        def is_same_without(removed: Sequence[ProfileEntry]) -> bool:
            return not changes or not any(changes_between(parse(self.profile.edited(remove=removed)), pack, source))

        needless = _removable(untried, [], is_same_without)
        self.is_needed |= {entry: entry not in needless for entry in untried}
        self.changes += changes
        self.papers += 1

    def result(self) -> ProfileComparison:
        """The comparison of the papers so far."""
        needless = (str(entry) for entry, is_needed in self.is_needed.items() if not is_needed)
        return ProfileComparison(self.papers, tuple(self.changes), tuple(needless))


def _removable(
    entries: list[ProfileEntry], removed: list[ProfileEntry], is_same_without: Callable[[list[ProfileEntry]], bool]
) -> list[ProfileEntry]:
    """Add to `removed` the entries that can go too. By bisection, so one parse is enough if they all can."""
    if not entries or is_same_without(removed + entries):
        return removed + entries
    if len(entries) == 1:
        return removed
    half = len(entries) // 2
    return _removable(entries[half:], _removable(entries[:half], removed, is_same_without), is_same_without)
