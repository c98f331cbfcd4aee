"""What each motion, decision and interest of a minute is about, so that a timeline can keep to one subject."""

from collections.abc import Mapping, Sequence

from agendaparse.archive.query.parts import MinutePart, Position, read_parts
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.search.terms import Query
from agendaparse.archive.query.tables import Tables
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.sentences import up_to_true_record
from agendaparse.grammar.sentences import refers_below, sentences
from agendaparse.grammar.tables.payments import (
    has_money,
    is_about_finance,
    money_in,
    reference_to_list_above,
    subject_of,
)
from agendaparse.matching.titles import ROUTINE_WORDS, STAGE_WORDS, terms_of, words_only

MAX_LEAD_SENTENCES = 3  # before a decision, that may name its subject
MAX_LEAD_AMOUNTS = 4  # in one of them; with more it is a list of payments
MAX_PART_CHARS = 2000  # from its opening to a decision; a longer part has headings that were not found

_AFTER_TOPIC = regex.compile(r" [-–—] |[:.] | \(")
_PAYMENTS = regex.compile(  # a list of grants or quotations is no routine, and does decide about its rows
    r"""(?ix) (?<! \b(?: grant | donation )s?\  )
    \b(?: cheques | invoices | bills | payments | debits | for\ payment | (?: payment | cheque )\ (?: schedule | list )
        | accounts\ be\ paid | pay\ the\ following | following\ (?: accounts | expenditure | invoice | be\ paid ) )\b"""
)
_FURTHER_DECISION = regex.compile(r"(?i)(?:\band|[;.]|\(?\b\w{1,3}\)) (?=that\b)")


def add_contexts(tables: Tables, rows: Mapping[str, Sequence[Row]], query: Query) -> None:
    """Give each motion and decision its `context`. A vote and an interest also have that of their decision.

    `other_subject` marks those that are in a part of the minute beside the one that the query is about.
    """
    by_minute = grouped((*rows["motions"], *rows["decisions"]), "minute")
    minutes = [row for row in rows["minutes"] if row["id"] in by_minute]
    parts = read_parts(tables, minutes, rows["motions"], rows["decisions"])
    for minute in minutes:
        with_words = [part for part in parts[minute["id"]].parts if query.is_in(part.opening)]
        for row in by_minute[minute["id"]]:
            position = parts[minute["id"]].position(row)
            row["context"] = _context(row, minute, position)
            is_elsewhere = _is_other_subject(position.part, with_words, minute["title"], query)
            row["other_subject"] = is_elsewhere and not query.is_in(f"{position.lead} {row['text'] or ''}")
    _share_with_motions(rows["decisions"], rows["motions"])
    _share_with_interests(rows["decisions"], rows["interests"])


def _share_with_motions(decisions: Sequence[Row], motions: Sequence[Row]) -> None:
    """A motion and its decision have one subject, but often only one of them names it."""
    by_id = {motion["id"]: motion for motion in motions}
    for decision in decisions:
        motion = by_id.get(decision["motion"])
        if motion is None:
            continue
        if "motion" in terms_of(decision["text"]):  # "that the motion be adopted"
            decision["context"] += (motion["text"] or "", *motion["context"])
        motion["context"] += (decision["text"] or "",)
        if not motion["text"] or motion["text"] == decision["text"]:  # "Proposed by Cllr Ash and carried"
            motion["context"] += decision["context"]


def _share_with_interests(decisions: Sequence[Row], interests: Sequence[Row]) -> None:
    """A declaration such as "as a neighbour" names no subject, so it takes that of its item and its decision."""
    by_text = {(decision["minute"], decision["text"]): decision for decision in decisions if decision["text"]}
    for interest in interests:
        interest["context"] = (interest["title"] or "",)
        if decision := by_text.get((interest["minute"], interest["decision"])):
            interest["context"] += (decision["text"], *decision["context"])
            interest["other_subject"] = decision["other_subject"]


def _context(record: Row, minute: Row, position: Position) -> tuple[str, ...]:
    """The texts that say what a motion or decision is about: its headings, and the sentences that lead up to it."""
    *outer, part = position.part.path
    headings = (ancestor.opening if ancestor.application else ancestor.heading for ancestor in outer)
    lead = [text for _, text in sentences(position.lead) if len(money_in(text)) <= MAX_LEAD_AMOUNTS][
        -MAX_LEAD_SENTENCES:
    ]
    subject = words_only(terms_of(minute["title"])) - ROUTINE_WORDS - STAGE_WORDS - terms_of(minute["council"])
    if not part.opening and subject & terms_of(record["text"]):
        lead = []  # it is about the title, and anything else was mentioned in passing
    is_near = part.application or len(position.before) <= MAX_PART_CHARS
    return minute["title"] or "", *headings, part.opening if is_near else "", *lead


def _is_other_subject(part: MinutePart, with_words: Sequence[MinutePart], title: str | None, query: Query) -> bool:
    """Whether a part has a subject of its own, while other parts of the minute open with the query's words.

    If the title has the words, every part is about them, unless the title also lists that part: "Drains and Benches".
    """
    if not part.opening or not with_words or any(level in with_words for level in part.path):
        return False
    if not query.is_in(title):
        return True
    heading = terms_of(part.path[0].heading)
    return bool(heading) and heading < terms_of(title)


def routine_approval(decision: str, title: str) -> str | None:
    """The words with which a decision approves earlier minutes or a list of payments; None for any other decision.

    It settles nothing about what those minutes or rows name, so only these words, and any further decision that it
    takes, can show its subject.
    """
    parts = _FURTHER_DECISION.split(decision)
    is_on_minutes = "minutes" in f"{title} {decision}".lower()
    approvals = [(is_on_minutes and up_to_true_record(part)) or _without_payments(part, title) for part in parts]
    kept = (approval or part for approval, part in zip(approvals, parts, strict=True))
    return "\n".join(kept) if any(approvals) else None


def _without_payments(decision: str, title: str) -> str | None:
    """A decision that approves a list of payments, without the rows, which may come before or after its words."""
    found = _PAYMENTS.search(decision)
    if found is None or subject_of(decision[: found.start()]) == "other":  # such as a budget
        return None
    if above := money_in(decision[: found.start()]):
        return decision[found.start() :] if len(above) > MAX_LEAD_AMOUNTS else None
    if not has_money(decision):  # its rows may be in the sentences that lead up to it
        is_routine = reference_to_list_above(decision) or is_about_finance(title)
        return decision if is_routine else None
    start, sentence = next(pair for pair in sentences(decision) if pair[0] + len(pair[1]) >= found.end())
    lead_in, colon, _ = decision[found.end() : start + len(sentence)].partition(":")
    if not has_money(lead_in) and (colon or refers_below(sentence)):
        return decision[: found.end()] + lead_in
    return decision[: found.end()] if len(money_in(decision)) > MAX_LEAD_AMOUNTS else None


def shares_topic(title: str | None, fuller_title: str) -> bool:
    """Whether two titles start with one topic: "Mill Lane" and "Mill Lane – to discuss drains"."""
    topic, *detail = _AFTER_TOPIC.split(fuller_title, maxsplit=1)
    return bool(detail) and terms_of(topic) == terms_of(_AFTER_TOPIC.split(title or "", maxsplit=1)[0])
