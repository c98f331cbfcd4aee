"""The forms in which a sentence gives a task. Each is found from the words just before the task's verb.

The list is closed, because a task in other words is too often an opinion or news.
"""

import re
from collections.abc import Iterator
from enum import Enum, auto
from typing import Literal, NamedTuple, cast

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.own_posts import LOWER_CASE_POST
from agendaparse.grammar.actions.task_verbs import ADVERB, PAST_VERB, SAID, is_subjunctive_at
from agendaparse.grammar.names.titles import CHAIR, CIVIC_HEAD
from agendaparse.grammar.names.words import HONORARY

MAX_CONTEXT_CHARS = 250  # that are read before a verb, so that a text without full stops takes linear time
MAX_FIRST_CLAUSE_CHARS = 450  # the same, for the reply before "and agreed to"

POST = f"(?i:clerk|officers?|manager|{HONORARY}|{CIVIC_HEAD}|{CHAIR})"  # those that are also printed in lower case

_AFTER_NAME = rf"(?<= \b (?: \p{{Lu}}[\p{{L}}.'’-]* | {POST} ) | \) | {LOWER_CASE_POST} )"
_CONSULTING = r"""(?: ,?\s
    (?: (?:in|following) \s (?:consultation|conjunction|liaison) \s with | on \s behalf \s of )
    (?: ,?\s (?: \(? \p{Lu}[\w'’-]* \)? | the | and | & | of | for | relevant ) (?!\w) ){1,20} )?"""
_UNDERTOOK = "(?P<verb>agreed|offered|undertook|volunteered|promised)"
_AUXILIARY = re.compile(r" (to|will|would|should)(?= [a-z]|:)")
# `(?r)` makes `match` start at the end of a text.
_AFTER_OWNER = regex.compile(
    rf"""(?r) {_AFTER_NAME} {_CONSULTING} ,? \s {ADVERB}
    (?: {_UNDERTOOK} \s to
      | (?: was | were | is | are | (?:(?:to|will|would)\s)?be ) \s {ADVERB}
        (?P<verb> asked | requested | instructed ) \s to
      | (?P<verb> {SAID} | agreed ) \s (?:that\s)? (?P<pronoun> s?he | they ) \s (?: will | would )
      | will | would | (?:is|are) \s to | (?P<bare>to) | should )""",
    regex.VERBOSE,
)
_SECOND_CLAUSE = regex.compile(
    rf"""(?r) \s
    (?: (?: and | but | however,? ) \s {ADVERB} (?: (?P<pronoun>s?he) \s {ADVERB} )?
        (?: {_UNDERTOOK} \s to | (?: (?P<verb>{SAID}) \s (?:that\s)? (?P<pronoun>s?he|they) \s )? (?: will | would ) )
      | that \s (?P<pronoun>s?he) \s (?: will | would ) )           # "assured Members that she would"
    """,
    regex.VERBOSE,
)
_FIRST_VERB = regex.compile(
    rf"(?=,?\s\p{{Ll}}) {_AFTER_NAME} (?:,\sin\s(?:reply|response))? ,? \s {ADVERB} (?P<verb>{PAST_VERB})",
    regex.VERBOSE,
)
_THAT = re.compile("hat|HAT")
_MANDATE = regex.compile(r"(?ri)(?:agree|resolve|decide|ask|request)(?:e?d|s)?(?:\sunanimously)?\W{1,5}that")
_BEFORE_VERB = regex.compile(
    rf"""(?=,?\s\p{{Ll}}) (?<! ['’]s | s['’] )                     # a noun follows "Cllr Ash's"
    {_AFTER_NAME} {_CONSULTING} ,? (?=\s\p{{Ll}})""",
    regex.VERBOSE,
)
_ASIDE = regex.compile(r", (?:in|following|on) ")  # ", in consultation with the Leader,"
_REPORTING_VERB = regex.compile(SAID)

Auxiliary = Literal["to", "will", "would", "should"]
Pronoun = Literal["he", "she", "they"]


class FormKind(Enum):
    """How a task's verb is joined to its owner."""

    INFINITIVE = auto()  # "Clerk to write", "Members asked the Clerk to write"
    FINITE = auto()  # "The Clerk will write", "The Clerk agreed to write"
    SUBJUNCTIVE = auto()  # "Resolved that the Clerk write"
    SECOND_CLAUSE = auto()  # "The Clerk replied, and agreed to write"


class Form(NamedTuple):
    """The words before a task's verb. Unless they start a second clause, a name ends where they start.

    Attributes:
        kind: How they join the verb to its owner.
        start: Their offset.
        words: All of them, such as " said that she would".
        lead_verb: Their own verb, such as "said", "agreed" or "asked". It is empty in " will".
        pronoun: The word that repeats the subject.
        auxiliary: Their last word. A subjunctive has none.
    """

    kind: FormKind
    start: int
    words: str
    lead_verb: str = ""
    pronoun: Pronoun | None = None
    auxiliary: Auxiliary | None = None

    @property
    def verb_start(self) -> int:
        """The offset of the task's verb."""
        return self.start + len(self.words) + 1

    @property
    def is_auxiliary_alone(self) -> bool:
        """Whether the auxiliary comes straight after the name: "officers would"."""
        return self.words == f" {self.auxiliary}"

    @property
    def is_reported(self) -> bool:
        """Whether it reports a statement: "said she would"."""
        return _REPORTING_VERB.fullmatch(self.lead_verb) is not None

    @property
    def is_commitment(self) -> bool:
        """Whether it states a task as settled, unlike a request or an offer: "will", "agreed to"."""
        return self.lead_verb in ("", "agreed", "undertook", "promised")

    @property
    def has_that(self) -> bool:
        """Whether "that" introduces the pronoun: "that she would"."""
        return " that " in self.words

    @property
    def may_be_mandated(self) -> bool:
        """Whether it can complete "Resolved that the Clerk", as "write" and "be asked to write" do."""
        return self.kind is FormKind.SUBJUNCTIVE or " be " in self.words

    @property
    def closes_aside(self) -> bool:
        """Whether it starts with a comma that needs an earlier one: "The Clerk, Jo Fir|, will"."""
        return self.words.startswith(",") and not _ASIDE.match(self.words)


def forms_in(text: str, *, is_resolved: bool = False) -> Iterator[Form]:
    """Yield what may be the forms of a text. In a resolution, "that" may be printed once above all its clauses."""
    for auxiliary in _AUXILIARY.finditer(text):
        context = (max(0, auxiliary.end() - MAX_CONTEXT_CHARS), auxiliary.end())
        if form := _AFTER_OWNER.match(text, *context):
            kind = FormKind.INFINITIVE if form["bare"] else FormKind.FINITE
        elif form := _SECOND_CLAUSE.match(text, *context):
            kind = FormKind.SECOND_CLAUSE
        else:
            continue
        pronoun = cast("Pronoun | None", form["pronoun"])
        yield Form(kind, form.start(), form.group(), form["verb"] or "", pronoun, cast("Auxiliary", auxiliary[1]))
    start = 0 if is_resolved else _end_of_mandate(text)
    if start is not None:
        for gap in _BEFORE_VERB.finditer(text, start):
            if is_subjunctive_at(text, gap.end() + 1):
                yield Form(FormKind.SUBJUNCTIVE, gap.start(), gap.group())


def _end_of_mandate(text: str) -> int | None:
    """Return the offset after the first words such as "agreed that"."""
    if "hat" not in text and "HAT" not in text:
        return None
    return next((that.end() for that in _THAT.finditer(text) if _MANDATE.match(text, 0, that.end())), None)


def introduces_instructions(text: str) -> bool:
    """Whether a paragraph leads into a list of things to be done: "Members requested that:"."""
    return _MANDATE.match(text.rstrip(" :–-")) is not None


def first_verbs(sentence: str, second_clause: Form) -> list[Form]:
    """Return the verbs that follow a name before a second clause, from the nearest to the furthest."""
    verbs = _FIRST_VERB.finditer(sentence, max(0, second_clause.start - MAX_FIRST_CLAUSE_CHARS), second_clause.start)
    return [Form(FormKind.FINITE, verb.start(), verb.group(), verb["verb"]) for verb in verbs][::-1]
