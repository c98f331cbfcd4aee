"""Tasks in ordinary sentences: "Clerk to write to the county", "Cllr Ash offered to inspect the pier".

An owner starts a clause, and one of a closed list of forms and a verb follow. The search starts at "to", "will",
"would" or "should", and reads backwards to the form, the owner and the words before the owner.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.action_deadlines import deadline_in
from agendaparse.grammar.debates.action_owners import is_owner, split_owners
from agendaparse.grammar.debates.actions import ActionText
from agendaparse.grammar.debates.participants import Participants
from agendaparse.grammar.debates.task_verbs import ADVERB, is_task_at
from agendaparse.grammar.names.titles import ANY_CLLR, CHAIR, CIVIC_HEAD, SHORT_TITLE
from agendaparse.grammar.names.words import HONORARY, PARTICLES
from agendaparse.grammar.sentences import sentences, starts_in_brackets

MAX_CONTEXT_CHARS = 250  # that are read before a verb, so that a text without full stops takes linear time

_POST = f"(?i:clerk|officers?|{HONORARY}|{CIVIC_HEAD}|{CHAIR})"  # those that are also printed in lower case
_SAID = "(?:added|advised|confirmed|explained|indicated|replied|reported|responded|said|stated)"
_NEXT_POINT = regex.compile(
    r"""\s [•·▪] \s?
    | (?<=\w\.) \s (?: [-–o] | \(? (?: [a-z] | [ivx]{2,4} ) [.)] | \(? \d\d? \) ) (?:\s|$)  # ". (b) ", ". ii."
    | ^ \d\d? \) \s
    | (?<=\betc\.) \s (?=\p{Lu})""",
    regex.VERBOSE,
)
_AUXILIARY = re.compile(r" (?:to|will|would|should)(?= [a-z])")
# `(?r)` makes `match` start at the end of a text.
_FORM = regex.compile(
    rf"""(?r)
    (?<= \b (?: \p{{Lu}}[\p{{L}}.'’-]* | {_POST} ) | \) )
    (?P<comma>,)? \s {ADVERB}
    (?: (?: agreed | offered | undertook | volunteered | promised ) \s to
      | (?: was | were | is | are | (?:(?:to|will|would)\s)?be ) \s {ADVERB}
        (?: asked | requested | instructed ) \s to
      | (?: {_SAID} | agreed ) \s (?:that\s)? (?: s?he | (?P<they>they) ) \s (?: will | would )
      | will | would | (?:is|are) \s to | (?P<bare>to) | (?P<should>should) )""",
    regex.VERBOSE,
)
_NAMES_LAST = regex.compile(  # as many words as may be names and posts
    rf"""(?r) (?:
      (?: \b (?: \p{{Lu}}[\p{{L}}\d.'’-]* | the | and | of | for | to(?=\sthe\sCouncil) | 151
               | parish | town | deputy | assistant | vice | {_POST}
               | {regex.any_of(PARTICLES)} | (?i:{ANY_CLLR}) ) (?!\p{{L}})
        | \( [^()]{{1,40}} \) )
      (?: \s?[/&+]\s? | ,?\s | - | (?<=Director|Manager|Officer)\s[-–]\s )? ){{1,14}}""",
    regex.VERBOSE,
)
_WORD_START = regex.compile(r"(?<![\w'’])(?<!\w-)\p{L}")
_AFTER_DECISION = regex.compile(
    r"""(?r) \b (?: agreed | resolved | decided | all\sin\sfavour ) (?: \sunanimously | \sby\sall )?
      [\s:,–—-]++ (?:that:?\s)?
    | ^that\s""",
    regex.IX,
)
_AFTER_BREAK = regex.compile(
    rf"""(?r) ^ | [;:–—•(\[]\s? | [)-]\s | \s-
    | (?<! \b(?:{SHORT_TITLE}) (?:\.?\s\p{{Lu}})? ) \.\s?       # not "seconded by Mr. Ash to sign"
    | \b (?:but|so|therefore|then) \s""",
    regex.VERBOSE,
)
_AFTER_JOIN = regex.compile(r"(?r)(?:,|\band)\s")
_AFTER_OBJECT = regex.compile(  # "She met the ranger and | the Clerk to discuss it"
    r"""(?r) \b (?: (?P<preposition> with | between | by | from | of | for )
                  | meet | met | ask | contact | invite | authori[sz]e | \p{Ll}{3,}ed
                  | (?: delegated? | authority | given | write | wrote | speak | spoke | sent ) \s to ) \s
    (?: the \s \p{Ll}+ ,?\s | (?:the\s)? (?: \(? \p{Lu}[\w.'’-]* \)? ,?\s (?:and\s)? ){1,20} ) (?:and\s)?""",
    regex.VERBOSE,
)
_AFTER_GOVERNING_WORD = regex.compile(  # "A letter from | the Clerk will follow", "if | the Clerk would write"
    r"""(?r) (?: \b (?: of | from | by | to | with | for | between | as | at | on | or | nor
                      | if | unless | until | when | whenever | once | before | after | how | why | what | where
                      | the | an? | no | their | its | his | her | new | next | each | any | other )
               | ['’]s | [/&] ) \s?""",
    regex.IX,
)
_PARTNERS = regex.compile(  # who need not attend: "Al Box, Di Yew and | the Clerk will meet"
    r"(?: \p{Lu}\p{Ll}++ \s \p{Lu}[\p{L}'’-]++ ,?\s )+ and\s", regex.VERBOSE
)
_AFTER_CONDITION = regex.compile(r"(?ri)\b(?:if|unless|until|when|that)\s")
_STARTS_PHRASE = regex.compile(rf"[Tt]he\s|{ANY_CLLR}\b|\p{{Lu}}{{2}}\b")  # unlike the end of "Bowls Club Secretary"
_AFTER_REPORT = regex.compile(
    rf"""(?r) \b (?: (?: {_SAID} | noted | noting | and ) \s (?:that\s)?
                   | (?: advised | assured | informed | told ) \s (?:the\s)? (?:\w+\s)? that\s )""",
    regex.VERBOSE,
)
_HYPOTHESIS = regex.compile(  # before "would": "If the wall fell, | officers would prosecute"
    r"""(?: ^ | \bthat,?\s )
    (?: if | should | where | in\sthe\sevent | under\sth(?:e|is) | generally | normally | typically | usually ) \b""",
    regex.IX,
)
_SUPPOSED = regex.compile(
    r"""\b (?: whether | (?:asked|enquired|wondered)\s(?:if|when|how) | suggest(?:ed|ion) | hoped? | felt | thought
             | assumed | expected | if \s (?:\w+\s){1,4} were
             | (?:propos(?:ed|al)|moved|recommend(?:ed|ation)) (?=:|\s(?:that|by)|,?\s(?:and\s)?seconded) )
    \b""",
    regex.IX,
)
_ENDS_SUPPOSITION = regex.compile(
    r"""\b (?: agreed | resolved | decided | carried | all\sin\sfavour | and(?!\s(?:seconded|that))
             | so | but | therefore ) \b
    | [;–—] | \s-\s""",
    regex.IX,
)
_EARLIER_OR_QUOTED = regex.compile(
    r"""\b (?: had \s (?:been\s)? | previously\s ) (?:agreed|resolved|decided|said) (?!\sto\s)
    | (?: ^ | \b(?:that|agreed|resolved)\s ) at \s (?:the|its|a) \s (?:last|previous) \s (?:\w+\s){0,2} meeting
    | \b actions? \s from \s [^:]{1,40} :                        # "Outstanding action from May:"
    | “[^“”]*+$ | (?:^|\s)(?: "[^"]*+ | ‘[^‘’]*+ )$""",
    regex.IX,
)
_DONE = regex.compile(
    r"""(?: \.\s[-–•] | [-–—:.(\[] ) \s? (?: (?:this\s)? (?:has\sbeen|had\sbeen|was|is|now|action) \s )?
    (?: completed? | done | closed | actioned ) \s? (?: [-–—.,;:)\]\d] | on\s | $ )""",
    regex.IX,
)
_DECLINED = regex.compile(r"\bbut (?:this|(?:the|this|his|her) offer) was (?:declined|refused)")
_OTHER_CLAUSE = regex.compile(r" (?:that if|but it) ")  # "tell him that if it is not cut by May" sets no deadline


class _Owner(NamedTuple):
    """The place of an owner in a sentence."""

    start: int
    end: int


def tasks_in(paragraph: str, participants: Participants) -> Iterator[ActionText]:
    """Yield the tasks of a paragraph. Each is a whole sentence, which is cut only where another owner's task starts."""
    if not any(_forms(paragraph)):
        return
    for offset, sentence in _statements(paragraph):
        owners = _owners(sentence, participants)
        if not owners or sentence.endswith("?") or _DONE.match(paragraph, offset + len(sentence) - 1):
            continue
        cuts = [owner.start for owner in owners[1:]]
        for owner, start, end in zip(owners, [0, *cuts], [*cuts, len(sentence)], strict=True):
            task = sentence[owner.end : end]
            if _DONE.search(task) or _DECLINED.search(task):
                continue
            text = sentence[start:end].removesuffix("that ").rstrip().removesuffix(" and").strip(" ,;(•–—-")
            due = deadline_in(_OTHER_CLAUSE.split(task)[0])
            yield ActionText(text, sentence[owner.start : owner.end], due, text, "narrative")


def gives_task(paragraph: str) -> bool:
    """Whether a paragraph gives a task to an officer or a councillor, whoever attends."""
    return any(tasks_in(paragraph, Participants((), has_departments=False)))


def _statements(paragraph: str) -> Iterator[tuple[int, str]]:
    """Yield the offset and text of each sentence, or of each point of a list that runs on within one."""
    for offset, sentence in sentences(paragraph):
        start = 0
        for mark in _NEXT_POINT.finditer(sentence):
            point = sentence[start : mark.start()]
            if any(_forms(point.rpartition(":")[0])):  # the list is part of the task: "Clerk to report: • a lamp"
                break
            yield offset + start, point
            start = mark.end()
        yield offset + start, sentence[start:]


def _forms(text: str) -> Iterator[regex.Match[str]]:
    """Yield each form, such as "was asked to", that is between what may be a name and a verb."""
    for auxiliary in _AUXILIARY.finditer(text):
        form = _FORM.match(text, max(0, auxiliary.end() - MAX_CONTEXT_CHARS), auxiliary.end())
        if form is not None:
            yield form


def _owners(sentence: str, participants: Participants) -> list[_Owner]:
    """Return the owners in a sentence. One who is named again for a second task is listed once."""
    owners = []
    last_name = None
    for form in _forms(sentence):
        if not is_task_at(sentence, form.end() + 1, form.group()):
            continue
        owner = _owner_before(form, sentence, participants)
        if owner is None:
            continue
        name = sentence[owner.start : owner.end].lower().removeprefix("the ")
        if name != last_name:
            owners.append(owner)
        last_name = name
    return owners


def _owner_before(form: regex.Match[str], sentence: str, participants: Participants) -> _Owner | None:
    """Find the longest list of participants before a form, if it is the subject and the task is stated as a fact."""
    first = max(0, form.start() - MAX_CONTEXT_CHARS)
    words = _NAMES_LAST.match(sentence, first, form.start())
    if words is None:
        return None
    for word in _WORD_START.finditer(sentence, *words.span()):
        names = sentence[word.start() : form.start()]
        if form["comma"] and "," not in names:  # only "The Clerk, Jo Fir, will write"
            return None
        before = sentence[first : word.start()]
        if starts_in_brackets(names) or not participants.are_named_by(names):
            continue
        if form["they"] and not (names.lower().endswith("officers") or len(split_owners(names)) > 1):
            return None  # "Cllr Ash said they would mend it" is about others
        if not form["bare"] and _PARTNERS.fullmatch(before) and is_owner(before.removesuffix("and ")):
            return _Owner(first, form.start())
        if _is_subject(names, before, form):
            return _Owner(word.start(), form.start()) if _is_stated(before, form) else None
        if _AFTER_CONDITION.match(before):  # it covers the whole list, unlike the "to" of "sent to Cllr Ash and"
            return None
    return None


def _is_subject(names: str, before: str, form: regex.Match[str]) -> bool:
    """Whether names start a clause. "Clerk to write" has no finite verb, so it needs the plainest start."""
    if _AFTER_DECISION.match(before):
        return True
    if form["should"]:  # an opinion
        return False
    if _AFTER_BREAK.match(before):
        return True
    if _AFTER_JOIN.match(before):
        return not (form["bare"] and _continues_object(names, before))
    if form["bare"]:
        return False
    if _AFTER_REPORT.match(before):
        return True
    if before.endswith(" that ") or _AFTER_GOVERNING_WORD.match(before):
        return False
    return _STARTS_PHRASE.match(names) is not None  # "After discussion the Clerk agreed to write"


def _continues_object(names: str, before: str) -> bool:
    """Whether names end a list of people. A comma alone makes no list in "A bill from Ash, Clerk to pay"."""
    start = _AFTER_OBJECT.match(before)
    if start is None:
        return False
    return not start["preposition"] or before.endswith(" and ") or len(split_owners(names)) > 1


def _is_stated(before: str, form: regex.Match[str]) -> bool:
    """Whether the words before an owner leave the task a fact of this meeting, and not an idea or a quotation."""
    if _EARLIER_OR_QUOTED.search(before):
        return False
    if form["bare"] and before.endswith(", "):  # a note of its own: "Cllr Ash felt it was unsafe, Clerk to report it"
        return True
    suppositions = list(_SUPPOSED.finditer(before))
    if form.group() == " would":
        suppositions += _HYPOTHESIS.finditer(before)
    return all(_ENDS_SUPPOSITION.search(before, supposed.end()) for supposed in suppositions)
