"""The year of a meeting whose heading has none."""

import pytest

from agendaparse import parse_text
from agendaparse.api import parse_layout
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.support.limits import known_limit

MINUTES = """# Elmbury Town Council

Minutes of the meeting held on 7 May at the Guildhall

Present: Councillors Ann Ash (Chair), Bo Elm and Cy Oak

## 1. Apologies

There were none.

## 2. Accounts

RESOLVED that {} be signed.
"""


@pytest.mark.parametrize(
    ("words", "created", "date"),
    [
        ("the minutes of 2 April 2019", "20260615", "2019-05-07"),
        ("the accounts", "20260515", "2026-05-07"),
        ("the accounts for 2025/26", "20260515", "2026-05-07"),
        ("the order under the Localism Act 2011 for £2000", "20260515", "2026-05-07"),
        ("the accounts for 2018/19", "20260615", "None"),
    ],
)
def test_the_date_of_the_file_counts_only_where_nothing_printed_contradicts_it(words, created, date):
    document = read(MINUTES.format(words).encode(), form="markdown")
    document.properties["CreationDate"] = f"D:{created}090000Z"
    assert str(parse_layout(lay_out_pack(document)).minutes[0].date) == date


@pytest.mark.parametrize(
    "line",
    [
        "To review the lease",
        known_limit(
            "To review the lease of 9 May 2019",
            reason="If the meeting's date has no year and the only full date is an old document's, the meeting may "
            "get that year, with date-year-inferred.",
        ),
    ],
)
def test_the_year_of_a_meeting_is_not_that_of_an_old_document(line):
    meeting = parse_text(
        f"Ambry Parish Council\nTuesday 4 June at 7 pm\nAgenda\n1. Apologies\n2. {line}\n3. Pier"
    ).meeting
    assert meeting.date is None
