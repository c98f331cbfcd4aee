"""The heading of a meeting's web page."""

from agendaparse.grammar import lazy_regex as regex

_MEETING = regex.compile(
    r""".{3,200} \ [-–]\                                         # "Cabinet - "
    (?:\w+day|Dydd\ \w+),? \ \d.{4,24}\d{4},?                    # "Tuesday, 4th June, 2030"
    \ \d{1,2}[.:]\d\d \ ?(?:[ap]m|[ap]\.m|y[bph])\b .{0,40}      # " 7.00 pm"
    """,
    regex.VERBOSE,
)


def is_meeting_page_heading(text: str) -> bool:
    """Whether a text names a meeting as Modern.gov does at the top of its page."""
    return _MEETING.fullmatch(text) is not None
