"""Short papers for the known limits of archives, and the answer that an archive of them gives."""

from tests.archive.linking.editions import add, rows_of

ELM = "Elmbury Town Council"
MEMBERS = "Cllrs Ann Ash (Chair), Bo Birch, Cy Cedar, Di Dale and Ed Elder"
PIER = ("Letting of the Pier", "RESOLVED that the pier be let.")


def minutes(*items, date="4 June 2030", council=ELM, body="Harbour Committee", present=MEMBERS, front=""):
    lines = [f"# {council}" if council else "", f"# Minutes of a meeting of the {body} held on {date}"]
    lines += [f"Present: {present}" if present else "", front]
    lines += [f"## {number}. {title}\n\n{text}" for number, (title, text) in enumerate(items or [PIER], 1)]
    return "\n\n".join(filter(None, lines))


def agenda(*titles, date="4 June 2030", council=ELM, body="Harbour Committee", top="", members=""):
    lines = [top, f"# {council}" if council else "", f"# {body}"]
    lines += [f"A meeting will be held in the Town Hall on {date} at 7 pm.", members and f"Members: {members}"]
    items = "\n".join(f"{number}. {title}" for number, title in enumerate(titles or ["Apologies", PIER[0]], 1))
    return "\n\n".join(filter(None, [*lines, "## Agenda", items]))


def report(title="Letting of the Pier", text="That the pier be let.", date="4 June 2030", top="", background=""):
    lines = [top, f"# {title}", f"Report to: Harbour Committee\n\nDate: {date}" if date else "Report of: Town Clerk"]
    history = "The pier was built for the ferry, and has stood empty since the service ended."
    lines += ["## Recommendation", text, "## Background", f"{history} {background}".strip()]
    return "\n\n".join(filter(None, lines))


def answer(folder, saves, sql):
    """The sorted rows of a query, after each (path, text) has been saved and added in turn."""
    for path, text in saves:
        add(folder, {f"/papers/{path}": text})
    return rows_of(folder, sql)
