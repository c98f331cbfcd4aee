"""Insert unusual characters, of the kinds that people paste and programs write, into a document."""

from random import Random

from agendaparse.document import Document

UNUSUAL = "²¹①½٣Ⅳ😀İıſ\u212a\u00a0\u2028\u200b\u00ad\ufffd\ud83d\u0301\u202eßﬁ\x07"
"""Digits that `int` rejects, letters that case-fold to ASCII, a lone surrogate, combining and invisible characters."""
LOOK_ALIKES = {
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
"""The replacement for each ordinary character."""


def with_unusual_characters(text: str, random: Random, share: float) -> str:
    """Return the text with a share of its characters replaced by look-alikes, or followed by an unusual one."""
    result = []
    for character in text:
        chance = random.random()
        result.append(LOOK_ALIKES.get(character, character) if chance < share else character)
        if chance > 1 - share / 4:
            result.append(random.choice(UNUSUAL))
    return "".join(result)


def insert_unusual_characters(document: Document, random: Random, share: float) -> None:
    """Change the words of a document that has been read."""
    for page in document.pages:
        for run in page.runs:
            run.text = with_unusual_characters(run.text, random, share)
