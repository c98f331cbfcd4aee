"""Find the series that the numbers of an agenda form."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from itertools import takewhile
from operator import attrgetter, itemgetter

from agendaparse.document import Block
from agendaparse.extractors.agenda.columns import is_item_number
from agendaparse.extractors.agenda.entries import has_page_range, in_place_of, is_attachment, numbered_entry
from agendaparse.extractors.agenda.list_order import with_misnumbered, without_inner_lists
from agendaparse.extractors.agenda.paragraphs import text_left
from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate
from agendaparse.extractors.common.outlines.series import (
    MIN_PLAIN_NUMBERS,
    end_of,
    find_series,
    letter_and_roman_readings,
    ranges_in_series,
    running_integers,
    with_gaps_filled,
)
from agendaparse.extractors.common.outlines.styles import BlockStyle
from agendaparse.extractors.common.repair import join_numbers
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import address_score
from agendaparse.grammar.applications.works import names_building_works
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.meetings.agenda_words import is_standing_title
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number, parse_number
from agendaparse.grammar.numbers.labels import Label, is_next_label, parse_label
from agendaparse.grammar.numbers.time_slots import are_times
from agendaparse.grammar.sentences import has_finite_verb
from agendaparse.layout.block_builder import make_block

LABELLED_WEIGHT = 0.1  # for an entry with a label
UNLABELLED_WEIGHT = -0.4  # for an entry that only starts with digits
TYPICAL_WEIGHT = 1.0  # what a standing title or a page range adds
CERTAIN_SCORE = 4.0  # the score at which a list is the agenda, whatever follows it
NOTE_WEIGHT = -1.5  # the penalty for a note
OPENING_ITEMS = 4  # of an agenda, among which are its standing items
NUMBER_GAP_PT = 8.0  # points between a number and its title that make a column of numbers

_TITLE_START = regex.compile(  # what may follow a number that layout did not take for a label
    r"""
      \d{2,4}/\d | \d{1,4}\p{L}{0,3}\s+\p{L}  # a reference, an address or a measure: 31/0044, 19a Mill Lane, 20 mph
    | \p{L}{2} | \p{Lu} | [\"“‘'(] | $       # a word or a quotation
    """,
    regex.VERBOSE,
)
_INITIAL = regex.compile(r"([IVX]\.)\s+(?=\p{Lu})")
_INITIAL_LETTER = regex.compile(r"(?P<label>(?P<value>\p{Lu})\.)\s+(?=\S)")
_LINE_LABEL = regex.compile(r"(\d{1,2}(?=\s+\p{L})|[a-z][.)])\s+(?=\S)")  # "4 Finance", "b) Grants", but not "4 500"
_FIRST_POINT = regex.compile(r"(\(?a[.)])\s+(?=\S)")


def number_candidates(entries: Sequence[Block], start: int, breaks: Collection[int]) -> list[HeadingCandidate]:
    """Every entry from `start` on that begins with a number, weighted by its words.

    `breaks` are the positions of headings after which the numbers may restart.
    """
    numbers = _without_applications(entries, list(_leading_numbers(entries, start)))
    listed = [(index, number) for index, number in numbers if entries[index].heads_meeting_row]
    return without_inner_lists(entries, _weighted(entries, _numbered(entries, listed or numbers), breaks))


def _without_applications(entries: Sequence[Block], numbers: list[tuple[int, Label]]) -> list[tuple[int, Label]]:
    """Leave out the references in a list of applications, which may count up as items do: "31/0412/F", "31/0413/F".

    Some councils number their items alike, but those include "Apologies", or mostly name neither a site nor works.
    """
    texts = {
        index: entries[index].full_text.partition(number.value)[2]
        for index, number in numbers
        if "/" in number.value and any(reference.certain for reference in find_references(number.value))
    }
    others = [text.strip(" .:-–") for text in texts.values() if not (address_score(text) or names_building_works(text))]
    if 2 * len(others) >= len(texts) or any(map(is_standing_title, others)):
        return numbers
    return [(index, number) for index, number in numbers if index not in texts] or numbers


def item_series(
    entries: Sequence[Block], start: int, candidates: Sequence[HeadingCandidate], *, supplement: bool = False
) -> list[HeadingCandidate]:
    """The strongest series of numbers; of letters or Roman numerals if there are no numbers.

    Args:
        entries: The entries of the agenda pages.
        start: Where the agenda may begin.
        candidates: The result of `number_candidates`.
        supplement: Whether any number may be skipped.
    """
    found, _ = find_series(candidates, sparse=supplement)
    while found:  # a list after the items may be longer: letters received, notes
        before, score = find_series(
            [candidate for candidate in candidates if candidate.index < found[0].index], sparse=supplement
        )
        if score < CERTAIN_SCORE:
            break
        found = before
    if found:
        private = [
            candidate for candidate in candidates if candidate.index > found[-1].index and candidate.shape == "A#"
        ]
        end = end_of(found, candidates)
        found = with_gaps_filled(
            *([candidate for candidate in lines if candidate.index < end] for lines in (found, candidates))
        )
        found = with_misnumbered(entries, found, candidates)
        if private and found[-1].shape != "A#" and private[0].value.endswith("1"):  # "P1" after "7", in private
            found += find_series(private)[0]
        return list(_without_lists(found))
    found, _ = max(
        map(find_series, letter_and_roman_readings(_numbered(entries, list(_leading_letters(entries, start))))),
        key=itemgetter(1),
    )
    return found if len(found) > 2 else []


def other_series(
    candidates: Sequence[HeadingCandidate], series: Sequence[HeadingCandidate]
) -> Iterator[list[HeadingCandidate]]:
    """The strongest series before and after a given one, and all numbers that are set like its first."""
    if series:
        for outside in (
            [candidate for candidate in candidates if candidate.index < series[0].index],
            [candidate for candidate in candidates if candidate.index > series[-1].index],
        ):
            yield list(_without_lists(with_gaps_filled(find_series(outside)[0], outside)))
        yield [
            candidate
            for candidate in candidates
            if (candidate.column, candidate.emphasis) == (series[0].column, series[0].emphasis)
        ]


def _without_lists(series: Sequence[HeadingCandidate]) -> Iterator[HeadingCandidate]:
    """Leave out a list that is indented under an item and has its own numbering: "(1)" or "1." under "8."."""
    above: HeadingCandidate | None = None
    nested = False
    for candidate in series:
        deeper = above is not None and candidate.left > above.left + EDGE_TOLERANCE
        restarts = above is not None and candidate.ordinal < int(above.ordinal) and candidate.part <= above.part + 1
        nested = above is not None and deeper and (nested or restarts or candidate.shape != above.shape)
        if not nested:
            above = candidate
            yield candidate


def label_unpunctuated_numbers(entries: Sequence[Block], series: Sequence[HeadingCandidate]) -> None:
    """Turn into labels the digits that only their series shows to be item numbers."""
    for title in series:
        entry = entries[title.index]
        if title.number is not None and (entry.label is None or title.number.span > 1):
            entry.text = entry.full_text[title.number.end :]
            entry.label = title.number.raw


def _numbered(entries: Sequence[Block], parsed: Sequence[tuple[int, Label]]) -> list[HeadingCandidate]:
    """The candidates for a series, from entries and their parsed numbers."""
    running = running_integers({index: number.value for index, number in parsed if "/" in number.value})
    if are_times([number.raw for _, number in parsed]):  # they are in order, whatever the intervals
        running = {index: count for count, (index, _) in enumerate(parsed, 1)}
    found: list[HeadingCandidate] = []
    for index, number in parsed:
        block = entries[index]
        box = block.first_line_box
        style = BlockStyle(block.size, bold=block.bold, underlined=block.underlined, capitals=block.capitals)
        weight = LABELLED_WEIGHT if block.label is not None or number.raw[0] == "*" else UNLABELLED_WEIGHT
        left = box.x0 if box else 0.0
        set_off = (text_left(block) or 0.0) > left + NUMBER_GAP_PT
        counted = replace(number, count=running[index]) if index in running else number
        found.append(HeadingCandidate(index, counted, block.text, style, left, weight=weight, set_off=set_off))
    return found


def _weighted(
    entries: Sequence[Block], numbered: Sequence[HeadingCandidate], breaks: Collection[int]
) -> list[HeadingCandidate]:
    """Weight each number by the text after it. If some lists are notes and others are not, the notes are penalised."""
    lists = _separate_lists(numbered)
    are_notes = [_is_notes(entries, listed, breaks, is_first=listed is lists[0]) for listed in lists]
    found: list[HeadingCandidate] = []
    for listed, is_notes in zip(lists, are_notes, strict=True):
        for candidate in listed:
            entry = entries[candidate.index]
            weight = candidate.weight
            if is_standing_title(entry.text):
                weight += TYPICAL_WEIGHT
            if has_page_range(entry):
                weight += TYPICAL_WEIGHT
            if is_notes and not all(are_notes):
                weight += NOTE_WEIGHT
            found.append(replace(candidate, weight=weight, part=sum(index <= candidate.index for index in breaks)))
    return sorted(found, key=attrgetter("index"))


def _separate_lists(numbered: Sequence[HeadingCandidate]) -> list[list[HeadingCandidate]]:
    """Group numbers into lists. A new list starts where the count does not rise and no outer list resumes."""
    lists: list[list[HeadingCandidate]] = []
    for candidate in numbered:
        resumed = (listed for listed in reversed(lists) if _resumes(listed[-1], candidate, lists[-1][-1]))
        if listed := next(resumed, None):
            listed.append(candidate)
        elif lists and candidate.ordinal > lists[-1][-1].ordinal:
            lists[-1].append(candidate)
        else:
            lists.append([candidate])
    return lists


def _is_notes(
    entries: Sequence[Block], listed: Sequence[HeadingCandidate], breaks: Collection[int], *, is_first: bool
) -> bool:
    """Whether a list is probably notes: it has only sentences, or is a later list that a colon introduces.

    The summons to a second meeting may end in a colon too, but its list opens as an agenda does: "Apologies".
    """
    above = listed[0].index - 1
    is_introduced = not is_first and above not in breaks and entries[above].text.endswith(":")
    texts = [entries[candidate.index].text for candidate in listed]
    if is_introduced and not _opens_as_agenda(texts):
        return True
    return all(map(_has_words_and_full_stop, texts))


def _opens_as_agenda(texts: Sequence[str]) -> bool:
    """Whether a list starts with apologies or different standing items, unlike a list of several "Minutes of ..."."""
    titles = (text for text in texts[:OPENING_ITEMS] if is_standing_title(text) and not has_finite_verb(text))
    subjects = {title.lower().removeprefix("to receive ").split()[0] for title in titles}
    return "apologies" in subjects or len(subjects) > 1


def _resumes(last: HeadingCandidate, candidate: HeadingCandidate, previous: HeadingCandidate) -> bool:
    """Whether a number continues an outer list after an indented one."""
    return (
        candidate.ordinal == last.ordinal + 1
        and abs(candidate.left - last.left) <= EDGE_TOLERANCE < previous.left - candidate.left
    )


def _has_words_and_full_stop(text: str) -> bool:
    return text.endswith(".") and len(text.split()) > 2


def _leading_numbers(entries: Sequence[Block], start: int) -> Iterator[tuple[int, Label]]:
    ranges = ranges_in_series(entries)
    for index, entry in enumerate(entries[start:], start):
        number = parse_lone_number(entry.label) if entry.label is not None else _unlabelled_number(entry.text)
        number = ranges.get(index, number)
        if number is not None and "#" in number.shape and not is_attachment(entry):
            yield index, number


def _unlabelled_number(text: str) -> Label | None:
    """The number at the start of a text. A decimal that layout left there is a time or a measurement: "6.30 pm"."""
    number = parse_number(text)
    if number is None or number.kind == "decimal" or starts_with_date(text):
        return None
    is_phrase = text[number.end : number.end + 1].islower() and number.kind != "number"  # "2030/31 budget"
    return number if _TITLE_START.match(text, number.end) and not is_phrase else None


def _leading_letters(entries: Sequence[Block], start: int) -> Iterator[tuple[int, Label]]:
    last: Label | None = None
    for index, entry in enumerate(entries[start:], start):
        roman = _INITIAL.match(entry.text) if entry.label is None else None  # "I. Apologies" looks like a name
        raw = roman[1] if roman is not None else entry.label
        label = parse_label(raw, last) if raw and entry.text else None
        if label is not None and label.kind in ("letter", "roman"):
            last = label
            yield index, label


def _letters_like_initials(entries: Sequence[Block]) -> None:
    """Make labels of consecutive "A. Treasurer", "B. Secretary"; one alone could be a name."""
    run: list[tuple[Block, regex.Match[str]]] = []
    for entry in entries:
        match = _INITIAL_LETTER.match(entry.full_text) if entry.kind != "heading" else None
        if match is None:
            continue
        run = [*run, (entry, match)] if match["value"] == chr(ord("A") + len(run)) else []
        if len(run) < MIN_PLAIN_NUMBERS:
            continue
        for block, found in run:
            if block.label is None:
                block.text = block.full_text[found.end() :]
            block.kind = "list_item"
            block.label = found["label"]


def _counted_lines(entry: Block) -> list[Block]:
    """Split an entry whose lines count up, which is a list typed with line breaks."""
    lines = entry.lines if entry.position.table is None else []
    starts: list[tuple[int, str]] = []
    for index, line in enumerate(lines):
        label_match = _LINE_LABEL.match(line.text)
        if label_match is not None and (not starts or is_next_label(starts[-1][1], label_match[1])):
            starts.append((index, label_match[1]))
    unpunctuated = bool(starts) and starts[0][1].isdecimal()
    if len(starts) < (MIN_PLAIN_NUMBERS if unpunctuated else 2) or (entry.label is not None and starts[0][0]):
        return [entry]
    found = [in_place_of(entry, make_block(lines[: starts[0][0]]))] if starts[0][0] else []
    for (first, label), end in zip(starts, [*(index for index, _ in starts[1:]), len(lines)], strict=True):
        block = make_block(lines[first:end])
        text = " ".join(line.text for line in lines[first:end]).removeprefix(label).strip()
        found.append(in_place_of(entry, replace(block, label=label, text=text, kind="list_item")))
    return found


def _without_first_points(entries: Sequence[Block]) -> Iterator[Block]:
    """Split the first point from the number on its line: "8. a) Grants" above "b) ..."."""
    for index, entry in enumerate(entries):
        point = _FIRST_POINT.match(entry.text) if entry.label is not None and entry.label[0].isdecimal() else None
        labels = (later.label for later in entries[index + 1 :] if later.label is not None)
        below = takewhile(lambda label: not label[0].isdecimal(), labels)
        if point is not None and any(is_next_label(point[1].strip("("), label.strip("(")) for label in below):
            yield replace(entry, text="")
            entry.label = point[1]
            entry.text = entry.text[point.end() :]
            entry.position = entry.position._replace(row_index=1)
        yield entry


def with_running_numbers(entries: Sequence[Block]) -> list[Block]:
    """Turn numbers that count up into labels, and join a lone number to the text beside it."""
    _letters_like_initials(entries)
    parts = list(_without_first_points([part for entry in entries for part in _counted_lines(entry)]))
    return join_numbers(parts, _is_lone_number, join=numbered_entry)


def _is_lone_number(entry: Block) -> bool:
    return entry.position.table is None and not entry.struck and is_item_number(entry.full_text)
