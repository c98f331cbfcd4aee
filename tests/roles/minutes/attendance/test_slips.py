"""One slip in a list of people costs at most the entries that it is in."""

import random
from itertools import islice

import pytest

from agendaparse.grammar.names.members import members_in
from tests.extractors.minutes.build import minutes_of

GIVEN = "Ann Bo Cy Di Eve Hal Ida Olu Wei Zofia".split()
SURNAMES = "Ash Elm Fir Oak Yew Nowak Adeyemi McPine O'Larch Lloyd-Box".split()
STYLES = {  # the words before the first name, and how each name is printed
    "Cllrs Ann Ash": ("Cllrs ", "{given} {surname}"),
    "Councillors A Ash": ("Councillors ", "{initial} {surname}"),
    "Cllrs. Ash": ("Cllrs. ", "{surname}"),
    "Cllr Ann Ash": ("", "Cllr {given} {surname}"),
    "Cllr. A. Ash": ("", "Cllr. {initial}. {surname}"),
    "Mrs A Ash": ("", "Mrs {initial} {surname}"),
    "A. Ash": ("", "{initial}. {surname}"),
    "Ann Ash": ("", "{given} {surname}"),
}
SEPARATORS = [",", " ,", ",, ", "; ", ". ", " / ", "/", " & ", " and ", ", and ", " + ", ": ", " | ", " "]
ENTRIES = [
    "{} (North Ward", "{} North Ward)", "{} (Treasurer | North Ward)", "{} {{HDC}}", "{} [ill", "{}(HDC)", "{}*",
    "{} until 8.15pm", "{} who was unwell", "{} from Hazel Moor", "{} - on holiday", "{} Treasurer",
    "{} (see below) too", "{} – Cabinet Member for Parks", "{} (Treasurer)", "Cde. {}", "Burgess {}",
    "latterly {}", "one vacancy", "???",
]  # fmt: skip
STEP = 4  # each reader meets each slip in two of the styles
MINUTES = """# Hazelmoor Parish Council
Minutes of the meeting held on 3 March 2031 at 7.00 pm
{top}
**1. Apologies**
{item}
**2. Minutes**
They were signed.
"""
OTHERS = "Present: Cllrs Tom Reed (Chair), Sue Lime and Kit Sage"


def attendees(top, item="None."):
    found = minutes_of(MINUTES.format(top=top, item=item)).attendance
    return {(one.person.name, one.status) for one in found}


def voters(text):
    present = ", ".join(f"Cllr {given} {surname}" for given, surname in zip(GIVEN, SURNAMES, strict=True))
    vote = (
        f"Cllr Ash moved, seconded by Cllr Elm, that they be signed.\nFor: {text}\nAgainst: Cllr Reed\nIt was carried."
    )
    minutes = minutes_of(MINUTES.format(top=f"Present: {present}", item="None.") + vote)
    votes = [motion.vote for item in minutes.items for motion in item.motions if motion.vote]
    return {(one.name, "for") for vote in votes for one in vote.ayes.people}


READERS = {
    "present": lambda text: attendees(f"Present: {text}"),
    "below its label": lambda text: attendees(f"**Present**\n{text}"),
    "apologies": lambda text: attendees(f"{OTHERS}\nApologies: {text}"),
    "an item": lambda text: attendees(OTHERS, f"{text}."),
    "a sentence": lambda text: attendees(OTHERS, f"Apologies were received from {text}."),
    "membership": lambda text: {(one.name, "member") for one in members_in(text, trusted=True)},
    "a vote": voters,
}


def slips(style, seed):
    """Yield a list, the same list with one slip, and the surnames of the entries that the slip touches."""
    chance = random.Random(f"{style} {seed}")
    lead, form = STYLES[style]
    for slip in [*SEPARATORS, *ENTRIES, "no space"]:
        surnames = chance.sample(SURNAMES, chance.randint(5, 7))
        names = zip(chance.sample(GIVEN, len(surnames)), surnames, strict=True)
        entries = [form.format(given=given, initial=given[0], surname=surname) for given, surname in names]
        gaps = [lead, *[", "] * (len(entries) - 2), chance.choice([", ", " and "])]
        clean = "".join(map(str.__add__, gaps, entries))
        at = chance.randrange(1, len(entries))
        if slip in SEPARATORS:
            gaps[at], touched = slip, surnames[at - 1 : at + 1]
        elif slip == "no space":
            gaps[0], entries[0], touched = lead.strip(), entries[0].replace(" ", "", not lead), surnames[:1]
        else:
            entries[at], touched = slip.format(entries[at]), [surnames[at]]
        yield clean, "".join(map(str.__add__, gaps, entries)), touched


@pytest.mark.parametrize("style", STYLES)
@pytest.mark.parametrize("reader", READERS)
def test_the_other_entries_do_not_change(reader, style):
    read, changed = READERS[reader], []
    start = list(STYLES).index(style) % STEP
    for clean, slipped, touched in islice(slips(style, seed=reader), start, None, STEP):
        before = read(clean)
        assert len(before) >= 5, clean
        others = {(name, status) for name, status in before if not name.endswith(tuple(touched))}
        after = read(slipped)
        if not others <= after or len(after - others) > 2:
            changed.append((slipped, sorted(others - after), sorted(after - before)))
    assert not changed


def test_a_voter_may_have_the_name_of_an_office():
    present = "Present: Councillors Ann Ash (Chair), Bo Elm, Dean Lord and Tom Mayor"
    vote = (
        "Cllr Ash moved that they be signed.\nFor: Councillors Lord, Mayor and Elm\nAgainst: Cllr Ash\nIt was carried."
    )
    (motion,) = minutes_of(MINUTES.format(top=present, item="None.") + vote).items[-1].motions
    assert [one.name for one in motion.vote.ayes.people] == ["Lord", "Mayor", "Elm"]


def test_honours_after_a_comma_do_not_swallow_the_next_name():
    present = "Present: Councillor Ann Ash, MBE (Labour) Councillor Bo Elm (Green) Councillor Cy Oak (Labour)"
    minutes = minutes_of(MINUTES.format(top=present, item="None."))
    assert [one.person.name for one in minutes.attendance] == ["Ann Ash", "Bo Elm", "Cy Oak"]


def test_an_office_after_a_dash_stays_with_its_holder_when_lines_run_on():
    top = "Present: Cllrs Di Fir and Ed Yew\nIn attendance: Ann Ash - County Councillor Bo Elm - Clerk"
    guests = minutes_of(MINUTES.format(top=top, item="None.")).attendance[2:]
    assert [(one.person.name, one.status) for one in guests] == [("Ann Ash", "also_present"), ("Bo Elm", "officer")]


def test_the_members_of_a_committee_in_an_election_are_not_those_present():
    minutes = minutes_of(
        "Present: Cllrs Ann Ash, Bo Elm and Cy Oak\n**1. Election of Chair**\nCllr Ash was elected.\n"
        "Finance Committee Chairman – Di Fir\nFootpaths Ed Yew\n**2. Pond**\nNoted."
    )
    assert [one.person.name for one in minutes.attendance] == ["Ann Ash", "Bo Elm", "Cy Oak"]
