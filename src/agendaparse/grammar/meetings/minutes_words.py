"""The vocabulary of minutes: names of bodies, standing items, group headings and closing words."""

import re
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.meetings.nouns import ANY_BODY_NOUN, DECIDING_NOUN, MEETING_NOUN
from agendaparse.grammar.names.titles import CHAIR, CLLR, VICE
from agendaparse.grammar.numbers.pages import RANGE_WORDS
from agendaparse.grammar.privacy.words import IN_PRIVATE, NOT_PUBLIC, PRIVATE
from agendaparse.grammar.text import contains_any

NAME_ENDING = rf"(?:{ANY_BODY_NOUN}|Court|Cabinet\sMember)"
"""A pattern for the end of the name of whoever holds a meeting."""

BODY: str = (
    r"(?:(?:\p{Lu}[\p{L}'’\-]*|&|and|of|for|the|,)\s+){0,12}?"
    rf"(?:(?:Sub|Joint)[\s-])?(?:{DECIDING_NOUN}|Committees|Trustees|(?=\p{{Lu}}++\b)(?i:{MEETING_NOUN}))\b"
)
"""A pattern for the name of a body."""

BODY_FOR: str = rf"{BODY}(?:\s+for\s+\p{{Lu}}\p{{L}}+(?:,?\s+(?:and\s+|&\s+)?\p{{Lu}}\p{{L}}+){{0,6}})?"
"""The same, with its remit as in "Committee for Parks and Leisure"."""

BODY_ALONE = regex.compile(rf"(?:the\s+)?(?:[\p{{L}}'’,&\-]+\s+){{0,12}}?{NAME_ENDING}", regex.IGNORECASE)
"""The name of a body in upper or lower case."""

OPENING_TITLE = regex.compile(r"(?:welcome(?!\s+to\b)|introductions?|call\s+to\s+order)\b", regex.IGNORECASE)
"""The start of the title of an item that opens a meeting."""

_STANDING_ITEMS = re.compile(  # in lower case, for which `re` is three times as fast as `regex` ignoring case
    r"""
    # Opening business
      welcome | present | apolog | substitut | declar\w*\s+of | disclos\w*\s+of | dispensation | election\s+of
    | call\s+to\s+order | conflicts?\s+of\s+interest
    | appointment | minutes\b | matters\s+arising | actions?\b | announcement | chair(?:man|person)?['’]?s\s
    | public\s+(?:question|forum|participation|session|speaking) | petitions? | questions?\b
    # Regular reports
    | reports?\b | update | clerk['’]?s | correspondence | letters\s+received | planning | highways
    | finance | financial | payments? | accounts? | budget | precept | work\s+(?:plan|programme)
    # Closing business
    | urgent | (?:any\s+)?other\s+business | a(?<!\w.)\.?o\.?(?:\w\.?){0,2}b\b | next\s+meeting | exclusion\s+of
    | re-?admi | adjournment
    # Welsh: apologies, declarations, minutes, finance, planning, correspondence, matters
    | ymddiheuriadau | datgan | cofnodion | cyllid | cynllunio | gohebiaeth | materion
    """,
    re.VERBOSE,
)

OTHER_BUSINESS_TITLE: regex.Pattern[str] = regex.compile(
    r"(?:a\.?\s?o\.?\s?(?:c\.?\s?)?b|any\sother\s(?:competent\s)?business)[.:]?", regex.IGNORECASE
)
"""The whole title of the item for other business: "AOB", "A.O.C.B."."""

GROUP_HEADING: regex.Pattern[str] = regex.compile(
    rf"""
      (?:{PRIVATE}|unrestricted|open|public|part\s+(?:[12AB]|I{{1,2}}|one|two))\s*
      (?:items?|business|session|matters|section|agenda|part)?
      \s*(?:$|[-–—:(]|\(?during\b)                                          # Exempt Items
    | part\s+(?:[12ABC]|I{{1,3}}|one|two)\b.*                                 # Part II Minutes
    | (?:items?|matters|business|reports)\s+
      (?:for|to\s+be|which|considered|taken|referred|requiring|from|{NOT_PUBLIC})\b.*     # Items for Decision
    | (?:(?:items?|matters|business)\s+)? (?:{IN_PRIVATE}|in\s+committee) \W*$      # Items in Committee
    | (?:key|non-?key|executive|other|urgent|procedural|ordinary|routine|delegated)\s+
      (?:decisions?|matters|business|items)(?:\s.*)?                        # Key Decisions
    | (?:resolved|recommended)\s+items | recommendations\s+to\s+.*          # Recommendations to Council
    | (?:restricted|exempt)\s+minutes?.*                                    # Exempt Minutes
    """,
    regex.IX,
)
"""A heading over several items."""

CONCLUDED: regex.Pattern[str] = regex.compile(
    rf"""
      ^(?:the\s+)?{MEETING_NOUN}\s+(?=rose\b|adjourned\b)                               # The Committee rose
    | (?:meeting|session|proceedings|business|{CHAIR}(?!\s\w+\sthat\s(?!.{{0,80}}(?:meeting|and\sclosed))))\b.{{0,80}}?
      \b(?: clos(?:ed?|ing) | conclud(?:ed?|ing) | end(?:ed|ing|s)? | finish(?:ed|ing)? | terminat(?:ed?|ing) | rose
          | adjourned | declared\s+closed )\b                                           # The meeting ended
    | ^\s*(?:time\s+)?(?:closed|ended|concluded|finished|finish|end)(?:\s+at)?\b        # Closed at
    | (?:time\s+of\s+)?(?:closure|close|finish|end|conclusion)
      (?:\s+of\s+(?:the\s+)?meeting)?\s*{LABEL_MARK}                                    # Time of closure:
    | \b(?:clos(?:ed|ing)|conclud(?:ed|ing)|adjourned|end(?:ed|ing))\s+the\s+meeting\b  # She closed the meeting
    | meeting\s+to\s+a\s+close                                                          # brought the meeting to a close
    | (?:daeth|ch?aeodd|ch?aewyd)\b.{{0,30}}?\by\s+cyfarfod\b                           # Daeth y cyfarfod i ben
    | (?:duration|time)\s+of\s+(?:the\s+)?meeting\s*(?::|$)                             # Duration of meeting:
    | (?:close|end)\s+of\s+meeting                                                      # Close of meeting
    """,
    regex.IX,
)
"""Words that introduce the time at which a meeting ended."""

MAY_CONCLUDE = re.compile(r"clos|conclu|end(?<![mt]end)|finish|terminat|rose|adjourn|cyfarfod|of\s+(?:the\s+)?meeting")
"""A cheap test before `CONCLUDED`, on lower case. It leaves out "amend" and "attend"."""

NEXT_MEETING: regex.Pattern[str] = regex.compile(
    r"""
      \bnext\b.{0,90}?\bmeeting\b | next\s+meeting | cyfarfod\s+nesaf                       # the next ordinary meeting
    | \bnext\s+(?:\S+\s+){1,4}meetings\b                                                    # Next Council Meetings
    | \bdate\s+of\s+(?:the\s+)?next\b                                                       # Date of next Cabinet
    | ^(?:dates?\s+(?:of|for)\s+)?(?:future|forthcoming)\s+meeting(?:s|\s+dates?)\b         # Future meetings
    """,
    regex.IX,
)
"""Words that introduce the date of the next meeting."""

SIGNATURE: regex.Pattern[str] = regex.compile(
    rf"""
    (?=.)[.…_\-–\s]*+
    (?: signed\b.*                                                      # Signed ........
      | (?:as\s+)?a\s+(?:true|correct)\s+(?:and\s+\w+\s+)?record.*      # As a true record
      | (?:the\s+)?
        (?: {VICE}?{CHAIR} | mayor | dyddiad | llofnod\w*
          | date(?:\s+of\s+signing)? | dated | clerk | in\s+the\s+chair )\b
        \s*[:.…_\-–\s]*(?:of\s+the\s+\w+)?(?:date\b.*)?[.…_\-–\s]*      # Chair ........ Date ........
      | $                                                               # only a dotted line
      | [-–—]?\s*{CLLR}\.?\s[\p{{L}}.'’\-\ ]{{3,50}},\s*
        {VICE}?(?:{CHAIR}|provost)\.?                                   # Councillor Ann Ash, Convener
      | (?-i:\p{{Lu}}[\p{{Lu}}.'’\-\ ]{{3,40}}),\s*(?:lord\s+)?(?:conven[eo]r|provost)\.?   # ANN ASH, Lord Provost
      | {CHAIR}\s*:.{{0,50}} | date\s*:.{{0,40}}                        # Chair: A. Ash
      | \(?(?:duration|minutes\s+signed|signature)\b.*                  # (Duration 2 hours)
    )""",
    regex.IX,
)
"""A line to sign or date on."""

DRAFT: regex.Pattern[str] = regex.compile(
    r"""
      \bdraft\b(?!\s+(?:budget|plan|policy|report|strategy|local|order|response|accounts|letter|minutes\s+of))
    | \bdraft\s+minutes\b | \bdrafft\b | \bunconfirmed\b | \bun-?approved\s+minutes
    | subject\s+to\s+(?:approval|confirmation)\s+at\s+the\s+next
    """,
    regex.IX,
)
"""Words that mark minutes as not yet confirmed. "Draft budget" does not match."""

ITEM_REFERENCE: regex.Pattern[str] = regex.compile(
    r"""
      [(\[]\s*(?:(?:agenda\s+|eitem\s+)?item|agenda(?=\s+no))\s*(?:no\.?\s*|number\s*)?
      (?P<number>\d+(?:\.\d+)?\s?[a-z]?)\s*(?:on\s+the\s+agenda)?\s*[)\]]                   # (Agenda Item No 1)
    | ^(?:agenda\s+item|item)\s*(?:no\.?\s*|number\s*)?(?P<number>\d+(?:\.\d+)?[a-z]?)\.?$  # Item 3, on its own line
    """,
    regex.IX,
)
"""A minute's reference to its agenda item."""

PAGE_REFERENCE: regex.Pattern[str] = regex.compile(
    rf"""
    \(\s*(?!p\s?\d){RANGE_WORDS}\s*\d+(?:\s*(?:[-–—]|to)\s*\d+)?\s*\)\.?$   # (Pages 1 - 10), but not the code (P1)
    | \(\s*\d{{1,2}}:\d\d(?::\d\d)?(?:\s?[ap]m)?\s*\)$                          # (17:31)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
"""The pages of the agenda pack, or the time in the webcast, after the title of a minute."""

DECLARATIONS_TITLE: regex.Pattern[str] = regex.compile(
    r"""
      declar\w*\s+(?:of|by)\b.*interest | disclos\w*\s+of\b.*interest   # Declarations of Interest
    | \binterests?\b.*declar | ^(?:declarations|interests)$             # Interests to be declared
    | ^(?:disclosure|declaration)s?\s+by\s+members\b                    # Disclosures by Members and Officers
    | members['’]?\s+interests | disclosable\s+pecuniary | conflicts?\s+of\s+interest | ^transparency\s+statements?$
    | datg(?:an|el)\w*\s+(?:o\s+)?(?:[bf]uddian|d?diddordeb|[cg]ysylltiad)  # Datgan buddiant
    """,
    regex.IX,
)
"""The title of an item in which interests are declared."""

APOLOGIES_TITLE: regex.Pattern[str] = regex.compile(
    r"apolog|absence|regrets|substitut|\battend(?:ance|ing|ees)\b|\bpresent\b|ymddiheur|presennol|roll\s+call|membership",
    regex.IGNORECASE,
)
"""The title of an item that records attendance."""


def has_standing_words(title: str) -> bool:
    """Whether a title has words of the items that most meetings have."""
    return _STANDING_ITEMS.search(title.lower()) is not None


@lru_cache(maxsize=512)
def item_reference(text: str) -> str | None:
    """Return the number of the agenda item that a text refers to, or None."""
    match = ITEM_REFERENCE.search(text) if contains_any(text.lower(), ("item", "agenda")) else None
    return "".join(match["number"].split()) if match else None
