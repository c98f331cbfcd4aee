"""Actions in minutes: what is to be done, by whom and by when, after "Action:" or in a column of their own."""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import Literal, NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.actions.deadlines import deadline_in, split_deadline
from agendaparse.grammar.actions.labels import LabelledText
from agendaparse.grammar.actions.owners import (
    can_be_subject,
    is_certain_owner,
    is_named_like_body,
    is_open_status,
    is_organisation,
    is_owner,
    is_post_with_services,
    is_remark,
    is_whole_entry,
    owners_in,
)
from agendaparse.grammar.dates import FULL_MONTHS
from agendaparse.grammar.debates.voters import is_known
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.label_ends import COLON, LABEL_END
from agendaparse.grammar.names.parse import PersonText, starts_with_person
from agendaparse.grammar.names.titles import CHAIR, CLLRS
from agendaparse.grammar.names.words import JOB_WORDS
from agendaparse.grammar.reports.nil_values import is_nil_value
from agendaparse.grammar.sentences import first_sentence, sentences

MIN_TASK_WORDS = 2

_OWNER_LINE = regex.compile(  # "ACTION BY: A Ash, Chief Executive", "No action required"
    rf"(?:no\s+action(?:\s+required)?\.?$|actions?\s+(?:by|for|owner)\s*(?:{LABEL_END}|[–-])\s*(?P<owner>[^.;:]{{2,120}}?)\.?$)",
    regex.IGNORECASE,
)
_PROGRESS_NOTE = regex.compile(
    r"""(?<=\.) \s (?: Update | Action\supdate | Response | Progress | Status )  # "Clerk to write. Update: sent"
        (?: \s from \s [^:.]{3,150} )? :                                         # "Ask again. Response from Highways:"
    """,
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
_IMPERATIVE = regex.compile(r"\p{Lu}\p{Ll}+\s(?:(?:to|with|for|up)\s)?(?:the|an?)\s")  # "Write to the club"
_INSTRUCTION = regex.compile(
    r"""(?: ^To | \b(?i:agreed|resolved) :? \sto ) \s \p{Ll}  # "To get quotes", "Agreed to write"
    | ^ (?: Arrange | Ask | Chase | Check | Circulate | Contact | Get | Obtain | Send | Write ) \s  # not site works
    """,
    regex.VERBOSE,
)
_NEED = regex.compile(r"\b(?:need(?:s|ed)?|required|must|(?:to|should|will)\sbe\s\w+ed)\b")  # "A latch is needed"
_SUBORDINATE_CLAUSE = regex.compile(r"\s(?:if|that|how|wh(?:at|en|ere|ether|ich|o|y))\s.*")
_DONE = regex.compile(r"\bha(?:s|ve)\sbeen\b|[-–:]\s(?i:completed?|done)\.?$|^The\smeeting\sclosed")
_OWN_POST = regex.compile(rf"(?i)\b(?:all|clerk|secretariat|{CHAIR})\b")
_THING_LAST = regex.compile(r"(?r)\bthe(?:\s\w+){1,2}$")
_ACRONYM = regex.compile(r"\p{Lu}{3,}")
_NAME_LAST = regex.compile(r"(?r)\b\p{Lu}\w*$")
_FIELD = regex.compile(
    rf"""(?:^|(?<=[.,;|]\s)|(?<=\s)(?=(?-i:D)))     # not the end of a post: "Project Lead: ..."
    (?: (?P<due> due(?:\s(?:date|by))? | deadline | by\swhen | target\sdate | timescale )
      | owner | lead | responsible | by\swhom ) \s?{COLON}""",
    regex.IX,
)
_UNDERTAKES = regex.compile(  # also a part of the verbose pattern below
    r"""\s (?: (?: is | are | was | were | agreed | offered | undertook  # "Cllr Ash offered to"
                 | (?:was|were) \s (?:asked|requested)                   # "the Clerk was asked to"
               ) \s )?
        (?: to | will | would | should ) \b                              # "Clerk to", "Cllr Ash will"
    """,
    regex.VERBOSE,
)
_RECIPIENT = rf"clerk|county|district|{CLLRS}|members|residents|next"
_SUBJECT = regex.compile(
    rf"""(?P<owner>.{{2,100}}?)
    (?: (?P<verb>{_UNDERTAKES.pattern}) (?P<other>\s(?:be(?!\sthe\s)|the|an?|all)\s)?     # not "Volunteers to be found"
      | \s[-–—] | [-–—:]\s )""",
    regex.IX,
)
_DONE_BY_SOMEBODY = regex.compile(  # unlike "Annual Report to follow" and "Annual Report to members"
    rf"\s(?!(?:follow(?!\sup)|go|come|remain|stay|include|appear|start|take\splace|{_RECIPIENT})\b)\p{{Ll}}"
)
_CLOSING_NOTE = regex.compile(  # "... to be invited (PB & CW)", "... (May 2031)", "... - Clerk"
    r"\s?[(\[](?i:(?:owner|lead|by)\s?:\s?)?(?P<note>[^()\[\]]{2,80})[)\]]\.?$|\s[-–—]\s(?P<note>[^-–—]{2,40}?)\.?$"
)


class ActionText(NamedTuple):
    """What is to be done, by whom and by when. `printed` is the text to cite, or None for whole paragraphs."""

    text: str
    owner: str | None
    due: str | None = None
    printed: str | None = None
    basis: Literal["cue", "narrative"] = "cue"


class _OwnerAndDue(NamedTuple):
    owner: str | None
    due: str | None


def owner_below(text: str) -> str | None:
    """Return the owner in a line that only says who acts on the paragraph above: "ACTION BY: Chief Executive"."""
    match = _OWNER_LINE.match(text)
    owner = match["owner"] if match is not None else None
    return owner if owner and not (_INFINITIVE.search(owner) or is_remark(owner)) else None


def starts_with_field(line: str) -> bool:
    """Whether a line starts with the label of an owner or a deadline: "Owner: Clerk"."""
    return _FIELD.match(line) is not None


def with_fields(action: ActionText, line: str) -> ActionText | None:
    """Complete an action from a line such as "Owner: Clerk. Due: 4 June"; None if it is no such line."""
    if not starts_with_field(line):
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


def labelled_action(labelled: LabelledText, above: str, attending: Sequence[PersonText]) -> ActionText | None:
    """Read the words after a label. If they only name an owner, the task is the text before them, or else `above`."""
    text = labelled.text
    if not _says_something(text) or (text in FULL_MONTHS and not attends(text, attending)):
        return None
    if labelled.is_plural and is_account(text):  # a review of earlier actions
        return None
    action = _action(text, labelled.owner, labelled.preceding or above, attending)
    is_caption = labelled.is_plural and text.endswith(":") and action.owner is None  # "Actions - for June:"
    return None if is_caption else action


def starts_task(text: str, attending: Sequence[PersonText]) -> bool:
    """Whether words are plainly a task or its owner: "Clerk to write", "Oil the gate", "Cllr Ash"."""
    if is_account(text):
        return False
    return _IMPERATIVE.match(text) is not None or _are_people(_subject(text) or text, attending)


def is_instruction(text: str) -> bool:
    """Whether a sentence says what is to be done, unlike the entry "Repairs to the gate" in a list."""
    if _INSTRUCTION.search(text):
        return True
    return text.endswith(".") and bool(_IMPERATIVE.match(text) or _NEED.search(text))


def is_account(text: str) -> bool:
    """Whether a text only says what has happened: "The bill was paid", but not "Ask if it was paid"."""
    clause = _SUBORDINATE_CLAUSE.sub("", first_sentence(text))
    return _UNDERTAKES.search(text) is None and (is_narrative(clause) or _DONE.search(clause) is not None)


def is_assignment(text: str, attending: Sequence[PersonText]) -> bool:
    """Whether a text is like "Clerk to write"."""
    subject = _subject(text)
    return subject is not None and text.startswith(f"{subject} to ") and _are_people(subject, attending)


def column_actions(cell: str, beside: str, attending: Sequence[PersonText]) -> list[ActionText]:
    """Read a cell of the action column, which has an entry on each line, and the paragraph beside it.

    An entry may state its task: "Write to the club: Clerk". If it only names owners, the paragraph is their task.
    So it is beside an open status such as "Ongoing", though it may have no owner.
    Any other entry, such as "Noted", gives an action only if the paragraph itself assigns one.
    """
    cell = _EMPTY_TASK.sub("", _LABEL_IN_CELL.sub("", cell))
    if entries := list(_COLUMN_ENTRY.finditer(cell)):
        return [
            ActionText(
                entry["text"].strip(),
                entry["owner"].strip(),
                entry["due"].strip(" .") if entry["due"] else None,
                entry[0],
            )
            for entry in entries
        ]
    tasks: list[ActionText] = []
    gaps: list[list[_OwnerAndDue]] = [[]]  # the entries above the first task, and those below each task
    for line in cell.split("\n"):
        if (entry := _owner_and_due(line, attending)) is not None:
            gaps[-1].append(entry)
        elif _is_task(split_deadline(line)[0]):
            tasks.append(_action(line, None, "", attending))
            gaps.append([])
    if tasks:
        return list(dict.fromkeys(_with_entries(tasks, gaps, beside)))
    named, due = _combined(gaps[0])
    named = named or _assigned_in(beside)
    is_open = any(map(is_open_status, cell.split("\n")))
    return [ActionText(beside, named, due)] if named or is_open else []


def _with_entries(
    tasks: Sequence[ActionText], gaps: Sequence[Sequence[_OwnerAndDue]], beside: str
) -> Iterator[ActionText]:
    """Give each task of a cell the owners and deadline below it, or the owners above it if the cell starts with one.

    Owners that belong to no task of the cell own the paragraph beside it.
    """
    are_owners_above = _combined(gaps[0]).owner is not None and _combined(gaps[-1]).owner is None
    others = [] if are_owners_above else list(gaps[0])
    for task, (above, below) in zip(tasks, pairwise(gaps), strict=True):
        entries = below
        if are_owners_above:
            entries = [*(entry for entry in above if entry.owner), *(entry for entry in below if not entry.owner)]
        owner, due = _combined(entries)
        if task.owner and owner and owner not in task.text:
            others += entries
            yield task
        else:
            yield task._replace(owner=task.owner or owner, due=task.due or due)
    owner, due = _combined(others)
    if owner is not None:
        yield ActionText(beside, owner, due)


def _combined(entries: Sequence[_OwnerAndDue]) -> _OwnerAndDue:
    """Return all the owners of some entries, and their last deadline."""
    owners = dict.fromkeys(entry.owner for entry in entries if entry.owner)
    due = next((entry.due for entry in reversed(entries) if entry.due), None)
    return _OwnerAndDue(", ".join(owners) or None, due)


def row_action(task: str, owner: str, due: str, attending: Sequence[PersonText]) -> ActionText | None:
    """Read the cells of a row in a table of actions. Without an owner or a deadline there, the task may name them."""
    if not _says_something(task):
        return None
    entry = _owner_and_due(owner, attending) or _OwnerAndDue(owner if is_named_like_body(owner) else None, None)
    stated = _task(task, entry.owner, attending)
    deadline = due if any(map(str.isalnum, due)) and not is_nil_value(due) else None
    return stated._replace(due=deadline or entry.due or stated.due)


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
    owners = (subject for subject in subjects if subject and is_certain_owner(subject))
    return next((owner for owner in owners if f"{owner} to " in paragraph), None)


def _subject(task: str) -> str | None:
    """Return the owner that a task starts with: "Head of Parks to ...", "Ann will ...", "Cllr Ash - ..."."""
    match = _SUBJECT.match(task)
    if match is None or match["other"]:
        return None
    verb = None if match["verb"] else _UNDERTAKES.search(task)
    is_active = verb and _DONE_BY_SOMEBODY.match(task, verb.end()) and not task.startswith(" be ", verb.end())
    if verb and is_active and is_post_with_services(task[: verb.start()]):
        return task[: verb.start()]  # the dash is inside the post: "Director - Parks and Trading to write"
    names = match["owner"].strip()
    is_body = is_named_like_body(names) and match["verb"] and _DONE_BY_SOMEBODY.match(task, match.end())
    return names if is_body or can_be_subject(names) else None


def _action(text: str, owner: str | None, preceding: str, attending: Sequence[PersonText]) -> ActionText:
    """Parse the text after "Action:". If it is only names, the task is the `preceding` text."""
    text = _PROGRESS_NOTE.split(text, maxsplit=1)[0]
    fields = ""
    if (field := _FIELD.search(text, 1)) is not None:
        text, fields = text[: field.start()].rstrip(), text[field.start() :]
    entry = _owner_and_due(text, attending) if owner is None else None
    names, due = entry or (None, None)
    if names and _subject(names) is None and (preceding or is_certain_owner(names)):  # not "Clerk - Mill Lane"
        action = ActionText(preceding or text, names.strip(" ."), due)
    else:
        action = _task(text, owner, attending)
    action = action._replace(printed=action.text)
    return with_fields(action, fields) or action


def _task(text: str, owner: str | None, attending: Sequence[PersonText]) -> ActionText:
    """Find the owner and the deadline of a task: in a note at its end, or else in its sentence."""
    subject = _subject(text)
    due = deadline_in(text)
    closing = _CLOSING_NOTE.search(text)
    if closing is not None and (note := _owner_and_due(closing["note"], attending)) is not None:
        task = text[: closing.start()]
        if note.owner is None:
            dates_thing = note.due == closing["note"] and _THING_LAST.match(task)  # "the minutes (4 March)"
            due = due or (None if dates_thing else note.due)
        elif owner is None and _note_owns(note.owner, task, subject, attending):
            return ActionText(task, note.owner, due or note.due)
    return ActionText(text, owner or subject, due)


def _note_owns(names: str, task: str, subject: str | None, attending: Sequence[PersonText]) -> bool:
    """Whether the names in a closing note own a task. They may only explain it: "Ask Jo Fir (Highways)".

    They outrank a subject that is a thing, as in "Quotes to follow (AA)", or a body for which they act, as in
    "NALC to advise (Clerk)".
    """
    if not _are_people(names, attending):
        return False
    follows_name = _NAME_LAST.match(task) is not None
    takes_part = _OWN_POST.search(names) is not None or attends(names, attending)
    if subject is not None and _are_people(subject, attending):
        return takes_part and _is_body(subject, attending) and not (follows_name or names.isupper())
    if takes_part or names.isupper() or starts_with_person(names):
        return True
    return not (subject or follows_name or is_organisation(names))


def _is_body(subject: str, attending: Sequence[PersonText]) -> bool:
    """Whether a subject is an acronym, other than a post or the initials of somebody who attends."""
    if _ACRONYM.fullmatch(subject) is None or _OWN_POST.match(subject) or subject.lower() in JOB_WORDS:
        return False
    return all(subject != "".join(filter(str.isupper, person.name)) for person in attending)


def _owner_and_due(entry: str, attending: Sequence[PersonText]) -> _OwnerAndDue | None:
    """Read words that give only owners, a deadline or both: "Clerk by 4 June"; None for any others."""
    names, due = split_deadline(entry)
    if due is not None and _is_name(names, due, attending) and owners_in(entry):
        names = entry
        due = None
    owner = owners_in(names)
    if owner is None:
        if due is None or (names and not is_remark(names)):
            return None
        return _OwnerAndDue(None, due if not names or is_open_status(names) else None)  # not "Done 4 June"
    return _OwnerAndDue(owner.strip(" ,;/"), due)


def _is_name(before: str, month: str, attending: Sequence[PersonText]) -> bool:
    """Whether a month is somebody's name: "Cllr May", "Jan", or "April" if she attends."""
    if month not in FULL_MONTHS or attends(month, attending):
        return month.isalpha()
    return bool(before) and not is_whole_entry(before)


def _are_people(text: str, attending: Sequence[PersonText]) -> bool:
    """Whether words name owners, and not a place or a firm."""
    return is_certain_owner(text) or (is_owner(text) and attends(text.partition(",")[0], attending))


def attends(name: str, attending: Sequence[PersonText]) -> bool:
    """Whether a name, or a first name alone, is that of somebody at the meeting."""
    return is_known(name, attending) or any(name in person.name.split() for person in attending)
