"""The council and the place that a paper speaks of as its own, where no heading names them.

A paper also names other councils: the county whose precept it collects, a partner, a neighbour. So these are tried in
turn, and a paper that fits none has no council:

1. The council that declares something in it: "Elm District Council hereby gives notice".
2. The council whose e-mail addresses it gives.
3. The council whose place it keeps naming.
4. In a paper that sets the council tax, the only council that it names with the tax and that can collect it.

The first two give no council if the paper speaks of another place as its own, as it may quote a partner's notice or
address.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property, lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.meetings.bodies import find_council_name
from agendaparse.grammar.meetings.names import is_county, is_local_council
from agendaparse.grammar.meetings.places import (
    count_mentions,
    full_place_in_name,
    has_no_kind,
    may_be_place,
    own_places,
    place_in_name,
    places_after_in,
    without_label,
)
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.text import ascii_lower_case, contains_any

MIN_MENTIONS = 3  # of a place that a paper keeps naming
MIN_MENTIONS_OUTSIDE_NAMES = 2  # a partner is called by the name of its council
MIN_LEAD = 2  # how many times as often as the next place
MAX_CHARS_PER_MENTION = 4000  # of a place that is frequent for the length of a paper
MIN_PARISHES = 3  # in a district's schedule of precepts

_NAME_WORDS = (" Council", " COUNCIL", "Borough of", "BOROUGH OF", ".gov.")
# Both patterns start with a fixed word and look behind it, for speed.
_ENDS_WITH_COUNCIL = regex.compile(
    r"""
    \ C(?:ouncil|OUNCIL)\b (?<![Tt]he\ Council) (?!\ (?i:tax|chamber|offices?)\b)
    (?<= (?<![\p{L}'’-]) (?P<name> (?: \p{Lu}[\p{L}'’-]*\ (?:(?:and|&|upon|on|of|with)\ )? ){1,6} \w+ ) )
    """,
    regex.VERBOSE,
)
_BOROUGH_OF = regex.compile(
    r"\ B(?:orough\ of|OROUGH\ OF) (?<=\m(?P<kind>\w+)\ \w+\ \w+) \ \p{Lu}[\p{L}'’&\ -]{2,40}", regex.VERBOSE
)
_DECLARES = regex.compile(
    r""",?\ (?: hereby | gives\ notice | \( ["“‘']? the\ ["“‘']? council ["”’']? \) )""", regex.IX
)
_INITIALS = regex.compile(r"\b[A-Z]{1,2}[BCD]C\b")  # of a borough, city, county or district council
_MAILBOX = regex.compile(r"@([\w-]++)\.gov\.(?:uk|wales|scot)\b")
_OFFICERS_MAILBOX = regex.compile(r"@(?<=\w\.[\w-]+@)[\w-]++\.gov\.")  # "ann.ash@", and not "enquiries@"
_PROSE = regex.compile(r"(?:\m\p{Ll}+\M.*?){3}")
_ABOUT_TAX = regex.compile(r"(?i)\b(?:tax\b(?! base)|band|precept|budget|amount|billing)")
_AROUND_PLACE = regex.compile(r"^(?:royal|lb)|-?(?:city|council|[cbdtp]c|[ml]bc)$")  # "royalelm", "elm-dc"

_OF_COLLECTOR = (
    "section 31a", "section 31b", "sections 31", "issued precepts", "parish precepts", "council precepts",
    "special expenses", "the billing authority", "a billing authority",
)  # fmt: skip
"""Phrases of a council that collects the council tax for others, which a county does not."""
_OF_PRINCIPAL_COUNCIL = (
    "cabinet", "director", "head of", "chief financ", "chief executive", "151 officer", "general fund",
    "collection fund", "scrutiny", "wards affected", "section 31", "valuation band",
)  # fmt: skip
_OF_LOCAL_COUNCIL = ("clerk", "the parish ", "parish council ", "town council ", "community council ", "the village")
_OF_DISTRICT = (" ward ", "wards affected", "wards:", "ward(s)", "the district council ", "the borough council ")
_OF_LOCALITY = ("village of {}", "{} village", "{} ward", "{} estate", "{} parish")


class NamedPlace(NamedTuple):
    """The place that a paper names most, and whether it keeps speaking of it as its own."""

    name: str
    is_own: bool


def own_council(text: str, subject: str = "") -> str | None:
    """Return the council that a paper speaks of as itself.

    Args:
        text: All its text.
        subject: Its title and wards. A paper keeps naming what it is about, which may be another council's area.
    """
    return _paper(text, subject).council if contains_any(text, _NAME_WORDS) else None


def main_place(text: str, subject: str = "") -> NamedPlace | None:
    """Return the place that a paper names clearly more often than any other. The arguments are as for `own_council`."""
    return _paper(text, subject).main_place


@lru_cache(maxsize=16)  # each copy of a pack asks again, and linking loads all the files of a meeting first
def _paper(text: str, subject: str) -> _Paper:
    return _Paper(text, subject)


class _Paper:
    """The evidence in one text. Each kind is read when a rule first needs it."""

    def __init__(self, text: str, subject: str) -> None:
        self._text = text
        self._subject = subject
        self._mentions: dict[str, int] = {}

    @cached_property
    def council(self) -> str | None:
        """Apply the rules in the module's docstring."""
        names = [name for name in self._names if self._may_be_of_tier(name)]
        if declaring := {place_in_name(name): name for name in names if self._declares(name)}:
            place, name = declaring.popitem()
            return None if declaring or self._is_elsewhere(place) else name
        if addressed := self._addressed_place:
            if self._is_elsewhere(addressed):
                return None
            # Without any sign of its tier, it may be a parish's leaflet with the address of its county councillor.
            return (_name_of(addressed, names) or self._name_from_address(addressed)) if self._tier else None
        names = [name for name in names if not self._is_partner(name)]
        if not names or not self._is_of_principal_council:
            return None
        return self._council_that_sets_tax(names) if self._sets_tax else self._council_of_main_place(names)

    def _council_that_sets_tax(self, names: Sequence[str]) -> str | None:
        """The council of a paper that sets the tax. One mention with the tax will do, unless another place leads."""
        place = self._most_named(self._places_of_councils | self._own_places)
        if place is None:
            return None
        if self._count_outside_names(place) >= MIN_MENTIONS:
            return _name_of(place, names)
        if not any(self._is_named_with_tax(name) for name in names if place_in_name(name) == place):
            return None
        others = self._places_after_in - {place}
        has_rival = any(self._count_outside_names(other) >= MIN_MENTIONS for other in others)
        return _name_of(place, names) if self._is_frequent(place) or not has_rival else None

    def _council_of_main_place(self, names: Sequence[str]) -> str | None:
        """The council of any other paper. A long one names a partner several times too, and may call itself "ECC"."""
        if self.main_place is None:
            return None
        place, is_own = self.main_place
        is_home = self._is_frequent(place) and self._count_outside_names(place) >= MIN_MENTIONS_OUTSIDE_NAMES
        if self._is_subject(place) or not (is_own or is_home):
            return None
        of_others = [initials for initials in _INITIALS.findall(self._text) if initials[0] != place[0]]
        return _name_of(place, names) if self._count(place) >= MIN_LEAD * len(of_others) else None

    @cached_property
    def main_place(self) -> NamedPlace | None:
        """The most named of the places of any kind."""
        if place := self._most_named(self._places_of_councils | self._own_places | self._places_after_in):
            return NamedPlace(place, self._is_own(place))
        return None

    def _is_own(self, place: str) -> bool:
        if place not in self._own_places or self._count(place) < MIN_MENTIONS:
            return False
        return not self._is_subject(place) and not self._is_locality(place)

    def _is_elsewhere(self, place: str) -> bool:
        """Whether nothing happens in a place, while it speaks of another as its own."""
        return not self._is_area(place) and self.main_place is not None and self.main_place.is_own

    def _is_area(self, place: str) -> bool:
        """Whether it speaks of a place as somewhere that people live or things happen."""
        return place in self._own_places or place in self._places_after_in

    def _is_locality(self, place: str) -> bool:
        """Whether a principal council's paper shows that a place is only a part of its area."""
        if self._sets_tax or not self._is_of_principal_council:
            return False
        return contains_any(self._lower, (phrase.format(place.lower()) for phrase in _OF_LOCALITY))

    def _is_subject(self, place: str) -> bool:
        """Whether it is about a place, as a report on a village is. A budget is about its own."""
        return not self._sets_tax and place.lower() in self._subject.lower()

    @cached_property
    def _lower(self) -> str:
        return ascii_lower_case(self._text)

    @cached_property
    def _own_places(self) -> set[str]:
        return own_places(self._text)

    @cached_property
    def _places_after_in(self) -> set[str]:
        return places_after_in(self._text)

    @cached_property
    def _places_of_councils(self) -> set[str]:
        """The places in the names of councils, except those that it collects a precept for or has dealings with."""
        others = {name for name in self._names if self._is_preceptor(name) or self._is_other_party(name)}
        return {place_in_name(name) for name in self._names if name not in others}

    @cached_property
    def _places_of_others(self) -> set[str]:
        return set(map(place_in_name, self._names)) - self._places_of_councils

    @cached_property
    def _names(self) -> dict[str, int]:
        """How often it prints the name of each council, the commonest first."""
        found = Counter(self._boroughs())
        for phrase, count in Counter(match["name"] for match in _ENDS_WITH_COUNCIL.finditer(self._text)).items():
            if (name := find_council_name(without_label(phrase))) and self._has_real_place(name):
                found[name] += count
        return dict(found.most_common())

    def _boroughs(self) -> Iterator[str]:
        """Names such as "London Borough of Elm", without the rest of a title: "London Borough of Elm Pay Policy"."""
        for match in _BOROUGH_OF.finditer(self._text):
            if name := find_council_name(f"{match['kind']}{match[0]}"):
                place = full_place_in_name(name)
                shorter = place.rpartition(" ")[0]
                is_too_long = shorter and self._count(shorter) > MIN_LEAD * self._count(place)
                yield name.replace(place, shorter) if is_too_long and place_in_name(name) == name_case(place) else name

    def _has_real_place(self, name: str) -> bool:
        """Whether a name starts with a place. "Elm Council" needs proof of that, unlike "Elm District Council"."""
        if not has_no_kind(name):
            return True
        place = place_in_name(name)
        if not may_be_place(place, self._text):
            return False
        uses = (f"in {place}", f"for {place}", f"to {place}", f"of {place}", f"{place}’s", f"{place}'s")
        return contains_any(self._text, (*uses, f"@{place.lower()}")) or self._declares(name)

    def _count(self, place: str) -> int:
        if place not in self._mentions:
            self._mentions[place] = count_mentions(place, self._text)
        return self._mentions[place]

    def _count_outside_names(self, place: str) -> int:
        return self._count(place) - sum(count for name, count in self._names.items() if place_in_name(name) == place)

    def _is_frequent(self, place: str) -> bool:
        return self._count(place) >= max(MIN_MENTIONS, len(self._text) / MAX_CHARS_PER_MENTION)

    def _most_named(self, places: set[str]) -> str | None:
        """The clear leader of some places. A schedule repeats the names of its preceptors, so these do not count."""
        in_names = [full_place_in_name(name) for name in self._names if not is_local_council(name)]
        parts = {place for place in places if any(f" {place}" in whole for whole in in_names)}  # "Ash" of "Elm and Ash"
        counts = {place: self._count(place) for place in places - (parts - self._places_of_councils)}
        counts |= {place: self._count_outside_names(place) for place in places & self._places_of_others}
        return _clear_leader(counts)

    def _declares(self, name: str) -> bool:
        return any(_DECLARES.match(after) for after in self._text.split(name)[1:])

    def _is_named_with_tax(self, name: str) -> bool:
        """Whether a name is in a heading, a table or a sentence about the tax, and not just in one about a loan."""
        lines = (line for line in self._text.split("\n") if name in line)
        around = (sentence for line in lines for _, sentence in sentences(line) if name in sentence)
        return any(_ABOUT_TAX.search(sentence) or not _PROSE.search(sentence) for sentence in around)

    def _is_other_party(self, name: str) -> bool:
        """Whether it does something with a council, and does not speak of that council's place as its own."""
        is_with = contains_any(self._text, (f" with {name}", f" with the {name}"))
        return is_with and place_in_name(name) not in self._own_places

    @cached_property
    def _addressed_place(self) -> str | None:
        """The place that its commonest official domain spells out. An abbreviation, "edc.gov.uk", spells none."""
        domain = _clear_leader(Counter(domain.lower() for domain in _MAILBOX.findall(self._text)))
        if domain is None:
            return None
        spellings = {domain.replace("-", ""), _AROUND_PLACE.sub("", domain).replace("-", "")}
        places = {*map(place_in_name, self._names), *self._own_places, *map(str.title, spellings)}
        spelled = (place for place in sorted(places) if "".join(filter(str.isalpha, place.lower())) in spellings)
        return next(
            (place for place in spelled if place in self._text and self._count(place) and not place.isupper()), None
        )

    def _name_from_address(self, place: str) -> str | None:
        """The short name of a principal council that prints only its place and its domain."""
        if _name_of(place, self._names) or not self._is_of_principal_council or not may_be_place(place, self._text):
            return None
        # A regulator also has a name and a domain, but a paper gives only its public address.
        has_officer = any(place.split()[0].lower() in domain for domain in _OFFICERS_MAILBOX.findall(self._lower))
        is_named = (has_officer or self._is_area(place)) and self._count(place) >= MIN_MENTIONS
        return f"{place} Council" if is_named else None

    @cached_property
    def _tier(self) -> int:
        """Positive for the paper of a principal council, and negative for that of a parish, town or community."""
        principal = sum(map(self._lower.count, _OF_PRINCIPAL_COUNCIL)) + self._lists_preceptors
        lists_parishes = self._lists_preceptors and sum(map(is_local_council, self._names)) >= MIN_PARISHES
        if self._phrases_of_collector > 1 or lists_parishes:
            return principal  # a schedule may name every parish and its clerk
        return principal - sum(map(self._lower.count, _OF_LOCAL_COUNCIL))

    @property
    def _is_of_principal_council(self) -> bool:
        return self._tier > 0

    def _may_be_of_tier(self, name: str) -> bool:
        """Whether a council may have the paper's tier. A parish keeps naming its district, and the reverse."""
        return self._tier <= 0 if is_local_council(name) else self._tier >= 0

    @cached_property
    def _phrases_of_collector(self) -> int:
        return sum(phrase in self._lower for phrase in _OF_COLLECTOR)

    @cached_property
    def _lists_preceptors(self) -> bool:
        """Whether it has bands, and the police with another preceptor in one table or paragraph."""
        blocks = self._lower.split("\n\n") if "band" in self._lower else ()
        return any("police" in block and contains_any(block, ("county", "fire")) for block in blocks)

    @cached_property
    def _sets_tax(self) -> bool:
        if self._phrases_of_collector or self._lists_preceptors:
            return True
        return "band d" in self._lower and contains_any(self._lower, ("council tax", "precept"))

    def _is_preceptor(self, name: str) -> bool:
        """Whether the paper collects a tax for a council. A county's own budget says what happens in its place."""
        if not self._sets_tax or not is_county(name):
            return self._sets_tax and is_local_council(name)
        place = place_in_name(name)
        is_home = self._is_area(place) and self._count_outside_names(place) >= MIN_MENTIONS
        return self._phrases_of_collector > 0 or self._lists_preceptors or not is_home

    def _is_partner(self, name: str) -> bool:
        """Whether a council is not its own. A county has no wards, and a district is not "the County Council"."""
        if is_local_council(name) or self._is_preceptor(name) or self._is_other_party(name):
            return True
        if is_county(name):
            return contains_any(self._lower, _OF_DISTRICT)
        return not self._sets_tax and self._lower.count("the county council") > self._lower.count("the council")


def _name_of(place: str, names: Iterable[str]) -> str | None:
    """The first name with a place, but "Elm District Council" before "Elm Council"."""
    return min((name for name in names if place_in_name(name) == place), key=has_no_kind, default=None)


def _clear_leader(counts: Mapping[str, int]) -> str | None:
    """The commonest of some names, if it is far ahead of the next."""
    most, second, *_ = [*sorted(counts.values(), reverse=True), 0, 0]
    return max(counts, key=counts.__getitem__) if most and most >= MIN_LEAD * second else None
