"""Loading and validating profiles."""

import pickle
from hashlib import sha256
from typing import get_args

import pytest

import agendaparse
from agendaparse import Profile, SourceError, UsageError, profiles
from agendaparse.grammar.attendance.labels import AttendanceKind
from agendaparse.grammar.decisions.cues import Verb
from agendaparse.grammar.reports.label_words import Field
from agendaparse.grammar.tables.columns import ColumnRole
from agendaparse.grammar.tables.status import Direction, Status

TOML = """
council = "Hazelmoor District Council"
members = ["June Park"]

[committees]
"Policy and Resources Committee" = ["P&R"]

[attendance]
apologies = ["Detained elsewhere:"]
"""


@pytest.fixture
def load(tmp_path):
    def load(content):
        path = tmp_path / "council.toml"
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return Profile.load(path)

    return load


def test_a_file_a_mapping_and_a_model_are_the_same_profile(load):
    keys = {
        "attendance": {"apologies": ["Detained  elsewhere"]},
        "committees": {"Policy and Resources Committee": ["P&R"]},
        "members": ["June Park"],
        "council": "Hazelmoor District Council",
    }
    assert load(TOML) == profiles.as_profile(keys) == Profile(**keys) == pickle.loads(pickle.dumps(load(TOML)))


def test_the_digest_follows_the_content_and_not_the_layout(load):
    assert load(TOML).digest == load(f"\ufeff# a comment\n{TOML}\n[statuses]\n").digest
    assert load(TOML).digest != load(TOML.replace("June", "May")).digest


def test_a_key_that_a_profile_does_not_use_is_no_part_of_its_digest(load):
    assert load('council = "Hazelmoor"').digest == sha256(b'{"council":"Hazelmoor"}').hexdigest()[:12]


@pytest.mark.parametrize(
    ("content", "message"),
    [
        ('concil = "Hazelmoor"', "unknown key 'concil' (did you mean 'council'?)"),
        ('[attendance]\napology = ["Away"]', "attendance: unknown key 'apology' (did you mean 'apologies'?)"),
        ('[decisions]\nxyz = ["Away"]', "the keys are resolved, recommended, noted"),
        ('[attendance]\nmembers = ["June Park"]', "'members' belongs at the top of the file"),
        ('[committees]\nmembers = ["June Park"]', "'members' belongs at the top of the file"),
        ('council = "Hazelmoor"\n\nkind = minutes', "is not valid TOML: Invalid value (at line 3"),
        ('kind = "minutes"\n\u00a0council = "Ambry"'.encode(), "invisible: no-break space (U+00A0)"),
        ('council =\u200b"Ambry"'.encode(), "zero width space"),
        ('kind = "agenda"', "kind: Input should be 'front_sheet', 'minutes', 'report' or 'work_plan'"),
        ('members = "June Park"', "members: must be a list"),
        ('[ignore]\nheading = ["Parks"]', "ignore: unknown key 'heading' (did you mean 'headings'?)"),
        ('[ignore]\nheadings = ["Report .*"]', "ignore.headings[0]: 'Report .*' looks like a regular expression"),
        ('[ignore]\nvenues = ["Zoom"]', "'venues' belongs at the top"),
        ('members = ["Cllr June Park"]', "members[0]: write 'Cllr June Park' without its title"),
        ('attendance = ["Away"]', "attendance: must be a [table]"),
        ('[decisions]\nresolved = ["agreed|decided"]', "looks like a regular expression"),
        ('[decisions]\nresolved = [" : "]', "decisions.resolved[0]: must have a letter or a digit"),
        ('[statuses]\nred = ["Late"]\namber = ["late"]', "'late' is listed under both 'red' and 'amber'"),
        ('[committees]\nParks = ["PC"]\nPlanning = ["PC"]', "'PC' is listed under both 'Parks' and 'Planning'"),
        (b"\xff\x01\x02", "is not valid TOML"),
        pytest.param("#" * 300_000, "too large for a profile", id="large"),
    ],
)
def test_a_mistake_is_explained(load, content, message):
    with pytest.raises(UsageError) as raised:
        load(content)
    assert message in str(raised.value)
    assert "council.toml" in str(raised.value)


def test_a_no_break_space_in_quotes_is_not_blamed_for_another_mistake(load):
    with pytest.raises(UsageError, match="with text in quotes"):
        load('members = ["June\u00a0Park", Éa]'.encode())


def test_parse_checks_the_profile_before_it_reads_the_paper(tmp_path):
    with pytest.raises(SourceError, match=r"none\.toml"):
        agendaparse.parse("none.pdf", profile=tmp_path / "none.toml")
    with pytest.raises(UsageError, match="did you mean 'members'"):
        agendaparse.parse("none.pdf", profile={"member": []})
    with pytest.raises(UsageError, match="cannot be of type list"):
        agendaparse.parse("none.pdf", profile=[])


@pytest.mark.parametrize(
    ("table", "meanings"),
    [
        (profiles.AttendanceLabels, AttendanceKind),
        (profiles.DecisionCues, Verb),
        (profiles.ReportLabels, Field),
        (profiles.RagStatuses, Status),
        (profiles.RagDirections, Direction),
        (profiles.RagColumns, ColumnRole),
    ],
)
def test_every_key_is_a_meaning_that_the_grammar_knows(table, meanings):
    assert set(table.model_fields) <= set(get_args(meanings))
