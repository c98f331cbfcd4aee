"""A proposal in a boxed title block is whole, whatever starts its wrapped lines."""

import io

import pytest
from reportlab.pdfgen.canvas import Canvas

import agendaparse

WORKS = "Demolition of a store and erection of a block measuring"


def report(wrapped):
    saved = io.BytesIO()
    canvas = Canvas(saved)

    def write(left, top, lines, font="Helvetica"):
        canvas.setFont(font, 10)
        for index, line in enumerate(lines):
            canvas.drawString(left, top - 13 * index, line)

    details = ["Application 31/AP/0412 for: Full Planning Permission", "", "Address:", "4 Quay Street, Wickmere", ""]
    rows = [
        (780, 130, "Report title:", [*details, "Proposal:", WORKS, wrapped, "access"]),
        (650, 20, "Ward(s) or groups affected:", ["Quay"]),
        (630, 20, "From:", ["Director of Planning"]),
    ]
    for top, height, label, value in rows:
        canvas.rect(55, top - height, 230, height)
        canvas.rect(285, top - height, 265, height)
        write(60, top - 14, [label], "Helvetica-Bold")
        write(290, top - 14, value)
    write(60, 570, ["RECOMMENDATION", "", "", "", "BACKGROUND INFORMATION"], "Helvetica-Bold")
    write(60, 544, ["1. That planning permission be granted.", "", "", "", "2. The site is a store beside the quay."])
    canvas.save()
    return agendaparse.parse(saved.getvalue(), ocr=False).reports[0]


@pytest.mark.parametrize("height", ["12.15m AOD", "12.15m (AOD)", "12m AOD"])
def test_a_wrapped_line_may_start_with_a_height(height):
    wrapped = f"{height} in height, with parking and a new"
    assert report(wrapped).applications[0].proposal == f"{WORKS} {wrapped} access"
