"""A list of contents gives no heading, recommendation or implication."""

import pytest

from tests.extractors.reports.build import report

HEAD = "Report to: Cabinet\nDate: 4 June 2030\nTitle: Harbour Budget\n"
TITLES = ["Harbour Income", "Recommendations", "Dredging", "Financial Implications", "Legal Implications"]
TEXTS = ["Fees have risen.", "That the plan be adopted.", "It starts in May.", "It costs £40.", "It is lawful."]
BODY = "".join(f"# {n}. {title}\n{text}\n" for n, (title, text) in enumerate(zip(TITLES, TEXTS, strict=True), 1))
EARLIER = "".join(f"# {title}\nThe channel has silted up.\n" for title in ["Foreword", "Aims", "Scope", "Terms"])


def listed(form):
    return "".join(f"{form.format(n=n, title=title, page=2 * n)}\n" for n, title in enumerate(TITLES, 1))


@pytest.mark.parametrize("before", ["", EARLIER, f"{EARLIER}# Structure of this Report\n", "# Contents\n"])
@pytest.mark.parametrize(
    "contents",
    [
        listed("# {n}. {title}"),
        listed("{title}"),
        listed("# Section {n} – {title}"),
        listed("# {title} ........ {page}"),
        listed("| {n} | {title} |"),
        listed("| {n} | {title} | {page} |"),
        listed("# {n}. {title} {page}")
        .replace("Harbour Income", "Income")
        .replace("Legal", "Other")
        .replace("Dre", "E"),
        listed("# {n}. {title}") + "The appendices are printed in a pack of their own.\n",
    ],
)
def test_the_parts_are_read_from_the_body(before, contents):
    found = report(HEAD + before + contents + BODY)
    assert [recommendation.text for recommendation in found.recommendations] == [TEXTS[1]]
    assert [implication.text for implication in found.implications] == TEXTS[3:]
    assert [part.number for part in found.content if part.number] == ["1", "3", "4", "5"]


def test_clauses_that_name_later_chapters_are_no_contents():
    names = ["Capital Plan", "Reserves Policy", "Equality Impact Assessment"]
    clauses = "".join(f"({letter}) {name}\n" for letter, name in zip("abc", names, strict=True))
    chapters = "".join(f"# {name}\nIt has not changed.\n" for name in names)
    found = report(f"{HEAD}# Recommendations\nCabinet is asked to approve:\n{clauses}# Plans\nNone.\n{chapters}")
    assert [clause.text for clause in found.recommendations[0].clauses] == names


def test_a_form_that_is_filled_in_twice_is_no_contents():
    form = "# Financial Implications\nNone\n# Legal Implications\nNot known\n# Staffing Implications\nTwo posts\n"
    found = report(f"{HEAD}# Pier\nIt is old.\n{form}# Ferry\nIt is new.\n{form}")
    assert [implication.text for implication in found.implications] == ["None", "Not known", "Two posts"] * 2
