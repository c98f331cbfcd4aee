"""Words that say where the wording of a motion is: "the following amendment", "The motion read:", or a caption."""

from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import CAPITALISED_MONTH
from agendaparse.grammar.debates.motion_lines import kind_of_caption
from agendaparse.grammar.debates.motions import MotionKind, mentions_move, strip_quotes
from agendaparse.grammar.debates.outcome_words import OUTCOME
from agendaparse.grammar.debates.questions import reference_in
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.debates.votes import outcome_of
from agendaparse.grammar.decisions.paragraph_kinds import is_operative
from agendaparse.grammar.decisions.predicates import SPEECH_VERB, is_dated
from agendaparse.grammar.label_ends import ends_with_colon
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.sentences import has_finite_verb, is_finished, last_sentence, sentences
from agendaparse.grammar.text import contains_any

MAX_CAPTION_CHARS = 100

_MOTION_WORDS = ("motion", "amendment", "moved", "propos")
_PREPOSITION = r"(?:of|on|to|in|by|for|from|about|against|at|with|regarding)"
_QUALIFIER = rf"(?:(?!{_PREPOSITION}\b)[\w'’-]{{1,20}}\s)"  # "further", "Labour Group's"; not "points on"
_QUESTION = rf"(?: {_QUALIFIER}{{0,3}}? (?:notice\sof\s)? (?:motion|amendment) \b )"
_DEFINITE = r"(?:the|this|his|her)"
_FOLLOWING = regex.compile(  # "the following Notice of Motion", "the motion set out below"
    rf"""\b the \s (?: following\s (?:(?:wording|text)\s(?:of|for)\s)? (?P<question>{_QUESTION})
                    | (?P<question>{_QUESTION}) ,? \s (?:as\s)? (?:set\sout|\w+ed|shown) \s below \b )""",
    regex.IX,
)
_INTRODUCED = regex.compile(  # "Members considered a motion from Cllr Ash:", "She read her motion, which was:"
    rf"\b (?: an? \s {_QUESTION} | (?P<definite>{_DEFINITE}) \s {_QUESTION} ,?\swhich\s(?:was|read) )", regex.IX
)
_AS_SUBJECT = regex.compile(
    rf"""
    (?: the \s (?:\w+\s)? (?:wording|text|terms) \s of \s )?
    (?P<question> (?: (?P<definite>{_DEFINITE}) | an? ) \s {_QUESTION} (?:,?\sas\samended)? )
    (?: (?!\b(?:was|is|and|following)\b) [^:“"] ){{0,100}}?               # "by Councillor Ash"
    \s (?: was | is | reads? | stated ) \b
    (?: \s (?: as\sfollows | (?:as\s)?set\sout\sbelow ) [\s.:;–-]*+ (?P<wording>.*)   # was as follows
      | \s? : [\s–-]*+ (?P<wording>.*)                                    # read: "That it be let."
      | ,?\s (?P<wording> (?: that\s | [“"] ) .+ ) )                      # was that it be let
    """,
    regex.IX,
)
_POINTS_ELSEWHERE = regex.compile(  # "that set out in the agenda", "that of the Green Group"
    r"that (?!.*\b(?:be|should|shall)\b)"  # but not "that from April the fees be frozen"
    r"(?:of|in|on|at|from|which|as|set out|shown|given|put|above|below|\w+ly|\w+ed (?:at|by|in|on|to|with))\b"
)
_OTHER_MEETING = regex.compile(
    rf"""\b(?: (?:last|previous|earlier|next|future) \s (?:\w+\s){{0,2}}? (?:meeting|month|year|motion|amendment)
             | (?:in|from) \s (?-i:{CAPITALISED_MONTH}) | meeting \s (?:held\s)? on
             | (?:at|to) \s the \s (?:\w+\s){{0,4}}? (?:AGM|conference) )\b""",
    regex.IX,
)
_DECIDED_BEFORE = regex.compile(rf"\b{OUTCOME} (?:at|by|in|on)\b")  # "The motion adopted by the County Council"
_SET_ASIDE = regex.compile(
    r"""\b(?: withdrawn | withdrew(?!\sfrom) | out\sof\sorder | lapsed
            | (?:was|stood|be)\s(?:\w+\s)?(?:referred|deferred)(?!\sfrom)
            | not\s(?:be\s)?(?:moved|seconded|debated|taken|proceeded) )\b""",
    regex.IX,
)
_MEMBER = regex.compile(rf"\b{ANY_CLLR}\.? \p{{Lu}}")
_NAMES_QUESTION = regex.compile(
    r"\b(?:motions?|amendments?|proposal|(?:withdrew|ruled) (?:it|this))\b|^(?:it|this) was\b", regex.IGNORECASE
)
_ANOTHER_QUESTION = regex.compile(
    r"""\b(?: second | third | next | further | (?:an)?other | alternative | different | separate | new | revised )
        \s (?:notice\sof\s)? (?:motion|amendment|proposal) \b""",
    regex.IX,
)
_CAPTION = regex.compile(  # "Amendment on behalf of the Green Group", "Notice of Motion 2 - Tolls"
    rf"""(?P<question>{_QUESTION}) (?:\s(?:no\.?\s?)?\w\w?\b)?
    (?: (?P<owner> \s (?: (?:\w+ed\s)?by | from | on\sbehalf\sof | in\sthe\sname\sof ) \s .+ )
      | \s(?:of|on)\s.+ | \s?[(:–-].* )?""",
    regex.IX,
)
_MOVED_BY_NOBODY = regex.compile(r"It was (?:\w+ )?(?i:moved)(?:(?: that)? ?:[\s–-]*| (?P<wording>that .+\.))")
_SPEECH = regex.compile(rf"\b{SPEECH_VERB}\b(?!\s{_DEFINITE}\s{_QUESTION})", regex.IX)  # not "explained the motion"
_OTHER_LIST = regex.compile(  # "the following comments", "for these reasons"
    r"\b(?:following\s(?!(?:a|the|debate|wording|terms|recommendations?|proposals?)\b)\w|reasons?\b)", regex.IGNORECASE
)
_DECIDED = regex.compile(r"(?i)\b(?:resolved|decided)\b")
_EDIT = regex.compile(  # "Delete all after ...", "In paragraph 2, replace ..."
    r"""(?: (?:in|at|after|before) \s [^.]{3,60}? \s )?
        (?: add | amend | change | delete | insert | omit | remove | replace | substitute ) \b""",
    regex.IX,
)


class Announcement(NamedTuple):
    """A statement that the wording of a question follows.

    Attributes:
        kind: The kind of the question.
        refers_back: Whether the question is already before the meeting: "The amendment was as follows:".
        wording: The wording, if it is in the same paragraph.
        is_explicit: Whether the words leave no doubt. Otherwise the text below must read as a motion.
        may_wait: Whether the question may still be moved, unlike one that was withdrawn or is another meeting's.
    """

    kind: MotionKind
    refers_back: bool = False
    wording: str | None = None
    is_explicit: bool = True
    may_wait: bool = True


def find_announcement(text: str) -> Announcement | None:
    """Return what a paragraph says about a wording that follows, if anything."""
    if not contains_any(text.lower(), _MOTION_WORDS):
        return None
    announcement = _announcement(text)
    if announcement is None or announcement.wording is not None:
        return announcement
    sentence = last_sentence(text)
    if sets_aside(text) or outcome_of(sentence) is not None or _OTHER_MEETING.search(sentence):
        return announcement._replace(may_wait=False)
    return announcement


def sets_aside(text: str) -> bool:
    """Return whether a paragraph says that a question was withdrawn, ruled out of order or not moved."""
    return any(_SET_ASIDE.search(sentence) and _NAMES_QUESTION.search(sentence) for _, sentence in sentences(text))


def names_another_question(text: str) -> bool:
    """Return whether a text turns from one question to another: "the second motion", "a further amendment"."""
    return _ANOTHER_QUESTION.search(text) is not None


def names_member(text: str) -> bool:
    """Return whether a text names a councillor: "the following motion from Councillor Ash"."""
    return _MEMBER.search(text) is not None


def _announcement(text: str) -> Announcement | None:
    sentence = last_sentence(text)
    if (subject := _AS_SUBJECT.match(sentence)) is not None:
        return _with_subject(subject)
    if (moved := _MOVED_BY_NOBODY.fullmatch(sentence)) is not None:
        return Announcement("original", wording=moved["wording"])
    if (following := _FOLLOWING.search(text)) is not None:
        return _with_following(text, following)
    if _reports_question(sentence):
        return Announcement(kind_of_caption(sentence), refers_back=True, is_explicit=False)
    if _leads_in(sentence) and (introduced := _INTRODUCED.search(sentence)) is not None:
        return Announcement(kind_of_caption(introduced.group()), bool(introduced["definite"]), is_explicit=False)
    return Announcement(kind_of_caption(text), is_explicit=False) if _caption(text) else None


def is_caption_with_owner(text: str) -> bool:
    """Return whether a line says whose question follows: "Amendment on behalf of the Green Group"."""
    caption = _caption(text)
    return caption is not None and caption["owner"] is not None


def _caption(text: str) -> regex.Match[str] | None:
    if len(text) > MAX_CAPTION_CHARS or is_finished(text) or has_finite_verb(text) or find_results(text):
        return None
    return _CAPTION.fullmatch(text)


def _with_subject(subject: regex.Match[str]) -> Announcement | None:
    """Read "The motion was ...", unless the words that follow are no wording. It may be an earlier motion."""
    lead_in = subject.string[: subject.start("wording")]
    kind = kind_of_caption(subject["question"])
    wording = strip_quotes(subject["wording"]) or None
    if _OTHER_MEETING.search(lead_in) or _DECIDED_BEFORE.search(lead_in):
        return Announcement(kind, wording=wording, may_wait=False)
    if wording is not None and (_POINTS_ELSEWHERE.match(wording) or not is_operative(wording)):
        return None
    is_explicit = not lead_in.rstrip(" :–-").endswith((" was", " is"))  # "The motion was:" may lead to its result
    return Announcement(kind, subject["definite"] is not None, wording, is_explicit)


def _with_following(text: str, following: regex.Match[str]) -> Announcement | None:
    """Read "the following motion", unless it is of another meeting or its wording is in the same paragraph."""
    if is_dated(last_sentence(text[: following.end()])):
        return None
    if ":" in text[following.end() :].rstrip(" :–-"):
        return None
    return Announcement(kind_of_caption(following["question"]), refers_back=False, is_explicit=ends_with_colon(text))


def _reports_question(sentence: str) -> bool:
    """Return whether a moving or a result ends in a colon: "... seconded a motion, which was carried:".

    What follows a defeat, or the word "resolved", is the decision that was taken instead.
    """
    if not _leads_in(sentence) or reference_in(sentence).kind is None:
        return False
    results = find_results(sentence)
    if _DECIDED.search(sentence) or any(result.outcome not in (None, "carried") for result in results):
        return False
    return mentions_move(sentence) or bool(results)


def _leads_in(sentence: str) -> bool:
    """Return whether a sentence ends in a colon, and not before a speech, a list of reasons or an earlier motion."""
    if not ends_with_colon(sentence) or is_dated(sentence):
        return False
    return not (_SPEECH.search(sentence) or _OTHER_LIST.search(sentence))


def is_edit(text: str) -> bool:
    """Return whether a paragraph is an instruction to change a motion: "Delete paragraph 2"."""
    return _EDIT.match(text) is not None
