"""A brief frame has a few columns, and is the same from a list, a pack or an archive."""

import copy
import datetime as dt
import pickle
import subprocess
import sys
import warnings

import pytest
from pandas.testing import assert_frame_equal

import agendaparse
from agendaparse import AgendaPack, UsageError
from agendaparse.archive.export.rowsets import linked_tables
from agendaparse.archive.query.frames import table_frame
from agendaparse.archive.query.tables import Tables
from agendaparse.models import Application, RagTable, Report, Section, Source, Where
from agendaparse.models.lists import RecordTuple
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.list_frames import LISTED_TABLES
from agendaparse.tabular.table_names import TABLE_OF_FIELD
from tests.support.corpus import parsed
from tests.support.extras import MODULES_OF_EXTRA
from tools.folders import FIXTURES

pytestmark = pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")

PAPER = FIXTURES / "packs/brackenshire-scrutiny/pack.pdf"
PARTS = ("membership", "agenda", "minutes", "reports", "rag_tables", "work_plans", "sections", "diagnostics")
MINUTES = """Harnwell Town Council
Minutes of the Harbour & Quay Committee held on 7 May 2030
Present: Cllrs Ash, Elm and Oak
1. Pier
Cllr Ash moved that the pier be let. Carried by 2 votes to 1.
Action: Clerk to write to the tenant by 1 June 2030."""

DEBATE = """Harnwell Parish Council
Minutes of the meeting held on 7 May 2030
Present: Cllrs Ash, Elm, Oak, Yew and Fir
1. Pier
It was moved by Cllr Ash and seconded by Cllr Elm that the pier be let.
An amendment was moved by Cllr Oak and seconded by Cllr Yew that the pier be let for one year.
The amendment was lost by 1 vote to 4.
The motion was carried by 4 votes to 1.
2. Planning
30/00412/FUL - Gull Cottage, Quay Lane - rear extension. No objection.
RESOLVED to paint the door of the"""
DASHBOARD = """Project | Cost | Time | Quality
Mend the pier | Red | Green | Green
Dredge | Green | Amber | Green"""
SCORECARD = """Measure | Q1 RAG | Q2 RAG | Q3 RAG
Berths let | Red | Amber | Green
Lamps lit | Green | Green | Red"""
AGENDA = """Harnwell Parish Council
A meeting of the Planning Committee will be held on 4 June 2030 at 7 pm
AGENDA
1. Apologies
2. Planning applications
30/00455/FUL - Net Loft, Quay Lane - new porch"""


@pytest.fixture(scope="module")
def pack():
    return parsed(PAPER)


def gathered(parents, name):
    return RecordTuple(record for parent in parents for record in getattr(parent, name))


def lists_of(pack):
    """The lists of a pack, by the name of their table."""
    items = gathered(pack.minutes, "items")
    inner = {name: gathered(items, name) for name in ("declarations", "motions", "resolutions", "actions")} | {
        "decisions": gathered(items, "resolutions"),
        "votes": RecordTuple(motion.vote for motion in gathered(items, "motions") if motion.vote),
        "attendance": gathered(pack.minutes, "attendance"),
        "recommendations": gathered(pack.reports, "recommendations"),
        "applications": gathered([*items, *pack.reports], "applications"),
        "agenda_applications": gathered(pack.agenda, "applications"),
    }
    return {name: getattr(pack, name) for name in PARTS} | {name: found for name, found in inner.items() if found}


def assert_routes_agree(pack):
    for name, records in lists_of(pack).items():
        assert_frame_equal(records.to_frame(), pack.to_frame(name), obj=name)
    tables = linked_tables([pack])
    for name in LISTED_TABLES:
        assert_frame_equal(pack.to_frame(name), table_frame(tables[name]), obj=name)


def by_date(frame):
    """A pack's frame, which is in printed order, in the order of an archive's."""
    return frame.sort_values("meeting_date", kind="stable", ignore_index=True) if "meeting_date" in frame else frame


def assert_is_brief(frame):
    assert 3 < frame.drop(columns=["previous_status", "direction"], errors="ignore").shape[1] <= 14
    assert frame.columns[-1] == ("citation" if "citation" in frame else "council")


def test_every_table_has_a_brief_frame(pack):
    for name in (*TABLES, "source", "meeting", "quality", "corrections"):
        frame, whole = pack.to_frame(name), pack.to_frame(name, brief=False)
        assert_frame_equal(frame, whole.iloc[:, : frame.shape[1]], obj=name)
        if name == "member_votes":  # a pivot needs the id of the motion, which is so long that it comes last
            assert frame.columns[-1] == "motion"
            frame = frame.drop(columns="motion")
        if name in TABLES:
            assert_is_brief(frame)
            assert "council" in frame


def test_lists_and_their_pack_give_the_same_frames(pack):
    assert_routes_agree(pack)
    for text in (MINUTES, DEBATE, DASHBOARD):
        assert_routes_agree(agendaparse.parse_text(text))


def test_a_record_without_a_place_is_cited_where_its_parent_is():
    motions = [{"vote": {"unanimous": True}}, {"vote": {"unanimous": True}, "where": [{"page": 4}]}]
    item = {"actions": [{"text": "Ask for prices."}], "motions": motions, "where": [{"page": 3}]}
    minutes = {"items": [item, {"resolutions": [{"text": "Let it."}]}], "where": [{"page": 2}]}
    pack = AgendaPack(source={"sha256": "0" * 64}, minutes=[minutes])
    pages = {"actions": [3], "votes": [3, 4], "resolutions": [2]}
    for name, numbers in pages.items():
        assert pack.to_frame(name).citation.tolist() == [f"PDF page {number}" for number in numbers]
    assert_routes_agree(pack)


def test_a_brief_frame_has_the_result():
    pack = agendaparse.parse_text(DEBATE)
    votes = pack.to_frame("votes")[["ayes", "motion_kind", "outcome"]]
    assert sorted(votes.to_numpy().tolist()) == [[1, "amendment", "lost"], [4, "original", "carried"]]
    assert pack.to_frame("applications").outcome_raw[0].startswith("No objection")
    rows = agendaparse.parse_text(DASHBOARD).to_frame("rag_rows")
    assert rows.ratings[0] == "Cost: red; Time: green; Quality: green"


def test_applications_are_listed_by_an_agenda_and_only_recommended_by_a_report(pack):
    listed = {"applications": (Application(reference="30/0001", outcome="refused", where=(Where(page=2),)),)}
    changed = pack.model_copy(
        update={name: (getattr(pack, name)[0].model_copy(update=listed),) for name in ("agenda", "reports")}
    )
    assert_routes_agree(changed)
    assert changed.reports[0].applications.to_frame().recommendation.tolist() == ["refused"]


@pytest.mark.parametrize(
    ("name", "days", "expected"),
    [("pier.pdf", [7], [7]), ("pier.pdf", [7, 8], [7, 8]), ("pier-2030-05-09.pdf", [None], [9])],
)
def test_reports_without_an_agenda_are_dated_by_themselves_or_their_file(name, days, expected):
    reports = [Report(title=f"Pier {day}", committee="Cabinet", date=day and dt.date(2030, 5, day)) for day in days]
    pack = AgendaPack(source=Source(name=name, sha256="0" * 64, media_type="application/pdf"), reports=reports)
    assert_routes_agree(pack)
    assert pack.reports.to_frame().meeting_date.dt.day.tolist() == expected


def test_a_pack_names_a_committee_as_an_archive_does_although_it_only_implies_its_council():
    report = Report(title="Pier", committee="Harnwell Combined Authority Committee", date=dt.date(2030, 5, 7))
    pack = AgendaPack(source=Source(name="pier.pdf", sha256="0" * 64), reports=[report])
    assert pack.to_frame("reports").committee.tolist() == ["Harnwell Combined Authority"]
    assert_frame_equal(pack.to_frame("reports"), table_frame(linked_tables([pack])["reports"]))


def test_a_second_pack_in_the_file_does_not_get_the_first_meeting(pack):
    later = Section(kind="front_sheet", first_page=99, last_page=99, in_later_pack=True)
    frame = pack.model_copy(update={"sections": (*pack.sections, later)}).sections.to_frame()
    assert frame.meeting_date.isna().tolist()[-2:] == [False, True]


def test_a_list_knows_its_meeting_and_file_without_its_pack():
    people = agendaparse.extract_minutes(text=MINUTES, name="may.txt")[0].attendance
    for records in (people, people[:1], copy.deepcopy(people), pickle.loads(pickle.dumps(people))):
        context = records.to_frame().iloc[0, -4:].tolist()
        assert context == [
            dt.datetime(2030, 5, 7),
            "Harbour and Quay Committee",
            "Harnwell Town Council",
            "may.txt, line 3",
        ]


def test_a_changed_copy_of_a_pack_leaves_the_original_alone(pack):
    renamed = pack.model_copy(update={"source": pack.source.model_copy(update={"name": "new.pdf"})})
    for each, name in ((renamed, "new.pdf"), (pack, "pack.pdf")):
        assert each.minutes[0].decisions().to_frame().citation[0] == f"{name}, printed page 1 (PDF page 3)"


def test_an_indicator_that_is_printed_twice_counts_once(pack):
    table = pack.rag_tables[0]
    summary = RagTable(agenda_item=table.agenda_item, period=table.period, rows=table.rows[:2])
    twice = pack.model_copy(update={"rag_tables": (summary, table)})
    expected = table.to_frame()
    assert_frame_equal(twice.rag_tables.to_frame(), expected)
    assert_frame_equal(twice.to_frame("rag_rows"), expected)
    assert len(twice.rag_tables.to_frame(repeats=True)) == len(expected) + 2


def test_records_without_a_table_are_cited_too(pack):
    others = (pack.search("almshouses"), pack.chunks(), pack.reports[0].content, pack.minutes[0].attendance_by_status())
    for records in others:
        frame = records.to_frame()
        assert_is_brief(frame)
        assert frame.citation.str.contains("PDF page").all()


def test_arguments_that_do_not_apply_are_refused(pack):
    with pytest.raises(UsageError, match="only to a list of RAG tables"):
        pack.agenda.to_frame(repeats=True)


@pytest.mark.extended
def test_an_archive_gives_the_frames_of_its_pack(pack, tmp_path):
    agendaparse.run_batch([PAPER], tmp_path / "archive")
    archive = agendaparse.open_archive(tmp_path / "archive")
    for name in TABLES.keys() - {"files"}:
        assert_frame_equal(archive.tables[name].to_frame(), by_date(pack.to_frame(name)), obj=name)
    for result in (archive.rag_history("CS 1.1"), archive.timeline("Community Safety Plan")):
        frame = result.to_frame()
        assert_is_brief(frame)
        assert frame.iloc[0, -4:].notna().all()


@pytest.mark.release
def test_every_kind_of_record_has_one_frame_by_all_three_routes(tmp_path):
    papers = [PAPER]
    for index, text in enumerate((MINUTES, DEBATE, DASHBOARD, AGENDA)):
        papers.append(tmp_path / f"paper-{index}.txt")
        papers[-1].write_text(text, "utf8")
    compared = set()
    for paper in papers:
        pack = parsed(paper) if paper == PAPER else agendaparse.parse(paper)
        agendaparse.run_batch([paper], tmp_path / paper.stem, workers=0)
        with agendaparse.open_archive(tmp_path / paper.stem) as archive:
            for name, records in lists_of(pack).items():
                if len(frame := records.to_frame()):
                    table = archive.tables[TABLE_OF_FIELD.get(name, name)]
                    assert_frame_equal(frame, pack.to_frame(name), obj=name)
                    assert_frame_equal(by_date(frame), table.to_frame(), obj=name)
                    compared.add(name)
    inner = "attendance declarations motions votes resolutions decisions actions applications recommendations"
    assert compared == {*PARTS, *inner.split(), "agenda_applications"}


def test_the_frames_of_a_pack_import_no_library_of_the_archive():
    code = "import sys, agendaparse.tabular.pack_frames, agendaparse.tabular.rows; print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", code], text=True).split()
    assert not set(modules) & set(MODULES_OF_EXTRA["archive"])


WITH_PANDAS_ALONE = """
import pickle, sys, warnings
folder, *missing = sys.argv[1:]
sys.modules.update(dict.fromkeys(missing))
import agendaparse
from pathlib import Path
from agendaparse.tabular.list_frames import LISTED_TABLES
warnings.simplefilter("ignore")
frames = {}
for path in Path(folder).glob("*.json"):
    pack = agendaparse.AgendaPack.from_json(path.read_text("utf8"))
    for name in (*LISTED_TABLES, "membership", "agenda", "rag_tables", "work_plans"):
        frames[path.stem, name] = pack.to_frame(name)
    pack.to_frame("meeting")
Path(folder, "frames.pickle").write_bytes(pickle.dumps(frames))
try:
    pack.to_frame("decisions")
except agendaparse.UsageError as error:
    print(error)
"""


@pytest.mark.release
@pytest.mark.extended
def test_with_pandas_alone_a_pack_gives_the_frames_of_an_archive(pack, tmp_path):
    packs = [pack, *map(agendaparse.parse_text, (MINUTES, DEBATE, DASHBOARD, SCORECARD, AGENDA))]
    for index, each in enumerate(packs):
        (tmp_path / f"{index}.json").write_text(each.to_json(), "utf8")
    missing = {module for modules in MODULES_OF_EXTRA.values() for module in modules} - {"numpy", "pandas"}
    result = subprocess.run(
        [sys.executable, "-c", WITH_PANDAS_ALONE, tmp_path, *missing], capture_output=True, text=True
    )
    assert "to_frame('resolutions') needs only pandas" in result.stdout, result.stderr

    frames = pickle.loads((tmp_path / "frames.pickle").read_bytes())
    warnings.filterwarnings("ignore", "`applications` is empty")
    archives = [linked_tables([each]) for each in packs]
    for (index, name), frame in frames.items():
        expected = archives[int(index)][TABLE_OF_FIELD.get(name, name)].to_frame()
        assert frame.dtypes.map(str).equals(expected.dtypes.map(str))  # without pyarrow, "str" has another storage
        assert_frame_equal(by_date(frame).astype(expected.dtypes), expected, check_column_type=False, obj=name)
    assert {name for (_, name), frame in frames.items() if len(frame)} == {*LISTED_TABLES, *TABLE_OF_FIELD}


@pytest.mark.parametrize("form", [{}, {"brief": False}], ids=str)
def test_an_archive_is_in_the_order_of_its_meetings(form):
    dates = ("on 4 June 2030", "in the hall", "on 7 May 2030", "on 9 July 2029")
    text = "Minutes of the Harbour Committee held {}\n1. Pier {n}\nRESOLVED to let it.\n2. Fees {n}\nRESOLVED to wait."
    minutes = linked_tables([agendaparse.parse_text(text.format(date, n=n)) for n, date in enumerate(dates)])["minutes"]
    expected = [f"{title} {n}" for n in (3, 2, 0, 1) for title in ("Pier", "Fees")]
    frame = minutes.to_frame(**form)
    assert (frame.title.tolist(), list(frame.index)) == (expected, list(range(8)))
    assert minutes.to_frame("title").title.tolist() == expected


@pytest.mark.parametrize(
    ("typed", "advice"),
    [
        ("atendance", "Did you mean 'attendance'?"),
        ("Member votes", "Did you mean 'member_votes'?"),
        ("rag", "Did you mean 'rag_rows' or 'rag_periods'"),
        ("zebras", "The main tables are"),
    ],
)
def test_a_mistyped_table_gets_the_nearest_names(pack, typed, advice):
    with pytest.raises(UsageError) as of_pack:
        pack.to_frame(typed)
    tables = Tables(linked_tables([pack])["minutes"].catalogue)
    with pytest.raises(KeyError) as by_key:
        tables[typed]
    with pytest.raises(AttributeError) as by_attribute:
        getattr(tables, typed)
    for message in (of_pack.value.remedy, str(by_key.value), str(by_attribute.value)):
        assert advice in message
        assert "payments" not in message
