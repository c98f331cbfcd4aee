"""Words that show a recommendation in minutes to be advice to the meeting, and not the meeting's own decision."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import folded_words

MIN_REPEATED_SHARE = 0.9  # of the words of a recommendation that a decision must have to repeat it

_THE_ADVICE = r"the\s+(?:above\s+|officers?['’]?s?\s+)?recommendations?"
_ADOPTS = regex.compile(
    rf"""
      that\s+{_THE_ADVICE},?\s+(?:as\s+[^,.;]{{3,40}}?,?\s+)?be\s+(?:adopted|approved|agreed|accepted)\W*$
    | to\s+(?:adopt|approve|agree|accept)\s+{_THE_ADVICE}\W*$
    """,
    regex.IX,
)
_ADVICE_CUE = regex.compile(
    r"""
    (?: (?i:it\s+is\s+recommended) | It\s+was\s+recommended     # not "It was RECOMMENDED", which is a decision
      | (?i:recommendations?\s+to\s.+)                          # the caption of a referral from a committee
    )\W*""",
    regex.VERBOSE,
)
_ONLY_OUTCOME = regex.compile(r"(?:for\s+)?(?:approv(?:e|al)|refus(?:e|al)|grant|permit)\W*", regex.IX)
_PLAIN_RECOMMENDED = regex.compile(r"recommended\W*", regex.IX)
_DECIDES_TO_RECOMMEND = regex.compile(r"\b(?:agreed|resolved)\s+to\s+recommend\b", regex.IX)


def adopts_advice(decision: str) -> bool:
    """Return whether a decision is like "that the recommendation be adopted"."""
    return _ADOPTS.match(decision) is not None


def repeats_advice(decision: str, advice: str) -> bool:
    """Return whether a decision has nearly the same words as a recommendation, and the same numbers."""
    decided = set(folded_words(decision))
    advised = set(folded_words(advice))
    same_numbers = not any(word[0].isdecimal() for word in decided ^ advised)
    return same_numbers and len(decided & advised) >= MIN_REPEATED_SHARE * len(decided | advised)


def advises_outcome(recommendation: str) -> bool:
    """Return whether a recommendation is only the outcome that officers propose for an application: "Approval"."""
    return _ONLY_OUTCOME.fullmatch(recommendation) is not None


def is_advice_cue(cue: str) -> bool:
    """Return whether a cue introduces advice whenever another decision follows it: "It is RECOMMENDED"."""
    return _ADVICE_CUE.fullmatch(cue) is not None


def is_plain_recommended(cue: str) -> bool:
    """Return whether a cue is only "RECOMMENDED", without a subject or the body that it is addressed to."""
    return _PLAIN_RECOMMENDED.fullmatch(cue) is not None


def recommends_formally(cue: str) -> bool:
    """Return whether a cue is like "AGREED TO RECOMMEND", which only the meeting itself can do."""
    return _DECIDES_TO_RECOMMEND.search(cue) is not None
