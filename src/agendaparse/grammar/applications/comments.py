"""A consultee's comment on an application, or the decision that it was notified of, among the sentences of a minute."""

from enum import IntEnum

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.outcomes import (
    ADVISORY,
    decision_sentences,
    is_about_application,
    names_outcome,
    narrates_outcome,
    read_outcome,
)
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import names_street
from agendaparse.grammar.decisions.predicates import find_predicates
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.names.words import ORGANISATIONS

NOTIFIED_OUTCOMES = "approved|granted|permitted|refused|withdrawn"
"""The words in which a consultee is told the outcome, as alternatives for a pattern."""

_OTHERS = r"(?:public|residents?|neighbours?|parishioners?|objectors?|officers?|highways)\b"
_OTHERS_VIEW = regex.compile(
    rf"""  (?P<source>\b(?:comments?|objections?)\ (?:\w+\ ){{0,3}}(?:by|from)\ (?:\w+\ ){{0,4}}{_OTHERS})
         | ^(?:(?!(?:by|from|to|on|if|provid\w+)\b)\w+\ ){{0,4}}{_OTHERS}  # "Two neighbours objected"
         | (?-i:\b{regex.any_title_case(ORGANISATIONS)})(?=\ (?:also\ )?(?:objected|supported)\b)  # a named body
         | \b(?:[1-9]\d*|letters?\ of|several)\ objections?\b             # "There were 14 objections"
    """,
    regex.IX,
)
_OWN_VIEW = regex.compile(  # words that show a view to be the council's
    rf"\b(?:council|parish|we|(?-i:[A-Z]?[PTC]C)|{CLLRS}|members(?! of)|committee|agreed|resolved)\b", regex.I
)
_OPENS_CONCLUSION = regex.compile(r"There |The meeting |\w+ly (?:object|support|recommend)", regex.IGNORECASE)
_NO_CONCERNS = regex.compile(r"\bno (?:concerns|issues)\b(?P<aspect> (?:about|over|regarding|with)\b)?", regex.I)
_QUALIFICATION = regex.compile(r" (?:but|subject to|with conditions)\b")
_CONDITION = regex.compile(r"\b(?:shall|must|notwithstanding)\b", regex.IGNORECASE)  # quoted from a decision notice
_EARLIER_CASE = regex.compile(
    r"""
    \b (?: previous(?:ly)? | original(?:ly)? | earlier (?!\ this)  # "previously refused", not "earlier this week"
         | similar | years\ ago | in\ (?:19|20)\d\d                # "a similar scheme", "objected in 2019"
       ) \b
    """,
    regex.IX,
)
_STARTS_WITH_OUTCOME = regex.compile(
    rf"(?:(?:planning|permission|application|was) ){{0,3}}(?:{NOTIFIED_OUTCOMES})\b", regex.I
)
_TERMS = regex.compile(r"(?:reasons?|conditions?)\b(?:[\w ]{0,20}:|[\d ]*\.)", regex.IGNORECASE)
MAX_VERDICT_WORDS = 6  # a longer sentence may only mention an outcome


class _Strength(IntEnum):
    """How clearly a sentence gives the comment."""

    NONE = 0
    MENTION = 1  # "The owner has appealed against the refusal of his plans"
    VIEW = 2  # "Cllr Ash had no objection"
    CONCLUSION = 3  # "It was agreed to object", "There was no objection", "Refused"
    CAPITALS = 4  # "NO OBJECTION"


def read_comment(text: str) -> str | None:
    """The first of the sentences that most clearly give a comment, with any decision that directly follows it."""
    sentences = list(decision_sentences(text))
    strengths = list(map(_strength, sentences))
    if not any(strengths):
        return None
    index = strengths.index(max(strengths))
    comment = sentences[index]
    if index + 1 < len(sentences):
        following = sentences[index + 1]
        is_notice = strengths[index + 1] and narrates_outcome(following)
        if is_notice and not (read_outcome(comment) or find_references(following) or names_street(following)):
            return f"{comment}. {following}"
    return comment


def concludes_on_application(comment: str, *, is_resolved: bool) -> bool:
    """Whether a comment is the council's own view, or states what became of an application.

    "Mr Ash objected", "the budget was approved" and "if the application is approved" are neither.
    """
    if ADVISORY.search(comment) or _NO_CONCERNS.search(comment):
        return is_resolved or _strength(comment) >= _Strength.CONCLUSION
    is_fact = any(verb.status != "conditional" and verb.is_narrated for verb in find_predicates(comment))
    return is_about_application(comment) and (is_resolved or is_fact)


def _strength(sentence: str) -> _Strength:
    if sentence.lower() == "consent":
        return _Strength.CONCLUSION
    no_concerns = _NO_CONCERNS.search(sentence)
    view = ADVISORY.search(sentence) or no_concerns
    if not (view or names_outcome(sentence)) or _is_others_view(sentence):
        return _Strength.NONE
    if view is None:
        return _strength_of_decision(sentence)
    if view is no_concerns and view["aspect"]:  # "no concerns about the design" may lead up to an objection
        return _Strength.MENTION
    if view.start() == 0:
        return _Strength.CAPITALS if view.group().isupper() else _Strength.CONCLUSION
    if _EARLIER_CASE.search(sentence, 0, view.start()):
        return _Strength.MENTION
    is_conclusion = _OWN_VIEW.search(sentence) or _OPENS_CONCLUSION.match(sentence)
    return _Strength.CONCLUSION if is_conclusion else _Strength.VIEW


def _strength_of_decision(sentence: str) -> _Strength:
    """Rank a sentence that has a word for an outcome, and no view."""
    if _STARTS_WITH_OUTCOME.match(sentence):
        return _Strength.CONCLUSION
    main_clause = _QUALIFICATION.split(sentence, maxsplit=1)[0]
    is_earlier = _EARLIER_CASE.search(main_clause) is not None
    if len(sentence.split()) <= MAX_VERDICT_WORDS:
        return _Strength.MENTION if is_earlier else _Strength.CONCLUSION
    is_quoted = _CONDITION.search(main_clause) or starts_terms(sentence)
    return _Strength.NONE if is_quoted or is_earlier else _Strength.MENTION


def _is_others_view(sentence: str) -> bool:
    """Whether a view is that of anyone but the council. "Object, as neighbours lose light" is the council's own."""
    others = _OTHERS_VIEW.search(sentence)
    if others is None or _OWN_VIEW.search(sentence):
        return False
    verdict = _STARTS_WITH_OUTCOME.match(sentence) or ADVISORY.search(sentence)
    if verdict is None:
        return True
    return others.start() < verdict.end() if others["source"] else others.end() <= verdict.end()


def starts_terms(text: str) -> bool:
    """Whether a line starts the conditions or reasons of a decision: "Reason for refusal: ..."."""
    return _TERMS.match(text) is not None
