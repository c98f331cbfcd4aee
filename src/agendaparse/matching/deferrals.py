"""Decide whether a meeting put off an item itself, and not something that came up under it."""

from collections.abc import Iterator, Sequence

from agendaparse.grammar.decisions.cues import verb_after_cue
from agendaparse.grammar.decisions.deferrals import (
    belongs_to_somebody,
    deferred_after_decision,
    defers_business,
    defers_payment,
    defers_the_item,
    first_verb,
    has_inner_list,
    heading_of_matter,
    mentions_deferral,
    names_one_matter,
    names_works,
    reschedules,
    settles_a_part,
    without_terms,
)
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.grammar.sentences import first_sentence, has_subject_heading
from agendaparse.matching.titles import is_procedural, terms_of, words_only
from agendaparse.models import MinuteItem, Resolution

MAX_PARAGRAPHS_OF_ONE_MATTER = 2  # under a standing title such as "Correspondence": the matter and its decision
OPENING_CHARS = 8  # of a decision, enough to see that it follows its cue

_WORDS_OF_ANY_DEFERRAL = terms_of("next future meeting agenda")


def are_deferred(minutes: Sequence[MinuteItem]) -> bool:
    """Whether an item was put off, given its minute and those of its parts: one was, and no other was decided.

    The field `deferred` counts where a result has it, because the user may have corrected it.
    """
    others = [item for item in minutes if not (reads_as_deferred(item) if item.deferred is None else item.deferred)]
    is_decided = any(decision.kind != "noted" for item in others for decision in item.resolutions)
    return len(others) < len(minutes) and not is_decided


def reads_as_deferred(item: MinuteItem) -> bool:
    """Whether the records of a minute show that its business was put off. It was not if it was first settled."""
    outcomes = {application.outcome for application in item.applications}
    if len(item.applications) > 1 or outcomes - {None}:
        return outcomes == {"deferred"}
    if _defers_under_subheading(item):
        return False
    decisions = [decision for decision in item.resolutions if decision.kind != "noted"]
    if formal := [decision for decision in decisions if decision.basis != "narrative"]:
        return _defers_formally(item, list(_clauses(formal))) or _ends_in_deferral(item, decisions)
    if any(motion.outcome == "deferred" for motion in item.motions):
        return True
    return _defers_in_narrative(item, decisions)


def _clauses(decisions: Sequence[Resolution]) -> Iterator[str]:
    """The text of each decision or, where it has clauses, its opening words and each clause that does not just note."""
    for decision in decisions:
        clauses = [clause for clause in decision.clauses if clause.text]  # a label may have nothing beside it
        if not clauses or clauses[0].label == BULLET:  # bullets may only list what is deferred, or why
            yield verb_after_cue(decision.text) or decision.text
            continue
        lead_in = decision.text.partition(clauses[0].text)[0]
        if first_verb(lead_in):
            yield lead_in
        yield from (clause.text for clause in clauses if clause.kind != "noted")


def _defers_formally(item: MinuteItem, clauses: Sequence[str]) -> bool:
    """Whether the first clause defers any business, or a later one the item itself, before anything is settled."""
    if not any(map(mentions_deferral, clauses)):
        return False
    for index, text in enumerate(clauses):
        verb = first_verb(text)
        if verb == "settles":
            return False
        defers = verb == "defers" and ((index == 0 and defers_business(text)) or _names_the_item(item, text))
        if defers and _leaves_undecided(item, text, clauses):
            return not _gathers_matters(item) or len(item.paragraphs) <= MAX_PARAGRAPHS_OF_ONE_MATTER
    return False


def _ends_in_deferral(item: MinuteItem, decisions: Sequence[Resolution]) -> bool:
    """Whether the narrative puts off the item after formal decisions that settle nothing, such as to get quotes."""
    last = decisions[-1]
    if last.basis != "narrative" or not mentions_deferral(last.text) or _has_several_subjects(item):
        return False
    return defers_the_item(last.text) and all(first_verb(decision.text) != "settles" for decision in decisions)


def _defers_in_narrative(item: MinuteItem, decisions: Sequence[Resolution]) -> bool:
    """Whether the first decision, or else the last paragraph, puts off the item or what its title names.

    Minutes also report that events and works were postponed, which defers no business.
    """
    if decisions:
        text = decisions[0].text
    elif item.paragraphs and not any(decision.basis == "cue" for decision in item.resolutions):
        text = item.paragraphs[-1].text
    else:
        return False
    if not mentions_deferral(text) or _has_several_subjects(item):
        return False
    if not decisions:
        return defers_the_item(text)
    if first_verb(text) != "defers" or not _names_the_item(item, text):
        return False
    return _leaves_undecided(item, text, [decision.text for decision in decisions])


def only_defers(decision: str, *, is_deferred: bool) -> bool:
    """Whether a decision puts business off and settles nothing. `is_deferred` says that its whole item was put off."""
    defers = mentions_deferral(decision) if is_deferred else defers_the_item(decision) and not settles_a_part(decision)
    return defers and deferred_after_decision(decision) is None


def _leaves_undecided(item: MinuteItem, deferral: str, decisions: Sequence[str]) -> bool:
    """Whether a deferral is of all the business. It may only be of an event, a payment or an unsettled part."""
    if defers_the_item(deferral):
        return True
    if reschedules(deferral) or defers_payment(deferral, item.title or "") or _defers_a_detail(item, deferral):
        return False
    return not any(map(settles_a_part, decisions))


def _defers_a_detail(item: MinuteItem, deferral: str) -> bool:
    """Whether a sentence decides something, and then puts off one person's share, or works that the title lacks."""
    subject = deferred_after_decision(deferral)
    if subject is None:
        return False
    if belongs_to_somebody(subject):
        return True
    return names_works(subject) and bool(terms_of(subject) - terms_of(item.title))


def _defers_under_subheading(item: MinuteItem) -> bool:
    """Whether a minute turns to another matter, and puts off only that: "Gates – One sticks. This was deferred"."""
    deferrals = [paragraph for paragraph in item.paragraphs if mentions_deferral(paragraph.text)]
    if len(deferrals) != 1 or deferrals[0] is item.paragraphs[0]:
        return False
    heading = heading_of_matter(deferrals[0].text)
    if heading is None or terms_of(heading) & terms_of(item.title):
        return False
    opening = deferrals[0].text.removeprefix(heading).lstrip(" :-–—")[:OPENING_CHARS]
    formal = (decision for decision in item.resolutions if decision.basis == "cue")
    return not any(decision.text.startswith(opening) for decision in formal)  # "It was RESOLVED:" is no heading


def _names_the_item(item: MinuteItem, deferral: str) -> bool:
    """Whether a deferral is of "the item", "this matter" or the like, or of something with a word of the title."""
    shared = words_only(terms_of(item.title) & terms_of(without_terms(deferral))) - _WORDS_OF_ANY_DEFERRAL
    return bool(shared) or defers_the_item(deferral)


def _gathers_matters(item: MinuteItem) -> bool:
    """Whether an item is one such as "Matters Arising", under which unrelated matters are taken."""
    return is_procedural(item.title) and not names_one_matter(item.title or "")


def _has_several_subjects(item: MinuteItem) -> bool:
    """Whether the deferral in a minute is in a list of matters, or under one of several run-in headings."""
    texts = [paragraph.text for paragraph in item.paragraphs]
    if _gathers_matters(item):
        return len(texts) != 1 or has_subject_heading(texts[0]) or not defers_the_item(first_sentence(texts[0]))
    is_in_list = any(has_inner_list(text) for text in texts if mentions_deferral(text))
    return is_in_list or sum(map(has_subject_heading, texts)) > 1
