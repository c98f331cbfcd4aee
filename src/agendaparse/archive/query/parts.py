"""Divide a minute into its parts, and find the part that each motion and decision is in.

One minute often has several subjects. A part starts at a letter or number, a subheading, a run-in heading or an
application. Parts are worked out from the stored paragraphs, so older archives have them too.
"""

from bisect import bisect
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.outcome_words import PLAIN_OUTCOME
from agendaparse.grammar.label_ends import LABEL_END, LABEL_MARK
from agendaparse.grammar.names.titles import ANY_TITLE, SHORT_TITLE
from agendaparse.grammar.sentences import first_sentence
from agendaparse.models.typed_queries import number_key

LOCATING_CHARS = (200, 30)  # at the start of a record, by which it is found; fewer if labels interrupt its clauses
MAX_OPENING_CHARS = 200
MAX_LEAD_CHARS = 300

_LABEL = regex.compile(
    r"""(?mx) (?: ^ | (?<= [.:;?)\d]\  ) | (?<= \  ) (?= \S{2,6}\ \p{Lu} ) (?! \(?\d ) )
      (?: \(? (?: [\d.]{0,30} (?: [ivx]{1,5} | [a-z] ) | \d\d? ) \) ) (?= \  )      # (a), ii), 4.5ii), 3)
    | (?: ^ | (?<= [.:]\  ) ) (?: (?: [a-z] | [ivx]{2,4} | \d\d? ) \. | \d{1,3} (?: [./]\d{1,3} ){1,3} ) (?= \ \p{Lu} )
    | [•▪●]"""
)
# Bullets after a sentence such as "Members raised these points:" stay in its part.
_INTRODUCED_POINTS = regex.compile(r"(?<=\p{Ll}: )(?:(?P<bullet>•)[^•\n]*+)++")
_NO_SUBJECT = rf"""(?! (?: For | Against | Abst\w+ | {ANY_TITLE} | Amendment | It )\b
    | (?: Members | This\ Council | The\ \p{{Lu}}\w+ ) \ \p{{Ll}}+ (?: ed | es ) \b [^.:\n]{{0,60}} :
    | (?i: resol\w+ | agreed | decision | recommend\w+ | actions? | propos\w+ | second\w+ | vot\w+ | reasons? | note
         | comments? | response | location | site | address | applicant | description )
      \ ? (?: {LABEL_MARK} | $ | by | that ) )"""
_HEADING = regex.compile(
    rf"""(?mx) (?: ^ | (?<= \p{{Ll}}{{3}}\.\  ) ) (?= \p{{Lu}} ) {_NO_SUBJECT}
    (?: [^.\n]{{4,101}}+ (?<! [:;,”] ) $                            # a short line, perhaps joined to the one above
      | (?: [^\s.:]{{1,30}}+ \  ){{0,6}}? [^\s.:]{{1,30}}+ (?= {LABEL_END}\s ) )  # "Bus shelter – The roof leaks."
    (?<! (?i: {PLAIN_OUTCOME} | resolved | agreed | unanimously | that | follows | following | \bto | was | were ) )"""
)
_END_OF_SENTENCE = regex.compile(rf"(?<!\b(?:{SHORT_TITLE}|\p{{Lu}}))[.?!]\ ")
_ROMAN = regex.compile(r"[ivx]+")


@dataclass(eq=False)
class MinutePart:
    """A part of a minute.

    Attributes:
        start: Its offset in the minute's text.
        label: Its letter, number or bullet; may be empty.
        heading: Its subheading or run-in heading; may be empty.
        application: The row of `applications` that it deals with.
        text: Its text, up to the next part.
        parent: The part that it subdivides.
    """

    start: int
    label: str = ""
    heading: str = ""
    application: Row | None = None
    text: str = ""
    parent: MinutePart | None = None

    @property
    def path(self) -> list[MinutePart]:
        """The parts that it is in, outermost first, and itself."""
        return [*self.parent.path, self] if self.parent else [self]

    @property
    def subject(self) -> MinutePart:
        """The innermost part of its path that has a heading or an application, or else itself."""
        return next((part for part in reversed(self.path) if part.heading or part.application), self)

    @property
    def opening(self) -> str:
        """The words that say what it is about. Text before the first label or heading has none."""
        first = first_sentence(self.text[:MAX_OPENING_CHARS].partition("\n")[0])
        if self.application:
            return " ".join((first, *(self.application[name] or "" for name in ("reference", "site", "proposal"))))
        return first if self.label or self.heading else ""


class Position(NamedTuple):
    """Where a motion or a decision is.

    Attributes:
        part: Its part.
        before: The text of that part before it.
        lead: The end of that text, without any earlier paragraph that has a decision of its own.
    """

    part: MinutePart
    before: str = ""
    lead: str = ""


class MinuteParts:
    """The parts of one minute.

    Attributes:
        parts: The parts in printed order. The first is the text before any other, and may be empty.
        applications: Its rows of `applications`.
    """

    def __init__(
        self, paragraphs: Sequence[Row], motions: Sequence[Row], decisions: Sequence[Row], applications: Sequence[Row]
    ) -> None:
        """Divide a minute, given its rows of these tables."""
        self.applications = applications
        self._text = "\n".join(row["text"] for row in paragraphs)
        decided = dict(_locate(self._text, decisions))
        self._decisions = decided.values()
        self._spans = decided | dict(_locate(self._text, motions))
        self.parts = list(self._divide(paragraphs))
        for part, end in zip(self.parts, [*(following.start for following in self.parts[1:]), None], strict=True):
            part.text = self._text[part.start : end].strip()
        for previous, part in pairwise(self.parts[1:]):
            part.parent = _parent(part, previous)

    def position(self, *records: Row) -> Position:
        """Return the position of the first of some records that is in the text, or else a part of its own."""
        start = next((self._spans[row["id"]].start for row in records if row["id"] in self._spans), None)
        if start is None:
            return Position(MinutePart(0))
        part = self.parts[bisect(self.parts, start, key=lambda part: part.start) - 1]
        decided = (self._text.find("\n", span.start, start) for span in self._decisions)
        lead_start = max(part.start, start - MAX_LEAD_CHARS, *decided)
        above, _, own = self._text[lead_start:start].rpartition("\n")
        # A paragraph that has sentences before the decision introduces its own subject.
        lead = own if _END_OF_SENTENCE.search(own) else "\n".join((above.rpartition("\n")[2], own))
        return Position(part, self._text[part.start : start], lead)

    def _divide(self, paragraphs: Sequence[Row]) -> Iterator[MinutePart]:
        labels = dict(_labels(self._text, paragraphs))
        lines = _LABEL.sub(lambda label: "\n" * len(label[0]), self._text)  # with the same offsets
        lines = lines.replace(" \n", "\n\n").replace("\n ", "\n\n")
        headings = {found.start(): found[0] for found in _HEADING.finditer(lines)}
        applications = dict(self._application_starts())
        yield (part := MinutePart(0))
        for start in sorted({*labels, *headings, *applications}):
            label = labels.get(start, "")
            application = applications.get(start)
            if self._is_clause(start) or (application and application is part.application and not label):
                continue
            if label or application or not self._awaits_outcome(part, start):
                yield (part := MinutePart(start, label, headings.get(start, ""), application))

    def _application_starts(self) -> Iterator[tuple[int, Row]]:
        """The start of each sentence, motion or decision that names an application."""
        for row in self.applications:
            name = row["reference"] or row["site"]
            if not name:
                continue
            for found in regex.finditer(rf"{regex.escape(name)}(?!\w)", self._text):
                ends = ((self._text.rfind(end, 0, found.start()), end) for end in ("\n", ". ", ") ", "; "))
                sentence = max((at + len(end) for at, end in ends if at >= 0), default=0)
                yield min([sentence, *(span.start for span in self._spans.values() if found.start() in span)]), row

    def _is_clause(self, start: int) -> bool:
        """Whether an offset is inside a motion or a decision, whose clauses are not parts."""
        return any(start in span[1:] for span in self._spans.values())

    def _awaits_outcome(self, part: MinutePart, start: int) -> bool:
        """Whether a part is an application whose outcome is still to come, so that its subheadings do not end it."""
        outcome = (part.application or {}).get("outcome_raw") or ""
        return self._text.find(outcome[: LOCATING_CHARS[-1]], part.start) > start


def read_parts(
    tables: Readers, minutes: Sequence[Row], motions: Sequence[Row], decisions: Sequence[Row]
) -> dict[str, MinuteParts]:
    """Divide some rows of `minutes`, given their motions and decisions."""
    wanted = is_in("record", {row["id"] for row in minutes})
    texts = tables["paragraphs"].filter(wanted).rows("id", "record", "number", "text")
    paragraphs = grouped((row for row in texts if "/paragraphs/" in row["id"]), "record")
    applications = grouped(tables["applications"].filter(wanted).rows(), "record")
    moved = grouped(motions, "minute")
    decided = grouped(decisions, "minute")
    found = {}
    for minute in minutes:
        key = minute["id"]
        # A paragraph without a label is stored with the number of its minute.
        own = [row | {"number": None} if row["number"] == minute["number"] else row for row in paragraphs[key]]
        found[key] = MinuteParts(own, moved[key], decided[key], applications[key])
    return found


def _locate(text: str, records: Sequence[Row]) -> Iterator[tuple[str, range]]:
    """Find each record after the one before it, since several may have the same words."""
    text = text.replace("\n", " ")
    after = 0
    for row in (record for record in records if record["text"]):
        wording = row["text"].replace("\n", " ")
        starts = (text.find(wording[:count], at) for at in (after, 0) for count in LOCATING_CHARS)
        if (start := next((offset for offset in starts if offset >= 0), None)) is not None:
            after = start + 1
            end = start + len(wording)
            if row.get("basis") == "cue":
                start = max(start - 1, 0)  # a label after the cue is that of a clause
            elif label := _LABEL.match(wording):
                start += label.end() + 1
            yield row["id"], range(start, end)


def _labels(text: str, paragraphs: Sequence[Row]) -> Iterator[tuple[int, str]]:
    """Yield each label, of a paragraph or within one, with the offset of the text after it."""
    start = 0
    for row in paragraphs:
        if row["number"]:
            yield start, row["number"]
        start += len(row["text"]) + 1
    points = {start for listed in _INTRODUCED_POINTS.finditer(text) for start in listed.starts("bullet")}
    yield from ((found.end() + 1, found[0]) for found in _LABEL.finditer(text) if found.start() not in points)


def _parent(part: MinutePart, previous: MinutePart) -> MinutePart | None:
    """A list is under a label of another style, an application, or a heading that has no text of its own.

    A labelled heading on a line of its own covers the subheadings up to the next label.
    """
    if not part.label:
        labelled = (outer for outer in previous.path if outer.label)
        return next(
            (outer for outer in labelled if part.application or outer.text.partition("\n")[0] == outer.heading), None
        )
    follows_h = number_key(previous.label) + number_key(part.label) == "hi"
    for other in previous.path:
        if _style(other.label) == _style("h" if follows_h else part.label):
            return other.parent
    is_open = previous.application or previous.text == previous.heading or previous.text.endswith(":")
    return previous if previous.label or is_open else None


def _style(label: str) -> str:
    key = number_key(label)
    if not key.isalpha():
        return "number" if key else label
    return "roman" if _ROMAN.fullmatch(key) else "letter"
