"""Job titles printed before a name without a comma."""

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.names import names_function
from agendaparse.grammar.meetings.nouns import SERVICE_WORDS
from agendaparse.grammar.names.person import (
    COUNCIL_LETTERS,
    TITLED_NAME,
    is_job_title,
    is_post_nominal,
    name_shaped,
    parse_role,
    post_kind,
)
from agendaparse.grammar.names.titles import CHAIR, VICE
from agendaparse.grammar.names.words import (
    COMPANY_SUFFIXES,
    FIRMS,
    JOB_WORDS,
    NEVER_NAMES,
    ORGANISATIONS,
    RARE_SURNAMES,
    STAFF_POST,
    SURNAMES_TOO,
)
from agendaparse.grammar.text import folded_words

ARTICLE: regex.Pattern[str] = regex.compile(r"(?:the|y)\s+", regex.IGNORECASE)
"""The article before a job title or a role."""

ATTENDING: regex.Pattern[str] = regex.compile(
    r"""(?isx) (?: via | by\s+(?:zoom|teams|video|telephone) | remote(?:ly)? | virtual(?:ly)? | online
    | until | from | left | arrived | joined | part | (?:for\s+)?items?
    | apolog\w+ | absent | present | observ\w+ ) \b .*"""
)
"""A note on how or how long somebody attended: "via Teams", "until item 6"."""
_KEY_AND_POST = regex.compile(rf"\(\p{{Lu}}[\p{{L}}.]{{0,5}}\)\s+(?i:{STAFF_POST}|{VICE}?{CHAIR})\b.{{0,40}}$")
_ONE_POST = regex.compile(r"[;:\t]|,\s+(?:\S+\s+){1,3}[(,]|\s[-–—]\s")  # punctuation of a line with several people
# The shape of one person's post: "locum clerk", but not "the clerk" or the plural "planning officers".
_LOWER_CASE_POST = regex.compile(r"(?!(?:an?|the|one|no|plus|with)\s)(?:[\p{Ll}-]+\s){0,4}(?P<noun>\p{Ll}+)(?<!s)")
_INITIAL = regex.compile(r"\p{Lu}\.")
_NOTE_LAST = regex.compile(r"\s\((?P<note>[^()]*)\)$")
_MAX_NAME_LENGTH = 60  # characters in an organisation's name
_VOWELS = frozenset("AEIOUY")
_ENDS_ORGANISATION = frozenset("association club company foundation society trust".split()).union(COMPANY_SUFFIXES)
_SMALL_WORDS = ("", "and", "of", "for", "the", "on", "in")


def name_after_title(segment: str) -> int:
    """The index of a name that follows a post without a comma ("Deputy Clerk Ann Ash"); 0 if there is none."""
    title, bracket, holder = segment.partition("(")
    if bracket and is_job_title(title) and name_shaped(holder.partition(")")[0]):  # "Leisure Manager (Ann Ash)"
        return len(title) + 1
    words = title.split(" ")
    for at in range(len(words) - 2, max(0, len(words) - 5), -1):
        last = words[at - 1].lower().strip(".,")
        title = " ".join(words[:at])
        role = parse_role(title) is not None  # "Vice chair Olu Moss"
        has_initial = last in NEVER_NAMES and _INITIAL.fullmatch(words[at]) is not None  # "Head of Finance A. Ash"
        if role or has_initial or last in JOB_WORDS or last.partition("-")[0] in JOB_WORDS:
            return len(title) + 1 if (role or is_job_title(title)) and name_shaped(" ".join(words[at:])) else 0
    return 0


def separate_post(line: str) -> str:
    """Insert a tab between a name and a post that follows it without punctuation.

    For example "Adam Birch Secretary" and "Olu Moss Member of the Public". Use it only under an attendance label.
    """
    name, colon, post = line.partition(":")
    if colon and "\t" not in name and _is_name_before_colon(line):
        return f"{name.strip()}\t{post.strip()}"
    words = line.split() if _ONE_POST.search(line) is None else []
    for at in range(2, min(5, len(words))):
        name = " ".join(words[:at])
        if name[-1] in ",;:" or not words[at - 1][0].isupper() or words[at] == "AND":
            break
        if starts_with_post(words[at:], name.isupper()) and name_shaped(name) and not _ends_name(name, *words[at:]):
            return f"{name}\t{' '.join(words[at:])}"
    return line


def _is_name_before_colon(line: str) -> bool:
    """Whether what looks like a label is a person: "Councillor Ann Ash: Hazelmoor Trust", "Ann Ash: Chair"."""
    name, _, post = line.partition(":")
    return TITLED_NAME.fullmatch(name.strip()) is not None or (parse_role(post) is not None and name_shaped(name))


def _ends_name(before: str, word: str, *rest: str) -> bool:
    """Whether a word like a post is a surname, as it follows an office and one name: "Cllr Ann ASH", "Cllr Jo Key"."""
    in_capitals = word.isupper() and not (_VOWELS.isdisjoint(word) or word.endswith("C") or is_job_title(word))
    is_rare = word.lower() in RARE_SURNAMES and not "".join(rest)[:1].isalpha()  # not "Town Mayor"
    titled = TITLED_NAME.fullmatch(before) if is_rare or (in_capitals and word.lower() not in NEVER_NAMES) else None
    return titled is not None and bool(titled["office"]) and " " not in titled["name"]


def starts_with_post(words: Sequence[str], in_capitals: bool = False) -> bool:
    """Whether the words after a name start a post: "Parish Clerk", "MOD", "(AA) Clerk"."""
    word = words[0]
    lower = word.strip("().").lower()
    if not word[0].isupper():
        return _KEY_AND_POST.match(" ".join(words)) is not None
    if lower in _ENDS_ORGANISATION:  # "Hazel Moor Trust", but "Ann Ash Trust Secretary"
        return any(following.lower() in JOB_WORDS for following in words[1:3])
    if lower in SURNAMES_TOO:
        return lower in JOB_WORDS or "".join(words[1:2]).strip("(),.").lower() in JOB_WORDS
    if lower in JOB_WORDS or lower in NEVER_NAMES or parse_role(lower) is not None or "&" in word:
        return len(word) > 1
    word = word.rstrip(",") if all(map(str.isupper, words)) else word  # "RGN, RM"
    return word.isalpha() and word.isupper() and 1 < len(word) < 5 and not in_capitals and not is_post_nominal(word)


def is_lower_case_post(text: str) -> bool:
    """Whether words are a paid post such as "legal officer". In "Ann Ash, one officer" they are somebody else."""
    post = _LOWER_CASE_POST.fullmatch(text)
    return post is not None and post_kind(post["noun"]) == "paid"


def clean_title(title: str) -> str:
    """A post without its article and its note on attendance: "the Clerk (via Teams)" gives "Clerk"."""
    return without_note(" ".join((ARTICLE.sub("", title, count=1) if ARTICLE.match(title) else title).split()))


def without_note(title: str) -> str:
    """A post without a note on how or how long its holder attended."""
    note = _NOTE_LAST.search(title)
    return title[: note.start()] if note is not None and ATTENDING.fullmatch(note["note"]) else title


def names_other_body(text: str) -> bool:
    """Whether the words after "Chair," say what is chaired: "Housing Panel", "Planning", "Hazelmoor Trust"."""
    is_subject = names_function(text) or (text[:1].isupper() and set(folded_words(text)) - {"s"} <= SERVICE_WORDS)
    return not is_job_title(text) and (is_subject or is_committee(text) or names_organisation(text))


def names_organisation(text: str) -> bool:
    """Whether words name an organisation, such as "Hazel Valley Police", and not a post."""
    if len(text) > _MAX_NAME_LENGTH or is_job_title(text):
        return False
    if COUNCIL_LETTERS.fullmatch(text.strip()) or text.strip(" .").lower() in FIRMS:
        return True
    words = [word.strip(",.&()") for word in text.split()]
    named = all(word[:1].isupper() or word in _SMALL_WORDS for word in words)
    return named and any(word.lower() in ORGANISATIONS for word in words)
