"""One person: the printed name with its office, honorifics, post-nominal letters, role and post."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import lru_cache
from itertools import takewhile
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.listed import SURNAMES
from agendaparse.grammar.meetings.nouns import OWN_BODY
from agendaparse.grammar.names.titles import CHAIR, CIVIC_HEAD, CLLR, EXECUTIVE_RANK, PRESIDER, VICE
from agendaparse.grammar.names.words import (
    COMMON_HONORIFICS,
    FIRMS,
    GENDERED,
    HONORARY,
    HONORIFICS,
    JOB_WORDS,
    NAME_LIKE_LETTERS,
    NEVER_NAMES,
    NOBLE_HONORIFICS,
    NON_NAME_WORDS,
    OFFICE_KINDS,
    OFFICES,
    PARTICLES,
    PARTIES,
    PLURAL_OFFICES,
    POST_KINDS,
    POST_NOMINALS,
    PRINCIPAL_COUNCILS,
    RARE_GIVEN_NAMES,
    RARE_SURNAMES,
    SERVICES,
    SHORT_MEMBER_TITLES,
    SHORTENED_NAMES,
    SURNAMES_TOO,
    PostKind,
)
from agendaparse.grammar.text import contains_any, fold
from agendaparse.grammar.values import has_digits
from agendaparse.grammar.vocabulary import WordList, cached

_MISSPELT_CHAIR = r"(?=\S{8})(?:chairman|chairwoman|chairperson){e<=2}|(?:chairman){d<=1}"  # not "Chapman", "Harman"
_CHAIR = rf"{_MISSPELT_CHAIR}|{CHAIR}"
_ONE_OF_SEVERAL = r"(?:(?:1st|2nd|first|second|senior|junior|joint|co)[\s\-])"
EX_OFFICIO = r"ex[\s\-]officio"
ROLES: tuple[tuple[str, str], ...] = (
    ("chair", rf"{VICE}?(?:{PRESIDER}|lord\s+{CIVIC_HEAD}|leader\s+of\s+the\s+council)\s+in\s+the\s+chair"),
    ("vice_chair", rf"{_ONE_OF_SEVERAL}?(?:{VICE}|(?:v[./]?|is)[\s\-]*)(?:{_CHAIR}|{CHAIR}s|gadeirydd)"),
    ("chair", r"(?:in|yn)[\s\-]+(?:the|y)[\s\-]+(?:chair|gadair)|presid(?:ed|ing(?:\s+(?:officer|member))?)"),
    ("chair", rf"{_CHAIR}|(?:co|joint)[\s\-]{CHAIR}s?|(?:independent|committee)[\s\-]{CHAIR}"),
    ("chair", r"(?-i:Ch)"),
    ("vice_chair", r"(?-i:V[./ -]?Ch)"),
    ("substitute", r"(?:as\s+)?(?:a\s+)?(?:named\s+)?(?:substitute|sub\.?|reserve|eilydd)(?:\s+member)?"),
    ("co_opted", r"(?:co-?\s?opted|co-?\s?optee)(?:\s+(?:non-voting\s+)?member)?"),
    ("ex_officio", rf"{EX_OFFICIO}(?:\s+member)?"),
    ("member", r"(?:committee\s+)?member|non[\s-]?voting(?:\s+member)?"),
)
"""Roles of the data model and how they are printed; chair marks may be misspelt by two letters."""
CHAIR_ROLES: tuple[Literal["chair", "vice_chair"], ...] = ("chair", "vice_chair")


@dataclass(frozen=True, slots=True)
class PersonText:
    """A person as printed.

    Attributes:
        name: The name with its titles, without office and post-nominal letters.
        office: The office in the singular ("Cllr."), or None.
        post_nominals: Letters after the name.
        honorific: The titles at the head of `name`, or None.
        role: "chair", "vice_chair", "member", "substitute", "co_opted", "ex_officio" or None.
        party: The party mark as printed, or None.
        position: The job title, or None.
        substituting_for: The member replaced, or None.
        notes: Other text in brackets.
        raw: The text the person was read from.
        start: Where `raw` begins.
        end: Where it ends.
        has_role_label: Whether a label such as "Chair:" gives the role, whatever post follows the name.
    """

    name: str
    office: str | None = None
    post_nominals: tuple[str, ...] = ()
    honorific: str | None = None
    role: str | None = None
    party: str | None = None
    position: str | None = None
    substituting_for: PersonText | None = None
    notes: tuple[str, ...] = ()
    raw: str = ""
    start: int = 0
    end: int = 0
    has_role_label: bool = False


MEMBERS: WordList[str] = WordList("members")
"""The members that a profile lists, in each spelling. They are names even if they consist of ordinary words."""

POSTS: WordList[PostKind] = WordList("posts", POST_KINDS)
"""The built-in posts and those that a profile adds."""

_TWO_WORD_POSTS = {post for post, kind in POST_KINDS.items() if kind == "paid" and " " in post}.difference(SERVICES)

HONORARY_POST = regex.compile(
    rf"""(?ix) (?: (?:hon\w*\.?|acting|assistant|joint|planning|correspondence|membership) \s+ )?
    {HONORARY} \b (?: .{{0,12}} | \s*[|/,].* )"""
)
"""A post that a member holds unpaid, although its word is that of a paid one."""

_COUNCILLOR_KIND = (
    rf"(?:(?:{'|'.join(OFFICE_KINDS)}|dist\.?|cty\.?)\s+|[BCDPT]/|(?-i:[BDPT](?=Cllr)))(?=counc|cl|coun\.)"
)
_MAYOR_KIND = rf"(?-i:(?=[DE]))(?:Deputy\s)?{EXECUTIVE_RANK}(?=Mayor)"  # not the verb in "they elected Mayor Ash"
_OFFICE_KIND = rf"(?:{_COUNCILLOR_KIND}|{_MAYOR_KIND})?"
_MISPRINTED = r"c(?:llc)?[li]{2,4}r|counc[ie]l{1,3}[eo]r"  # "CllCllr", "ClIr", "Councilllor"
_JOINED = r"(?-i:(?<=\.)(?=\p{Lu})|(?<=[lM]rs?|llors?)(?=\p{Lu}))"  # no space in "Cllrs.Ann", "MrsAsh", "A.Ash"
_SPACE = rf"(?:\s+|{_JOINED})"
_SECOND_OFFICE = rf"\s+(?i:{CLLR})\b(?!,|\s\({CHAIR})"  # "The Lord Mayor Councillor Ash", but not "Cllrs Bailie, Ash"
_NO_OFFICE = rf"(?:{_JOINED}|(?![\p{{L}}.]))(?!{_SECOND_OFFICE})"
_NO_INITIALS = r"(?!(?-i:CRS?|crs?|Cr(?<=Wg\sCr))\b)"  # "CR Ash" and "Wg Cr Ash" are no councillors
OFFICE = rf"{_NO_INITIALS}(?i:{_OFFICE_KIND}(?:{regex.any_of((*OFFICES, *PLURAL_OFFICES))}|{_MISPRINTED})){_NO_OFFICE}"
# "The PC" and "Lowick PC" are a parish council, "PC Roe" is a constable.
_PARISH = r"(?!PC\b(?<=(?:\p{Lu}\p{Ll}+|\bthe)[ ]PC))"
_COUNTY = r"(?!Sir\b(?<=\b(?:[Cc]yngor|[Yy])[ ]Sir))"  # "Cyngor Sir Ashby", "Neuadd y Sir": no knight
_CIVIC = r"(?!(?i:(?:\s+(?:the\s+)?)?lord[ -](?:mayor|provost|lieutenant)))"  # "The Rt Hon Lord Mayor": no name yet
_HONORIFIC_END = rf"(?:(?<!\.)\.(?=\s|\p{{Lu}}))?(?:{_JOINED}|(?![\p{{L}}.'’\-]))"
HONORIFIC = rf"{_PARISH}{_COUNTY}{_CIVIC}(?i:{regex.any_of(HONORIFICS)}){_HONORIFIC_END}{_CIVIC}"
_WORD = r"\p{Lu}[\p{L}\p{M}]*(?:['’\-‐][\p{L}\p{M}]+)*"
INITIAL = r"(?:Ll|Rh|Ch|Th|Dd|Ff|\p{Lu})\."
"""An initial with its stop, English or Welsh."""
NAME_PREFIX = r"(?:van|von|de|di|da|du|le|la|[ae]l-|ul-|[dlo]['’])(?=\p{Lu})"  # "vanPoorten", "al-Amin", "d'Souza"
# "ffrench" or "ffrench-Ash" at the end of an entry; elsewhere it is a Welsh word
_DOUBLE_F = r"ff\p{Ll}{3,}(?:-\p{Lu}\p{Ll}+)?(?=\s*(?:$|[,;.(\n\t]|and\b|&))"
_INITIALS = rf"(?:{INITIAL}){{1,4}}(?:\p{{Lu}}\b(?!['’]))?(?!\p{{Ll}})"  # "A.B", but only "A." of "A.O'Dwyer"
_TOKEN = rf"(?:{_INITIALS}|(?:{NAME_PREFIX})?{_WORD}(?:\.(?=\s+\p{{Lu}}))?|{_DOUBLE_F})"
PARTICLE = rf"(?:(?:{'|'.join(PARTICLES)})\s+)"
"""A lower-case part of a surname, with the space after it."""
_NICKNAME = r"(?:\s+[\"“‘]\p{Lu}[\p{L}]+[\"”’])?"
_NAME = rf"{PARTICLE}{{0,2}}{_TOKEN}(?:{_SPACE}{PARTICLE}{{0,2}}{_TOKEN}{_NICKNAME}){{0,9}}"
_FULL_NAME = rf"(?P<name>(?P<honorific>(?:{HONORIFIC}{_SPACE}){{0,3}}){_NAME})"
ANY_NAME = regex.compile(rf"(?:(?:[Yy]\s+)?(?P<office>{OFFICE})\s*{LABEL_MARK}?\s*)?{_FULL_NAME}")
"""Capitalised words that may be a name, with any office and honorifics before them."""
TITLED_NAME = regex.compile(
    rf"""(?x) (?<![\p{{L}}\-'’])
    (?: (?:[Yy]r?\s+)? (?P<office>{OFFICE}) {_SPACE} {_FULL_NAME}            # "Cllr Mrs Ann Ash", "y Cynghorydd Onnen"
      | (?P<name> (?P<honorific>(?:{HONORIFIC}{_SPACE}){{1,3}}) {_NAME} )    # "Dr Bo Elm"
    )"""
)
"""A name that an office or an honorific shows to be one."""
OFFICE_ALONE = regex.compile(rf"(?:the\s+|y\s+)?(?P<office>{OFFICE})\s*{LABEL_MARK}*", regex.IGNORECASE)
_ROLE_LENGTHS = range(2, 50)  # characters
MAX_NAME_WORDS = 5  # without particles
_MAX_TITLE_WORDS = 16  # in a job title
_OF_BODY = rf"(?:\s+(?:of|for)\s+(?:the\s+|this\s+)?{OWN_BODY})?"
_ROLE_PATTERNS = tuple(
    (role, regex.compile(rf"(?:the\s+|y\s+|an\s+)?(?:acting\s+)?(?:{pattern}){_OF_BODY}", regex.IGNORECASE))
    for role, pattern in ROLES
)
_POST = {letters.upper() for letters in POST_NOMINALS}
COUNCIL_LETTERS: regex.Pattern[str] = regex.compile(r"\p{Lu}{1,3}C")
"""The initials of a council after a name: "Ann Ash HDC"."""
_ABBREVIATION = regex.compile(r"\p{Lu}{2,3}\p{Ll}?\.?|\p{Lu}{3}C|\p{Lu}{1,2}Mc\p{Lu}")
_DEGREE = r"[BMD]\.?(?:Sc|Eng|Ed|Phil|Litt)\b"
_CHARTERED = r"(?:FC|MCI|MRC|FRC)\p{Lu}{1,2}"  # a fellow or member of a chartered institute or royal college
_QUALIFICATION = regex.compile(f"{_DEGREE}|{_CHARTERED}")
_CAPITALS = regex.compile(r"\p{Lu}{3,5}")
_STATUTE = regex.compile(r"\b(?:Section|s\.?)\s?151\b", regex.IGNORECASE)  # the only number in a post
# A word, or the initials that are joined to one: "A.J.Ash" gives two tokens, but the degree "B.Sc" gives one.
_NAME_TOKEN = regex.compile(rf"(?!{_DEGREE})(?:{INITIAL})++(?=\p{{Lu}}[\p{{L}}'’])|\S+")
_NAME_START = regex.compile(rf"\p{{Lu}}|{NAME_PREFIX}|{_DOUBLE_F}")
_JOB_PARTS = regex.compile(r"[/,]|(?<=\p{Ll})-(?=\p{Lu})")  # "Clerk/RFO", "Ash-Clerk", but not "Co-opted"
_POST_WORD = regex.compile(r"co-\p{L}+|\p{L}+(?:-bearer)?")
_CLERK = regex.compile(r"\b(?:clerk|clerc|rfo|financ\w+\s+officer)\b", regex.IGNORECASE)
_POST_PART = regex.compile(r"\s(?:of|for|to)\s|[,(]|\s[-–]\s")  # "Assistant to the Mayor", "Officer (Police Liaison)"
_MAX_POST_WORDS = 4  # in an entry of the list of posts
_STARTS_PLACE = SURNAMES_TOO - {"april", "june"}
_TITLES = HONORIFICS.union(OFFICES, PLURAL_OFFICES)
_TITLES_ALONE = {*COMMON_HONORIFICS, *NOBLE_HONORIFICS, "rev"} - SURNAMES_TOO
# A role contains one of these even if it is misspelt. Most texts contain none and skip the patterns.
_ROLE_STEMS = "ch hair athaoir conven gad adeir presid sub reserve eilydd opt officio member voting".split()
_INITIALS_CLOSED = regex.compile(r"(?:\p{Lu}\.)+")


@lru_cache(maxsize=1024)
def parse_role(text: str) -> str | None:
    """The role that a text such as "(Chair)", "in the Chair" or "Vice Chariman" names; otherwise None."""
    words = text.strip(" ()[]:,.-–")
    if len(words) not in _ROLE_LENGTHS:
        return None
    lower = words.lower()
    if not contains_any(lower, _ROLE_STEMS):
        return None
    return next((role for role, pattern in _ROLE_PATTERNS if pattern.fullmatch(words)), None)


@cached(maxsize=1024)
def is_job_title(text: str) -> bool:
    """Whether a text is a post, such as "Democratic Services Officer" or "Cabinet Member for Health"."""
    if POSTS.is_added(text.strip(" .")):
        return True
    words = text.strip(" .").split()
    article = words[:1] == ["the"]
    words = words[1:] if article or words[:1] == ["The"] else words
    named = words and (words[0][0].isupper() or (article and words[-1] in JOB_WORDS))  # "the temporary clerk"
    if not named or len(words) > _MAX_TITLE_WORDS:
        return False
    plain = [word.strip(",.&") for word in words]
    parts = [part for word in plain if not word.isalpha() for part in _JOB_PARTS.split(word)]
    has_phrase = " ".join(plain[-2:]).lower() in _TWO_WORD_POSTS or "portfolio holder for " in text.lower()
    if JOB_WORDS.isdisjoint(map(str.lower, plain + parts)) and not (has_phrase or POSTS.find_added(text)):
        return False
    if MEMBERS.is_added(text) or has_digits(_STATUTE.sub("", text)):
        return False
    return len(words) > 1 or words[0].lower().strip(",.") not in ("member", "proper", "prif")


@cached(maxsize=1024)
def post_kind(text: str) -> PostKind | None:
    """Whether a post is elected, paid or external; None if it has no known word.

    A profile's post decides. Otherwise the last post in the first phrase does, so a "Cabinet Support Officer" is paid
    and an "Executive Member for Legal Services" is elected. A "Police Support Officer" is external.
    """
    if added := POSTS.find_added(text):
        return POSTS.get(added[0].group())
    text = text.lower()
    words = list(_POST_WORD.finditer(text))
    kinds: list[PostKind] = []
    at = 0
    phrase_end = len(text)
    while at < len(words) and words[at].start() < phrase_end:
        phrases = ([word.group() for word in words[at : at + size]] for size in range(_MAX_POST_WORDS, 0, -1))
        post = next((phrase for phrase in phrases if " ".join(phrase) in POST_KINDS), None)
        at += len(post) if post else 1
        if post:
            kinds.append(POST_KINDS[" ".join(post)])
            phrase_end = part.start() if (part := _POST_PART.search(text, words[at - 1].end())) else len(text)
    if "police" in text[:phrase_end]:
        return "external"
    return kinds[-1] if kinds else None


def is_staff(post: str) -> bool:
    """Whether a post is paid, and is not one that a member may hold unpaid."""
    return post_kind(post) == "paid" and not HONORARY_POST.fullmatch(post)


def is_clerk(post: str) -> bool:
    """Whether a post is that of the body's own clerk or finance officer, who is never a member."""
    return _CLERK.search(post) is not None


def find_people(text: str) -> list[PersonText]:
    """Find the people that running text names with an office or an honorific, in printed order."""
    return list(_people_in(text))


@cached(maxsize=512)  # motions, decisions and attendance search the same paragraph
def _people_in(text: str) -> tuple[PersonText, ...]:
    found: list[PersonText] = []
    at = 0
    while (match := TITLED_NAME.search(text, at)) is not None:
        at = match.end()
        if person := build_person(match):
            found.append(person)
            at = person.end  # "seconded by Cllr Elm. Cllr Fir spoke"
    return tuple(found)


def has_name_words(words: Sequence[str], *, is_expected: bool = False) -> bool:
    """The base of every test for a name: few words, and none that is a post, a firm or a word of council business.

    Args:
        words: The words after any titles.
        is_expected: Whether a label or a post shows that a person is meant. A surname alone then counts, and so does
            a name that could be a place: "Jo England", "Rose Hill".
    """
    own = [word.strip(".,'’").lower() for word in words if word not in PARTICLES]
    if not 0 < len(own) <= MAX_NAME_WORDS or " ".join(own) in FIRMS:
        return False
    if not is_expected and (len(words) < 2 or (own[0] in _STARTS_PLACE and own[-1] in SURNAMES_TOO)):
        return False
    start = 1 if is_expected and own[0] in RARE_GIVEN_NAMES else 0
    end = -1 if is_expected and own[-1] in RARE_SURNAMES else None
    return NON_NAME_WORDS.isdisjoint(word for word in own[start:end] if len(word) > 1)


@cached(maxsize=1024)  # each reading of a list tests the same cells
def name_shaped(text: str, *, is_expected: bool = False) -> bool:
    """`has_name_words` for a full name that is capitalised and does not end in an initial, or a profile's member."""
    if MEMBERS.is_added(text):
        return True
    words = text.split()
    if len(words) < 2 or not all(word in PARTICLES or _NAME_START.match(word) for word in words):
        return False
    is_short = is_expected or sum(word not in PARTICLES for word in words) < MAX_NAME_WORDS
    return is_short and len(words[-1].strip(".,'’")) > 1 and has_name_words(words, is_expected=is_expected)


def is_listed_member(name: str) -> bool:
    """Whether the profile lists a name or a surname."""
    return MEMBERS.is_added(name) or name in SURNAMES


def ends_with_member(line: str) -> bool:
    """Whether a line ends with the full name of a listed member, which the next line then cannot continue."""
    return any(member.end() == len(line) for member in MEMBERS.find_added(line))


def is_post_nominal(token: str) -> bool:
    """Whether a word is post-nominal letters, such as "OBE" or "JP"."""
    letters = token.strip(",").replace(".", "")
    if letters.upper() in _POST:
        return letters.isupper() or letters.lower() not in NAME_LIKE_LETTERS
    return letters[:2].isupper() and _QUALIFICATION.fullmatch(letters) is not None


def leading_letters(words: Sequence[str]) -> list[str]:
    """The post-nominal letters that some words start with. After known ones, any abbreviation counts: "MBE KSG"."""
    if not words or not is_post_nominal(words[0]):
        return []
    if words[0] == "MS" and len(words) > 1 and _is_unknown_abbreviation(words[1]) and not is_post_nominal(words[1]):
        return []  # "MS ELM" is a title and a surname
    return list(takewhile(lambda word: is_post_nominal(word) or _is_unknown_abbreviation(word), words))


def _is_unknown_abbreviation(word: str) -> bool:
    is_known = word.lower() in NON_NAME_WORDS or word.lower() in PARTIES or COUNCIL_LETTERS.fullmatch(word)
    return _CAPITALS.fullmatch(word) is not None and not is_known


def build_person(match: regex.Match[str] | None, offset: int = 0, *, titled: bool = True) -> PersonText | None:
    """Build a person from a match of `ANY_NAME` or `TITLED_NAME` in a text that starts at `offset`."""
    if match is None:
        return None
    titles = match["honorific"].strip()
    printed, listed = _with_listed_name(match)
    tokens = list(_NAME_TOKEN.finditer(printed, len(match["honorific"])))
    words = [token.group() for token in tokens]
    if SURNAMES.added and (titled or len(words) > 1):
        listed = max(listed, _length_to_listed_surname(words, titled=titled))
    count = max(_name_length(words, titled=titled), listed)
    kept = _without_ending(words[:count])
    if not kept or kept[-1].lower() in _TITLES_ALONE or not (titled or listed > 1 or _is_full_name(kept)):
        return None
    letters = leading_letters(words[count:]) if titled or count > 1 else []
    letters = [] if _ends_name(words[count - 1]) else letters
    last_end = tokens[count + len(letters) - 1].end() - (2 if _is_possessive(words[count - 1]) else 0)
    name = " ".join(titles.split() + kept)
    office = singular_office(match["office"] or "") or None
    start = offset + match.start()
    raw = match.string[match.start() : match.start("name") + last_end]
    return PersonText(name, office, tuple(letters), titles or None, raw=raw, start=start, end=start + len(raw))


def _with_listed_name(match: regex.Match[str]) -> tuple[str, int]:
    """The name in a match, extended to the end of a listed member's, and the number of words in that; 0 for others."""
    name = match["name"]
    start = match.end("honorific")
    member = MEMBERS.match_added(match.string[start : match.endpos]) if MEMBERS.added else None
    if member is None or member.group()[1:].islower():  # "A green paper"
        return name, 0
    return max(name, match["honorific"] + member.group(), key=len), len(member.group().split())


def _length_to_listed_surname(words: Sequence[str], *, titled: bool) -> int:
    """The length of a name that ends in a listed surname where it would otherwise lack one; 0 for others."""
    count = _name_length(words, titled=titled)
    is_open = count < 2 or len(words[count - 1].rstrip(".")) == 1
    return count + 1 if is_open and count < len(words) and words[count] in SURNAMES else 0


def _name_length(words: Sequence[str], *, titled: bool) -> int:
    """How many capitalised words belong to a name, before post-nominal letters, a common word or a full stop."""
    for index, word in enumerate(words):
        if _follows_name(words, index, titled=titled):
            return index
        lower = word.lower().rstrip(".")
        is_given_name = titled and index == 0 and lower in RARE_GIVEN_NAMES
        is_common = lower in NEVER_NAMES and len(lower) > 1 and not is_given_name
        if (is_common or lower in JOB_WORDS) and not _is_surname_too(words, index, titled=titled):
            return index - 1 if is_common and _follows_council_name(words, index) else index
        if _ends_name(word):
            return index + 1
    return len(words)


def _follows_name(words: Sequence[str], index: int, *, titled: bool) -> bool:
    """Whether a word starts what is printed after a name: a post, honours, an abbreviation or the next councillor."""
    if index == 0:
        return not titled and starts_post(words[:2], after_full_name=False)
    before, word = words[index - 1 : index + 1]
    after_full_name = index > 1 and len(before.replace(".", "")) > 2 and before not in PARTICLES
    if starts_post(words[index : index + 2], after_full_name=after_full_name):
        return True
    if (titled or index > 1) and is_post_nominal(word):
        return True
    if word.lower().rstrip(".") in SHORT_MEMBER_TITLES:  # "As Cllr Ash was leaving"
        return True
    return after_full_name and _ABBREVIATION.fullmatch(word) is not None and not before.isupper()  # "Ann Ash NHS"


def _is_surname_too(words: Sequence[str], index: int, *, titled: bool) -> bool:
    """Whether a common word is a surname here. A rare one must end a short, formal name: "J. England"."""
    lower = words[index].lower().rstrip(".")
    if lower in SURNAMES_TOO:
        return True
    if lower not in RARE_SURNAMES or len(words) > 2 or index != len(words) - 1:
        return False
    return titled or _INITIALS_CLOSED.fullmatch(words[0]) is not None


def starts_post(words: Sequence[str], *, after_full_name: bool) -> bool:
    """Whether a word that could be a surname starts a post: "Parish Clerk", or "Warden" after "Ann Ash"."""
    first = words[0].lower().strip(".")
    second = words[1].lower().strip(".") if len(words) > 1 else ""
    if f"{first} {second}" in POST_KINDS or (first in OFFICE_KINDS and second in JOB_WORDS and after_full_name):
        return True
    if POSTS.added and POSTS.match_added(" ".join(words)) is not None:
        return after_full_name or first not in SURNAMES_TOO or not POSTS.is_added(first)  # "Tom Warden"
    return after_full_name and (first in JOB_WORDS or (len(first) > 4 and parse_role(first) is not None))


def _follows_council_name(words: Sequence[str], index: int) -> bool:
    """Whether the word before `index` is a council's name, as in "B Ash Hazelmoor District Council"."""
    following = "".join(words[index + 1 : index + 2])
    return index > 2 and words[index].lower().rstrip(".") in PRINCIPAL_COUNCILS and following in ("", "Council")


def _is_possessive(word: str) -> bool:
    return word.endswith(("'s", "’s"))


@lru_cache(maxsize=1024)  # the same names recur
def _ends_name(word: str) -> bool:
    """Whether a word is a possessive or ends a sentence."""
    lower = word.lower().rstrip(".")
    ends_sentence = word.endswith(".") and lower not in SHORTENED_NAMES and len(lower) > 1 and "." not in lower
    return ends_sentence or _is_possessive(word)


def _without_ending(words: Sequence[str]) -> list[str]:
    """The words of a name without a possessive or a full stop; none if the last is an initial and no surname."""
    last = words[-1] if words else ""
    last = last[:-2] if _is_possessive(last) else last
    if len(last.rstrip(".")) < 2 or _INITIALS_CLOSED.fullmatch(last):
        return []
    return [*words[:-1], last.rstrip(".")]


def _is_full_name(words: Sequence[str]) -> bool:
    """Whether words without an office or honorific are a name, and not a common phrase."""
    is_formal = len(words) > 1 and _INITIALS_CLOSED.fullmatch(words[0]) is not None
    return words[0].lower() not in JOB_WORDS and has_name_words(words, is_expected=is_formal)


def singular_office(office: str) -> str:
    """An office as printed, in the singular."""
    words = office.split()
    last = "".join(words[-1:])
    for size in (3, 2, 1):
        phrase = " ".join(words[-size:]).lower()
        found = PLURAL_OFFICES.get(phrase, OFFICES.get(phrase))
        if found is not None:
            capitals = office.isupper() and len(last) > 1
            head = words[:-size] if size <= len(words) else []
            return " ".join([*head, found.upper() if capitals else found])
    return office


def is_plural_office(office: str) -> bool:
    """Whether an office is in the plural, as "Cllrs" and "County Councillors" are."""
    words = office.lower().split()
    return " ".join(words) in PLURAL_OFFICES or (len(words) > 1 and words[-1] in PLURAL_OFFICES)


def same_person(a: PersonText | str, b: PersonText | str) -> str | None:
    """Compare two printed names.

    Args:
        a: One name, with or without titles.
        b: The other.

    Returns:
        The evidence that they are one person: "name" (the same given name or initials), "initials" (initials
        that fit) or "surname" (one is printed by surname alone); None where they differ.
    """
    (gender, words), (other_gender, other_words) = (
        name_parts(person if isinstance(person, str) else person.name) for person in (a, b)
    )
    if not words or words[-1:] != other_words[-1:] or (gender and other_gender and gender != other_gender):
        return None
    return _compare_given_names(words[:-1], other_words[:-1])


def _compare_given_names(left: list[str], right: list[str]) -> str | None:
    """The evidence, as `same_person` names it, that two people with one surname are the same."""
    if left == right:
        return "name" if left else "surname"
    if not left or not right or _is_end_of(left, right) or _is_end_of(right, left):
        return "surname"
    if all(x[0] == y[0] and (x == y or len(x) == 1 or len(y) == 1) for x, y in zip(left, right, strict=False)):
        if len(left[0]) > 1 and len(right[0]) > 1:
            return "name"
        initials = all(len(x) == 1 for x in left + right)
        return None if initials and len(left) != len(right) else "initials"
    return None


def _is_end_of(particles: list[str], words: list[str]) -> bool:
    """Whether some words only start a surname that a fuller name has too: "de Oak" and "Cy de Oak"."""
    return words[-len(particles) :] == particles and all(word in PARTICLES for word in particles)


@lru_cache(maxsize=2048)  # each name of a list is compared with all others
def name_parts(name: str) -> tuple[str, list[str]]:
    """The gender that an honorific shows, if any, and the folded words of a name without titles."""
    last, _, initials = name.replace(" (", ", ").removesuffix(")").partition(", ")  # "Brown, G", "Brown (G)"
    words = fold(f"{initials} {last}" if initials else name).replace(".", ". ").split()
    gender = ""
    while len(words) > 1 and words[0].rstrip(".") in _TITLES:
        gender = gender or GENDERED.get(words[0].rstrip("."), "")
        words.pop(0)
    while len(words) > 1 and is_post_nominal(words[-1].upper() if len(words) > 2 else words[-1]):
        words.pop()
    return gender, [word.rstrip(".,") for word in words if word.rstrip(".,")]
