"""The words with which a meeting puts business off, or settles it."""

from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH
from agendaparse.grammar.meetings.nouns import MEETING_NOUN
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import contains_any

_STEMS = ("defer", "postpone", "adjourned", "gohirio")
_NOT_EARLIER = rf"""
    (?! \ from\ (?! th(?:is|e)\ agenda | this | today )                         # deferred from the last meeting
      | \ (?: at | in )\ (?: the\  )? (?: {MONTH} ) \b                          # deferred at the May meeting
      | \ (?: (?: at | by | in )\ (?: the | its )\  )? (?: last | previous ) )  # deferred last month
"""
_DEFERS_OR_SETTLES = regex.compile(  # only as verbs: not "the deferred payments scheme" or "the refuse contract"
    rf"""(?ix) \b (?<! \b(?: an? | the | of | on | for | not | not\ be | not\ to | had\ been | previously
                          | (?: request | motion | proposal )\ to )\  )
      (?P<defers> defer(?:s|red)? | postpone[sd]? | gohirio
        | (?<! \b meeting\ (?:\w+\ ){{0,2}} ) adjourned ) \b {_NOT_EARLIER}
    | (?<! \b(?: which | whether\ [^.,;]{{1,60}} | deferral | deferment )\  )
      (?: \b(?: be | is | are | was | were | {MEETING_NOUN} | members | (?:agreed|resolved)\ to
              | and (?: \ to )? (?! \ adopt | \ refuse ) ) \  | (?: ^ | [).:;]\s ) (?: to\  )? )
      (?: (?: hereby | (?!previous)\w+ly )\  )?
      (?: (?: approv | endors | authoris ) e[sd]? | refuse (?: [sd] | \ (?: the | planning | permission ) )
        | (?: adopt | award ) (?: s | ed )?
        | (?<= (?: be | is | are | was | were )\  ) (?: granted | supported ) ) \b"""
)
_BUSINESS = r"""
    (?: items? | matter | issue | report | application | motion | proposal | presentation | update | hearing
      | decision | approval | consideration | discussion | debate )
"""
_THE_ITEM = rf"""
    (?: (?: (?: an? | the | any | further )\ )?
        (?: decision | consideration | discussion | debate ) \ (?: of | on )\  )?  # a decision on this matter
    (?: (?: (?: this | these | both | the | an? | any | further )\ )? (?: agenda\  )? {_BUSINESS} | this | these | it )
"""
_ADVERB = r"(?:(?:therefore|then|again|now|\w+ly)\ )?"
_BE = rf"""
    (?: (?: was | were | is | are | has | have | will | would | should | (?<= \b that\ (?:\w+\ ){{1,3}} ) had ) \  )?
    {_ADVERB} (?: (?: (?:to\ )? be | been ) \  {_ADVERB} )?
"""
_MEMBERS = rf"(?: {MEETING_NOUN} | members | chair\w* )"
_NO_OBJECT = rf"""
    (?= \W*$ | [,;] | \ [(–—-] | \ by\ (?: the\  )? {_MEMBERS} \b
      | \ (?: to | until | till | for | pending | awaiting | following | without | as | due | because | so | and
            | in | at ) \b )
"""
_DEFERS_THE_ITEM = regex.compile(
    rf"""
    (?: (?: ^ | [,–—/-]\ ? | \b(?: agreed | resolved | decided | that | so | and )\  )
        (?: (?: {_THE_ITEM} \  )? {_BE} deferred                                # No quotes yet - deferred to May
          | (?: it\  )? {_BE} postponed (?= \ (?:\w+\ ){{1,4}} meeting ) )      # but not "It was postponed to May"
      | (?: ^ | ,\ | \b(?: agreed | resolved | decided | that | so | and )\  | (?<! \b(?: of | on | for )\  ) \b
            (?= (?: this | the | consideration\ of ) \  ) )
        (?! it\  ) {_THE_ITEM} \  {_BE} (?: deferred | postponed | adjourned )  # For lack of time the item was deferred
      | (?: ^ | \b(?: agreed | resolved | decided | voted | {_MEMBERS} )\  ) (?: to\  )?
        (?: defer | postpone | (?: deferred | postponed ) (?= \ {_THE_ITEM} ) )
        (?: \ {_THE_ITEM} )?                                                    # It was agreed to defer the matter
    ) {_NOT_EARLIER} {_NO_OBJECT}
    """,
    regex.IX,
)
_TERMS_OF_DEFERRAL = regex.compile(  # "The bench was deferred| until the pier is mended"
    r"""\b(?: defer | postpone | adjourned ) .{0,200}? \K
        \ (?: until | till | pending | awaiting | because | due | owing | as | so | to\ (?: allow | enable ) ) \b""",
    regex.IX,
)
_SUBJECT = regex.compile(
    r"""  \b(?: defer | postpone )\ (?P<subject> [^,.;]{1,120} )  # to postpone |the fete|
        | (?: ^ | ,\ | \b(?: that | agreed )\  )                  # that |the fete| should be postponed
          (?P<subject> (?: (?! \b(?: that | agreed )\b ) [^,] ){1,120}? )
          (?: \ (?: be | been | is | are | was | were | has | have | will | would | should | to | now ) ){1,4}
          \ (?: deferred | postponed )""",
    regex.IX,
)
_AFTER_NOUN = regex.compile(  # "the gift| to the fete"
    r" (?:of|on|for|from|to|towards|at|in|by|about|regarding|and|planned|scheduled|(?<!^ )\d+)\b.*", regex.IGNORECASE
)
_TO_A_MEETING = regex.compile(
    rf"""\b(?: to | until | till | for )\ (?! defer | postpone ) (?:\S+\ ){{0,4}}
        (?: {MEETING_NOUN} | meeting | agenda | discussion )\b""",
    regex.IX,
)
_TO_A_DATE = regex.compile(
    rf"\b(?: to | until | till )\ (?:\w+\ ){{0,2}} (?: {MONTH} | spring | summer | autumn | winter | year )\b", regex.IX
)
_TO_A_DAY = regex.compile(  # "until Monday 9th January"
    rf"\b(?: to | until | till )\ (?:\w+\ ){{0,2}} \d\d? (?: st | nd | rd | th )? \ (?: of\ )? (?: {MONTH} )\b",
    regex.IX,
)
_EVENT = regex.compile(
    r"""\b(?: event | f[eê]te | fair | fayre | festival | carnival | regatta | gala | concert | (?<!working\ )party
            | parade | ceremony | celebration | opening | launch | switch[-\ ]on | bonfire | firework | display
            | show | exhibition | market | quiz | dance | picnic | barbecue | bbq | lunch | dinner | supper
            | competition | challenge | tournament | match | race | run | walk | trail | hunt | trip | visit
            | day | morning | evening | night | weekend | session | workshop
            | pick | (?: clean | tidy ) (?:[-\ ]up)?
        )s?$""",
    regex.IX,
)
_MEETING = regex.compile(r"\b(?:meetings?|assembly)$", regex.IGNORECASE)
_WORKS = regex.compile(
    r"""\b(?: works? | repairs? | installation | refurbishment | clearance | cut
            | (?:re-?)? (?: paint | plant | surfac | decorat | mow | cutt | prun | fell | dredg | clean ) ing )$""",
    regex.IX,
)
_INTERIM_STEP = regex.compile(r"\b(?:authoris|quot(?:e|ation)s|site visit|survey)", regex.IGNORECASE)
_DECIDES_FIRST = regex.compile(  # "that the tenant be |given| a key and his rent deferred"
    r"""(?: \b be \ (?:\w+ly\ )? (?P<verb> \w+(?:ed|en) | cut | paid | sold | bought ) \b
          | (?: ^ | \b(?: agreed | resolved | decided )\  ) to \ (?P<verb> \w+ )
        ) (?P<rest> [^.;]{0,200}? ) \ (?: and | but ) \ (?: that\  )?
        (?P<subject> (?: [^\ .;]+\  ){0,8}? ) (?: should\  )? (?: be\  )?
        (?P<deferral> (?: defer | postpone ) \w* )""",
    regex.IX,
)
_DECIDING = regex.compile(  # what a meeting does or considers, which takes its subject from the title
    rf"""\b (?: {_BUSINESS} | this | these | it | business | question | topic | subject | request | recommendation
              | paper | vote | determination | permission | comment | response | action | review | adoption | election
              | appointment | co-?option | nomination | choice | sale | purchase | lease | grant | donation | quot\w+
              | tender | contract | budget | precept | accounts | policy | project | scheme
              | decid\w+ | consider\w* | discuss\w* | arranging ) s? \b""",
    regex.IX,
)
_PAYMENT = regex.compile(r"(?i)\b(?:(?:re)?pay(?:ing|ments?)?|instalments?|settlement|invoices?|bills?|cheques?)\b")
_GIFT = regex.compile(r"(?i)\b(?:grant|donation)s?\b")
_FOR_INFORMATION = regex.compile(  # which a meeting needs in order to decide
    r"""\b (?: for | pending | awaiting | until ) \ (?:\w+\ ){0,3}
        (?: information | details | advice | clarification | costs | costings | quot\w+ ) \b""",
    regex.IX,
)
_POSSESSIVE = regex.compile(r"\b(?:his|her|their)\b")
_NAMES_BUSINESS = regex.compile(rf"\b (?: {_BUSINESS} | request ) s? \b", regex.IX)
_SETTLES = regex.compile(  # whatever their object is
    r"""(?: giv(?:e|en) | grant | offer | appoint | buy | bought | purchas | order | pay | paid | sell | sold
          | cut | fell | mend | paint | repair | replac | install ) (?:e|ed)? $""",
    regex.IX,
)
_DECIDES_NOTHING = regex.compile(  # verbs of putting off, taking note, finding out and leaving things as they are
    r"""defer | postpon | adjourn | withdr | not(?:e|ed)$ | receiv | thank | ask | request | invit | instruct | seek
      | obtain | get$ | investigat | check | consult | contact | writ | circulat | review | consider | discuss | refer
      | wait | await | look | find | prepar | arrang | visit | inspect | research | explor | monitor | keep | leave""",
    regex.IX,
)
_ACTS_ON_SOMETHING = regex.compile(  # "to accept the tender", but not "to accept the report" or "to take advice"
    rf"(?: ^ | \b (?: to\ \w+ | that ) \  ) (?! (?! the\ application ) {_THE_ITEM} \b ) the \b", regex.IX
)
_OTHER_MATTER = regex.compile(
    rf"""(?! (?i: {_BUSINESS} | {ANY_CLLR} | proposed | seconded | all | outcome | action | note )\b )
        (?P<heading> \p{{Lu}} [^.:–—]{{2,60}} ) (?: \ [-–—] | : )\   # "Gates – ", but not "Discussion: "
        (?! (?i: (?:item\ )? (?: defer | postpone ) ) ) \p{{Lu}}     # nor "No quotes yet – Deferred"
        (?! .*\.\ [^.]* \b th(?:e|is)\ item\b )                      # nor if a later sentence returns to the item
    """,
    regex.VERBOSE,
)
_INNER_LIST = regex.compile(r"•|(?:^|\s)\(?(?:b|ii)[.)]\s")  # "a. The pier ... b. The lido ..."
_SUPPOSITION = regex.compile(  # in the same clause: not "Ann Ash asked about the rent and the matter was deferred"
    r"\b(?:if|unless|whether|asked|requested|suggested|said(?=.{0,80}\bshould\b))\b(?!.{0,200}\b(?:and|so)\b)",
    regex.IGNORECASE,
)
_ONE_MATTER = regex.compile(r"(?!.*arising).*\b(?:minutes?|election|appointment)\b", regex.IGNORECASE)


def mentions_deferral(text: str) -> bool:
    """Whether a text has a word for putting something off. This is a cheap test before the others."""
    return contains_any(text.lower(), _STEMS)


def first_verb(text: str) -> Literal["defers", "settles"] | None:
    """Return what the first verb that does either does: "that the map be adopted and the poll deferred" settles."""
    verb = _DEFERS_OR_SETTLES.search(text)
    if verb is None:
        return None
    return "defers" if verb["defers"] else "settles"


def defers_the_item(text: str) -> bool:
    """Whether a text puts off the business in hand, and names nothing else: "This item was deferred until May"."""
    for _, sentence in sentences(text):
        found = _DEFERS_THE_ITEM.search(sentence)
        if found and not _SUPPOSITION.search(sentence, 0, found.end()):
            return True
    return False


def without_terms(deferral: str) -> str:
    """Return the words that say what is put off, without those that say until when or why."""
    terms = _TERMS_OF_DEFERRAL.search(deferral)
    return deferral[: terms.start()] if terms else deferral


def defers_business(deferral: str) -> bool:
    """Whether a text puts off something for a meeting to decide: "the sale", or anything "to the next meeting".

    A deferral that follows another step always counts here, because `deferred_after_decision` judges the two together.
    """
    if _DECIDES_FIRST.search(deferral):
        return True
    noun = _noun_deferred(deferral)
    will_return = _TO_A_MEETING.search(deferral) or _FOR_INFORMATION.search(deferral)
    return not noun.strip() or bool(_DECIDING.search(noun) or will_return)


def defers_payment(deferral: str, title: str) -> bool:
    """Whether a text holds back a payment, in an item that is about something else."""
    is_the_business = _PAYMENT.search(title) or (_GIFT.search(title) and _TO_A_MEETING.search(deferral))
    return _PAYMENT.search(_noun_deferred(deferral)) is not None and not is_the_business


def _noun_deferred(deferral: str) -> str:
    """The words for what is put off, without those after its noun. "Defer to the May meeting" has none."""
    found = _SUBJECT.search(without_terms(deferral))
    return _AFTER_NOUN.sub("", f" {found['subject']}") if found else ""


def reschedules(deferral: str) -> bool:
    """Whether a text moves an event or works, which decides the business: "that the mowing be postponed until May"."""
    found = _SUBJECT.search(without_terms(deferral))
    if found is None or _TO_A_MEETING.search(deferral, found.start()):
        return False
    noun = _noun_deferred(deferral)
    if "postpone" in found[0].lower():
        return bool(_EVENT.search(noun) or _WORKS.search(noun) or _MEETING.search(noun))
    # "Defer" is usually said of business, which includes arranging another meeting. To name its new day is to move it.
    if _MEETING.search(noun):
        return _TO_A_DAY.search(deferral) is not None
    return bool(_EVENT.search(noun) and _TO_A_DATE.search(deferral))


def settles_a_part(decision: str) -> bool:
    """Whether a decision settles something, other than a step to take in the meantime, such as a site visit."""
    return any(first_verb(part) == "settles" and not _INTERIM_STEP.search(part) for part in decision.split(" and to "))


def deferred_after_decision(deferral: str) -> str | None:
    """Return what a sentence puts off after it decides something else; None if it decides nothing first.

    That is "the painting" in "that the hedge be cut and the painting deferred".
    """
    first = _DECIDES_FIRST.search(deferral)
    if first is None or mentions_deferral(deferral[: first.start()]):
        return None
    has_object = (acts := _ACTS_ON_SOMETHING.search(deferral)) is not None and acts.start() < first.start("verb")
    decides = _SETTLES.match(first["verb"]) or (has_object and not _DECIDES_NOTHING.match(first["verb"]))
    if not decides or _INTERIM_STEP.search(deferral, 0, first.end("rest")):
        return None
    if first["deferral"].lower().endswith("ed"):
        return first["subject"]
    return _AFTER_NOUN.sub("", without_terms(deferral)[first.end() :])


def belongs_to_somebody(subject: str) -> bool:
    """Whether something is one person's share of a matter: "his rent", but not "his application"."""
    return _POSSESSIVE.search(subject) is not None and not _NAMES_BUSINESS.search(subject)


def names_works(subject: str) -> bool:
    """Whether something is a job to be done, such as "the painting", and not a decision to be taken."""
    return _WORKS.search(subject.strip(" .;")) is not None


def heading_of_matter(paragraph: str) -> str | None:
    """Return the run-in heading of a paragraph that turns to a matter of its own: "Gates" in "Gates – One sticks"."""
    found = _OTHER_MATTER.match(paragraph)
    return found["heading"] if found else None


def has_inner_list(paragraph: str) -> bool:
    """Whether a paragraph is a list of several matters, with bullets or letters."""
    return _INNER_LIST.search(paragraph) is not None


def names_one_matter(title: str) -> bool:
    """Whether the title of a standing item is that of a single matter: "Minutes", unlike "Correspondence"."""
    return _ONE_MATTER.match(title) is not None
