"""Small invented papers in Markdown, and blocks to build sections from."""

from agendaparse import models as m

AGENDA = """# Elmbury District Council

## Cabinet

A meeting will be held on Tuesday 4 June 2030 at 7.00 pm in the Guildhall.

## Agenda

1. Apologies for Absence
2. Declarations of Interest
3. Mill Lane Flood Wall
4. Library Opening Hours
"""
REPORT = """# Mill Lane Flood Wall

Report to: Cabinet

Date: 4 June 2030

Report of: Head of Rivers

## Recommendation

That the wall be rebuilt.

## Background

The wall is cracked.

## Appendices

Appendix A - Structural Survey Results
"""
APPENDIX = """# Appendix A - Structural Survey Results

The buttresses lean by four degrees.
"""
MINUTES = """# Elmbury Parish Council

Minutes of the meeting held on 4 June 2030

Present: Cllr Ann Reed (Chair), Cllr Tom Hale

## 1. Apologies

None were received.

## 2. Finance

The following payments were approved:

| Cheque | Payee | Net | VAT | Total |
| --- | --- | --- | --- | --- |
| 100231 | Ash Fencing | 700.00 | 140.00 | 840.00 |
| 100232 | Oak Print | 50.00 | 10.00 | 60.00 |
| | Total | 750.00 | 150.00 | 900.00 |

Bank balances were noted:

| Account | Amount |
| --- | --- |
| Deposit | 9,000.00 |
| Current | 1,200.00 |
"""


def block(text, kind="paragraph", *, label=None, level=None, page=1):
    return m.SectionBlock(kind=kind, text=text, label=label, level=level, where=(m.Where(page=page),))


def table_block(columns, rows, row_pages=()):
    where = tuple(m.Where(page=page) for page in dict.fromkeys(row_pages or [1]))
    table = m.Table(columns=columns, rows=rows, where=where)
    return m.SectionBlock(kind="table", table=table, row_pages=row_pages, where=where)


def pack_of(*blocks, kind="other", **parts):
    section = m.Section(kind=kind, first_page=1, last_page=9, blocks=blocks)
    return m.AgendaPack(source=m.Source(name="paper.pdf", sha256="0" * 64), sections=(section,), **parts)
