"""What the results of earlier releases lack. This is said once, when they are opened and in `check`."""

from collections.abc import Collection, Iterable
from typing import Final, NamedTuple


class Addition(NamedTuple):
    """Something that results have since a release.

    Attributes:
        release: The minor version of that release: 4 for 0.4.
        json: The minor version of its JSON. It is 0 if only an archive's tables lack it, because loading derives it.
        what: What earlier results lack.
    """

    release: int
    json: int
    what: str


VOTE_LINKS: Final = Addition(4, 4, "the links from decisions to their votes")
ALL_DECISIONS: Final = Addition(5, 5, "the decisions in narrative and the details of interests")
DERIVED_VALUES: Final = Addition(9, 0, "`due_date` and the numbers of RAG rows")
ADDITIONS: Final = (
    Addition(2, 2, "their full text and `quality`"),
    VOTE_LINKS,
    ALL_DECISIONS,
    Addition(6, 6, "which reports are exempt"),
    DERIVED_VALUES,
    Addition(10, 9, "the further `ratings` of RAG rows"),
    Addition(11, 10, "applicants"),
    Addition(13, 11, "which items were deferred"),
    Addition(14, 12, "the actions in narrative, bulleted clauses and unrated dashboards"),
    Addition(15, 13, "the applications that agendas list"),
    Addition(19, 14, "which minutes their warnings are about (`warning_codes`)"),
    Addition(20, 0, "the wordings of substantive motions"),
)

Lacks = tuple[Addition, ...]


def json_lacks(schema_version: str) -> Lacks:
    """What a result with a `schema_version` such as "1.4" lacks."""
    minor = int(schema_version.split(".")[1])
    return tuple(addition for addition in ADDITIONS if minor < addition.json)


def release_lacks(parser_version: str | None) -> Lacks:
    """What an archive lacks of a file with a `version` such as "0.4.0.6+ocr". Without one, it is taken as current."""
    if parser_version is None or not parser_version.startswith("0."):
        return ()
    minor = int(parser_version.split(".")[1])
    return tuple(addition for addition in ADDITIONS if minor < addition.release)


def notice_of(results: Iterable[Collection[Addition]]) -> str | None:
    """Say what some results lack and how to get it, or return None if they lack nothing."""
    older = list(filter(None, results))
    if not older:
        return None
    lacking = "; ".join(addition.what for addition in sorted(set().union(*older)))
    return (
        f"Results that an earlier version stored: {len(older):,}. They may lack: {lacking}. "
        "Parse the papers again. For an archive, run `agendaparse batch PAPERS --out ARCHIVE`."
    )
