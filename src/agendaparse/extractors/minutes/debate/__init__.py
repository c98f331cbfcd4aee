"""The debate of one minute: its motions, and what became of each.

    blocks -> `reader` -> events -> `ballots` -> events with complete votes -> `machine` -> motions

`events` and `tally` define the values that are passed along. `wording`, `roll_calls`, `vote_tables` and
`election_counts` help the reader with the parts that take several blocks. `agreement`, `announced` and
`elections` help the machine. `consistency` checks its results, and those of applications, against the whole minute.
"""

from collections.abc import Mapping, Sequence

from agendaparse.document import Block
from agendaparse.extractors.minutes.body.decisions import Decision
from agendaparse.extractors.minutes.body.motion_blocks import MotionBlock
from agendaparse.extractors.minutes.body.paragraphs import ItemParagraph
from agendaparse.extractors.minutes.debate.ballots import join_ballots
from agendaparse.extractors.minutes.debate.consistency import check_motions
from agendaparse.extractors.minutes.debate.events import Question
from agendaparse.extractors.minutes.debate.machine import Debate
from agendaparse.extractors.minutes.debate.reader import EventReader
from agendaparse.grammar.debates.votes import names_special_majority
from agendaparse.grammar.decisions.sentences import ItemContext
from agendaparse.grammar.names.parse import PersonText


def label_debate(
    heading: Block | None,
    body: Sequence[Block],
    paragraphs: Sequence[ItemParagraph],
    decisions: Sequence[Decision],
    attending: Mapping[int, Sequence[PersonText]],
    set_out: Sequence[MotionBlock],
    context: ItemContext,
) -> list[Question]:
    """Return the motions of one minute, in the order in which they were moved.

    Args:
        heading: The heading of the minute, which may name the movers.
        body: The blocks under the heading.
        paragraphs: The same blocks grouped into paragraphs, to which a vote may refer by number.
        decisions: The decisions found in the blocks.
        attending: The people known to attend, who may be named without a title or by their office. The keys are the
            indexes of the blocks from which their roles hold, starting with 0.
        set_out: The motions that are set out as blocks.
        context: The body that met.
    """
    events = EventReader(body, paragraphs, decisions, attending, set_out, context).read(heading)
    if not events:
        return []
    debate = Debate(simple_majority=not any(names_special_majority(block.text) for block in body))
    for event in join_ballots(events):
        debate.apply(event)
    return check_motions(debate.finish(), body, context.title)
