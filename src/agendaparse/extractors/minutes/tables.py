"""Tables printed in a minute, and actions from an action column or an "Action:" line."""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.document import Table as Grid
from agendaparse.document.texts import sources_of
from agendaparse.extractors.context import Context
from agendaparse.extractors.printed_tables import read_printed
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.minutes_words import ACTION_BY
from agendaparse.models import Action, Table
from agendaparse.roles.minutes.passages import ACTION, CAPTION

_ACTION = regex.compile(
    r"(?:actions?|gweithredu)(?:\s+(?:point|by|for|required|no\.?\s*\d+))?(?:\s*\((?P<owner>[^)]{2,40})\))?\s*(?:[:;]|\s[-–—])\s*(?P<text>.+)",
    regex.IGNORECASE | regex.DOTALL,
)
_NEXT_ACTION = regex.compile(r"(?<=[.;)\d])\s+(?=(?:ACTION|Action)\b[^:]{0,40}:)")
_INLINE = regex.compile(r"(?:^|[.;\s(\[])(?:ACTION|Action)(?:\s+(?:by|for))?\s*:\s*(?P<text>[^()\[\]]+)")
_ENTRY = regex.compile(
    r"(?P<text>\p{Lu}[^:\n]{4,300}?):\s*(?P<owner>(?:\p{Lu}[\p{L}'’.-]*|and|/|&)(?:\s+(?:\p{Lu}[\p{L}'’.-]*|and|/|&|of|the))*)"
    r"(?:,\s*(?P<due>[^:,\n]*?\d{4}|(?:by|before|after|at|in|next|asap|immediately|end)\b[^:\n]*?))?(?=\s*$|\s*\n|\s+\p{Lu}[^:\n]{4,300}?:)"
)
_DOES = regex.compile(r"\bto\s+\p{Ll}")  # "ACTION BY: Clerk to write to the club"
_NAMED = regex.compile(r"\p{Lu}[\p{L}'’.-]*(?:(?:\s|\s?[,/&+]\s?)(?:and|of|the|\p{Lu}[\p{L}'’.-]*))*\s*\.?")
_NO_ACTION = regex.compile(r"none|nil|n/?a|[-–—]+", regex.IGNORECASE)
_STATUS = regex.compile(  # stands in the column of actions and names nobody
    r"on[\s-]*going|(?:to\s+)?noted?|complet(?:ed?|ion)|done|closed|open|pending|in\s+progress", regex.IGNORECASE
)
_DUE = regex.compile(
    r"\b(?:by|before|due:?)\s+(?P<due>(?:the\s+)?(?:end\s+of\s+)?(?:\d{1,2}(?:st|nd|rd|th)?\s+)?\p{Lu}\p{Ll}+(?:\s+\d{4})?|next\s+meeting)\s*\.?$"
)
_OWNER = regex.compile(
    r"(?P<owner>(?:Cllr|Councillor|Mr|Mrs|Ms|Dr|The|Parish|Town)?\.?\s*[\p{Lu}/&][\p{L}'’./&-]*"
    r"(?:\s+(?:(?:and|of|for)\s+(?:the\s+)?)?[\p{Lu}/&][\p{L}'’./&-]*){0,5})\s*(?:to\b|[-–—:])\s*"
)

_BRACKETED = regex.compile(  # "... to be invited (PB & CW)"
    r"\s*[(\[](?:(?:owner|lead|by)\s*:\s*)?(?P<owner>\p{Lu}{2,4}(?:\s*(?:[/,&+]|and)\s*\p{Lu}{2,4})*)[)\]]\.?$"
)


def read_tables(body: Sequence[Block], ctx: Context) -> tuple[Table, ...]:
    """The data tables of a minute."""
    found = (table_record(one.table, next(iter(one.hung(CAPTION)), None), ctx) for one in body if one.table is not None)
    return tuple(record for record in found if record is not None)


def table_record(grid: Grid, caption: Block | None, ctx: Context) -> Table | None:
    """A table as printed; the passage above it is its caption where it has no title of its own."""
    printed = read_printed(grid)
    if printed is None:
        return None
    return Table(
        title=caption.text.rstrip(" :") if caption else printed.title,
        columns=printed.columns,
        rows=printed.rows,
        notes=" ".join(printed.notes) or None,
        where=ctx.where(caption.sources if caption else [], grid),
    )


def read_actions(body: Sequence[Block], ctx: Context) -> tuple[Action, ...]:
    """The actions of a minute."""
    found: list[Action] = []
    above: Block | None = None
    for passage in body:
        if passage.table is not None:
            continue
        said = ACTION_BY.match(passage.text)
        if said is not None and said["owner"] and above is not None and not _DOES.search(said["owner"]):
            found.append(Action(text=above.text, owner=said["owner"], where=ctx.where(above.sources, passage.sources)))
            continue
        if passage.hung(ACTION):
            found.extend(_column_actions(passage, ctx))
        if passage.text[:2].lower() in ("ac", "gw") and _ACTION.fullmatch(passage.text) is not None:
            for match in filter(None, map(_ACTION.fullmatch, _NEXT_ACTION.split(passage.text))):
                told = above.text if above is not None else ""
                found.append(_action(match["text"].strip(), match["owner"], passage.sources, ctx, told))
        elif "ction:" in passage.text or "CTION:" in passage.text:
            end = 0
            for match in _INLINE.finditer(passage.text):
                told = passage.text[end : match.start() + 1].strip(" ([")
                found.append(_action(match["text"].strip(), None, passage.sources, ctx, told))
                end = match.end()
        above = passage
    return tuple(action for action in found if not _NO_ACTION.fullmatch(action.owner or action.text.strip(" .")))


def _column_actions(passage: Block, ctx: Context) -> list[Action]:
    """What an action column says beside a paragraph: whole actions ("Write to the club: Clerk"), or who acts."""
    said = "\n".join(one.text for one in passage.hung(ACTION))
    beside = sources_of(passage.hung(ACTION))
    entries = list(_ENTRY.finditer(said))
    if entries:
        return [
            Action(
                text=e["text"].strip(),
                owner=e["owner"].strip(),
                due=e["due"].strip(" .") if e["due"] else None,
                where=ctx.where(beside, text=e.group()),
            )
            for e in entries
        ]
    if _NO_ACTION.fullmatch(said.strip(" .")):
        return []
    if len(said.split()) <= 4:
        told = [line for line in dict.fromkeys(said.split("\n")) if not _STATUS.fullmatch(line.strip(" ."))]
        owner = ", ".join(told) or None
        return [Action(text=passage.text, owner=owner, where=ctx.where(passage.sources, beside))]
    return [_action(entry, None, beside, ctx) for entry in said.split("\n")]


def _action(text: str, owner: str | None, sources: Sequence[Block], ctx: Context, told: str = "") -> Action:
    """An action; where nothing but names stands behind "Action:", what is to be done was told before it."""
    if owner is None and (behind := _BRACKETED.search(text)):
        text, owner = text[: behind.start()], behind["owner"]
    due = _DUE.search(text)
    if owner is None and (named := _OWNER.match(text)):
        owner = named["owner"].strip()
    elif owner is None and _NAMED.fullmatch(text) and len(text.split()) <= 4:
        owner, text = text.strip(" ."), told or text
    return Action(text=text, owner=owner, due=due["due"] if due else None, where=ctx.where(sources, text=text))
