"""One slip in a list of people costs at most the entries that it is in."""

import random
from itertools import islice

import pytest

from tests.extractors.front_sheets import context, paper_of, read_membership
from tests.extractors.minutes.build import minutes_of
from tests.support.limits import known_limit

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


def voters(text, gap=" "):
    present = ", ".join(f"Cllr {given} {surname}" for given, surname in zip(GIVEN, SURNAMES, strict=True))
    sides = f"For:{gap}{text}\nAgainst: Cllr Reed"
    vote = f"Cllr Ash moved, seconded by Cllr Elm, that they be signed.\n{sides}\nIt was carried."
    minutes = minutes_of(MINUTES.format(top=f"Present: {present}", item="None.") + vote)
    votes = [motion.vote for item in minutes.items for motion in item.motions if motion.vote]
    return {(one.name, "for") for vote in votes for one in vote.ayes.people}


def members(text):
    sheet = paper_of(f"# Membership\n{text}\n# Agenda\n1. Apologies\n2. Minutes\n3. Close")
    return {(one.person.name, one.role) for one in read_membership([sheet], context())}


READERS = {
    "present": lambda text: attendees(f"Present: {text}"),
    "below its label": lambda text: attendees(f"**Present**\n{text}"),
    "apologies": lambda text: attendees(f"{OTHERS}\nApologies: {text}"),
    "an item": lambda text: attendees(OTHERS, f"{text}."),
    "a sentence": lambda text: attendees(OTHERS, f"Apologies were received from {text}."),
    "membership": members,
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
        clean = "".join(map(str.__add__, gaps, entries, strict=False))
        at = chance.randrange(1, len(entries))
        if slip in SEPARATORS:
            gaps[at], touched = slip, surnames[at - 1 : at + 1]
        elif slip == "no space":
            gaps[0], entries[0], touched = lead.strip(), entries[0].replace(" ", "", not lead), surnames[:1]
        else:
            entries[at], touched = slip.format(entries[at]), [surnames[at]]
        yield clean, "".join(map(str.__add__, gaps, entries, strict=False)), touched


@pytest.mark.sample(every=5)
@pytest.mark.extended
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


LINE_READERS = {
    "present": READERS["below its label"],
    "membership": members,
    "a vote": lambda text: voters(text, gap="\n"),
}


@pytest.mark.extended
@pytest.mark.parametrize("form", ["{} {}", "Councillor {} {}"])
@pytest.mark.parametrize("reader", LINE_READERS)
def test_the_other_lines_of_a_list_do_not_change(reader, form):
    read, chance = LINE_READERS[reader], random.Random(f"{reader} {form}")
    lines = list(map(form.format, GIVEN, SURNAMES, strict=False))[:6]
    before = read("\n".join(lines))
    assert len(before) == len(lines)
    for slip in [*ENTRIES, "{} (Clerk to the hall trust", "Cllr Tom Mayor", "Tom Mayor"]:
        at = chance.randrange(len(lines))
        after = read("\n".join([*lines[:at], slip.format(lines[at]), *lines[at + 1 :]]))
        assert {one for one in before if not one[0].endswith(SURNAMES[at])} <= after, (slip, at)


@pytest.mark.parametrize("heading", ["Out of the room", "Declared an interest:", "Left The Meeting", "Arrived Late"])
def test_the_names_under_an_unknown_heading_are_not_voters(heading):
    found = voters(f"Cllr Ann Ash\nCllr Bo Elm\n{heading}\nCllr Cy Fir", gap="\n")
    assert found == {("Ann Ash", "for"), ("Bo Elm", "for")}


@pytest.mark.parametrize("name", ["Tom Mayor", "Di Oaks"])
def test_a_name_that_is_not_in_the_attendance_does_not_end_a_side(name):
    found = voters(f"Ann Ash\n{name}\nBo Elm\nCy Fir", gap="\n")
    assert found >= {("Ann Ash", "for"), ("Bo Elm", "for"), ("Cy Fir", "for")}


def test_a_remark_among_the_voters_is_no_vote():
    found = voters("Cllr Ann Ash\nCllr Bo Elm did not vote\nCllr Cy Fir", gap="\n")
    assert found == {("Ann Ash", "for"), ("Cy Fir", "for")}


@pytest.mark.parametrize(
    "listed",
    [
        "Councillors Ann Ash – Cabinet Member for Parks, Bo Elm, Cy Fir, Di Oak",
        "Councillors Ann Ash, Bo Elm, Cy Fir, Di Oak who was elected in May",
    ],
)
def test_a_remark_on_the_first_or_last_member_keeps_the_others(listed):
    assert {name for name, _ in members(listed)} == {"Ann Ash", "Bo Elm", "Cy Fir", "Di Oak"}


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


@pytest.mark.parametrize(
    ("label", "status"),
    [
        ("Apologises", "apologies"),
        ("Apoligies", "apologies"),
        ("Apologies & reasons for absence", "apologies"),
        ("Councillors unable to attend", "apologies"),
        ("Ymddiheiriadau/Apologise", "apologies"),
        ("Did not attend", "absent"),
        ("Non-attendance", "absent"),
        ("Unexplained absence", "absent"),
        ("Absent, no apologies", "absent"),
        ("Yn bresennol o bell", "virtual"),
        ("Apologies for lateness", None),
        ("Otherwise engaged", None),
    ],
)
def test_an_odd_label_never_adds_to_the_list_above_it(label, status):
    found = attendees(f"Present: Cllr Ann Ash, Cllr Bo Elm and Cllr Cy Oak\n{label}: Cllr Di Fir, Cllr Ed Yew")
    others = {("Di Fir", status), ("Ed Yew", status)} if status else set()
    assert found == {("Ann Ash", "present"), ("Bo Elm", "present"), ("Cy Oak", "present")} | others


def test_a_name_before_a_stray_colon_is_not_part_of_the_label():
    found = attendees(OTHERS, "Apologies were received from Cllrs Ash: Elm and Oak.")
    assert {name for name, status in found if status == "apologies"} == {"Ash", "Elm", "Oak"}


@pytest.mark.parametrize(
    ("top", "names"),
    [
        ("Present: Cllrs Ash, Chapman, Elm and Harman", "Ash, Chapman, Elm, Harman"),
        ("Present:\nCouncillors\nAsh\nBell\nElm", "Ash, Bell, Elm"),
        ("Present: Ann Ash, Bo Elm, Cy Ward Apologies: None", "Ann Ash, Bo Elm, Cy Ward"),
        ("Present:\nAnn Ash, Bo Elm, Officers present: None", "Ann Ash, Bo Elm"),
        ("Present: Cllrs A Ash, B Elm, C Oak Residents: 4", "A Ash, B Elm, C Oak"),
        ("Present: Mr A Ash, Mrs B Child and C.O’Larch", "Mr A Ash, Mrs B Child, C. O’Larch"),
        ("Present: Mr. Ash, Mx. Elm, Mr. Oak, who was late, and Mr. Fir", "Mr. Ash, Mx. Elm, Mr. Oak, Mr. Fir"),
        ("Present: Ann Ash, Acting Head of Parks, Bo Elm", "Ann Ash, Bo Elm"),
        ("Mr A Ash, Mrs B Elm, Dr C Oak, Ms D Fir, Mr E Yew", "Mr A Ash, Mrs B Elm, Dr C Oak, Ms D Fir, Mr E Yew"),
    ],
)
def test_a_name_is_not_taken_for_a_label_role_or_post(top, names):
    found = minutes_of(MINUTES.format(top=top, item="None.")).attendance
    assert [(one.person.name, one.status, one.role) for one in found] == [
        (name, "present", None) for name in names.split(", ")
    ]


@pytest.mark.parametrize(
    ("top", "statuses"),
    [
        ("Councillors and officers present: Cllr Ann Ash, Cllr Bo Elm, Cy Oak (Director)", "present present officer"),
        ("Members & Clerk present: Ann Ash, Bo Elm, Cy Oak (Clerk)", "present present officer"),
        ("Parish Councillors and public present: Cllrs Ash and Elm", "present present"),
        ("Present and apologies: Cllrs Ash (Chair) and Elm. Apologies from Cllr Oak", "present present apologies"),
        ("Officers: Ann Ash (Chair), Bo Elm (Treasurer)\nMembers: Cy Oak", "present present present"),
        ("Attendance and apologies: Cllr Ash", "apologies"),
        ("Officers: Ann Ash (Director)\nMembers: Cy Oak", "officer present"),
        ("Present: Cllr Ash\nMembers and officers in attendance: Cllr Elm", "present also_present"),
    ],
)
def test_a_first_label_for_members_and_others_heads_the_members(top, statuses):
    assert [one.status for one in minutes_of(MINUTES.format(top=top, item="None.")).attendance] == statuses.split()


def test_a_table_whose_cells_became_lines_keeps_each_post_with_its_name():
    top = "Present:\nName\nPosition\nAnn Ash\nChair\nBo Elm\nCouncillor\nCy Oak\nCouncillor\nDi Fir\nClerk"
    found = minutes_of(MINUTES.format(top=top, item="None.")).attendance
    assert [(one.person.name, one.role or one.status) for one in found] == [
        ("Ann Ash", "chair"), ("Bo Elm", "present"), ("Cy Oak", "present"), ("Di Fir", "officer"),
    ]  # fmt: skip


@pytest.mark.parametrize(
    ("listed", "later", "names"),
    [
        ("Councillors Ash, Elm and Oak, Hazelmoor", "", "Ash, Elm, Oak"),
        ("Councillors Ash & Elm, Hazelmoor; Councillors Oak and Fir, Alderby.", "", "Ash, Elm, Oak, Fir"),
        ("Councillors Ash, Elm and Oak, Fir", "", "Ash, Elm, Oak, Fir"),
        ("Councillors Ash, Elm and Oak, Alderby", "The road to Alderby is shut.", "Ash, Elm, Oak"),
        ("Councillors Ash, Elm and Oak, Alderby", "Cllr Alderby lives in Alderby.", "Ash, Elm, Oak, Alderby"),
        ("Councillors Ash and Elm, Oak, Fir", "", "Ash, Elm, Oak, Fir"),
        ("Councillors Ash and Elm, Oak (Chair)", "", "Ash, Elm, Oak"),
        ("Cllrs Ash Elm", "Cllr Ash spoke.", "Ash, Elm"),
        ("Cllrs Oak, Ash Elm and Fir", "Cllr Ash spoke.", "Oak, Ash, Elm, Fir"),
        ("Cllrs Oak, Ash Elm and Fir", "Cllr Ash Elm spoke.", "Oak, Ash Elm, Fir"),
        ("Cllrs Ash, Ash Elm and Fir", "Cllr Ash spoke.", "Ash, Ash Elm, Fir"),
        ("Cllrs Ann Ash, Hal Elm and Cy Oak", "Cllr Hal spoke.", "Ann Ash, Hal Elm, Cy Oak"),
        known_limit(
            "Councillors Ash, Elm and Oak, Quayside",
            "",
            "Ash, Elm, Oak",
            reason="A place after a list of surnames is taken for a surname, unless the minutes print it elsewhere "
            "without an office or several lists end in this way.",
        ),
    ],
)
def test_the_rest_of_the_minutes_decide_a_doubtful_word_among_surnames(listed, later, names):
    found = minutes_of(MINUTES.format(top=f"Present: {listed}", item="None.") + later).attendance
    assert [one.person.name for one in found] == names.split(", ")
