"""A word that was hyphenated at a line end is rejoined if the document prints it whole."""

import pytest

from agendaparse.grammar.text import join_lines
from agendaparse.layout.stages import lay_out
from agendaparse.layout.tables.stitch import stitch
from agendaparse.readers import read
from tests.layout.build import layout_pages, lines, page, run
from tests.support.limits import known_limit

START = "The Clerk was asked to obtain three prices for the work on the"


@pytest.mark.parametrize("form", ["print", "text", "markdown"])
@pytest.mark.parametrize(
    ("elsewhere", "end", "start", "expected"),
    [
        ("Sheep got into the cemetery.", "cem-", "etery", "cemetery"),
        ("The Cemetery’s gate is shut.", "(cem-", "etery)", "(cemetery)"),
        ("Sheep got in.", "cem-", "etery", "cem-etery"),
        ("Work is ongoing or on-going.", "on-", "going", "on-going"),
        ("The VAT was recovered.", "re-", "covered", "re-covered"),
        ("It opens today.", "day-to-", "day", "day-to-day"),
        ("It holds upto ten.", "up-", "to-date", "up-to-date"),
        ("Write to townhall@example.org.", "town-", "hall", "town-hall"),
    ],
)
def test_other_words_show_whether_a_hyphen_was_typed(form, elsewhere, end, start, expected):
    printed = [f"{START} {end}", f"{start} fence."]
    if form == "print":
        pages = layout_pages(page([run(elsewhere, y=200), *lines(*printed, y=300)]))
    else:
        pages = lay_out(read("\n".join([elsewhere, "", *printed]).encode(), form=form)).pages
    block = pages[0].items[-1]
    assert block.text == f"{START} {expected} fence."
    assert join_lines(block.wrapped_lines or [line.text for line in block.lines]) == block.text


def test_a_word_is_rejoined_across_pages():
    first = page([run("Sheep got into the cemetery.", y=200), run(f"{START} cem-", y=700)])
    pages = layout_pages(first, page([run("etery fence.", y=150)], number=2))
    assert stitch([item for one in pages for item in one.items])[-1].text == f"{START} cemetery fence."


def test_bold_words_are_rejoined_too():
    runs = [*lines(f"{START} cem-", "etery ", y=300, bold=True), run("before the cemetery opens.", 108, 314)]
    (block,) = layout_pages(page(runs))[0].items
    assert block.lead == block.bold_spans[0] == f"{START} cemetery"


@pytest.mark.parametrize(("bold", "blocks"), [(False, 1), (True, 2)])
def test_a_change_of_bold_after_a_dash_starts_a_block(bold, blocks):
    printed = [*lines(START, START, y=200), run("Repairs to the north-", y=300, bold=bold), run("East gate", y=312)]
    assert len(layout_pages(page(printed))[0].items[1:]) == blocks


@pytest.mark.parametrize(
    ("end", "start", "expected"),
    [
        ("resolu-", "tion", "resolution"),
        known_limit(
            "unfin-",
            "ished",
            "unfinished",
            reason="A word keeps its hyphen unless it is also printed whole, or its second half is a suffix.",
        ),
        known_limit("RESOLU-", "TION", "RESOLUTION", reason="A word in capitals keeps its hyphen."),
        known_limit(
            "on-",
            "going",
            "on-going",
            reason="A typed hyphen is lost if the word is elsewhere printed only without one.",
        ),
    ],
)
def test_only_a_typed_hyphen_stays(end, start, expected):
    runs = [run("Work is ongoing.", y=200), *lines(f"{START} {end}", f"{start} fence.", y=300)]
    assert layout_pages(page(runs))[0].items[-1].text == f"{START} {expected} fence."
