"""Each fixture, converted to each other file format, gives the same facts as its PDF.

`format_limits` lists what each format cannot represent. Plain text must share most facts; the others must be equal.
"""

import pytest

import agendaparse
from fixtures.forms.write import FORMS, write_form
from fixtures.render.manifest import names
from tests.invariance.format_limits import comparable, pdf_within_limits, shared_facts
from tests.invariance.formats import MIN_SHARED_FACTS, NOT_COMPARED, pdf_of

pytestmark = pytest.mark.extended

LOSSLESS_FORMATS = [form for form in FORMS if form != "text"]
GRAPHICAL_PACKS = frozenset({"ashlow-plans", "dunmarsh-scorecard", "eastvale-kpi-boxes", "marshfold-plan"})
"""Packs with cards, boxes or multi-level headers, which plain text cannot represent."""


@pytest.mark.sample(every=11)
@pytest.mark.parametrize("form", LOSSLESS_FORMATS)
@pytest.mark.parametrize("name", names())
def test_every_format_gives_the_same_facts(name: str, form: str) -> None:
    found = agendaparse.parse(write_form(pdf_of(name), form))
    original = pdf_within_limits(pdf_of(name), form)
    assert comparable(found, form, NOT_COMPARED) == comparable(original, form, NOT_COMPARED)


@pytest.mark.sample(every=5)
@pytest.mark.parametrize("name", sorted({*names()} - GRAPHICAL_PACKS))
def test_plain_text_gives_most_facts(name: str) -> None:
    found = agendaparse.parse(write_form(pdf_of(name), "text"))
    original = pdf_within_limits(pdf_of(name), "text")
    assert shared_facts(*(comparable(pack, "text", NOT_COMPARED) for pack in (found, original))) >= MIN_SHARED_FACTS


@pytest.mark.parametrize(
    "name", ["bexcombe-monitoring", "dunmarsh-scorecard", "fenmarsh-report", "westmere-forward-plan"]
)
def test_cells_split_into_lines_give_the_same_facts(name: str) -> None:
    found = agendaparse.parse(write_form(pdf_of(name), "lines"))
    original = pdf_within_limits(pdf_of(name), "pipes")
    assert comparable(found, "pipes", NOT_COMPARED) == comparable(original, "pipes", NOT_COMPARED)


@pytest.mark.parametrize("form", FORMS)
def test_each_format_is_detected(form: str) -> None:
    pack = agendaparse.parse(write_form(pdf_of("wickmere-parish"), form))
    assert pack.source.media_type == {"html": "text/html", "text": "text/plain"}.get(form, "text/markdown")
    if form != "text":  # form feeds separate its pages
        assert {where.page for item in pack.agenda for where in item.where} == {None}
