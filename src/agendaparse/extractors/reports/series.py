"""Follow the series of clauses of a recommendation across subheadings, headed clauses, remarks and tables.

The next label alone does not show that a paragraph is a clause, because many reports number all their paragraphs in one
series. So the paragraphs must also ask for something, or the series must be apart from the report's own numbering.
"""

from collections.abc import Iterable, Sequence
from enum import IntEnum
from itertools import pairwise, takewhile

from agendaparse.document import Block
from agendaparse.document.clauses import may_be_subheading
from agendaparse.extractors.reports.flow_blocks import (
    Flow,
    is_heading,
    known_heading,
    number_stem,
    run_in_kind,
    section_kind_of,
)
from agendaparse.extractors.reports.sections import ReportSection
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.numbers.clause_series import ClauseSeries, is_first_label, is_list_label
from agendaparse.grammar.reports.headings import heads_alternatives, is_opening_heading
from agendaparse.grammar.reports.recommendations import (
    heads_other_actions,
    is_present_passive,
    is_request,
    is_verb_subheading,
    may_be_imperative,
    may_state_fact,
    read_lead_in,
    reads_as_recommendation,
    reads_as_statement,
    starts_with_lead_in,
)
from agendaparse.grammar.sentences import is_finished, is_unfinished, refers_below
from agendaparse.grammar.text import folded_words

MAX_SERIES_ITEMS = 80  # that are looked at, above and below a block
_MAX_LINES_ABOVE_CLAUSE = 4
_WORD = regex.compile(r"\p{L}{2}")
_ASKS_BODY = regex.compile(r"(?i)^that\b|\b(?:advise|ask|invite|recommend|request)(?:s|e?d)?\b")
_SUBJECTS = (None, "topic", "implication", "implications")  # the kinds of heading that may also group clauses


class _Wording(IntEnum):
    """What most of the paragraphs under a subheading do. A higher value is better evidence that they are clauses."""

    FACTS = 0
    """The report has gone on to its next subject.

        The Harbour
        2.3 The harbour has two basins.
    """
    UNDECIDED = 1
    """They name things, or as many state a fact as ask for something. Their numbers and the lines above decide.

        Sheds
        2.3 The rents in Appendix A.
    """
    REQUESTS = 2
    """The recommendation goes on.

        Capital
        2.3 Approve the works to the pier.
    """


def series_of(section: ReportSection) -> ClauseSeries:
    """Return the series of the clauses that a section has so far."""
    return ClauseSeries(block.label for block in _blocks(section.items[-MAX_SERIES_ITEMS:]))


def has_next_clause(section: ReportSection, blocks: Iterable[Block]) -> bool:
    """Return whether one of some blocks has a section's next label, and is not in a list that starts among them."""
    return series_of(section).resumes_in(block.label for block in blocks)


def blocks_in_series(section: ReportSection, ahead: Flow) -> list[Block]:
    """Return the leading blocks of `ahead` that the series shows to be inside a section of recommendations.

    They are the unnumbered lines above its next clause, or a clause that is set like a heading.
    """
    blocks = _blocks(ahead)
    if not _is_unnumbered(blocks[0]):
        return blocks[:1] if _is_headed_clause(section, blocks) else []
    lines = list(takewhile(_is_unnumbered, blocks))
    below = blocks[len(lines) :]
    if below and _is_within_reach(section, lines, below[0]) and _resumes(section, lines, below):
        return lines
    return lines[:1] if len(lines) > 1 and _heads_unnumbered_clause(section, lines[0], lines[1]) else []


def _blocks(items: Flow) -> list[Block]:
    return [item for item in items if isinstance(item, Block)]


def _is_unnumbered(block: Block) -> bool:
    """Whether a block has no label, or only one that is a cell of a typed table: "A B C D", "120.10 140.20"."""
    return block.label is None or (block.is_plain_text and block.text != "" and _WORD.search(block.text) is None)


def _is_within_reach(section: ReportSection, lines: Sequence[Block], clause: Block) -> bool:
    """Whether few enough lines are above a clause. Above the next label, the rows of a list or table do not count."""
    if len(lines) <= _MAX_LINES_ABOVE_CLAUSE:
        return True
    sentences = sum(is_finished(line.text) for line in lines)
    return sentences <= _MAX_LINES_ABOVE_CLAUSE and series_of(section).is_next(clause.label)


def _starts_other_part(block: Block) -> bool:
    """Whether a block heads the reasons, the options or the background, whose paragraphs may have the next numbers."""
    if section_kind_of(block) not in _SUBJECTS or run_in_kind(block) not in _SUBJECTS:
        return True
    return is_opening_heading(block.text) or heads_alternatives(block.text)


def _resumes(section: ReportSection, lines: Sequence[Block], below: Sequence[Block]) -> bool:
    """Whether the first block of `below` is a clause, although some unnumbered `lines` are above it."""
    clause = below[0]
    if any(map(_starts_other_part, lines)):
        return _is_summary_clause(section, lines, clause)
    if is_heading(clause) and (_is_next_section(section, clause) or _starts_other_part(clause)):
        return False
    is_next = series_of(section).is_next(clause.label)
    if is_next and is_list_label(clause.label):
        return True
    if is_next or is_sub_number(clause, section):
        return _are_clauses(section, lines, below)
    return (is_first_label(clause.label) or clause.bullet) and _starts_group(section, lines, below)


def _is_summary_clause(section: ReportSection, lines: Sequence[Block], clause: Block) -> bool:
    """Whether "Summary" heads the next clause. The report's own summary states facts or its aim: "To set the fees"."""
    if [section_kind_of(line) for line in lines] != ["summary"] or not series_of(section).is_next(clause.label):
        return False
    return is_request(clause.text) and (is_list_label(clause.label) or not clause.text.startswith("To "))


def _are_clauses(section: ReportSection, lines: Sequence[Block], below: Sequence[Block]) -> bool:
    """Whether the paragraphs with the next numbers are clauses, and not the text under the report's next heading."""
    own = _own_series(section, below)
    wording = _wording_of(section, _first_group(below))
    if own:
        wording = max(wording, _wording_of(section, own))
    if wording is _Wording.FACTS:
        return False
    is_expected = _awaits_list(section) or _is_like_subheading(section, lines[0]) or is_verb_subheading(lines[-1].text)
    if any(heads_other_actions(line.text) for line in lines if _is_subheading(line)):
        return bool(own) and (is_expected or reads_as_recommendation(below[0].text))
    if not (own or is_expected or _opens_as_clauses_do(section, below)):
        return False
    if wording is _Wording.REQUESTS:
        return True
    if any(map(known_heading, lines)):  # "Consultation"
        return bool(own) and is_expected
    if is_expected or any(reads_as_recommendation(clause.text) for clause in own):
        return True
    return bool(own) and _lists_subjects(section)


def _opens_as_clauses_do(section: ReportSection, below: Sequence[Block]) -> bool:
    """Whether the first text below a heading is a request, or needs none because no earlier clause is one.

    After "To approve the fees", the same grammar is not enough: "To reduce flooding" may be an aim or a reason.
    """
    opening = below[:2] if is_heading(below[0]) else below[:1]
    if any(is_request(block.text) or _lacks_subject(block.text) for block in opening):
        return True
    clauses = (block for block in _blocks(section.items[-MAX_SERIES_ITEMS:]) if block.label)
    return not any(is_request(clause.text) or _completes_that(section, clause) for clause in clauses)


def _lacks_subject(text: str) -> bool:
    """Whether a text starts with a verb whose subject can only be in a lead-in: "Adds £2m"."""
    return may_be_imperative(text) and text.partition(" ")[0].endswith("s")


def _lists_subjects(section: ReportSection) -> bool:
    """Whether the last clause leaves the request to its lead-in, as the next may then do: "The fees in Appendix A"."""
    clauses = [block.text for block in _blocks(section.items[-MAX_SERIES_ITEMS:]) if block.label]
    if not clauses or starts_with_lead_in(clauses[-1]):
        return False
    return not (reads_as_recommendation(clauses[-1]) or is_request(clauses[-1]) or may_be_imperative(clauses[-1]))


def _starts_group(section: ReportSection, lines: Sequence[Block], below: Sequence[Block]) -> bool:
    """Whether a new list has the first clauses, or further ones under another subheading or lead-in."""
    if any(is_finished(line.text) for line in lines):
        return False
    group = _first_group(below)
    wording = _wording_of(section, group)
    if wording is _Wording.FACTS:
        return False
    if _awaits_list(section):
        return wording is _Wording.REQUESTS or (bool(section.items) and not is_finished(section.items[-1].text))
    if len(lines) > 1 and _is_further_lead_in(section, lines[-1]) and not _is_usual_heading(lines[0]):
        return True
    if any(map(_is_usual_heading, lines)):
        return False
    if wording is _Wording.REQUESTS and _has_only_remarks(section) and _ranks_below(lines[0], section.heading):
        return True
    if wording is _Wording.UNDECIDED:  # under a numbered heading, only another number starts the report's next section
        return section.number is not None and _is_like_subheading(section, lines[0]) and _lists_subjects(section)
    return _is_like_subheading(section, lines[0]) or has_next_clause(section, group)


def _has_only_remarks(section: ReportSection) -> bool:
    """Whether nothing in a section is a clause or a request yet: "All sums are net of tax."."""
    blocks = _blocks(section.items[-MAX_SERIES_ITEMS:])
    return not any(block.label or block.bullet or _asks(section, block) for block in blocks)


def _ranks_below(line: Block, heading: Block | None) -> bool:
    return heading is not None and (line.emphasis, -line.level) < (heading.emphasis, -heading.level)


def _is_further_lead_in(section: ReportSection, line: Block) -> bool:
    """Whether a line asks a body for a decision, or ends as the section's own lead-in does.

    Other sections have lead-ins too, for a duty or a quoted motion: "The Council is required to:".
    """
    if not read_lead_in(line.text):
        return False
    if _ASKS_BODY.search(line.text):
        return True
    return any(folded_words(lead_in.text)[-2:] == folded_words(line.text)[-2:] for lead_in in _first_lines(section))


def _heads_unnumbered_clause(section: ReportSection, line: Block, below: Block) -> bool:
    """Whether a line is the first or a further subheading, in recommendations whose clauses have no labels."""
    is_first = is_heading(line) and bool(section.items) and _awaits_list(section)
    return (is_first or _is_like_subheading(section, line)) and not _is_usual_heading(line) and _asks(section, below)


def _is_usual_heading(line: Block) -> bool:
    return known_heading(line) is not None or _starts_other_part(line) or heads_other_actions(line.text)


def _is_headed_clause(section: ReportSection, blocks: Sequence[Block]) -> bool:
    """Whether a numbered heading is the next clause: "3. Permits" above "(a) Approve the fee"."""
    heading = blocks[0]
    if not is_heading(heading) or _is_next_section(section, heading) or _starts_other_part(heading):
        return False
    is_first = is_first_label(heading.label) and _awaits_list(section)
    is_next = series_of(section).is_next(heading.label) or _series_of_headings(section, heading).is_next(heading.label)
    return (is_first or is_next) and _are_clauses(section, [heading], blocks)


def _series_of_headings(section: ReportSection, heading: Block) -> ClauseSeries:
    """The series of the earlier headings in the same style. The clauses under them may have labels of the same form."""
    earlier = filter(is_heading, _blocks(section.items[-MAX_SERIES_ITEMS:]))
    return ClauseSeries(block.label for block in earlier if _form(block) == _form(heading))


def is_sub_number(block: Block, section: ReportSection) -> bool:
    """Whether a block is numbered under a section, as 2.1 is under 2."""
    return section.number is not None and (block.numeral or "").startswith(f"{number_stem(section.number)}.")


def _is_next_section(section: ReportSection, heading: Block) -> bool:
    """Whether a heading has the number after that of a section: 3 after "2" or after the lead-in "2.1"."""
    number = section.number or ""
    return ClauseSeries([number.partition(".")[0], number]).is_next(heading.label)


def _awaits_list(section: ReportSection) -> bool:
    """Whether a section is empty, or ends with a lead-in or in the middle of a sentence."""
    if not section.items:
        return True
    last = section.items[-1]
    if not isinstance(last, Block):
        return False
    announces = len(section.items) == 1 and starts_with_lead_in(last.text) and refers_below(last.text)
    return announces or is_unfinished(last.text) or read_lead_in(last.text) is not None


def _first_group(blocks: Sequence[Block]) -> list[Block]:
    """The first block and those that follow it, down to the next heading."""
    return [blocks[0], *takewhile(lambda block: not _is_subheading(block), blocks[1:])]


def _wording_of(section: ReportSection, blocks: Sequence[Block]) -> _Wording:
    """Whether more of some blocks ask for something or state a fact. "The fees in Appendix A" does neither."""
    others = [block for block in blocks if not _asks(section, block)]
    facts = sum(may_state_fact(block.text) or is_narrative(block.text) for block in others)
    requests = len(blocks) - len(others)
    if requests == facts:
        return _Wording.UNDECIDED
    return _Wording.REQUESTS if requests > facts else _Wording.FACTS


def _asks(section: ReportSection, block: Block) -> bool:
    return is_request(block.text) or _is_parallel(section, block) or _completes_that(section, block)


def _completes_that(section: ReportSection, block: Block) -> bool:
    """Whether a block such as "The fee is raised" completes a lead-in that ends with "that"."""
    if not is_present_passive(block.text):
        return False
    return any(line.text.rstrip(" :-–").casefold().endswith(" that") for line in _first_lines(section))


def _first_lines(section: ReportSection) -> list[Block]:
    """The heading of a section and its first paragraph, either of which may be its lead-in."""
    return _blocks([*filter(None, [section.heading]), *section.items[:1]])


def _is_parallel(section: ReportSection, block: Block) -> bool:
    """Whether a block has the grammar of an earlier clause: both start with "To", or both are instructions."""
    clauses = (item.text for item in section.items[-MAX_SERIES_ITEMS:] if isinstance(item, Block))
    if may_be_imperative(block.text) or block.text.startswith("Note "):
        return any(map(may_be_imperative, clauses))
    if not reads_as_recommendation(block.text) or reads_as_statement(block.text):
        return False
    return block.text.partition(" ")[0] in {clause.partition(" ")[0] for clause in clauses}


def _is_subheading(block: Block) -> bool:
    return is_heading(block) or (block.label is None and may_be_subheading(block))


def _is_like_subheading(section: ReportSection, line: Block) -> bool:
    """Whether a line has the form of a subheading that the section already has."""
    earlier = _blocks(section.items[-MAX_SERIES_ITEMS:])
    return _is_subheading(line) and any(
        _is_subheading(block) and _form(block) == _form(line) and read_lead_in(block.text) is None for block in earlier
    )


def _form(heading: Block) -> tuple[object, ...]:
    return heading.label is None, heading.emphasis, heading.italic, heading.text.endswith(":")


def _own_series(section: ReportSection, below: Sequence[Block]) -> list[Block]:
    """The rest of the series, if it is apart from the numbers of the report's paragraphs; otherwise nothing.

    It is apart if it is numbered under its section, or if the report goes on with its next section or with a new 1.
    """
    series = series_of(section)
    series.add(below[0].label)
    clauses = [below[0]]
    is_apart = is_sub_number(below[0], section)
    is_in_other_part = False
    for above, block in pairwise(below):
        is_in_other_part = is_in_other_part or (_is_subheading(block) and _starts_other_part(block))
        if block.numeral is None:
            continue
        if series.is_next(block.label):
            if is_in_other_part:
                break
        elif is_in_other_part or _starts_section(above, block):
            is_apart = is_apart or is_first_label(block.label) or _is_next_section(section, block)
            break
        series.add(block.label)
        clauses.append(block)
    return clauses if is_apart else []


def _starts_section(above: Block, block: Block) -> bool:
    """Whether a numbered block is a heading, or the first paragraph under an unnumbered one."""
    return not is_list_label(block.label) and (is_heading(block) or (above.label is None and is_heading(above)))
