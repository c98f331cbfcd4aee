"""Contacts in labelled lines, table cells and sentences."""

import pytest

from agendaparse.document import Block
from agendaparse.grammar.names.parse import parse_standalone_name
from agendaparse.grammar.reports.contact_labels import is_contact_line
from agendaparse.grammar.reports.contact_lines import ContactFields, ContactLine, read_contact_lines


def contacts_in(text: str, *, trusted: bool = False) -> list[tuple[str | None, str | None, str | None, str | None]]:
    block = Block("paragraph", text)
    lines = [ContactLine(line, [block]) for line in text.splitlines()]
    return [_plain(one) for one in read_contact_lines(lines, only_contacts=trusted)]


def _plain(one: ContactFields) -> tuple[str | None, str | None, str | None, str | None]:
    return one.name, one.role, one.telephone, one.email


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Contact: Imogen Tarrow Tel: 01632 960114 E-mail: imogen.tarrow@ashby.gov.example",
            ("Imogen Tarrow", None, "01632 960114", "imogen.tarrow@ashby.gov.example"),
        ),
        ("Contact Person:-\nJan Tarrow-Hay\nTel: 01632 960404", ("Jan Tarrow-Hay", None, "01632 960404", None)),
        ("Telephone enquiries to Lise Tarrow 01632 960 561", ("Lise Tarrow", None, "01632 960 561", None)),
        (
            "If you require further information about this meeting please contact the Governance\nOfficer: Isla Moir\n"
            "Telephone: 01632 960404",
            ("Isla Moir", "Governance Officer", "01632 960404", None),
        ),
        (
            "For all enquiries relating to this agenda please contact Isla Moir\n(Tel: 01632 960404)",
            ("Isla Moir", None, "01632 960404", None),
        ),
        (
            "Notify the Support Officer by noon of the matter (contact Isla Moir on 01632 960404 or at the office).",
            ("Isla Moir", None, "01632 960404", None),
        ),
        ("Ask for:\nImogen Tarrow\nTelephone:\n01632 960114", ("Imogen Tarrow", None, "01632 960114", None)),
        ("Direct Dial/Ext:\n4455\nAsk for:\nImogen Tarrow", ("Imogen Tarrow", None, "4455", None)),
        (
            "Date:\n3 May 2032\nTime:\n10 am\nVenue:\nShire Hall\nMy ref:\nCS/12\nEnquiries to:\n"
            "Mr M Norris, Tel (01632) 960 237, Fax (01632) 960 238\nEmail:\nm.norris@ashby.gov.example",
            ("Mr M Norris", None, "(01632) 960 237", "m.norris@ashby.gov.example"),
        ),
        (
            "For further information contact Isla Moir, tel 01632 960404 or e-mail\nisla.moir@ashby.gov.example",
            ("Isla Moir", None, "01632 960404", "isla.moir@ashby.gov.example"),
        ),
        ("Clerk : Imogen Tarrow\nTelephone : 01632 960114", ("Imogen Tarrow", "Clerk", "01632 960114", None)),
        ("Clerc / Clerk: Imogen Tarrow\nFfôn / Tel: 01632 960114", ("Imogen Tarrow", "Clerc", "01632 960114", None)),
        (
            "Contact: Jolyon Pratt, Committee Officer\n01632 960266",
            ("Jolyon Pratt", "Committee Officer", "01632 960266", None),
        ),
        (
            "Email:\nimogen.tarrow@ashby\n.gov.example\nAsk for: Imogen Tarrow",
            ("Imogen Tarrow", None, None, "imogen.tarrow@ashby.gov.example"),
        ),
        (
            "Contact for further information: Isla Moir, Committee Officer, 01632 960404, isla.moir@ashby.gov.example",
            ("Isla Moir", "Committee Officer", "01632 960404", "isla.moir@ashby.gov.example"),
        ),
        (
            "If you have any queries on this agenda please contact Democratic Services on 01632 960114 or by letter.",
            ("Democratic Services", None, "01632 960114", None),
        ),
        (
            "Please send any enquiries about it to Thea Linnet of Democratic Services, direct line 01632 960352.",
            ("Thea Linnet", None, "01632 960352", None),
        ),
        (
            "For all enquiries relating to this agenda please contact Olu Ash, Committee Officer Tel: 01632 960411",
            ("Olu Ash", "Committee Officer", "01632 960411", None),
        ),
        (
            "Queries on this agenda? Please contact Jo Elm:\nTelephone: 01632 960222",
            ("Jo Elm", None, "01632 960222", None),
        ),
        ("Reply to: Jo Elm\nDirect line: 01632 960222", ("Jo Elm", None, "01632 960222", None)),
        ("Cyswllt: Kevin J. Ashe 01632 960227", ("Kevin J. Ashe", None, "01632 960227", None)),
        ("Scrutiny Adviser:\nJo Elm\nTel: 01632 960222", ("Jo Elm", "Scrutiny Adviser", "01632 960222", None)),
        (
            "Requests for supporting papers to: Olu Ash\nDirect Line: 01632 960411",
            ("Olu Ash", None, "01632 960411", None),
        ),
    ],
)
def test_contacts_in_labelled_lines_and_sentences(text: str, expected: tuple[str | None, ...]) -> None:
    assert contacts_in(text) == [expected]


def test_two_contacts_in_a_cell() -> None:
    cell = "Ralph Denholm\nTel: 01632 960417\nOdette Vance, Head of Property\nTel: 01632 960455"
    assert contacts_in(cell, trusted=True) == [
        ("Ralph Denholm", None, "01632 960417", None),
        ("Odette Vance", "Head of Property", "01632 960455", None),
    ]


@pytest.mark.parametrize(
    ("cell", "expected"),
    [
        (
            "Guy Holm, Director, Education, email: g@ashby.example or Jo Elm, Head of Play, email: jo@ashby.example",
            [
                ("Guy Holm", "Director, Education", None, "g@ashby.example"),
                ("Jo Elm", "Head of Play", None, "jo@ashby.example"),
            ],
        ),
        (
            "Jo Elm\nService Manager (Libraries)\nElm House, Glenelm\nTel: 01632 960111",
            [("Jo Elm", "Service Manager (Libraries)", "01632 960111", None)],
        ),
        (
            "Jo Elm\nYusuf Ash\nTel: 01632 960111 / 01632 960222",
            [("Jo Elm", None, "01632 960111", None), ("Yusuf Ash", None, "01632 960222", None)],
        ),
    ],
)
def test_contacts_of_a_report(cell: str, expected: list[tuple[str | None, ...]]) -> None:
    assert contacts_in(cell, trusted=True) == expected


def test_a_name_alone_is_a_contact_only_in_a_section_for_contacts() -> None:
    assert contacts_in("Odette Vance") == []
    assert contacts_in("Odette Vance", trusted=True) == [("Odette Vance", None, None, None)]


@pytest.mark.parametrize(
    ("text", "expected"), [("Tel: 01632 960114", True), ("Ask for:", True), ("Council Chamber", False)]
)
def test_contact_lines(text: str, expected: bool) -> None:
    assert is_contact_line(text) is expected


@pytest.mark.parametrize(
    ("text", "name"),
    [
        ("Perpetua Lockridge", "Perpetua Lockridge"),
        ("Mrs J. A. Oakes", "Mrs J. A. Oakes"),
        ("Honor Tredwell, CiLCA", "Honor Tredwell"),
        ("General Counsel", None),
        ("Council Chamber", None),
        ("Democratic Services", None),
        ("The meeting is open", None),
    ],
)
def test_a_line_that_is_only_a_name(text: str, name: str | None) -> None:
    person = parse_standalone_name(text)
    assert (person.name if person else None) == name


def test_a_heading_below_a_line_that_ends_in_contact_is_not_a_name() -> None:
    assert contacts_in("Whom to contact\nEXEMPT INFORMATION\nThere were no exempt items.") == []


@pytest.mark.parametrize("trusted", [False, True], ids=["front sheet", "report"])
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Contact: Jo Elm\nPlease Phone on: 01632 960111", "Jo Elm, 01632 960111"),
        ("Contact: Jo Elm\nPO Box 12345\nMain Switchboard 01632 960111", "Jo Elm, 01632 960111"),
        ("Contact: Jo Elm 960111 pier@a.example", "Jo Elm, 960111, pier@a.example"),
        ("Contact: Jo Elm\nExt 4455\nTel 01632 960111", "Jo Elm, 01632 960111"),
        ("Jo Elm\nScrutiny Officer\nTel: 01632 960111", "Jo Elm, Scrutiny Officer, 01632 960111"),
        ("Jo Elm\njo.elm@a.example", "Jo Elm, jo.elm@a.example"),
        ("Contact: Jo Elm, Al Ash or Cy Fir\nExt: 4455", "Jo Elm, 4455; Al Ash, 4455; Cy Fir, 4455"),
        ("Contact: Jo Elm or Al Ash\nExt: 4455\nash@a.example", "Jo Elm, 4455; Al Ash, 4455, ash@a.example"),
        ("Agenda Contact: Jo Elm / Al Ash\nPhone: 01632 960666/960667", "Jo Elm, 01632 960666; Al Ash, 960667"),
    ],
)
def test_every_paper_reads_a_contact_alike(text, expected, trusted):
    assert "; ".join(", ".join(filter(None, one)) for one in contacts_in(text, trusted=trusted)) == expected


@pytest.mark.parametrize("above", ["Friars Gate", "Members:\nCllr Jo Elm", "Venue:\nGreat Ambry"])
def test_an_address_or_a_member_above_a_number_is_no_contact(above):
    assert contacts_in(f"{above}\nTel: 01632 960111") == [(None, None, "01632 960111", None)]


def test_the_number_in_a_letterhead_is_that_of_the_person_to_ask_for():
    lines = [ContactLine("Al Ash", [], "signed"), ContactLine("Ext: 4455", []), ContactLine("Ask for: Jo Elm", [])]
    assert list(map(_plain, read_contact_lines(lines))) == [("Jo Elm", None, "4455", None)]
