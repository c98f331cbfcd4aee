# ruff: noqa: E501  (one printed form a row)
"""People: single names, lists, and what is not a person."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agendaparse.grammar.names.parse import (
    PersonText,
    find_people,
    is_job_title,
    is_person_name,
    parse_people,
    parse_person,
    parse_role,
    same_person,
)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Cllr. Alder (Chairman)", {"name": "Alder", "office": "Cllr.", "role": "chair"}),
        ("Cllr. Birch (Vice Chariman)", {"name": "Birch", "office": "Cllr.", "role": "vice_chair"}),
        ("Cllr Jones (Vice Chairmain)", {"name": "Jones", "office": "Cllr", "role": "vice_chair"}),
        ("Councillor Al Rowan (in the Chair)", {"name": "Al Rowan", "role": "chair"}),
        ("Chairman, Cllr. Alder", {"name": "Alder", "office": "Cllr.", "role": "chair"}),
        ("Chair: Councillor A Smith", {"name": "A Smith", "office": "Councillor", "role": "chair"}),
        ("Cllr. Dr. Aspen", {"name": "Dr. Aspen", "office": "Cllr.", "honorific": "Dr."}),
        ("Sir Tom Reed, CBE", {"name": "Sir Tom Reed", "post_nominals": ("CBE",), "honorific": "Sir"}),
        ("Mr P M Ford, OBE", {"name": "Mr P M Ford", "post_nominals": ("OBE",)}),
        ("Mr R Sorrel OBE", {"name": "Mr R Sorrel", "post_nominals": ("OBE",)}),
        ("Mr P V Hazelton-Reed", {"name": "Mr P V Hazelton-Reed", "office": None}),
        ("Cllr Mrs J de Souza", {"name": "Mrs J de Souza", "office": "Cllr"}),
        ("Orla O\u2019Larch \u2013 Town Clerk", {"name": "Orla O\u2019Larch", "position": "Town Clerk"}),
        ("Bea Teasel - Assistant Town Clerk.", {"name": "Bea Teasel", "position": "Assistant Town Clerk"}),
        ("Mr J Tansy - Team Leader (Major Developments)", {"name": "Mr J Tansy", "position": "Team Leader (Major Developments)"}),
        ("Jane Ash, Finance Manager (via Teams)", {"name": "Jane Ash", "position": "Finance Manager"}),
        ("Jane Ash - Finance Manager (Until Item Six)", {"name": "Jane Ash", "position": "Finance Manager"}),
        ("Cllr Ash, Elm (Chair)", {"name": "Ash", "role": None}),
        ("Director of Finance and Governance \u2013 S Yew", {"name": "S Yew", "position": "Director of Finance and Governance"}),
        ("the clerk A. Borage", {"name": "A. Borage", "position": "clerk"}),
        ("Ivo Bracken (Democratic Services Officer)", {"name": "Ivo Bracken", "position": "Democratic Services Officer"}),
        ("Mr J Fern (Democratic Services Manager)", {"name": "Mr J Fern", "position": "Democratic Services Manager"}),
        ("Clerk : Cleo Burdock", {"name": "Cleo Burdock", "position": "Clerk"}),
        ("Mayor Otto Holly", {"name": "Otto Holly", "office": "Mayor"}),
        ("Councillor J Smith (Con)", {"name": "J Smith", "party": "Con"}),
        ("Councillor J Smith (Labour, Chair)", {"name": "J Smith", "party": "Labour", "role": "chair"}),
        ("COUNCILLOR J SMITH", {"name": "J SMITH", "office": "COUNCILLOR"}),
        ("Y Cynghorydd Huw ap Dafydd (Cadeirydd)", {"name": "Huw ap Dafydd", "office": "Cynghorydd", "role": "chair"}),
        ("Cllr Rhys Jones (Is-gadeirydd)", {"name": "Rhys Jones", "role": "vice_chair"}),
        ("County Councillor Ann Hall", {"name": "Ann Hall", "office": "County Councillor"}),
        ("Alderman R. G. White", {"name": "R. G. White", "office": "Alderman"}),
        ("Suki Campion, Cabinet Member for Community Children\u2019s Services.", {"name": "Suki Campion", "position": "Cabinet Member for Community Children\u2019s Services"}),
        ("Rev. Canon John Smith", {"name": "Rev. Canon John Smith"}),
        ("Mrs Church (co-opted member)", {"name": "Mrs Church", "role": "co_opted"}),
        ("David Hall", {"name": "David Hall"}),
        ("Cllr Ward", {"name": "Ward", "office": "Cllr"}),
        ("Cllr. Polly Sloe was also present.", {"name": "Polly Sloe", "office": "Cllr."}),
        ("Mrs Verity\nWhitebeam", {"name": "Mrs Verity Whitebeam"}),
        ("Cllr Smith OBE JP", {"name": "Smith", "post_nominals": ("OBE", "JP")}),
        ("Town Councillor B Jones", {"name": "B Jones", "office": "Town Councillor"}),
    ],
)  # fmt: skip
def test_the_fields_of_one_person(text: str, expected: dict[str, object]) -> None:
    person = parse_person(text)
    assert person is not None
    assert {key: getattr(person, key) for key in expected} == expected
    assert text[person.start : person.end] == person.raw


@pytest.mark.parametrize(
    ("text", "substitute", "replaced"),
    [
        ("Councillor Pia Medlar (substitute for Councillor Quince)", "Pia Medlar", "Quince"),
        ("Cllr Wood substituting for Cllr Elder", "Wood", "Elder"),
        ("Cllr A Wood (sub. for Cllr Elder)", "A Wood", "Elder"),
        ("Mr A Wood (substitute for Mr B Elder)", "Mr A Wood", "Mr B Elder"),
        ("Cllr Wood, substituting for Cllr Elder", "Wood", "Elder"),
        ("Cllr Wood (in place of Elder)", "Wood", "Elder"),
    ],
)
def test_substitutes(text: str, substitute: str, replaced: str) -> None:
    (person,) = parse_people(text)
    assert person.name == substitute
    assert person.role == "substitute"
    assert person.substituting_for is not None
    assert person.substituting_for.name == replaced


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Vice-Chairman, Cllr. Ash Cllrs. Elm and Oak", ["Cllr. Ash {vice_chair}", "Cllr. Elm", "Cllr. Oak"]),
        (
            "Cllrs. Dr. Aspen, Chervil, Percy Sloe, Comfrey, P. Damson, Dill, Fennel,\nHornbeam, Osier-Juniper and Rushes",
            ["Cllr. Dr. Aspen", "Cllr. Chervil", "Cllr. Percy Sloe", "Cllr. Comfrey", "Cllr. P. Damson", "Cllr. Dill", "Cllr. Fennel", "Cllr. Hornbeam", "Cllr. Osier-Juniper", "Cllr. Rushes"],
        ),
        ("Mr N Bramble, Mr M Bilberry, Sir Tom Reed, CBE,\nMrs S Campion", ["Mr N Bramble", "Mr M Bilberry", "Sir Tom Reed", "Mrs S Campion"]),
        (
            "Present: Miss Nell Rue, Mr Jolyon Laurel, Mr Idris Dock and Mrs Verity\nWhitebeam, Councillors, and Mrs Lorna Ragwort, Clerk",
            ["Councillor Miss Nell Rue", "Councillor Mr Jolyon Laurel", "Councillor Mr Idris Dock", "Councillor Mrs Verity Whitebeam", "Mrs Lorna Ragwort [Clerk]"],
        ),
        ("Mr W Gorse, Clerk and Responsible Financial Officer", ["Mr W Gorse [Clerk and Responsible Financial Officer]"]),
        ("Dist. Cllr. Simeon Hemlock, Cty. Cllr. Maud Iris, Greta Jasmine (Clerk)", ["Dist. Cllr. Simeon Hemlock", "Cty. Cllr. Maud Iris", "Greta Jasmine [Clerk]"]),
        ("The Clerk & RFO, Ann Pole", ["Ann Pole [Clerk and RFO]"]),
        ("Chairman, Cllr. Alder; Vice-Chairman, Cllr. Birch", ["Cllr. Alder {chair}", "Cllr. Birch {vice_chair}"]),
        ("Cllr A Alder, Chairman, Cllr B Birch, Vice-Chairman", ["Cllr A Alder {chair}", "Cllr B Birch {vice_chair}"]),
        (
            "Councillors: Al Rowan (Chair), Anselm Maple (Vice-Chair), Dougal Acer, Ned Briar,\nEli Rosehip, Kit Sage and Pia Medlar",
            ["Councillor Al Rowan {chair}", "Councillor Anselm Maple {vice_chair}", "Councillor Dougal Acer", "Councillor Ned Briar", "Councillor Eli Rosehip", "Councillor Kit Sage", "Councillor Pia Medlar"],
        ),
        (
            "Cllr. Alder (Chairman)\nCllr. Birch (Vice Chariman)\nCllrs. Dr. Aspen, Percy Sloe, Hornbeam and\nRushes",
            ["Cllr. Alder {chair}", "Cllr. Birch {vice_chair}", "Cllr. Dr. Aspen", "Cllr. Percy Sloe", "Cllr. Hornbeam", "Cllr. Rushes"],
        ),
        (
            "PRESENT: Enid Primrose (Chair), Hugo Bay (Vice-Chair), Giles Clover,\nBasil Juniper and Cyril Hyssop",
            ["Enid Primrose {chair}", "Hugo Bay {vice_chair}", "Giles Clover", "Basil Juniper", "Cyril Hyssop"],
        ),
        (
            "IN ATTENDANCE: Ivo Bracken (Democratic Services Officer), Rufus Kale\n(Director of Children's Outdoor Services), Piers\nCatkin (Senior Commissioner), Edwin\nSedge (Service Manager Allotments, Street Trees & Trading\nStandards), Ida\nCowslip (Head of Markets) and Rosamund Rampion (IT\nService Manager)",
            ["Ivo Bracken [Democratic Services Officer]", "Rufus Kale [Director of Children's Outdoor Services]", "Piers Catkin [Senior Commissioner]", "Edwin Sedge [Service Manager Allotments, Street Trees & Trading Standards]", "Ida Cowslip [Head of Markets]", "Rosamund Rampion [IT Service Manager]"],
        ),
        ("Apologies were received from Mr R Sorrel OBE, Ms K Teasel, and Ms A Foxglove.", ["Mr R Sorrel", "Ms K Teasel", "Ms A Foxglove"]),
        ("Ms L Gentian, Ms S Campion and Ms T Spruce were in attendance virtually.", ["Ms L Gentian", "Ms S Campion", "Ms T Spruce"]),
        ("Apologies for absence were received from Cllrs. Chervil, P. Damson and\nOsier-Juniper", ["Cllr. Chervil", "Cllr. P. Damson", "Cllr. Osier-Juniper"]),
        ("Cllrs Hawthorn (Chairman), Hazel, Myrtle, Poplar and Wood.", ["Cllr Hawthorn {chair}", "Cllr Hazel", "Cllr Myrtle", "Cllr Poplar", "Cllr Wood"]),
        ("Cllrs Ivy, Ward and Elder.", ["Cllr Ivy", "Cllr Ward", "Cllr Elder"]),
        ("Orla O\u2019Larch \u2013 Town Clerk, Bea Teasel - Assistant Town Clerk.", ["Orla O\u2019Larch [Town Clerk]", "Bea Teasel [Assistant Town Clerk]"]),
        ("For transparency Cllrs Dill, Hornbeam and Birch advised they were appointed", ["Cllr Dill", "Cllr Hornbeam", "Cllr Birch"]),
        ("Councillors Sally Sallow and Verity Whitebeam", ["Councillor Sally Sallow", "Councillor Verity Whitebeam"]),
        ("Cllrs A Smith and B Jones, Mr C Brown (Clerk)", ["Cllr A Smith", "Cllr B Jones", "Mr C Brown [Clerk]"]),
        ("Y Cynghorwyr Huw Jones, Mair Evans a Rhys Davies", ["Cynghorydd Huw Jones", "Cynghorydd Mair Evans", "Cynghorydd Rhys Davies"]),
        ("Councillor A Smith\nCouncillor B Jones\nCouncillor C Brown", ["Councillor A Smith", "Councillor B Jones", "Councillor C Brown"]),
        ("Jane Smith, Clerk\nPeter Brown, Deputy Clerk", ["Jane Smith [Clerk]", "Peter Brown [Deputy Clerk]"]),
        ("Thea Harebell, Corporate Director Children, Young People and Education", ["Thea Harebell [Corporate Director Children, Young People and Education]"]),
        ("Cllr. Alder (Chairman) Cllr. Birch (Vice Chariman) Cllrs. Dr. Aspen and Sloe", ["Cllr. Alder {chair}", "Cllr. Birch {vice_chair}", "Cllr. Dr. Aspen", "Cllr. Sloe"]),
        ("Councillors J Smith (in the Chair), P Brown (substitute for Cllr Z Black), and Q White", ["Councillor J Smith {chair}", "Councillor P Brown {substitute}", "Councillor Q White"]),
        ("The Mayor (Councillor J Smith)", ["Councillor J Smith [Mayor]"]),
        (
            "Cllrs B Loam, Miss R Quill, D Vale and S Wether-Coat",
            ["Cllr B Loam", "Cllr Miss R Quill", "Cllr D Vale", "Cllr S Wether-Coat"],
        ),
        ("Cllrs Ms Carver, D'Arne and Webley", ["Cllr Ms Carver", "Cllr D'Arne", "Cllr Webley"]),
        ("Councillors Ash, Elm, Mr A Bird and Ms C Dale", ["Councillor Ash", "Councillor Elm", "Mr A Bird", "Ms C Dale"]),
        ("County Cllr P Ashdown (until 8.10pm)", ["County Cllr P Ashdown"]),
        (
            "The Head of Planning (Mr. A. Quill), the Engineer (Ms P. Shaw) and the Committee Administrator (Miss F. Rudd)",
            ["Mr. A. Quill [Head of Planning]", "Ms P. Shaw [Engineer]", "Miss F. Rudd [Committee Administrator]"],
        ),
        ("Councillors A Ash, C Cole and the Clerk, Mrs J Doe", ["Councillor A Ash", "Councillor C Cole", "Mrs J Doe [Clerk]"]),
        (
            "Works Superintendent Dev MacOak, Deputy Clerk Kirsty Lime and Fire Chief-EMO Bram Beech",
            ["Dev MacOak [Works Superintendent]", "Kirsty Lime [Deputy Clerk]", "Bram Beech [Fire Chief-EMO]"],
        ),
        (
            "Office Assistant and Deputy Clerk Ann Ash; Mr D MacOak, Works Superintendent; Ms Ida Yew, Site Attendant",
            ["Ann Ash [Office Assistant and Deputy Clerk]", "Mr D MacOak [Works Superintendent]", "Ms Ida Yew [Site Attendant]"],
        ),
        (
            "Chief Executive - Ms J Ash\nDirector of Trees and Parks – Mr B Elm",
            ["Ms J Ash [Chief Executive]", "Mr B Elm [Director of Trees and Parks]"],
        ),
        (
            "the Lord Mayor (Councillor Ash) (Chairman); the High Sheriff (Alderman Elm); Councillors June Fir and Oak",
            ["Councillor Ash {chair} [Lord Mayor]", "Alderman Elm [High Sheriff]", "Councillor June Fir", "Councillor Oak"],
        ),
        (
            "Chief Executive, Executive Director (Mr J Ash), Service Director Assets and Infrastructure, Clerk to the Council",
            ["Mr J Ash [Executive Director]"],
        ),
        ("Cllr Ann Ash O.B.E and Cllr Bo Elm J.P.", ["Cllr Ann Ash", "Cllr Bo Elm"]),
        ("Clerk Mrs J Ash Hazelmoor District Councillor A Elm", ["Mrs J Ash [Clerk]", "District Councillor A Elm"]),
        ("Cllr Ash (VC)\nInvitee Dr Olu Moss", ["Cllr Ash {vice_chair}", "Dr Olu Moss [Invitee]"]),
        ("Democratic Services Officer, Head of Grant Funding", []),
        ("Cllr Smith Seconded", ["Cllr Smith"]),
        ("Cllr Smith. Having spoken", ["Cllr Smith"]),
        ("Councillor Jane Smith\nChair", ["Councillor Jane Smith {chair}"]),
        ("Jane Smith\nGeneral Counsel", ["Jane Smith [General Counsel]"]),
        ("Cllr Mr & Mrs Smith", ["Mrs Smith"]),
        ("AMBER GREEN", []),
        ("Cost Drivers - Demand 22", []),
        ("The Committee Services Manager announced apologies from Mr Betony, Mr\nCedar and Mr Woad", ["Mr Betony", "Mr Cedar", "Mr Woad"]),
        ("Members of the public", []),
        ("Council", []),
        ("All Partners", []),
        ("Town Clerk", []),
        ("Democratic Services Officer", []),
        ("UNRESTRICTED ITEMS", []),
        ("Apologies for Absence", []),
        ("There were none.", []),
        ("Village Hall", []),
        ("The Leader of the Council and two members of the public", []),
        ("Community Safety Partnership", []),
        ("Thursday, 9 January 2025", []),
        ("Alder Holt, West Hazelby and Yew Downs", []),
        ("Hazelmoor Leisure Centre", []),
        ("", []),
    ],
)  # fmt: skip
def test_the_people_of_a_list(text: str, expected: list[str]) -> None:
    def show(p: PersonText) -> str:
        out = " ".join(x for x in (p.office, p.name) if x)
        out += f" {{{p.role}}}" if p.role else ""
        return out + (f" [{p.position}]" if p.position else "")

    people = parse_people(text)
    assert [show(person) for person in people] == expected
    for person in people:
        assert text[person.start : person.end] == person.raw


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Mr Gale", True), ("Cllr. Dr. Aspen", True), ("Thea Harebell", True), ("Council", False),
        ("Town Clerk", False), ("Yew Downs", False), ("Mr and Mrs", False), ("The Chair", False), ("Minutes", False),
    ],
)  # fmt: skip
def test_is_person_name(text: str, expected: bool) -> None:
    assert is_person_name(text) is expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [("(Chair)", "chair"), ("Vice Chariman", "vice_chair"), ("Deputy Chair", "vice_chair"), ("in the Chair", "chair"),
     ("Chairman of the Committee", "chair"), ("Charity", None), ("Chaplain", None), ("Substitute", "substitute"),
     ("ex-officio", "ex_officio"), ("Chief", None), ("Cadeirydd", "chair"), ("Leader in the Chair", "chair")],
)  # fmt: skip
def test_roles(text: str, expected: str | None) -> None:
    assert parse_role(text) == expected


def test_job_titles() -> None:
    assert is_job_title("Head of Finance")
    assert is_job_title("Harbour Master")
    assert is_job_title("Relief Minute Taker")
    assert not is_job_title("Harbour Master Plan")
    assert not is_job_title("Jane Smith")
    assert not is_job_title("a manager")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("A report was given by PC Roe.", ["PC Roe"]),
        ("The PC Clerk and the PC Monitors wrote to Lowick PC Chairman.", []),
    ],
)
def test_pc_is_a_constable_before_a_name_and_a_parish_council_after_one(text: str, expected: list[str]) -> None:
    assert [person.name for person in find_people(text)] == expected


def test_find_people_in_running_text() -> None:
    text = "Mr Gale proposed, and Mr Broom seconded that Mr G Clover be elected. Cllr Rushes\u2019s wife left."
    found = find_people(text)
    assert [p.name for p in found] == ["Mr Gale", "Mr Broom", "Mr G Clover", "Rushes"]
    assert all(text[p.start : p.end] == p.raw for p in found)


@pytest.mark.parametrize(
    ("a", "b", "expected"),
    [("Mr G Clover", "Giles Clover", "initials"), ("Mr Clover", "Mr G Clover", "surname"), ("Mr P Sloe", "Mrs P T Sloe", None),
     ("Percy Sloe", "Polly Sloe", None), ("P. Sloe", "Percy Sloe", "initials"), ("Dr. Aspen", "Aspen", "surname"),
     ("Orla O\u2019Larch", "Orla O'Larch", "name"), ("Mr A Smith", "Mr B Smith", None), ("Mr A Smith", "Mr A Jones", None),
     ("Cllr Rushes", "Rushes", "surname")],
)  # fmt: skip
def test_same_person(a: str, b: str, expected: str | None) -> None:
    assert same_person(a, b) == expected
    assert same_person(b, a) == expected


SURNAMES = st.sampled_from(
    [
        "Aspen",
        "Chervil",
        "Comfrey",
        "Dill",
        "Hornbeam",
        "Osier-Juniper",
        "O'Larch",
        "McFir",
        "Rushes",
        "Ward",
        "Hill",
    ]
)
TITLES = st.sampled_from(["Mr", "Mrs", "Ms", "Miss", "Dr", "Sir"])
INITIALS = st.sampled_from(["A", "P V", "N J D", "P.", "J.B."])
GIVEN = st.sampled_from(["Jane", "Percy", "Ed", "Hester"])
MANY = {"Cllr": "Cllrs", "Cllr.": "Cllrs.", "Councillor": "Councillors"}


def in_prose(names: list[str]) -> str:
    return " and ".join(filter(None, (", ".join(names[:-1]), names[-1])))


@given(
    st.lists(st.tuples(st.one_of(st.just(""), INITIALS, GIVEN), SURNAMES), min_size=1),
    st.sampled_from(["Cllr", "Cllr.", "Councillor"]),
)
def test_a_plural_office_applies_to_every_name(names: list[tuple[str, str]], office: str) -> None:
    printed = [" ".join(part for part in name if part) for name in names]
    people = parse_people(f"{office} {printed[0]}" if len(printed) == 1 else f"{MANY[office]} {in_prose(printed)}")
    assert [p.name for p in people] == printed
    assert {p.office for p in people} == {office}


@given(st.lists(st.tuples(TITLES, st.one_of(INITIALS, GIVEN), SURNAMES), min_size=1))
def test_a_list_with_titles(names: list[tuple[str, str, str]]) -> None:
    printed = [" ".join(name) for name in names]
    assert [p.name for p in parse_people(in_prose(printed))] == printed


@given(st.text(alphabet="CllrsMr. ,;()\n-JohnSmithand–Chair:"))
def test_any_text_is_read_without_error(text: str) -> None:
    for person in parse_people(text):
        assert text[person.start : person.end] == person.raw


def test_lines_of_people_and_the_bodies_they_come_from() -> None:
    found = parse_people(
        "Councillor Tom Ash, Hazel and Mill Council (Chair)\nJane Elm, Board Member (Vice Chair)\nAnn Oak, Head of Finance and Change\nRob Yew, Business Manager\nKim Fir, Lead Nurse"
    )
    assert [(p.name, p.role, p.position) for p in found] == [
        ("Tom Ash", "chair", None), ("Jane Elm", "vice_chair", "Board Member"),
        ("Ann Oak", None, "Head of Finance and Change"), ("Rob Yew", None, "Business Manager"),
        ("Kim Fir", None, "Lead Nurse"),
    ]  # fmt: skip


def test_a_post_on_a_new_line_belongs_to_the_next_name() -> None:
    found = parse_people("The Mayor, Councillor K Ash\nDeputy Mayor, Councillor R Elm\nChief Executive, Mr T Oak")
    assert [(p.name, p.position) for p in found if p.position != "Mayor"][-1] == ("Mr T Oak", "Chief Executive")
    assert found[0].position != "Deputy Mayor"


def test_an_unfamiliar_name_at_the_start_of_a_line_with_a_post() -> None:
    found = parse_people("Tom Ash, Chief Executive\nKatlin Huwe, Director of Law\nJane Elm, Clerk")
    assert [(p.name, p.position) for p in found] == [
        ("Tom Ash", "Chief Executive"), ("Katlin Huwe", "Director of Law"), ("Jane Elm", "Clerk"),
    ]  # fmt: skip


@pytest.mark.parametrize("label", ["Clerk: ", "against: ", "a:", "Chair - "])
def test_deeply_nested_labels_are_parsed_without_error(label: str) -> None:
    assert parse_people(label * 3000) == []


def test_the_mayor_is_a_councillor_too() -> None:
    (person,) = parse_people("The Lord Mayor Councillor Ann Ash")
    assert (person.office, person.name, person.position) == ("Councillor", "Ann Ash", "Lord Mayor")


@pytest.mark.parametrize(
    ("text", "offices"),
    [
        ("County Councillor, Mr T Oak, Mrs B Elm", ["County Councillor", None]),
        ("Mr K Ash, County Councillor, Mr T Oak", ["County Councillor", None]),
        ("County Councillor\nMr T Oak", [None]),
    ],
)
def test_an_office_before_a_comma_belongs_to_the_one_name_after_it(text, offices) -> None:
    assert [person.office for person in parse_people(text)] == offices
