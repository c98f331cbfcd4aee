"""How `inspect` matches the words that it is given, and prints each line of an explanation."""

from textwrap import fill

from agendaparse.grammar.text import words_in

LINE_WIDTH = 110  # characters


def spaced_words(text: str) -> str:
    """The words of a text with a space around each, so that `in` matches only whole words."""
    return f" {' '.join(words_in(text.casefold()))} "


def labelled_line(name: str, text: str) -> str:
    """A name, and a text that wraps beside it."""
    return fill(text, LINE_WIDTH, initial_indent=f"{name:<9} ", subsequent_indent=" " * 10)
