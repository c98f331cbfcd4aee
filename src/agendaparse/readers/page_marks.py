"""Turn the marks that a converter or a script puts between pages into form feeds.

They count the pages of the file, so they are not printed page numbers.
"""

from agendaparse.grammar import lazy_regex as regex

_PAGE = r"""(?: (?: (?P<ends>end) | start | begin ) \  (?:of\ )? )? (?:pdf\ )? page (?:\.page_number)?
            [\ =:]{0,2} (?P<number>\d{1,5}) (?: \ ?(?:of|/)\ ?\d{1,5} )?"""
_RULE = r"(?:[-=]{2,}+|[*~]{4,}+)"
_MARK = regex.compile(
    rf"""^\ *+ (?: {_RULE} \ * (?: {_PAGE} | page\ break ) \ * {_RULE}      # --- Page 2 ---, --- end of page=0 ---
                 | (?P<frame>={{5,}}+) \n {_PAGE} \n (?P=frame)             # the same between two lines
                 | <!-- \ * {_PAGE} \ * -->
                 | (?P<bracket>\[) {_PAGE} \]
                 | \{{ \d{{1,5}} \}} -{{8,}}+                               # {{3}}--------
         ) \ *+ (?=\r?$)""",
    regex.IX | regex.MULTILINE,
)


def with_form_feeds(text: str) -> str:
    """Return a text with a form feed in place of each mark between two pages. Every line keeps its number."""
    marks = list(_MARK.finditer(text))
    bracketed = [int(mark["number"]) for mark in marks if mark["bracket"]]
    if len(bracketed) < 2 or bracketed != list(range(1, len(bracketed) + 1)):  # an agenda may cite "[Page 5]"
        marks = [mark for mark in marks if not mark["bracket"]]
    if not marks:
        return text
    is_paged = "\f" in text
    parts = []
    above: regex.Match[str] | None = None
    for mark in marks:
        page = text[above.end() if above else 0 : mark.start()]
        is_page_start = not page.strip() and not mark["ends"] and (above is None or above["ends"])
        parts += [page, "" if is_paged or is_page_start else "\f", "\n" * mark[0].count("\n")]
        above = mark
    return "".join(parts) + text[marks[-1].end() :]
