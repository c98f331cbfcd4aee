"""Item headings in the styles and numbering of many councils."""

from __future__ import annotations

import pytest

from agendaparse.document import Block
from agendaparse.extractors.context import Context
from agendaparse.roles.minutes.headings.titles import title_end
from tests.extractors.minutes.build import minutes_of, paper_of, read_minutes, table

HEAD = "Minutes of the meeting of Alder Parish Council held on 5 March 2018\nPRESENT: Councillors Ash, Beech and Elm\n"
ITEMS = {
    "Apologies for absence": "Apologies were received from Cllr Fir.",
    "Declarations of interest": "None were declared.",
    "Minutes of the last meeting": "These were signed as a true record of the meeting in January.",
    "Village pond": "The pond had been cleaned by volunteers. The clerk will thank them.",
    "Finance": "The accounts were noted by all who were there.",
    "Date of next meeting": "It will be held on Monday 9 April 2018.",
}


@pytest.mark.parametrize(
    ("form", "numbers"),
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
def test_headings(form: str, numbers: list[str | None]) -> None:
    lines = [
        form.format(n=n, title=title, capitals=title.upper(), text=text, letter="ABCDEF"[n - 1], roman=ROMAN[n - 1])
        for n, (title, text) in enumerate(ITEMS.items(), 1)
    ]
    found = minutes_of(HEAD + "\n".join(lines)).items
    assert [(item.number, (item.title or "").lower()) for item in found] == [
        (number, title.lower()) for number, title in zip(numbers, ITEMS, strict=True)
    ]


ROMAN = ("I", "II", "III", "IV", "V", "VI")


def test_a_list_of_sentences_keeps_every_number() -> None:
    lines = [f"{n}. {text}" for n, text in enumerate(ITEMS.values(), 1)]
    assert [item.number for item in minutes_of(HEAD + "\n".join(lines)).items] == list("123456")


def test_a_list_under_an_unnumbered_heading_is_not_an_outline() -> None:
    lines = [f"**{title}**\n{text}" for title, text in ITEMS.items()]
    lines[3] += "\n1. Two ducks were seen.\n2. A swan came by.\n3. The heron left."
    assert [item.title for item in minutes_of(HEAD + "\n".join(lines)).items] == list(ITEMS)


def test_a_recurring_label_is_not_an_item() -> None:
    lines = [f"**{title}**\n{text}\n**ACTION: Clerk to see to it {title}**" for title, text in ITEMS.items()]
    assert [item.title for item in minutes_of(HEAD + "\n".join(lines)).items] == list(ITEMS)


def test_a_title_that_starts_with_a_number() -> None:
    lines = [f"**{title}**\n{text}" for title, text in ITEMS.items()]
    lines.insert(4, "**3 Mills Way**\nThe path was wet.")
    assert [item.title for item in minutes_of(HEAD + "\n".join(lines)).items][4] == "3 Mills Way"


def test_bold_is_not_emphasis_if_all_text_is_bold() -> None:
    long = "It was a long and careful debate, which took an hour of the evening, as all agreed."
    lines = [f"**{n}. {title}**\n**{text} {long}**" for n, (title, text) in enumerate(ITEMS.items(), 1)]
    assert [item.title for item in minutes_of(HEAD + "\n".join(lines)).items] == list(ITEMS)


def test_sentences_before_the_first_emphasised_heading_keep_their_numbers() -> None:
    rows = [["1.", "The chair welcomed everyone to the meeting"], ["2.", "There was no police report available"]]
    rows += [[f"{n}.", f"**{title}**\n{text}"] for n, (title, text) in enumerate(ITEMS.items(), 3)]
    found = minutes_of(HEAD, table(*rows, ruled=False)).items
    assert [(item.number, item.title) for item in found[:3]] == [
        ("1", None),
        ("2", None),
        ("3", "Apologies for absence"),
    ]


def test_two_plain_headings_over_decisions() -> None:
    found = minutes_of(
        f"{HEAD}1 Taxi fares\nRESOLVED: That they be raised.\n2 Late licence\nRESOLVED: That it be given."
    )
    assert [(item.number, item.title) for item in found.items] == [("1", "Taxi fares"), ("2", "Late licence")]


def test_a_last_item_with_another_kind_of_number_and_an_action_in_bold() -> None:
    lines = [f"**09.23.0{n} {title}**\n{text}" for n, (title, text) in enumerate(list(ITEMS.items())[:4], 1)]
    lines += ["**ACTION : Ash to mend the pond.**", "**10. Finance**", "The bills were paid."]
    found = minutes_of(HEAD + "\n".join(lines)).items
    assert [item.number for item in found] == ["09.23.01", "09.23.02", "09.23.03", "09.23.04", "10"]


def test_numbers_beside_the_first_words_under_headings() -> None:
    lines = [f"**{title.upper()}**\nFC{n}/14 {text}" for n, (title, text) in enumerate(ITEMS.items(), 39)]
    found = minutes_of(HEAD + "\n".join(lines)).items
    assert [item.number for item in found] == [f"FC{n}/14" for n in range(39, 45)]


def test_a_number_printed_twice() -> None:
    numbers = ["PL21/073", "PL21/074", "PL21/075", "PL21/075", "PL21/075", "PL21/076"]
    lines = [f"{n} {title.upper()}\n{text}" for n, (title, text) in zip(numbers, ITEMS.items(), strict=True)]
    assert [item.number for item in minutes_of(HEAD + "\n".join(lines)).items] == numbers


def test_an_item_named_like_the_title_of_minutes() -> None:
    found = minutes_of(
        f"{HEAD}__Apologies__\nNone.\n__Minutes of the meeting of 3 May 2017__\nSigned.\n__Finance__\nNone."
    )
    assert [item.title for item in found.items] == ["Apologies", "Minutes of the meeting of 3 May 2017", "Finance"]


def test_a_number_of_the_margin_printed_twice() -> None:
    numbers = ["1", "2", "3", "3", "4", "5"]
    rows = [[n, f"{title}\n- {text}"] for n, (title, text) in zip(numbers, ITEMS.items(), strict=True)]
    assert [item.number for item in minutes_of(HEAD, table(*rows, ruled=False)).items] == numbers


def test_letters_and_payments_styled_like_headings_are_not_items() -> None:
    titles = ["Apologies", "Pond", "Letters received", "County Council", "Ann Yew", "Payments", "Next meeting"]
    text = {"Apologies": "None.", "Pond": "It was full.", "Next meeting": "In May.", "Payments": "**J Oak £20**"}
    lines = [f"**{title}**\n{text.get(title, '')}" for title in titles]
    found = minutes_of(HEAD + "\n".join(lines)).items
    assert [item.title for item in found] == ["Apologies", "Pond", "Letters received", "Payments", "Next meeting"]


def test_a_last_heading_without_number_but_not_the_next_meeting() -> None:
    lines = [f"**{n}. {title}**\n{text}" for n, (title, text) in enumerate(list(ITEMS.items())[:5], 1)]
    lines += ["**A.O.C.B**", "A lamp was out.", "**NEXT MEETING: Tuesday, 5 June 2018**", "All are welcome."]
    assert [item.title for item in minutes_of(HEAD + "\n".join(lines)).items] == [*list(ITEMS)[:5], "A.O.C.B"]


def test_one_item_that_names_itself() -> None:
    found = minutes_of("**Minutes of the Works Committee**\nItem 6 – Village pond\n1. It was full.\n2. It was clean.")
    assert [(item.number, item.title) for item in found.items] == [("6", "Village pond")]


def test_headings_with_bullets_for_numbers() -> None:
    rows = [Block("list_item", title, "•", bold=True) for title in ITEMS]
    texts = [[row, Block("list_item", text, "•")] for row, text in zip(rows, ITEMS.values(), strict=True)]
    page = paper_of(HEAD)
    page.items.extend(block for pair in texts for block in pair)
    assert [item.title for item in read_minutes(page, Context()).items] == list(ITEMS)


def test_plain_headings_among_emphasised_ones() -> None:
    lines = [f"**{n}. {title}**\n{text}" for n, (title, text) in enumerate(ITEMS.items(), 1)]
    for at in (0, 3, 5):
        lines[at] = lines[at].replace("**", "")
    lines[1] += "\n1. Cllr Ash has none.\n2. Cllr Elm has one.\n3. Cllr Fir has two."
    assert [item.title for item in minutes_of(HEAD + "\n".join(lines)).items] == list(ITEMS)


def test_a_decision_that_is_bold_with_the_title_before_it():
    ends = [
        title_end(Block(text="Finance: RESOLVED that the bill be paid.", lead=lead))
        for lead in ("Finance: RESOLVED", "Finance:", "Finance: RESOLVED that")
    ]
    assert ends == [7, 8, 7]


def test_capitals_head_items_though_their_sentence_runs_on() -> None:
    told = "APOLOGIES FOR ABSENCE were received.\nTHE MINUTES of the last one were signed.\nFINANCE. A bill was £5.00"
    assert [item.title for item in minutes_of(HEAD + told).items] == ["APOLOGIES FOR ABSENCE", "THE MINUTES", "FINANCE"]


def test_councillors_reports_is_a_title_and_not_a_person() -> None:
    told = "**MATTERS ARISING**\nNone.\n**COUNCILLOR REPORT**\nNone was given.\n**PLANNING**\nThe barn was refused."
    assert [item.title for item in minutes_of(HEAD + told).items][1] == "COUNCILLOR REPORT"


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("Grass Cutting, It was agreed to ask for a price.", "Grass Cutting"),
        (
            "To invite Councillors to declare an interest. None was declared.",
            "To invite Councillors to declare an interest",
        ),
        ("Reports from outside bodies:- Mill Trust – no report.", "Reports from outside bodies"),
    ],
)
def test_where_a_title_ends(line: str, title: str) -> None:
    items = minutes_of(f"{HEAD}1. Apologies. None.\n2. {line}\n3. Finance. The bill was paid.").items
    assert items[1].title == title


@pytest.mark.parametrize(("number", "found"), [("2", ["1", "2", "3", "2", "4", "5"]), ("1", ["1", "2", "3", "4", "5"])])
def test_a_heading_with_a_wrong_number_is_an_item_unless_it_begins_a_list(number: str, found: list[str]) -> None:
    numbers = ["1", "2", "3", number, "4", "5"]
    lines = [f"**{n}. {title}**\n{text}" for n, (title, text) in zip(numbers, ITEMS.items(), strict=True)]
    assert [item.number for item in minutes_of(HEAD + "\n".join(lines)).items] == found
