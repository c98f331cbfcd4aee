"""Tell the lines of a letterhead apart by their form: a motto, a town, a subject or an address."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import is_committee, is_title_case
from agendaparse.grammar.meetings.names import may_be_name, names_function
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.reports.title_lines import is_department_name

MOTTO = regex.compile(
    r"""(?ix) \w+ing \s (?: the | a | for | together | \w+ \s first ) \b    # "Serving the Village"
    | an? \s | .* \b (?: you | y?our (?!\s lady) | we | proud | for \s all ) \b   # "A Place to Grow", "Here for You"
    """
)
PLACE_FORM = regex.compile(  # "Little Ambry", "Elmton"
    r"""(?ix)
      (?: little | great | upper | lower | nether | north | south | east | west | mid | old | market | st\.? ) \s \S+
    | (?: \S+ \s )? \S*
      (?: shire | ton | ham | bury | borough | by | ford | field | ley | wick | worth | green | cross )"""
)
SUBJECT_WORD = regex.compile(  # a plural or an abstract noun: "Allotments", "Staffing", "Personnel"
    r"(?i)&|\b(?:and|hr|\p{L}{2,}(?:s|ing|[ae]nce|ment|ion|ure|ism|[cgmt]y|ery|nel|ange|ship|hood|lth))\b"
)
_STAFF = regex.compile(r"(?i)\b(?:team|section|unit|service|support|secretariat|administration)$")  # "Committee Team"
_BUILDING_NAME = regex.compile(  # "The Old Maltings", but not "The Garden Borough"
    r"(?i)the(?: \S+){1,2}(?<! (?:borough|city|county|district|town|village))"
)


def is_bare_address(text: str, council: str, *, is_expected: bool) -> bool:
    """Whether a text without any word for a place has the form of "The Maltings" or "Riverside, Ambry".

    Args:
        text: The line.
        council: The name of the council, which shows that a word is a town.
        is_expected: Whether the line is between other details of the meeting. One word is then enough.
    """
    parts = text.split(", ")
    town = parts[-1]
    if not is_title_case(text) or MOTTO.match(text) or names_function(text) or is_committee(town):
        return False
    if not all(may_be_name(part) and not (starts_with_person(part) or is_job_title(part)) for part in parts):
        return False
    if _is_sender(parts[0]):
        return False
    if any(map(_BUILDING_NAME.fullmatch, parts)):
        return True
    if len(parts) == 1:
        return is_expected and " " not in text
    if town.lower() in council.lower() or PLACE_FORM.fullmatch(town):
        return True
    is_quality = SUBJECT_WORD.search(town) is not None or town.endswith("er")  # "Pride, Progress", "Cleaner, Safer"
    return not is_quality and (is_expected or " " not in town)


def _is_sender(name: str) -> bool:
    """Whether an address starts with a department, and so says who wrote and not where to meet."""
    return is_department_name(name.removeprefix("The ")) or _STAFF.search(name) is not None
