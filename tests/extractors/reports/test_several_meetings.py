"""A report that goes to several meetings has the first as its committee."""

import pytest

import agendaparse


@pytest.mark.parametrize(
    ("bodies", "dates", "committee"),
    [
        (["Cabinet", "Full Council"], ["6 May 2031", "20 May 2031"], "Cabinet"),
        (["Pier Committee", "Cabinet", "Council"], ["1 May 2031", "6 May 2031", "20 May 2031"], "Pier Committee"),
        (["Cabinet", "Advisory Panel"], ["6 May 2031"], "Cabinet Advisory Panel"),
    ],
)
def test_a_body_for_each_date(bodies, dates, committee):
    fields = {"Meeting": bodies, "Date": dates, "Subject": ["Pier Rents"], "Report of": ["Treasurer"]}
    rows = "".join(f"<tr><td>{label}:<td><p>{'<p>'.join(lines)}" for label, lines in fields.items())
    page = f"<html><table>{rows}</table><h2>Recommendation</h2><p>That rents rise.</html>"
    assert agendaparse.parse(page.encode()).reports[0].committee == committee
