"""What holds for any heading of any of the house styles."""

from functools import cache

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agendaparse.api import parse_layout
from agendaparse.grammar.listed import HEADINGS
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.pipeline.profile import using_profile
from agendaparse.readers import read
from agendaparse.readers.source import open_source
from tests.support.corpus import name_of, parsed
from tools.folders import FIXTURES

PAPERS = sorted(path for kind in ("minutes", "agenda") for path in FIXTURES.glob(f"house-styles/*-{kind}/*.pdf"))
pytestmark = [pytest.mark.extended, pytest.mark.parametrize("path", PAPERS, ids=name_of)]


@cache
def layout_of(path):
    return lay_out_pack(read(open_source(path)))


def parse(path, **profile):
    with using_profile(profile):
        return parse_layout(layout_of(path))


def items(pack):
    return [*pack.agenda, *(item for minutes in pack.minutes for item in minutes.items)]


def titles(pack):
    return [item.title for item in items(pack) if item.title]


def records(item):
    """The start of each formal decision, and each mover."""
    cued = [one.text[:20] for one in getattr(item, "resolutions", ()) if one.basis == "cue"]
    return {*cued, *(one.proposer.name for one in getattr(item, "motions", ()) if one.proposer)}


@pytest.mark.sample(every=4)
@settings(max_examples=4)
@given(data=st.data())
def test_an_ignored_heading_goes_and_its_records_move_up(path, data):
    before = parsed(path)
    title = data.draw(st.sampled_from(titles(before)))
    after = parse(path, ignore={"headings": [title]})
    assert titles(after) == [one for one in titles(before) if HEADINGS.key(one) != HEADINGS.key(title)]
    at = [HEADINGS.key(item.title or "") for item in items(before)].index(HEADINGS.key(title))
    assert records(items(before)[at]) <= records(items(after)[max(0, at - 1)])
    assert [one.text for one in after.sections[0].blocks] == [one.text for one in before.sections[0].blocks]


@pytest.mark.sample(every=4)
@settings(max_examples=4)
@given(data=st.data())
def test_a_listed_heading_becomes_an_item(path, data):
    before = parsed(path)
    texts = [one.description or "" for one in before.agenda]
    texts += [one.text for minutes in before.minutes for item in minutes.items for one in item.paragraphs]
    blocks = (one.text for section in before.sections for one in section.blocks)
    heading = data.draw(
        st.sampled_from([one for one in blocks if one in texts and one[:1].isupper() and len(one) <= 200])
    )
    after = titles(parse(path, headings=[heading]))
    assert HEADINGS.key(heading) in map(HEADINGS.key, after)
    assert set(titles(before)) <= set(after)


def test_a_profile_made_from_the_result_changes_nothing(path):
    before = parsed(path)
    meeting = before.meeting or before.minutes[0]
    people = [*before.membership, *(one for minutes in before.minutes for one in minutes.attendance)]
    after = parse(
        path,
        council=meeting.council,
        committees=dict.fromkeys(filter(None, [meeting.committee]), ()),
        venues=list(filter(None, [meeting.venue])),
        members=[one.person.name for one in people],
        headings=titles(before),
        item_examples=[f"{one.number or ''} {one.title}" for one in items(before)[:3]],
    )
    for part in ("meeting", "membership", "agenda", "minutes"):
        assert getattr(after, part) == getattr(before, part)
