"""Short papers of one committee, in Markdown."""

HEAD = "# Elmbury District Council\n\n## Cabinet\n\n"


def agenda(*titles, day=4, time="7 pm", top="", note=""):
    items = "\n".join(f"{number}. {title}" for number, title in enumerate(("Apologies", *titles), 1))
    return f"{HEAD}{top}\n\nA meeting will be held on {day} June 2030 at {time}\n\n{note}\n\n## Agenda\n\n{items}\n"


def minutes(decisions, *, day=4, time="7 pm", top=""):
    items = "".join(
        f"## {number}. {title}\n\nThe Cabinet considered a report.\n\nRESOLVED that {text}.\n\n"
        for number, (title, text) in enumerate(decisions.items(), 2)
    )
    return (
        f"{HEAD}{top}\n\nMinutes of the meeting held on {day} June 2030 at {time}\n\n"
        f"Present: Councillors Ann Ash and Bo Elm\n\n## 1. Apologies\n\nNone.\n\n{items}"
    )


def report(title, recommendation, *, top="", about="the town", item=None):
    number = f"Agenda item: {item}\n\n" if item else ""
    return (
        f"# Elmbury District Council\n\n{top}\n\nReport to: Cabinet\n\nDate: 4 June 2030\n\n{number}"
        f"Report of: Director of Place\n\nSubject: {title}\n\n## 1. Purpose of report\n\n"
        f"Officers have consulted the people who live and work near {about}, and have costed each of the options.\n\n"
        f"## 2. Recommendation\n\nThat {recommendation}.\n"
    )


def tracker(service, status="Green", period="Quarter 1 2030/31"):
    return (
        f"# {service} Action Tracker {period}\n\n| Ref | Action | Lead | Status |\n|-|-|-|-|\n"
        f"| A1 | Dredge the inner channel | Treasurer | {status} |\n| A2 | Paint the bandstand | Treasurer | Amber |\n"
        "| A3 | Clear the cliff path | Treasurer | Green |\n"
    )


def unnamed(paper):
    """The paper without its council."""
    return paper.replace("# Elmbury District Council\n\n", "")
