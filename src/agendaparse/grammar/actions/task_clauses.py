"""Whether a second clause has the subject of the first, as in "The Director replied, and agreed to write"."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.owners import is_organisation
from agendaparse.grammar.actions.task_forms import POST, Form
from agendaparse.grammar.actions.task_suppositions import EARLIER_OR_QUOTED, SUPPOSED
from agendaparse.grammar.actions.task_verbs import ADVERB, PAST_VERB, SAID
from agendaparse.grammar.names.posts import is_name
from agendaparse.grammar.names.titles import ANY_CLLR, COMMON_HONORIFIC
from agendaparse.grammar.streets import STREET_WORDS

# "had contacted Highways", "has written", but not "has been" or "it had failed".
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
_NAMED_SUBJECT = regex.compile(  # "reported that | Tom Birch had seen it"
    rf"""\b (?: that | {SAID} ) \s (?P<name> \p{{Lu}}\p{{Ll}}++ \s (?P<surname> \p{{Lu}}[\p{{L}}'’-]++ ) ) \s
    (?! was | were | ha[ds]\sbeen ) (?: has\b | {PAST_VERB} )""",
    regex.VERBOSE,
)
_SPOKE = rf"(?: {SAID} | agreed | assured | promised | told )"
_MESSAGE = "(?:assurance|call|confirmation|correspondence|e-?mail|letter|message|note|reply|response|word)"
_SPEAKS_AGAIN = regex.compile(rf"\b (?:and|but) \s (?={ADVERB}{_SPOKE})", regex.VERBOSE)
_RELAYS = regex.compile(  # before "that he would"
    rf"""\b (?: (?: heard | learn(?:ed|t) | understood ) \s (?:back\s)? from
      | (?<=^\s) (?: was | had\sbeen ) \s {_SPOKE}                     # "had been told"
      | (?<! \bin\s (?: (?:reply|response) \s to \s \w+ \s )? )          # not "in reply to a letter from"
        (?: {_MESSAGE} \s (?:\w+\s){{0,3}} from | ['’]s \s {_MESSAGE} )  # "a letter from", "the owner's letter"
        (?= .* \b (?: advising | confirming | saying | stating | to\ssay ) \b
          | (?! .* \b (?:and|but) $ ) )                                # not "said he had a letter from them, and"
      | (?: that | {SAID} ) \s (?! that | s?he\b ) (?:\S+\s){{1,8}}      # "said that the farmer had told her"
        (?: {_SPOKE} | to \s (?:confirm|say) ) (?: \s (?!and|but) \S+ ){{0,3}} $ ) \b""",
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
    """Whether a later clause (`form`) has the same subject as the sentence's first verb.

    It does in "The Clerk noted the damage and would write to Highways". It does not if the words between the two verbs
    have another possible subject.
    """
    between = sentence[verb.start : form.start]
    if _OTHER_PERSON.search(between) or EARLIER_OR_QUOTED.search(between):
        return False
    if form.auxiliary != "to" and _STANDING_OFFER.search(between):
        return False
    if verb.lead_verb == "declared":
        return False  # "declared an interest, and would speak" is about this meeting
    if form.pronoun in ("he", "she") and _may_mean_another(between, form):
        return False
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


def _may_mean_another(clause: str, form: Form) -> bool:
    """Whether the "he" or "she" of a form may be somebody other than the subject of the clause before it."""
    if not form.has_that and _NAMES_MEMBER.search(clause):
        return True  # "Cllr Ash reminded Cllr Elm, and he agreed to"
    if any(map(_is_person, _NAMED_SUBJECT.finditer(clause))):
        return True
    if form.is_reported:
        return False  # "had a letter from the farmer, and said that he would"
    if form.has_that and _RELAYS.search(_SPEAKS_AGAIN.split(clause)[-1]):
        return True
    return _contacts_person(clause)  # "Cllr Ash rang the farmer, and he agreed to"


def _is_person(subject: regex.Match[str]) -> bool:
    return subject["surname"].lower() not in STREET_WORDS and is_name(subject["name"])


def _contacts_person(clause: str) -> bool:
    return any(not is_organisation(contact["name"] or "") for contact in _CONTACTS_SOMEBODY.finditer(clause))
