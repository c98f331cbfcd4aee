"""What a decision does: resolve, recommend to another body, or only note.

A wording has the kind of its own main verbs (`main_verbs`), or else that of its lead-in. Many decisions note a report
and then act on it, so one is `noted` only if none of its main verbs does more:

    That the report be noted and the plan approved.     resolved
    To note the plan approved in May.                   noted
"""

from collections.abc import Callable
from itertools import dropwhile
from typing import Literal

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.cues import Verb
from agendaparse.grammar.decisions.main_verbs import (
    FORMULA,
    MAX_SUBJECT_CHARS,
    NAMED_DECIDER,
    has_act,
    is_first_verb,
    is_joined,
    noting_verb,
    own_subjunctives,
    split_statements,
    starts_with_act,
)
from agendaparse.grammar.decisions.predicates import find_predicates
from agendaparse.grammar.meetings.minutes_words import BODY
from agendaparse.grammar.meetings.nouns import PARENT_BODY
from agendaparse.grammar.names.titles import CABINET_MEMBER
from agendaparse.grammar.sentences import last_sentence
from agendaparse.grammar.text import contains_any

DecisionKind = Literal["resolved", "recommended", "noted"]
"""The kinds of decision of the data model."""

OPENING_WINDOW = 240  # characters at the start of a decision, after which advice no longer outranks an earlier act

_STEMS = (  # a cheap test for a verb of noting or recommending
    "note", "noting", "nodi", "receiv", "commen", "refer", "submitted", "forwarded", "presented", "asked", "requested",
    "invited",
)  # fmt: skip
_FORMULA = regex.compile(FORMULA, regex.IX)
_THE = r"(?:the\s(?:meeting\sof\s(?:the\s)?)?)?"  # before the name of a body
_TO_PARENT = rf"to\s{_THE}(?:\w+\s)?{PARENT_BODY}\b"
# A parish that asks "the County Council" or "Wenshire Council" for approval is an applicant, and gives no advice.
_PLACE = r"\b(?!(?:to|that|the|and|full|town|parish|community)\b)(?-i:\p{Lu})\w+"
_OTHER_TIER = rf"(?:county|district|borough|{_PLACE})\scouncil"
_FOR_APPROVAL = (
    rf"(?<!{_OTHER_TIER})"
    r"[^;]{0,60}?\s(?:for\s(?:\w+\s){0,2}(?:approval|adoption|ratification)|with\s(?:a|the)\srecommendation)"
)
_RECOMMENDS = regex.compile(
    rf"""\b
    (?: (?P<subjunctive> be \s (?:\w+ly\s)?
          (?: (?:\w+,?\s(?:and|or)\s)? (?: recommended | commended\s{_TO_PARENT}    # be noted and recommended
                | (?P<sent>referred|submitted|forwarded|presented) \s {_TO_PARENT} {_FOR_APPROVAL} )
            | (?: a | \w+ed\sfor(?:\sonward)? ) \s recommendation \s {_TO_PARENT}   # be approved for recommendation
            | (?<=\brecommendations?\sbe\s) (?:made|given|put|sent|submitted|forwarded|referred) \s {_TO_PARENT}
            | (?<=\b{PARENT_BODY}\sbe\s) (?<!{_OTHER_TIER}\sbe\s) (?:asked|requested|invited) \sto\s
              (?:approve|adopt\sthe\s(?-i:\p{{Lu}}\w+)) ) )
      | (?P<anywhere> (?<=\bto\s)recommend | recommends?(?=\s(?:to|that|the)\b)
          | (?:is|are|was|were)\s(?:\w+\sand\s)?recommended\s{_TO_PARENT} )
      | recommends?
      | refer(?:s|red)? \s [^;]{{0,120}}? {_TO_PARENT} {_FOR_APPROVAL}
      | (?:ha(?:s|ve)\s)? recommended (?= ,?\s(?:to|that|the|it|them|approval|adoption|refusal|for)\b | \s?: | $ )
      | (?:(?:makes?|made)\s(?:a|the\sfollowing)\s|^) recommendations? \s {_TO_PARENT}
    ) \b""",
    regex.IX,
)
_RECIPIENT = rf"""
    (?P<to> Leader\s+of\s+the\s+Council
      | {CABINET_MEMBER} (?:\s+for\s+\p{{Lu}}[\p{{L}}&]+(?:\s+(?:and\s+|&\s+)?\p{{Lu}}\p{{L}}+)*)?
      | {BODY} | Monitoring\s+Officer | Secretary\s+of\s+State | EXECUTIVE
      | (?i:(?:full\s)?{PARENT_BODY}(?:\sassembly)?) \b )"""
_TAKES_TO = r"(?:appointment|nomination|cost|grant|donation|payment|contribution|transfer|sale|letter|response)s?"
_BEFORE_NAME = regex.compile(r"^(?:.*\bthat|and)\s(?:the\s)?", regex.IGNORECASE)  # which `BODY` takes for part of one
# In order of preference, because the last could also find a body in what is recommended.
_ADDRESSEES = (
    regex.compile(
        rf"""
          \b(?i:(?:re)?commend(?:s|ed|ation|ations)?):?\s+(?:(?:be\s+\w+|as\s+follows)\s+)?\(?(?i:to\s+{_THE})
          {_RECIPIENT}                                                  # recommended to Cabinet
        | \b(?i:recommend(?:s|ed)?)\s*:?\s*(?i:that\s+)?+(?i:the\s+)?+{_RECIPIENT}
          (?: \s?: | \s+ (?:(?:to|should)\b:?\s+)?                      # recommend that Council approve
              (?i:approve|adopt|agree|note|endorse|consider|be\b|set|authorise|delegate|resolve|appoint) )
        | (?<![\p{{L}}'’\-])(?:(?i:that)\s+)?(?:(?i:the)\s+)?{_RECIPIENT}
          (?: ,?\s(?:at|on)\s[^,;]{{3,60}}? )? ,?\s+
          (?i: be\s+ (?: (?:requested|asked|invited)\s+to\b             # that Council be recommended to
                       | recommended (?!\s{_TO_PARENT}) (?:\s+(?:to|that)\b|\s?[:–-]) ) )
        """,
        regex.VERBOSE,
    ),
    regex.compile(  # recommend the budget to Council
        rf"""\b(?i: (?:recommend(?:s|ed)?|refer(?:s|red)?)\b (?!:|\sthat\b) (?:(?!\sthat\s)[^;:]){{1,240}}?
                  | be\s(?:\w+\sand\s)?(?:referred|submitted|forwarded|presented) )
        \s (?:to|(?<=(?:approval|adoption)\s)(?:by|at)) \s
        (?! (?<=\b{_TAKES_TO}\s[^;]{{0,60}}) the\s (?!{_FOR_APPROVAL}) )  # not "a grant to the Hall Committee"
        {_THE} {_RECIPIENT}
        (?= [.,;:] | $ | \s(?:for|on|at|and|with|as)\b )""",
        regex.VERBOSE,
    ),
)
_IS_RECOMMENDED = regex.compile(rf"\b(?P<body>{PARENT_BODY}) is (?i:recommended)(?= to\b|:)")
_BODY_RECOMMENDS = regex.compile(
    rf"\b(?:[Tt]hat\s)?+(?:[Tt]h(?:e|is)\s)?+(?P<name>{NAMED_DECIDER})\s(?:has\s)?recommend(?:s|ed)\b", regex.VERBOSE
)
_AGREES_TO = regex.compile(r"(?r)\b(?:agree|resolve|decide|vote)[sd]?\s(?:\w+ly\s)?to\s", regex.IGNORECASE)
_LEADS_TO_MORE = regex.compile(r"(?r)\band(?:\s(?:that|to))?[\s:;,–—-]*", regex.IGNORECASE)
_LEADS_TO_NOTES = regex.compile(
    r"(?r) (?: (?:\band|\.)\s(?:to\s)?note[sd]? (?:\sthat|\sthe\sfollowing)? | \bfollowing\sbe\snoted ) [\s:;,–—-]*",
    regex.IX,
)
_LEADS_TO_FACTS = regex.compile(r"(?r)\bthat[\s:;,–—-]*", regex.IGNORECASE)
_LEADS_TO_TASK = regex.compile(r"(?r)\bto[\s:;,–—-]*", regex.IGNORECASE)
_OPEN_END = regex.compile(r"(?r) :[\s–—-]* | \s[–—-] | \b(?:to|that|following(?:\sbe\s\w+)?)", regex.IX)
_INDEFINITE = regex.compile(r"(?:^A|\ba)n?\s")
_NOTE = regex.compile(r"\bnote[sd]?\b", regex.IGNORECASE)


def decision_kind(text: str, verb: Verb = "resolved") -> DecisionKind:
    """Classify a decision by its text and the verb of its cue."""
    if verb == "recommended":
        return "recommended"
    if verb != "noted" and not contains_any(text.lower(), _STEMS):
        return "resolved"
    statements = list(dropwhile(is_formula, split_statements(text)))
    only_notes = verb == "noted" or any(map(noting_verb, statements[:1]))
    offset = 0
    for statement in statements:
        if _recommends(statement):
            return "recommended"
        only_notes = only_notes and not has_act(statement)
        offset += len(statement)
        if offset > OPENING_WINDOW and not only_notes:
            break
    return "noted" if only_notes else "resolved"


def clause_kind(lead_in: str, clause: str, verb: Verb = "resolved") -> DecisionKind:
    """Classify a clause by its own main verb, or else by the nearest lead-in above it and the verb of its cue.

    The verb is not the meeting's own if the lead-in gives it to somebody else, as "That Council be recommended to:"
    and "To authorise the Clerk to:" do.
    """
    if is_formula(lead_in):
        return decision_kind(clause, verb)
    inherited = decision_kind(lead_in, verb)
    if inherited == "noted" and _LEADS_TO_MORE.match(lead_in):  # "That the report be noted and that:"
        return decision_kind(clause)
    if inherited == "recommended":
        return inherited
    if inherited == "noted" or _LEADS_TO_NOTES.match(lead_in):  # "To buy a boat, and to note:"
        return _kind_under_noting(lead_in, clause)
    own = decision_kind(clause)
    if own == "noted" and not _NOTE.search(clause):  # a task or a condition: "Receive the tenders"
        return "resolved"
    if own == "recommended" and _LEADS_TO_TASK.match(lead_in) and decides(lead_in):
        return "resolved"
    return own


def without_report_wording(text: str, is_own_name: Callable[[str], bool]) -> str:
    """Reword "Council is recommended to", which is advice unless the Council itself has copied it from a report."""

    def reworded(match: regex.Match[str]) -> str:
        return f"{match['body']} {'agrees' if is_own_name(match['body']) else 'be recommended'}"

    return _IS_RECOMMENDED.sub(reworded, text)


def without_advice_of_others(lead_in: str, wording: str, is_own_name: Callable[[str], bool]) -> str:
    """Reword "The Highway Authority recommends", where the meeting gives that as a reason, notes it or agrees to it.

    If the meeting does nothing else, the advice is taken for its own, because its name may have been misread.
    """

    def reworded(match: regex.Match[str]) -> str:
        return match[0] if is_own_name(match["name"]) else f"{match['name']} advises"

    reported = _BODY_RECOMMENDS.sub(reworded, wording) if "recommend" in wording else wording
    if reported == wording:
        return wording
    others = [statement for statement in split_statements(wording) if not _BODY_RECOMMENDS.search(statement)]
    does_more = any(map(decides, [lead_in, *others])) or clause_kind(lead_in, reported) == "noted"
    return reported if does_more else wording


def is_formula(text: str) -> bool:
    """Return whether a lead-in decides nothing itself: "That the Committee for Piers", "Cabinet agreed to:"."""
    return _FORMULA.fullmatch(text) is not None


def decides(lead_in: str) -> bool:
    """Return whether a lead-in is an act of the meeting in itself: "That the following be approved:"."""
    return any(has_act(statement) for statement in split_statements(lead_in) if not is_formula(statement))


def is_lead_in(text: str) -> bool:
    """Return whether the words between two clauses say what is done with the next, unlike a subheading."""
    if text.strip(" :;,–—-").lower() in ("", "and"):
        return False
    if is_formula(text) or decision_kind(text) != "resolved":
        return True
    is_announced = text.rstrip("–—- ").endswith(":") or "following" in text
    if is_announced and (decides(text) or any(verb.status == "denied" for verb in find_predicates(text))):
        return True  # "The following be approved", "Not to approve:"
    return text.lower().startswith(("that ", "to "))


def outruns_lead_in(lead_in: str, clause: str) -> bool:
    """Return whether a clause cannot complete a lead-in: "That it be let" after "Council be recommended to:"."""
    return clause.startswith("That ") and _LEADS_TO_TASK.match(lead_in) is not None


def introduces_clauses(text: str) -> bool:
    """Return whether words are a lead-in, and too incomplete to be the end of a clause: "To approve:"."""
    return _OPEN_END.match(text) is not None and is_lead_in(text)


def without_next_lead_in(clause: str) -> str:
    """Return a clause without a lead-in that follows it: "The delay." of "The delay. That these be approved:"."""
    if _OPEN_END.match(clause) is None:
        return clause
    last = last_sentence(clause).rpartition("; ")[2]
    if last == clause or not is_lead_in(last):
        return clause
    return clause.removesuffix(last).rstrip()


def recommended_to(text: str) -> str | None:
    """Return the body a decision recommends to: "Cabinet" in "That it be recommended to Cabinet that ..."."""
    for pattern in _ADDRESSEES:
        if match := pattern.search(text):
            return _BEFORE_NAME.sub("", " ".join(match["to"].split()))
    return None


def _kind_under_noting(lead_in: str, clause: str) -> DecisionKind:
    """Classify a clause of what is noted. After "note that:", "dogs are permitted" is a fact and permits nothing."""
    has_own_verb = starts_with_act(clause) or clause.lower().startswith(("to ", "that ")) or "hereby" in clause
    if _LEADS_TO_FACTS.match(lead_in) and not has_own_verb:
        return decision_kind(f"Note that {clause}")
    return decision_kind(clause, "noted")


def _recommends(statement: str) -> bool:
    """Whether a main verb of a statement advises another body."""
    return any(map(_is_own_advice, _RECOMMENDS.finditer(statement, 0, MAX_SUBJECT_CHARS)))


def _is_own_advice(verb: regex.Match[str]) -> bool:
    """Whether the meeting recommends, unlike in "note that the Panel recommends" or "ask officers to recommend"."""
    statement, start = verb.string, verb.start()
    if statement[:start].lower().endswith(("not ", "not to ")):
        return False
    noting = noting_verb(statement)
    if noting is not None and start < noting.start():
        return False
    if verb["sent"] and _INDEFINITE.search(statement, 0, start):  # "a report be submitted": it is not yet written
        return False
    if verb["subjunctive"]:
        is_directive = (
            noting is None and statement.endswith(("should ", "to "), 0, start) and not starts_with_act(statement)
        )
        return is_directive or any(own.start() == start for own in own_subjunctives(statement))
    if is_first_verb(statement, start):
        return True
    before = statement[:start]
    if is_joined(statement, start):
        is_past = any(word.endswith("ed") for word in verb[0].lower().split())
        return not is_past or _is_joined_to_own_verb(before, noting)
    if not verb["anywhere"] or noting is not None:
        return False
    return _AGREES_TO.match(before) is not None or not (starts_with_act(before) or any(own_subjunctives(before)))


def _is_joined_to_own_verb(before: str, noting: regex.Match[str] | None) -> bool:
    """Whether "and recommended" continues "Cabinet approved the plan", and not "note that the Panel met"."""
    if not before.lower().endswith("and "):  # "the plan, recommended for approval by the Panel,"
        return False
    if noting is not None:
        return " that " not in before[noting.end() :]
    return starts_with_act(before) or any(own_subjunctives(before))
