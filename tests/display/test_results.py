"""Every result of a public call has a display, and every list of them a data frame."""

import dataclasses
import inspect
import pickle
import re
from annotationlib import Format, get_annotations
from collections.abc import Mapping
from functools import cached_property
from pathlib import Path

import pytest
from lxml import html

import agendaparse
from agendaparse import AgendaPack, RagTable, UsageError
from agendaparse.archive.query.tables import Tables
from agendaparse.batch.run import Summary
from agendaparse.exporters.pdf import SavedPdf
from agendaparse.inspection.review import result as review_result
from agendaparse.models import Model
from agendaparse.models.displayed import Displayed
from agendaparse.models.lists import RecordSequence, RecordTuple
from tests.archive import small
from tests.models import example

pytestmark = pytest.mark.extended

WITHOUT_A_VIEW = {
    *("Quantity", "StatusCounts", "FrozenMap", "ArchivedFile"),  # short values, whose `repr` is complete
    *("Store", "Catalogue", "ArchiveTable", "Query"),  # storage and the analysed search
    "ReviewPage",  # it shows itself
    *("ModelSettings", "SourceFile"),  # arguments of other calls
}


def reachable(value, found):
    """Collect an example of each type, and of each type of list, that fields and properties lead to."""
    kind = type(value)
    if kind.__name__ in WITHOUT_A_VIEW:
        return
    if isinstance(value, Mapping | Tables):
        reachable(next(iter(value.values()), None), found)
    elif isinstance(value, tuple | list):
        for entry in value:
            reachable(entry, found)
    if not kind.__module__.startswith("agendaparse"):
        return
    key = (kind, value._record_type, bool(value)) if isinstance(value, RecordSequence) else kind
    is_new = key not in found
    found.setdefault(key, value)
    names = [one.name for one in dataclasses.fields(value)] if dataclasses.is_dataclass(value) else []
    names += getattr(value, "__dict__", ())
    if is_new:
        names += [
            name for name in dir(kind) if isinstance(inspect.getattr_static(kind, name), property | cached_property)
        ]
    for name in names:
        if not name.startswith(("_", "model_")):
            child = getattr(value, name, None) if name == "chair" else getattr(value, name)  # only lists of people
            is_plain_list = type(child) in (tuple, list) and any(isinstance(entry, Displayed) for entry in child)
            assert name == "where" or not is_plain_list, f"{kind.__name__}.{name} should be a RecordTuple"
            reachable(child, found)


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    folder = tmp_path_factory.mktemp("displayed") / "archive"
    small.write(folder)
    with agendaparse.open_archive(folder) as opened:
        yield opened


@pytest.fixture(scope="module")
def results(archive):
    pack = example.pack()
    minutes, first = pack.minutes[0], archive.tables.minutes.rows()[0]
    returned = [
        pack, AgendaPack(source=pack.source), pack.papers_for(7), pack.chunks(), pack.appendices_of(pack.reports[0]),
        minutes.decisions(), minutes.attendance_by_status(), minutes.declarations_for(minutes.items[0]),
        archive, archive.search(first["title"]), archive.search("zzz"), archive.timeline(first["title"]),
        archive.meeting(first["council"], first["committee"], first["meeting_date"]), archive.check(),
        archive.meetings(), pack.figures(),
        archive.person(archive.tables.attendance.rows()[0]["name"]), archive.person("Nobody"),
        archive.rag_history(archive.tables.rag_rows.rows()[0]["ref"]), archive.rag_history("Z 99"),
        Summary(parsed=2, failed={"damaged": 1}), SavedPdf(Path("report.pdf"), (3, 4), ()),
        agendaparse.ClauseVerdict("a", "That the pier be mended.", "adopted"),
        agendaparse.EarlierDecision("Cabinet", first["meeting_date"], "That the pier be mended.", "minutes.pdf"),
        agendaparse.ProfileComparison(1, (agendaparse.FactChange("lost", "agenda", "Pier", None, None, "a", ()),), ()),
        agendaparse.remove_papers(archive.store.url, first["pack"], dry_run=True),
    ]  # fmt: skip
    assert all(isinstance(result, Displayed) for result in returned)
    found = {}
    reachable(returned, found)
    return [*found.values(), agendaparse.Profile(council="Elmbury", attendance={"present": ["Aboard"]})]


def test_the_walk_reaches_every_exported_class_and_every_return_type(results):
    exported = [getattr(agendaparse, name) for name in agendaparse.__all__]
    wanted = {one.__name__ for one in exported if inspect.isclass(one) and not issubclass(one, Exception)}
    kinds = {type(result) for result in results}
    methods = [member for kind in kinds for name, member in vars(kind).items() if not name.startswith("_")]
    for function in filter(inspect.isfunction, (*exported, *methods)):
        wanted.update(re.findall(r"(?<![.\w])[A-Z]\w+", get_annotations(function, format=Format.STRING)["return"]))
    of_other_libraries = {"Any", "Axes", "Image", "Iterator", "None", "Path", "AbstractContextManager"}
    reached = {kind.__name__ for kind in kinds} | {"AttendanceStatus", "RagStatus"}  # these two are strings
    type_variables = {"R_co"}
    assert wanted - reached - of_other_libraries - type_variables - WITHOUT_A_VIEW == set()


def test_every_result_has_html_and_text(results):
    for result in results:
        assert isinstance(result, Displayed), type(result)
        shown = result._repr_mimebundle_()
        for text in (html.fromstring(shown["text/html"])[1].text_content(), shown["text/plain"]):
            assert text.strip(), type(result)
            prose = re.sub(r"(archive\.[\w.]+|to_frame)\(", "", text)  # suggested calls have keyword arguments
            assert not re.search(r"<[A-Z]\w+ \w+=|\w\(\w+=|[0-9a-f]{64}|\bNone\b(?![. ])", prose), text


def test_every_list_and_slice_has_a_frame_with_the_same_columns_when_empty(results):
    for records in (one for one in results if isinstance(one, RecordSequence)):
        frame, empty = records.to_frame(), records[:0].to_frame()
        assert len(frame) >= len(records)
        assert len(empty) == 0
        is_on_agenda = "item_title" in frame and "site" in frame  # an empty list of applications cannot show that
        assert is_on_agenda or list(empty.columns) == list(frame.columns) != []
        assert not any(isinstance(cell, Model | tuple) for cell in frame.to_numpy().flat)


def test_a_frame_has_people_and_pages_in_plain_columns():
    pack = example.pack()
    members = pack.membership.to_frame(brief=False)
    assert (members.name[0], members.page[0]) == (pack.membership[0].person.name, 3)
    motions = pack.minutes[0].items[0].motions
    row = motions.to_frame(brief=False).iloc[0]
    assert (row.proposer_raw, row.label) == (motions[0].proposer.name, "1")
    assert (pack.minutes.to_frame().meeting_date > "2000-01-01").all()
    assert len((pack.rag_tables + pack.rag_tables).to_frame(repeats=True)) == 2 * len(pack.rag_tables[0].rows)
    assert set(pack.chunks()[0].metadata) - set(pack.chunks().to_frame(brief=False)) == {"date"}  # `meeting_date`
    assert "title" in pickle.loads(pickle.dumps(pack.agenda[:0])).to_frame()


def test_the_text_of_a_report_keeps_its_bullets():
    content = agendaparse.Report(content=[{"paragraphs": [{"text": "We need:", "bullets": ["oars"]}]}]).content
    assert "We need: • oars" in str(content)
    assert content.to_frame().paragraphs[0] == "We need: • oars"


def test_a_list_of_different_types_is_refused():
    pack = example.pack()
    with pytest.raises(UsageError, match="one type, not AgendaItem, Member"):
        RecordTuple(pack.agenda + pack.membership).to_frame()


def test_hits_and_tables_have_frames_and_table_names_complete(archive):
    title = archive.tables.minutes.rows()[0]["title"]
    hits = archive.search(title, limit=None)
    assert list(hits.to_frame().citation) == [str(hit.citation) for hit in hits]
    assert "item_id" not in hits.to_frame()
    assert len(archive.timeline(title).to_frame()) == len(archive.timeline(title).events)
    assert {"decisions", "all_minutes", "keys"} <= set(dir(archive.tables))


def test_every_table_of_an_archive_shows_its_size_and_says_what_is_cut(archive):
    for name, table in dict(archive.tables).items():
        text = str(table)
        assert text.startswith(f"{name}: {len(table)} row")
        assert not len(table) or f"Showing {min(len(table), 10)} of {len(table)} row" in text


def test_long_results_are_cut_and_say_so():
    table = RagTable(rows=[{"title": f"Task {number}."} for number in range(130)])
    for text in (str(table), table._repr_html_(), str(table.rows), table.rows._repr_html_()):
        assert ("Task 99." in text, "Task 100." in text, "30 more rows not shown" in text) == (True, False, True)
    assert "1 more record not shown" in str(RecordTuple([RagTable()] * 31))


def test_printed_text_never_becomes_markup_or_a_terminal_command():
    text = '<img src="x"> \x1b[2J $1 and $2'
    table = RagTable(title=text, rows=[{"title": text, "group": text, "cells": {text: text}}])
    for result in (table, table.rows, table.rows[0]):
        element = html.fromstring(result._repr_html_())
        assert not element.xpath("//img")
        assert '<img src="x">' in element.text_content()
        assert "\x1b" not in str(result)


def test_a_wide_table_is_printed_row_by_row_with_whole_lines():
    title = "Dredge the channel" + " again" * 20
    rows = RagTable(rows=[{"ref": "H1", "title": title, "status": "red", "lead": "Clerk", "group": "Port"}]).rows
    assert str(rows) == f"[Port]\n- H1 · status: red · lead: Clerk\n  action or measure: {title}"


def test_the_review_page_is_a_string_that_shows_itself(tmp_path, monkeypatch):
    page = agendaparse.review(example.pack())
    assert str(page).startswith("<!doctype html>")
    assert len(repr(page)) < 120
    assert html.fromstring(page._repr_html_()).find("iframe").get("srcdoc") == page
    assert page.save(tmp_path / "review.html").read_text("utf-8") == page
    monkeypatch.setattr(review_result, "MAX_EMBEDDED_CHARS", 1000)
    assert page._repr_html_().startswith("<p>Too large to show here")


@pytest.fixture
def short_pack():
    return agendaparse.parse_text("# Agenda\n\n1. Apologies\n2. Harbour Plan")


def test_ipython_shows_a_list_as_print_does(short_pack):
    formatter = pytest.importorskip("IPython.core.formatters").DisplayFormatter()
    for records in short_pack.agenda, short_pack.chunks():
        assert formatter.format(records)[0]["text/plain"] == str(records)


def test_an_empty_field_does_not_become_a_sentence(short_pack):
    assert str(short_pack.agenda[0].contacts) == "()"


def test_a_list_with_the_callers_own_values_still_prints(short_pack):
    chunks = short_pack.chunks()
    chunks.append("<note>")
    assert str(chunks) == str(list(chunks))
    assert "&lt;note&gt;" in chunks._repr_html_()


def test_a_copy_keeps_the_list_that_it_was_given(short_pack):
    assert short_pack.model_copy(update={"agenda": []}).agenda == []
