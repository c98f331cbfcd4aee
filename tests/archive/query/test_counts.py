"""An archive counts the right members and meetings."""

import pytest

from tests.archive.papers import archive_of, minutes

PARISH = "Harnwell Parish Council"
FOUR = "Ann Ash, Bo Elm, Cy Oak, Di Fir"
AWAY = "\n\nApologies: "
VISITING = "\n\nIn attendance: "


def with_entries(entries, council=PARISH):
    """Minutes of one meeting a year from 2030, each with something after the list of members."""
    return {
        f"{year}.md": minutes(council=council, body="Council", date=f"7 May {year}", present=f"Ann Ash, Bo Elm{entry}")
        for year, entry in enumerate(entries, 2030)
    }


@pytest.mark.parametrize(
    ("entries", "years"),
    [
        pytest.param([f"{AWAY}Tom Reed (Clerk)"], [], id="absent clerk"),
        pytest.param([f"{AWAY}Tom Reed (Parks Manager)"], [], id="absent officer"),
        pytest.param([f"{AWAY}County Councillor Tom Reed"], [], id="absent county councillor"),
        pytest.param([f"{AWAY}D/Cllr Tom Reed"], [], id="absent district councillor"),
        pytest.param([f"{AWAY}Tom Reed", f"{VISITING}Tom Reed (Clerk)"], [], id="absent, then clerk"),
        pytest.param([f"{AWAY}Cllr Tom Reed", f"{VISITING}Cllr Tom Reed"], [], id="absent, then visiting"),
        pytest.param([f"{AWAY}Tom Reed MP"], [], id="absent MP"),
        pytest.param([f"{AWAY}Sgt Tom Reed"], [], id="absent police officer"),
        pytest.param([" and County Councillor Tom Reed", *[f"{VISITING}Cllr Tom Reed"] * 2], [], id="usually visiting"),
        pytest.param([*[f"{VISITING}Tom Reed"] * 2, " and Tom Reed"], [2032], id="visitor who joins"),
        pytest.param([" and County Councillor Tom Reed"], [], id="county councillor present"),
        pytest.param([" and County Councillor Tom Reed (Chair)"], [2030], id="county councillor in the chair"),
        pytest.param([" and County Councillor Tom Reed", " and Tom Reed"], [2030, 2031], id="member of both councils"),
        pytest.param([f"{AWAY}Tom Reed (Secretary)"], [2030], id="absent secretary"),
        pytest.param([f"{AWAY}Cllr Tom Reed"], [2030], id="absent councillor"),
        pytest.param(
            [" and Tom Reed", f"{AWAY}County Councillor Tom Reed"],
            [2030, 2031],
            id="member absent as county councillor",
        ),
        pytest.param([" and Tom Reed", f"{VISITING}Tom Reed (Clerk)"], [2030], id="member, then clerk"),
    ],
)
def test_the_years_in_which_a_person_counts_as_a_member(tmp_path, entries, years):
    archive = archive_of(tmp_path, with_entries(entries))
    assert [row["year"] for row in archive.tables.attendance_rates.named("name", "Reed").rows()] == years
    (person,) = archive.person("Tom Reed")
    assert person.attendance.expected == len(years or entries)


def names_with_rates(folder, papers):
    archive = archive_of(folder, {f"{number}.md": text for number, text in enumerate(papers)})
    return {row["name"] for row in archive.tables.attendance_rates.rows()}


def held(day, present, *items, council=PARISH, body="Council"):
    """Minutes whose list has only the titles that `present` gives."""
    text = minutes(*items, council=council, body=body, date=f"{day} May 2030", present=present)
    return text.replace("Present: Councillors", "Present:")


def test_a_new_member_has_a_rate_although_they_mostly_came_as_a_visitor(tmp_path):
    visits = [held(day, f"Councillors {FOUR}{VISITING}Tom Reed") for day in (1, 2)]
    assert "Tom Reed" in names_with_rates(tmp_path, [*visits, held(3, f"Councillors Tom Reed, {FOUR}")])


MOTION = ("Pier", "Tom Reed proposed, seconded by Ann Ash, that the pier be let. The motion was carried.")
UNTITLED = {
    "a guest": (10, f"{FOUR}, Tom Reed", (), {}),
    "few meetings": (3, f"{FOUR}, Tom Reed", (), {}),
    "before a councillor": (10, f"Tom Reed, {FOUR}", (), {}),
    "a mover": (10, f"{FOUR}, Tom Reed", (MOTION,), {}),
    "many without a title": (10, f"{FOUR}, Ed Yew, Tom Reed", (), {}),
    "a committee": (10, f"{FOUR}, Tom Reed", (), {"body": "Pier Committee"}),
    "a district": (10, f"{FOUR}, Tom Reed", (), {"council": "Elmbury District Council"}),
}


@pytest.mark.parametrize("case", UNTITLED)
def test_somebody_who_is_never_called_a_councillor_and_is_listed_last_is_a_guest(tmp_path, case):
    count, present, items, names = UNTITLED[case]
    papers = [held(day, present, *items, **names) for day in range(2, count + 1)]
    ranked = names_with_rates(tmp_path, [held(1, f"Councillors {FOUR}", **names), *papers])
    assert "Di Fir" in ranked
    assert ("Tom Reed" in ranked) == (case != "a guest")


def test_an_elector_is_not_a_member(tmp_path):
    papers = [held(1, FOUR), held(2, "Ann Ash, Tom Reed", body="Annual Parish Meeting")]
    assert names_with_rates(tmp_path, papers) == set(FOUR.split(", "))


@pytest.mark.parametrize(("name", "is_member"), [("Tom Carr", False), ("Cy Carr", True)])
def test_the_letters_of_a_council_are_not_taken_for_one_initial_twice(tmp_path, name, is_member):
    assert (name in names_with_rates(tmp_path, [held(1, f"Councillors {FOUR}, {name} (CDC)")])) == is_member


def test_a_county_councillor_is_a_member_of_the_county_council(tmp_path):
    archive = archive_of(tmp_path, with_entries([f"{AWAY}County Councillor Tom Reed"], "Elmshire County Council"))
    assert len(archive.tables.attendance_rates.where(name="Tom Reed")) == 1


def test_whoever_an_agenda_lists_is_a_member(tmp_path):
    agenda = (
        f"# {PARISH}\n\n# Council\n\n7 May 2030 at 7.00 pm\n\nMembers: Councillors Ann Ash, Bo Elm and Tom Reed\n\n"
        "# Agenda\n\n1. Apologies\n2. Urgent Business\n"
    )
    papers = with_entries([f"{AWAY}County Councillor Tom Reed", f"{VISITING}Cllr Tom Reed"]) | {"agenda.md": agenda}
    assert len(archive_of(tmp_path, papers).tables.attendance_rates.where(name="Tom Reed")) == 2


@pytest.fixture(scope="module")
def two_in_a_day(tmp_path_factory):
    papers = {f"{hour}.md": minutes(date=f"7 May 2030 at {hour}.00 pm") for hour in (2, 8)}
    return archive_of(tmp_path_factory.mktemp("counts"), papers)


def test_the_display_counts_meetings_and_not_dates(two_in_a_day):
    assert len(two_in_a_day.tables.meetings) == 2
    assert "2 meetings" in two_in_a_day._repr_html_()


@pytest.mark.parametrize(("name", "advice"), [("agenda", "use 'agenda_items'"), ("piers", "The main tables are")])
def test_an_unknown_table_names_the_right_one(two_in_a_day, name, advice):
    with pytest.raises(KeyError, match=advice):
        two_in_a_day.tables[name]
    with pytest.raises(AttributeError, match=advice):
        getattr(two_in_a_day.tables, name)
