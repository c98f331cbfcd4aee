"""The closed vocabularies that minutes are read by: attendance labels, bodies, standing items, closing words."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import contains_any

BODY_NOUNS: tuple[str, ...] = (
    "Committee", "Sub-Committee", "Subcommittee", "Sub Committee", "Council", "Cabinet", "Executive", "Panel", "Board",
    "Forum", "Working Group", "Working Party", "Group", "Commission", "Assembly", "Authority", "Trustees",
    "Partnership",
    "Task Group", "Court", "Pwyllgor", "Cyngor", "Cabinet Member", "Full Council",
)  # fmt: skip
"""Last words of the name of a body that meets."""

BODY: str = (
    r"(?:(?:\p{Lu}[\p{L}'’\-]*|&|and|of|for|the|,)\s+){0,12}?"
    r"(?:(?:Sub|Joint)[\s-])?(?:Committees?|Council|Cabinet|Executive|Panel|Board|Forum|Working\s+(?:Group|Party)|"
    r"Commission|Assembly|Authority|Trustees|Task\s+Group|Pwyllgor|Cyngor|COMMITTEE|COUNCIL|CABINET|PANEL|BOARD)\b"
)
"""A body by its printed name, as a pattern."""

BODY_FOR: str = rf"{BODY}(?:\s+for\s+\p{{Lu}}\p{{L}}+(?:,?\s+(?:and\s+|&\s+)?\p{{Lu}}\p{{L}}+){{0,6}})?"
"""The same, with what stands behind it in "Committee for Parks and Leisure"."""

BODY_ALONE: regex.Pattern[str] = regex.compile(
    rf"(?:the\s+)?(?:[\p{{L}}'’,&\-]+\s+){{0,12}}?(?:{'|'.join(noun.replace(' ', '[ ]') for noun in BODY_NOUNS)})",
    regex.IGNORECASE,
)
"""A body's name and nothing else, in whatever case."""

STANDING_ITEMS: regex.Pattern[str] = regex.compile(
    r"apolog|declar\w*\s+of|disclos\w*\s+of|dispensation|minutes\b|matters\s+arising|public\s+(?:question|forum|participation|session|"
    r"speaking)|announcement|chair(?:man|person)?['’]?s\s|correspondence|letters\s+received|planning|finance|financial|payments?|accounts?"
    r"|(?:any\s+)?other\s+business|next\s+meeting|exclusion\s+of|work\s+(?:plan|programme)|petitions?|questions?\b|"
    r"reports?\b|election\s+of|appointment|clerk['’]?s|update|urgent\s+(?:items?|business)|welcome|present|budget|precept|"
    r"highways|actions?\b|\bA\.?O\.?(?:\w\.?){0,2}B\b|urgent|substitut|ymddiheuriadau|datgan|cofnodion|cyllid|cynllunio|gohebiaeth|materion",
    regex.IGNORECASE,
)
"""Words in the headings of items that every council takes."""

GROUP_HEADING: regex.Pattern[str] = regex.compile(
    r"(?:(?:un)?restricted|exempt|confidential|open|closed|public|private|part\s+(?:[12AB]|I{1,2}|one|two))\s*"
    r"(?:items?|business|session|matters|section|agenda|part)?\s*(?:$|[-–—:(]|\(?during\b)|"
    r"part\s+(?:[12ABC]|I{1,3}|one|two)\b.*|"
    r"(?:items?|matters|business|reports)\s+(?:for|to\s+be|which|considered|taken|referred|requiring|exempt|from)\b.*|"
    r"(?:key|non-?key|executive|other|urgent|procedural|ordinary|routine|delegated)\s+(?:decisions?|matters|business|items)"
    r"(?:\s.*)?|(?:resolved|recommended)\s+items|recommendations\s+to\s+.*|restricted\s+minutes?.*|exempt\s+minutes?.*",
    regex.IGNORECASE,
)
"""Headings that gather several items."""

EXEMPT: regex.Pattern[str] = regex.compile(
    r"\b(?:exempt|confidential|restricted|private\s+(?:session|business|items?|part)|closed\s+session|in\s+camera|"
    r"part\s+(?:2|II|B|two)\b|not\s+for\s+publication|eithriedig)",
    regex.IGNORECASE,
)
"""Words that say that press and public were excluded; "unrestricted" is none of them."""

EXCLUSION: regex.Pattern[str] = regex.compile(
    r"(?:press\s+and\s+(?:the\s+)?public|public\s+and\s+(?:the\s+)?press|public)\s+(?:be|were|was|should\s+be|are)\s+"
    r"(?:\w+\s+)?excluded|exclud(?:e|ing)\s+(?:the\s+)?(?:press|public)",
    regex.IGNORECASE,
)
"""The words that exclude press and public."""

READMITTED: regex.Pattern[str] = regex.compile(
    r"(?:public|press)\b.{0,30}\b(?:re-?admitted|return(?:ed)?|re-?joined)|re-?open(?:ed|ing)?\s+to\s+the\s+public",
    regex.IGNORECASE,
)
"""The words that let them in again."""

CONCLUDED: regex.Pattern[str] = regex.compile(
    r"(?:^(?:the\s+)?(?:council|committee|cabinet|board)\s+(?=rose\b|adjourned\b))|(?:meeting|session|proceedings|business|chair(?:man|woman|person)?)\b.{0,80}?\b(?:clos(?:ed?|ing)|conclud(?:ed?|ing)|"
    r"end(?:ed|ing|s)?|finish(?:ed|ing)?|terminat(?:ed?|ing)|rose|adjourned|declared\s+closed)\b|^\s*(?:time\s+)?"
    r"(?:closed|ended|concluded|finished|finish|end)(?:\s+at)?\b|(?:time\s+of\s+)?(?:closure|close|finish|end|conclusion)"
    r"(?:\s+of\s+(?:the\s+)?meeting)?\s*[:\-–]|\b(?:clos(?:ed|ing)|conclud(?:ed|ing)|adjourned|end(?:ed|ing))\s+the\s+meeting\b|meeting\s+to\s+a\s+close|(?:daeth|ch?aeodd|ch?aewyd)\b.{0,30}?\by\s+cyfarfod\b|"
    r"(?:duration|time)\s+of\s+(?:the\s+)?meeting\s*(?::|$)|(?:close|end)\s+of\s+meeting",
    regex.IGNORECASE,
)
"""Words with the time at which a meeting ended."""

CONCLUDED_STEMS: tuple[str, ...] = (
    "clos", "conclu", "end", "finish", "terminat", "rose", "adjourn", "cyfarfod", "meeting",
)  # fmt: skip
"""One of these is in every text that `CONCLUDED` matches: a cheap test before the pattern."""


NEXT_MEETING: regex.Pattern[str] = regex.compile(
    r"\bnext\b.{0,90}?\bmeeting\b|\bdate\s+of\s+(?:the\s+)?next\b|cyfarfod\s+nesaf|next\s+meeting|"
    r"^(?:dates?\s+(?:of|for)\s+)?(?:future|forthcoming)\s+meeting(?:s|\s+dates?)\b",
    regex.IGNORECASE,
)
"""Words with the date of the next meeting."""

SIGNATURE: regex.Pattern[str] = regex.compile(
    r"(?=.)[.…_\-–\s]*+(?:signed\b.*|(?:as\s+)?a\s+(?:true|correct)\s+(?:and\s+\w+\s+)?record.*|(?:the\s+)?(?:(?:vice[\s-]?)?chair(?:man|person|woman)?|"
    r"mayor|convener|cadeirydd|dyddiad|llofnod\w*|date(?:\s+of\s+signing)?|dated|clerk|in\s+the\s+chair)\b\s*[:.…_\-–\s]*(?:of\s+the\s+\w+)?(?:date\b.*)?[.…_\-–\s]*|"
    r"$|"
    r"[-–—]?\s*councillor\s[\p{L}.'’\- ]{3,50},\s*(?:vice[\s-]*)?(?:conven[eo]r|chair\w*|provost)\.?|"
    r"chair(?:man|person)?\s*:.{0,50}|date\s*:.{0,40}|\(?(?:duration|minutes\s+signed|signature)\b.*)",
    regex.IGNORECASE,
)
"""A line to sign or date on."""

DRAFT: regex.Pattern[str] = regex.compile(
    r"\bdraft\b(?!\s+(?:budget|plan|policy|report|strategy|local|order|response|budget|accounts|letter|minutes\s+of))|\bunconfirmed\b|"
    r"\bun-?approved\s+minutes|subject\s+to\s+(?:approval|confirmation)\s+at\s+the\s+next|\bdraft\s+minutes\b|\bdrafft\b",
    regex.IGNORECASE,
)
"""Words that mark minutes as not yet confirmed."""

ITEM_REFERENCE: regex.Pattern[str] = regex.compile(
    r"[(\[]\s*(?:(?:agenda\s+|eitem\s+)?item|agenda(?=\s+no))\s*(?:no\.?\s*|number\s*)?(?P<number>\d+(?:\.\d+)?\s?[a-z]?)\s*(?:on\s+the\s+agenda)?\s*[)\]]"
    r"|^(?:agenda\s+item|item)\s*(?:no\.?\s*|number\s*)?(?P<number>\d+(?:\.\d+)?[a-z]?)\.?$",
    regex.IGNORECASE,
)
"""The item of the agenda that a minute names: "(Item 3)", "(Agenda Item No 1)"."""


PAGE_REFERENCE: regex.Pattern[str] = regex.compile(
    r"""
    \(\s*(?:agenda\s+)?(?:pages?|pp?\.|tudalen(?:nau)?)\s*\d+(?:\s*(?:[-–—]|to)\s*\d+)?\s*\)\.?$   # (Pages 1 - 10)
    | \(\s*\d{1,2}:\d\d(?::\d\d)?(?:\s?[ap]m)?\s*\)$                                                  # (17:31)
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
"""The pages of the agenda pack, or the time in the webcast, after the title of a minute."""

DECLARATIONS_TITLE: regex.Pattern[str] = regex.compile(
    r"declar\w*\s+(?:of|by)\b.*interest|disclos\w*\s+of\b.*interest|\binterests?\b.*declar|members['’]?\s+interests|"
    r"disclosable\s+pecuniary|datgan\w*\s+(?:o\s+)?(?:[bf]uddian\w+|d?diddordeb\w*)|^declarations$|conflicts?\s+of\s+interest",
    regex.IGNORECASE,
)
"""Headings of items in which interests are declared."""

APOLOGIES_TITLE: regex.Pattern[str] = regex.compile(
    r"apolog|absence|substitut|\battend(?:ance|ing|ees)\b|\bpresent\b|ymddiheur|presennol|roll\s+call|membership",
    regex.IGNORECASE,
)
"""Headings of items in which attendance is told."""


def item_reference(text: str) -> str | None:
    """Give the number of the agenda item a text names in brackets, or None."""
    match = ITEM_REFERENCE.search(text) if contains_any(text.lower(), ("item", "agenda")) else None
    return "".join(match["number"].split()) if match else None
