"""Files that repeat another whole file, mostly without a meeting. Each folder of one archive is a case."""

import pytest

from agendaparse.archive.linking.files import count_replaced, files_in_conflict
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.corrections import Change, correct
from tests.archive.linking.editions import add, rows_of
from tests.archive.linking.linked_archive import parsed
from tests.matching.files import again, paper
from tests.matching.papers import agenda, minutes, report, tracker, unnamed

# Case → the files in the order in which they are saved, the turns of those that stay, and whether they conflict.
CASES = {
    "downloaded over": ([("a.md", paper("Pier")), ("a.md", again(paper("Pier")))], [1], False),
    "downloaded elsewhere": ([("a.md", paper("Dock")), ("x/b.md", again(paper("Dock")))], [0], False),
    "revised": ([("a.md", paper("Quay")), ("a.md", paper("Quay", 550))], [1], False),
    "revised by name": ([("a.md", paper("Lido")), ("a v2.md", paper("Lido", 550))], [1], False),
    "revised beside": ([("a.md", paper("Weir")), ("a (1).md", paper("Weir", 550))], [0, 1], True),
    "another name": ([("a.md", paper("Mill")), ("b v2.md", paper("Mill", 550))], [0, 1], True),
    "another date": ([("a.md", paper("Ford")), ("a.md", paper("Ford", date="2 July 2030"))], [0, 1], False),
    "another title": ([("a.md", paper("Park")), ("a.md", paper("Pond"))], [0, 1], False),
    "undated": ([("a.md", paper("Barn", date="")), ("a.md", paper("Barn", 550, ""))], [0, 1], True),
    "two addresses of one script": (
        [("get.aspx?id=1", paper("Yard", date="")), ("get.aspx?id=2", paper("Yard", 550, ""))], [0, 1], False,
    ),
    "undated, superseded": (
        [("a superseded.md", paper("Hall", date="")), ("a.md", paper("Hall", 550, ""))], [1], False,
    ),
    "revised over one of two copies": (
        [("a.md", paper("Moat")), ("a (1).md", again(paper("Moat"))), ("a.md", paper("Moat", 550))], [2], False,
    ),
    "put back": ([("a.md", paper("Keep")), ("a.md", paper("Keep", 550)), ("a.md", again(paper("Keep")))], [2], False),
    "conflict settled": (
        [("a.md", paper("Lock")), ("a (1).md", paper("Lock", 550)), ("a v2.md", paper("Lock", 600))], [2], False,
    ),
    "same quarter": ([("a.md", tracker("Roads")), ("a.md", tracker("Roads", "Red"))], [1], False),
    "next quarter": (
        [("a.md", tracker("Homes")), ("a.md", tracker("Homes", "Red", "Quarter 2 2030/31"))], [0, 1], False,
    ),
    "only a year": (
        [("a.md", tracker("Waste", "Green", "2030/31")), ("a.md", tracker("Waste", "Red", "2030/31"))], [0, 1], True,
    ),
    "maps": ([("a.md", "Crown copyright 2030"), ("b.md", again("Crown copyright 2030"))], [0, 1], False),
    "two meetings": (
        [("2030-01-08/a.md", tracker("Trees")), ("2030-02-05/a.md", again(tracker("Trees")))], [0, 1], False,
    ),
    "front sheet over its pack": (
        [("a.md", unnamed(agenda("Kiln")) + "\n---\n\n" + paper("Kiln")), ("a.md", unnamed(agenda("Kiln")))],
        [1], True,
    ),
    "converted": ([("a.pdf", paper("Gate")), ("a.md", paper("Gate") + "\nPrinted copy")], [0], False),
    "converted from another edition": ([("a.pdf", paper("Well")), ("a.md", paper("Well", 550))], [0, 1], True),
    "text of another report": ([("a.pdf", paper("Farm")), ("a.md", paper("Wood"))], [0, 1], False),
    "text of another tracker": ([("a.pdf", tracker("Buses")), ("a.md", tracker("Trams", "Red"))], [0, 1], False),
    "text with one more sum": ([("a.pdf", paper("Pump")), ("a.md", paper("Pump") + "\nAnd £70.")], [0, 1], True),
    "text with one more sentence": (
        [("a.pdf", paper("Tarn")), ("a.md", paper("Tarn").replace("options.", "options. The tenant objects."))],
        [0, 1], True,
    ),
    "converted, with a misread word": (
        [("a.pdf", paper("Mere")), ("a.md", paper("Mere").replace("options", "optlons") + "\nCopy")], [0], False,
    ),
    "text of another council": (
        [("a.pdf", report("Fees", "fees rise")), ("a.md", report("Fees", "fees rise").replace("Elmbury", "Ashwick"))],
        [0, 1], False,
    ),
    "converted, with a split word": ([("a.pdf", paper("Towpath")), ("a.md", paper("Tow path") + "\nCopy")], [0], False),
    "converted, another status": ([("a.pdf", tracker("Ports")), ("a.md", tracker("Ports", "Red"))], [0, 1], True),
}  # fmt: skip


@pytest.fixture(scope="module")
def outcome(tmp_path_factory):
    """The packs that stay, and those with a warning."""
    folder = tmp_path_factory.mktemp("archive")
    for turn in range(3):
        saved = ((case, *files[turn]) for case, (files, _, _) in CASES.items() if turn < len(files))
        add(folder, {f"/{case}/{name}": text for case, name, text in saved})
    warned = rows_of(folder, "select pack from diagnostics where code = 'editions-conflict'")
    return rows_of(folder, "select pack from sections"), warned


@pytest.mark.parametrize("case", CASES)
def test_which_files_stay(outcome, case):
    files, kept, conflict = CASES[case]
    shown, warned = outcome
    packs = [parsed(text).source.sha256 for _, text in files]
    assert [turn for turn, pack in enumerate(packs) if pack in shown] == kept
    assert [turn for turn, pack in enumerate(packs) if pack in warned] == (kept if conflict else [])


def test_the_item_of_a_copy_is_left_out(tmp_path):
    add(tmp_path, {"/1/a.md": paper("Pier"), "/2/a.md": again(paper("Pier"))})
    assert rows_of(tmp_path, "select title from items") == ["Pier"]
    assert rows_of(tmp_path, "select title from all_reports") == ["Pier", "Pier"]


def test_text_beside_a_pdf_keeps_an_item_that_the_pdf_lacks(tmp_path):
    add(tmp_path, {"/m/a.pdf": agenda("Budget"), "/m/a.md": agenda("Budget", "Tolls")})
    assert rows_of(tmp_path, "select title from agenda_items") == ["Apologies", "Budget", "Tolls"]


def test_a_correction_is_kept_or_warned_of(tmp_path):
    def corrected(text):
        path, read = "reports[0].recommendations[0].text", "That £400 be spent."
        change = Change(action="correct", path=path, read=read, value="That £400 be lent.", record={"text": read})
        return correct(parsed(text), [change])

    texts = {"/1/a.md": paper("Pier"), "/2/a.md": paper("Dock"), "/3/a.md": report("Quay", "£400 be spent")}
    add(tmp_path, {source: corrected(text) for source, text in texts.items()})
    later = again(paper("Pier")), paper("Dock", 550), report("Quay", "£600 be spent")
    add(tmp_path, dict(zip(texts, later, strict=True)))
    query = "select title, text, needs_review and list_contains(review_reasons, 'editions-conflict') from reports"
    assert rows_of(tmp_path, f"{query} join recommendations using (pack) join files using (pack)") == [
        ("Dock", "That £550 be spent.", True), ("Pier", "That £400 be lent.", False),
        ("Quay", "That £600 be spent.", True),
    ]  # fmt: skip
    catalogue = load_catalogue(open_store(tmp_path))
    assert (files_in_conflict(catalogue), count_replaced(catalogue)) == (((), ("a.md", "a.md")), 2)


@pytest.mark.parametrize(("reports", "kept"), [(["Pier"], "sold"), (["Pier", "Quay", "Dock"], "lent")])
def test_a_correction_does_not_keep_a_pack_from_which_a_report_was_taken_out(tmp_path, reports, kept):
    def pack(*titles):
        return "\n---\n\n".join([agenda("Pier", "Quay"), *(report(title, f"{title} be sold") for title in titles)])

    path, read = "reports[0].recommendations[0].text", "That Pier be sold."
    change = Change(action="correct", path=path, read=read, value="That Pier be lent.", record={"text": read})
    add(tmp_path, {"/m/pack.md": correct(parsed(pack("Pier", "Quay")), [change])})
    add(tmp_path, {"/m/pack.md": pack(*reports)})
    assert rows_of(tmp_path, "select title from reports") == sorted(reports)
    assert f"That Pier be {kept}." in rows_of(tmp_path, "select text from recommendations")


def test_a_report_beside_its_agenda_needs_no_council(tmp_path):
    add(tmp_path, {"/m/pier.md": paper("Pier Lease")})
    add(tmp_path, {"/m/agenda.md": unnamed(agenda("Pier Lease"))})
    [key] = rows_of(tmp_path, "select meeting_key from meetings")
    assert rows_of(tmp_path, "select meeting_key, item_id from recommendations") == [(key, f"{key}|2")]


def test_a_collection_of_several_councils_is_not_the_folder_of_its_only_agenda(tmp_path):
    earlier = minutes({"Ferry": "it be sold"}, day=1)
    others = {"/m/a.md": earlier, "/m/b.md": earlier.replace("Elmbury", "Harnwell")}
    add(tmp_path, {"/m/agenda.md": unnamed(agenda("Pier Lease")), "/m/pier.md": paper("Pier Lease", date=""), **others})
    assert rows_of(tmp_path, "select meeting_key from reports") == [None]


@pytest.mark.parametrize(
    ("cost", "total"),
    [("£2,000", 3000), ("£5,000", 9000), ("£2,000 |\n| for Ashby |", 6000)],
    ids=["same", "another sum", "another place"],
)
def test_an_appendix_alone_and_in_its_pack(tmp_path, cost, total):
    appendix = "# Appendix A - Seafront Schemes\n\n| Scheme | Cost |\n|-|-|\n| New decking | £1,000 |\n| Lamps | {} |\n"
    pack = "\n---\n\n".join((agenda("Pier Lease"), report("Pier Lease", "it be let"), appendix.format("£2,000")))
    add(tmp_path, {"/m/pack.md": pack, "/m/appendix.md": appendix.format(cost)})
    assert rows_of(tmp_path, "select sum(pounds) from table_cells") == [total]
