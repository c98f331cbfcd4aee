"""The applications that an officer's report puts forward, with the outcome that it recommends."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice, takewhile

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.extractors.applications.drafts import ApplicationText, Draft, heading_references
from agendaparse.extractors.applications.lines import FieldLine, block_lines, schedule_columns, table_lines, with_values
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import OTHER_BUSINESS, field_of, mentions_permission
from agendaparse.grammar.applications.outcomes import StatedOutcome, decision_sentences, read_decision
from agendaparse.grammar.applications.subjects import address_score
from agendaparse.grammar.text import words_in

OPENING_LINES = 40  # at the start of a report, among which an application's details are printed
_BODY_HEADING = regex.compile(
    r"(?:relevant |planning |site )*"
    r"(?:history|background|introduction|(?:executive )?summary|consultations?|purpose)\b.{0,30}",
    regex.IGNORECASE,
)
_LICENSING = regex.compile(r"\b(?:licen[cs](?:e|ing act)|temporary event notice|street trading consent)\b", regex.I)


def label_report_applications(
    items: Sequence[Item], title: str | None, header: Mapping[str, str], recommendations: Sequence[str]
) -> list[ApplicationText]:
    """Find the applications of one report.

    Args:
        items: Its blocks and tables.
        title: Its title.
        header: The labels of its title block with their values.
        recommendations: The text of its recommendations.
    """
    if OTHER_BUSINESS.match(title or ""):
        return []
    scheduled = [one for item in items if isinstance(item, Table) for one in _scheduled(item)]
    if scheduled:
        return scheduled
    opening = with_values(islice((line for item in items for line in _lines(item)), OPENING_LINES))
    opening = list(takewhile(lambda line: not (line.emphasised and _BODY_HEADING.fullmatch(line.text)), opening))
    if not opening:
        return []
    details = _details(opening, title, header)
    if not _is_application(details, opening, title or ""):
        return []
    advice = " ".join(recommendations)
    if not read_decision(advice, recommending=True):  # the outcome may be among the opening details instead
        advice = " ".join([*(line.text for line in opening if line.field == "recommendation"), *recommendations])
    stated = read_decision(advice, recommending=True) or next(
        (StatedOutcome(None, one) for one in decision_sentences(advice)), None
    )
    proposals = _own_proposals(opening) if len(details.references) > 1 else {}
    found = details.applications(stated, advice)
    return [one._replace(proposal=proposals.get(one.reference) or one.proposal) for one in found]


def _lines(item: Item) -> Iterator[FieldLine]:
    return block_lines(item) if isinstance(item, Block) else table_lines(item)


def _details(opening: Sequence[FieldLine], title: str | None, header: Mapping[str, str]) -> Draft:
    """The references, site and proposal in the title block, and in the title if no label gives them."""
    draft = Draft()
    for label, value in header.items():
        field = field_of(label)
        if field in ("site", "proposal") and value:
            line = FieldLine(value, field, _source_of(value, opening))
            draft.add(line, [one for one in heading_references(line) if one.certain and not draft.references])
    for line in opening:
        references = [one for one in heading_references(line) if one.certain]
        if references or line.field in ("site", "proposal", "applicant"):
            is_list = line.field is None and references and references[0].start == 0 and not line.text[0].isalpha()
            draft.add(line, references if not draft.references or is_list else [])
    if title:
        line = FieldLine(title, None, _source_of(title, opening))
        references = [one for one in heading_references(line, is_title=True) if one.certain]
        draft.add(line, [] if draft.references else references, is_title=True)
    return draft


def _source_of(value: str, opening: Sequence[FieldLine]) -> Block | Cell:
    """The first block or cell with the most words of a value of the title block."""
    words = set(words_in(value))
    return max(opening, key=lambda line: len(words.intersection(words_in(line.text)))).source


def _is_application(draft: Draft, opening: Sequence[FieldLine], title: str) -> bool:
    """Whether a report is about one application.

    With a reference, it needs a site or a proposal, and either a planning or licensing subject or labels for both.
    Without one, it needs an address and a title about a licence.
    """
    site, proposal = draft.subject
    if not draft.references:
        return bool(site and address_score(site) > 1 and _LICENSING.search(title))
    on_topic = draft.references[0].is_planning or any(mentions_permission(line.text) for line in opening)
    return bool(site or proposal) and (on_topic or len(draft.labelled) == 2)


def _own_proposals(opening: Sequence[FieldLine]) -> dict[str | None, str | None]:
    """The proposal printed after each reference, where a report lists several."""
    proposals: dict[str | None, str | None] = {}
    for line in opening:
        if len(references := heading_references(line)) == 1:
            draft = Draft()
            draft.add(line, references)
            proposals.setdefault(references[0].text, draft.proposal)
    return proposals


def _scheduled(table: Table) -> Iterator[ApplicationText]:
    """The rows of a schedule that has a recommendation for each application; a site's history has decisions."""
    if not {"reference", "recommendation"} <= {*schedule_columns(table).values()}:
        return
    drafts: list[Draft] = []
    for line in table_lines(table):
        references = heading_references(line) if line.field == "reference" else []
        if references:
            drafts.append(Draft())
        if drafts:
            drafts[-1].add(line, references)
    for draft in drafts:
        advice = " ".join(line.text for line in draft.lines if line.field == "recommendation")
        yield from draft.applications(read_decision(advice, recommending=True), advice)
