"""Build the model of a set of minutes from its structure."""

from collections.abc import Iterable, Sequence

from agendaparse.document import Block
from agendaparse.document.texts import sources_of
from agendaparse.extractors.applications.records import build_applications
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.records import note_date, note_sources
from agendaparse.extractors.minutes.body.actions import PrintedAction
from agendaparse.extractors.minutes.outline import Outline, OutlineItem
from agendaparse.extractors.minutes.payments import find_tables
from agendaparse.extractors.minutes.records.attendance import build_attendance, build_declarations
from agendaparse.extractors.minutes.records.closing import Closing, read_closing
from agendaparse.extractors.minutes.records.decisions import resolution_records
from agendaparse.extractors.minutes.records.motions import build_motions
from agendaparse.grammar.actions.cued_actions import ActionText
from agendaparse.models import Action, MinuteItem, MinuteParagraph, Minutes, Table, Where
from agendaparse.models.minute_links import in_item
from agendaparse.split.paper import Paper


def build_minutes(outline: Outline, paper: Paper, ctx: Context) -> Minutes:
    """Build the minutes of one meeting from their structure.

    Args:
        outline: The result of `label_minutes`.
        paper: The minutes as split from a pack, or a whole document.
        ctx: Cites sources and collects diagnostics.

    Returns:
        The minutes; what was not found is empty or None.
    """
    meeting = outline.meeting
    closing = ctx.guarded(read_closing, outline) or Closing()
    note_sources(meeting.council, meeting.committee, ctx)
    ctx.note_rejected(meeting.chooser.rejected, sources_of(outline.preamble[:1]))
    if meeting.moment is not None:
        note_date(meeting.moment, ctx)
    _note_struck(None, outline.preamble, ctx)
    items = _items(outline, ctx)
    _note_struck(None, outline.closing, ctx)
    return Minutes(
        council=meeting.council.name if meeting.council else None,
        committee=meeting.committee.name if meeting.committee else None,
        date=meeting.date,
        venue=meeting.venue,
        commenced=meeting.commenced or closing.commenced,
        concluded=closing.concluded or meeting.concluded,  # the heading may give the planned time
        attendance=ctx.guarded(build_attendance, outline.attendance, ctx) or (),
        items=items,
        agenda_item=paper.agenda_item,
        draft=meeting.draft,
        next_meeting=closing.next_meeting,
        where=ctx.cite_pages(paper.pages),
    )


def _note_struck(title: str | None, blocks: Sequence[Block], ctx: Context) -> None:
    """Report the struck-through words that were left out of an item, or of the text around the items."""
    if struck := [block for block in blocks if block.struck]:
        words = "; ".join(f"“{text}”" for text in dict.fromkeys(t for block in struck for t in block.struck))
        location = f"In the minute “{title}”" if title else "In the minutes"
        ctx.add_diagnostic(
            "struck-text-removed", f"{location} struck-through words were left out: {words}", sources_of(struck)
        )


def _items(outline: Outline, ctx: Context) -> tuple[MinuteItem, ...]:
    """Build the items, and link to each the diagnostics that arose from it."""
    items: list[MinuteItem] = []
    for heading in outline.items:
        start = len(ctx.diagnostics)
        blocks = [*heading.sources, *heading.body]
        _note_struck(heading.title, blocks, ctx)
        if (item := ctx.guarded(_minute_item, heading, outline, ctx, about=sources_of(blocks))) is not None:
            ctx.diagnostics[start:] = in_item(len(items), ctx.diagnostics[start:])
            items.append(item)
    return tuple(items)


def _minute_item(heading: OutlineItem, outline: Outline, ctx: Context) -> MinuteItem:
    """Build one item."""
    if heading.failure is not None:
        raise heading.failure
    body = heading.body
    paragraphs = heading.paragraphs
    decisions = heading.decisions
    return MinuteItem(
        number=heading.number,
        title=heading.title,
        agenda_item=heading.reference,
        group=heading.group,
        level=heading.level,
        paragraphs=tuple(
            MinuteParagraph(label=paragraph.label, text=paragraph.text, where=_cite(paragraph.blocks, ctx))
            for paragraph in paragraphs
            if paragraph.text or paragraph.label
        ),
        declarations=build_declarations(heading.declarations, ctx),
        motions=build_motions(heading.motions, decisions, ctx),
        resolutions=resolution_records(decisions, heading.context, ctx),
        applications=build_applications(heading.applications, ctx),
        actions=_read_actions(heading.actions, ctx),
        tables=_read_tables(heading, outline.closing if heading is outline.items[-1] else (), ctx),
        where=_cite([*heading.sources, *body], ctx),
    )


def _read_actions(actions: Sequence[PrintedAction], ctx: Context) -> tuple[Action, ...]:
    """Build the actions of a minute."""
    return tuple(_action_record(action, blocks, ctx) for action, blocks in actions)


def _action_record(action: ActionText, blocks: Sequence[Block], ctx: Context) -> Action:
    printed = sources_of(blocks) or blocks  # the blocks in the cells of a table are not copies
    where = ctx.where(printed, text=action.printed)
    return Action(text=action.text, owner=action.owner, due=action.due, basis=action.basis, where=where)


def _read_tables(item: OutlineItem, after: Sequence[Block], ctx: Context) -> tuple[Table, ...]:
    """Build the data tables of a minute. `after` are the closing words, among which payments may be appended."""
    return tuple(
        text.to_record(ctx.where(*(block.table or block.sources for block in blocks)))
        for text, blocks in (*find_tables(item.title, item.sources, item.body), *find_tables(None, (), after))
    )


def _cite(blocks: Iterable[Block], ctx: Context) -> tuple[Where, ...]:
    """Return the location of some blocks, with one entry for each page."""
    return ctx.where(sources_of(blocks))
