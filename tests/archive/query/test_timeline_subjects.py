"""The latest decision of a timeline is one on its subject."""

import pytest

from tests.archive.papers import archive_of, minutes

FIRST = minutes(("Harbour Wall Plan", "RESOLVED that the Harbour Wall Plan be adopted."), date="7 May 2030")
ROWS = "Ash Ltd £12.50 for ink; Elm Ltd £40.00 for copies of the Harbour Wall Plan."


def timeline_of(folder, title, text, words="harbour wall plan"):
    return archive_of(folder, {"may.md": FIRST, "june.md": minutes((title, text))}).timeline(words)


def latest(timeline):
    return next(line for line in str(timeline).splitlines() if line.startswith("Latest decision found: "))[23:]


@pytest.mark.parametrize(
    ("title", "text", "is_about"),
    [
        ("Works", "RESOLVED that the plan for the harbour wall be printed.", True),
        (
            "Works",
            "RESOLVED that the plan of the park be sent to the owner of the old garden wall at the harbour.",
            False,
        ),
        ("Harbour Dues, Mooring Fees, Garden Wall and the Five Year Business Plan", "RESOLVED to agree.", False),
        ("Office", f"RESOLVED that these invoices be paid: {ROWS}", False),
        ("Office", f"RESOLVED that the cheques be signed as follows. {ROWS}", False),
        ("Office", f"RESOLVED to sign cheques to Oak £1.50, Yew £2.50, Fir £3.50, {ROWS}", False),
        (
            "Minutes",
            "RESOLVED that they be signed as a true record, with the Harbour Wall Plan added to item 2.",
            False,
        ),
        ("Office", f"RESOLVED: Oak £1.50, Yew £2.50, Fir £3.50, {ROWS} The payments were agreed.", False),
        ("Finance", "Elm Ltd is owed £40 for the Harbour Wall Plan. RESOLVED that all payments be made.", False),
        ("Office", "Elm Ltd is owed £40 for the Harbour Wall Plan. RESOLVED that the above invoices be paid.", False),
        ("Office", "Elm Ltd has finished the Harbour Wall Plan. RESOLVED that its invoice be paid.", True),
        ("Office", "RESOLVED that the invoice of £40 for the Harbour Wall Plan be paid.", True),
        ("Office", "RESOLVED to spend £90 on the Harbour Wall Plan, in two payments: £40 and £50.", True),
        ("Office", f"RESOLVED to pay the following: {ROWS}", False),
        ("Office", f"RESOLVED that the following accounts be approved: {ROWS}", False),
        ("Office", f"RESOLVED to approve the payment schedule: {ROWS}", False),
        ("Office", f"RESOLVED that these direct debits be approved: {ROWS}", False),
        ("Finance", "The Harbour Wall Plan is late. RESOLVED that the invoice be withheld.", True),
        ("Finance", f"RESOLVED to set the budget, with payments to Oak £1.50, Yew £2.50, Fir £3.50, {ROWS}", True),
        ("Office", "RESOLVED (a) that these bills be paid: Ash £12.50; (b) that the Harbour Wall Plan be sold.", True),
        ("Minutes", "RESOLVED that they be signed as a true record, and that the Harbour Wall Plan be sold.", True),
        ("Office", "The Harbour Wall Plan was checked. RESOLVED that the survey be accepted as accurate.", True),
        ("Harbour Wall", "RESOLVED that a surveyor be paid £900 from the reserves to draw up a plan.", True),
        ("Office", f"RESOLVED to make these grant payments: {ROWS}", True),
        ("Office", "RESOLVED to pay these invoices for the Harbour Wall Plan: Ash Ltd £12.50; Elm Ltd £40.00.", True),
    ],
)
def test_scattered_words_and_routine_approvals_decide_nothing(tmp_path, title, text, is_about):
    expected = f"4 Jun 2030, under “{title}”" if is_about else "7 May 2030"
    assert latest(timeline_of(tmp_path, title, text)) == f"taken by Cabinet on {expected}"


def test_words_that_no_paper_has_side_by_side_may_be_far_apart(tmp_path):
    text = "RESOLVED that the kiosk, which has stood empty since the storms of the winter, be given a new roof."
    assert "4 Jun 2030" in latest(timeline_of(tmp_path, "Works", text, "kiosk roof"))


@pytest.mark.parametrize(
    ("title", "text", "outcome", "verb"),
    [
        ("Harbour Wall Plan", "RESOLVED that the plan be deferred to July.", "deferred", "deferred"),
        (
            "Harbour Wall Plan",
            "RESOLVED that ink be bought and a decision on the map be deferred.",
            "resolved",
            "taken",
        ),
        ("Harbour Wall Plan", "RECOMMENDED to Council that the matter be deferred.", "recommended", "recommended"),
        ("Harbour Wall Plan", "RESOLVED that the plan be approved and the launch deferred.", "resolved", "taken"),
        (
            "Matters Arising",
            "Ink – It was agreed to buy some.\n\nHarbour Wall Plan – It was agreed to defer this item.",
            "deferred",
            "deferred",
        ),
    ],
)
def test_a_deferral_is_called_one(tmp_path, title, text, outcome, verb):
    found = timeline_of(tmp_path, title, text)
    assert found.events[-1].outcome == outcome
    assert latest(found).startswith(f"{verb} by Cabinet on 4 Jun 2030")


def test_the_key_to_matter_numbers_needs_a_number_in_sight(tmp_path):
    passing = ("Ferry Fares", "The kiosk sells tickets.")
    papers = {
        "may.md": minutes(("Kiosk Lease", "It ends soon."), passing, date="7 May 2030"),
        "june.md": minutes(("Painting the Old Kiosk Door", "It is done."), passing),
    }
    found = archive_of(tmp_path, papers).timeline("kiosk")
    assert found.matter_numbers
    assert "matter number" not in str(found)
