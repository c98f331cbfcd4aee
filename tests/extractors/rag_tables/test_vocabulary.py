"""One vocabulary of statuses serves tables, headings, sentences, profiles and the check."""

import re
from pathlib import Path
from typing import get_args

import pytest

import agendaparse
from agendaparse.grammar.tables.status import COLOUR_WORDS, DISCS, GRADE_NAMES, STATUS_SYMBOLS, Status
from agendaparse.grammar.vocabulary import Vocabulary, using
from agendaparse.models.rag import RagStatus
from agendaparse.profiles import RagStatuses
from tests.extractors.rag_tables.builders import read_tables, status_findings
from tests.extractors.rag_tables.printed_records import items_of

PROFILE = Vocabulary(words={"statuses": {"Becalmed": "amber"}})
WORDS = {name.title(): COLOUR_WORDS[name] for name in GRADE_NAMES}
WORDS |= {"Off track": "red", "At risk": "amber", "Behind schedule": "red", "Overdue": "red", "Becalmed": "amber"}
SYMBOLS = {disc: STATUS_SYMBOLS[disc] for disc in DISCS}
FORMS = {
    "cell": ("{title} ; {status}", WORDS | SYMBOLS),
    "label": ("={title}\n>Status: {status}", WORDS | SYMBOLS),
    "heading": ("={title} – {status}\n>The project goes on.", WORDS | SYMBOLS | {"Slightly behind": "amber"}),
    "sentence": ("={title}\n>The project is rated {status}.", WORDS),
}


def printed(form, words):
    records = (FORMS[form][0].format(title=f"Berth {n} repairs", status=word) for n, word in enumerate(words))
    header = ["*Project ; *Status"] if form == "cell" else []
    return list(items_of("\n".join([*header, *records]).splitlines()))


@pytest.mark.parametrize("form", FORMS)
def test_every_wording_is_read_in_every_form(form):
    meanings = FORMS[form][1]
    with using(PROFILE):
        (found,), _ = read_tables(*printed(form, meanings))
    assert dict(zip(meanings, (row.status for row in found.rows), strict=True)) == meanings


@pytest.mark.parametrize("form", FORMS)
def test_the_check_counts_every_wording_that_is_lost(form):
    words = list(FORMS[form][1]) * 2
    with using(PROFILE):
        (warning,) = status_findings(*printed(form, words), found=[])
    assert warning.counts["statuses"] == len(words)


def test_a_profile_alone_makes_headings_rated():
    with using(PROFILE):
        assert len(read_tables(*printed("heading", ["Becalmed"] * 2))[0][0].rows) == 2
    assert read_tables(*printed("heading", ["Overdue"] * 2))[0] == ()


def test_a_profile_may_list_symbols():
    profile = {"statuses": {"red": ["§"], "green": ["ü"]}, "directions": {"improving": ["é", "↓"], "worsening": ["ê"]}}
    text = "Indicator\tStatus\tTrend\nCalls answered\tü\té\nBins emptied\t§\tê\nLamps out\tü\t↓"
    pack = agendaparse.parse_text(text, profile=profile)
    found = [(row.status, row.direction) for row in pack.rag_tables[0].rows]
    assert found == [("green", "improving"), ("red", "worsening"), ("green", "improving")]
    assert [note.message for note in pack.diagnostics if note.code.startswith(("profile", "direction"))] == []


def test_models_and_profiles_have_the_same_statuses():
    assert get_args(Status) == get_args(RagStatus) == tuple(RagStatuses.model_fields)


def test_no_other_file_lists_the_colours_or_the_discs():
    listed = re.compile(rf'(?i)red\|amber|amber\|green|"red", "amber", "green"|[{DISCS}]{{2}}|o\(\?:n\|ff\)')
    source = Path(agendaparse.__file__).parent
    texts = {path.relative_to(source).as_posix(): path.read_text("utf8") for path in source.rglob("*.py")}
    found = {name for name, text in texts.items() if ("amber" in text.lower() or "🔴" in text) and listed.search(text)}
    # The other two name the values of a type, and match no printed text.
    assert found == {"grammar/tables/status.py", "grammar/tables/colours.py", "models/rag.py"}


@pytest.mark.parametrize("words", [["Overdue", "Slightly behind", "On track"], ["🟥", "🟩"], ["Coch", "Gwyrdd"]])
def test_headings_need_no_english_colour(words):
    assert len(read_tables(*printed("heading", words))[0][0].rows) == len(words)


def test_a_table_that_was_refused_is_read_again_with_other_words():
    items = printed("cell", ["Becalmed"] * 4)
    assert not read_tables(*items)[0]
    with using(PROFILE):
        (found,), _ = read_tables(*items)
    assert [row.status for row in found.rows] == ["amber"] * 4
