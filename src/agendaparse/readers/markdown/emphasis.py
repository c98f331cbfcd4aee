"""Read the emphasis that converters write span by span, which CommonMark rejects: `**2.**Budget`, `*‘**I move*`."""

from agendaparse.grammar import lazy_regex as regex

_ASTERISKS = regex.compile(r"(?<!\\)(\*+)")
# A delimiter between punctuation and a word, or two delimiters that touch.
_IRREGULAR = regex.compile(r"[^\w\s*\\]\*\*\w|\w\*\*[^\w\s*]\*|\w\*{4}\w")


def with_explicit_emphasis(text: str) -> str:
    """Replace the asterisks by HTML tags on each line that has irregular ones."""
    if _IRREGULAR.search(text) is None:
        return text
    return "\n".join(tag_emphasis(line) if _IRREGULAR.search(line) else line for line in text.split("\n"))


def tag_emphasis(line: str) -> str:
    """Replace each run of asterisks by tags that switch its style on or off, if they are balanced on the line."""
    if line.startswith("* "):  # a bullet
        return f"* {tag_emphasis(line[2:].lstrip())}" if not line.startswith("* * ") else line
    parts: list[str] = _ASTERISKS.split(line)
    bold = italic = False
    for index in range(1, len(parts), 2):
        count = len(parts[index])
        closing = ("</i>" if italic else "") + ("</b>" if bold else "")
        if count % 2:
            italic = not italic
        if count == 3 or (count == 2 and not italic):  # inside italics, two end one span and start the next
            bold = not bold
        opening = ("<b>" if bold else "") + ("<i>" if italic else "")
        parts[index] = closing + opening
    return line if bold or italic else "".join(parts)
