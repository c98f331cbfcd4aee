"""Insert unusual characters, of the kinds that people paste and programs write, into a document."""

from __future__ import annotations

from random import Random

from agendaparse.document import Document

ODD = "²¹①½٣Ⅳ😀İıſ\u212a\u00a0\u2028\u200b\u00ad\ufffd\ud83d\u0301\u202eßﬁ\x07"
"""Digits that are no numbers, letters that patterns which ignore case take for others, halves, marks and blanks."""
TWINS = {
    "s": "ſ",
    "i": "ı",
    "I": "İ",
    "k": "\u212a",
    "K": "\u212a",
    "1": "①",
    "2": "²",
    "3": "٣",
    "-": "\u00ad",
    " ": "\u00a0",
}
"""What may stand in the place of a character."""


def with_odd_characters(text: str, random: Random, share: float) -> str:
    """Return the text with a share of its characters replaced by look-alikes, or followed by an unusual one."""
    made = []
    for character in text:
        chance = random.random()
        made.append(TWINS.get(character, character) if chance < share else character)
        if chance > 1 - share / 4:
            made.append(random.choice(ODD))
    return "".join(made)


def insert_odd_characters(document: Document, random: Random, share: float) -> None:
    """Change the words of a document that has been read."""
    for page in document.pages:
        for run in page.runs:
            run.text = with_odd_characters(run.text, random, share)
