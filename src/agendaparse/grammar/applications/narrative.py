"""The proposal and the site in a sentence of a minute: "Members heard an application for a porch at 4 Mill Lane".

Each place where a description may start gives a candidate, which ends where the site, the applicant or the next clause
starts. The caller chooses among the candidates with `rank_as_works`.
"""

from collections.abc import Iterator
from itertools import islice

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.applications.content import checked_proposal
from agendaparse.grammar.applications.labels import is_form_wording
from agendaparse.grammar.applications.subjects import (
    Subject,
    address_score,
    clean,
    mentions_works,
    split_description,
    split_subject,
    starts_proposal,
)
from agendaparse.grammar.names.titles import ANY_CLLR, ANY_TITLE
from agendaparse.grammar.sentences import has_open_bracket, sentences
from agendaparse.grammar.streets import CERTAIN_STREET_WORDS
from agendaparse.grammar.text import folded_words

MAX_DESCRIPTION_CHARS = 1500  # that are searched for the end of a description
MAX_CANDIDATES = 4  # in one sentence
NO_PROPOSAL, OTHER_WORDS, NAMES_WORKS = range(3)  # the ranks of a candidate

_FINITE_VERB = r"(?:was|were|is|are|ha[sd]|have|[cw]ould|should|might|will|(?<!\bto\ )be)\b"
# "The scheme for drainage" is only a part of the case.
_CASE = r"""(?: \b(?:application|proposal|scheme(?!\ for\b))\b(?!\ site\b|['’])
             | \b(?:permission|consent|approval)\ (?:was|is)(?:\ \w+)?\ (?:sought|requested) )"""
# Words that only identify the case. Whatever follows them and "for" is the proposal.
_IDENTITY = r"""
    (?: \ before\ \w+ | (?:\ (?:ref\w*|no|number)\.?)?\ \w+/[^\s,]++ )?
    (?: ,?\ (?:which|that) )?
    (?: (?:\ (?:was|ha[sd]\ been))? \ (?:submitted|received|made|lodged) )?
    (?: \ (?:by|from)(?:\ (?!for\b)[\w&'’.]+){1,6}? )?
"""
# Any other words between the case and its description. Only works may follow them.
_LINK = r"""(?:,?\ (?!(?: not | no | if | as | because | but | although | since | object\w* | concern(?:s|ed)?
                      | condition\w* | recommend\w* | refused | approved | granted | deferred | agreed | amended
                      | would | could | should | also | includ\w* | that
                     )\b)[^\s,;:]++){0,14}?"""
_ACTION = r"""(?:
      (?:the\ |an?\ )?(?:proposed\ |partial\ )?
      (?: (?:erection|construction|demolition|conversion|installation|(?:re)?development|siting|retention)
          \ (?:and\ \w+\ )?of
        | change\ of\ use | (?:residential|mixed[\ -]use)\ development | variation\ of\ conditions?
        | (?:single|two|three)[\ -]storey(?=\ (?:\w+\ ){0,3}extension) )
    | an?\ proposed
    | to\ (?:erect|construct|demolish|convert|install|redevelop|build|change\ the\ use|renew|vary|review|transfer)
)\b"""
# "considered| the siting of the barn to be poor"
_IS_OPINION = rf"(?:\ (?!(?:which|that|and)\b)[^\s,;]++){{1,20}}\ (?:to\ be\b|{_FINITE_VERB})"
_STARTS_ACTION = regex.compile(_ACTION, regex.IX)
_BEFORE_DESCRIPTION = regex.compile(
    rf"""{_CASE} (?: {_IDENTITY}
                   (?: (?:\ was|\ is|,)? \ for\b:?\ ?                  # "application by Quay Ltd for| a porch"
                     | \ (?:sought|seek(?:s|ing))\ (?:(?P<works>(?=to\ ))|(?:\w+\ ){{0,3}}for\ )?
                     | (?P<works>\ (?:propos|involv|compris)(?:ed|es|ing)\ (?=(?:the|an?|\d+)\ ))
                     | (?P<dash>(?<=/\w+)\ [-–—]\ )                    # "application 31/0412/F - Porch - 4 Mill Lane"
                   )
                 | {_LINK} (?::\ |,?\ \(?)(?={_ACTION})                # "application to convert a barn"
                 )
       | \b(?: applicants?\ (?:sought|seeks|propose[ds])
             | considered(?!{_IS_OPINION})
             | report\b{_LINK}\ (?:on|regarding|concerning|(?:respect|relation|relating|related)\ \w\w) )
         \ (?={_ACTION})                                               # "a report on| the erection of a porch"
    """,
    regex.IX,
)
_TYPE_OF_CONSENT = regex.compile(  # "outline planning permission for| a porch"
    r"""(?:(?:an?|the|full|outline|detailed|retrospective|planning|listed\ building)\ ){0,4}
        (?:permission|consent|approval)(?:\ in\ principle)?\ (?:for\ |(?=to\ ))""",
    regex.IX,
)
_AFTER_DESCRIPTION = regex.compile(
    rf"""  \([^()]{{1,200}}+\)(*SKIP)(*FAIL)
         | (?<!,)\ (?:that|which)\ (?:is|are|would|will)\ (?!recommended)(*SKIP)(*FAIL)  # "a wall that is unsafe"
         | \)                                                                 # the end of a bracket around it
         | ,?\ (?:(?:and|but)\ that|(?<=,\ )of\ which|where|because|although|however)\b  # "and that nobody objected"
         | \ (?:refused|approved|granted|withdrawn)\ by\b                     # notes leave out "was"
         | [,;]?\ (?:(?:and|but|which|that)\ )?
           (?:(?:it|this|there|(?:the|no)\ (?:\p{{Lu}}\w+\ )?\w+)\ (?<=(?:and|but|that|[,;])\ .{{1,30}}))?
           {_FINITE_VERB}                                                     # "and was recommended for refusal"
         | ,?\ and\ (?:\w+ed|drew|gave|said)\ (?:that|the|an?|to|for|[Mm]embers|attention|approval|refusal)\b
         | ,?\ (?:(?:and|with)\ (?:an?|the)\ (?:officer\S*\ )?)?recommend     # "with a recommendation to approve"
         | ,?\ (?:as\ )?(?:set\ out|detailed|described|outlined)\ in\ the\b
         | \ (?:at|on)\ (?:the\ above|this)\b                                 # "at the above address"
         | ,?\ {ANY_CLLR}\b | ;\ (?=\p{{Lu}}\w*\ (?:\w+\ )?\w+ed\b)           # "; Ann Roe declared an interest"
    """,
    regex.VERBOSE,
)
_MORE_WORKS = regex.compile(r",? and an? \p{Ll}.*")  # "at Hill Farm| and a shop at Low Farm"
_OTHER_CASE = regex.compile(
    r"""\b(?:previous|earlier|original|extant|another|other|separate|similar|future|further)\ (?:\w+\ ){0,2}
        (?:application|proposal|scheme)\b""",
    regex.IX,
)
_INTRODUCES_CASE = regex.compile(  # the words before "application" that make it the minute's own; matched backwards
    r"""(?r)\b(?: this                                                   # "this further| application"
                | (?<!\bhad\ )                                           # not "had received a separate| application"
                  (?: considered | presented | introduced | outlined | received | heard | concerned
                    | (?:given|related)\ to | report\ on | before\ \w+ | (?:this|it)\ (?:was|is) )\ (?:an?|another) )
        \ (?:(?:further|similar|separate)\ )?(?:(?:full|outline|planning|revised|retrospective)\ ){0,2}
    """,
    regex.IX,
)
_DEFINES_CASE = regex.compile(r"(?:application|proposal) (?:was|is|sought|seeks)\b", regex.IGNORECASE)
_PLACE_OF_CASE = regex.compile(  # "the application at Hill Farm", "the Hill Farm application"
    r"""\b(?:at|on|in)\ (?:\p{Ll}+\ ){0,3}(?P<place>(?:\d+\ )?\p{Lu}\w+(?:\ \p{Lu}\w+){0,4})
      | \b[Tt]he\ (?P<place>(?:\p{Lu}\w+\ ){1,4})(?=(?:planning\ )?(?:application|proposal|scheme)\b)""",
    regex.VERBOSE,
)
_KINDS_OF_PLACE = {*CERTAIN_STREET_WORDS, "the", "land", "farm", "house", "cottage"}
_WAS_DECIDED = regex.compile(
    r" (?:had been|was) (?:previously )?(?:refused|approved|granted|withdrawn|dismissed) (?:in|on|at appeal|last)\b"
)
_PROCEDURE = regex.compile(  # what a case may be "for" in a meeting: "for determination", "for the reasons given"
    r"""(?:\S+\ ){0,2}
        (?: reasons? | visit | inspection | decision | deferral | determination | consideration | approval | refusal
          | debate | discussion | information | members | committee | views | comments? | permission | time )
        (?: \W*$ | , | \ (?:of|by|at|to|in|on|as|under|and|set|given|because|subject)\b )""",
    regex.IX,
)
_SENTENCE = regex.compile(  # a subject, and then a verb in the past with its object
    rf"""(?:The|This|It|Members|Officers|{ANY_TITLE})\b(?:\.?\ [^\s:–-]\S*+){{0,6}}?
         \ (?:\p{{Ll}}+ed|heard|sought|took|left|made)\ (?:an?|the|that|from|of|by|refusal|approval)\b""",
    regex.VERBOSE,
)


def is_narrated(text: str) -> bool:
    """Whether a line is a sentence, whatever its verb: "The site comprised a house", "Councillor Ash moved that"."""
    if text.startswith("The ") and _BEFORE_DESCRIPTION.match(text, len("The ")):
        return True
    return _SENTENCE.match(text) is not None and not starts_proposal(text)


def narrated_subjects(text: str, site: str | None) -> Iterator[tuple[range, Subject]]:
    """Yield each proposal that a paragraph describes, with any site after it, and the offsets of what introduces it.

    Args:
        text: "The application, which was for a porch at 4 Mill Lane, had been called in."
        site: The site in the heading, if there is one.
    """
    for offset, sentence in sentences(text):
        for lead_in in islice(_BEFORE_DESCRIPTION.finditer(sentence, overlapped=True), MAX_CANDIDATES):
            words = _description(sentence[lead_in.end() : lead_in.end() + MAX_DESCRIPTION_CHARS])
            subject = split_subject(words, named=True) if lead_in["dash"] else _split_at_site(words, site)
            if subject.site:
                subject = subject._replace(site=_MORE_WORKS.sub("", subject.site))
            if _is_other_case(lead_in, subject, site):
                continue
            least = OTHER_WORDS if lead_in["works"] is None else NAMES_WORKS
            if rank_as_works(subject.proposal) >= least and (subject.site or not lead_in["dash"]):
                yield range(offset + lead_in.start(), offset + lead_in.end()), subject


def _is_other_case(lead_in: regex.Match[str], subject: Subject, site: str | None) -> bool:
    """Whether a description is of "an earlier application", or of one at another site than the heading's."""
    sentence = lead_in.string
    is_introduced = _INTRODUCES_CASE.match(sentence, 0, lead_in.start()) is not None
    if _OTHER_CASE.search(sentence, lead_in.start() if is_introduced else 0, lead_in.end()):
        return True
    if site is None or not address_score(site):
        return False
    places = list(_places_of_case(lead_in))
    if subject.site and not _DEFINES_CASE.match(lead_in.group()):
        places.append(subject.site)
    return any(_is_elsewhere(place, site) for place in places)


def _places_of_case(lead_in: regex.Match[str]) -> Iterator[str]:
    """The places by which a case is named. Other capitals, as in "the Reserved Matters application", name none."""
    for named in _PLACE_OF_CASE.finditer(lead_in.string, 0, lead_in.end()):
        place = named["place"].strip()
        if named.end() >= lead_in.start() and (named.group().startswith("at ") or address_score(place)):
            yield place


def _is_elsewhere(place: str, site: str) -> bool:
    """Whether a place shares no name with a site, apart from the village: "Hill Farm, Overton", "Low Farm, Overton"."""
    address, _, village = place.rpartition(",")
    words = address if address and not address_score(village) else place
    capitalised = " ".join(word for word in words.split() if word[0].isupper())
    names = set(folded_words(capitalised)) - _KINDS_OF_PLACE
    return bool(names) and names.isdisjoint(folded_words(site))


def rank_as_works(proposal: str | None) -> int:
    """How well some words describe a proposal. A type of consent, a step of the meeting or a place does not."""
    if not proposal or is_form_wording(proposal) or checked_proposal(proposal) is None:
        return NO_PROPOSAL
    if starts_proposal(proposal) or _STARTS_ACTION.match(proposal):
        return NAMES_WORKS
    if _PROCEDURE.match(proposal) or (proposal.istitle() and address_score(proposal)):
        return NO_PROPOSAL
    return NAMES_WORKS if mentions_works(proposal) else OTHER_WORDS


def _description(rest: str) -> str:
    """The description at the start of the rest of a sentence; empty if it is that of a case already decided."""
    if consent := _TYPE_OF_CONSENT.match(rest):
        rest = rest[consent.end() :]
    end = _AFTER_DESCRIPTION.search(rest)
    if end is None:
        return rest
    return "" if _WAS_DECIDED.match(rest, end.start()) else rest[: end.start()]


def _split_at_site(words: str, site: str | None) -> Subject:
    """Split a description where it repeats the site of the heading, or else before an address at its end."""
    subject = split_description(words)
    if has_open_bracket(subject.proposal or ""):  # "Fernlea (4 Mill Lane)"
        return Subject(None, clean(words))
    if site is None and subject.site is None and all(named := split_subject(words)):  # "a mast at Buck Pike"
        return named
    start = words.lower().rfind(f" at {site.partition(',')[0].lower()}") if site else -1
    if 0 < start < len(subject.proposal or words):
        return Subject(clean(words[start + len(" at ") :]), clean(words[:start]))
    return subject if subject.proposal else Subject(None, clean(words))
