"""Find the actions of a minute: beside an action column, and after or under an "Action" label."""

from collections.abc import Iterator, Sequence
from functools import partial

from agendaparse.document import Block, RoleName
from agendaparse.extractors.minutes.block_roles import RIGHT_MARGIN_START
from agendaparse.extractors.minutes.blocks import opening_cue_of
from agendaparse.extractors.minutes.body.continuation import starts_list
from agendaparse.grammar.actions.closing_owners import closing_owner
from agendaparse.grammar.actions.cued_actions import (
    ActionText,
    column_actions,
    is_account,
    is_assignment,
    labelled_action,
    owner_below,
    starts_task,
    starts_with_field,
    with_fields,
)
from agendaparse.grammar.actions.labels import LabelledText, labelled_texts
from agendaparse.grammar.actions.owners import owners_in
from agendaparse.grammar.debates.motions import has_move
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.names.parse import PersonText
from agendaparse.grammar.numbers.heading_numbers import step_between
from agendaparse.utils.grouping import join_consecutive

COLUMN_EDGE_PT = 8.0  # by which a name may start to the right of its header

PrintedAction = tuple[ActionText, Sequence[Block]]
"""An action and the blocks that it was read from."""


def find_actions(body: Sequence[Block], attending: Sequence[PersonText]) -> list[PrintedAction]:
    """Return the actions in printed order."""
    paragraphs = [_with_closing_owner(block, attending) for block in body if block.table is None]
    blocks = join_consecutive(paragraphs, _continues, _joined)
    found: list[PrintedAction] = []
    is_below_action = False
    for (block, above, labelled), who in zip(_with_labels(blocks, attending), _who_column(blocks), strict=True):
        if is_below_action and (completed := with_fields(found[-1][0], block.text)) is not None:
            found[-1] = completed, [*found[-1][1], block]
            continue
        actions = [_owned_by(who, *printed) for printed in _actions_at(block, above, labelled, attending)]
        found += actions
        is_below_action = bool(actions)
    return found


def _with_labels(
    blocks: Sequence[Block], attending: Sequence[PersonText]
) -> Iterator[tuple[Block, Block | None, list[LabelledText]]]:
    """Yield each block, the paragraph above, and its labelled texts. Their label may be on a line above."""
    above: Block | None = None
    label: LabelledText | None = None  # one whose tasks are below it
    last_task: Block | None = None
    is_task = partial(starts_task, attending=attending)
    for block in blocks:
        texts = list(labelled_texts(block.text, is_task))
        if label is not None and last_task is not None and not texts and starts_with_field(block.text):
            yield block, above, texts  # it completes the task above, and the list continues
            continue
        if label is not None and not texts and _is_under(label, last_task, block, attending):
            texts = [label._replace(text=block.text.lstrip("-– "))]
            last_task = block
        elif texts and not texts[-1].text and not _heads_column(texts[-1], block, above):
            label = texts[-1]
            last_task = None
        else:
            label = None
        yield block, above, texts
        if label is None or last_task is not None:
            above = block
        elif label.preceding:  # the paragraph that the label ends
            above = block.excerpt(label.preceding)


def _heads_column(label: LabelledText, block: Block, above: Block | None) -> bool:
    """Whether a label is at the right margin, or follows another header: "Item", "Action"."""
    follows_header = not label.is_certain and above is not None and above.text.isalpha()
    return follows_header or block.indent > RIGHT_MARGIN_START


def _is_under(label: LabelledText, last_task: Block | None, block: Block, attending: Sequence[PersonText]) -> bool:
    """Whether a block is the first task under a label, or the next after `last_task`."""
    if block.attached(RoleName.ACTION) or opening_cue_of(block) is not None:
        return False
    if last_task is not None:
        return _is_next_in_list(last_task, block) or is_assignment(block.text, attending)
    if _has_bullet(block) or starts_list(block):
        return label.is_certain or label.is_plural or starts_task(block.text, attending)
    if is_account(block.text) or has_move(block.text):
        return False
    return block.label is None and (label.is_certain or starts_task(block.text, attending))


def _is_next_in_list(above: Block, block: Block) -> bool:
    if _has_bullet(above):
        return _has_bullet(block)
    return above.number is not None and block.number is not None and step_between(above.number, block.number) == 1


def _has_bullet(block: Block) -> bool:
    return bool(block.bullet) or block.text.startswith(("-", "–"))


def _who_column(blocks: Sequence[Block]) -> Iterator[Block | None]:
    """Yield for each block the name to its left, in a column that is headed "Who" but was not found as a table."""
    header: Block | None = None
    name: Block | None = None
    for block in blocks:
        if block.text.lower() == "who":
            header = block
            name = None
        elif header is not None and block.indent <= header.indent + COLUMN_EDGE_PT:
            name = block if owners_in(block.text) else None
        yield name


def _owned_by(who: Block | None, action: ActionText, blocks: Sequence[Block]) -> PrintedAction:
    if who is None or action.owner is not None:
        return action, blocks
    return action._replace(owner=who.text, printed=None), [who, *blocks]


def _continues(above: Block, block: Block) -> bool:
    """Whether a block is the rest of a sentence beside an owner, which a page or a table row has cut."""
    if not (above.attached(RoleName.ACTION) or block.attached(RoleName.ACTION)):
        return False
    is_plain = block.label is None and block.text[:1].islower()
    return is_plain and judge_break(above.text, block.text) >= Break.LOWER_CASE


def _joined(above: Block, block: Block) -> Block:
    whole = Block(text=f"{above.text} {block.text}", sources=above.sources + block.sources)
    whole.attach(RoleName.ACTION, *above.attached(RoleName.ACTION), *block.attached(RoleName.ACTION))
    return whole


def _with_closing_owner(block: Block, attending: Sequence[PersonText]) -> Block:
    """Treat the owners that end a paragraph as an entry beside it, unless it has an entry or a label."""
    action = closing_owner(block.text, _at_margin(block), attending)
    if action is None or action.owner is None or block.attached(RoleName.ACTION):
        return block
    if any(labelled_texts(block.text, partial(starts_task, attending=attending))):
        return block
    paragraph = Block(text=action.text, label=block.label, sources=block.sources, indent=block.indent)
    paragraph.attach(RoleName.ACTION, Block(text=action.owner, sources=block.sources))
    return paragraph


def _at_margin(block: Block) -> str | None:
    """The text that a wide gap sets off at the right margin of a paragraph's last line."""
    segments = block.lines[-1].segments if block.lines else ()
    return segments[-1].text.strip() if len(segments) > 1 and segments[-1].box.x0 > RIGHT_MARGIN_START else None


def _actions_at(
    block: Block, above: Block | None, labelled: Sequence[LabelledText], attending: Sequence[PersonText]
) -> Iterator[PrintedAction]:
    """The actions in a paragraph and in the column beside it."""
    if above is not None and (owner := owner_below(block.text)) is not None:
        yield ActionText(above.text, owner), [above, block]
        return
    if column := block.attached(RoleName.ACTION):
        for action in column_actions("\n".join(column_block.text for column_block in column), block.text, attending):
            yield action, column if action.printed else [block, *column]
    for action in filter(
        None, (labelled_action(labelled_text, above.text if above else "", attending) for labelled_text in labelled)
    ):
        if above is not None and action.text == above.text:  # "Action: Clerk"
            yield action._replace(printed=None), [above, block]
        else:
            yield action, [block]
