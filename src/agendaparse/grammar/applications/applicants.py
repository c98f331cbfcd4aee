"""The applicant's name in the text beside its label, which often goes on to an address or an agent."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.subjects import is_address
from agendaparse.grammar.names.titles import COMMON_HONORIFIC
from agendaparse.grammar.names.words import COMPANY_SUFFIX

_BEFORE_NAME = regex.compile(
    r"^(?:name ?: ?|the applicants? (?:is|are) (?:the )?|.{1,80} on behalf of:? )", regex.IGNORECASE
)
_AFTER_NAME = regex.compile(
    r"""  (?i:\(?\b(?:c/o|agent)\b) | \ per\b                    # Ms Roe c/o Reed Ltd
        | \ \d{1,4}[a-z]?(?:-\d{1,4})?,?\ (?!(?i:ltd|limited)\b)\p{Lu}  # Ms Roe 4 Mill Lane, but not Quay 2 Ltd
        | \ \w+\ ?:                                              # Ms Roe Officer: Jo Reed
        | \ for\ (?:the\ )?+\p{Ll}                               # Quay Ltd for a porch, but not Homes for the Elderly
        | ,\ an?\  | \ and\ the\ \w+\ (?:is|are)\b               # Quay Ltd, a charity; Ms Roe and the architect is""",
    regex.VERBOSE,
)
_NOT_A_NAME = regex.compile(
    r"""  ^\p{Ll} | (?i:^(?:n/a|none)$)
        | \b(?:is|are|was|were|has|have|had|spoke)\b             # what the applicant said""",
    regex.VERBOSE,
)
_IS_AGENT = regex.compile(r"\(agent\)", regex.IGNORECASE)  # in a list of speakers: "Applicant: Jo Reed (Agent)"
_FIRM = regex.compile(r"(?:(?:\p{Lu}\S*|and|&) ){1,6}(?:Ltd|Co)\.?")
_PARTY = regex.compile(rf"^{COMMON_HONORIFIC}\b | \b(?:{COMPANY_SUFFIX})\b", regex.IX)


def names_party(text: str) -> bool:
    """Whether a text is certainly a person or a company: "Ms A Roe", "Quay Homes Ltd"."""
    return _PARTY.search(text) is not None


def is_firm(text: str) -> bool:
    """Whether a line is the name of a firm and nothing more: "Quay Homes Ltd", "Roe and Co"."""
    return _FIRM.fullmatch(text) is not None


def read_applicant(text: str, *, may_be_agent: bool = False) -> str | None:
    """The name at the start of a labelled value, or None if it is not the applicant's.

    Args:
        text: "Ms A Roe, 4 Mill Lane", "The applicant is Quay Homes Ltd."
        may_be_agent: Whether the label is "Agent / Applicant". Of two names it is then unclear which is which.
    """
    name, _, rest = text.partition(", ")
    if not is_address(rest):  # a list of names
        name = text
    name = _AFTER_NAME.split(_BEFORE_NAME.sub("", name), maxsplit=1)[0].strip(" ,;.–-")
    if _NOT_A_NAME.search(name) or _IS_AGENT.search(text) or (may_be_agent and "/" in name):
        return None
    return name or None
