"""The vocabulary of the labels in the title blocks of reports.

The report extractor, the split and the checks all read labels from here, and from the active profile.

Councils combine the same few words in their own order, so `COMPOSED` lists words, not whole labels. `LABELS`
has the labels of one word, and those that mean something other than their words suggest. Labels are compared without
case, plurals, stops, colons, "and" and "or".
"""

from enum import IntEnum
from typing import Literal

from agendaparse.grammar.meetings.nouns import BODY_NOUNS

Field = Literal[
    "author", "report_author", "committee", "date", "title", "reference", "agenda_item", "status", "purpose",
    "classification", "key_decision", "also_considered_by", "portfolio_holder", "contact", "email", "telephone",
    "job_title", "wards", "appendices", "background_papers", "other",
]  # fmt: skip
"""The field that a label introduces; "other" is for known labels that the model has no field for."""

COMPOSED: tuple[tuple[Field, str, str, str], ...] = (
    ("committee", "submitted", "committee report to", ""),
    ("committee", "maker taker", "final decision name of", ""),
    ("committee", "name title", "committee meeting of date", ""),
    ("agenda_item", "no number ref reference rhif", "agenda item eitem", ""),
    ("key_decision", "key", "decision non required y n yes report for reason significant cabinet", ""),
    ("reference", "no nos number reference ref", "report decision paper forward plan key item agenda executive cabinet"
     " of the notice our file application planning case", ""),
    ("report_author", "author writer awdur", "report document paper lead officer name job title contact details"
     " number of the yr adroddiad", ""),
    ("report_author", "prepared written produced compiled|by", "report paper", ""),
    ("author", "submitted presented|by", "report paper", ""),
    ("email", "email mail", "contact officer address telephone tel e", ""),
    ("telephone", "telephone tel phone", "contact number no officer", ""),
    ("contact", "contact", "your democratic services", ""),
    ("contact", "ask reply|for to", "please", ""),
    ("contact", "name|job post position", "title", ""),
    ("committee", "considering|committee meeting body", "the this report", ""),
    ("contact", "contact enquiries queries officer cyswllt", "report lead staff name person details information info"
     " further for point key of the to responsible presenting accountable case swyddog please number email e mail"
     " telephone", ""),
    ("wards", "ward division locality parish area", "affected electoral local group county borough city district"
     " which name of the no involved directly to report relate", ""),
    ("wards", "ward division|affected", "electoral community member councillor specific", ""),
    ("portfolio_holder", "portfolio member councillor aelod", "cabinet lead executive responsible holder name of area"
     " accountable arweiniol portffolio", ""),
    ("job_title", "job post role", "title contact officer", ""),
    ("date", "date dyddiad", f"meeting {' '.join(BODY_NOUNS)} decision authority hearing"
     " report of the time y cyfarfod to be considered", ""),
    ("title", "title subject teitl heading", "report paper item decision agenda name matter of the yr adroddiad", ""),
    ("title", "title name subject|eqia eia dpia assessment", "of the equality impact", ""),
    ("title", "assessed analysed|policy service function proposal project activity decision strategy", "name title of"
     " the being to be", ""),
    ("classification", "classification", "report document security information", ""),
    ("also_considered_by", "pathway considered consideration", "past future of report paper by also to be has been"
     " previous previously", ""),
    ("appendices", "appendix appendices annexe attachment enclosure", "attached list of number to report", ""),
    ("background_papers", "background", "paper document list of", ""),
    ("status", "for|decision|information", "or discussion noting", ""),
    ("status", "status type nature", "report decision of", ""),
    ("other", "director", "executive corporate lead strategic head of service details accountable sponsoring", ""),
    ("other", "date|received registered valid validated expiry target", "application decision of", ""),
    ("other", "call", "in subject to eligible for exempt from applies", ""),
    ("other", "priority objective aim", "corporate council strategic link to", ""),
    ("other", "member councillor officer consultee", "ward local relevant consulted internal external monitoring"
     " section s151 151", ""),
)  # fmt: skip
"""Rows for `Phrases`: a field, the words of which one is required, and the optional words."""

LABELS: dict[Field, tuple[str, ...]] = {
    "author": (
        "report of", "report from", "report by", "from", "by", "joint report of", "joint report by",
        "open report on behalf of", "report on behalf of", "responsible director", "submitted by", "adroddiad gan",
        "adroddiad", "gan", "originator", "presented by", "reporting officer",
        "document owner", "report of cabinet member", "report of lead officer",
    ),
    "report_author": ("author", "awdur", "prepared by", "written by", "originating officer",
                      "officer reporting", "produced by", "compiled by"),
    "committee": (
        "report to", "to", "to the",
        "committee", "meeting", "body", "decision level", "decision making body", "decision body",
        "decision to be made by", "decision to be taken by", "decision taken by", "decision made by", "taken by",
        "made by", "meeting of", "council/committee", "meeting or decision maker", "considered at",
        "for submission to", "for consideration by", "for meeting of", "forum", "board", "adroddiad i", "pwyllgor",
        "cyfarfod", "non-executive report of the", "executive report of the", "decision forum",
        "for the attention of", "attention", "presented to",
    ),
    "date": ("date", "dyddiad", "on"),
    "title": (
        "title", "subject", "heading", "report name", "name of report", "report on", "report title & author", "item",
        "matter", "topic", "re", "teitl", "pwnc", "title of proposal", "name of proposal", "title of policy",
        "name of policy",
    ),
    "reference": ("reference", "reference no", "reference number", "ref", "ref no", "paper", "cyf", "cyfeirnod"),
    "agenda_item": ("agenda item", "eitem", "eitem agenda"),
    "status": (
        "status", "report for", "for", "item for", "purpose of item", "action", "action requested", "action sought",
        "consideration",
        "decision required", "decision/information", "what is this report for",
    ),
    "purpose": ("purpose", "purpose of report", "purpose of the report", "pwrpas", "diben"),
    "classification": (
        "classification", "confidentiality", "confidential", "exempt", "exemption", "restricted", "privacy",
        "publication status", "public access", "access to information", "type of item", "dosbarthiad",
        "exempt information", "exempt reason", "confidential or exempt information", "exempt/confidential",
        "exempt/restricted", "exempt/open", "open/exempt", "open/closed", "public/private", "part 1/2", "part i/ii",
        "part 1/part 2",
    ),
    "key_decision": ("key", "key decision or not", "penderfyniad allweddol"),
    "also_considered_by": (
        "pathway", "previous meetings", "consulted bodies", "other committees", "pre-decision scrutiny",
        "scrutiny date", "report history", "referred from", "reported previously to",
    ),
    "portfolio_holder": ("portfolio", "portfolio of", "cabinet lead", "committee lead", "policy lead"),
    "contact": ("contact", "name", "officer", "enquiries to", "further information", "contact officer/author",
                "accountable employee", "supporting officer"),
    "email": ("email", "e-bost"),
    "telephone": (
        "tel", "telephone", "phone", "ext", "extension", "contact no", "contact number", "direct line", "direct dial",
        "mobile", "ffon",
    ),
    "job_title": ("post", "position", "designation", "role"),
    "wards": ("ward", "division", "local member", "local members affected", "community area"),
    "appendices": ("appendices", "appendix", "annexes", "attachments", "enclosures", "atodiadau"),
    "background_papers": ("papurau cefndir",),
    "other": (
        "policy framework", "budget/policy framework", "policy document", "corporate plan", "urgent", "urgency",
        "chair", "chairman", "committee chair", "proposal", "proposal origin", "directorate", "department", "service",
        "service area", "director", "head of service", "priority", "time", "venue", "place", "location", "lead",
        "published", "date published", "scrutiny", "relevant scrutiny committee",
        "lead scrutiny member", "forward plan", "on forward plan", "in forward plan", "included in forward plan",
        "date entered onto forward plan", "consultation", "prior consultation", "consultees", "timetable",
        "implementation date", "decision deadline", "decision due date", "report deadline", "expiry date",
        "date of report", "dated", "financial impact", "cost", "budget", "version", "non-key decision",
        "key decision criteria", "key decision reason", "reason key", "reason for key decision", "cabinet decision",
        "previous decisions", "previous relevant decision", "executive/routine", "parish", "applicant", "site",
        "site address", "address", "application type",
        "local government act", "exempt paragraph", "open report", "sponsor",
        "senior responsible owner", "chief officer", "report authorised by", "authorised by", "contributors",
        "reporting to", "public report", "exemption reason", "responsible head of service", "case file",
        "papers held at", "portfolio holder consulted", "urgent decision",
        "reviewed by", "approved by", "month", "month/year", "file no",
        "reason for lateness", "open or part/fully exempt", "fax", "fax no",
    ),
}  # fmt: skip
"""Whole labels by field."""

RUN_ON_LABELS: frozenset[str] = frozenset(
    """report of|report by|open report on behalf of|report on behalf of
    |report from|report to|report title|joint report of|joint report by|agenda item
    |agenda item no|agenda item number|item no|wards affected|ward affected|meeting of|also considered by""".replace(
        "\n", ""
    ).split("|")
)
"""Labels that run on into their value without a colon: "Report of the Director of Finance"."""


class Specificity(IntEnum):
    """How strongly a label suggests that its paper is a report, by where else it is printed."""

    ANY_PAPER = 0  # minutes, letters and invoices have it, so it never counts
    COLUMN = 1  # it also heads the column of a table, so it counts only with a colon
    LISTING = 2  # a list of events or assets repeats it, so it counts once on a page and is no cue of the kind
    REPORT = 3


SPECIFICITY: dict[str, Specificity] = {
    "action": Specificity.ANY_PAPER,
    "address": Specificity.LISTING,
    "area": Specificity.LISTING,
    "attention": Specificity.ANY_PAPER,
    "board": Specificity.COLUMN,
    "decision taker": Specificity.COLUMN,
    "description": Specificity.ANY_PAPER,
    "division": Specificity.COLUMN,
    "heading": Specificity.COLUMN,
    "item": Specificity.COLUMN,
    "key": Specificity.ANY_PAPER,
    "lleoliad": Specificity.LISTING,
    "locality": Specificity.LISTING,
    "location": Specificity.LISTING,
    "matter": Specificity.COLUMN,
    "name": Specificity.COLUMN,
    "officer": Specificity.COLUMN,
    "on": Specificity.COLUMN,
    "our ref": Specificity.ANY_PAPER,
    "premises": Specificity.LISTING,
    "re": Specificity.COLUMN,
    "ref": Specificity.ANY_PAPER,
    "ref no": Specificity.ANY_PAPER,
    "reference": Specificity.ANY_PAPER,
    "reference no": Specificity.ANY_PAPER,
    "reference number": Specificity.ANY_PAPER,
    "site": Specificity.LISTING,
    "topic": Specificity.COLUMN,
    "ward": Specificity.LISTING,
}
"""The specificity of each label that does not have that of its field."""

FIELD_SPECIFICITY: dict[Field | None, Specificity] = {"status": Specificity.COLUMN, "reference": Specificity.COLUMN}
"""The specificity of a field's other labels, if it is not `REPORT`."""

REPORT_OF = r"(?:joint\ )?report\ (?:of|by|from|on\ behalf\ of)\b"
"""A pattern for those of them that name the author. It needs the flag that ignores case."""

RESPONSIBLE_OFFICER = r"""
      (?:\w+\ )?(?:officer|director|owner)                   # Lead officer, Accountable director
    | lead | sponsor | presenter
"""
"""A pattern for the labels of someone who answers for a report, but need not have written it."""

AUTHOR_FIELDS: tuple[Field, ...] = ("author", "report_author")
"""Whose report it is, and who wrote it."""

CLOSING_FIELDS: frozenset[Field] = frozenset(
    ("contact", "email", "telephone", "job_title", "appendices", "background_papers")
)
"""Fields whose labels are at the end of a report at least as often as in its title block."""

END_FIELDS: frozenset[Field] = frozenset(
    ("contact", "report_author", "email", "telephone", "job_title", "portfolio_holder")
)
"""Fields whose labels may also be at the end of a report."""
