"""Build a block from its lines: text, style and links."""

import re
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby

from agendaparse.document import Block, BlockKind, Line, Run, Style
from agendaparse.grammar.text import in_capitals, join_lines, normalise
from agendaparse.layout.labels import is_label, is_reference_number, split_label
from agendaparse.layout.tolerances import SHORT_TITLE_SHARE

LINE_END_MARKS = ("-", "\u2010", "\u2011", "\u00ad", "/")  # at the end of a line, the word may continue on the next
_WRAPPED_NUMBER = re.compile(r"\w{1,8}/\n(?:\d[\d/-]{0,10}[/-]\n)?\d[\d/-]{0,10}")  # "CAB/", "12/30-", "31"


def make_block(
    lines: Sequence[Line],
    *,
    label: str | None = None,
    kind: BlockKind = "paragraph",
    level: int = 0,
    tag: str | None = None,
    is_figure: bool = False,
) -> Block:
    """Build a block from these lines.

    Args:
        lines: In reading order. If `label` is given, the first line starts with it.
        label: The printed number or bullet, if the caller knows it; by default it is parsed from the text.
        kind: The type that a tag gives it. `mark_headings` may still make a paragraph a heading.
        level: The depth that a tag gives it.
        tag: Its type in the structure tree.
        is_figure: Whether it is a figure in a row, which has no label even if it reads as one: "549.40".
    """
    label, text = (None, " ".join(line.text for line in lines)) if is_figure else _label_and_text(lines, label)
    runs = [run for line in lines for segment in line.segments for run in segment.runs]
    page = lines[0].page
    block = Block("list_item" if label is not None and kind == "paragraph" else kind, text, label, list(lines), level)
    block.capitals = in_capitals(text)
    block.indent = lines[0].segments[0].box.x0 if label is None else _indent_after_label(lines, label)
    block.pages = (page,) if lines[-1].page == page else tuple(dict.fromkeys([line.page for line in lines]))
    block.tag = tag
    if _are_plain(runs):  # most blocks
        block.style = style = runs[0].style
        block.bold = style.bold
        block.italic = style.italic
    else:
        _set_mixed_style(block, runs)
    return block


def _label_and_text(lines: Sequence[Line], label: str | None) -> tuple[str | None, str]:
    texts = [line.text for line in lines]
    first = lines[0].segments
    if label is not None:
        texts[0] = texts[0].removeprefix(label).lstrip()
    elif len(first) > 1 and is_label(first[0].text):
        label = first[0].text
        texts[0] = " ".join([segment.text for segment in first[1:]])
    text = _join_texts(texts)
    return split_label(text) if label is None else (label, text)


def _join_texts(texts: Sequence[str]) -> str:
    """Join the texts of lines. They are normalised already, so only line ends that may split a word need care."""
    if len(texts) == 1 and texts[0][-1:] != "\u00ad":
        return texts[0]
    if texts[0][-1:] == "/" and _WRAPPED_NUMBER.fullmatch("\n".join(texts)):
        return "".join(texts)
    joined = " ".join([text for text in texts if text])
    has_address = "@" in joined or "://" in joined or "www." in joined.lower()
    if has_address or [text for text in texts if text[-1:] in LINE_END_MARKS or text[:1] == "%"]:
        return join_lines(texts)
    return joined


def _are_plain(runs: Sequence[Run]) -> bool:
    """Whether all runs have one style, and none is underlined, struck through or a link."""
    style = runs[0].style
    return not [run for run in runs if run.style is not style or run.underlined or run.struck or run.link]


def _set_mixed_style(block: Block, runs: Sequence[Run]) -> None:
    words = _word_runs(runs, block.label)
    block.style, block.bold, block.italic = _main_style(words)
    block.underlined = all(run.underlined for run in words)
    if not (block.bold or block.underlined) and any(run.style.bold or run.underlined for run in words):
        block.lead = _lead(block.text, block.lines, block.label or "")
        block.bold_spans = _bold_spans(runs)
    if [run for run in runs if run.struck]:
        block.struck = struck_texts(runs)
    block.links = tuple(dict.fromkeys([run.link for run in runs if run.link]))


def _word_runs(runs: Sequence[Run], label: str | None) -> Sequence[Run]:
    """The runs whose style is that of the block: not its number, punctuation or struck-through words."""
    words = [run for run in runs if not run.struck and any(map(str.isalnum, run.text))] or runs
    if len(words) == 1:
        return words
    if label is not None:
        return [run for run in words if run.text.strip() != label] or words
    return words[1:] if _is_plain_number(words[0], words[1]) else words


def _is_plain_number(first: Run, second: Run) -> bool:
    """Whether a block starts with a plain number such as "CAB12" before an emphasised title."""
    if first.style.bold or first.underlined or not (second.style.bold or second.underlined):
        return False
    return is_reference_number(first.text.strip())


def struck_texts(runs: Sequence[Run]) -> tuple[str, ...]:
    """Each span of struck-through words."""
    groups = groupby((run for run in runs if run.struck or run.text.strip()), lambda run: run.struck)
    spans = (join_lines([run.text for run in group]) for is_struck, group in groups if is_struck)
    return tuple(filter(None, spans))


def _main_style(runs: Sequence[Run]) -> tuple[Style, bool, bool]:
    """The style of most characters, whether all of them are bold, and whether all are italic."""
    counts: dict[Style, int] = {}
    for run in runs:
        counts[run.style] = counts.get(run.style, 0) + len(run.text)
    most = max(counts, key=counts.__getitem__)
    return most, all(style.bold for style in counts), all(style.italic for style in counts)


def _lead(text: str, lines: Sequence[Line], label: str) -> str:
    """The bold or underlined words that a text starts with."""
    length = 0  # spaces may be in runs or between them, so only other characters are counted
    for words, emphasised in _runs_after_label(lines, label):
        if words.strip() and not emphasised:
            break
        length += len("".join(words.split()))
    if not length:
        return ""
    first = lines[0]
    if max(line.box.x1 for line in lines) - first.box.x1 > SHORT_TITLE_SHARE * first.box.width:
        # A title on its own line ends there, even if the text below starts with a name in bold.
        length = min(length, len("".join(first.text.removeprefix(label).split())) or length)
    ends = (end for end, count in enumerate(accumulate(not c.isspace() for c in text), 1) if count == length)
    return text[: next(ends, len(text))]


def _runs_after_label(lines: Sequence[Line], label: str) -> Iterator[tuple[str, bool]]:
    """The text of each run after a label, and whether it is bold or underlined."""
    for line in lines:
        for run in line.runs:
            text = run.text.lstrip() if label else run.text
            if label and text:
                if len(text.rstrip()) <= len(label):
                    label = ""
                    continue
                text = text.removeprefix(label).lstrip()
            label = ""
            yield text, run.style.bold or run.underlined


def _bold_spans(runs: Sequence[Run]) -> tuple[str, ...]:
    """Each span of bold words."""
    groups = groupby(runs, lambda run: run.style.bold)
    spans = ("".join(run.text for run in group) for is_bold, group in groups if is_bold)
    return tuple(" ".join(span.split()) for span in spans if span.strip())


def _indent_after_label(lines: Sequence[Line], label: str) -> float:
    """The left edge of the text after the label: of the next run, or else of the hanging second line."""
    words = ""
    for run in lines[0].runs:
        if words and normalise(words) == label:
            return run.box.x0
        words += run.text
    left = lines[0].segments[0].box.x0
    return max(left, lines[1].segments[0].box.x0) if len(lines) > 1 and lines[1].page == lines[0].page else left
