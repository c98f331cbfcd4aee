"""Join the styled spans of an HTML paragraph or cell into a block."""

import html
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Literal

from agendaparse.document import Block, BlockKind, Style
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import SUPERSCRIPT_DIGITS, in_capitals, join_lines, normalise
from agendaparse.readers.html.styles import HtmlStyle

POINTS_PER_PIXEL = 2 / 3

LineBreak = Literal["manual", "wrapped", "paragraph"]
"""What a `<br>` stands for: the author's line break, a line that was wrapped in print, or the end of a paragraph."""

_LETTERED_NUMBER = regex.compile(r"\d{1,3}(?:[a-z][.)]?| ?\([a-z]\))")  # "4a", "4a.", "4 (a)"
_ENTITY = regex.compile(r"&(?:[a-zA-Z][a-zA-Z0-9]{1,30}|#\d{1,7}|#[xX][0-9a-fA-F]{1,6});")
# The space that a line end left inside an e-mail address.
_SPACE_IN_ADDRESS = regex.compile(
    r"""(?<=[\w.+-]@[\w-]+) \  (?=[\w-]+(?:\.[\w-]+)+(?:[\s,;)]|$))    # "clerk@otter brook.gov.uk"
      | (?<=@[\w.-]+) \  (?=\.\w)                                      # "clerk@otterbrook .gov.uk"
    """,
    regex.VERBOSE,
)
_ORDINAL_SUFFIX = regex.compile(r"\s*(?:st|nd|rd|th)\b\s*$", regex.IGNORECASE)


@dataclass(slots=True)
class TextSpan:
    """Text in one style, and the line break that follows it, if any."""

    text: str
    style: HtmlStyle
    line_break: LineBreak | None = None

    @property
    def spaced_text(self) -> str:
        """Its text, with a space for its line break."""
        return f"{self.text} " if self.line_break else self.text


def unescaped(text: str) -> str:
    """Decode entities that were escaped twice ("&amp;amp;" in the source)."""
    return html.unescape(text) if "&" in text and _ENTITY.search(text) else text


def cleaned(spans: Iterable[TextSpan]) -> list[TextSpan]:
    """Decode entities, write raised digits as superscripts, and correct the spaces in "1 <sup>st</sup>May"."""
    result: list[TextSpan] = []
    for span in spans:
        text = unescaped(span.text)
        last = result[-1] if result else None
        if last is not None and _is_raised_ordinal(span) and last.text.rstrip()[-1:].isdecimal():
            last.text = last.text.rstrip()
            text = text.lstrip()
        elif last is not None and _is_raised_ordinal(last) and text[:1].isalpha():
            text = f" {text}"
        elif span.style.raised and text.strip().isdecimal():
            text = text.translate(SUPERSCRIPT_DIGITS)
        result.append(TextSpan(text, span.style, span.line_break))
    return result


def _is_raised_ordinal(span: TextSpan) -> bool:
    return span.style.raised and _ORDINAL_SUFFIX.match(span.text) is not None


def text_of(spans: Iterable[TextSpan]) -> str:
    """The text of spans, without struck-through words."""
    return normalise("".join(span.text for span in spans if not span.style.struck))


def make_block(
    lines: Sequence[Sequence[TextSpan]],
    *,
    kind: BlockKind = "paragraph",
    level: int = 0,
    label: str | None = None,
    tag: str = "P",
    page: int | None = None,
    after_line_break: bool = False,
) -> Block | None:
    """Build a block from lines of spans; None if they are empty.

    Args:
        lines: Its lines. Words that are split between them are joined.
        kind: The type that its element gives it.
        level: The depth of a heading or list item.
        label: The label that its element gives it, such as the number of a list item.
        tag: The type it would have in a structure tree.
        page: The page it is on, or None.
        after_line_break: Whether only a manual line break separates it from the block before.
    """
    line_texts = tuple(map(text_of, lines))
    text = join_lines(line_texts)
    spans = [span for line in lines for span in line]
    links = tuple(dict.fromkeys(span.style.link for span in spans if span.style.link))
    if "@" in text:
        text = _join_addresses(text, links)
    struck = _struck_texts(spans)
    if not text and not label and not struck:
        return None
    block = Block(
        kind="list_item" if label is not None and kind == "paragraph" else kind,
        text=text,
        label=label,
        level=level,
        capitals=in_capitals(text),
        after_line_break=after_line_break,
        wrapped_lines=line_texts if len(line_texts) > 1 else (),
        struck=struck,
        pages=(page,),
        tag=tag,
        links=links,
    )
    _set_style(block, [span for span in spans if not span.style.struck])
    return block


def _set_style(block: Block, spans: Sequence[TextSpan]) -> None:
    """Give a block the style of all its words. A plain number or full stop does not stop a heading from being bold."""
    visible = [span for span in spans if span.text.strip()]
    words = [span for span in visible if any(map(str.isalpha, span.text))]
    styles = [span.style for span in words or visible] or [HtmlStyle()]
    block.lead = _lead(spans)
    block.bold = all(style.bold for style in styles) and not block.lead
    block.italic = all(style.italic for style in styles)
    block.underlined = all(style.underlined for style in styles)
    block.bold_spans = () if block.bold else _bold_spans(spans)
    size = round(POINTS_PER_PIXEL * max(style.size for style in styles), 1)
    fill = next((span.style.fill for span in reversed(spans) if span.style.fill), None)
    block.style = Style("", size, block.bold, block.italic, _colour_of_value(visible), fill)


def _colour_of_value(visible: Sequence[TextSpan]) -> int:
    """The colour of "84%", "●" or the value in "Status: Late", which may be a rating. Other text counts as black."""
    if not visible:
        return 0
    *label, value = visible
    is_value = label[-1].text.rstrip().endswith(":") if label else not any(map(str.isalpha, value.text))
    return value.style.colour if is_value else 0


def _join_addresses(text: str, links: Iterable[str]) -> str:
    """Remove the spaces that a converter left in e-mail addresses at line ends."""
    for link in links:
        address = link.removeprefix("mailto:").partition("?")[0]
        if "@" in address and address != link and address not in text:
            spaced = r"\s?".join(map(regex.escape, address))
            text = regex.sub(spaced, lambda match: "".join(match.group().split()), text, flags=regex.IGNORECASE)
    return _SPACE_IN_ADDRESS.sub("", text)


def _lead(spans: Sequence[TextSpan]) -> str:
    """The emphasised words at the start, if plain text follows them. A number before them may be plain."""
    lead = ""
    has_words = False
    for span in spans:
        emphasised = span.style.bold or span.style.underlined
        is_text = any(map(str.isalnum, span.text)) if has_words else _has_word(span.text)
        if is_text and not emphasised:
            return normalise(lead) if has_words else ""
        has_words = has_words or (emphasised and any(map(str.isalpha, span.text)))
        lead += span.spaced_text
    return ""


def _has_word(text: str) -> bool:
    """Whether a text has a letter, other than that of a number such as "4a"."""
    return any(map(str.isalpha, text)) and not _LETTERED_NUMBER.fullmatch(text.strip())


def _bold_spans(spans: Sequence[TextSpan]) -> tuple[str, ...]:
    groups = groupby((span for span in spans if span.text.strip()), lambda span: span.style.bold)
    texts = [normalise("".join(span.spaced_text for span in group)) for bold, group in groups if bold]
    return tuple(text for text in texts if text)


def _struck_texts(spans: Sequence[TextSpan]) -> tuple[str, ...]:
    groups = groupby(spans, lambda span: span.style.struck or not span.text.strip())
    texts = [normalise("".join(span.text for span in group)) for struck, group in groups if struck]
    return tuple(text for text in texts if text)
