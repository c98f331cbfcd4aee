"""Split the recommendation sections of a report into recommendations, lead-ins and clauses."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby

from agendaparse.document import Block
from agendaparse.document.clauses import outermost_clauses, without_subheadings
from agendaparse.document.texts import sources_of, text_of_blocks
from agendaparse.extractors.common.bullets import bullet_points
from agendaparse.extractors.reports.flow_blocks import is_numbered, share_typed_line, with_text
from agendaparse.extractors.reports.lead_ins import (
    are_listed_alike,
    is_inner_list,
    numbered_lead_ins,
    numbered_subheadings,
    starts_new_list,
)
from agendaparse.extractors.reports.sections import ReportSection
from agendaparse.extractors.reports.series import MAX_SERIES_ITEMS
from agendaparse.extractors.reports.structure import LabelledText, RecommendationText
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import read_decision
from agendaparse.grammar.decisions.clauses import split_clauses
from agendaparse.grammar.meetings.names import names_function
from agendaparse.grammar.numbers.labels import BULLET, is_next_label, parse_label
from agendaparse.grammar.phrases import words_of
from agendaparse.grammar.reports.cross_references import names_part
from agendaparse.grammar.reports.headings import (
    combined_with_recommendations,
    heads_past_decision,
    may_head_recommendations,
    split_run_in,
)
from agendaparse.grammar.reports.meeting_lines import is_date_line
from agendaparse.grammar.reports.recommendations import (
    addressee_of,
    body_in_subheading,
    body_name,
    closing_verb,
    is_lead_in_heading,
    is_verb_subheading,
    read_lead_in,
    reads_as_recommendation,
    split_lead_in,
    starts_with_lead_in,
    without_adviser,
)
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.running_text import runs_on
from agendaparse.grammar.tables.links import is_table_link
from agendaparse.grammar.text import fold

_MAX_LEAD_IN_WORDS = 40
_MAX_STATUS_WORDS = 2
_MAX_CELL_WORDS = 3
_NEUTRAL_WORDS = frozenset(words_of("it is are also further asked recommended requested invited that the to -"))
_VERDICT = regex.compile(
    r"""
    (?:conditional\s)? (?:grant|approv(?:e|al)|permit|refus(?:e|al)) (?:\s(?:planning\s)?(?:permission|consent))?
    (?: ,?\s (?:subject\sto|with) \s [^.:]{1,80} )? \.?     # Grant permission subject to conditions
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NO_RECOMMENDATION = regex.compile(
    r"\W*(?:none|yes|no|n/a|not\s+applicable|(?:as|see)\b.{0,40}\babove)\W*", regex.IGNORECASE
)


@dataclass
class _Draft:
    """The blocks addressed to one body, and the words that introduce them."""

    to: str | None
    lead_ins: list[str] = field(default_factory=list)
    parts: list[Block] = field(default_factory=list)


def split_narrative(section: ReportSection, following: ReportSection | None) -> list[ReportSection]:
    """Split "Summary and Recommendations" or "Conclusions and Recommendations" where the recommendations start."""
    kind = combined_with_recommendations(section.title or "") if section.kind == "recommendations" else None
    if kind is None:
        return [section]
    start = next(
        (i for i, item in enumerate(section.items) if isinstance(item, Block) and _starts_recommendations(item.text)),
        None,
    )
    if start is None and following is not None and following.kind == "recommendations":
        return [replace(section, kind=kind)]
    if not start:
        return [section]
    narrative = replace(section, kind=kind, items=section.items[:start])
    return [narrative, ReportSection("recommendations", to=section.to, items=section.items[start:])]


def resolve_recommendations(sections: list[ReportSection]) -> list[ReportSection]:
    """Decide which sections are the recommendations, where their headings leave it open.

    In a report without any, a section such as "Proposal" that is worded like them is. A later section that restates
    the first and adds its conditions is part of the body, and so is a short verdict that a later one gives in full.
    Beside any other recommendations, "Decision taken" heads what somebody has already decided.
    """
    if not all(map(_is_already_decided, (section for section in sections if section.kind == "recommendations"))):
        sections = [replace(section, kind="body") if _is_already_decided(section) else section for section in sections]
    first = next((section for section in sections if section.kind == "recommendations"), None)
    if first is None:
        return [replace(section, kind="recommendations") if _is_proposal(section) else section for section in sections]
    if _is_given_in_full_later(first, sections):
        return [replace(section, kind="body") if section is first else section for section in sections]
    return [
        replace(section, kind="body") if section is not first and _adds_conditions(section, first) else section
        for section in sections
    ]


def _is_already_decided(section: ReportSection) -> bool:
    return section.kind == "recommendations" and heads_past_decision(section.title or "")


def _is_given_in_full_later(first: ReportSection, sections: Sequence[ReportSection]) -> bool:
    """Whether "Refuse" at the top of a report sums up "That permission be refused because ..." at its end."""
    others = [section for section in sections if section.kind == "recommendations" and section is not first]
    if len(others) != 1:  # several are a schedule of applications
        return False
    verdict = text_of_blocks(first.blocks)
    full_text = text_of_blocks(others[0].blocks)
    if not _VERDICT.fullmatch(verdict) or _VERDICT.fullmatch(full_text):
        return False
    short = read_decision(verdict, recommending=True)
    full = read_decision(full_text, recommending=True)
    return short is not None and full is not None and short.outcome == full.outcome


def _adds_conditions(section: ReportSection, first: ReportSection) -> bool:
    """Whether "That permission be granted subject to these conditions:" repeats an earlier sentence in other order."""
    if section.kind != "recommendations" or not section.blocks or len(first.blocks) != 1:
        return False
    sentence = first.blocks[0].text
    again = section.blocks[0].text
    return (
        sentence.startswith("That") and again.endswith(":") and set(words_of(sentence)) - {"."} <= set(words_of(again))
    )


def _is_proposal(section: ReportSection) -> bool:
    if section.kind != "body" or not may_head_recommendations(section.title or "") or not section.blocks:
        return False
    text = section.blocks[0].text
    is_named = fold(section.title or "").startswith("recommendation")  # "Recommendations of Councillor Ash"
    return is_named or starts_with_lead_in(text) or text.startswith("That ")


def _starts_recommendations(text: str) -> bool:
    return read_lead_in(text) is not None or reads_as_recommendation(text)


def find_recommendations(sections: Sequence[ReportSection], decision_maker: str | None) -> list[RecommendationText]:
    """Read every recommendation section, in printed order.

    Args:
        sections: The sections of the report.
        decision_maker: The committee or member in the title block. A recommendation that starts with their name
            ("That the Leader approves ...") is addressed to them.
    """
    own = [section for section in sections if section.kind == "recommendations"]
    worded = [section for section in own if not _is_status(section)]
    passages = _passage_numbers(sections)
    drafts = [(draft, passages[id(section)]) for section in worded or own for draft in _split_by_body(section)]
    found: list[RecommendationText] = []
    for draft, passage in drafts:
        parts = _without_paragraph_number([part for part in draft.parts if part.text])
        text = text_of_blocks(parts)
        if text and not (_NO_RECOMMENDATION.fullmatch(text) or is_date_line(text)):
            openings = (*draft.lead_ins, draft.parts[0].text)
            named = decision_maker is not None and any(_starts_with_name(words, decision_maker) for words in openings)
            to = draft.to or (decision_maker if named else None)
            lead_in = " ".join(draft.lead_ins) or None
            clauses = _clauses(parts) or _bulleted_clauses(parts)
            found.append(RecommendationText(to, lead_in, text, clauses, sources_of(draft.parts), passage))
    return found


def _passage_numbers(sections: Sequence[ReportSection]) -> dict[int, int]:
    """Number the runs of sections of one kind and style, by the identity of each section."""
    runs = groupby(sections, key=lambda section: (section.kind, section.run_in))
    return {id(section): number for number, (_, run) in enumerate(runs) for section in run}


def _is_status(section: ReportSection) -> bool:
    """Whether a section only says what kind of decision is wanted: "Action required: Approve"."""
    is_brief = sum(block.word_count for block in section.blocks) <= _MAX_STATUS_WORDS
    return is_brief and line_kind(section.title or "") == "status"


def _starts_with_name(text: str, name: str) -> bool:
    start = fold(text).removeprefix("that ").removeprefix("the ")
    return start.startswith(f"{fold(name).removeprefix('the ')} ")


def _split_by_body(section: ReportSection) -> list[_Draft]:
    """Split a section at each lead-in that addresses another body."""
    drafts = [_Draft(_addressee_in_heading(section), _lead_in_in_heading(section))]
    blocks = _paragraphs(section)
    verbs = {(read_lead_in(block.text), verb) for block in blocks if (verb := closing_verb(block.text))}
    numbered = numbered_lead_ins(blocks)
    for at, block in enumerate(blocks):
        draft = drafts[-1]
        body = _lead_in_body(block, started=bool(draft.parts))
        below = blocks[at + 1 : at + MAX_SERIES_ITEMS]
        if body and draft.parts and _start_typed_table(below[:2]):
            body = None  # the name of a body is its caption
        if body and block.label is None and is_inner_list(draft.parts[-MAX_SERIES_ITEMS:], below):
            body = None  # it introduces a part of the last clause
        if id(block) in numbered:
            earlier = [] if draft.parts else draft.lead_ins
            drafts.append(_Draft(body or addressee_of(block.text) or draft.to, [*earlier, block.text]))
        elif _starts_recommendation(draft, block, body, below):
            drafts.append(_Draft(body or addressee_of(block.text) or draft.to))
            _start(drafts[-1], block, body, ())
        elif body is not None and sum(to == body for to, _ in verbs) > 1 and draft.to in (None, body):
            draft.to = body or None
            draft.parts.append(block)  # only the lead-ins say which clauses are to be noted, and which approved
        elif block.label is None and block is not blocks[-1] and _heads_group(block):
            drafts.append(_Draft(draft.to, [block.text] if draft.parts else [*draft.lead_ins, block.text]))
        elif not draft.parts:
            _start(draft, block, body, blocks)
        elif body is None and _addresses_another_body(draft, block):
            drafts.append(_Draft(addressee_of(block.text)))
            _start(drafts[-1], block, None, ())
        elif not body:
            draft.parts.append(block)
        elif body != draft.to or not _repeats_lead_in(draft, block):
            drafts.append(_Draft(body, [block.text]))
    return [draft for draft in drafts if draft.parts]


def _starts_recommendation(draft: _Draft, block: Block, lead_in_body: str | None, below: Sequence[Block]) -> bool:
    """Whether a paragraph and a new list follow the clauses. After a usual lead-in, a list like the first goes on."""
    if not starts_new_list(block, draft.parts[-MAX_SERIES_ITEMS:], below):
        return False
    first = next(part for part in draft.parts if part.label or part.bullet)
    return lead_in_body is None or not are_listed_alike(first, below[0])


def _paragraphs(section: ReportSection) -> list[Block]:
    """The blocks of a section without ornaments, links or references. A lead-in cut after "for" is rejoined."""
    found: list[Block] = []
    for block in section.blocks:
        if is_table_link(block.text, block.links) or (found and _refers_beside(block, found[-1])):
            continue
        if (
            len(found) == 1
            and block.label is None
            and block.text.endswith(":")
            and runs_on([found[0].text], [block.text])
        ):
            text = f"{found[0].text} {block.text}"
            if read_lead_in(text) is not None and read_lead_in(found[0].text) is None:
                found[0] = replace(found[0], text=text, sources=found[0].sources + block.sources)
                continue
        if block.label or any(map(str.isalnum, block.text)):
            found.append(block)
    return found


def _refers_beside(block: Block, clause: Block) -> bool:
    """Whether a block is a reference such as "para 3.1", in a column beside a finished clause."""
    is_beside = block.position.follows_in_row and block.position.row == clause.position.row
    return is_beside and clause.text.endswith((".", ";")) and names_part(block.text)


def _start_typed_table(blocks: Sequence[Block]) -> bool:
    """Whether two blocks are short cells on one line of plain text."""
    return len(blocks) == 2 and share_typed_line(*blocks) and all(cell.word_count <= _MAX_CELL_WORDS for cell in blocks)


def _heads_group(block: Block) -> bool:
    """Whether a subheading such as "To approve" has the verb of its clauses. With a colon, it starts their text."""
    return is_verb_subheading(block.text) and not block.text.endswith(":")


def _addressee_in_heading(section: ReportSection) -> str | None:
    """The body in "Recommendations to Council" or "Cabinet is asked to". "Recommendations for action" has none."""
    if section.to is None:
        return read_lead_in(section.title or "") or read_lead_in("".join(_lead_in_in_heading(section))) or None
    is_abbreviation = section.to.isupper() and not (section.title or "").isupper()
    is_body = is_abbreviation or names_function(section.to)  # "Overview and Scrutiny"
    return body_name(section.to) or (section.to if is_body else body_in_subheading(section.to))


def _lead_in_in_heading(section: ReportSection) -> list[str]:
    """The heading with its colon, if it is also a lead-in: "Recommendations for Cabinet to note:"."""
    title = section.title or ""
    printed = f"{title}:" if section.heading is not None and f"{title}:" in section.heading.text else title
    _, words = split_run_in(printed) or ("", printed)  # "RECOMMENDATIONS: Cabinet is asked to:"
    return [words] if is_lead_in_heading(words) else []


def _repeats_lead_in(draft: _Draft, block: Block) -> bool:
    """Whether a second lead-in to a body asks for the same as the first: "Cabinet is also asked to:"."""
    different = set(words_of(" ".join(draft.lead_ins))).symmetric_difference(words_of(block.text))
    return different <= _NEUTRAL_WORDS.union(words_of(draft.to or ""))


def _addresses_another_body(draft: _Draft, block: Block) -> bool:
    """Whether an unnumbered sentence such as "Council is asked to approve it" follows one to a different body."""
    to = addressee_of(block.text) if draft.to and block.label is None else ""
    return bool(to) and fold(to) not in fold(draft.to or "") and fold(draft.to or "") not in fold(to)


def _lead_in_body(block: Block, *, started: bool) -> str | None:
    """The body that a lead-in addresses, "" if it names none, or None if the block is not a lead-in."""
    lettered_clause = started and block.numeral is not None and not is_numbered(block)
    if block.bullet or lettered_clause or block.word_count > _MAX_LEAD_IN_WORDS:
        return None
    if block.label is None and block.emphasised and (body := body_in_subheading(block.text)) is not None:
        return body
    return None if block.text == "That" else read_lead_in(block.text)  # the clauses complete its sentence


def _start(draft: _Draft, block: Block, lead_in_body: str | None, blocks: Sequence[Block]) -> None:
    """Give an empty draft its first block, which may be a lead-in or start with one."""
    to, rest = split_lead_in(block.text) if lead_in_body is None else (lead_in_body, "")
    rest = without_adviser(rest)
    draft.to = draft.to or to or None
    if lead_in_body is not None:
        draft.lead_ins.append(block.text)
    elif rest == block.text or any(is_next_label(block.label, other.label) for other in blocks):
        draft.parts.append(block)  # in a series of clauses, each may repeat "Members are asked to"
    elif rest:
        draft.lead_ins.append(block.text.removesuffix(rest).strip())
        draft.parts.append(with_text(block, rest))


def _without_paragraph_number(parts: list[Block]) -> list[Block]:
    """Drop a first number that counts paragraphs of the report and not clauses: "5.1 Approve: 1. ...", "1 a) That"."""
    first = parts[0] if parts else None
    if first is None or not is_numbered(first) or (first.label or "")[-1] == ")" or len(outermost_clauses(parts)) > 1:
        return parts
    inner = parse_label(first.text)
    if inner is None or not any(is_next_label(inner.raw, part.label) for part in parts[1:]):
        return [with_text(first, first.text), *parts[1:]]
    position = first.position._replace(number_left=next(part.number_left for part in parts[1:] if part.label))
    return [replace(first, text=first.text[inner.end :], label=inner.raw.strip(), position=position), *parts[1:]]


def _clauses(parts: Sequence[Block]) -> list[LabelledText]:
    """The clauses of the outermost series. A deeper clause belongs to the text of the one above it."""
    subheadings = numbered_subheadings(parts)
    parts = [part for part in parts if id(part) not in subheadings]
    outer = outermost_clauses(parts)
    if not outer and len(parts) == 1:  # a converter ran the clauses of a table cell together
        return [LabelledText(clause.label, clause.text, parts[0].sources) for clause in split_clauses(parts[0].text)]
    if len(outer) == 1 and outer[0] is not parts[0]:
        return []
    clauses: list[list[Block]] = []
    for part in parts:
        if any(part is outer_part for outer_part in outer):
            if clauses:
                clauses[-1] = without_subheadings(clauses[-1])
            clauses.append([part])
        elif clauses:
            clauses[-1].append(part)
    return [
        LabelledText(first.numeral or "", text_of_blocks(rest, first.text), sources_of([first, *rest]))
        for first, *rest in clauses
    ]


def _bulleted_clauses(parts: Sequence[Block]) -> list[LabelledText]:
    first, *rest = parts
    if first.label is None and not all(source.bullet for source in first.sources):
        parts = [replace(first, kind="paragraph"), *rest]  # a list item that has lost its number is no bullet
    return [LabelledText(BULLET, point.text, sources_of(point.blocks)) for point in bullet_points(parts)]
