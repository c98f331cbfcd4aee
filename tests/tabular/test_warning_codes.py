"""The column `warning_codes` marks the rows of one minute, and displays mark that minute."""

import io
import json
import tarfile
import warnings

import pandas as pd
import pyarrow as pa
import pytest
from rich.console import Console

import agendaparse
from agendaparse import AgendaPack, AgendaParseWarning
from agendaparse.cli.summary import print_summary
from agendaparse.models import Diagnostic
from agendaparse.models.lists import RecordTuple
from tests.pipeline.checks.warned_minutes import MISCOUNT, minutes_text
from tests.versions.archives import STORED

pytestmark = pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")

CODE = "vote-count-mismatch"
TABLES = ("minutes", "items", "decisions", "resolutions", "motions", "votes", "actions", "applications", "member_votes")
BUSINESS = """30/0041{0}/FUL - Gull Cottage, Quay Lane - rear extension. No objection.
{1}
Action: Clerk to write to tenant {0}."""
TEXT = minutes_text(
    BUSINESS.format(2, MISCOUNT), title="Planning", after=BUSINESS.format(3, MISCOUNT.replace("(4)", "(3)"))
).replace("Lido", "More Planning Applications")


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse_text(TEXT)


@pytest.mark.parametrize("form", [{}, {"tidy": True}, {"brief": True}], ids=str)
@pytest.mark.parametrize("name", TABLES)
def test_a_table_ends_with_the_warnings_of_its_minute(pack, name, form):
    frame = pack.to_frame(name, **form)
    assert frame.columns[-1] == "warning_codes"
    lines = pack.to_frame(name).first_line
    first, last = pack.minutes[0].items[1].where[0].lines
    expected = [CODE if first <= line <= last else "" for line in lines]
    assert frame.warning_codes.fillna("").tolist() == expected
    assert set(expected) == {CODE, ""}


@pytest.mark.parametrize("form", [{}, {"tidy": True}, {"brief": True}], ids=str)
def test_a_list_ends_with_them_too(pack, form):
    for item, expected in zip(pack.minutes[0].items[1:], (CODE, ""), strict=True):
        votes = RecordTuple([item.motions[0].vote])
        for records in (RecordTuple([item]), item.resolutions, item.motions, votes, item.actions, item.applications):
            frame = records.to_frame(**form)
            assert (frame.columns[-1], set(frame.warning_codes.fillna(""))) == ("warning_codes", {expected})


@pytest.mark.parametrize("brief", [False, True])
def test_a_record_without_its_pack_has_no_such_column(pack, brief):
    item = pack.minutes[0].items[1]
    loaded = type(item).model_validate_json(item.model_dump_json())
    assert "warning_codes" not in loaded.motions.to_frame(brief=brief)
    assert "warning_codes" in item.motions[:0].to_frame(brief=brief)


def test_each_code_is_given_once_and_a_note_is_not(pack):
    codes = (CODE, "struck-text-removed", "decision-unclaimed")
    more = [Diagnostic(code=code, message="Look.", minutes_index=0, item_index=1) for code in codes]
    frame = pack.model_copy(update={"diagnostics": (*pack.diagnostics, *more)}).to_frame("minutes", brief=True)
    assert frame.warning_codes.dropna().tolist() == [f"decision-unclaimed; {CODE}"]


def test_diagnostics_join_to_their_minute(pack):
    joined = pack.to_frame("diagnostics").merge(pack.to_frame("minutes"), left_on="minute", right_on="id")
    assert joined[["code", "number"]].to_numpy().tolist() == [[CODE, "12"]]


@pytest.mark.parametrize("text", [TEXT, TEXT.replace("(4)", "(3)")], ids=["a warning", "none"])
@pytest.mark.parametrize("form", [{}, {"tidy": True}, {"brief": True}], ids=str)
def test_ordinary_pandas_calls_work(text, form, tmp_path):
    frame = agendaparse.parse_text(text).to_frame("motions", **form)
    frame = frame.drop(columns=["bbox", "struck"], errors="ignore")  # a plain table's lists
    flagged = frame.warning_codes.notna().sum()
    assert len(pd.concat([frame, frame]).drop_duplicates()) == len(frame.sort_values("warning_codes")) == 2
    assert frame.groupby("warning_codes", dropna=False).size().sum() == 2
    assert len(frame.merge(frame[["warning_codes"]].drop_duplicates(), on="warning_codes")) == 2
    assert frame.warning_codes.str.contains("vote", na=False).sum() == flagged
    for kind, suffix in (("csv", "csv"), ("excel", "xlsx"), ("parquet", "parquet")):
        getattr(frame, f"to_{kind}")(tmp_path / f"frame.{suffix}")
        assert getattr(pd, f"read_{kind}")(tmp_path / f"frame.{suffix}").warning_codes.notna().sum() == flagged


def test_displays_mark_the_minute(pack):
    console = Console(file=io.StringIO(), width=250)
    print_summary(pack, console)
    minutes = pack.minutes[0]
    message = next(found.message for found in pack.diagnostics if found.code == CODE)
    note = f"Needs review: {message.removesuffix('.')} ({CODE})"
    assert console.file.getvalue().count(note) == pack._repr_html_().count(note) == 2  # the pack, and the minute
    assert [note in str(item) for item in minutes.items] == [False, True, False]
    assert [note in str(minutes.items[index : index + 1]) for index in range(3)] == [False, True, False]


def older(text):
    stored = json.loads(agendaparse.parse_text(text).to_json()) | {"schema_version": "1.13"}
    for diagnostic in stored["diagnostics"]:
        del diagnostic["minutes_index"], diagnostic["item_index"]
    return AgendaPack.from_json(json.dumps(stored))


@pytest.mark.parametrize(
    "call",
    [
        lambda pack: pack.to_frame("decisions", brief=True),
        lambda pack: pack.minutes.to_frame(brief=True),
        lambda pack: pack.minutes[0].decisions().to_frame(tidy=True),
        lambda pack: pack.to_frame("decisions", tidy=True),
        lambda pack: pack.to_frame("decisions"),
    ],
)
def test_a_flagged_older_result_has_no_column_and_its_released_calls_do_not_warn(call):
    flagged = call(older(TEXT))
    clean = call(older(TEXT.replace("(4)", "(3)")))
    assert len(flagged)
    assert [*flagged.columns, "warning_codes"] == list(clean.columns)


def test_a_flagged_older_result_says_that_it_cannot_know_the_diagnostics_of_a_minute():
    with pytest.warns(AgendaParseWarning, match="Parse it again"):
        assert older(TEXT).minutes[0].diagnostics_for(12) == ()
    assert older(TEXT.replace("(4)", "(3)")).minutes[0].diagnostics_for(12) == ()


@pytest.fixture
def older_archive(tmp_path):
    with tarfile.open(STORED / "2d67e37e.tar.xz") as packed:
        packed.extractall(tmp_path, filter="data")
    return tmp_path / "archive"


def warnings_about_codes(call):
    with warnings.catch_warnings(record=True) as raised:
        warnings.simplefilter("always")
        call()
    return [warning for warning in raised if "warning_codes" in str(warning.message)]


@pytest.mark.extended
def test_the_frames_of_an_older_archive_lack_the_column_unless_it_is_named(older_archive):
    with agendaparse.open_archive(older_archive) as archive:
        decisions = archive.tables.decisions
        for frame in (decisions.to_frame(), decisions.to_frame(tidy=True), decisions.to_frame(brief=True)):
            assert len(frame) == len(decisions) > 0
            assert "warning_codes" not in frame
        for call in (
            lambda: decisions.to_frame("warning_codes"),
            lambda: decisions.to_polars("warning_codes"),
            lambda: decisions.where(warning_codes=None),
            lambda: archive.sql("select WARNING_CODES from decisions").fetchall(),
        ):
            with pytest.warns(AgendaParseWarning, match="before version 0.19"):
                assert len(call()) == len(decisions)


@pytest.mark.extended
def test_each_way_to_read_the_column_of_older_results_warns_once(older_archive, tmp_path):
    (tmp_path / "may.txt").write_text(TEXT, "utf8")
    agendaparse.run_batch([tmp_path / "may.txt"], older_archive, workers=0)
    with agendaparse.open_archive(older_archive) as archive:
        decisions = archive.tables.decisions
        for call in (
            decisions.to_frame,
            decisions.to_polars,
            decisions.to_arrow,
            decisions.rows,
            lambda: list(decisions.batches()),
            lambda: pa.table(decisions),
            lambda: decisions.to_frame(brief=True),
            lambda: archive.tables.motions.to_frame(tidy=True),
            lambda: archive.sql("from decisions"),
            lambda: archive.export(tmp_path / "tables"),
            lambda: archive.export(tmp_path / "tables.sqlite"),
        ):
            [warning] = warnings_about_codes(call)
            assert ("agendaparse batch" in str(warning.message), warning.filename) == (True, __file__)
        for call in (
            lambda: decisions.rows("text"),
            lambda: decisions.to_frame("text", tidy=True),
            archive.tables.attendance.to_frame,
            archive.tables.recommendation_outcomes.rows,
            lambda: archive.sql("select text from decisions"),
            lambda: archive.export(tmp_path / "packs.jsonl"),
        ):
            assert not warnings_about_codes(call)
        with pytest.warns(AgendaParseWarning):
            assert set(decisions.to_frame(brief=True).warning_codes.dropna()) == {CODE}


def test_the_export_of_a_flagged_older_result_warns(pack, tmp_path):
    assert len(warnings_about_codes(lambda: older(TEXT).export(tmp_path / "older"))) == 1
    assert not warnings_about_codes(lambda: pack.export(tmp_path / "new"))
