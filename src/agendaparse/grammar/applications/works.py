"""Words for works on buildings and trees, which seldom describe a council's other business."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.streets import CERTAIN_STREET_WORDS

_SPECIES = regex.any_of(
    "acer alder apple ash beech birch cedar cherry chestnut conifer cypress elm eucalyptus fir hawthorn hazel holly "
    "hornbeam laburnum larch laurel leylandii lime magnolia maple oak pear pine plum poplar rowan spruce sycamore "
    "walnut willow yew".split()
)
_TREE_WORK = r"""(?:
      fell|(?:re-?)?pollard|coppice|prune|crown|reduce|cut|trim|thin|lift
    | remove(?!\ (?:\w+\ ){0,2}(?:garage|porch|conservatory|extension|chimney|roof|wall|shed|window|condition)s?\b)
)\b"""
TREE_BEFORE_WORKS = rf"""(?i:
    \b(?<!\b(?:the\ (?:\w+\ )?|(?:{regex.any_of(CERTAIN_STREET_WORDS)})\ ))  # "The Royal Oak" is a site
    (?:{_SPECIES})s?(?:\ trees?)?\ ?[-–—:]\ (?={_TREE_WORK})
    (?!(?:\w+\ ){{1,3}}(?:{_SPECIES})s?\b(?!\ ?[-–—:]))                      # and so is "Three Elms - fell one ash"
)"""
"""A species and the dash before what is to be done to it, for a verbose pattern: "Beech - |pollard"."""
_BUILDING_WORKS = regex.compile(
    r"""\b(?: erect(?:ion)? | const(?=\.\ of) | demoli(?:sh|tion) | conversion | change\ of\ use | alterations
            | (?:single|two|three|one|[123])[\ -]stor(?:e?y|ies)          # Storey is also a surname
            | (?<!\b(?:time|deadline)\ )
              extensions?(?!\ of\ (?!(?:the\ )?(?:existing|house|barn)))  # not "extension of the speed limit"
            | dwelling(?:house)?s? | conservatory | porch | dormers? | annexe | orangery | outbuildings? | carport
            | (?-i:garages?|stables?|bungalows?)                          # in capitals they are names
            | (?:new|detached|double)\ (?:garage|house)
            | replacement\ (?:windows?|roof) | works?\ to\ trees? | tree\ ?works?
            | ^fell | fell(?:ing)?\ (?:of|\d|one|two|three) | (?:re-?)?pollard | crown\ (?:reduc|lift|thin)\w*
    )\b""",
    regex.IX,
)
_OPENING = regex.compile(  # "New timber| garage", but not "Loss of light to the| conservatory"
    r"(?:(?!(?:of|to|for|on|in|at|by|from|about|against|re|regarding|concerning|no|residents?)\ )\S+\ ){0,3}", regex.IX
)
_PUBLIC_WORKS = regex.compile(
    r"""(?:(?!(?:with|and)\ )\S+\ ){0,5}   # not "Two dwellings with a footway"
        (?: speed | \d*mph | traffic | yellow\ line | junction | foot(?:way|path) | pavement | closure | bus
          | street\ ?light | bin | bench | notice\ ?board | (?:tele)?phone\ box | defibrillator
          | play\ (?:area|equipment)
        )(?:e?s)?\b""",
    regex.IX,
)


def names_building_works(text: str) -> bool:
    """Whether a text mentions works that need permission."""
    return _BUILDING_WORKS.search(text) is not None


def is_public_works(text: str) -> bool:
    """Whether works are on a highway or a council's own equipment: "Erection of a bus shelter"."""
    return _PUBLIC_WORKS.match(text) is not None


def starts_building_works(text: str) -> bool:
    """Whether such works are what a phrase is about."""
    works = _BUILDING_WORKS.search(text)
    return works is not None and _OPENING.fullmatch(text, 0, works.start()) is not None
