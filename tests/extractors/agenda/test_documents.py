"""The documents that a meeting page links under its items."""

import agendaparse


def test_a_link_reaches_its_item_however_the_number_is_punctuated():
    items = [("1.", "Minutes"), ("1a)", "Pier Lease (Pages 3 - 8)"), ("2.", "Fees")]
    rows = "".join(
        f'<tr><td class="mgItemNumberCell"><p class="mgAiTitleTxt">{number}</p></td>'
        f'<td><p class="mgAiTitleTxt"><a class="mgAiTitleLnk" href="documents/s{index}/a.pdf">{title}</a></p></td></tr>'
        for index, (number, title) in enumerate(items)
    )
    heading = "<h1>Harbour Committee - Tuesday 20 April 2032 6.30 pm</h1>"
    pack = agendaparse.parse_text(f'<html><body>{heading}<table class="mgItemTable">{rows}</table></body></html>')
    assert [link.url for link in pack.agenda[1].documents] == ["documents/s1/a.pdf"]
