"""The words that announce a meeting, and the titles of a council's publications that belong to none."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import BODY_NOUN, COMMITTEE_OR_CABINET
from agendaparse.grammar.names.titles import CLLRS

MAX_TITLE_WORDS = 14

_MEETING = rf"""
    (?: meeting (?! \s (?:rooms?|point|place|house|dates) \b ) | assembly (?! \s (?:rooms?|point|hall) \b )
      | agenda | summons | [ae]gm | [cg]yfarfod | nghyfarfod | rhaglen
      | (?:full|annual|special|(?:extra)?ordinary) \s council
      | (?:{BODY_NOUN}|{CLLRS}|members|trustees) \s (?: meets | (?:will|to) \s (?:next\s|not\s)? meet ) )
"""
_MENTION = regex.compile(rf"\b (?: {_MEETING} | {COMMITTEE_OR_CABINET} | hearing ) \b", regex.IX)
_IN_TITLE = regex.compile(rf"\b {_MEETING} \b | ^ \W* (?:cancell?ed|postponed) \W* $", regex.IX)
_IN_SENTENCE = regex.compile(
    rf"""\b (?: summon(?:s?ed)? | g?wysi\w+                                    # You are summoned
              | (?:requested|required) \s to \s attend | attendance \s is \s (?:requested|required)
              | transact(?:ed|ing)? | quorum | press \s and \s public | public \s and \s (?:the\s)? press
              | (?: attend | invited \s to | given \s (?:that|of) | notice \s (?:that|of) | will \s be \s (?:an?|no) )
                \s (?:\S+\s){{0,6}} {_MEETING}                                 # Notice is given that a meeting
              | {_MEETING} \s (?:\S+\s){{0,20}}
                (?: be \s held | take \s place | cancell?ed | postponed | rescheduled )  # The meeting is postponed
            ) \b""",
    regex.IX,
)
_PUBLICATION = regex.compile(
    r"""
      ^ (?: (?-i:[\p{Lu}\d&]) \S* \s ){0,6}                                # Ambry Parish Council
        (?: news\s?letter | cylchlythyr | (?:parish|village|town|community) \s (?:news|magazine)
          | standing \s orders | financial \s regulations | complaints \s (?:procedure|policy) )
        (?: $ | \W{1,3} (?: from | no | adopted | (?:\p{L}+\s)? (?:\d+|issue|edition) ) \b )  # Newsletter, May 2031
    | ^ issue \s (?:no\.?\s?)? \d+ $                                       # Issue 12
    | ^ annual \s governance \s (?:and|&) \s accountability \s return
    | ^ (?:public\s)? notice \s of \s (?:\p{L}+\s){0,4}                    # Notice of Conclusion of Audit
        (?: (?:vacancy|election|poll|co-option|public\srights) \b | of \s (?:the\s)? audit $ )
    """,
    regex.IX,
)


def mentions_meeting(text: str) -> bool:
    """Whether a text has a word for a meeting or a committee. "Meeting point" and "Assembly Rooms" are places."""
    return _MENTION.search(text) is not None


def announces_meeting(text: str) -> bool:
    """Whether a text is the title of a meeting or its agenda, or a sentence that calls a meeting or calls it off."""
    if _may_be_title(text) and _IN_TITLE.search(text):
        return True
    return _IN_SENTENCE.search(text) is not None


def is_publication_title(text: str) -> bool:
    """Whether a text is the title of a newsletter, a council's rules, an audit form or a statutory notice."""
    return _may_be_title(text) and _PUBLICATION.match(text) is not None


def _may_be_title(text: str) -> bool:
    return text.count(" ") < MAX_TITLE_WORDS and not text.endswith(".")
