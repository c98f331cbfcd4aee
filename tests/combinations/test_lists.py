"""Every entry of a list comes back whole, and nothing else does, in any combination of ordinary styles.

`--explore` draws more papers, and new ones.
"""

import random

import pytest

import agendaparse
from tests.combinations import papers
from tests.combinations.printing import as_html, as_pdf, lines_of

pytestmark = pytest.mark.extended

SEEDED_PAPERS, EXPLORED_PAPERS = 20, 150  # of each kind, in each format
KINDS = [
    papers.membership, papers.agenda, papers.attendance, papers.apologies, papers.substitutes, papers.votes,
    papers.resolutions, papers.recommendations,
]  # fmt: skip


def html(parts, draw):
    return as_html(text for part in parts for text in part), "no page break"


def pdf(parts, draw):
    before, printed, after = map(lines_of, parts)
    at = draw.randrange(len(printed))
    next_line = " ".join(word for _, word in printed[at][1])
    return as_pdf(before + printed[:at], printed[at:] + after), f"page break before {next_line!r}"


def misreadings(kind, write, seeds):
    for seed in seeds:
        draw = random.Random(seed)
        paper = kind(draw)
        data, page_break = write([text.splitlines() for text in (paper.before, paper.printed, paper.after)], draw)
        if (found := paper.read(agendaparse.parse(data))) != paper.facts:
            yield f"seed {seed}, {page_break}: {paper.printed!r}\n    gave {found}"


@pytest.mark.sample(every=4)
@pytest.mark.parametrize("write", [html, pdf])
@pytest.mark.parametrize("kind", KINDS)
def test_a_list_is_read_whole(kind, write, pytestconfig):
    seeds = random.sample(range(10**6), EXPLORED_PAPERS) if pytestconfig.option.explore else range(SEEDED_PAPERS)
    wrong = list(misreadings(kind, write, seeds))
    assert not wrong, "\n".join(wrong)
