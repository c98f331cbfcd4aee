"""A paper stays with its own council and item."""

import pytest

from tests.archive.papers import archive_of, minutes, report, saved_page
from tests.archive.small import ASHWICK, ELMBURY
from tests.cli.commands import run

MISPRINT = "Elmbrury District Council"


def column(archive, name):
    return {row["source"].removeprefix("/srv/"): row[name] for row in archive.tables.files.rows()}


def test_links_and_paper_numbers_lead_to_their_own_papers(store):
    link = '<a class="mgAiTitleLnk" href="documents/s1/Minutes.pdf">Minutes</a>'
    papers = {
        "a/page.html": saved_page((link, ""), ("Coast (Paper No. 30-1)", ""), ("Rents (Paper No. 30-12)", "")),
        "a/x.md": report("Fairer charges", above="PAPER NO. 30-12"),
        "b/minutes.md": minutes(council="", date="7 May 2030", present="Di Fir, Ed Yew and Flo Box"),
        "c/minutes.md": minutes(council=ASHWICK, date="7 May 2030"),
    }
    archive = archive_of(store, papers)
    assert {path: item[-1] for path, item in column(archive, "item_id").items() if item} == {"a/x.md": "3"}
    assert column(archive, "council")["b/minutes.md"] is None


def test_the_given_council_does_not_replace_a_printed_one(store):
    papers = {
        "a/page.html": saved_page(("Apologies", ""), ("Quay", "")),
        "b/x.md": report("Lamps"),
        "c/y.md": minutes(council=""),
    }
    found = column(archive_of(store, papers, ASHWICK), "council")
    assert found == {"a/page.html": ELMBURY, "b/x.md": ELMBURY, "c/y.md": ASHWICK}


@pytest.mark.parametrize(("present", "expected"), [("Ann Ash and Bo Elm", ELMBURY), ("Di Fir and Ed Ash", MISPRINT)])
def test_names_that_differ_by_a_letter_are_one_council_only_with_the_same_members(store, present, expected):
    archive_of(store, {"a.md": minutes(council=MISPRINT, body="Council", date="7 May 2030", present=present)})
    archive = archive_of(store, {"b.md": minutes(body="Council")}, ELMBURY)
    assert column(archive, "council") == column(archive, "committee") == {"a.md": expected, "b.md": ELMBURY}
    for table in ("persons", "items", "meetings"):
        assert {row["council"] for row in archive.tables[table].rows()} == {expected, ELMBURY}


def test_an_exact_committee_name_is_not_ambiguous(store):
    archive = archive_of(store, {"a.md": minutes(), "b.md": minutes(body="Cabinet Grants Committee")})
    assert archive.meeting("Elmbury", "cabinet").committee == "Cabinet"


def test_batch_does_not_advise_one_council_for_a_mixed_archive(tmp_path):
    (papers := tmp_path / "papers").mkdir()
    for number in range(3):
        (papers / f"{number}.md").write_text(minutes(council="", date=f"{number + 1} July 2030"))
    command = ("batch", papers, "--out", tmp_path / "archive", "--workers", 1)
    assert 'run again with --council "NAME"' in run(*command).output
    archive_of(tmp_path / "archive", {"a/m.md": minutes(), "b/m.md": minutes(council=ASHWICK)}).close()
    output = run(*command).output
    assert "The archive has 2 councils" in output
    assert 'use --council "NAME" only on the papers of one' in output
