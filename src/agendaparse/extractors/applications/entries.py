"""Cut the lines of a minute into entries, one for each application, before any field is read.

An entry has each detail once, and the entries of a list print their details in the same order. So an entry ends at the
next bullet or row of its list, or where a detail repeats. The reference is one such detail, and may come last or be
missing.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import groupby, pairwise, takewhile, zip_longest

from agendaparse.document import Block
from agendaparse.extractors.applications.headings import (
    cited_permissions,
    file_numbers,
    heading_references,
    is_prose,
    leads_line,
    read_subject,
    split_remark,
    without_references,
)
from agendaparse.extractors.applications.lines import FieldLine, has_house_number
from agendaparse.extractors.applications.order import (
    LABELLED_DETAILS,
    MAIN_DETAILS,
    MAX_DETAIL_LINES,
    SUBJECT,
    ClassifiedLine,
    ListOrder,
    classify,
    find_order,
)
from agendaparse.extractors.applications.unnumbered import is_property
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.applicants import names_party
from agendaparse.grammar.applications.comments import read_comment
from agendaparse.grammar.applications.references import ApplicationNumber
from agendaparse.grammar.applications.subjects import (
    address_score,
    describes_building_works,
    is_address,
    names_street,
    starts_proposal,
    starts_site,
)
from agendaparse.grammar.applications.works import names_building_works
from agendaparse.grammar.numbers.labels import is_next_label
from agendaparse.grammar.sentences import first_sentence, without_brackets
from agendaparse.grammar.text import folded_words

MIN_STACKED_REFERENCES = 3  # two in a row are more often linked applications
MIN_DESCRIPTION_WORDS = 2  # beside a reference; one may only link it or give its type: "and", "Full"

_ALL_DETAILS = ("site", "proposal", "comment")
_DASH = regex.compile(r" [-–—] ")
_NEIGHBOURS = regex.compile(r"\b(?:residents?|neighbours?)\b", regex.IGNORECASE)
_WORKS_OR_DITTO = regex.compile(  # beside a listed building's reference, these are not the name of a house
    r"\b(?:internal|external|repairs?|repointing|glazing|thatching|as above|same address|ditto)\b", regex.IGNORECASE
)
_SERIAL = regex.compile(r"\d+|\p{L}+")


@dataclass
class ApplicationEntry:
    """The lines of one application, or of other business between applications."""

    parts: list[ClassifiedLine] = field(default_factory=list)
    unclear: tuple[str, ...] = ()  # the details that were left out, because they may be a neighbour's


class _Seen:
    """What the entry that is being cut has so far."""

    def __init__(self, parts: Iterable[ClassifiedLine] = ()) -> None:
        self.first: FieldLine | None = None  # the first line below the title with a reference or a detail
        self.numbers: set[str] = set()
        self.file_numbers: set[str] = set()
        self.details: set[str] = set()
        self.words: list[str] = []  # of each line with a reference or a site, without the reference
        self.remarks = 0
        self.has_address = False
        self.is_led_by_number = False
        self.is_decided = False
        for part in parts:
            self.add(part)

    def add(self, part: ClassifiedLine) -> None:
        line = part.line
        if self.first is None and (part.references or part.details) and not part.is_title:
            self.first = line
        if part.references and not self.numbers:
            self.remarks = 0  # those above it introduce the list
            self.is_decided = False
            self.is_led_by_number = not part.is_title and leads_line(part.references[0], line)
        self.numbers.update(reference.text for reference in part.references)
        self.file_numbers |= file_numbers(line.text, part.references)
        if part.references or "site" in part.details:
            self.words.append(without_references(line.text, part.references))
        self.details |= part.details
        if not self.remarks and "site" in part.details:
            self.has_address |= address_score(line.text) > 1 or (part.is_title and "proposal" in part.details)
        self.remarks += part.has_remark
        self.is_decided |= part.has_remark and (line.decision is not None or line.field == "decision")


def split_entries(
    title: Sequence[FieldLine], lines: Sequence[FieldLine], *, is_consultee: bool
) -> list[ApplicationEntry]:
    """Divide a minute among its applications. The title starts the first.

    Args:
        title: The lines of its title.
        lines: The lines below it.
        is_consultee: Whether the body only comments. Such minutes list applications, often without their numbers,
            whereas a planning committee's bullets and addresses are part of its debate.
    """
    entries = [
        ApplicationEntry([classify(line, heading_references(line, is_title=True), is_title=True) for line in title])
    ]
    seen = _Seen(entries[0].parts)
    is_titled = bool(seen.numbers)
    is_list = is_consultee and not is_titled
    cited = {number.text for line in title for number in cited_permissions(line.text)}
    references = [_uncited_references(line, cited) for line in lines]
    order = ListOrder({}) if is_titled else find_order(lines, references)
    leading = {index - offset - 1 for index, above in order.leading.items() for offset in range(len(above))}
    stacked = _stacked_references(lines, references) if is_list else set()
    for index, (line, below) in enumerate(zip_longest(lines, lines[1:])):
        if index in stacked:
            number = line._replace(text=line.text[: references[index][-1].end])
            entries += [ApplicationEntry([classify(number, references[index])], _ALL_DETAILS), ApplicationEntry()]
            seen = _Seen()
            continue
        introduced = _introduced(line, references[index], seen, is_titled=is_titled)
        if not introduced and seen.remarks > 1 and _continues_discussion(line, is_list=is_list):
            part = ClassifiedLine(line, [], frozenset(), has_remark=True)
        else:
            part = classify(line, introduced)
        if index in leading or (part.details & order.unclear and not part.references):
            continue
        above = order.leading.get(index, [])
        if above and part.references:
            is_next = seen.first is not None or seen.remarks > 0
        elif is_list and part.references and not seen.numbers and (seen.first or len(entries) > 1):
            following = lines[index + 1 : index + 1 + MAX_DETAIL_LINES]
            is_next = not _numbers_entry_above(part, following, seen, order)
        else:
            is_next = _repeats(part, below, seen) or (is_list and _is_next_in_list(part, below, seen))
        if is_next:
            entries.append(ApplicationEntry())
            seen = _Seen()
        for own in (*above, part):
            entries[-1].parts.append(own)
            seen.add(own)
        if part.references:
            entries[-1].unclear = tuple(sorted(order.unclear))
    return list(map(_without_mixed_details, entries)) if is_list else entries


def _stacked_references(lines: Sequence[FieldLine], references: Sequence[list[ApplicationNumber]]) -> set[int]:
    """The indexes of a column of references that a converter put above the descriptions of all its rows."""
    runs = [list(run) for _, run in groupby(range(len(lines)), key=lambda index: bool(references[index]))]
    stacked: set[int] = set()
    for run, below in pairwise(runs):
        if len(run) < MIN_STACKED_REFERENCES or not references[run[0]]:
            continue
        if any(classify(lines[index], references[index]).details for index in run[:-1]):
            continue  # layout may join only the last reference to the first description
        described = sum(classify(lines[index], []).details >= SUBJECT for index in below)
        if described >= MIN_STACKED_REFERENCES:
            stacked.update(run)
    return stacked


def _without_mixed_details(entry: ApplicationEntry) -> ApplicationEntry:
    """Keep only the references of rows that ran together: several numbers, and then an address for each."""
    for index, part in enumerate(entry.parts):
        if (
            len(part.references) < 2
            or part.details
            or any(reference.is_listed_building for reference in part.references)
        ):
            continue
        above_works = takewhile(lambda later: "proposal" not in later.details, entry.parts[index:])
        sites = [above.line.text for above in above_works if above.details == {"site"} and is_address(above.line.text)]
        if sum(starts_site(site) or names_street(site) for site in sites) > 1:
            return ApplicationEntry([part], unclear=_ALL_DETAILS)
    return entry


def _continues_discussion(line: FieldLine, *, is_list: bool) -> bool:
    """Whether a line below several remarks is another. Only a label, or in a list an entry's start, ends them."""
    if line.field is not None:
        return False
    if not is_list:
        return True
    opening = first_sentence(line.text)
    return not (_marker(line) or starts_proposal(line.text) or address_score(opening) or names_building_works(opening))


def _introduced(
    line: FieldLine, references: list[ApplicationNumber], seen: _Seen, *, is_titled: bool
) -> list[ApplicationNumber]:
    """The references that a line introduces. Under a title with its own, the rest are mostly the site's history."""
    if not references or references[0].text in seen.file_numbers:
        return []
    if {reference.text for reference in references} <= seen.numbers:
        return references
    if is_titled and not (seen.is_decided and line.decision is None and (line.emphasised or line.field == "reference")):
        return []
    is_described = "proposal" in seen.details or ("site" in seen.details and seen.remarks > 0)
    awaits_description = seen.is_led_by_number and not is_described and _marker(line) is None
    if awaits_description and not (leads_line(references[0], line) or _follows_site(references[0], line)):
        return []  # its description cites an earlier one: "Later start. Relates to condition 8 re 29/0412/FUL"
    label = line.source.label if isinstance(line.source, Block) else None
    is_set_apart = references[0].text in (line.text, label)
    is_condition = line.decision is not None and not references[0].certain and not is_set_apart
    return [] if is_condition else references


def _follows_site(reference: ApplicationNumber, line: FieldLine) -> bool:
    """Whether only a site comes before a reference: "9 Ash Road (31/0500/F)"."""
    site, proposal = read_subject(line.text[: reference.start].rstrip(" ("), named=True)
    return site is not None and proposal is None


def _repeats(part: ClassifiedLine, below: FieldLine | None, seen: _Seen) -> bool:
    """Whether a line has a detail that the entry already has, or that comes too late for it."""
    line = part.line
    if part.references:
        return _is_another_reference(part, below, seen)
    if line.field in MAIN_DETAILS and seen.first and line.field == seen.first.field and seen.details >= SUBJECT:
        return True
    is_heading = line.emphasised and line.field is None and address_score(line.text) > 1
    is_late = line.field in (seen.details if seen.numbers else LABELLED_DETAILS)  # a form may give its decision first
    return seen.is_decided and line.decision is None and (is_heading or is_late)


def _is_another_reference(part: ClassifiedLine, below: FieldLine | None, seen: _Seen) -> bool:
    if {reference.text for reference in part.references} <= seen.numbers:
        return False
    if not seen.numbers:  # under an address, its reference may come much later
        return seen.is_decided or (seen.remarks > 1 and not seen.has_address)
    if seen.remarks > 0 or "proposal" in seen.details:
        return True
    # Linked references may have a line each, beside the site and the proposal.
    reference = part.references[0]
    words = without_references(part.line.text, part.references)
    if "site" in seen.details or (not seen.is_led_by_number and _follows_site(reference, part.line)):
        return not reference.is_listed_building or _has_other_site(words, below, seen)
    if not part.details and not (below and classify(below, []).details):
        return False  # they share only a decision
    if reference.is_listed_building and (not part.details or names_party(seen.words[-1].strip(" -"))):
        return False  # the words beside them are a note or the applicant
    # Each has a description of its own, although the first is in unknown words.
    return all(len(folded_words(without_brackets(text))) >= MIN_DESCRIPTION_WORDS for text in (seen.words[-1], words))


def _has_other_site(words: str, below: FieldLine | None, seen: _Seen) -> bool:
    """Whether the words beside a reference, or else the line below it, give a site that the entry does not have."""
    if seen.words[-1].endswith(","):
        return False  # the address continues
    site = read_subject(split_remark(words)[0], named=True).site
    if site is None and below is not None and not heading_references(below) and "site" in classify(below, []).details:
        site = read_subject(below.text, named=False).site or below.text
    if site is None:
        return False
    first_part = site.partition(",")[0]
    if _WORKS_OR_DITTO.search(first_part if names_street(site) else site):  # works may follow a whole address
        return False
    known = " ".join(seen.words)
    if names_street(first_part) and not is_property(first_part) and not names_street(known):
        return False  # the street of the house above: "Glebe Farm", and then "Mill Lane, Overton"
    return not set(folded_words(known)).issuperset(folded_words(first_part))


def _numbers_entry_above(part: ClassifiedLine, following: Sequence[FieldLine], seen: _Seen, order: ListOrder) -> bool:
    """Whether a reference belongs to the entry above it, which has none."""
    if seen.first is None or part.details & seen.details:
        return False
    if part.line.source is seen.first.source:
        return True
    if _marker(part.line):
        return False
    details_below = classify(following[0], []).details if following else frozenset()
    if seen.details == {"site"} and not seen.remarks:  # a site as the heading of its entry
        return "site" not in details_below
    if seen.remarks and following and not details_below and _complete_an_entry(following, order):
        return False
    return seen.details >= SUBJECT and (order.ends_with_reference or not details_below)


def _complete_an_entry(following: Sequence[FieldLine], order: ListOrder) -> bool:
    """Whether the lines below a reference give it a site or a comment, after a phrase in unknown words.

    The phrase alone shows nothing. It may be works, "Kennels for Ten Dogs", or a note, "Deadline 4 August".
    """
    phrase = split_remark(following[0].text)[0]
    if not phrase or is_prose(phrase):
        return False
    details: set[str] = set()
    has_comment = False
    for line in following:
        if has_comment or heading_references(line):
            break
        details |= classify(line, []).details
        has_comment = read_comment(line.text) is not None
    if details >= SUBJECT:  # a whole entry, which may end with a reference of its own
        return not order.ends_with_reference
    return has_comment or bool(details & SUBJECT)


def _is_next_in_list(part: ClassifiedLine, below: FieldLine | None, seen: _Seen) -> bool:
    """Whether a line starts the next entry of a consultee's list, or the business after it."""
    line = part.line
    first = seen.first
    if first is None:  # only the introduction is above it
        return bool(part.details) and not part.references and not seen.details and seen.remarks > 0
    if part.references or line.source is first.source:
        return False
    marker = _marker(line)
    if marker is None:
        return _describes_another(part, below, seen)
    if line.field is not None or (line.decision is not None and not part.details >= SUBJECT):
        return False
    if marker != _marker(first) and not line.emphasised:  # a list inside the entry, such as its reasons
        return False
    is_numbered = _SERIAL.search(marker) is not None  # a bullet may hold one detail of an entry, or its comment
    if not (is_numbered or _has_own_subject(part)):
        return False
    if part.details:
        if is_numbered and seen.numbers and not seen.details and not _is_numbered_next(first, line):
            return False  # a number from another series, beside the details that the reference still lacks
        return is_numbered or bool(part.details & seen.details) or seen.remarks > 0
    return not _is_on_same_application(line.text)


def _is_numbered_next(first: FieldLine, line: FieldLine) -> bool:
    """Whether the number of a line's paragraph is the one after that of another's."""
    before, after = (part.source.label if isinstance(part.source, Block) else None for part in (first, line))
    return is_next_label(before or "", after or "")


def _has_own_subject(part: ClassifiedLine) -> bool:
    """Whether a bullet has a site, works or a heading, unlike "Out of keeping" or "Strongly object"."""
    text = part.line.text
    is_works = starts_proposal(text) and "seconded" not in text.lower()  # not "Proposed by Cllr Roe, seconded by"
    return "site" in part.details or is_works or _DASH.search(text) is not None


def _is_on_same_application(text: str) -> bool:
    """Whether a bullet is a verdict, or a sentence of discussion, and has no heading of its own."""
    heading = split_remark(text)[0]
    return not heading or (is_prose(heading) and not address_score(heading))


def _describes_another(part: ClassifiedLine, below: FieldLine | None, seen: _Seen) -> bool:
    """Whether a line, alone or with the next, is as complete as an entry, although the entry has its own site."""
    if part.details >= SUBJECT and part.has_remark and "proposal" in seen.details and seen.remarks:
        return True  # each has its own works and verdict, even if the site of the first was not recognised
    if not (part.details & SUBJECT and "site" in seen.details):
        return False
    if "proposal" not in seen.details and not seen.remarks:
        return False
    if part.has_remark:  # "9 Ash Road - garage - Support"
        if "proposal" not in part.details and _NEIGHBOURS.search(split_remark(part.line.text)[0]):
            return False  # "Ash Road residents - Objection"
        return "site" in part.details and (seen.remarks > 0 or part.details >= SUBJECT)
    if part.details >= SUBJECT:
        text = part.line.text
        site, proposal = (value or "" for value in read_subject(text, named=False))
        # Below a reference, "Loss of parking at 6 Mill Lane" is a reason for the comment.
        may_be_reason = bool(seen.numbers) and not (starts_proposal(text) or text.startswith(site))
        return (address_score(site) > 1 or describes_building_works(proposal)) and not may_be_reason
    if below is None or "proposal" not in seen.details or classify(below, []).details != SUBJECT - part.details:
        return False
    address = part.line if "site" in part.details else below
    return address.field == "site" or is_address(address.text)


def _marker(line: FieldLine) -> str | None:
    """What the numbers or bullets of a line's list have in common, or None if it has neither."""
    block = line.source
    if (
        not isinstance(block, Block)
        or not block.label
        or has_house_number(block)
        or block.label in line.text.split()[:1]
    ):
        return None
    return _SERIAL.sub(lambda serial: "1" if serial[0].isdecimal() else "a", block.label)


def _uncited_references(line: FieldLine, cited: set[str]) -> list[ApplicationNumber]:
    """The references that a line introduces. One that the title cites as an earlier case must lead the line."""
    return [number for number in heading_references(line) if number.text not in cited or leads_line(number, line)]
