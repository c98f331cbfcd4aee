"""What the rows of earlier releases lack, and what can be derived from their other rows.

Tables are not rebuilt on opening, because that would change ids and take minutes for a large archive.
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress

from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.stored_files import PackFile
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.archive.storage.migrations import parsed_files
from agendaparse.errors import SourceError
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.decisions.kinds import decision_kind
from agendaparse.matching.repeated_motions import repeated_motions
from agendaparse.models.older_results import ALL_DECISIONS, DERIVED_VALUES, VOTE_LINKS, notice_of, release_lacks
from agendaparse.utils.advice import warn_caller


def warn_of_older_results(catalogue: Catalogue) -> None:
    """Say what the results of earlier releases in an archive lack, if it has any."""
    with suppress(SourceError):  # a damaged part is reported when it is queried, and the others can still be read
        if notice := notice_of(release_lacks(row["version"]) for row in parsed_files(catalogue, "version")):
            warn_caller(notice)


def packs_without_derived_values(catalogue: Catalogue) -> set[str]:
    """The packs whose RAG rows and actions were written without their dates and numbers."""
    return {
        row["pack"] for row in parsed_files(catalogue, "version") if DERIVED_VALUES in release_lacks(row["version"])
    }


def gains_evidence(old: Row, new: Row) -> bool:
    """Whether a rebuilt row of `files` has what an earlier release did not store: a notice, or the printed council.

    The other papers were placed without it. For example, a folder of two councils seemed to be that of one.
    """
    gains_council = old["council"] is None and new["council_from"] == "front"
    return gains_council or bool(new["notice"] != old["notice"])


def upgrade_weekday_mismatch(row: Row) -> Row:
    """Give a row of `date-weekday-mismatch` from before 0.15 its value. A date without a year has its meeting's."""
    if row["value"] is not None or row["meeting_date"] is None:
        return row
    dates = find_dates(row["message"], default_year=row["meeting_date"].year)
    return row | {"value": next((found.date.isoformat() for found in dates), None)}


def upgrade_resolutions(resolutions: Sequence[Row], motions: Sequence[Row], files: Mapping[str, PackFile]) -> list[Row]:
    """Add to the resolutions from before 0.5, which all have a cue, a row without an id for each other decision."""
    # A pack that is exported without an archive has no version, so only its records show how recent it is.
    complete = {row["pack"] for row in resolutions if row["basis"] in ("narrative", "motion")}
    versions = {row["pack"]: files.get(row["pack"], PackFile()).version for row in motions}
    complete |= {pack for pack, version in versions.items() if version and ALL_DECISIONS not in release_lacks(version)}
    by_minute = grouped(resolutions, "minute")
    for minute, own in grouped((row for row in motions if row["pack"] not in complete), "minute").items():
        lacks = release_lacks(versions[own[0]["pack"]])
        by_minute[minute] = _with_carried(by_minute[minute], own, has_links=VOTE_LINKS not in lacks)
    return [row for rows in by_minute.values() for row in rows]


def _with_carried(resolutions: Sequence[Row], motions: Sequence[Row], *, has_links: bool) -> list[Row]:
    """The resolutions of a minute, and the carried motions that none of them appears to record.

    A motion "that the recommendations be agreed" has none of the words of its resolution. So in a result without
    links, any motion may be that of a resolution that is left over.
    """
    carried = _deciding(motions, has_resolution=bool(resolutions))
    if not has_links and len(resolutions) == len(carried) == 1:
        return [resolutions[0] | {"motion": carried[0]["id"]}]
    linked = {resolution["motion"] for resolution in resolutions}
    unlinked = [resolution["text"] for resolution in resolutions if resolution["motion"] is None]
    texts = {motion["id"]: motion["text"] for motion in carried if motion["id"] not in linked}
    repeated = repeated_motions(unlinked, texts)
    vague = [key for key, text in reversed(texts.items()) if key not in repeated and not (has_links and text)]
    recorded = {*linked, *repeated, *vague[: len(unlinked) - len(repeated)]}
    added = [
        motion | {"id": None, "kind": decision_kind(motion["text"] or ""), "basis": "motion", "motion": motion["id"]}
        for motion in carried
        if motion["id"] not in recorded
    ]
    return [*resolutions, *added]


def _deciding(motions: Sequence[Row], *, has_resolution: bool) -> list[Row]:
    """The carried motions. An amendment only changes a motion, unless nothing else records what was decided."""
    carried = [motion for motion in motions if motion["outcome"] == "carried"]
    main = [motion for motion in carried if motion["kind"] not in ("amendment", "procedural")]
    is_settled = any(
        motion["kind"] in ("original", "substantive") and motion["outcome"] in ("carried", "lost") for motion in motions
    )
    amendments = [motion for motion in carried if motion["kind"] == "amendment"]
    return main if is_settled or has_resolution else [*main, *amendments[-1:]]
