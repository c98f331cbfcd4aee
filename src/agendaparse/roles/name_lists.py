"""Lists of people set in columns: read by the rows they were printed in, and put a person to a line.

What stands beside a name is parted from it by a tab: "Ann Ash<tab>Treasurer".
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise

from agendaparse.document import Block
from agendaparse.document.printed import Piece, pieces_of, rows_of
from agendaparse.document.seat import ASIDE
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance_words import attendance_label, is_label, label_before_names
from agendaparse.grammar.membership_words import COUNCILLOR, party_head, read_section
from agendaparse.grammar.nothing import says_nobody
from agendaparse.grammar.people import is_job_title, names_somebody, opens_with_person, parse_role
from agendaparse.grammar.people_listed import surname
from agendaparse.grammar.people_titles import name_after_title, post_apart
from agendaparse.grammar.person import STRONG
from agendaparse.grammar.text import fold

COLUMN = 14.0  # points that the left edges of one column may differ
IN_ORDER = 0.7  # share of names behind their neighbours by surname where a list is sorted
STEP = 100.0  # points that columns of a table are thought apart
RUNNING = 70  # letters of a line that is no entry of a list
_DITTOS = frozenset(('"', "“", "”", "''", "’’", ",,", "„", "-do-", "do.", "ditto"))
_KEY = regex.compile(r"\p{Lu}\p{L}{1,3}")  # "AA", beside Ann Ash
_IN_PROSE = regex.compile(r"[,;]\s(?!(?:\p{Lu}\.?\s?){1,3}$)|\s(?:and|&)\s\p{Lu}\p{Ll}")  # "Ash, J" is one person


@dataclass(frozen=True, slots=True)
class _Edges:
    """Columns by where each begins, and what of a piece is measured."""

    place: Callable[[Piece], float]
    starts: list[float]

    def column(self, piece: Piece) -> int:
        """The column a piece stands in."""
        return max((at for at, start in enumerate(self.starts) if start <= self.place(piece)), default=0)


@dataclass(slots=True)
class _Entry:
    """A name and what stands beside it."""

    name: Piece
    column: int
    post: str = ""


def by_rows(passages: Sequence[Block]) -> list[Block]:
    """Passages with those that stand beside each other put a person to a line."""
    pieces = [_pieces(passage) for passage in passages]
    rows = rows_of(piece for own in pieces for piece in own)
    apart = {id(piece.block) for row in rows if len(row) > 1 for piece in row}
    apart |= {id(own[0].block) for own in pieces if len(own) > 1 and _stands_in_list(own)}
    found: list[Block] = []
    start = 0
    while start < len(passages):
        end, edges = start, list[float]()
        while end < len(passages) and (own := pieces[end]):
            below = _stands_in_list(own) and any(abs(own[0].box.x0 - edge) < COLUMN for edge in edges)
            if id(own[0].block) not in apart and not below:
                break
            edges.extend(piece.box.x0 for piece in own)
            end += 1
        lines = lists_in(_without_dittos(rows_of(piece for own in pieces[start:end] for piece in own)))
        end = max(end, start + 1)
        found.extend(lines or passages[start:end])
        start = end
    return found


def _without_dittos(rows: Sequence[list[Piece]]) -> list[list[Piece]]:
    """Rows with the office that a ditto mark repeats: 'Councillor Ash' / '"  Elm'."""
    office = ""
    for row in rows:
        if len(row) > 1 and row[0].text in _DITTOS and office:
            row[:2] = [replace(row[1], text=f"{office} {row[1].text}", box=row[0].box)]
        titled = (STRONG.match(piece.text) for piece in row)
        office = next((one["office"] for one in titled if one is not None and one["office"]), office)
    return list(rows)


def listed_in(passages: Sequence[Block]) -> set[int]:
    """Find the passages that stand in the lists of attendance, so that no name is taken for a heading.

    Args:
        passages: The first ones of minutes.

    Returns:
        Their indexes. A list goes on under its label while names follow that are set like the first.
    """
    found: set[int] = set()
    first: Block | None = None
    under = False
    for at, passage in enumerate(passages):
        if is_label(passage.text):
            under, first = True, None
        elif passage.label is None and _label_beside(passage.text):
            under, first = True, passage
            found.add(at)
        elif under and (passage.seat.aside or all(_KEY.fullmatch(text) or is_entry(text) for text in _texts(passage))):
            first = first or passage
            under = passage.seat.aside or (passage.set_apart, not passage.label) == (first.set_apart, not first.label)
            found |= {at} if under else set()
        else:
            under = False
    return found


def _texts(passage: Block) -> list[str]:
    return [piece.text for piece in _pieces(passage)] or [passage.text]


def is_entry(text: str) -> bool:
    """Whether a line is one person, with a post behind the name or without, or tells that there is nobody."""
    return _has_post(text) or says_nobody(text) or "\t" in post_apart(text) or _names(text)


def _has_post(text: str) -> bool:
    """Whether a line is a name with its post: "Ann Ash, CPO", "Director: Ann Ash", "Ann Ash, Director, Ash Trust"."""
    title, _, holder = text.partition(": ")
    name, _, post = (holder, "", title) if holder else text.partition(", ")
    return (post.isupper() or is_job_title(post) or is_job_title(post.partition(",")[0])) and _names(name)


def _stands_in_list(pieces: Sequence[Piece]) -> bool:
    return all(is_label(piece.text) or _is_told(piece.text) or is_entry(piece.text) for piece in pieces)


def _pieces(passage: Block) -> list[Piece]:
    """The pieces of a passage that may stand in a row; none of running text and of what is numbered, but names."""
    block = passage.sources[0] if len(passage.sources) == 1 else None
    if block is None or passage.text != block.text:
        return []
    label = block.label if block.label and any(map(str.isalnum, block.label)) else ""
    if label and not _names(block.text):  # names may be counted: "1. Ann Ash"
        return []
    found: list[Piece] = []
    for piece in pieces_of(block):
        if label and piece.text.startswith(label):
            piece, label = replace(piece, text=piece.text.removeprefix(label).strip()), ""
            if not piece.text:
                continue
        if len(piece.text) == 1 and piece.text.isalpha():  # of a watermark
            continue
        if len(piece.text) > RUNNING:
            return []
        if found and abs(found[-1].box.x0 - piece.box.x0) < COLUMN and runs_on(found[-1].text, piece.text):
            found[-1] = replace(found[-1], text=f"{found[-1].text} {piece.text}")
        else:
            found.append(piece)
    return found


def runs_on(above: str, below: str) -> bool:
    """Whether a line goes on in the one below it, as a list in prose does: "Councillors Ash (Chair), Elm," / "Fir"."""
    if _has_post(below) or (above.endswith(("-", "–")) and _names(above)):  # "Ann Ash -", before her post
        return False
    if (
        below.startswith("(")
        or above.count("(") > above.count(")")
        or (above.endswith(",") and _IN_PROSE.search(below))
    ):
        return True  # "Ann Ash" / "(Chairman)"; "Councillors Ash (Chairman)," / "Elm, Fir and Oak"
    return _IN_PROSE.search(above) is not None or below[:1].islower() or above.endswith(("-", "–", "&", " and", " of"))


def lists_in(rows: Sequence[Sequence[Piece]], *, down: bool = False) -> list[Block]:
    """The labels of a region and the people under each, a passage for each; nothing where no column names people.

    Args:
        rows: The region.
        down: Whether columns are known to be read one after the other.
    """
    rows = rows_of(part for row in rows for piece in row for part in _label_apart(piece, rows))
    told = [
        piece
        for row in rows
        for before, piece in pairwise([row[-1], *row])
        if len(row) > 1 and _is_told(piece.text) and not (is_label(before.text) and COUNCILLOR.match(piece.text))
    ]
    if told and sum(map(len, rows)) > len(told):  # "Clerk: Ann Ash", beside those present
        others = rows_of(piece for row in rows for piece in row if piece not in told)
        return [*(replace(_passage(piece.text, piece), seat=ASIDE) for piece in told), *lists_in(others, down=down)]
    head = next((at for at, row in enumerate(rows) if len(labels_in(row)) > 1), None)
    if head is not None:
        columns = _underlabels_in([piece for row in rows[head:] for piece in row], labels_in(rows[head]))
        lists = (
            lists_in(rows_of(column), down=down) or [_passage(piece.text, piece) for piece in column]
            for column in columns
        )
        return [*lists_in(rows[:head], down=down), *(line for one in lists for line in one)]
    if (aside := _label_aside(rows)) is not None:
        at, label = aside
        right = {id(piece) for row in rows[at:] for piece in row if piece.box.x0 > label.box.x0 - COLUMN}
        parts = [[piece for row in rows for piece in row if (id(piece) in right) is beside] for beside in (False, True)]
        if len(parts[1]) == 1:  # "Members of the public: 4"
            del parts[1]
        return [line for part in parts for line in lists_in(rows_of(part), down=down)]
    marked = [([], []) if _heads_columns(row) else _labelled(row) for row in rows]
    single = all(len(rest) < 2 for _, rest in marked)  # centred lines have no edge in common
    edges = _Edges(_left, [0.0]) if single else _edges([piece for _, rest in marked for piece in rest])
    names = _columns_of_names([rest for _, rest in marked], edges)
    if not names:
        return [_passage(piece.text, piece) for piece in (*marked[0][0], *marked[0][1])] if len(marked) == 1 else []
    found: list[Block] = []
    entries: list[_Entry] = []
    for labels, rest in marked:
        if labels or not rest:
            found.extend(_people(entries, names, down=down))
            entries = []
            found.extend(_passage(label.text, label) for label in labels)
            down = down or not (labels or rest)
        _take_row(rest, edges, names, entries)
    return [*found, *_people(entries, names, down=down)]


def _heads_columns(row: Sequence[Piece]) -> bool:
    """Whether all of a row are headings over names, such as the wards that people sit for."""
    return len(row) > 1 and all(piece.block.set_apart and not is_entry(piece.text) for piece in row)


def _label_aside(rows: Sequence[Sequence[Piece]]) -> tuple[int, Piece] | None:
    """The first label that stands beside people, with its row: a list of its own begins there."""
    for at, row in enumerate(rows):
        for index, piece in enumerate(row):
            left = [other for other in row[:index] if other.box.x0 <= piece.box.x0 - COLUMN]
            if heads_aside(piece.text) and any(not is_label(other.text) for other in left):
                return at, piece
    return None


def heads_aside(text: str) -> bool:
    """Whether a text in the middle of a row heads a list; "Clerk" alone is somebody's post."""
    label = attendance_label(text)
    if label is None or label[1] < len(text.rstrip()):
        return False
    return text.endswith(":") or label[0] in ("apologies", "absent") or text.lower().startswith("members of")


def labels_in(row: Sequence[Piece]) -> list[Piece]:
    """The labels in a row; where there are several, each heads a column, as names of parties and sections do."""
    marks = [party_head(piece.text) or read_section(piece.text) for piece in row]
    return [piece for piece in row if all(marks) or is_label(piece.text)]


def _underlabels_in(pieces: Iterable[Piece], labels: Sequence[Piece]) -> list[list[Piece]]:
    """Pieces by the label whose left edge or middle they stand under."""
    columns: list[list[Piece]] = [[] for _ in labels]
    for piece in pieces:
        away = [min(abs(piece.box.x0 - label.box.x0), abs(piece.box.mid_x - label.box.mid_x)) for label in labels]
        columns[away.index(min(away))].append(piece)
    return columns


def _labelled(row: Sequence[Piece]) -> tuple[list[Piece], list[Piece]]:
    """The labels at the head of a row, and what else stands in it; brackets and dashes between columns are nothing."""
    rest = [piece for piece in row if any(c.isalnum() for c in piece.text)]
    at = 0
    while at < len(rest) and (rest[at].text.rstrip().endswith(":") or is_label(rest[at].text)):
        at += 1
    return rest[:at], rest[at:]


def _label_beside(text: str) -> int:
    """Where a label without a colon ends before a name: "Present Ann Ash"; 0 where there is none."""
    label = label_before_names(text)
    return label[1] if label is not None and text[label[1] :][:1] == " " and _names(text[label[1] :]) else 0


def _label_apart(piece: Piece, rows: Sequence[Sequence[Piece]]) -> list[Piece]:
    """A piece with its label put above its names where more of them stand below: "Apologies: Ann Ash" / "Bo Elm".

    A label without a colon is put beside them: "Present Ann Ash".
    """
    box = piece.box
    if end := _label_beside(piece.text):
        middle = box.x0 + box.width * end / len(piece.text)
        name = replace(piece, text=piece.text[end:].strip(), box=box._replace(x0=middle))
        return [replace(piece, text=piece.text[:end], box=box._replace(x1=middle)), name]
    below = (one for row in rows for one in row if one.box.top > box.mid_y and abs(one.box.x0 - box.x0) < COLUMN)
    label = attendance_label(piece.text) if _is_told(piece.text) else None
    following = next(below, None)
    if label is None or following is None or not is_entry(following.text) or parse_role(piece.text[: label[1]]):
        return [piece]  # "Chair: Ann Ash" is one of the list
    half = box.height / 2
    names = replace(piece, text=piece.text[label[1] :], box=box._replace(top=box.top + half, bottom=box.bottom + half))
    return [replace(piece, text=piece.text[: label[1]].strip()), names]


def _is_told(text: str) -> bool:
    """Whether a piece is a label with whom it stands for."""
    label = attendance_label(text)
    return label is not None and ":" in text[: label[1]] and _names(text[label[1] :])


def _edges(pieces: Sequence[Piece]) -> _Edges:
    """The columns that pieces stand in: by their left edges or, where that gives fewer, by their middles."""
    found: list[_Edges] = []
    for place in (_left, _middle):
        edges: list[float] = []
        last = float("-inf")
        for edge in sorted(map(place, pieces)):
            if edge - last > COLUMN:
                edges.append(edge)
            last = edge
        found.append(_Edges(place, edges))
    return min(found, key=lambda one: len(one.starts))


def _left(piece: Piece) -> float:
    return piece.box.x0


def _middle(piece: Piece) -> float:
    return piece.box.mid_x


def _columns_of_names(rows: Sequence[Sequence[Piece]], edges: _Edges) -> set[int]:
    """The columns that name people: beside some with offices, bare words tell where these sit."""
    texts: list[list[str]] = [[] for _ in edges.starts]
    for row in rows:
        for piece in row:
            texts[edges.column(piece)].append(piece.text)
    named = {at for at, column in enumerate(texts) if 2 * sum(map(is_entry, column)) > len(column)}
    titled = {at for at in named if 2 * sum(map(opens_with_person, texts[at])) > len(texts[at])}
    several = {at for at in named if len({fold(text) for text in texts[at]}) > len(texts[at]) / 2}
    last = [[surname(text.strip(" ,;-–")) for text in column] for column in texts]
    places = {word for column in last for word in column if 2 < column.count(word) > len(column) / 2}  # "Ash Ward"
    return titled or {at for at in several if 2 * sum(word in places for word in last[at]) <= len(last[at])}


def _names(text: str) -> bool:
    return opens_with_person(text) or names_somebody(text.strip(" .,;-–"))


def _take_row(row: Sequence[Piece], edges: _Edges, names: set[int], entries: list[_Entry]) -> None:
    """Take in the people of a row, each with what stands behind the name, or before it where nobody does."""
    before: list[str] = []
    above = len(entries)
    for piece in row:
        column = edges.column(piece)
        if column in names or name_after_title(piece.text):  # "Ann Ash - Chair", and beside her "Clerk Bo Elm"
            entries.append(_Entry(piece, column, " ".join(before)))
            before = []
        elif len(entries) > above:
            entries[-1].post = f"{entries[-1].post}\t{piece.text}".strip()
        else:
            before.append(piece.text)
    if before and len(entries) == above:
        if above and entries[-1].post:  # the post was too long for its line
            entries[-1].post = " ".join([entries[-1].post, *before])
        else:
            entries.append(_Entry(replace(row[0], text=" ".join(before)), 0))


def _people(entries: Sequence[_Entry], names: set[int], *, down: bool) -> Iterator[Block]:
    """A passage for each person: down the columns where that gives the order of surnames, else row by row."""
    if len(names) > 1:
        columns = sorted(entries, key=lambda entry: entry.column)
        texts = [[entry.name.text for entry in order] for order in (columns, entries)]
        entries = columns if down or is_sorted_better(*texts) else entries
    for entry in entries:
        text = entry.name.text.strip(" -–").removesuffix(" )")
        yield _passage(f"{text.rstrip(',')}\t{entry.post.strip(' ,;')}" if entry.post else text, entry.name)


def is_sorted_better(names: Sequence[str], other_order: Sequence[str]) -> bool:
    """Whether names are mostly in alphabetical order of surname, and more so than in another order."""
    return _sorted_pairs(names) > max(_sorted_pairs(other_order), IN_ORDER * (len(names) - 1))


def _sorted_pairs(names: Sequence[str]) -> int:
    return sum(a <= b for a, b in pairwise(surname(name.partition("(")[0]) for name in names))


def _passage(text: str, piece: Piece) -> Block:
    return Block(text=text, sources=(piece.block,), bold=piece.block.bold, underlined=piece.block.underlined)
