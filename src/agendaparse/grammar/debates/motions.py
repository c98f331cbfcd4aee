"""Find who moved and seconded what, and in which words.

A move is formal if it has a seconder, the verb "moved", or a noun such as "motion" or "amendment". "Cllr Ash proposed
a site visit" is informal: it becomes a motion only if it is seconded or voted on later.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.labels import before_actions
from agendaparse.grammar.debates.move_cues import (
    MAX_CHARS_BEFORE_CUE,
    NO_SECONDER,
    NO_SECONDER_NEARBY,
    MoveCue,
    find_move_cues,
)
from agendaparse.grammar.debates.movers import Act, Movers, find_movers
from agendaparse.grammar.debates.nominations import nominee_in
from agendaparse.grammar.debates.outcome_words import OUTCOME
from agendaparse.grammar.debates.questions import Aim, QuestionKind, aim_of, group_in, question_named
from agendaparse.grammar.debates.voters import is_known
from agendaparse.grammar.decisions.predicates import is_dated
from agendaparse.grammar.meetings.nouns import BODY_NOUN, OWN_BODY
from agendaparse.grammar.names.parse import PersonText, starts_with_person
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.sentences import last_sentence, sentence_end
from agendaparse.grammar.vocabulary import cached

MotionKind = Literal["original", "amendment", "substantive", "procedural"]
"""The kinds of motion of the data model."""

MAX_ANNOUNCEMENT_CHARS = 220  # characters between the movers and the "as follows:" that announces the wording
OBJECT_WINDOW = 90  # characters after the movers in which the minutes say what kind of question is moved

_QUOTES = "“”\"'‘’"
_CLOSURE = regex.compile(
    r"""
      \b(?:question|motion|amendment|vote|matter)\b[^.;]{0,60}?\bbe\s+(?:now\s+)?put\b(?!\s+(?:on|forward|in|out|before))
    | \b(?:move|moving|proceed|go)\s+(?:straight\s+|directly\s+)?to\s+(?:the|a)\s+vote | \bvote\s+be\s+now\s+taken
    | \bclosure\s+motion | ^(?:the\s+)?closure\W*$
    """,
    regex.IX,
)
_DEFERRAL = regex.compile(
    r"""\b (?:matter|item|debate|consideration|question) \s+ (?:\w+\s+){0,4}?
        be \s+ (?:now\s+)? (?:deferred|adjourned)  # "that the debate be now adjourned"
    """,
    regex.IX,
)
_CONDUCT = regex.compile(
    r"""
      next\s+business | procedural\s+motion | be\s+not\s+further\s+heard | guillotine
    | recorded\s+vote\s+be\s+(?:taken|held)
    | (?:standing\s+orders?|rules?)\s+(?:\S+\s+){0,4}?be\s+(?:temporarily\s+)?(?:suspended|set\s+aside|waived)
    | suspen\w+\s+(?:of\s+)?(?:the\s+)?(?:standing\s+order|(?:council\s+)?procedure\s+rule)
    | (?:meeting|debate|council)\s+(?:be\s+|stand\s+|do\s+)?(?:now\s+)?adjourn | adjourn\s+the\s+(?:meeting|debate)
    | (?:press|public)\s+(?:and\s+(?:press|public)\s+)?be\s+excluded
    | exclu(?:de|sion\s+of)\s+(?:the\s+)?(?:press|public)
    | (?:meeting|session|sitting)\s+(?:be\s+)?(?:extended|continue) | extend\s+the\s+(?:meeting|sitting|time)
    | (?:vary|change)\s+the\s+order | order\s+of\s+(?:the\s+)?(?:agenda|business)\s+be
    """,
    regex.IX,
)
_VERB_CONTEXT = regex.compile(  # what a finite verb, or the label of a mover, comes after
    r"""(?r)
    (?: ^ | \p{Lu}[\p{L}'’.-]{0,30},?\s | [.,;:)(&–-]\s? | \d\s
      | \b(?:then|also|had|has|was|were|been|and|\w{2,20}ly|further|it|therefore|s?he|who)\s )$""",
    regex.VERBOSE,
)
_QUESTION = r"""
    (?: (?: an? | the | this | following | further | second | third | substantive | original | above | procedural
          | alternative | friendly | closure | counter | budget | report
          | officers?['’]?s? | her | his | their | its )\s+ ){0,4}
    (?: amendment | motion | recommendations? | proposal | proposition | resolution | closure
      | (?:\w+\sand\s)? adoption                                        # "receipt and adoption"
      | approval | refusal | deferral | acceptance | report(?=\s*[.,;]|\s+(?:and|to\s(?:the|a)\svote)\b|$) )\b"""
_QUESTION_NEXT = regex.compile(rf",?\s+(?:as\s+)?{_QUESTION}", regex.IX)
_ACT_NEXT = regex.compile(  # says what is moved, unlike "adoption of the report": "approval of the accounts"
    rf"\s(?:the\s)?(?:approval|adoption|acceptance|refusal|deferral|nomination)\sof\s(?!{_QUESTION})", regex.IX
)
_QUESTION_BEFORE = regex.compile(  # "A motion to let the hall was", "The amendment was"
    rf"""(?P<question>\b{_QUESTION}|\b(?:report|item)\b)
    (?: \s(?P<wording>(?:to|that)\s.{{3,400}}?) | (?!,\s(?:the|it)\s)[^.]{{0,60}}? )
    (?P<verb>,?\s(?:was|were|had\sbeen)) \s(?:\w+\s){{0,2}}$""",
    regex.IX,
)
_NO_SUBJECT_BEFORE = regex.compile(  # "It was moved by", "Amendment: moved by"
    r"(?:^\W*(?:(?:\w+\s)?amendment\W*|motion\W*)?|\b(?:it|this)\s(?:was|is)\s(?:\w+\s){0,2})$", regex.IX
)
_THAT_OR_COLON = regex.compile(r"(?:,?\s(?:that\b|[“\"])|(?:\sthe\sfollowing)?\s?:)", regex.IX)
_OBJECT_NEXT = regex.compile(  # of "proposed" as a verb: "to sell", "selling", "a sale", "Cllr Ash"
    r",?\s(?:\p{Ll}+ing\b|(?:to|an?|the|they|it|we|this|these)\s|\p{Lu})"
)
_APPROVING = ("approved", "accepted", "adopted")
_DECIDED = regex.compile(rf",[^.]{{0,30}}\b(?:resolved|agreed)\b|{NO_SECONDER_NEARBY}", regex.IX)
_ANNOUNCES = regex.compile(
    rf"""(?r)
    (?: \b(?:as\s+follows?|following|that|to|namely) \s* [:;–-]* | : \s* [-–—]*
      | \bthat\s(?:the\s|this\s)?(?:{OWN_BODY}|{BODY_NOUN}) [.;,]?  # a subject whose verbs are in the clauses below
    ) \s* $""",
    regex.IX,
)
_LEADS_INTO_LIST = regex.compile(  # "to grant it with the following conditions:"
    r"(?!.*\b(?:motion|amendment|recommendations?|resolution)\b)(?:that|to)(?:\s\S+){5}"
)
_NOUN_PHRASE = rf"""  # but not a verb: "part fund", "board up"
    (?: the | an? | this | that | these | its | his | her | their | recommendations? | resolution | motion
      | (?:full\s)?council | (?=(?-i:\p{{Lu}}))(?:{BODY_NOUN}|{ANY_TITLE})
      | (?:paragraph|part|point|item|minute)s?(?=\s\(?\d) )\b"""
_WORDING = regex.compile(
    rf"""
    (?:\)(?=\s(?:that|to)\s)|[\s,;:]*) \s? (?:(?:as|by\s+way\s+of)\s+an?\s+(?:\w+\s+)?(?:amendment|motion)[\s,:]*)?
    (?:(?:(?:an?|the)\s+(?:\w+\s+)?)?(?:motion|amendment|recommendation|proposal|resolution)s?\b[^:“"]{{0,120}}?)?
    (?: [:;]\s*[-–—]*\s* | [-–—]\s+(?=(?:that|to)\s) | (?=[“"]|\b[fb]od\b|\by\s+dyl)
      | (?=\b(?:delet|omit+|remov|replac)(?:e|ing)?\s[^:“"]{{0,40}}[“"])   # the quoted words are to go
      | (?=\bthat\b)(?!(?<=\w\s)that\s(?:was|were|had)\s)                # not "the motion that was circulated"
      | (?=\bto\s)(?<!\b(?:put|referred|votes?,?|by\s\w+)\s)            # not "put to the vote", "by 4 to 2"
        (?!to\s{_NOUN_PHRASE}) )                                         # not "an amendment to the recommendation"
    (?P<wording>.+)""",
    regex.IX | regex.DOTALL,
)
_LINK_TO_SECONDER = regex.compile(  # "that the fee be £5|, and this was| seconded by"
    r"""(?r) (?: [\s,.;:&/(–—-] | \b(?:and|ac|it|this|which|who|was|were|being|duly|formally|then|with\sa)\b
              | \b(?:the|this)\s(?:motion|amendment|proposal|proposition|nomination)(?=\swas\b) )* $""",
    regex.IX,
)
_NO_WORDING = regex.compile(r"\W*(?:(?:it|this|them|that|these|as\s\w+|at\s.{0,30}|the\sfollowing|\(.*)\W*)?", regex.IX)
_WORDING_AFTER_OUTCOME = regex.compile(  # "... seconded by B and resolved that the fee be £5"
    rf"""
    \)?\s*(?:[,;]\s*)?
    (?: (?:and\s+)? (?:it\s+was\s+|(?:the\s+)?(?i:{OWN_BODY}|members)\s+)?
        (?:(?:\(?unanimously\)?|all|by\s(?:a\s)?majority(?:\s\w+)?)\s+)?
        (?:resolved|agreed|carried|RESOLVED|AGREED)\b (?:\s+(?:by\s+all|unanimously)\b)?
      | (?:gyda|ac?\s+roedd|a)\s+(?:ph?awb\s+(?:arall\s+)?yn\s+gyt[uû]n|chytunwyd|chymeradwywyd)
        (?:\s+yn\s+unfrydol)?\b )
    (?:,?\s+(?P<wording>(?:that|(?:not\s+)?to|[bf]od|y\s+dyl\w+)\s.+))?""",
    regex.VERBOSE,
)
_OUTCOME = rf"(?:\w+ly\s+|then\s+)?(?:not\s+)?(?i:{OUTCOME}|withdrawn|supported)\b"
_OUTCOME_AS_PREDICATE = regex.compile(  # "to let the hall was lost"
    rf"\s*,?\s+(?:(?:was|were|is)\s+{_OUTCOME}|(?:(?:died|fell|failed)\sfor\s|\w+ed\s(?=no\s))?(?x:{NO_SECONDER})).*"
)
_OUTCOME_AS_CLAUSE = regex.compile(  # "that the hall be let and this was carried"
    r"\s*[,–-]?\s+(?:(?:(?:and|but)\s+)?(?:this|it|[Tt]h(?:e|is)\s+(?:motion|proposal|resolution))|(?<=,\s)which)"
    r"\s+was\s+"
    rf"(?:{_OUTCOME}|(?:\w+ly\s+)?(?i:resolved|seconded|confirmed\s+by\s+all)).*"
    r"|,?\s(?:which(?:\smotion|\samendment)?|and|but),?\s(?:(?:up)?on\sbeing|when)\sput\b.*"
    rf"|(?:,?\s+(?:but|and),?\s[^.]{{0,40}}|(?:[,;]|\s[-–])\s(?:\w+\s){{0,3}})(?x:{NO_SECONDER}|\ba\sseconder).*"
    r"|(?:;|\s[-–—]|,(?=\sthere\sbeing))\s.{0,120}?\bwas\s(?:\w+\s){0,2}(?:elected|appointed)(?:\sunopposed)?\.?$"
    r"|[,;]\s(?i:all\s(?:in\sfavour|agreed)|carried(?:\sunanimously|\sby\s[^.]{3,40})?)\.?$"
)
_ONLY_NAMES_QUESTION = regex.compile(  # "an additional recommendation", "the Cabinet's proposals in the report"
    rf"""\s* (?:an?|the|his|her|their) \s (?:(?!to\b|for\b)[\w'’-]+\s){{0,3}}?
        (?:amendment|motion|recommendation|proposal)s? (?!.*\bbe\s)
        (?: \W*$ | ,?\s(?:as|in|set\sout|contained|from|to(?=\s{_NOUN_PHRASE}))\b )""",
    regex.IX,
)
_CHANGES_WORDING = regex.compile(
    r"""
      \bthat\s+the\s+(?:words?|figures?|following\s+words?|sum)\b.{1,200}
      \b(?:added|deleted|inserted|substituted|replaced|removed|amended)\b   # that the words "by June" be added
    | ^\W*(?:to\s+amend\s+the\s+motion|that\s+the\s+motion\s+be\s+amended)
    """,
    regex.IX,
)
_MOTION_TO_AMEND = regex.compile(  # but not "a motion to amend the standing orders"
    r"(?:an?\s(?:motion|proposal)\s)?to\samend(?:\W*$|\sthe\s(?:\w+\s)?(?:motion|recommendations?|proposal)\b)",
    regex.IX,
)
_CALLED_AMENDMENT = regex.compile(
    r"""  (?: ^\W* | \bas\s+ | \bway\s+of\s+ )
          (?: an | the\s+following | a\s+\w+ ) \s+ (?:\w+\s+)? amendment \b  # "A further amendment", "as an amendment"
        | ^\W* (?: as\s+ | by\s+way\s+of\s+ )? amendment \b                  # "By way of amendment"
        | ^the \s amendment \s was \s (?:\w+ly\s)? \w+ [\s,;(–-]* $          # "The amendment was duly lost, "
    """,
    regex.IX,
)
_RECALLED = regex.compile(  # "the motion, as proposed by", "having been moved by"
    r"(?:\b(?:motion|amendment|proposal|recommendations?),?\s+(?:as\s+)?|\b(?:having|had)\s+been\s+(?:\w+ly\s+)?)$",
    regex.IGNORECASE,
)
_UP_TO_MOVER = regex.compile(  # "nominated as Mayor| by"
    r"(?:proposed|(?P<nominated>nominated))(?P<complement>\s(?:as|for|to)\s[^.;]{2,120}?)?"
    r"(?=,?\sby\s|\sand\sseconded\b)"
)
_WORDING_START = regex.compile(r"[“\":]|\bthat\b")
_THAT_NEXT = regex.compile(r"[\s,]*that\s", regex.IGNORECASE)
_THAT_BEFORE_QUOTE = regex.compile(r"^that\s+(?=[“\"])")


@dataclass(frozen=True, slots=True)
class Move:
    """A statement that a motion was moved or seconded.

    Attributes:
        start, end: The offsets of the words that name the movers.
        proposer, seconder: Who moved and who seconded it, or None. It may name neither: "It was moved and seconded".
        is_seconding: Whether it only reports the seconding of a motion, which may have been moved before.
        kind: What is moved, as far as the statement says.
        text: The wording of the motion, if it is in the same sentence.
        follows: Whether the wording is announced to follow: "as follows:", "the motion that".
        formal: Whether the statement makes a motion without a seconder or a vote.
        recalled: Whether it may refer to a motion moved earlier: "the motion, as proposed by Cllr Ash".
        approved: Whether the words for moving it give its outcome too: "approved by", "proposed and agreed".
        aim: What the motion would do, if the statement says so without its wording: "moved refusal".
        group: The political group whose amendment it is, if the statement says so.
        subject: The words before a passive cue, which may name a nominee: "Cllr Ash was".
        is_appended: Whether it names nothing that is moved, and so may refer to the statement before it.
        statement: The words that say who or what is put forward: "Cllr Ash was nominated as Mayor".
        is_of_advice: Whether it calls what is moved a recommendation.
    """

    start: int
    end: int
    proposer: PersonText | None
    seconder: PersonText | None
    kind: MotionKind = "original"
    text: str | None = None
    follows: bool = False
    formal: bool = False
    recalled: bool = False
    aim: Aim | None = None
    group: str | None = None
    is_seconding: bool = False
    approved: bool = False
    subject: str = ""
    is_appended: bool = False
    statement: str | None = None
    is_of_advice: bool = False


def find_moves(text: str, names: Sequence[PersonText] = ()) -> list[Move]:
    """Return the statements in a paragraph that something was moved or seconded, in printed order.

    Args:
        text: A paragraph.
        names: The people known to attend, so that names without a title are recognised.
    """
    if not mentions_move(text):
        return []
    moves = (_move(text, pair) for pair in find_movers(text, names))
    return sorted((move for move in moves if move and not _is_outsider(move, names)), key=lambda move: move.start)


@cached(maxsize=1024)  # quotations, decisions and the wording of motions all end at a move
def has_move(text: str) -> bool:
    """Return whether a paragraph names a mover or a seconder."""
    return any(move.proposer or move.seconder for move in find_moves(text))


@lru_cache(maxsize=1024)
def mentions_move(text: str) -> bool:
    """Return whether a paragraph has a cue that is likely to be about a motion, whoever it names."""
    return any(_is_likely(cue, text) for cue in find_move_cues(text))


def _is_likely(cue: MoveCue, text: str) -> bool:
    if cue.seconds:
        return cue.form != "synonym"
    if cue.form != "verb" or text.startswith(" by ", cue.end):
        return True
    return _VERB_CONTEXT.match(text, max(0, cue.start - MAX_CHARS_BEFORE_CUE), cue.start) is not None


def strip_quotes(text: str) -> str:
    """Remove the quotation marks around a whole motion; marks inside it stay."""
    text = text.strip()
    if text[:1] in _QUOTES:
        text = text[1:]
        if text[-1:] in _QUOTES:
            text = text[:-1]
    elif text[-1:] in '”"' and "“" not in text and text.count('"') % 2 == (text[-1] == '"'):
        text = text[:-1]
    return text.strip()


def is_procedural(text: str) -> bool:
    """Return whether a motion is about the conduct of the meeting."""
    return is_closure(text) or is_deferral(text) or _CONDUCT.search(text, 0, MAX_ANNOUNCEMENT_CHARS) is not None


def is_motion_to_amend(wording: str) -> bool:
    """Return whether a wording is like "to amend the recommendation": an amendment that may be called "the motion"."""
    return _MOTION_TO_AMEND.match(wording) is not None


def is_closure(text: str) -> bool:
    """Return whether a motion ends the debate: "that the question be now put"."""
    return _CLOSURE.search(text, 0, MAX_ANNOUNCEMENT_CHARS) is not None


def is_deferral(text: str) -> bool:
    """Return whether a motion puts off the business under debate."""
    return _DEFERRAL.search(text, 0, MAX_ANNOUNCEMENT_CHARS) is not None


@cached(maxsize=2048)  # a paragraph is read with and without the names of those present
def _move(text: str, pair: Movers) -> Move | None:
    """Describe what a pair of movers moved; None if the words around a lone mover are not about a motion."""
    mover, seconder = pair
    acts = [act for act in pair if act is not None]
    start = min(act.start for act in acts)
    end = max(act.end for act in acts)
    proposer, seconded_by = (act.person if act is not None else None for act in pair)
    before = last_sentence(text[:start])
    if _is_of_earlier_meeting(before):
        return None
    subject = _QUESTION_BEFORE.search(before)
    if mover is None:
        return _seconding(text, acts[0], subject["question"] if subject else "")
    formal = _is_formal(text, mover, before, subject) if seconder is None else any((proposer, seconded_by, subject))
    if formal is None:
        return None
    recalled = _refers_back(text, mover) or _RECALLED.search(before) is not None
    approved = mover.cue is not None and mover.cue.word in _APPROVING
    approved = approved or (formal and seconder is None and _is_agreed_next(text, end))
    is_passive = mover.cue is not None and mover.cue.passive and not _NO_SUBJECT_BEFORE.search(before)
    move = Move(start, end, proposer, seconded_by, formal=formal, recalled=recalled, approved=approved,
                subject=before if is_passive else "")  # fmt: skip
    if is_passive and subject is None:
        move = replace(move, statement=_passive_statement(before, text[start:]))
    return _formal_if_worded(_with_question(move, text, mover, seconder, before, subject), text, seconder)


def _formal_if_worded(move: Move, text: str, seconder: Act | None) -> Move:
    """A seconded move with its own wording is a motion without any names, unlike "moved, seconded and resolved"."""
    if seconder is None or move.text is None or move.recalled or _WORDING_AFTER_OUTCOME.match(text, move.end):
        return move
    return replace(move, formal=True)


def _passive_statement(before: str, rest: str) -> str | None:
    """Return a clause up to its mover, if it has a nominee or says as what its subject is proposed."""
    verb = _UP_TO_MOVER.match(rest)
    if verb is None or not (verb["complement"] or verb["nominated"] or starts_with_person(before.strip())):
        return None
    return f"{before}{verb.group()}".strip()


def _is_of_earlier_meeting(before: str) -> bool:
    """Check the words before the movers: "At the last meeting it was", not "The plan shown at the last meeting was"."""
    clause = before.rpartition(" that ")[2]
    return is_dated(clause) and " and " not in clause and ";" not in clause


def _seconding(text: str, act: Act, subject: str) -> Move:
    """Describe a seconder who is named without a mover."""
    called = f"{subject} {text[act.end : act.end + OBJECT_WINDOW].partition('. ')[0]}"
    kind: MotionKind = "amendment" if question_named(called) == "amendment" else "original"
    follows = _ANNOUNCES.match(text, act.end) is not None
    recalled = _refers_back(text, act) or text.endswith(" had seconded", 0, act.end)
    return Move(act.start, act.end, None, act.person, kind, None, follows, True, recalled, is_seconding=True)


def _with_question(
    move: Move, text: str, mover: Act, seconder: Act | None, before: str, subject: regex.Match[str] | None
) -> Move:
    """Add what is moved: its kind, its wording, its aim and whose it is."""
    between = _between(text, mover, seconder)
    rest = before_actions(text[move.end : sentence_end(text, move.end)])
    word = mover.cue.word if mover.cue is not None and mover.cue.form in ("noun", "pair") else ""
    called = f"{word or (subject['question'] if subject else '')} {between}"
    wording, follows = _wording(mover, between, rest, text[move.end :].strip(), is_alone=seconder is None)
    wording = wording or (_wording_in_subject(subject) if subject and not follows else None)
    named = question_named(_WORDING_START.split(f"{called} {rest}", maxsplit=1)[0][:OBJECT_WINDOW])
    aim = aim_of(f"{called} {rest[:OBJECT_WINDOW] if seconder is None else ''}") if wording is None else None
    group = group_in(f"{before}{text[move.start : move.end]}{rest[:OBJECT_WINDOW]}")
    kind = "amendment" if group and not wording else _kind(named, before, wording or f"{between} {rest}".strip())
    is_appended = not (wording or follows or subject or _QUESTION_NEXT.match(between or rest))
    move = replace(move, is_of_advice="recommend" in f"{called} {rest[:OBJECT_WINDOW]}".lower())
    if wording is None and move.statement is None:
        move = replace(move, statement=_nominee_beside(before, rest))
    return replace(move, kind=kind, text=wording, follows=follows, aim=aim, group=group, is_appended=is_appended)


def _nominee_beside(before: str, rest: str) -> str | None:
    """Return the words that name a candidate, as the object of both movers or as the entry that they are added to.

    For example "... and Cllr Elm seconded Cllr Oak as Mayor", or "Cllr Oak (proposed by ...)".
    """
    if rest[:1].isspace() and rest[1:2].isupper() and nominee_in(rest):
        return _OUTCOME_AS_CLAUSE.sub("", rest).strip()
    entry = before.strip(" ,:(–—-")
    return entry if starts_with_person(entry) and nominee_in(entry) == entry else None


def _wording_in_subject(subject: regex.Match[str]) -> str | None:
    """Return what "A motion to let the hall was" or "Approval of the lease was" says is moved."""
    names_act = _ACT_NEXT.match(f" {subject.group()}") is not None
    return subject["wording"] or (subject.string[subject.start() : subject.start("verb")] if names_act else None)


def _is_formal(text: str, mover: Act, before: str, subject: regex.Match[str] | None) -> bool | None:
    """Return whether a mover without a seconder makes a motion, only a suggestion, or (None) neither."""
    cue = mover.cue
    assert cue is not None
    if cue.form == "offer":
        return False
    if cue.form == "participle":  # not before a quoted speech, which is not the wording
        return None if ":" in text[mover.end : sentence_end(text, mover.end)] else True
    if cue.form == "noun":
        return True if _DECIDED.match(text, mover.end) else None
    names_question = _QUESTION_NEXT.match(text, mover.end) is not None or subject is not None
    if cue.form == "synonym":  # a motion that is only submitted or presented is still to be moved
        is_motion = "proposal" not in f"{subject['question'] if subject else text[cue.end : cue.end + OBJECT_WINDOW]}"
        return cue.word in ("made", "offered", "raised") and is_motion
    if names_question or cue.form == "label" or cue.word == "motioned":
        return True
    if mover.end > cue.end:  # "moved by Cllr Ash"
        if _NO_SUBJECT_BEFORE.search(before):
            return True
        return False if cue.passive else None
    if _is_agreed_next(text, cue.end):
        return True
    if _THAT_OR_COLON.match(text, cue.end):
        return cue.word == "moved"
    return False if _OBJECT_NEXT.match(text, cue.end) else None


def _is_agreed_next(text: str, end: int) -> bool:
    """Return whether the meeting's assent directly follows a lone mover: "Cllr Ash proposed and it was agreed"."""
    return text.startswith((" and ", ", and "), end) and _WORDING_AFTER_OUTCOME.match(text, end) is not None


def _refers_back(text: str, act: Act) -> bool:
    """Return whether a cue may only identify a motion or a speaker: "the motion of", "in moving", "as seconder"."""
    cue = act.cue
    return cue is not None and (cue.form in ("noun", "participle") or text.endswith(" as ", 0, cue.start))


def _is_outsider(move: Move, names: Sequence[PersonText]) -> bool:
    """Return whether a suggestion is made by a visitor, such as an applicant, who cannot move anything."""
    person = move.proposer
    if move.formal or not names or person is None or person.office is not None or person.honorific is None:
        return False
    return not is_known(person.name, names)


def _between(text: str, mover: Act, seconder: Act | None) -> str:
    """Return the words from the mover to the seconder, or from the cue to a mover who is named later."""
    if mover.cue is not None and mover.person is not None and mover.cue.form != "participle":
        inside, by, _ = text[mover.cue.end : mover.person.start].rpartition(" by ")
        if by and inside.startswith((" to ", " that ")):
            return inside.rstrip(", ")
    if seconder is None or seconder.start <= mover.end:
        return ""
    words = text[mover.end : min(seconder.start, sentence_end(text, mover.end))]
    link = _LINK_TO_SECONDER.match(words)
    return words[: link.start() if link else None]


def _kind(named: QuestionKind | None, before: str, wording: str) -> MotionKind:
    if named in ("amendment", "procedural"):
        return "amendment" if named == "amendment" else "procedural"
    if _CALLED_AMENDMENT.search(before) or (named is None and _CHANGES_WORDING.search(wording)):
        return "amendment"
    if is_motion_to_amend(wording):
        return "amendment"
    if is_procedural(wording):
        return "procedural"
    return "substantive" if named == "substantive" else "original"


def _wording(mover: Act, between: str, rest: str, tail: str, *, is_alone: bool) -> tuple[str | None, bool]:
    """Return the wording of a motion in the sentence of its movers, and whether it is announced to follow instead.

    Args:
        mover: The cue and the name of the mover.
        between: The words between the mover and the seconder.
        rest: The rest of the sentence after the movers.
        tail: The rest of the paragraph after the movers.
        is_alone: Whether there is no seconder.
    """
    form, word = (mover.cue.form, mover.cue.word) if mover.cue is not None else ("noun", "")
    is_speech = word == "presented" and "proposal" in (between or rest)[:OBJECT_WINDOW]
    if form == "participle" or is_speech:
        return None, False
    between = "" if word in _APPROVING else between
    announced = _ANNOUNCES.match(tail or between) is not None
    announces_another = len(tail) > len(rest.strip()) and _THAT_NEXT.match(rest) is not None
    after = None
    if not announced or announces_another or len(tail) > MAX_ANNOUNCEMENT_CHARS or "“" in tail:
        after = _wording_after_movers(rest, is_subject=form == "noun")
    elif tail == rest.strip() and _LEADS_INTO_LIST.match(lead_in := _wording_after_movers(rest) or ""):
        return lead_in, True
    is_active = form in ("verb", "offer") and mover.cue is not None and mover.start < mover.cue.start
    wording = _wording_after_movers(between) or after
    if wording is None and is_active:
        wording = _object_moved(between, rest, is_alone=is_alone, announced=announced)
    return wording, announced and wording is None


def _object_moved(between: str, rest: str, *, is_alone: bool, announced: bool) -> str | None:
    """Return the object of "moved" or "proposed", if it says what is to be done: "selling the pier"."""
    if not announced and _ACT_NEXT.match(between or rest):
        return _OUTCOME_AS_CLAUSE.sub("", between or rest).strip(" ,;")
    if is_alone and (announced or _is_agreed_next(rest, 0)):
        return None
    words = _OUTCOME_AS_CLAUSE.sub("", rest) if is_alone else between
    names_question = _QUESTION_NEXT.match(words) or _ONLY_NAMES_QUESTION.match(words)
    says_nothing = names_question or _ANNOUNCES.match(words) or _NO_WORDING.fullmatch(words)
    return None if says_nothing else words.strip(" ,;")


def _wording_after_movers(rest: str, *, is_subject: bool = False) -> str | None:
    if (decided := _WORDING_AFTER_OUTCOME.match(rest)) is not None:
        return decided["wording"]
    match = _WORDING.match(rest)
    if match is None:
        return None
    wording = (_OUTCOME_AS_PREDICATE if is_subject else _OUTCOME_AS_CLAUSE).sub("", match["wording"].strip())
    return strip_quotes(_THAT_BEFORE_QUOTE.sub("", wording)) or None
