"""Ordinary edits of a pack in text, and the facts that they must leave alone."""

import html
import re
import textwrap
from collections import Counter


def substitute(pattern, replacement):
    return lambda text: re.sub(pattern, replacement, text, flags=re.MULTILINE)


def without_html(text):
    """Some tags stay, because nothing else separates the entries in a cell, or a title from the sentence after it."""
    return html.unescape(re.sub(r"</?sup>|<b>([^<]*)</b>(?! \w)", r"\1", text))


def wrapped(text):
    """Wrap at 80 columns. A Markdown heading or a row of a table cannot be wrapped."""
    fill = textwrap.TextWrapper(80, break_long_words=False, break_on_hyphens=False).fill
    lines = text.split("\n")
    return "\n".join(line if len(line) <= 80 or re.search(r"^[#|]|\t", line) else fill(line) for line in lines)


LABELS = r"Report of|Status|Also considered by|Key Decision|Portfolio Holder|Contact Officer(?:\(s\))?"

# In the order in which they are applied.
EDITS = {
    "councillor": substitute(r"\bCllr(s?)\b\.?", r"Councillor\1"),
    "labels-with-colons": substitute(rf"^(\**(?:{LABELS}))(?=\** )", r"\1:"),
    "labels-without-colons": substitute(rf"^(\**(?:{LABELS})):", r"\1"),
    "labels-in-bold": substitute(rf"^((?:{LABELS}):?) ", r"**\1** "),
    "labels-on-adjoining-lines": substitute(rf"\n\n(?=\**(?:{LABELS}))", "  \n"),
    "no-item-stamps": substitute(r"^(#+ )?Agenda Item \d+\n", ""),
    "no-blank-pages": substitute(r"^This page is intentionally left blank\n", ""),
    "one-heading-level": substitute(r"^#+ ", "## "),
    "headings-as-bold": substitute(r"^#+ \**(.*?)\**$", r"**\1**"),
    "no-heading-marks": substitute(r"^#+ ", ""),
    "bold-as-stars": substitute(r"<b>([^<]*)</b>(?! \w)", r"**\1**"),
    "no-stars": substitute(r"\*\*", ""),
    "no-rules": substitute(r"^---\n", ""),
    "no-html": without_html,
    "wrapped": wrapped,
    "no-trailing-spaces": substitute(r"[ \t]+$", ""),
    "no-blank-lines": substitute(r"\n( *\n)+", "\n"),
    "blank-lines-doubled": substitute(r"\n\n", "\n\n\n"),
    "curly-quotes": substitute(r"(?<=\w)'", "’"),
    "en-dashes": substitute(r"(?<=\S) - ", " – "),
    "crlf": substitute(r"\n", "\r\n"),
}


def edited(text, names):
    for name, edit in EDITS.items():
        if name in names:
            text = edit(text)
    return text


def front_facts(pack):
    for field in ("council", "committee", "date", "time", "venue", "published"):
        yield "meeting", field, getattr(pack.meeting, field, None)
    for member in pack.membership:
        yield "member", member.person.name, member.role
    for item in pack.agenda:
        pages = item.pages and f"{item.pages.first}-{item.pages.last}"
        yield "agenda", item.number, item.title, pages, *(contact.name for contact in item.contacts)


def minutes_facts(minutes):
    yield "minutes", minutes.agenda_item, minutes.committee, minutes.date, minutes.commenced, minutes.concluded
    for entry in minutes.attendance:
        yield "attendance", entry.person.name, entry.status, entry.role
    for item in minutes.items:
        yield "minute", item.number, item.title
        for resolution in item.resolutions:
            yield "resolution", item.number, resolution.text


def report_facts(report):
    item = report.agenda_item
    for field in ("title", "date", "author", "status", "key_decision", "executive_summary", "supports"):
        yield "report", item, field, getattr(report, field)
    for holder in report.portfolio_holders:
        yield "report", item, "holder", holder.name
    for contact in report.contact_officers:
        yield "report", item, "contact", contact.name, contact.telephone
    for recommendation in report.recommendations:
        yield "report", item, "recommendation", recommendation.to, recommendation.text


def all_facts(pack):
    yield from front_facts(pack)
    for minutes in pack.minutes:
        yield from minutes_facts(minutes)
    for report in pack.reports:
        yield from report_facts(report)
    for table in pack.rag_tables:
        for row in table.rows:
            yield "rag", table.agenda_item, row.group, row.ref, row.status
    for plan in pack.work_plans:
        for entry in plan.entries:
            for title in entry.items:
                yield "plan", entry.date, title


def facts_of(pack):
    """One line for each fact, such as "member | Imber | vice_chair", without what the edits respell."""
    lines = (" | ".join("-" if value is None else str(value) for value in fact) for fact in all_facts(pack))
    return [" ".join(EDITS["councillor"](line).replace("’", "'").replace("–", "-").split()) for line in lines]


def differences(expected, found):
    """The facts that are missing (-) and those that are not expected (+)."""
    expected, found = Counter(expected), Counter(found)
    return [f"- {fact}" for fact in expected - found] + [f"+ {fact}" for fact in found - expected]
