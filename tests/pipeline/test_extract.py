"""The titles that sections take from their reports."""

import pytest

import agendaparse

COVER = """**Planning Committee**

**Thursday, 8 May 2031**

**Cases for Decision**

#### Report of the Director of Planning

| Application | Address |
|---|---|
| 31/0005/FUL | 12 Station Road |
| 31/0007/OUT | Mill Lane |

"""
CASE = """Application No: {}

{}

Proposal: Two dwellings

Applicant: Mr Hay

Ward: Moor

#### Recommendation

That permission be granted.

"""


def parsed(text):
    return agendaparse.parse(text.encode(), form="markdown")


def cases(detail):
    return CASE.format("31/0005/FUL", detail) + CASE.format("31/0007/OUT", detail)


@pytest.mark.parametrize("detail", ["Site: Mill Lane", "Title: Homes by the Mill"])
def test_a_schedule_is_named_by_its_cover(detail):
    pack = parsed(COVER + cases(detail))
    assert (len(pack.reports), [section.title for section in pack.sections]) == (3, ["Cases for Decision"])


@pytest.mark.parametrize("first", ["Site: Mill Lane", "Title: 31/0005/FUL Two dwellings", "Title: Homes by the Mill"])
def test_a_schedule_is_not_named_by_one_of_its_applications(first):
    pack = parsed("# Planning Committee\n\n" + cases(first))
    assert (len(pack.reports), [section.title for section in pack.sections]) == (2, ["Planning Committee"])
