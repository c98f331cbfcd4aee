"""Decide where a section ends: which heading-like blocks stay inside it, and which plain blocks close it."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from agendaparse.document import Block
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import is_job_title
from agendaparse.grammar.names.posts import GROUP, WHOM_TO_ASK, is_name
from agendaparse.grammar.numbers.labels import counts_on
from agendaparse.grammar.reports.appendices import heads_appendix
from agendaparse.grammar.reports.headings import opens_report_text
from agendaparse.grammar.reports.label_words import BACK_FIELDS
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.reports.recommendations import read_lead_in, reads_as_recommendation
from agendaparse.roles.report.pieces import Flow, is_heading, is_numbered, known_heading, stem
from agendaparse.roles.report.sections import Section

_AFTER_RECOMMENDATIONS = regex.compile(r"(?:sign(?:ed|ature)\s*(?:by\s*)?|note\s*|n\.?b\.?\s*):", regex.IGNORECASE)
_MAX_NAME_LINE_WORDS = 25
_MIN_COMMENTARY_WORDS = 15
_MAX_PLAIN_HEADING_WORDS = 5
_LISTS = ("appendices", "background_papers", "contacts")


def stays_in(section: Section, piece: Block, sections: Sequence[Section], following: Flow) -> bool:
    """Whether a block that looks like a heading is text of the open section.

    Args:
        section: The open section.
        piece: The block.
        sections: All sections so far.
        following: The next few items of the report.
    """
    kind = section.kind
    if kind == "recommendations":
        closes = closes_recommendations(section, piece, following)
        return not closes and _is_in_recommendations(section, piece, sections, following)
    if kind in _LISTS and _is_in_list(section, piece):
        return True
    if known_heading(piece) is not None or section.heading is None or piece.label is not None:
        return False
    if section.number is not None and (piece.kind != "heading" or (kind, piece.text[-1]) == ("implication", ":")):
        return True  # a bold line in a numbered section, such as the name of the officer who gives the advice
    return (
        not section.run_in and kind in ("background_papers", "contacts") and piece.emphasis < section.heading.emphasis
    )


def closes_recommendations(section: Section, piece: Block, following: Flow) -> bool:
    """Whether an unnumbered block after the clauses is not one of them: a signature, a contact, a note, commentary."""
    if section.kind != "recommendations" or not section.pieces or piece.label is not None:
        return False
    if _is_commentary(section, piece, following) or _is_plain_heading(section, piece, following):
        return True
    if piece.word_count > _MAX_NAME_LINE_WORDS:
        return False
    if WHOM_TO_ASK.match(piece.text):
        return True
    if _AFTER_RECOMMENDATIONS.match(piece.text):
        return not _clauses_resume(section, following)
    return piece.text[-1:] not in ":;,." and (label_field(piece.text) is not None or is_job_title(piece.text))


def last_clause(section: Section) -> Block | None:
    """The last block of a section that has a number or letter."""
    return next((piece for piece in reversed(section.pieces) if piece.numeral is not None), None)


def _is_in_list(section: Section, piece: Block) -> bool:
    if piece.position.follows_in_row or _is_sub_number(piece, section):
        return True
    if section.kind == "appendices":
        return known_heading(piece) is None and heads_appendix(piece.text) and piece.word_count > 1
    if section.kind != "contacts":
        return False
    text = piece.text
    in_grid = piece.position.grid in ("contacts", "labels")
    return in_grid or GROUP.fullmatch(text) is not None or label_field(text) in BACK_FIELDS or is_name(text)


def _is_sub_number(piece: Block, section: Section) -> bool:
    """Whether a block is numbered under a section, as 2.1 is under 2."""
    return section.number is not None and (piece.numeral or "").startswith(f"{stem(section.number)}.")


def _is_in_recommendations(section: Section, piece: Block, sections: Sequence[Section], following: Flow) -> bool:
    """Whether a heading-like block is a bold clause, a lead-in, or a subheading between clauses."""
    own, known = section.heading, known_heading(piece)
    if known is not None and known.kind == "recommendations" and not section.run_in:
        return known.to is None and (own is None or piece.emphasis < own.emphasis)
    if known is not None or own is None or opens_report_text(piece.text):
        return False
    if read_lead_in(piece.text):  # "The Council is asked to:"
        return True
    if piece.label is not None:
        return _is_bold_clause(section, piece, sections)
    if _awaits_clauses(section) and (piece.text.endswith(":") or reads_as_recommendation(piece.text)):
        return True  # "GRANT subject to conditions"
    if _subheads_clause(section, following):
        return True
    if section.run_in or piece.emphasis >= own.emphasis or piece.level <= own.level:
        return False
    others = (other.heading for other in sections if other.kind != "recommendations")
    return not any(heading is not None and heading.emphasis == piece.emphasis for heading in others)


def _is_bold_clause(section: Section, piece: Block, sections: Sequence[Section]) -> bool:
    if _is_sub_number(piece, section):
        return True
    numbered = next((one.heading for one in reversed(sections) if one.heading and one.number), None)
    if numbered is not None and counts_on(numbered.label, piece.label) and piece.emphasis == numbered.emphasis:
        return False
    clause = last_clause(section)
    if (piece.label or "").startswith("(") or (clause is not None and counts_on(clause.label, piece.label)):
        return True
    return _is_led_into(section) or (_awaits_clauses(section) and reads_as_recommendation(piece.text))


def _awaits_clauses(section: Section) -> bool:
    """Whether a section holds nothing yet, or only a lead-in."""
    return all(isinstance(item, Block) and read_lead_in(item.text) is not None for item in section.items)


def _is_led_into(section: Section) -> bool:
    """Whether the last line of a section introduces clauses."""
    last = section.pieces[-1] if section.pieces else section.heading
    return last is not None and last.text.rstrip(" -–").casefold().endswith((":", "that"))


def _subheads_clause(section: Section, following: Flow) -> bool:
    """Whether the next block is a clause of this section, so that the heading before it is a subheading.

    A plain number proves nothing, because many reports number their paragraphs straight through.
    """
    below = following[0] if following else None
    if not isinstance(below, Block) or below.numeral is None:
        return False
    if is_numbered(below) and not (below.label or "").endswith(")"):
        return _is_sub_number(below, section) and reads_as_recommendation(below.text)
    if _awaits_clauses(section):
        return bool(section.items)
    clause = last_clause(section)
    return clause is not None and counts_on(clause.label, below.label)


def _is_commentary(section: Section, piece: Block, following: Flow) -> bool:
    """Whether a paragraph at the margin follows the last clause and asks for nothing itself."""
    last = section.pieces[-1]
    if piece.word_count < _MIN_COMMENTARY_WORDS or last.numeral is None or last.text.endswith((":", ";", ",", " and")):
        return False
    if (
        piece.number_left is None
        or last.number_left is None
        or piece.number_left > last.number_left + 1
        or piece.position.follows_in_row
    ):
        return False
    return not (piece.text.endswith(":") or reads_as_recommendation(piece.text) or _clauses_resume(section, following))


def _is_plain_heading(section: Section, piece: Block, following: Flow) -> bool:
    """Whether a short line that nothing emphasises starts the next section, as in plain text."""
    if (
        is_heading(piece)
        or piece.bullet
        or piece.word_count > _MAX_PLAIN_HEADING_WORDS
        or not piece.text[-1:].isalpha()
    ):
        return False
    if opens_report_text(piece.text):
        return True
    below = following[0] if following else None
    if not isinstance(below, Block) or below.label is not None or not section.pieces[-1].text.endswith("."):
        return False
    asks = reads_as_recommendation(piece.text) or reads_as_recommendation(below.text)
    return below.word_count >= _MIN_COMMENTARY_WORDS and not asks


def _clauses_resume(section: Section, following: Flow) -> bool:
    """Whether the next clause of a section comes before the next heading."""
    clause = last_clause(section)
    blocks = takewhile(lambda one: not is_heading(one), (item for item in following if isinstance(item, Block)))
    return clause is not None and any(counts_on(clause.label, block.label) for block in blocks)
