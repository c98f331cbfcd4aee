"""What a later edition at the same path took out is in no search and no export."""

import pytest

import agendaparse
from agendaparse.batch.progress import Progress
from tests.batch.samples import shared_engine
from tests.cli.commands import run

pytestmark = pytest.mark.extended  # each case builds several archives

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
FULL = MINUTES + STAFFING
MARKED = FULL.replace("sciatica", "[redacted]")
DECIDED = GATES.replace("plan be approved", "plan be approved and leave given for sciatica")
NEXT = "\nThe next meeting will be held on 3 June 2031.\n"


def headed(word, text):
    """A paper with a word such as "APPROVED" above its second line."""
    return text.lstrip().replace("\n\n", f"\n\n{word}\n\n", 1)


def archive_of(folder, *editions):
    """Run a batch after each edition is saved. It is the text of "paper.md", or a name and a text."""
    (folder / "papers").mkdir()
    for edition in editions:
        name, text = ("paper.md", edition) if isinstance(edition, str) else edition
        (folder / "papers" / name).parent.mkdir(exist_ok=True)
        (folder / "papers" / name).write_text(text, "utf8")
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
        (MARKED, FULL),
        (f"{MINUTES}The next meeting is on 3 June.\n\n{STAFFING}", MINUTES.replace("6 May", "3 June")),
    ],
    ids=[
        "the next meeting",
        "minutes over a pack",
        "a supplement",
        "put back",
        "another house",
        "empty",
        "over its redacted edition",
        "no new word",
    ],
)
def test_a_paper_that_no_edition_replaced_is_still_served(tmp_path, editions):
    with archive_of(tmp_path, *editions) as archive:
        assert archive.search("sciatica")
        assert len(exports_with(b"sciatica", archive, tmp_path)) == 4


WITHDRAWN = {
    "unmarked over approved": (headed("APPROVED", FULL), MINUTES),
    "draft over approved": (headed("APPROVED", FULL), headed("DRAFT", MARKED)),
    "over a revised report": (headed("REVISED", GATES), GATES.replace("sciatica", "[redacted]")),
    "over a revised pack": (headed("REVISED AGENDA", PACK + GATES), PACK),
    "beside a third edition": (headed("APPROVED", FULL), ("b.md", headed("REVISED", MINUTES)), MINUTES),
    "over a later issue": (headed("Published 2 May 2031", FULL), headed("Published 1 May 2031", MARKED)),
    "without its date": (FULL, MARKED.replace("6 May 2031", "[redacted]")),
    "without its title": (GATES.replace("Gates", "Gates and sciatica"), GATES.replace(" has sciatica", "")),
    "without its decision": (COUNCIL + DECIDED, COUNCIL + GATES.replace(" has sciatica", "")),
    "a new capital": (LETTER, LETTER.replace("The warden has sciatica", "Warden")),
    "a mark that cites an Act": (LETTER, LETTER.replace("sciatica", "[Redacted under s.40]")),
    "a copy of a letter": (LETTER, ("paper redacted.md", LETTER.replace("sciatica", ""))),
    "a letter that is there twice": (("a.md", LETTER), LETTER, ("paper redacted.md", LETTER.replace("sciatica", ""))),
    "a copy of a report": (COUNCIL + DECIDED, ("paper redacted.md", COUNCIL + DECIDED.replace("sciatica", ""))),
    "a report that was downloaded twice": (
        ("a.md", GATES + "\n"), GATES, ("paper redacted.md", GATES.replace("sciatica", ""))
    ),
    "a copy of a pack": (PACK + GATES, ("web.md", PACK + GATES.replace("sciatica", "[name removed]"))),
    "a copy of a pack without a report": (PACK + GATES, ("paper redacted.md", PACK)),
    "a redacted draft of a draft": (headed("DRAFT", FULL), ("web.md", headed("DRAFT", MARKED))),
    "named redacted": (FULL, ("paper-redacted.md", MINUTES)),
    "named redacted, and first": (("Paper (Redacted).md", MINUTES), headed("APPROVED", FULL)),
    "named unredacted": (("paper unredacted.md", FULL), MINUTES),
    "headed redacted": (FULL, ("web.md", headed("REDACTED PUBLIC VERSION", MINUTES))),
    "marks under another name": (("approved.md", FULL), ("web.md", MARKED)),
    "marks in another folder": (("web/a.md", MARKED), FULL),
    "bars": (FULL, ("web.md", FULL.replace("sciatica", "█████"))),
    "a copy of an agenda": (f"{AGENDA}4. The warden's sciatica\n", ("paper redacted.md", AGENDA)),
    "a copy without most of it": (FULL + STAFFING * 9, ("paper redacted.md", MINUTES)),
    "headed unredacted": (headed("UNREDACTED", FULL), ("web.md", MARKED)),
    "a second download": (FULL, ("copy.md", FULL + "\n"), ("paper redacted.md", MINUTES)),
}  # fmt: skip


@pytest.mark.parametrize("case", WITHDRAWN)
def test_only_the_redacted_or_last_saved_edition_is_served(tmp_path, case):
    with archive_of(tmp_path, *WITHDRAWN[case]) as archive:
        assert not archive.search("sciatica")
        assert archive.search("gates")
        assert exports_with(b"sciatica", archive, tmp_path) == []
        assert len(exports_with(b"Gates", archive, tmp_path)) == 4
        served = [name for name in archive.tables if not name.startswith("all_")]
        assert [name for name in served if "sciatica" in str(archive.tables[name].rows())] == []
        for (day,) in archive.sql(
            "select distinct meeting_date from meetings where meeting_key is not null"
        ).fetchall():
            assert "sciatica" not in str(archive.meeting(date=day))
        assert archive.search("sciatica", all_editions=True)


FORM = "# Grant application\n\nApplicant: {}\n\nWe ask for a grant towards the hire of the hall in the coming year.\n"
CLUB, CHESS, BLANK = (FORM.format(applicant) for applicant in ("sciatica club", "Chess club", "[redacted]"))
QUARTER = "# Play areas\n\nIn the {} quarter the warden looked at the gates and swings each week, and found only {}.\n"
WEIR = report(2, "Weir", "It leaks.")

KEPT = {
    "forms, of which one is redacted": (("a.md", CLUB), ("b.md", CHESS), ("c.md", BLANK)),
    "numbered downloads": (("form (1).md", CLUB), ("form redacted.md", BLANK)),
    "another applicant": (("form.md", CLUB), ("form redacted.md", CHESS)),
    "another folder": (("may/form.md", CLUB), ("june/form redacted.md", BLANK)),
    "another appendix": (("Appendix B.md", CLUB), ("Appendix A redacted.md", BLANK)),
    "reports on one template": (("a.md", COUNCIL + GATES), ("b.md", COUNCIL + GATES.replace("sciatica", "[removed]"))),
    "the next quarter": (QUARTER.format("first", "sciatica"), QUARTER.format("second", "litter")),
    "the next agenda, with a mark": (
        f"{AGENDA}4. Sciatica letter\n5. Next meeting 3 June 2031\n",
        AGENDA.replace("6 May", "3 June") + "4. [redacted] letter\n",
    ),
    "a revised report of a bundle": (
        ("agenda.md", AGENDA),
        WEIR + GATES,
        ("weir.md", headed("REVISED", WEIR.replace("leaks", "leaks, says [redacted]"))),
    ),
    "minutes with a report": (MINUTES + GATES, ("web.md", MINUTES.replace("Oak", "[redacted]"))),
    "a draft over approved minutes": (headed("APPROVED", FULL), headed("DRAFT", MINUTES)),
    "an unmarked draft over them": (headed("APPROVED", FULL), MINUTES.replace("mended", "rebuilt")),
    "an earlier issue": (headed("Published 2 May 2031", FULL), headed("Published 1 May 2031", MINUTES)),
    "an earlier version": (headed("Version 2", GATES), headed("Version 1", GATES.replace("sciatica", ""))),
    "no sign": (LETTER, ("web.md", LETTER.replace("sciatica", ""))),
    "named not redacted": (LETTER, ("paper not redacted.md", LETTER.replace("sciatica", "")), ("paper.md", LETTER)),
    "redacted in prose": (LETTER + "It was redacted.", ("web.md", LETTER.replace("sciatica", "redacted"))),
    "the next meeting, with marks": (FULL, MARKED.replace("6 May", "3 June")),
    "the next meeting, beside it": (FULL + NEXT, ("web.md", MARKED.replace("6 May", "3 June"))),
    "the next meeting, by its name": (FULL + NEXT, ("paper redacted.md", MARKED.replace("6 May", "3 June"))),
    "another house, with marks": (LETTER, ("web.md", LETTER.replace("12", "14").replace("sciatica", "[redacted]"))),
    "another recipient": (LETTER, LETTER.replace("Reed", "Teal").replace("sciatica", "")),
    "rewritten": (LETTER, LETTER.replace("has sciatica", "will paint them soon if it is dry")),
    "another paper, named redacted": (FULL, ("paper redacted.md", LETTER.replace("sciatica", ""))),
    "a copy without text": (LETTER, ("paper redacted.md", "[redacted]")),
    "a second form, with marks": (LETTER, ("web.md", LETTER.replace("has sciatica", "is [redacted]"))),
    "a redacted draft": (FULL, ("paper draft redacted.md", MINUTES)),
    "another decision": (FULL, ("web.md", headed("DRAFT", MARKED.replace("hired", "sought")))),
    "the front sheet of a pack": (PACK + GATES, ("agenda redacted.md", AGENDA)),
    "a report of a pack": (AGENDA + "4. Sciatica\n" + GATES, ("gates redacted.md", GATES.replace("rusty", "█"))),
}  # fmt: skip


@pytest.mark.parametrize("case", KEPT)
def test_a_redaction_withdraws_no_other_paper(tmp_path, case):
    with archive_of(tmp_path, *KEPT[case]) as archive:
        assert archive.search("sciatica")
        assert not archive.tables.withdrawn


NAMED = {
    "minutes": FULL.replace("Staffing", "Pay of Jo Quoxford")
    .replace("Elm", "Quoxford")
    .replace("a deputy", "Quoxford"),
    "agenda": f"{AGENDA}4. Pay of Jo Quoxford\n",
    "pack": AGENDA + report(3, "Gates of Jo Quoxford", "They are rusty."),
    "report": report(3, "Gates of Jo Quoxford", "They are rusty.").replace("Agenda Item 3", "Ambry Town Council"),
    "numbered report": COUNCIL + report(3, "Gates of Jo Quoxford", "They are rusty."),
    "undated report": GATES.replace("6 May 2031", "").replace("plan be approved", "of Jo Quoxford be approved"),
    "appendix": "# Appendix A - Gates of Jo Quoxford\n\n" + LETTER,
}


@pytest.mark.parametrize("name", ["paper.md", "paper_redacted.md"])
@pytest.mark.parametrize("case", NAMED)
def test_no_table_quotes_a_redacted_name(tmp_path, case, name):
    with archive_of(tmp_path, NAMED[case], (name, NAMED[case].replace("Quoxford", "[redacted]"))) as archive:
        served = {name: archive.tables[name].rows() for name in archive.tables if not name.startswith("all_")}
    cells = ((name, *cell) for name, rows in served.items() for row in rows for cell in row.items())
    assert [cell for cell in cells if "quoxford" in str(cell).lower()] == []


@pytest.mark.parametrize("name", ["Quoxford", "Quoxley", "Quoxham", "Quoxby"])  # whichever hash is the lower
def test_an_item_has_no_title_from_a_file_that_was_saved_over(tmp_path, name):
    text = NAMED["numbered report"]
    with archive_of(tmp_path, text.replace("Quoxford", name), text.replace("Quoxford", "[redacted]")) as archive:
        assert name not in str(archive.tables["items"].rows())


def test_the_original_is_served_again_without_its_redacted_copy(tmp_path):
    archive_of(tmp_path, FULL, ("web.md", MARKED)).close()
    agendaparse.remove_papers(tmp_path / "archive", "web.md")
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert archive.search("sciatica")


def test_a_list_of_files_gives_the_redacted_edition(tmp_path):
    for name, text in {"a.md": headed("APPROVED", FULL), "b.md": MARKED}.items():
        (tmp_path / name).write_text(text, "utf8")
    [minutes] = agendaparse.parse([tmp_path / "a.md", tmp_path / "b.md"]).minutes
    assert "sciatica" not in minutes.model_dump_json()


def test_a_removal_takes_the_edition_before_a_redaction_too(tmp_path):
    archive_of(tmp_path, LETTER, LETTER.replace("sciatica", "[redacted]")).close()
    assert len(agendaparse.remove_papers(tmp_path / "archive", "paper.md").earlier_versions) == 1


def test_the_command_saves_every_hit(tmp_path):
    archive_of(tmp_path, "\n\n".join(f"The dredger worked in week {week}." for week in range(25))).close()
    for options in ([], ["--since-run"], ["--format", "csv"]):
        assert run("search", tmp_path / "archive", "dredger", *options).stdout.count("worked in week") == 25
    assert run("search", tmp_path / "archive", "dredger", "--limit", "3").stdout.count("worked in week") == 3
