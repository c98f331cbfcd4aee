"""The records whose printed values show whether a file is the one that they were read from."""

import re
from collections.abc import Iterable, Iterator, Sequence
from heapq import nlargest

from agendaparse import models
from agendaparse.grammar.debates.votes import parse_number, parse_vote
from agendaparse.grammar.text import folded_words
from agendaparse.models import Record, Vote, VoteSide
from agendaparse.models.texts import texts_in

MAX_SAMPLES = 3  # each needs its pages to be read
MIN_QUOTED_SHARE = 0.5  # of a value's characters, in whole words; a correction may have changed the others

# The fields that are always copied from the cited place. The title of a paper is not: it may be a bookmark.
_PRINTED_FIELDS = (
    "text", "interest", "raw", "name", "heading", "question", "reference", "proposal", "date_raw", "items", "actual",
    "venue", "body", "rows",
)  # fmt: skip
_WITH_PRINTED_TITLE = (
    models.AgendaItem, models.MinuteItem, models.RagRow, models.RegisterEntry, models.BackgroundPaper,
)  # fmt: skip
_WORD_OR_NUMBER = re.compile(r"\d+|[^\W\d]+(?:-[^\W\d]+)?")  # "thirty-one"


def sample_records(records: Iterable[Record], file: str | None) -> list[Record]:
    """Choose the records, or records in them, that are least likely to fit another file than their `where.file`."""
    nested = (record for outer in records for record in _records_in(outer))
    found = (record for record in nested if {where.file for where in record.where} == {file})
    testable = (record for record in found if _quoted_words(record) or _counts(record) or _is_unanimous(record))
    return nlargest(MAX_SAMPLES, testable, key=lambda record: (len(record.where) == 1, len(_quoted_words(record))))


def is_printed(record: Record, printed: str) -> bool:
    """Whether a text has most words of a record, or its votes. Spaces are ignored: a word may be printed in parts."""
    if words := _quoted_words(record):
        letters = "".join(folded_words(printed))
        return sum(len(word) for word in words if word in letters) >= MIN_QUOTED_SHARE * sum(map(len, words))
    if counts := _counts(record):
        return counts <= set(map(parse_number, _WORD_OR_NUMBER.findall(printed)))
    vote = parse_vote(" ".join(printed.split()))
    return vote is not None and vote.unanimous


def _records_in(value: object) -> Iterator[Record]:
    if isinstance(value, Record):
        yield value
        yield from _records_in(tuple(child for name, child in value if name != "where"))
    elif isinstance(value, tuple):
        for child in value:
            yield from _records_in(child)


def _quoted_words(record: Record) -> Sequence[str]:
    """The words of a record that should be in the place that it cites."""
    if isinstance(record, models.Person) and record.raw:  # where only initials are printed, the name is from elsewhere
        return folded_words(record.raw)
    names = ("title",) if isinstance(record, _WITH_PRINTED_TITLE) else _PRINTED_FIELDS
    values = (getattr(record, name) for name in names if name in type(record).model_fields)
    own = tuple(value for value in values if not any(_records_in(value)))
    return folded_words(" ".join(texts_in(own)))


def _counts(record: Record) -> set[int]:
    """The counts of a vote or of one side, except for zero, which may be only implied."""
    sides = (record.ayes, record.noes, record.abstentions) if isinstance(record, Vote) else (record,)
    return {side.count for side in sides if isinstance(side, VoteSide) and side.count}


def _is_unanimous(record: Record) -> bool:
    return isinstance(record, Vote) and record.unanimous
