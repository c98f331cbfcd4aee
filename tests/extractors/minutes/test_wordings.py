"""Ways in which principal councils word their movers, votes and decisions. " | " separates paragraphs."""

import pytest

from tests.extractors.minutes.build import minutes_of

PRESENT = "**Present**\nCouncillors Ash (Chair), Elm, Fir, Oak, Yew, Box and Ivy"
MOVED = "Councillor Ash moved and Councillor Elm seconded the motion."
SCOTTISH = "Councillor Ash, seconded by Councillor Elm, moved that the fee be waived."


def item_of(text, title="LIBRARY"):
    return minutes_of(PRESENT, f"**1. {title}**", *text.split(" | ")).items[0]


def summary(motion):
    people = "/".join(person.name for person in (motion.proposer, motion.seconder) if person)
    sides = (motion.vote.ayes, motion.vote.noes, motion.vote.abstentions) if motion.vote else ()
    assert all(side.count in (None, len(side.people)) for side in sides if side.people)
    counts = "-".join(str(side.count) for side in sides if side.count is not None)
    return " ".join(part for part in (motion.kind, people, motion.outcome, counts) if part)


@pytest.mark.parametrize(
    ("text", "motions"),
    [
        (
            "Moved by Councillor Ash | Seconded by Councillor Elm | That it be waived. | Amendment moved by Councillor "
            "Fir | Seconded by Councillor Oak | That it be halved. | Amendment lost. | Motion carried.",
            "original Ash/Elm carried; amendment Fir/Oak lost",
        ),
        (
            f"{SCOTTISH} Councillor Fir, seconded by Councillor Oak, moved as an amendment that it be halved. On a "
            "vote being taken, 3 members voted for the amendment and 4 for the motion which was declared carried.",
            "original Ash/Elm carried 4-3; amendment Fir/Oak lost 3-4",
        ),
        (
            f"{SCOTTISH} | By way of amendment, Councillor Fir, seconded by Councillor Oak, moved that it be halved. | "
            "On a division the motion was carried by 4 votes to 3.",
            "original Ash/Elm carried 4-3; amendment Fir/Oak lost 3-4",
        ),
        (
            "Motion: Councillor Ash, seconded by Councillor Elm - to waive it. | Amendment: Councillor Fir, "
            "seconded by Councillor Oak - to halve it. | The MOTION received 4 votes and the AMENDMENT 3 votes. | "
            "For the Motion: | Councillors Ash, Elm, Yew, Box | For the Amendment: | Councillors Fir, Oak, Ivy",
            "original Ash/Elm carried 4-3; amendment Fir/Oak lost 3-4",
        ),
        (
            "Motion (Councillors Ash and Elm) | To waive it. | Amendment (Councillors Fir and Oak) | To halve it. | "
            "4 members voted for the motion and 3 for the amendment.",
            "original Ash/Elm carried 4-3; amendment Fir/Oak lost 3-4",
        ),
        (
            "MOTION by Councillor Ash (seconded by Councillor Elm): That it be waived. | The motion was carried.",
            "original Ash/Elm carried",
        ),
        (
            f"{MOVED} | Councillor Fir moved an amendment, which Councillor Oak seconded. | On a vote the amendment "
            "was carried and became the substantive motion. On a further vote this was carried.",
            "original Ash/Elm; amendment Fir/Oak carried; substantive carried",
        ),
        ("On the motion of Councillor Ash, duly seconded, it was RESOLVED that it be waived.", "original Ash carried"),
        (
            "Councillor Ash tabled an amendment, seconded by Councillor Elm, to halve it. It was lost by 2 votes to 5.",
            "amendment Ash/Elm lost 2-5",
        ),
        (
            "There was a motion in the name of Councillor Ash, seconded by Councillor Elm. The motion was carried.",
            "original Ash/Elm carried",
        ),
        (f"{MOVED} | FOR: 4 | AGAINST: 2 | ABSTENTIONS: 1 | CARRIED", "original Ash/Elm carried 4-2-1"),
        (f"{MOVED} | Number of votes for: 4 | Number of votes against: 2", "original Ash/Elm carried 4-2"),
        ("A motion to waive the fee was moved, seconded, put to the vote and declared carried.", "original carried"),
        ("It was moved and seconded that the fee be waived. | RESOLVED: That it be waived.", ""),
        (f"{MOVED} Voting: 4-2-1.", "original Ash/Elm carried 4-2-1"),
        (
            f"{MOVED} | The votes for were 4, the votes against were 2 and there was 1 abstention.",
            "original Ash/Elm carried 4-2-1",
        ),
        (
            f"{MOVED} | FOR THE MOTION | Councillors Ash and Elm | Total: 2 | AGAINST | Councillor Yew | Total: 1",
            "original Ash/Elm carried 2-1",
        ),
        (
            f"{MOVED} The vote was tied at 3 votes each and the Chair used her casting vote in favour.",
            "original Ash/Elm carried 3-3",
        ),
    ],
)
def test_debates(text, motions):
    assert "; ".join(map(summary, item_of(text).motions)) == motions


@pytest.mark.parametrize(
    "cue",
    [
        "R E S O L V E D -",
        "RESOLVED FURTHER",
        "RESOLVED ON A NAMED VOTE",
        "RESOLVED, with Councillors Fir and Oak abstaining,",
        "Resolved/-",
        "RESOLVED.",
        "Agreed by the Committee:",
        "Resolved under delegated powers:",
        "RESOLUTIONS: |",
        "**Decisions** |",
        "RECOMMENDED to Cabinet",
        "AGREED TO RECOMMEND",
        "Resolved |",
        "Decision: | Resolved",
        "**Cabinet Decision** |",
        "Decision of the Executive Councillor for Housing |",
        "Decision(s) Taken:",
        "RECOMMEND",
        "Resolution No. 31/12 |",
        "Proposed by Councillor Ash; | Seconded by Councillor Elm: | And Resolved: |",
        "The Committee decided that it had heard enough. | RESOLVED:",
        "The Executive Cabinet Member APPROVED - |",
        "The Committee resolved, in terms of delegated powers: |",
        "To RECOMMEND to Council: |",
        "The Committee NOTED:- |",
        "RESOLVED TO RECOMMEND TO COUNCIL:",
        "Resolved to RECOMMEND: (to Cabinet) |",
        "After a debate, it was RESOLVED TO RECOMMEND",
        "The Committee agreed the following:- |",
        "The Board agreed the recommendations as follows: |",
        "AGREED TO RECOMMEND, on the proposal of Councillor Ash, seconded by Councillor Elm,",
    ],
)
def test_cues(cue):
    assert [one.text for one in item_of(f"{cue} That the fee be waived.").resolutions] == ["That the fee be waived."]


@pytest.mark.parametrize(
    ("text", "decision"),
    [
        ("**Recommended** | that it be let.", "that it be let."),
        (
            "The Committee: | - NOTED it; and | - RECOMMENDED that it be let.",
            "NOTED it; and RECOMMENDED that it be let.",
        ),
        (
            "RECOMMENDED that it be let. | AGREED that the recommendation be adopted.",
            "that the recommendation be adopted.",
        ),
        ("The report was read. ORDERED That it be let. REASON To earn rent.", "That it be let."),
        ("Resolved - That, under the Country | Act, it be let.", "That, under the Country Act, it be let."),
        ("The Council resolved:- | to let it. | ANN ASH, Lord Provost.", "to let it."),
        ("RESOLVED | That it be let. | This is a key decision and is subject to call-in.", "That it be let."),
        ("RESOLVED | That it be let. | A copy of the lease is appended to the minutes.", "That it be let."),
        ("RESOLVED | That it be let. | Consultation: As set out in the report by the Director.", "That it be let."),
        ("RESOLVED | That Cabinet: | A: Notes it. | B: Endorses it.", "That Cabinet: A: Notes it. B: Endorses it."),
        ("(a) The mill. | Resolved: | “That it be let.” | (b) The pond.", "That it be let."),
        ("Noted: | 1.1. The cost.", "1.1. The cost."),
        ("RESOLVED (1) that it be let; | (2) that it be sold.", "(1) that it be let; (2) that it be sold."),
        ("RESOLVED that it be let. NB Councillor Elm was absent.", "that it be let."),
        ("RESOLVED that it be let. (6.45pm - 7.02pm)", "that it be let."),
        (
            "After discussion, the committee | (1) noted it; and | (2) approved the fee.",
            "(1) noted it; and (2) approved the fee.",
        ),
        (
            "Resolved: | a) To waive it. | Reason: To help. | b) To let it. | Reason: To earn.",
            "a) To waive it. b) To let it.",
        ),
    ],
)
def test_clauses(text, decision):
    assert [one.text for one in item_of(text).resolutions] == [decision]


@pytest.mark.parametrize(
    ("title", "text"),
    [
        ("4 HIGH STREET", "It was read. | It was debated. | Reference 31/AP/0412 | RESOLVED: To grant it."),
        ("31/AP/0412 - 4 HIGH STREET", "APPROVED subject to conditions."),
        ("31/AP/0412 - 4 HIGH STREET", "By 5 votes to 2, the Planning Committee approved the application."),
    ],
)
def test_applications(title, text):
    minutes = minutes_of("Planning Committee", PRESENT, f"**1. {title}**", *text.split(" | "))
    found = [(one.reference, one.site, one.outcome) for one in minutes.items[0].applications]
    assert found == [("31/AP/0412", "4 HIGH STREET", "granted")]


@pytest.mark.parametrize(
    ("headings", "titles"),
    [
        (["WEBCASTING", "1. APOLOGIES", "2. BUDGET"], ["WEBCASTING", "APOLOGIES", "BUDGET"]),
        (["Roads (C/31/4)", "Ponds (C/31/5)"], ["Roads (C/31/4)", "Ponds (C/31/5)"]),
        (["1. Apologies (17:31)", "2. Budget (17:40)"], ["Apologies", "Budget"]),
        (["1. Minutes", "Discussion", "2. Budget", "Financial Position"], ["Minutes", "Budget"]),
        (["Minutes", "LA04/2030/1234/F - Mill", "Appeals"], ["Minutes", "LA04/2030/1234/F - Mill", "Appeals"]),
    ],
)
def test_headings(headings, titles):
    items = (f"**{heading}**\nThe Chair said that this was important." for heading in headings)
    assert [
        item.title
        for item in minutes_of("Planning Committee" if "Appeals" in titles else "Cabinet", PRESENT, *items).items
    ] == titles
