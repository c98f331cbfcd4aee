"""Chunks for search and retrieval."""

import json
import uuid

import pytest
from hypothesis import given
from hypothesis import strategies as st

import agendaparse
from agendaparse import models as m
from tests.cli.commands import run as run_command
from tests.exporters.full_text.papers import MINUTES, block, pack_of, table_block
from tests.support.corpus import parsed
from tools.folders import FIXTURES

PACK = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"


def by_item(pack):
    return [(chunk.metadata["item_number"], chunk.text) for chunk in pack.chunks()]


def test_a_chunk_knows_its_meeting_item_and_page():
    pack = parsed(PACK)
    report = pack.reports[0]
    chunk = next(one for one in pack.chunks() if one.metadata["section_kind"] == "report")
    assert chunk.metadata.items() >= {
        "council": pack.meeting.council,
        "committee": pack.meeting.committee,
        "date": pack.meeting.date.isoformat(),
        "item_number": report.agenda_item,
        "item_title": pack.item(report.agenda_item).title,
        "first_page": report.where[0].page,
        "printed_page": report.where[0].label,
        "file": "pack.pdf",
    }.items()  # fmt: skip


def test_minutes_in_a_pack_have_the_date_of_their_own_meeting():
    pack = parsed(PACK)
    chunks = [one.metadata for one in pack.chunks() if one.metadata["section_kind"] == "minutes"]
    assert {one["date"] for one in chunks} == {minutes.date.isoformat() for minutes in pack.minutes}
    numbers = [item.number for minutes in pack.minutes for item in minutes.items]
    assert list(dict.fromkeys(one["item_number"] for one in chunks)) == [None, *numbers]


def test_a_stored_pack_gives_the_same_chunks_with_distinct_ids():
    chunks = parsed(PACK).chunks()
    assert m.AgendaPack.from_json(parsed(PACK).to_json()).chunks() == chunks
    assert len({uuid.UUID(chunk.id) for chunk in chunks}) == len(chunks)
    twice = pack_of(block("Noted."), block("Noted.")).chunks(6)
    assert len({chunk.id for chunk in twice}) == 2


def test_minutes_without_pages_are_split_at_each_item():
    chunks = by_item(agendaparse.parse(MINUTES.encode()))
    assert [number for number, _ in chunks] == [None, "1", "2"]
    assert chunks[1][1] == "1. Apologies\n\nNone were received."


def test_items_are_separated_inside_a_paragraph_and_inside_a_table():
    agenda = tuple(m.AgendaItem(number=str(n), title=t) for n, t in enumerate(["Roads", "Parks", "Pond", "Hall"], 1))
    pack = pack_of(
        block("Roads 2. Parks", "list_item", label="1."),
        table_block(("No", "Item"), (("3", "Pond"), ("4", "Hall"))),
        block("The public may attend."),
        kind="front_sheet",
        agenda=agenda,
    )
    assert by_item(pack) == [
        ("1", "1. Roads"),
        ("2", "2. Parks"),
        ("3", "No | Item\n3 | Pond"),
        ("4", "No | Item\n4 | Hall"),
        (None, "The public may attend."),
    ]


def test_a_split_table_repeats_its_header_and_cites_the_pages_of_its_rows():
    rows = tuple((f"Lane {number}", "open") for number in range(4))
    chunks = pack_of(table_block(("Road", "State"), rows, (3, 3, 4, 5))).chunks(45)
    assert [(one.text, one.metadata["first_page"], one.metadata["last_page"]) for one in chunks] == [
        ("Road | State\nLane 0 | open\nLane 1 | open", 3, 3),
        ("Road | State\nLane 2 | open\nLane 3 | open", 4, 5),
    ]


def test_a_heading_stays_with_its_text_and_is_in_the_path():
    pack = pack_of(
        block("Costs", "heading", level=1),
        block("Salt is dear this year."),
        block("Staff", "heading", level=2),
        block("Two drivers are needed. They start in May."),
    )
    assert [(one.text, one.metadata["heading_path"]) for one in pack.chunks(40)] == [
        ("Costs\n\nSalt is dear this year.", "Costs"),
        ("Staff\n\nTwo drivers are needed.", "Costs > Staff"),
        ("They start in May.", "Costs > Staff"),
    ]


texts = st.text("ab .", min_size=1, max_size=80).map(lambda text: " ".join(text.split()) or "a")
blocks = st.one_of(
    st.builds(block, texts, st.sampled_from(["paragraph", "heading"])),
    st.builds(table_block, st.just(()), st.lists(st.tuples(texts, texts), max_size=4).map(tuple)),
)


@given(st.lists(blocks, max_size=8), st.integers(1, 120))
def test_no_chunk_is_too_long_and_every_character_is_kept_once(blocks, limit):
    pack = pack_of(*blocks)
    chunks = pack.chunks(limit)
    assert all(0 < len(chunk.text) <= limit for chunk in chunks)
    assert "".join("".join(chunk.text for chunk in chunks).split()) == "".join(pack.sections[0].text.split())


def test_the_length_must_be_positive():
    with pytest.raises(agendaparse.UsageError, match="must be positive"):
        pack_of().chunks(0)


@pytest.mark.extended
def test_the_command_line_writes_json_lines_and_markdown(tmp_path):
    def run(*arguments):
        return run_command("parse", str(PACK), *arguments)

    lines = run("--format", "chunks", "--max-chars", "400").stdout.splitlines()
    assert [json.loads(line) for line in lines] == [
        {"text": chunk.text, "metadata": chunk.metadata} for chunk in parsed(PACK).chunks(400)
    ]
    assert run("-o", str(tmp_path / "pack.md")).exit_code == 0
    assert (tmp_path / "pack.md").read_text("utf8").strip() == parsed(PACK).to_markdown().strip()
    assert "--format chunks" in run("--max-chars", "400").stderr
    assert "markdown" in run("--format", "yaml").stderr
    assert "csv" not in run("--help").stdout


def test_the_printed_page_is_that_of_the_first_page_although_its_footnote_comes_last():
    entry = m.SectionBlock(kind="list_item", label="(b)", text="Sails", where=(m.Where(page=2, label="12"),))
    footnote = m.SectionBlock(kind="paragraph", text="¹ See the lease.", where=(m.Where(page=1, label="11"),))
    (chunk,) = pack_of(entry, footnote).chunks()
    assert (chunk.metadata["first_page"], chunk.metadata["printed_page"]) == (1, "11")
