"""Reduce a clause or a decision to what it says, without its tense, voice, numbering or spelling of figures."""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple, cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import DAY_WORDS, FULL_MONTHS, find_dates, parse_time
from agendaparse.grammar.numbers.sums import with_plain_sums
from agendaparse.grammar.synonyms import term_of
from agendaparse.grammar.text import fold
from agendaparse.grammar.values import ONES, TENS
from agendaparse.matching.titles import Terms
from agendaparse.matching.verdicts.vocabulary import (
    CALL_IN,
    CONTENT,
    MONTH_OF_WORD,
    NUMBER_OF_WORD,
    RIDERS,
    ROLE_OF_WORD,
    TIMES,
    UNCHANGED,
    Role,
)

_LABEL = r"(?: \d{1,3} (?:\.\d{1,3}){0,3} [a-z]? | [a-z] | [ivx]{2,4} ) \b"
_APPENDIX_LABEL = rf"['‘]? (?: {_LABEL} | (?:{'|'.join(ONES[1:10])}) \b ) ['’]?"
_TENS_AND_UNITS = rf"(?:{'|'.join(TENS)})[ -](?:{'|'.join((*ONES[1:10], *list(DAY_WORDS)[:9]))})\b"
_PHRASE = re.compile(  # `re` is three times as fast as `regex` here
    rf"""\ ? (?: (?<![\w£.]) (?:
      (?P<appendix> (?: appendi(?:x|ces) | annexe?s? ) \  {_APPENDIX_LABEL}
                    (?: (?:,|\ and|\ &|\ to)\ (?!a\ ){_APPENDIX_LABEL} ){{0,9}} )
    | (?P<option> option \  (?: {_LABEL} | (?:one|two|three|four|five)\b ) )
    | (?P<small> (?: para(?:graph)? | section | table | recommendation | resolution | page ) s? \  \(? {_LABEL} \)?
                 (?: (?:,|\ and|\ &|\ to|\ ?[-–])\ ?\d[\d.]{{0,8}} ){{0,9}}
        | \d{{1,2}} (?:\.\d{{1,2}}){{0,2}} (?= \ (?: above | below ) (?: [,.;] | $ ) )   # "in line with 2.1 above"
        | \( (?: annex | appendix | see | copy ) [^()]{{0,80}} \)   # "(see page 4)"
        | (?: ^ \d{{1,2}}[a-z]? | \(? (?: [a-z] | [ivx]{{2,4}} ) | \(\d{{1,2}} ) [.)] (?=\s|$)   # a label
        | (?: rather\ than | instead\ of ) \ (?: [^,;] | ,(?=\d) ){{1,80}} | no (?= \ decision\ be\ (?: taken | made ) )
        | (?! approved | agreed | noted | refused | rejected | deferred ) [a-z]{{3,20}}ed
          (?= \ (?: in | at )\ (?: section | para | appendix | table | th(?:e|is)\ report ) )  # "costed in table 2"
        | {UNCHANGED} | (?: not\ (?:be\ )? )? {CALL_IN}
        | with\ immediate\ effect | on\ behalf\ of | for\ the\ purposes?\ of
        | (?: plus | \+ )\ vat | as\ soon\ as\ (?: possible | practicable )
        | (?: but\ )? not\ limited\ to | (?: no | not )\ (?: later | more )\ than | not\ (?: to\ )? exceed\w*
        | or\ not\b | (?<!be\ ) (?: submitted | presented | circulated ) \b
        | no\.?(?=\ ?\d) | up\ to\b | as\ (?:well\ as|follows) | (?: to | of )\ the(?:se)?\ minutes
        | agree[sd]?\ (?= that\b | to\ note | to\ receive ) )
    | (?P<considers> (?: reviews? | examines? | comments?\ (?:up)?on | comments? )
                     (?= (?:,|\ and)
                         \ (?: agree | approve | note | endorse | adopt | consider | comment | recommend ) ) )
    | (?P<defers> (?: refer(?:red)? | sent )\ (?:the\ \w+\ )? back | held\ over | put\ off
        | stands?\ (?: over | deferred | adjourned )
        | continue (?= \ consideration | \ the\ (?: item | matter | report | application ) )
        | continued (?= \ to\ (?:\w+\ ){{1,3}} meeting ) | (?<=no\ decision\ be\ ) (?: taken | made ) )
    | (?P<onward> (?<!is\ ) (?: recommend(?:s|ed|ation)? | refer(?:s|red)? | commend(?:s|ed)? | forward(?:s|ed)? )
                  (?= (?: (?:\ [\w'’-]+){{0,8}}? \ to | \ that )
                      \ (?:the\ )? (?:\w+\ )? (?: council | cabinet | executive )\b
                      (?! \ member | \ director | \ tax ) ) )
    | (?P<condition> subject\ (?:also\ )? to | provid(?:ed|ing)\ that | on\ (?:the\ )? (?: condition | understanding )
        | conditional\ (?:up)?on | with\ the\ (?: proviso | caveat ) | (?: so | as )\ long\ as | only\ if | unless
        | (?<=ed\ ) provided | (?<=,\ ) provided ) \b
    | (?P<consultation> (?: in | after | following )\ (?: consultation | conjunction | agreement | liaison )\ with
        | after\ consulting ) \b
    | (?P<exception> except(?:ing)? | excluding | save\ (?: for | that ) | other\ than | apart\ from
        | with\ the\ (?: exception | exclusion | omission | removal | deletion ) ) \b
    | (?P<amendment> as\ (?: amended | modified | altered ) | with\ the\ (?: addition | inclusion )
        | with\ (?:\w+\ ){{0,2}} (?: amendments? | modifications? | changes? | alterations? ) ) \b
    | (?P<contrast> but ) \b
    | (?P<reason> because | on\ the\ grounds? | in\ (?: view | light )\ of | due\ to | owing\ to | in\ order | so\ that
        | so\ as | pending | to\ (?: allow | enable ) | for\ the\ (?:following\ )? reasons?
        | as\ (?: it | they | there )
        | having\ (?: considered | noted | heard | (?:had\ )? (?:due\ )? regard | taken ) | contrary\ to
        | (?<=,\ ) noting ) \b
    | (?P<sum> £\d+\.\d\d )
    | (?P<percentage> \d{{1,3}} (?:\.\d{{1,4}})? ) \ ? (?: % | per\ ?cent\b )
    | (?P<time> \d\d? (?: [.:]\d\d )? \ ? [ap]\.?m\b | \d\d:\d\d ) )
    | (?P<number> \d{{1,3}} (?:,\d{{3}}){{1,4}} | \d{{1,12}} (?:\.\d{{1,6}})? | {_TENS_AND_UNITS} )
    | (?P<aside> \( | ,\ which\b ) | (?P<joint> [,&] | and\b ) | (?P<bracket> \) )
    | (?P<word> [^\W\d_]+ ) )""",
    re.VERBOSE,
)
_LEFT_OUT = re.compile(  # "(HRA)", "report by the Director of Place", a firm's "Limited", "Housing Act 1985"
    r"\([A-Z]{2,8}s?\)|[Rr]eport (?:by|of|from) the [A-Z]\w+(?:(?: (?:of|for|and))? [A-Z]\w+){0,6}"
    r"|L(?:td|imited)\b(?! [A-Z]| to\b)|(?:\b[A-Z][a-z]{1,20} (?:and )?){1,5}Act,? \d{4}"
)
_NUMBERING = re.compile(  # "R1.", "A:", and the number of a decision in "71/2032 The Cabinet agreed"
    r"^\W*(?:[A-Z]{0,4}\d[\w./]{0,12}(?:[.):]|(?= (?:The|That|that|To|It)\b))|[A-Z]:)(?= )"
)
_POST_OF_DEPARTMENT = re.compile(  # "Director of Care, Health and Housing" is one name, and no list
    r"\b(?:Director|Head|Member|Holder|Officer|Manager)(?: of| for|,| [-–])(?:(?:,| and| &)? [A-Z][\w’']{1,20}){1,8}"
)
_JOINT = re.compile(r",| and\b| &")
_LISTED = re.compile(  # in the marks of `_mark`; "be approved and signed" is no list
    r"(?<!v) ,?&x | x,?&(?!v) | (?<=[,t]) ,x+,[tx]+,?&", re.VERBOSE
)
_DIGIT = re.compile(r"\d")
_NUMERIC_DATE = re.compile(r"\d[-./]\d\d?[-./]\d")
_SPAN_OF_YEARS = regex.compile(r"\b(20\d\d) ?[-–/] ?(\d\d)\b")
_PERIOD = regex.compile(
    rf"(?i)\b(\d{{1,3}}|{_TENS_AND_UNITS}|{'|'.join((*ONES, *TENS))})[ -](?:calendar |clear )?(day|month)s?\b"
)
_LONGER_UNITS = {"day": (7, "week"), "month": (12, "year")}
_DETERMINERS = frozenset("the a an of any its previously".split())  # "the approved budget", "of refuse"
_GOVERNING_VERBS = frozenset("note notes consider considers".split())  # what follows is their object
_VERBS = frozenset[Role]({"approves", "notes", "considers", "refuses", "not", "defers", "onward"})


class Word(NamedTuple):
    """A word or a phrase in the form for comparing, with its role and that of the rider that it is in."""

    text: str
    role: Role
    rider: Role | None = None


class Wording:
    """What a text says.

    Attributes:
        words: All its words, in order.
        terms: Those that say what is decided.
        verbs: The roles of its verbs of deciding, without those in riders.
        negations: How many of these verbs refuse or deny.
    """

    __slots__ = ("negations", "terms", "verbs", "words")

    def __init__(self, words: tuple[Word, ...]) -> None:
        """Summarise some words."""
        self.words = words
        self.terms: Terms = frozenset([word.text for word in words if word.role in CONTENT])
        verbs = [word.role for word in words if word.role in _VERBS and word.rider is None]
        self.verbs = frozenset(verbs)
        self.negations = verbs.count("not") + verbs.count("refuses")

    def having(self, *roles: Role) -> Terms:
        """Return the words that have some roles."""
        return frozenset([word.text for word in self.words if word.role in roles])

    def inside(self, *riders: Role | None) -> Terms:
        """Return the terms in some kinds of rider. None stands for the main statement."""
        return frozenset([word.text for word in self.words if word.rider in riders and word.role in CONTENT])

    def count(self, role: Role) -> int:
        """Return how many words have a role."""
        return sum(word.role == role for word in self.words)

    def sequence(self) -> list[str]:
        """Return the terms in order, with their repeats."""
        return [word.text for word in self.words if word.role in CONTENT]

    def passives(self) -> Terms:
        """Return the ordinary words that follow "be"."""
        pairs = pairwise(self.words)
        return frozenset(word.text for before, word in pairs if before.text == "be" and word.role == "word")

    def places(self, terms: Terms) -> set[tuple[str, str]]:
        """Return the pair of terms on either side of each of some terms."""
        texts = ["", *self.sequence(), ""]
        return {(texts[index - 1], texts[index + 1]) for index, text in enumerate(texts) if text in terms}

    def neighbours(self, terms: Terms) -> set[str]:
        """Return the terms beside some terms, and the very next words, which may be their units."""
        following = {word.text for before, word in pairwise(self.words) if before.text in terms}
        return following.union(*self.places(terms)) - {""}

    def lists(self, terms: Terms) -> bool:
        """Return whether a run of some terms is a whole entry of a list, as "carers" is in "children and carers"."""
        words = [word for word in self.words if word.role in CONTENT or word.role in ("joint", "approves")]
        marks = "".join(_mark(word, terms) for word in words)
        return _LISTED.search(marks) is not None


def _mark(word: Word, terms: Terms) -> str:
    """One character for a word: x for one of some terms, t for another term, v for a verb, and the joints."""
    if word.role == "joint":
        return "," if word.text == "," else "&"
    if word.role == "approves":
        return "v"
    return "x" if word.text in terms else "t"


@lru_cache(maxsize=8192)
def wording_of(text: str) -> Wording:
    """Read a text. A rider, such as "subject to a survey", lasts until the next one or until the main verb."""
    words = list(_with_main_verbs(_words_in(_with_plain_figures(_NUMBERING.sub("", text)))))
    return Wording(tuple(_with_riders(words)))


def _with_main_verbs(words: Sequence[Word]) -> Iterator[Word]:
    """The words, in which a verb keeps its role only if it says what the meeting does.

    It does not in "the approved budget", or in "consider an application for a licence to be granted".
    """
    is_governed = False
    for index, word in enumerate(words):
        if word.role not in _VERBS or word.role == "not":
            yield word
            continue
        before = words[max(index - 2, 0) : index]
        is_adjective = bool(before) and before[-1].text in _DETERMINERS
        if is_adjective or (is_governed and not _starts_predicate(before)):
            yield Word(word.text, "word" if word.role in ("refuses", "defers") else "small")
        else:
            is_governed = word.text in _GOVERNING_VERBS
            yield word


def _starts_predicate(before: Sequence[Word]) -> bool:
    """Whether two words lead to a main verb, as "and then" and "plan be" do, unlike "to be"."""
    if any(word.role == "joint" for word in before):
        return True
    return before[-1].text == "be" and before[0].text not in ("to", "will", "would", "may")


def _with_riders(words: Sequence[Word]) -> Iterator[Word]:
    """Each word with the rider that it is in."""
    rider: Role | None = None
    has_subject = False
    for index, word in enumerate(words):
        if word.role == "aside":
            rider = rider or "aside"
        elif word.role in RIDERS:
            rider = word.role
        elif rider == "aside" and word.text in (")", ","):
            rider = None
        elif word.role in _VERBS and any(near.text == "be" for near in words[index - 1 : index + 2]):
            rider = None  # "that, subject to a survey, it be approved"
        elif rider == "reason" and word.text == "," and not has_subject:
            rider = None  # "having heard the objectors, to make the order"
        if rider is None and word.role in CONTENT:
            has_subject = True
        yield word._replace(rider=rider) if rider else word


def _with_plain_figures(text: str) -> str:
    text = _PERIOD.sub(_in_longer_unit, text)
    if not _DIGIT.search(text):
        return text
    for found in reversed(find_dates(text) if _NUMERIC_DATE.search(text) else []):  # others are compared as words
        date = f"{found.date.day} {FULL_MONTHS[found.date.month - 1]} {found.date.year}"
        text = text[: found.start] + date + text[found.end :]
    return with_plain_sums(_SPAN_OF_YEARS.sub(lambda found: f"{found[1]} 20{found[2]}", text))


def _in_longer_unit(period: regex.Match[str]) -> str:
    """Whole weeks for days, and whole years for months."""
    size, unit = _LONGER_UNITS[fold(period[2])]
    count, rest = divmod(_value_of(fold(period[1])), size)
    return period[0] if rest else f"{count:g} {unit}"


def _value_of(number: str) -> float:
    """The value of "1,250" or "twenty-five"."""
    if number[0].isalpha():
        return sum(NUMBER_OF_WORD[word] for word in number.replace("-", " ").split())
    return float(number.replace(",", ""))


def _words_in(text: str) -> list[Word]:
    """The phrases are found in lower case, which is twice as fast as ignoring case."""
    text = _LEFT_OUT.sub(" ", text.replace("İ", "I"))  # the one letter that is longer in lower case
    text = _POST_OF_DEPARTMENT.sub(lambda post: _JOINT.sub("", post[0]), text)
    words = []
    for found in _PHRASE.finditer(text.lower()):
        role = cast("Role", found.lastgroup)
        start, end = found.span(role)
        if role == "word":
            words.append(_word(text[start:end], start == 0))
        else:
            words.append(Word(_plain_form(found[role], role), role))
    return words


def _plain_form(text: str, role: Role) -> str:
    """One spelling for a figure or a label: "1250" for "1,250", and "option 2" for "option two"."""
    if role in ("number", "percentage"):
        return f"{_value_of(text):.12g}{'%' if role == 'percentage' else ''}"
    if role in ("option", "appendix"):
        label = text.partition(" ")[2].strip("'‘’")
        return f"{role} {NUMBER_OF_WORD.get(label, label)}"
    if role == "time":
        return str(parse_time(text) or text)
    return text


@lru_cache(maxsize=65_536)
def _word(printed: str, is_first: bool) -> Word:
    word = fold(printed)
    if word in MONTH_OF_WORD and printed[0].isupper():
        return Word(MONTH_OF_WORD[word], "time")
    if word in ROLE_OF_WORD:
        return Word(word, ROLE_OF_WORD[word])
    if word in NUMBER_OF_WORD:
        return Word(str(NUMBER_OF_WORD[word]), "number")
    if term_of(word) in TIMES:
        return Word(term_of(word), "time")
    return Word(term_of(word), "name" if printed.istitle() and not is_first else "word")
