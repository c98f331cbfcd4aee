"""Positioned markup: one page of the same text, as each converter writes it."""

import pytest

from agendaparse.readers import read

# Old and new `pdftohtml -c`: pixels at one and a half to the point; each page defines its own classes.
POPPLER = """<!DOCTYPE html><html><head><title>Agenda</title></head><body><a name="1"></a>
<style type="text/css"><!-- .ft10{font-size:17px;line-height:21px;font-family:ABCDEF+Arial;color:#000000;} --></style>
<div id="page1-div" style="position:relative;width:892px;height:1262px;">
<p style="position:absolute;top:98px;left:108px;white-space:nowrap" class="ft10"><b>Finance Committee</b><br/>
See <a href="https://ox.example/a">the plan</a></p></div>
<a name="outline"></a><h1>Document Outline</h1><ul><li><a href="a.html#1">Agenda</a></li></ul></body></html>"""
OLD_POPPLER = """<HTML><BODY><DIV style="position:relative;width:892;height:1262;"><STYLE type="text/css"><!--
.ft0{font-size:17px;font-family:Arial;color:#000000;} --></STYLE>
<DIV style="position:absolute;top:98;left:108"><nobr><span class="ft0"><b>Finance Committee</b></span></nobr></DIV>
<DIV style="position:absolute;top:119;left:108"><nobr><span class="ft0">See
<A href="https://ox.example/a">the plan</a></span></nobr></DIV></DIV></BODY></HTML>"""
XML = """<?xml version="1.0" encoding="UTF-8"?><!DOCTYPE pdf2xml SYSTEM "pdf2xml.dtd">
<pdf2xml producer="poppler"><page number="1" position="absolute" top="0" left="0" height="1262" width="892">
<fontspec id="0" size="17" family="ABCDEF+Arial" color="#000000"/>
<text top="98" left="108" width="145" height="19" font="0"><b>Finance Committee</b></text>
<text top="119" left="108" width="90" height="19" font="0">See <a href="https://ox.example/a">the plan</a></text>
</page><outline><item page="1">Agenda</item></outline></pdf2xml>"""
MUPDF = """<div id="page0" style="width:595.3pt;height:841.9pt">
<p style="top:66.5pt;left:72.0pt;line-height:11.0pt"><b><span style="font-family:Arial,sans-serif;font-size:11.0pt"
>Finance Committee</span></b></p>
<p style="top:80.5pt;left:72.0pt;line-height:11.0pt"><span style="font-family:Arial;font-size:11.0pt">See <a
href="https://ox.example/a">the plan</a></span></p></div>"""
PDF2HTMLEX = """<!DOCTYPE html><html><head><style>.m0{transform:matrix(0.25,0,0,0.25,0,0);}.fs0{font-size:44px;}
.ff1{font-family:ff1;}.fc0{color:rgb(0,0,0);}.x1{left:72px;}.y1{bottom:764px;}.y2{bottom:750px;}.h1{height:12px;}
.w0{width:595.3px;}.h0{height:841.9px;}@media print{.x1{left:96pt;}.w0{width:793pt;}}</style></head><body>
<div id="page-container"><div id="pf1" class="pf w0 h0"><div class="pc">
<div class="t m0 x1 h1 y1 ff1 fs0 fc0"><b>Finance Committee</b></div>
<div class="t m0 x1 h1 y2 ff1 fs0 fc0">See <a class="l" href="https://ox.example/a">the plan</a></div>
</div></div></div></body></html>"""
BOXES = """<!DOCTYPE html><html xmlns="http://www.w3.org/1999/xhtml"><body><doc><page width="595.3" height="841.9">
<word xMin="72.0" yMin="65.5" xMax="112.0" yMax="77.8">Finance</word>
<word xMin="115.0" yMin="65.5" xMax="170.0" yMax="77.8">Committee</word>
<word xMin="72.0" yMin="79.5" xMax="92.0" yMax="91.8">See</word></page></doc></body></html>"""


@pytest.mark.parametrize("markup", [POPPLER, OLD_POPPLER, XML, MUPDF, PDF2HTMLEX])
def test_lines_have_their_printed_positions(markup: str) -> None:
    document = read(markup.encode())
    assert document.media_type == ("application/pdf2xml+xml" if markup is XML else "text/html")
    assert (document.paged, document.drawn) == (True, False)
    (page,) = document.pages
    assert (page.width, page.height) == pytest.approx((595, 842), abs=1)
    title, see, plan = (run for run in page.runs if run.text.strip())
    assert [run.text.strip() for run in (title, see, plan)] == ["Finance Committee", "See", "the plan"]
    assert title.box == pytest.approx((72, 66, 170, 78), abs=4)
    assert see.baseline - title.baseline == pytest.approx(14, abs=1)
    assert see.box.x1 <= plan.box.x0 + 0.1
    assert (title.style.size, title.style.bold, see.style.bold) == (11.0, True, False)
    assert (see.link, plan.link) == (None, "https://ox.example/a")


@pytest.mark.parametrize("markup", [POPPLER, XML])
def test_bookmarks(markup: str) -> None:
    assert [(entry.title, entry.level, entry.page) for entry in read(markup.encode()).outline] == [("Agenda", 0, 1)]


def test_words_with_boxes() -> None:
    (page,) = read(BOXES.encode()).pages
    assert [run.text for run in page.runs] == ["Finance ", "Committee ", "See "]
    assert [round(edge) for edge in page.runs[1].box] == [115, 66, 170, 78]


def test_words_without_width_are_rotated() -> None:
    (page,) = read(XML.replace('width="90"', 'width="0"').encode()).pages
    assert [run.rotation for run in page.runs] == [0, 90, 90]


def test_one_positioned_element_does_not_make_a_positioned_page() -> None:
    words = "<p>The committee met at the town hall and agreed its minutes.</p>" * 3
    page = (
        f'<html><body><div style="width:900px;height:900px"><p style="left:0;top:0">Menu</p>{words}</div></body></html>'
    )
    assert not read(page.encode()).pages
