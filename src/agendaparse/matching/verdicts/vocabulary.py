"""The words that matter when a decision is compared with a recommendation, and those that do not."""

from typing import Final, Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import DAY_WORDS, FULL_MONTHS, MONTHS
from agendaparse.grammar.names.words import MEMBER_TITLES
from agendaparse.grammar.synonyms import term_of
from agendaparse.grammar.values import ONES, TENS

Role = Literal[
    "small", "joint", "bracket", "word", "name", "sum", "percentage", "number", "time", "option", "appendix",
    "approves", "notes", "considers", "refuses", "not", "defers", "onward",
    "condition", "consultation", "exception", "amendment", "contrast", "reason", "aside",
]  # fmt: skip
"""What a word does. The rows: what is decided, what is done with it, and what starts a rider."""

FIGURES: Final = frozenset[Role]({"sum", "percentage", "number", "time"})
CONTENT: Final = FIGURES | frozenset[Role]({"word", "name", "option"})
QUALIFIERS: Final = frozenset[Role]({"condition", "consultation", "exception", "amendment", "contrast"})
"""The riders that change what is decided. The others only explain it."""
RIDERS: Final = QUALIFIERS | frozenset[Role]({"reason", "aside"})

_SMALL_WORDS = """
    a an any the that to of be is are was were been being it its their they them as at in on for by with this these
    those from into upon will shall should would may can has have had having do does did s st nd rd th which who
    there such so hereby also now then therefore further formally duly accordingly unanimously respect relation
    regard regarding relating concerning per each every given give gives gave take takes taken took make makes made
    set out outlined detailed described attached appended contained shown listed
    included above below within report reports paper content contents draft proposed proposal proposals following
    said effect go ahead proceed proceeds proceeded progressed pursued cabinet council committee sub board panel
    member members full resolve resolves resolved decide decides decided decision recommended recommendation
    recommendations ask asks asked request requests requested instruct instructs instructed invited
    sum amount namely therein thereof herein forthwith own respective his her our whose where whereby via through
    throughout toward towards onto across both hereto thereto thereon thereafter aforementioned abovementioned
    undernoted pursuant accordance enclosed referenced
"""
_ROLES: Final[dict[Role, str]] = {
    "small": " ".join((_SMALL_WORDS, *map(str.lower, MEMBER_TITLES))),
    "approves": """approve approves approved approving approval agree agrees agreed agreement adopt adopts adopted
        adoption endorse endorses endorsed endorsement accept accepts accepted support supports supported granted
        confirm confirms confirmed ratify ratifies ratified uphold upholds upheld""",
    "notes": "note notes noted noting receive receives received acknowledge acknowledges acknowledged welcome welcomed",
    "considers": "consider considers considered consideration reconsidered discuss discussed scrutinise scrutinised",
    "refuses": """reject rejects rejected refuse refuses refused decline declines declined overrule overruled dismiss
        dismissed abandon abandoned oppose opposes opposed""",
    "not": "not no never neither cannot unable",
    "defers": "defer defers deferred postpone postpones postponed adjourn adjourned",
}
ROLE_OF_WORD: Final = {word: role for role, words in _ROLES.items() for word in words.split()}

NUMBER_OF_WORD: Final = {
    **{word: number for number, word in enumerate(ONES)},
    **{word: 10 * tens for tens, word in enumerate(TENS, 2)},
    **DAY_WORDS,
}
MONTH_OF_WORD: Final = {word: FULL_MONTHS[number - 1].lower() for word, number in MONTHS.items()}


def _terms(words: str) -> frozenset[str]:
    return frozenset(map(term_of, words.split()))


UNCHANGED: Final = r"""(?: with\ no | without (?:\ any)? ) \ (?:further\ )?
    (?: amendment | change | modification | alteration ) s? \b"""
"""A verbose pattern for the words that deny any change to what is agreed."""
NO_CHANGE: Final = regex.compile(UNCHANGED, regex.IX)
CALL_IN: Final = r"""subject\ to\ (?: (?!and\b) [\w-]+ \  ){0,9} call[-\ ]?in \b
    (?: \ (?: period | process | procedure | provision | arrangement ) s? \b )?"""
"""A verbose pattern for the wait that follows any executive decision, and is no condition of the meeting's."""
CHANGES: Final = _terms("amendment change modification alteration")
RESTATING: Final = _terms("hundred thousand total plus")
"""Words with which another figure may be the same amount: "two thousand", "a total of £400", "inflation plus 1%"."""
PERIODS: Final = _terms("day week fortnight month quarter year")
TIMES: Final = PERIODS | _terms(
    "monday tuesday wednesday thursday friday saturday sunday weekday weekend spring summer autumn winter"
)
BOUNDS: Final = _terms("initial maximum limit cap")
"""Words that may just describe a figure that was recommended: "a maximum of £500" for "up to £500"."""
LIMITS: Final = BOUNDS | _terms("only trial pilot experimental temporary restrict principle phase")
"""Words that narrow what is agreed."""
COMPARISONS: Final = _terms("reduce increase revise lesser higher shorter longer period between during")
"""Words that come with a changed figure."""
_ENDING = _terms(
    "close end cease stop withdraw remove demolish sell abolish terminate revoke discontinue cancel fell scrap"
)
_PUTTING_OFF = _terms("consult explore investigate review examine revisit feasibility minded pause delay suspend")
_DEGREES = _terms("before until some more less over minimum permanent free without off half part least")
CONTRASTS: Final = _DEGREES | _ENDING | _PUTTING_OFF | LIMITS
"""Words that change a decision, however long it is."""
PROVISOS: Final = _terms("if after once when while")
"""Words that change a decision if it adds them. A clerk often drops them."""
CARRYING_OUT: Final = _terms("allocate implement introduce provide fund use release undertake carry apply pay")
"""Verbs that may stand for "approve": "that £500 be allocated"."""
FILLERS: Final = _terms("officer formal revise update new final current latest relevant necessary appropriate under")
"""Words that a clerk may put before a subject without changing it."""
CHOOSING_VERBS: Final = _terms("delegate appoint nominate elect award consult")
"""Verbs whose object is a person or a firm."""
POSTS: Final = _terms("director head officer manager chief executive leader holder lead chair mayor clerk solicitor")
STAND_INS: Final = _terms("monitoring proper portfolio bidder supplier tenderer contractor provider")
"""Words of a role or a code name, whose holder the minutes may name: "the Monitoring Officer", "Supplier B"."""
BOILERPLATE: Final = _terms("call period expiry condition usual")
"""A rider with only these words changes nothing: "subject to the usual conditions"."""

_RAISING = _terms("increase")
_LOWERING = _terms("reduce cut")
KEEPING: Final = _terms("keep remain stay continue maintain open unchanged freeze current existing present level same")
OPPOSITES: Final = ((_ENDING, KEEPING), (_RAISING, KEEPING), (_LOWERING, KEEPING), (_RAISING, _LOWERING))
DIRECTIONS: Final = _ENDING | _RAISING | _LOWERING | KEEPING
INACTION: Final = _terms("action change time stage present")
"""What a refusal may add: "that no action be taken on the tolls at this time"."""
