"""Which pieces of a recommendation are its clauses, and which stand under one."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block
from agendaparse.grammar.numbering import Label, counts_on, parse_label
from agendaparse.roles.report.pieces import is_numbered, same_text

_DEEPER = 8.0  # points a clause stands right of the one it is under


def without_own_number(parts: list[Block]) -> list[Block]:
    """The parts without the number of the paragraph that they stand in: "5.1 Approve …: 1. …", "1 a) That …"."""
    first = parts[0] if parts else None
    if first is None or not is_numbered(first) or (first.label or "")[-1] == ")" or len(_outermost(parts)) > 1:
        return parts
    inner = parse_label(first.text)
    if inner is None or not any(counts_on(inner.raw, part.label) for part in parts[1:]):
        return [same_text(first, first.text), *parts[1:]]
    edge = next(part.edge for part in parts[1:] if part.label)
    return [
        replace(first, text=first.text[inner.end :], label=inner.raw.strip(), seat=first.seat._replace(edge=edge)),
        *parts[1:],
    ]


def clauses_in(parts: Sequence[Block]) -> list[list[Block]]:
    """The clauses of the outermost series; deeper ones belong to the clause they stand under."""
    outer = _outermost(parts)
    if len(outer) == 1 and outer[0] is not parts[0]:
        return []
    clauses: list[list[Block]] = []
    for part, following in zip(parts, [*parts[1:], None], strict=True):
        if any(part is one for one in outer):
            clauses.append([part])
        elif clauses and not _is_break(part, following):
            clauses[-1].append(part)
    return clauses


def _outermost(parts: Sequence[Block]) -> list[Block]:
    """The parts with a label of the first's kind, and no further right."""
    found: list[Block] = []
    last: Label | None = None
    for part in (part for part in parts if part.numeral is not None):
        label = parse_label(f"{part.label} x", last) or parse_label(f"{part.label}. x", last)
        deeper = bool(found) and (part.edge or 0.0) > (found[0].edge or 0.0) + _DEEPER
        if label is not None and not deeper and (last is None or _kind(label) == _kind(last)):
            found.append(part)
            last = label
    return found


def _kind(label: Label) -> str:
    """What a label counts in: figures, decimals, capitals, letters or roman figures."""
    return "capital" if label.kind == "letter" and label.value.isupper() else label.kind


def _is_break(part: Block, following: Block | None) -> bool:
    """Whether a short line with a colon heads the clauses below it, and is no part of the one before."""
    heads = part.numeral is None and part.words <= 8 and part.text.endswith(":")
    return heads and following is not None and following.numeral is not None
