"""Four records, and the ways in which they may be printed.

In a template, " ; " separates cells, a blank line ends a table, "=" starts a heading and ">" a paragraph. A cell that
starts with "*" is a bold label on grey. A line that starts with "!" is printed only once, before all records.
"""

from itertools import groupby

from tests.extractors.rag_tables.builders import heading, paragraph, table

RECORDS = [
    ("Dredge the inner harbour", "green", "Ann Ash"),
    ("Relight the pier", "red", "Bo Birch"),
    ("Rebuild the slipway", "amber", "Ann Ash"),
    ("Repaint the lighthouse", "green", "Cy Cedar"),
]
OTHER = {"green": "amber", "amber": "red", "red": "green"}
SCORES = {"green": 4, "amber": 9, "red": 20}


def lines_of(template, records=RECORDS):
    """The lines of all records. `{rag}` is the status on its fill, and `{other}` is another one."""
    lines = template.splitlines()
    yield from (line[1:] for line in lines if line.startswith("!"))
    for n, (title, status, lead) in enumerate(records, 1):
        fill, wrong = f"#{status[0].upper()}", OTHER[status]
        values = {
            "n": n, "title": title, "lead": lead, "fill": fill, "word": status, "WORD": status.upper(), "wrong": wrong,
            "rag": f"{fill} {status.title()}", "other": f"#{wrong[0].upper()} {wrong.title()}",
            "score": f"{fill} {SCORES[status]}", "note": f"Tenders came back on {n} May.",
        }  # fmt: skip
        yield from (line.format(**values) for line in lines if not line.startswith("!"))


def items_of(lines):
    for is_table, group in groupby(lines, lambda line: line[:1] not in "=>"):
        if is_table:
            rows = ([_spec(text) for text in line.split(" ; ")] for line in group)
            yield table(*rows, header=False)
        else:
            yield from ((heading if line[0] == "=" else paragraph)(line[1:]) for line in group if line)


def _spec(text):
    return f"#silver **{text[1:]}**" if text.startswith("*") else text


def printed(template, records=RECORDS):
    return list(items_of(lines_of(template, records)))
