"""The word "Action" as a label, and the words that it introduces."""

from collections.abc import Callable, Iterator
from itertools import zip_longest
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import LABEL_END

MAX_OPENING_CHARS = 160  # after a doubtful label, within which a task must show

ACTION_NUMBER = r"(?:\s+(?:[Nn][Oo]\.?\s*)?\d[\d./]{0,8})?"
"""A pattern for the number that the label of an action may have: "Action 1:", "Action no. 4.2:"."""

_LABEL = regex.compile(
    rf"""
    (?<![^\s.;(\[])
    (?> (?P<words> (?: ACTIONS? | Actions? | ^(?i:actions?|gweithredu) )
                   (?i: \s+ (?:points?|item|by|for|required|agreed) \b )? )
        (?P<number>{ACTION_NUMBER}) (?: \s*\( (?P<owner>[^)]{{2,40}}) \) )? )       # Action point 2 (Clerk)
    (?: (?P<end> \s*{LABEL_END} | ; | \s[-–—] | [-–—]\s ) (?P<dash>[\s–-]*+)
      | $
      | (?<! (?i:s|s\sby|for) ) \s (?=\p{{Lu}})                 # not "Actions Arising", "Action for Children",
        (?! \p{{Lu}}{{4}} | \p{{Lu}}++\s\p{{Lu}}{{2}}           # "ACTION TAKEN", "ACTION ON LITTER"
          | (?i:committee|day|due|group|lead|list|log|plan|sheet|team)s?\b )        # or "Action Plan"
    )""",
    regex.VERBOSE,
)
_AS_SUBJECT = regex.compile(  # "Action by Highways to clear it was awaited"
    r"Action\sby\s[^.]{1,120}?\s(?:is|was|ha[sd]|will|would)\b"
)
_WITHIN_SENTENCE = regex.compile(r"(?<=\p{L}\s)")
_WITHIN_NAME = regex.compile(r"(?i)(?<=\b(?:climate|community|rural|voluntary)\s)")  # "Climate |Action"
_UP_TO_BRACKET = regex.compile(r"(?:[^()\[\]]|\([^()]*\)|\[[^\[\]]*\])*+")
_NEXT_DASH = regex.compile(r"(?<=\.)\s[-–]\s?(?=\p{Lu}\S*\s\S+\s)")  # not before an owner: "Mend it. - Town Clerk"
_PROGRESS = regex.compile(  # on a numbered action of an earlier meeting
    r"""
      (?:completed?|closed|done|ongoing|outstanding|in\sprogress) \s? (?:[.,;–-]|$)     # Action 4 - completed.
    | (?:this|it) \s (?:was|is|has|had) \b (?!\s(?:to|agreed|resolved)\b)               # Action 5: This was done.
    """,
    regex.IX,
)


class LabelledText(NamedTuple):
    """The words after a label.

    Attributes:
        text: The words, which are empty if the label ends its paragraph.
        owner: The owner in the label: "Action (Clerk):".
        preceding: The text between the previous action of the paragraph and the label.
        is_certain: Whether punctuation shows that it is a label. "Action" alone may head a column.
        is_plural: Whether it can head a list: "Actions", "Action points".
    """

    text: str
    owner: str | None
    preceding: str
    is_certain: bool
    is_plural: bool


def labelled_texts(paragraph: str, starts_task: Callable[[str], bool]) -> Iterator[LabelledText]:
    """Cut a paragraph at its labels. A doubtful label counts only if `starts_task` accepts the words after it."""
    if not ("Action" in paragraph or "ACTION" in paragraph or paragraph[:2].lower() in ("ac", "gw")):
        return
    labels = [label for label in _LABEL.finditer(paragraph) if _is_label(label, starts_task)]
    end = 0
    for label, following in zip_longest(labels, labels[1:]):
        preceding = paragraph[end : label.start()].lstrip(" .)]").rstrip(" ([")
        text = _text_after(label, following.start() if following else len(paragraph))
        end = label.end() + len(text)
        if label["number"] and _PROGRESS.match(text):
            continue
        is_plural = label["words"].lower().endswith("s")
        is_list = bool(label["dash"] and label["dash"].strip())  # "ACTIONS: - Oil the gate. - Pay the bill."
        for index, part in enumerate(_NEXT_DASH.split(text) if is_list else [text]):
            if index == 0 or is_plural or starts_task(part):
                yield LabelledText(part, label["owner"], preceding, label["end"] is not None, is_plural)


def before_actions(text: str) -> str:
    """The words before the first certain label inside a text."""
    labels = (label for label in _LABEL.finditer(text, 1) if _is_label(label, lambda _: False))
    return next((text[: label.start()].rstrip(" ([") for label in labels), text)


def _text_after(label: regex.Match[str], end: int) -> str:
    """The words of an action. Within a paragraph, they end at a bracket that they did not open."""
    text = label.string[label.end() : end]
    inside = _UP_TO_BRACKET.match(text) if label.start() else None
    return (inside.group() if inside else text).rstrip(" ([")


def _is_label(label: regex.Match[str], starts_task: Callable[[str], bool]) -> bool:
    paragraph = label.string
    end = label["end"] or ""
    text = _text_after(label, label.end() + MAX_OPENING_CHARS)
    if not end and _AS_SUBJECT.match(paragraph, label.start()):
        return False
    if label.start() == 0:
        return bool(end) or not text or starts_task(text)
    if _WITHIN_SENTENCE.match(paragraph, label.start()) is None:
        starts_sentence = bool(end) and text[:1].isupper() and not label["number"]  # not a plan's "Action 2 - Trees"
        return ":" in end or starts_sentence or starts_task(text)
    if ":" not in end:
        stands_out = label["words"].isupper() and not paragraph[: label.start()].isupper()
        return stands_out and starts_task(text)
    if label["number"] and label["words"].startswith("Action"):  # "progress on Action 3:"
        return False
    may_be_noun = not text or label["words"].endswith("s") or _WITHIN_NAME.match(paragraph, label.start())
    return not may_be_noun or starts_task(text)
