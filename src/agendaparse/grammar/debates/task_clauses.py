"""Whether a second clause has the subject of the first, as in "The Director replied, and agreed to write"."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.action_owners import is_organisation
from agendaparse.grammar.debates.task_forms import POST, Form
from agendaparse.grammar.debates.task_suppositions import EARLIER_OR_QUOTED, SUPPOSED
from agendaparse.grammar.debates.task_verbs import ADVERB, PAST_VERB, SAID
from agendaparse.grammar.names.titles import (
    ANY_CLLR,
    COMMON_HONORIFIC,
)

_EARLIER_DEED = regex.compile(
    rf"(?<!\b(?:it|this)\s) \b (?:ha[ds]|have) \s {ADVERB} (?: {PAST_VERB} | (?!been)\w+en\b )", regex.VERBOSE
)
_FOLLOW_UP = regex.compile(  # what a speaker promises to the meeting, whatever the reply was about
    r"""circulate | find\sout | (?:come|report) \s back
    | (?: bring | provide | send | share ) \s (?:\w+\s){0,3}
      (?: breakdown | briefing | data | details | figures | information | note | response | update ) \b""",
    regex.VERBOSE,
)
_OTHER_PERSON = regex.compile(  # who may be the subject of the second clause, or its "he"
    rf"""\b (?: who | (?<!thanked\s) {COMMON_HONORIFIC} | (?:asked|enquired|queried) \s [^,]* \b(?:if|whether) ) \b
    | (?: \b(?:and|but|that) | {SAID} | [,;] ) \s (?:the|an?) \s (?:\w+\s)? \p{{Ll}}+(?:ee|er|or|[ae]nt) \s
      (?: \p{{Ll}}+ed | came | said | had\s\w+ed ) \b                 # "that the owner apologised"
    """,
    regex.VERBOSE,
)
_NAMES_MEMBER = regex.compile(
    rf"\b(?:{ANY_CLLR}\.?\s\p{{Lu}}|(?:asked|reminded|told|to|with)\sthe\s(?:\w+\s){{0,3}}{POST})"
)
_CONTACTS_SOMEBODY = regex.compile(
    r"""\b (?: contacted | met | rang | (?:tele)?phoned | e-?mailed | (?:spoken?|wrote|written) \s (?:to|with) ) \s
    (?: (?:the|an?) \s (?:\w+\s)? \p{Ll}+ (?:ee|er|or|(?<!m)[ae]nt|man|en) \b
      | (?P<name> \p{Lu}\p{Ll}+ \s \p{Lu}\p{Ll}+ ) )""",
    regex.VERBOSE,
)
_STANDING_OFFER = regex.compile(r"\basked\sthat\s.*\bany\b")  # "asked that any faults be sent to her, and she will"
_OTHER_SUBJECT = regex.compile(  # "explained that the scheme was | new and would help"
    rf"""(?<! \b (?: s?he | and | but | not ) ) \s
    (?: was | were | is | are | ha[ds] | have | [wc]ould | will | should | that (?!\ss?he\b) | which ) \b
    | (?<={SAID}) \s (?! (?:that\s)? s?he\b )""",
    regex.VERBOSE,
)


def shares_subject(sentence: str, verb: Form, form: Form) -> bool:
    """Whether nothing between the first verb and a second clause can be the subject of that clause."""
    between = sentence[verb.start : form.start]
    if _OTHER_PERSON.search(between) or EARLIER_OR_QUOTED.search(between):
        return False
    if form.auxiliary != "to" and _STANDING_OFFER.search(between):
        return False
    if verb.lead_verb == "declared":
        return False  # "declared an interest, and would speak" is about this meeting
    if form.pronoun in ("he", "she") and not form.has_that and _NAMES_MEMBER.search(between):
        return False  # "Cllr Ash reminded Cllr Elm, and he agreed to"
    if form.pronoun in ("he", "she") and not form.is_reported and _contacts_person(between):
        return False  # "Cllr Ash rang the farmer, and he agreed to"
    if form.auxiliary == "to":  # only people agree, but "had met them and agreed to" is over
        if form.lead_verb == "undertook":
            return True
        if verb.lead_verb != "had" and _FOLLOW_UP.match(sentence, form.verb_start):
            return True
        return _EARLIER_DEED.search(between) is None
    if form.pronoun is not None:
        if form.is_reported:
            return True  # a new statement: "felt it was fair, and said he would"
        return SUPPOSED.search(between) is None
    return _OTHER_SUBJECT.search(sentence, verb.verb_start - 1, form.start) is None


def _contacts_person(clause: str) -> bool:
    return any(not is_organisation(contact["name"] or "") for contact in _CONTACTS_SOMEBODY.finditer(clause))
