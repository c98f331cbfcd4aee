"""The views of a meeting's minutes, of one minute, and of its motions, votes and decisions, alone or listed."""

import datetime as dt
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import chain, groupby, repeat, takewhile

from agendaparse.display.business import (
    brief_motion_entry,
    decision_outline,
    motion_entry,
    vote_entry,
)
from agendaparse.display.printed_lines import contains_wording, printed_lines
from agendaparse.display.printed_tables import coloured_tables, printed_table
from agendaparse.display.record_tables import actions_table, applications_table
from agendaparse.display.view import (
    MAX_ROWS,
    Content,
    DisplayPart,
    Entry,
    Heading,
    Line,
    Outline,
    fold,
    is_empty,
    labelled,
    not_shown,
    section,
)
from agendaparse.display.wording import (
    ATTENDED,
    attendee,
    body_name,
    cited,
    council_and_meeting_of,
    counted,
    declarer,
    file_and_page,
    interest_details,
    joined,
    long_date,
    meeting_of,
    short_date,
    source_line,
    warning_line,
)
from agendaparse.grammar.decisions.cues import opening_cue
from agendaparse.grammar.text import letters_of
from agendaparse.models import Action, Application, Declaration, MinuteItem, Minutes, Motion, Resolution, Vote
from agendaparse.models.overlap import reading_position

# How many lines are in sight before the rest are folded.
LINES_IN_MEETING = 4
LINES_IN_ITEM = 40
LINES_BEFORE_DEBATE = 8
LINES_IN_LIST = 8
LINES_OF_MOTION = 3

MAX_ACTION_CHARS = 240  # of an action that a meeting shows unfolded
MAX_COMPARED_DECISIONS = 100  # with each action; the words of later ones are shown again
MIN_REPEATED_WORDS = 5  # a shorter decision may be in an action by chance

Business = Motion | Vote | Resolution


def meeting_view(
    minutes: Minutes,
    *,
    council: str | None = None,
    committee: str | None = None,
    date: dt.date | None = None,
    footer: Sequence[Content] | None = None,
    anchors: Sequence[str] = (),
) -> DisplayPart:
    """A meeting with its attendance and its items.

    Args:
        minutes: Its minutes.
        council: The name of the council, instead of the printed one.
        committee: The name of the body, instead of the printed one.
        date: The date, instead of the printed one.
        footer: What follows the items, instead of the name of the file.
        anchors: The name of each item, for links to it.
    """
    council = council or minutes.council
    body = body_name(committee or minutes.committee, council)
    date = date or minutes.date
    kind = "Draft minutes" if minutes.draft else "Minutes"
    votes = sum(motion.vote is not None for item in minutes.items for motion in item.motions)
    counts = (
        counted(len(minutes.items), "item"),
        counted(len(minutes.decisions()), "decision"),
        counted(votes, "vote"),
    )
    facts = (joined((long_date(date), _times(minutes), minutes.venue)), Line(joined(counts), "faint"))
    main: list[Content] = [
        Heading(joined((kind, council)), body or "Meeting", facts, short_date(date)),
        _attendance(minutes),
        *map(_item_entry, minutes.items, chain(anchors, repeat("")), strict=False),
        Line(f"Next meeting: {long_date(minutes.next_meeting)}") if minutes.next_meeting else None,
    ]
    actions = minutes.actions()
    rest = [
        fold(f"Actions ({len(actions):,})", [actions_table(actions)]),
        *coloured_tables(table for item in minutes.items for table in item.tables),
        *([source_line(minutes)] if footer is None else footer),
    ]
    title = joined((kind, body or council, short_date(date), counted(len(minutes.items), "item")))
    return DisplayPart(title, [*main, *rest], main, note=cited(minutes.where), call="minutes.items")


def _times(minutes: Minutes) -> str:
    times = "–".join(f"{time:%H:%M}" for time in (minutes.commenced, minutes.concluded) if time)
    return f"ended at {times}" if minutes.concluded and not minutes.commenced else times


def _attendance(minutes: Minutes) -> DisplayPart | None:
    by_status = minutes.attendance_by_status()
    groups = {name: by_status[status] for status, name in ATTENDED.items() if status in by_status}
    if not groups:
        return None
    counts = ", ".join(_attendance_count(name, len(entries)) for name, entries in groups.items())
    names = labelled((name, ", ".join(map(attendee, entries))) for name, entries in groups.items())
    return DisplayPart(f"Attendance: {counts}", [names]).folded()


def _attendance_count(name: str, count: int) -> str:
    singular = {"Officers": "officer", "Apologies": "apology"}
    return f"{count} {singular.get(name, name.lower()) if count == 1 else name.lower()}"


def _item_entry(item: MinuteItem, anchor: str = "") -> Entry:
    """A minute among others, whose title unfolds to its text. One without business takes one line."""
    body: list[Content] = [
        warning_line(item),
        *map(_interest_entry, item.declarations),
        *_motions_and_decisions(item),
        fold(_applications_title(item.applications), [applications_table(item.applications, "outcome")]),
        *map(_brief_action, _action_entries(item)),
    ]
    title = " ".join((item.title or "No title was read", *(f"({mark})" for mark in _marks(item))))
    line = Line(title, "" if all(map(is_empty, body)) else "strong")
    text = _item_text(item)
    return Entry(line, body, item.number or "", note=cited(item.where), style="ruled", full_text=text, anchor=anchor)


def decided_entry(item: MinuteItem) -> Entry:
    """The minute of an agenda item, below what its papers asked. It says so if no decision was read."""
    entry = _item_entry(item)
    is_undecided = not item.resolutions and not item.has_exempt_text
    place = file_and_page(item)
    body = [
        *entry.body,
        Line("No decision was read.", "faint") if is_undecided else None,
        Line(place and f"Minutes: {place}", "faint"),
    ]
    title = " ".join(("In the minutes", *(f"({mark})" for mark in _marks(item))))
    number = item.number and f"minute {item.number}"
    return entry._replace(title=title, body=body, margin="", detail=number or "", note=None, style="")


def _item_text(item: MinuteItem) -> DisplayPart | None:
    """The paragraphs and tables of a minute, under a title that says how much they hold."""
    size = ", ".join(filter(None, (counted(len(item.text.split()), "word"), counted(len(item.tables), "table"))))
    body: list[Content] = [_paragraphs(item), *(printed_table(table).folded() for table in item.tables)]
    return DisplayPart(size, body, is_folded=True, call="the view of this item alone") if size else None


def _motions_and_decisions(item: MinuteItem) -> Iterator[Content]:
    """Both in printed order, with each decision after the debate that led to it."""
    motions = [
        brief_motion_entry(motion, item.motions, with_wording=not _is_in_decision(item, index))
        for index, motion in enumerate(item.motions)
    ]
    given = 0
    for position, decision in enumerate(item.resolutions):
        end = _motions_before(item, position)
        yield from motions[given:end]
        yield decision_outline(decision, LINES_IN_MEETING)
        given = max(given, end)
    yield from motions[given:]


def _motions_before(item: MinuteItem, position: int) -> int:
    """How many motions come before a decision: its own, and any others that are printed above it."""
    if not item.motions:
        return 0
    decision, *later = item.resolutions[position:]
    own = 0 if decision.motion_index is None else decision.motion_index + 1
    recorded_later = [other.motion_index for other in later if other.motion_index is not None]
    following = item.motions[own : min((index for index in recorded_later if index >= own), default=None)]
    if decision.basis != "motion" and _has_position(decision) and all(map(_has_position, following)):
        start = reading_position(decision.where[0])
        return own + len(list(takewhile(lambda motion: reading_position(motion.where[0]) <= start, following)))
    if decision.motion_index is None:
        return 0 if recorded_later else len(item.motions)
    # Without places, its amendments still come before the vote on a motion, and so does whatever is between them.
    debate = takewhile(lambda motion: motion.kind != "original", following)
    return max((end for end, motion in enumerate(debate, own + 1) if motion.kind == "amendment"), default=own)


def _has_position(record: Motion | Resolution) -> bool:
    return any(place.bbox or place.lines for place in record.where[:1])


def _is_in_decision(item: MinuteItem, index: int) -> bool:
    """Whether the decision that records a motion has all its wording, if it has any."""
    recording = (decision for decision in item.resolutions if decision.motion_index == index)
    return any(contains_wording(decision.text, item.motions[index].text) for decision in recording)


def _marks(item: MinuteItem) -> list[str]:
    is_partly_private = item.has_exempt_text and not item.exempt
    marks = (("exempt", item.exempt), ("partly in private", is_partly_private), ("deferred", item.deferred))
    return [mark for mark, applies in marks if applies]


def _interest_entry(declaration: Declaration) -> Entry:
    detail = joined((declarer(declaration), *interest_details(declaration)))
    return Entry("Interest", [Line(declaration.interest or "")], detail=detail)


def _action_entries(item: MinuteItem) -> list[Entry]:
    """The actions of a minute, without the words of the decisions above them."""
    decisions = item.resolutions[:MAX_COMPARED_DECISIONS]
    names = ["the decision"] if len(decisions) == 1 else [f"decision {n} above" for n in range(1, len(decisions) + 1)]
    named = [(name, one.text, letters_of(one.text)) for name, one in zip(names, decisions, strict=True)]
    return [_action_entry(action, named) for action in item.actions]


def _action_entry(action: Action, decisions: Sequence[tuple[str, str, str]]) -> Entry:
    """An action, given the name, text and letters of each decision."""
    cue = opening_cue(action.text)
    task = action.text[cue.end :] if cue else action.text
    task_letters = letters_of(task)
    text = action.text
    for name, wording, letters in decisions:
        if task_letters in letters and task.strip():
            return Entry("Action", detail=joined((action.owner, action.due, f"as in {name}")))
        if wording in text and len(wording.split()) >= MIN_REPEATED_WORDS:
            text = text.replace(wording, f"[as in {name}]")
    return Entry("Action", [Line(text)], detail=joined((action.owner, action.due)))


def _brief_action(entry: Entry) -> Content:
    """An action among other business. One that is a whole paragraph is folded."""
    text = " ".join(line.text for line in entry.body if isinstance(line, Line))
    if len(text) <= MAX_ACTION_CHARS:
        return entry
    length = counted(len(text.split()), "word")
    return DisplayPart(f"{joined(('Action', entry.detail))} ({length})", entry.body).folded()


def _applications_title(applications: Sequence[Application]) -> str:
    """The number of applications and their outcomes: "3 applications: 2 granted, 1 refused"."""
    outcomes = Counter(application.outcome for application in applications if application.outcome)
    decided = ", ".join(f"{count} {outcome}" for outcome, count in outcomes.most_common())
    return ": ".join(filter(None, (counted(len(applications), "application"), decided)))


def item_view(item: MinuteItem) -> DisplayPart:
    """One minute: its decision, then its debate, and then its full text."""
    number = f"Minute {item.number or ''}".strip()
    about = joined((item.group, item.agenda_item and f"Agenda item {item.agenda_item}"))
    heading = Heading(
        joined((council_and_meeting_of(item), number, cited(item.where))),
        joined((item.title or number, *_marks(item))),
        [Line(about, "faint")],
    )
    shown = LINES_BEFORE_DEBATE if len(item.motions) > 1 else LINES_IN_ITEM
    business: list[Content] = [
        *(decision_outline(decision, shown) for decision in item.resolutions),
        *_debate(item),
        *map(_interest_entry, item.declarations),
        applications_table(item.applications, "outcome"),
        *_action_entries(item),
    ]
    body = [
        heading,
        warning_line(item),
        *business,
        _full_text(item, is_folded=not all(map(is_empty, business))),
        *(printed_table(table).folded() for table in item.tables),
        source_line(item),
    ]
    return DisplayPart(joined((number, item.title)), body, note=cited(item.where), call="item.to_markdown()")


def _debate(item: MinuteItem) -> Iterator[Content]:
    if len(item.motions) == 1:
        yield motion_entry(item.motions[0], item.motions, LINES_OF_MOTION, with_wording=not _is_in_decision(item, 0))
    else:
        entries = [motion_entry(motion, item.motions, LINES_OF_MOTION) for motion in item.motions]
        yield section("Debate", entries, counted(len(entries), "motion"))


def _full_text(item: MinuteItem, *, is_folded: bool) -> Content:
    text = _paragraphs(item)
    if not is_folded or not text.lines:
        return text
    return DisplayPart(f"Full text ({counted(len(item.paragraphs), 'paragraph')})", [text]).folded()


def _paragraphs(item: MinuteItem) -> Outline:
    """The paragraphs of a minute, each in its printed lines."""
    lines = []
    for paragraph in item.paragraphs:
        own = printed_lines(item, paragraph.text)
        if paragraph.label and own:
            first, *others = own
            own = [first._replace(label=paragraph.label, text=first.full_text)]
            own += [line._replace(depth=line.depth + 1) for line in others]
        lines += own
    return Outline(lines, style="paragraphs")


def items_view(items: Sequence[MinuteItem]) -> DisplayPart:
    """Some minutes, as a meeting shows them."""
    return DisplayPart("", [*map(_item_entry, items[:MAX_ROWS]), not_shown(len(items) - MAX_ROWS, "minute")])


def business_view(record: Business) -> DisplayPart:
    """A whole motion, vote or decision, under the title of its minute."""
    number = record.minute_number and f"Minute {record.minute_number}"
    place = cited(record.where) if isinstance(record, Resolution) else None  # the others cite their own
    context = joined((council_and_meeting_of(record), number, place))
    heading = Heading(context, record.minute_title or number or "Minute") if context or record.minute_title else None
    return DisplayPart("", [heading, warning_line(record), _block(record), source_line(record)])


def business_list_view(records: Sequence[Business]) -> DisplayPart:
    """Motions, votes or decisions under the titles of their minutes, with their meetings if these differ."""
    shown = records[:MAX_ROWS]
    has_one_meeting = len(set(map(meeting_of, shown))) == 1
    entries = []
    for (meeting, number, title), group in groupby(shown, _minute_of):
        own = list(group)
        body = [warning_line(own[0]), *(_block(record, own) for record in own)]
        place = cited(own[0].where) if isinstance(own[0], Resolution) else None
        entries.append(Entry(title or "", body, number or "", "" if has_one_meeting else meeting, place, "ruled"))
    context = Line(council_and_meeting_of(shown[0]), "faint") if has_one_meeting else None
    noun = "decision" if isinstance(shown[0], Resolution) else type(shown[0]).__name__.lower()
    return DisplayPart("", [context, *entries, not_shown(len(records) - MAX_ROWS, noun)])


def _minute_of(record: Business) -> tuple[str, str | None, str | None]:
    return meeting_of(record), record.minute_number, record.minute_title


def _block(record: Business, listed: Sequence[Business] = ()) -> Content:
    """A record alone, or among those of its minute in a list."""
    if isinstance(record, Resolution):
        return decision_outline(record, LINES_IN_LIST if listed else None)
    shown = LINES_OF_MOTION if listed else None
    if isinstance(record, Vote):
        return vote_entry(record, shown)
    return motion_entry(record, [other for other in listed if isinstance(other, Motion)], shown)
