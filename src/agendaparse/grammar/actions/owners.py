"""Whether some words can name the owner of an action: a person, a post or a body, but no status, verdict or date."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTHS, WEEKDAYS
from agendaparse.grammar.debates.outcome_words import OUTCOME
from agendaparse.grammar.meetings.nouns import BODY_NOUNS, SERVICE_WORDS
from agendaparse.grammar.names.parse import starts_with_person
from agendaparse.grammar.names.titles import CHAIR, RANK
from agendaparse.grammar.names.words import (
    CHAIR_WORDS,
    HONORARY,
    JOB_WORDS,
    MEMBER_TITLE_WORDS,
    NON_NAME_WORDS,
    ORGANISATIONS,
    PARTICLES,
    POST_KINDS,
    STAFF_POSTS,
    SURNAMES_TOO,
)
from agendaparse.grammar.reports.nil_values import NOTHING
from agendaparse.grammar.values import has_digits

MAX_OWNER_WORDS = 8  # "Executive Director of Health, Housing and Adult Care"
MAX_GROUP_WORDS = 4

OWN_POST = rf"(?:the\s)? (?:(?:parish|town|deputy|assistant|vice)[\s-])? (?:clerk|rfo|{HONORARY}|{CHAIR})"
"""The posts that any body may have, as a verbose pattern in which case is ignored."""
OPEN_STATUS = r"""
      on[\s-]*going | open | pending | outstanding | in\s(?:progress|hand)
    | c/f | carr(?:y|ied)\s(?:forward|over) | on\s(?:hold|(?:the\s)?agenda) | follow[\s-]up"""
"""The words for a task that is still to be done, as a verbose pattern."""
_OPEN_STATUS = regex.compile(OPEN_STATUS, regex.IX)
_REMARK = regex.compile(
    rf"""
      {OPEN_STATUS} | complet(?:ed?|ion) | done | closed | tb[ac] | asap
    | (?:to\s(?:be\s)?)?noted? | (?:for\s)?info(?:rmation)?(?:\sonly)? | received | nfa | yes | {NOTHING}
    | {OUTCOME}(?:\sunanimously)?
    | resolved | deferred | granted | refused | withdrawn | support(?:ed)? | object(?:ed|ions?)?
    | (?-i:[Nn]o)                                               # "NO" may be initials
    | no\s(?:further|action|object|comment) (?!.*\sbe\s(?:sent|submitted)) [^.,;–-]*+
      (?!.*(?<!subject)\s(?:to|will)\s) .*                      # not "No objection. Clerk to reply"
    | nodwyd | cytunwyd | penderfynwyd | derbyniwyd | cwblhawyd | (?:er\s)?gwybodaeth
    | actions? | status | who | when                            # a header that is repeated
    """,
    regex.IX,
)
_STATUS_LAST = regex.compile(rf"\s(?:{OPEN_STATUS}|asap)\.?$", regex.IX)  # "Clerk ongoing"
_DESTINATION = regex.compile(  # "Clerk/Agenda"
    r"(?:next\s)?agenda | website | notice\s?boards? | agenda\snesaf | (?:y\s|g)wefan | hysbysf(?:wrdd|yrddau)",
    regex.IX,
)
_THINGS = frozenset(
    """amount balance cheque gross net payee power total vat
    benches bins drainage drains footpath footpaths grass hedge insurance lighting litter playground potholes precept
    signs tree trees verges""".split()
)
"""Words that own nothing, even under the header "Action", where any other capitalised word may be a first name."""
_DOCUMENT = regex.compile(  # the last word of "Annual Report" or "Standing Orders"
    r"(?:account|agenda|assessment|budget|minute|newsletter|notice|order|plan|register|regulation|report)s?|policy",
    regex.IGNORECASE,
)
_BETWEEN_OWNERS = regex.compile(r"(?<!\b\p{Lu})/|/(?!\p{Lu}\b)|[,;&+]|\s(?:and|[-–])\s")  # not in "C/F" or "N/A"
_NAME = r"\p{Lu}\p{L}++ (?:\s\p{Lu}\p{L}++){0,2}"
_SERVICES = rf"{_NAME} (?:,\s{_NAME})? \s(?:&|and)\s {_NAME}"
_SERVICE_HEAD = "(?:Officer|Director|Manager|Lead)"
_SENIOR_RANK = rf"(?:{RANK}\s)? (?:Chief\sOfficer|Director)"
_POST_WITH_SERVICES = regex.compile(
    rf"""(?x) (?:[Tt]he\s)?
    (?: (?:{_NAME}\s)? {_SERVICE_HEAD} ,? \s {_SERVICES}               # "Chief Officer Finance & Trading"
      | {_SENIOR_RANK} \s[-–]\s {_SERVICES}                            # but "Parks Manager" names its service
      | {_SERVICES} \s {_SERVICE_HEAD} )                               # "Trading and Markets Manager"
    """
)
_INITIALS = regex.compile(r"(?:(?:\p{Lu}\p{Ll}{0,2}+[.'’-]?){2,5}+(?:\s|$))++")  # "AA", "BMcE", "A.A. CO"
_INITIAL_AND_SURNAME = regex.compile(r"\b\p{Lu}\.?\s\p{Lu}\p{Ll}++$")
_WORD = regex.compile(r"Section\s151|\p{L}[\p{L}\d'’-]*+\.?")
_NOTE = regex.compile(r"\s\([^()]*\)")
_GROUPS = """all everyone everybody others group party secretariat staff sub-committee sub-group subgroup team
    volunteer""".split()
_DEPARTMENTS = SERVICE_WORDS | {"audit", "estates", "licensing", "procurement", "scrutiny"}
_OWNER_NOUNS = frozenset(_GROUPS).union(
    JOB_WORDS, POST_KINDS, CHAIR_WORDS, MEMBER_TITLE_WORDS, BODY_NOUNS, ORGANISATIONS, _DEPARTMENTS
)
_ORGANISATION_NOUNS = _DEPARTMENTS.union(ORGANISATIONS, ["council"])
_LAST_WORDS = STAFF_POSTS.union(CHAIR_WORDS, _GROUPS, ["clerc", "pawb"]) - {"assistant"}
_TASK_WORDS = frozenset(
    """add advise agree arrange ask chase check circulate contact continue copy e-mail email forward inform invite
    letter monitor need notice noticeboard refer remind reply report request respond send speak talk try update
    write he it she we""".split()
)
"""Words that start a task where its owner could stand, as in "Write to residents" and "Letter to follow"."""
_DATE_WORDS = (MONTHS.keys() - SURNAMES_TOO - {"jan", "may"}).union(WEEKDAYS)  # without those that name people too
_SHORT_WELSH_MONTHS = frozenset("ion chwe chwef ebr meh gorff hyd tach rhag".split())
_QUALIFIERS = frozenset(
    "the parish town community district borough county ward village hall flood footpath tree working vice".split()
)
_LINKS = frozenset(("the", "of", "for", "present", *PARTICLES))


def is_remark(text: str) -> bool:
    """Whether an entry of an action column gives only a status, a verdict or a month: "Noted", "No objection"."""
    text = text.strip(" .")
    is_date = text.istitle() and (text.lower() in _DATE_WORDS or text.lower() in _SHORT_WELSH_MONTHS)
    return is_date or _REMARK.fullmatch(text) is not None


def is_open_status(text: str) -> bool:
    """Whether a remark says that a task is still to be done: "Ongoing", "C/F"."""
    return _OPEN_STATUS.fullmatch(text.strip(" .")) is not None


def is_owner(text: str) -> bool:
    """Whether a text only names people, posts or bodies: "Clerk", "Ann Ash/BE", "Panel members"."""
    parts = split_owners(text)
    if len(parts) > 1 and is_post_with_services(text):
        return True
    if not parts or not _is_one_owner(parts[0]):
        return False
    if _THINGS.issuperset(parts[0].lower().split()):  # a later part may be a surname: "Cllrs Ash and Power"
        return False
    has_remit = " of " in parts[0] or " for " in parts[0]  # "Head of Parks and Open Spaces"
    return all(_is_one_owner(part) or (has_remit and part.istitle()) for part in parts[1:])


def is_post_with_services(text: str) -> bool:
    """Whether a text is one post, whose services may have any name: "Director, Parks & Trading"."""
    if not _POST_WITH_SERVICES.fullmatch(text):
        return False
    return not any(is_remark(part) or part.split()[0].lower() in _TASK_WORDS for part in split_owners(text))


def can_be_subject(text: str) -> bool:
    """Whether the words before "to write" name its owners. Here a group may have any name: "Harbour users group"."""
    words = text.split()
    is_group = 1 < len(words) <= MAX_GROUP_WORDS and _is_owner_noun(words[-1]) and "the" not in words[1:]
    return is_owner(text) or (is_group and is_owner(text.title()))


def is_named_like_body(text: str) -> bool:
    """Whether a few words are capitalised like the name of a body that no word list has: "Trading Standards"."""
    words = text.split()
    if not 1 < len(words) <= MAX_GROUP_WORDS or words[0].lower() in _TASK_WORDS:
        return False
    return all(word.isalpha() and word.istitle() for word in words) and not _DOCUMENT.fullmatch(words[-1])


def is_certain_owner(text: str) -> bool:
    """Whether initials, a title or a post show that a text names owners. "Hazel Moor" may be a place."""
    return is_owner(text) and all(map(_is_certain, split_owners(text)))


def is_organisation(text: str) -> bool:
    """Whether a text names a department or an organisation, and no post in it: "Highways", "County Council"."""
    nouns = {word.lower() for word in _WORD.findall(text) if _is_owner_noun(word)}
    return bool(nouns) and nouns <= _ORGANISATION_NOUNS


def is_whole_entry(line: str) -> bool:
    """Whether a line of an action column is complete, unlike "Deputy", "Cllr Ann" or "AA/"."""
    last = line.rpartition("/")[2].rpartition(" ")[2]
    if is_remark(line) or last.lower() in _LAST_WORDS:
        return True
    return _INITIALS.fullmatch(last) is not None or _INITIAL_AND_SURNAME.search(line) is not None


def owners_in(entry: str) -> str | None:
    """Return the owners in an entry of an action column, without its remarks: "Clerk" for "Noted/Clerk"."""
    entry = entry[1:-1] if entry.startswith("(") and entry.endswith(")") else entry.rstrip("?*:")
    if is_certain_owner(without_status := _STATUS_LAST.sub("", entry)):  # not "Repairs ongoing"
        entry = without_status.rstrip(" –-")
    parts = split_owners(entry)
    owners = [part for part in parts if not (is_remark(part) or _DESTINATION.fullmatch(part))]
    names = entry if owners == parts else ", ".join(owners)
    return names if is_owner(names) else None


def split_owners(text: str) -> list[str]:
    """Split a list of owners, without its notes in brackets."""
    parts = (part.strip() for part in _BETWEEN_OWNERS.split(_NOTE.sub("", text)))
    return [part for part in parts if any(map(str.isalnum, part))]


def _is_one_owner(text: str) -> bool:
    words = [word.rstrip(".") for word in _WORD.findall(text)]
    if not 0 < len(words) <= MAX_OWNER_WORDS or _WORD.sub("", text).strip():
        return False
    if is_remark(text) or _DESTINATION.fullmatch(text) or words[0].lower() in _TASK_WORDS or "TO" in words[1:]:
        return False
    if _DESTINATION.fullmatch(words[0]) and is_remark(words[-1]):  # two entries run together: "Website Noted"
        return False
    if any(word.islower() and word not in _LINKS for word in words):  # "Parish clerk", but not "Notify police"
        is_known = (word.lower() in _QUALIFIERS or word in _LINKS or _is_certain(word) for word in words)
        return all(is_known) and _is_certain(text)
    names = [word.lower() for word in words if len(word) > 1]
    return _is_certain(text) or (bool(names) and not has_digits(text) and NON_NAME_WORDS.isdisjoint(names))


def _is_certain(text: str) -> bool:
    if _INITIALS.fullmatch(text) is not None or any(map(_is_owner_noun, _WORD.findall(text))):
        return True
    return starts_with_person(text)


def _is_owner_noun(word: str) -> bool:
    word = word.lower().rstrip(".").removeprefix("vice-")
    return word in _OWNER_NOUNS or word.removesuffix("s") in _OWNER_NOUNS
