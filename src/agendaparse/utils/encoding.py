"""Decode a text file, with ftfy."""

BYTE_ORDER_MARK = "\ufeff"
MAX_SEGMENT_CHARS = 65_536  # ftfy can take quadratic time on a longer line


def as_saved(data: bytes) -> str:
    """The text of a file in UTF-8, Windows-1252, UTF-16 with its mark, or Mac Roman with its own line ends.

    Raises:
        UnicodeDecodeError: It has the mark of UTF-16, but is something else.
    """
    import ftfy  # slow to import, and a PDF does not need it

    text, _ = ftfy.guess_bytes(data)
    return text.removeprefix(BYTE_ORDER_MARK)


def without_mojibake(text: str) -> str:
    """Restore the characters that some program has decoded wrongly, such as the pound sign of "Â£250".

    The other fixers of ftfy are off, because a result quotes what is printed.
    """
    import ftfy

    restored = ftfy.fix_text(
        text,
        unescape_html=False,
        remove_terminal_escapes=False,
        fix_latin_ligatures=False,
        fix_character_width=False,
        uncurl_quotes=False,
        fix_line_breaks=False,
        fix_surrogates=False,
        remove_control_chars=False,
        normalization=None,
        max_decode_length=MAX_SEGMENT_CHARS,
    )
    return restored.removeprefix(BYTE_ORDER_MARK)  # it may have been garbled too
