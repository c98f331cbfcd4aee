"""A few lines of minutes, of a front sheet and of a report. Each line is a paragraph."""

import agendaparse


def minutes(body="", present="Present: Councillors Bo Elm (Chair), Ann Ash, Cy Oak and Di Yew", title="Pier"):
    return (
        f"# Harnwell District Council\n# Minutes of the Cabinet held on 4 June 2030\n{present}\n"
        f"## 1. {title}\n{body}\n## 2. Market\nRESOLVED that the market be moved."
    )


def sheet(lines):
    return (
        f"# Harnwell District Council\n## Planning Committee\nTuesday 4 June 2030 at 7.00 pm\n{lines}\n"
        "## Agenda\n1. Apologies\n2. Minutes\n3. Pier"
    )


def report(label="", end=""):
    return (
        f"# Harnwell District Council\nReport to: Cabinet\nDate: 4 June 2030\nTitle: Pier Repairs\n{label}\n"
        f"## 1. Recommendation\nThat the plan be approved.\n## 2. Background\nThe pier is old.\n{end}"
    )


def parse(text):
    return agendaparse.parse(text.replace("\n", "\n\n").encode())
