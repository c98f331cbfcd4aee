"""An archive counts the right members and meetings."""

import pytest

from tests.archive.papers import archive_of, minutes

PARISH = "Harnwell Parish Council"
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
        ([f"{AWAY}Tom Reed (Clerk)"], []),
        ([f"{AWAY}Tom Reed (Parks Manager)"], []),
        ([f"{AWAY}County Councillor Tom Reed"], []),
        ([f"{AWAY}D/Cllr Tom Reed"], []),
        ([f"{AWAY}Tom Reed", f"{VISITING}Tom Reed (Clerk)"], []),
        ([f"{AWAY}Cllr Tom Reed", f"{VISITING}Cllr Tom Reed"], []),
        ([f"{AWAY}Tom Reed MP"], []),
        ([f"{AWAY}Sgt Tom Reed"], []),
        ([" and County Councillor Tom Reed", *[f"{VISITING}Cllr Tom Reed"] * 2], []),
        ([*[f"{VISITING}Tom Reed"] * 2, " and Tom Reed"], [2032]),
        ([f"{AWAY}Tom Reed (Secretary)"], [2030]),
        ([f"{AWAY}Cllr Tom Reed"], [2030]),
        ([" and Tom Reed", f"{AWAY}County Councillor Tom Reed"], [2030, 2031]),
        ([" and Tom Reed", f"{VISITING}Tom Reed (Clerk)"], [2030]),
    ],
)
def test_an_apology_does_not_make_a_member(tmp_path, entries, years):
    archive = archive_of(tmp_path, with_entries(entries))
    assert [row["year"] for row in archive.tables.attendance_rates.named("name", "Reed").rows()] == years
    (person,) = archive.person("Tom Reed")
    assert (person.attendance is not None) == bool(years)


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
    assert ">2</td>" in two_in_a_day._repr_html_()


@pytest.mark.parametrize(("name", "advice"), [("agenda", "use 'agenda_items'"), ("piers", "it has meetings, ")])
def test_an_unknown_table_names_the_right_one(two_in_a_day, name, advice):
    with pytest.raises(KeyError, match=advice):
        two_in_a_day.tables[name]
    with pytest.raises(AttributeError, match=advice):
        getattr(two_in_a_day.tables, name)
