"""A committee and a date never give a paper to a council, because most councils set their budgets in one fortnight."""

import random

import pytest

import agendaparse
from agendaparse.archive.linking.files import count_councils, count_without_council
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.linking.state import mark_unlinked
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import load_catalogue, new_chunk
from agendaparse.archive.writing.writer import rewrite_chunks, write_chunk
from agendaparse.utils.grouping import group_pairs
from tests.archive.papers import archive_of, minutes, parsed
from tests.archive.small import store_pack

HARNWELL = "Harnwell Borough Council"
QUARLEY = "Quarley Borough Council"
EVENING = "26 February 2031"


def report(title, text="", council="", date=EVENING):
    heading = f"# {council}\n\n" if council else ""
    return (
        f"{heading}Report to: Council\n\nDate: {date}\n\nTitle: {title}\n\nReport of: Director of Finance\n\n"
        f"## 1. Recommendation\n\n1.1 That the plan be agreed.\n\n## 2. Background\n\n2.1 Costs have risen. {text}\n"
    )


def agenda(council, *titles):
    heading = f"# {council}\n\n" if council else ""
    items = "".join(f"{number}. {title}\n" for number, title in enumerate(("Apologies", *titles), 1))
    summons = f"Councillors are summoned to a meeting of the Council on {EVENING} at 7.00 pm."
    return f"{heading}{summons}\n\n## Agenda\n\n{items}"


def speaking_of(town):
    return f"Demand has risen in {town}, and {town} has had less grant. Residents of {town} were consulted."


def councils(archive):
    return {row["name"]: row["council"] for row in archive.tables.files.rows()}


OF_HARNWELL = {"h.md": report("Budget", council=HARNWELL)}
MIXED = OF_HARNWELL | {"q.md": report("Rents", council=QUARLEY, date="27 February 2031")}
WITH_AGENDA = {"a.md": agenda(HARNWELL, "Pier Repairs"), "q.md": report("Rents", council=QUARLEY)}
PLAIN = report("Pier Repairs")
APPENDIX = "# Appendix A: Council Tax Resolution\n\nThe amounts are as calculated.\n"
LISTING = {"h.md": report("Budget", "\n\n## Appendices\n\nAppendix A - Council Tax Resolution", HARNWELL)}
NOTICE = "# Public Notice\n\n{} hereby gives notice of an election.\n"
SITE = {f"{day}.md": report("Budget", council=HARNWELL, date=f"{day} February 2031") for day in range(17, 27)}

CASES = {
    "among one council's papers": (OF_HARNWELL, PLAIN, HARNWELL),
    "another place is its own": (OF_HARNWELL, report("Plans", speaking_of("Quarley")), None),
    "another place is its subject": (OF_HARNWELL, report("Oakby Library", speaking_of("Oakby")), HARNWELL),
    "among two councils' papers": (MIXED, PLAIN, None),
    "beside a paper of another place": (OF_HARNWELL | {"q.md": report("Plans", speaking_of("Quarley"))}, PLAIN, None),
    "beside a parish's paper": (OF_HARNWELL | {"o.md": minutes(council="Oakby Parish Council")}, PLAIN, HARNWELL),
    "on a website with a partner's paper": (SITE | {"q.md": MIXED["q.md"]}, PLAIN, HARNWELL),
    "it names the place": (MIXED, report("Plans", "It is dear in Harnwell."), HARNWELL),
    "it names one of two places": (WITH_AGENDA, report("Plans", speaking_of("Quarley")), QUARLEY),
    "the agenda lists it": (WITH_AGENDA, PLAIN, HARNWELL),
    "an item has a like title": (WITH_AGENDA, report("Pier Repairs: Next Steps"), HARNWELL),
    "the agenda does not list it": (WITH_AGENDA, report("Plans"), None),
    "two agendas list it": (WITH_AGENDA | {"b.md": agenda(QUARLEY, "Pier Repairs")}, PLAIN, None),
    "listed, but of another place": (WITH_AGENDA, report("Pier Repairs", speaking_of("Ambry")), None),
    "a meeting's folder with a partner's paper": (WITH_AGENDA | {"q.md": MIXED["q.md"]}, report("Plans"), HARNWELL),
    "its text has another spelling": (
        {"o.md": minutes(council="Oak Hill Parish Council")},
        "Oakhill Parish Council hereby gives notice of a vacancy.",
        "Oak Hill Parish Council",
    ),
    "a town is not its district": (
        {"o.md": minutes(council="Quarley Town Council")},
        report("Plans", f"Quarley Council agrees. {speaking_of('Quarley')}"),
        "Quarley Council",
    ),
    "an appendix among one council's papers": (LISTING, APPENDIX, HARNWELL),
    "an appendix among two councils' papers": (MIXED | LISTING, APPENDIX, None),
    "an agenda among two councils' papers": (MIXED, agenda("", "Lamps"), None),
    "minutes among two councils' papers": (WITH_AGENDA, minutes(council="", body="Council", date=EVENING), None),
    "it only deals with that council": (MIXED, report("Plans", f"A depot is shared with {HARNWELL}."), None),
    "an agenda beside a principal council's notice": ({"n.md": NOTICE.format(QUARLEY)}, agenda("", "Lamps"), None),
    "an agenda beside a parish's notice": (
        {"n.md": NOTICE.format("Oakby Parish Council")},
        agenda("", "Lamps"),
        "Oakby Parish Council",
    ),
    "its text has the short name": (
        MIXED,
        report("Plans", f"Quarley Council agrees. {speaking_of('Quarley')}"),
        QUARLEY,
    ),
}


@pytest.mark.parametrize(("others", "paper", "council"), CASES.values(), ids=CASES)
def test_a_paper_takes_a_council_only_with_evidence(tmp_path, others, paper, council):
    assert councils(archive_of(tmp_path, others | {"x.md": paper}))["x.md"] == council


def test_a_paper_in_doubt_is_counted_and_so_is_a_council_from_text(tmp_path):
    own = report("Plans", f"{QUARLEY} agrees. {speaking_of('Quarley')}")
    archive = archive_of(tmp_path, OF_HARNWELL | {"q.md": own, "x.md": PLAIN})
    sources = {row["name"]: row["council_from"] for row in archive.tables.files.rows()}
    assert sources == {"h.md": "front", "q.md": "text", "x.md": None}
    assert parsed(own).reports[0].council is None
    catalogue = load_catalogue(open_store(tmp_path))
    assert (count_without_council(catalogue), count_councils(catalogue)) == (1, 2)


def test_the_given_council_is_only_for_the_papers_that_it_is_given_with(tmp_path):
    archive_of(tmp_path, {"x.md": PLAIN, "y.md": report("Plans", speaking_of("Quarley"))}).close()
    archive = archive_of(tmp_path, {"h.md": report("Budget")}, HARNWELL)
    assert councils(archive) == {"h.md": HARNWELL, "x.md": None, "y.md": None}


def test_the_given_council_is_no_evidence_for_the_only_other_paper(tmp_path):
    archive_of(tmp_path, {"x.md": PLAIN}).close()
    assert councils(archive_of(tmp_path, {"h.md": report("Budget")}, HARNWELL)) == {"h.md": HARNWELL, "x.md": None}


def test_a_council_that_only_a_report_names_is_that_of_the_committees_other_meetings(tmp_path):
    papers = {
        "1/first.md": minutes(council="", body="Council", date=EVENING),
        "1/report.md": report("Plans", f"{QUARLEY} agrees. {speaking_of('Quarley')}"),
        "2/second.md": minutes(council="", body="Council", date="26 March 2031"),
        "3/other.md": minutes(council="", body="Council", date="26 March 2031", present="Di Fir, Ed Yew and Flo Box"),
    }
    found = councils(archive_of(tmp_path, papers))
    assert found == {"first.md": QUARLEY, "report.md": QUARLEY, "second.md": QUARLEY, "other.md": None}


def test_the_next_run_puts_an_older_archive_right(tmp_path):
    papers = {
        "q.md": report("Plans", f"{QUARLEY} agrees. {speaking_of('Quarley')}"),
        "x.md": report("Rents", speaking_of("Ambry")),
    }
    archive_of(tmp_path, OF_HARNWELL).close()
    store = open_store(tmp_path)
    borrowed = {"council": HARNWELL, "council_from": "pack"}
    rows = [store_pack(store, parsed(text), f"/srv/{name}") | {"name": name} for name, text in papers.items()]
    write_chunk(store, new_chunk(), [row | borrowed for row in rows])
    catalogue = load_catalogue(store)

    def as_before(tables):
        return {**tables, "files": tables["files"].drop_columns(["place", "place_is_own"])}

    rewrite_chunks(catalogue, catalogue.chunks_with("files"), as_before)
    mark_unlinked(store)
    update_links(store)
    with agendaparse.open_archive(tmp_path) as archive:
        assert councils(archive) == {"h.md": HARNWELL, "q.md": QUARLEY, "x.md": None}
        assert {row["council"] for row in archive.tables.reports.rows()} == {HARNWELL, QUARLEY, None}


BUSINESS = {"Harnwell": "Pier Repairs", "Quarley": "Market Rents", "Ambry": "Street Lamps", "Sedgeby": "Bus Shelters"}


def papers_of(town, chance):
    """A council's papers for the evening. All have a budget, and each paper may lack the name."""
    name = f"{town} Borough Council"
    heading = chance.choice([name, ""])
    budgets = [report("Budget", speaking_of(town), heading), report("Budget", f"{name} agrees. {speaking_of(town)}")]
    papers = {"budget": chance.choice(budgets), "report": report(BUSINESS[town])}
    if chance.random() < 0.7:
        papers["agenda"] = agenda(chance.choice([name, ""]), "Budget", BUSINESS[town])
    return papers


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("seed", range(15))
def test_no_meeting_has_the_papers_of_two_councils(tmp_path, seed):
    chance = random.Random(seed)
    papers = {}
    for town in chance.sample(sorted(BUSINESS), chance.randint(2, 4)):
        folder = chance.choice(["a", "a", "b"]) if seed % 2 else "a"
        papers |= {f"{folder}/{town}-{kind}.md": text for kind, text in papers_of(town, chance).items()}
    order = chance.sample(sorted(papers), len(papers))
    cut = chance.randrange(1, len(order))
    archive_of(tmp_path / "runs", {path: papers[path] for path in order[:cut]}).close()
    in_runs = archive_of(tmp_path / "runs", {path: papers[path] for path in order[cut:]})
    files = [(row["name"].partition("-")[0], row) for row in in_runs.tables.files.rows()]
    assert all(row["council"] in (None, f"{town} Borough Council") for town, row in files)
    towns = group_pairs((row["meeting"], town) for town, row in files if row["meeting"])
    assert all(len(set(same)) == 1 for same in towns.values())
    assert councils(in_runs) == councils(archive_of(tmp_path / "once", papers))
