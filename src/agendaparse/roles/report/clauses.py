"""Headings that are none: bold clauses, names and notes that belong to the section they stand in."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.appendices import heads_appendix
from agendaparse.grammar.label_words import BACK_FIELDS
from agendaparse.grammar.labels import label_field
from agendaparse.grammar.named_posts import GROUP, WHOM_TO_ASK, is_name
from agendaparse.grammar.numbering import counts_on
from agendaparse.grammar.people import is_job_title
from agendaparse.grammar.recommending import read_lead_in
from agendaparse.roles.report.pieces import known_heading, stem
from agendaparse.roles.report.sections import Section

_SIGNED = regex.compile(r"sign(?:ed|ature)\s*(?:by\s*)?:", regex.IGNORECASE)
_FEW_WORDS = 25  # of a line that names somebody


def stays_in(section: Section, piece: Block, sections: Sequence[Section]) -> bool:
    """Whether a piece that looks like a heading belongs to the section it stands in.

    Args:
        section: The section read last.
        piece: The piece.
        sections: All sections so far.
    """
    kind, says = section.kind, known_heading(piece)
    if kind == "recommendations":
        return not closes_recommendations(section, piece) and _recommends(section, piece, sections)
    if kind in ("appendices", "background_papers", "contacts") and (
        piece.seat.place or (section.number and (piece.numeral or "").startswith(f"{stem(section.number)}."))
    ):
        return True
    if kind == "appendices" and says is None and heads_appendix(piece.text) and piece.words > 1:
        return True
    if kind == "contacts" and (
        piece.seat.grid in ("contacts", "labels")
        or GROUP.fullmatch(piece.text)
        or label_field(piece.text) in BACK_FIELDS
        or (is_name(piece.text))
    ):
        return True
    if says is not None or section.heading is None or piece.label is not None:
        return False
    if section.number is not None and (piece.kind != "heading" or (kind, piece.text[-1]) == ("implication", ":")):
        return True  # whose advice it is, or what it is on
    return not section.run_in and kind in ("background_papers", "contacts") and piece.look < section.heading.look


def _recommends(section: Section, piece: Block, sections: Sequence[Section]) -> bool:
    """Whether what looks like a heading under that of the recommendations is one of them, or leads into some."""
    own, says = section.heading, known_heading(piece)
    if says is not None and says.kind == "recommendations" and not section.run_in:
        return says.to is None and (own is None or piece.look < own.look)
    if says is not None or own is None:
        return False
    if read_lead_in(piece.text):  # another body is addressed: "The Council is asked to:"
        return True
    if piece.label is not None:
        numbered = next((one.heading for one in reversed(sections) if one.heading and one.number), own)
        if (piece.numeral or "").startswith(f"{stem(section.number)}."):
            return True
        if counts_on(numbered.label, piece.label) and piece.look == numbered.look:  # the next part of the report
            return False
        clause = last_clause(section)
        if piece.label.startswith("("):
            return True
        return _is_led_into(section) or (clause is not None and counts_on(clause.label, piece.label))
    if not section.items and piece.text[-1] == ":":
        return True  # "APPROVE subject to these conditions:"
    if section.run_in or piece.look >= own.look or piece.level <= own.level:
        return False
    body = (other.heading for other in sections if other.kind != "recommendations")
    return not any(heading is not None and heading.look == piece.look for heading in body)


def closes_recommendations(section: Section, piece: Block) -> bool:
    """Whether a line below the clauses is no part of them: who signs, who answers for the report, whom to ask."""
    if section.kind != "recommendations" or not section.pieces or piece.label is not None or piece.words > _FEW_WORDS:
        return False
    if _SIGNED.match(piece.text) or WHOM_TO_ASK.match(piece.text):
        return True
    return piece.text[-1:] not in ":;,." and (label_field(piece.text) is not None or is_job_title(piece.text))


def _is_led_into(section: Section) -> bool:
    """Whether the last line of a section leads into clauses: what bears a number below it is the first of them."""
    last = section.pieces[-1] if section.pieces else section.heading
    return last is not None and last.text.rstrip(" -–").casefold().endswith((":", "that"))


def last_clause(section: Section) -> Block | None:
    """The last piece of a section that bears a number or letter."""
    return next((piece for piece in reversed(section.pieces) if piece.numeral is not None), None)
