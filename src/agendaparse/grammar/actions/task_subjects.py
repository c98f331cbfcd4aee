"""Find the owner of a task in a sentence, by reading backwards from its form to the names and the words before them."""

from enum import Enum, auto
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.own_posts import LOWER_CASE_POST
from agendaparse.grammar.actions.owners import is_owner, split_owners
from agendaparse.grammar.actions.participants import Participants
from agendaparse.grammar.actions.task_clauses import shares_subject
from agendaparse.grammar.actions.task_forms import MAX_CONTEXT_CHARS, POST, Form, FormKind, first_verbs
from agendaparse.grammar.actions.task_suppositions import is_stated
from agendaparse.grammar.actions.task_verbs import ADVERB, PAST_VERB, SAID
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.names.titles import (
    ANY_CLLR,
    CABINET_MEMBER,
    CHAIR,
    CIVIC_HEAD,
    CLLRS,
    SHORT_TITLE,
)
from agendaparse.grammar.names.words import PARTICLES, SENIOR_POST
from agendaparse.grammar.sentences import starts_in_brackets

_NAMES_LAST = regex.compile(  # as many words as may be names and posts
    rf"""(?r) (?:
      (?: \b (?: {LOWER_CASE_POST} | \p{{Lu}}[\p{{L}}\d.'’-]* | the | and | of | for | to(?=\sthe\s\p{{Lu}}) | 151
               | an(?=\sofficer) | relevant | appropriate | responsible | respective | council['’]s
               | with \s (?i:responsibility|portfolio)
               | (?<=Consultant\s)in | parish | town | acting | interim | deputy | assistant | vice | {POST}
               | {regex.any_of(PARTICLES)} | (?i:{ANY_CLLR}) ) (?!\p{{L}})
        | \( [^()]{{1,60}} \) )
      (?: \s?[/&+]\s? | ,?\s | -
        | (?<={SENIOR_POST}|Officer|Leader|Member|Holder|Service|Solicitor|Specialist) (?:\s[-–]|:) \s  # before a remit
          (?! The | {ANY_CLLR} | {POST} ) )? ){{1,22}}""",
    regex.VERBOSE,
)
_WORD_START = regex.compile(r"(?<![\w'’])(?<!\w-)\p{L}")  # only the first letter of "Vice-Chair" or "O'Neill"
_AFTER_DECISION = regex.compile(
    r"""(?r) \b (?: agreed | ^to\sagree(?=\sthat) | resolved | decided | all\sin\sfavour )
      (?: \sunanimously | \sby\sall )?
      [\s:,–—-]++ (?:that:?\s)?
    | ^that\s""",
    regex.IX,
)
_AFTER_BREAK = regex.compile(
    rf"""(?r) ^ | [;:–—•(\[]\s? | [)-]\s | \s-
    | (?<! \b(?:{SHORT_TITLE}) (?:\.?\s\p{{Lu}})? ) \.\s?       # not "seconded by Mr. Ash to sign"
    | \b (?:but|so|therefore|then) \s""",
    regex.VERBOSE,
)
_AFTER_JOIN = regex.compile(r"(?r)(?:,|\band)\s")
_AFTER_OBJECT = regex.compile(  # "She met the ranger and | the Clerk to discuss it"
    r"""(?r) \b (?: (?P<preposition> with | between | by | from | of | for )
                  | meet | met | ask | contact | invite | authori[sz]e | \p{Ll}{3,}ed
                  | (?: delegated? | authority | given | write | wrote | speak | spoke | sent ) \s to ) \s
    (?: the \s \p{Ll}+ ,?\s | (?:the\s)? (?: \(? \p{Lu}[\w.'’-]* \)? ,?\s (?:and\s)? ){1,20} ) (?:and\s)?""",
    regex.VERBOSE,
)
_AFTER_GOVERNING_WORD = regex.compile(  # "A letter from | the Clerk will follow", "if | the Clerk would write"
    r"""(?r) (?: \b (?: of | from | by | to | with | for | between | as | at | on | or | nor
                      | if | unless | until | when | whenever | once | before | after | how | why | what | where
                      | the | an? | no | their | its | his | her | new | next | each | any | other )
               | ['’]s | [/&] ) \s?""",
    regex.IX,
)
_FULL_NAME = rf"\p{{Lu}}\p{{Ll}}++ \s (?!(?:{ANY_CLLR}|{SHORT_TITLE})\b) \p{{Lu}}[\p{{L}}'’-]++"  # not "Both Cllr"
_WITH_PARTNERS = (
    regex.compile(rf"(?P<partners> (?:{_FULL_NAME},?\s)+ ) and \s (?P<rest>.+)", regex.VERBOSE),
    regex.compile(rf"(?P<rest>.+) \s and \s (?P<partners>{_FULL_NAME})", regex.VERBOSE),
)
_OPENING_ADVERB = regex.compile(r"(?:In (?:response|reply|addition)|However|\p{Lu}\p{Ll}{3,}ly) ")
_AFTER_CONDITION = regex.compile(r"(?ri)\b(?:if|unless|until|when|that)\s")
_STARTS_PHRASE = regex.compile(rf"[Tt]he\s|{ANY_CLLR}\b|\p{{Lu}}{{2}}\b")  # unlike the end of "Bowls Club Secretary"
_AFTER_REPORT = regex.compile(
    rf"""(?r) \b (?: (?: {SAID} | noted? | notes | noting | and ) \s (?:that\s)?
                   | (?: advised | assured | informed | told ) \s (?:the\s)? (?:\w+\s)? that\s )""",
    regex.VERBOSE,
)
_AFTER_REPORTING_VERB = regex.compile(rf"(?r)\b(?:that|{SAID})\s")
_ASKED = rf"""(?:
      (?<! \b (?: ha[ds] | have | having | not | previously | who | which | been | petition | motion | report )
           \s {ADVERB} (?:already\s)? )
      \b (?: (?P<request> asked | requested ) | instructed | asks | requests | instructs )
    | (?: (?<!\bs?he\s) \b(?:agree|resolve)[ds] \W{{1,4}} to\s
        | (?P<imperative> ^ | (?: ^ | [:)]\s | ^to\s.*\band\s ) to\s )   # "To ask", "To shut it and to ask"
        | (?: [,;]\s | \band\s ) to\s )
      (?: ask | request | instruct ) )"""
_AFTER_REQUEST = regex.compile(rf"(?r) {_ASKED} \s (?:for\s)?", regex.IX)  # "Members asked | officers to write"
_AFTER_MANDATE = regex.compile(  # "Resolved that, if it is safe, | officers write"
    rf"""(?r) (?: {_ASKED} | \b (?: agree[ds]? | resolve[ds]? | decided ) (?:\sunanimously)? )
    \W{{1,5}} that (?: \s [^;.]+ \s and \s that )? (?: \W{{1,4}} | ,\s [^,;]+ ,\s )""",
    regex.IX,
)
_AFTER_PUBLIC_REQUEST = regex.compile(
    r"""(?: (?:an?|the) \s )? (?:\w+\s)? (?: (?:objector|petitioner|resident)s? | members?\sof\sthe\spublic ) :? \s
    (?: .* \s and \s )? (?: asked | requested ) \s (?:that\s)?""",
    regex.IX,
)
_POLITICAL_LEADER = regex.compile(rf"(?i)(?:the )?(?:deputy )?(?:leader|{CABINET_MEMBER})\b")
_SPEAKS_FOR_MEETING = regex.compile(
    rf"""\b (?: members | {CLLRS} | {CHAIR} | {CIVIC_HEAD} | {MEETING_NOUN} | task\sgroup | it\swas
              | (?<! (?:opposition|group) \s ) leader )
    (?: , \s (?-i:[a-z]+ing) \s [^,]+ , )?                       # ", having read the report,"
    \s (?:further\s)? {ADVERB} {PAST_VERB}
    | \b (?: agreed | resolved ) \b""",
    regex.IX,
)
_STARTS_RESOLVED_CLAUSE = regex.compile(  # "(b) that | officers write", "that it be noted and | officers write"
    r"""(?r) (?: ^ | [;:–] \s? (?:and\s)? | (?:^|\s) \(? \w{1,3} \) \s | \band\s(?=that) | \bbe \s \w+ ,?\s and \s )
    (?: that (?: \s | ,?\s [^,;]+ ,\s ) )?""",
    regex.IX,
)
_ENTRY_IN_LIST = regex.compile(  # after a name, "wages £450" or "report noted", but not "pay the club £45"
    r"(?! \p{Ll}+ \s (?:the|an?) \s ) (?: (?:\S+\s){1,5} £ | (?:\S+\s){1,2} (?:accepted|approved|noted) \W*$ )",
    regex.VERBOSE,
)
_BARE_POST = regex.compile(rf"{POST}(?<!s)")


class Origin(Enum):
    """How an owner comes by a task."""

    STATEMENT = auto()  # "The Clerk will write", "The Clerk agreed to write"
    REQUEST = auto()  # "Cllr Ash asked the Clerk to write"
    DECISION = auto()  # "Resolved that the Clerk write", "Resolved to ask the Clerk to write"
    IMPERATIVE = auto()  # "To ask the Clerk to write", which is a decision unless its heading says otherwise

    @property
    def is_decided(self) -> bool:
        """Whether the meeting itself gives the task."""
        return self in (Origin.DECISION, Origin.IMPERATIVE)


class Owner(NamedTuple):
    """The place of an owner in a sentence, and how they come by the task."""

    start: int
    end: int
    origin: Origin

    @property
    def is_told(self) -> bool:
        """Whether somebody else gives them the task."""
        return self.origin is not Origin.STATEMENT


def owner_of(form: Form, sentence: str, participants: Participants, *, is_resolved: bool) -> Owner | None:
    """Find who is to do what follows a form; None unless that is a participant and the task is stated as a fact."""
    if form.kind is FormKind.SECOND_CLAUSE:
        return _first_subject(form, sentence, participants)
    return _owner_before(form, sentence, participants, is_resolved=is_resolved)


def _first_subject(form: Form, sentence: str, participants: Participants) -> Owner | None:
    """Find the subject that a second clause shares with the first: "The Director | replied, and agreed to"."""
    for verb in first_verbs(sentence, form):
        first = max(0, verb.start - MAX_CONTEXT_CHARS)
        names = _NAMES_LAST.match(sentence, first, verb.start)
        if names is None:
            continue
        if _AFTER_REPORTING_VERB.match(sentence, first, names.start()):
            if verb.lead_verb.endswith("ed") and form.lead_verb != "undertook":
                return None  # "said that | Highways visited and agreed to"
            continue  # "said that | Highways were busy, and agreed to"
        owner = _owner_before(verb, sentence, participants)
        if owner is not None:
            if form.pronoun == "they" and not _are_several(sentence[owner.start : owner.end]):
                return None
            return owner if shares_subject(sentence, verb, form) else None
        starts_clause = names.group().startswith("and ") or _AFTER_JOIN.match(sentence, first, names.start())
        if starts_clause and verb.lead_verb.endswith(("ed", "said")):
            return None  # "Cllr Ash rang, and | Highways replied and agreed to"
    return None


def _owner_before(form: Form, sentence: str, participants: Participants, *, is_resolved: bool = False) -> Owner | None:
    """Find the longest list of participants that ends at a form, and is the subject of its verb."""
    first = max(0, form.start - MAX_CONTEXT_CHARS)
    words = _NAMES_LAST.match(sentence, first, form.start)
    if words is None:
        return None
    for word in _WORD_START.finditer(sentence, *words.span()):
        names = sentence[word.start() : form.start]
        if form.closes_aside and "," not in names:
            return None
        before = sentence[first : word.start()]
        owner = Owner(word.start(), form.start, _origin(before, form, is_resolved=is_resolved))
        if form.kind is FormKind.SUBJUNCTIVE and (not owner.is_told or _is_note(names, before, sentence, form)):
            continue
        if starts_in_brackets(names):
            continue
        if not (participants.are_named_by(names) or _is_shared_task(names, before, form, participants)):
            continue
        if form.pronoun == "they" and not _are_several(names):
            return None  # "Cllr Ash said they would mend it" is about others
        if owner.is_told or _is_subject(names, before, form):
            return owner if is_stated(before, form) else None
        if _AFTER_CONDITION.match(before):  # it covers the whole list, unlike the "to" of "sent to Cllr Ash and"
            return None
    return None


def is_plea(owner: Owner, sentence: str) -> bool:
    """Whether a request binds nobody in a principal council: the public's, or one member's to a political leader."""
    if owner.origin is not Origin.REQUEST:
        return False
    before = sentence[max(0, owner.end - MAX_CONTEXT_CHARS) : owner.start]
    if _AFTER_PUBLIC_REQUEST.fullmatch(before):
        return True
    return _POLITICAL_LEADER.match(sentence, owner.start) is not None and _SPEAKS_FOR_MEETING.search(before) is None


def _is_note(names: str, before: str, sentence: str, form: Form) -> bool:
    """Whether a resolution without "that" is in note form, where a noun follows a name: "Clerk wages £450"."""
    if "that" in before.lower():
        return False
    if not before and names.startswith(("the ", "officers")):
        return False  # a clause below "RESOLVED that:"
    return bool(_BARE_POST.fullmatch(names) or _ENTRY_IN_LIST.match(sentence, form.verb_start))


def _is_shared_task(names: str, before: str, form: Form, participants: Participants) -> bool:
    """Whether a subject joins participants with people who need not attend: "Di Yew and the Clerk will meet".

    It must plainly start a clause, because a name may also end the one before: "It is in Mill Lane and the Clerk will".
    """
    if form.kind is not FormKind.FINITE or (before and not before.endswith(" that ")):
        return False
    lists = filter(None, (pattern.fullmatch(names) for pattern in _WITH_PARTNERS))
    return any(is_owner(found["partners"]) and participants.are_named_by(found["rest"]) for found in lists)


def _are_several(names: str) -> bool:
    return names.lower().endswith("officers") or len(split_owners(names)) > 1


def _origin(before: str, form: Form, *, is_resolved: bool) -> Origin:
    """Judge whether the words before some names are a request or a decision that they act."""
    telling = None
    if form.kind is FormKind.INFINITIVE:
        telling = _AFTER_REQUEST.match(before)
    elif form.may_be_mandated:
        telling = _AFTER_MANDATE.match(before)
        if telling is None and is_resolved and _STARTS_RESOLVED_CLAUSE.match(before):
            return Origin.DECISION
    if telling is None:
        return Origin.STATEMENT
    if is_resolved and telling.start() == 0:  # "RESOLVED that the Committee: (a) | asked officers to"
        return Origin.DECISION
    if telling["imperative"] is not None:
        return Origin.IMPERATIVE
    return Origin.REQUEST if telling["request"] else Origin.DECISION


def _is_subject(names: str, before: str, form: Form) -> bool:
    """Whether names start a clause. "Clerk to write" has no finite verb, so it needs the plainest start."""
    if _AFTER_DECISION.match(before):
        return True
    if form.auxiliary == "should":  # an opinion
        return False
    if _AFTER_BREAK.match(before):
        return True
    if _AFTER_JOIN.match(before):
        return not (form.kind is FormKind.INFINITIVE and _continues_object(names, before))
    if form.kind is FormKind.INFINITIVE:
        return False
    if _AFTER_REPORT.match(before) or _OPENING_ADVERB.fullmatch(before):
        return True
    if before.endswith(" that ") or _AFTER_GOVERNING_WORD.match(before):
        return False
    return _STARTS_PHRASE.match(names) is not None  # "After discussion the Clerk agreed to write"


def _continues_object(names: str, before: str) -> bool:
    """Whether names end a list of people. A comma alone makes no list in "A bill from Ash, Clerk to pay"."""
    start = _AFTER_OBJECT.match(before)
    if start is None:
        return False
    return not start["preposition"] or before.endswith(" and ") or len(split_owners(names)) > 1
