"""The labels of an application's details, and the titles of meetings and items that deal with applications."""

from collections.abc import Callable
from functools import lru_cache
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.applicants import names_party
from agendaparse.grammar.applications.references import LEAD_IN, read_whole_number
from agendaparse.grammar.applications.subjects import address_score, starts_proposal
from agendaparse.grammar.label_ends import COLON, LABEL_END
from agendaparse.grammar.text import contains_any, lower_case_words

Field = Literal[
    "reference", "site", "proposal", "recommendation", "decision", "applicant", "agent", "applicant_or_agent",
    "case_officer", "other",
]  # fmt: skip
"""What a label introduces; "other" is a known detail that the model has no field for, such as the ward."""
PARTY_FIELDS: tuple[Field, ...] = ("applicant", "agent", "applicant_or_agent")

_PARTY_ENDING = r"(?:['’]?s|\ ?\(s\))?(?:\ name(?:\ (?:and|&)\ address)?)?"  # "Applicant(s) name"
_PLACE = r"(?:site|location|address|locus)"
_WORKS = r"(?:development|proposal)"
_AND = r"(?:\ ?/\ ?|\ and\ |\ &\ )"
_AREA = r"wards?(?:\(s\))? | parish | electoral\ division"
_DATE = r"date\ (?:valid|received|registered|of\ (?:receipt|validation)) | (?:valid|expiry|target)\ date"
_LABELS: dict[Field, str] = {
    "site": r"""(?:(?:application|development)\ )?(?:site(?:\ (?:address|location))?|location|address)
                (?:\ of\ (?:the\ )?(?:site|development|premises))? | premises(?:\ (?:name|address))? | lleoliad""",
    "proposal": rf"""(?:(?:application|proposal)\ )?(?:proposals?|description)
                | (?:proposed\ )?development | development\ proposed | proposed\ works | bwriad
                | ^details(?=\ ?:(?!\ (?:see|www|https?|available|on|at|to\ follow)\b))  # not "Contact Details:"
                | (?:nature|description|details)\ of\ (?:the\ )?(?:{_WORKS}|works|application)
                | {_WORKS}{_AND}{_PLACE} | {_PLACE}{_AND}{_WORKS}""",
    "recommendation": r"(?:(?:officers?['’]?s?|summary\ of|summary)\ )?recommendations?(?:\(s\))? | argymhelliad",
    "decision": r"""(?:committee(?:['’]s)?\ )?decision | outcome | resolution | penderfyniad
                | (?:(?:parish\ |town\ )?council(?:['’]s)?\ |pc\ )?(?:comments?|response|observations?)""",
    "reference": LEAD_IN,
    "applicant": rf"(?:name\ of\ )?applicant{_PARTY_ENDING}",
    "agent": rf"(?:name\ of\ )?agent{_PARTY_ENDING}",
    "applicant_or_agent": rf"(?:applicant|agent){_PARTY_ENDING}\ ?/\ ?(?:applicant|agent){_PARTY_ENDING}",
    "case_officer": r"(?:case|planning)\ officer",
    "other": rf"""{_AREA} | {_DATE} | (?:grid|map)\ ref(?:erence)? | (?:applicant|agent)(?:['’]?s)?\ address
                | application\ type""",
}
_ANY_LABEL = "|".join(f"(?P<{field}>{pattern})" for field, pattern in _LABELS.items())
_LABEL_ONLY = regex.compile(rf"(?:the\ )?(?:{_ANY_LABEL})(?:\ \([^()]*\))?[\s:.–-]*", regex.IX)
# "Proposal - New porch" at the start of a line. Later, a label needs a capital and a colon:
# "4 Mill Lane Proposal: New porch", but not "a revised proposal: new porch".
_INLINE_LABEL = regex.compile(
    rf"(?:^(?:{_ANY_LABEL})\s*{LABEL_END}|(?<=\s)(?=(?-i:\p{{Lu}}))(?:{_ANY_LABEL}){COLON})", regex.IX
)
_RUN_ON_LABEL = regex.compile(  # but "Site Of Former Mill" is all an address
    rf"(?=(?-i:\p{{Lu}}))(?:{_ANY_LABEL})\ (?=(?-i:[\p{{Lu}}\d(]))"
    r"(?!(?:(?:rear\ |north\ |south\ |east\ |west\ )?of|at|to|adj\w*)\b)",
    regex.IX,
)
_FORM_WORDS = frozenset(
    "a and applicant application applications building committee consent description detailed details development "
    "for full householder information its listed local location major matters minor of outline permission plan "
    "planning proposal proposals proposed report reserved site subject summary surroundings the title type".split()
)
MAX_LABEL_CHARS = 45  # characters

CASE_NUMBER = regex.compile(rf"{LEAD_IN}\b", regex.IX)
"""The start of a line that labels an application's number."""
CASE_DETAILS = tuple(
    regex.compile(rf"(?:{label})\b", regex.IX)
    for label in (
        rf"(?:{_LABELS['site']})(?!\ (?:description|visit|and))",
        rf"(?!description\ (?!:|of\ (?:the\ )?{_WORKS}))(?:{_LABELS['proposal']}) | proposed",
        f"{_LABELS['applicant']} | {_LABELS['agent']}",
        _AREA,
        rf"{_LABELS['case_officer']} | (?:contact\ )?officer",
        _LABELS["recommendation"],
        _DATE,
    )
)
"""The start of a line with each kind of detail. The split counts the kinds, so it needs no colon or value."""
LEADING_CASE_DETAILS = CASE_DETAILS[:4]
"""The labels that may be printed above the number, and that never end a report."""
DECIDED_CASE = regex.either(
    r"^appeals?\b|^appellant\b|^inspector\b",
    r"^(?:date of decision|decision (?:date|issued|made))\b",
    r"^decision ?(?:[:–-] ?)?(?:$|(?:conditional(?:ly)? )?"
    r"(?:approv|grant|refus|permit|permission|withdrawn|no objection|dismiss))",
)
"""The labels of an appeal or a delegated decision, which describe a case that is already decided."""
REGULATORY_BODY = regex.compile(
    r"""\b(?: planning | plans | licensing | regulatory | development\ (?:control|management|committee)
            | public\ protection | review\ body | applications | cynllunio | trwyddedu )\b""",
    regex.IX,
)
"""In the name of a committee that decides applications."""
CONSULTEE = regex.compile(r"\b(?:(?:parish|town|community) council|parish meeting|cyngor (?:cymuned|tref))\b", regex.I)
"""In the name of a council that is consulted on applications but does not decide them."""
_APPLICATIONS_TITLE = regex.compile(
    r"""  (?: planning(?:\ matters|\ items?|\ consultations?)? | plans | development\ control ) \W*$
        | .{0,40} \bplanning\ (?:applica|decision|permission)   # To consider planning applications
        | (?:new\ |tree\ )? applications?\b                     # Applications received, but not "for memorials"
          (?!\ for\ (?!comment|consider|consult|decision|discussion|information|noting|planning|tree))
        | decisions?\ (?:received|notices?) \W*$""",
    regex.IX,
)
FUNDING = regex.compile(r"\b(?:grants?|funding)\b", regex.IGNORECASE)
"""In a heading such as "Grant Applications"."""
_TREE_ORDER = regex.compile(
    r"""\b(?: preservation\ orders?
            | (?:confirm\w*|provisional|making|objections?) (?:\ \w+){0,2} \ TPOs?  # "Confirmation of TPO"
            | (?<![/\w]|\d\ )TPO\ (?:no|confirmation|\d+) )\b                      # "TPO No. 4"
    """,
    regex.IX,
)
_TREE_WORKS = regex.compile(
    r"""\b(?: applications? | consent | works? | fell(?:ing)? | crown | (?:prun|pollard|reduc|remov|coppic)\w*
            | cut | lift | lop | thin | trim | (?:protected|covered)\ by | subject\ to\ an? )\b""",
    regex.IX,
)
OTHER_CASE = regex.compile(
    r"""\b(?: appeal\w* | enforcement | unauthorised | breach | complaints? | pre-app\w* | quot(?:e|ation)s?
            | (?:local|neighbourhood)\ plan(?:ning)? | call\ for\ sites )\b""",
    regex.IX,
)
"""In business that mentions works at a site, but is no application."""
_SUBJECT_MATTER = regex.compile(
    r"""\b(?: planning\ (?:permission|app|consent) | (?:listed\ building|advertisement)\ consent | reserved\ matters
            | (?:premises|personal|drivers?['’]?s?|vehicle|operator['’]?s?)\ licen[cs]e | licensing\ act
            | temporary\ event\ notice | street\ trading\ (?:consent|licen[cs]e) | ceisiadau\ cynllunio )""",
    regex.IX,
)
_PERMISSION = r"(?:planning\ (?:permission|consent)|(?:listed\ building|advertisement)\ consent)"
_DECIDES_PERMISSION = regex.compile(
    rf"""\b(?:grant|refuse)\ (?:(?!of\b)\w+\ )?{_PERMISSION}   # Grant outline planning permission
       | \b{_PERMISSION}\ (?:\w+\ )?be\ (?:granted|refused)    # That planning permission be refused""",
    regex.IX,
)
_PLANNING_SECTION = regex.compile(
    r"""(?:\w+\ )?(?:
          planning\ (?:history|considerations|assessment) | (?:site|relevant)\ history  # Relevant Planning History
        | site\ (?:description|(?:and|&)\ (?:its\ )?surroundings) | of\ (?:the\ )?site  # Description of Site
    ):?""",
    regex.IX,
)
_NAMES_ITS_MATTER = regex.compile(r"(?:that|(?:to )?(?:approve|agree|confirm|note)) (?:the|an?) ", regex.IGNORECASE)
_APPLICATION_WORDS = (  # a recommendation with none of these is on another matter
    "applica", "permi", "consent", "approval", "licen", "propos", "development", "scheme", "condition", "details",
    "reserved", "certificate", "object", "refus", "delegat", "committee",
)  # fmt: skip
_SUBJECT_STEMS = ("permission", "planning app", "consent", "reserved", "licen", "event notice", "ceisiadau")
OTHER_BUSINESS = regex.compile(
    r"""^\W*+(?:to\ \w+\ (?:the\ |any\ )?)?(?:
          apolog | declarations? | disclosures? | (?:\w+\ ){0,3}(?:minutes|interests?|lobbying)\b
        | public\ (?:speaking|participation|questions) | (?:\w+\ )?site\ (?:visits?|inspections?)$
        | (?:planning\ |summary\ of\ )?(?:appeals?|enforcement)\b | exclusion | late\ information
        | (?:actions?|items?|matters)\ (?:[\w-]+\ ){1,5}(?:next|future)\ (?:agenda|meeting)
        | .*\b(?:delegated\ (?:powers|decisions|authority)|performance|policy|procedures?|fees|accounts|payments)\b\W*$
    )""",
    regex.IX,
)
"""The title of an item that mentions applications without deciding them."""


@lru_cache(maxsize=1024)  # the split and the extractors test the same lines
def field_of(label: str) -> Field | None:
    """The field that a label or column header introduces, or None."""
    match = _LABEL_ONLY.fullmatch(label) if len(label) <= MAX_LABEL_CHARS else None
    return _field(match) if match else None


def mentions_permission(text: str) -> bool:
    """Whether a text is about a planning or licensing application, as opposed to one for a grant or a job."""
    return contains_any(text.lower(), _SUBJECT_STEMS) and _SUBJECT_MATTER.search(text) is not None


def heads_applications(title: str) -> bool:
    """Whether a consultee's heading covers only applications, unlike "Planning and Highways"."""
    return _APPLICATIONS_TITLE.match(title) is not None


def names_tree_order(text: str) -> bool:
    """Whether a text is about a tree preservation order itself, and not about works to the trees that it protects."""
    return _TREE_ORDER.search(text) is not None and _TREE_WORKS.search(text) is None


def decides_permission(advice: str) -> bool:
    """Whether a recommendation is to grant or refuse a permission, and does not only depend on one."""
    return contains_any(advice.lower(), ("permission", "consent")) and _DECIDES_PERMISSION.search(advice) is not None


def decides_other_matter(advice: str) -> bool:
    """Whether a recommendation is on something other than an application: "That the sale be approved"."""
    return _NAMES_ITS_MATTER.match(advice) is not None and not contains_any(advice.lower(), _APPLICATION_WORDS)


def heads_planning_section(text: str) -> bool:
    """Whether a line is a heading that reports on planning applications have, and others seldom do."""
    return len(text) <= MAX_LABEL_CHARS and _PLANNING_SECTION.fullmatch(text) is not None


def is_form_wording(text: str) -> bool:
    """Whether a text could be printed on any application's report: "Site and Proposal", "Full Planning Permission"."""
    return _FORM_WORDS.issuperset(lower_case_words(text))


def split_run_on(text: str) -> tuple[Field, str] | None:
    """Split a line whose label has no colon, if the value fits the label: "Site 4 Mill Lane" but not "Site Visit"."""
    match = _RUN_ON_LABEL.match(text)
    if match is None:
        return None
    field = _field(match)
    value = text[match.end() :]
    fits: dict[Field, Callable[[str], object]] = {
        "reference": read_whole_number,
        "site": address_score,
        "proposal": lambda works: starts_proposal(works) or text.startswith("Proposal "),
        "applicant": names_party,
        "other": lambda detail: not address_score(detail),  # "Ward Quay", but not "Ward Street"
    }
    return (field, value) if field in fits and fits[field](value) else None


def split_labelled(text: str) -> list[tuple[Field | None, str]]:
    """Split a line at its labels: "Site: 4 Mill Lane Proposal: Porch". Text before the first has no field."""
    if (field := field_of(text)) is not None:
        return [(field, "")]
    matches = list(_INLINE_LABEL.finditer(text)) if contains_any(text, (":", " - ", " – ", " — ")) else []
    matches = [match for match in matches if not _is_type_of_application(match)]
    ends = [*(match.start() for match in matches), len(text)]
    parts: list[tuple[Field | None, str]] = [(None, text[: ends[0]].strip())] if ends[0] else []
    return parts + [
        (_field(match), text[match.end() : end].strip()) for match, end in zip(matches, ends[1:], strict=True)
    ]


def _is_type_of_application(label: regex.Match[str]) -> bool:
    """Whether a supposed label for a number only ends a phrase: "Reserved Matters Application: Two houses"."""
    return bool(label["reference"]) and label.start() > 0 and starts_proposal(label.string[label.end() :].lstrip())


def _field(match: regex.Match[str]) -> Field:
    return next(field for field in _LABELS if match[field])
