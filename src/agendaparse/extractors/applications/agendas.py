"""The applications that one item of an agenda lists.

An agenda decides nothing, so its item is read like the minute of a council that is only consulted. No decision shows
that an entry is an application, so the body and the headings must.
"""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.applications.drafts import ApplicationText, Draft
from agendaparse.extractors.applications.headings import cites_next, heading_references, leads_line, without_references
from agendaparse.extractors.applications.lines import FieldLine
from agendaparse.extractors.applications.minutes import (
    BodyPowers,
    consulted_applications,
    item_lines,
    powers_of,
    read_topic,
)
from agendaparse.extractors.applications.order import SUBJECT, classify
from agendaparse.extractors.applications.unnumbered import is_property
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.labels import (
    FUNDING,
    OTHER_BUSINESS,
    OTHER_CASE,
    REGULATORY_BODY,
    heads_applications,
    mentions_permission,
    names_tree_order,
)
from agendaparse.grammar.applications.references import ApplicationNumber, find_references
from agendaparse.grammar.applications.subjects import (
    address_score,
    clean,
    is_address,
    names_street,
    starts_proposal,
)
from agendaparse.grammar.applications.works import names_building_works
from agendaparse.grammar.sentences import without_brackets
from agendaparse.grammar.tables.payments import is_about_finance
from agendaparse.grammar.text import POSTCODE

_POLICY_BODY = regex.compile(r"\b(?:cabinet|executive|scrutiny|policy|portfolio|advisory)\b", regex.IGNORECASE)
_POLICY = regex.compile(
    r"""\b(?: polic(?:y|ies) | strategy | guidance | appraisal | masterplan | SPD
            | planning\ document | (?:development|planning)\ brief | article\ 4 )\b""",
    regex.IX,
)
_OTHER_LIST = regex.compile(  # "To note planning appeals:", but not "Appeals: none" or "Appeal dismissed"
    r"""(?:to\ note\ (?:any\ |the\ following\ )?)? (?:planning\ )?
        (?: appeals | appeal\ decisions | enforcement(?:\ (?:cases|matters|notices))? | tree\ preservation\ orders ) :?
    """,
    regex.IX,
)
_OWN_SERVICE = regex.compile(  # what people apply to the council itself for
    r"\b(?:allotment|burial|cemetery|memorial)s? (?:plot )?applications?\b", regex.IGNORECASE
)
_OTHER_USE_OF_SITE = regex.compile(  # before an address, with no dash or colon between them
    r"\b(?:meeting|visit|inspection|training|petition|order|lease|disposal|sale)s?(?:,| (?:at|to|of|for)\b)", regex.I
)
_OPEN_QUESTION = regex.compile(r"to (?:consider|decide|discuss|\w+ whether)\b", regex.IGNORECASE)
_FURTHER_BUSINESS = regex.compile(r"to (?:consider|discuss|note|receive) any\b[^\d:]*", regex.IGNORECASE)
_NEXT_DETAILS = regex.compile(r"[ :,–—-]{1,4}[\p{Lu}\d][^/]{0,200}")  # after a reference: " - 9 Ash Road - Garage"


class _Setting(NamedTuple):
    """The body that is to meet, and what the headings of an item say about its entries."""

    powers: BodyPowers
    is_on_planning: bool  # "Planning and Highways"
    has_only_applications: bool  # "Planning applications"

    @property
    def expects_applications(self) -> bool:
        """Whether the body or the headings have to do with applications."""
        return self.powers.consultee or self.powers.regulatory or self.is_on_planning

    @property
    def decides_applications(self) -> bool:
        """Whether the body grants and refuses them, unlike a parish's planning committee."""
        return self.powers.regulatory and not self.powers.consultee


def label_listed_applications(
    heading: Block | None,
    title: str,
    blocks: Sequence[Block],
    parent_title: str,
    council: str | None,
    committee: str | None,
) -> list[ApplicationText]:
    """Find the applications of one agenda item. None has an outcome, or a doubt to report.

    Args:
        heading: The block of its heading; None if that is a cell of a table in `blocks`.
        title: Its title.
        blocks: The blocks under the heading.
        parent_title: The title of the main item that it is a sub-item of; empty for a main item.
        council: The council, if the agenda names it.
        committee: The body that is to meet, if the agenda names it.
    """
    text = " ".join([title, *(block.text for block in blocks)])
    if _heads_other_business(title, text) or (
        _heads_other_business(parent_title, text) and not heads_applications(title)
    ):
        return []
    setting = _setting((title, parent_title), council, committee)
    is_titled_entry = setting.is_on_planning and bool(find_references(title))  # as on a planning committee's agenda
    as_consultee = BodyPowers(setting.powers.regulatory or is_titled_entry, consultee=True)
    topic = read_topic(title, parent_title, blocks, as_consultee)
    if topic is None:
        return []
    title_lines, lines = map(_entry_lines, item_lines(heading, title, blocks, ()))
    if _starts_list(title_lines, lines, setting):
        lines = [*title_lines, *lines]
        title_lines = []
    elif _is_general_title(title, lines):
        title_lines = []
    details = [line for line in lines if not _FURTHER_BUSINESS.fullmatch(line.text)]
    is_listed = partial(_is_listed, setting, title)
    found = consulted_applications(title_lines, details, (), (), topic, as_consultee, is_listed)
    subheadings = _subheadings(lines)
    return [
        application._replace(outcome=None, outcome_raw=_earlier_outcome(application), conflicts=False, unclear=())
        for application in found
        if not _is_other_case(application, subheadings.get(application.reference, ""))
    ]


def _earlier_outcome(application: ApplicationText) -> str | None:
    """The printed decision or comment, unless it is only a question: "To consider whether to support or object"."""
    printed = application.outcome_raw
    return None if printed and _OPEN_QUESTION.match(printed) else printed


def _subheadings(lines: Sequence[FieldLine]) -> dict[str | None, str]:
    """For each reference, the line such as "Appeals:" or "New applications" that it is first listed under."""
    found: dict[str | None, str] = {}
    subheading = ""
    for line in lines:
        references = heading_references(line)
        for reference in references:
            found.setdefault(reference.text, subheading)
        if not references and line.field is None and not _describes_case(line.text):
            subheading = line.text
    return found


def _is_other_case(application: ApplicationText, subheading: str) -> bool:
    """Whether an entry is in a list of appeals, enforcement cases or orders. Works to a protected tree are not."""
    if not _OTHER_LIST.fullmatch(subheading):
        return False
    return not names_tree_order(subheading) or application.proposal is None


def _heads_other_business(title: str, item_text: str) -> bool:
    """Whether a heading is like "Grant applications", "Appeals" or "Tree Preservation Orders"."""
    if references := [reference for reference in find_references(title) if reference.certain]:
        title = title[: references[0].start]
        if _describes_case(title) or names_tree_order(title):
            return False  # it is judged as an entry, since a site may be called "Grants Farm"
    if OTHER_BUSINESS.match(title):
        is_mixed = title.lower().startswith("planning") and "applications" in title.lower()  # with appeals, say
        return not (is_mixed or heads_applications(title))
    if REGULATORY_BODY.search(title.lower().replace("applications", "")) or mentions_permission(title):
        return False  # "Finance and Planning", "Grant of a premises licence"
    if _OWN_SERVICE.search(title) and not any(reference.is_planning for reference in find_references(item_text)):
        return True
    return bool(FUNDING.search(title)) or is_about_finance(title) or names_tree_order(title)


def _setting(titles: Sequence[str], council: str | None, committee: str | None) -> _Setting:
    """Classify the body and the headings. A "Planning Policy Committee" decides no applications."""
    powers = powers_of(council, committee, ())
    if not powers.consultee and _POLICY_BODY.search(committee or ""):
        is_on_permission = any(map(mentions_permission, titles))
        return _Setting(powers._replace(regulatory=False), is_on_permission, has_only_applications=False)
    has_only_applications = any(map(heads_applications, titles))
    is_on_planning = any(REGULATORY_BODY.search(title) or mentions_permission(title) for title in titles)
    return _Setting(powers, is_on_planning or has_only_applications, has_only_applications)


def _entry_lines(lines: Sequence[FieldLine]) -> list[FieldLine]:
    return [entry for line in lines for entry in _split_run_on(_without_lead_in(line))]


def _clear_references(line: FieldLine) -> list[ApplicationNumber]:
    """The numbers in an unlabelled line that are references by their shape, or by the dash after them."""
    found = find_references(line.text) if line.field is None else []
    return [number for number in found if number.certain or line.text.startswith((" - ", " – "), number.end)]


def _without_lead_in(line: FieldLine) -> FieldLine:
    """Start a line such as "To comment on application 31/0412/FUL" at its reference, which is no mere mention."""
    references = _clear_references(line)
    if not references:
        return line
    before = line.text[: references[0].start]
    is_instruction = before.lower().startswith(("to ", "update on ")) and not _names_other_case(before)
    is_heading = heads_applications(before) and not cites_next(before)
    if not (is_instruction or is_heading) or _describes_case(before) or before.endswith("("):
        return line
    return line._replace(text=line.text[references[0].start :])


def _split_run_on(line: FieldLine) -> Iterator[FieldLine]:
    """Split typed entries that became one paragraph, because no comment or full stop ends them."""
    references = _clear_references(line)
    start = 0
    if references and leads_line(references[0], line):
        for above, reference in pairwise(references):
            between = line.text[above.end : reference.start]
            is_cited = cites_next(between) or between.count("(") > between.count(")")
            following = _NEXT_DETAILS.match(line.text, reference.end)
            if following and not is_cited and _describes_case(between) and _describes_case(following[0]):
                yield line._replace(text=line.text[start : reference.start].rstrip(" ;,"))
                start = reference.start
    yield line._replace(text=line.text[start:])


def _starts_list(title_lines: Sequence[FieldLine], lines: Sequence[FieldLine], setting: _Setting) -> bool:
    """Whether a title has run into the first entry of a list. Under a district's title, numbers are its history."""
    entries = sum(bool(heading_references(line)) for line in title_lines)
    if entries and not setting.decides_applications:
        entries += sum(bool(heading_references(line)) for line in lines)
    return entries > 1


def _is_general_title(title: str, lines: Sequence[FieldLine]) -> bool:
    """Whether a title such as "Tree works" is above an entry that has its own site and works."""
    if not lines or find_references(title) or address_score(title) > 1:
        return False
    references = heading_references(lines[0])
    if is_address(title) and not address_score(without_references(lines[0].text, references)):
        return False  # "Ivy Cottage, Overton", above "Windows at First Floor"
    return bool(references) and classify(lines[0], references).details >= SUBJECT


def _is_listed(setting: _Setting, title: str, draft: Draft, is_minuted_application: bool) -> bool:
    """Whether an entry is an application, given whether it would be one in a consultee's minutes."""
    if not draft.lines or _is_other_business(draft):
        return False
    if not draft.references:
        if is_minuted_application:
            return setting.expects_applications
        return setting.decides_applications and _is_titled_by_address(draft, title)
    if not (_starts_with_reference(draft) or any(draft.subject)):
        return False  # it is only mentioned: "To note the appeal against the refusal of 29/0412/FUL"
    if draft.references[0].is_planning:
        return _is_listed_with_code(setting, draft, is_minuted_application)
    return _is_listed_with_plain_number(setting, draft, is_minuted_application)


def _is_other_business(draft: Draft) -> bool:
    """Whether an entry is an appeal, an order, a policy or the like. The clearer its reference, the more this takes."""
    text = _first_line(draft).text
    proposal = draft.subject.proposal or ""
    if names_tree_order(f"{text} {proposal}"):
        return True
    if not draft.references:
        return _names_other_case(text) and not heads_applications(text)
    reference = draft.references[0]
    if reference.is_other_case:
        return True
    if reference.is_planning:
        return False
    if OTHER_CASE.search(text, 0, reference.start):
        return True  # "To accept quote 31/0412 for a new roof"
    return _names_other_case(text) and not names_building_works(proposal)


def _is_titled_by_address(draft: Draft, title: str) -> bool:
    """Whether the title of an item is the full address of its site, and the item names no other business there."""
    site = draft.subject.site
    if site is None or site not in title or _OTHER_USE_OF_SITE.search(site):
        return False
    rest = clean(without_brackets(title.replace(site, "")))  # "Licensing Act 2003", "Site visit"
    if rest and not (mentions_permission(rest) or heads_applications(rest) or rest.endswith(" Ward")):
        return False
    if any(_names_other_case(line.text) for line in draft.lines):
        return False
    return _is_address_of_premises(site)


def _is_address_of_premises(site: str) -> bool:
    """Whether a site has a postcode, or a house and where it is. "Mill Lane, Overton" is a whole street."""
    if POSTCODE.search(site):
        return True
    house, _, place = site.partition(", ")
    has_street_and_town = names_street(place) and ", " in place
    return bool(place) and is_address(site) and (is_property(house) or has_street_and_town)


def _is_listed_with_code(setting: _Setting, draft: Draft, is_minuted_application: bool) -> bool:
    """Judge an entry whose reference has a code such as FUL. Its site and its works may be in unknown words."""
    if setting.expects_applications:
        return is_minuted_application or _starts_with_reference(draft)
    return is_minuted_application and _starts_with_reference(draft)


def _is_listed_with_plain_number(setting: _Setting, draft: Draft, is_minuted_application: bool) -> bool:
    """Judge an entry whose number has no such code, and so may be that of a decision or a report."""
    if setting.has_only_applications:
        return is_minuted_application or _starts_with_reference(draft) or _is_number_and_property(draft)
    return is_minuted_application and setting.expects_applications and _has_site_or_works(draft)


def _first_line(draft: Draft) -> FieldLine:
    return draft.lines[draft.lines_above]


def _starts_with_reference(draft: Draft) -> bool:
    """Whether an entry starts with a number that is a reference by its shape."""
    reference = draft.references[0]
    return reference.certain and leads_line(reference, _first_line(draft))


def _is_number_and_property(draft: Draft) -> bool:
    """Whether an entry is like "310412 - Hill Farm, Overton"."""
    return leads_line(draft.references[0], _first_line(draft)) and is_property(draft.subject.site or "")


def _has_site_or_works(draft: Draft) -> bool:
    site, proposal = draft.subject
    if site is not None:
        return proposal is not None or address_score(site) > 0 or "," in site
    return proposal is not None and (names_building_works(proposal) or starts_proposal(proposal))


def _describes_case(text: str) -> bool:
    return address_score(text) > 0 or names_building_works(text)


def _names_other_case(text: str) -> bool:
    return bool(OTHER_CASE.search(text) or _POLICY.search(text)) or names_tree_order(text)
