"""Split a list of people into entries: at commas, "and"s and line breaks, and between names that have none."""

from collections.abc import Iterable, Iterator
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.boundaries import (
    BRACKETS,
    Boundary,
    ListStyle,
    boundaries_in,
    starts_with_name,
    tokenise,
)
from agendaparse.grammar.names.job_titles import names_organisation, names_other_body
from agendaparse.grammar.names.person import (
    HONORIFIC,
    MEMBERS,
    OFFICE,
    OFFICE_ALONE,
    POSTS,
    TITLED_NAME,
    ends_with_member,
    has_name_words,
    is_job_title,
    is_post_nominal,
    name_shaped,
    parse_role,
    post_kind,
)
from agendaparse.grammar.names.titles import ANY_TITLE, CHAIR_OF, CLLR
from agendaparse.grammar.names.words import CHAIR_WORDS, NEVER_NAMES, PLURAL_OFFICES
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.vocabulary import cached

LABEL: regex.Pattern[str] = regex.compile(
    r"""(?x) (?P<label>[^:()\n]{2,60}?) \s* (?:\(\d{1,3}\)\s*)? (?::\s*[-–]?|\s[-–—]) \s+ (?=\S)   # "Labour (3): Ash"
    | (?P<label>[^:()\n]{2,60}+) :[-–]?                                                            # "Clerk:-"
    """
)
_NEXT_CELL = regex.compile(r"[^\n]\t[^\n]*")
_AND = r"(?:and|&|AND|\+|plus|[Aa]lso|ALSO|(?:together|along)\s+with|a/and)"
_SEPARATOR = regex.compile(
    rf"""(?x) (?<!\s) (?:
      \s* [,;] (?!\s*\() \s* (?:(?:{_AND}|ac?)\s+)*          # "Ash, Elm", "Ash; and Elm"
    | (?: \s+ | (?<=[).]) ) (?:{_AND}\s+)+                  # "Ash and Elm", "Ash (Chair)and Elm"
    | (?<=\p{{Ll}}{{2}}|\)) (?: \s*& | \s+and ) (?=\p{{Lu}})   # "Ash &Elm"
    | \s+ (?:ac?|a['’]r) \s+ (?=\p{{Lu}})                    # Welsh: "Ash ac Elm"
    | [^\S\n]* \n \s*
    )"""
)
_TOO_SHORT_FOR_TWO = regex.compile(  # "Cllr A. Ash (Chair)": most entries are like this, and need no tokens
    rf"(?:{ANY_TITLE}\.? )?(?:\p{{Lu}}(?:\.|\p{{Ll}}*+) )?\p{{Lu}}\p{{Ll}}++(?: \([^()]{{0,60}}\))?\.?"
)
_NAME_AND_POST = regex.compile(r"T*[NSI]+?[NS](?P<next>[CS]*[RPQ]+|T)")
_POST_AND_NAME = regex.compile(r"[RPQCSNw]*(?:[RPQC](?P<next>T*[NSI]+[NS])|w[NS]+(?P<next>[NS]{2}))")
_POST_END_AND_NAME = regex.compile(r"[^TIB-]*(?:[CPK]|[w/][NS]{1,2})(?:N[NS]|SN)")
_TITLE_END = regex.compile(
    rf"\p{{Lu}}[\p{{L}}' ]{{2,40}}(?:\(|\s[-–—]\s(?:{HONORIFIC}\s|(?:\p{{Lu}}\.?\s?){{1,3}}\s?\p{{Lu}}\p{{L}}))"
)
_FIELD = regex.compile(rf"(?P<field>\p{{Lu}}[\p{{L}}&'’ ]{{2,40}})\({HONORIFIC}\s")
_TITLE_IN_BRACKETS = regex.compile(rf"\({CLLR}\.?\s")
_COUNCIL_OF = regex.compile(r"\b(?:Council|Borough|District)\sof(?:\s\p{Lu}[\p{L}'’-]+){1,2}$")  # "... and Hazel Moor"
_POST_AFTER = regex.compile(r"\s*,\s*\p{Lu}")
_NEAR = 120  # characters examined on each side of a separator
_HOLDER = regex.compile(rf"\s*(?:[,:]|and\b)\s*(?:{OFFICE}|{HONORIFIC})\s+\p{{Lu}}")  # "Deputy Mayor, Councillor R Elm"
_INITIALS_AFTER = regex.compile(
    r"""
    (?<= \p{Ll} | \p{Lu}{3} ) , \s*
    (?P<initials> \p{Lu}\.? (?:\s?\p{Lu}\.?){0,2} )  # "Ash, A.B.", "ELM, C (Chair)"
    (?= \s* (?: [,;(\n] | $ | \s (?:and|&) \s ) )    # not "Ash, B. Elm"
    """,
    regex.VERBOSE,
)
_GIVEN_BEFORE = regex.compile(r"(?<![\p{L}'’\-])(?P<given>\p{Lu}[\p{L}'’\-]*+\.?)\s+\p{Lu}[\p{L}'’\-]++$")
_HONORIFIC = regex.compile(HONORIFIC)
_TITLE_BEFORE = regex.compile(rf"{OFFICE}|{HONORIFIC}|(?i:from|present)")
DASH: regex.Pattern[str] = regex.compile(r"\s+[-–—|]\s*|\s*[–—]\s+|\s*-\s+")


class ListEntry(NamedTuple):
    """A part of a list: its start, its end, the separator before it, and whether the next follows without one."""

    start: int
    end: int
    separator: str
    runs_on: bool = False


@cached(maxsize=512)  # a line is tested with `is_run_on` before it is read
def split_list(text: str) -> tuple[ListEntry, ...]:
    """Split a list outside brackets."""
    bounds = list(_between_separators(text))
    parts = [text[start:end] for start, end, _ in bounds]
    entries: list[ListEntry] = []
    style = ListStyle(parts, in_lines=all(separator == "\n" for *_, separator in bounds[1:]))
    last = ""
    for (start, end, separator), (part, following) in zip(bounds, pairwise([*parts, ""]), strict=True):
        at = start
        if _TOO_SHORT_FOR_TWO.fullmatch(part):
            boundaries: Iterable[Boundary] = ()
        elif separator == "," and (between_commas := _run_on_lines(last, part, following, style)):
            boundaries = [between_commas]
        elif start and (after_post := _name_after_post(part, following, parts[:2], separator)):
            boundaries = [after_post]
        else:
            boundaries = boundaries_in(part, style)
        for boundary in boundaries:
            entries.append(ListEntry(at, start + boundary.end, separator, runs_on=True))
            at = start + boundary.start
            separator = boundary.separator
        entries.append(ListEntry(at, end, separator))
        last = text[at:end]
    return tuple(entries)


def is_run_on(text: str) -> bool:
    """Whether a line has entries with no comma or "and" between them."""
    return text.count(" ") > 2 and any(entry.runs_on for entry in split_list(text))


def _run_on_lines(last: str, part: str, following: str, style: ListStyle) -> Boundary | None:
    """Find the lost line break between two commas, where each line was a name and a post.

    The list is "Ann Ash, Solicitor Bo Elm, Director" or, with the posts first, "Solicitor, Ann Ash Director, Bo Elm".
    """
    classes, spans, _ = tokenise(part)
    if style.posts_lead and not tokenise(last).names:
        found = _NAME_AND_POST.fullmatch(classes) if starts_with_name(following) else None
    else:
        found = _POST_AND_NAME.fullmatch(classes)
        is_post = found is not None and (is_job_title(following) or post_kind(following))
        found = found if is_post and (name_shaped(last) or TITLED_NAME.fullmatch(last)) else None
    if found is None:
        return None
    return Boundary(spans[found.start("next") - 1][1], spans[found.start("next")][0], "\n")


def _name_after_post(part: str, following: str, first_entry: list[str], separator: str) -> Boundary | None:
    """Find the lost line break after a post in several parts: "Ann Ash, Head of Parks and Trees Bo Elm, Clerk"."""
    if separator not in (",", "and") or not is_job_title(following):
        return None
    name, post = first_entry
    if not (name_shaped(name) and is_job_title(post)):
        return None
    classes, spans, _ = tokenise(part)
    if _POST_END_AND_NAME.fullmatch(classes) is None or starts_with_name(following):
        return None
    return Boundary(spans[-3][1], spans[-2][0], "\n")


def _between_separators(text: str) -> Iterator[tuple[int, int, str]]:
    inside: set[int] = set()
    if contains_any(text, "([{\t"):
        for closed in (*BRACKETS.finditer(text), *_NEXT_CELL.finditer(text)):
            inside.update(range(closed.start() + 1, closed.end()))
    inside.update(at for phrase in (*POSTS.find_added(text), *MEMBERS.find_added(text)) for at in range(*phrase.span()))
    start = 0
    separator = ""
    for match in _SEPARATOR.finditer(text):
        if match.start() in inside:
            continue
        kind = match.group().strip()
        if kind == "," and (initials_after_surname(text, match.start()) or _field_follows(text, start, match)):
            continue
        if not kind:
            if not _line_separates(text, start, match.start(), match.end()):
                continue
            kind = "\n"
        elif kind[0] == ";":
            kind = ";"
        elif kind != ",":
            if _is_inside_post(text, start, match.start(), match.end()):
                continue
            kind = "and"
        if text[start : match.start()].strip():
            yield start, match.start(), separator
        start = match.end()
        separator = kind
    if text[start:].strip():
        yield start, len(text), separator


def initials_after_surname(text: str, at: int) -> str | None:
    """The initials after the comma at `at`, as in "Brown, G, Brown, L"; None if there are none."""
    initials = _INITIALS_AFTER.match(text, at)
    given = _GIVEN_BEFORE.search(text[max(0, at - _NEAR) : at]) if initials is not None else None
    if given is not None and _TITLE_BEFORE.fullmatch(given["given"]) is None:
        return None  # "H Ash, D" / "Elm", "Olu Ash, CPO"
    return initials["initials"] if initials is not None and not is_post_nominal(initials["initials"]) else None


def _chaired_around(text: str, start: int, at: int) -> regex.Match[str] | None:
    """The post that has a separator inside it: "Chair, Audit and Risk Panel", but not "in the Chair, Ann Board"."""
    start = max(start, at - _NEAR)
    post = CHAIR_OF.search(text, start, at + _NEAR) if contains_any(text[start:at].lower(), CHAIR_WORDS) else None
    return post if post and post["comma"] and not post["article"] and post.start() < at < post.end() else None


def _field_follows(text: str, start: int, comma: regex.Match[str]) -> bool:
    """Whether a comma is inside a post: "Chair, Housing Panel", "Director, Support Services (Ms B Fir)"."""
    if chaired := _chaired_around(text, start, comma.start()):
        body = chaired["body"]
        may_be_name = has_name_words(body.split(), is_expected=" " not in body)
        return names_other_body(body) and not (TITLED_NAME.search(body) or may_be_name)
    field = _FIELD.match(text, comma.end())
    return field is not None and is_job_title(text[start : comma.start()]) and not is_job_title(field["field"])


def _is_inside_post(text: str, start: int, end: int, resume: int) -> bool:
    """Whether "and" is inside a post, as in "Head of Parks and Trees (J Ash)"."""
    before = text[start:end].strip()
    if "(" in before:
        return False
    if chaired := _chaired_around(text, start, end):
        return is_committee(chaired["body"]) and not is_committee(text[chaired.start("body") : end])
    if _TITLE_END.match(text, resume) is not None and is_job_title(before):
        return True
    if _COUNCIL_OF.search(before) and tokenise(text[resume : resume + _NEAR]).classes[:1] in ("N", "S"):
        return True
    last = DASH.split(before)[-1].strip()  # "J Elm – Police and Crime Commissioner"
    if not last or any(word.lower() not in NEVER_NAMES for word in last.split()) or is_job_title(last):
        return False
    following = _SEPARATOR.split(text[resume : resume + _NEAR], maxsplit=1)[0].split("(")[0].strip()
    joined = f"{last} and {following}"
    return TITLED_NAME.search(following) is None and (is_job_title(joined) or names_organisation(joined))


def _line_separates(text: str, start: int, end: int, resume: int) -> bool:
    """Whether a line break separates two people or only wraps the line."""
    before = text[start:end].strip()
    after = text[resume : resume + _NEAR].lstrip()
    if "\t" in before or "\t" in after.partition("\n")[0]:
        return True
    if not before or not after:
        return False
    if ends_mid_phrase(before) or after[0] in "([" or (after[0].islower() and not TITLED_NAME.match(after)):
        return False
    last = before.split()[-1]
    if (title := _HONORIFIC.match(f"{last} {after}")) is not None and title.end() > len(last) + 1:
        return False  # "Flt" / "Sgt Ash"
    if TITLED_NAME.match(after) or before[-1] in ")]:." or OFFICE_ALONE.fullmatch(before) or ends_with_member(before):
        return True
    if all(map(DASH.search, (before.rpartition("\n")[2], after.partition("\n")[0]))):
        return True  # "Chief Executive - J Ash" / "Head of Parks - B Elm"
    if _starts_with_post(text[:end].rpartition("\n")[2]) and _starts_with_post(after):
        return True  # "District Councillor, Ann Ash" / "Clerk, Bo Elm"
    return _starts_untitled_entry(text, before, after)


def _starts_with_post(line: str) -> bool:
    post, comma, _ = line.partition("\n")[0].partition(",")
    return bool(comma) and (is_job_title(post) or OFFICE_ALONE.fullmatch(post) is not None)


def _starts_untitled_entry(text: str, before: str, after: str) -> bool:
    """Whether a line that starts without a title is a new entry of the list `text`, judged by its first part."""
    next_part = _SEPARATOR.split(after, maxsplit=1)[0]
    is_post = is_job_title(next_part)
    if _TITLE_IN_BRACKETS.search(next_part):  # "The Deputy Mayor (Councillor Elm)"
        return _TITLE_IN_BRACKETS.search(before) is not None or not is_job_title(before)
    if parse_role(next_part) or (is_post and _HOLDER.match(after, len(next_part))):
        return True
    if name_shaped(next_part) and _POST_AFTER.match(after, len(next_part)):
        return not is_post  # "Jane Ash, Business Manager"
    full_names = len(before.split()) > 1 and len(next_part.split("(")[0].split()) > 1
    if is_job_title(before):
        return len(next_part.split("(")[0].split()) > 1 and not is_post
    if "," not in text and ";" not in text:
        return full_names or any(token.lower().strip(":") in PLURAL_OFFICES for token in text.split())
    return full_names and not is_post
