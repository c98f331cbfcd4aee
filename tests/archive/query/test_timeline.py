"""The timeline of a search has every item that matches."""

import json

import pytest

import agendaparse
from agendaparse import AgendaParseWarning
from tests.archive.linking.linked_archive import linked
from tests.archive.papers import archive_of, minutes
from tests.archive.small import ELMBURY
from tests.cli.commands import run
from tests.versions.saved_work import unpack
from tools.folders import ROOT

MINUTES = """# Elmbury Parish Council

Minutes of the meeting held on 4 {} 2030

Present: Councillors Ann Ash (Chair) and Bo Elm

## 1. Footpaths

{}

## 2. {}

{}
"""
CLERK = "Clerk's Report"
MEETINGS = [
    ("March", "The stile is mended.", "Bandstand Roof", "It leaks."),
    ("April", "The path is dry.", "Bandstand Roof", "RESOLVED that quotes be sought."),
    ("May", "The path to the bandstand is wet.", CLERK, "RESOLVED that a printer be bought."),
    (
        "June",
        "Nettles were cut.",
        CLERK,
        "Slates for the bandstand have come.\n\nThe printer is dry.\n\nRESOLVED that ink be bought.",
    ),
    ("July", "Nothing was reported.", "Bandstand Roof", "The work is done."),
]


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    papers = {f"/{meeting[0]}.md": MINUTES.format(*meeting) for meeting in MEETINGS}
    with linked(tmp_path_factory.mktemp("story"), papers | {"/x/note.md": "A drawing of the bandstand."}) as opened:
        yield opened


def test_every_matching_item_is_listed_by_date(archive):
    found = archive.timeline("bandstand")
    assert [(one.date.month, found.matter_numbers.get(one.matter_id), one.kind, one.text) for one in found.events] == [
        (3, 1, "item", "Bandstand Roof"), (3, 1, "mention", "It leaks."),
        (4, 1, "item", "Bandstand Roof"), (4, 1, "decision", "that quotes be sought."),
        (5, None, "item", "Footpaths"), (5, None, "mention", "The path to the bandstand is wet."),
        (6, None, "item", CLERK), (6, None, "mention", "Slates for the bandstand have come."),
        (7, 1, "item", "Bandstand Roof"), (7, 1, "mention", "The work is done."),
    ]  # fmt: skip
    assert (found.title, found.matter_id) == ("bandstand", None)
    assert {one.date.month for one in found.events if not one.is_about} == {5, 6}
    assert "Mentioned in passing (2 other items)" in found._repr_html_()
    assert found.left_out > 0
    assert "no item was found for them" in found._repr_html_()
    with pytest.warns(AgendaParseWarning, match="No council"):
        assert archive.timeline("bandstand", council="Ashwick") is None


@pytest.mark.parametrize(("words", "remedy"), [("gazebo", "Try fewer words"), ("drawing", "in no item")])
def test_words_without_a_timeline_are_explained_once(archive, words, remedy):
    with pytest.warns(AgendaParseWarning, match=f"No item was found for '{words}'.*{remedy}"):
        assert archive.timeline(words) is None
    assert "No item was found" not in run("timeline", archive.store.url, words).stderr


def test_the_command_numbers_the_matters_and_can_follow_one(archive):
    printed = run("timeline", archive.store.url, "bandstand")
    assert "matter 1  Bandstand Roof · 3 items · 4 Mar 2030 to 4 Jul 2030\n" in printed.stdout
    assert printed.stdout.count("  Bandstand Roof · Full council · matter 1\n") == 3
    assert "Footpaths" in printed.stdout.partition("Mentioned in passing")[2]
    assert "no item was found for them" in printed.stderr
    events = json.loads(run("timeline", archive.store.url, "leaks", "--hit", "1", "-f", "json").stdout)
    assert [event["date"] for event in events if event["kind"] == "item"] == ["2030-03-04", "2030-04-04", "2030-07-04"]


def test_an_archive_that_is_not_linked_says_so(tmp_path):
    unpack(ROOT / "tests/versions/format-1.tar.xz", tmp_path)
    folder = next(tmp_path.rglob("manifests")).parent
    with agendaparse.open_archive(folder) as old, pytest.raises(agendaparse.UsageError, match="not linked"):
        old.timeline("minutes")
    assert "agendaparse batch" in run("timeline", str(folder), "minutes").stderr


AGREED, OTHER = "It was agreed to accept the quote.", "It was agreed to buy ink."
FILLER = "The Clerk had written twice to the firm in the spring, and had then waited many weeks for a reply. " * 4
PARTS = {
    "sundial": (f"(a) Sundial – {FILLER}{AGREED}\n\n(b) Office – {OTHER}", [AGREED]),
    "flagpole": (f"Flagpole – {FILLER}{AGREED} Office – {OTHER}", [AGREED]),
    "trough": (f"Letters came. i) The trough leaks. {FILLER}{AGREED} ii) The printer is dry. {OTHER}", [AGREED]),
    "kiosk": (f"Kiosk\n\n{FILLER}\n\n{AGREED}\n\nOffice\n\n{OTHER}", [AGREED]),
    "maypole": (f"The maypole leans. {AGREED}\n\n{OTHER}", [AGREED]),
    "culvert": ("The culvert is blocked.\n\nRESOLVED: that it be cleared.", ["that it be cleared."]),
    "orchard": (f"(a) Orchard\n\n(i) The trees need pruning. {AGREED}\n\n(b) The printer is dry. {OTHER}", [AGREED]),
    "pinfold": (f"(a) Pinfold\n\nAsh Ltd – £300\n\nElm Ltd – £400\n\n{AGREED}\n\n(b) Office\n\n{OTHER}", [AGREED]),
    "jetty": (f"Jetty – It sags. Members raised these points:\n\n- It is old.\n- It is wet.\n\n{AGREED}", [AGREED]),
    "beacon": (f"(h) Beacon – It was lit.\n\n(i) The printer is dry. {OTHER}", []),
    "dovecote": (f"(a) Office – {AGREED}\n\n(b) Dovecote – {AGREED}", [AGREED]),
    "stocks": (f"The stocks are painted. {FILLER}{OTHER}", []),
    "lychgate": (f"The lychgate is oiled.\n\nThe printer is dry. {OTHER}", []),
    "tithe barn": (f"The tithe map is lost. The barn is let. {OTHER}", []),
    "30/0202/FUL": (
        f"30/0101/FUL 2 Mill Lane, a porch.\n\nRESOLVED to object.\n\n30/0202/FUL Weir Farm, a shed.\n\n{FILLER}\n\n"
        "RESOLVED to support.",
        ["to support."],
    ),
}


@pytest.fixture(scope="module")
def parts(tmp_path_factory):
    papers = {
        f"{day}.md": minutes(("Planning" if "FUL" in text else "Matters Arising", text), date=f"{day} June 2030")
        for day, (text, _) in enumerate(PARTS.values(), 1)
    }
    votes = "".join(
        f"{heading}\n\nCouncillor Elm moved, seconded by Councillor Oak, that {text}. The motion was lost.\n\n"
        for heading, text in (("Ferry Times", "it sail daily"), ("Office", "ink be bought"))
    )
    papers["later.md"] = minutes(
        ("Maypole", "It is upright."),
        ("Motions", votes),
        ("Benches", "One is by the well. It was agreed to oil the benches."),
        date="2 July 2030",
    )
    with archive_of(tmp_path_factory.mktemp("parts"), papers) as opened:
        yield opened


@pytest.mark.parametrize("words", PARTS)
def test_a_decision_belongs_to_its_part_of_the_item(parts, words):
    events = parts.timeline(words).events
    assert [one.text[-15:] for one in events if one.kind == "decision"] == [text[-15:] for text in PARTS[words][1]]
    assert events[0].is_about == bool(PARTS[words][1])


def test_a_vote_belongs_to_its_part_of_the_item(parts):
    assert [one.text for one in parts.timeline("ferry").events if one.kind == "vote"] == ["that it sail daily."]


def test_a_decision_on_the_title_is_not_about_what_is_mentioned_in_passing(parts):
    assert [one.kind for one in parts.timeline("well").events] == ["item", "mention"]


@pytest.fixture(scope="module")
def topics(tmp_path_factory):
    def divided(subject):
        return f"(a) {subject} – {AGREED}\n\n(b) Office – {OTHER}"

    papers = {
        "agenda.md": f"# {ELMBURY}\n\n# Cabinet\n\n7 May 2030 at 7 pm\n\n# Agenda\n\n1. Apologies\n"
        "2. Ferry Road – To discuss flooding\n3. Mill Green – To discuss moles\n",
        "may.md": minutes(("Ferry Road", "Two people wrote."), ("Mill Green", divided("Moles")), date="7 May 2030"),
        "june.md": minutes(
            ("Ferry Road", divided("Flooding")),
            ("Drains and Office", divided("Drains")),
            ("Pavilion", divided("Pavilion Roof")),
        ),
        "july.md": minutes(("Ferry Road", OTHER), date="2 July 2030"),
        "august.md": minutes(date="6 August 2030").partition("##")[0]
        + "1. Apologies – None.\n\n2. Slipway Repairs – The engineer found two cracked piles.\n\n3. Letters – None.",
    }
    with archive_of(tmp_path_factory.mktemp("topics"), papers) as opened:
        yield opened


def texts(timeline, kind):
    return [event.text for event in timeline.events if event.kind == kind]


@pytest.mark.parametrize(
    ("words", "decisions"),
    [("flooding", [AGREED]), ("moles", [AGREED]), ("drains", [AGREED]), ("pavilion", [AGREED, OTHER])],
)
def test_a_decision_on_a_neighbouring_subject_is_left_out(topics, words, decisions):
    assert [text[-15:] for text in texts(topics.timeline(words), "decision")] == [text[-15:] for text in decisions]


def test_a_minute_that_decides_nothing_shows_its_text(topics):
    (hit,) = topics.search("slipway")
    for subject in "slipway", hit:
        assert texts(topics.timeline(subject), "mention") == ["The engineer found two cracked piles."]
    assert texts(topics.timeline("flooding"), "mention")[0] == "Two people wrote."


def test_a_mention_cites_its_lines(topics):
    assert [event.citation.lines for event in topics.timeline("engineer").events] == [(9, 9), (9, 9)]
