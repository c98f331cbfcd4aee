"""`--sample` draws records evenly over councils, and shows each beside the text that it cites."""

import json
from collections import Counter
from pathlib import Path

import pytest

import agendaparse
from tests.support.corpus import parsed
from tools.compare.__main__ import main
from tools.compare.audit import audit
from tools.compare.sample import Population, council_of
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

AGENDA = "Harnwell Town Council\nHarbour Committee, 4 June 2030 at 7pm\n\nAgenda\n1. Apologies\n2. Harbour Plan\n"


def items_of(**councils):
    population = Population("agenda_items")
    for council, count in councils.items():
        population.add(council, Path(council), {"agenda": [{"number": n, "where": []} for n in range(count)]})
    return population


def test_a_council_with_many_records_does_not_fill_the_sample():
    sample = items_of(county=500, town=20, parish=1).draw(9, seed=1)
    assert Counter(found.paper.name for found in sample) == {"county": 4, "town": 4, "parish": 1}


def test_the_seed_decides_the_sample():
    population = items_of(county=500, town=20)
    assert population.draw(6, seed=1) == population.draw(6, seed=1) != population.draw(6, seed=2)


@pytest.mark.parametrize(
    ("paper", "council"),
    [("papers/town/2030/a.txt", str(Path("papers/town"))), ("papers/a.txt", "harnwell town council")],
)
def test_a_paper_belongs_to_its_subfolder_or_else_to_the_council_that_it_names(paper, council):
    result = json.loads(agendaparse.parse_text(AGENDA).to_json())
    assert council_of(Path(paper), result, [Path("papers")]) == council


def test_a_record_of_a_pdf_is_shown_beside_the_words_in_its_box():
    paper = FIXTURES / "packs/otterbrook-licensing/pack.pdf"
    population = Population("resolutions")
    population.add("otterbrook", paper, json.loads(parsed(paper).to_json()))
    cited = " ".join(line for line in audit(population, 30, seed=1) if line.startswith("    >"))
    assert "eight tables" in cited
    assert "Apologies" not in cited


def test_a_record_without_a_citation_says_so():
    assert "  cites no box or lines, so search the file for its words" in audit(items_of(town=1), 1, seed=1)


def test_a_run_shows_cited_lines_and_names_the_papers_that_it_left_out(tmp_path, capsys):
    (tmp_path / "agenda.txt").write_text(AGENDA, "utf8")
    (tmp_path / "damaged.pdf").write_bytes(b"%PDF-1.7\n")
    main([str(tmp_path), "--sample", "5", "--cache", str(tmp_path / "cache")])
    output = capsys.readouterr().out
    assert f"Not sampled: {tmp_path / 'damaged.pdf'}" in output
    assert "== agenda_items: 2 of 2 (councils: 1, seed: 1) ==" in output
    assert "  cites lines 6 to 6\n    > 2. Harbour Plan\n" in output
    assert "== actions: 0 of 0" in output


@pytest.mark.parametrize("options", [["--sample", "0"], ["--sample", "5", "--as", "text"]])
def test_options_that_give_no_sample_are_refused(options, capsys):
    with pytest.raises(SystemExit):
        main(["papers", *options])
    assert "error: --sample" in capsys.readouterr().err
