"""Invented papers with a made-up word in private text of each kind, and another in the public text."""

SECRET, PUBLIC = "Zorrell", "Plimsby"
COUNCIL = "Elmbury Borough Council"
MARK = "Not for publication by virtue of paragraph 3 of Schedule 12A"
EXCLUDED = "RESOLVED that the press and public be excluded from the meeting"

AGENDA = f"""# {COUNCIL}

# Cabinet

Tuesday 11 March 2031 at 7.00 pm

Town Hall

Members: Councillors Ann Ash (Chair), Bo Elm and Cy Yew

## Agenda

1. Declarations of Interest

2. Harbour Pier Repairs

3. Allotment Rents

4. Ferry Lease

## Exempt Items

5. Sale of the Depot
"""


def rated(word):
    return (
        "| Ref | Indicator | Target | Actual | RAG |\n|---|---|---|---|---|\n"
        f"| {word[0]}1 | {word} bids | 80% | 60% | Red |\n| {word[0]}2 | {word} claims | 80% | 90% | Green |\n"
    )


def priced(word):
    return f"| Bidder | Price |\n|---|---|\n| {word} Marine | £91,000 |\n| Ash Marine | £95,000 |\n"


def report(title, word, mark=""):
    return (
        f"# {title}\n\nReport to: Cabinet\n\nDate: 11 March 2031\n\nReport of: Director of Place\n\n{mark}\n\n"
        f"Contact Officer: Jo {word}, 01632 960000\n\n"
        f"## Recommendations\n\nCabinet is asked to:\n\n(a) accept the {word} offer; and\n\n(b) tell {word} Marine.\n\n"
        f"## Background\n\nThe {word} offer was the best.\n\n{priced(word)}\n"
        f"## Financial Implications\n\nThe {word} work costs £91,000.\n\n## Indicators\n\n{rated(word)}"
    )


def debate(word):
    return (
        f"Councillor Ann Ash declared a personal interest as a friend of Mr {word}.\n\n"
        f"Councillor Bo Elm moved, seconded by Councillor Cy Yew, that the {word} offer be accepted.\n\n"
        "For: Councillors Ann Ash and Bo Elm\n\nAgainst: Councillor Cy Yew\n\n"
        "The motion was carried by 3 votes to 1.\n\n"
        f"RESOLVED that:\n\n(a) the {word} offer be accepted; and\n\n(b) Mr {word} be told.\n\n"
        f"Action: The Clerk to write to Mr {word}.\n\n{priced(word)}\n"
    )


def minutes(items, date="11 March 2031", name="Minutes"):
    return (
        f"# {COUNCIL}\n\n{name} of the meeting of the Cabinet held on {date}\n\n"
        f"Present: Councillors Ann Ash (Chair), Bo Elm and Cy Yew\n\n{items}"
    )


MINUTES = minutes(
    "## 1. Declarations of Interest\n\nCouncillor Bo Elm declared a personal interest in item 5, as a neighbour.\n\n"
    f"## 2. Harbour Pier Repairs\n\n{debate(PUBLIC)}\n"
    f"## 3. Allotment Rents\n\nRESOLVED that the {PUBLIC} rents be frozen.\n\n"
    f"{EXCLUDED}. A complaint about Mr {SECRET} was heard.\n\n{debate(SECRET)}\nThe public were readmitted.\n\n"
    f"## 4. Ferry Lease\n\nRESOLVED that the {PUBLIC} offer be refused.\n\n"
    f"The Cabinet entered a closed session for the following item.\n\n"
    f"## 5. Sale of the Depot to {SECRET}\n\nCouncillor Bo Elm, a neighbour of Mr {SECRET}, left the room.\n\n"
    f"{debate(SECRET)}\nProposed by Councillor Di {SECRET}, seconded by Councillor Ann Ash, that the gate be shut.\n"
)

PAPERS = {
    "Agenda.md": AGENDA,
    "Harbour Pier Repairs.md": report("Harbour Pier Repairs", PUBLIC),
    f"Item 2 Appendix 2 {SECRET}.md": f"# Confidential Appendix 2\n\nThe {SECRET} bid is low.\n\n{priced(SECRET)}",
    "Ferry Lease.md": report("Ferry Lease", SECRET, MARK),
    "Item 4 Appendix 1.md": f"# Appendix 1 - {SECRET} Terms\n\nSubject: Ferry Lease\n\n{priced(SECRET)}",
    "Sale of the Depot.md": report("Sale of the Depot", SECRET),
    "Minutes.md": MINUTES,
}
"""The papers of one meeting. The last two reports and their appendix are private for a reason in another file."""

EARLIER = {
    f"{SECRET} January.md": minutes(
        f"## 1. Harbour Pier Repairs\n\n{debate(SECRET)}", "14 January 2031", "Confidential Minutes"
    )
}
