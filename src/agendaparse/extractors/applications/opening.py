"""The details at the top of a report on an application.

Every authority has its own form, so no list of labels is complete. Each detail is taken from a known label if there is
one, and otherwise from a line that has its shape: a number, an address or a description of works.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice, pairwise, takewhile

from agendaparse.document import Block, Item
from agendaparse.extractors.applications.drafts import Draft
from agendaparse.extractors.applications.headings import (
    applicant_in,
    heading_references,
    is_description,
    is_prose,
    without_references,
)
from agendaparse.extractors.applications.lines import (
    FieldLine,
    block_lines,
    has_house_number,
    table_lines,
    with_values,
)
from agendaparse.extractors.common.wrapped_lines import wrapped_lines_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.applicants import names_party
from agendaparse.grammar.applications.labels import (
    PARTY_FIELDS,
    Field,
    field_of,
    is_form_wording,
    split_labelled,
    split_run_on,
)
from agendaparse.grammar.applications.references import ApplicationNumber, find_references, read_whole_number
from agendaparse.grammar.applications.subjects import (
    Subject,
    address_score,
    clean,
    continues_address,
    is_address,
    is_full_address,
    split_description,
    split_subject,
    starts_proposal,
)
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.sentences import first_sentence
from agendaparse.grammar.text import words_in
from agendaparse.utils.grouping import join_consecutive

OPENING_LINES = 60  # at the start of a report, among which an application's details are printed
_SUMMARY_HEADING = regex.compile(r"(?:background|introduction|(?:executive )?summary|purpose)\b.{0,30}", regex.I)
_HISTORY_HEADING = regex.compile(
    r"""(?: relevant\  | planning\  | site\  )*
        (?: history             # "Relevant planning history"
          | (?<=\ ) background  # "Site background", but not "Background"
          | consultations?      # "Consultation responses"
        ) \b .{0,30}
    """,
    regex.IX,
)
_UNKNOWN_LABEL = regex.compile(r"^(?:[\p{L} ./()]{2,30}: |(?:At|AT) )")  # "Property: 4 Mill Lane", "AT 4 Mill Lane"
_EARLIER_CASES = regex.compile(r"(?:\w+ ){0,2}(?:history|previous|related)\b", regex.IGNORECASE)
_IN_AREA = regex.compile(r"in the (?:\w+ )?(?i:borough|city|district|parish) of ")  # so the line above is a place
_ENTRY = regex.compile(r"(?:\D{1,40} [-–] )?\w+ [-–] ")  # "OVERTON - 310412 - Porch at 4 Mill Lane"
_SOUGHT = regex.compile(
    r"""(?:this\ |the\ )?(?:planning\ )?(?:
          permission\ is\ sought(?:\ by\ (?:(?!\ for\ ).){1,120}+)?  # Planning permission is sought by Ms Roe for
        | application(?:\ is|\ seeks(?:\ \w+){1,3}?)?                # This application seeks full permission for
    )\ for\ (?!.*\b(?:was|were)\b)""",
    regex.IX,
)
_ENDS_IN_ADDRESS = regex.compile(r" (?:at|AT) \d{1,4}$")  # a line that wraps after the house number
_ON_BEHALF = regex.compile(r"on behalf of\W*", regex.IGNORECASE)
_FOR = regex.compile(r"(?:For|FOR):? ")  # "FOR Ms A Roe", under the proposal and the site
_PAPER_LABEL = regex.compile(r"(?:report|paper)\b(?: (?:no|number|ref\w*)\b|$)", regex.IGNORECASE)
_OTHER_NUMBER_LABEL = regex.compile(r"\b(?:drawings?|plans?|history|previous)\b", regex.IGNORECASE)

Details = dict[Field, FieldLine]
"""The value of each field of an application that is printed, with its source."""


@dataclass(frozen=True)
class Opening:
    """The top of a report.

    Attributes:
        title: Its title, which is empty if it has none.
        header: The labels of its title block with their values. These are whole even where they wrap or form a grid.
        head: Its lines above the first heading of the body.
        lines: Its lines above the site's history, since some forms give the details under "Summary".
    """

    title: str
    header: Mapping[str, str]
    head: Sequence[FieldLine]
    lines: Sequence[FieldLine]

    def labelled(self, *fields: Field) -> list[FieldLine]:
        """The values under the labels of some fields, the most reliable first."""
        labels = sorted(self.header, key=lambda label: label.lower() == "address")  # it may be the applicant's
        values = [
            self.line_of(self.header[label])._replace(field=field_of(label))
            for label in labels
            if field_of(label) in fields and not field_of(self.header[label])  # an empty field, above the next label
        ]
        return values + [line for line in self.lines if line.field in fields]

    def line_of(self, value: str) -> FieldLine:
        """A value of the title block, cited to the first block or cell with the most of its words."""
        words = set(words_in(value))
        nearest = max(self.lines, key=lambda line: len(words.intersection(words_in(line.text))))
        return FieldLine(value, None, nearest.source)


def read_opening(items: Sequence[Item], title: str, header: Mapping[str, str]) -> Opening:
    """Flatten the top of a report into lines."""
    lines = with_values(islice(report_lines(items), OPENING_LINES))
    lines = join_consecutive(
        _above(_HISTORY_HEADING, lines),
        lambda above, line: line.field is None and _ENDS_IN_ADDRESS.search(above.text),
        lambda above, line: above._replace(text=f"{above.text} {line.text}"),
    )
    numbered = (item for item in items[:OPENING_LINES] if isinstance(item, Block) and item.text == title)
    title = next((block.full_text for block in numbered if has_house_number(block)), title)
    return Opening(title, header, _above(_SUMMARY_HEADING, lines), lines)


def _above(heading: regex.Pattern[str], lines: Iterable[FieldLine]) -> list[FieldLine]:
    return list(takewhile(lambda line: not (line.emphasised and heading.fullmatch(line.text)), lines))


def report_lines(items: Iterable[Item]) -> Iterator[FieldLine]:
    """The lines of a report's paragraphs and tables."""
    return (line for item in items for line in _lines(item))


def _lines(item: Item) -> Iterator[FieldLine]:
    for line in _paragraph_lines(item) if isinstance(item, Block) else table_lines(item):
        if line.field is None and (run_on := split_run_on(line.text)):
            yield line._replace(field=run_on[0], text=run_on[1])
        else:
            yield line


def _paragraph_lines(block: Block) -> Iterator[FieldLine]:
    """The lines of a paragraph, in which layout may have joined rows of a form whose labels have no colons."""
    printed = pairwise(wrapped_lines_of(block))
    rows = [text for above, text in printed if split_run_on(text) and not ends_mid_phrase(above)]
    for line in block_lines(block):
        starts = sorted({line.text.find(row) for row in rows} - {-1, 0})
        for start, end in pairwise([0, *starts, len(line.text)]):
            yield line._replace(text=line.text[start:end].strip(), field=None if start else line.field)


def numbered_lines(opening: Opening, *, is_case: bool) -> list[Draft]:
    """The line that gives the application's number, and those that add further applications, each read on its own.

    Args:
        opening: The top of the report.
        is_case: Whether the report is known to be on an application. Its number then needs no label or usual shape.
    """
    of_paper = [value for label, value in opening.header.items() if _PAPER_LABEL.match(label)]
    of_others = [value for label, value in opening.header.items() if _OTHER_NUMBER_LABEL.search(label)]
    if numbered := _certain_numbers(opening.head, " ".join([*of_paper, *of_others])):
        return numbered
    candidates = opening.labelled("reference")
    if find_references(opening.title):
        candidates.append(opening.line_of(opening.title))
    candidates += opening.labelled("proposal")[:1]
    if is_case:  # some authorities number the report after the application
        candidates += map(opening.line_of, of_paper)
        candidates += (line for line in opening.head if _ENTRY.match(line.text) and all(split_subject(line.text)))
    for line in candidates:
        found = heading_references(line, is_title=line.field is None)
        if references := [number for number in found if number.certain or is_case]:
            return [_read_line(line, references)]
    if is_case:
        for line in opening.labelled("reference"):
            if whole := read_whole_number(line.text):
                return [_read_line(line, [whole])]
    return []


def _certain_numbers(head: Sequence[FieldLine], excluded: str) -> list[Draft]:
    """The lines whose numbers are an application's by their label or their shape, and are not in `excluded`."""
    numbered: list[Draft] = []
    for line in head:
        if numbered and _EARLIER_CASES.match(line.text):
            break
        if line.field == "proposal":  # it may cite the permission that it would vary
            continue
        references = [number for number in heading_references(line) if number.certain and number.text not in excluded]
        if not references:
            continue
        draft = _read_line(line, references)
        if not numbered or _continues_list(line, references[0], numbered[0].references[0]):
            numbered.append(draft)
        elif _is_labelled(draft) and not (_is_labelled(numbered[0]) or numbered[0].references[0].is_planning):
            numbered = [draft]  # the number above was the paper's own
        excluded += " ".join(number.text for number in references)
    return numbered


def _is_labelled(numbered: Draft) -> bool:
    """Whether a number follows a label, or words such as "application no."."""
    reference = numbered.references[0]
    return numbered.lines[0].field == "reference" or reference.end - reference.start > len(reference.text)


def _continues_list(line: FieldLine, reference: ApplicationNumber, first: ApplicationNumber) -> bool:
    """Whether a line gives another application. A file or a drawing has a number of another form."""
    starts_line = line.field == "reference" or reference.start == 0
    return starts_line and reference.leading_digits == first.leading_digits and not is_prose(line.text)


def _read_line(line: FieldLine, references: list[ApplicationNumber]) -> Draft:
    draft = Draft()
    draft.add(line, references, is_title=True)
    return draft


def read_details(opening: Opening, numbered: Sequence[Draft], *, is_case: bool) -> Details:
    """The site, the proposal and the applicant, as far as they are printed."""
    details: Details = {}
    for subject, line in _subjects(opening, numbered, is_case=is_case):
        site, proposal = _without_form_wording(subject)
        if site:
            details.setdefault("site", line._replace(text=_whole_address(site, opening.head)))
        if proposal:
            details.setdefault("proposal", line._replace(text=proposal))
        if len(details) == len(Subject._fields):
            site, works = split_description(details["proposal"].text)
            if site and _is_address_of_party(details["site"].text, opening.header):
                details["site"] = details["proposal"]._replace(text=site)
            if works and site == details["site"].text:  # "Proposal: Porch at 4 Mill Lane"
                details["proposal"] = details["proposal"]._replace(text=works)
            break
    if applicant := _applicant(opening):
        details["applicant"] = applicant
    return details


def _is_address_of_party(address: str, header: Mapping[str, str]) -> bool:
    """Whether an address is labelled only "Address", below an applicant or agent. Some forms put the site there."""
    below_party = (label for above, label in pairwise(header) if field_of(above) in PARTY_FIELDS)
    return any(label.lower() == "address" and clean(header[label]) == address for label in below_party)


def _whole_address(site: str, head: Sequence[FieldLine]) -> str:
    """Add the rest of an address that wraps. In a text, nothing shows that its next line is part of it."""
    for above, line in pairwise(head):
        rest = clean(line.text) or ""
        if above.text.endswith(site) and line.field is None and continues_address(site, rest) and not names_party(rest):
            return f"{site} {rest}"
    return site


def _in_sentences(lines: Sequence[FieldLine]) -> Iterator[tuple[Subject, FieldLine]]:
    """The details in a summary such as "Permission is sought for a porch at 4 Mill Lane", if it gives both."""
    for line in lines:
        sentence = first_sentence(line.text)
        if (match := _SOUGHT.match(sentence)) and all(subject := split_description(sentence[match.end() :])):
            yield subject, line


def _subjects(opening: Opening, numbered: Sequence[Draft], *, is_case: bool) -> Iterator[tuple[Subject, FieldLine]]:
    """What each line gives as the site or the proposal, the most reliable first."""
    labelled = [line for line in opening.labelled("site", "proposal") if not is_form_wording(line.text)]
    own = {reference.text for draft in numbered for reference in draft.references}
    for field, text in split_labelled(opening.title):  # the title has the whole of an address that wraps
        if field == "site" and is_address(text) and not find_references(text):
            yield Subject(clean(text)), opening.line_of(text)
    yield from ((_labelled_subject(line, own), line) for line in labelled if not is_prose(line.text))
    title = opening.line_of(opening.title)
    headings = [*numbered[:1], _read_line(title, heading_references(title, is_title=True))]
    in_headings = [(draft.subject, draft.lines[0]) for draft in headings]
    yield from ((_certain_part(subject), line) for subject, line in in_headings)
    if is_case:
        yield from _by_shape(opening.head)
        yield from _in_sentences(opening.lines)
    in_body = opening.lines[len(opening.head) :]
    # A paragraph under "The proposal", or a site at the end of the proposal.
    in_labelled = [(_read_line(line, []).subject, line) for line in labelled if line not in in_body]
    has_name = any(subject.site and not names_party(subject.site) for subject, _ in in_headings)
    yield from ((_without_part_address(subject) if has_name else subject, line) for subject, line in in_labelled)
    yield from in_headings
    if any(_IN_AREA.match(line.text) and opening.title.endswith(above.text) for above, line in pairwise(opening.head)):
        yield Subject(opening.title), title


def _labelled_subject(line: FieldLine, own: set[str]) -> Subject:
    """The value of a label, without the application's own number in "Proposal: (31/0412) Porch"."""
    references = [number for number in heading_references(line) if number.text in own]
    values = _read_line(line, references).labelled
    return Subject(values.get("site"), values.get("proposal"))


def _without_form_wording(subject: Subject) -> Subject:
    return Subject(*(None if is_form_wording(text or "") else text for text in subject))


def _certain_part(subject: Subject) -> Subject:
    """Leave out what may be another name, such as the parish or applicant in "31/0412/FUL - Quay Homes"."""
    return Subject(
        subject.site if address_score(subject.site or "") else None,
        subject.proposal if starts_proposal(subject.proposal or "") else None,
    )


def _without_part_address(subject: Subject) -> Subject:
    """Leave out a site without a town, such as "land behind 4 Mill Lane". It may only say where the works are."""
    return subject if is_full_address(subject.site or "") else Subject(None, subject.proposal)


def _by_shape(head: Sequence[FieldLine]) -> Iterator[tuple[Subject, FieldLine]]:
    """The addresses and descriptions of works that have no known label."""
    beside_site: list[FieldLine] = []
    lines = _without_parties(list(_unlabelled(head)))
    for line in lines:
        text = _UNKNOWN_LABEL.sub("", line.text)
        if text.endswith(":") or is_form_wording(without_references(text, find_references(text))):
            continue
        if starts_proposal(text):
            yield split_description(text), line
        elif is_address(text):
            beside_site += [below for above, below in pairwise(head) if above is line]
            beside_site += [above for above, below in pairwise(head) if below is line and above.emphasised]
            yield _read_line(line._replace(text=text, field=None), []).subject, line
    for line in lines:  # a proposal may have none of the usual words
        if line in beside_site and _may_describe_works(line.text):
            yield Subject(None, clean(line.text)), line


def _without_parties(lines: list[FieldLine]) -> list[FieldLine]:
    """Leave out "Quay Ltd, 9 Ash Road" if a proposal names the site. Otherwise the company's premises may be it."""
    located = [line for line in lines if starts_proposal(line.text) and split_description(line.text).site]
    if not located:
        return lines
    return [line for line in lines if line in located or not names_party(line.text)]


def _may_describe_works(text: str) -> bool:
    """Whether a line is in sentence case, unlike a name, a labelled value or the rest of an address."""
    words = text.split()
    is_sentence_case = not text[0].islower() and 2 * sum(map(str.islower, words)) > len(words)
    return is_sentence_case and ":" not in text and is_description(text)


def _unlabelled(head: Sequence[FieldLine]) -> Iterator[FieldLine]:
    """The lines that may describe the application, down to its first paragraph.

    Plain lines at the very top are the council's address, and those under an applicant or an agent are theirs.
    """
    is_letterhead = True
    is_party = False
    for line in head:
        if line.field or line.emphasised or find_references(line.text) or starts_proposal(line.text):
            is_letterhead = False
            is_party = line.field in PARTY_FIELDS
        if is_prose(line.text):
            if not is_letterhead:
                return
        elif line.field in (None, "reference") and not (is_letterhead or is_party):
            yield line


def _clients(head: Sequence[FieldLine]) -> Iterator[FieldLine]:
    """The values of labels that only sometimes give the applicant: a report is also "For decision"."""
    for index, (above, line) in enumerate(pairwise(head), 1):
        if above.field in PARTY_FIELDS and (label := _ON_BEHALF.match(line.text)):
            if name := line.text[label.end() :]:
                yield line._replace(text=name)
            else:
                yield from head[index + 1 : index + 2]
        elif (label := _FOR.match(line.text)) and names_party(name := line.text[label.end() :]):
            yield line._replace(text=name)


def _applicant(opening: Opening) -> FieldLine | None:
    """The applicant's name, with its source."""
    lines = [*opening.labelled("applicant"), *_clients(opening.head), *opening.labelled("applicant_or_agent")]
    names = [line._replace(text=found) for line in lines if (found := applicant_in(line))]
    # The title block joins the name to an address below it, which the first printed line leaves out.
    starts = [line for line in names if names[0].text.startswith(line.text)]
    return min(starts, key=lambda line: address_score(line.text), default=None)
