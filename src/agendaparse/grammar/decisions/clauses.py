"""Clauses inside the text of a decision: "(a) that the fee be waived; and (b) ..."."""

from dataclasses import dataclass

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import Label, follows, parse_label

_INLINE_LABEL = regex.compile(
    r"""
    (?<![^\s:;,.–—-])
    (?P<label> \((?:[a-z]|[ivx]{1,4}|\d{1,2}|[A-Z])\)   # (a)
             | (?:[a-z]|[ivx]{1,4}|\d{1,2})\)           # a)
             | (?<!\d\.)\d{1,2}\.(?=\s+\p{Lu})          # 1. That
             | (?<=^|[:;.]\s)\d{1,2}\.\d{1,2}\.?(?=\s+\p{Lu})   # 2.1 That, but not "Policy 2.1 Housing"
    )\s+""",
    regex.VERBOSE,
)


@dataclass(frozen=True, slots=True)
class ClauseText:
    """A clause inside the text of a decision."""

    label: str
    text: str


def split_clauses(text: str) -> list[ClauseText]:
    """Split a decision printed in one paragraph into its lettered or numbered clauses; [] if it has fewer than two."""
    series = _series(text)
    if len(series) < 2:
        return []
    ends = [match.start() for _, match in series[1:]] + [len(text)]
    return [
        ClauseText(label.value, text[match.end() : end].strip())
        for (label, match), end in zip(series, ends, strict=True)
    ]


def labels_in(text: str) -> list[Label]:
    """Return the labels of the clauses in a paragraph."""
    return [label for label, _ in _series(text)]


def _series(text: str) -> list[tuple[Label, regex.Match[str]]]:
    """Find the labels that count up from "a", "i", "1" or a decimal such as "2.1"."""
    series: list[tuple[Label, regex.Match[str]]] = []
    for match in _INLINE_LABEL.finditer(text):
        previous = series[-1][0] if series else None
        label = parse_label(match["label"] + " X", previous)
        if label is not None and (_is_next(previous, label) if previous else is_first_label(label)):
            series.append((label, match))
    return series


def is_first_label(label: Label) -> bool:
    """Return whether a label is the first of its series: "a", "i", "1" or "2.1"."""
    return label.value.lower() in ("a", "i", "1") or label.value.endswith(".1")


def _is_next(previous: Label, label: Label) -> bool:
    """Whether a label is the next on the same level. "1.1" after "1" is a sub-clause."""
    return follows(previous, label) and previous.value.count(".") == label.value.count(".")
