"""A property test: write a random debate in varied wording, and read the same debate back."""

from dataclasses import dataclass, field
from random import Random

import pytest

from agendaparse.models import Motion
from agendaparse.pipeline.checks.votes import check_votes
from tests.extractors.minutes.build import minutes_of

pytestmark = pytest.mark.extended

MEMBERS = ["Ash", "Birch", "Cedar", "Elm", "Fir", "Hazel", "Larch", "Maple", "Oak", "Rowan", "Yew"]
WORDINGS = {
    "original": ["that the pier be let", "that the budget be approved", "that the Council adopts the plan"],
    "amendment": ["that the rent be doubled", "that the fee be withdrawn", "that the second clause be rejected"],
    "procedural": ["that the question be now put", "that standing orders be suspended"],
}
MOVES = [
    "Councillor {mover} moved, and Councillor {seconder} seconded, {what} {wording}.",
    "Councillor {mover}, seconded by Councillor {seconder}, moved {what} {wording}.",
    "Cllr {mover} proposed and Cllr {seconder} seconded {what} as follows:\n“{wording}.”",
    "Councillor {mover} moved {what} {wording}. This was seconded by Councillor {seconder}.",
    "Councillor {mover} moved {what}:\n{wording}.\nCouncillor {seconder} seconded it.",
    "{What} was moved by Councillor {mover} and seconded by Councillor {seconder}:\n{wording}.",
]
NAMES = {
    "original": ["the motion", "the original motion"],
    "amendment": ["the amendment", "the amendment in the name of Councillor {mover}"],
    "procedural": ["the procedural motion"],
    "substantive": ["the substantive motion", "the motion as amended"],
}
OUTCOME_WORDS = {
    "carried": ["was carried", "was declared CARRIED", "was agreed", "was declared to be carried"],
    "lost": ["was lost", "fell", "was defeated", "was not carried"],
}
UNCOUNTED = [
    "On being put to the vote, {name} {verdict}.",
    "{Name} {verdict}.",
    "The Chair put {name} to the vote.\nIt {verdict}.",
]
COUNTED = [
    "{Name} {verdict} by {most} votes to {fewest}, with {abstentions} abstentions.",
    "On a show of hands {name} {verdict} ({ayes} for, {noes} against and {abstentions} abstaining).",
    "{Name} was put to the vote:\nFor: {ayes}\nAgainst: {noes}\nAbstentions: {abstentions}\n{Name} {verdict}.",
    "A vote was taken on {name}. There voted FOR: {ayes}; AGAINST: {noes}; ABSTENTIONS: {abstentions}.",
]
RECORDED = [
    "A recorded vote was taken on {name}.\nFor ({ayes})\n{for}\nAgainst ({noes})\n{against}\n"
    "Abstain ({abstentions})\n{abstain}\n{Name} {verdict}.",
    "The voting on {name} was recorded as follows:\nYES - {ayes}\n{for}\nNO - {noes}\n{against}\n"
    "ABSTAIN - {abstentions}\n{abstain}",
    "{Name} {verdict}. The voting was as follows:\nFor ({ayes}): {for}. Against ({noes}): {against}. "
    "Abstentions ({abstentions}): {abstain}.",
]
DISCUSSION = [
    "Councillor {member} said that a similar motion was lost in 2019.",
    "Members asked what would happen if the amendment was carried.",
    "Councillor {member} spoke against the proposal.",
    "The Director explained that the contract had been agreed for 3 years.",
]


@dataclass
class Expected:
    kind: str
    mover: str | None = None
    seconder: str | None = None
    wording: str | None = None
    outcome: str | None = None
    counts: tuple[int | None, ...] = (None, None, None)
    voters: tuple[list[str], ...] = field(default_factory=lambda: ([], [], []))


class DebateWriter:
    """Makes up a debate and writes its minutes."""

    def __init__(self, seed: int) -> None:
        self.random = Random(seed)
        self.lines: list[str] = []
        self.motions: list[Expected] = []

    def debate(self) -> None:
        motion = self.move("original")
        amended = False
        for _ in range(self.random.randint(0, 3)):
            amendment = self.move("amendment")
            self.maybe_procedural_motion()
            if self.random.random() < 0.2:
                amendment.outcome = "withdrawn"
                self.write(["Councillor {mover} withdrew the amendment.", "The amendment was withdrawn."], amendment)
            else:
                self.vote(amendment)
            amended = amended or amendment.outcome == "carried"
        self.maybe_procedural_motion()
        if amended:
            self.motions.append(motion := Expected("substantive"))
        self.vote(motion)

    def maybe_procedural_motion(self) -> None:
        if self.random.random() < 0.3:
            self.vote(self.move("procedural"))

    def move(self, kind: str) -> Expected:
        motion = Expected(kind, *self.random.sample(MEMBERS, 2), self.random.choice(WORDINGS[kind]))
        self.motions.append(motion)
        what = "an amendment" if kind == "amendment" else "a motion"
        self.write(MOVES, motion, what=what, What=what.capitalize())
        if self.random.random() < 0.5:
            self.write(DISCUSSION, motion, member=self.random.choice(MEMBERS))
        return motion

    def vote(self, motion: Expected) -> None:
        most, fewest, abstentions = self.random.randint(4, 6), self.random.randint(1, 3), self.random.randint(1, 2)
        motion.outcome = self.random.choice(["carried", "lost"])
        ayes, noes = (most, fewest) if motion.outcome == "carried" else (fewest, most)
        members = iter(self.random.sample(MEMBERS, len(MEMBERS)))
        voters = tuple([next(members) for _ in range(count)] for count in (ayes, noes, abstentions))
        templates = self.random.choice([UNCOUNTED, COUNTED, RECORDED])
        motion.counts = motion.counts if templates is UNCOUNTED else (ayes, noes, abstentions)
        motion.voters = voters if templates is RECORDED else motion.voters
        name = self.random.choice(NAMES[motion.kind]).format(mover=motion.mover)
        if name == "the motion" and len(self.motions) > 1:  # it could mean the amendment just voted on
            name = "the original motion"
        self.write(
            templates,
            motion,
            name=name,
            Name=name[0].upper() + name[1:],
            verdict=self.random.choice(OUTCOME_WORDS[motion.outcome]),
            **{"most": most, "fewest": fewest, "ayes": ayes, "noes": noes, "abstentions": abstentions},
            **dict(zip(("for", "against", "abstain"), map(self.name_list, voters), strict=True)),
        )

    def name_list(self, names: list[str]) -> str:
        *first, last = names
        if self.random.random() < 0.5:
            return ", ".join(f"Cllr {name}" for name in names)
        return f"Councillors {', '.join(first)} and {last}" if first else f"Councillor {last}"

    def write(self, templates: list[str], motion: Expected, **values) -> None:
        self.lines.append(self.random.choice(templates).format(**vars(motion), **values))


def as_expected(motion: Motion) -> Expected:
    movers = (person.name if person else None for person in (motion.proposer, motion.seconder))
    found = Expected(motion.kind, *movers, motion.text and motion.text.rstrip("."), motion.outcome)
    if motion.vote is not None:
        sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions)
        found.counts = tuple(side.count for side in sides)
        found.voters = tuple([person.name for person in side.people] for side in sides)
    return found


@pytest.mark.sample(every=3)
@pytest.mark.parametrize("first_seed", range(0, 200, 25))
def test_a_generated_debate_is_read_back(first_seed):
    for seed in range(first_seed, first_seed + 25):
        writer = DebateWriter(seed)
        writer.debate()
        text = "\n".join(writer.lines)
        minutes = minutes_of(f"**Present: Councillors {', '.join(MEMBERS)}**\n**1. PIER**", text, "**2. ROADS**\nNone.")
        assert [as_expected(motion) for motion in minutes.items[0].motions] == writer.motions, f"seed {seed}:\n{text}"
        assert not list(check_votes(minutes))
