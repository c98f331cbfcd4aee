"""The words that withdraw an item from this agenda, as opposed to business about something that was withdrawn."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.pages import without_page_range
from agendaparse.grammar.sentences import sentences

MAX_LEAD_CHARS = 60  # before the note; further into a paragraph it is about something else

_NOTE = r"""
    (?: (?: please\ note | note | n\.?b ) \W{1,3} (?:that\ )? )?
    (?: (?:th(?:is|e)\ )? (?:(?:above|agenda|planning)\ )?
        (?: item | report | paper | application | motion | question | matter ) (?:\ \d\w{0,2})? \  )?
    (?: (?: has | have | is | was | now | since | been | to\ be | subsequently ) \  ){0,3}
    withdrawn
    (?= \ ? (?: $ | [^\w\s] ) | \ (?: from | by | at | on | as | and | for | to | due | after | before | prior
                                   | until | pending | following | because ) \b )
    (?! \ (?:from|at) \ (?! th(?:e|is)\ (?:agenda|meeting)\b(?!\ (?:of|on|in|held)\b) | today )  # another one
        (?:\S+\ ){1,4} (?:meeting|agenda) )
"""
_STARTS_WITH_NOTE = regex.compile(rf"\W{{0,4}}{_NOTE}", regex.IX)
_MARK_IN_TITLE = regex.compile(
    rf"""
      (?: ^ | [(\[*:.–—-] \ ? ) {_NOTE}                                   # Pier Lease - withdrawn from the agenda
    | (?<! (?: applications | items | appeals | motions | services | \band | \bor ) \  | / ) \b withdrawn \W* $
    | (?-i: (?<=\p{{Ll}}\ ) WITHDRAWN | ^WITHDRAWN (?=\ .*\p{{Ll}}) )      # WITHDRAWN Pier Lease
    """,
    regex.IX,
)


def is_withdrawn_title(title: str) -> bool:
    """Whether a title is marked as withdrawn: "Pier Lease (withdrawn)", but not "Applications Withdrawn"."""
    return "withdrawn" in title.lower() and _MARK_IN_TITLE.search(without_page_range(title)) is not None


def is_withdrawal_note(text: str) -> bool:
    """Whether a paragraph under a title starts with words such as "This item has been withdrawn"."""
    if "withdrawn" not in text.lower():
        return False
    return any(_STARTS_WITH_NOTE.match(sentence) for offset, sentence in sentences(text) if offset < MAX_LEAD_CHARS)
