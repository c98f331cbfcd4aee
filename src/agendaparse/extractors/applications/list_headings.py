"""The headings and verdicts that a consultee, such as a parish council, prints before its applications."""

from collections.abc import Iterator, Sequence
from itertools import filterfalse, pairwise, zip_longest

from agendaparse.extractors.applications.entries import ApplicationEntry
from agendaparse.extractors.applications.headings import HEADS_LIST, heading_references, is_prose, split_remark
from agendaparse.extractors.applications.lines import FieldLine
from agendaparse.extractors.applications.order import SUBJECT
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.comments import NOTIFIED_OUTCOMES, read_comment, starts_terms
from agendaparse.grammar.applications.outcomes import read_outcome
from agendaparse.grammar.applications.references import find_references, linked_references
from agendaparse.grammar.applications.subjects import (
    describes_building_works,
    is_address,
    split_subject,
    starts_proposal,
)
from agendaparse.grammar.applications.works import names_building_works
from agendaparse.grammar.sentences import first_sentence

_THE_FOLLOWING = r"""
    [^.\d]{0,60} (?<!\b(?:subject\ to|with|noting)\ ) \bthe\ following
    (?: \ (?:(?:\w+\ ){0,2}(?:application|decision|permission)s?|was|were|has|have)\b [^.\d]{0,80} )? [.:]?
"""
_INTRODUCES_LIST = regex.compile(_THE_FOLLOWING, regex.IX)
_LIST_HEADING = regex.compile(
    rf""" (?P<certain>{_THE_FOLLOWING})                              # "The following were refused."
        | (?:planning\ )? application(?P<certain>s)? [^.\d]{{0,80}}  # "Applications refused by the District Council"
        | (?:planning\ )? permission(?P<certain>s)? \ \w+            # "Permissions granted"
        | [^.\d]{{1,80}} (?P<certain>:)                              # "Refused:"
    """,
    regex.IX,
)
_VERDICT = regex.compile(rf"\b(?:{NOTIFIED_OUTCOMES}|supported|no objections?)\b", regex.I)
_UNDECIDED = regex.compile(
    r"""\b (?: not\ yet | to\ be\ approved | pending | awaiting  # "not yet decided", "awaiting a decision"
             | new\ application | permitted\ development         # "New application: porch"
           ) \b
    """,
    regex.IX,
)
_DECIDED_LIST = regex.compile(
    rf"""(?:\w+\ )? (?:applications|permissions)\ (?:{NOTIFIED_OUTCOMES})
        (?:\ by(?:\ (?!and\b|or\b)\p{{L}}+){{1,6}})? :?""",
    regex.IX,
)
_BARE_VERDICT = regex.compile(
    rf"""(?:(?:planning|applications?|permissions?|consents?)\ ){{0,2}}
        (?: {NOTIFIED_OUTCOMES} | supported | rejected | (?P<plural>approvals|refusals|withdrawals) )
        (?:\ by(?:\ \p{{L}}+){{1,6}})? [\ :-]*""",
    regex.IX,
)
_PLURAL_HEADING = regex.compile(r"\b(?:applications|decisions|following|follows|notices|results)\b.*:$", regex.I)
_NARRATED_ENTRY = regex.compile(  # "An application for| a porch at 4 Mill Lane| was supported"
    r"""(?: (?:An?|The)\ (?:\w+\ ){0,2}[Aa]pplication\ (?:for|to)\ (?!a\ grant|fund)
          | (?P<reference>\w+/\S+\ )(?=\p{Lu}) )
        (?P<details>(?:(?!\ (?:was|ha[sd])\ ).){10,300}+)
        \ (?P<remark>(?:was|ha[sd]\ been)\ (?:\w+ly\ |now\ )?
           (?:received|considered|discussed|noted|supported|approved|granted|refused|withdrawn)\b.*)""",
    regex.VERBOSE,
)
_CITES_ANOTHER = regex.compile(  # between the verb of such an entry and a number
    r"""  \b(?: previous | earlier | original | similar | another | see\ also | replac | supersed | resubmi )
        | \b(?: of | to | for | with | (?<!received\ )as | was | like | after | alongside | following )
          \ (?:application\ )?\S+$
    """,
    regex.IX,
)
_STATES_REFERENCE = regex.compile(  # a later sentence, up to its number: "The reference is ", "Application no. "
    r"(?:\W*\b(?:the|its|planning|application|ref|reference|number|no|is)\b){0,6}\W*", regex.IGNORECASE
)
_LEADING_VERDICT = regex.compile(
    r"""(?P<reference>(?:ref\w*\W{1,3}(?:no\W{1,3})?)?\S{1,12}/[\w/]{3,20}\W{1,3})?
        (?P<verdict>(?:(?:\w+\ ){0,2}(?:permission|consent)\ (?:is\ |was\ |has\ been\ )?)?
                    (?:approved|granted|refused|withdrawn)(?:\ [\d/.]{6,10})?)   # "Approved 9/7/31"
        \W{1,3}(?P<link>for\ |to\ )?(?P<details>\w.+)""",
    regex.IX,
)


def with_verdicts_last(lines: Sequence[FieldLine]) -> Iterator[FieldLine]:
    """Put the details of an entry before its verdict: "Permission is granted for a porch at 4 Mill Lane".

    A whole entry may also follow a heading that looks like the label of a verdict: "For comment: 31/0412/F ...".
    """
    for line in lines:
        plain = line._replace(field=None) if line.field == "decision" else line
        match = _LEADING_VERDICT.fullmatch(line.text) if plain.field in (None, "reference") else None
        narrated = _NARRATED_ENTRY.fullmatch(line.text) if line.field is None else None
        if match and _describes_application(match):
            yield plain._replace(text=(match["reference"] or "") + match["details"])
            yield line._replace(text=match["verdict"], field="decision")
        elif narrated and _is_entry(narrated["details"]):
            yield line._replace(text=(narrated["reference"] or _late_references(line, narrated)) + narrated["details"])
            yield line._replace(text=narrated["remark"])
        elif line.field == "decision" and _is_numbered_entry(plain):
            yield plain
        else:
            yield line


def _late_references(line: FieldLine, narrated: regex.Match[str]) -> str:
    """The numbers that follow the verb, "was discussed (31/0412/F)", as a prefix for details that have none."""
    if heading_references(line._replace(text=narrated["details"])):
        return ""
    remark = narrated["remark"]
    found = [reference for reference in find_references(remark) if reference.certain]
    if not found or _CITES_ANOTHER.search(remark, 0, found[0].end):
        return ""
    if not _STATES_REFERENCE.fullmatch(remark[len(first_sentence(remark)) : found[0].start]):
        return ""
    return " and ".join(reference.text for reference in linked_references(remark, found)) + " - "


def _describes_application(verdict: regex.Match[str]) -> bool:
    """Whether the words after a verdict say what was applied for, and are not its reasons or terms."""
    details = verdict["details"]
    if details[0].islower() and not (verdict["reference"] or verdict["link"] or starts_proposal(details)):
        return False  # "Granted subject to a fence at 6 Mill Lane"
    return _is_entry(details) or bool(verdict["reference"] and starts_proposal(details))


def _is_entry(text: str) -> bool:
    return all(split_subject(split_remark(text)[0]))


def _is_numbered_entry(line: FieldLine) -> bool:
    """Whether a line has a reference with a site and works, or starts with one and names building works."""
    references = heading_references(line)
    if not references:
        return False
    return _is_entry(line.text) or (references[0].start == 0 and names_building_works(split_remark(line.text)[0]))


def with_list_headings_marked(lines: Sequence[FieldLine], title: str) -> list[FieldLine]:
    """Mark lines such as "Refused by the District" as headings, if the order shows that verdicts lead.

    They do if each is directly above an entry, and the first has no entry above it that awaits a verdict.
    """
    verdicts = {
        index: verdict
        for index, line in enumerate(lines)
        if line.field is None and (verdict := _BARE_VERDICT.fullmatch(line.text))
    }
    leading = [index for index in verdicts if any(map(_may_start_list, lines[index + 1 : index + 2]))]
    if not leading:
        return list(lines)
    above = lines[: leading[0]]
    is_first = not (any(map(_may_start_list, above)) or find_references(title) or all(split_subject(title)))
    follows_heading = any(_PLURAL_HEADING.search(line.text) for line in above[-1:])
    # If every entry has a comment and then such a line, that is the authority's decision on it.
    is_commented = [index > 0 and read_comment(lines[index - 1].text) is not None for index in leading]
    follows_comment = is_commented[0] and not all(is_commented)
    if len(leading) < len(verdicts) or not (is_first or follows_heading or follows_comment):
        leading = [index for index in leading if verdicts[index]["plural"]]
    return [line._replace(heads_list=True) if index in leading else line for index, line in enumerate(lines)]


def _may_start_list(line: FieldLine) -> bool:
    """Whether a line can be the first of a list: an entry, its address or works, or "None"."""
    if line.text.rstrip(".").lower() in ("none", "nil") or _starts_entry(line):
        return True
    return (is_address(line.text) or describes_building_works(line.text)) and not is_prose(line.text)


def _starts_entry(line: FieldLine) -> bool:
    """Whether a line has a reference, or both a site and works."""
    if line.field == "site" or heading_references(line):
        return True
    return _is_entry(line.text) and not is_prose(split_remark(line.text)[0])


def find_list_outcomes(lines: Sequence[FieldLine], entries: Sequence[ApplicationEntry]) -> dict[str | int, FieldLine]:
    """The heading, such as "Applications refused", of each reference, and by index of each entry that has none.

    A heading holds up to the first line that may end its list.
    """
    references = {id(part.line): part.references for entry in entries for part in entry.parts}
    unnumbered = {
        id(part.line): index
        for index, entry in enumerate(entries)
        if not any(part.references for part in entry.parts)
        for part in entry.parts
        if part.details & SUBJECT
    }
    found: dict[str | int, FieldLine] = {}
    heading = None
    is_in_terms = False  # of the entry above, which may take several paragraphs
    for line, below in zip_longest(lines, lines[1:]):
        if numbers := references.get(id(line)):
            is_in_terms = False
            if HEADS_LIST.search(line.text[: numbers[0].start].rstrip()):  # "Pending: 31/0412/F"
                heading = None
            if heading and not _UNDECIDED.search(line.text):
                found.update((number.text, heading) for number in numbers)
        elif heading and id(line) in unnumbered:
            if not _UNDECIDED.search(line.text):
                found[unnumbered[id(line)]] = heading
        elif _gives_outcome_of_list(line, is_above_entry=bool(references.get(id(below))) or id(below) in unnumbered):
            heading = line
        elif heading and starts_terms(line.text):
            is_in_terms = True
        elif heading and _may_end_list(line, is_in_terms=is_in_terms):
            heading = None
    return found


def _gives_outcome_of_list(line: FieldLine, *, is_above_entry: bool) -> bool:
    """Whether a line gives one outcome for the entries below it.

    It must be emphasised or point to them, since otherwise the next heading would look like the details of an entry.
    """
    text = line.text
    if _heads_decided_list(line):
        return True
    if not is_above_entry or len(_VERDICT.findall(text)) != 1 or _UNDECIDED.search(text):
        return False
    return _INTRODUCES_LIST.fullmatch(text) is not None or (text.endswith(":") and not _is_only_comment(text))


def _heads_decided_list(line: FieldLine) -> bool:
    return line.heads_list or (line.emphasised and _DECIDED_LIST.fullmatch(line.text) is not None)


def _may_end_list(line: FieldLine, *, is_in_terms: bool) -> bool:
    """Whether a line is anything but the site, the proposal or the terms of an entry."""
    if line.emphasised or HEADS_LIST.search(line.text):
        return True
    if is_prose(line.text):
        return not is_in_terms
    return not any(split_subject(line.text))


def without_list_headings(lines: Sequence[FieldLine]) -> Iterator[FieldLine]:
    """Leave out a heading such as "Applications refused", which would be the outcome of the application above it.

    "Application refused" usually is that outcome. It is a heading only if the list above has such a heading too,
    and the last application has no such line below it.
    """
    if lines and _LIST_HEADING.fullmatch(lines[-1].text) and read_comment(lines[-1].text):
        yield from filterfalse(_heads_decided_list, lines)
        return
    is_under_heading = False
    for index, (line, below) in enumerate(pairwise(lines)):
        if _heads_decided_list(line):
            is_under_heading = True
            continue
        heading = _LIST_HEADING.fullmatch(line.text) if line.field is None else None
        if heading and (heading["certain"] or is_under_heading) and _starts_entry(below):
            may_be_own_comment = index > 0 and not is_under_heading and _is_only_comment(line.text)
            is_under_heading = read_comment(line.text) is not None and not may_be_own_comment
            if is_under_heading and index > 0:  # the first heading has no application above it
                continue
        yield line
    yield from lines[-1:]


def _is_only_comment(text: str) -> bool:
    """Whether a line is like "No objection:", which names neither applications nor a decision."""
    return "application" not in text.lower() and not _INTRODUCES_LIST.fullmatch(text) and read_outcome(text) is None
