"""The output of `inspect --roles` and `inspect --block`."""

from io import BytesIO
from pathlib import Path

import pytest
from pikepdf import Pdf
from typer.testing import Result

from agendaparse.errors import UsageError
from agendaparse.inspection.blocks.readings import describe_choice
from agendaparse.inspection.blocks.roles import Roles
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from agendaparse.utils.readings import Reading, choose
from tests.cli.commands import run
from tools.builders import pdf
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

PACK = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"


@pytest.fixture(scope="module")
def roles() -> Roles:
    return Roles(lay_out_pack(read(open_source(PACK))))


def inspect(*arguments: object) -> Result:
    return run("inspect", *arguments)


def test_each_block_has_the_fields_that_hold_it(roles: Roles) -> None:
    found = {explained.block.text: explained for explained in roles.on(1)}
    assert found["Work Plan"].fields == ["agenda[6].title"]
    assert found["(Pages 3 - 4)"].fields == ["agenda[4].pages"]
    assert found["UNRESTRICTED ITEMS"].fields[0] == "agenda[0].group"
    assert found["Agenda"].name == "heading of the agenda"
    assert found["Agenda"].fields == []


def test_a_title_is_not_listed_under_a_block_that_only_mentions_it(roles: Roles) -> None:
    for page, path, title in ((1, "agenda[1].title", "Minutes"), (4, "minutes[0].items[4].title", "Work Plan")):
        assert [explained.block.text for explained in roles.on(page) if path in explained.fields] == [title]


def test_a_run_in_title_is_listed_under_its_own_block() -> None:
    text = (
        "Minutes of the Quay Committee held on 3 May 2033\n\n"
        "1. Buoys: The Warden said that two of them had drifted in the gale.\n\nThe buoys were old.\n\n"
        "2. Ferry: The fares stay the same.\n\n3. Pier: Nothing to report.\n"
    )
    blocks = Roles(lay_out_pack(read(open_source(text.encode())))).on(None)
    assert [explained.number for explained in blocks if "minutes[0].items[0].title" in explained.fields] == [2]


def test_item_headings_give_their_reason(roles: Roles) -> None:
    text = roles.text(3)
    assert text.startswith("PDF pages 3 to 4: minutes, probability ")
    assert "item heading     6. Declarations of Interest\n      why   scored as a likely heading" in text


@pytest.mark.parametrize(("page", "subjects"), [(1, ["agenda"]), (3, ["outline", "attendance"]), (5, ["title block"])])
def test_the_readings_of_a_paper_are_shown(roles: Roles, page: int, subjects: list[str]) -> None:
    for text in (roles.text(page), roles.explain(page, "1")):
        shown = [line[10:].partition(":")[0] for line in text.splitlines() if line.startswith("readings")]
        assert [subject for subject in shown if subject != "kind"] == subjects


def test_each_candidate_for_a_heading_shows_its_probability(roles: Roles) -> None:
    lines = roles.text(3).splitlines()
    probabilities = [float(line.split()[-1]) for line in lines if line.strip().startswith("score item heading")]
    assert sum(one >= 0.5 for one in probabilities) == sum(line[6:].startswith("item heading") for line in lines) > 0
    assert min(probabilities) < 0.5


def test_the_reading_that_was_used_comes_first_with_its_margin() -> None:
    choice = choose(
        [Reading("rules", (1, 2), 3), Reading("capitals", (1,), 1), Reading("bold", (1, 2, 3), 3.25)], lead=1
    )
    assert describe_choice("outline", choice) == (
        "outline: rules, 2 found, score 3.00 (used, margin -0.25); "
        "bold, 3 found, score 3.25; capitals, 1 found, score 1.00"
    )
    assert describe_choice("kind", choose([Reading("work_plan", "work_plan", 1)])).endswith("(used, unopposed)")


def test_a_block_is_explained_by_its_words_or_number(roles: Roles) -> None:
    explanation = roles.explain(None, "declarations of interest")
    assert "agenda[2].title" in explanation
    assert "also in   11 on PDF page 3" in explanation
    assert "minutes[0].items[1].title" in roles.explain(3, "11")
    assert "THE MEETING WAS CONCLUDED AT 8.47 PM" in roles.explain(None, "minutes[0].concluded")
    for page, wanted in ((3, "99"), (None, "no such words"), (3, "0")):
        with pytest.raises(UsageError, match="No block"):
            roles.explain(page, wanted)


def test_the_rest_of_a_paragraph_on_the_next_page_is_explained_with_its_paper() -> None:
    line = "the harbour wall will be mended by the council in the spring and the work will be paid for by the"
    first = Pdf.open(BytesIO(pdf.pdf_of("".join(pdf.text(line, 60, y) for y in (100, 88, 76)))))
    second = Pdf.open(BytesIO(pdf.pdf_of(pdf.text("owners of boats, as agreed last year.", 60, 740))))
    first.pages.extend(second.pages)
    first.save(file := BytesIO())
    assert "PDF pages 1 to 2" in Roles(lay_out_pack(read(file.getvalue(), ocr=False))).explain(2, "1")


def test_the_command_prints_and_draws(tmp_path: Path) -> None:
    assert "attendance label (apologies)" in inspect(PACK, "--block", "apologies for absence", "-p", 1).stdout
    pytest.importorskip("PIL")
    assert inspect(PACK, "--roles", "-p", 3, "-o", tmp_path / "page.png").exit_code == 0
    assert (tmp_path / "page.png").stat().st_size > 10_000


def test_sources_without_pages_are_one_list(tmp_path: Path) -> None:
    path = tmp_path / "minutes.md"
    path.write_text(
        "# Minutes of Elmstow Council\n\n12 May 2031\n\nPresent: Cllr Ash, Cllr Elm\n\n## 1. Apologies\n\nNone.\n"
    )
    assert "minutes[0].items[0].title" in inspect(path, "--roles", "--text").stdout
    assert "item heading" in inspect(path, "--block", "apologies").stdout


@pytest.mark.parametrize(
    ("page", "words", "role"),
    [
        (1, "(Pages 3 - 4)", "pages"),
        (1, "Chairman, Cllr. Quillfeather", "member"),
        (3, "Cllr. Ostrander", "attendance"),
        (3, "Cllrs. Dunmore and Hartswood", "declaration"),
        (3, "Resolved: That the Minutes", "decision"),
    ],
)
def test_a_block_has_the_role_that_it_is_read_as(roles: Roles, page: int, words: str, role: str) -> None:
    assert next(explained.name for explained in roles.on(page) if explained.block.text.startswith(words)) == role


def test_a_block_that_cannot_head_an_item_shows_why() -> None:
    items = "".join(f"## {at}. Pier {at}\n\n**Discussion**\n\nRESOLVED that it be let.\n\n" for at in (1, 2, 3))
    minutes = f"# Minutes of the Cabinet held on 4 May 2031\n\nPresent: Councillors Ash and Elm\n\n{items}"
    explained = Roles(lay_out_pack(read(minutes.encode()))).explain(None, "Discussion")
    assert "score     vetoed as an item heading, because it is a label that several items have" in explained


@pytest.mark.parametrize(
    ("sentence", "name"),
    [
        ("Members agreed that it was a pity.", "Objection.OPINION"),
        ("Members adopted a cautious tone.", "Rule.ACT_OF_MEETING"),
        ("The Council agreed to mend it.", "Rule.SAYS_WHAT"),
    ],
)
def test_the_rule_or_objection_for_a_verb_is_printed(tmp_path: Path, sentence: str, name: str) -> None:
    path = tmp_path / "minutes.md"
    opening = "# Minutes of Elmstow Council\n\n12 May 2031\n\nPresent: Cllr Ash, Cllr Elm\n\n## 1. Pier\n\n"
    path.write_text(f"{opening}It is shut. {sentence}\n")
    assert name in inspect(path, "--block", "is shut").stdout


def test_a_rejected_start_is_listed_with_its_rule_and_score(tmp_path: Path) -> None:
    report = ["Report to: Cabinet", "Date: 4 June 2035", "Subject: Lido", "Report of: Director", "# 1. Purpose"]
    report += ["1.1 The lido needs a new pump.", "# 2. Recommendation", "2.1 That a pump be bought."]
    cited = ["# Previous decision", "Committee: Scrutiny Committee", "Date: 3 March 2035", "Subject: Pools"]
    path = tmp_path / "report.md"
    path.write_text("\n\n".join([*report, *cited, "The committee asked for a survey of the pool."]))
    for options in (["--roles", "--text"], ["--block", "previous decision"]):
        output = " ".join(inspect(path, *options).output.split())
        assert "no start at Committee: Scrutiny Committee: the paper above only cites this meeting; score" in output
    path.write_text("\n\n".join(report))
    assert "no start" not in inspect(path, "--roles", "--text").output


def test_a_block_shows_its_marks_and_why_no_paper_starts_there(tmp_path: Path) -> None:
    lines = ["Subject: Lido", "From: Clerk", "Recommendation: That a pump be bought.", "The old one has failed twice."]
    path = tmp_path / "report.md"
    path.write_text("\n\n".join([*lines, "Report: Boathouse", "Originator: Jo Fir", "It was painted last spring."]))
    author, title = (" ".join(inspect(path, "--block", word).output.split()) for word in ("Originator", "Boathouse"))
    assert "marks author, label for author" in author
    assert "no start here: it is not the first line of a title block" in author
    assert "no start here: a report needs an author and a recommendation" in title


def test_a_block_of_a_text_shows_only_its_own_paper_and_the_reason_for_its_kind():
    roles = Roles(lay_out_pack(read(FIXTURES / "converted/pack.md")))
    explanation = roles.explain(None, "reports[0].recommendations[0].text")
    (paper,) = [line for line in explanation.splitlines() if line.startswith("paper ")]
    assert paper.startswith("paper     report, probability")
    assert "chosen because its heading repeats a title of the agenda" in " ".join(explanation.split())
    assert "evidence for report" in " ".join(explanation.split())
    assert [line.partition(":")[0] for line in explanation.splitlines() if line.startswith("readings")] == [
        "readings  title block"
    ]


def test_the_rule_that_overrules_the_classifier_is_named(tmp_path):
    profile = tmp_path / "profile.toml"
    profile.write_text('kind = "minutes"')
    path = tmp_path / "report.md"
    path.write_text("Subject: Lido\n\nReport of: Clerk\n\nRecommendation: That a pump be bought.")
    output = " ".join(inspect(path, "--block", "pump", "--profile", profile).output.split())
    assert "minutes, because the profile says so; its text alone suggests report" in output
