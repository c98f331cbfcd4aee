"""Records from text and Markdown cite their own lines, and those reach every output."""

import re

import pytest

import agendaparse
from agendaparse.models.common import line_span
from tests.cli.commands import run
from tests.split import joining
from tests.versions import saved_work
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

HEAD = "Orlemoor Town Council\n\nMinutes of the Quay Committee held on 3 May 2033\n\nPresent: Cllrs Ash and Elm\n\n"
TITLES = ("Buoys", "Ferry", "Pier", "Slipway", "Cranes", "Lamps", "Parking", "Regatta", "Dues", "Signs")
DECISION = "Resolved: That the report be noted."
ITEMS = [f"{at}. {title}\n\nThe Warden spoke on the {title}.\n\n{DECISION}\n\n" for at, title in enumerate(TITLES, 1)]
TEXT = HEAD + "".join(ITEMS)
FORMS = {
    "text": TEXT,
    "windows": "\ufeff\r\n\r\n" + TEXT.replace("\n", "\r\n"),
    "markdown": re.sub(r"(?m)^(?=\d)", "## ", TEXT).replace("Resolved:", "**Resolved:**"),
    "form feeds": TEXT.replace("The Warden spoke on the Pier", "\fThe Warden spoke on the Pier"),
}


def lines_with(text, words):
    return [(number, number) for number, line in enumerate(text.split("\n"), 1) if words in line]


@pytest.mark.parametrize("text", FORMS.values(), ids=FORMS)
def test_a_decision_that_is_printed_ten_times_cites_its_own_line_each_time(text):
    decisions = agendaparse.parse_text(text).minutes[0].decisions()
    assert [where.lines for decision in decisions for where in decision.where] == lines_with(text, "be noted")


@pytest.mark.parametrize(("decision", "per_page"), [(DECISION, 1), (DECISION, 2), ("The report was noted.", 2)])
def test_a_decision_that_ends_every_page_is_not_a_running_foot(decision, per_page):
    foot = "These minutes are a draft until they are signed.\n"
    pages = ["".join(ITEMS[first : first + per_page]) + foot for first in range(0, len(ITEMS), per_page)]
    text = HEAD + "\f".join(pages).replace(DECISION, decision).replace("The Warden", "\n" * 12 + "The Warden")
    pack = agendaparse.parse_text(text)
    assert [line_span(found.where) for found in pack.minutes[0].decisions()] == lines_with(text, decision)
    assert "draft" not in pack.sections[0].text


@pytest.mark.sample(every=5)
@pytest.mark.parametrize(
    "path", sorted([*FIXTURES.glob("forms/**/*.txt"), *FIXTURES.glob("forms/**/*.md")]), ids=lambda path: path.name
)
def test_the_lines_of_each_block_have_its_words(path):
    lines = path.read_text("utf-8").lower().split("\n")
    for block in (block for section in agendaparse.parse(path).sections for block in section.blocks):
        first, last = line_span(block.where) or (1, 0)
        printed = re.sub(r"\W", "", "".join(lines[first - 1 : last]))
        assert [word for word in re.findall(r"[a-z]+", block.text.lower()) if word not in printed] == []


@pytest.mark.parametrize(
    ("field", "printed"),
    [
        ("motions", "RESOLVED, on the proposal of Cllr Ash, seconded by Cllr Elm,\n\n(1) that the bell be sold."),
        ("actions", "The bell will be taken down and cleaned.\n\nAction: Clerk"),
    ],
)
def test_a_record_cites_the_words_that_it_takes_from_the_paragraph_beside_it(field, printed):
    (record,) = getattr(agendaparse.parse_text(TEXT.replace(DECISION, printed, 1)).minutes[0].items[0], field)
    assert "bell" in record.text
    assert line_span(record.where) == (11, 13)


def test_a_diagnostic_cites_lines():
    vote = "Cllr Ash proposed that it be sold, seconded by Cllr Elm. The motion was carried: 2 for, 5 against."
    text = TEXT.replace("The Warden spoke on the Pier.", vote)
    found = {diagnostic.code: diagnostic.where for diagnostic in agendaparse.parse_text(text).diagnostics}
    assert [where.lines for where in found["vote-outcome-mismatch"]] == lines_with(text, vote)


def test_a_value_from_a_model_cites_lines(tmp_path):
    text = joining.markdown(saved_work.report("Harbour Dues", "labelled")).decode()
    pack = agendaparse.parse_text(text, model=saved_work.model, answers=tmp_path)
    assert pack.sections[0].model
    assert [where.lines for where in pack.reports[0].recommendations[0].where] == lines_with(text, "four per cent")


def test_lines_reach_frames_chunks_and_the_terminal(tmp_path):
    (path := tmp_path / "minutes.txt").write_text(TEXT)
    pack = agendaparse.parse(path)
    for name in ("resolutions", "decisions"):
        frame = pack.to_frame(name, brief=False)
        assert list(zip(frame["first_line"], frame["last_line"], strict=True)) == lines_with(TEXT, DECISION)
    (ferry,) = (chunk.metadata for chunk in pack.chunks() if chunk.metadata["item_title"] == "Ferry")
    assert (ferry["first_line"], ferry["last_line"]) == (13, 17)
    assert re.search(r"Ferry.*line\s13", run("parse", str(path), "--format", "summary").stdout)


def test_an_archive_cites_lines_and_finds_a_copy_whose_lines_differ(tmp_path):
    from agendaparse.batch import run_batch
    from agendaparse.batch.progress import Progress
    from tests.batch.samples import shared_engine

    texts = {"a.txt": TEXT, "b.txt": "\n\n\n" + TEXT}
    for name, text in texts.items():
        (tmp_path / name).write_text(text)
    files = [str(tmp_path / name) for name in texts]
    assert len(agendaparse.parse(files).minutes) == 1
    run_batch(files, tmp_path / "archive", engine=shared_engine(), ocr=False, progress=Progress())
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert len(archive.tables["decisions"]) == len(TITLES)
        assert all(row["first_line"] for row in archive.tables["items"].rows())
        (hit,) = archive.search("warden regatta")
        assert [hit.citation.lines] == lines_with(texts[hit.citation.file], "on the Regatta")
        assert str(hit.citation) == f"{hit.citation.file}, line {hit.citation.lines[0]}"
        assert agendaparse.show_evidence(archive, hit).width > 1000
        assert '"lines":[{},{}],"quality"'.format(*hit.citation.lines) in archive.review(hit.citation)


BERTHS = [f"| {title} berth | Keeper {at} | {at} metres |\n" for at, title in enumerate(TITLES, 1)]
WITH_TABLE = HEAD + ITEMS[0] + "| Berth | Holder | Length |\n| --- | --- | --- |\n" + "".join(BERTHS) + "\n" + ITEMS[1]


def test_a_chunk_of_a_table_cites_its_own_rows():
    chunks = [chunk for chunk in agendaparse.parse_text(WITH_TABLE).chunks(max_chars=80) if "Lamps berth" in chunk.text]
    assert [(chunk.metadata["first_line"], chunk.metadata["last_line"]) for chunk in chunks] == lines_with(
        WITH_TABLE, "Lamps berth"
    )


def test_a_hit_in_a_table_cites_the_rows_that_have_its_words(tmp_path):
    from agendaparse.batch import run_batch
    from agendaparse.batch.progress import Progress
    from tests.batch.samples import shared_engine

    (tmp_path / "a.md").write_text(WITH_TABLE)
    run_batch([str(tmp_path / "a.md")], tmp_path / "archive", engine=shared_engine(), ocr=False, progress=Progress())
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        found = {words: archive.search(words)[0].citation.lines for words in ("lamps", "lamps regatta", "holder")}
        assert found == {"lamps": (20, 20), "lamps regatta": (20, 22), "holder": (13, 14)}
        (cell,) = archive.tables["table_cells"].where(text="Lamps berth").rows()
        assert (cell["first_line"], cell["last_line"]) == (20, 20)
