"""RAG statuses and directions of travel, as words, letters and symbols."""

import re
from dataclasses import dataclass, replace
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import parse_float
from agendaparse.grammar.vocabulary import WordList, cached, word_or_symbol

Status = Literal["red", "amber", "green", "blue", "grey", "complete", "not_started", "missing"]
Direction = Literal["improving", "stable", "worsening"]
Arrow = Literal["up", "down", "level"]
"""Where an arrow points; sideways arrows, two-headed arrows and equals signs are level."""
ARROW_DIRECTIONS: dict[Arrow | None, Direction] = {"up": "improving", "down": "worsening", "level": "stable"}
Strength = Literal["colour", "letter", "word"]

COLOUR_WORDS: dict[str, Status] = {
    "red": "red", "amber": "amber", "green": "green", "blue": "blue", "grey": "grey", "gray": "grey",
    "yellow": "amber", "orange": "amber",
    "coch": "red", "ambr": "amber", "oren": "amber", "melyn": "amber", "gwyrdd": "green", "glas": "blue",
    "llwyd": "grey",
}  # fmt: skip
"""Names of the colours, English and Welsh."""

STATUSES: WordList[Status] = WordList("statuses", COLOUR_WORDS, key=word_or_symbol)
"""Words that state a status unambiguously: the colours, and those that a profile adds."""

LETTERS: dict[str, Status] = {"r": "red", "a": "amber", "g": "green", "b": "blue"}
"""Their initials, which count only if the header or a fill agrees."""

_AIM = r"(?:the |its )?(?:targets?|track|schedule|plan|course|time|profile|milestones?)"
_UPDATE = r"(?:information|data|update|return|response|report)"
STATUS_WORDS: dict[Status | None, tuple[str, ...]] = {
    "amber": (
        r"(?:slightly|just|marginally) (?:below|off|behind)\b.*",
        "(?:target )?(?:part(?:ial)?|most)ly (?:met|achieved|on track)",
        r"(?:some|minor|slight) (?:slippage|concerns?|issues|delays?)", "slippage", "slipp(?:ed|ing)",
        "warning", "caution", "in danger", "slightly delayed", "(?:target )?(?:nearly|almost) (?:met|achieved)",
        "(?:below target (?:but )?)?within (?:agreed )?tolerance", "at risk(?: of .*)?",
        r"(?:near(?:ing)?|approaching|close to|just short of|within \d+ ?% of) target",
        "needs attention", "attention required", "(?:nearly|almost) on target", "close monitoring",
        "(?:minor|small) (?:risks?|variance)", r"(?:below|off|behind) target but .*", "partially delivered",
    ),
    "red": (
        rf"(?:not (?:on|meeting|achieving)|(?:significantly |well )?(?:off|below|behind)|worse than|missed) {_AIM}",
        rf"(?:did not|fail(?:ed|ing) to) (?:meet|achieve) {_AIM}",
        rf"(?:{_AIM} )?(?:(?:has |have )?not (?:been |being )?(?:met|achieved)|missed)", "not achieving", "critical",
        "overdue", "(?:significantly )?behind", "(?:significant|major|serious) (?:slippage|concerns?|issues|delays?)",
        "alert", "fail(?:ing|ed)", "outside tolerance", "urgent attention required", "wedi methu", "heb ei gyflawni",
        "un(?:achievable|deliverable)", "not (?:achievable|deliverable)", "will not be (?:met|achieved|delivered)",
        "under-? ?performing", "intervention required", "significantly delayed",
    ),
    "green": (
        rf"(?:(?:on|at|above|within|meeting|met|achieved|exceed(?:s|ed|ing)|better than|ahead of|or) )+{_AIM}"
        "(?: to (?:be )?achieved?)?",
        rf"(?:{_AIM} )?(?:(?:has|have) been |being )?(?:fully )?(?:met|achiev(?:ed|ing)|exceeded)(?: or exceeded)?",
        "(?:performing|progressing|going) (?:well|as planned|to plan)", "ok", "good(?: performance)?", "no concerns",
        rf"on {_AIM} (?:to|for) (?:be )?(?:deliver|complet|meet|achiev)\w*(?: target| on time)?", "ahead", "exceeding",
        "no (?:issues|slippage)",
        "ar y trywydd(?: iawn)?", "ar darged", "wedi cyrraedd y targed",
    ),
    "complete": (
        "(?:all )?(?:fully |successfully )?(?:completed?|closed|done|finished|implemented|delivered|discharged"
        "|ended)(?: and closed| successfully| in full| on time| late)?",
        "wedi(?:'i gwblhau| cwblhau)", "cwblhawyd", "cyflawn",
    ),
    "not_started": (
        "(?:(?:has )?not (?:yet )?|yet to |awaiting |to )(?:be )?(?:start(?:ed)?|commenced?|begun)",
        "unstarted", "heb (?:ddechrau|gychwyn)",
    ),
    "missing": (
        rf"(?:no|missing|awaiting) {_UPDATE}(?: available| received| provided)?", "missing", "unknown", "ar goll",
        rf"{_UPDATE} (?:missing|pending|awaited|unavailable|not (?:yet )?(?:available|received|provided))",
        "not (?:available|reported|provided|known|received)", "dim (?:data|gwybodaeth)",
    ),
    None: (
        "in (?:progress|development|hand|train)", "on-? ?going(?: action)?", "under ?way", "open", "live", "active",
        "started", "commenced", "progressing", "continuing", "planned", "scheduled", "pending", "proposed", "deferred",
        "on hold", "paused", "suspended", "withdrawn", "cancelled", "n/a", "not applicable", "(?:not (?:yet )?)?due",
        "delayed", "superseded", "(?:part|partially|partly|not) (?:completed?|implemented)", "incomplete", "tbc",
        "outstanding", "awaiting", "(?:data|monitoring|for information) only", "for information", "no target(?: set)?",
        "(?:target )?not set", "contextual", "(?:un)?assigned", "annual", "baseline year", "new(?: indicator)?",
        "ar y gweill", "parhaus", "n/?a", "needs improvement", "no rag", "not rated", "monitor(?:ing)?",
    ),
}  # fmt: skip
"""Patterns of printed statuses; the first that matches decides. Those under None give no grade."""

DIRECTION_WORDS: dict[Direction, str] = {
    "improving": r"improv(?:ing|ed|ement)|better|positive|upwards?|moving in the right direction|gwell|gwella",
    "stable": r"stable|same|similar|unchanged|static|steady|maintain(?:ed|ing)|level|consistent|sustained|flat|constant"
    r"|neutral|no (?:significant |clear )?(?:change|movement|trend)|sefydlog|dim newid|yr un fath",
    "worsening": r"wors(?:e|en(?:ed|ing))|declin(?:e|ed|ing)|deteriorat(?:ed|ing|ion)|reducing|negative|downwards?"
    r"|gwaeth|gwaethygu|dirywio",
}
"""Directions of travel in words."""

ADDED_DIRECTIONS: WordList[Direction] = WordList("directions", key=word_or_symbol)
"""The directions of travel that a profile adds."""

ARROWS: dict[str, Arrow] = {
    **dict.fromkeys("↑⬆⇑⇧▲△▴▵🔼⏫🡅🡑🠉🠕↗⬈⇗➚⤴🡕🡽\uf0e9\uf0e1\uf0f1\uf0ec\uf0e4", "up"),
    **dict.fromkeys("↓⬇⇓⇩▼▽▾▿🔽⏬🡇🡓🠋🠗↘⬊⇘➘⤵🡖🡾\uf0ea\uf0e2\uf0f2\uf0ee\uf0e6", "down"),
    **dict.fromkeys("→➔➜➡⇒⇨▶►▷▸←⬅⇐⇦◀◄↔⬌⇔⟷⇄⇆🡆🡒🠊🡄═=\uf0e8\uf0e0\uf0f0\uf0e7\uf0df\uf0ef\uf0f3", "level"),
}
"""Unicode arrows, and those of symbol fonts at their private-use code points."""

WINGDINGS: dict[str, dict[Arrow, str]] = {
    "wingdings3": {"up": "prhk#", "down": "qsim$", "level": 'tugfn"!1'},
    "webdings": {"up": "5", "down": "6", "level": "34"},
    "wingdings": {"up": "éáñìä", "down": "êâòîæ", "level": "èçàßðó"},
}
"""The letters for which symbol fonts draw arrows, by font."""

TICKS = "✅✔✓☑\uf0fc\uf0fe"
CROSSES = "❌❎✘✗☒\uf0fb\uf0fd"

STATUS_SYMBOLS: dict[str, Status] = {
    **dict.fromkeys("🟢🟩😀😃😊🙂☺\uf04a" + TICKS, "green"),
    **dict.fromkeys("🟠🟧🟡🟨😐\uf04b", "amber"),
    **dict.fromkeys("🔴🟥☹🙁\uf04c" + CROSSES, "red"),
    **dict.fromkeys("🔵🟦", "blue"),
    **dict.fromkeys("⚫⚪", "grey"),
}
"""Symbols that are a status by themselves: coloured discs and squares, ticks and crosses, faces."""

DISCS = "🟢🟩🟠🟧🟡🟨🔴🟥"
"""The symbols that are a grade wherever they are. A tick or a face is one only in a status column."""

RAG_NAMES = ("red", "amber", "green")
GRADE_NAMES = tuple(name for name, status in COLOUR_WORDS.items() if status in GRADES)
"""Those three, and the other names for them."""
NAMING_COLOURS = frozenset(("green", "yellow", "orange", "blue"))
"""Without a red or an amber among them, these more often name routes or zones than rate them."""

# Patterns in lower case that find a status inside a longer text. `read_status` says what a match means.
RAG_NAME = "|".join(RAG_NAMES)
GRADE_NAME = "|".join(GRADE_NAMES)
PROGRESS_TERM = r"o(?:n|ff)[\ -]t(?:rack|arget)|at\ risk"
RAG_TERM = f"{RAG_NAME}|{PROGRESS_TERM}"
"""The statuses that a log of actions does not use."""
GROUP_TERM = r"""(?: (?:on|off|not\ on|(?:not\ )?meeting|above|behind|below)[\ -](?:track|target|schedule)
                   | near\ target | at\ risk | within\ tolerance | overdue | delayed | in\ progress | on\ hold
                   | outstanding | not\ (?:yet\ )?(?:started|due) | (?:not\ )?(?:completed?|implemented|achieved|met)
                   | closed )"""
"""The statuses that may describe a group: "Actions behind schedule". "Good" and "critical" mean other things there."""

_RAG_TERM = regex.compile(rf"(?i)\b(?:{RAG_TERM})\b")
_STATUSES = tuple(STATUS_WORDS)  # by the number of the matching group
_DIRECTIONS = tuple(DIRECTION_WORDS)
_STATUS = regex.compile("|".join(f"({'|'.join(patterns)})" for patterns in STATUS_WORDS.values()))
_DIRECTION = regex.compile(  # not verbose, because `DIRECTION_WORDS` has literal spaces
    r"(?:(?:performance|is|has|the|getting|yn|remain(?:s|ed)|stay(?:ing|ed)) )*"  # "performance is getting better"
    rf"(?:{'|'.join(f'({words})' for words in DIRECTION_WORDS.values())})"  # a group for each direction
    r"(?: performance| trend)?"  # "downward trend"
)
_RISK_CHANGE = regex.compile(
    r"""(?:risk\ )?
        (?: (?P<more> increas(?:e|ed|ing) | up(?:wards?)? | rising | higher )  # "risk increased"
          | (?:decreas|reduc)(?:e|ed|ing) | down(?:wards?)? | falling | lower  # "lower risk"
        ) (?:\ risk)?""",
    regex.VERBOSE,
)
_MAX_LENGTH = 60  # characters of a status or direction
_FIRST_WORD = regex.compile(r"\p{L}+|\p{N}")
# A whole word: "red", but not "deferred" or "red2".
_COLOUR = regex.compile(rf"(?<![\p{{L}}\p{{N}}])(?:{'|'.join(COLOUR_WORDS)})(?![\p{{L}}\p{{N}}])")
_CHANGE = regex.compile(
    rf"""(?P<now>{RAG_NAME})\ \((?:was\ |previously\ |q[1-4]:?\ )?(?P<before>{RAG_NAME})\)     # Green (Amber)
      | (?P<now>{RAG_NAME})[\ ,–-]+(?:was|previously|from)\ (?P<before>{RAG_NAME})             # Red, was Amber
      | (?P<before>{RAG_NAME})(?:\ ?(?:→|->|>)\ ?|\ to\ |,?\ now\ )(?P<now>{RAG_NAME})         # Amber to Green""",
    regex.IGNORECASE | regex.VERBOSE,
)
# "Green/Red", "RED moving to AMBER", "Red - changed to Amber". In "Amber, close to Red" the rest is a comment.
_TWO_GRADES = regex.compile(rf"(?i)(?:{RAG_NAME})(?:\W+| \w+ to |\W+\w+ed to )(?:{RAG_NAME})")
_STATUS_LABEL = regex.compile(r"\b(?:B?RAG(?: [Ss]tatus| [Rr]ating)?|Status|Rating)$")
_ARROW_CHARACTERS = "".join(ARROWS)
_SYMBOL_CHARACTERS = "".join((*ARROWS, *STATUS_SYMBOLS, "●⬤■★◆\ufe0f"))
_TRIM = " .:;,-–—()[]*\"'“”"
_RATED = "b?rag|status|rating|rated"
_LABEL_WORDS = regex.compile(
    rf"""  ^ (?: (?: current | overall | light | dark | action | project | progress | performance | statws | {_RATED} )
                 \b [ :-]* )+  # before the status: "overall rag: amber", "dark green"
         | \b (?: (?:traffic\ )? light | circle | icon | square | triangle | star | dot | {_RATED} )
           $                   # after it: "red traffic light", "amber rated"
    """,
    regex.VERBOSE,
)
_PARTS = regex.compile(rf"[-/,;:()]|\band\b|(?<=^(?:{RAG_NAME})) (?=(?:{RAG_NAME})$)")  # also "Amber Red"
_TWO_INITIALS = [{("amber", "letter"), (other, "letter")} for other in ("red", "green")]  # "A/G"
_BREAK = regex.compile(r"\s*(?:[:;,.(/\[]|\s[-–—]|[-–—]\s|\bbut\b)\s*")
_MAX_ALT_TEXT = 90  # characters of an alternative text that describes an icon
_ICON = regex.compile(
    r"""\b (?: (?P<good> tick | check\ ?mark | thumbs\ up | smiley? )  # "a large tick", "smiley face"
             | (?P<bad> cross | thumbs\ down | frown )                 # "thumbs down sign"
           ) \b""",
    regex.VERBOSE,
)
_ARROW_WORDS: dict[str, Arrow] = {
    **dict.fromkeys(("up", "upward", "upwards", "rising"), "up"),
    **dict.fromkeys(("down", "downward", "downwards", "falling"), "down"),
    **dict.fromkeys(("right", "left", "sideways", "horizontal", "level"), "level"),
}
_ARROW_WORD = regex.compile(rf"\b(?:{'|'.join(_ARROW_WORDS)})\b")
_ANSWER = regex.compile(
    r"""\s* (?: (?P<yes> yes | y | ydy )  # "Yes.", or in Welsh "Ydy"
              | (?P<partly> partly | partially | in\ part )
              | no | n | nac\ ydy         # "N", or in Welsh "Nac ydy"
            ) \s* \.?""",
    regex.IX,
)
_BRACKETS = regex.compile(r"\([^()]*\)|\?")
_TWO_LETTERS = regex.compile(r"\p{L}{2}")


@dataclass(frozen=True, slots=True)
class StatusText:
    """A status read from words.

    Attributes:
        status: What it means; None for one that gives no grade ("In progress").
        raw: The words that state it, as printed.
        strength: "colour" for a colour's name, "letter" for one letter, "word" for anything else.
        rest: The text after it.
        previous: The earlier status printed with it, as in "Green (was Amber)".
    """

    status: Status | None
    raw: str
    strength: Strength
    rest: str = ""
    previous: Status | None = None


@cached(maxsize=4096)  # several rules test each cell, and a column has few distinct statuses
def read_status(text: str, *, leading: bool = True) -> StatusText | None:
    """Read the status a cell states.

    Args:
        text: The cell's text: "Green", "AMBER", "G", "On target", "Green - work is under way".
        leading: Whether a status followed by more words counts; else the text must be a status and nothing else.

    Returns:
        The status, or None where the text states none.
    """
    if len(text) == 1 and (added := STATUSES.get(text)):
        return StatusText(added, text, "word")
    if not could_start_with_status(text):
        return _trailing(text) if leading and ":" in text else None
    if len(text) <= _MAX_LENGTH:
        found = _with_previous(text) or _full_match(text)
        if found is not None:
            return found
    return (_leading(text) or _trailing(text)) if leading else None


def rag_grade(text: str) -> Status | None:
    """Red, amber or green, if a cell says so in the terms of RAG: "Amber", "G", "On track", but not "Overdue"."""
    found = read_status(text)
    if found is None:
        status = STATUS_SYMBOLS.get(text) if text in DISCS else None
    else:
        is_term = found.strength != "word" or _RAG_TERM.search(found.raw) or STATUSES.is_added(found.raw)
        status = found.status if is_term else None
    return status if status in GRADES else None


def are_other_colours(words: set[str]) -> bool:
    """Whether some colours in lower case are names, or weather warnings, which are mostly yellow and amber."""
    return words <= NAMING_COLOURS or words == {"yellow", "amber"}


def mentions_grade(text: str) -> bool:
    """Whether a text in lower case has the name of a grade, or a profile's status. Many have only "considered"."""
    for name in GRADE_NAMES:
        if name in text and re.search(rf"{name}\b(?<!\w{name})", text):  # `re` is fastest if a literal comes first
            return True
    return bool(STATUSES.find_added(text))


@cached(maxsize=4096)
def could_start_with_status(text: str) -> bool:
    """Whether a text's first word is the start of some status. This cheap test rules out nearly every other cell."""
    word = _FIRST_WORD.search(text)
    return word is not None and _could_start_status(word.group())


@cached(maxsize=4096)
def _could_start_status(word: str) -> bool:
    word = fold(word)
    if word in LETTERS or not _without_labels(word) or any(str(name).startswith(word) for name in STATUSES.meanings()):
        return True
    return _STATUS.fullmatch(word, partial=True) is not None


def _with_previous(text: str) -> StatusText | None:
    """A colour with the one it changed from: "Green (Amber)", "Red, was Amber", "Amber → Green"."""
    match = _CHANGE.fullmatch(text)
    if match is None:
        return None
    now = COLOUR_WORDS[match["now"].lower()]
    before = COLOUR_WORDS[match["before"].lower()]
    return StatusText(now, match["now"], "colour", previous=before)


def _trailing(text: str) -> StatusText | None:
    """A labelled status at the end of a comment: "The buyer withdrew. RAG: Amber"."""
    colon = text.rfind(":", -_MAX_LENGTH)
    label = _STATUS_LABEL.search(text, max(colon - _MAX_LENGTH, 0), colon) if colon > 0 else None
    found = _full_match(text[colon + 1 :]) if label is not None else None
    if label is None or found is None:
        return None
    return StatusText(found.status, found.raw, found.strength, text[: label.start()].strip())


@cached(maxsize=4096)
def _full_match(text: str) -> StatusText | None:
    """A text that is a status and nothing else: "Green", "RAG: G", "Amber/Green", "Complete - Green"."""
    printed = text.strip(" .:;,-–—\"'“”" + _SYMBOL_CHARACTERS)
    words = fold(printed).strip(_TRIM)
    if len(words) == 1 and not (printed.isupper() or len(text.strip()) == 1):
        return None
    meaning = _meaning(words) or _combined_meaning(words)
    return StatusText(meaning[0], printed, meaning[1]) if meaning else None


def _combined_meaning(words: str) -> tuple[Status | None, Strength] | None:
    """The meaning of several statuses in one cell. A colour outranks other words, and "Amber/Green" is amber."""
    parts = [_meaning(part.strip(_TRIM)) for part in _PARTS.split(words) if _without_labels(part)]
    meanings = {part for part in parts if part is not None}
    if None in parts:
        return None
    colours = {status for status, strength in meanings if strength == "colour"}
    if meanings in _TWO_INITIALS:
        return "amber", "letter"
    if len(colours) > 1:
        return ("amber", "colour") if len(colours) == 2 and "amber" in colours else None
    if colours:
        return colours.pop(), "colour"
    graded = {meaning for meaning in meanings if meaning[0] is not None} or meanings
    return graded.pop() if len(graded) == 1 else None


@cached(maxsize=1024)  # the same words recur in different cells
def _meaning(words: str) -> tuple[Status | None, Strength] | None:
    """The status that some words name, and the kind of wording."""
    for text in dict.fromkeys((words, _without_labels(words), words.replace("-", " "))):  # "on-track"
        if (status := STATUSES.meanings().get(text)) is not None:
            return status, "colour" if text in COLOUR_WORDS else "word"
        if text in LETTERS:
            return LETTERS[text], "letter"
        if (found := _STATUS.fullmatch(text)) is not None:
            return _STATUSES[(found.lastindex or 1) - 1], "word"
    return None


def _without_labels(words: str) -> str:
    """Remove words such as "status" and "rating"."""
    return _LABEL_WORDS.sub("", words.strip(_TRIM)).strip(_TRIM)


def _leading(text: str) -> StatusText | None:
    """A status followed by punctuation and more text: "Green: on track to open in May"."""
    start = text[: _MAX_LENGTH + 20]
    if _TWO_GRADES.fullmatch(start):  # either may be the present one
        return None
    for match in _BREAK.finditer(start):
        if match.start() == 0:
            continue
        opening = start[: match.start()]
        found = _with_previous(opening) or _full_match(opening)
        if found is not None and found.strength != "letter" and found.status is not None:
            if found.strength == "word" and match.group().strip() in ("/", ","):
                return None
            rest = text[match.end() :].strip()
            return None if is_progress(found, rest.rstrip(").")) else replace(found, rest=rest)
    first = text.split(" ", 1)
    if len(first) == 2 and first[0].isupper() and len(first[0]) > 2:  # "AMBER The supplier was late"
        found = _full_match(first[0])
        if found is not None and found.strength == "colour":
            return StatusText(found.status, found.raw, found.strength, first[1].strip())
    return None


def is_progress(status: StatusText, figure: str) -> bool:
    """Whether the figure beside a status shows that work is only partly done: "40% complete", "Complete (40%)"."""
    if status.status != "complete" or not figure.endswith("%"):
        return False
    percent = parse_float(figure[:-1].strip("<>≤≥- "))  # the dash of "Complete - 40%" is no minus
    return percent is not None and percent < 100


def read_answer(text: str, question: str) -> StatusText | None:
    """The status that yes or no gives under a header that names one: "Target met?"."""
    answer = _ANSWER.fullmatch(text) if question else None
    header_status = _full_match(_BRACKETS.sub("", question)) if answer is not None else None
    if answer is None or header_status is None or header_status.status != "green":
        return None
    if answer["yes"]:
        return StatusText("green", text, "word")
    return StatusText("amber" if answer["partly"] else "red", text, "word")


@cached(maxsize=512)  # a column has few different values
def read_direction(text: str, *, of_risk: bool = False) -> Direction | None:
    """Read a direction of travel in words: "Improving", "No change"; None if the text gives none.

    Args:
        text: The cell's text.
        of_risk: Whether it describes a risk, which gets worse by increasing.
    """
    if ADDED_DIRECTIONS.added and (added := ADDED_DIRECTIONS.get(text.strip(_TRIM + _ARROW_CHARACTERS) or text)):
        return added
    if not has_words(text):
        return None
    if of_risk and (change := _RISK_CHANGE.fullmatch(fold(text.strip(_TRIM + _ARROW_CHARACTERS)))) is not None:
        return "worsening" if change["more"] else "improving"
    found = _DIRECTION.fullmatch(fold(text.strip(_TRIM + _ARROW_CHARACTERS))) if 0 < len(text) <= _MAX_LENGTH else None
    return _DIRECTIONS[(found.lastindex or 1) - 1] if found is not None else None


def read_arrow(text: str, font: str = "") -> Arrow | None:
    """Read an arrow in a cell that holds nothing else but perhaps a number; None without one.

    Args:
        text: The cell's text.
        font: PostScript name of its font; symbol fonts draw arrows for letters.
    """
    arrows: set[Arrow] = set() if text.isascii() else {ARROWS[c] for c in text if c in ARROWS and c != "="}
    if text.lower() in ("up", "down"):
        return _ARROW_WORDS[text.lower()]
    if not arrows and text.strip() in ("=", "==", "<>", "<->"):
        return "level"
    if {"up", "down"} <= arrows:
        return None
    if arrows:
        return next(iter(arrows - {"level"}), "level") if len(text) < 30 else None
    symbol = text.strip()
    if not 0 < len(symbol) < 3:
        return None
    name = font.replace("-", "").replace(" ", "").casefold()
    drawn = next((glyphs for key, glyphs in WINGDINGS.items() if name.startswith(key)), {})
    return next((arrow for arrow, letters in drawn.items() if symbol[0] in letters), None)


def status_described(text: str) -> Status | None:
    """The status in the alternative text of an icon: "Green tick", "Red circle", "RAG status: amber"."""
    if not 0 < len(text) <= _MAX_ALT_TEXT:
        return None
    words = fold(text)
    named = {COLOUR_WORDS[match.group()] for match in _COLOUR.finditer(words)}
    if named:
        return next(iter(named)) if len(named) == 1 else None
    found = read_status(text, leading=False)
    if found is not None and found.strength == "word":
        return found.status
    match = _ICON.search(words)
    if match is None:
        return None
    return "green" if match["good"] else "red"


def arrow_described(text: str) -> Arrow | None:
    """Where an arrow points by its alternative text: "Up arrow", "Arrow pointing down"; None if it is not an arrow."""
    words = fold(text)
    if len(text) > _MAX_ALT_TEXT or "arrow" not in words:
        return None
    arrows = {_ARROW_WORDS[word] for word in _ARROW_WORD.findall(words)}
    return arrows.pop() if len(arrows) == 1 else None


def has_words(text: str) -> bool:
    """Whether a text holds a word of more than one letter."""
    return _TWO_LETTERS.search(text) is not None


def is_status(text: str) -> bool:
    """Return whether a text is a status and nothing else."""
    return read_status(text, leading=False) is not None
