"""What a later edition at the same path took out is in no search and no export."""

import pytest

import agendaparse
from agendaparse.batch.progress import Progress
from tests.batch.samples import shared_engine
from tests.cli.commands import run

MINUTES = """# Ambry Town Council

Minutes of the meeting of the Council held on 6 May 2031

Present: Cllrs Ash (Chair), Elm and Oak

## 1. Weir

RESOLVED that the weir be mended.

## 2. Gates

RESOLVED that the gates be painted.

"""
STAFFING = "## 3. Staffing\n\nThe warden has sciatica.\n\nRESOLVED that a deputy be hired.\n"
AGENDA = (
    "# Ambry Town Council\n\nA meeting of the Council will be held on 6 May 2031 at 7pm\n\n"
    "## Agenda\n\n1. Apologies\n2. Weir\n3. Gates\n"
)


def report(number, title, text):
    return (
        f"\n# Agenda Item {number}\n\nReport to: Council\n\nDate: 6 May 2031\n\nSubject: {title}\n\n"
        f"Report of: Clerk\n\n## Background\n\n{text}\n\n## Recommendation\n\nThat the {title} plan be approved.\n"
    )


PACK = AGENDA + report(2, "Weir", "It leaks.")
GATES = report(3, "Gates", "The gates are rusty. The warden has sciatica.")
COUNCIL = "# Ambry Town Council\n"
LETTER = "Dear Clerk,\n\nThe Gates of 12 Mill Lane are rusty.\n\nThe warden has sciatica.\n\nYours, A. Reed\n"
UNDATED = MINUTES.replace(" held on 6 May 2031", "") + STAFFING


def archive_of(folder, *editions):
    (folder / "papers").mkdir()
    for edition in editions:
        (folder / "papers" / "paper.md").write_text(edition, "utf8")
        agendaparse.run_batch(folder / "papers", folder / "archive", engine=shared_engine(), progress=Progress())
    return agendaparse.open_archive(folder / "archive")


def exports_with(word, archive, folder):
    paths = {form: archive.export(folder / f"as-{form}", form) for form in ("jsonl", "chunks", "csv", "sqlite")}
    return [form for form in paths if any(path.is_file() and word in path.read_bytes() for path in paths[form])]


@pytest.mark.parametrize(
    "editions",
    [
        (MINUTES + STAFFING, MINUTES + STAFFING.replace("sciatica", "[redacted]")),
        (MINUTES + STAFFING, MINUTES + STAFFING.replace("deputy", "locum"), MINUTES),
        (f"{AGENDA}4. The warden's sciatica\n", AGENDA),
        (PACK + GATES, PACK),
        (GATES, GATES.replace("sciatica", "[redacted]")),
        (COUNCIL + GATES, COUNCIL + GATES.replace("has sciatica", "is unwell")),
        (LETTER, LETTER.replace("sciatica", "[illness removed]")),
        (UNDATED, UNDATED.replace("sciatica", "XXXX")),
    ],
    ids=[
        "a word", "a minute, in two steps", "an agenda item", "a report of a pack", "a word of a lone report",
        "a council's reworded report", "a word of a letter", "a word of undated minutes",
    ],
)  # fmt: skip
def test_what_was_taken_out_is_served_only_on_request(tmp_path, editions):
    with archive_of(tmp_path, *editions) as archive:
        assert not archive.search("sciatica")
        assert archive.search("gates")
        assert exports_with(b"sciatica", archive, tmp_path) == []
        assert len(exports_with(b"Gates", archive, tmp_path)) == 4
        assert archive.search("sciatica", all_editions=True)
        assert len(list(archive.packs())) == len(editions)
    assert "sciatica" in run("search", tmp_path / "archive", "sciatica", "--all-editions").stdout


@pytest.mark.parametrize(
    "editions",
    [
        (MINUTES + STAFFING, MINUTES.replace("6 May", "3 June")),
        (PACK + GATES, MINUTES),
        (PACK + GATES, PACK.replace("## Agenda\n", "## Supplementary Agenda\n")),
        (MINUTES + STAFFING, MINUTES, MINUTES + STAFFING),
        (LETTER, LETTER.replace("12", "14").replace("The warden has sciatica.", "")),
        (LETTER, ""),
        (f"{MINUTES}The next meeting is on 3 June.\n\n{STAFFING}", MINUTES.replace("6 May", "3 June")),
    ],
    ids=[
        "the next meeting",
        "minutes over a pack",
        "a supplement",
        "put back",
        "another house",
        "empty",
        "no new word",
    ],
)
def test_a_paper_that_no_edition_replaced_is_still_served(tmp_path, editions):
    with archive_of(tmp_path, *editions) as archive:
        assert archive.search("sciatica")
        assert len(exports_with(b"sciatica", archive, tmp_path)) == 4


def test_a_removal_takes_the_edition_before_a_redaction_too(tmp_path):
    archive_of(tmp_path, LETTER, LETTER.replace("sciatica", "[redacted]")).close()
    assert len(agendaparse.remove_papers(tmp_path / "archive", "paper.md").earlier_versions) == 1


def test_the_command_saves_every_hit(tmp_path):
    archive_of(tmp_path, "\n\n".join(f"The dredger worked in week {week}." for week in range(25))).close()
    for options in ([], ["--since-run"], ["--format", "csv"]):
        assert run("search", tmp_path / "archive", "dredger", *options).stdout.count("worked in week") == 25
    assert run("search", tmp_path / "archive", "dredger", "--limit", "3").stdout.count("worked in week") == 3
