"""Describe the competing readings of a decision, for `agendaparse inspect`."""

from __future__ import annotations

from typing import TYPE_CHECKING

from agendaparse.utils.readings import Choice, Reading

if TYPE_CHECKING:
    from agendaparse.extractors.minutes.headings.choice import HeadingScores

MAX_READINGS = 5  # shown for one decision


def describe_choice(subject: str, choice: Choice[object]) -> str:
    """The reading that was used with its margin, then the others from the highest score down."""
    others = sorted(
        (reading for reading in choice.readings if reading is not choice.best), key=lambda reading: -reading.score
    )
    margin = "unopposed" if choice.margin is None else f"margin {choice.margin:.2f}"
    shown = [f"{_describe(choice.best)} (used, {margin})", *map(_describe, others[: MAX_READINGS - 1])]
    more = f"; and {len(others) + 1 - MAX_READINGS} more" if len(others) >= MAX_READINGS else ""
    return f"{subject}: {'; '.join(shown)}{more}"


def describe_scores(scores: HeadingScores) -> str:
    """How many candidates for the headings of minutes were chosen, and with what confidence."""
    chosen = sum(candidate.chosen for candidate in scores.candidates)
    return f"outline: {chosen} of {len(scores.candidates)} candidates chosen, confidence {scores.confidence:.2f}"


def _describe(reading: Reading[object]) -> str:
    value = reading.value
    count = f", {len(value)} found" if isinstance(value, list | tuple) else ""
    rejected = f", rejected because {reading.objection}" if reading.objection else ""
    return f"{reading.name.replace('_', ' ')}{count}, score {reading.score:.2f}{rejected}"
