"""The applications that an officer's report puts forward, with the outcome that it recommends."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain, dropwhile, pairwise, takewhile, zip_longest

from agendaparse.document import Block, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.applications.drafts import ApplicationText, Draft
from agendaparse.extractors.applications.headings import heading_references
from agendaparse.extractors.applications.lines import FieldLine, schedule_columns, table_lines
from agendaparse.extractors.applications.opening import (
    Details,
    Opening,
    numbered_lines,
    read_details,
    read_opening,
    report_lines,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import (
    OTHER_BUSINESS,
    PARTY_FIELDS,
    REGULATORY_BODY,
    decides_other_matter,
    decides_permission,
    heads_planning_section,
    mentions_permission,
)
from agendaparse.grammar.applications.outcomes import (
    StatedOutcome,
    decision_sentences,
    is_about_application,
    read_decision,
)
from agendaparse.grammar.applications.references import ApplicationNumber
from agendaparse.grammar.applications.subjects import address_score
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.utils.grouping import join_consecutive

_LICENSING = regex.compile(r"\b(?:licen[cs](?:e|ing act)|temporary event notice|street trading consent)\b", regex.I)
_REPRESENTATIONS = regex.compile(  # the title of other people's letters, which quote the application's details
    r"(?:(?:appendix|annex) \w{1,3}\W+|(?:re|fwd?): |letters? of |(?:public|consultee) ){0,2}"
    r"(?:representations?|objections?|comments?)\b",
    regex.IGNORECASE,
)
_ADVISES = regex.compile(
    r"""^(?:the\ )?(?:(?:it|application)\ is\ recommended|officers\ recommend)\b
      | \bis\ recommended\ for\ (?:approval|refusal)""",
    regex.IX,
)
_NUMBER = regex.compile(r"^\d{1,2}\. ")
_CUE = regex.compile(  # "Recommendation Approve", "RECOMMENDATION A", but not "Recommendation of the Parish Council"
    r"(?:Recommendation|RECOMMENDATION|Recommended(?= (?!Cond)\p{Lu}))\b"
    r"(?i:(?! (?:of|at|from|was)\b|.{0,30}\b(?:parish|town)\b))[\s:–-]*"
)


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
    if title and OTHER_BUSINESS.match(title) and not _is_below_details(title, items, header):
        return []
    if title and _REPRESENTATIONS.match(title) and not recommendations:
        return []
    scheduled = [row for item in items if isinstance(item, Table) for row in _scheduled(item)]
    if scheduled:
        return scheduled
    opening = read_opening(items, title or "", header)
    if not opening.lines:
        return []
    return _described(items, opening, join_advice(_of_officers(recommendations, opening)))


def _of_officers(recommendations: Sequence[str], opening: Opening) -> Sequence[str]:
    """Leave out a consultee's "Recommendation: Refuse", between the opening and the advice on the application."""
    later = list(dropwhile(lambda text: " " not in text, recommendations))
    if any(map(_decides_application, later)) and not _advice_in(opening.lines):
        return later
    return recommendations


def _is_below_details(title: str, items: Sequence[Item], header: Mapping[str, str]) -> bool:
    """Whether a supposed title, such as "Site Visit", is only a heading below an applicant's name."""
    if title in header.values():
        return False
    above = takewhile(lambda line: not title.startswith(line.text), read_opening(items, title, header).lines)
    return any(line.field == "applicant" for line in above)


def _described(items: Sequence[Item], opening: Opening, advice: str) -> list[ApplicationText]:
    """The applications whose details open a report."""
    is_case = _is_case(items, opening, advice)
    numbered = numbered_lines(opening, is_case=is_case)
    references = [reference for draft in numbered for reference in draft.references]
    if not (references or is_case or _LICENSING.search(opening.title)):
        return []
    if references and not is_case:
        is_case = references[0].is_planning or _mentions_permission(opening.head)
    details = read_details(opening, numbered, is_case=is_case)
    if not _is_application(opening, references, details, is_case=is_case):
        return []
    details = _with_advice(details, opening, advice, report_lines(items))
    own = _listed(opening.head, numbered, details) if len(numbered) > 1 else [details]
    if len(own) > 1 and not _puts_forward(own):
        return []
    return [
        application
        for draft, own_details in zip(numbered or [Draft()], own, strict=True)
        for application in _applications(draft, own_details, references)
    ]


def _is_case(items: Sequence[Item], opening: Opening, advice: str) -> bool:
    """Whether a report is on a planning or licensing case, whatever its number looks like.

    Applications for grants have applicants and are approved too, so these count only if the top of the report names
    planning or licensing, or if it has a section such as "Planning History".
    """
    if decides_other_matter(advice):  # a sale has an agent too, and a complaint a case officer
        return False
    if decides_permission(advice) or opening.labelled("agent", "case_officer"):
        return True
    if _labels_site_and_proposal(opening) and _mentions_permission(opening.head):
        return True
    if not (opening.labelled(*PARTY_FIELDS) or _decides_application(advice)):
        return False
    if any(heads_planning_section(block.text) for block in blocks_in(items)):
        return True
    return any(REGULATORY_BODY.search(line.text.lower().replace("applications", "")) for line in opening.head)


def _labels_site_and_proposal(opening: Opening) -> bool:
    return bool(opening.labelled("site") and opening.labelled("proposal"))


def _mentions_permission(head: Sequence[FieldLine]) -> bool:
    """Whether the top of a report mentions a permission or a licence. Advice to sell land may only depend on one."""
    texts = (line.text for line in head if line.field != "recommendation" or "application" in line.text)
    return any(map(mentions_permission, texts))


def _decides_application(advice: str) -> bool:
    return is_about_application(advice) and read_decision(advice, recommending=True) is not None


def _is_application(
    opening: Opening, references: Sequence[ApplicationNumber], details: Details, *, is_case: bool
) -> bool:
    """Whether enough details were found. The less certain it is what the report is, the more are needed."""
    has_address = "site" in details and address_score(details["site"].text) > 1
    if not references:
        if _LICENSING.search(opening.title) and has_address:
            return True
        return is_case and sum((has_address, "proposal" in details, "applicant" in details)) > 1
    if references[0].is_other_case:
        return False
    if is_case:
        return "site" in details or "proposal" in details
    return _labels_site_and_proposal(opening)


def _recommended(advice: str) -> StatedOutcome | None:
    """The outcome that officers recommend; failing that, the first sentence of their advice."""
    unclassified = (StatedOutcome(None, sentence) for sentence in decision_sentences(advice))
    return read_decision(advice, recommending=True) or next(unclassified, None)


def _with_advice(details: Details, opening: Opening, advice: str, body: Iterable[FieldLine]) -> Details:
    """Add the recommendation. If the report's own states no outcome, its opening or another of its lines may."""
    if not read_decision(advice, recommending=True):
        advice = join_advice((_advice_in(opening.lines), advice))
        if not read_decision(advice, recommending=True) and (cued := _cued_advice(body)):
            return {**details, "recommendation": cued}
    if not advice:
        return details
    labelled = (line for line in opening.lines if line.field == "recommendation")
    cited = next(chain(labelled, details.values(), opening.lines))
    return {**details, "recommendation": cited._replace(text=advice)}


def _listed(head: Sequence[FieldLine], numbered: Sequence[Draft], shared: Details) -> list[Details]:
    """The details of applications that each have a line of their own. They share only what is printed once."""
    starts = [head.index(draft.lines[0]) for draft in numbered]
    above = _details_of_part(head[: starts[0]], [])
    below = [
        _details_of_part(_until_repeated(head[start:end], draft, numbered), [draft])
        for draft, (start, end) in zip(numbered, pairwise([*starts, len(head)]), strict=True)
    ]
    is_one_site = len({part["site"].text for part in (above, *below) if "site" in part}) < 2
    found: list[Details] = [{} for _ in numbered]
    for field in shared:
        if field in above and field in below[0] and field not in below[-1]:  # this form prints it above each number
            parts = [above, *below[:-1]]
        elif any(field in part for part in below[:-1]):
            parts = below
        elif is_one_site or numbered[0].references[0].text in shared[field].text:  # advice may name each application
            parts = [shared] * len(below)
        else:
            parts = below
        for details, part in zip(found, parts, strict=True):
            if field in part:
                details[field] = part[field]
    return found


def _puts_forward(listed: Sequence[Details]) -> bool:
    """Whether a list is of applications to decide. An index has no proposals, and a site's history has decisions."""
    if any("recommendation" in details for details in listed):
        return True
    proposals = [details["proposal"].text for details in listed if "proposal" in details]
    return bool(proposals) and not any(text.lower().endswith(("granted", "refused", "withdrawn")) for text in proposals)


def _until_repeated(lines: Sequence[FieldLine], own: Draft, numbered: Sequence[Draft]) -> list[FieldLine]:
    """The lines above any that heads another application again, as its report does below an index."""
    others = {reference.text for draft in numbered if draft is not own for reference in draft.references}
    return list(takewhile(lambda line: others.isdisjoint(found.text for found in heading_references(line)), lines))


def _details_of_part(lines: Sequence[FieldLine], numbered: Sequence[Draft]) -> Details:
    if not lines:
        return {}
    lines = join_consecutive(  # the title block has joined none of these lines, and a figure can start a new block
        lines,
        lambda above, line: line.field is None and ends_mid_phrase(above.text),
        lambda above, line: above._replace(text=f"{above.text} {_with_label(line)}"),
    )
    part = Opening("", {}, lines, lines)
    return _with_advice(read_details(part, numbered, is_case=True), part, "", lines)


def _with_label(line: FieldLine) -> str:
    return line.source.full_text if isinstance(line.source, Block) else line.text


def _applications(numbered: Draft, details: Details, references: list[ApplicationNumber]) -> Iterator[ApplicationText]:
    """The applications that one line numbers. `references` are all those of the report, which its advice may name."""
    values = {field: line.text for field, line in details.items()}
    lines = [*numbered.lines, *details.values()]
    draft = Draft(
        references, lines, site=values.get("site"), proposal=values.get("proposal"), applicant=values.get("applicant")
    )
    advice = values.get("recommendation", "")
    others = {reference.text for reference in references if reference not in numbered.references}
    return (found for found in draft.applications(_recommended(advice), advice) if found.reference not in others)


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


def join_advice(texts: Iterable[str]) -> str:
    """Join recommendations so that each is a sentence."""
    return ". ".join(_NUMBER.sub("", text).rstrip(".") for text in texts if text)


def _advice_in(lines: Sequence[FieldLine]) -> str:
    """The recommendation among some opening details or, failing that, in a sentence of the summary."""
    labelled = [line.text for line in lines if line.field == "recommendation"]
    narrated = (sentence for line in lines for sentence in decision_sentences(line.text) if _ADVISES.search(sentence))
    return join_advice(labelled) or next(narrated, "")


def _cued_advice(lines: Iterable[FieldLine]) -> FieldLine | None:
    """The outcome in or below any line that starts with "Recommendation". If several disagree, there is none."""
    lines = list(lines)
    found: dict[str | None, FieldLine] = {}  # by outcome
    for line, below in zip_longest(lines, lines[1:]):
        if cue := _CUE.match(line.text):
            for advice in filter(None, (line._replace(text=line.text[cue.end() :]), below)):
                if stated := read_decision(advice.text, recommending=True) or read_decision(advice.text):
                    found.setdefault(stated.outcome, advice)
                    break
    return found.popitem()[1] if len(found) == 1 else None
