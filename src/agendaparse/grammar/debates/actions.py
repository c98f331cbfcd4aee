"""Actions in minutes: what is to be done, by whom and by when, after "Action:" or in a column of their own."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import CAPITALISED_MONTH, WEEKDAYS
from agendaparse.grammar.debates.action_owners import (
    can_be_subject,
    is_certain_owner,
    is_open_status,
    is_owner,
    is_remark,
    owners_in,
)
from agendaparse.grammar.debates.voters import is_known
from agendaparse.grammar.label_ends import COLON, LABEL_END
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.reports.nil_values import is_nil_value
from agendaparse.grammar.sentences import sentences

MIN_TASK_WORDS = 2

ACTION_NUMBER = r"(?:\s+(?:[Nn][Oo]\.?\s*)?\d[\d./]{0,8})?"
"""A pattern for the number that the label of an action may have: "Action 1:", "Action no. 4.2:"."""

_OWNER_LINE = regex.compile(  # "ACTION BY: A Ash, Chief Executive", "No action required"
    rf"(?:no\s+action(?:\s+required)?\.?$|actions?\s+(?:by|for|owner)\s*(?:{LABEL_END}|[–-])\s*(?P<owner>[^.;:]{{2,120}}?)\.?$)",
    regex.IGNORECASE,
)
_ACTION = regex.compile(  # "Action point (Clerk): write to the club"
    rf"""
    (?:actions?|gweithredu) (?:\s+(?:point|by|for|required))? {ACTION_NUMBER} (?:\s*\((?P<owner>[^)]{{2,40}})\))?
    \s*(?>{LABEL_END}|;|\s[-–—])[\s–-]*+ (?P<text>.+)""",
    regex.IGNORECASE | regex.DOTALL | regex.VERBOSE,
)
_PROGRESS = regex.compile(  # on an action of an earlier meeting
    r"""
    action \s \d[\d./]{0,8} \W{1,3}
    (?: (?:completed?|closed|done|ongoing|outstanding|in\sprogress) \s? (?:[.,;–-]|$)     # Action 4 - completed.
      | (?:this|it) \s (?:was|is|has|had) \b (?!\s(?:to|agreed|resolved)\b) )             # Action 5: This was done.
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_PROGRESS_NOTE = regex.compile(r"(?<=\.)\s(?:Update|Response|Progress|Status)(?:\sfrom\s[^:.]{3,150})?:")
_NEXT_ACTION = regex.compile(r"(?<=[.;)\d])\s+(?=(?:ACTION|Action)\b[^:]{0,40}:)")
_INLINE_ACTION = regex.compile(
    rf"""
    (?:^|[.;\s(\[])
    (?! (?<=\w\s) Action\s\d )                      # not "progress on Action 3:" or "Climate Action 2030:"
    (?:ACTION|Action) (?:\s+(?:by|for))? {ACTION_NUMBER} \s*{COLON}[\s–-]*+
    (?P<text> (?: (?!\b(?:ACTION|Action)\s?:)[^()\[\]] | \((?!ACTION|Action)[^()]*\) )+ )""",
    regex.VERBOSE,
)
_LABEL_IN_CELL = regex.compile(rf"(?im)^action\s?{LABEL_END}\s*")
_EMPTY_TASK = regex.compile(r"(?im) to (?:action|note)\.?$")  # "Clerk to action" only names the owner
_COLUMN_ENTRY = regex.compile(
    r"""
    (?P<text>\p{Lu}[^:\n]{4,300}?):\s*                                                          # Write to the club:
    (?P<owner>(?:\p{Lu}[\p{L}'’.-]*|and|/|&)(?:\s+(?:\p{Lu}[\p{L}'’.-]*|and|/|&|of|the))*)      # Town Clerk
    (?:,\s*(?P<due> [^:,\n]*?\d{4}
                  | (?:by|before|after|at|in|next|asap|immediately|end)\b[^:\n]*? ))?           # , by June
    (?=\s*$|\s*\n|\s+\p{Lu}[^:\n]{4,300}?:)""",
    regex.VERBOSE,
)
_INFINITIVE = regex.compile(r"\bto\s+\p{Ll}")  # "ACTION BY: Clerk to write to the club"
_DAY = r"\d{1,2}(?:st|nd|rd|th)?"
_WEEKDAY = rf"{regex.any_title_case(WEEKDAYS)}\b"
_DEADLINE = rf"""
    (?:the\s)? (?:end\s(?:of\s)?)?
    (?: (?:{_WEEKDAY},?\s)? (?:{_DAY}\s(?:of\s)?)? {CAPITALISED_MONTH} (?:\s{_DAY}\b)?
      | \d{{1,2}}[/.]\d{{1,2}}[/.]\d{{2,4}} | {_WEEKDAY} | Christmas | Easter | Spring | Summer | Autumn | Winter
      | [Nn]ext\s[Mm]eeting )
    (?:,?\s\d{{4}}|\smeeting)?+ (?!\w|\s\p{{Lu}}\p{{Ll}})     # not "by June Ash"
"""
_DUE = regex.compile(rf"\b(?i:by|before|due:?|deadline:?)\s(?P<due>{_DEADLINE})", regex.VERBOSE)
_DUE_LAST = regex.compile(rf"\b(?i:by\s)?(?P<due>{_DEADLINE})\.?$", regex.VERBOSE)
_FIELD = regex.compile(
    rf"""(?:^|(?<=[.,;|]\s)|(?<=\s)(?=(?-i:D)))     # not the end of a post: "Project Lead: ..."
    (?: (?P<due> due(?:\s(?:date|by))? | deadline | by\swhen | target\sdate | timescale )
      | owner | lead | responsible | by\swhom ) \s?{COLON}""",
    regex.IX,
)
_UNDERTAKES = regex.compile(
    r"\s(?:(?:is|are|was|were|agreed|offered|undertook|(?:was|were)\s(?:asked|requested))\s)?(?:to|will|would|should)\b"
)
_SUBJECT = regex.compile(
    rf"""(?P<owner>.{{2,100}}?)
    (?: {_UNDERTAKES.pattern} (?P<other>\s(?:be(?!\sthe\s)|the|an?|all)\s)?     # not "Volunteers to be found"
      | \s[-–—] | [-–—:]\s )""",
    regex.IX,
)
_OWNER_LAST = regex.compile(  # "... to be invited (PB & CW)", "... - Clerk"
    r"\s?[(\[](?i:(?:owner|lead|by)\s?:\s?)?(?P<owner>[^()\[\]]{2,80})[)\]]\.?$|\s[-–—]\s(?P<owner>[^-–—]{2,40}?)\.?$"
)


class ActionText(NamedTuple):
    """What is to be done, by whom and by when. `printed` is the text to cite, or None for whole paragraphs."""

    text: str
    owner: str | None
    due: str | None = None
    printed: str | None = None


def owner_below(text: str) -> str | None:
    """Return the owner in a line that only says who acts on the paragraph above: "ACTION BY: Chief Executive"."""
    match = _OWNER_LINE.match(text)
    owner = match["owner"] if match is not None else None
    return owner if owner and not (_INFINITIVE.search(owner) or is_remark(owner)) else None


def with_fields(action: ActionText, line: str) -> ActionText | None:
    """Complete an action from a line such as "Owner: Clerk. Due: 4 June"; None if it is no such line."""
    if _FIELD.match(line) is None:
        return None
    labels = list(_FIELD.finditer(line))
    ends = [*(label.start() for label in labels[1:]), len(line)]
    for label, end in zip(labels, ends, strict=True):
        value = line[label.end() : end].strip(" .,;|")
        if label["due"] and value and not is_nil_value(value):
            action = action._replace(due=value)
        elif is_owner(value):
            action = action._replace(owner=value)
    return action._replace(printed=None)


def actions_in(text: str, above: str, attending: Sequence[PersonText]) -> Iterator[ActionText]:
    """Yield the actions in a paragraph. One that only names its owner refers to the text before it, or to `above`."""
    if text[:2].lower() in ("ac", "gw") and _ACTION.fullmatch(text) is not None:
        for match in filter(None, map(_ACTION.fullmatch, _NEXT_ACTION.split(text))):
            if not _PROGRESS.match(match.group()) and _says_something(match["text"]):
                yield _action(match["text"].strip(), match["owner"], above, attending)
    elif "Action" in text or "ACTION" in text:
        end = 0
        for match in _INLINE_ACTION.finditer(text):
            if _says_something(match["text"]):
                preceding = text[end : match.start() + 1].lstrip(" .)]").rstrip(" ([")
                yield _action(match["text"].strip(), None, preceding or above, attending)
            end = match.end()


def column_actions(cell: str, beside: str) -> list[ActionText]:
    """Read a cell of the action column, which has an entry on each line, and the paragraph beside it.

    An entry may state its task: "Write to the club: Clerk". If it only names owners, the paragraph is their task.
    So it is beside an open status such as "Ongoing", though it may have no owner.
    Any other entry, such as "Noted", gives an action only if the paragraph itself assigns one.
    """
    cell = _EMPTY_TASK.sub("", _LABEL_IN_CELL.sub("", cell))
    if entries := list(_COLUMN_ENTRY.finditer(cell)):
        return [
            ActionText(
                one["text"].strip(), one["owner"].strip(), one["due"].strip(" .") if one["due"] else None, one[0]
            )
            for one in entries
        ]
    owners: list[str] = []
    tasks: list[ActionText] = []
    due = None
    for line in dict.fromkeys(cell.split("\n")):
        date = _DUE_LAST.search(line)
        names = line[: date.start()].strip(" ,–-") if date else line
        if (owner := owners_in(line) or owners_in(names)) is not None:
            owners.append(owner.strip(" ,;/"))
        elif _is_task(names):
            tasks.append(_action(line, None, "", ()))
            continue
        if date is not None and owner != line:  # "Jan" is a name
            due = date["due"]
    named = ", ".join(owners) or None
    if tasks:
        return [task._replace(owner=task.owner or named, due=task.due or due) for task in tasks]
    named = named or _assigned_in(beside)
    is_open = any(map(is_open_status, cell.split("\n")))
    return [ActionText(beside, named, due)] if named or is_open else []


def assigns_task(paragraph: str, owner: str) -> bool:
    """Whether a paragraph says that an owner is to do something: "The Clerk will write"."""
    return any(paragraph.endswith(owner, 0, verb.start()) for verb in _UNDERTAKES.finditer(paragraph))


def _says_something(text: str) -> bool:
    """Whether the words after a label are more than "None" or "Noted"."""
    return any(map(str.isalpha, text)) and (text.lower().startswith("follow") or not is_remark(text))


def _is_task(entry: str) -> bool:
    """Whether an entry is a phrase such as "Order salt", unlike "Notice Boards" or "For information"."""
    words = entry.split()
    is_phrase = any(word.islower() or word == "TO" for word in words)
    return len(words) >= MIN_TASK_WORDS and is_phrase and not is_remark(entry)


def _assigned_in(paragraph: str) -> str | None:
    """Return the owner in the first sentence that is like "Clerk to write"."""
    subjects = (_subject(sentence.strip()) for _, sentence in sentences(paragraph))
    return next((one for one in subjects if one and is_certain_owner(one) and f"{one} to " in paragraph), None)


def _subject(task: str) -> str | None:
    """Return the owner that a task starts with: "Head of Parks to ...", "Ann will ...", "Cllr Ash - ..."."""
    match = _SUBJECT.match(task)
    return match["owner"].strip() if match and not match["other"] and can_be_subject(match["owner"]) else None


def _action(text: str, owner: str | None, preceding: str, attending: Sequence[PersonText]) -> ActionText:
    """Parse the text after "Action:". If it is only names, the task is the `preceding` text."""
    text, fields = _PROGRESS_NOTE.split(text, maxsplit=1)[0], ""
    if (field := _FIELD.search(text, 1)) is not None:
        text, fields = text[: field.start()].rstrip(), text[field.start() :]
    due = _DUE.search(text)
    subject, last = _subject(text), _OWNER_LAST.search(text)
    is_subject_somebody = subject is not None and _are_people(subject, attending)  # unlike "Quotes to follow (AA)"
    is_named_last = last is not None and _are_people(last["owner"], attending)
    if owner is None and (is_subject_somebody or not is_named_last):
        owner = subject
    if owner is None and (is_owner(text) if preceding else is_certain_owner(text)):
        owner, text = text.strip(" ."), preceding or text
    elif owner is None and last is not None and is_named_last:
        owner, text = last["owner"], text[: last.start()]
    action = ActionText(text, owner, due["due"] if due else None, text)
    return with_fields(action, fields) or action


def _are_people(text: str, attending: Sequence[PersonText]) -> bool:
    """Whether words name owners, and not a place or a firm."""
    return is_certain_owner(text) or (is_owner(text) and is_known(text.partition(",")[0], attending))
