"""The parts of a short pack as converter text. Each part is a string with one paragraph on each line."""

from agendaparse import parse

HEAD = "# Orlemoor District Council\n# Harbour Committee\n9 July 2030 at 7.00 pm\n## Agenda\n1. Apologies"
OPEN_MINUTES = """**HARBOUR COMMITTEE**
Minutes of the meeting held on 4 June 2030
Present: Cllrs. Ash and Elm
11. Dredging
Resolved: That the channel be dredged."""
CLOSE = "The meeting closed at 8.10 pm"
MINUTES = f"{OPEN_MINUTES}\n{CLOSE}"
SENTENCE = "The timbers were last looked at five years ago."
DECISION = "Resolved: That the pier be painted in the spring."
END = "**Background Papers** None"
SIGNATURE = "**Alan Venn**\n**Chief Executive**"
TABLE = "|Berth|Length|Fee|\r|-|-|-|\r|North|8|£40|\r|South|9|£45|"


def agenda(*items, pages=True):
    """A front sheet with these items after "2. Minutes". They have page ranges, unless `pages` is false."""
    lines = enumerate(("2. Minutes", *items), 1)
    return "\n".join([HEAD, *(f"{line} (Pages {2 * at - 1} - {2 * at})" if pages else line for at, line in lines)])


def report(title):
    """A report without end matter."""
    block = f"**{title}**\n**Harbour Committee - 9 July 2030**\nReport of Chief Executive\nStatus: For Decision"
    return f"{block}\n**Recommendation:** That the plan be approved.\n**Background**\n{SENTENCE}"


def read(*parts):
    """Parse the parts as one text. A carriage return is a line break inside a paragraph or a table."""
    return parse("\n".join(parts).replace("\n", "\n\n").replace("\r", "\n").encode())


def papers(*parts):
    """The kind and the item of each paper after the front sheet: "minutes 2, report 3"."""
    sections = [section for section in read(*parts).sections[1:] if section.kind != "blank"]
    return ", ".join(f"{section.kind} {section.agenda_item}" for section in sections)
