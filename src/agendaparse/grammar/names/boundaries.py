"""Where names are in a run of words, and where one entry ends and the next starts if no comma shows it.

Each token is given a class of one character, so that a name and the gap between two names are short patterns:

    T  an office or honorific        R  a word of the chair's role       w  any other word, or a number
    I  initials                      P  a word of a post                 p  a particle: "van", "de"
    N  a word of a name              Q  a post that is also a surname    B  a text in brackets
    S  a surname or a common word    C  another capitalised word         -  a dash or a tab
    K  two to four capitals                                              . : / |  punctuation that may separate names

"Cllr A Ash Vice Chair Bo Elm BE Clerk" is "TINRRNNKQ".
"""

from collections.abc import Iterator
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.person import (
    CHAIR_ROLES,
    HONORIFIC,
    INITIAL,
    MEMBERS,
    OFFICE,
    OFFICE_ALONE,
    PARTICLE,
    POSTS,
    is_plural_office,
    is_post_nominal,
    parse_role,
    starts_post,
)
from agendaparse.grammar.names.words import (
    CAPITALISED_PARTICLES,
    JOB_WORDS,
    NAME_PREFIXES,
    NEVER_NAMES,
    PARTIES,
    PRINCIPAL_COUNCILS,
    SHORTENED_NAMES,
    SURNAMES_TOO,
)
from agendaparse.grammar.vocabulary import cached

BRACKETS: regex.Pattern[str] = regex.compile(r"\((?:[^()]|\([^()]*\)){0,300}\)|\[[^\[\]]{0,200}\]|\{[^{}]{0,200}\}")
MAX_ABBREVIATION = 4  # letters
MIN_SORTED = 4  # names from which alphabetical order is no accident
MAX_NAME = 5  # words that are enough to recognise a name
_TOKEN = regex.compile(  # not verbose, because the titles contain spaces
    rf"(?P<B>{BRACKETS.pattern})"  # "(Chair)"
    rf"|(?P<T>(?=\p{{L}})(?:(?:[Yy]r?\s+)?{OFFICE}|{HONORIFIC}))"  # "Cllr", "Y Cynghorydd", "Mrs"
    rf"|(?P<I>(?:{INITIAL})++|\p{{Lu}}(?![\w'’&]))"  # "A.B.", "A"
    rf"|(?P<p>{PARTICLE}(?=\p{{Lu}}|{PARTICLE}))"  # the start of "van Ash"
    r"|(?P<number>\d{1,2}\)(?=\s?\p{Lu}))"  # the start of "2) Ann"
    r"|(?P<word>\w[\w'’&]*+(?:[-‐]\w[\w'’]*+)*+)"  # "Ash-Elm"
    r"|(?!,\s\()[^ \n]"  # any other character, except a comma before a bracket
)
_PUNCTUATION = dict(zip("-–—\t.:/|+•·\\", "----.:/|////", strict=True))
_NAME = regex.compile(
    r"""(?x) T* (?: I | K(?=p*[NS](?![NS])) ) I* p* [NSQ] (?:p*[NS]){0,2}   # "Mr A B Ash", "AB Ash"
    | (?: T+[NSC] | [NS] ) I* p* [NSQ] (?:I*p*[NS])*                        # "Ann Ash", "Cllr Ann B. de Ash"
    | T+ (?: I+ | [NS](?=K) )? p* [NSQKC] | I+K                             # "Cllr Ash", "Cllr Ann ASH"
    | (?<=[.:/|]) [NS] (?=B*(?:[.:/|]|$)) | ^ [NS] (?=B*[.:/|])             # "Ash / Elm"
    | (?<=B) [NS] (?=B|$)                                                   # "Ash (Chair) Elm"
    """
)
_PAIRS = regex.compile(r"T*(?P<words>(?:[NS][NS]){2,})")
_PUNCTUATED = regex.compile(
    r"""
      [BK)]* (?P<mark>[.:/|]) (?: [RPQCS]+ w? [-:]? )?  # "B/", as in Ann Ash (Chair) / Bo Elm
    | (?:-.*)? [BKRPQCS] (?P<mark>[./|])                # "-Q.", as in Ann Ash - Clerk. Bo Elm
    | - .* (?P<mark>:)                                  # "-Q:", as in Ann Ash - Clerk: Bo Elm
    """,
    regex.VERBOSE,
)
_DASHED = regex.compile(r"[BK]*(?P<mark>-)")
_ENTRY_END = regex.compile(r"[BK]*(?:$|[-.:/|RPQT(])")
_ONLY_POSTS = JOB_WORDS - SURNAMES_TOO
_OFFICER = regex.compile(r"\b(?:clerk|officer)\b", regex.IGNORECASE)


class ListStyle:
    """What the other entries of a list show about an entry. Most lists need none of it, so it is found on demand."""

    def __init__(self, parts: list[str], *, in_lines: bool) -> None:
        """Store the texts between the list's separators, and whether all of those are line breaks."""
        self._parts = parts
        self.in_lines = in_lines
        self.has_commas = len(parts) > 1

    @cached_property
    def posts_lead(self) -> bool:
        """Whether posts are printed before the names."""
        classes, _, names = tokenise(self._parts[0])
        if classes == "T":  # "District Councillor, Ann Ash"
            return not is_plural_office(self._parts[0].strip())
        return not set(classes[: names[0][0]] if names else classes).isdisjoint("RPQ")

    @property
    def has_labels(self) -> bool:
        """Whether the list starts with a label and a colon."""
        return ":" in tokenise(self._parts[0]).classes

    @property
    def has_office(self) -> bool:
        """Whether it starts with a title."""
        return tokenise(self._parts[0]).classes.startswith("T")

    @cached_property
    def has_full_names(self) -> bool:
        """Whether its names are mostly a first name and a surname, and have no line, title or bracket each."""
        classes = [tokenise(part).classes for part in self._parts]
        is_marked = all(shape[:1] == "T" for shape in classes) or all(shape[-1:] == "B" for shape in classes)
        has_line_each = self.in_lines and all(len(tokenise(part).names) < 2 for part in self._parts)
        if self.has_commas and (is_marked or has_line_each):
            return False
        shapes = [
            tokenised.classes[start:end].lstrip("T")
            for tokenised in map(tokenise, self._parts)
            for start, end in tokenised.names
        ]
        lengths = [len(shape) for shape in shapes if "I" not in shape]
        return lengths.count(2) > 2 * lengths.count(3)

    @cached_property
    def _surname_before(self) -> dict[str, str]:
        """Each surname and the one before it, if the entries without a bracket are in alphabetical order."""
        surnames = [part.split()[-1].rstrip(".") for part in self._parts if "(" not in part]
        is_sorted = len(surnames) >= MIN_SORTED and surnames == sorted(surnames, key=str.lower)
        return {surname: before for before, surname in pairwise(["", *surnames])} if is_sorted else {}

    def is_in_order(self, word: str, surname: str) -> bool:
        """Whether the list is alphabetical, and a word fits directly before one of its surnames."""
        return surname in self._surname_before and self._surname_before[surname] <= word <= surname


class Boundary(NamedTuple):
    """The end of one entry, the start of the next, and the separator that the gap stands for."""

    end: int
    start: int
    separator: str


class Tokens(NamedTuple):
    """The class and the position of each token of a text, and the first and after-last token of each name."""

    classes: str
    spans: tuple[tuple[int, int], ...]
    names: tuple[tuple[int, int], ...]


@cached(maxsize=2048)  # the same entries recur in competing readings and in every recorded vote
def tokenise(text: str) -> Tokens:
    """Classify the tokens of a text, and find the names among them."""
    tokens = list(_TOKEN.finditer(text))
    words = [token.group() for token in tokens]
    classes: list[str] = []
    for token in tokens:
        classes.append(_next_class(token.lastgroup, words, classes))
    shape = "".join(_with_listed_words(text, tokens, classes) if POSTS.added or MEMBERS.added else classes)
    return Tokens(shape, tuple(token.span() for token in tokens), tuple(name.span() for name in _NAME.finditer(shape)))


def _next_class(group: str | None, words: list[str], classes: list[str]) -> str:
    """The class of the first word that has none yet, given the group of `_TOKEN` that it matched."""
    at = len(classes)
    word = words[at]
    is_title_as_surname = group == "T" and word.lower() in SURNAMES_TOO and _lacks_surname(classes)  # "Cllr Dean Lord"
    if group == "word" or is_title_as_surname:
        return "P" if _is_in_post(words, classes) else _class_of(word, "".join(words[at + 1 : at + 2]))
    if group == "T" and at > 1 and word == words[at - 2][0] + words[at - 1][0]:  # "Moira Sim MS"
        return "K"
    if group == "number":  # "2) Bo Elm"
        return "/"
    if word == "." and at and words[at - 1].lower() in SHORTENED_NAMES:  # "St. John"
        return "p"
    return group or _PUNCTUATION.get(word, word if word in "()" else "w")


def _is_in_post(words: list[str], classes: list[str]) -> bool:
    """Whether the first word without a class is either word of a post such as "Parish Clerk"."""
    at = len(classes)
    if at and classes[-1] == "P" and starts_post(words[at - 1 : at + 1], after_full_name=False):
        return True
    return words[at][0].isupper() and starts_post(words[at : at + 2], after_full_name=False)


def _with_listed_words(text: str, tokens: list[regex.Match[str]], classes: list[str]) -> Iterator[str]:
    """The classes, with all the words of a profile's post as a post, and those of its members as a name."""
    listed = {
        at: kind
        for kind, words in (("P", POSTS), ("N", MEMBERS))
        for match in words.find_added(text)
        for at in (range(*match.span()) if " " in match.group() and not match.group()[1:].islower() else ())
    }
    for token, kind in zip(tokens, classes, strict=True):
        yield listed.get(token.start(), kind) if kind in "NSCPQ" else kind


def starts_with_name(text: str) -> bool:
    """Whether the first words of a text have the form of a name."""
    return any(start == 0 for start, _ in tokenise(" ".join(text.split(maxsplit=MAX_NAME)[:MAX_NAME])).names)


def _lacks_surname(classes: list[str]) -> bool:
    return classes[-1:] in (["N"], ["I"]) and classes[-2:-1] != ["N"] and classes[-2:] != ["I", "N"]


def _class_of(word: str, following: str) -> str:
    lower = word.lower()
    if not any(map(str.isupper, word)) or not word[0].isalpha() or lower.startswith("substitut"):
        return "w"
    if lower == "vice" or parse_role(word) in CHAIR_ROLES:
        return "R"
    if lower in JOB_WORDS or lower.partition("-")[0] in _ONLY_POSTS:
        return "Q" if lower in SURNAMES_TOO and following != "of" else "P"  # "Acting Head of Parks"
    if lower in SURNAMES_TOO:
        return "P" if following.lower() in JOB_WORDS and starts_post([word, following], after_full_name=True) else "S"
    if lower in NEVER_NAMES or lower in PARTIES:
        return "C"
    is_abbreviation = len(word) <= MAX_ABBREVIATION and word[:2].isupper() and word[1].isalpha()
    return "K" if is_abbreviation or is_post_nominal(word) else "N"


def boundaries_in(text: str, style: ListStyle) -> Iterator[Boundary]:
    """Find the boundaries between the entries in a text that has no comma or "and"."""
    tokens = tokenise(text)
    names = [name for words in tokens.names for name in _in_pairs(text, tokens, words, style)]
    if names and _ends_earlier_entry(text, tokens, first := names[0][0]):
        yield Boundary(tokens.spans[first - 1][1], tokens.spans[first][0], "\n")
    if len(names) < 2:
        return
    gaps = [tokens.classes[before[1] : name[0]] for before, name in pairwise(names)]
    is_dashed = len(gaps) > 1 and "\t" not in text and all(map(_DASHED.fullmatch, gaps))  # "Ann Ash - Bo Elm - Cy Fir"
    for (before, name), gap in zip(pairwise(names), gaps, strict=True):
        if gap == "/" and text.find("\t", 0, tokens.spans[before[0]][0]) >= 0:  # one ward: "Tarn/Holm/Hazel Moor"
            continue
        punctuated = (_DASHED if is_dashed else _PUNCTUATED).fullmatch(gap)
        if punctuated is not None and (is_dashed or _separates(punctuated["mark"], tokens, before, name, style)):
            at = before[1] + punctuated.start("mark")
            yield Boundary(tokens.spans[at - 1][1], tokens.spans[at + 1][0], ",")
        elif boundary := _unpunctuated_boundary(text, tokens, before, name, style):
            yield boundary


def _unpunctuated_boundary(
    text: str, tokens: Tokens, before: tuple[int, int], name: tuple[int, int], style: ListStyle
) -> Boundary | None:
    """The boundary between two names that no punctuation separates; None if the second starts no entry.

    In "Cllrs Ann Ash Bo Elm" it stands for a comma. Before a new title or a post, it stands for a new line.
    """
    start = _entry_start(text, tokens, before, name)
    if start is None:
        return None
    gap = tokens.classes[before[1] : name[0]]
    if gap and _leads_name(text, tokens, before, name, style):
        start = name[0] - len(gap.lstrip("BK"))  # brackets and initials stay with the first name: "Ann Ash (AA)"
    is_same_list = gap in ("", "B") and tokens.classes[start] != "T" and start == name[0]
    return Boundary(tokens.spans[start - 1][1], tokens.spans[start][0], "," if is_same_list else "\n")


def _ends_earlier_entry(text: str, tokens: Tokens, name: int) -> bool:
    """Whether the words before a name are the honours of the entry before the comma: "MBE (Labour) Cllr Elm"."""
    lead = tokens.classes[:name]
    return lead.startswith("K") and not lead.strip("KB") and is_post_nominal(text[slice(*tokens.spans[0])])


def is_one_long_name(words: list[str]) -> bool:
    """Whether words cannot be split into names of two: "Ann Ash Uí Bhriain", "Amir Abdul Karim Ash"."""
    return not (CAPITALISED_PARTICLES.isdisjoint(words[2::2]) and NAME_PREFIXES.isdisjoint(words[1:-1:2]))


def _in_pairs(text: str, tokens: Tokens, name: tuple[int, int], style: ListStyle) -> list[tuple[int, int]]:
    """Split a name of four, six or more words into people whose commas are missing: "Ann Ash Bo Elm"."""
    pairs = _PAIRS.fullmatch(tokens.classes, *name)
    is_in_post = tokens.classes[name[0] - 1 : name[0]] in ("-", "w") and tokens.classes[name[0]] != "T"
    if pairs is None or is_in_post or not (style.has_full_names or len(pairs["words"]) > 4):
        return [name]
    starts = range(pairs.start("words") + 2, name[1], 2)
    words = text[tokens.spans[pairs.start("words")][0] : tokens.spans[name[1] - 1][1]].split()
    is_delimited = not style.in_lines and len(tokens.names) == 1 and len(words) == 4
    if is_one_long_name(words) or (is_delimited and not style.is_in_order(words[1], words[3])):
        return [name]
    return list(pairwise([name[0], *starts, name[1]]))


def _separates(mark: str, tokens: Tokens, before: tuple[int, int], name: tuple[int, int], style: ListStyle) -> bool:
    """Whether punctuation between two names separates them, and does not end a sentence or a label."""
    classes = tokens.classes
    is_formal = classes[name[0]] in "TI"
    is_complete = _ENTRY_END.match(classes, name[1]) is not None
    if before[1] - before[0] == 1 < name[1] - name[0] and (mark == ":" or (mark == "." and classes[name[0]] != "T")):
        return False  # a label, or an unknown title: "Cde. Ann Ash"
    if mark == ":":  # "Hazel Moor: Mr Ash" is a label, and "Cllr Ash: Hazel Moor" a ward
        is_repeated = classes.count(":") > 1 or not style.has_labels
        return is_complete and (is_repeated or ((is_formal or style.has_commas) and classes[before[0]] in "TI"))
    if mark == "|":  # "Ann Ash | Hazel Moor" are the cells of a row
        lengths = [len(classes[start:end].lstrip("T")) for start, end in tokens.names]
        full_names = sum(length > 1 for length in lengths)
        is_row = len(lengths) <= 2 or (lengths[0] > 1 and full_names <= 2)  # "Ann Ash | Green | Quay"
        return is_formal or not is_row or style.has_commas
    return is_complete or (mark == "/" and is_formal)


def _entry_start(text: str, tokens: Tokens, before: tuple[int, int], name: tuple[int, int]) -> int | None:
    """The token at which a name starts a new entry; None if the name is part of a post or a remark."""
    classes = tokens.classes
    gap = classes[before[1] : name[0]]
    first = classes[name[0]]
    after = classes[name[1] : name[1] + 1]
    is_parallel = after == gap[:1] and after in set("-BKPQ")  # "Ann Ash - Solicitor Bo Elm - Director"
    if first != "T" and is_parallel and after == "-" and gap[-1] in "w-" and name[1] - name[0] > 2:
        return name[1] - 2  # "Ann Ash - Head of Parks Bo Elm - Director"
    if gap.rstrip(":").endswith("w") or gap.endswith((".", "(")):  # "for Cllr Elm", "of Hazel Moor"
        return None
    if first == "T":
        return _titled_entry_start(text, tokens, before, name)
    if name[1] - name[0] == 1:
        return name[0] if gap == "B" and parse_role(text[slice(*tokens.spans[before[1]])]) else None
    return name[0] if _is_untitled_entry(classes, before, name, is_parallel=is_parallel) else None


def _titled_entry_start(text: str, tokens: Tokens, before: tuple[int, int], name: tuple[int, int]) -> int | None:
    """As `_entry_start`, for a name with a title. The title may be the post of the person before it."""
    classes = tokens.classes
    gap = classes[before[1] : name[0]]
    title = text[slice(*tokens.spans[name[0]])]
    names_council = title.lower().startswith(PRINCIPAL_COUNCILS)
    if gap == "-" and classes.startswith("-", name[1]) and name[1] - name[0] > 2 and names_council:
        return name[0] + 1  # "Ann Ash - County Councillor Bo Elm - Clerk"
    if gap in ("-", ":"):  # "Hazel Moor - Mr Ash", "Mr Ash - County Councillor Hazel Moor"
        return name[0] if title == text[slice(*tokens.spans[before[0]])] else None
    if gap.lstrip("C") == "-" and classes[before[0]] in "NS":  # "Hazel Moor Trust - Mr Ash"
        return None
    if title.lower() in SURNAMES_TOO and gap[-1:] in set("PQC"):  # "Team Leader Major Sites"
        return None
    if gap or not names_council:
        return name[0]
    # "A Ash Hazelmoor District Cllr Elm"
    has_place = len(classes[slice(*before)].lstrip("T")) > 2 and classes[name[0] - 2] != "I"
    if has_place:
        return name[0] - 1
    return name[0] if classes[before[0]] in "TI" else None


def _is_untitled_entry(classes: str, before: tuple[int, int], name: tuple[int, int], *, is_parallel: bool) -> bool:
    """Whether a full name without a title starts an entry."""
    gap = classes[before[1] : name[0]]
    first = classes[name[0]]
    if not gap:
        return first in "NS" or "I" in classes[slice(*before)] or classes[before[0]] == "K"
    is_complete = _ENTRY_END.match(classes, name[1]) is not None or classes.startswith(("N", "S", "I"), name[1])
    return gap[-1] not in "-:/|" and (first == "I" or is_parallel or (gap[-1] in "BR)" and is_complete))


def _leads_name(text: str, tokens: Tokens, before: tuple[int, int], name: tuple[int, int], style: ListStyle) -> bool:
    """Whether the words between two names are the post or label of the second."""
    gap = tokens.classes[before[1] : name[0]]
    if style.posts_lead or gap.endswith(":"):
        return True
    is_officer = _OFFICER.search(text, tokens.spans[before[1] - 1][1], tokens.spans[name[0]][0]) is not None
    is_member = OFFICE_ALONE.fullmatch(text, *tokens.spans[name[0]]) is not None
    has_own_post = tokens.classes[name[1] : name[1] + 1] in set("-BPQR")
    return is_officer and style.has_office and set(gap) <= set("PQC") and not (is_member or has_own_post)
