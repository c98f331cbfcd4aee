"""The one name of each person in a pack, which is the name that an archive of only that pack gives them."""

from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final

from agendaparse.matching.people.clusters import cluster_mentions
from agendaparse.matching.people.mentions import Mention
from agendaparse.models.citation import Citation
from agendaparse.models.context.parents import Mentions, PackMention
from agendaparse.tabular.meeting_context import context_of_origin
from agendaparse.utils.grouping import group_by

_ONE_PACK: Final = Citation("")
_COLUMN_OF_PART: Final = {"proposer": "proposer", "seconder": "seconder", "substituted": "substituting_for"}


class PackPeople:
    """Resolves the surnames in the records of one frame, each once."""

    def __init__(self) -> None:
        """Start with no surname resolved."""
        self._names: dict[int, Sequence[str]] = {}

    def one_names(self, mentions: Mentions) -> Iterator[tuple[str, str]]:
        """Yield the column and the name for each person in a record."""
        for namesakes, index in mentions:
            if id(namesakes) not in self._names:  # hashing them for each record would take quadratic time
                self._names[id(namesakes)] = _one_names(namesakes)
            yield _COLUMN_OF_PART.get(namesakes[index].part, "name"), self._names[id(namesakes)][index]


@lru_cache(maxsize=256)
def _one_names(namesakes: tuple[PackMention, ...]) -> list[str]:
    """The name for each mention of a surname. One that may be any of several people stays as printed."""
    mentions = list(map(_mention, namesakes))
    names = {
        id(mention): person.name
        for of_council in group_by(mentions, lambda mention: mention.council).values()
        for person in cluster_mentions(of_council)
        if not person.is_ambiguous
        for spelling in person.spellings
        for mention in spelling.mentions
    }
    return [names.get(id(mention), mention.name) for mention in mentions]


def _mention(printed: PackMention) -> Mention:
    meeting = context_of_origin(printed.origin)
    return Mention(
        printed.name, printed.office, printed.part, None, None, meeting.council, meeting.committee, meeting.date,
        meeting.key, printed.table, f"/{printed.path}", _ONE_PACK,
    )  # fmt: skip
