"""Read the words that decide on a recommendation without repeating it: "that recommendation (b) be deferred"."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import DAY_WORDS
from agendaparse.grammar.debates.outcome_words import CARRIED, LOST
from agendaparse.grammar.meetings.nouns import BODY_NOUN
from agendaparse.grammar.sentences import sentences
from agendaparse.matching.titles import terms_of
from agendaparse.matching.verdicts.records import AskedClause, VerdictName
from agendaparse.matching.verdicts.vocabulary import NO_CHANGE

MAX_CONTEXT_CHARS = 200  # on each side of the word "recommendation"

_LABEL = r"""(?: \( (?: \d{1,2} | [a-z] | [ivx]{2,4} ) \)
               | \d{1,2} (?:\.\d{1,2}){0,2} (?: [a-z]\b | \ ?\([a-z]\) )? (?![\d%]) \)?
               | (?: [ivx]{2,4} | (?!a\ (?!and\b|be\b|was\b|to\b))[a-z] | one | two | three | four | five
                   | six ) \b (?!['’]) \)? )"""
_LABELS = rf"""(?P<label>{_LABEL})
    (?: (?P<joint> ,\ and\ | ,\ ? | \ and\ | \ &\ | \ to\ | \ ?[-–]\ ? ) (?P<label>{_LABEL}) ){{0,20}}"""
_MEETING = rf"""(?: (?:the\ )? (?: members | (?-i: (?: [A-Z][\w-]{{1,20}}\ ){{0,5}} )
    {BODY_NOUN} ) \b (?!\ member\b) )"""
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
_AS_AMENDED = regex.compile(r"(?i),? \(?as (?:amended|revised|modified)\)?,?")
_SUBJECT = regex.compile(
    rf"{_OPENING} (?: (?:\w+\ )? (?: consideration | decision ) \ (?:of|on) \  | subject\ to\ | with\ )? $"
)
_CHANGE = regex.compile(
    r"""(?ix) \b (?: subject\ to (?!\ (?:the\ )?call) | provid(?:ed|ing)\ that | proviso | on\ condition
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
    r"""(?ix) \W* (?: (?: approved | agreed ) ,?\  )?
    as\ (?: recommended | (?: set\ out | detailed )\ in\ the\ (?:\w+\ )? report ) \W*"""
)
_OPENS_AN_ACT = regex.compile(
    rf"""(?ix) (?: (?: (?:up)?on | after | following | having | when ) \b [^,]{{0,80}}
        (?: , | vote | taken | hands ) \  )?
    (?: {_MEETING} | it\ was | an?\ (?:\w+\ )? vote
      | (?: all\ (?:of\ )? )? (?: the\ (?:[\w'’]+\ )? )? recommendation )"""
)
_MOVED_BEFORE = regex.compile(r"(?: moved | proposed | seconded ) \ $", regex.IX)
_ONLY_MOVERS = regex.compile(
    r"""(?x) (?: ,? \ (?: and | by | duly | formally | it | the | this | was | were | which | [A-Z][\w.'’-]*
        | (?P<verb> moved | proposed | seconded ) ) )* \.?"""
)
_NAMED_BODY = regex.compile(r"(?:[A-Z][\w-]{1,20} ){1,5}(?:Committee|Panel|Board|Group|Council|Forum|Commission)\b")
_REPORTS_A_CHANGE = regex.compile(
    r"(?i)\b(?:(?<!\bbe )(?:withdrew|withdrawn|amended|revised|corrected|deleted|removed)|should (?:\w+ )?read)\b"
)
_NUMBERS = {"one": "1", "two": "2", "three": "3", "four": "4", "five": "5", "six": "6"}


class Reference(NamedTuple):
    """A statement on some recommendations, or on all.

    Attributes:
        verdict: What it does with them; None if it only sets them apart, or changes them in a way that it does not say.
        sentence: The sentence that it is in.
        labels: The labels that it names, with "to" between the ends of a range.
        positions: The places that it names, as indexes: -1 for "the last recommendation".
        is_pointer: Whether the labels are those of paragraphs, which may just be where the recommendations are.
        is_understood: False if it does something unknown with numbered clauses, such as delete them.
    """

    verdict: VerdictName | None
    sentence: str
    labels: tuple[str, ...] = ()
    positions: tuple[int, ...] = ()
    is_pointer: bool = False
    is_understood: bool = True


def references_in_decision(text: str) -> Iterator[Reference]:
    """Yield the statements of a decision or a motion on recommendations."""
    lower = text.lower()
    if _AS_RECOMMENDED.fullmatch(text):
        yield Reference("adopted", text)
    if "recommendation" in lower or "the proposals" in lower:
        for _, sentence in sentences(text):
            yield from _references(sentence)


def references_in_narrative(text: str, names: str) -> Iterator[Reference]:
    """Yield the statements of a minute that report what this meeting did. `names` has its council and committee."""
    lines = (line for line in text.splitlines() if "ecommendation" in line)
    for sentence in (sentence for line in lines for _, sentence in sentences(line) if "ecommendation" in sentence):
        if _is_act_of_meeting(sentence, names):
            yield from (found for found in _references(sentence) if found.verdict or found.labels)
        elif _REPORTS_A_CHANGE.search(sentence):
            yield from _set_apart(sentence)


def _set_apart(sentence: str) -> Iterator[Reference]:
    """The numbered recommendations of a sentence such as "The Leader withdrew recommendation 2"."""
    for mention in _MENTION.finditer(sentence):
        if mention["label"] or mention["ordinal"]:
            yield _reference(None, sentence, mention)._replace(is_understood=False)


def recommendations_moved(text: str) -> Iterator[Reference]:
    """Yield the statements of a minute that somebody moved recommendations as they stood."""
    for line in text.splitlines():
        for _, sentence in sentences(line):
            mention = _MENTION.search(sentence)
            rest = mention and not mention["amended"] and _ONLY_MOVERS.fullmatch(sentence, mention.end())
            if mention and rest:
                before = sentence[: mention.start()]
                if _MOVED_BEFORE.search(before) if before else rest["verb"]:
                    yield _reference("adopted", sentence, mention)


def _is_act_of_meeting(sentence: str, names: str) -> bool:
    """Whether a sentence is about neither a wish, nor another day, nor another body or a few members."""
    if _NOT_TODAY.search(sentence) or not _OPENS_AN_ACT.match(sentence):
        return False
    return all(terms_of(body) - {"committee"} <= terms_of(names) for body in _NAMED_BODY.findall(sentence))


def _references(sentence: str) -> Iterator[Reference]:
    mentions = list(_MENTION.finditer(sentence))
    start = 0
    for index, mention in enumerate(mentions):
        following = mentions[index + 1] if index + 1 < len(mentions) else None
        end = _turn(sentence, mention.end(), following.start()) if following else len(sentence)
        before = sentence[max(start, mention.start() - MAX_CONTEXT_CHARS) : mention.start()]
        after = sentence[mention.end() : min(end, mention.end() + MAX_CONTEXT_CHARS)]
        start = end
        is_numbered = bool(mention["label"] or mention["ordinal"])
        is_read, verdict = _read(before, after)
        if is_read or is_numbered:
            is_understood = is_read or _EXCEPTED.search(before) is not None
            if verdict == "adopted":
                verdict = "amended" if mention["amended"] else _approval(before, after, sentence[end:], following)
            yield _reference(verdict, sentence, mention)._replace(is_understood=is_understood)


def _reference(verdict: VerdictName | None, sentence: str, mention: regex.Match[str]) -> Reference:
    positions = tuple(DAY_WORDS.get(word.lower(), 0) - 1 for word in mention.captures("ordinal"))
    return Reference(verdict, sentence, _labels(mention), positions, mention["pointer"] is not None)


def _turn(sentence: str, start: int, end: int) -> int:
    """Where the words on one mention end and those on the next begin."""
    turns = list(_TURN.finditer(sentence, start, end))
    strong = (turn for turn in turns if not turn["weak"])
    return next(strong, turns[-1]).start() if turns else end


def _read(before: str, after: str) -> tuple[bool, VerdictName | None]:
    """Whether the words around a mention decide on the report's recommendations, and how."""
    if _OF_ANOTHER.match(after):
        return False, None
    rest = _AS_AMENDED.sub("", after, count=1)
    verb = None
    if _SUBJECT.search(before) or _EXCEPTED.search(before) or after.startswith(", which w"):
        verb = _VERB_AFTER.match(rest)
    verb = verb or _VERB_BEFORE.search(before) or (_TOPIC.search(before) and _VERB_OF_TOPIC.match(rest))
    if not verb:
        return False, None
    names: Sequence[VerdictName] = ("rejected", "deferred", "amended", "adopted")
    return True, next(name for name in names if verb.groupdict().get(name))


def _approval(before: str, after: str, rest: str, following: regex.Match[str] | None) -> VerdictName | None:
    """What an approval amounts to with its riders. A change to a numbered clause, or a new clause, is no rider."""
    rest = rest[:MAX_CONTEXT_CHARS]
    if _ADDITION.search(after + rest) and not _AS_AMENDED.search(after):
        return "adopted"
    is_located = following is not None and bool(following["label"] or following["ordinal"])
    context = NO_CHANGE.sub("", before + after + ("" if is_located else rest))
    if _CHANGE.search(context):
        return "amended"
    return None if _RIDER.search(context) else "adopted"


def _labels(mention: regex.Match[str]) -> tuple[str, ...]:
    parts = sorted(
        (start, text)
        for group in ("label", "joint")
        for start, text in zip(mention.starts(group), mention.captures(group), strict=True)
    )
    texts = (regex.sub(r"[() ]", "", text.lower()) for _, text in parts)
    plain = ("to" if text in ("-", "–") else _NUMBERS.get(text, text) for text in texts)
    return tuple(text for text in plain if text not in (",", "and", ",and", "&"))


def clauses_named(reference: Reference, clauses: Sequence[AskedClause]) -> list[AskedClause] | None:
    """Return the clauses of one recommendation that a statement names, or None if it is about all of them."""
    if reference.positions:
        return [clauses[index] for index in reference.positions if index < len(clauses)]
    labels = [(clause.label or "").lower() for clause in clauses]
    found = [_index_of(label, labels) for label in reference.labels]
    named = {index for index in found if index is not None}
    for first, joint, last in zip(found, reference.labels[1:], found[2:], strict=False):
        if joint == "to" and first is not None and last is not None:
            named.update(range(first, last))
    if reference.is_pointer:
        is_section = len(found) == 1 and not any("." in labels[index] for index in named)  # "in section 2" has them all
        if is_section or len(named) in (0, len(clauses)):
            return None
    return [clauses[index] for index in sorted(named)] if found else None


def _index_of(label: str, labels: Sequence[str]) -> int | None:
    """The place of the one clause with a label. "2" may be the clause "3.2", and "4b" the clause "b"."""
    letter = label.lstrip("0123456789.")
    same = [index for index, own in enumerate(labels) if own == label]
    same = same or [index for index, own in enumerate(labels) if own.endswith(f".{label}") or own == letter != ""]
    return same[0] if len(same) == 1 else None
