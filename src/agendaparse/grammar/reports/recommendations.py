"""The words that introduce a recommendation, and the body it is addressed to."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.label_ends import LABEL_END, LABEL_MARK
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.nouns import ANY_BODY_NOUN, BODY_NOUN, MEETING_NOUN
from agendaparse.grammar.names.titles import CLLRS
from agendaparse.grammar.names.words import PLURAL_TITLE_WORDS
from agendaparse.grammar.vocabulary import cached

_MAX_LEAD_IN_CHARS = 400

_NOT_A_BODY = frozenset(
    ("members", "members of the committee", "members of the council", "all members", "committee members",
     *PLURAL_TITLE_WORDS, "officers", "you", "it", "we", "i", "they", "report", "this report", "following")
)  # fmt: skip

_ASKED = r"(?:(?:being|respectfully|formally)\s+)?(?:asked|recommended|invited|requested|required|advised|urged)"
_IS_ASKED = rf"(?:is|are|be)\s+(?:also\s+|therefore\s+|now\s+)?{_ASKED}"
_BODY = r"(?P<body>(?:the\s+)?\p{Lu}[^:;.]{2,110}?)"
_TO = r"(?:\s*,?\s*(?:\(?(?:either|subject\s+to[^:]{3,60})\)?\s*,?\s*)?to)"
_DECIDE = r"(?:resolve|agree|approve|note|consider|recommend|endorse)"
_FOLLOWING = r"(?:as\s+follows|the\s+following(?:\s+(?:recommendation|resolution|action|proposal)(?:s|\(s\))?)?)"
_POST_WORDS = r"(?:(?:\p{Lu}\p{Ll}[\p{L}’',-]*+|for|of|the|and|&)\s?)++"  # "Cabinet Member for Roads"
_END = rf"\s*(?::\s?)?{LABEL_MARK}*"

_LEAD_INS = (
    regex.compile(
        rf"""
        (?:that\s+)?{_BODY}\s+{_IS_ASKED}{_TO}?           # Cabinet is asked to
        (?:\s+{_DECIDE}(?:\s+and\s+{_DECIDE})?            # ... resolve
           (?=\s*(?:that|to|{_FOLLOWING}|:){_END}\s*$))?
        (?:\s*(?:that|to|{_FOLLOWING}))?{_END}            # ... that:
        """,
        regex.IX,
    ),
    regex.compile(
        rf"""
        (?:it\s+is\s+(?:therefore\s+|further\s+)?|i\s+|we\s+|officers\s+)?recommend(?:ed)?\s+(?:to\s+)?(?:that\s+)?
        {_BODY}(?:\s+(?:should\s+)?{_DECIDE}s?)?          # It is recommended that the Committee resolve
        (?:\s+(?:to|that|{_FOLLOWING}))?\s*{LABEL_MARK}+  # ... to:
        """,
        regex.IX,
    ),
    regex.compile(
        rf"""
        (?:that\s+)?{_BODY}\s+(?:to\s+)?{_DECIDE}s?       # The Executive resolves, Cabinet to agree
        (?:\s+(?:that|to|{_FOLLOWING}))?\s*:[\s\-–]*
        """,
        regex.IX,
    ),
    regex.compile(
        rf"""
        \p{{Lu}}[^:;.]{{3,120}}?\s+(?:recommends|asks|requests)\s+(?:that\s+)?  # The Leader recommends that
        {_BODY}(?:\s+(?:to|{_DECIDE}s?))?\s*:[\-–]?                           # ... Cabinet:
        """,
        regex.IX,
    ),
    regex.compile(
        rf"""
        (?i:that)\s+(?P<body>(?:the\s+)?                  # That the Committee for Transport:
          (?:(?i:{BODY_NOUN}|leader|full|audit|planning|policy|overview|members|mayor)|\p{{Lu}})[^:;.]{{0,100}}?)
        (?:\s+(?:resolves?|agrees?))?(?:\s+(?:to|that))?\s*{LABEL_MARK}*
        """,
        regex.VERBOSE,
    ),
    regex.compile(
        rf"""
        (?: (?:it\s+is\s+(?:therefore\s+|further\s+)?)?recommended(?:\s+that)?          # It is recommended that:
          | that(?:\s+(?:it\s+be\s+)?(?:resolved|recommended)(?:\s+that)?)? | to         # That:
          | (?:the\s+)?recommendations?\s+(?:is|are)(?:\s+that|\s+as\s+follows)?         # The recommendations are:
          | (?:i|we|officers|this\s+report)\s+recommends?(?:\s+that)?                    # I recommend that
          | resolved(?:\s+that)?
        ){_END}
        """,
        regex.IX,
    ),
)
_WITH_INSERTION = regex.compile(
    rf"""
    (?:that\s+)?(?P<body>[^,.:]{{3,80}}?)\s*
    (?: (?:,[^:]+,)?\s+(?:is|are)\s+{_ASKED}\b                       # Council, having read it, is asked
        (?: (?:\s[^\s.:]+){{0,4}}\s? | [^.:]*(?:\brecommendations?|\bfollowing|\band(?:\sto)?) )   # ... to agree:
      | (?:,[^:]+,)?\s+may\b[^:]*\bfollowing[^.:]*                   # The Panel may take the following steps:
      | ,\s+(?:having|taking|after|subject\s+to|in\s+accordance)\b[^:]*    # That Cabinet, having read Appendix 2:
    ):[\-–]?
    """,
    regex.IX,
)
_PREAMBLE = regex.compile(
    r"""
    ^(?:for\s+the\s+reasons|having|after|subject\s+to|in\s+(?:the\s+)?light\s+of|(?:further|pursuant)\s+to|taking
       |given|following|(?:in\s+order\s+)?to)\b
    [^:]{5,200}?,?\s+(?=it\s+is\s+recommended|(?<=,\s)(?:the\s+)?(?-i:\p{Lu})[^,:]{2,80}\s(?:is|are)\s)
    | (?<=^that),?\s+(?:having|after|taking)\b[^:]{5,300},(?=\s[^,:]{3,80}:)      # That, having read it, Cabinet:
    """,
    regex.IX,
)
_RUN_IN_LEADS = (
    regex.compile(rf"{_BODY}\s+{_IS_ASKED}{_TO}\s*{LABEL_MARK}?\s+(?=\S)", regex.IX),  # Cabinet is asked to note ...
    regex.compile(
        rf"(?!that\b){_BODY}\s+{_IS_ASKED}\s+that\s*{LABEL_MARK}?\s+(?=\S)", regex.IX
    ),  # Council is recommended that ...
    regex.compile(r"it\s+is\s+(?:therefore\s+)?recommended\s*(?:that\s*:|:)\s*(?=\S)", regex.IX),
    regex.compile(
        rf"""
        [Ii]t\s+is\s+(?:therefore\s+)?recommended\s+that\s+(?:the\s+)?       # It is recommended that Cabinet notes ...
        (?P<body>(?:\p{{Lu}}[\p{{L}}&,'’-]*\s+)*(?:{BODY_NOUN}|Authority))
        \s*{LABEL_MARK}?\s*(?=\p{{Ll}}|\()(?!(?:should\s)?be\s|is\s)        # but not "... the Board be abolished"
        """,
        regex.VERBOSE,
    ),
)
_REFERRAL = regex.compile(  # "That Cabinet be asked to buy salt": asking Cabinet is what is recommended
    rf"that\s.*\sbe\s{_ASKED}", regex.IGNORECASE
)
_RECOMMENDED_TO = regex.compile(  # "It is further recommended to Council that"
    r"(?:it\sis\s(?:also\s|further\s)?)?recommended\sto\s(?P<body>[^:;.,]{3,80}?),?\sthat\b", regex.IGNORECASE
)
_ADVISER = regex.compile(
    rf"^(?:(?i:it\sis\s(?:therefore\s)?recommended)\s|The\s{_POST_WORDS}recommends\s)(?=(?i:that)\s)"
)
_BEFORE_FIRST_CLAUSE = regex.compile(r"(?P<lead>[^:]{5,300}:[-–—]?)\s*(?=[•●▪]|\(?[1aAiI][.)]\s)")  # That Cabinet: 1.
_RECOMMENDING = regex.compile(
    rf"""
    (?:that|to)\s
    | (?:grant|refuse|approve|note|agree|authorise|delegate|endorse|adopt|confirm|defer|permit|consider|recommend)s?\b
    | (?:accept|allocate|appoint|ask|award|increase|instruct|receive|request|set|support)s?\s(?:the|an?|that)\s
    | (?:approval|refusal|minded\s+to|conditional)\b.{{0,30}}(?:subject\s+to|conditions?|permission|approve|grant|$)
    | [^.:]{{0,120}}\b{_IS_ASKED}\b
    """,
    regex.IX,
)
_STATEMENT = regex.compile(
    r"""
    \p{Lu}\S* \s (?: (?! (?:that|which|who|be|to|the) \s ) \S+ \s ){0,5}
    (?: was | were | has | have | had        # "The roof has failed"
      | (?:is|are) (?! \s (?:\w+ed|to) \b )  # "The roof is old", not "The roof is replaced"
    ) \s
    """,
    regex.VERBOSE,
)
_FACT = regex.compile(
    r"""
      (?: It | There | They | We ) \s                                           # "It snows"
    | (?! That\s ) (?: (?! (?:that|which|who|as) \s ) \S+ \s ){1,14}
      (?: is | are | was | were | has | have | had | will | would | could | can | may | must | \w+n['’]t ) \b
    """,
    regex.VERBOSE,
)
_PRESENT_PASSIVE = regex.compile(
    r"""
    (?! (?:It|There) \s ) (?: (?! (?:that|which|who|as|was|were|has|have|will) \s ) \S+ \s ){1,14}
    (?: is | are ) \s (?: \p{Ll}+ed | given | kept | made | paid | set ) \b     # "The fee is raised"
    """,
    regex.VERBOSE,
)
_CONDITION = regex.compile(r"(?:If|Subject to|In the event|In accordance|Having|Following|Pursuant to)\s")
_SUBJUNCTIVE = regex.compile(  # "The fee be raised", but not "The fee will be raised"
    r"(?:(?!(?:to|that|will|shall|\w+ould|can|cannot|\w+n['’]t|may|might|must)\s)\S+\s){1,8}be\s", regex.IGNORECASE
)
_NARRATIVE_START = regex.compile(r"To\s|That\s(?:said|is|was|being)\b|(?:Note|Grant)\b(?!\sthe\s)")  # "To date, ..."
_IMPERATIVE = regex.compile(  # a word before an article or a number, unless it is a preposition or the like
    r"""
    (?!(?:In|On|At|As|By|If|Of|To|For|From|Over|Under|Since|After|Before|When|While|With|Given|All|The|These)\s)
    \p{Lu}\p{Ll}+(?<!ing|ly)\s(?:(?:aside|up|out|off)\s)?(?:the|an?|two|three|£\S+)\s
    (?!.*\b(?:is|are|was|were|has|have|had|will|would)\b)
    """,
    regex.VERBOSE,
)
_ACTION = regex.compile(
    r"""
      \bbe\s+(?!asked|recommended|invited|requested|advised)\p{L}+(?:ed|en)\b                  # be granted
    | \s(?-i:approve|note|agree|authorise|delegate|endorse|adopt|consider)s?\s+(?!and\b)\S     # delegates authority
    | \s(?-i:\p{Ll}{3,}+)(?<!\b(?:and|for|with|from|under|that)|ing)\s+(?:the|an?|its)\s        # extends the lease
    """,
    regex.IX,
)
_POST = regex.compile(_POST_WORDS)
_CLOSING_VERB = regex.compile(rf"\b(?P<verb>{_DECIDE})s?(?:\s(?:that|to|{_FOLLOWING}))?\s?:\W{{0,2}}$", regex.IX)
_PREPOSITION = regex.compile(r"^(?:for|to)\s+", regex.IGNORECASE)
_ARTICLE = regex.compile(r"^(?:that\s+)?(?:the\s+)?", regex.IGNORECASE)
_QUALIFIER = regex.compile(r",\s+(?:having|taking|subject|in\s+accordance)\b.*", regex.IGNORECASE | regex.DOTALL)
_BEFORE_NAME = regex.compile(
    r"""
    ^(?:that,?\s)?
    (?: (?: in | for | on | as | if | with | having | after | given | following | based | taking | noting | considering
          | (?:subject|further|pursuant|due)\sto | to(?=\s(?!the\s)(?-i:\p{Ll}))
          | accordingly | therefore | finally | consequently | additionally
        )\b[^,]*,\s                                                 # In view of this, Cabinet
    )*+
    (?:(?:(?:the\s)?following\s)?to\s)?                             # [recommends] the following to Council
    (?:(?:the\s)?members\sof\s(?!the\s(?:committee|council)$))?     # Members of the Audit Committee
    """,
    regex.IX,
)
_AFTER_NAME = regex.compile(
    rf"""
      (?:,\s|\s\()(?:in|on|for|with|by|under|after|following)\s                 # Cabinet, on this advice
    | [\s(](?i:that|as|having|taking|acting|noting|subject|should|(?:to\s)?{_DECIDE}s?)\b    # Cabinet to note
    | [\s(](?i:to)\b(?!\s\p{{Lu}}\p{{Ll}})                                     # but not "Access to Sport Panel"
    | \s(?:in\s(?:accordance|consultation|its))\b
    | \sfor\s(?:recommendation|approval|decision|noting|information|the\sreasons?)\b
    | (?<=\b(?=\p{{Lu}}){BODY_NOUN})\s                                       # Cabinet decides
      (?!(?i:and|or|of|for|on|sub|member|lead|{ANY_BODY_NOUN})s?\b)\p{{Ll}}
    """,
    regex.VERBOSE,
)
_NOT_IN_NAME = regex.compile(r"(?<!\b(?:of|for|and|on|in)|[,&]|\s\p{Lu}\p{Ll}+ing)\sthe\s")  # "Because the Council"
_VERB_SUBHEADING = regex.compile(
    rf"(?:(?:items|matters)\s)?(?:to\s{_DECIDE}|for\s(?:noting|approval|decision|agreement)):?", regex.IGNORECASE
)
_OTHER_ACTIONS = regex.compile(
    r"(?i)\b(?:option|alternative|proposal|reason|conclusion|next\ssteps|timetable|implementation)"
)
_OFFICER_RECOMMENDS = regex.compile(  # who gives the advice, and not who receives it
    r"(?!that\s)(?=.*\b(?:director|officer)\b).*\srecommends(?:\sthat)?\W*", regex.IGNORECASE
)
_CUE = regex.compile(
    rf"""
      (?P<cue>(?i:(?:officer\s)?recommend(?:ations?|ed)(?:\s\d{{1,2}})?)) {LABEL_END} \s+  # Recommendation 2:
    | (?P<cue>(?i:recommendations?\sto\s)[^:.]{{3,60}}+):\s+                    # Recommendation to Council:
    | (?P<cue>RECOMMENDED) \s (?=(?i:that)\s)                                 # RECOMMENDED that
    | (?=(?:It\sis|I|We|Officers)\s(?:therefore\s)?(?i:recommend(?:ed)?)\sthat\s)     # It is recommended that
    | (?! (?:Members|{CLLRS}|(?:The\s)?+(?!Full\s)(?:\p{{Lu}}\S*\s){{1,3}}Council)    # which may be another council
          \s(?:is|are)\s(?:invited|requested)\sto\s(?!(?i:{_DECIDE}|adopt)\b) )      # not "to arrive", "to comment"
      (?=(?:Members|{CLLRS}|(?:(?:\p{{Lu}}\S*|and|&)\s){{0,6}}{MEETING_NOUN})         # The Parks Committee
        \s(?:is|are)\s(?:therefore\s)?(?i:asked|recommended|invited|requested)        # ... is asked to
        \sto\b(?!\s(?:attend|bring|contact|declare)\b))
    """,
    regex.VERBOSE,
)
_INTRODUCING_WORD = regex.compile(  # "Cabinet is asked to", "Recommendations for noting"
    rf"\b(?:that|asked|invited|(?:is|are)\srecommended|(?:to\s|we\s){_DECIDE}|resolves|for\s(?:noting|approval))\b",
    regex.IGNORECASE,
)
_BODY_AS_SUBJECT = regex.compile(
    rf"""
    (?: [^,:]{{5,200}} ,\s )?                                   # "In the light of this advice,"
    (?: [Tt]hat,?\s )? (?: [Tt]he\s )?
    (?: (?:\p{{Lu}}\S*|and|&) \s ){{0,5}}                       # "Audit and Standards"
    (?: {MEETING_NOUN} | Members ) \b (?! \s \p{{Lu}} | ['’] )  # but not "Council Tax"
    """,
    regex.VERBOSE,
)
_BODY_WORDS = regex.compile(  # or a person who takes decisions
    rf"\b(?:{ANY_BODY_NOUN}|governors|governing\s+body|leader|mayor|portfolio\s+holder|director|officer)s?\b", regex.IX
)


@cached(maxsize=256)  # each test for the end of a section asks again
def read_lead_in(text: str) -> str | None:
    """Read a paragraph that only introduces recommendations, such as "Cabinet is asked to:".

    Returns:
        The body that it addresses, "" if it names none, or None if the paragraph is not a lead-in.
    """
    if len(text) > _MAX_LEAD_IN_CHARS:
        return None
    text = _PREAMBLE.sub("", text.strip())
    may_be_clause = text.endswith(";") or (text[:5].casefold() == "that " and text[-1] not in ":-–—")
    text = f"{text[:-1]}:" if text.endswith(";") else text
    for pattern in _LEAD_INS:
        if (match := pattern.fullmatch(text)) is not None:
            body = match.groupdict().get("body") or ""
            if _asks_for_something(body) or (may_be_clause and body and not _is_addressee(body)):
                return None  # "That Members note the report;" and "That Permission be granted:" are recommendations
            return "" if _OFFICER_RECOMMENDS.fullmatch(text) else body_name(body) or ""
    match = None if may_be_clause else _WITH_INSERTION.fullmatch(text)
    if match is not None and not _asks_for_something(match["body"]) and (named := body_name(match["body"])):
        return named
    name = text.removesuffix(":").rstrip()
    return (body_name(name) or "") if text.endswith(":") and is_committee(_ARTICLE.sub("", name)) else None


def split_lead_in(text: str) -> tuple[str, str]:
    """Split a lead-in from the recommendation that follows it in the same sentence.

    Returns:
        The body addressed ("" for none) and the rest, which is the whole text if it has no lead-in.
    """
    if (start := _BEFORE_FIRST_CLAUSE.match(text)) is not None and (to := read_lead_in(start["lead"])) is not None:
        return to, text[start.end() :]
    for pattern in _RUN_IN_LEADS:
        if (match := pattern.match(text)) is not None:
            body = match.groupdict().get("body") or ""
            if not body or body_name(body) is not None or _ARTICLE.sub("", body).strip().casefold() in _NOT_A_BODY:
                rest = text if _REFERRAL.match(match.group()) else text[match.end() :]
                return body_name(body) or "", rest  # but not "That the scheme be recommended to Council"
    return "", text


def addressee_of(text: str) -> str:
    """The body that a paragraph starts by addressing: "Council is asked to ...", "Recommended to Council that ..."."""
    match = _RECOMMENDED_TO.match(text)
    return (body_name(match["body"]) or "") if match else split_lead_in(text)[0]


def addresses_body(text: str) -> bool:
    """Whether the subject of a paragraph is a body or its members: "That Cabinet approves", "Members are asked"."""
    return starts_with_lead_in(text) or _BODY_AS_SUBJECT.match(text) is not None


def is_open_request(text: str) -> bool:
    """Whether a paragraph addresses a body, but leaves what it asks for to the clauses below it."""
    return addresses_body(text) and _ACTION.search(text) is None


def without_adviser(text: str) -> str:
    """Remove "It is recommended" or "The Treasurer recommends" from before "that the fee be raised"."""
    return _ADVISER.sub("", text)


def split_recommendation_cue(text: str) -> tuple[str, str] | None:
    """Split "Recommendation 2: Buy salt." into its cue and the rest. "It is recommended that ..." has an empty cue."""
    match = _CUE.match(text)
    return (match["cue"] or "", text[match.end() :]) if match else None


def is_lead_in_heading(heading: str) -> bool:
    """Whether a heading starts the sentence of its recommendations, or says what to do with them."""
    return _INTRODUCING_WORD.search(heading) is not None


def is_verb_subheading(text: str) -> bool:
    """Whether a line only says what to do with the clauses below it: "To note", "For approval"."""
    return _VERB_SUBHEADING.fullmatch(text) is not None


def heads_other_actions(heading: str) -> bool:
    """Whether the paragraphs under a heading may be worded like recommendations without being any: "Next steps"."""
    return _OTHER_ACTIONS.search(heading) is not None


def closing_verb(text: str) -> str | None:
    """The verb at the end of a lead-in that says what to do with its clauses: "note" in "That Cabinet notes:"."""
    match = _CLOSING_VERB.search(text[-_MAX_LEAD_IN_CHARS:])
    return match["verb"].casefold() if match else None


def starts_with_lead_in(text: str) -> bool:
    """Whether a paragraph is a lead-in, or starts with one."""
    return read_lead_in(text) is not None or split_lead_in(text)[1] != text


def reads_as_recommendation(text: str) -> bool:
    """Whether text starts as recommendations do: "That ...", "To ...", "Approve ...", "Members are asked ..."."""
    return _RECOMMENDING.match(text) is not None


def is_unambiguous_clause(text: str) -> bool:
    """Whether text can only be a recommendation: "That we buy salt", "Approve the fee", "The fee be raised"."""
    if _NARRATIVE_START.match(text) or reads_as_statement(text):
        return False
    return reads_as_recommendation(text) or _SUBJUNCTIVE.match(text) is not None


def is_request(text: str) -> bool:
    """Whether only a clause is worded like this. The body of a report also has "Members are asked to note that"."""
    if starts_with_lead_in(text):
        return read_lead_in(text) is not None
    if _CONDITION.match(text) and ", " in text:  # "If it is refused, agree to sell"
        return is_unambiguous_clause(text) or any(is_request(part.capitalize()) for part in text.split(", ")[1:])
    verb_first = text.removeprefix("To ").capitalize()
    has_object = may_be_imperative(verb_first) or verb_first.partition(" ")[2].startswith("that ")
    return is_unambiguous_clause(text) or (reads_as_recommendation(verb_first) and has_object)


def is_present_passive(text: str) -> bool:
    """Whether text is worded like "The fee is raised", which is a clause after "It is recommended that:"."""
    return _PRESENT_PASSIVE.match(text) is not None


def may_be_imperative(text: str) -> bool:
    """Whether text has the shape of an instruction, whatever its verb: "Hire a van"."""
    return _IMPERATIVE.match(text) is not None


def reads_as_statement(text: str) -> bool:
    """Whether text starts by stating a fact: "The roof has failed", but not "The roof is replaced"."""
    return _STATEMENT.match(text) is not None


def may_state_fact(text: str) -> bool:
    """Whether text has a main verb in the indicative: "The roof will leak", but not "The roof that is proposed"."""
    return _FACT.match(text) is not None


def body_name(text: str) -> str | None:
    """The name of a body as it is addressed, without its article; None for "Members" and the like."""
    name = _ARTICLE.sub("", _BEFORE_NAME.sub("", text.strip(" :-–,")))
    name = _AFTER_NAME.split(name, maxsplit=1)[0].strip(" ,")
    if not name or name.casefold() in _NOT_A_BODY or not _BODY_WORDS.search(name) or _NOT_IN_NAME.search(name):
        return None
    return name


def body_in_subheading(text: str) -> str | None:
    """The body that a subheading such as "Audit Committee" or "FOR COUNCIL" consists of; None for any other text."""
    name = _ARTICLE.sub("", _PREPOSITION.sub("", text)).rstrip(" :")
    return name if is_committee(name.title() if name.isupper() else name) else None


def _asks_for_something(body: str) -> bool:
    """Whether the words in the position of a body's name have a verb with its object, and so are a clause."""
    return _ACTION.search(_QUALIFIER.sub("", body)) is not None


def _is_addressee(text: str) -> bool:
    """Whether text is nothing but a committee, its members or a post."""
    name = _ARTICLE.sub("", text)
    body = name.removeprefix("Members of ").removeprefix("the ")
    return (
        name.casefold() in _NOT_A_BODY
        or is_committee(body)
        or bool(_POST.fullmatch(body) or _BODY_WORDS.fullmatch(body))
    )
