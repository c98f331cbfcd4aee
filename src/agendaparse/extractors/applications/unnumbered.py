"""Whether an entry without a reference, in the minutes of a consultee, is an application or other business."""

from __future__ import annotations

from agendaparse.document import Block
from agendaparse.extractors.applications.drafts import Draft
from agendaparse.extractors.applications.headings import NARRATIVE, split_remark
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.comments import read_comment
from agendaparse.grammar.applications.labels import heads_applications
from agendaparse.grammar.applications.outcomes import StatedOutcome
from agendaparse.grammar.applications.subjects import (
    address_score,
    describes_building_works,
    is_address,
    names_structure,
    split_subject,
    starts_proposal,
    starts_site,
)
from agendaparse.grammar.applications.works import names_building_works

MAX_UNUSUAL_WORDS = 4  # of works that start with none of the usual words; a longer phrase may only mention some
_PRIVATE_PROPERTY = regex.compile(r"\b(?:Farm|Cottages?|House|Lodge|Barn)\b")
_HOUSE_NAME = regex.compile(r"The .+|[^ ]+(?:, .+)?")  # two plain words may be the applicant
_OTHER_CASE = regex.compile(r"\b(?:appeals?|enforcement|unauthorised|quot(?:e|ation)s?)\b", regex.IGNORECASE)


def is_listed_without_comment(draft: Draft, heading: str, *, is_planning_item: bool) -> bool:
    """Whether an entry gives only works at a site. The broader its heading, the clearer these must be."""
    site, proposal = draft.subject
    if site is None or proposal is None:
        return False
    is_only_applications = heads_applications(heading)
    has_bullet = any(isinstance(line.source, Block) and line.source.label for line in draft.lines[-1:])
    if is_only_applications and has_bullet and is_address(site) and starts_proposal(proposal):
        return True
    if not is_planning_item or _is_other_business(draft, site):
        return False
    if "site" in draft.labelled and "proposal" in draft.labelled:
        return True
    if describes_building_works(proposal):
        return address_score(site) > 0 or (is_only_applications and _HOUSE_NAME.fullmatch(site) is not None)
    if not is_only_applications or not address_score(site):
        return False
    is_property = starts_site(site) or _PRIVATE_PROPERTY.search(site) is not None  # unlike "Mill Lane - parking"
    names_works = names_structure(proposal) or split_subject(proposal).proposal is not None
    return starts_proposal(proposal) or (is_property and names_works and len(proposal.split()) <= MAX_UNUSUAL_WORDS)


def _is_other_business(draft: Draft, site: str) -> bool:
    """Whether an entry is another kind of case, or its details were cut from a sentence."""
    is_narrated = draft.proposal is None and "proposal" not in draft.labelled
    if is_narrated or names_building_works(site) or any(verb.islower() for verb in NARRATIVE.findall(site)):
        return True
    return any(_OTHER_CASE.search(line.text) for line in draft.lines if line not in draft.remarks)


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
