"""Offices and hyphens in the names of a list."""

import pytest

import agendaparse
from tests.extractors.minutes.attendance.build import minutes_from_diagram
from tests.support.limits import known_limit

PRESENT = "Present: Councillors Ann Ash (Chair), Bo Elm (Vice-Chair) and Cy Oak-Yew"


def offices(*lines):
    diagram = f"{PRESENT}\n\n#In attendance:\n" + "\n".join(lines)
    return [(entry.person.name, entry.person.office) for entry in minutes_from_diagram(diagram).attendance[3:]]


@pytest.mark.parametrize("separator", [", ", " - ", " – "])
@pytest.mark.parametrize("office", ["District Councillor", "Councillor", "County Cllr"])
def test_an_office_stays_with_the_name_that_it_follows(separator, office):
    found = offices(f"Tom Reed{separator}{office}", f"Una Fir{separator}{office}", f"Mary Sedge{separator}Clerk")
    assert [name for name, _ in found] == ["Tom Reed", "Una Fir", "Mary Sedge"]
    assert found[0][1] == found[1][1]
    assert found[2][1] is None


def test_a_name_with_an_office_after_it_is_no_heading():
    club = "Joanna Larch and Alan Rowan - Quay Rowing Club"
    found = offices("Ida Box", club, "#Tom Reed – County Councillor", "Una Fir - District Councillor", "Al Yew - Clerk")
    assert "Tom Reed" in [name for name, _ in found]


def test_an_office_at_the_end_of_a_line_of_titled_names_is_the_next_persons():
    found = offices("County Councillor Tom Reed, District Councillor", "Una Fir")
    assert found == [("Tom Reed", "County Councillor"), ("Una Fir", "District Councillor")]


def test_a_plural_office_at_the_end_of_a_line_is_that_of_the_names_below():
    assert offices("Mary Sedge, Councillors", "Tom Reed and Una Fir")[1:] == [
        ("Tom Reed", "Councillor"),
        ("Una Fir", "Councillor"),
    ]


@pytest.mark.parametrize("hyphen", ["\u2010", "\u2011"])
@pytest.mark.parametrize("form", ["text", "markdown", "html"])
def test_a_typographic_hyphen_is_a_hyphen(hyphen, form):
    lines = [
        "Minutes of the meeting held on 7 May 2030",
        PRESENT.replace("-", hyphen),
        "1. Pier",
        "RESOLVED to let it.",
    ]
    text = "".join(f"<p>{line}</p>" for line in lines) if form == "html" else "\n\n".join(lines)
    attendance = agendaparse.parse(text.encode(), form=form).minutes[0].attendance
    assert [(entry.person.name, entry.role) for entry in attendance[1:]] == [
        ("Bo Elm", "vice_chair"),
        ("Cy Oak-Yew", None),
    ]


@pytest.mark.parametrize(
    ("note", "status"),
    [
        ("District Councillor", "also_present"),
        ("County Cllr", "also_present"),
        ("Elmshire County Councillor", "also_present"),
        ("Councillor for Quay Ward", "also_present"),
        ("Cynghorydd Sir", "also_present"),
        ("Councillor Support", "officer"),
        ("with Councillor Ash", "officer"),
    ],
)
def test_a_councillor_in_brackets_beside_the_clerk_is_a_visitor(note, status):
    minutes = minutes_from_diagram(f"{PRESENT}\n\n#In attendance:\nTom Reed ({note})\nMary Sedge (Clerk)")
    assert [entry.status for entry in minutes.attendance[3:]] == [status, "officer"]


@pytest.mark.parametrize("office", ["District Councillor", "County Cllr", "Councillor"])
def test_an_office_ends_its_line_beside_the_label(office):
    lines = f"In attendance: Tom Reed, {office}\nUna Fir, Ward Councillor\nMary Sedge, Clerk"
    entries = minutes_from_diagram(f"{PRESENT}\n\n{lines}").attendance[3:]
    assert [entry.person.office for entry in entries] == [office, "Ward Councillor", None]


@pytest.mark.parametrize(
    ("council", "names", "officers"),
    [
        ("Ambry Parish Council", "In attendance: Eve Fir (Clerk) and Tom Reed", "Fir"),
        ("Ambry Town Council", "In attendance: Tom Reed, Eve Fir (Town Clerk), Al Yew (Deputy Clerk)", "Fir Yew"),
        ("Ambry Parish Council", "In attendance: Eve Fir (Clerk) and Tom Reed (taking minutes)", "Fir Reed"),
        ("Ambry Town Council", "In attendance: Eve Fir (Clerk) and Tom Reed (Leisure Services)", "Fir Reed"),
        ("Ambry Town Council", "In attendance: Eve Fir (Manager), Al Yew (Solicitor), Tom Reed", "Fir Yew Reed"),
        ("Ambry Parish Council", "Officers: Eve Fir (Clerk) and Tom Reed", "Fir Reed"),
        ("Ambry Parish Council", "In attendance: Tom Reed (village website)\nClerk, Eve Fir", "Fir"),
        ("Ambry District Council", "In attendance: Eve Fir (Clerk) and Tom Reed", "Fir Reed"),
        ("Ambry District Council", "In attendance: Eve Fir (Solicitor) and Tom Reed (local resident)", "Fir"),
        ("", "In attendance: Eve Fir (Clerk) and Tom Reed", "Fir"),
        ("Planning Committee", "In attendance: Eve Fir (Clerk) and Tom Reed", "Fir Reed"),
        ("Planning Committee", "In attendance: Eve Fir (Parish Clerk) and Tom Reed", "Fir"),
        ("Scrutiny Committee", "In attendance: Eve Fir (Clerk) and Tom Reed", "Fir Reed"),
        ("", "In attendance: Eve Fir (Clerk to the Panel) and Tom Reed", "Fir Reed"),
        ("", "In attendance: Eve Fir (Clerk), Al Yew (Legal Services) and Tom Reed", "Fir Yew Reed"),
        ("", "In attendance: Eve Fir (Clerk) and Tom Reed (Legal)", "Fir Reed"),
        ("Ambry Town Council", "In attendance: Eve Fir (Clerk) and Tom Reed (Deputy)", "Fir Reed"),
        ("Ambry Town Council", "In attendance: Eve Fir (Clerk) and Tom Reed (first 10 minutes)", "Fir"),
        ("", "In attendance: Eve Fir (Committee Clerk) and Tom Reed", "Fir Reed"),
        ("", "In attendance: Eve Fir (Clerk), Al Yew (Solicitor) and Tom Reed", "Fir Yew Reed"),
    ],
)
def test_a_guest_beside_the_clerk_is_no_officer(council, names, officers):
    lines = [council, "Minutes of the meeting held on 7 May 2030", PRESENT, names, "1. Pier", "RESOLVED to let it."]
    attendance = agendaparse.parse_text("\n\n".join(lines)).minutes[0].attendance
    statuses = {entry.person.name.split()[-1]: entry.status for entry in attendance[3:]}
    assert statuses == {"Reed": "also_present"} | dict.fromkeys(officers.split(), "officer")


def test_a_post_before_a_name_is_not_that_of_the_guests_above():
    lines = "Una Fir and Tom Reed (editors of the village newsletter and of its two websites)\nClerk, Mary Sedge"
    entries = minutes_from_diagram(f"{PRESENT}\n\n#In attendance:\n{lines}").attendance
    assert [entry.person.name for entry in entries if entry.position == "Clerk"] == ["Mary Sedge"]


@pytest.mark.parametrize(
    ("names", "offices"),
    [
        ("Tom Reed, County Cllr\nAl Yew, Ward Councillor\nEve Fir, Clerk", ["County Cllr", "Ward Councillor", None]),
        ("Cllr Tom Reed, County Councillor\nAl Yew, Eve Fir", ["Cllr", "County Councillor", None]),
        ("Tom Reed, County Councillor\nAl Yew, Mrs Eve Fir", [None, "County Councillor", None]),
    ],
)
def test_an_office_ends_a_typed_line_above_another_entry(names, offices):
    lines = ["Minutes of the meeting held on 7 May 2030", PRESENT, f"In attendance: {names}", "1. Pier", "Noted."]
    attendance = agendaparse.parse_text("\n\n".join(lines)).minutes[0].attendance
    assert [entry.person.office for entry in attendance[3:]] == offices


def last_status(council, names, profile=None):
    lines = [council, "Minutes of the meeting held on 7 May 2030", PRESENT, names, "1. Pier", "RESOLVED to let it."]
    attendance = agendaparse.parse_text("\n\n".join(lines), profile=profile).minutes[0].attendance
    assert attendance[-1].person.name == "Tom Reed"
    return attendance[-1].status


@pytest.mark.parametrize(
    ("kind", "post", "status"),
    [
        ("Parish", "Headteacher", "also_present"),
        ("Parish", "Architect", "also_present"),
        ("Parish", "Site Manager, Brightwater Homes", "also_present"),
        ("Parish", "Project Manager, Brightwater", "also_present"),
        ("Parish", "Area Manager", "also_present"),
        ("Parish", "Assistant Sales Manager", "also_present"),
        ("Parish", "School Secretary", "also_present"),
        ("Parish", "HDC Community Officer", "also_present"),
        ("Parish", "Bookkeeper", "officer"),
        ("Parish", "Book-keeper", "officer"),
        ("Parish", "Locum Clerk", "officer"),
        ("Parish", "Warden for Footpaths", "officer"),
        ("Parish", "Clerical Assistant", "officer"),
        ("Parish", "Tree Warden", "officer"),
        ("Parish", "Amenities Officer", "officer"),
        ("Parish", "Head of Facilities", "officer"),
        ("Parish", "Ambry Web Manager", "officer"),
        ("Parish", "Engineer, Ambry Parish Council", "officer"),
        ("Parish", "Caretaker, Tree Warden", "officer"),
        ("Parish", "Pavilion Manager", "officer"),
        ("Parish", "Park Supervisor", "officer"),
        ("Parish", "Footpaths Officer", "officer"),
        ("Parish", "Head Gardener", "officer"),
        ("Parish", "Lengthsman", "officer"),
        ("Town", "Museum Manager", "officer"),
        ("Town", "Headteacher", "also_present"),
        ("Town", "Director of Brightwater Homes", "also_present"),
        ("District", "Architect", "officer"),
        known_limit(
            "Parish",
            "Sexton",
            "officer",
            reason="At a parish, an employee with an unusual post is also_present unless listed under 'Officers'.",
        ),
        known_limit(
            "Parish",
            "Project Manager",
            "also_present",
            reason="At a parish, a visiting 'Project Manager' whose employer is not printed is an officer.",
        ),
    ],
)
def test_only_a_small_councils_own_posts_make_officers(kind, post, status):
    assert last_status(f"Ambry {kind} Council", f"In attendance: Eve Fir (Clerk) and Tom Reed ({post})") == status


@pytest.mark.parametrize(("label", "status"), [("Officers", "officer"), ("Also present", "also_present")])
def test_only_the_label_for_officers_outranks_a_visitors_post(label, status):
    assert last_status("", f"{label}: Eve Fir (Parish Clerk) and Tom Reed (Engineer)") == status


def test_a_trade_after_a_dash_is_not_judged_as_a_job_title():
    assert last_status("Ambry Parish Council", "In attendance: Eve Fir (Clerk)\n\nTom Reed - Lengthsman") == "officer"


def test_a_profiles_paid_post_is_the_parishs_own(tmp_path):
    profile = tmp_path / "ambry.toml"
    profile.write_text('[posts]\npaid = ["Pier Engineer"]', "utf8")
    names = "In attendance: Eve Fir (Clerk) and Tom Reed (Pier Engineer)"
    assert last_status("Ambry Parish Council", names, profile) == "officer"


@pytest.mark.parametrize(
    "clerk",
    [
        "Parish Clerk",
        known_limit(
            "Clerk",
            reason="If the minutes name no council, somebody without a post beside the clerk is an officer, unless "
            "the clerk has a title such as 'Parish Clerk'.",
        ),
    ],
)
def test_somebody_without_a_post_beside_the_clerk(clerk):
    assert last_status("Pier Committee", f"In attendance: Eve Fir ({clerk}) and Tom Reed") == "also_present"


@pytest.mark.parametrize(
    ("body", "present", "roles"),
    [
        ("Cabinet", "Cllr Ash (Chair), Cllr Elm", ["chair", None]),
        known_limit(
            "Cabinet",
            "Cllr Ash (Chair - Economy), Cllr Elm",
            ["chair", None],
            reason="At a cabinet, 'Chair' before a portfolio gives no chair.",
        ),
    ],
)
def test_who_presides(body, present, roles):
    text = f"Minutes of the {body} held on 7 May 2030\n\nPresent: {present}\n\n1. Pier\n\nRESOLVED to let it."
    assert [entry.role for entry in agendaparse.parse_text(text).minutes[0].attendance] == roles
