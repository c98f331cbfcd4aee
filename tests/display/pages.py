"""Helpers that build a minute and read its view."""

from lxml import html

from agendaparse import AgendaPack, MinuteItem, Minutes


def page(result):
    return html.fromstring(result._repr_html_())[1]


def in_sight(result):
    """The text of a view, without what is folded."""
    element = page(result)
    for folded in element.xpath(".//details[not(@open)]/*[not(self::summary)]"):
        folded.drop_tree()
    return element.text_content()


def in_pack(**fields):
    """A minute with the given records, as part of a pack."""
    minutes = Minutes(items=[MinuteItem(number="7", title="Pier", **fields)])
    return AgendaPack(source={"sha256": "0" * 64}, minutes=[minutes]).minutes[0].items[0]


def saved(result, *, with_exempt=False):
    """The body of a saved page, without what its style sheet hides on a screen."""
    body = html.fromstring(result.to_html(with_exempt=with_exempt)).body
    for hidden in body.xpath(".//style | .//*[@class='unstyled' or contains(@class, 'paper-only')]"):
        hidden.drop_tree()
    return body


def words_of(element):
    return " ".join(" ".join(element.itertext()).split())


def saved_in_sight(result):
    """The text of a saved page, without what is folded."""
    body = saved(result)
    for folded in body.xpath(".//details[not(@open)]/*[not(self::summary)]"):
        folded.drop_tree()
    return words_of(body)
