"""What a view shows of a motion, read from an archive's tables without opening its paper's result."""

import re
from collections.abc import Collection, Sequence
from typing import NamedTuple

from agendaparse.archive.filters import is_in
from agendaparse.archive.identities import known_people
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.tables import TableReader, Tables
from agendaparse.display.business import MOTION_KINDS, motion_gist, motion_lines, tally_of
from agendaparse.display.view import DisplayPart, Line, OutlineLine, Tally, fold, only_on_page
from agendaparse.models import MinuteItem, Motion, Person, Resolution, Vote, VoteSide
from agendaparse.models.context.debates import substantive_motions

_SIDES = ("ayes", "noes", "abstentions")
_LINE_START = re.compile(
    r"""
    (?:^|[ ])( \( (?:\d{1,2}|[a-z]|[ivx]{2,4}) \) | (?:\d{1,2}|[a-z]|[ivx]{2,4})[.)] | • )[ ]  # "(2) ", "b. ", "iv) "
    | (?<=[^\W\d]{2}[.;:])[ ]                                                                # the next sentence
    """,
    re.VERBOSE,
)


class MotionSummary(NamedTuple):
    """A motion in brief.

    Attributes:
        kind: "Motion", "Amendment" and so on.
        wording: Its text, or else that of its decision; empty if neither was read.
        gist: That in one short line.
        tally: Its result, if it has one.
        later_tallies: The result of the substantive motion that it became, or of each of its parts.
    """

    kind: str
    wording: str
    gist: str
    tally: Tally | None
    later_tallies: Sequence[Tally | None]

    @property
    def in_full(self) -> DisplayPart | None:
        """For a saved page, a fold with the wording, if the gist cuts it short."""
        return None if self.wording in self.gist else only_on_page(fold("In full", [Line(self.wording)]))


def motion_summaries(tables: Tables, minutes: Collection[str], *, with_names: bool) -> dict[str, MotionSummary]:
    """Summarise the motions of some minutes, by their ids."""
    if not minutes:
        return {}
    wanted = is_in("minute", minutes)
    motions = tables["all_motions"].filter(wanted).rows("id", "minute", "kind", "text", "struck", "outcome")
    decisions = grouped(tables["all_resolutions"].filter(wanted).rows("minute", "motion", "text", "basis"), "minute")
    voted = tables["all_votes"].filter(is_in("motion", [row["id"] for row in motions]))
    votes = {row["motion"]: row for row in voted.rows()}
    summaries = {}
    for minute, rows in grouped(motions, "minute").items():
        item = _item(rows, votes, decisions[minute])
        records = [f"{row['id']}/vote" for row in rows]
        parties = parties_of(tables["all_people"].filter(is_in("record", records))) if with_names else {}
        for index, row in enumerate(rows):
            summary = _summary(item.motions, index, with_names=with_names)
            summaries[row["id"]] = summary._replace(tally=summary.tally and summary.tally._replace(parties=parties))
    return summaries


def parties_of(mentions: TableReader) -> dict[str, str]:
    """The party of each voter in one meeting's rows of `people`, by printed name. Namesakes must agree."""
    known = known_people(mentions.catalogue)
    rows = mentions.as_printed().where(record_table="votes").rows() if known.listed.councils else []
    parties = {name: {known.seat(row)["party"] for row in own} for name, own in grouped(rows, "name").items()}
    return {name: party for name, own in parties.items() for party in own if party and len(own) == 1}


def _item(motions: Sequence[Row], votes: dict[str, Row], decisions: Sequence[Row]) -> MinuteItem:
    """The motions of a minute and the decisions that record them, as records."""
    indexes = {row["id"]: index for index, row in enumerate(motions)}
    return MinuteItem(
        motions=tuple(_motion(row, votes.get(row["id"])) for row in motions),
        resolutions=tuple(
            Resolution(text=row["text"], basis=row["basis"] or "cue", motion_index=indexes[row["motion"]])
            for row in decisions
            if row["motion"] in indexes
        ),
    )


def _motion(row: Row, vote: Row | None) -> Motion:
    struck = tuple(row["struck"] or ())
    return Motion(kind=row["kind"], text=row["text"], struck=struck, outcome=row["outcome"], vote=_vote(vote))


def _vote(row: Row | None) -> Vote | None:
    if row is None:
        return None
    ayes, noes, abstentions = (
        VoteSide(count=row[side], people=tuple(Person(name=name) for name in row[f"{side}_named"] or ()))
        for side in _SIDES
    )
    return Vote(ayes=ayes, noes=noes, abstentions=abstentions, unanimous=bool(row["unanimous"]))


def _summary(debate: Sequence[Motion], index: int, *, with_names: bool) -> MotionSummary:
    motion = debate[index]
    wording = " ".join(line.full_text for line in motion_lines(motion))
    return MotionSummary(
        kind=MOTION_KINDS[motion.kind],
        wording=wording,
        gist=motion_gist(motion, debate, _likely_lines(wording)),
        tally=tally_of(motion, with_names=with_names),
        later_tallies=[tally_of(later, with_names=with_names) for later in substantive_motions(debate, index)],
    )


def _likely_lines(text: str) -> list[OutlineLine]:
    """Cut a text at labels and sentences, because the tables do not keep a motion's printed lines."""
    parts = [None, *_LINE_START.split(text)]
    return [OutlineLine(words, label or "") for label, words in zip(parts[::2], parts[1::2], strict=True) if words]
