"""Find the cues that introduce a decision: "RESOLVED", "It was AGREED that", "The Committee resolved to".

Any cue counts at the start of a paragraph. Inside a paragraph only formal ones do ("... and it was resolved that"),
so that "Members agreed" in an account of the debate is not a decision.
"""

from __future__ import annotations

from dataclasses import dataclass

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates import decision_cues as patterns
from agendaparse.grammar.debates.decision_cues import VERBS, Verb
from agendaparse.grammar.debates.motions import find_moves, has_move
from agendaparse.grammar.denials import is_denied
from agendaparse.grammar.meetings.minutes_words import BODY
from agendaparse.grammar.sentences import sentence_end
from agendaparse.grammar.text import contains_any, fold
from agendaparse.grammar.values import lower_case
from agendaparse.grammar.vocabulary import cached

CUE_WINDOW = 260  # characters at the start of a paragraph in which an opening cue is looked for
MAX_BODY_NAME_CHARS = 120
MAX_CHARS_BEFORE_VERB = 160  # of a cue inside a paragraph: "it was, by 9 votes to 1, resolved"

_PRESENT_TENSE = frozenset({"recommend", "recommends", "resolve", "resolves", "agrees", "approves", "notes"})
_NOUNS = frozenset(word for word in VERBS.built_in if "decision" in word or "resolution" in word) | {"penderfyniad"}
_STEMS = (
    "resol", "agree", "approve", "note", "recommend", "deci", "ordered", "determined", "received", "penderfyn",
    "cytunwyd", "argymhellwyd", "nodwyd", "r e s o l",
)  # fmt: skip
_INNER_VERBS = (  # of `patterns.INSIDE`, in the case that it accepts
    "esolved", "decided", "Decided:", "Agreed:", "RESOLVED", "AGREED", "APPROVED", "RECOMMENDED", "ORDERED", "DECIDED",
    "PENDERFYNWYD",
)  # fmt: skip
_AFTER_VOTE_VERBS = ("agreed", "approved")  # these count only after a seconder or a vote, or before a list
_VOTE_STEMS = ("second", "carried", "finding", ":")
_PUNCTUATION = regex.compile(r"[:;–—-]|(?i:as\s+follows)")
_BODY_ONLY = regex.compile(rf"(?:[Tt]he\s+)?{BODY}\s*(?::\s*[-–—]*|[-–—]+)\s*")
_DECISION_START = regex.compile(
    r"""
      (?: [Tt]hat | THAT | [Tt]o | TO | not\s+to | no\s+(?:objections?|comments?|observations?) | in\s+accordance
        | subject\s+to | [fb]od | i )\b
    | [Tt]he\s[^.;:]{3,120}?\sbe\s                  # it was RESOLVED the minutes be taken as read
    | \(?(?:1|a|i)[.)]\s                            # RESOLVED 1. That
    """,
    regex.VERBOSE,
)
_CLAUSE = regex.compile(  # without its "that": "it was resolved the Clerk would write"
    r"(?:the(?!\s(?:following|next|same)\s\p{Ll}+\W*$)|an?(?!\s(?:few|week|month|year|day))|all|this|\p{Lu}\p{Ll}+)\s"
)
_NO_DECISION = regex.compile(
    r"""
      \W*(?:none|nil|n/a|dim|items?)\W*$                                            # Decisions: none; RESOLVED ITEM
    | (?!proposed|moved)[^.:;()]{2,40}?[.,;]?\s+(?:and\s+)?seconded\b(?!\s+and\b)   # Approved: Ash, seconded: Elm
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_OBJECT = regex.compile(r"(?:and\s+\w+\s+)?(?:the|this|its|their|both|all)\b(?!\s+following)")
_PAST_MEETING = regex.compile(  # "At its meeting on 5 May, the Council resolved to" reports an earlier decision
    r"""
    \b(?: (?:at|during)\s+(?:its|their|the\s+(?:last|previous))\s+(?:\w+\s+){0,3}meeting
        | previously
        | (?:^|\.\s)(?:in|on)\s+(?:\w+\s+){1,2}(?:19|20)\d\d                        # In May 2019
    )\b [^.;]{0,80}$""",
    regex.IGNORECASE | regex.VERBOSE,
)
_UNANIMOUS = regex.compile(r"unanimous|nem\.?\s*con", regex.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Cue:
    """A cue that introduces a decision.

    Attributes:
        verb: What the meeting did.
        start: Offset of the cue in its paragraph.
        end: Offset of the decision's own text.
        starts_paragraph: Whether the cue starts the paragraph.
        unanimous: Whether the cue says that the decision was unanimous.
        capitals: Whether the verb is in capitals.
        in_text: Whether the cue is part of the decision's text ("The Committee noted the report.").
        punctuated: Whether a colon or dash follows the verb.
        present_tense: Whether the verb is in the present tense, as in the text of a motion ("Council resolves to").
    """

    verb: Verb
    start: int
    end: int
    starts_paragraph: bool = True
    unanimous: bool = False
    capitals: bool = False
    in_text: bool = False
    punctuated: bool = False
    present_tense: bool = False

    @property
    def formal(self) -> bool:
        """Whether the cue cannot be read as narrative, as "It was agreed that" can."""
        return not self.in_text and (self.capitals or self.punctuated or self.verb == "resolved")


@cached(maxsize=1024)  # the outline, the paragraphs and the decisions all ask for the same text
def opening_cue(text: str, *, emphasised: bool = False) -> Cue | None:
    """Return the cue that a paragraph starts with, if any.

    Args:
        text: A paragraph without its number.
        emphasised: Whether it is a heading or bold, which makes "Resolved" by itself a cue.
    """
    if not contains_any(text[:CUE_WINDOW].lower(), _STEMS) and not VERBS.added:
        return None
    if (match := VERBS.extend(patterns.IMPERSONAL).match(text)) is not None:
        accepted = _is_impersonal_cue(match, emphasised=emphasised)
    elif (match := VERBS.extend(patterns.WITH_SUBJECT).match(text)) is None:
        return None
    elif _verb(match) == "noted" and not (match["verb"].isupper() and ":" in match["after"]):
        return Cue("noted", 0, 0, in_text=True) if _notes_a_paper(match) else None
    else:
        accepted = _is_cue_with_subject(match)
    return _cue(match, match.start("verb"), _decision_start(match), starts_paragraph=True) if accepted else None


@cached(maxsize=1024)
def find_cues(text: str, *, emphasised: bool = False) -> tuple[Cue, ...]:
    """Return every cue of a paragraph: the one it starts with, and formal ones inside it."""
    first = opening_cue(text, emphasised=emphasised)
    found = [first] if first is not None else []
    start = first.end if first is not None else 0
    words = _INNER_VERBS + _AFTER_VOTE_VERBS if contains_any(text.lower(), _VOTE_STEMS) else _INNER_VERBS
    verbs = [text.find(word, start) for word in words if word in text]
    if (earliest := min((at for at in verbs if at >= 0), default=None)) is not None:
        inside = patterns.INSIDE.finditer(text, max(start, earliest - MAX_CHARS_BEFORE_VERB))
        found += [
            _cue(match, match.start(), _inner_start(match), starts_paragraph=False)
            for match in inside
            if _is_inner_cue(match)
        ]
    if VERBS.added:
        found = sorted([*found, *_added_inner_cues(text, found)], key=lambda cue: cue.start)
    return tuple(found[1:] if found[1:] and found[0].in_text else found)


def _added_inner_cues(text: str, found: list[Cue]) -> list[Cue]:
    """Return the cues of a profile inside a paragraph, except where a cue has been found already."""
    matches = VERBS.extend(patterns.ANY_VERB_INSIDE).finditer(text)
    added = (match for match in matches if VERBS.is_added(match["verb"]) and _is_inner_cue(match))
    cues = (_cue(match, match.start(), match.end(), starts_paragraph=False) for match in added)
    return [cue for cue in cues if not any(one.start < cue.end and cue.start < one.end for one in found)]


def announces_decision(text: str) -> bool:
    """Return whether a line only names the deciding body, before a list of what it did: "The Board:"."""
    return len(text) < MAX_BODY_NAME_CHARS and _BODY_ONLY.fullmatch(text) is not None


def decision_end(text: str, cue: Cue, following: Cue | None = None) -> int:
    """Return the offset at which a decision ends inside the paragraph of its cue.

    A cue that starts the paragraph or is in capitals governs the rest of the paragraph, any other only its sentence.
    """
    limit = trailer_start(text[: following.start] if following is not None else text, cue.end)
    return limit if cue.starts_paragraph or cue.capitals else min(limit, sentence_end(text, cue.end))


def trailer_start(text: str, start: int = 0) -> int:
    """Return where the movers, vote, action or reasons after a decision begin; the length of the text if nowhere."""
    trailer = patterns.TRAILER.search(text, start)
    end = len(text) if trailer is None else trailer.start()
    for move in find_moves(text) if has_move(text) else ():
        if start < move.start < end and move.seconder and text.endswith(("(", ". "), 0, move.start):
            end = move.start
    return end if end == len(text) else len(text[:end].rstrip(" ("))


def _printed_verb(match: regex.Match[str]) -> str:
    return " ".join(lower_case(match["verb"]).split())


def _verb(match: regex.Match[str]) -> Verb:
    return VERBS.meanings()[fold(_printed_verb(match))]


def _rest(match: regex.Match[str]) -> str:
    return match.string[match.end() :]


def _is_punctuated(match: regex.Match[str]) -> bool:
    return _PUNCTUATION.search(match["after"]) is not None


def _cue(match: regex.Match[str], start: int, end: int, *, starts_paragraph: bool) -> Cue:
    return Cue(
        "recommended" if patterns.TO_RECOMMEND.match(match.string, match.end()) else _verb(match),
        start,
        end,
        starts_paragraph=starts_paragraph,
        unanimous=_UNANIMOUS.search(match.group()) is not None,
        capitals=match["verb"].isupper(),
        punctuated=_is_punctuated(match),
        present_tense=_printed_verb(match) in _PRESENT_TENSE,
    )


def _is_impersonal_cue(match: regex.Match[str], *, emphasised: bool) -> bool:
    """Check a paragraph that starts with the verb ("RESOLVED that") or with "It was"."""
    printed, verb, punctuated = _printed_verb(match), _verb(match), _is_punctuated(match)
    rest = _rest(match) if verb == "recommended" else match.string[_decision_start(match) :]
    if _NO_DECISION.match(rest):
        return False
    if patterns.TO_RECOMMEND.match(match.string, match.end()):
        return verb != "noted"
    introduces = punctuated or _DECISION_START.match(rest) is not None
    if VERBS.is_added(match["verb"]):
        return introduces or not rest or match["verb"].isupper()
    if match["was"]:
        return verb != "noted" and (introduces or not rest or (printed == "resolved" and bool(_CLAUSE.match(rest))))
    if printed in _PRESENT_TENSE:  # "RECOMMEND that", but not "Recommend approval"
        return match["verb"] == "RECOMMEND" and (
            rest.lower().startswith("that") or bool(patterns.ADDRESSEE.match(rest))
        )
    if not rest:
        return _announces_text_below(match, emphasised=emphasised)
    if printed in _NOUNS:  # "Decision notices were sent"
        return punctuated
    if verb == "noted":
        return ":" in match["after"]
    if introduces or printed == "penderfynwyd" or (verb == "recommended" and patterns.ADDRESSEE.match(rest)):
        return True
    return match["verb"].isupper() and (verb == "resolved" or (verb == "agreed" and _OBJECT.match(rest) is not None))


def _announces_text_below(match: regex.Match[str], *, emphasised: bool) -> bool:
    """Check a verb with nothing after it: "RESOLVED:" announces a decision, "Agreed." is the result of a vote."""
    verb, capitals = _verb(match), match["verb"].isupper()
    if verb == "noted":
        return False
    if verb in ("agreed", "approved") and ":" not in match["after"]:
        return capitals and emphasised
    return _is_punctuated(match) or (capitals and emphasised) or (verb == "resolved" and (capitals or emphasised))


def _notes_a_paper(match: regex.Match[str]) -> bool:
    """Check "The Committee noted the report": the body must be the subject, and a thing the object."""
    if _subject_is_plural(match) or not _OBJECT.match(_rest(match)):
        return False
    return match["individual"] is None or _is_one_sentence(match.string)


def _is_cue_with_subject(match: regex.Match[str]) -> bool:
    """Check "The Committee agreed to ...". What one member agreed to is narrative, unless printed in capitals."""
    if is_denied(match.string, match.start("verb")):  # "No Committee resolved to"
        return False
    if match["that"] or (_printed_verb(match) in _NOUNS and ":" not in match["after"]):
        return False
    if match["verb"].isupper() or VERBS.is_added(match["verb"]):
        return True
    if match["individual"] or _reports_earlier_decision(match):
        return False
    if _verb(match) == "resolved":
        return True
    rest = _rest(match)
    introduces = _is_punctuated(match) or not rest or _DECISION_START.match(rest) is not None
    return introduces and (not _subject_is_plural(match) or _is_one_sentence(match.string))


def _reports_earlier_decision(match: regex.Match[str]) -> bool:
    """Check "The Council has agreed to" and "had resolved to". A notice says "has decided" of its own decision."""
    if match["perfect"] is None or _is_punctuated(match):
        return False
    return match["perfect"] == "had" or _verb(match) != "resolved"


def _is_inner_cue(match: regex.Match[str]) -> bool:
    capitals, rest = match["verb"].isupper(), _rest(match)
    if not capitals and _PAST_MEETING.search(match.string, 0, match.start()):
        return False
    if is_denied(match.string, match.start("verb")):
        return False
    if match["verb"].lower() == "resolved" and match.group().lower().startswith("it ") and _CLAUSE.match(rest):
        return True
    ends_paragraph = not rest and match["verb"] == "RESOLVED" and "." not in match["after"]
    return ends_paragraph or _is_punctuated(match) or _DECISION_START.match(rest) is not None


def _subject_is_plural(match: regex.Match[str]) -> bool:
    return match["subject"].split()[-1].lower() in ("members", "councillors")


def _is_one_sentence(text: str) -> bool:
    return sentence_end(text) >= len(text.rstrip())


def _decision_start(match: regex.Match[str]) -> int:
    """Skip "TO RECOMMEND", the body that a recommendation is addressed to ("to Council:") and the movers."""
    text = match.string
    start = _skip(patterns.TO_RECOMMEND, text, match.end())
    if start > match.end() or _verb(match) == "recommended":
        start = _skip(patterns.ADDRESSEE, text, start)
    return _skip(patterns.MOVERS_NOTE, text, start)


def _inner_start(match: regex.Match[str]) -> int:
    """Where the decision starts after a cue inside a paragraph."""
    return _decision_start(match) if patterns.TO_RECOMMEND.match(match.string, match.end()) else match.end()


def _skip(pattern: regex.Pattern[str], text: str, start: int) -> int:
    match = pattern.match(text, start)
    return match.end() if match else start
