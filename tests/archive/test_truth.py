"""Queries on an archive of real papers, compared with answers computed from the gold facts."""

from collections import Counter, defaultdict
from collections.abc import Iterator

import pytest

import agendaparse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.reader import Archive
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.writing.writer import write_chunk
from tests.archive.small import store_pack
from tests.archive.truth import Gold, normalise, true_answers
from tests.support.corpus import has_text, parsed
from tools.accuracy.papers import Paper, papers

pytestmark = [pytest.mark.extended, pytest.mark.release]

SLOW = (".doc", ".rtf")  # these need LibreOffice
SUITES = {"packs", *(f"round {number}" for number in range(1, 7))}  # their gold has every field that is queried
GOLD_KEYS = ("meeting", "minutes", "reports", "rag_tables", "work_plans")
MINUTE = "coalesce(minutes.title, minutes.number)"
QUESTIONS = {
    "meetings": (0, "select council, meeting_date from meetings where source <> 'report'"),
    "who attended": (
        # One is "Ann Ash - Elm and Bo Fir": a surname in two parts, printed as a place would be.
        # Three are county councillors at the end of a community council's list, whom the gold counts as its members.
        4,
        "select council, meeting_date, name_raw from attendance where status = 'present'",
    ),
    "decisions": (
        0,
        f"select minutes.council, minutes.meeting_date, {MINUTE} from minutes join resolutions on minute = minutes.id "
        "where basis = 'cue'",  # the gold facts have no others
    ),
    "declarations": (
        0,
        f"select minutes.council, minutes.meeting_date, {MINUTE}, name_raw from minutes "
        "join declarations on minute = minutes.id "
        "where name is not null",
    ),
    "how people voted": (
        0,
        f"select people.council, people.meeting_date, {MINUTE}, people.name_raw, "
        "case part when 'aye' then 'ayes' when 'no' then 'noes' else 'abstentions' end from people "
        "join votes on votes.id = people.record join motions on motions.id = motion "
        "join minutes on minutes.id = minute",
    ),
    "motions lost by one": (
        0,
        f"select minutes.council, minutes.meeting_date, {MINUTE}, ayes, noes from minutes "
        "join motions on motions.minute = minutes.id join votes on votes.motion = motions.id where noes = ayes + 1",
    ),
    "key decisions": (
        0,
        "select council, meeting_date, title, unnest(contact_officers) from reports where key_decision",
    ),
    "recommendations": (
        0,
        "select reports.council, reports.meeting_date, title from reports "
        "join recommendations on recommendations.report = reports.id",
    ),
    "indicators turned red": (
        0,
        "select council, table_title, title from (select *, coalesce(lag(status) over "
        "(partition by council, coalesce(ref, title) order by as_at), previous_status) as before from rag_rows) "
        "where status = 'red' and before <> 'red'",
    ),
    "what is planned": (0, "select council, as_at, planned_date, title from work_plan_entries"),
    "what became of reports": (
        0,
        "select reports.council, reports.meeting_date, reports.title, outcome from reports left join minutes "
        "on minutes.meeting_key = reports.meeting_key and minutes.title = reports.title "
        "left join motions on minute = minutes.id",
    ),
    "what came of the plan": (
        0,
        "select distinct minutes.council, minutes.meeting_date, minutes.title from work_plan_entries as plan "
        "join minutes on minutes.council = plan.council and minutes.meeting_date = planned_date "
        "and lower(minutes.title) = lower(plan.title)",
    ),
}
"""Question → the number of wrong rows that is tolerated, and its SQL."""


def scored_papers() -> list[Paper]:
    """The papers with gold facts that need neither OCR nor LibreOffice."""
    real = [
        paper for paper in papers() if not paper.wide and paper.suite in SUITES and any(map(paper.gold.get, GOLD_KEYS))
    ]
    return [one for one in real if one.path.suffix not in SLOW and (one.path.suffix != ".pdf" or has_text(one.path))]


PAPERS = scored_papers()


def is_translation(paper: Paper) -> bool:
    """Whether this is the Welsh version of a paper that is also there in English. The archive keeps one of them."""
    return "-cy-" in paper.name and any(paper.name.replace("-cy-", "-en-") == other.name for other in PAPERS)


def sources() -> Iterator[tuple[str, Paper]]:
    """Give each paper a path in a folder named after its council, because some papers do not name it."""
    names: dict[str, Counter[str]] = defaultdict(Counter)
    for paper in PAPERS:
        records: list[Gold] = [paper.gold.get("meeting") or {}, *(paper.gold.get("minutes") or ())]  # type: ignore[misc]
        names[paper.body].update(one["council"] for one in records if one.get("council"))
    for paper in PAPERS:
        council = max(names[paper.body], key=names[paper.body].__getitem__, default=f"{paper.body.title()} Council")
        yield f"/papers/{paper.body}/{council}/{paper.name.replace('/', '-')}", paper


@pytest.fixture(scope="module")
def archive(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Archive]:
    """An archive of all the papers, built from the results that other tests of this run have parsed."""
    store = open_store(tmp_path_factory.mktemp("real") / "archive", create=True)
    rows = {}
    for source, paper in sorted(sources(), key=lambda pair: pair[0]):
        pack = parsed(paper.path)
        rows.setdefault(pack.source.sha256, store_pack(store, pack, source))
    assert write_chunk(store, "c1", list(rows.values())) == []
    update_links(store)
    with agendaparse.open_archive(store.url) as opened:
        yield opened


@pytest.mark.real_papers
def test_each_fact_counts_once_and_none_is_lost(archive: Archive) -> None:
    bodies = dict(archive.sql("select council, split_part(source, '/', -3) from files").fetchall())
    truth = true_answers((paper.body, paper.gold) for paper in PAPERS if not is_translation(paper))
    wrong: dict[str, Counter[tuple[str, ...]]] = {}
    for question, (misread, sql) in QUESTIONS.items():
        rows = [(bodies[council], *map(normalise, rest)) for council, *rest in archive.sql(sql).fetchall()]
        true, found = truth[question], truth[question].known(rows)
        assert true.covered, question
        differ = (true.rows - found) + (found - true.rows)
        if differ.total() > misread:
            wrong[question] = differ
    assert not wrong
