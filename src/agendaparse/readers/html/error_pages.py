"""Recognise a web server's error page that was saved under the name of a paper."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise

HEAD_CHARS = 50_000  # the title and first heading of a page are within these

_TITLE = regex.compile(r"<(title|h1)\b[^>]*>(?P<text>.{1,300}?)</\1>", regex.IGNORECASE | regex.DOTALL)
_BETWEEN_PAGES = regex.compile(r"</html>\s*+(?=<(?:!doctype|html|\?xml)\b)", regex.IGNORECASE)
_END_TAG = regex.compile(r"</(?:body|html)>", regex.IGNORECASE)
_TAG = regex.compile(r"<[^>]{0,300}>")
_WORDS = r"(?:(?:the|this|that|requested|page|file|document|url|resource|was|is|could|can)\ )*"
_REASON = rf"""(?:
    {_WORDS} (?:not\ (?:be\ )?|cannot\ be\ |can['’]t\ be\ ) found\b      # "The page could not be found"
  | (?:forbidden|gone)\W*$ | unauthori[sz]ed\b | access\ (?:is\ )?denied\b
  | bad\ (?:request|gateway)\b | (?:internal\ )?server\ error\b
  | service\ (?:temporarily\ )?unavailable\b | object\ moved\b
)"""
_ERROR_TITLE = regex.compile(
    rf"""(?:(?:sorry|oops|http|error)\W+)*
    (?: (?:4(?:0\d|10|29)|50[0-4]) (?:\W+(?:error\b|{_REASON})|\W*$)     # "404", "Error 503 - Service unavailable"
      | {_REASON}
      | error$
    )""",
    regex.IGNORECASE | regex.VERBOSE,
)


def error_title(page: str) -> str | None:
    """The title or first heading of a page if it reports an error; otherwise None."""
    titles = (normalise(_TAG.sub(" ", match["text"])) for match in _TITLE.finditer(page[:HEAD_CHARS]))
    return next((title for title in titles if _ERROR_TITLE.match(title)), None)


def without_error_pages(text: str) -> str:
    """Join the distinct pages in a file that report no error. A retried download may append each answer to it."""
    pages = _BETWEEN_PAGES.split(text)
    if len(pages) == 1:
        return text
    distinct = dict.fromkeys(_END_TAG.sub("", page).strip() for page in pages)  # the parser would stop at the first
    return "\n".join(page for page in distinct if error_title(page) is None) or text
