"""Tell a contact's name from the job title and the team that are printed with it."""

from collections.abc import Iterator, Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.field_types import is_plausible_name
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.names.parse import parse_people, parse_standalone_name
from agendaparse.grammar.names.person import is_job_title
from agendaparse.grammar.names.posts import ADDRESS_END, has_job_word, is_name, split_name_and_post
from agendaparse.grammar.names.titles import SHORT_TITLE
from agendaparse.grammar.reports.contact_labels import has_label_word, is_team

PUNCTUATION = " .:-–,;|•☎✆✉"
_MAX_PERSON_CHARS = 150  # of a name with its post
_CLAUSE_BREAK = regex.compile(  # between a name and how to reach the person
    rf"""\s*[;|]\s* | (?:^|\s+)(?:on|at|by|via|or)(?:\s+(?:the\s+)?|$)  # "Ann Ash on 01632 960111"
       | (?<=\p{{L}}{{2}}) \.\s (?<!\b{SHORT_TITLE}\.\s)                # not within "Mrs. Ash"
    """,
    regex.IX,
)
_FIELD_BREAK = regex.compile(r"\s*[,:()]\s*|\s+[-–—/]\s+|/\s+")
# Nouns that pass for names
_SERVICE = regex.compile(
    r"""(?: \w{4}ing | tion | ment | (?:it|enc|tanc)(?:y|ies)
          | \b(?:Asset|Change|Design|Energy|Fraud|Space|Water(?!s))
          | \b(?:Accountant|Architect|Associate|Consultant|Contractor|Engineer|Solicitor|Surveyor)
        ) s?\b""",
    regex.VERBOSE,
)
_OF = regex.compile(r"\s+of\s+(?:the\s+)?")
_BETWEEN_NAMES = regex.compile(r" (?:or|and|&) | ?/ ?|, (?=[^,]{3,40} or )")


def split_people(text: str, telephones: int = 0, *, is_column: bool = False) -> Iterator[str]:
    """Split "Ann Ash or Bob Elm, Clerk" between the people.

    A firm or a service after a comma can look like a name. So a comma separates people only if each has a telephone,
    or in an agenda's column of contacts, which seldom says where they work.
    """
    names = text.split(", ")
    is_list = len(names) == telephones or (is_column and _are_all_people(names))
    if is_list and all(map(is_name, names)):
        yield from names
        return
    start = 0
    for link, following in zip(_BETWEEN_NAMES.finditer(text), _BETWEEN_NAMES.split(text)[1:], strict=True):
        first = text[start : link.start()]
        if len(first) > _MAX_PERSON_CHARS:
            break
        if _are_two_people(first, following):
            yield first.rstrip(",")
            start = link.end()
    yield text[start:]


def _are_all_people(names: Sequence[str]) -> bool:
    """Whether none of the later names may be where the first person works: "Street Scene", "Green Spaces"."""
    return not any(" " not in name or may_be_service(name) for name in names[1:])


def may_be_service(name: str) -> bool:
    """Whether words with the shape of a name may be a service, a firm or a place."""
    return is_place(name) or _SERVICE.search(name) is not None


def _are_two_people(first: str, second: str) -> bool:
    """After a post, the second needs a post too: "Ann Ash, Head of Parks and Street Scene" is one person."""
    if is_name(first):
        return is_name(split_name_and_role(second)[0] or "")
    if first.count("(") != first.count(")") or split_name_and_post(first)[0] is None:
        return False
    name, post = split_name_and_post(second)
    return name is not None and not has_job_word(name) and (first.endswith(")") or has_job_word(post or ""))


def split_name_and_role(
    text: str, *, rest_is_role: bool = False, is_labelled: bool = False
) -> tuple[str | None, str | None]:
    """Find the name, or else the team, and the job title in "the Committee Officer, Sarah Ash; Governance Services".

    Args:
        text: The words.
        rest_is_role: Whether all after a name is its job title ("Ann Ash, Director of Parks, Streets and Trees").
        is_labelled: Whether a label announces a name, which may then read like a place: "Rose Hill".
    """
    found: dict[str, str] = {}
    for clause in _CLAUSE_BREAK.split(text):
        name, role = name_with_role(clause.strip(PUNCTUATION)) if rest_is_role and "name" not in found else (None, None)
        if name is not None and _name_only(name, is_expected=True):
            found |= {"name": name, "role": role} if role else {"name": name}
            continue
        for words in _fields_in(clause):
            is_address = ADDRESS_END.search(words) and not has_job_word(clause)  # unlike "Ben Street, Clerk"
            if not _classify(words, found, is_expected=is_labelled and not (found or is_address)) and not found:
                return None, None
    return found.get("name") or found.get("team"), found.get("role")


def name_with_role(text: str) -> tuple[str | None, str | None]:
    """Split a name from the job title after it, with or without punctuation: "Ann Ash Parks Manager"."""
    name, role = split_name_and_post(text)
    if name is not None and not has_job_word(name):
        return name, role
    words = text.split()
    for count in (2, 3):
        first = " ".join(words[:count])
        rest = " ".join(words[count:])
        is_whole_title = " " in rest and rest[0].isupper() and is_job_title(rest)  # not of "Waste Strategy Manager"
        if is_whole_title and not (has_job_word(first) or is_team(first)) and is_name(first):
            return first, rest
    return name, role


def _fields_in(clause: str) -> Iterator[str]:
    for part in _FIELD_BREAK.split(clause):
        for words in [part] if is_job_title(part) else _OF.split(part):
            if len(stripped := words.strip(" .,:;()")) > 2:
                yield stripped


def _classify(words: str, found: dict[str, str], *, is_expected: bool) -> bool:
    """Record words as the first name, job title or team, and return whether they are one."""
    if "name" not in found and (name := _name_only(words, is_expected=is_expected)) is not None:
        found["name"] = name
    elif not found and all(both := name_with_role(words)):
        found.update(zip(("name", "role"), filter(None, both), strict=True))
    elif "role" not in found and is_job_title(words) and not is_team(words):
        found["role"] = words
    elif "team" not in found and is_team(words):
        found["team"] = words
    else:
        return False
    return True


def _name_only(text: str, *, is_expected: bool) -> str | None:
    """The name, without office and post-nominal letters, if a text is nothing else."""
    if has_label_word(text):
        return None
    people = parse_people(text)
    if len(people) == 1 and people[0].position is None and len(people[0].raw) >= len(text) - 1:
        return people[0].name
    if not is_name(text, is_expected=is_expected):
        return None
    name = person.name if (person := parse_standalone_name(text)) else text
    return name if is_plausible_name(name, is_labelled=is_expected) else None
