"""Whether some cells are a table's header, printed again."""

import re
from collections.abc import Mapping

IDENTICAL_SHARE = 0.4  # of the columns of a repeated header

_SPACING = re.compile(r"[\s'‘’()]+")
_CONTINUED = re.compile(r"\W*cont(?:inued|d)?\W*")


def repeats_header(texts: Mapping[int, str], header: Mapping[int, str]) -> bool:
    """Whether texts repeat those of a header, column by column.

    Many must be the same. Each of the others may be missing, lack its first lines, be cut short, or add "continued".
    """
    identical = 0
    for column, text in texts.items():
        name, known = squeezed(text), squeezed(header.get(column, ""))
        if not _is_copy(name, known, is_label=column == 0):
            return False
        identical += bool(name) and name == known
    return identical > 0 and identical >= IDENTICAL_SHARE * sum(map(bool, header.values()))


def _is_copy(name: str, known: str, *, is_label: bool) -> bool:
    if known.endswith(name):
        return True
    if known.startswith(name):  # a narrow cell may hide the last letters
        return not is_label and known[len(name) - 1 :].isalpha()
    return name.startswith(known) and _CONTINUED.fullmatch(name, len(known)) is not None


def squeezed(name: str) -> str:
    """A header without spaces, apostrophes, brackets or capitals, which may differ when it is typed again."""
    return _SPACING.sub("", name).casefold()
