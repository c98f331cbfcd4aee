"""Describe the features of the paper classifier in words, for `inspect`."""

from agendaparse.grammar.meetings.paper_words import CUES

_CUE_NAMES = {  # the other cues have names that explain themselves
    "held": '"held on"',
    "to be held": '"to be held"',
    "decided by a body": '"made by" a cabinet or council',
    "arrangements": "information for the public",
    "when and where": "time and venue labels",
    "agenda verbs": '"To receive" or "To consider"',
    "present": "attendance labels",
    "decided": "decision cues",
    "moved": "movers and seconders",
    "narrative": "reported speech",
    "closed": '"the meeting closed"',
    "signed": "signature wording",
    "interests": "declarations of interest",
    "recommends": "recommendations",
    "report parts": "report headings",
    "application": "application details",
    "accounts": "accounting terms",
    "letter": "wording of a letter",
    "figures": "numbers",
}
_OTHER_FEATURES = {
    "first": "first paper in the file",
    "labels": "title block labels",
    "date at top": "date at the top",
    "time at top": "time at the top",
    "case at top": "planning case at the top",
    "numbered": "short numbered lines",
    "pages": "number of pages",
    "figures": "share of digits",
}
_POSITIONS = {" at top": " at the top", " in bookmark": " in the bookmark", " rate": "", " count": ""}


def describe_cue(cue: str) -> str:
    """Describe a key of `CUES`: "narrative" is "reported speech"."""
    return _CUE_NAMES.get(cue, cue)


def describe_feature(feature: str) -> str:
    """Describe a feature of `split.pages.features`. The rate and the count of a cue have the same description."""
    for suffix, position in _POSITIONS.items():
        if feature.endswith(suffix) and (cue := feature.removesuffix(suffix)) in CUES:
            return describe_cue(cue) + position
    return _OTHER_FEATURES.get(feature, feature)
