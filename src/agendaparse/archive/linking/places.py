"""Where a meeting was held and where its paper is filed, as evidence that two meetings are of different councils."""

from typing import Final, NamedTuple

from agendaparse.grammar.dates import MONTHS
from agendaparse.grammar.text import POSTCODE, folded_words
from agendaparse.matching.titles import diverge

_ROOMS: Final = frozenset("the council chamber committee meeting room".split())
_ONLINE: Final = frozenset("online virtual virtually remote remotely zoom teams video".split())
_FILING: Final = frozenset({*MONTHS, *"agenda agendas minutes pack packs draft approved full council".split()})


class Place(NamedTuple):
    """The postcodes and words of a venue, and the words of a folder. None is a word for a room, a date or a paper."""

    postcodes: frozenset[str]
    hall: frozenset[str]
    folder: frozenset[str]

    @classmethod
    def of(cls, venue: str, folder: str, committee: str) -> Place:
        """Describe a meeting. A council may keep the papers of each committee in a folder with its name."""
        hall = _words(venue) - _ROOMS if _ONLINE.isdisjoint(_words(venue)) else frozenset()
        return cls(postcodes(venue), hall, _words(folder) - _FILING - _words(committee))

    def distance(self, other: Place) -> int:
        """Count 1 for another hall and 1 for another folder, but -1 for the same postcode."""
        has_other_folder = diverge(self.folder, other.folder)
        if self.postcodes and other.postcodes:
            return has_other_folder + (1 if self.postcodes.isdisjoint(other.postcodes) else -1)
        return has_other_folder + diverge(self.hall, other.hall)


def postcodes(venue: str | None) -> frozenset[str]:
    """Return the postcodes in a venue."""
    return frozenset(POSTCODE.findall(venue or ""))


def _words(text: str) -> frozenset[str]:
    return frozenset(word for word in folded_words(text.replace("_", " ")) if word.isalpha())
