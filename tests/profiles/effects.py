"""Short papers, and a check of what a profile changes in them."""

import agendaparse

TITLE = "# Hazelmoor District Council\n\n## Minutes of the Cabinet held on 4 March 2031\n\n"
PRESENT = "Present: Councillors Ann Ash (Chair), Bo Elm and Cy Fir\n\n"
ITEMS = "### 1. Allotments\n\n{}\n\n### 2. Parks\n\nRESOLVED that the gates be painted.\n"
BUSINESS = ITEMS.format("RESOLVED that the rents be frozen.")
AGENDA = "# Hazelmoor District Council\n\n## Cabinet\n\nTuesday 4 March 2031 at 7.00 pm, Town Hall\n\n## Agenda\n\n"
REPORT = """# Hazelmoor District Council

**Report to:** Cabinet

**Date:** 4 March 2031

{}

## 1. Summary

1.1 The rents have not changed for ten years.

## 2. Recommendations

2.1 That the rents be frozen.
"""


def parse(text, profile=None):
    return agendaparse.parse(text.encode(), form="markdown", profile=profile)


def check(text, profile, value_of, expected):
    """The profile gives the expected value, and the parser does not find it unaided."""
    assert value_of(parse(text, profile)) == expected
    assert value_of(parse(text)) != expected


def attendance(pack):
    return [(one.person.name, one.status) for minutes in pack.minutes for one in minutes.attendance]


def items(pack):
    return [(one.number, one.title) for minutes in pack.minutes for one in minutes.items]
