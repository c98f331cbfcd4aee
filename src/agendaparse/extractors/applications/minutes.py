"""The applications decided, or commented on, under one minute."""

from collections.abc import Callable, Iterator, Sequence
from itertools import groupby
from typing import NamedTuple, Protocol

from agendaparse.document import Block
from agendaparse.extractors.applications.addresses import with_whole_addresses
from agendaparse.extractors.applications.drafts import ApplicationText, Draft
from agendaparse.extractors.applications.entries import ApplicationEntry, split_entries
from agendaparse.extractors.applications.headings import cites_next, cites_permission, leads_line
from agendaparse.extractors.applications.lines import FieldLine, block_lines, schedule_columns, text_of, with_values
from agendaparse.extractors.applications.list_headings import (
    find_list_outcomes,
    with_list_headings_marked,
    with_verdicts_last,
    without_list_headings,
)
from agendaparse.extractors.applications.unnumbered import (
    continues_list,
    is_listed_with_comment,
    is_listed_without_comment,
    is_passing_mention,
    is_property,
    lines_of_other_cases,
)
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.applicants import is_firm
from agendaparse.grammar.applications.comments import read_comment, starts_terms
from agendaparse.grammar.applications.labels import (
    CONSULTEE,
    FUNDING,
    OTHER_BUSINESS,
    REGULATORY_BODY,
    heads_applications,
    mentions_permission,
)
from agendaparse.grammar.applications.outcomes import (
    StatedOutcome,
    accepts_recommendation,
    approves_detail,
    are_opposite,
    decision_sentences,
    follows_officers,
    is_about_application,
    may_state_outcome,
    read_decision,
    read_narrative,
    read_outcome,
    recommended_outcome,
)
from agendaparse.grammar.applications.references import ApplicationNumber, find_references, has_type_code
from agendaparse.grammar.applications.subjects import address_score, is_address
from agendaparse.grammar.applications.works import names_building_works
from agendaparse.grammar.meetings.agenda_words import is_interests_title
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.sentences import first_sentence, sentences
from agendaparse.grammar.tables.payments import has_money, is_about_finance
from agendaparse.grammar.text import contains_any

HEADING_BLOCKS = 6  # at the start of minutes, which name the body that met
PREFIX_CHARS = 20  # of a resolution, enough to find where it starts
MAX_HOUSE_NAME_WORDS = 3  # "The Old Rectory"
CELLS_TO_AMOUNT = 3  # from any other cell in a row of payments, at most
MAX_TAB_EM = 3  # a wider gap in a line separates columns
_ATTENDANCE = regex.compile(rf"\b(?:present|in attendance|{ANY_CLLR})\b", regex.IGNORECASE)
_PLANNING_SUBHEADING = regex.compile(
    r"""planning (?: \ applications? | \ decisions? | \ matters )? \ ?
        (?: [:;–-] (?! \ ? (?:no|none|nothing|nil) \b )  # "Planning: two were received", but not "Planning: none"
          | \.? $ )                                      # "Planning matters."
    """,
    regex.IX,
)
_KEYWORDS = ("plann", "licen", "applica", "cynllunio")
_SERIAL_NUMBER = regex.compile(r"/\d{3}")  # in a reference
_REFERS_TO_ANNEX = regex.compile(r"\bapplications\b.{0,200}\b(?:annex|appendix|schedule)\b", regex.IGNORECASE)


class BodyPowers(NamedTuple):
    """The body that met: whether it is a planning or licensing committee, and whether its council only comments."""

    regulatory: bool
    consultee: bool


class DecisionSpan(Protocol):
    """A resolution: its range of indexes in the body of its minute, and its text."""

    start: int
    end: int

    @property
    def text(self) -> str:
        """The decision without its cue."""


class Topic(NamedTuple):
    """What the title and the words of a minute say about its business."""

    title: str
    list_title: str  # the title that heads its list, which may be the main item's; its text if it has no title
    is_planning_item: bool  # by its title, or by the body that met
    has_subheading: bool  # "Planning:", within other business
    on_topic: bool  # either of these, or its words are about a permission


def powers_of(council: str | None, committee: str | None, preamble: Sequence[Block]) -> BodyPowers:
    """Classify the body that met by its name, or by the lines before the first minute."""
    opening = " ".join(block.text for block in preamble[:HEADING_BLOCKS])
    heading = _ATTENDANCE.split(opening)[0]  # job titles in the attendance list name other bodies
    regulatory = REGULATORY_BODY.search(committee or heading) is not None
    if CONSULTEE.search(f"{council or heading} {committee or ''}"):
        return BodyPowers(regulatory, consultee=True)
    clerk = any(contains_any(block.text.lower(), ("parish clerk", "town clerk", "(clerk)")) for block in preamble)
    return BodyPowers(regulatory, consultee=clerk and council is None)


def label_applications(
    heading: Block | None,
    title: str,
    blocks: Sequence[Block],
    resolutions: Sequence[DecisionSpan],
    powers: BodyPowers,
    carried: Sequence[str] = (),
    parent_title: str = "",
) -> list[ApplicationText]:
    """Find the applications of one minute.

    Args:
        heading: The block of its heading, or None.
        title: Its title.
        blocks: The blocks under the heading.
        resolutions: The resolutions among the blocks.
        powers: The body that met.
        carried: The wording of its carried motions.
        parent_title: The title of the main item that it is, or is a sub-item of.
    """
    topic = read_topic(title, parent_title, blocks, powers)
    if topic is None or _is_other_business(title, blocks, powers):
        return []
    title_lines, lines = item_lines(heading, title, blocks, resolutions)
    if powers.consultee:
        return consulted_applications(title_lines, lines, resolutions, carried, topic, powers)
    entries = split_entries(title_lines, lines, is_consultee=False)
    return _decided_applications(entries, resolutions, carried, topic, powers)


def item_lines(
    heading: Block | None, title: str, blocks: Sequence[Block], resolutions: Sequence[DecisionSpan]
) -> tuple[list[FieldLine], list[FieldLine]]:
    """The lines of an item's title, and those under it."""
    title_lines = with_values(block_lines(heading, title)) if heading and title else []
    return title_lines, with_whole_addresses(with_values(_lines(blocks, resolutions)))


def read_topic(title: str, parent_title: str, blocks: Sequence[Block], powers: BodyPowers) -> Topic | None:
    """Classify a minute before its lines are read. Return None if it cannot hold an application, as most cannot."""
    text = " ".join([title, *(block.table.text if block.table else block.text for block in blocks)])
    list_title = parent_title if heads_applications(parent_title) and continues_list(title) else title
    expects_applications = powers.regulatory or (powers.consultee and heads_applications(list_title))
    may_list_works = powers.consultee and _has_numbered_works(text)
    if not (expects_applications or may_list_works or "/" in title or contains_any(text.lower(), _KEYWORDS)):
        return None
    is_planning_item = expects_applications or REGULATORY_BODY.search(title) is not None
    has_subheading = powers.consultee and _has_planning_subheading(blocks)
    on_topic = is_planning_item or has_subheading or _mentions_application(title, text, powers)
    if not (on_topic or may_list_works or has_type_code(text)):
        return None
    return Topic(title, list_title or text, is_planning_item, has_subheading, on_topic)


def _has_numbered_works(text: str) -> bool:
    """Whether a text is like "31/0412 Rear extension", which a parish may list under any title."""
    return bool(_SERIAL_NUMBER.search(text)) and names_building_works(text)


def _is_other_business(title: str, blocks: Sequence[Block], powers: BodyPowers) -> bool:
    """Whether a minute only refers to applications, as the approval of the last minutes may."""
    return bool(OTHER_BUSINESS.match(title)) and not (powers.consultee and _reprints_applications(title, blocks))


def _mentions_application(title: str, text: str, powers: BodyPowers) -> bool:
    return mentions_permission(text) or (powers.consultee and _numbers_application(title))


def _decided_applications(
    entries: Sequence[ApplicationEntry],
    resolutions: Sequence[DecisionSpan],
    carried: Sequence[str],
    topic: Topic,
    powers: BodyPowers,
) -> list[ApplicationText]:
    """The applications in a minute of a council that grants or refuses them."""
    is_only_entry = len(entries) == 1
    found: list[ApplicationText] = []
    for entry, draft in zip(entries, _drafts(entries), strict=True):
        decisions = _decisions(draft, resolutions, covers_all=is_only_entry)
        if not (powers.regulatory or _may_be_application(draft, [*decisions, *carried])):
            continue
        stated = _decided_outcome(draft, decisions, carried if is_only_entry else ())
        if not draft.references:
            draft.references = _mentioned_reference(draft, stated)
        if entry.unclear or _is_application(draft, stated, powers, on_topic=topic.on_topic):
            applications = draft.applications(stated, " ".join(decisions))
            found += [application._replace(unclear=entry.unclear) for application in applications]
    return _merge_duplicates(found)


def consulted_applications(
    title_lines: Sequence[FieldLine],
    lines: Sequence[FieldLine],
    resolutions: Sequence[DecisionSpan],
    carried: Sequence[str],
    topic: Topic,
    powers: BodyPowers,
    review: Callable[[Draft, bool], bool] | None = None,
) -> list[ApplicationText]:
    """The applications in a minute of a council that comments on them. A list may have a heading: "Refused".

    `review` takes each entry and whether it seems to be an application, and makes the final choice.
    """
    lines = with_list_headings_marked(list(with_verdicts_last(lines)), topic.title)
    listed = list(without_list_headings(lines))
    entries = split_entries(title_lines, listed, is_consultee=True)
    headings = find_list_outcomes([*title_lines, *lines], entries)
    other_cases = lines_of_other_cases(topic.title, listed)
    found: list[ApplicationText] = []
    for index, (entry, draft) in enumerate(zip(entries, _drafts(entries), strict=True)):
        decisions = _decisions(draft, resolutions, covers_all=len(entries) == 1)
        if not (powers.regulatory or _may_be_application(draft, [*decisions, *carried])):
            continue
        if _is_payment(draft, topic):
            continue
        stated = _comment(draft, decisions)
        if stated and is_passing_mention(draft, stated.raw, has_planning_title=_has_planning_title(topic)):
            stated = None
        if not draft.references and (topic.is_planning_item or decisions or all(draft.subject)):
            draft.references = _mentioned_reference(draft, stated)
        if draft.references:
            is_set_apart = bool(entry.unclear) or _is_titled_by_reference(draft, topic.title)
            is_application = is_set_apart or _is_application(draft, stated, powers, on_topic=topic.on_topic)
        else:
            is_application = _is_unnumbered_application(entry, draft, stated, topic, other_cases)
        if review is not None:
            is_application = review(draft, is_application)
        if is_application:
            found += [
                _with_list_outcome(application._replace(unclear=entry.unclear), headings.get(index))
                for application in _with_comment(draft, stated, decisions)
            ]
    return [
        _with_list_outcome(application, headings.get(application.reference or ""))
        for application in _merge_duplicates(found)
    ]


def annexed_schedules(blocks: Sequence[Block]) -> list[Block]:
    """Return the blocks that are tables of applications with a column of decisions."""
    return [block for block in blocks if block.table and "decision" in schedule_columns(block.table).values()]


def refers_to_annex(decision: str) -> bool:
    """Return whether a decision is like "that the applications be dealt with as set out in the Annex"."""
    return _REFERS_TO_ANNEX.search(decision) is not None


def _is_unnumbered_application(
    entry: ApplicationEntry, draft: Draft, stated: StatedOutcome | None, topic: Topic, other_cases: set[int]
) -> bool:
    """Whether a consultee's entry without a reference is an application: "4 Mill Lane - porch. No objection"."""
    if not topic.on_topic or _is_on_interests(topic):
        return False
    is_on_planning = topic.is_planning_item or (topic.has_subheading and not stated)
    if FUNDING.search(topic.title):
        is_on_planning = False
    if stated:
        return is_listed_with_comment(draft, stated, is_planning_item=is_on_planning)
    if any(id(part.line) in other_cases for part in entry.parts if part.details):
        return False
    return is_listed_without_comment(draft, topic.list_title, is_planning_item=is_on_planning)


def _has_planning_title(topic: Topic) -> bool:
    """Whether a minute is on applications by its own title, unlike "Public Comment" at a planning committee."""
    return topic.is_planning_item and bool(heads_applications(topic.list_title) or REGULATORY_BODY.search(topic.title))


def _is_on_interests(topic: Topic) -> bool:
    """Whether a minute is the one on members' interests. Its title may have run into its first sentence."""
    return not topic.is_planning_item and is_interests_title(first_sentence(topic.list_title))


def _with_comment(draft: Draft, stated: StatedOutcome | None, decisions: Sequence[str]) -> list[ApplicationText]:
    """The applications of a consultee's entry. A comment alone gives them no outcome, whatever its clauses say."""
    applications = draft.applications(stated, " ".join(decisions))
    if stated and stated.outcome:
        return applications
    return [application._replace(outcome=None, conflicts=False) for application in applications]


def _has_planning_subheading(blocks: Sequence[Block]) -> bool:
    """Whether a block such as "Planning:" heads part of a minute. Beside an amount, it is the purpose of a payment."""
    for index, block in enumerate(blocks):
        if heading := _PLANNING_SUBHEADING.match(block.text):
            row = blocks[max(index - CELLS_TO_AMOUNT, 0) : index + CELLS_TO_AMOUNT + 1]
            is_purpose = heading.end() < len(block.text) and any(_is_amount(cell.text) for cell in row)
            if not is_purpose or "applications" in block.text.lower() or find_references(block.text):
                return True
    return False


def _is_amount(text: str) -> bool:
    return " " not in text.removeprefix("£ ") and has_money(text)


def _with_list_outcome(application: ApplicationText, heading: FieldLine | None) -> ApplicationText:
    """Give an application with no comment of its own the outcome in the heading of its list."""
    if heading is None or application.outcome_raw:
        return application
    return application._replace(outcome_raw=heading.text.rstrip(":."), sources=[*application.sources, heading.source])


def _numbers_application(title: str) -> bool:
    """Whether a title is like "Application 310412, Land at Fernlea"."""
    return title.lower().startswith("application") and any(reference.start == 0 for reference in find_references(title))


def _is_titled_by_reference(draft: Draft, title: str) -> bool:
    """Whether a minute's whole title is the number of a planning application."""
    return any(number.text == title and number.is_planning for number in draft.references)


def _reprints_applications(title: str, blocks: Sequence[Block]) -> bool:
    """Whether an item such as "Minutes of the Planning Committee" sets out the applications, with their proposals."""
    lines = (line for block in blocks for line in block_lines(block))
    return "minutes" in title.lower() and any(line.field == "proposal" for line in lines)


def _lines(blocks: Sequence[Block], resolutions: Sequence[DecisionSpan]) -> Iterator[FieldLine]:
    inside = {
        index: number
        for number, resolution in enumerate(resolutions)
        for index in range(resolution.start, max(resolution.end, resolution.start + 1))
    }
    end = 0  # of the blocks that have been read
    for index, block in enumerate(blocks):
        if index < end:
            continue
        end = index + 1
        while end < len(blocks) and _is_tabbed_heading(block, blocks[end - 1], blocks[end]):
            end += 1
        text = " ".join(part.full_text for part in blocks[index:end]) if end > index + 1 else None
        following = {other.text for other in blocks[end : end + len(block.side_blocks)]}
        beside = (part for part in block.side_blocks if part.text not in following)
        lines = [*block_lines(block, text), *(line for part in beside for line in block_lines(part))]
        yield from (line._replace(decision=inside.get(index)) for line in lines)


def _is_tabbed_heading(first: Block, block: Block, beside: Block) -> bool:
    """Whether layout split two bold blocks at a short tab, in a line whose `first` block starts with a reference."""
    left, right = block.first_line_box, beside.first_line_box
    if left is None or right is None or not (block.bold and beside.bold and len(block.lines) == len(beside.lines) == 1):
        return False
    is_near = block.is_left_of(beside) and right.x0 - left.x1 <= MAX_TAB_EM * block.size
    return is_near and bool(find_references(first.full_text.partition(" ")[0]))


def _drafts(entries: Sequence[ApplicationEntry]) -> list[Draft]:
    """Read the fields of each entry. If a later one lacks its works, they may be printed above its reference."""
    drafts = []
    may_join_sentences = True
    for entry in reversed(entries):
        draft = Draft(may_join_sentences=may_join_sentences)
        for part in entry.parts:
            draft.add(part.line, part.references, is_title=part.is_title)
        if draft.references and draft.proposal is None and "proposal" not in draft.labelled:
            may_join_sentences = False
        drafts.append(draft)
    return drafts[::-1]


def _decisions(draft: Draft, resolutions: Sequence[DecisionSpan], *, covers_all: bool) -> list[str]:
    """The text of each decision on an application. With several applications, one resolution may cover them all."""
    decisions = []
    for number, group in groupby(draft.remarks, key=lambda line: line.decision):
        lines = list(group)
        if number is None:
            decisions += [line.text for line in lines if line.field == "decision"]
        else:
            decisions.append(resolutions[number].text if covers_all else _without_cue(lines, resolutions[number]))
    return decisions


def _without_cue(lines: Sequence[FieldLine], resolution: DecisionSpan) -> str:
    """The part of a resolution that some lines hold, from where the resolution's own text starts."""
    text = text_of(lines)
    opening = resolution.text[:PREFIX_CHARS].partition(";")[0]  # a semicolon after a row is not printed
    return text[max(text.find(opening), 0) :]


def _decided_outcome(draft: Draft, decisions: Sequence[str], carried: Sequence[str]) -> StatedOutcome | None:
    """The last decision with an outcome; else an accepted recommendation, a carried motion or the narrative."""
    cued = [
        line.text for line in draft.remarks if line.decision is not None and line.text.lower().startswith("approved")
    ]
    outcomes = [stated for text in (*cued, *decisions) if (stated := read_decision(text)) is not None]
    moved = [stated for stated in map(read_decision, carried) if stated is not None and stated.outcome]
    if outcomes:
        return _last_outcome(outcomes, moved)
    return _implied_outcome(draft, decisions, carried, moved)


def _last_outcome(outcomes: Sequence[StatedOutcome], moved: Sequence[StatedOutcome]) -> StatedOutcome:
    """The last outcome that the decisions state. It is a conflict if every carried motion says the opposite.

    After a refusal, approving something other than the application, such as the notice's wording, grants nothing.
    """
    if outcomes[0].outcome == "refused":
        outcomes = [stated for stated in outcomes if stated.outcome != "granted" or not approves_detail(stated.raw)]
    last = next((stated for stated in reversed(outcomes) if stated.outcome or stated.conflicts), outcomes[-1])
    if moved and all(are_opposite(motion.outcome, last.outcome) for motion in moved):
        return StatedOutcome(None, last.raw, conflicts=True)
    return last


def _implied_outcome(
    draft: Draft, decisions: Sequence[str], carried: Sequence[str], moved: Sequence[StatedOutcome]
) -> StatedOutcome | None:
    """The outcome where no decision states one: "RESOLVED that the officer's recommendation be accepted"."""
    narrative = text_of([line for line in draft.remarks if line.decision is None and line.field is None])
    accepted = next(filter(follows_officers, decisions), None)
    if accepted is None and (found := moved[-1] if moved else read_narrative(narrative)):
        return found
    accepted = accepted or next(filter(follows_officers, carried), None) or accepts_recommendation(narrative)
    if accepted:
        advised = (read_outcome(line.text) for line in draft.remarks if line.field == "recommendation")
        outcome = next(filter(None, advised), None) or recommended_outcome(narrative)
        return StatedOutcome(outcome, _first_sentence(accepted))
    return StatedOutcome(None, _first_sentence(decisions[-1])) if decisions else None


def _comment(draft: Draft, decisions: Sequence[str]) -> StatedOutcome | None:
    """A consultee's comment. Some boroughs call an area committee a community council; that grants permission."""
    for text in decisions:
        stated = read_decision(text)
        if stated is not None and stated.raw.lower().startswith("planning permission be "):
            return stated
    above = text_of(draft.remarks[: draft.remarks_above])
    is_for_whole_list = above.endswith(":") and read_comment(above) is not None  # "No objections were raised to:"
    starts = (draft.remarks_above, 0) if above and not is_for_whole_list else (0,)  # its own remarks come first
    if above.lower().rstrip(":").endswith("for approval"):  # which is still to be given
        starts = (draft.remarks_above,)
    remarks = [text_of(_own_remarks(draft.remarks[start:], draft.references)) for start in starts]
    comment = next(filter(None, map(read_comment, (*decisions, *remarks))), None)
    comment = comment or (_first_sentence(decisions[0]) if decisions else None)
    return StatedOutcome(None, comment) if comment else None


def _own_remarks(remarks: Sequence[FieldLine], references: Sequence[ApplicationNumber]) -> list[FieldLine]:
    """The remarks up to any subheading on another application, without an unlabelled firm or quoted conditions."""
    own = {reference.text for reference in references}
    kept = []
    for line in remarks:
        cited = (
            {reference.text for reference in find_references(line.text) if reference.certain}
            if line.emphasised
            else set()
        )
        if own and cited and cited.isdisjoint(own) and not read_comment(line.text):
            break
        if not (is_firm(line.text) or starts_terms(line.text)):
            kept.append(line)
    return kept


def _first_sentence(text: str) -> str:
    return next(decision_sentences(text), text)


def _mentioned_reference(draft: Draft, stated: StatedOutcome | None) -> list[ApplicationNumber]:
    """For an application headed without its number, the only one in its decision or, failing that, its narrative."""
    if stated is None:
        return []
    printed = [(line, reference) for line in draft.lines for reference in find_references(line.text)]
    cited = {reference.text for line, reference in printed if _is_cited(reference, line, draft)}
    mentioned = [
        reference
        for line in draft.remarks
        for reference in find_references(line.text)
        if reference.certain and reference.text not in cited
    ]
    candidates = [reference for reference in mentioned if reference.text in stated.raw] or [
        reference for reference in mentioned if draft.subject.site or (stated.outcome and reference.is_planning)
    ]
    return candidates[:1] if len({reference.text for reference in candidates}) == 1 else []


def _is_cited(reference: ApplicationNumber, line: FieldLine, draft: Draft) -> bool:
    """Whether a number is an earlier case's. A sentence may report "on" its own case, but a heading would not."""
    before = line.text[: reference.start]
    is_in_proposal = reference.text in (draft.labelled.get("proposal") or draft.proposal or "")
    return cites_permission(before) or (is_in_proposal and cites_next(before))


def _may_be_application(draft: Draft, decisions: Sequence[str]) -> bool:
    """A cheap test before the narrative is analysed. Other business often mentions planning in passing."""
    if draft.references or draft.subject.site or any(find_references(line.text) for line in draft.remarks):
        return True
    on_topic = (text for _, text in sentences(text_of(draft.remarks)) if mentions_permission(text))
    return any(map(may_state_outcome, on_topic)) or any(map(mentions_permission, decisions))


def _is_application(draft: Draft, stated: StatedOutcome | None, powers: BodyPowers, *, on_topic: bool) -> bool:
    """Whether a draft is an application. One without a reference needs a decision about an application or a site."""
    if draft.references:
        reference = draft.references[0]
        site, proposal = draft.subject
        lists_works = powers.consultee and is_property(site or "") and names_building_works(proposal or "")
        is_relevant = (on_topic or reference.is_planning or lists_works) and not reference.is_other_case
        return is_relevant and _is_described(draft, stated, powers)
    return on_topic and stated is not None and _decides_application(draft, stated, powers)


def _is_described(draft: Draft, stated: StatedOutcome | None, powers: BodyPowers) -> bool:
    """Whether there are enough details beside a reference. The less certain it is, the more are needed."""
    reference = draft.references[0]
    site, proposal = draft.subject
    may_number_decision = not (powers.regulatory or powers.consultee or reference.is_planning)  # as a cabinet's do
    if may_number_decision and (stated is None or not is_about_application(stated.raw)):
        return False
    if not (proposal or stated or powers.regulatory or address_score(site or "") or _is_set_out_as_entry(draft)):
        return False  # a mention: any capitalised words near it could be the name of a site
    return bool(site or proposal or stated) if reference.certain else bool(site and (proposal or stated))


def _is_payment(draft: Draft, topic: Topic) -> bool:
    """Whether a number is a cheque's or an invoice's, in a row of payments that has a paragraph for each cell."""
    if not draft.references or draft.references[0].is_planning or topic.is_planning_item:
        return False
    number, *cells = draft.lines[draft.lines_above : draft.lines_above + CELLS_TO_AMOUNT + 1]
    if number.text != draft.references[0].text:
        return False
    is_cheque = number.text.isdecimal() and is_about_finance(topic.title)  # "117.00" may have been read as a label
    return is_cheque or any(_is_amount(cell.text) for cell in cells)


def _is_set_out_as_entry(draft: Draft) -> bool:
    """Whether the number leads its line, or follows only the name of a house: "Fernlea, Overton (31/0412/F)"."""
    reference = draft.references[0]
    line = draft.lines[draft.lines_above]
    name = line.text[: reference.start].partition(",")[0].rstrip(" (-–:")
    return leads_line(reference, line) or len(name.split()) <= MAX_HOUSE_NAME_WORDS


def _decides_application(draft: Draft, stated: StatedOutcome, powers: BodyPowers) -> bool:
    """Whether a decision without any reference is about an application."""
    site, proposal = draft.subject
    address = address_score(site) if site else 0
    names_application = is_about_application(stated.raw) and (powers.regulatory or mentions_permission(stated.raw))
    is_about_one = names_application or (powers.regulatory and site is not None and proposal is not None)
    if stated.outcome is None and not stated.conflicts:
        return is_about_one and address > 0
    return is_about_one or (powers.regulatory and address > 1)


def _merge_duplicates(applications: Sequence[ApplicationText]) -> list[ApplicationText]:
    """Merge an application that is listed first and decided later in the same minute."""
    merged: dict[object, ApplicationText] = {}
    for number, application in enumerate(applications):
        key = application.reference or number
        if (first := merged.get(key)) is not None:
            decided = application if application.outcome_raw else first
            described = application if first.is_narrated and not application.is_narrated else first
            application = decided._replace(
                site=max(first.site or application.site, application.site, key=lambda site: is_address(site or "")),
                proposal=described.proposal or application.proposal,
                is_narrated=described.is_narrated,
                applicant=first.applicant or application.applicant,
                sources=[*first.sources, *application.sources],
            )
        merged[key] = application
    return list(merged.values())
