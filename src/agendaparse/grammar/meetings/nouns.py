"""The one list of nouns for a committee or another body. Each group includes those before it.

The words are in lower case and the patterns in title case, without word boundaries.
"""

from agendaparse.grammar.lazy_regex import any_title_case

# A council has several of each, so the noun alone names none. A new noun usually belongs here.
COMMITTEE_NOUNS = ("committee", "sub-committee", "subcommittee", "panel", "board", "forum", "commission")
COMMITTEE = any_title_case(COMMITTEE_NOUNS)
COMMITTEE_OR_CABINET = any_title_case((*COMMITTEE_NOUNS, "cabinet"))  # not "council", which is in every letterhead
COMMITTEE_OR_EXECUTIVE = any_title_case((*COMMITTEE_NOUNS, "cabinet", "executive"))  # where no post can be meant
MEETING_NOUN = any_title_case((*COMMITTEE_NOUNS, "cabinet", "council"))  # not "executive", which is also a post
PARENT_BODY = any_title_case(("council", "cabinet", "executive"))  # to which a committee recommends
OWN_BODY = any_title_case(("council", "committee", "panel", "meeting"))  # after "Chair of the"; a board may be another
BODY_NOUNS = (*COMMITTEE_NOUNS, "cabinet", "council", "executive")
BODY_NOUN = any_title_case(BODY_NOUNS)

# These give their views, but have no vote.
CONSULTED = "(?:residents|neighbours|respondents|consultees|objectors|responses?)"

# These need the capitals of a name, unlike "delegated authority". A Welsh name starts with its noun.
WELSH_HEADS = ("pwyllgor", "is-bwyllgor", "bwrdd", "cyngor", "fforwm", "gweithgor", "y cabinet")
DECIDING_NOUNS = (
    *BODY_NOUNS, *WELSH_HEADS, "sub committee", "assembly", "authority", "review body", "task group", "working group",
    "working party",
)  # fmt: skip
DECIDING_NOUN = any_title_case(DECIDING_NOUNS)

# These also name parties and firms, so they count only where a body is expected.
ANY_BODY_NOUN = any_title_case((*DECIDING_NOUNS, "group", "partnership", "trustees"))

# These name a body without any noun. Each English education authority has a Standing Advisory Council on Religious
# Education.
BODY_ACRONYMS = ("sacre",)

SERVICE_WORDS = frozenset(  # the name of a department or a committee may have only these: "Finance and Resources"
    """and adult children city civic commercial commissioning communities corporate culture customer democratic
    development economy economic education enterprise environment environmental families finance governance growth
    health highways housing infrastructure law learning legal leisure lifelong neighbourhoods operations people place
    planning property protection public regeneration regulatory resources roads services social care support
    sustainability transformation transport wellbeing young""".split()
)
