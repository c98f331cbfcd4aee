"""The blocks of minutes that may head an item, and the features by which they are scored.

Features are relative to the paper, so that they mean the same in every house style. `find_candidates` gives those of
the first pass. `context_features` gives those that the second pass adds, which compare each candidate with the likely
headings of the first. After a change here, `make train` must fit the weights again.
"""

import re
from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cache, partial
from itertools import accumulate, compress, pairwise
from operator import attrgetter, itemgetter
from statistics import median

from agendaparse.document import Block, RoleName
from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate
from agendaparse.extractors.common.outlines.listed import set_heading_number
from agendaparse.extractors.common.outlines.proposals import starts_in_lower_case
from agendaparse.extractors.common.outlines.series import find_series
from agendaparse.extractors.common.outlines.styles import BlockStyle, body_style
from agendaparse.extractors.minutes.block_roles import starts_attendance
from agendaparse.extractors.minutes.blocks import is_standalone_cue
from agendaparse.extractors.minutes.headings.business import Business, names_movers, starts_wording
from agendaparse.extractors.minutes.headings.subheadings import labels_decision, states_decision
from agendaparse.extractors.minutes.headings.titles import SENTENCE_WORD, emphasis_of, title_end
from agendaparse.grammar.decisions.cues import opening_cue
from agendaparse.grammar.decisions.paragraph_kinds import is_narrative
from agendaparse.grammar.meetings.agenda_words import is_standing_title
from agendaparse.grammar.meetings.minutes_words import has_standing_words
from agendaparse.grammar.numbers.heading_numbers import parse_number, step_between
from agendaparse.grammar.numbers.labels import Label
from agendaparse.utils.grouping import commonest, group_by

Features = dict[str, float]
WordOdds = Mapping[str, float]
"""The log-odds that a candidate is a heading, for each key of `Candidate.words`."""

OPENING_CHARS = 100  # at the start of a title, in which its words are looked at
MAX_TITLE_WORDS = 8  # that are looked up
LOOK_BACK = 40  # numbers of one style that may lie between two of a chain
MAX_CHAIN_STEP = 3  # by which a number may exceed the one before it in a chain
FAR = 99  # stands for a distance or a step that does not exist
LIKELY = 0.5  # the probability from which a candidate is taken for a heading
UNLIKELY = 0.02  # a candidate with a lower probability is not offered to the sequence search

_WORD = re.compile(r"[^\W\d_]+(?:'[^\W\d_]*)*|\d+|£")
_NUMBER_KINDS = ("number", "reference", "decimal", "letter", "roman")
_UNLIKELY_ROLES = (
    RoleName.ATTENDANCE_LABEL, RoleName.ATTENDANCE, RoleName.TITLE, RoleName.CLOSING, RoleName.VALUE,
    RoleName.CLAUSE, RoleName.PARAGRAPH,
)  # fmt: skip
_NOT_HEADINGS = (
    RoleName.DECISION, RoleName.MOTION, RoleName.VOTE, RoleName.ACTION, RoleName.ITEM_REFERENCE, RoleName.GROUP_HEADING,
)  # fmt: skip
_ATTENDANCE_ROLES = {RoleName.ATTENDANCE_LABEL: 1, RoleName.ATTENDANCE: 2}
_ENDINGS = {")": 1, "?": 1, ":": 2, "-": 2, "–": 2, ".": 3, ",": 4, ";": 4}
_OF_NEIGHBOURS = ("emphasis", "length", "number kind", "ending", "left", "business", "table", "bullet", "attendance")
_neighbour_features = itemgetter(*_OF_NEIGHBOURS)
_NEIGHBOUR_NAMES = {side: [f"{side}: {name}" for name in _OF_NEIGHBOURS] for side in ("above", "below")}
_ROLE_NAMES = {f"role: {name.value}": name for name in _UNLIKELY_ROLES}
_OF_GROUPS = ("usual words", "standing title", "sentence", "emphasis", "above same style", "title repeats", "no text")
_group_features = itemgetter(*_OF_GROUPS)


@dataclass(slots=True, eq=False)
class Candidate:
    """A block that may head an item.

    Attributes:
        heading: Its position, number, title and style.
        features: What the trees see of it.
        words: The keys of its words and its neighbours' words, each with its place: "first apologies".
        style: What it shares with the blocks that are set exactly like it.
        emphasis: What it shares with those that have the same emphasis and shape of number.
        chain: The position of the first number of the chain that counts up through it; its own if there is none.
    """

    heading: HeadingCandidate
    features: Features
    words: tuple[str, ...]
    style: Hashable
    emphasis: Hashable
    chain: int


def find_candidates(blocks: Sequence[Block], business: Business) -> list[Candidate]:
    """Describe each block that may head an item. The blocks have the roles that do not depend on the headings."""
    body = body_style(blocks)
    margin = _text_margin(blocks)
    ruled_out = business.not_headings.keys() | {at for at, block in enumerate(blocks) if _has_other_role(block)}
    headings = [_as_heading(block, at, is_ruled_out=at in ruled_out) for at, block in enumerate(blocks)]
    styles = [_style_key(block, heading) for block, heading in zip(blocks, headings, strict=True)]
    first_words = [next(iter(words_in(block.text[:20])), "") for block in blocks]
    looks = [_look(block, heading, body, margin, business) for block, heading in zip(blocks, headings, strict=True)]
    gaps = _gaps(blocks)
    nothing = dict.fromkeys(_OF_NEIGHBOURS, -1.0)
    candidates = []
    for index, (block, heading) in enumerate(zip(blocks, headings, strict=True)):
        if index in ruled_out or not _may_be_heading(block, heading):
            continue
        features = {**looks[index], **_wording(block, heading), **_numbering(block, heading.number)}
        for side, at in (("above", index - 1), ("below", index + 1)):
            look = looks[at] if 0 <= at < len(blocks) else nothing
            features.update(zip(_NEIGHBOUR_NAMES[side], _neighbour_features(look), strict=True))
        before, after = max(0, index - 1), min(index + 1, len(blocks) - 1)
        above, below = blocks[before], blocks[after]
        features |= {
            "quoted in a motion": index in business.in_motions,
            "numbered paragraph": index in business.numbered_paragraphs,
            "gap above": gaps[index],
            "gap below": gaps[index + 1],
            "below same style": index > 0 and styles[index - 1] == styles[index],
            "above same style": styles[index + 1 : index + 2] == [styles[index]],
            "below a cue": above.table is None and is_standalone_cue(above),
            "above a reference": below.has_role(RoleName.ITEM_REFERENCE),
            "above narrative": below.table is None and is_narrative(below.text),
            "above movers": after in business.records and names_movers(below),
            "above wording": starts_wording(below),
            "below an outcome": above.has_role(RoleName.VOTE),
            "no text": features["run-in length"] < 2 and features["below: emphasis"] != 0,
        }
        words = _words(heading.title or block.text, first_words[before], first_words[after])
        emphasis = heading.shape, features["number parts"], heading.emphasis
        candidates.append(Candidate(heading, features, words, styles[index], emphasis, index))
    _add_positions(candidates, blocks, business)
    _add_chains(candidates)
    _add_groups(candidates, blocks, business)
    return candidates


def _has_other_role(block: Block) -> bool:
    """Whether a block is a table, or has a role that no heading has."""
    if block.table is not None or block.has_role(*_NOT_HEADINGS):
        return True
    return block.number is None and block.has_role(RoleName.PARAGRAPH)  # it starts with a name, or is among payments


def _as_heading(block: Block, index: int, *, is_ruled_out: bool) -> HeadingCandidate:
    """Read a block as a heading, with the number that it is labelled with or starts with.

    The end of a title is costly to find, so a block that cannot be a heading gets none.
    """
    if block.table is not None:
        return HeadingCandidate(index, None)
    if block.number is None and (number := parse_number(block.full_text)) is not None:
        block = block.copy(block.position)
        set_heading_number(block, number)
    number = block.number
    emphasis = emphasis_of(block)
    title = "" if is_ruled_out else block.text[: title_end(block, emphasis)]
    bold = "bold" in emphasis
    underlined = "underlined" in emphasis
    capitals = "capitals" in emphasis
    style = BlockStyle(block.size, bold, block.italic, underlined, capitals, marked="marked" in emphasis)
    return HeadingCandidate(index, number, title.strip(), style, block.number_left or block.indent)


def _may_be_heading(block: Block, heading: HeadingCandidate) -> bool:
    """The cheap filter: a heading has a number, or starts with something like a title."""
    if block.has_role(RoleName.PARAGRAPH):  # it has a number, or `_has_other_role` would have ruled it out
        return True
    if block.emphasised or (heading.number is not None and (heading.number.style or block.position.hanging)):
        return True
    text = block.text[heading.number.end :] if heading.number and not block.label else block.text
    is_clause = starts_in_lower_case(text)
    return (heading.number is not None or bool(heading.title)) and not is_clause  # unlike "3 members of the public"


def _style_key(block: Block, heading: HeadingCandidate) -> Hashable:
    number = heading.number
    form = (number.shape, number.kind == "decimal" and len(number.parts)) if number else block.bullet
    edge = None if block.centred else round(heading.left / EDGE_TOLERANCE)
    return form, heading.style, edge, block.level if block.kind == "heading" and not block.lines else 0


def _text_margin(blocks: Sequence[Block]) -> float:
    """The left edge that most of the text has."""
    return commonest(
        ((round(block.left), len(block.text) if block.table is None else 0) for block in blocks), default=0
    )


def _gaps(blocks: Sequence[Block]) -> list[float]:
    """The space above each block and below the last, in lines more than is usual; 0 where it is unknown."""
    gaps: list[float | None] = [
        (below.lines[0].box.top - above.lines[-1].box.bottom) / (below.size or 10)
        if above.lines and below.lines and above.lines[-1].page == below.lines[0].page
        else None
        for above, below in pairwise(blocks)
    ]
    usual = median([gap for gap in gaps if gap is not None] or [0.0])
    return [0.0, *(0.0 if gap is None else round(gap - usual, 1) for gap in gaps), 0.0]


def _look(block: Block, heading: HeadingCandidate, body: BlockStyle, margin: float, business: Business) -> Features:
    """How a block is set. Its neighbours see some of this too."""
    style = heading.style
    size = block.size
    return {
        "emphasis": len(style.emphasis),
        "bold": style.bold,
        "underlined": style.underlined,
        "capitals": style.capitals,
        "italic": block.italic and not body.italic,
        "run-in": bool(block.lead),
        "set as heading": block.kind == "heading",
        "size": size - body.size if size else 0,
        "coloured": block.style is not None and block.style.colour != body.colour,
        "left": round((heading.left - margin) / 6) if block.table is None else 0,
        "centred": block.centred,
        "hanging": block.position.hanging,
        "bullet": block.bullet,
        "table": block.table is not None,
        "length": len(block.text),
        "ending": _ENDINGS.get(block.text[-1:], 0),
        "number kind": _NUMBER_KINDS.index(heading.number.kind) + 1 if heading.number else 0,
        "business": heading.index in business.records,
        "attendance": _ATTENDANCE_ROLES.get(block.role.name, 0) if block.role else 0,
    }


def _wording(block: Block, heading: HeadingCandidate) -> Features:
    """What the title of a candidate says."""
    title = (heading.title or block.text)[:OPENING_CHARS]
    long_words = [word for word in title.split() if len(word) > len("and")]
    cue = opening_cue(title, emphasised=True)
    role = block.role.name if block.role else None
    return {key: role is name for key, name in _ROLE_NAMES.items()} | {
        "title length": len(heading.title),
        "run-in length": len(block.text) - len(heading.title),
        "title ending": _ENDINGS.get(heading.title[-1:], 0),
        "title case": round(sum(word[0].isupper() for word in long_words) / (len(long_words) or 1), 1),
        "lower case": title[:1].islower(),
        "letters": round(sum(map(str.isalpha, title)) / (len(title) or 1), 1),
        "amount": "£" in block.text or "$" in block.text,
        "sentence": SENTENCE_WORD.search(title) is not None,
        "usual words": has_standing_words(title),
        "standing title": is_standing_title(title),
        "decision cue": [cue is not None, states_decision(title)].count(True),
        "only a decision cue": cue is not None and cue.end >= len(title),
        "decision label": labels_decision(title),
    }


def _numbering(block: Block, number: Label | None) -> Features:
    return {
        "labelled": block.number is not None,
        "number parts": len(number.parts) if number else 0,
        "number stop": ("", ".", ":", ")", "(").index(number.style) if number else -1,
        "number after a word": number is not None and number.kind == "number" and number.raw[:1].isalpha(),
        "number in lower case": number is not None and number.value[-1].islower(),
        "count": min(number.parts[-1], 20) if number and number.parts else -1,
    }


def _words(title: str, above: str, below: str) -> tuple[str, ...]:
    """The keys for the first and last word of a title, the first words of its neighbours, and each of its words."""
    words = words_in(title[:OPENING_CHARS]) or [""]
    places = (f"first {words[0]}", f"last {words[-1]}", f"above {above}", f"below {below}")
    return (*places, *[f"in {word}" for word in words[:MAX_TITLE_WORDS]])


def words_in(text: str) -> list[str]:
    """The words of a text in lower case, with "0" for each number."""
    return ["0" if word[0].isdecimal() else word for word in _WORD.findall(text.lower().replace("’", "'"))]


def add_word_features(candidates: Sequence[Candidate], odds: WordOdds) -> None:
    """Add what the words of each candidate suggest, and those of the candidates in its style."""
    for candidate in candidates:
        first, last, above, below, *inside = [odds.get(key, 0.0) for key in candidate.words]
        candidate.features |= {
            "first word": first,
            "last word": last,
            "word above": above,
            "word below": below,
            "best word": max(inside),
            "worst word": min(inside),
            "mean word": round(sum(inside) / len(inside), 2),
        }
    for name, groups in _groupings(candidates).items():
        feature = f"{name}: words"
        for group in groups:
            mean = _mean(member.features["first word"] + member.features["mean word"] for member in group)
            for candidate in group:
                candidate.features[feature] = mean


def _add_positions(candidates: Sequence[Candidate], blocks: Sequence[Block], business: Business) -> None:
    """Add where each candidate is in the meeting, and how often its title recurs."""
    attendance = next((index for index in range(len(blocks)) if starts_attendance(blocks, index)), None)
    closings = [index for index, block in enumerate(blocks) if block.has_role(RoleName.CLOSING)]
    titles = Counter(candidate.heading.title.lower() for candidate in candidates)
    openings = Counter((candidate.words[0], candidate.style) for candidate in candidates)
    has_forms = any(block.has_role(RoleName.ITEM) for block in blocks)
    for candidate in candidates:
        index = candidate.heading.index
        candidate.features |= {
            "position": round(index / len(blocks), 2),
            "blocks above": min(index, 20),
            "blocks below": min(len(blocks) - index, 20),
            "after attendance": 0 if attendance is None else max(-5, min(index - attendance, 20)),
            "after closing": bool(closings) and business.end <= closings[-1] < index,
            "to business": min(business.first_after(index) - index, 20) if index < business.end else FAR,
            "title repeats": titles[candidate.heading.title.lower()] - 1 if candidate.heading.title else 0,
            "first word repeats": openings[candidate.words[0], candidate.style] - 1,
            "among forms": has_forms,
            "stated": blocks[index].has_role(RoleName.ITEM),
        }


def _add_chains(candidates: Sequence[Candidate]) -> None:
    """Link each number to the nearest one that it continues, preferring its own style, and add its place."""
    open_ends: dict[Hashable, list[Candidate]] = defaultdict(list)
    latest: dict[tuple[int, ...], Candidate] = {}
    for candidate in candidates:
        candidate.features |= {"step": FAR, "next step": FAR, "parent emphasis": -1, "has parts": False}
        if (number := candidate.heading.number) is None:
            continue
        if (parent := latest.get(number.parts[:-1])) is not None:
            candidate.features["parent emphasis"] = parent.features["emphasis"]
            parent.features["has parts"] = True
        if number.kind not in ("letter", "roman"):
            latest[number.parts] = candidate
        ends = open_ends[number.shape, len(number.parts) if number.kind == "decimal" else 0]
        links = [
            (_difference(end.heading, candidate.heading) + step, -end.heading.index, step, end)
            for end in ends[-LOOK_BACK:]
            if 0
            < (step := _step(end.heading, candidate.heading))
            <= (MAX_CHAIN_STEP if end.style == candidate.style else 1)
        ]
        if links:
            _, _, step, before = min(links)
            candidate.chain = before.chain
            candidate.features["step"] = step
            before.features["next step"] = step
            if before.style == candidate.style:
                ends.remove(before)
        ends.append(candidate)


def _difference(a: HeadingCandidate, b: HeadingCandidate) -> int:
    """In how many ways two headings are set differently."""
    differences = [
        a.number is not None and b.number is not None and a.number.style != b.number.style,
        a.style.size != b.style.size,
        abs(a.left - b.left) > EDGE_TOLERANCE,
    ]
    if a.style != b.style:
        differences += [bool(a.emphasis) != bool(b.emphasis), a.emphasis != b.emphasis]
    return differences.count(True)


def _step(before: HeadingCandidate | None, after: HeadingCandidate | None) -> int:
    """How far the number advances from one heading to another; FAR if they are not of one series."""
    if before is None or after is None or before.number is None or after.number is None:
        return FAR
    step = step_between(before.number, after.number)
    return FAR if step is None else max(-5, min(step, 10))


def _groupings(candidates: Sequence[Candidate]) -> dict[str, Iterable[list[Candidate]]]:
    """The candidates grouped by their exact style, by their emphasis and shape of number, and by their chain."""
    return {name: group_by(candidates, attrgetter(name)).values() for name in ("style", "emphasis", "chain")}


def _add_groups(candidates: Sequence[Candidate], blocks: Sequence[Block], business: Business) -> None:
    """Add how each group of candidates would do as the outline of the paper."""
    offsets = [0, *accumulate(len(block.text) for block in blocks)]
    length = offsets[-1] or 1
    for name, groups in _groupings(candidates).items():
        most_usual = max((sum(candidate.features["usual words"] for candidate in group) for group in groups), default=0)
        longest = max((len(group) for group in groups if group[0].heading.number), default=0)
        own_business = f"{name}: own business"
        to_next = f"{name}: to next"
        full_name = cache(partial("{}: {}".format, name))  # most groups have one member, so the names cost the most
        for group in groups:
            size = len(group)
            indices = [candidate.heading.index for candidate in group]
            decided = business.under(indices)
            rows = [_group_features(candidate.features) for candidate in group]
            totals = dict(zip(_OF_GROUPS, rows[0] if size == 1 else map(sum, zip(*rows, strict=True)), strict=True))
            totals["decided"] = len(decided)
            totals["counting"] = sum(
                min(candidate.features["step"], candidate.features["next step"]) == 1 for candidate in group
            )
            means = totals if size == 1 else {key: round(total / size, 2) for key, total in totals.items()}
            values = means | {
                "size": size,
                "against longest": round(size / (longest or size), 2),
                "span": round((offsets[indices[-1]] - offsets[indices[0]]) / length, 2),
                "start": round(offsets[indices[0]] / length, 2),
                "usual lead": totals["usual words"] - most_usual,
            }
            shared = dict(zip(map(full_name, values), values.values(), strict=True))
            for candidate, following in zip(group, [*indices[1:], len(blocks)], strict=True):
                candidate.features |= shared
                candidate.features[own_business] = candidate.heading.index in decided
                candidate.features[to_next] = min(following - candidate.heading.index, 20)


def _mean(values: Iterable[float]) -> float:
    listed = list(values)
    return round(sum(listed) / len(listed), 2) if listed else 0.0


def context_features(
    candidates: Sequence[Candidate], probabilities: Sequence[float], minimum: float = 0.0
) -> dict[int, Features]:
    """Compare candidates with the outline that the probabilities of the first pass suggest.

    Returns:
        The features of each candidate that has at least the `minimum` probability, by its position among the blocks.
    """
    pairs = zip(candidates, probabilities, strict=True)
    chance = {candidate.heading.index: max(value, candidate.features["stated"]) for candidate, value in pairs}
    likely = [candidate for candidate in candidates if chance[candidate.heading.index] >= LIKELY]
    series = best_series(candidates, chance)
    outline = series if 2 * len(series) > len(likely) else [candidate.heading for candidate in likely]
    indices = [heading.index for heading in outline]
    in_series = {heading.index for heading in series}
    styles = Counter(candidate.style for candidate in likely)
    usual = max(likely, key=lambda candidate: styles[candidate.style], default=None)
    likely_indices = [candidate.heading.index for candidate in likely]
    numbers = {(heading.shape, heading.value): heading.index for heading in outline if heading.number}
    whole = {
        "likely headings": len(likely),
        "likely numbered": _mean(candidate.heading.number is not None for candidate in likely),
        "likely emphasised": _mean(bool(candidate.heading.emphasis) for candidate in likely),
        "best probability": max(probabilities, default=0.0),
    }
    found: dict[int, Features] = {}
    for candidate in compress(candidates, (value >= minimum for value in probabilities)):
        heading = candidate.heading
        index = candidate.heading.index
        start, end = bisect_left(indices, index), bisect_right(indices, index)
        before = outline[start - 1] if start else None
        after = outline[end] if end < len(outline) else None
        above = bisect_left(likely_indices, index)
        below = bisect_right(likely_indices, index)
        following = likely_indices[below] if below < len(likely) else index + FAR
        found[index] = whole | {
            "probability": chance[index],
            "probability above": chance.get(index - 1, 0.0),
            "probability below": chance.get(index + 1, 0.0),
            "in series": index in in_series,
            "number taken": numbers.get((heading.shape, heading.value), index) != index,
            **_against_neighbours(heading, before, after),
            "from likely": min(index - likely_indices[above - 1], 20) if above else FAR,
            "to likely": min(following - index, 20) if below < len(likely) else FAR,
            "own business": candidate.features["to business"] < min(following - index, FAR),
            "likely in style": round(styles[candidate.style] / (len(likely) or 1), 2),
            **_against_usual(candidate, usual),
        }
    _add_group_probabilities(found, candidates, chance)
    return found


def _against_neighbours(
    heading: HeadingCandidate, before: HeadingCandidate | None, after: HeadingCandidate | None
) -> Features:
    """How a heading's number and style fit between its neighbours in the outline."""
    from_before = _step(before, heading)
    to_after = _step(heading, after)
    across = _step(before, after)
    return {
        "step from before": from_before,
        "step to after": to_after,
        "fills gap": [from_before == 1, to_after == 1 and across != 1].count(True),
        "step across": across,
        "part of before": bool(heading.number and before and before.number and heading.number.is_under(before.number)),
        "unlike before": _difference(before, heading) if before else -1,
        "unlike after": _difference(heading, after) if after else -1,
    }


def _against_usual(candidate: Candidate, usual: Candidate | None) -> Features:
    """How a candidate differs from a likely heading in the commonest style."""
    heading = candidate.heading
    return {
        "shape as usual": usual is not None and heading.shape == usual.heading.shape,
        "emphasis lacking": len(usual.heading.emphasis - heading.emphasis) if usual else -1,
        "emphasis extra": len(heading.emphasis - usual.heading.emphasis) if usual else -1,
        "size against usual": heading.style.size - usual.heading.style.size if usual else 0,
        "left against usual": round((heading.left - usual.heading.left) / 6) if usual else 0,
        "gap against usual": round(candidate.features["gap above"] - usual.features["gap above"], 1) if usual else 0,
    }


def _add_group_probabilities(
    found: dict[int, Features], candidates: Sequence[Candidate], chance: Mapping[int, float]
) -> None:
    """Add how likely the other candidates of each group are, and how the group compares with the best."""
    for name, groups in _groupings(candidates).items():
        totals = [sum(chance[candidate.heading.index] for candidate in group) for group in groups]
        greatest = max(totals, default=0.0) or 1.0
        for group, total in zip(groups, totals, strict=True):
            for candidate in [member for member in group if member.heading.index in found]:
                others = (total - chance[candidate.heading.index]) / (len(group) - 1) if len(group) > 1 else -1.0
                found[candidate.heading.index] |= {
                    f"{name}: probability": round(others, 2),
                    f"{name}: against best": round(total / greatest, 2),
                }


def best_series(candidates: Sequence[Candidate], chance: Mapping[int, float]) -> list[HeadingCandidate]:
    """The sequence search: the numbers that count up best, each with a weight from -2 to 2 by its probability."""
    numbered = [
        replace(candidate.heading, weight=4 * chance[candidate.heading.index] - 2)
        for candidate in candidates
        if candidate.heading.number is not None and chance[candidate.heading.index] >= UNLIKELY
    ]
    series, total = find_series(numbered)
    return series if total > 0 else []
