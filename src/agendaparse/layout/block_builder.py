"""Build a block from its lines: text, style and links."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import accumulate

from agendaparse.document import Block, BlockKind, Line, Run, Style
from agendaparse.grammar.text import in_capitals, join_lines, normalise
from agendaparse.layout.labels import is_label, is_reference_number, split_label

LINE_END_MARKS = ("-", "\u2010", "\u2011", "\u00ad", "/")  # at a line's end: the word may continue in the next

SHORT = 0.25  # share of its length that a line falls short by if it ends in a manual break


def make_block(
    lines: Sequence[Line],
    *,
    label: str | None = None,
    kind: BlockKind = "paragraph",
    level: int = 0,
    tag: str | None = None,
) -> Block:
    """A block of these lines.

    Args:
        lines: In reading order; where `label` is given the first line opens with it.
        label: The printed label, if the caller knows it; else it is looked for at the head of the text.
        kind: What a tag says it is; style may still make a paragraph a heading (`mark_headings`).
        level: Depth a tag gives.
        tag: Role in the structure tree.
    """
    texts = [line.text for line in lines]
    if label is not None:
        texts[0] = texts[0].removeprefix(label).lstrip()
    elif len(lines[0].segments) > 1 and is_label(lines[0].segments[0].text):
        label = lines[0].segments[0].text
        texts[0] = " ".join(s.text for s in lines[0].segments[1:])
    text = _joined(texts)
    if label is None:
        label, text = split_label(text)
    runs = [run for line in lines for segment in line.segments for run in segment.runs]
    text_runs = [run for run in runs if not run.struck and any(map(str.isalnum, run.text))] or runs
    if label is not None and len(text_runs) > 1:
        text_runs = [run for run in text_runs if run.text.strip() != label] or text_runs
    elif len(text_runs) > 1 and _is_plain_number(text_runs[0], text_runs[1]):
        text_runs = text_runs[1:]
    style, bold, italic = _main_style(text_runs)
    underlined = not [run for run in text_runs if not run.underlined]
    mixed = not (bold or underlined) and bool([run for run in text_runs if run.style.bold or run.underlined])
    return Block(
        kind="list_item" if label is not None and kind == "paragraph" else kind,
        text=text,
        label=label,
        lines=list(lines),
        level=level,
        style=style,
        bold=bold,
        italic=italic,
        underlined=underlined,
        capitals=in_capitals(text),
        indent=_indent(lines, label),
        lead=_lead(text, lines, label or "") if mixed else "",
        bold_spans=_strong(lines) if mixed else (),
        struck=struck_texts(runs) if [run for run in runs if run.struck] else (),
        pages=tuple(dict.fromkeys([line.page for line in lines])) or (None,),
        tag=tag,
        links=tuple(dict.fromkeys([run.link for run in runs if run.link])),
    )


def _is_plain_number(first: Run, second: Run) -> bool:
    """Whether a block starts with a plain number such as "CAB12" before an emphasised title."""
    if first.style.bold or first.underlined or not (second.style.bold or second.underlined):
        return False
    return is_reference_number(first.text.strip())


def _joined(texts: Sequence[str]) -> str:
    """Join the texts of lines. They are normalised already, so only line ends that may split a word need care."""
    if len(texts) == 1 and texts[0][-1:] != "\u00ad":
        return texts[0]
    for text in texts:
        if text[-1:] in LINE_END_MARKS or text[:1] == "%" or "@" in text or "://" in text or "www." in text.lower():
            return join_lines(texts)
    return " ".join([text for text in texts if text])


def struck_texts(runs: Sequence[Run]) -> tuple[str, ...]:
    """Each stretch of struck-through words."""
    texts: list[str] = []
    open_text: list[str] = []
    for run in runs:
        if run.struck:
            open_text.append(run.text)
        elif open_text and run.text.strip():
            texts.append(join_lines(open_text))
            open_text = []
    if open_text:
        texts.append(join_lines(open_text))
    return tuple(text for text in texts if text)


def _main_style(runs: Sequence[Run]) -> tuple[Style, bool, bool]:
    """The style that most characters have; whether all of them are bold, and italic."""
    first = runs[0].style
    if not [run for run in runs if run.style is not first]:
        return first, first.bold, first.italic
    counts: dict[Style, int] = {}
    for run in runs:
        counts[run.style] = counts.get(run.style, 0) + len(run.text)
    most = max(counts, key=lambda style: counts[style])
    return most, all(style.bold for style in counts), all(style.italic for style in counts)


def _lead(text: str, lines: Sequence[Line], label: str) -> str:
    """The bold or underlined words that a text starts with."""
    inked = 0  # spaces may be in runs or between them, so only other characters are counted
    for words, apart in runs_behind(lines, label):
        if not words.strip():
            continue
        if not apart:
            break
        inked += len("".join(words.split()))
    first = lines[0]
    if inked and max(line.box.x1 for line in lines) - first.box.x1 > SHORT * first.box.width:
        own = len("".join(first.text.removeprefix(label).split()))  # a title on its line, and a name in bold below it
        inked = min(inked, own) if own else inked
    if not inked:
        return ""
    ends = (at for at, ink in enumerate(accumulate(not c.isspace() for c in text), 1) if ink == inked)
    return text[: next(ends, len(text))]


def runs_behind(lines: Sequence[Line], label: str) -> Iterator[tuple[str, bool]]:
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


def _strong(lines: Sequence[Line]) -> tuple[str, ...]:
    """Each stretch of bold words."""
    found: list[list[str]] = []
    was = False
    for line in lines:
        for run in line.runs:
            if run.style.bold and was:
                found[-1].append(run.text)
            elif run.style.bold and run.text.strip():
                found.append([run.text])
            was = run.style.bold and (was or bool(run.text.strip()))
    return tuple(" ".join("".join(texts).split()) for texts in found)


def _indent(lines: Sequence[Line], label: str | None) -> float:
    """The left edge of the text after the label: of the next run, or else of the hanging second line."""
    first = lines[0].segments[0]
    if label is None:
        return first.box.x0
    words = ""
    for run in lines[0].runs:
        if words and normalise(words) == label:
            return run.box.x0
        words += run.text
    hanging = lines[1].segments[0].box.x0 if len(lines) > 1 and lines[1].page == lines[0].page else first.box.x0
    return max(first.box.x0, hanging)
