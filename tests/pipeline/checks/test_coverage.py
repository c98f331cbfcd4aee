"""Text that no record holds is reported, once for each paper."""

import pytest

from agendaparse.document import Block, PageLayout, Role, RoleName
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.source_roles import SourceRoles
from agendaparse.models import AgendaItem, AgendaPack, Source
from agendaparse.pipeline.checks.coverage import _is_boilerplate, check_coverage
from agendaparse.split import Paper

SOURCE = Source(name="pack.pdf", sha256="0" * 64, media_type="application/pdf", page_count=1)


def messages(*texts: str, held: str = "") -> list[str]:
    """Messages for a paper of these paragraphs, when the result holds one text."""
    blocks = [Block("paragraph", text, pages=(1,)) for text in texts]
    paper = Paper("report", "Flood Relief", "5", [PageLayout(1, 595, 842)], list(blocks))
    agenda = (AgendaItem(title=held),) if held else ()
    ctx = Context()
    check_coverage(AgendaPack(source=SOURCE, agenda=agenda), [paper], SourceRoles(), ctx)
    assert all(d.code == "unclaimed-text" for d in ctx.diagnostics)
    return [d.message for d in ctx.diagnostics]


@pytest.mark.parametrize(
    ("text", "held"),
    [
        ("The green shall be mown in May", "The green shall be mown in May"),
        ("THE GREEN shall be mown", "The green, shall be mown!"),
        ("shall be mown", "The green shall be mown in May"),
        ("The green shall never be mown in May", "The green shall be mown in May"),  # most word pairs match
        ("Mown", "The green shall be mown"),
        ("", ""),
        ("…… 12", "12"),
    ],
)
def test_text_that_a_record_holds_is_not_reported(text: str, held: str) -> None:
    assert messages(text, held=held) == []


@pytest.mark.parametrize(
    ("text", "held"),
    [
        ("A paragraph nobody has read at all", ""),
        ("A paragraph nobody has read at all", "Quite another text"),
        ("mown be shall green the", "The green shall be mown"),
        ("Unread", "The green"),
    ],
)
def test_text_that_no_record_holds_is_reported(text: str, held: str) -> None:
    (message,) = messages(text, held=held)
    assert f"{len(text.split())} words of the report 'Flood Relief'" in message
    assert text.split()[0] in message


def test_one_diagnostic_for_each_paper() -> None:
    (message,) = messages("The first lost paragraph", "and the second lost paragraph")
    assert message.startswith("9 words")


def test_an_empty_paper_is_not_reported() -> None:
    assert messages() == []


def test_boilerplate_is_not_lost() -> None:
    closing = Block(text="There being no further business the meeting closed"), Role(RoleName.CLOSING)
    label = Block(text="In Attendance"), Role(RoleName.ATTENDANCE_LABEL)
    visitor = Block(text="In Attendance Ivor Dunmore"), Role(RoleName.ATTENDANCE_LABEL)
    assert [_is_boilerplate(*one) for one in (closing, label, visitor)] == [True, True, False]


def test_a_date_that_wraps_to_the_next_line_is_not_reported() -> None:
    assert messages("Minutes of a meeting held in Wickmere Hall on Monday 3rd", held="Wickmere Hall") == []


@pytest.mark.parametrize(
    ("papers", "severities"),
    [
        ([("minutes", 60, 40)], ["warning"]),
        ([("report", 150, 120)], ["info"]),
        ([("report", 100, 120)], ["warning"]),
        ([("work_plan", 10, 40)], ["warning"]),
        ([("front_sheet", 20, 80), ("report", 900, 10)], ["info", "info"]),  # notes for the public
        ([("supplement_letter", 40, 60)], ["info"]),  # its greetings
        ([("work_plan", 40, 60), ("report", 40, 60)], ["warning", "warning"]),  # only the pack's is low
        ([("other", 0, 500)], ["info"]),  # it has no records
    ],
)
def test_low_coverage_is_a_warning(papers, severities) -> None:
    def paper(kind, held, lost):
        return Paper(
            kind, None, None, [PageLayout(1, 595, 842)], [Block(text="pier")] * held + [Block(text="weir")] * lost
        )

    ctx = Context()
    pack = AgendaPack(source=SOURCE, agenda=(AgendaItem(title="pier"),))
    check_coverage(pack, [paper(*one) for one in papers], SourceRoles(), ctx)
    assert [one.severity for one in ctx.diagnostics] == severities


@pytest.mark.parametrize(
    ("label", "text", "severity"),
    [
        (None, "Fire exits are at the rear", "info"),
        ("1.", "Fire exits are at the rear", "info"),
        ("4.", "Allotment rents for next year", "warning"),
        ("1.", "Any other business", "warning"),
    ],
)
def test_the_lost_text_of_a_front_sheet_is_a_warning_if_it_has_items(label, text, severity) -> None:
    ctx = Context()
    paper = Paper("front_sheet", None, None, [PageLayout(1, 595, 842)], [Block(text=text, label=label)])
    check_coverage(AgendaPack(source=SOURCE), [paper], SourceRoles(), ctx)
    assert [one.severity for one in ctx.diagnostics] == [severity]


@pytest.mark.parametrize(
    ("text", "is_held"),
    [
        ("(Pages 3 - 8)", True),
        ("3 - 8", True),
        ("Fees (pp. 3 to 8)", True),
        ("(Pages 9 - 12)", False),  # of an item that was lost
        ("Harbour Dredging Contract (Pages 3 - 8)", False),
    ],
)
def test_the_page_range_of_an_item_is_held_by_its_record(text, is_held):
    paper = Paper("front_sheet", "Agenda", None, [PageLayout(1, 595, 842)], [Block("paragraph", text, pages=(1,))])
    pack = AgendaPack(source=SOURCE, agenda=(AgendaItem(title="Fees", pages={"first": 3, "last": 8}),))
    (coverage,) = check_coverage(pack, [paper], SourceRoles(), Context())
    assert (coverage.unclaimed == 0) == is_held
