"""Templates and readers that the tests of cards share. `printed_records` explains the templates."""

import agendaparse
from agendaparse.document import Table
from tests.extractors.rag_tables.builders import (
    heading,
    paragraph,
    read_tables,
    table,
)
from tests.extractors.rag_tables.printed_records import RECORDS, printed
from tests.extractors.rag_tables.row_fields import rows

PROJECT_FORM = "\n*Project name ; {title}\n*Project manager ; {lead}\n\n"
STRIP = "*Overall status ; *Time ; *Cost\n{rag} ; {other} ; #G Green\n"
UPDATE = "=Progress this period\n>{note}"
FORM_CARDS = {
    "a form and a strip": PROJECT_FORM + STRIP + UPDATE,
    "a strip under a heading": "={title}\n>Lead officer: {lead}\n" + STRIP + UPDATE,
    "a labelled line": "=Highlight report\n>Project: {title}\n>Sponsor: {lead}\n" + STRIP,
    "a strip in the form": "\n*Project ; {title} ; <\n*Sponsor ; {lead} ; <\n" + STRIP,
    "overall last": PROJECT_FORM + "*Budget ; *Scope ; *Benefits ; *Overall\n{other} ; #G Green ; {other} ; {rag}",
    "aspects in rows": PROJECT_FORM
    + "*Area ; *RAG ; *Comment\nTime ; {other} ; Late.\nCost ; #G Green ; \nOverall ; {rag} ; ",
    "aspects by period": PROJECT_FORM
    + " ; *Last period ; *This period\nOverall ; {other} ; {rag}\nCost ; #R Red ; {other}",
    "periods by aspect": PROJECT_FORM + " ; *Cost ; *Overall\nPrevious ; #R Red ; {other}\nCurrent ; {other} ; {rag}",
    "two periods": PROJECT_FORM + "*RAG last period ; {other} ; *RAG this period ; {rag}\n" + UPDATE,
    "milestones": PROJECT_FORM
    + STRIP
    + "=Milestones\n*Milestone ; *Date\nTender {n} ; May 2031\nStart {n} ; June 2031",
    "a bold name": "\n*Project name ; *{title} ; *Current status ; {rag}\n*Manager ; {lead} ; *Target date ; May 2031",
    "a banner": "\n*Risk {n}: {title} ; < ; <\nUnmitigated ; #R 5 x 5 ; \nCurrent Residual ; {score} ; Owner: {lead}",
    "stages in rows": "\n*SR{n} ; *{title} ; < ; <\n*Risk owner ; {lead} ; < ; <\n ; *Likelihood ; *Impact ; *Score\n"
    "Inherent ; 5 ; 5 ; #R 25\nResidual ; 3 ; 3 ; {score}\nTarget ; 1 ; 2 ; #G 2",
    "stages in columns": "\n*Risk title ; {title}\n*Owner ; {lead}\n\n*Gross risk ; < ; *Net risk ; <\n"
    "*Impact ; *Score ; *Impact ; *Score\n5 ; #R 25 ; 3 ; {score}",
    "labels above": "\n*Ref ; *Risk ; *Owner\nR{n} ; {title} ; {lead}\n"
    "*Inherent score ; *Current score ; *Target score\n"
    "#R 25 ; {score} ; #G 2\n*Controls ; < ; <\n{note} ; < ; <",
    "a rated banner": "\n*{title} ; {rag}\n*Lead ; {lead}\n*Update ; {note}",
    "one grid": "*{title} ; < ; {rag}\n*Lead ; {lead} ; <\n{note} ; < ; <",
    "labels in cells": "\nProject: {title} ; Owner: {lead}\n{fill} Overall RAG: {WORD} ; Cost: {wrong}",
    "a plain form": "={title}\n*Item ; *Detail\nOwner ; {lead}\nInherent risk ; {other}\nResidual risk ; {rag}",
    "nested actions": "\n*Risk ; {title} ; <\n*Owner ; {lead} ; <\n*Current rating ; {rag} ; <\n"
    "*Action ; *Due ; *Status\n"
    "Inspect wall {n} ; May 2031 ; {other}\nInsure wall {n} ; June 2031 ; #G Green",
    "dated ratings": "={title}\n*Sponsor ; {lead}\n\n*RAG June 2031 ; *RAG September 2031\n{other} ; {rag}",
    "labels on their colours": PROJECT_FORM + "{fill} Overall ; #R Time ; #G Cost",
    "trends under the strip": PROJECT_FORM + STRIP + "↑ ; ↓ ; →",
    "unusual words": PROJECT_FORM + "*Overall ; *Procurement ; *Legal\n{fill} Needs work ; {other} ; #G Green",
    "a line under the form": PROJECT_FORM + ">Overall status: {WORD}\n>{note}",
    "a sentence under the form": PROJECT_FORM + ">The project is rated {word}. {note}",
    "a subtitle": "={title}\n=Portfolio holder: Councillor Oak {n}\n" + STRIP,
    "a slide": "={title}\n={WORD}\n>Lead: {lead}\n>{note}",
    "aspects in lines": "={title}\n>Lead: {lead}\n>Time: {wrong}\n>Overall: {WORD}\n>{note}",
}
PROSE = {
    "a dash": "={title} – {WORD}\n>{note}",
    "brackets": "=Project {n}: {title} [{word}]\n>{note}",
    "a label": "={title} (RAG: {WORD})\n>{note}",
    "the status first": "={WORD}: {title}\n>{note}",
    "a plain title": ">{title} - {WORD}\n>{note}",
    "a heading and a form": "={title} - {WORD}\n*Lead ; {lead}\n*Budget ; £{n}0,000",
    "a sentence": "={title}\n>{note} The project is currently rated {word} because of this.",
    "a change": "={title}\n>{note}\n>It was rated {wrong} in June, but is now {word}.",
    "a subject": "!=Projects\n>{title} is rated {word}. {note}",
    "notes": "!*Project ; *Budget ; *Notes\n{title} ; £{n}0,000 ; {note} It has moved from {wrong} to {word}.",
}
UNRATED = {
    "no overall rating": PROJECT_FORM + "*Time ; *Cost ; *Scope\n{rag} ; {other} ; #G Green",
    "counts": "={title}\n>Two indicators are rated {word}.",
    "forecasts": "={title}\n>It will be rated {word} if the tide turns.",
    "paint": "={title}\n>The front door is red.",
    "parties": "=Councillor {lead} {n} (Green)\n>Asked about the amber lights.",
    "a key": "!=Red - well behind target\n!>Act now.\n!=Amber - some slippage\n!>Watch.\n!=Green - on track\n!>Go on.",
    "a key of levels": "!=High risk (Red)\n!>Act now.\n!=Medium risk (Amber)\n!>Watch.\n!=Low risk (Green)\n!>Go on.",
    "shaded fees": "!*Charge ; *2030-31 ; *2031-32\n!Crane hire ; #r ; #a n/a\n{title} ; #r {n}0.00 ; #a {n}2.00",
    "definitions": "!*Category ; *Definition ; *Target for action\n!#R Red ; A grave weakness ; One month\n"
    "!#A Amber ; A lesser weakness ; Three months\n!#G Green ; Only advice ; Six months",
    "routes": "!=River route (Red)\n!>It is flat.\n!=Park route (Green)\n!>It is steep.",
    "paint in notes": "!*Asset ; *Notes\n!Kiosk ; Bought in May. It is red.\n!Bench ; By the pond. It is green.",
    "levels of alert": "=Level {n} - {WORD}\n>{note}",
    "shaded scores": "={title}\nPrice ; 4{n}\nQuality ; 30\n*Total score ; #a 7{n}",
    "a shaded corner": "={title}\n#a ; *2031 ; <\nEntries ; 4{n} ; 5{n}\n>{note}",
    "stripes": "\n*{title} ; {fill} ; *1{n}0 ; *1{n}5",
    "school terms": "!*Action ; *Autumn RAG ; *Spring RAG ; *Summer RAG\n{title} ; {other} ; #R Red ; {rag}",
    "school years": "!*Subject ; *Year 7 ; *Year 8 ; *Year 9\n{title} ; {other} ; #R Red ; {rag}",
    "two categories": "!*Service ; *Basis\n{title} ; #G Statutory\n{title} again ; #A Discretionary",
    "kinds of amount": "!*Service ; *Basis ; *Fee\n{title} ; Revenue ; #g £{n}0\n{title} again ; Capital ; #a £{n}5",
}
EXPECTED = [
    ("Lamps lit", "93%", "90%", "green"),
    ("Bins emptied", "41%", "95%", "red"),
    ("Calls answered", "68%", "70%", "amber"),
    ("Rent collected", "55%", "50%", "green"),
]
FIELDS = "title actual target status"
DETAILS = "*Owner ; {lead}\n*Status ; {word}\n*Comments ; {note}"
FIGURES = "Target ; Latest ; Floor\n90% ; 8{n}% ; 70%"
BOX = "\n{title} ; @up ; {rag}\n" + FIGURES
SELF_EVIDENT = {
    "an unusual label for the name": "\n*Job in hand ; {title}\n" + DETAILS,
    "a service": "\n*Service ; {title}\n*Owner ; {lead}\n*Target ; 90%\n*Actual ; {fill} 8{n}%",
    "a named measure": "\n*Ref ; A{n}\n*Measure ; {title}\n*Target ; 90%\n*Actual ; {fill} 8{n}%",
    "an unusual label for the rating": "*Action ; {title}\n*Owner ; {lead}\n*Our verdict ; {fill}\n*Comments ; {note}",
    "a question": "\n*Action ; {title}\n*Owner ; {lead}\n*On target? ; {word}",
    "a numbered heading": "=Recommendation {n}\n*Agreed action ; {title}\n" + DETAILS,
    "a banner above a form": "\n*{title} ; <\n" + DETAILS,
    "a banner above a strip": "\n*{title} ; < ; <\nStatus ; Owner ; Due date\n{rag} ; {lead} ; May 2031",
    "a box": BOX,
    "plain boxes in one table": "{title} ; < ; {rag}\n" + FIGURES,
    "a shaded chart": "\n{title} ; {rag}\n#pale ; <\nLatest:8{n}% ; Target: 90%",
    "figures beside a chart": "\n{title} ;  ; {rag}\n ; Q2 2031/32 ; 8{n}%\n^ ; Annual target ; 90%",
    "figures after a note": "\n{title} ; {rag}\nGood is high|Target 90%|Q2 result: 8{n}% ; <",
    "a box under its heading": "={title}\nTarget ; Actual ; Previous\n90% ; {fill} 8{n}% ; 70%",
    "a badge and months": "\n{title} ; < ; {rag}\n*Period ; *Target ; *Actual\nMay 2031 ; 9 ; 5\nJune 2031 ; 9 ; {n}",
    "a badge and a labelled status": "\n{title} ; {rag}\nOwner: {lead} ; Status: {word}",
    "labelled lines": ">Ref: A{n}\n>Action: {title}\n>Lead: {lead}\n>Status: {word}",
}
FORM = "\n*Project ; {title}\n*Owner ; {lead}\n"
PIER = "Relight the pier"
TITLES = [title for title, _, _ in RECORDS]
RATED_FORM = "\n*Project ; {title}\n*Owner ; {lead}\n*Status ; {word}"


def read_records(items, names=("title", "status")):
    return [tuple(getattr(row, name) for name in names) for found in read_tables(*items)[0] for row in found.rows]


def typed_cards(template):
    """The items of every indicator. "#" starts a heading, and " // " separates the rows of a table."""
    for n, (title, actual, target, status) in enumerate(EXPECTED, 1):
        values = {"n": n, "title": title, "actual": actual, "target": target, "status": status.title()}
        for line in template.format(**values, colour=status[0].upper()).splitlines():
            if " // " in line:
                yield rows(*line.split(" // "), header=False)
            else:
                yield heading(line[1:]) if line[0] == "#" else paragraph(line)


def box(title: str, rating: str, latest: str, arrow: str = "@up") -> Table:
    return table(
        [f"**{title}**", "<", "<", "<", arrow, rating],
        ["Latest", "Target", "Floor", "Previous", "", ""],
        [latest, "90%", "80%", "91%", "", ""],
        header=False,
    )


def read(items, names=("title", "status")):
    return [tuple(getattr(row, name) for name in names) for found in read_tables(*items)[0] for row in found.rows]


def parsed(markdown):
    return agendaparse.parse(f"# Harbour report\n\n{markdown}".encode())


def rows_of(template, records=RECORDS[:3]):
    tables, _ = read_tables(*printed("!=Seafront\n" + template, records))
    return [row for table in tables for row in table.rows]


def rows_in(*paragraphs):
    tables = agendaparse.parse_text("\n\n".join(paragraphs), form="markdown").rag_tables
    return [row for table in tables for row in table.rows]
