"""Separate people whose lines or columns were run together, as converters to Markdown and text do."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.job_titles import name_after_title
from agendaparse.grammar.names.person import OFFICE_ALONE, TITLED_NAME, is_job_title, name_shaped, parse_role

MIN_PAIRED_WORDS = 6  # words in a line from which it cannot be one name
MIN_WORDS_AFTER_NAME = 4  # the same after another name in the line
_BEFORE_POST = regex.compile(r"(\s[-–—]\s|,\s)(?![^()]*\))")
_PLAIN_WORD = regex.compile(r"\p{Lu}\p{Ll}[\p{L}'’\-]*")
_OPEN_POST = regex.compile(r"(?:\b(?:and|for|of|the|to|by|with|on|in)|[&/])$", regex.IGNORECASE)


def separate_run_ons(line: str) -> str:
    """Insert a line break before each name that follows the last person's post or name without punctuation.

    "Ann Ash – Solicitor Bo Elm – Director" and "Ann Ash Bo Elm Cy Fir" get a line for each person.
    """
    parts = _BEFORE_POST.split(line)  # name, separator, post and name, separator, ..., post
    if len(parts) == 1:
        first, bracket, rest = line.rpartition(") ")  # "Ann Ash (Chair) Bo Elm Cy Fir"
        names = _in_pairs(rest, MIN_WORDS_AFTER_NAME if bracket else MIN_PAIRED_WORDS)
        return f"{first}), {names}" if bracket and names != rest else f"{first}{bracket}{names}"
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
    is_post = (is_job_title(post) or parse_role(post) is not None) and not _OPEN_POST.search(post)
    return start if is_post and _is_name(name) and not OFFICE_ALONE.fullmatch(name) else 0


def _in_pairs(line: str, min_words: int) -> str:
    """Split a long line of nothing but first names and surnames."""
    words = line.split(" ")
    if len(words) < min_words or len(words) % 2 or not all(map(_PLAIN_WORD.fullmatch, words)):
        return line
    names = [" ".join(words[at : at + 2]) for at in range(0, len(words), 2)]
    return ", ".join(names) if all(name_shaped(name) and not TITLED_NAME.match(name) for name in names) else line
