"""Find cards by their repetition: a name and a rating alternate, however tables and pages divide them."""

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from itertools import pairwise
from math import inf
from typing import NamedTuple

from agendaparse.extractors.rag_tables.cards.cues import MIN_CARDS
from agendaparse.extractors.rag_tables.cards.fields import (
    STATUS,
    SURE_RATINGS,
    Field,
    Kind,
    is_rated_aspect,
    is_rating,
    shows_grade,
)
from agendaparse.extractors.rag_tables.cards.from_forms import is_plain_form
from agendaparse.extractors.rag_tables.cell_status import read_cell
from agendaparse.extractors.rag_tables.cells import fill_status
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.tables.card_labels import labels_status
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.stated import suggests_rating
from agendaparse.grammar.tables.status import are_other_colours, has_words, is_status
from agendaparse.runtime.deadline import checkpoint
from agendaparse.utils.grouping import group_by

_NAME = regex.compile(  # unlike "Description" or "Further actions"
    r"""(?ix) (?:(?:corporate|strategic|performance|name\ of)\ )?
              (?:project|programme|scheme|risk|action|indicator|measure|kpi|workstream|recommendation|saving)
            | (?!.*(?:officer|owner|manager|job)).*\b(?:name|title)"""
)
_LEVEL = regex.compile(r"(?i)(?:\w+ )?(?:level|tier|band|category) \w")  # of a scale: "Alert level 2"
_REFERENCE_HEADING = regex.compile(r"(?i)(?:recommendation|action|risk|project|indicator) \d[\d.]*\w?")
DETAIL_ROLES = ("status", "lead", "due", "target", "actual", "commentary")
ALIKE_SHARE = 0.65  # of the usual labels are on a card that has no grade
NAMED_SHARE = 0.6  # of the ratings must have a name of one kind


class Card(NamedTuple):
    """One record.

    Attributes:
        name: The field that names it.
        rating: The field that has the series' label for a rating, or None.
        fields: All its fields, including those two.
        group: The last heading between earlier cards, or None.
    """

    name: Field
    rating: Field | None
    fields: list[Field]
    group: str | None = None

    @property
    def labels(self) -> set[str]:
        """The labels of its fields."""
        return {field.label for field in self.fields}

    @property
    def is_compact(self) -> bool:
        """Whether it is a single box, plain form or tile, as opposed to a report in several parts."""
        forms = {field.form for field in self.fields if field.form}
        return self.rating is not None and _is_in_card(self.rating) and len(forms) < 2


def card_series(fields: Sequence[Field]) -> Iterator[list[Card]]:
    """Each series of cards among the fields of a paper. The cards of a series have one label for their rating."""
    # In a plain form, the fill of a grade may be the rating under any label.
    ratings = (f for f in fields if is_rating(f) or (_is_graded(f) and _is_in_card(f)))
    counts = Counter(field.label.lower() for field in ratings)
    for label in sorted(counts, key=lambda label: (_doubt(label), -counts[label], label not in SURE_RATINGS)):
        checkpoint()
        if cards := _cards(fields, label):
            yield cards
            used = {field.position for card in cards for field in card.fields}
            fields = [field for field in fields if field.position not in used]


def _is_graded(field: Field) -> bool:
    return fill_status(field.value) in GRADES or is_rated_aspect(field)


def _doubt(label: str) -> int:
    """Sort key of the labels of ratings. A card is divided by its surest: "Overall", then a badge, then "Cost"."""
    if label in SURE_RATINGS or labels_status(label):
        return 0
    return 1 if label in (Kind.BADGE, Kind.STATED) else 2


def _is_in_card(rating: Field) -> bool:
    """Whether the layout around a rating shows a card, even if it is not repeated."""
    if isinstance(rating.label, Kind):
        return rating.label in SURE_RATINGS
    return rating.form is not None and is_plain_form(rating.form)


def _cards(fields: Sequence[Field], label: str) -> list[Card]:
    """The cards whose rating has this label. Their names are the first kind of field that alternates with it."""
    by_label = group_by(fields, lambda field: field.label.lower())
    ratings = by_label.get(label, [])
    if not ratings or not _values_are_ratings(ratings, label):
        return []
    if label == Kind.BOXED:  # some boxes may have their titles inside, and others above
        by_label[Kind.BANNER] = [field for field in fields if field.label in (Kind.BANNER, Kind.HEADING)]
    elif label == Kind.IN_LINES:  # each is directly after its title
        by_label[Kind.HEADING] = [title for title, field in pairwise(fields) if field.label == label]
    for kind in _kinds_of_name(fields, ratings):
        names = _names(by_label.get(kind, []), ratings)
        if names and len({name.position for name in names}) == len(names):  # not side by side
            starts = [bisect_left(fields, start, key=lambda field: field.position) for start in _starts(names)]
            spans = pairwise([*starts, len(fields)])
            cards = [_card(name, fields[start:end], label) for name, (start, end) in zip(names, spans, strict=True)]
            cards = _with_references(_alike(_without_strays(_with_one_label(cards))), fields)
            return cards if _is_in_card(ratings[0]) or _colours_rate(cards, label) else []
    return []


def _with_references(cards: list[Card], fields: Sequence[Field]) -> list[Card]:
    """Give each card the heading above it as its reference, if all have one such as "Recommendation 1"."""
    above = {field.position: before for before, field in pairwise(fields) if before.label == Kind.HEADING}
    numbered = []
    for card in cards:
        heading = above.get(card.fields[0].position)
        if heading is None or not _REFERENCE_HEADING.fullmatch(heading.value.text):
            return cards
        if any(field.role == "ref" for field in card.fields):
            return cards
        numbered.append(card._replace(fields=[heading._replace(label="Ref"), *card.fields], group=None))
    return numbered


def _colours_rate(cards: Sequence[Card], label: str) -> bool:
    """Whether the colours of some cards are ratings, and not names ("Route 1 (Red)"), shading or stripes."""
    ratings = [card.rating for card in cards if card.rating]
    if label == Kind.STATED:  # tested again, because the only red or amber may be in no card
        texts = (field.source.text for card in cards for field in card.fields)
        return any(map(suggests_rating, texts)) and _values_are_ratings(ratings, label)
    readings = list(filter(None, (read_cell(rating.value) for rating in ratings)))
    if suggests_rating(label) or any(reading.is_graded_in_words for reading in readings):
        return True
    do_vary = len({reading.status for reading in readings}) > 1
    if label != Kind.BADGE:
        return do_vary or any(suggests_rating(name) for card in cards for name in (card.name.value.text, *card.labels))
    with_details = sum(any(column_role(name) in DETAIL_ROLES for name in card.labels) for card in cards)
    return do_vary and 2 * with_details > len(cards)


def _values_are_ratings(fields: Sequence[Field], label: str) -> bool:
    """Whether the values under one label rate their cards. The less the layout shows, the more they must."""
    statuses = [reading.status for field in fields if (reading := read_cell(field.value))]
    if label in (Kind.BADGE, Kind.STATED):  # "Green" is also a party, and "Yellow" a route
        are_names = label == Kind.STATED and are_other_colours({field.value.text.lower() for field in fields})
        return len(statuses) >= MIN_CARDS and not {"red", "amber"}.isdisjoint(statuses) and not are_names
    do_vary = len({*statuses} - {None}) > 1 and not GRADES.isdisjoint(statuses)  # unlike an inspector's "Rating: Good"
    has_grade = do_vary or any(shows_grade(field.value) for field in fields)
    if label == Kind.IN_LINES:
        return has_grade and len(statuses) >= MIN_CARDS
    return _is_in_card(fields[0]) or (has_grade and 2 * len(statuses) > len(fields))


def _kinds_of_name(fields: Sequence[Field], ratings: Sequence[Field]) -> list[str]:
    """The labels that the names of cards may have, best first."""
    first = ratings[0]
    if first.label == Kind.BOXED:
        return [Kind.BANNER]
    # The title among labelled lines is known by now, so another "Action:" there is only what will be done.
    labelled = (field for field in fields if field.form or first.label != Kind.IN_LINES)
    titles = _labels(field for field in labelled if field.role == "title")
    clear = list(filter(_NAME.fullmatch, titles))
    if first.form and _is_in_card(first):
        return _kinds_of_name_in_form([field for field in fields if field.form is first.form], clear, len(ratings))
    if len(ratings) < MIN_CARDS:  # a card that is alone must label its name, and not as a report does
        return [label for label in clear if label not in ("title", "report title", "recommendation")]
    if first.label == Kind.IN_LINES:
        return [*clear, Kind.HEADING, Kind.BANNER]
    usual = [*clear, Kind.BANNER, Kind.HEADING]
    return usual if first.label == Kind.STATED else usual + titles


def _kinds_of_name_in_form(own: Sequence[Field], clear: Sequence[str], count: int) -> list[str]:
    """The same for plain forms, given the fields of the first. As a last resort, any label may be that of the name."""
    titles = _labels(field for field in own if field.role == "title")
    others = _labels(field for field in own if field.role in ("group", None))
    best = [label for label in (*clear, Kind.BANNER) if label in titles + others]
    if count < MIN_CARDS:
        return [*best, *clear, *titles, *others]
    return [*best, *clear, *(label for label in titles if "description" not in label), Kind.HEADING, *titles, *others]


def _labels(fields: Iterable[Field]) -> list[str]:
    return list(dict.fromkeys(field.label.lower() for field in fields))


def _names(candidates: Sequence[Field], ratings: Sequence[Field]) -> list[Field]:
    """The name of each rating: the last since the rating before, or else the next in its table. Empty if too few."""
    names = _possible_names(candidates, ratings)
    if [name.position[0] for name in names] == [rating.position[0] for rating in ratings]:
        return names
    ends = [bisect_right(names, rating.position, key=lambda name: name.position) for rating in ratings]
    if ends[0] == 0 and ends[-1] < len(names) == len(ratings):
        return []  # each name may belong to the rating before it
    chosen = [names[end - 1] for start, end in pairwise([0, *ends]) if end > start]
    are_parts_of_report = all(name.label == Kind.HEADING and heading_kind(name.value.text) for name in chosen)
    if (are_parts_of_report and ratings[0].label != Kind.IN_LINES) or len(chosen) < NAMED_SHARE * len(ratings):
        return []
    is_labelled = chosen[0].label not in (Kind.BANNER, Kind.HEADING) and len(chosen) >= MIN_CARDS
    if is_labelled and len(chosen) >= NAMED_SHARE * len(names):  # a card may lack its rating
        return [name for name in names if name.position[0] >= chosen[0].position[0]]
    return chosen


def _possible_names(candidates: Sequence[Field], ratings: Sequence[Field]) -> list[Field]:
    """Leave out what most cards repeat, such as "Highlight report". A few services may report the same measure."""
    counts = Counter(field.value.text for field in candidates)
    distinct = (field for field in candidates if counts[field.value.text] <= max(1, len(ratings) / 2))
    are_titles = ratings[0].label == Kind.IN_LINES  # even "Recommendation 2", directly above "Status: Red"
    worded = (field for field in distinct if has_words(field.value.text) and not is_status(field.value.text))
    return [field for field in worded if are_titles or not _is_of_report(field)]


def _is_of_report(field: Field) -> bool:
    """Whether a text is the report's own: "Background", "Portfolio holder: Councillor Ash", or a level of a scale."""
    text = field.value.text
    label, colon, _ = text.partition(": ")
    if colon and (column_role(label) in ("lead", "due") or label_field(label) not in (None, "other", "title")):
        return True
    is_section = field.label == Kind.HEADING and heading_kind(text) not in (None, "topic", "implication")
    return is_section or _LEVEL.fullmatch(text) is not None


def _starts(names: Sequence[Field]) -> Iterator[tuple[int, int]]:
    """Where each card starts: with the table of its name or, in a shared table, as far above it as in the others."""
    offset = min(name.position[1] for name in names)
    earliest = (0, 0)
    for table, row in (name.position for name in names):
        yield max((table, row - offset), earliest)
        earliest = (table, row + 1)


def _card(name: Field, span: Sequence[Field], label: str) -> Card:
    """The card of a name. It ends before the next card, or at a second rating."""
    ratings = [field for field in span if field.label.lower() == label]
    if not ratings:
        return Card(name, None, list(span))
    last = max(name.position[0], ratings[0].position[0])
    is_complete = label == Kind.BOXED and any(field.role == "target" for field in span)  # other measures may follow it
    later = (field.position[0] for field in (span if is_complete else ratings))
    end = next((number for number in later if number > last), inf)
    return Card(name, ratings[0], [field for field in span if field.position[0] < end])


def _with_one_label(cards: Sequence[Card]) -> list[Card]:
    """The cards with the first one's label for their rating, which another may word differently."""
    usual = {label for card in cards if card.rating for label in card.labels}
    label = next((card.rating.label for card in cards if card.rating), STATUS)
    relabelled = []
    for card in cards:
        others = (field for field in card.fields if field.label not in usual and is_rating(field))
        found = [card.rating] if card.rating else list(others)
        rating = found[0]._replace(label=label) if len(found) == 1 else None
        fields = [rating if rating and field is found[0] else field for field in card.fields]
        relabelled.append(card._replace(rating=rating, fields=fields))
    return relabelled


def _without_strays(cards: Sequence[Card]) -> list[Card]:
    """The cards without what follows them: a heading that is printed once, which may name the next group."""
    headings = Counter(field.value.text for card in cards for field in card.fields if field.label == Kind.HEADING)
    labels = Counter(label for card in cards for label in card.labels - {Kind.BANNER})
    usual = {label for label, count in labels.items() if 2 * count >= len(cards)}
    in_text = Counter(label for card in cards for label in {field.label for field in card.fields if not field.form})
    usual_in_text = {label for label, count in in_text.items() if 2 * count > len(cards)} - {Kind.HEADING, Kind.TEXT}
    trimmed = []
    group = None
    for card in cards:
        start = 1 + max(n for n, field in enumerate(card.fields) if field is card.name or field is card.rating)
        later = enumerate(card.fields[start:], start)
        ends = [n for n, field in later if field.label == Kind.HEADING and headings[field.value.text] == 1]
        before = card.fields[: ends[0]] if ends else card.fields
        trimmed.append(_with_own_items(card._replace(fields=before, group=group), usual, usual_in_text))
        if len(card.fields) - 1 in ends:
            group = card.fields[-1].value.text
    return trimmed


def _with_own_items(card: Card, usual: Collection[str], usual_in_text: Collection[str]) -> Card:
    """A card without the tables and paragraphs that few others have. After a single form, text needs a usual label."""
    is_text = card.rating is not None and card.rating.label == Kind.IN_LINES
    own = {field.item for field in card.fields if field is card.name or field is card.rating or field.label in usual}
    card = card._replace(fields=[field for field in card.fields if field.item in own or (is_text and not field.form)])
    if card.is_compact and not is_text:
        return card._replace(fields=[f for f in card.fields if f.form or f is card.name or f.label in usual_in_text])
    return card


def _alike(cards: Sequence[Card]) -> list[Card]:
    """The cards that have a grade, or most of the usual labels. A title block with "Status: Open" has neither."""
    counts = Counter(label for card in cards for label in card.labels)
    usual = {label for label, count in counts.items() if 2 * count > len(cards)}
    return [card for card in cards if _is_rated(card) or len(usual & card.labels) >= ALIKE_SHARE * len(usual)]


def _is_rated(card: Card) -> bool:
    return card.rating is not None and (card.rating.label in SURE_RATINGS or is_rating(card.rating))
