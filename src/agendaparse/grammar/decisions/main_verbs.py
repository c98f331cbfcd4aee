"""Tell the main verbs in the wording of a decision from the verbs inside what it notes.

A main verb opens a statement, is a subjunctive of its own, or is joined to another main verb:

    [Note] the advice that the fees be raised.
    That the plan, which was drafted and approved in May, [be noted].
    [Note] that the lease will end and [approve] a new one.

In doubt a verb counts as a main one, because somebody who skips what was only noted must not miss an approval.
"""

from collections.abc import Iterator

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.paragraph_kinds import OPERATIVE_VERB
from agendaparse.grammar.decisions.predicates import (
    WINDOW_CHARS,
    Predicate,
    find_predicates,
    has_past_form,
    starts_with_past_form,
)
from agendaparse.grammar.meetings.nouns import ANY_BODY_NOUN, BODY_NOUN
from agendaparse.grammar.names.titles import CLLR, CLLRS
from agendaparse.grammar.sentences import sentences

MAX_SUBJECT_CHARS = 2000  # before "be noted", so that time is linear in a text without full stops

_NOUNS = frozenset("award close decline grant order pass pay permit purchase request sign support".split())
_BRACKETS = regex.compile(r"\s?\([^()]{5,400}+\)")  # a label is shorter
_STATEMENT_BREAK = regex.compile(
    r"""  [;•·]
        | (?: ^ | (?<= [:;,–—-]\s | \b(?i:and|that|to)\s ) )            # not a reference: "in paragraph (b)"
          (?: \(?\w{1,4}\) | \w{1,2}\. | \d{1,3}(?:\.\d{1,3}){1,3}(?=\s\p{Lu}|\sthat|\sto) ) (?=\s|$)
        | ^ \d[\d.]*+ \s
        | \s \(?\w{1,4}\) (?= \s (?:\p{Lu}\p{Ll}|that\b) )              # "note the plan (b) Approve it"
    """,
    regex.VERBOSE,
)

_ADVERBS = r"(?:(?:\w{2,14}ly|also|further|hereby|therefore|now)\s){0,2}"
_ASIDE = r"""
    (?: having | after | following | (?:up)?on | in | for | subject | with | as | pursuant | under | further | taking
      | based | given ) \s [^:;]{3,240}?"""
_NAME_WORD = r"(?:\p{Lu}[\w,'’-]++|and|for|of|in|the|&)"
NAMED_DECIDER: str = rf"""
    (?-i: (?:{_NAME_WORD}\s){{0,12}}?                                     # "Deputy Leader and Cabinet"
          (?=\p{{Lu}}) (?i:{ANY_BODY_NOUN}|member|holder|leader|mayor|commissioner|{CLLR})
          (?: \s(?:for|of) (?:\s{_NAME_WORD}){{1,10}} (?:(?<=\sand)\s\w++)? )? )"""
"""A verbose pattern for the name of a body or a post that can take decisions. It need not be the one that met."""
_DECIDER = rf"""
    (?:th(?:e|is)\s)? (?:members\sof\s(?:the\s)?)?
    (?: (?:(?:full|parish|town|community|sub)[\s-])? {BODY_NOUN} | (?:\w++\s)?members | {CLLRS} | meeting | we
      | (?! (?:to|{OPERATIVE_VERB}(?:s|e?d)?) \s ) {NAMED_DECIDER} )"""
FORMULA: str = rf"""
    (?: and\b\s? )? (?: that\b[\s,:–—-]*+ )?
    (?: {_ASIDE} (?: ,\s? | \s(?=it\s|(?:the\s)?{BODY_NOUN}\s) ) )?       # "That, after a debate,"
    (?: it\s(?:was|is|be)\b | {_DECIDER} (?:\s(?:is|are)\s(?:asked|invited|requested))? )?  # "the Cabinet"
    (?: ,\s{_ASIDE}, )? [\s:,–—-]*+ {_ADVERBS}                            # ", having read the report,"
    (?: (?:agree|resolve|decide)[sd]? \b (?:\s\w+ly)? [\s:]* )?           # "agrees"
    (?: (?: to | that | as\sfollows | the\sfollowing ) \b )? [\s:;,–—-]*  # "to:"
"""
"""A verbose pattern for the words before a decision's verb that decide nothing themselves. It may match no words."""
_BEFORE_FIRST_VERB = regex.compile(rf"{FORMULA}{_ADVERBS}", regex.IX)

# A meeting that does these things has still only noted its business.
_HEARING_VERB = r"""
    (?: (?:not|receiv|welcom|acknowledg|recogni[sz]|scrutini[sz])e[sd]?
      | (?:consider|review|discuss|thank|comment)(?:e?s|ed)? )"""
_ONLY_HEARS = regex.compile(_HEARING_VERB, regex.IX)
_NOTING_VERB = regex.compile(
    rf"""\b
    (?: (?P<auxiliary> be | is | are | was | were | ha(?:s|ve)\sbeen ) \s {_ADVERBS} )?
    (?: {_HEARING_VERB} (?:,|\sand) \s (?:to\s)? ){{0,2}}                 # "consider and note"
    (?(auxiliary) (?: noted | received (?!\sas\s(?:an?\s)?(?:true|correct|accurate)) )
      | (?: takes?\snote | note[sd]?(?!\s(?:of|from|be|is|are|was|were|(?<=s\s)to)\b) | noting | receive[sd]? | nodi
          | (?:make|made)\scomments? | (?<!\bthat\s|^)comment(?:s|ed)?(?!\sthat\b)
          | comment(?:ed)?(?=\s(?:up)?on\b) )
    ) \b""",
    regex.IX,
)
_SUBJUNCTIVE = regex.compile(  # "the fee for May be waived", but not "would now be waived"
    r"""\b be \b
    (?<! \b (?:to|would|will|could|should|can|cannot|(?-i:may)|might|must|need)
         (?: ,?\s (?:\w{2,14}ly|not|also|then|now|still|therefore|however|instead|again|soon|no\slonger) ){0,3} ,?\sbe )
    \s (?:\w{2,14}ly\s)? (?P<verb>[\w£]++)""",
    regex.IX,
)
_AUXILIARY = regex.compile(r"\b(?:is|are|was|were|has|have|had|will|would|can|could|may|might|shall|should|must)\b")
_PASSIVE_AUXILIARY = regex.compile(r"\b(?:is|are|was|were|be|been|being)\b")
_ABLE_TO_DECIDE = regex.compile(rf"(?: {_DECIDER} | (?:the\s)?(?:officers?|clerk) ) \b", regex.IX)
_SUBORDINATOR = regex.compile(
    r"""(?r)
        \b (?: (?<=\w\s) (?<!\b(?:and|but|also)\s) that                  # "the advice that", but not "and that"
             | which | who | whose | where | whereby | when | how | why | what | whether | if | once | until
             | although | whil(?:e|st) ) \b""",
    regex.IX,
)
_LINK = regex.compile(r"\b(?:and|but|however)\b|[,&:]|\s[–—-]", regex.IGNORECASE)
_NEW_CLAUSE = regex.compile(r"(?:\band|\bbut|,),?\s(?:that|it)\b", regex.IGNORECASE)
_AND_MORE = regex.compile(rf",?\sand\s(?!(?:that|to)?\W*$)(?!.*\b{_HEARING_VERB}(?<=ed)\b)", regex.IX)
_DIRECTS = regex.compile(r"\b and \s that \s (?:\w+\s){1,5} (?:should|shall) \s (?!be\snoted)", regex.IX)
_OPERATIVE_VERB = regex.compile(rf"\b{OPERATIVE_VERB}(?:s|e?d)?\b", regex.IX)
_OBJECT = r"\s(?:the|an?|its|this(?!\s(?:financial\s)?(?:year|quarter|month|week)\b)|these|it|them)\b"
_TAKES_OBJECT = regex.compile(
    rf"""{_OBJECT} | \s£ | :
    | \s (?: that | to | with | all | both | officers | option | in\sprinciple
           | (?:planning\s)?permission | approval | consent | (?:delegated\s)?authority ) \b""",
    regex.IX,
)
_AFTER_NOUN = regex.compile(  # "support given", "grant income"
    r"""\s* (?: $ | [.,;]
          | (?: of | from | and | in | (?<!pay\s)for | \w+ed | given | paid | made
              | income | funding | awards? | services? ) \b )""",
    regex.VERBOSE,
)
_MAY_BE_VERB = r"""
    (?! (?: that | the | an? | its | their | th[eo]se | this | all | any | both | half | also | then | thus | hence | so
          | as | at | by | i[fn] | o[fn] | for | from | with(?:in|out)? | into | upon | over | under | about | across
          | after | before | since | until | against | between | beyond | through(?:out)? | towards | outside | despite
          | given | once | wh\w+ | how | because | although | therefore | not | is | are | was | were | ha[sd] | have
          | to | via | per | near | around | among | along(?:side)? | behind | above | below | plus | versus
          | and | date | \w+(?:ing|ed|ly) ) \b )"""
_CONTENT_WORD = regex.compile(rf"\s {_MAY_BE_VERB} (?!last\b|earlier\b) \p{{Ll}}", regex.VERBOSE)
# A whole clause before the subject of "be noted", although no list has its verb.
_EARLIER_CLAUSE = regex.compile(
    rf"""
      \s and \s that \s                                                   # "the Clerk reply and that"
    | (?<!\b(?:to|and|the|an?|each|every|this|its))                       # not "for each ward the"
      (?! (?<=ing|ed|\bto\s\w+) \s(?:out|up|off)\s )                      # not "setting out the"
      \s {_MAY_BE_VERB} (?-i:\p{{Ll}}++) (?: {_OBJECT} | \sby\s[£\d] )
      [^;]{{0,120}}? \s and \s the \s                                     # "the Clerk buy a boat and the"
    | , \s with \s [^,;]{{1,120}} \s to \s $                              # "a new lease, with the risks to"
    """,
    regex.IX,
)
_AGREES_TO_NOTE = regex.compile(  # the end of a `FORMULA`, whose verb decides nothing
    rf"\b (?:agree|resolve|decide)[sd]? (?:\s\w+ly)? \W* (?:to|that|as\sfollows|the\sfollowing)? \W* {_ADVERBS} $",
    regex.IX,
)
_CONDITION = regex.compile(r"\w\s(?:after|before|unless|provided)\s")
# Its place shows that a word is a verb, although no list has it: "and raise the rent", "and to buy timber".
_UNLISTED_VERB = regex.compile(
    rf"""
    (?: ^ | \band\s ) (?P<to>to\s)?+
    {_MAY_BE_VERB} (?P<verb>\p{{L}}++)
    (?: (?P<object>{_OBJECT})
      | (?<=\b(?:go|proceed|continue|choose|select|buy|sell|engage|renew|seek|write)) \s  # these are not nouns too
      | (?<=\b(?:transfer|donate)) \s£
      | (?(to) (?<!s) | (?<=\b(?:increase|raise|reduce|freeze|waive|set)) \s (?!(?:in|of|to|out)\b) ) )""",
    regex.IX,
)
_INFINITIVE_AFTER_COMMA = regex.compile(rf",\sto\s{_MAY_BE_VERB}\p{{L}}++{_OBJECT}", regex.IX)  # ", to make the order"
_BEFORE_DOING = regex.compile(rf"\sbefore\s{_ADVERBS}(?P<stem>\p{{Ll}}+)ing{_OBJECT}")
_INFINITIVE = regex.compile(rf"\b(?:will|would|can|could|may|must)\s|\bto\s(?:\p{{Ll}}++{_OBJECT}|be\b)")

# These match backwards, with (?r), from the start of a verb. In the examples, that verb is in brackets.
_JOINED = regex.compile(  # "and [approve]", "and, subject to costs, to [approve]"
    rf"""(?r) (?: \b(?:and|or|but|then) | [,&] ) \s {_ADVERBS} (?:(?:agree|resolve)[sd]?\s(?=to))?
    (?:not\s)? (?:to\s)? (?:not\s)? {_ADVERBS}""",
    regex.IX,
)
_LATER_IT = regex.compile(  # "Budget agreed as it [was noted]", but not "the risks behind it [be noted]"
    r"(?r) \S (?: , | \s(?:and|as|because|but|however|since|so|that|(?:al)?though|whil(?:e|st)) ) \s it \s", regex.IX
)
_PROPOSAL_THAT = regex.compile(  # only these take a subjunctive: "the advice of the Panel that"
    r"""(?r) \b (?: (?:recommend|propos|request|suggest|requir|advi[cs]|deci[ds]|resol|inten|ask|agree)\w{0,8}
                  | motion | view )
    \s [^;]{0,120}? (?<!\b(?:and|but)\s) \bthat\b""",
    regex.IX,
)
_SECOND_OF_PAIR = regex.compile(  # "will consider and [approve]", "was drafted and [approved]"
    r"""(?r) \b (?: (?:will|would|to) \s (?:consider|review|negotiate|finalise|procure|let)
                  | (?:was|were|been|be|being) \s \p{Ll}+ed (?=\s\w+\s\w+ed$) ) \s (?:and|or) \s \w+""",
    regex.VERBOSE,
)
_SHARES_AUXILIARY = regex.compile(  # "be noted and the plan [approved]"
    r"(?r) \b(?:be|is|are|was|were)\s (?:\w+\sand\s)? (?:noted|received) (?: ,?\sand | , ) \s [^;]{3,200}", regex.IX
)
_ENACTS = regex.compile(  # "is hereby [approved]", "and the Committee [approves]"
    rf"(?r) \b (?: is | are | (?:that|and|,)\s{_DECIDER} ) \s {_ADVERBS}", regex.IX
)


def split_statements(text: str) -> Iterator[str]:
    """Yield the parts of a wording that can each have a main verb, without their labels and brackets."""
    for _, sentence in sentences(_BRACKETS.sub("", text)):
        for part in _STATEMENT_BREAK.split(sentence.lstrip("“\"‘' ")):
            if statement := part.strip():
                yield statement


def is_first_verb(statement: str, start: int) -> bool:
    """Return whether only a formula, such as "That the Cabinet agrees to", stands before the verb at an offset."""
    return start < 2 * WINDOW_CHARS and _BEFORE_FIRST_VERB.fullmatch(statement, 0, start) is not None


def is_joined(statement: str, start: int) -> bool:
    """Return whether "and" or a comma joins the verb at an offset to an earlier one."""
    return _JOINED.match(statement, 0, start) is not None


def noting_verb(statement: str) -> regex.Match[str] | None:
    """Return the first main verb of a statement, if it notes, receives or comments on something."""
    return next(filter(_is_main_noting, _NOTING_VERB.finditer(statement, 0, MAX_SUBJECT_CHARS)), None)


def has_act(statement: str) -> bool:
    """Return whether a main verb of a statement does more than note."""
    return _has_act_after(noting_verb(statement), statement)


def own_subjunctives(statement: str, start: int = 0) -> Iterator[regex.Match[str]]:
    """Yield each "be waived" after an offset, unless it only words somebody's proposal: "the advice that it be let"."""
    is_proposed = False
    for found in _SUBJUNCTIVE.finditer(statement, start):
        before = statement[start : found.start()]
        if is_proposed:  # "that it be let and the shed be sold"
            is_proposed = " and " in before and ", and " not in before and not _NEW_CLAUSE.search(before)
        else:
            is_proposed = _awaits_verb(_PROPOSAL_THAT.search(statement, start, found.start()), found.start())
        if not is_proposed:
            yield found
        start = found.end()


def starts_with_act(text: str) -> bool:
    """Return whether a text opens with an active verb of deciding: "That Cabinet approves", "Delegate"."""
    verb = _OPERATIVE_VERB.search(text)
    if verb is None or not is_first_verb(text, verb.start()):
        return False
    word = verb[0].lower()
    may_describe = word.endswith("ed") or word.removesuffix("s") in _NOUNS  # "Delegated decisions", "Grant income"
    return not may_describe or _TAKES_OBJECT.match(text, verb.end()) is not None


def _has_act_after(noting: regex.Match[str] | None, statement: str) -> bool:
    """Whether a main verb does more than note, after the verb of noting if there is one."""
    start = noting.end() if noting else 0  # the subject of "be noted" is inside what is noted
    if noting and noting[0].lower().startswith("be ") and _AND_MORE.match(statement, start):
        return True  # "be noted and that the Clerk reply", "be noted and the rent raised"
    if _DIRECTS.search(statement, start) or _has_unlisted_act(statement, start):
        return True
    if noting and _is_before_deciding(noting):
        return True
    if any(not _ONLY_HEARS.fullmatch(found["verb"]) for found in own_subjunctives(statement, start)):
        return True
    return any(_is_act(verb, statement, noting) for verb in find_predicates(statement) if verb.start >= start)


def _is_before_deciding(noting: regex.Match[str]) -> bool:
    """Whether an account goes on like "noted the objections before approving the plan"."""
    statement = noting.string
    later = _BEFORE_DOING.search(statement, noting.end())
    if later is None or not noting[0].lower().endswith("ed") or noting[0].lower().startswith("be "):
        return False
    between = statement[noting.start() : later.start()]
    if _SUBORDINATOR.search(between) or _INFINITIVE.search(between):  # "noted that officers consult before approving"
        return False
    verbs = (later["stem"], f"{later['stem']}e")
    return any(_OPERATIVE_VERB.fullmatch(verb) and not _ONLY_HEARS.fullmatch(verb) for verb in verbs)


def _is_main_noting(verb: regex.Match[str]) -> bool:
    """Whether a verb of noting is the first main verb. What looks like an aside before it may have the real one."""
    statement = verb.string
    before = statement[: verb.start()]
    if not is_first_verb(statement, verb.end("auxiliary") if verb["auxiliary"] else verb.start()):
        return bool(verb["auxiliary"]) and _is_main_passive(verb)
    if verb[0].lower() == "noting":  # not "Subject to a survey, sell it, noting", or "Noting this we approved it"
        if "," in before or _INFINITIVE_AFTER_COMMA.search(statement, verb.end()):
            return False
        return not _has_act_after(None, statement)
    aside = _AGREES_TO_NOTE.sub("", before)
    return not (starts_with_act(aside) or any(own_subjunctives(aside)) or _has_deciding_clause(aside))


def _has_deciding_clause(words: str) -> bool:
    """Whether the words before a verb of noting state a decision: "The budget was agreed as the risks"."""
    for verb in find_predicates(words):
        if _ONLY_HEARS.fullmatch(verb.verb) or _SUBORDINATOR.search(words, 0, verb.start):
            continue
        if " that " in verb.rest or verb.rest.startswith(":"):  # "It was agreed that the report" leads to the decision
            continue
        has_object = verb.form != "active" or _TAKES_OBJECT.match(verb.rest)  # not "the fees we approved"
        if has_object and _is_act_with_subject(verb, words):
            return True
    return False


def _awaits_verb(opening: regex.Match[str] | None, end: int) -> bool:
    """Whether a subordinate clause has opened, and still lacks its verb at an offset: "the advice that it"."""
    if opening is None or is_first_verb(opening.string, opening.end()):  # "Cabinet agreed that"
        return False
    words = opening.string[opening.end() : end]
    return not (_AUXILIARY.search(words) or _NEW_CLAUSE.search(words))


def _is_main_passive(verb: regex.Match[str]) -> bool:
    """Whether all the words before "be noted" are its subject, however long that is."""
    subject = verb.string[: verb.start()]
    if subject.lower().startswith("to ") or starts_with_act(subject) or any(own_subjunctives(subject)):
        return False
    if _LATER_IT.match(subject) or _has_deciding_clause(subject):
        return False
    subject = subject.removesuffix(", ")  # that comma closes an aside, and starts no second subject
    first = _AUXILIARY.search(subject)
    if first and _LINK.search(subject, first.end()) and not _SUBORDINATOR.search(subject, 0, first.start()):
        return False  # "That the rent is £90 and the survey be noted"
    if (earlier := _EARLIER_CLAUSE.search(subject)) and not _SUBORDINATOR.search(subject, 0, earlier.start()):
        return False
    if verb["auxiliary"].lower() == "be":
        return verb[0].lower().endswith("noted") or _SUBJUNCTIVE.match(verb.string, verb.start()) is not None
    if verb[0].endswith("received") and _CONDITION.search(subject):
        return False
    return not _awaits_verb(_SUBORDINATOR.search(subject), len(subject))  # "pay it once the bill is received"


def _has_unlisted_act(statement: str, start: int) -> bool:
    for found in _UNLISTED_VERB.finditer(statement, start):
        before = statement[max(start, found.start() - WINDOW_CHARS) : found.start()]
        if _INFINITIVE.search(before) or _AUXILIARY.search(before) or " that " in before:
            continue  # it may be joined to a nearer verb
        if " to " in before and not found["object"]:
            continue  # "the letters to tenants and to staff"
        if not (_ONLY_HEARS.fullmatch(found["verb"]) or _NOTING_VERB.match(statement, found.start("verb"))):
            return True
    return False


def _is_act(verb: Predicate, statement: str, noting: regex.Match[str] | None) -> bool:
    """Whether a verb is an act of the meeting, and not a part of what it notes."""
    if _ONLY_HEARS.fullmatch(verb.verb) or statement.lower().rstrip(".") == "carried":
        return False
    is_past = starts_with_past_form(statement[verb.start : verb.end])
    if noting is None and verb.status != "earlier" and is_first_verb(statement, verb.start):
        return is_past or not _is_noun(verb, statement)
    between = statement[max(noting.end() if noting else 0, verb.start - WINDOW_CHARS) : verb.start]
    if is_joined(statement, verb.start):
        return _is_joined_act(verb, statement, noting, between)
    if verb.status in ("earlier", "conditional"):  # "had agreed", "if approved"
        return False
    if is_past and _SHARES_AUXILIARY.match(statement, 0, verb.start) and not _AUXILIARY.search(between):
        return True
    if noting is not None and not _LINK.search(between):
        return False
    return _is_next_step(verb, noting, between) or _is_act_with_subject(verb, statement)


def _is_next_step(verb: Predicate, noting: regex.Match[str] | None, between: str) -> bool:
    """Whether an account goes on from noting to deciding: "noted the errors, and in the end they [agreed]"."""
    if noting is None or noting["auxiliary"] or not noting[0].lower().endswith("ed") or verb.form != "active":
        return False
    return _OPERATIVE_VERB.fullmatch(verb.verb) is not None and _SUBORDINATOR.search(f"noted{between}") is None


def _is_joined_act(verb: Predicate, statement: str, noting: regex.Match[str] | None, between: str) -> bool:
    """Whether a verb after "and" is joined to the verb of noting, and not to one of the words `between` them."""
    printed = statement[verb.start : verb.end]
    if between.lower().strip(", ") in ("", "and"):  # "note and approve"
        return True
    if _SECOND_OF_PAIR.match(between + printed):
        return False
    is_deciding = _OPERATIVE_VERB.fullmatch(verb.verb) is not None  # officers "submit" and "provide" too
    if not starts_with_past_form(printed):
        return not _is_noun(verb, statement) and (is_deciding or not _INFINITIVE.search(between))
    tenses_differ = noting is not None and not noting[0].lower().endswith("ed")
    if tenses_differ and (not is_deciding or _continues_noted_clause(verb, between)):
        return False  # "to note that the Panel met and agreed", "notes the accounts, now published"
    if verb.rest.startswith(" by ") or (verb.status == "earlier" and not _may_have_object(verb, between)):
        return False  # "the savings, approved in May,"
    return is_deciding or not _AUXILIARY.search(between)


def _may_have_object(verb: Predicate, between: str) -> bool:
    """Whether a past form is followed by an object, which after "and" needs no article: "and approved new fees"."""
    if _TAKES_OBJECT.match(verb.rest):
        return True
    return between.endswith(" and ") and _CONTENT_WORD.match(verb.rest) is not None


def _continues_noted_clause(verb: Predicate, between: str) -> bool:
    """Whether a past form can share the subject after "that". A panel can approve fees, but "costs" cannot."""
    _, that, clause = between.partition(" that ")
    if not that:
        return False
    is_passive = _PASSIVE_AUXILIARY.search(clause) is not None and not _TAKES_OBJECT.match(verb.rest)
    return is_passive or _ABLE_TO_DECIDE.match(clause) is not None


def _is_noun(verb: Predicate, statement: str) -> bool:
    """Whether a word such as "grant" or "support" has no object, and so is a noun: "and grant income"."""
    if verb.verb not in _NOUNS or statement.endswith(("to ", "To "), 0, verb.start):
        return False
    return _AFTER_NOUN.match(statement, verb.end) is not None and not _TAKES_OBJECT.match(verb.rest)


def _is_act_with_subject(verb: Predicate, statement: str) -> bool:
    """Whether a verb has a clause of its own: "and the plan is approved", "and Members approved it"."""
    if verb.agent == "other" and verb.form != "active":
        return False
    printed = statement[verb.start : verb.end]
    if verb.form == "operative":  # not the infinitive in "note the plan to approve it"
        is_description = starts_with_past_form(printed) and not has_past_form(printed)  # "is expected", "is closed"
        return verb.status == "stated" and not is_description and _ENACTS.match(statement, 0, verb.start) is not None
    return verb.status == "stated" and verb.form in ("active", "passive") and has_past_form(printed)
