"""The table of cases in `cases.txt`, and the records that the judge is given for one."""

from pathlib import Path
from typing import NamedTuple

import agendaparse
from agendaparse.matching.deferrals import are_deferred
from agendaparse.matching.verdicts.records import AskedClause, DecidedClause, MinutedItem, MinutedText
from tests.archive.papers import minutes
from tests.archive.small import ELMBURY

VERDICTS = {"A": "adopted", "M": "amended", "R": "rejected", "D": "deferred", "-": None}


class Case(NamedTuple):
    title: str
    lead_in: str
    marks: list[str]
    clauses: list[str]
    minute: str

    @property
    def name(self):
        return self.title.replace("/", "-")

    def asked(self):
        labels = map(str, range(1, len(self.clauses) + 1)) if len(self.clauses) > 1 else [None]
        return [AskedClause(text, label, self.lead_in) for text, label in zip(self.clauses, labels, strict=True)]

    def minuted(self):
        return minuted(self.title, self.minute)


def minuted(title, text):
    """Parse a minute of the Cabinet. Its lines are paragraphs."""
    (paper,) = agendaparse.parse(minutes((title, text.replace("\n", "\n\n"))).encode()).minutes
    own = paper.items[1:-1]  # a numbered decision may be read as a sub-item
    decisions = [decision for item in own for decision in item.resolutions]
    motions = [motion for item in own for motion in item.motions]
    applications = [application for item in own for application in item.applications]
    return MinutedItem(
        title,
        f"{ELMBURY} Cabinet",
        decisions=[_decision(f"decision {index}", decision) for index, decision in enumerate(decisions)],
        motions=[
            MinutedText(f"motion {index}", own.text or "", own.kind, own.outcome) for index, own in enumerate(motions)
        ],
        minutes=[MinutedText("minute", text)],
        applications=[
            MinutedText("application", own.outcome_raw or "", own.reference, own.outcome) for own in applications
        ],
        is_deferred=are_deferred(own),
    )


def _decision(source, decision):
    clauses = [DecidedClause(clause.label, clause.text, clause.kind) for clause in decision.clauses]
    return MinutedText(source, decision.text, decision.kind, None, clauses, decision.basis == "cue")


def _read_case(text):
    title, *lines = text.strip().splitlines()
    lead_in = lines.pop(0)[2:] if lines[0].startswith("> ") else ""
    count = next(index for index, line in enumerate(lines) if not line.startswith("["))
    marks, clauses = [line[1] for line in lines[:count]], [line[4:] for line in lines[:count]]
    return Case(title, lead_in, marks, clauses, "\n".join(lines[count:]))


CASES = list(map(_read_case, Path(__file__).with_name("cases.txt").read_text("utf-8").split("\n== ")[1:]))
