"""A typographic hyphen is returned as "-", and what was saved or typed with one still finds its text."""

import pytest

import agendaparse
from agendaparse.corrections import correct
from tests.archive.papers import minutes
from tests.corrections.changes import change, codes
from tests.model_reader import samples

pytestmark = pytest.mark.parametrize("hyphen", ["\u2010", "\u2011"])


def parsed(hyphen):
    paper = minutes(("Pier Lease", f"RESOLVED that the sub{hyphen}lease be signed."))
    return agendaparse.parse(paper.encode(), form="markdown")


@pytest.mark.parametrize("corrected_end", ["be sealed.", "be signed."], ids=["still wrong", "now right"])
def test_a_saved_correction_applies(hyphen, corrected_end):
    read = f"that the sub{hyphen}lease be signed." if corrected_end == "be sealed." else f"that the sub{hyphen}lease be"
    value = f"that the sub{hyphen}lease {corrected_end}"
    fix = change("correct", "minutes[0].items[1].resolutions[0].text", read=read, value=value, record={"text": read})
    pack = parsed(hyphen)
    corrected = correct(pack, [fix])
    assert corrected.minutes[0].items[1].resolutions[0].text.endswith(corrected_end)
    assert len(corrected.corrections) == (corrected_end == "be sealed.")
    assert not {"correction-unplaced", "correction-outdated"} & set(codes(corrected))


def test_a_search_finds_the_word_with_either_hyphen(hyphen):
    pack = parsed(hyphen)
    assert len(pack.search(f"sub{hyphen}lease")) == len(pack.search("sub-lease")) > 0


def test_a_model_may_quote_the_printed_hyphen(hyphen, tmp_path):
    resolutions = [{"cue": "@The upshot", "text": f"@that the sub{hyphen}lease be signed.^The upshot"}]
    item = {"number": "@4^4. Seafront", "title": "@Seafront", "resolutions": resolutions}
    text = f"{samples.MINUTES}\n## 4. Seafront\n\nThe upshot: that the sub{hyphen}lease be signed.\n"
    pack = samples.parse(text, samples.MINUTES_ANSWER | {"items": [*samples.MINUTES_ANSWER["items"], item]}, tmp_path)
    assert pack.minutes[0].items[-1].resolutions[0].text == "that the sub-lease be signed."
