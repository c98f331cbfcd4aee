"""Whether a report marks itself exempt or public."""

import pytest

from tests.extractors.reports.build import items, report, report_of

HEAD = "| Report to: | Cabinet |\n| Date: | 4 May 2031 |\n| Subject: | Pier |\n"
BODY = "\n# 1. Recommendations\nThat the pier be sold."


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("form", ["| {} | {} |", "{} {}", "{}\n{}"], ids=["cells", "line", "lines"])
@pytest.mark.parametrize(
    ("label", "closed", "public"),
    [
        ("Classification:", "Open, with an exempt appendix", "Not exempt"),
        ("Classification:", "Part II", "Part I"),
        ("Status:", "Confidential", "For general release"),
        ("Open or fully exempt:", "Fully Exempt", "Open"),
        ("Public or private:", "☐ Public ☒ Private", "☒ Public ☐ Private"),
        ("Does the paper contain confidential or exempt information?", "Yes - Appendix 2", "No - Part I"),
        ("Is this paper restricted?", "Yes ☒ No ☐", "Yes ☐ No ☒"),
        ("Exempt:", "Yes", "No"),
        ("Confidential", "Yes", "No"),
        ("For publication:", "No", "Yes"),
        ("Reason for exemption:", "Paragraph 3", "Not applicable"),
    ],
)
def test_a_field(form, label, closed, public):
    assert [report(HEAD + form.format(label, value) + BODY).exempt for value in (closed, public)] == [True, False]


@pytest.mark.parametrize(
    ("line", "exempt"),
    [
        ("NOT FOR PUBLICATION under paragraph 3", True),
        ("CONFIDENTIAL\nPublic Toilets", True),
        ("Public report\nAppendix 2 to this report is exempt.", True),
        ("For publication [Do not add exempt matter]", False),
        ("Appendix 2 is not for publication.", True),
        ("| Is this report restricted? | Yes | No | X |", False),
        ("Part I", False),
        ("This report is exempt from call-in.", None),
        ("| Exempt from call-in: | Yes |", None),
        ("| Exempt: | Yes / No |", None),
        ("| Classification: | Open / Exempt |", None),
        ("| Road: | Private |", None),
        ("| Access: | By a private lane |", None),
        ("| Public access: | The path will be closed |", None),
        ("| Access: | Private |", True),
        ("IN CONFIDENCE", True),
        ("This report and its appendices are not for publication.", True),
        ("Yn rhinwedd paragraff(au) 14 Rhan 4 o Atodlen 12A o Ddeddf Llywodraeth Leol 1972.", True),
        ("", None),
    ],
)
def test_a_line(line, exempt):
    assert report(HEAD + line + BODY).exempt is exempt


@pytest.mark.parametrize(
    ("title", "exempt"),
    [("Pier (Exempt)", True), ("Exempt Housing", None), ("Confidential Waste", None), ("Private-hire Fees", None)],
)
def test_a_title(title, exempt):
    assert report(HEAD.replace("Pier", title) + BODY).exempt is exempt


def test_a_marking_in_the_margin_outweighs_the_form():
    found = report_of(items(HEAD + "| Open or private: | Open |" + BODY), heads=["OFFICIAL-SENSITIVE"])
    assert (found.classification, found.exempt) == ("Open", True)
