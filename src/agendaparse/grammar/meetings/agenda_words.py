"""Words of an agenda: its heading, the headings of its columns, the items and notes that every agenda has."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.reports.contacts import find_emails, find_telephones
from agendaparse.grammar.text import fold

AGENDA_HEADINGS: frozenset[str] = frozenset(
    ["agenda", "rhaglen", "agendaitems", "orderofbusiness", "registerofreports", "itemsofbusiness", "business",
     "supplementaryagenda", "agendasupplement", "businesstobetransacted", "publicagenda", "agendarhaglen",
     "rhaglenagenda", "agendapublic", "supplementalagenda", "revisedagenda", "draftagenda", "listofbusiness",
     "orderpaper", "agendaforthemeeting", "themeetingagenda", "meetingagenda", "agendapart1", "agendaparti",
     "agendaparta", "listofcontents", "agendacontents", "itemsforconsideration", "summonsandagenda"]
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
"""Headings over the number or over the title, as what stands below them says."""

NOTE_OPENINGS: tuple[str, ...] = (
    r"(?:the\s+)?(?:dates?|list)\s+of\s+(?:the\s+)?(?:next|future|forthcoming|later|remaining)\b",
    r"(?:future|later|forthcoming|next|remaining)\s+(?:\p{L}+\s+){0,3}?meetings?\b",
    r"(?:if|should)\s+you\s+(?:wish|would|require|need|have|want|are)\b",
    r"(?:for\s+(?:further|more|any)|further)\s+(?:information|details|queries|assistance)",
    r"(?:please\s+)?(?:nb|n\.b\.|notes?|please\s+note|important)\b",
    r"exempt\s+information\b", r"access\s+to\s+information\b", r"anyone\s+(?:who|wishing)\b",
    r"(?:members\s+of\s+the\s+)?(?:press\s+and\s+)?public\s+(?:are|is|may|can|who|wishing)\b",
    r"(?:the\s+)?(?:press|public)\s+(?:and\s+(?:the\s+)?(?:press|public)\s+)?(?:are|is|may|have)\b",
    r"members\s+of\s+the\s+(?:public|press)\b", r"members\s+are\s+(?:reminded|requested|asked)\b",
    r"(?:copies|hard\s+copies)\s+of\b",
    r"(?:this|the)\s+(?:agenda|document|meeting|reports?)\s+(?:is|are|can|will|may|and)\b",
    r"(?:to|circulation|distribution|membership|quorum|contact|contacts|enquiries|signed|dated?|issued|published)\s*:",
    r"agenda\s+ends\b", r"about\s+this\s+(?:agenda|meeting)\b", r"membership\s+of\s+(?:the\s+)?\p{Lu}",
    r"(?:membership|quorum|distribution|circulation)\b\s*$", r"(?:dated|issued|despatched|dispatched|published)\b",
    r"yours\s+(?:sincerely|faithfully)", r"by\s+order\s+of\b", r"\*\s*\p{L}", r"background\s+papers?\b",
    r"(?:recording|filming|webcast|audio|mobile\s+phones?|fire\s+(?:drill|evacuation|alarm|procedure)|emergency\s+(?:evacuation|exit|procedure))\b",
    r"all\s+(?:members|councillors|residents)\b.{0,30}\b(?:welcome|invited|reminded)\b",
    r"at\s+the\s+time\s+of\s+preparing\b", r"dyddiadau?\b", r"(?:www\.|https?:)", r"tel(?:ephone)?\b", r"e-?mail\b",
)  # fmt: skip
"""How a paragraph begins that belongs to no item."""

STANDING_TITLES: tuple[str, ...] = (
    r"apologies\b", r"welcome\b", r"introductions?\b", r"declarations?\b", r"disclosures?\b", r"minutes\b",
    r"prayers\b",
    r"roll\s+call", r"election\s+of\b", r"appointment\s+of\b", r"to\s+receive\s+apologies", r"substitut",
    r"attendance\b",
    r"public\s+(?:questions?|participation|forum|speaking|session|time|open)", r"open\s+forum",
    r"(?:chair\p{L}*|mayor|leader)['’]?s?\s+(?:announcements?|communications?|report|update)", r"announcements?\b",
    r"urgent\s+(?:business|items?|matters?)", r"any\s+other\b", r"matters\s+arising", r"housekeeping",
    r"notification\b",
    r"items?\s+requiring\s+urgent", r"emergency\b", r"interests?\b", r"petitions\b", r"questions\b", r"deputations\b",
    r"ymddiheuriadau", r"datgan", r"cofnodion", r"croeso",
)  # fmt: skip
"""How the title of a standing item begins."""

LAST_TITLES: tuple[str, ...] = (
    r"(?:dates?\s+(?:(?:and|&)\s+time\s+)?of\s+(?:the\s+)?)?next\s+(?:council\s+|parish\s+)?meetings?",
    r"(?:any\s+)?other\s+(?:matters?|business|items?)", r"(?:close|closure)(?:\s+of\s+(?:the\s+)?meeting)?",
    r"(?:items?|matters?)\s+for\s+(?:information|report|(?:the\s+)?next\s+(?:agenda|meeting))(?:\s+only)?",
)  # fmt: skip
"""Titles of items that close an agenda, often without a number."""

_SUPPLEMENT = regex.compile(
    r"(?:\p{L}+[ ,–-]+){0,6}?"
    r"(?:agenda\s+supplement|supplement(?:ary|al)?(?:\s+(?:agenda|papers?|pack|reports?))?|addendum"
    r"|(?:late|additional|tabled|to[ -]follow)\s+(?:papers?|reports?|items?|documents?|information)"
    r"|(?:second|third|2nd|3rd)\s+d[ei]spatch)(?:\s+(?:agenda|pack|information))?"
    r"(?:\s*[-–:(]?\s*(?:no\.?\s*)?(?:\d{1,2}|one|two|three|[AB]))?",
    regex.IGNORECASE,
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
_NOTE = regex.compile("|".join(NOTE_OPENINGS), regex.IGNORECASE)
_REPORT_OF = regex.compile(r"\b(?:reports?|updates?|presentation)\s+(?:of|by|from)\b|\badroddiad\b", regex.IGNORECASE)
_INTERESTS = regex.compile(r"\b(?:declar|disclos)\p{L}+.{0,60}\binterests?\b", regex.IGNORECASE)
_LAST = regex.compile("|".join(LAST_TITLES), regex.IGNORECASE)
_STANDING = regex.compile("|".join(STANDING_TITLES), regex.IGNORECASE)


def ends_agenda(text: str) -> bool:
    """Whether a paragraph opens the notes or the signature behind the last item, and belongs to no item."""
    tidy = text.strip(" *.-–")
    if not tidy:
        return False
    if _NOTE.match(tidy):
        return True
    if find_telephones(tidy) or find_emails(tidy):
        return True
    dates = find_dates(tidy)
    if len(dates) == 1 and len(tidy) - (dates[0].end - dates[0].start) < 12:
        return True
    return len(tidy) < 60 and is_job_title(tidy) and not _REPORT_OF.search(tidy)


def is_standing_title(text: str) -> bool:
    """Whether a text is the title of an item that every agenda has ("Apologies for Absence")."""
    return _STANDING.match(text) is not None and len(text) < 140


def is_last_title(text: str) -> bool:
    """Whether a text is the title of an item that closes an agenda, and nothing more ("Date of next meeting")."""
    return _LAST.fullmatch(text.strip(" .")) is not None


def is_other_business(text: str) -> bool:
    """Whether a text is the title of the item for business that is not on the agenda, however long its wording."""
    return _OTHER_BUSINESS.match(text) is not None


def is_note(text: str) -> bool:
    """Whether a line is a note beside the items, which may be set as they are, and the title of none."""
    return ends_agenda(text) and not (is_standing_title(text) or is_last_title(text))


def is_agenda_heading(text: str) -> bool:
    """Whether a text is the heading of the list of items ("AGENDA", "A G E N D A")."""
    if len(text) > 60:
        return False
    return "".join(c for c in text if c.isalnum()).casefold() in AGENDA_HEADINGS


def is_column_heading(text: str) -> str | None:
    """The column a text is the heading of: "number", "title", "pages", "contact", "other" or "either"."""
    folded = fold(text).strip(" .:")
    if folded in EITHER:
        return "either"
    return next((role for role, words in COLUMNS.items() if folded in words), None)


def is_supplement_heading(text: str) -> bool:
    """Whether a text is the heading of a supplement ("Agenda Supplement 2", "SUPPLEMENTARY AGENDA")."""
    return len(text) < 60 and _SUPPLEMENT.fullmatch(text.strip(" .:()*")) is not None


def is_interests_title(text: str) -> bool:
    """Whether a title is that of the item on members' interests, whose text is often a list of their kinds."""
    return _INTERESTS.search(text) is not None


def is_bracketed(text: str) -> bool:
    """Whether a text is a note in brackets."""
    return text.startswith(("(", "[")) and text.rstrip(" .").endswith((")", "]"))
