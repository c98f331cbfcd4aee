"""What a web server says in place of a file: saved under the file's name, it is no paper."""

from __future__ import annotations

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise

HEAD = 50_000  # letters of a page in which its title and first heading stand

_TITLE = regex.compile(r"<(title|h1)\b[^>]*>(?P<said>.{1,300}?)</\1>", regex.IGNORECASE | regex.DOTALL)
_TAG = regex.compile(r"<[^>]{0,300}>")
_WORDS = r"(?:(?:the|this|that|requested|page|file|document|url|resource|was|is|could|can) )*"
_REASON = (
    rf"(?:{_WORDS}(?:not (?:be )?|cannot be |can['’]t be )found\b|(?:forbidden|gone)\W*$|unauthori[sz]ed\b|"
    r"bad (?:request|gateway)\b|(?:internal )?server error\b|service (?:temporarily )?unavailable\b|"
    r"access (?:is )?denied\b|object moved\b)"
)
_SAYS_ERROR = regex.compile(
    rf"(?:(?:sorry|oops|http|error)\W+)*(?:(?:4(?:0\d|10|29)|50[0-4])(?:\W+(?:error\b|{_REASON})|\W*$)|{_REASON})",
    regex.IGNORECASE,
)


def server_message(page: str) -> str | None:
    """What a web server says in place of a file; None for any other page.

    Args:
        page: The markup.
    """
    titles = (normalise(_TAG.sub(" ", match["said"])) for match in _TITLE.finditer(page[:HEAD]))
    return next((title for title in titles if _SAYS_ERROR.match(title)), None)
