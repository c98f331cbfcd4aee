"""Read the words that decide on a recommendation without repeating it: "that recommendation (b) be deferred"."""

from collections.abc import Iterator
from itertools import zip_longest
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import DAY_WORDS
from agendaparse.grammar.debates.outcome_words import CARRIED, LOST
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.sentences import sentences
from agendaparse.matching.titles import terms_of
from agendaparse.matching.verdicts.records import NO_EVIDENCE, UNCLEAR, NoVerdict, VerdictName
from agendaparse.matching.verdicts.vocabulary import CALL_IN, NO_CHANGE, NUMBER_OF_WORD

MAX_CONTEXT_CHARS = 200  # on each side of the word "recommendation"

_LABEL = r"""(?: \( (?: \d{1,2} | [a-z] | [ivx]{2,4} ) \)
               | \d{1,2} (?:\.\d{1,2}){0,2} (?: [a-z]\b | \ ?\([a-z]\) )? (?![\d%]) \)?
               | (?: [ivx]{2,4} | (?!a\ (?!and\b|be\b|was\b|to\b))[a-z] | one | two | three | four | five
                   | six ) \b (?!['’]) \)? )"""
_LABELS = rf"""(?P<label>{_LABEL})
    (?: (?P<joint> ,\ and\ | ,\ ? | \ and\ | \ &\ | \ to\ | \ ?[-–]\ ? ) (?P<label>{_LABEL}) ){{0,20}}"""
_MEETING = rf"""(?: (?:the\ )? (?: members | (?-i: (?: [A-Z][\w-]{{1,20}}\ ){{0,5}} )
    {BODY_NOUN} ) \b (?!\ member\b) )"""
DECISION_MAKER = r"""(?: the\ (?: leader | mayor | (?: cabinet | executive | lead )\ member | portfolio\ holder )
    (?: \ (?:for|of|in) (?-i: ,? \ (?: [A-Z]\w+ | and | the ) ){1,8} )? )"""  # one person, who may decide alone
_ORDINAL = r"(?P<ordinal> first | second | third | fourth | fifth | sixth | last | final )"
_IN_THE_REPORT = rf"""
    (?: ,? \ (?: as\ )? (?: (?: set\ out | contained | detailed | outlined | listed | printed | stated | shown ) \  )?
        (?: in | within | at | of | on ) \  (?:
          (?: paragraph | para | section ) s? \  (?P<pointer>) {_LABELS}
        | (?: the | this ) \ (?: [\w'’]+\  ){{0,2}}? (?: report | agenda | paper ) \b | page\ \d+ )
        (?: \ and\ (?: the\ | its\ )? (?: addendum | appendices | update | supplement\w* )
            (?: \ report | \ sheet )? )? ,?
      | ,?\ as\ (?: set\ out | printed | presented | submitted | written ) \b (?!\ (?:in|at|below)) | \ above
      | \ therein ){{0,3}}"""
_MENTION = regex.compile(
    rf"""\b (?: (?: all | each ) \ (?:of\ )? )? (?: the\ )?
    (?: (?: officers?['’]?s? | report['’]?s? | original | above | remaining | other | two | three | four | five
          | remainder\ of\ the | rest\ of\ the | (?P<amended> amended | revised ) ) \  ){{0,2}}
    (?: {_ORDINAL} (?: (?:,|\ and)\ {_ORDINAL} ){{0,5}} \  )?
    (?: recommendation (?P<plural>s)? \b (?: \ (?: nos?\.?\ | numbers?\ )? {_LABELS} )?
      | (?<=the\ ) proposals (?= (?:\ \w+){{0,3}} \ in\ the\ report ) )
    {_IN_THE_REPORT}""",
    regex.IX,
)
_TURN = regex.compile(  # between two mentions
    r"""(?ix) ,?\ (?= but\b | subject\ to | except | save\b | with\b | other\ than | apart\ from ) | ;
    | (?P<weak> ,?\ and\ | ,\ )"""
)
_EXCEPTED = regex.compile(r"(?i)\b(?:except(?: for)?|exception of|save(?: for)?|other than|apart from|excluding) $")
_OPENING = rf"""(?ix) (?: ^ \W* | [,:;]\ | \( \w{{1,4}} \)\ | \b (?: and | but | that | resolved | agreed | decided
                     | vote | {BODY_NOUN} | members | taken | hands | did
                     | otherwise | unanimously | accordingly | formally | duly | therefore | then ) \  )"""
_INFINITIVE = rf"(?: (?<! (?: members | {BODY_NOUN} )\ ) to\ )?"
_APPROVE = r"(?: approv(?:e|es|ed) | agree[sd]?(?:\ (?:to|with))? | (?:accept|adopt|support)(?:s|ed)? | endorse[sd]? )"
_VERB_BEFORE = regex.compile(
    rf"""{_OPENING} {_INFINITIVE}
    (?: (?P<rejected> (?: not\ (?:to\ )? | declined?\ to\ ) (?: {_APPROVE} | proceed\ with ) | reject(?:s|ed)?
        | refuse[sd]?
                    | voted\ against )
      | (?P<deferred> (?: defer(?:s|red)? | postponed? ) (?: \ (?:\w+\ )? (?: consideration
          | decision ) \ (?:of|on) )? )
      | (?P<amended> amend(?:s|ed)? | reword(?:ed)? )
      | (?P<adopted> (?<! not\ (?:to\ )? ) (?: {_APPROVE} | approval\ (?:be\ given\ to|of)
          | voted\ (?:unanimously\ )? (?: in\ favour\ of | for ) ) ) ) \ $
    | (?: ^ \W* | \b (?: approved | agreed | resolved ) \W+ )
    (?P<adopted> (?:as\ )? per | in\ (?: accordance | line )\ with ) \ $
    | ^ {DECISION_MAKER} \  (?P<adopted> agreed | approved ) \ $
    | \b (?P<rejected> contrary\ to ) \ $
    | \b (?: (?P<amended> (?<!\bno\ ) (?: amendments? | changes? | addition | modifications? ) \ (?: to | of | in ) )
           | (?P<deferred> deferral\ of ) ) \ $""",
)
_VERB_AFTER = regex.compile(
    rf"""(?ix) ,? (?: \ which )? (?: \ [-–] | : )?
    (?: \ (?: be | being | was | were | is | are | should | therefore | then | duly | hereby | otherwise | declared
        | all | \w+ly
            | and | having\ been | (?:up)?on\ (?: being | a\ vote (?:\ being\ taken)? | a\ show\ of\ hands ) | when
            | (?: moved | proposed | seconded ) (?: \ by (?-i: (?:\ the)? (?:\ [A-Z][\w.'’-]*){{1,4}} ) )?
            | voted\ (?:up)?on | put (?:\ to\ (?:the|a)\ (?:vote|meeting))? | (?: noted | considered ) (?= ,|\ and )
          ) \b ,? ){{0,14}} [ ]
    (?: (?P<rejected> {LOST} | not\ (?:be\ )? (?: {CARRIED} | supported | endorsed | pursued | taken\ forward )
        | refused )
      | (?P<deferred> deferred | postponed | referred\ back | held\ over | withdrawn\b .{{0,80}}?
          \b(?: brought\ back | return | meeting ) )
      | (?P<amended> amended | modified | reworded | revised | changed | altered | replaced | varied | to\ read )
      | (?P<adopted> {CARRIED} | endorsed | supported ) ) \b
    (?! \ by\ (?! \d | (?: an? | the )\ (?: majority | vote | show | meeting ) | majority | \w+\ votes
        | {_MEETING} ) )"""
)
_VERB_OF_TOPIC = regex.compile(  # "in relation to recommendation (b), to defer a decision"
    r"""(?ix) ,?\ (?:to\ |that\ )?
    (?: (?P<deferred> defer | (?:\w+\ ){1,2}be\ deferred ) | (?P<rejected> take\ no\ action ) ) \b"""
)
_TOPIC = regex.compile(r"(?i)\b(?:in (?:relation to|respect of)|(?:with regard|as) to|regarding|on) $")
_OWN_VERB = regex.compile(r" (?:was|were|is|are|did|had|need(?:s|ed)?)\b")  # "agreed the recommendations were weak"
_AS_AMENDED = regex.compile(r"(?i),? \(?as (?:amended|revised|modified)\)?,?")
_SUBJECT = regex.compile(
    rf"{_OPENING} (?: (?:\w+\ )? (?: consideration | decision ) \ (?:of|on) \  | subject\ to\ | with\ )? $"
)
_CHANGE = regex.compile(
    rf"""(?ix) \b (?! {CALL_IN} ) (?: subject\ to | provid(?:ed|ing)\ that | proviso | on\ condition
        | amended | amendments? | in\ (?:principle|part) ) \b"""
)
_RIDER = regex.compile(
    rf"""{_CHANGE.pattern} | \b (?: provid(?:ed|ing) | condition | except | exception | save | but | amend\w*
        | modifi\w+ | chang\w+ | with\ the | apart\ from | other\ than | only | insofar ) \b"""
)
_ADDITION = regex.compile(
    r"(?i)\b(?:additional|further|extra|new|addition of (?:an?|the following)) (?:recommendation|resolution)"
)
_OF_ANOTHER = regex.compile(
    r"(?i) (?:of|from|made by|by|in) (?!\d|a (?:vote|majority|show)|full\b|princ|part\b|their ent)"
)
_NOT_TODAY = regex.compile(
    r"""(?ix) \b (?: had | if | whether | would | should | could | previous\w* | last\ (?:meeting|month|year)
        | its\ meeting
        | amendment | mov(?:ed|ing)\ (?:that|to)
        | (?: proposed | proposal | motion )\ (?:that|to) | asked | urged | suggested | said | felt
        | be ) \b"""
)
_AS_RECOMMENDED = regex.compile(
    r"""(?ix) \W* (?: (?: decision | resolved ) \W+ )? (?: approved | agreed ) \W*
    | \W* (?: (?: approved | agreed ) ,?\  )?
      as\ (?: recommended | (?: set\ out | detailed )\ in\ the\ (?:\w+\ )? report ) \W*"""
)
_OPENS_AN_ACT = regex.compile(
    rf"""(?ix) (?: (?: (?:up)?on | after | following | having | when ) \b [^,]{{0,80}}
        (?: , | vote | taken | hands ) \  )?
    (?: {_MEETING} | {DECISION_MAKER} \ (?: agreed | approved ) | it\ was | an?\ (?:\w+\ )? vote
      | (?: all\ (?:of\ )? )? (?: the\ (?:[\w'’]+\ )? )? recommendation )"""
)
_MOVED_BEFORE = regex.compile(r"(?: moved | proposed | seconded ) \ $", regex.IX)
_ONLY_MOVERS = regex.compile(
    rf"""(?x) (?: ,? \ (?: and | by | duly | formally | it | the | they | this | these | was | were | which
        | unanimously | [A-Z][\w.'’-]* | {CARRIED} | (?P<verb> moved | proposed | seconded ) ) )* \.?"""
)
_ENDS_HEADING = regex.compile(r"\W*$|\W+\p{Lu}")
_NAMED_BODY = regex.compile(r"(?:[A-Z][\w-]{1,20} ){1,5}(?:Committee|Panel|Board|Group|Council|Forum|Commission)\b")
_REPORTS_A_CHANGE = regex.compile(
    r"(?i)\b(?:(?<!\bbe )(?:withdrew|withdrawn|amended|revised|corrected|deleted|removed)|should (?:\w+ )?read)\b"
)
_VERDICT_NAMES: tuple[VerdictName, ...] = ("rejected", "deferred", "amended", "adopted")


class Reference(NamedTuple):
    """A statement on some recommendations, or on all.

    Attributes:
        verdict: What it does with them. It is unclear if it only sets them apart, or does not say how it changes them.
        sentence: The sentence that it is in.
        labels: The labels that it names, with "to" between the ends of a range.
        positions: The places that it names, as indexes: -1 for "the last recommendation".
        is_pointer: Whether the labels are those of paragraphs, which may just be where the recommendations are.
    """

    verdict: VerdictName | NoVerdict
    sentence: str
    labels: tuple[str, ...] = ()
    positions: tuple[int, ...] = ()
    is_pointer: bool = False


def mentions_recommendation(text: str) -> bool:
    """Return whether a text has the word "recommendation"."""
    return "recommendation" in text.lower()


def sentences_of_lines(text: str) -> Iterator[str]:
    """Yield the sentences of a minute, in which a line is a paragraph."""
    for line in text.splitlines():
        for _, sentence in sentences(line):
            yield sentence


def references_in_decision(text: str) -> Iterator[Reference]:
    """Yield the statements of a decision on recommendations."""
    if _AS_RECOMMENDED.fullmatch(text):
        yield Reference("adopted", text)
    elif mentions_recommendation(text) or "proposals" in text:
        for _, sentence in sentences(text):
            yield from _references(sentence)


def references_in_motion(text: str) -> Iterator[Reference]:
    """Yield the statements of a motion on recommendations. The heading "Recommendation 5." moves that one."""
    mention = _MENTION.match(text)
    if mention and _is_numbered(mention) and _ENDS_HEADING.match(text, mention.end()):
        yield _reference("adopted", text, mention)
    else:
        yield from references_in_decision(text)


def references_in_narrative(sentence: str, names: str) -> Iterator[Reference]:
    """Yield the statements of a sentence that report what this meeting did. `names` has its council and committee."""
    if _OPENS_AN_ACT.match(sentence) and is_about_this_meeting(sentence, names):
        yield from _references(sentence)
    elif _REPORTS_A_CHANGE.search(sentence):  # "The Leader withdrew recommendation 2"
        for mention in filter(_is_numbered, _MENTION.finditer(sentence)):
            yield _reference(UNCLEAR, sentence, mention)


def recommendations_moved(sentence: str) -> Iterator[Reference]:
    """Yield the statement of a sentence that somebody moved recommendations as they stood."""
    mention = _MENTION.search(sentence)
    if mention is None or mention["amended"]:
        return
    before = sentence[: mention.start()]
    rest = _ONLY_MOVERS.fullmatch(sentence, mention.end())
    if rest and (_MOVED_BEFORE.search(before) if before else rest["verb"]):
        yield _reference("adopted", sentence, mention)


def is_about_this_meeting(sentence: str, names: str) -> bool:
    """Return whether a sentence is about neither a wish, nor another day, nor another body."""
    return not (_NOT_TODAY.search(sentence) or names_another_body(sentence, names))


def names_another_body(sentence: str, names: str) -> bool:
    """Return whether a sentence names a body other than the council and the committee in `names`."""
    return any(terms_of(body) - {"committee"} - terms_of(names) for body in _NAMED_BODY.findall(sentence))


def _references(sentence: str) -> Iterator[Reference]:
    mentions = list(_MENTION.finditer(sentence))
    start = 0
    for mention, following in zip_longest(mentions, mentions[1:]):
        end = _turn(sentence, mention.end(), following.start()) if following else len(sentence)
        before = sentence[max(start, mention.start() - MAX_CONTEXT_CHARS) : mention.start()]
        after = sentence[mention.end() : min(end, mention.end() + MAX_CONTEXT_CHARS)]
        start = end
        verdict = _verb_around(before, after)
        if verdict == "adopted":
            rest = sentence[end : end + MAX_CONTEXT_CHARS]
            verdict = "amended" if mention["amended"] else _approval(before, after, rest, following)
        if verdict is not NO_EVIDENCE:
            yield _reference(verdict, sentence, mention)
        elif _is_numbered(mention):  # something unknown is done with it, such as deleting it
            yield _reference(UNCLEAR, sentence, mention)


def _is_numbered(mention: regex.Match[str]) -> bool:
    return bool(mention["label"] or mention["ordinal"])


def _reference(verdict: VerdictName | NoVerdict, sentence: str, mention: regex.Match[str]) -> Reference:
    positions = tuple(DAY_WORDS.get(word.lower(), 0) - 1 for word in mention.captures("ordinal"))
    return Reference(verdict, sentence, _labels(mention), positions, mention["pointer"] is not None)


def _turn(sentence: str, start: int, end: int) -> int:
    """Where the words on one mention end and those on the next begin."""
    turns = list(_TURN.finditer(sentence, start, end))
    strong = (turn for turn in turns if not turn["weak"])
    return next(strong, turns[-1]).start() if turns else end


def _verb_around(before: str, after: str) -> VerdictName | NoVerdict:
    """What the words around a mention do with the report's recommendations."""
    if _OF_ANOTHER.match(after):
        return NO_EVIDENCE
    rest = _AS_AMENDED.sub("", after, count=1)
    is_subject = _SUBJECT.search(before) or _EXCEPTED.search(before) or after.startswith(", which w")
    verbs = (
        _VERB_AFTER.match(rest) if is_subject else None,
        None if _OWN_VERB.match(after) else _VERB_BEFORE.search(before),
        _VERB_OF_TOPIC.match(rest) if _TOPIC.search(before) else None,
    )
    verb = next(filter(None, verbs), None)
    return next(name for name in _VERDICT_NAMES if verb.groupdict().get(name)) if verb else NO_EVIDENCE


def _approval(before: str, after: str, rest: str, following: regex.Match[str] | None) -> VerdictName | NoVerdict:
    """What an approval amounts to with its riders. A change to a numbered clause, or a new clause, is no rider."""
    if _ADDITION.search(after + rest) and not _AS_AMENDED.search(after):
        return "adopted"
    if following and _is_numbered(following):
        rest = ""
    context = NO_CHANGE.sub("", before + after + rest)
    if _CHANGE.search(context):
        return "amended"
    return UNCLEAR if _RIDER.search(context) else "adopted"


def _labels(mention: regex.Match[str]) -> tuple[str, ...]:
    parts = sorted(
        (start, text)
        for group in ("label", "joint")
        for start, text in zip(mention.starts(group), mention.captures(group), strict=True)
    )
    texts = (regex.sub(r"[() ]", "", text.lower()) for _, text in parts)
    plain = ("to" if text in ("-", "–") else str(NUMBER_OF_WORD.get(text, text)) for text in texts)
    return tuple(text for text in plain if text not in (",", "and", ",and", "&"))
