"""Repair the spaces between words, which the text of a PDF may have as tabs or as line breaks."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import CAPITALISED_MONTH
from agendaparse.grammar.text import fold, folded_words
from agendaparse.readers.numerals import ordinal

MIN_SPLIT_CAPITALS = 2

_MAC_SPACE = regex.compile(r"\t[\r\n] \xa0")  # each space in a PDF from Word for Mac
_TABBED_PROSE = regex.compile(r"\t(?:the|of|and|to|that|be|was)\t\p{L}++\t\p{Ll}")
_TAB_BETWEEN_WORDS = regex.compile(r"(?<=\S)\t(?=\S)")  # "the\tClerk", but not the indent of "\tClerk"
_WORD_ON_EACH_LINE = regex.compile(r"(?m)^(?:\p{L}[\p{L}'’-]*+,? \n){4,}+(?=(?P<last_word>\p{L}\S*+ ?$)?)")
_RUNS_ON = regex.compile(r"(?m)(?:^(?:the|of|and|or|to|in|for)|,) $")  # unlike the cells of a table
_RAISED_ABOVE = regex.compile(
    rf"""(?mx) ^\ *+ (?P<suffix>st|nd|rd|th) \ *+\n++
        (?P<start> .{{0,200}}? ) \b(?P<day>\d{{1,2}}) \ {{1,4}}+ (?={CAPITALISED_MONTH})"""
)
_RAISED_AFTER = regex.compile(r" (?<=\b\d{1,2} )(?=(?:st|nd|rd|th) +\p{Lu})")  # the first space of "4 th June"
_SPLIT_CAPITAL = regex.compile(r"(?m)^(?P<start>\d{1,4}\.? (?P<capital>[A-Z])) (?=(?P<rest>\p{Ll}{2,}+))")


def with_plain_spaces(text: str) -> str:
    """A text with a space for each tab that only separates two words of a sentence."""
    if "\t" not in text:
        return text
    text = _MAC_SPACE.sub(" ", text)
    lines = text.split("\n")
    if not any(_TABBED_PROSE.search(line) for line in lines if " " not in line.strip()):
        return text
    is_tabbed_prose = text.count("\tthe\t") > text.count(" the ")  # a wide table has more tabs than spaces too
    if is_tabbed_prose and text.count("\t") > text.count(" "):  # PDFium adds a real space where the font changes
        return text.replace("\t", " ")
    return "\n".join(line if " " in line.strip() else _TAB_BETWEEN_WORDS.sub(" ", line) for line in lines)


def with_whole_ordinals(text: str) -> str:
    """Rejoin the raised letters of "4th May", which pdftotext writes on the line above and pypdf after a space."""

    def joined(found: regex.Match[str]) -> str:
        if not ordinal(int(found["day"])).endswith(found["suffix"]):  # the letters of a later day in the line
            return found[0]
        return f"{found['start']}{found['day']}{found['suffix']} "

    return _RAISED_AFTER.sub("", _RAISED_ABOVE.sub(joined, text))


def with_justified_lines(text: str) -> str:
    """Rejoin each justified line whose spaces were so wide that PyMuPDF wrote every word on a line of its own."""

    def joined(words: regex.Match[str]) -> str:
        if not _RUNS_ON.search(words[0]):
            return words[0]
        return words[0].replace("\n", "") + ("" if words["last_word"] else "\n")

    return _WORD_ON_EACH_LINE.sub(joined, text)


def with_whole_first_words(text: str) -> str:
    """Repair "12. H arbour Fees", where pdfplumber puts the padding of a number inside its title.

    A capital may be a word, as in "B roads". The text shows that it has this fault by printing one of the words whole.
    """
    split = [found for found in _SPLIT_CAPITAL.finditer(text) if found["capital"] not in "AI"]
    if len(split) < MIN_SPLIT_CAPITALS:
        return text
    if set(folded_words(text)).isdisjoint(fold(found["capital"] + found["rest"]) for found in split):
        return text
    return _SPLIT_CAPITAL.sub(r"\g<start>", text)
