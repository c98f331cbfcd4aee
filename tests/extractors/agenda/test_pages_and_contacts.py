"""A title is whole and alone, wherever its pages, contact and description are printed."""

import pytest

from agendaparse import parse, parse_text
from tests.extractors import front_sheets
from tests.readers.pdf.build import pdf_of, text
from tests.support.limits import known_limit

HEAD = "Harbour Committee\n4 June 2030 at 7pm\n\nAgenda\n"
MINUTES = "1. Minutes (Pages 1 - 2)\n"
TEL = "Tel: 01632 960221"
ASH = "Ann Ash 01632 960221"
LONG = "Mooring Fees for Visiting Boats Next"


def summary(item):
    contacts = (" ".join(filter(None, (contact.name, contact.telephone))) for contact in item.contacts)
    return " / ".join(filter(None, (item.title, item.description, item.pages and str(item.pages.first), *contacts)))


def items(lines):
    return list(map(summary, parse_text(HEAD + lines).agenda))


def aligned(*rows):
    return "\n".join("{:4}{:40}{:18}{}".format(*row.split("|")).rstrip() for row in rows)


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        ("Fees (Pages 3 - 6) Ann Ash", "Fees / 3 / Ann Ash"),
        ("Fees Pages 3 - 6 Ann Ash", "Fees / 3 / Ann Ash"),
        (f"Fees (Pages 3 - 6) Ann Ash\n{TEL}", f"Fees / 3 / {ASH}"),
        (f"Fees\t(Pages 3 - 6)\tAnn Ash {TEL}", f"Fees / 3 / {ASH}"),
        (f"Fees | (Pages 3 - 6) | Ann Ash, {TEL}", f"Fees / 3 / {ASH}"),
        (f"Fees (Pages 3 - 6) Ann\n   Ash {TEL}", f"Fees / 3 / {ASH}"),
        (f"Fees (Pages 3 -\n6) Ann Ash {TEL}", f"Fees / 3 / {ASH}"),
        (f"Fees\n(Pages 3 - 6)\nAnn Ash\n{TEL}", f"Fees / 3 / {ASH}"),
        (f"Fees (Pages 3 - 6) To set them. Contact: Ann Ash {TEL}", f"Fees / To set them. / 3 / {ASH}"),
        (f"Fees (Pages 3 - 6) Ann Ash {TEL} To set them.", f"Fees / To set them. / 3 / {ASH}"),
        (f"Fees (Pages 3 - 6) Ann Ash\nTo set them. {TEL}", f"Fees / To set them. / 3 / {ASH}"),
        (f"Fees and (Pages 3 - 6) Ann Ash\nCharges {TEL}", f"Fees and Charges / 3 / {ASH}"),
        (f"Police Update Ann Ash {TEL}", f"Police Update / {ASH}"),
        (f"Police Update Ann Ash\n{TEL}", f"Police Update / {ASH}"),
        (f"Police Update - Ann Ash, {TEL}", f"Police Update / {ASH}"),
        ("Fees - To approve them (Pages 3 - 6)", "Fees / To approve them / 3"),
        ("Interests Any not yet declared", "Interests / Any not yet declared"),
        (f"{LONG}\nSummer 2031/32 (Pages 3 - 6)", f"{LONG} Summer 2031/32 / 3"),
        ("Referrals from the Cabinet\n(if any)", "Referrals from the Cabinet (if any)"),
        (f"Fees (Pages 3 - 6) Ann de Ash\n{TEL}", "Fees / 3 / Ann de Ash 01632 960221"),
        (
            "Fees Members are asked to comment. (Pages 3 - 6) Ann Ash",
            "Fees / Members are asked to comment. / 3 / Ann Ash",
        ),
        (f"Fees (Pages 3 - 6) Dr Ann Ash in Parks {TEL}", f"Fees in Parks / 3 / Dr {ASH}"),
        ("Fees - A list will be tabled.", "Fees / A list will be tabled."),
        ("| Fees | (Pages 3 - 6) |", "Fees / 3"),
        # These stay as they are printed.
        ("Fees - A plan for change (Pages 3 - 6)", "Fees - A plan for change / 3"),
        ("Fees - The Next Steps (Pages 3 - 6)", "Fees - The Next Steps / 3"),
        ("Review of (Pages 3 - 6) Fees", "Review of Fees / 3"),
        (f"Update from Ann Ash {TEL}", f"Update from Ann Ash {TEL}"),
        ("Fees (Pages 3 - 6) Ring 01632 960221 to speak.", "Fees / Ring 01632 960221 to speak. / 3"),
        (f"Fees (Pages 3 - 6)\n\nAnn Ash\nChief Executive\n{TEL}", "Fees / 3"),
    ],
)
def test_a_row_as_running_text(printed, expected):
    assert items(f"{MINUTES}2. {printed}") == ["Minutes / 1", expected]


def test_a_ward_after_the_pages_is_no_contact():
    agenda = parse_text(f"{HEAD}Pages Ward\n{MINUTES}2. Fees (Pages 3 - 6) Alder Holt").agenda
    assert (agenda[1].title, agenda[1].contacts) == ("Fees", ())


def test_without_papers_only_a_standing_title_is_split():
    found = items("1. Minutes: to agree them\n2. Pond - To discuss the ducks")
    assert found == ["Minutes / to agree them", "Pond - To discuss the ducks"]


def test_a_description_without_a_full_stop_heads_no_group():
    found = items(f"{MINUTES}To agree them.\n2. Declarations of interest\nAny not yet made\n3. Fees (Pages 3 - 6)")
    assert found[1] == "Declarations of interest / Any not yet made"


@pytest.mark.parametrize("header", ["|||", "||Pages|Contact", "|Agenda|Pages|Contact", "No.|Item|Pages|Contact"])
def test_typed_columns(header):
    lines = aligned(
        header,
        "1.|Minutes|(Pages 1 - 2)|",
        f"2.|{LONG}|(Pages 3 - 6)|Ann Ash",
        f"|Summer Consultation Results with||{TEL}",
        "|Options||",
        "3.|Pier|(Pages 7 - 8)|Rose Hill",
        f"|To consider its repair.||{TEL}",
        "4.|Lido|(Pages 9 - 10)|Ann Ash",
        f"|||{TEL}",
    )
    assert items(lines)[1:] == [
        f"{LONG} Summer Consultation Results with Options / 3 / {ASH}",
        "Pier / To consider its repair. / 7 / Rose Hill 01632 960221",
        f"Lido / 9 / {ASH}",
    ]


@pytest.mark.parametrize("line", ["To consider them", "Wards: All", "Two berths are affected."])
def test_other_text_under_a_full_line_is_no_part_of_the_title(line):
    lines = aligned(f"1.|{LONG}|(Pages 3 - 6)|Ann Ash", f"|{line}||{TEL}", "2.|Pier|(Pages 7 - 8)|")
    assert items(lines)[0] == f"{LONG} / {line} / 3 / {ASH}"


@pytest.mark.parametrize("end", ["Officer", "summer and in the following winter"])
def test_the_end_of_a_title_above_a_description(end):
    rows = (f"1.|{LONG}|(Pages 3 - 6)|Ann Ash", f"|{end}||{TEL}", "|Members are asked to set them.||", "2.|Pier||")
    assert items(aligned(*rows))[0] == f"{LONG} {end} / Members are asked to set them. / 3 / {ASH}"


def test_a_table_without_a_header_has_contacts_after_its_pages():
    rows = f"1. <b>Minutes</b>\t(Pages 1 - 2)\tAnn Ash {TEL}\n2. <b>Fees</b>\t(Pages 3 - 6)\tBo Elm"
    assert summary(parse_text(f"# Harbour Committee\n\n## Agenda\n\n{rows}").agenda[1]) == "Fees / 3 / Bo Elm"


@pytest.mark.parametrize(
    ("drop", "leading", "padding", "is_ruled"),
    [(0, 12, 0, False), (0.5, 14, 0, False), (1, 12, 6, False), (0, 20, 4, True)],
    ids=["top", "centred", "bottom", "ruled and double-spaced"],
)
def test_cells_of_a_pdf(drop, leading, padding, is_ruled):
    rows = [
        "No.|Item|Pages|Contact",
        "1.|Minutes||",
        f"2.|{LONG}^Consultation Results|(Pages 3 - 6)|Ann Ash^{TEL}",
        f"3.|4G Mast^To consider its repair.|(Pages 7 - 8)|Ann Ash^{TEL}",
    ]
    page = text("Canal Committee", 60, 740) + text("4 June 2030 at 7pm", 60, 720) + text("Agenda", 60, 690, "/B 14 Tf")
    top = 660
    for row in rows:
        cells = [cell.split("^") for cell in row.split("|")]
        count = max(map(len, cells))
        height = count * leading + padding
        for x, width, lines in zip((60, 90, 290, 390), (30, 200, 100, 120), cells, strict=True):
            first = top - drop * leading * (count - len(lines))
            page += "".join(text(line, x, first - leading * at) for at, line in enumerate(lines))
            if is_ruled:
                page += f"{x - 4} {top + 14} {width} {-height} re S\n"
        top -= height
    assert list(map(summary, parse(pdf_of(page)).agenda)) == [
        "Minutes",
        f"{LONG} Consultation Results / 3 / {ASH}",
        f"4G Mast / To consider its repair. / 7 / {ASH}",
    ]


@pytest.mark.parametrize("end", [".", ":", ";", " (if any).", " and substitutions.", " - to receive any."])
def test_unnumbered_apologies_are_an_item_with_any_punctuation(end):
    assert items(f"Apologies for absence{end}\n1. Minutes\n2. Fees")[0].startswith("Apologies for absence")


def test_apologies_above_names_are_no_item():
    assert items("Apologies:\nCllr Ash\n1. Minutes\n2. Fees") == ["Minutes", "Fees"]


@pytest.mark.parametrize("form", ["{} ({})\n   {}", "{}    ({})\n   {}", "{}\n({})\n{}"])
def test_a_name_under_each_title_is_its_contact(form):
    title = f"{LONG} Summer Season"
    lines = f"2. {form.format(title, 'Pages 3 - 6', 'Ann Ash')}\n3. {form.format('Pier', 'Pages 7 - 8', 'Bo Elm')}"
    assert items(f"{MINUTES}{lines}\n4. Lido")[1:3] == [f"{title} / 3 / Ann Ash", "Pier / 7 / Bo Elm"]


@pytest.mark.parametrize(
    ("title", "line", "pages"),
    [
        ("Pier", "Alder Holt", ""),
        ("Pier", "Cllr Ann Ash", "(Pages 7 - 8)"),
        ("Tribute to", "Ann Ash", "(Pages 7 - 8)"),
        ("31/00441/FUL", "Alder Holt", "(Pages 7 - 8)"),
        (LONG, "Alder Holt", "(Pages 7 - 8)"),
    ],
)
def test_other_names_under_titles_are_no_contacts(title, line, pages):
    lines = aligned(f"1.|{title}|(Pages 3 - 6)|", f"|{line}||", f"2.|{title}|{pages}|", f"|{line}||", "3.|Ferry||")
    assert [item.contacts for item in parse_text(HEAD + lines).agenda] == [(), (), ()]


@pytest.mark.parametrize(("words", "title"), [("Summer", f"{LONG} Summer"), ("Parks Manager", LONG), ("To note", LONG)])
def test_columns_of_spaces_in_markdown(words, title):
    rows = ("||Pages|Contact", "|Apologies||", "|||", f"1.|{LONG}|(Pages 3 - 6)|Ann Ash", f"|{words}||{TEL}")
    agenda = parse_text(f"# Harbour Committee\n\n## Agenda\n\n{aligned(*rows)}\n\n2.  Pier").agenda
    assert [item.title for item in agenda] == ["Apologies", title, "Pier"]


@pytest.mark.parametrize("header", ["", "No | Item | Pages\n"])
def test_a_description_under_the_last_row_with_bars(header):
    rows = "1. | Minutes | (Pages 1 - 2)\n2. | Fees | (Pages 3 - 6)\n3. | Pier | (Pages 7 - 8)"
    assert items(f"{header}{rows}\nTo consider its repair.")[-1] == "Pier / To consider its repair. / 7"


@pytest.mark.parametrize("names", ["Ann Ash, Bo Elm", "Ann Ash & Bo Elm"])
def test_several_presenters_under_a_full_line_are_no_part_of_the_title(names):
    assert items(f"1. {LONG}\n\n{names}\n\n(Pages 3 - 6)\n\n2. Pier")[0] == f"{LONG} / {names} / 3"


def test_a_bold_contact_above_the_next_item_is_no_group():
    lines = ["1. **MINUTES**", "To agree them.", f"**Contact Officer: {ASH}**", "2. **FEES**", "To set them."]
    minutes, fees = parse_text("\n\n".join(["# Harbour Committee", "# Agenda", *lines])).agenda
    assert (summary(minutes), fees.group) == (f"MINUTES / To agree them. / {ASH}", None)


@pytest.mark.parametrize(
    ("title", "rest", "is_subject"),
    [
        ("Notice of Motion", "To adopt a living wage", True),
        ("Motion from the Green Group", "To oppose any new quarry", True),
        ("Petitions", "To save the pier", True),
        ("Question from Cllr Ash", "To confirm the cost of the pier", True),
        ("Public Question Time", "To allow residents to speak", False),
        ("Precept Request", "To agree the precept", False),
        ("Petitions", "To note that none has been received", False),
        ("Deputations", "To hear from the public", False),
        ("Petitions", "To receive any that are sent in", False),
        ("Notices of Motion", "To debate the following motions", False),
        ("Notices of Motion", "To consider the following", False),
        ("Petitions", "To receive a report from the Clerk", False),
        ("Questions and Petitions", "To allow the public to speak", False),
        ("Deputations", "To permit residents to address the Council", False),
        ("Deputations", "To give time for public statements", False),
        ("Petitions", "To set aside ten minutes for the public", False),
        ("Petitions", "To allow members of the public to raise concerns", False),
        ("Petitions", "To allow residents to hand them in", False),
        ("Deputations", "To allow public input", False),
        ("Petitions", "To allow discussion", False),
        ("Deputations", "To allow speakers at the meeting", False),
        ("Deputations", "To allow public participation in the Chamber", False),
        ("Deputations", "To allow input to the debate", False),
        ("Petitions", "To allow access to the beach", True),
        ("Petitions", "To allow parking in Mill Lane", True),
        ("Petitions", "To permit cycling along the promenade", True),
        ("Petitions", "To provide a bus to town", True),
        ("Petitions", "To limit parking to 30 minutes", True),
        ("Petitions", "To lower speeds to address road safety", True),
        ("Motions", "To ask the County Council to repair the bridge", True),
        ("Petitions", "To allow dogs on the beach", True),
        ("Notice of Motion", "To allow the public to speak at committees", True),
        ("Deputations", "A period of ten minutes is allowed", False),
        ("Petition Scheme", "To approve the new rules", False),
        ("Motion on Notice", "To consider a ban on weedkiller", True),
    ],
)
def test_a_motion_or_a_petition_keeps_its_subject(title, rest, is_subject):
    [_, found] = items(f"{MINUTES}2. {title} - {rest} (Pages 3 - 6)")
    assert found == (f"{title} - {rest} / 3" if is_subject else f"{title} / {rest} / 3")


def test_a_title_is_not_cut_inside_brackets():
    [_, found] = items(f"{MINUTES}2. Minutes (7 May - To approve as correct) (Pages 3 - 6)")
    assert found == "Minutes (7 May - To approve as correct) / 3"


def test_a_sentence_across_the_page_is_not_cut_at_the_column_of_contacts():
    start = "72 400 If you have any queries about this agenda please contact Jo Fir on"
    end = front_sheets.printed([start]).items[0].first_line_box.x1
    lines = ["72 60 **Harbour Committee**", "72 90 4 June 2030 at 7pm", "72 130 **Agenda**"]
    lines += ["240 160 **Pages**", "370 160 **Contact**", "72 190 1. Minutes", "240 190 (Pages 1 - 2)"]
    lines += ["72 220 2. Fees", "240 220 (Pages 3 - 6)", "370 220 Ann Ash"]
    papers = [front_sheets.printed([*lines, start, f"{end + 3:.0f} 400 **01632 960000.**"])]
    assert summary(front_sheets.read_agenda(papers, front_sheets.context())[-1]) == "Fees / 3 / Ann Ash"
    (contact,) = front_sheets.read_meeting(papers, front_sheets.context()).contacts
    assert (contact.name, contact.telephone) == ("Jo Fir", "01632 960000")


def forecast_item(text):
    agenda = f"Cabinet\n4 June 2030\n\nAgenda\n\n1. Pier (Pages 5 - 8)\n\n{text}\n\n3. Lamps (Pages 13 - 18)"
    _, item, _ = parse_text(agenda).agenda
    return item


@pytest.mark.parametrize(
    ("text", "first"),
    [
        ("2. Forecast (Pages 9 - 12)\nThe second priority (P2) is the safety of the ferry.", 9),
        ("2. Forecast (Pages 9 - 12)\nTo rank the third priority (P3), which covers the ferry.", 9),
        ("2. Forecast (Pages 9 - 12)\nThe ferry is the third priority (P3).", 9),
        ("2. Forecast (P9)", 9),
        ("2. Forecast (P9) - attached", 9),
        ("2. Forecast (P9), Appendix A", 9),
        ("2. To confirm that the forecast is correct (P9)", 9),
        ("2. To note the forecast (P9).", 9),
        ("2. Forecast (P9) To note it.", 9),
        ("2. To note the forecast (p9) for the ferry", 9),
    ],
)
def test_a_code_inside_a_sentence_is_no_page(text, first):
    assert forecast_item(text).pages.first == first


@pytest.mark.parametrize(
    ("line", "is_title"),
    [("The Harbour Fund was set up by the Cabinet last spring", False), ("The Harbour Fund and its Reserves", True)],
)
def test_a_sentence_beside_the_pages_does_not_continue_a_long_title(line, is_title):
    title = "Revenue and Capital Forecast for the Ferries and Harbours"
    item = forecast_item(f"2. {title}\n{line} (Pages 9 - 12)")
    assert item.title == (f"{title} {line}" if is_title else title)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "1. Minutes\n2. Fees\nTo consider the fees for:\nMoorings\nLaunching\n3. Pier",
            ["Minutes", "Fees / To consider the fees for: Moorings; Launching", "Pier"],
        ),
        known_limit(
            "1. Minutes\n2. Fees\nTo consider the fees for:\nmoorings\nlaunching\n3. Pier",
            ["Minutes", "Fees / To consider the fees for: moorings; launching", "Pier"],
            reason="In a description, an entry without a bullet gets no '; ' if it starts in lower case, or if the "
            "line above is full.",
        ),
        known_limit(
            "1. Minutes\nTo approve the minutes of the meeting that was held in May, and to sign them.\n"
            "2. Fees\nA short talk by the new\nChief Pilot\n3. Pier",
            [
                "Minutes / To approve the minutes of the meeting that was held in May, and to sign them.",
                "Fees / A short talk by the new Chief Pilot",
                "Pier",
            ],
            reason="A phrase with no verb or full stop gains a false '; ' if its line ends well before the margin "
            "and the next starts with a capital.",
        ),
        known_limit(
            "1. Minutes\n2. Applications for grants from clubs and societies in the parish this year\n"
            "   Sea Scouts\n   Bowls Club\n3. Pier",
            [
                "Minutes",
                "Applications for grants from clubs and societies in the parish this year / Sea Scouts; Bowls Club",
                "Pier",
            ],
            reason="In typed text, a single indented entry under a title, or a list under a long title, may be read "
            "as the rest of the title.",
        ),
        known_limit(
            "1. Minutes 1 - 2\n2. Fees 3\n3. Pier 4 - 9",
            ["Minutes / 1", "Fees / 3", "Pier / 4"],
            reason="In text without pages, a single page number without the word 'Page' is not read as an item's "
            "pages. It may start a false item.",
        ),
        known_limit(
            "1. Minutes\n2. Fees\nTo consider the table in the auditor's letter (page 3).\n3. Pier",
            ["Minutes", "Fees / To consider the table in the auditor's letter (page 3).", "Pier"],
            reason="A reference in a description, such as '(page 3)', can be taken for the pages of the item or of a "
            "sub-item.",
        ),
        known_limit(
            "1. Minutes\n2. Fees\n3. Pier\n\nNotes\n\n1. Parking\n2. Fire exits\n3. Filming",
            ["Minutes", "Fees", "Pier"],
            reason="In plain text, short numbered lines under 'Notes' at the end of an agenda may become items.",
        ),
    ],
)
def test_the_items_of_a_typed_agenda(text, expected):
    assert items(text) == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("2. Fees\nContact: Ann Ash\n3. Pier", ["Ann Ash"]),
        known_limit(
            "2. Fees\nAnn Ash\n3. Pier",
            ["Ann Ash"],
            reason="A name on its own line is a contact only with a label, a telephone number, an e-mail address or "
            "another item like it. Otherwise it may join a long title.",
        ),
        known_limit(
            "2. Woods (Pages 3 - 6)\nAlder Holt\n3. Moors (Pages 7 - 9)\nHazel Moor",
            [],
            reason="Subtitles that have the form of names are taken for contacts if they are under two items with "
            "pages.",
        ),
        known_limit(
            "2. Fees Mary Ann Ash 01632 960123",
            ["Mary Ann Ash"],
            reason="A contact with neither pages nor punctuation before it is taken to have a name of two words.",
        ),
        known_limit(
            "2. Fees (Pages 3 - 6) Ann Ash, Hazel Moor",
            ["Ann Ash"],
            reason="A firm that is named like a person (here Hazel Moor) is a second contact, unless its name has a "
            "word such as 'Architects'.",
        ),
    ],
)
def test_the_contacts_of_an_item(text, expected):
    agenda = parse_text(f"{HEAD}1. Minutes (Pages 1 - 2) Bo Elm\n{text}").agenda
    assert [contact.name for item in agenda[1:] for contact in item.contacts] == expected


@pytest.mark.parametrize(
    "numbers",
    [
        "11234",
        known_limit(
            "11223",
            reason="Without indents, an agenda that is numbered 1, 1, 2, 2 is missed, or is read as an item, its two "
            "sub-items and the next item.",
        ),
    ],
)
def test_repeated_numbers_are_no_sub_items(numbers):
    lines = map("{}. {}".format, numbers, ["Apologies", "Minutes", "Harbour", "Ferry", "Lamps"], strict=False)
    assert [item.level for item in parse_text(HEAD + "\n".join(lines)).agenda] == [0] * 5
