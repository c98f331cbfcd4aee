"""Statuses that are stated in a heading or a sentence: "Red risks", "Pier repairs - Amber", "It is rated green"."""

import re
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.status import (
    DISCS,
    GRADE_NAME,
    GROUP_TERM,
    NAMING_COLOURS,
    PROGRESS_TERM,
    RAG_NAMES,
    STATUSES,
    could_start_with_status,
    mentions_grade,
    read_status,
)
from agendaparse.grammar.tables.status_keys import defined_status
from agendaparse.grammar.text import contains_any

MAX_HEADING_CHARS = 200
MAX_CLAUSE_CHARS = 200  # before a status, that are searched for its subject and tense

_COLOUR = f"(?:{STATUSES.pattern})"  # `STATUSES.extend` adds a profile's words here
_GRADE = rf"{_COLOUR}(?:[/-]{_COLOUR})?"
_CAPITALS = GRADE_NAME.upper()
_STATUS = rf"(?:{_COLOUR}|{GROUP_TERM})"
_RATED_THINGS = ("indicators", "measures", "actions", "risks", "pis", "projects", "milestones", "recommendations")
_RATED = rf"(?:{'|'.join(_RATED_THINGS)}|kpis|schemes|savings)"

_TOPIC = rf"""(?<=\b(?:for|on)\ ) (?:{"|".join(sorted(NAMING_COLOURS))})[ ]               # on green spaces
              (?! {_RATED} | and | or | rat | status | performance | key )"""
_ANY_STATUS = regex.compile(rf"(?ix)\b(?!{_TOPIC})(?:(?P<colour>{_COLOUR})|{GROUP_TERM})\b")
_STATUS_GROUP = regex.compile(rf"(?i)(?P<status>.{{3,30}}?)(?: rated)? {_RATED}\b.*")
_RATES_TABLE = regex.compile(
    rf"""(?ix)
      \b{_STATUS}['’”)]?[\ -](?:status|rat(?:ed|ing)|(?:performance\ |audit\ )?{_RATED})\b    # Red risks
    | \b(?:rated|status:?|{_RATED}(?:\ (?:that|which)\ are|\ [-–]|:)?)\ (?:as\ )?['‘“(]?
      {_STATUS}['’”)]?(?:$|\ (?:in|at|for|since|this)\b|\ [-–(])                              # Actions rated red
    | \b{_RATED}\b[^()]{{0,60}}\({_COLOUR}\)$                                                 # Actions of concern (Red)
    | ^(?:table\ \w{{1,3}}\W{{1,3}})?{_STATUS}(?:\W{{1,3}}{_STATUS})?(?:\ \(\d+)?\)?$         # Red: overdue"""
)
_NOT_CURRENT = regex.compile(
    r"""\b (?: not? | non                                                     # "Projects not rated red"
             | previous(?:ly)? | from | (?<! since\ (?:the\ )? ) last | were  # "Was red last May", not "since last May"
             | criteria | definitions?                                        # "Criteria for amber"
           ) \b""",
    regex.IX,
)
_ONLY_A_RATING = f"(?:{'|'.join(name for name in RAG_NAMES if name not in NAMING_COLOURS)})"  # unlike "green projects"
_RATES_LIST = regex.compile(
    rf"""(?ix)
      \b(?:rated|flagged|rag|rating|status)\b (?:\ \w+){{0,2}} \ ['‘“(]?{_COLOUR}\b         # whose rating is red
    | \b{_COLOUR}['’”)]?[\ -](?:rated|rag|rating|status)\b                                # red-rated targets
    | \b{_ONLY_A_RATING}\ (?:performance\ )?{_RATED}\b                                   # the amber risks
    | \b{_RATED}\b (?:\ \w+){{0,5}} \ (?:are|were|remain|turned|to|as)\ {_ONLY_A_RATING}\b  # two KPIs turned red"""
)
_DEFINES = regex.compile(r"(?i)\b(?:if|unless|when|means?|criteria|definitions?)\b")
_NOT_A_FACT = regex.compile(r"(?i)\b(?:not?|none|will|would|must|should)\b")
_RATES_ITS_SUBJECT = regex.compile(rf"(?i)(?!.*\b(?:one|following|{_RATED})\b).*\b(?:is|was|has)\b")  # "The pier is"

_LABEL = r"(?:(?:overall|current|b?rag|status|rating|rated):?\ ){0,3}"
_WORDS = r"\p{L}[\p{L}\ /'’-]{1,40}\p{L}"  # that may be a status
_ENDS_TITLE = regex.compile(
    rf"""(?ix) (?: (?:\ [-–—|]\ |:\ |\ ?[(\[]) {_LABEL} (?P<status>{_WORDS})                # Pier (RAG: Amber)
                 | (?-i:(?<=\p{{Ll}})\ (?P<status>{_CAPITALS}))                         # Pier AMBER
                 | \ (?P<status>[{DISCS}]) )
               (?:\ \([\w\ ]{{1,30}})? (?:\ ?[↑↓→↔▲▼])? [)\]]? [.:]? $"""
)
_SETS_APART = re.compile(rf"[-–—|:()\[\]{DISCS}]")
_STARTS_TITLE = regex.compile(rf"(?i)[(\[]?(?P<status>{_GRADE})(?:[)\]:]| [-–—]) |(?P<status>[{DISCS}]) ")

_AFTER_RATING = r"""(?: after | again | although | and | as | at | because | but | by | due | following | for | given
                      | in | last | on | overall | owing | pending | previously | rated | reflecting | since | status
                      | this | to | until | while | with )"""  # unlike "green space"
_IN_SENTENCE = regex.compile(
    rf"""(?ix) \b(?:
          (?: (?P<verb>rated|assessed|graded|reported|flagged|rating\ of|status\ of)          # is rated amber
            | (?P<verb>status|rating|rag)(?::|\ [-–]|\ is|\ remains)?                         # The status is red
            | (?P<verb>rates?|assess(?:es)?)\ (?:it|th(?:e|is)\ \w+)                          # We rate it as red
            | is | remains | stays | now | turned
            | (?P<verb>moved?|changed|improved|worsened|slipped|returned|(?:up|down)graded)
              \ (?:from\ {_GRADE}\ )?to )                                                     # moved from red to amber
          (?:\ (?:as|at|now|still|currently|therefore|overall))* \ ['‘“"]? (?P<status>{_GRADE})
          (?: (?-i:(?<={_CAPITALS})\b(?!\ \p{{Lu}}{{2}})) | (?=['’”"]?(?:$|[.,;:)]|\ [-–(]|\ {_AFTER_RATING}\b)) )
        | (?<=\ )(?P<verb>rated)\ (?:as\ )?['‘“"]?(?P<status>{GROUP_TERM})\b                  # is rated off track
        | (?:has|given|retains|is)\ (?:an?\ )?(?P<status>{_GRADE})[\ -](?P<verb>rag|status|rating|rated)\b
        | (?<=\.\ \(?)(?P<status>{_GRADE})(?=\)?\.?$)                                         # It is late. (Red)
    )"""
)
_SENTENCE_END = regex.compile(r"[.;!?] ")
_CLAUSE_START = regex.compile(  # searched from the end: "Costs were high, but it is"
    r"(?r)(?:,|\b(?:but|and|so)) (?=(?:it |(?:the|this|its) (?:\w+ ){1,3})?(?:is|has|now|remains)\b)"
)
_CONDITION = regex.compile(r"(?i)\b(?:if|unless)\b|^(?:when|where)\b")
_NOT_ONE_NOW = regex.compile(
    r"""(?ix) \b(?: are | were | have | those | any | each | none | no | not | never | which    # several, or none
                  | until | will | would | could | (?-i:may) | should | expected                # the future
                  | was | had | previous(?:ly)? )\b                                             # the past
            | ^(?:an?|one)\b"""
)
_RATED_SUBJECT = regex.compile(  # unlike "The door is green"
    r"""(?ix) ^(?:it|this)?$
      | \b(?:action|delivery|indicator|measure|overall|programme|progress|project|rating|risk|scheme|status)\b"""
)
_OF_RATINGS = regex.compile(
    rf"""(?ix) \b(?: amber | b?rag | rated | rating | status | assessed | graded | {PROGRESS_TERM} | (?-i:RED)
                  | action | indicator | kpi | performance | progress | project | risk | schedule | target )s?\b
            | [{DISCS}]"""
)
_VERB = regex.compile(r"\b(?:is|was|has|remains|continues)\b")


class RatedText(NamedTuple):
    """The printed words of a status, and of what it rates."""

    subject: str
    status: str


def suggests_rating(text: str) -> bool:
    """Whether a text has a word that goes with ratings. Red and green alone are also colours of bins and routes."""
    return _OF_RATINGS.search(text) is not None


def group_status(text: str) -> str:
    """The status words in the heading of a group, such as "Red indicators" or "On track"; empty if it has none."""
    if could_start_with_status(text):
        match = _STATUS_GROUP.fullmatch(text)
        word = read_status(match["status"] if match else text)
        if word is not None and word.strength != "letter":
            return word.raw
    return heading_status(text) if contains_any(text.lower(), _RATED_THINGS) else ""


def heading_status(text: str) -> str:
    """The only status that the heading of a table gives its rows; empty if it has none. A colour outranks words."""
    found = list(STATUSES.extend(_ANY_STATUS).finditer(text)) if len(text) <= MAX_HEADING_CHARS else []
    if not found or not STATUSES.extend(_RATES_TABLE).search(text):
        return ""
    found = [match for match in found if match["colour"]] or found
    return found[0].group() if len(found) == 1 and not _NOT_CURRENT.search(_ANY_STATUS.sub("", text)) else ""


def listed_status(text: str) -> str:
    """The only colour that the last sentence of a text gives to a list below it; empty if it has none."""
    sentence = _SENTENCE_END.split(text)[-1][-MAX_CLAUSE_CHARS:]
    found = [match for match in STATUSES.extend(_ANY_STATUS).finditer(sentence) if match["colour"]]
    if len({match["colour"].lower() for match in found}) != 1 or _DEFINES.search(sentence):
        return ""
    before = sentence[: found[0].start()]
    clause = before.rpartition(" and ")[2]  # "did not meet the target and are rated red"
    if _NOT_A_FACT.search(clause) or _RATES_ITS_SUBJECT.match(before):
        return ""
    return found[0]["colour"].lower() if STATUSES.extend(_RATES_LIST).search(sentence) else ""


def rated_title(text: str) -> RatedText | None:
    """The name and the status in a title such as "Pier repairs - AMBER". "Red: behind target" is part of a key."""
    if not 0 < len(text) <= MAX_HEADING_CHARS or not _may_be_rated_title(text):
        return None
    for end in _ENDS_TITLE.finditer(text, overlapped=True):
        if end["status"] in DISCS or read_status(end["status"], leading=False):
            return RatedText(text[: end.start()].rstrip(" -–—:"), end["status"])
    match = STATUSES.extend(_STARTS_TITLE).match(text)
    if match and defined_status(text[match.end() :]) is None:
        return RatedText(text[match.end() :], match["status"])
    return None


def _may_be_rated_title(text: str) -> bool:
    """A cheap test for what sets a status apart from a name."""
    return _SETS_APART.search(text) is not None or text.rstrip(" .↑↓→↔▲▼")[-3:].isupper()


def stated_status(text: str) -> RatedText | None:
    """The one colour that sentences give to something now, with its subject.

    Counts ("Two are rated red"), the past and forecasts give None, and so do several colours, unless one is overall.
    """
    lower = text.lower()
    if " " not in text or not (" rated " in lower or mentions_grade(lower)):
        return None
    matches = (match for match in STATUSES.extend(_IN_SENTENCE).finditer(text) if names_grade(match["status"]))
    found = list(filter(None, map(_present_rating, matches)))
    found = [rated for rated in found if "overall" in rated.subject.lower()] or found
    return found[0] if len({rated.status.lower() for rated in found}) == 1 else None


def names_grade(words: str) -> bool:
    """Whether some words are only a status that means red, amber or green."""
    found = read_status(words, leading=False)
    return found is not None and found.status in GRADES


def _present_rating(match: regex.Match[str]) -> RatedText | None:
    """The subject and colour of a statement. A clause without a subject has that of its sentence."""
    text = match.string
    before = _SENTENCE_END.split(text[max(match.start() - MAX_CLAUSE_CHARS, 0) : match.start()])[-1]
    start = _CLAUSE_START.search(before + match.group())
    clause = before[start.end() :] if start else before
    if (
        _CONDITION.search(before)
        or _NOT_ONE_NOW.search(clause)
        or text.startswith((" last", " previously"), match.end())
    ):
        return None
    subject = (_VERB.split(clause)[0] or _VERB.split(before)[0]).strip(" -")
    is_only_colour = match["status"].islower() and match["status"] != "amber"  # few things but ratings are amber
    is_rating = match["verb"] or not is_only_colour or _RATED_SUBJECT.search(subject)
    return RatedText(subject, match["status"]) if is_rating else None
