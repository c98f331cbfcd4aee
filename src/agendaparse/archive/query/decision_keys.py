"""A key for each decision that does not depend on its file, its position or the number of its minute."""

import hashlib
from collections import Counter
from typing import Final

import pyarrow as pa

from agendaparse.archive.query.rows import Row
from agendaparse.archive.storage.arrow_tables import with_column
from agendaparse.grammar.text import lower_case_words

HASH_CHARS: Final = 12


def with_decision_keys(decisions: pa.Table) -> pa.Table:
    """Fill `decision_key` in the view `decisions`.

    Words such as "that the report be noted" may be printed under several titles, and only then does the title count.
    So does that of a decision without a meeting. Decisions that are still alike are numbered in printed order.
    """
    rows = decisions.select(["meeting_key", "council", "meeting_date", "title", "text"]).to_pylist()
    by_words = [_key(row, row["text"]) for row in rows]
    uses = Counter(by_words)
    seen: Counter[str] = Counter()
    keys = []
    for row, key in zip(rows, by_words, strict=True):
        if uses[key] > 1 or row["meeting_key"] is None:
            key = _key(row, f"{row['title']} {row['text']}")
        seen[key] += 1
        keys.append(key if seen[key] == 1 else f"{key}-{seen[key]}")
    return with_column(decisions, "decision_key", pa.chunked_array([keys], pa.string()))


def _key(row: Row, text: str | None) -> str:
    """Case, spacing and punctuation do not count, because another format of the same paper may differ in them."""
    meeting = row["meeting_key"] or f"{row['council'] or ''}||{row['meeting_date'] or ''}".casefold()
    words = " ".join(lower_case_words(text or ""))
    return f"{meeting}|{hashlib.sha256(words.encode()).hexdigest()[:HASH_CHARS]}"
