"""Which printed lines head the parts of a report, and how their numbers, styles and indents nest them."""

import re
from dataclasses import replace

import pytest

from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import lines_of
from tests.extractors.reports.build import items, para, report, report_of
from tests.layout.build import run
from tests.support.limits import known_limit

TOP = "Title: Moorings\nReport of: Town Clerk\n"
PROSE = "The berths at the north end have been full since last spring."


def block(line, y):
    """A line such as "bu14>:2. Fees", which is a bold, underlined, indented heading of 14 points.

    Also "i" is italic, "c" centred, "s" slightly indented, "h" tagged and "p" not a heading.
    A line without styles is text, and "~" is prose.
    """
    styles, text = re.fullmatch(r"(?:([a-z\d>]+):)?(.*)", line.replace("~", PROSE)).groups("")
    size = int(re.sub(r"\D", "", styles) or 12)
    printed = run(
        text,
        72 + 30 * styles.count(">") + 15 * styles.count("s"),
        y,
        size=size,
        bold="b" in styles,
        italic="i" in styles,
    )
    parsed, level = para(text), styles.count("h")
    return replace(
        make_block(lines_of([printed], 1)),
        kind="heading" if styles and "p" not in styles else parsed.kind,
        text=parsed.text,
        label=parsed.label,
        underlined="u" in styles,
        centred="c" in styles,
        level=level or 1,
        tag=f"H{level}" if level else "P",
    )


def printed(lines):
    return report_of([*items(TOP), *(block(line, 100 + 30 * row) for row, line in enumerate(lines.split(" / ")))])


def outline(found):
    return ", ".join(">" * (part.level - 1) + part.heading for part in found.content if part.heading)


@pytest.mark.parametrize(
    ("headings", "levels"),
    [
        pytest.param("b:BACKGROUND / b:Fees / u:Boats / i:Yachts / b:Works / b:PLANS", "123421", id="styles"),
        pytest.param("b:Background / bi:Fees / b:Plans", "121", id="italics"),
        pytest.param("b:Background / b>:Fees / b:Plans / bc>:Works", "1211", id="indent"),
        pytest.param("b:Background / b:Fees / b>:Fees", "111", id="repeated at another margin"),
        pytest.param("b:Background / b:(a) Fees / b:(b) Works / b:Plans", "1221", id="letters"),
        pytest.param("bh:Background / bhh:Fees / bh:Plans", "121", id="all tagged"),
        pytest.param("bh:Background / bhh:Fees / b:Plans", "111", id="some tagged"),
        pytest.param("b:Background / b11:Fees / b:Plans", "111", id="slip of size"),
        pytest.param("b:Background / b11:Fees / b11:Plans", "122", id="smaller size"),
        pytest.param("b:Background / b18:Visits / b:Plans", "111", id="one large title"),
        pytest.param("b:Background / bu:Fees / bu:Works / b:Plans / b:Recommendation", "1221", id="main style"),
        pytest.param("b:BACKGROUND / b:Fees / b:3. Boats / b:PLANS / b:Works", "12212", id="one numbered line"),
        pytest.param("b:BACKGROUND / b:9. Legal implications / b:Fees", "122", id="number of a paragraph"),
        pytest.param("b:1. Background / b:Fees / b:2. Plans / b:Notes", "1211", id="between chapters"),
        pytest.param("b:1. BACKGROUND / b:2. Fees / b:2.1 Boats / b:4. PLANS", "1121", id="odd chapter"),
        pytest.param("b:1. Background / b:40. Fees / b:2. Plans", "121", id="odd number"),
        pytest.param("b:1. Fees / b:1.1 Boats / b:2. Works / b:2.1 Pier", "1212", id="no usual chapter"),
        pytest.param("b:1. Background / b:1. Fees / b:2. Plans", "121", id="list that starts with the same number"),
        pytest.param("b:1. Background / b>:1. Fees / b>:2. Works / b:2. Plans", "1221", id="indented list"),
        pytest.param("b:1. Background / u:1. Fees / u:2. Works / b:2. Plans", "1221", id="list in another style"),
        pytest.param("b:KEY ISSUES / b:1. Context / b:2. Fees / b:PLANS", "1221", id="numbers inside a section"),
        pytest.param(" / ".join(f"b{size}:Background" for size in range(26, 12, -2)), "1234566", id="deepest level"),
    ],
)
def test_levels(headings, levels):
    found = printed(" / ".join(f"{heading} / ~" for heading in headings.split(" / ")))
    assert "".join(str(part.level) for part in found.content if part.heading) == levels


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("b:FEES / 1.2 ~", ">FEES"),
        ("i:Fees / 1.2 ~ / u:Boats / ~", ">Fees, >>Boats"),
        ("i:Fees / 1.2 ~ / u:Boats / 1.3 ~", ">Fees, >Boats"),
        ("b:Fees / ~ / bs:Boats / ~", "Fees, Boats"),
        ("b:Fees / ~ / bs:Boats / ps:~", "Fees, >Boats"),
        ("bp:2. Plans for the pier. / 2.1 ~", "Plans for the pier"),
        ("b:Cost and risk implications / b:Risk / 2 ~", "Cost and risk implications, >Risk"),
        ("b:Legal implications / ~ / u:Leases / ~ / b:Plans / ~", "Legal implications, >Leases, Plans"),
    ],
)
def test_the_text_under_a_heading_helps_to_place_it(lines, expected):
    assert outline(printed(f"b:1. Background / 1.1 ~ / {lines}")) == f"Background, {expected}"


@pytest.mark.parametrize(
    ("lines", "is_heading"),
    [
        ("b:Figure 2: Visits / ~", False),
        ("b:Table 2 Visits / ~", False),
        ("b:Table tennis / ~", True),
        ("b:The fees are as follows: / ~", False),
        ("b:Reasons why fees are rising: / ~", True),
        ("b:Fees are rising / ~", True),
        ("b:Which of the owners of boats will be affected by the new fees? / ~", True),
        ("h:See the plan. / ~", False),
        ("h:(a) The north pier / ~", False),
        ("h:The north pier / ~", True),
        ("b:Appendix A / ~", False),
        ("b:Appendix A - Fees / ~", True),
        ("b:Jo Fir / Director of Place", False),
        ("b:Jo Fir / Director of Place / ~", True),
        ("b7:Yachts / ~", False),
        ("b>>>>:Yachts / 40%", False),
        ("b>>>>:Yachts / ~", True),
        ("bc>>>>:Yachts / 40%", True),
    ],
)
def test_a_line_that_heads_nothing_is_text(lines, is_heading):
    found = printed(f"b:Background / ~ / {lines} / b:Plans / ~")
    assert (outline(found) != "Background, Plans") is is_heading
    assert block(lines.split(" / ")[0], 0).text.rstrip(":") in found.model_dump_json(include={"content"})


def test_a_closing_notice_is_neither_a_heading_nor_advice():
    found = printed("b:1. Legal implications / ~ / b:Large print on request / b:Appendices / None")
    assert (outline(found), found.implications[0].text) == ("Legal implications", PROSE)
    assert found.content[-1].paragraphs[0].text == "Large print on request"


def test_a_caption_does_not_end_an_implication_but_ends_a_list():
    assert printed("b:Legal implications / ~ / b:Figure 1 / Late.").implications[0].text.endswith("Late.")
    assert len(printed("b:Background papers / Survey / b:Figure 1 / ~").background_papers) == 1


@pytest.mark.parametrize(
    ("line", "is_part"),
    [
        ("b:Other ways of mending the pier:", False),
        ("u:Other ways of mending the pier:", True),
        ("b:Leases:", True),
        ("b:Seen by the Director of Law:", True),
    ],
)
def test_only_a_line_like_its_heading_ends_a_numbered_implication(line, is_part):
    found = printed(f"b:1. Legal implications / 1.1 ~ / {line} / Late.")
    assert found.implications[0].text.endswith("Late.") is is_part


def test_an_officers_advice_has_its_subheadings_in_the_same_style():
    advice = "b:Director of Law / ~ / b:Conditions / ~ / b:Human rights / ~ / b:Reasons / Late."
    found = printed(f"b:BACKGROUND / ~ / b:OFFICER COMMENTS / {advice} / b:Director of Finance / ~")
    assert [one.kind for one in found.implications] == ["Director of Law", "Human rights", "Director of Finance"]
    assert found.implications[0].text == f"{PROSE} Conditions {PROSE} Reasons Late."


@pytest.mark.parametrize(
    ("lines", "summary"),
    [
        ("b:Summary / In short. / u:Fees / They rise. / b:Background / ~", "In short. Fees They rise."),
        ("b:1. Summary / In short. / u:Fees / They rise.", "In short. Fees They rise."),
        ("b:Summary / In short. / u:Fees / They rise.", "In short."),
        ("b:Summary / In short. / u:Background / ~ / u:Fees / ~ / b:Plans / ~", "In short."),
        ("b:Summary / u:Background / They rise. / b:Plans / ~", "Background They rise."),
        ("b:1. Summary / 1.1 In short. / u:Notes / They rise.", "In short."),
        ("b:1. Summary / 1.1 In short. / u:Fees / They rise. / b:2. Plans / ~", "In short. Fees They rise."),
        ("b:Summary / 1. We need: / • a boat / • a buoy", "We need: • a boat • a buoy"),
        known_limit(
            "b:Summary / In short. / u:Fees / They rise.",
            "In short. Fees They rise.",
            reason="An unnumbered summary, purpose or reason loses its subsections if the rest of the body is under "
            "it, because nothing then shows where it ends.",
        ),
    ],
)
def test_a_summary_has_its_subsections_unless_they_may_be_the_rest_of_the_report(lines, summary):
    assert printed(lines).executive_summary == summary


@pytest.mark.parametrize(("title", "number", "is_heading"), [("Fees", 2, True), ("Fees", 7, False), ("Item", 2, False)])
def test_the_number_of_a_chapter_may_follow_its_title(title, number, is_heading):
    banner = [block(f"bp:{title}", 100), block(f"bp>>>>:{number}", 100), block("2.1 ~", 130)]
    banner[1] = replace(banner[1], label=None, text=str(number))
    found = report_of([*items(f"{TOP}# 1. Background\n1.1 {PROSE}"), *banner])
    assert (found.content[-1].number == str(number)) is is_heading


@pytest.mark.parametrize("title", ["Financial Consequences - Revenue", "Financial consequences of the decision"])
def test_financial_consequences_are_an_implication(title):
    assert [one.kind for one in report(f"{TOP}# Background\n{PROSE}\n# {title}\nNone.").implications] == [title]


@pytest.mark.parametrize(
    ("lines", "is_heading"),
    [
        ("p>:1. Method / p>:2. Recommendations", False),
        ("p>:1. Method / b>:2. Recommendations", True),
        ("1. Method / 2. Recommendations", True),
        ("p>:1. ~ / p>:2. Recommendations", True),
    ],
)
def test_an_entry_of_a_list_may_be_worded_like_a_heading(lines, is_heading):
    assert bool(printed(f"b:Background / ~ / b:5. Fees / {lines} / That fees rise.").recommendations) is is_heading


@pytest.mark.parametrize(
    ("lines", "kinds"),
    [
        ("b:Legal implications / None. / b:Appendix A / u:Fees / ~", ["Legal implications"]),
        ("b:Legal implications / None. / b:Jo Fir / Director of Place / u:Notes / ~", ["Legal implications"]),
        ("b:IMPLICATIONS / b:Legal / None. / b:APPENDIX 1 / b:Fees / ~", ["Legal"]),
        ("b:IMPLICATIONS / b:Legal / None. / b:Appendix 1 / b:Visitors / None.", ["Legal", "Visitors"]),
        ("b:2. Implications / u:Legal / None. / b:Appendix 1 / u:Boats / None. / b:3. Plans / ~", ["Legal", "Boats"]),
        ("b:2. Legal implications / None. / b:2. Timetable / ~ / b:3. Plans / ~", ["Legal implications"]),
        ("b:2. Legal implications / None. / b:Finance / None. / b:3. Plans / ~", ["Legal implications", "Finance"]),
    ],
)
def test_an_implication_does_not_take_in_the_next_part(lines, kinds):
    found = printed(f"b:1. Background / ~ / {lines}")
    assert [(one.kind, one.text) for one in found.implications] == [(kind, "None.") for kind in kinds]


def test_a_long_title_below_numbered_papers_is_a_paper():
    title = "Report to Cabinet on 4 May 2031 on the future of the moorings at the north end."
    found = printed(f"b:Background / ~ / b:Background papers / 1. Survey / {title}")
    assert [paper.title for paper in found.background_papers] == ["Survey", title]


@pytest.mark.parametrize(
    ("lines", "kinds"),
    [
        ("2. Implications\n# 3. Financial\nNone.", ["Financial"]),
        ("# 2. Legal implications\nNone.\n# Finance\nNone.\n# 3. Plans\nLate.", ["Legal implications", "Finance"]),
        ("## 2. Legal implications\nNone.\n# Plans\nLate.", ["Legal implications"]),
    ],
)
def test_numbered_implications_in_converted_text(lines, kinds):
    found = report(f"{TOP}# 1. Background\n{PROSE}\n{lines}")
    assert [(one.kind, one.text) for one in found.implications] == [(kind, "None.") for kind in kinds]
