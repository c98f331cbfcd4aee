"""Whether a job title in a sentence is that of a principal council's own officer or councillor.

A title has a main phrase, which ends in a noun of `names.words`, and may have a remit: "Service Lead | for Parks".
"""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.nouns import SERVICE_WORDS
from agendaparse.grammar.names.person import post_kind
from agendaparse.grammar.names.titles import ANY_TITLE, CABINET_MEMBER, CHAIR, CLLR, RANK, VICE
from agendaparse.grammar.names.words import FIRMS, ORGANISATIONS, SERVICE_POST
from agendaparse.grammar.sentences import without_brackets
from agendaparse.grammar.text import contains_any, lower_case_words
from agendaparse.grammar.vocabulary import cached

_SERVICE = f"(?:{regex.any_of(sorted(SERVICE_WORDS - {'and'}))})"
_QUALIFIER = r"(?: (?: relevant | appropriate | responsible | respective | acting | interim | [Cc]ouncil['’]s ) \s )?"
_DETERMINER = rf"(?:[Tt]he\s)? {_QUALIFIER}"

LOWER_CASE_POST = rf"""(?:
    \b [Tt]he \s {_QUALIFIER}
    (?: (?i:{RANK}) \s | (?: {_SERVICE} | case | chief | licensing | monitoring | scrutiny ) \s ){{0,3}}
    (?i: {SERVICE_POST} | {CABINET_MEMBER} | head(?=\sof) | leader | chief\sexecutive )
    (?: \s (?:of|for) (?: ,?\s (?:and\s)? {_SERVICE} ){{1,4}} )?
  | \b {_SERVICE} \s officers )"""
"""A verbose pattern for "the director of housing". Without capitals, only known words show where a title ends."""

OPENING_WORD = r"""(?: (?!Early|Family) \p{Lu}\p{Ll}{3,}ly | After | As | At | Both | Following | For | However
    | (?: Ask | Instruct | Request ) (?:s|ed)?
    | If | In | On | Once | Regarding | That | Therefore | When | Where | While ) \b"""
"""A verbose pattern for a word that has a capital only because it starts a sentence."""

_LOWER_CASE_POST = regex.compile(LOWER_CASE_POST, regex.VERBOSE)
_WORD = rf"(?! (?:The|An?|{ANY_TITLE}(?!\sfor)) \b ) (?: \p{{Lu}} [\p{{L}}\d'’-]*+ | 151 )"
_TITLE = regex.compile(
    rf"""(?!{OPENING_WORD}) {_DETERMINER}
    (?P<main> (?: {_WORD} (?: \s(?:and|&) | ,(?=\s\w+\s(?:and|&)\s) )? \s ){{0,6}}?    # "Parks, Piers and Harbours"
              (?: (?:Director|Manager) (?=\s\p{{Lu}})
                | (?: {_WORD} | officers? | manager ) (?!\s\p{{Lu}}) (?!,\s\w+\s(?:and|&)\s\w+\s{SERVICE_POST}$) ) )
    (?: (?: \s (?: of | (?:with\s(?:[Rr]esponsibility|[Pp]ortfolio)\s)? for ) (?:\sthe)? | \sto\sthe | \s[-–] | [,:]
          | (?<=Consultant) \sin | (?<=Director|Manager) )
        \s {_WORD} (?: ,?\s (?:(?:and|&|of|for|[-–])\s (?:the\s)?)? {_WORD} ){{0,9}} )?  # "of Law and Governance"
    """,
    regex.VERBOSE,
)
_MEMBERS_POST = regex.compile(
    rf"(?r)\b(?:{CABINET_MEMBER}|{VICE}?{CHAIR}|(?:Executive|Lead)\s{CLLR}|Leader|Champion|Spokes\w+)"
)
_RANKED_PROFESSION = regex.compile(  # whatever its noun: "Borough Valuer", "Principal Urban Designer"
    r"(?: (?:Chief|Principal|Senior) (?:\s\w+){0,2} | Borough | City | County | District ) \s \w+(?:er|ian|ist)",
    regex.VERBOSE,
)
_COUNCILS_WORK = frozenset("advice council network partnership rescue school wildlife".split())  # "School Meals Lead"
_OTHER_EMPLOYERS = ORGANISATIONS - _COUNCILS_WORK
_OUTSIDER = regex.compile(
    r"""\b (?: external\saudit\w* | inspector | (?<!virtual\sschool\s) head\s?teacher | secretary\sof\sstate
             | (?:parish|town)\scouncil | crime\scommissioner | (?:chief|detective)\ssuperintendent
             | applicant | developer | their | his | her
             | ICB | integrated\scare\sboard | national\shighways | network\srail  # these report to many councils
             | Azets | BDO | Deloitte | EY | KPMG | Mazars | PwC ) \b              # and these audit them
    | (?: network | partnership | (?<!virtual\s) school ) \)? $                    # "the Head of Quay School"
    | (?: chief\sexecutive (?:\sofficer)? | managing\sdirector ) \s of \s (?!the\scouncil)  # they head a whole body
    | (?<! ^(?:the\s)?council | children | people | adult ) ['’]s \b               # "the Harbour Board's Engineer"
    | ^ (?:the\s)? (?: executive | principal | head | lead ) $  # these need more words to be a post""",
    regex.IX,
)


@cached(maxsize=256)  # each way to divide a subject tries the same words
def is_own_post(text: str) -> bool:
    """Whether a text is one post in a council: "The Chief Internal Auditor", but not "The Hospital Director"."""
    post = without_brackets(text)
    if _LOWER_CASE_POST.fullmatch(post) or post.lower() == "an officer":
        return True
    title = _TITLE.fullmatch(post)
    if title is None or not _ends_in_post(title["main"].removesuffix("s")):
        return False
    if _OUTSIDER.search(text) or not _OTHER_EMPLOYERS.isdisjoint(lower_case_words(text)):
        return False
    return not contains_any(text.lower(), FIRMS)


def _ends_in_post(phrase: str) -> bool:
    """Whether a post is the noun of a phrase, and does not describe another noun, as in "Officer Working Group"."""
    if _MEMBERS_POST.match(phrase):
        return True
    rest, _, noun = phrase.rpartition(" ")
    if post_kind(noun) == "paid":
        return True
    if post_kind(noun) is None and _RANKED_PROFESSION.fullmatch(phrase):
        return True
    return post_kind(phrase) == "paid" and post_kind(rest) != "paid"  # a post of two words: "Business Partner"
