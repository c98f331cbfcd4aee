"""Find the files that repeat another whole file, whether or not their meeting is known.

`matching/copies/files.py` decides for two files. Only those with the same text, name or dated title are loaded, and
those that may be the original of a redacted file.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import combinations, pairwise, product
from typing import Final, NamedTuple

from agendaparse.archive.linking.files import StoredFile
from agendaparse.grammar.meetings.redactions import is_cut_from, redaction_level
from agendaparse.matching.copies.editions import MeetingFile, in_order
from agendaparse.matching.copies.files import (
    Revision,
    find_revision,
    has_records_of,
    have_same_marks,
    identity_of,
    is_conversion,
    is_dated,
    is_original_of,
    main_edition,
    text_hash,
)
from agendaparse.matching.copies.records import name_of
from agendaparse.matching.copies.subjects import name_other_periods
from agendaparse.matching.titles import same_body
from agendaparse.models import AgendaPack
from agendaparse.tabular.collect import Row
from agendaparse.utils.grouping import group_by, group_pairs

MAX_EDITIONS: Final = 12  # that are all compared with each other; of more, each is compared with the next

COMPARED_COLUMNS: Final = ("pack", "text_hash", "meeting", "council", "committee", "meeting_date", "redactions", "json")


class Repeat(NamedTuple):
    """The pack that is kept in place of a file, and where they differ."""

    kept: str
    differs: tuple[str, ...] = ()


@dataclass
class RepeatedFiles:
    """The result of comparing whole files.

    Attributes:
        rows: Some columns of `files` after linking, by pack.
        compared: The packs whose earlier result this replaces.
        repeats: Those of them that are copies.
        doubtful: The files that may be editions of one paper, and are both kept.
    """

    rows: Mapping[str, Row]
    compared: set[str]
    repeats: dict[str, Repeat] = field(default_factory=dict)
    doubtful: list[Revision] = field(default_factory=list)


def key_of(file: Row) -> str | None:
    """Return the `meeting_key` of a row of `files`. Without one, `meeting` may be the id of its own agenda."""
    return str(file["meeting"]) if "|" in (file["meeting"] or "") else None


def find_repeated_files(
    linked: Iterable[Row],
    files: Sequence[StoredFile],
    changed: Collection[str],
    load: Callable[[StoredFile], AgendaPack | None],
) -> RepeatedFiles:
    """Compare the packs that have changed with all that may repeat them. `linked` has the rows of `files`."""
    rows = {row["pack"]: row for row in linked if row["json"]}
    locations = group_by((file for file in files if file.row["pack"] in rows), lambda file: file.row["pack"])
    traits = {pack: set(_traits(rows[pack], same)) for pack, same in locations.items()}
    redactions = list(_possible_redactions(rows, locations))
    for pair in redactions:
        for pack in pair:
            traits[pack].add(pair)
    originals = group_pairs(redactions)
    found = RepeatedFiles(rows, set(changed))
    for packs in _connected(traits, changed):
        found.compared.update(packs)
        _Family(found, {pack: locations[pack] for pack in packs}, load).compare(originals)
    return found


def is_same_paper(earlier: MeetingFile, later: MeetingFile, earlier_row: Row, later_row: Row) -> bool:
    """Whether linking keeps only one of two files, if the later is saved over the earlier. The rows are in `files`."""
    if not (_may_be_for(earlier_row, later_row) and earlier.pack.sections and later.pack.sections):
        return False
    printed = text_hash(earlier.pack)
    if printed and printed == text_hash(later.pack) and have_same_marks(earlier.pack, later.pack):
        return True
    later = replace(later, replaces=frozenset({earlier.pack.source.sha256}))
    in_one_meeting = key_of(earlier_row) is not None
    if identity_of(earlier) != identity_of(later):
        return in_one_meeting and has_records_of(later, earlier)
    revision = find_revision(earlier, later, in_one_meeting=in_one_meeting)
    return revision is not None and revision.is_certain


def replacements(files: Mapping[str, StoredFile], kept: Mapping[str, str]) -> dict[str, frozenset[str]]:
    """Return the packs that each pack replaces, if each copy in `kept` counts as the pack that it repeats.

    A revision that was saved over "pier.pdf" also replaces "pier (1).pdf". Of several copies, the last to be saved
    counts, so that a paper which is put back replaces its revision.
    """
    latest: dict[str, frozenset[str]] = {}
    for pack, file in files.items():
        current = kept.get(pack, pack)
        if len(file.replaces) > len(latest.get(current, ())):
            latest[current] = file.replaces
    found = {}
    for pack, replaced in latest.items():
        originals = {kept.get(old, old) for old in replaced}
        found[pack] = frozenset(old for old in originals if len(latest.get(old, ())) < len(replaced))
    return found


def _traits(row: Row, locations: Sequence[StoredFile]) -> Iterator[Hashable]:
    """What a file may share with its copies, if its text identifies it."""
    if row["text_hash"]:
        yield row["text_hash"]
        yield from _edition_traits(locations)


def _edition_traits(locations: Sequence[StoredFile]) -> Iterator[Hashable]:
    for file in locations:
        query = (file.row["source"] or "").partition("?")[2]  # one script may serve all the papers of a site
        yield file.folder, file.base_name, query
    reports = locations[0].reports
    if len(reports) == 1 and reports[0]["report_date"] and reports[0]["title"]:
        yield name_of(reports[0]["title"]), reports[0]["report_date"]


def _possible_redactions(
    rows: Mapping[str, Row], locations: Mapping[str, Sequence[StoredFile]]
) -> Iterator[tuple[str, str]]:
    """Each pack that says that it is redacted, with each that has its name, or its meeting's agenda or minutes."""
    places: defaultdict[Hashable, set[tuple[int, str]]] = defaultdict(set)
    for pack, files in locations.items():
        for file in files:
            places[file.folder, file.base_name].add((redaction_level(file.name, 0), pack))
            if file.named and rows[pack]["meeting"]:
                places[rows[pack]["meeting"]].add((redaction_level(file.name, rows[pack]["redactions"]), pack))
    for packs in places.values():
        for originals, copies in combinations(group_pairs(sorted(packs)).values(), 2):
            for copy, original in product(copies, originals):
                if copy != original and _may_be_for(rows[copy], rows[original]):
                    yield copy, original


def _connected(traits: Mapping[str, set[Hashable]], starts: Iterable[str]) -> Iterator[list[str]]:
    """The groups of several packs that shared traits connect to some packs."""
    unvisited = group_pairs((trait, pack) for pack, own in traits.items() for trait in own)
    for start in sorted(starts):
        group = {start}
        pending = [start]
        while pending:
            for trait in traits.get(pending.pop(), ()):
                others = set(unvisited.pop(trait, ())) - group
                group |= others
                pending += others
        if len(group) > 1:
            yield sorted(group)


class _Family:
    """Some packs that may repeat each other. Each is loaded when it is first needed."""

    def __init__(
        self,
        found: RepeatedFiles,
        locations: Mapping[str, Sequence[StoredFile]],
        load: Callable[[StoredFile], AgendaPack | None],
    ) -> None:
        self._found = found
        self._rows = found.rows
        self._locations = {pack: list(files) for pack, files in locations.items()}  # with those of its copies
        self._parsed = {pack: min(files, key=lambda file: file.is_duplicate) for pack, files in locations.items()}
        self._load = load
        self._files: dict[str, MeetingFile] = {}
        self._repeats: dict[str, Repeat] = {}

    def compare(self, originals: Mapping[str, Sequence[str]]) -> None:
        """Add the copies and the doubtful editions to the result. `originals` has those that a pack may redact."""
        for packs in self._sharing(lambda pack: [self._rows[pack]["text_hash"]]):
            self._hide_same_print(packs)
        for packs in self._sharing(lambda pack: [(file.folder, file.stem) for file in self._locations[pack]]):
            self._hide_conversions(packs)
        if self._repeats:
            replaced = replacements(self._parsed, {pack: repeat.kept for pack, repeat in self._repeats.items()})
            for pack in self._loaded(list(replaced)):
                self._files[pack] = replace(self._files[pack], replaces=replaced[pack])
        for pack in self._parsed:
            self._hide_originals(pack, originals.get(pack, ()))
        doubtful: dict[tuple[str, str], Revision] = {}
        for packs in self._sharing(lambda pack: _edition_traits(self._locations[pack])):
            doubtful |= self._hide_old_editions(packs)
        self._found.doubtful += [revision for pair, revision in doubtful.items() if self._are_kept(*pair)]
        for pack, repeat in self._repeats.items():
            while later := self._repeats.get(repeat.kept):
                repeat = Repeat(later.kept, repeat.differs or later.differs)
            self._found.repeats[pack] = repeat

    def _sharing(self, traits: Callable[[str], Iterable[Hashable]]) -> list[list[str]]:
        """The groups of several packs that have a trait, and are not yet known to be copies."""
        kept = (pack for pack in self._parsed if self._are_kept(pack) and self._rows[pack]["text_hash"])
        groups = group_pairs((trait, pack) for pack in kept for trait in dict.fromkeys(traits(pack)))
        return [packs for packs in groups.values() if len(packs) > 1]

    def _are_kept(self, *packs: str) -> bool:
        return self._repeats.keys().isdisjoint(packs)

    def _loaded(self, packs: Sequence[str]) -> list[str]:
        """Load some packs, and return those that are not damaged."""
        for pack in packs:
            if pack not in self._files and (result := self._load(self._parsed[pack])):
                # If another file took the old name of a renamed file, the new name is stored as a duplicate.
                renamed = (file for file in self._locations[pack] if "superseded" in file.name.casefold())
                self._files[pack] = next(renamed, self._parsed[pack]).with_result(result)
        return [pack for pack in packs if pack in self._files]

    def _hide_same_print(self, packs: Sequence[str]) -> None:
        keys = {key_of(self._rows[pack]) for pack in packs if self._rows[pack]["council"]} - {None}
        if len(keys) == len(packs):
            return  # a standing paper, which each meeting has once
        kept: list[str] = []
        for pack in self._best_first(self._loaded(packs)):
            same = next((other for other in kept if self._is_second_download(pack, other)), None)
            if same is None:
                kept.append(pack)
                continue
            self._repeats[pack] = Repeat(same)
            self._locations[same] += self._locations[pack]

    def _is_second_download(self, pack: str, kept: str) -> bool:
        """Whether a file repeats one with the same text. "Payments June" may list just what "Payments May" did."""
        file = self._files[pack]
        names, kept_names = ((location.name for location in self._locations[either]) for either in (pack, kept))
        if not is_dated(file) and name_other_periods(names, kept_names):
            return False
        return _may_be_for(self._rows[pack], self._rows[kept]) and have_same_marks(file.pack, self._files[kept].pack)

    def _best_first(self, packs: Sequence[str]) -> list[str]:
        """Sort files with the same text. Those of one meeting get the order in which its items were taken from them."""
        ordered: list[str] = []
        by_source = sorted(packs, key=lambda pack: self._parsed[pack].row["source"] or "")
        for same in group_by(by_source, lambda pack: key_of(self._rows[pack])).values():
            editions = {main_edition(self._files[pack]): pack for pack in same}
            ordered += map(editions.__getitem__, in_order(list(editions))) if len(same) <= MAX_EDITIONS else same

        def lacks(pack: str) -> list[bool]:
            row = self._rows[pack]
            known = key_of(row), row["council"], row["meeting_date"], self._files[pack].pack.corrections
            return [not value for value in known]

        return sorted(ordered, key=lacks)

    def _hide_conversions(self, packs: Sequence[str]) -> None:
        pdfs = [pack for pack in packs if self._parsed[pack].row["form"] == "pdf"]
        others = [pack for pack in packs if pack not in pdfs and self._may_be_converted(pack)]
        if not pdfs or not others:
            return
        pdfs.sort(key=lambda pack: -len(self._parsed[pack].replaces))
        for pack, pdf in product(self._loaded(others), self._loaded(pdfs)):
            councils = {self._rows[pack]["council"], self._rows[pdf]["council"]} - {None}
            if len(councils) > 1:
                continue
            file = self._files[pack]
            if self._are_kept(pack) and not file.pack.corrections and is_conversion(file, self._files[pdf]):
                self._repeats[pack] = Repeat(pdf)

    def _may_be_converted(self, pack: str) -> bool:
        """A saved page or Word file of a known meeting is compared record by record, since it may have more."""
        return self._parsed[pack].row["form"] in ("text", "markdown") or key_of(self._rows[pack]) is None

    def _hide_originals(self, copy: str, packs: Sequence[str]) -> None:
        for found in packs:
            pack = self._repeats[found].kept if found in self._repeats else found
            if pack != copy and self._are_kept(copy, pack) and self._loaded([copy, pack]) == [copy, pack]:
                named = (replace(self._files[pack], name=file.name) for file in self._locations[found])
                if any(is_original_of(file, self._files[copy]) for file in named):
                    self._repeats[pack] = Repeat(copy, ("redacted",))

    def _hide_old_editions(self, packs: Sequence[str]) -> dict[tuple[str, str], Revision]:
        """Hide the files that a later edition replaces, and return the pairs for which that is uncertain."""
        doubtful = {}
        for first, second in self._possible_editions(packs):
            revision = self._are_kept(first, second) and find_revision(self._files[first], self._files[second])
            if not revision:
                continue
            old, new = revision.old.pack.source.sha256, revision.new.pack.source.sha256
            if revision.is_certain and self._have_same_name(old, new) and _may_be_for(self._rows[old], self._rows[new]):
                self._repeats[old] = Repeat(new, (revision.difference,))
            elif old in revision.new.replaces and is_cut_from(revision.new.words, revision.old.words):
                doubtful[old, new] = revision._replace(difference="words were taken out")  # so it must not quote them
            else:
                doubtful[old, new] = revision
        return doubtful

    def _have_same_name(self, old: str, new: str) -> bool:
        """Any council may have a "report.pdf", so if only one file names its council, they must be in one folder."""
        has_same_council = self._rows[old]["council"] == self._rows[new]["council"]
        return any(
            first.base_name == second.base_name and (has_same_council or first.folder == second.folder)
            for first, second in product(self._locations[old], self._locations[new])
        )

    def _possible_editions(self, packs: Sequence[str]) -> Iterator[tuple[str, str]]:
        """The pairs to compare, the oldest first. Two files that both have a meeting are left to its comparison."""
        if all(key_of(self._rows[pack]) for pack in packs):
            return
        oldest_first = sorted(self._loaded(packs), key=lambda pack: len(self._files[pack].replaces))
        for same in group_by(oldest_first, lambda pack: identity_of(self._files[pack])).values():
            for first, second in combinations(same, 2) if len(same) <= MAX_EDITIONS else pairwise(same):
                one, other = self._rows[first], self._rows[second]
                if not (key_of(one) and key_of(other)) and (_may_be_for(one, other) or _may_be_for(other, one)):
                    yield first, second


def _may_be_for(copy: Row, kept: Row) -> bool:
    """Whether all that is known of the meeting of a copy also holds for the file that would be kept."""
    if key_of(copy) and (copy["council"] or not key_of(kept)):
        return key_of(copy) == key_of(kept)
    if any(copy[name] not in (None, kept[name]) for name in ("council", "meeting_date")):
        return False
    return same_body(copy["committee"], kept["committee"])
