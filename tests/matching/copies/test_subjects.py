"""Papers on one form stay apart, and editions of one paper do not, when the records of a meeting are compared."""

import pytest

from agendaparse.matching.copies.editions import Edition
from agendaparse.matching.copies.records import find_copies
from agendaparse.matching.copies.subjects import Subject, name_other_periods
from tests.matching.files import LIST, PLAN, again, file_of, pack_of, paper, result_of
from tests.matching.papers import agenda, minutes, tracker

ROADS = tracker("Roads")
QUAY, ELM = paper(about="the Quay"), paper(about="the Elm")
MINUTES = minutes({"Pier": "it be let"})


def verdict(old, new, kind):
    for copy in find_copies([Edition(old, kind), Edition(new, kind)]):
        if not copy.is_kept:
            return "one"
        if copy.conflicts:
            return "conflict"
    return "two"


def fields(line, *values):
    return [paper(field=line.format(value)) for value in values]


def decision_for(recipient, top=""):
    pack = result_of(paper(about=recipient, top=top))
    decided = pack.reports[0].model_copy(update={"decision": f"To pay {recipient}."})
    return pack.model_copy(update={"reports": (decided,)})


SAVED_OVER = {
    "ward": (*fields("Wards affected: {}", "Quay", "Elm"), "reports", "two"),
    "division": (*fields("Electoral division: {}", "Quay", "Elm"), "reports", "two"),
    "longer ward": (*fields("Wards affected: {}", "Quay", "Quay North"), "reports", "two"),
    "shorter ward": (*fields("Wards affected: {}", "Old Quay", "Quay"), "reports", "two"),
    "ward in full": (*fields("Wards affected: {}", "Quay", "Quay Ward"), "reports", "one"),
    "wrapped ward": (*fields("Wards affected: {}", "Quay\n\n## North", "Quay North"), "reports", "one"),
    "wards in capitals": (*fields("Wards affected: {}", "QUAY", "QUAY AND ELM"), "reports", "one"),
    "ward in a revision": (paper(field="Ward: Quay"), paper(field="Ward: Elm", top="REVISED"), "reports", "conflict"),
    "redacted applicant": (*fields("Applicant: {}", "Jo Teal", "[redacted]"), "reports", "one"),
    "redacted recipient": (paper(to="Jo Teal"), paper(to="REDACTED"), "reports", "one"),
    "house number": (*fields("Site address: {} Weir Road", 2, 4), "reports", "two"),
    "house in a decision": (paper(to="mend 2 Weir Road"), paper(to="mend 4 Weir Road"), "reports", "two"),
    "lettered house": (paper(to="mend 2a Old Mill Close"), paper(to="mend 2b Old Mill Close"), "reports", "two"),
    "house in a title": (paper("Wall at 2 Weir Road"), paper("Wall at 4 Weir Road"), "reports", "two"),
    "house that starts a title": (paper("2 Weir Road"), paper("4 Weir Road"), "reports", "two"),
    "house in the text": (paper(about="2 Weir Road"), paper(about="4 Weir Road"), "reports", "conflict"),
    "house in a revision": (
        paper(to="mend 2 Weir Road"),
        paper(to="mend 4 Weir Road", top="REVISED"),
        "reports",
        "conflict",
    ),
    "one more house": (paper(to="mend 2 Weir Road"), paper(to="mend 2 Weir Road and 4 Weir Road"), "reports", "one"),
    "a second number": (paper(to="mend 2 Weir Road"), paper(to="mend 2 and 4 Weir Road"), "reports", "one"),
    "a range of houses": (paper(to="mend 4 Weir Road"), paper(to="mend 2-4 Weir Road"), "reports", "one"),
    "a street in full": (paper(to="mend 2 Weir Rd"), paper(to="mend 2 Weir Road"), "reports", "one"),
    "house with a comma": (paper(to="mend 2, Weir Road"), paper(to="mend 4, Weir Road"), "reports", "two"),
    "another sum for a house": (*(paper(pounds=sum, to="mend 2 Weir Road") for sum in (4, 9)), "reports", "one"),
    "another count": (paper(to="buy 2 benches"), paper(to="buy 4 benches"), "reports", "one"),
    "another number of a part": (paper(about="Phase 2 Weir Road"), paper(about="Phase 4 Weir Road"), "reports", "one"),
    "site of a list": (*(f"Site: {site}\n\n{LIST}" for site in ("Quay", "Mill")), "sections", "two"),
    "payee": (LIST, LIST.replace("Teal", "Wren"), "sections", "conflict"),
    "recipient": (paper(to="Elm Scouts"), paper(to="Quay Rowers"), "reports", "conflict"),
    "recipient in a revision": (paper(to="Elm"), paper(to="Quay", top="REVISED REPORT"), "reports", "conflict"),
    "place": (QUAY, ELM, "reports", "conflict"),
    "heading": (*(f"# Payments\n\n## {ward}\n\n{LIST}" for ward in ("QUAY", "ELM")), "sections", "conflict"),
    "row": (ROADS.replace("cliff", "Quay"), ROADS.replace("cliff", "Elm"), "rag_tables", "conflict"),
    "one more ward": (*fields("Wards affected: {}", "Quay", "Quay and Elm"), "reports", "one"),
    "one ward fewer": (*fields("Wards affected: {}", "Quay and Elm", "Quay"), "reports", "one"),
    "first word": (*(f"{line} are due this week.\n\n{LIST}" for line in ("These", "Several")), "sections", "one"),
    "site in minutes": (*(f"{MINUTES}Site: {site}\n" for site in ("Quay", "Mill")), "minutes", "one"),
    "pack over its report": (QUAY, pack_of(ELM), "reports", "one"),
    "report over its pack": (pack_of(QUAY), ELM, "reports", "one"),
    "recipient in a decision": (decision_for("Elm"), decision_for("Quay", top="REVISED"), "reports", "conflict"),
    "all wards": (*fields("Wards affected: {}", "all", "Quay"), "reports", "one"),
    "one name fewer": (QUAY, paper(), "reports", "one"),
    "month": (paper(about="it in March"), paper(about="it in April"), "reports", "one"),
    "mark": (paper(top="Status: Draft"), paper(top="Status: Final"), "reports", "one"),
    "author": (paper(), paper().replace("Place", "Finance"), "reports", "one"),
    "split name": (paper(about="the Towpath"), paper(about="the Tow Path"), "reports", "one"),
    "place in a revision": (QUAY, paper(about="the Elm", top="REVISED REPORT"), "reports", "one"),
    "place in a pack": (pack_of(QUAY), pack_of(ELM), "reports", "one"),
    "lead officer": (PLAN, PLAN.replace("Ann Ash", "Cy Oak"), "work_plans", "one"),
    "venue": (*(agenda("Pier", note=f"Location: {hall} Hall") for hall in ("Quay", "Oak")), "sections", "one"),
}
BESIDE = {
    "place": ("1.md", QUAY, "2 FINAL.md", ELM, "reports", "two"),
    "ward": ("1.md", paper(field="Ward: Quay"), "2.md", paper(field="Ward: Elm", top="REVISED"), "reports", "two"),
    "place in a draft": ("1.md", paper(about="the Quay", top="DRAFT"), "2.md", ELM, "reports", "conflict"),
    "recipient in a revision": (
        "1.md",
        paper(to="Elm"),
        "2.md",
        paper(to="Quay", top="REVISED"),
        "reports",
        "conflict",
    ),
    "recipient in a pack": ("1.md", paper(to="Elm"), "2.md", pack_of(paper(to="Quay")), "reports", "conflict"),
    "unrelated names": ("north.md", paper(), "south FINAL.md", paper(pounds=550), "reports", "conflict"),
    "named after its title": ("pier.md", paper(), "cabinet FINAL.md", paper(pounds=550), "reports", "one"),
    "names of packs": ("public.md", pack_of(paper()), "june v2.md", pack_of(paper(pounds=550)), "reports", "one"),
    "marked pack": ("north.md", paper(), "south v2.md", pack_of(paper(pounds=550)), "reports", "one"),
    "marked report": ("north.md", pack_of(paper()), "south v2.md", paper(pounds=550), "reports", "one"),
    "next month": ("May.md", LIST, "June.md", again(LIST), "sections", "two"),
    "dated": ("May.md", paper(), "June.md", again(paper()), "reports", "one"),
    "one table": ("1.md", f"{ROADS}\nThis is for Quay.", "2.md", f"{ROADS}\nThis is for Elm.", "rag_tables", "one"),
    "text with another member": ("a.pdf", MINUTES, "a.md", MINUTES.replace("Bo Elm", "Cy Oak"), "minutes", "conflict"),
    "PDF with another member": ("a.pdf", MINUTES, "b.pdf", MINUTES.replace("Bo Elm", "Cy Oak"), "minutes", "one"),
}


@pytest.mark.parametrize("case", SAVED_OVER)
def test_a_paper_that_is_saved_over_another(case):
    first, second, kind, expected = SAVED_OVER[case]
    old = file_of(first)
    assert verdict(old, file_of(second, over=old), kind) == expected


@pytest.mark.parametrize("case", BESIDE)
def test_papers_with_two_names(case):
    name, text, other_name, other_text, kind, expected = BESIDE[case]
    files = file_of(text, name), file_of(other_text, other_name)
    assert verdict(*files, kind) == verdict(*reversed(files), kind) == expected


def test_a_replaced_report_differs_even_if_only_in_wording():
    old = file_of(paper())
    [copy] = find_copies([Edition(file, "reports") for file in (old, file_of(paper(about="the sea"), over=old))])
    assert copy.differs == ["different wording"]


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("payments_may", "payments_june", True),
        ("tracker-q1", "tracker-q2", True),
        ("TrackerQ1", "TrackerQ2", True),
        ("Q1 2030", "Q1 2031", True),
        ("list-2030-05", "list-2030-06", True),
        ("list spring", "list summer", True),
        ("list May", "list May 2030", False),
        ("list May", "list", False),
        ("scan 2014", "scan 2015", False),
    ],
)
def test_periods_in_file_names(first, second, expected):
    assert name_other_periods([f"{first}.pdf"], [f"{second}.pdf"]) == expected


def test_minutes_are_not_told_apart_by_their_sites_or_file_names():
    quay, mill = (
        Subject(Edition(file_of(f"{MINUTES}\n\nSite: {site}\n", f"{site}.md"), "minutes")) for site in ("Quay", "Mill")
    )
    assert not quay.is_other_than(mill)
    assert not quay.has_unrelated_file_name(mill)


def test_a_ward_that_was_still_to_be_confirmed_is_no_other_ward():
    first, second = (Subject(Edition(file_of(text), "reports")) for text in fields("Wards affected: {}", "TBC", "Quay"))
    assert not first.has_other_field(second)
