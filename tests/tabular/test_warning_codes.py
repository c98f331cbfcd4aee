"""The column `warning_codes` marks the rows of one minute, and displays mark that minute."""

import io

import pandas as pd
import pytest
from rich.console import Console

import agendaparse
from agendaparse.cli.summary import print_summary
from agendaparse.models import Diagnostic
from agendaparse.models.lists import RecordTuple
from tests.pipeline.checks.warned_minutes import MISCOUNT, minutes_text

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


@pytest.mark.parametrize("form", [{}, {"brief": False}], ids=str)
@pytest.mark.parametrize("name", TABLES)
def test_a_table_has_the_warnings_of_its_minute(pack, name, form):
    frame = pack.to_frame(name, **form)
    lines = pack.to_frame(name, brief=False).first_line
    first, last = pack.minutes[0].items[1].where[0].lines
    expected = [CODE if first <= line <= last else "" for line in lines]
    assert frame.warning_codes.tolist() == expected
    assert set(expected) == {CODE, ""}


@pytest.mark.parametrize("form", [{}, {"brief": False}], ids=str)
def test_a_list_has_them_too(pack, form):
    for item, expected in zip(pack.minutes[0].items[1:], (CODE, ""), strict=True):
        votes = RecordTuple([item.motions[0].vote])
        for records in (RecordTuple([item]), item.resolutions, item.motions, votes, item.actions, item.applications):
            frame = records.to_frame(**form)
            assert set(frame.warning_codes) == {expected}


@pytest.mark.parametrize("brief", [False, True])
def test_a_record_without_its_pack_has_a_missing_value(pack, brief):
    item = pack.minutes[0].items[1]
    loaded = type(item).model_validate_json(item.model_dump_json())
    assert loaded.motions.to_frame(brief=brief).warning_codes.isna().tolist() == [True]
    assert "warning_codes" in item.motions[:0].to_frame(brief=brief)


def test_each_code_is_given_once_and_a_note_is_not(pack):
    codes = (CODE, "struck-text-removed", "decision-unclaimed")
    more = [Diagnostic(code=code, message="Look.", minutes_index=0, item_index=1) for code in codes]
    frame = pack.model_copy(update={"diagnostics": (*pack.diagnostics, *more)}).to_frame("minutes", brief=True)
    assert list(filter(None, frame.warning_codes)) == [f"decision-unclaimed; {CODE}"]


def test_diagnostics_join_to_their_minute(pack):
    diagnostics, minutes = (pack.to_frame(name, brief=False) for name in ("diagnostics", "minutes"))
    joined = diagnostics.merge(minutes, left_on="minute", right_on="id")
    assert joined[["code", "number"]].to_numpy().tolist() == [[CODE, "12"]]


@pytest.mark.parametrize("text", [TEXT, TEXT.replace("(4)", "(3)")], ids=["a warning", "none"])
@pytest.mark.parametrize("form", [{}, {"brief": False}], ids=str)
def test_ordinary_pandas_calls_work(text, form, tmp_path):
    frame = agendaparse.parse_text(text).to_frame("motions", **form)
    flagged = frame.warning_codes.ne("").sum()
    assert len(pd.concat([frame, frame]).drop_duplicates()) == len(frame.sort_values("warning_codes")) == 2
    assert frame.groupby("warning_codes", dropna=False).size().sum() == 2
    assert len(frame.merge(frame[["warning_codes"]].drop_duplicates(), on="warning_codes")) == 2
    assert frame.warning_codes.str.contains("vote", na=False).sum() == flagged
    for kind, suffix in (("csv", "csv"), ("excel", "xlsx"), ("parquet", "parquet")):
        getattr(frame, f"to_{kind}")(tmp_path / f"frame.{suffix}")
        saved = getattr(pd, f"read_{kind}")(tmp_path / f"frame.{suffix}")
        assert saved.warning_codes.eq(CODE).sum() == flagged


def test_displays_mark_the_minute(pack):
    console = Console(file=io.StringIO(), width=250)
    print_summary(pack, console)
    minutes = pack.minutes[0]
    message = next(found.message for found in pack.diagnostics if found.code == CODE)
    note = f"Needs review: {message.removesuffix('.')} ({CODE})"
    assert console.file.getvalue().count(note) == pack._repr_html_().count(note) == 2  # the pack, and the minute
    assert [note in str(item) for item in minutes.items] == [False, True, False]
    assert [note in str(minutes.items[index : index + 1]) for index in range(3)] == [False, True, False]
