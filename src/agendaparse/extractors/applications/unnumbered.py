"""Whether an entry without a reference, in the minutes of a consultee, is an application or other business."""

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.applications.drafts import Draft
from agendaparse.extractors.applications.headings import NARRATIVE, split_remark
from agendaparse.extractors.applications.lines import FieldLine
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.comments import concludes_on_application, read_comment
from agendaparse.grammar.applications.labels import OTHER_CASE, heads_applications
from agendaparse.grammar.applications.outcomes import StatedOutcome, is_about_application
from agendaparse.grammar.applications.subjects import (
    address_score,
    describes_building_works,
    ends_with_works,
    is_address,
    is_full_address,
    split_subject,
    starts_proposal,
    starts_site,
)
from agendaparse.grammar.applications.works import is_public_works, names_building_works
from agendaparse.grammar.tables.payments import has_money
from agendaparse.grammar.text import folded_words

MAX_UNUSUAL_WORDS = 4  # of works that start with none of the usual words; a longer phrase may only mention some
MAX_SUBHEADING_WORDS = 4
MIN_NOUN_CHARS = 4  # a shorter word that two phrases share may be "the" or "for"
NEARBY_REMARKS = 3  # at the start of a minute on other business, or above a comment
_APPLICATION_FOR = regex.compile(r"\bapplication(?::|,? (?:\S+ ){0,4}for\b)", regex.IGNORECASE)
_WAS_APPROVED = regex.compile(r"(?:The|An?) (?P<matter>[^,;:]{1,80}?) (?:was|were|ha[sd] been) approved$")
_SUPPORTS = regex.compile(r"\b(?:support(?:ed)?|no objections? to) (?:the|an?) (?P<matter>.+)")
_NAMES_CASE = regex.compile(r"\b(?:applica|propos|scheme|plans|develop|permission|consent|works)", regex.IGNORECASE)
_PRIVATE_PROPERTY = regex.compile(r"\b(?:Farm|Cottages?|House|Lodge|Barn)\b")
_HOUSE_NAME = regex.compile(r"The .+|[^ ]+(?:, .+)?")  # two plain words may be the applicant
_LIST_WORD = regex.compile(
    r"""\b(?: applica | plans\b | decisions?\b | decided | determin | approv | granted | permi | refus | withdr
            | received | pending | awaiting | outstanding | consider | comment | new\b | current | trees?\b )""",
    regex.IX,
)


def continues_list(title: str) -> bool:
    """Whether a sub-item of a minute on applications lists them or is one, unlike "Highways" or "Local Plan"."""
    if OTHER_CASE.search(title):
        return False
    site, proposal = split_subject(title)
    return not title or _LIST_WORD.search(title) is not None or proposal is not None or is_property(site or "")


def lines_of_other_cases(title: str, lines: Sequence[FieldLine]) -> set[int]:
    """The `id` of each line under a title or a subheading such as "Enforcement", up to one on applications."""
    found = set()
    is_other = OTHER_CASE.search(title) is not None and not heads_applications(title)
    for line in lines:
        if _is_subheading(line.text):
            is_other = OTHER_CASE.search(line.text) is not None
        if is_other:
            found.add(id(line))
    return found


def _is_subheading(text: str) -> bool:
    """Whether a line names a kind of case, and is no short entry such as "Fernlea - new porch"."""
    if len(text.split()) > MAX_SUBHEADING_WORDS or all(split_subject(text)):
        return False
    return bool(OTHER_CASE.search(text) or _LIST_WORD.search(text))


def is_property(site: str) -> bool:
    """Whether a site is one house, farm or plot, and not a whole street or the village hall."""
    is_whole_address = is_address(site) and is_full_address(site)
    return is_whole_address or starts_site(site) or _PRIVATE_PROPERTY.search(site) is not None


def is_listed_without_comment(draft: Draft, heading: str, *, is_planning_item: bool) -> bool:
    """Whether an entry gives only works at a site. The broader its heading, the clearer these must be."""
    site, proposal = draft.subject
    if site is None or proposal is None:
        return False
    is_only_applications = heads_applications(heading)
    has_bullet = any(isinstance(line.source, Block) and line.source.label for line in draft.lines[-1:])
    if is_only_applications and has_bullet and is_address(site) and starts_proposal(proposal):
        return not OTHER_CASE.search(draft.lines[-1].text.replace(proposal, ""))  # "... - appeal lodged"
    if not is_planning_item or _is_other_business(draft, site):
        return False
    if "site" in draft.labelled and "proposal" in draft.labelled:
        return True
    if is_public_works(proposal):
        return False
    if not is_only_applications:
        return describes_building_works(proposal) and is_property(site)
    if describes_building_works(proposal):
        return address_score(site) > 0 or _HOUSE_NAME.fullmatch(site) is not None
    if starts_proposal(proposal):
        return is_property(site) or (address_score(site) > 0 and "applica" in heading.lower())
    if names_building_works(proposal):
        return False  # it only mentions them: "Letter about extension"
    return is_property(site) and ends_with_works(proposal) and len(proposal.split()) <= MAX_UNUSUAL_WORDS


def _is_other_business(draft: Draft, site: str) -> bool:
    """Whether an entry is another kind of case, or its details were cut from a sentence."""
    is_narrated = draft.proposal is None and "proposal" not in draft.labelled
    if is_narrated or names_building_works(site) or any(verb.islower() for verb in NARRATIVE.findall(site)):
        return True
    details = (line.text for line in draft.lines if line not in draft.remarks and not heads_applications(line.text))
    return any(OTHER_CASE.search(text) or has_money(text) for text in details)


def is_listed_with_comment(draft: Draft, comment: StatedOutcome, *, is_planning_item: bool) -> bool:
    """Whether a consultee lists works at a site. Other business needs a verdict or the word "application"."""
    site, proposal = draft.subject
    if site is None:
        return False
    is_verdict = not split_remark(comment.raw)[0]
    if proposal is None:
        return is_planning_item and is_verdict and is_address(site)
    is_called_application = draft.site is None and draft.proposal is None
    names_works = is_called_application or split_subject(proposal).proposal is not None
    if not (names_works or (is_planning_item and read_comment(comment.raw))):
        return False  # "Church Lane - speed limit", and a resolution to write to the county
    if is_planning_item:
        return address_score(site) > 0 or starts_proposal(proposal) or is_verdict
    return address_score(site) > 0 and (is_verdict or is_called_application)


def is_passing_mention(draft: Draft, comment: str, *, has_planning_title: bool) -> bool:
    """Whether only a sentence describes an application, and its supposed comment may be on anything in the minute.

    A chair's report may mention "a planning application for a barn at Hill Farm", and then that a bench "was approved".
    """
    if draft.references or draft.labelled or draft.site or draft.proposal:
        return False
    if _is_on_other_matter(_WAS_APPROVED.match(comment), draft):
        return True
    if has_planning_title:
        return False
    if _is_on_other_matter(_SUPPORTS.search(comment), draft):
        return True
    is_resolved = any(line.decision is not None and comment in line.text for line in draft.remarks)
    if not _is_under_discussion(draft, comment, is_resolved=is_resolved):
        return True
    is_verdict = not split_remark(comment)[0]
    return not (is_verdict or concludes_on_application(comment, is_resolved=is_resolved))


def _is_under_discussion(draft: Draft, comment: str, *, is_resolved: bool) -> bool:
    """Whether an application opens its minute, or is named shortly before a comment. A resolution may be further."""
    opening = draft.remarks[:NEARBY_REMARKS]
    if any(_APPLICATION_FOR.search(line.text) for line in opening):
        return True
    at = next((index for index, line in enumerate(draft.remarks) if comment in line.text), 0)
    above = draft.remarks[max(0, at - (NEARBY_REMARKS if is_resolved else 1)) : at + 1]
    return any(is_about_application(line.text) for line in ([*opening, *above] if is_resolved else above))


def _is_on_other_matter(comment: regex.Match[str] | None, draft: Draft) -> bool:
    """Whether what a comment approves or supports is named as neither the case, its site nor its works."""
    if comment is None or _NAMES_CASE.search(comment["matter"]):
        return False
    nouns = {word for word in folded_words(comment["matter"]) if len(word) >= MIN_NOUN_CHARS}
    return nouns.isdisjoint(folded_words(" ".join(filter(None, draft.subject))))
