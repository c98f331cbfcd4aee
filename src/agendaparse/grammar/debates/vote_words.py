"""A profile's words for the sides and the outcome of a vote, rewritten as the built-in ones.

The vote grammar has many patterns that contain "for" or "carried". Rewriting the text once gives a profile's words to
all of them: "The motion was upheld by 5 content" is read as "The motion was carried by 5 in favour".
"""

from typing import NamedTuple

from agendaparse.grammar.vocabulary import WordList

VOTE_WORDS: WordList[str] = WordList("votes")

_BUILT_IN_WORDING = {"in_favour": "in favour", "abstained": "abstentions"}  # where it differs from the meaning


class Reworded(NamedTuple):
    """A text in the built-in wording.

    Attributes:
        text: The text after rewriting.
        ends: The end of each replacement in `text` and in the printed text.
    """

    text: str
    ends: tuple[tuple[int, int], ...] = ()

    def printed_offset(self, offset: int) -> int:
        """Convert an offset in `text` to the offset in the printed text."""
        end, printed_end = max((pair for pair in self.ends if pair[0] <= offset), default=(0, 0))
        return printed_end + offset - end


def reworded(text: str) -> Reworded:
    """Replace the active profile's vote words by built-in words of the same meaning."""
    result = ""
    ends = []
    start = 0
    for match in VOTE_WORDS.find_added(text):
        if (meaning := VOTE_WORDS.get(match.group())) is not None:
            wording = _BUILT_IN_WORDING.get(meaning, meaning)
            result += text[start : match.start()] + (wording.capitalize() if match.group()[0].isupper() else wording)
            start = match.end()
            ends.append((len(result), start))
    return Reworded(result + text[start:], tuple(ends))
