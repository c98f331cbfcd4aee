"""An unnumbered subheading stays in its minute, although no later number shows that it must."""

import pytest

from agendaparse import extract_minutes
from agendaparse.extractors.minutes.headings import choice

TOP = (
    "Minutes of the meeting held on 4 May 2031|Present: Cllrs Ash (Chair), Elm and Oak|"
    "## 7. Minutes|Resolved: That they be signed.|## 8. Fees|"
)
REPORT = "The Harbour Master gave the figures.|"
DECISION = "Resolved: That the fees rise.|"
NOTE = "|Members noted the likely effects.|"


def titles(text):
    [minutes] = extract_minutes(text=(TOP + text).replace("|", "\n\n"))
    return [item.title for item in minutes.items]


def favour(monkeypatch, text):
    """Replace the fitted weights, so that just the headings of a text are likely."""
    marked = tuple(line for line in text.split("|") if line.startswith("##"))

    def chance(title):
        return 0.9 if title and any(line.endswith(title) for line in marked) else 0.0

    monkeypatch.setattr(choice, "score", lambda found: {c.heading.index: chance(c.heading.title) for c in found})


def test_the_last_minute_keeps_its_subheading():
    assert titles(f"{REPORT}## Public Sector Equality Duty{NOTE}{DECISION}") == ["Minutes", "Fees"]


def test_a_subheading_does_not_replace_the_title_above_it(monkeypatch):
    favour(monkeypatch, "## Minutes|## Visiting Yachts")
    assert titles(f"## Visiting Yachts{NOTE}{DECISION}") == ["Minutes", "Fees"]


@pytest.mark.parametrize(
    ("text", "further"),
    [
        (f"{REPORT}## Visiting Yachts{NOTE}", ["Visiting Yachts"]),
        (f"{REPORT}{DECISION}## Public Sector Equality Duty{NOTE}", []),
        (f"{REPORT}## Visiting Yachts{NOTE}{DECISION}", ["Visiting Yachts"]),
        (f"{REPORT}## Summary{NOTE}{DECISION}", []),
        (f"{REPORT}## Discussion{NOTE}{DECISION}", []),
        (f"{REPORT}## Member Debate{NOTE}{DECISION}", []),
        (f"{REPORT}## Discussion of Buoys{NOTE}{DECISION}", ["Discussion of Buoys"]),
        (f"{REPORT}## Risk Assessment{NOTE}{DECISION}", ["Risk Assessment"]),
        (f"{DECISION}## Risk Assessment{NOTE}", ["Risk Assessment"]),
        (f"{DECISION}## Equality Impact Assessment{NOTE}{DECISION}", ["Equality Impact Assessment"]),
        (f"{DECISION}## 9. BUOYS|{REPORT}## Visiting Yachts{NOTE}{DECISION}", ["BUOYS"]),
        (f"{REPORT}{DECISION}## Visiting Yachts{NOTE}{DECISION}", ["Visiting Yachts"]),
        (f"{REPORT}## Any Other Business{NOTE}{DECISION}", ["Any Other Business"]),
        (f"{REPORT}## General Business{NOTE}{DECISION}", ["General Business"]),
        (f"{REPORT}## Visiting Yachts{NOTE}{DECISION}## 10. Buoys|{DECISION}", ["Visiting Yachts", "Buoys"]),
        (f"{REPORT}## VISITING YACHTS{NOTE}{DECISION}", ["VISITING YACHTS"]),
    ],
)
def test_only_separate_business_is_a_further_item(text, further, monkeypatch):
    favour(monkeypatch, TOP + text)
    assert titles(text) == ["Minutes", "Fees", *further]


@pytest.mark.parametrize(("top", "further"), [("## Berths|", []), ("", ["Visiting Yachts"])])
def test_a_heading_like_the_subheading_under_the_title_is_another(monkeypatch, top, further):
    text = f"{top}{REPORT}## Visiting Yachts{NOTE}{DECISION}## 9. Buoys|{DECISION}"
    favour(monkeypatch, "## Minutes|## Fees|## Visiting Yachts|## Buoys")
    assert titles(text) == ["Minutes", "Fees", *further, "Buoys"]


CASE = "31/0412/FUL - Erection of a porch - 4 Mill Lane|"
GRANTED = "Resolved: That the application be approved.|"


@pytest.mark.parametrize(
    ("text", "further"),
    [
        pytest.param(f"{REPORT}{CASE}## Updates{NOTE}{GRANTED}", [], id="last minute"),
        pytest.param(
            f"{REPORT}{CASE}## Updates{NOTE}## Public Speakers{NOTE}{GRANTED}## 9. Buoys|", ["Buoys"], id="two"
        ),
        pytest.param(f"{REPORT}{CASE}{GRANTED}{CASE}## Updates{NOTE}{GRANTED}", [], id="second application"),
        pytest.param(f"{REPORT}{CASE}## Updates{NOTE}The Committee refused the application.", [], id="no cue"),
        pytest.param(f"{REPORT}{CASE}Cllr Oak moved approval.|## Updates{NOTE}{GRANTED}", [], id="after a motion"),
        pytest.param(f"{REPORT}{CASE}## Updates{NOTE}Resolved:|That permission be granted.", [], id="below its cue"),
        pytest.param(f"{REPORT}{CASE}## Public Participation{NOTE}{GRANTED}", [], id="the public's part"),
        pytest.param(f"{REPORT}{CASE}## Public Toilets{NOTE}{GRANTED}", ["Public Toilets"], id="public works"),
        pytest.param(f"{REPORT}{CASE}## Updates{NOTE}{DECISION}", ["Updates"], id="other decision"),
        pytest.param(f"{REPORT}## Updates{NOTE}{GRANTED}", ["Updates"], id="no application"),
        pytest.param(f"{REPORT}{CASE}{GRANTED}## Updates{NOTE}{GRANTED}", ["Updates"], id="already decided"),
        pytest.param(f"{REPORT}{CASE}## Updates|{CASE}{GRANTED}", ["Updates"], id="its own application"),
        pytest.param(f"{REPORT}{CASE}## 9 Ash Road, Overton{NOTE}{GRANTED}", ["Ash Road, Overton"], id="numbered"),
        pytest.param(f"{REPORT}{CASE}## Land at Ash Road{NOTE}{GRANTED}", ["Land at Ash Road"], id="address"),
        pytest.param(f"{REPORT}{CASE}## Cemetery{NOTE}{GRANTED}", ["Cemetery"], id="other business"),
        pytest.param(f"{REPORT}{CASE}## Hall Update{NOTE}{GRANTED}", ["Hall Update"], id="other update"),
        pytest.param(f"{REPORT}{CASE}No objection.|## Updates{NOTE}{GRANTED}", ["Updates"], id="after a comment"),
        pytest.param(f"{REPORT}{CASE}## Grant Applications{NOTE}{GRANTED}", ["Grant Applications"], id="other list"),
        pytest.param(f"{REPORT}{CASE}## Any Other Business{NOTE}{GRANTED}", ["Any Other Business"], id="late item"),
        pytest.param(f"{REPORT}{CASE}## Updates{NOTE}{GRANTED}## 10. Buoys|", ["Updates", "Buoys"], id="lost number"),
        pytest.param(f"{REPORT}{CASE}## Updates{NOTE}## 9. Buoys|{GRANTED}", ["Updates", "Buoys"], id="next minute's"),
    ],
)
def test_a_subheading_does_not_separate_an_application_from_its_decision(text, further, monkeypatch):
    favour(monkeypatch, TOP + text)
    assert titles(text) == ["Minutes", "Fees", *further]


@pytest.mark.parametrize(
    ("above", "subheading", "decision", "is_inside"),
    [
        ("", "Public Questions", GRANTED, True),
        ("", "Petitions", GRANTED, True),
        ("", "Officer's Report", "Resolved: That planning permission be granted.|", True),
        ("", "Cemetery", "Resolved: That permission be granted for a bench.|", False),
        ("", "Any Other Business", GRANTED, False),
        ("", "Grant Applications", GRANTED, False),
        ("", "Land at Ash Road", GRANTED, False),
        (DECISION, "Petitions", GRANTED, False),
    ],
)
def test_a_minute_on_one_application_runs_to_its_decision(above, subheading, decision, is_inside, monkeypatch):
    text = f"{REPORT}## 9. {CASE}{REPORT}{above}## {subheading}{NOTE}{decision}## 10. Buoys|"
    favour(monkeypatch, TOP + text)
    assert titles(text)[3:] == (["Buoys"] if is_inside else [subheading, "Buoys"])
