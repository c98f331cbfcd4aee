"""The links that a converter leaves in place of tables that it saves as separate files."""

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex

_NAME = r"(?:tbl|table)[-_\ ]?\d{0,4}"
_EXTENSION = r"\.(?:md|html?|csv|xlsx)"
_FILE_NAME = regex.compile(_NAME + _EXTENSION, regex.IGNORECASE)
_LINK = rf"""
    \[ {_NAME} (?:{_EXTENSION})? \]                    # "[tbl-0.md]", "[Table 2]"
    \( (?P<file> [^\s():]{{1,200}} {_EXTENSION} ) \)   # "(tables/2.csv)", but no web address
"""
_ANY_LINK = regex.compile(_LINK, regex.IX)
_LAST_IN_LINE = regex.compile(
    rf"""
    (?<!!)                                  # not a picture
    (?! (?<= [\w,]\s ) \[ {_NAME} \] )      # nor words of a sentence: "the fees in [Table 2](2.csv)"
    {_LINK} (?= \ *+ (?:$|\[) )
    """,
    regex.IX | regex.MULTILINE,
)


def linked_tables(text: str) -> list[str]:
    """The files that a converted text links to in place of its tables."""
    return _ANY_LINK.findall(text) if "](" in text else []


def with_table_links_apart(markdown: str) -> str:
    """Make a paragraph of each link to a table that ends a line, as the table itself would be a block of its own."""
    return _LAST_IN_LINE.sub(r"\n\n\g<0>\n\n", markdown) if "](" in markdown else markdown


def is_table_link(text: str, targets: Sequence[str]) -> bool:
    """Whether a paragraph, whose hyperlinks have these `targets`, is only such a link: "tbl-0.md", "Table 2"."""
    typed = f"[{text}]({targets[0]})" if targets else text
    return bool(_FILE_NAME.fullmatch(text) or _ANY_LINK.fullmatch(typed))
