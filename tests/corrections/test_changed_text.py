"""Corrections that 0.13.0 saved apply to the records whose text has changed since."""

import pytest

import agendaparse
from agendaparse.corrections import correct
from tests.corrections.changes import PAPER, change, codes
from tests.extractors.drawn_lines import lines
from tests.readers.pdf.build import pdf_of

GRANT = "to ask the harbour trust for a grant."
POINT = "The sailing club has not yet chosen a weekend for its summer regatta."
MINUTES = [
    "Minutes of the Council held on 7 May 2030",
    "Present: Cllrs Ash and Elm",
    "11. FINANCE",
    "An invoice had come for rope and it was resolved to pay.",
    "An invoice had come for paint and it was resolved to pay.",
    "12. HARBOUR",
    "- The railings had rusted through.",
    f"It was resolved {GRANT}",
    f"- {POINT}",
    "13. PIER",
    "RESOLVED:",
    "- That the pier be painted.",
    "- That the fees be raised.",
]
# The item, index, text, top and bottom of each resolution, as 0.13.0 returned them.
SAVED = [
    (0, 0, "to pay.", 142, 152),
    (0, 1, "to pay.", 172, 182),
    (1, 0, f"{GRANT} • {POINT}", 262, 302),
    (2, 0, "That the pier be painted. • That the fees be raised.", 352, 422),
]


@pytest.fixture(scope="module", params=["text", "pdf"])
def pack(request):
    if request.param == "text":
        return agendaparse.parse_text("\n\n".join(MINUTES))
    return agendaparse.parse(pdf_of(lines(*MINUTES)), ocr=False)


def saved_change(pack, saved, action, field="", **values):
    item, index, text, top, bottom = saved
    where = [{"page": 1, "bbox": (60, top, 320, bottom)}] if pack.minutes[0].items[0].where[0].bbox else []
    record = {"kind": "resolved", "text": text, "basis": "cue"}
    return change(action, f"minutes[0].items[{item}].resolutions[{index}]{field}", record=record, where=where, **values)


def values(pack, field):
    return [getattr(decision, field) for decision in pack.minutes[0].decisions()]


@pytest.mark.parametrize("saved", SAVED)
@pytest.mark.parametrize(("field", "value"), [("text", "to write to the trust."), ("kind", "noted")])
def test_a_corrected_decision(pack, saved, field, value):
    read = saved[2] if field == "text" else "resolved"
    expected = values(pack, field)
    expected[SAVED.index(saved)] = value
    corrected = correct(pack, [saved_change(pack, saved, "correct", f".{field}", read=read, value=value)])
    assert values(corrected, field) == expected


@pytest.mark.parametrize("saved", SAVED)
def test_a_deleted_decision(pack, saved):
    expected = values(pack, "text")
    del expected[SAVED.index(saved)]
    assert values(correct(pack, [saved_change(pack, saved, "strike")]), "text") == expected


def test_a_correction_that_is_no_longer_needed(pack):
    corrected = correct(pack, [saved_change(pack, SAVED[2], "correct", ".text", read=SAVED[2][2], value=GRANT)])
    assert "correction-agreed" in codes(corrected)


@pytest.mark.parametrize(("value", "count"), [("That the pier be painted.", 0), (f"In June: • {SAVED[3][2]}", 2)])
def test_clauses_do_not_bring_back_deleted_words(pack, value, count):
    corrected = correct(pack, [saved_change(pack, SAVED[3], "correct", ".text", read=SAVED[3][2], value=value)])
    assert len(values(corrected, "clauses")[3]) == count


def test_a_corrected_clause_is_kept(pack):
    record = {"label": "•", "text": "That the fees be raised."}
    path = "minutes[0].items[2].resolutions[0].clauses[1].text"
    clause = change("correct", path, record=record, read=record["text"], value="That dues rise.")
    text = saved_change(pack, SAVED[3], "correct", ".text", read=SAVED[3][2], value="That dues rise.")
    assert values(correct(pack, [text, clause]), "clauses")[3][1].text == "That dues rise."


@pytest.mark.parametrize("mark", ["", "- "])
def test_a_description_that_ran_together(mark):
    pack = agendaparse.parse(PAPER + f"\n   {mark}Weed cutting\n   {mark}Duck house\n\n3. Benches\n".encode())
    record = {"number": "2", "title": "The pond", "description": "Weed cutting Duck house", "level": 0}
    assert pack.agenda[1].description != record["description"]
    saved = change("correct", "agenda[1].description", record=record, read=record["description"], value="Weeds")
    corrected = correct(pack, [saved])
    assert (corrected.agenda[1].description, codes(corrected)) == ("Weeds", codes(pack))
