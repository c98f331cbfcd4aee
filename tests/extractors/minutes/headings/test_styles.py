# ruff: noqa: E501  (one example per line)
"""The styles of item headings that are found."""

import pytest

from agendaparse.document import Block
from agendaparse.extractors.common.context import Context
from agendaparse.models import Minutes
from tests.extractors.minutes.build import minutes_of, paper_of, read_minutes, table
from tests.extractors.minutes.samples import FOUR_MEMBERS, ITEMS, TOWN_COUNCIL
from tests.support.limits import known_limit

PREAMBLE = (
    "Minutes of the meeting of Alder Parish Council held on 5 March 2018\nPRESENT: Councillors Ash, Beech and Elm\n"
)
ROMAN = ("I", "II", "III", "IV", "V", "VI")


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def numbers_and_titles(minutes: Minutes) -> list[tuple[str | None, str | None]]:
    return [(item.number, item.title) for item in minutes.items]


@pytest.mark.parametrize(
    ("template", "numbers"),
    [
        ("**{title}**\n{text}", [None] * 6),
        ("__{title}__\n{text}", [None] * 6),
        ("{title}\n{text}", [None] * 6),
        ("{capitals}. {text}", [None] * 6),
        ("{capitals} - {text}", [None] * 6),
        ("{n}. {capitals}. {text}", list("123456")),
        ("{n}. {title} … {text}", list("123456")),
        ("**{capitals}**\n{n}. {text}", list("123456")),
        ("{n}) {title}\n{text}", list("123456")),
        ("{n} - {title}\n{text}", list("123456")),
        ("**Item {n} – {title}**\n{text}", list("123456")),
        ("**Minute 11{n}: {title}**\n{text}", ["111", "112", "113", "114", "115", "116"]),
        ("**{letter}. {title}**\n{text}", list("ABCDEF")),
        ("**{roman}. {title}**\n{text}", ["I", "II", "III", "IV", "V", "VI"]),
        ("**23/4{n} - {title}**\n{text}", [f"23/4{n}" for n in range(1, 7)]),
        ("18/4{n} {title}: {text}", [f"18/4{n}" for n in range(1, 7)]),
        ("**05.03.18/{n} {title}**\n{text}", [f"05.03.18/{n}" for n in range(1, 7)]),
        ("**{n}. {title}**\n{n}.1 {text}\n{n}.2 {text}", list("123456")),
        ("**{n}. {title}**\n(a) {text}\n**Trees**\n(b) {text}", list("123456")),
    ],
)
def test_each_style_of_heading_is_found(template: str, numbers: list[str | None]) -> None:
    lines = [
        template.format(n=n, title=title, capitals=title.upper(), text=text, letter="ABCDEF"[n - 1], roman=ROMAN[n - 1])
        for n, (title, text) in enumerate(ITEMS.items(), 1)
    ]
    found = minutes_of(PREAMBLE + "\n".join(lines)).items
    assert [(item.number, (item.title or "").lower()) for item in found] == [
        (number, title.lower()) for number, title in zip(numbers, ITEMS, strict=True)
    ]


def test_a_list_of_sentences_keeps_every_number() -> None:
    lines = [f"{n}. {text}" for n, text in enumerate(ITEMS.values(), 1)]
    assert [item.number for item in minutes_of(PREAMBLE + "\n".join(lines)).items] == list("123456")


def test_a_list_under_an_unnumbered_heading_is_not_an_outline() -> None:
    lines = [f"**{title}**\n{text}" for title, text in ITEMS.items()]
    lines[3] += "\n1. Two ducks were seen.\n2. A swan came by.\n3. The heron left."
    assert [item.title for item in minutes_of(PREAMBLE + "\n".join(lines)).items] == list(ITEMS)


def test_a_recurring_label_is_not_an_item() -> None:
    lines = [f"**{title}**\n{text}\n**ACTION: Clerk to see to it {title}**" for title, text in ITEMS.items()]
    assert [item.title for item in minutes_of(PREAMBLE + "\n".join(lines)).items] == list(ITEMS)


def test_a_title_that_starts_with_a_number() -> None:
    lines = [f"**{title}**\n{text}" for title, text in ITEMS.items()]
    lines.insert(4, "**3 Mills Way**\nThe path was wet.")
    assert [item.title for item in minutes_of(PREAMBLE + "\n".join(lines)).items][4] == "3 Mills Way"


def test_bold_is_not_emphasis_if_all_text_is_bold() -> None:
    long = "It was a long and careful debate, which took an hour of the evening, as all agreed."
    lines = [f"**{n}. {title}**\n**{text} {long}**" for n, (title, text) in enumerate(ITEMS.items(), 1)]
    assert [item.title for item in minutes_of(PREAMBLE + "\n".join(lines)).items] == list(ITEMS)


def test_sentences_before_the_first_emphasised_heading_keep_their_numbers() -> None:
    rows = [["1.", "The chair welcomed everyone to the meeting"], ["2.", "There was no police report available"]]
    rows += [[f"{n}.", f"**{title}**\n{text}"] for n, (title, text) in enumerate(ITEMS.items(), 3)]
    found = minutes_of(PREAMBLE, table(*rows, ruled=False)).items
    assert [(item.number, item.title) for item in found[:3]] == [
        ("1", None),
        ("2", None),
        ("3", "Apologies for absence"),
    ]


def test_two_plain_headings_over_decisions() -> None:
    found = minutes_of(
        f"{PREAMBLE}1 Taxi fares\nRESOLVED: That they be raised.\n2 Late licence\nRESOLVED: That it be given."
    )
    assert [(item.number, item.title) for item in found.items] == [("1", "Taxi fares"), ("2", "Late licence")]


def test_a_last_item_may_have_another_kind_of_number() -> None:
    lines = [f"**09.23.0{n} {title}**\n{text}" for n, (title, text) in enumerate(list(ITEMS.items())[:4], 1)]
    lines += ["**ACTION : Ash to repair the pond.**", "**10. Finance**", "The bills were paid."]
    found = minutes_of(PREAMBLE + "\n".join(lines)).items
    assert [item.number for item in found] == ["09.23.01", "09.23.02", "09.23.03", "09.23.04", "10"]


def test_a_repeated_number_starts_another_item() -> None:
    numbers = ["PL21/073", "PL21/074", "PL21/075", "PL21/075", "PL21/075", "PL21/076"]
    lines = [f"{n} {title.upper()}\n{text}" for n, (title, text) in zip(numbers, ITEMS.items(), strict=True)]
    assert [item.number for item in minutes_of(PREAMBLE + "\n".join(lines)).items] == numbers


def test_an_item_named_like_the_title_of_minutes() -> None:
    found = minutes_of(
        f"{PREAMBLE}__Apologies__\nNone.\n__Minutes of the meeting of 3 May 2017__\nSigned.\n__Finance__\nNone."
    )
    assert [item.title for item in found.items] == ["Apologies", "Minutes of the meeting of 3 May 2017", "Finance"]


def test_a_repeated_number_in_the_margin_starts_another_item() -> None:
    numbers = ["1", "2", "3", "3", "4", "5"]
    rows = [[n, f"{title}\n- {text}"] for n, (title, text) in zip(numbers, ITEMS.items(), strict=True)]
    assert [item.number for item in minutes_of(PREAMBLE, table(*rows, ruled=False)).items] == numbers


def test_letters_and_payments_styled_like_headings_are_not_items() -> None:
    titles = ["Apologies", "Pond", "Letters received", "County Council", "Ann Yew", "Payments", "Next meeting"]
    text = {"Apologies": "None.", "Pond": "It was full.", "Next meeting": "In May.", "Payments": "**J Oak £20**"}
    lines = [f"**{title}**\n{text.get(title, '')}" for title in titles]
    found = minutes_of(PREAMBLE + "\n".join(lines)).items
    assert [item.title for item in found] == ["Apologies", "Pond", "Letters received", "Payments", "Next meeting"]


def test_a_single_heading_that_starts_with_item_is_found() -> None:
    found = minutes_of("**Minutes of the Works Committee**\nItem 6 – Village pond\n1. It was full.\n2. It was clean.")
    assert [(item.number, item.title) for item in found.items] == [("6", "Village pond")]


def test_headings_with_bullets_for_numbers() -> None:
    rows = [Block("list_item", title, "•", bold=True) for title in ITEMS]
    texts = [[row, Block("list_item", text, "•")] for row, text in zip(rows, ITEMS.values(), strict=True)]
    page = paper_of(PREAMBLE)
    page.items.extend(block for pair in texts for block in pair)
    assert [item.title for item in read_minutes(page, Context()).items] == list(ITEMS)


def test_plain_headings_among_emphasised_ones() -> None:
    lines = [f"**{n}. {title}**\n{text}" for n, (title, text) in enumerate(ITEMS.items(), 1)]
    for at in (0, 3, 5):
        lines[at] = lines[at].replace("**", "")
    lines[1] += "\n1. Cllr Ash has none.\n2. Cllr Elm has one.\n3. Cllr Fir has two."
    assert [item.title for item in minutes_of(PREAMBLE + "\n".join(lines)).items] == list(ITEMS)


def test_councillors_reports_is_a_title_and_not_a_person() -> None:
    text = "**MATTERS ARISING**\nNone.\n**COUNCILLOR REPORT**\nNone was given.\n**PLANNING**\nThe barn was refused."
    assert [item.title for item in minutes_of(PREAMBLE + text).items][1] == "COUNCILLOR REPORT"


@pytest.mark.parametrize(("number", "found"), [("2", ["1", "2", "3", "2", "4", "5"]), ("1", ["1", "2", "3", "4", "5"])])
def test_a_heading_with_a_wrong_number_is_an_item_unless_it_begins_a_list(number: str, found: list[str]) -> None:
    numbers = ["1", "2", "3", number, "4", "5"]
    lines = [f"**{n}. {title}**\n{text}" for n, (title, text) in zip(numbers, ITEMS.items(), strict=True)]
    assert [item.number for item in minutes_of(PREAMBLE + "\n".join(lines)).items] == found


@pytest.mark.parametrize(
    "people",
    [
        "**PRESENT: Cllrs Ash and Elm**\n**CLERK: Gil Fir**",
        "**Officers:**\n**Director: Gil Fir**\n**Head of Housing: Ida Yew**",
    ],
)
def test_an_item_title_directly_below_the_attendance_is_not_a_name(people: str) -> None:
    minutes = minutes_of(f"{people}\n**1. DUES**\nThese were reported.\n**2. ROADS**\nNone.")
    assert [item.title for item in minutes.items] == ["DUES", "ROADS"]


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("**13. Minutes**\nSigned.\n**14. Trees**\nNone.\n", [("13", "Minutes"), ("14", "Trees")]),
        ("__13. Minutes__\nSigned.\n__14. Trees__\nNone.\n", [("13", "Minutes"), ("14", "Trees")]),
        ("**52 Apologies**\nNone.\n**53 Trees**\nNone.\n", [("52", "Apologies"), ("53", "Trees")]),
        (
            "**F/193/26 Apologies**\nNone.\n**F/194/26 Trees**\nNone.\n",
            [("F/193/26", "Apologies"), ("F/194/26", "Trees")],
        ),
        ("**19.01.3 Apologies**\nNone.\n**19.01.4 Trees**\nNone.\n", [("19.01.3", "Apologies"), ("19.01.4", "Trees")]),
        ("**LC.11 Apologies**\nNone.\n**LC.12 Trees**\nNone.\n", [("LC.11", "Apologies"), ("LC.12", "Trees")]),
        ("**Apologies**\n(Item 1)\nNone.\n**Trees**\n(Item 2)\nNone.\n", [(None, "Apologies"), (None, "Trees")]),
        (
            "**Apologies**\nNone.\n**Minutes**\nSigned.\n**Trees**\nNone.\n",
            [(None, "Apologies"), (None, "Minutes"), (None, "Trees")],
        ),
        (
            "1. Apologies: None.\n2. Minutes: Signed.\n3. Trees: None.\n",
            [("1", "Apologies"), ("2", "Minutes"), ("3", "Trees")],
        ),
        known_limit(
            "**12 EX Minutes**\nSigned.\n**13 EX Trees**\nNone.\n",
            [("12 EX", "Minutes"), ("13 EX", "Trees")],
            reason="Letters after a minute number are read as part of the title.",
        ),
        known_limit(
            "**Cab 12 Minutes**\nSigned.\n**Cab 13 Trees**\nNone.\n",
            [("Cab 12", "Minutes"), ("Cab 13", "Trees")],
            reason="A word in mixed case before a minute number is read as part of the title.",
        ),
        known_limit(
            "**1. Minutes**\nThey were signed. 2. Trees The oak was felled.\n**3. Roads**\nNone.\n",
            [("1", "Minutes"), ("2", "Trees"), ("3", "Roads")],
            reason="A heading in the middle of a paragraph is not found.",
        ),
        known_limit(
            "1. Minutes\nThey were signed.\n2. Parking Review\nThe report was read.\nPetitions\n"
            "Two had asked for lower fees.\n3. Roads\nThe report was read.\n",
            [("1", "Minutes"), ("2", "Parking Review"), ("3", "Roads")],
            reason="In plain text, a subheading that is worded like a usual item can become an unnumbered minute.",
        ),
        known_limit(
            "**7-A Minutes**\nSigned.\n**8 Trees**\nNone.\n**9 Roads**\nNone.\n",
            [("7-A", "Minutes"), ("8", "Trees"), ("9", "Roads")],
            reason="A number such as '7-A' is not read as one. It stays in the title, or the item is missed.",
        ),
        known_limit(
            "**Minutes**\nSigned.\n**Trees**\nRESOLVED:\nThat the oak be felled.\n**Mill Lane Trees**\n"
            "That the elm be kept.\n**Roads**\nNone.\n",
            [(None, "Minutes"), (None, "Trees"), (None, "Roads")],
            reason="In minutes without item numbers, a bold line inside a list of decisions can become an item.",
        ),
        known_limit(
            "**Minutes**\nSigned.\n**Repairs to the Pier and**\n**Harbour Wall**\nNone.\n",
            [(None, "Minutes"), (None, "Repairs to the Pier and Harbour Wall")],
            reason="Of an unnumbered title that is in two blocks, only one block is kept.",
        ),
        known_limit(
            "**1. Minutes**\nSigned.\n**2. Harbour**\na) Mooring Fees. RESOLVED to raise them.\n"
            "b) Pier Repairs. RESOLVED to start.\n",
            [("1", "Minutes"), ("2", "Harbour"), ("a", "Mooring Fees"), ("b", "Pier Repairs")],
            reason="A lettered title is a sub-item only if it is on a line of its own.",
        ),
    ],
)
def test_common_numbers_and_styles_are_found(text, found):
    assert [(item.number, item.title) for item in items_of(text)] == found


def test_a_misprinted_number_is_kept():
    found = items_of("".join(f"**{n}. Trees**\nNone.\n" for n in (53, 54, 55, 6, 57, 58)))
    assert [item.number for item in found] == ["53", "54", "55", "6", "57", "58"]


def test_a_number_in_the_body_is_not_an_item():
    (first, second) = items_of(
        "**1. Minutes**\nUnder section\n137 of the Act\n1,204 invoices were unpaid.\n2030 was a bad year.\n**2. Trees**\nNone.\n"
    )
    assert (first.number, second.number) == ("1", "2")


def test_a_list_of_numbered_names_is_not_an_outline():
    found = items_of(
        "**1. Apologies**\nNone.\n**2. Public Forum**\nStatements were received:\n01 Ann Birch\n02 Ben Cedar\n03 Cy Dogwood\n"
        "04 Di Elder\n**3. Trees**\nNone.\n"
    )
    assert [item.number for item in found] == ["1", "2", "3"]
    assert "Cy Dogwood" in " ".join(p.text for p in found[1].paragraphs)


def test_subdivisions_styled_like_items_are_items() -> None:
    decision = "Moved by Cllr Ash, seconded by Cllr Elm and agreed that\nit be {}.\n"
    found = minutes_of(
        "**Present**\nCllr Ash\nCllr Elm\n**1. APOLOGIES**\nNone.\n**2. ITEMS FOR DECISION**\n**2.1 MILL**\n"
        + decision.format("closed")
        + "**2.2 GRANTS**\n"
        + decision.format("opened")
        + "**3. ITEMS FOR NOTING**\nThe rest.\n3.1 A report was read out.\n3.2 Another one was read out."
    )
    assert [item.number for item in found.items] == ["1", "2", "2.1", "2.2", "3"]
    assert [one.text for item in found.items for one in item.resolutions] == ["it be closed.", "it be opened."]


def test_numbers_in_brackets_before_headings():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**(49) APOLOGIES**\nThere were none.\n**(50) MINUTES**\nThey were signed.\n",
                         "**(51) FENTON - 11/04 - Extension at 4 Gull Lane**\nRESOLVED that it be approved.")  # fmt: skip
    assert numbers_and_titles(minutes) == [
        ("49", "APOLOGIES"),
        ("50", "MINUTES"),
        ("51", "FENTON - 11/04 - Extension at 4 Gull Lane"),
    ]


def test_bold_bracketed_clauses_are_not_items():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. APOLOGIES**\nThere were none.\n**2. FINANCE**\nRESOLVED\n",
                         "**(1) That the accounts be paid**\n**(2) That the budget be approved**")  # fmt: skip
    assert numbers_and_titles(minutes) == [("1", "APOLOGIES"), ("2", "FINANCE")]
