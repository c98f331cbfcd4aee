"""The property of the split: fixture papers, joined in any order and format, each give what they give alone."""

import random
from functools import cache

import pytest

import agendaparse
from tests.split.joining import FORMATS, front
from tests.support.corpus import parsed
from tools.folders import FIXTURES

NAMES = (
    "coquetshire-cabinet-report", "fernhurst-forest-executive-report", "lorne-and-isles-council-report",
    "saltmere-cabinet-report", "caerwen-council-minutes", "east-cunning-grants-minutes", "medlock-planning-minutes",
    "oldcastle-licensing-minutes", "tywishire-cabinet-minutes", "wearshire-scrutiny-minutes",
)  # fmt: skip


@cache
def paragraphs(name):
    blocks = parsed(FIXTURES / "house-styles" / name / "paper.pdf").sections[0].blocks
    lines = (f"# {line}" if one.kind == "heading" else line for one in blocks for line in one.full_text.splitlines())
    return [line.replace(" | ", " ").replace("*", "").encode("cp1252", "ignore").decode("cp1252") for line in lines]


@cache
def alone(name, join):
    return agendaparse.parse(join(paragraphs(name)))


def facts(*packs):
    reports = [(one.title, one.date, len(one.recommendations)) for pack in packs for one in pack.reports]
    minutes = [
        (one.date, [who.person.name for who in one.attendance], [item.number for item in one.items])
        for pack in packs
        for one in pack.minutes
    ]
    return reports, minutes


@pytest.mark.sample(every=5)
@pytest.mark.sweep(every=4)
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.parametrize("join", FORMATS)
def test_a_paper_in_a_pack_gives_what_it_gives_alone(join, seed):
    names = random.Random(f"{join.__name__} {seed}").sample(NAMES, 4)
    singles = [alone(name, join) for name in names]
    titles = [report.title for one in singles for report in one.reports]
    pack = agendaparse.parse(join(front("Apologies", "Declarations of interest", *titles), *map(paragraphs, names)))
    assert len(pack.reports) + len(pack.minutes) == len(names), names
    assert facts(pack) == facts(*singles), names
    assert [pack.item(report.agenda_item).title for report in pack.reports] == titles, names
