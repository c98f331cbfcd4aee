"""Words of an agenda: its heading, the headings of its columns, standing items and closing notes."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.reports.contacts import find_details
from agendaparse.grammar.text import fold

AGENDA_HEADINGS: frozenset[str] = frozenset(
    ["agenda", "rhaglen", "agendaitems", "orderofbusiness", "registerofreports", "itemsofbusiness", "business",
     "supplementaryagenda", "agendasupplement", "businesstobetransacted", "publicagenda", "agendarhaglen",
     "rhaglenagenda", "agendapublic", "supplementalagenda", "revisedagenda", "draftagenda", "listofbusiness",
     "orderpaper", "agendaforthemeeting", "themeetingagenda", "meetingagenda", "agendapart1", "agendaparti",
     "agendaparta", "listofcontents", "agendacontents", "itemsforconsideration", "summonsandagenda",
     "theagendaisasfollows", "theagendaforthemeetingisasfollows", "theagendaforthemeetingissetoutbelow",
     "theagendaissetoutbelow"]
)  # fmt: skip
"""Headings of the list of items, letters only, in lower case."""

COLUMNS: dict[str, frozenset[str]] = {
    "number": frozenset(
        ["item no", "item number", "no", "number", "agenda item no", "item nos", "nos", "#", "rhif",
         "agenda no", "agenda number", "agenda item number", "report no", "ref no"]
    ),
    "pages": frozenset(
        ["page", "pages", "page no", "page nos", "page number", "page numbers", "page(s)", "pages no", "page no(s)",
         "page number(s)", "pg", "pg no", "page ref", "agenda page", "agenda pages", "pack page", "pack pages",
         "enc", "encs", "enclosure", "enclosures", "paper", "papers", "paper no", "attachment", "attachments",
         "tudalen", "tudalennau", "rhif y dudalen"]
    ),
    "contact": frozenset(
        ["contact", "contacts", "contact officer", "contact officers", "officer", "lead officer", "contact details",
         "officer contact", "report author", "author", "reporting officer", "cyswllt"]
    ),
    "title": frozenset(
        ["report", "reports", "subject", "title", "business", "item of business", "items of business", "topic",
         "agenda", "agenda items", "items", "matter", "description", "report title", "eitem", "title of report",
         "item title", "subject matter", "application", "site", "address", "location", "application number and address",
         "application no and address", "site address"]
    ),
    "other": frozenset(
        ["ward", "wards", "ward(s)", "wards affected", "ward(s) affected", "time", "timing", "timings", "lead",
         "presenter", "purpose", "action", "type", "lead member", "portfolio holder", "portfolio", "cabinet member",
         "duration", "allotted time", "led by", "presented by", "division", "divisions", "item not open",
         "ward/equal opportunities", "who", "owner", "speaker", "outcome", "format", "for", "notes",
         "ward(s) concerned", "ward affected", "electoral division", "electoral division(s)", "approx time",
         "indicative timings", "estimated time", "key decision", "recommendation"]
    ),
}  # fmt: skip
"""Headings of an agenda's columns, folded and without full stop."""

EITHER: frozenset[str] = frozenset(["item", "agenda item", "items"])
"""Headings of either the number or the title, depending on the cells below them."""


_MAX_HEADING_CHARS = 60  # of the heading of an agenda, a column or a supplement, and of a signatory's job title
_MAX_STANDING_TITLE_CHARS = 140
_MAX_CHARS_BESIDE_DATE = 12  # on the line that dates the agenda
_LATE_PAPERS = regex.compile(
    r"""
    \b (?: enclosed? | attach(?:ed)? ) \b [^.]{0,200} \b
    (?: (?:un|not\s) available \s (?:when|at)   # "I enclose a report that was unavailable at first"
      | w(?:as|ere) \s marked \W+ to \s follow  # "Attached are papers that were marked to follow"
    )
    """,
    regex.IX,
)
_SUPPLEMENT = regex.compile(
    r"""
    (?:\p{L}+[ ,–-]+){0,6}?                                                                  # Planning Committee -
    (?: agenda\s+supplement | supplement(?:ary|al)?(?:\s+(?:agenda|papers?|pack|reports?))? | addendum
      | (?:late|additional|tabled|to[ -]follow)\s+(?:papers?|reports?|items?|documents?|information)   # Late papers
      | (?:second|third|2nd|3rd)\s+d[ei]spatch
    ) (?:\s+(?:agenda|pack|information))?
    (?:\s*[-–:(]?\s*(?:no\.?\s*)?(?:\d{1,2}|one|two|three|[AB]))?                            # No. 2
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_OTHER_BUSINESS = regex.compile(
    r"""
      (?:(?:discussion|consideration|notification)\s+of\s+)?
      any\s+(?:other|urgent)\s+(?:\p{L}+\s+){0,2}(?:business|items?|matters?)\b   # Any other open business ...
    | (?:(?:such\s+)?other\s+)?(?:business|items?|matters?)\s.{0,80}\burgen(?:t|cy)\b  # Items the Chair deems urgent
    | (?:other\s+)?(?:urgent|late)\s+(?:\p{L}+\s+)?(?:business|items?|matters?)\b     # Urgent exempt business
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_NOTE = regex.compile(
    rf"""
      (?:the\s+)?(?:dates?|list)\s+of\s+(?:the\s+)?(?:next|future|forthcoming|later|remaining)\b   # Dates of future ...
    | (?:future|later|forthcoming|next|remaining)\s+(?:\p{{L}}+\s+){{0,3}}?meetings?\b | dyddiadau?\b
    | (?:if|should)\s+you\s+(?:wish|would|require|need|have|want|are)\b | anyone\s+(?:who|wishing)\b
    | (?:for\s+(?:further|more|any)|further)\s+(?:information|details|queries|assistance)
    | (?:please\s+)?(?:nb|n\.b\.|notes?|please\s+note|important)\b | \*\s*\p{{L}}
    | exempt\s+information\b | access\s+to\s+information\b | at\s+the\s+time\s+of\s+preparing\b
    | (?:members\s+of\s+the\s+)?(?:press\s+and\s+)?public\s+(?:are|is|may|can|who|wishing)\b     # The public may attend
    | (?:the\s+)?(?:press|public)\s+(?:and\s+(?:the\s+)?(?:press|public)\s+)?(?:are|is|may|have)\b
    | members\s+of\s+the\s+(?:public|press)\b | members\s+are\s+(?:reminded|requested|asked)\b
    | all\s+(?:members|{CLLRS}|residents)\b.{{0,30}}\b(?:welcome|invited|reminded)\b
    | (?:copies|hard\s+copies)\s+of\b | background\s+papers?\b
    | (?:this|the)\s+(?:agenda|document|meeting|reports?)\s+(?:is|are|can|will|may|and)\b           # This agenda is ...
    | agenda\s+ends\b | about\s+this\s+(?:agenda|meeting)\b
    | (?:to|circulation|distribution|membership|quorum|contact|contacts|enquiries|signed|dated?|issued|published)\s*:
    | membership\s+of\s+(?:the\s+)?\p{{Lu}} | (?:membership|quorum|distribution|circulation)\b\s*$
    | (?:dated|issued|despatched|dispatched|published)\b | yours\s+(?:sincerely|faithfully) | by\s+order\s+of\b
    | (?:recording|filming|webcast|audio|mobile\s+phones?|fire\s+(?:drill|evacuation|alarm|procedure) # standing notices
        |emergency\s+(?:evacuation|exit|procedure))\b
    | www\. | https?: | tel(?:ephone)?\b | e-?mail\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_ITEMS_HEADING = regex.compile(r"(?:items|topics|business)(?:\s(?:for|to\sbe)\s\p{L}+)?:?", regex.IGNORECASE)
_ASIDE = regex.compile(r"\W*(?:please|see|nb|n\.b|note|members\sare|there\s(?:is|are|will))\b", regex.I)
_REPORT_OF = regex.compile(r"\b(?:reports?|updates?|presentation)\s+(?:of|by|from)\b|\badroddiad\b", regex.IGNORECASE)
_INTERESTS = regex.compile(r"\b(?:declar|disclos)\p{L}+.{0,60}\binterests?\b", regex.IGNORECASE)
_LAST = regex.compile(
    r"""
      (?:dates?\s+(?:(?:and|&)\s+time\s+)?of\s+(?:the\s+)?)?next\s+(?:council\s+|parish\s+)?meetings?   # Next meeting
    | (?:any\s+)?other\s+(?:matters?|business|items?)                                                  # Other business
    | (?:close|closure)(?:\s+of\s+(?:the\s+)?meeting)?                                                # Close of meeting
    | (?:items?|matters?)\s+for\s+(?:information|report|(?:the\s+)?next\s+(?:agenda|meeting))(?:\s+only)?
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_STANDING = regex.compile(
    r"""
      apologies\b | to\s+receive\s+apologies | substitut | attendance\b | roll\s+call
    | welcome\b | introductions?\b | prayers\b | housekeeping | emergency\b
    | election\s+of\b | appointment\s+of\b | declarations?\b | disclosures?\b | interests?\b
    | call\s+to\s+order | (?:approval|adoption|confirmation)\s+of\s+(?:the\s+)?(?:minutes|agenda)\b
    | minutes\b | matters\s+arising
    | public\s+(?:questions?|participation|forum|speaking|session|time|open) | open\s+forum
    | petitions\b | questions\b | deputations\b
    | (?:chair\p{L}*|mayor|leader)['’]?s?\s+(?:announcements?|communications?|report|update) | announcements?\b
    | urgent\s+(?:business|items?|matters?) | items?\s+requiring\s+urgent | any\s+other\b | notification\b
    | ymddiheuriadau | datgan | cofnodion | croeso
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def ends_agenda(text: str) -> bool:
    """Whether a paragraph starts the notes or the signature after the last item."""
    words = text.strip(" *.-–")
    if not words:
        return False
    if _NOTE.match(words):
        return True
    if find_details(words):
        return True
    dates = find_dates(words)
    if len(dates) == 1 and len(words) - (dates[0].end - dates[0].start) < _MAX_CHARS_BESIDE_DATE:
        return True
    return len(words) < _MAX_HEADING_CHARS and is_job_title(words) and not _REPORT_OF.search(words)


def is_standing_title(text: str) -> bool:
    """Whether a text is the title of an item that every agenda has ("Apologies for Absence")."""
    return _STANDING.match(text) is not None and len(text) < _MAX_STANDING_TITLE_CHARS


def is_last_title(text: str) -> bool:
    """Whether a text is the title of an item that closes an agenda, and nothing more ("Date of next meeting")."""
    return _LAST.fullmatch(text.strip(" .")) is not None


def is_other_business(text: str) -> bool:
    """Whether a text is the title of the item for business that is not on the agenda, however long its wording."""
    return _OTHER_BUSINESS.match(text) is not None


def is_note(text: str) -> bool:
    """Whether a line is a note, even if it has the style of the titles."""
    return ends_agenda(text) and not (is_standing_title(text) or is_last_title(text))


def is_aside(text: str) -> bool:
    """Whether a line between items speaks to the reader, and so is no heading: "See the note overleaf"."""
    return _ASIDE.match(text) is not None


def is_agenda_heading(text: str) -> bool:
    """Whether a text is the heading of the list of items ("AGENDA", "A G E N D A")."""
    if len(text) > _MAX_HEADING_CHARS:
        return False
    return "".join(filter(str.isalnum, text)).casefold() in AGENDA_HEADINGS


def may_head_agenda(text: str) -> bool:
    """Whether a text heads the items of an agenda or, like "Items for decision", may head only some of them."""
    return is_agenda_heading(text) or _ITEMS_HEADING.fullmatch(text) is not None


_KEY_LEGEND = regex.compile(r" \(?[k*] ?[=-]? ?key decisions?\)?$")  # "Item No K=Key Decision"


def is_column_heading(text: str) -> str | None:
    """The column a text is the heading of: "number", "title", "pages", "contact", "other" or "either"."""
    if len(text.strip(" .:")) > _MAX_HEADING_CHARS:
        return None
    folded = _KEY_LEGEND.sub("", fold(text)).strip(" .:")
    if folded in EITHER:
        return "either"
    first, _, last = folded.rpartition(" ")
    if first.startswith("item n") and last in COLUMNS["title"]:  # a converter joined two cells: "Item No Subject"
        return "title"
    return next((role for role, words in COLUMNS.items() if folded in words), None)


def encloses_late_papers(text: str) -> bool:
    """Whether a letter says that it sends papers which missed the agenda."""
    return ("available" in text or "marked" in text) and _LATE_PAPERS.search(text) is not None


def is_supplement_heading(text: str) -> bool:
    """Whether a text is the heading of a supplement ("Agenda Supplement 2", "SUPPLEMENTARY AGENDA")."""
    return len(text) < _MAX_HEADING_CHARS and _SUPPLEMENT.fullmatch(text.strip(" .:()*")) is not None


def is_interests_title(text: str) -> bool:
    """Whether a title is that of the item on members' interests, whose text is often a list of their kinds."""
    return _INTERESTS.search(text) is not None


def is_bracketed(text: str) -> bool:
    """Whether a text is a note in brackets."""
    return text.startswith(("(", "[")) and text.rstrip(" .").endswith((")", "]"))
