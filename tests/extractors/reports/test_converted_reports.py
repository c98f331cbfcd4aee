"""One invented report in many councils' forms, each as Markdown from several kinds of converter.

`converted_reports.txt` has the forms. A line that starts with "@" gives a value that differs from `USUAL`, or under
"except" the conversions that lose too much of that form.
"""

import re
from pathlib import Path

import pytest

import agendaparse
from tests.support.limits import known_limit

TEXTS = {
    "title": "Renewal of Play Areas",
    "committee": "Leisure and Culture Committee",
    "date": "4 May 2031",
    "prose": "The swings in three parks are near the end of their life, and this report explains how they could be "
    "replaced next year.",
    "motion": "That the renewal of three play areas be approved.",
    "clause": "approve the renewal of three play areas.",
    "paper": "Play Area Condition Survey 2030",
}
TEXTS |= {name.upper(): text.upper() for name, text in TEXTS.items()}
USUAL = {
    "title": TEXTS["title"],
    "committee": TEXTS["committee"],
    "date": "2031-05-04",
    "key_decision": "",
    "contacts": "Ann Ash",
}


def as_markdown(form):
    """Add the blank lines, line breaks and table rules that the file leaves out."""
    lines, previous = [], ""
    for line in form.split("\n"):
        in_table, is_heading = line.startswith("|"), line.startswith("#")
        if in_table != previous.startswith("|") or is_heading or previous.startswith("#"):
            lines.append("")
        lines.append(line if in_table or is_heading or not line else f"{line}  ")
        if in_table and not previous.startswith("|"):
            lines.append("|" + "---|" * (line.count("|") - 1))
        previous = line
    return "\n".join(lines)


def without_tables(text, separator):
    def flatten(row):
        cells = filter(None, map(str.strip, row[1].split("|")))
        return "" if "---" in row[1] else f"\n{separator.join(cells)}\n"

    return re.sub(r"(?m)^\|(.*)\|$", flatten, text)


CONVERSIONS = {
    "faithful": lambda text: text,
    "plain": lambda text: re.sub(r"(?m)^#+ ", "", text).replace("**", ""),
    "bold_as_headings": lambda text: re.sub(r"(?m)^(?:#+ |\*\*(?=[^*]+\*\*\s*$))", "## ", text).replace("**", ""),
    "rows_as_lines": lambda text: without_tables(text, " "),
    "cells_as_paragraphs": lambda text: without_tables(text, "\n\n"),
}


def cases():
    forms = Path(__file__).with_name("converted_reports.txt").read_text("utf8").format(**TEXTS)
    for form in forms.split("=== ")[1:]:
        name, _, body = form.partition("\n")
        expected = USUAL | dict(re.findall(r"(?m)^@(\w+) ?(.*)$", body))
        skipped = expected.pop("except", "").split()
        markdown = as_markdown(re.sub(r"(?m)^@.*\n", "", body))
        for conversion, convert in CONVERSIONS.items():
            if conversion not in skipped and (conversion == "faithful" or convert(markdown) != markdown):
                marks = [] if conversion == "faithful" else [pytest.mark.extended]
                yield pytest.param(convert(markdown), expected, id=f"{name}: {conversion}", marks=marks)


@pytest.mark.sample(every=3)
@pytest.mark.extended
@pytest.mark.parametrize(("markdown", "expected"), list(cases()))
def test_converted_report(markdown, expected):
    (report,) = agendaparse.parse(markdown.encode(), form="markdown").reports
    found = {
        "title": report.title,
        "committee": (report.committee or "").removeprefix("The "),
        "date": str(report.date or ""),
        "key_decision": {True: "yes", False: "no", None: ""}[report.key_decision],
        "contacts": ", ".join(contact.name or "?" for contact in report.contact_officers),
    }
    assert {name: value.lower() for name, value in found.items()} == {k: v.lower() for k, v in expected.items()}
    (recommendation,) = report.recommendations
    assert recommendation.text.endswith((TEXTS["motion"], TEXTS["clause"]))
    assert len(recommendation.text) < len(TEXTS["motion"]) + len("It is recommended that  ")
    assert [paper.title for paper in report.background_papers] == (
        [TEXTS["paper"]] if TEXTS["paper"] in markdown else []
    )


def test_subheadings_name_the_body_that_each_recommendation_is_for():
    markdown = """# {title}

Report to: Audit Committee

Date: {date}

## RECOMMENDATIONS

## Audit Committee

To note the cost.

## Cabinet

To approve the renewal.

## CONTEXT

{prose}"""
    (report,) = agendaparse.parse(markdown.format(**TEXTS).encode(), form="markdown").reports
    found = [(one.to, one.text) for one in report.recommendations]
    assert found == [("Audit Committee", "To note the cost."), ("Cabinet", "To approve the renewal.")]


@pytest.mark.parametrize(
    "reason",
    [
        "- Store it.",
        known_limit(
            "Reason: It is cold.",
            reason="In Markdown, an unindented 'Reason:' below a bullet can end the recommendations.",
        ),
    ],
)
def test_a_reason_in_a_list_of_recommendations(reason):
    text = f"# Pier Repairs\n\nReport of: Town Clerk\n\n## Recommendations\n\n- Buy salt.\n\n{reason}\n\n- Spread it."
    [found] = agendaparse.parse(text.encode()).reports
    assert "Spread it." in " ".join(one.text for one in found.recommendations)
