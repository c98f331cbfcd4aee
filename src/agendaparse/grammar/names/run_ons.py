"""Separate people whose lines or columns were run together, as converters to Markdown and text do."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.names.job_titles import name_after_title
from agendaparse.grammar.names.person import OFFICE_ALONE, TITLED_NAME, is_job_title, name_shaped, parse_role
from agendaparse.grammar.names.titles import ANY_TITLE

MIN_NAMES = 3  # without commas; two may be one long name
_BEFORE_POST = regex.compile(r"(\s[-–—]\s|,\s)(?![^()]{0,200}+\))")
_ENTRY = regex.compile(  # "Ann Ash", "Alderman Bo Elm OBE (Chair)"
    rf"""(?x) (?P<title> (?:{ANY_TITLE}|Deputy) \.?[ ] )?+
    (?P<name> \p{{Lu}}\p{{Ll}}[\p{{L}}'’\-]*+ [ ] \p{{Lu}}['’]?\p{{Lu}}?\p{{Ll}}[\p{{L}}'’\-]*+ )
    (?:[ ][OMC]BE)? (?:[ ]\([^()]{{1,60}}\))? (?:[ ]|$)"""
)
_DEPARTMENT = regex.compile(r"\p{Lu}.{2,60}\s(?:Services|Team|Department|Support|Office|Unit)")


def separate_run_ons(line: str) -> str:
    """Insert a separator before each name that follows the last person's post or name without punctuation.

    "Ann Ash – Solicitor Bo Elm – Director" and "Ann Ash Bo Elm Cy Fir" are two and three people.
    """
    parts = _BEFORE_POST.split(line)  # name, separator, post and name, separator, ..., post
    if len(parts) == 1:
        return _with_commas(line)
    for at in range(2, len(parts) - 2, 2):
        follows_name = parts[at - 1] != ", " or _is_name(parts[at - 2].rpartition("\n")[2])
        precedes_post = parts[at + 1] != ", " or "\n" in parts[at - 2] or is_job_title(parts[at + 2])
        if follows_name and precedes_post and parts[at - 1] == parts[at + 1] and (start := _name_after_post(parts[at])):
            parts[at] = f"{parts[at][:start].rstrip()}\n{parts[at][start:]}"
    return "".join(parts)


def _is_name(text: str) -> bool:
    return name_shaped(text) or TITLED_NAME.fullmatch(text) is not None


def _name_after_post(text: str) -> int:
    """The index of the name at the end of a post or role; 0 if there is none."""
    if text.count(" ") < 2 or "(" in text.rpartition(")")[2]:
        return 0
    titled = (match.start() for match in TITLED_NAME.finditer(text, 1, overlapped=True) if match.end() == len(text))
    start = next(titled, 0) or name_after_title(text)
    start = start or len(text.rsplit(" ", 2)[0]) + 1
    post, name = text[:start].strip(), text[start:]
    is_post = (is_job_title(post) or parse_role(post) or _DEPARTMENT.fullmatch(post)) and not ends_mid_phrase(post)
    return start if is_post and _is_name(name) and not OFFICE_ALONE.fullmatch(name) else 0


def _with_commas(line: str) -> str:
    """Separate the people in a line of nothing but first names and surnames, each with any title and role."""
    if line.count(" ") < 2 * MIN_NAMES - 1:
        return line
    entries: list[regex.Match[str]] = []
    while (entry := _ENTRY.match(line, entries[-1].end() if entries else 0)) and name_shaped(entry["name"]):
        entries.append(entry)
    if len(entries) < MIN_NAMES or entries[-1].end() < len(line) or all(one["title"] for one in entries):
        return line
    return "; ".join(one.group().strip() for one in entries)
