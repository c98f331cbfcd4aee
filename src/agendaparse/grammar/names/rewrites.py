"""Rewrite the abbreviated and irregular forms of attendance lists as regular ones, before a list is parsed."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.job_titles import clean_title, is_capitalised_surname
from agendaparse.grammar.names.person import (
    HONORIFIC,
    TITLED_NAME,
    is_job_title,
    is_post_nominal,
    name_shaped,
    parse_role,
)
from agendaparse.grammar.names.segments import is_key
from agendaparse.grammar.names.titles import ANY_CLLR, CLLR, CLLRS, MEMBER_TITLES
from agendaparse.grammar.names.words import CHAIR, PARTIES
from agendaparse.grammar.text import contains_any

Replacement = str | Callable[[regex.Match[str]], str]


class _Rewrite(NamedTuple):
    """A pattern and its replacement. It is only tried on a text that contains one of the `triggers`."""

    triggers: tuple[str, ...]
    pattern: regex.Pattern[str]
    replacement: Replacement


def _rewrite(triggers: str, pattern: str, replacement: Replacement) -> _Rewrite:
    """Make a rule from triggers that "|" separates, and a verbose pattern in which ^ and $ match at each line."""
    return _Rewrite(tuple(triggers.split("|")), regex.compile(pattern, regex.VERBOSE | regex.MULTILINE), replacement)


def _only_if(condition: Callable[[regex.Match[str]], bool], template: str) -> Replacement:
    return lambda match: match.expand(template) if condition(match) else match.group()


def _is_acronym(letters: str, name: str) -> bool:
    """Whether three capitals after a full name are an organisation, and not its surname or post-nominal letters."""
    if is_capitalised_surname(letters, name):
        return False
    return len(letters) == 3 and not is_post_nominal(letters) and name.istitle() and name_shaped(name)


def _is_nickname(word: str, surname: str) -> bool:
    return name_shaped(f"{word} {surname}") and word.lower() not in PARTIES and parse_role(word) is None


ROLE_BEFORE_NAME = regex.compile(rf"\((?i:(?:(?:vice|deputy)[ -]?)?{CHAIR})\)(?=\s\p{{Lu}})")
"""The role in "(Chair) Ann Ash"."""

_WORD = r"\p{Lu}[\p{L}'’\-]"  # takes a quantifier
_NOT_HONORIFIC = r"(?!M(?:r|rs|s|iss)\b)"
_TITLED = rf"{HONORIFIC}\s[^(),;]{{3,40}}?"
_SURNAME_AND_ROLE = rf"{_WORD}+(?:\s\((?:[^()]{{0,40}}\b)?(?i:chair\w*|spokes\w+|leader|mayor)\))?"
_INITIALS_AND_SURNAME = regex.compile(rf"(?:\p{{Lu}}{{2}}[ ]|(?:\p{{Lu}}(?:\.[ ]?|[ ])){{1,3}}+){_WORD}{{2,}}+")
_PARTY = r"(?i:Conservatives?|Labour|Liberal\s+Democrats?|Independent)"

_REWRITES = (
    _rewrite(",", r",\s*,", ","),
    _Rewrite((" | ",), regex.compile(r" \| "), "\t"),  # between the cells of a row
    _rewrite("*|†|‡", r"[*†‡]+", ""),  # refers to a footnote
    _rewrite(  # "Her Worship Mayor Ash", "The Rt Hon Lord Mayor, Dr Ash"
        "Worship|Hon",
        r"\b(?:H(?:is|er)[ ]Worship|(?:Rt\.?|Right)[ ]Hon(?:\.|ourable)?)[ ](?=(?:Lord[ ])?(?:Mayor|Provost)\b)",
        "",
    ),
    _rewrite("(s)|(S)", rf"(?i)\b({CLLR})\(s\)", lambda match: MEMBER_TITLES.get(match[1], f"{match[1]}s")),
    _rewrite(  # "Councillors A Ash B Elm C Fir"
        " ",
        rf"""(?=\p{{Lu}}{{1,2}}[ .]) (?<= (?: ^ | [,;:] | \s& | \b(?:and|{CLLRS}\.?|M(?:r|rs|s|iss)\.?) ) [ ]* )
        {_INITIALS_AND_SURNAME.pattern} (?:[ ]{_INITIALS_AND_SURNAME.pattern})+""",
        lambda names: ", ".join(_INITIALS_AND_SURNAME.findall(names.group())),
    ),
    _rewrite(  # "Cllr Robert (Bob) Ash"
        '(|"|“',
        rf"""(?<= \b (?:{CLLR}|M(?:r|rs|s|iss)) \.? [ ] \p{{Lu}}\p{{Ll}}+ )
        [ ] [("“] (?P<nickname>\p{{Lu}}\p{{Ll}}+) [)"”]
        [ ] (?P<surname>{_WORD}++) (?= \.?$ | [,;] | [ ](?:\(|and\b) )""",
        _only_if(lambda one: _is_nickname(one["nickname"], one["surname"]), r" \g<surname> (\g<nickname>)"),
    ),
    _rewrite(  # "Director - Mr A Ash Head of Parks - Ms B Elm"
        " - | – ",
        rf"""[ ] (?= \p{{Lu}}[^-–,;()\n]{{3,60}} (?:[ ][-–]|,) [ ] {HONORIFIC}[ ] )
        (?<= [ ][-–][ ] {HONORIFIC} [ ] {_WORD}*\.? [ ] {_WORD}+ [ ] )""",
        "\n",
    ),
    _rewrite(  # "Councillors A and B Ash"
        "and|&",
        rf"""\b (?P<first>\p{{Lu}}\.?) \s(?:and|&)\s (?<= (?:\A|,\s|{CLLRS}\.?:?\s) \S+\s\S+\s )
        (?= \p{{Lu}}\.?\s (?P<surname>{_WORD}+) (?:\Z|[,.;]|\sand\b) )""",
        r"\g<first> \g<surname>, ",
    ),
    _rewrite(  # "Cyng. / Cllrs. Ash a/and Elm (clerc / clerk)"
        "/",
        rf"(?i) \b (?:cyng\w*\.?(?:\s+sir)?|clerc|a|ac) \s*/\s* (?= (?:county\s+)? (?:{ANY_CLLR}|clerk|and) \b )",
        "",
    ),
    _rewrite(  # "Vice Chairs Ann Ash and Bo Elm"
        "Chair|Conven",
        r"""^ (?P<role>(?:Vice|Deputy|Joint|Co)[ -]) (?:Chairs|Chairmen|Conven[eo]rs) \s*[:–-]?\s+
        (?P<first>[^,;()\n]{3,50}?) (?:,|\s(?:and|&))\s (?P<second>[^,;()\n]{3,50}) $""",
        r"\g<first> (\g<role>Chair), \g<second> (\g<role>Chair)",
    ),
    _rewrite("(", rf"^(?P<role>{ROLE_BEFORE_NAME.pattern})\s(?P<name>[^,;()\n\t]+)$", r"\g<name> \g<role>"),
    _rewrite(":", rf"(?<=\p{{Ll}}|\))[ ](?={_PARTY}:)", "; "),  # "Councillors Ash and Elm Labour: Councillor Fir"
    _rewrite(  # "Councillors Mesdames Ash and Elm and Messrs Fir and Oak"
        "Mes",
        r"(?:,?\sand|,)? \s (?:Mesdames|Messrs\.?) \s+ (?=\p{Lu}) (?<=Councillors\b.{0,300})",
        "; Councillors ",
    ),
    _rewrite(  # "Ann Ash- Elm, ...": a name that was broken at its hyphen
        "- ",
        r"-[ ] (?<=(?P<name>\p{Lu}[\p{L}.]*[ ]\p{Lu}\p{Ll}+)-[ ]) (?P<rest>\p{Lu}\p{Ll}+) (?=,|\sand\s)",
        _only_if(lambda one: name_shaped(f"A {one['rest']}") and name_shaped(one["name"]), r"-\g<rest>"),
    ),
    _rewrite(  # "Cllr Ash, and from Bo Elm, Clerk"
        " by | from ", r",?\sand\s (?:also\s)? (?:by|from)\s (?=\p{Lu}\S+\s\p{Lu}\S+,)", "; "
    ),
    _rewrite(  # "Ann Ash-Chairman"
        "-",
        r"""(?P<name>\p{Lu}[\p{L}'’]*\.?\s\p{Lu}[\p{L}'’]+) -
        (?= (?:(?:Vice|Deputy)[\s-]*)? (?:Chair|Conven[eo]r|Clerk|Secretary|Treasurer) )""",
        _only_if(lambda one: name_shaped(one["name"]), r"\g<name> - "),
    ),
    _rewrite(":", r"(?<=\p{Ll}):\s+(?=(?:Secretary|Treasurer|Clerk)\s*:)", ", "),  # "Chair: A Ash: Secretary: B Elm"
    _rewrite(  # a line "Ann & Bo Ash"
        "and|&",
        rf"^ (?P<first>\p{{Lu}}\p{{Ll}}+) \s+(?:&|and)\s+ (?= \p{{Lu}}\p{{Ll}}+ \s (?P<surname>{_WORD}+) $ )",
        r"\g<first> \g<surname>, ",
    ),
    _rewrite(  # "Mr and Mrs A Ash"
        "Mrs",
        rf"""\bMr\.? \s+(?:&|and)\s+ Mrs\.?\s+
        (?P<name> (?:{_NOT_HONORIFIC}{_WORD}*\.?\s+){{0,3}} {_NOT_HONORIFIC}{_WORD}+ )""",
        r"Mr \g<name>, Mrs \g<name>",
    ),
    _rewrite(  # "Planning Officers (Mr A Ash and Mrs B Elm)"
        "s (|s(",
        rf"""(?P<post>\p{{Lu}}[^()\n;,]{{3,60}}?) s \s*
        \( (?P<first>{_TITLED}) \s+(?:and|&)\s+ (?P<second>{_TITLED}) \)""",
        r"\g<first> (\g<post>), \g<second> (\g<post>)",
    ),
    _rewrite(  # "Councillors B Ash, C Elm Clerk D Oak"
        "Clerk",
        rf"""(?<={_WORD}{{2,}})
        (?<! \b (?:Parish|Town|City|Borough|County|Community|Council|Committee|Deputy|Assistant|Acting|Locum) )
        \s+ (?= Clerk \s+ (?:M(?:r|rs|s|iss)\.?\s+)? \p{{Lu}}\.?\s?\p{{Lu}} )""",
        ", ",
    ),
    _rewrite(".", r"(?<=(?<![\p{L}.])(?:(?:Ll|Rh|\p{Lu})\.){1,3}) (?=\p{Lu}[\p{L}'’]{2})", " "),  # "A.Ash, B.Elm"
    _rewrite("Members ", r"(?<=[,;][ ]) Members[ ] (?=\p{Lu}\.?[ ]\p{Lu})", ""),  # "Mayor Ash, Members B Elm, ..."
    _rewrite("Messrs|PCs", r"\b (?: Messrs\.?\s+(?=\p{Lu}\.?\s) | PCs\s+(?=\p{Lu}) )", ""),  # plural honorifics
    _rewrite(  # "Ann Ash AA, Bo Elm NHS"
        " ",
        rf"""(?<![\p{{L}}'’\-]) (?P<name>{_WORD}++(?:\s{_WORD}++){{1,2}})
        \s (?P<key>\p{{Lu}}{{2,3}}) (?=\s*(?:[,;.\n]|$|and\b|&))""",
        _only_if(
            lambda one: is_key(one["key"], one["name"]) or _is_acronym(one["key"], one["name"]), r"\g<name> (\g<key>)"
        ),
    ),
    _rewrite(  # "Alderman Ash, Elm and Fir": the plural is meant
        "and|&",
        rf"""\b (?P<office>{CLLR}) (?= \s{_SURNAME_AND_ROLE} (?:(?:,|(?<=\)))\s{_SURNAME_AND_ROLE})+
        ,?\s(?:and|&)\s {_SURNAME_AND_ROLE} (?:\sand\s{_SURNAME_AND_ROLE})? \s* (?:[;\n]|\.?\Z) )""",
        lambda one: MEMBER_TITLES.get(one["office"], one["office"]),
    ),
)


_IN_LONG_POST = regex.compile(r"[,:&]|\s[-–]\s|\sand\s")  # at which a list would be split
_POST_AND_HOLDER = regex.compile(  # "Director, Parks and Leisure (Ms A Ash) (Item 4),"
    rf"""(?x) (?P<post> \p{{Lu}} (?:[^();]|\((?!{HONORIFIC}\s)[^()]{{2,40}}\)(?=\s\()){{2,160}}? ) ,? \s*
    \( (?P<name>[^(),;]{{4,50}}) \) (?: \s \( (?i:(?:for\s)?items?|part|from|until|via) \b [^()]* \) )?
    (?: \s*[,;]?\s+(?:and\s+)?(?:the\s+)? | \.?$ )"""
)


def _with_names_first(text: str) -> str:
    """Turn a list of posts with their holders in brackets into a line for each person. The posts may have commas."""
    joined = " ".join(text.split())
    entries: list[regex.Match[str]] = []
    while (entry := _POST_AND_HOLDER.match(joined, entries[-1].end() if entries else 0)) and _names_holder(entry):
        entries.append(entry)
    if not entries or entries[-1].end() < len(joined) or not any(_IN_LONG_POST.search(one["post"]) for one in entries):
        return text
    return "\n".join(f"{one['name']}\t{clean_title(one['post'])}" for one in entries)


def _names_holder(entry: regex.Match[str]) -> bool:
    """Whether a bracket holds a name, and the words before it are a post. Before "(Mr Ash)" any words are."""
    titled, post = TITLED_NAME.fullmatch(entry["name"]), entry["post"]
    first_part, colon, _ = post.partition(",")[0].partition(":")
    if TITLED_NAME.search(post) is not None or (colon and not is_job_title(first_part)):  # a label is no post
        return False
    if titled is not None and not titled["office"]:
        return not name_shaped(first_part)
    return (titled is not None or name_shaped(entry["name"])) and is_job_title(first_part)


def regularise(text: str) -> str:
    """Apply each rewrite to a list of people, in order."""
    if "(" in text:
        text = _with_names_first(text)
    for triggers, pattern, replacement in _REWRITES:
        if contains_any(text, triggers):
            text = pattern.sub(replacement, text)
    return text
