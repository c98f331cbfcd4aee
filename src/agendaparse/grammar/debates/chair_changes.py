"""The words with which an office or the chair changes hands during a meeting."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.voters import OFFICE
from agendaparse.grammar.meetings.nouns import COMMITTEE, OWN_BODY

ELECTION_TITLE = regex.compile(  # of this meeting's own chair, not that of another body
    rf"""\b(?:elect|appoint)\w*\s(?:of\s)?(?:an?\s|the\s)?(?:new\s)?(?:town\s|council\s)?(?i:{OFFICE})
    (?:\s(?:of|for|to)\s(?:th(?:e|is)\s)?(?:(?:parish|town|community)\s)?{OWN_BODY}\b
      | (?!\s(?:of|to)\b|.*\b(?:{COMMITTEE}|group)) )""",
    regex.IX,
)

# "Cllr Ash took the chair", "the chair was taken by Cllr Ash", "Cllr Ash vacated the chair". "Cllr Ash in the chair"
# must end the text, unlike "noted in the Chair's report".
CHANGE_OF_CHAIR = regex.compile(
    r"""\b(?: (?:took(?:\sover)?|assumed|resumed|returned\sto|(?<=\s)in(?=\sthe\schair\W*$))\sthe\schair\b
            | took\sover\sas\schair | chaired\s(?:this|the\s(?:rest|remainder))\b
            | (?P<before_name> chair\swas\staken\sby\s | handed\s(?:over\s|back\s)?the\schair\s(?:over\s|back\s)?to\s )
            | (?P<vacated> vacated\sthe\schair\b ) )""",
    regex.IX,
)
