"""The known limits of linking. Each row has some papers, a query and the right answer."""

import pytest

from tests.archive.limits import ELM, MEMBERS, PIER, agenda, answer, minutes, report
from tests.support.limits import known_limit

HELD = "select count(*) from meetings where not_held is null"
COUNCILS = "select distinct council from meetings"
DECISIONS = "select text from resolutions"
RECOMMENDED = "select text from recommendations"
JULY = "2 July 2030"
PAPER = "That the pier be let to {} for ten years at the rent that the surveyor has advised."

MEETINGS = [
    ([("a.md", agenda(top="# THIS MEETING HAS BEEN CANCELLED"))], HELD, [0]),
    known_limit(
        [("a.md", agenda()), ("n.md", f"# {ELM}\n\nThe Harbour session of 4 June 2030 has been cancelled.")],
        HELD,
        [0],
        reason='A notice of cancellation must be about "the meeting" or "this committee".',
    ),
    known_limit(
        [("a.md", agenda(top="# CYFARFOD WEDI'I GANSLO"))],
        HELD,
        [0],
        reason='Words such as "cancelled", "draft" and "revised" are known only in English.',
    ),
    known_limit(
        [("a.md", agenda() + "\n\n## Note\n\nThis meeting has been cancelled.")],
        HELD,
        [0],
        reason='"Cancelled", "draft" and "revised" count only at the top of a paper or in its file name.',
    ),
    known_limit(
        [("Postponed meeting.md", agenda(date=JULY))],
        HELD,
        [1],
        reason='The new agenda is taken for moved if its heading or file name says only "Postponed meeting".',
    ),
    known_limit(
        [("first.md", agenda()), ("second.md", agenda().replace("7 pm", "9 pm"))],
        HELD,
        [2],
        reason="Two agendas with one date and the same items are one meeting, unless there are two sets of minutes.",
    ),
    known_limit(
        [("a/agenda.md", agenda(council="")), ("b/minutes.md", minutes(council=""))],
        HELD,
        [1],
        reason="Without a council, an agenda with no members and no reports beside it is apart from its minutes.",
    ),
    known_limit(
        [("a.md", agenda(council="")), ("Cancelled.md", agenda(council="", top="# THIS MEETING HAS BEEN CANCELLED"))],
        HELD,
        [0],
        reason="Without a council, a cancellation is not applied to the agenda.",
    ),
]

NAMES_OF_COUNCILS = [
    ([("a.md", minutes()), ("b.md", minutes(date=JULY, council=""))], COUNCILS, [ELM]),
    known_limit(
        [("a.md", minutes()), ("b.md", agenda(date=JULY, council="Elmbruy Town Council"))],
        COUNCILS,
        [ELM],
        reason="A misprinted council is not corrected in a paper without members, unless `--council` was given and "
        "has a paper of that date.",
    ),
    known_limit(
        [("a.md", minutes()), ("b.md", agenda(date=JULY, council="Elmbury-on-Sea Town Council"))],
        COUNCILS,
        [ELM],
        reason="A longer or shorter name stays a council of its own if no paper with that name lists members.",
    ),
    known_limit(
        [("june/a.md", minutes()), ("july/b.md", agenda(date=JULY, council=""))],
        COUNCILS,
        [ELM],
        reason="A paper without a council or members takes a council only from its folder, or a page that links to it.",
    ),
]

EDITIONS = [
    (
        [("r.md", report(text=PAPER.format("Oak Ltd"))), ("r.md", report(text=PAPER.format("Oak Ltd") + " Soon."))],
        "select count(*) from reports",
        [1],
    ),
    known_limit(
        [("m.md", "# APPROVED\n\n" + minutes()), ("m.md", minutes((PIER[0], "RESOLVED that the pier be sold.")))],
        DECISIONS,
        ["that the pier be sold."],
        reason='A paper that says "revised" or "approved" wins over a file that was saved over it and adds words.',
    ),
    known_limit(
        [("m.md", minutes()), ("m2.md", minutes(present=MEMBERS.replace("Di Dale", "Flo Fir")))],
        "select count(*) > 0 from diagnostics where code like '%differ%' or code like '%conflict%'",
        [True],
        reason="Editions of minutes that differ only in attendance give no warning; `copies.differs` shows it.",
    ),
    known_limit(
        [("r.md", report(date="4 June 2003")), ("r.md", report(background="It is sound."))],
        "select count(*) from reports",
        [1],
        reason="A file that adds a word, and has another date or title or no date, is the next paper of a series.",
    ),
    known_limit(
        [("one.md", report(date="")), ("two.md", report(date="", text="That the pier be let at once."))],
        "select count(*) from reports",
        [1],
        reason='An undated revision stays beside its earlier edition until a file name says "revised" or "superseded".',
    ),
    known_limit(
        [("one.md", report(text=PAPER.format("Ann Asch"))), ("two.md", report(text=PAPER.format("Ann Ash")))],
        "select count(*) from reports",
        [1],
        reason="Editions in two files both stay if each has a name that the other lacks, even a misprinted one.",
    ),
    known_limit(
        [("r.md", report(text=PAPER.format("the scouts"))), ("r.md", report(text=PAPER.format("the guides")))],
        "select count(*) from reports",
        [2],
        reason="Reports under one file name hide one another if they differ only in a recipient without a capital.",
    ),
    known_limit(
        [("r.md", report(text=PAPER.format("12 Quayside"))), ("r.md", report(text=PAPER.format("14 Quayside")))],
        "select count(*) from reports",
        [2],
        reason='So do reports that differ only in the number of a house whose street has no word such as "Road".',
    ),
]

SECRET = "select count(*) from paragraphs where text like '%Zed Quill%'"
NAMED, REDACTED = PAPER.format("Zed Quill"), PAPER.format("[redacted]")

REDACTIONS = [
    ([("pier.md", report(text=NAMED)), ("pier-redacted.md", report(text=REDACTED))], SECRET, [0]),
    known_limit(
        [("pack.md", agenda() + "\n\n" + report(text=NAMED)), ("pier-redacted.md", report(text=REDACTED))],
        SECRET,
        [0],
        reason="A redacted copy of one paper does not withdraw a pack that has the original.",
    ),
    known_limit(
        [
            ("approved.md", "# APPROVED\n\n" + minutes((PIER[0], f"RESOLVED {NAMED}"))),
            ("draft.md", "# DRAFT\n\n" + minutes((PIER[0], f"RESOLVED {REDACTED}"))),
        ],
        SECRET,
        [0],
        reason="A redacted draft does not withdraw the approved edition.",
    ),
    known_limit(
        [("pier.md", report(text=NAMED)), ("pier-redacted.md", report(text=REDACTED, background="It is sound."))],
        SECRET,
        [0],
        reason="A redacted copy under another name withdraws its original only if it adds no word.",
    ),
    known_limit(
        [("private/pier.md", report(text=NAMED, date="")), ("public/lease.md", report(text=REDACTED, date=""))],
        SECRET,
        [0],
        reason='A redacted report must lie beside its original and be named after it, as in "pier-redacted.pdf".',
    ),
    known_limit(
        [("m.md", minutes(present=f"{MEMBERS}, Zed Quill")), ("m.md", minutes(present=f"{MEMBERS}, Z Quill"))],
        "select count(*) from persons where list_contains(spellings, 'Zed Quill')",
        [0],
        reason="`persons.spellings` may have a spelling that only a withdrawn file prints.",
    ),
]

MATTERS = "select count(distinct matter_id) from items"

ITEMS = [
    known_limit(
        [
            ("a.md", minutes(("Boundary Hedge", "RESOLVED that the hedge at Mill Field be cut."))),
            ("b.md", minutes(("Boundary Hedge", "RESOLVED that the hedge at Quay Green be cut."), date=JULY)),
        ],
        MATTERS,
        [2],
        reason="Two sites are one matter if only the text names them, under a title that is not known as general.",
    ),
    known_limit(
        [
            ("a.md", agenda()),
            ("b.md", agenda("Apologies", "Moorings", date=JULY)),
            ("r.md", report()),
            ("x.md", "# Appendix A\n\nThe plan of the pier shows the deck and the steps."),
        ],
        "select count(*) from files where name = 'x.md' and item_id is not null",
        [1],
        reason="In a folder of many meetings, earlier minutes and appendices that no report lists get no item.",
    ),
]


@pytest.mark.parametrize(("saves", "sql", "expected"), [*MEETINGS, *NAMES_OF_COUNCILS, *EDITIONS, *REDACTIONS, *ITEMS])
def test_linking_gives_the_right_answer(tmp_path, saves, sql, expected):
    assert answer(tmp_path, saves, sql) == expected
