"""The signs that a whole paper was misread, each with a similar paper that was not."""

import pytest

import agendaparse
from agendaparse.document import Notice
from agendaparse.models import AgendaItem, AgendaPack, MinuteItem, Minutes, Motion, Section, SectionBlock, Source
from agendaparse.pipeline.checks.completeness import check_completeness
from agendaparse.readers.scan.notices import with_warning
from tests.pipeline.checks.sample_minutes import MINUTES


def messages(code, kind, lines=(), **records):
    section = Section(kind=kind, blocks=tuple(SectionBlock(kind="paragraph", text=line) for line in lines))
    pack = AgendaPack(source=Source(sha256="0" * 64), sections=(section,), **records)
    return [one.message for one in check_completeness(pack) if one.code == code]


def agenda(*titles):
    return tuple(AgendaItem(number=str(number), title=title) for number, title in enumerate(titles, 1))


@pytest.mark.parametrize(
    ("lines", "warns"),
    [
        (("Present:", "The meeting closed at 8 pm."), True),
        (("Moved by Ann Ash, seconded by Ben Elm", "CARRIED"), True),
        (("Motion to be moved by Ann Ash, seconded by Ben Elm", "Balances carried forward"), False),
        (("Motion to be moved by Ann Ash and seconded by Ben Elm",) * 3, False),
    ],
)
def test_an_agenda_that_reads_like_minutes(lines, warns):
    assert len(messages("section-uncertain", "front_sheet", lines, agenda=agenda("Trees"))) == warns


@pytest.mark.parametrize(
    ("titles", "warns"),
    [
        (("10.00 - 10.15", "10.15 - 11.00", "Trees"), True),
        (("Approve the", "and the pier", "Trees"), True),
        (("Payments:-", "Planning:", "eBikes", "2031 budget"), False),
    ],
)
def test_titles_that_are_times_or_fragments(titles, warns):
    assert len(messages("value-implausible", "front_sheet", agenda=agenda(*titles))) == warns


@pytest.mark.parametrize(
    ("line", "motions", "code", "warns"),
    [
        ("Ash/Elm Carried", 0, "motion-unclaimed", True),
        ("Ash/Elm Carried", 3, "motion-unclaimed", False),
        ("Balance Carried Forward", 0, "motion-unclaimed", False),
        ("Seconder Elm", 0, "motion-unclaimed", True),
        ("Yeas: Ash, Elm", 3, "vote-unclaimed", True),
    ],
)
def test_motions_and_votes_that_are_mostly_unread(line, motions, code, warns):
    minutes = Minutes(items=(MinuteItem(motions=(Motion(outcome="carried"),) * motions),))
    assert len(messages(code, "minutes", [line] * 3, minutes=(minutes,))) == warns


def test_minutes_whose_text_is_mostly_in_no_record():
    without_items = MINUTES.partition("## 1.")[0] + "The swifts came back early and nested under the eaves. " * 9
    assert "unclaimed-text" in agendaparse.parse(without_items.encode(), form="markdown").quality.reasons


@pytest.mark.parametrize(("confidence", "warns"), [(95, False), (89.6, False), (80, True), (0, True)])
def test_only_uncertain_ocr_is_a_warning(confidence, warns):
    codes = [note.code for note in with_warning(Notice("ocr-used", ""), confidence)]
    assert codes == ["ocr-used", *["ocr-uncertain"] * warns]
