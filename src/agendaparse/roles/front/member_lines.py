"""The lines of a membership list as a reader takes them: broken ones whole, columns and tables a person to a line."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from agendaparse.document import Block, Box
from agendaparse.document.printed import Piece, rows_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.membership_words import party_head, read_section
from agendaparse.grammar.people import opens_with_person
from agendaparse.grammar.person import parse_role
from agendaparse.grammar.text import join_lines
from agendaparse.roles.front.lines import ALIGNED
from agendaparse.roles.name_lists import STEP, is_entry, labels_in, lists_in, runs_on

ROW = 100.0  # points that rows of a table are thought apart
LINE = 1.0  # points that a line of a cell is thought high
FAR = 3.0  # line heights between two lists
NEAR = 4  # lines among which the one above in the same column stands
SHORT = 40  # letters of a bracket that says what somebody is


_COUNT = regex.compile(r"^(?:[ :]+|\d{1,2}[.)](?!\d)\s*)")
_RUNS_ON = regex.compile(r"(?:,|\p{L}-|\s(?:and|&|[-–]|\p{Lu}\.?)|\([^()]{0,80})$")  # "Cllrs A Ash, B", "(Liberal"


def lines_listed(lines: Sequence[Block]) -> list[Block]:
    """Lines a person or a paragraph each; what stands beside a name in its row is parted from it by a tab."""
    found: list[Block] = []
    for rows in _bands(rows_of(_places(_made_whole(lines)))):
        told = (
            [(one.text, one.sources[0]) for one in lists_in(rows, down=True)]
            if any(len(row) > 1 for row in rows)
            else []
        )
        told = told or [(piece.text, piece.block) for row in rows for piece in row]
        found.extend(replace(line, text=text) for text, line in told)
    return [line for line in found if any(map(str.isalpha, line.text))]


def _bands(rows: Iterable[list[Piece]]) -> Iterator[list[list[Piece]]]:
    """Rows that stand together and name people, parted where a section or a party begins, and each of the others."""
    band: list[list[Piece]] = []
    for row in rows:
        above, box = band[-1][0] if band else row[0], row[0].box
        far = above.page != row[0].page or (box.height > LINE and box.top - above.box.bottom > FAR * box.height)
        opens = read_section(row[0].text) or party_head(row[0].text)
        columns = bool(band) and len(labels_in(band[0])) > 1  # whose heads part them
        listed = opens or any(is_entry(one.text) or parse_role(one.text) for one in row)
        if band and (far or not listed or (opens and not columns)):
            yield band
            band = []
        band.append(row)
    if band:
        yield band


def _places(lines: Sequence[Block]) -> Iterator[Piece]:
    """Lines as pieces; those of a table, or of a text without places, where its rows and columns would put them."""
    page, top = 0, 0.0
    before: Block | None = None
    for line in lines:
        table, row, column = line.seat[:3]
        if before is None or table is not before.seat.table or before.first_page != line.first_page:
            page += 1
        top = top + 1 if before is not None and before.seat == line.seat else 0.0
        thought = Box(STEP * column, ROW * row + top, STEP * column + 1, ROW * row + top + LINE)
        yield Piece(line.text, page, line.top if line.top and table is None else thought, line)
        before = line


def _made_whole(lines: Sequence[Block]) -> list[Block]:
    """Lines with those put together that a column broke: "Ann Ash (Vice-" / "Chair)", "Chairman" | ": Cllr Elm"."""
    found: list[Block] = []
    for line in lines:
        at = next((at for at in range(len(found))[: -NEAR - 1 : -1] if _ends(found[at], line)), None)
        if at is None:
            found.append(replace(line, text=_COUNT.sub("", line.text)))
        else:
            whole = join_lines([found[at].text, line.text])
            found[at] = replace(found[at], text=whole.replace(" : ", ": "), lines=[*found[at].lines, *line.lines])
    return found


def _ends(above: Block, line: Block) -> bool:
    """Whether a line ends another one, above it in its column or before it."""
    if line.text[:1] == ":":
        return above.stands_before(line)
    if above.seat != line.seat or (above.top and line.top and abs(above.left - line.left) > ALIGNED):
        return False
    if above.seat.table is not None and not is_entry(above.text) and is_entry(f"{above.text} {line.text}"):
        return True  # "Kenneth R" / "Ash"
    if line.text[:1] == "(":
        return len(line.text) < SHORT
    one_block = above.sources[0] is line.sources[0] and not opens_with_person(line.text)
    behind = line.text.startswith(("and ", "& "))
    return behind or _RUNS_ON.search(above.text) is not None or (one_block and runs_on(above.text, line.text))


def lines_under(heading: Block, below: Sequence[Block], lines: Sequence[Block]) -> list[Block]:
    """The lines below a heading; none of those to its left where it heads one of several columns ("Date   Members")."""
    if heading.seat.table is not None or not any(one.stands_before(heading) for one in lines):
        return list(below)
    left = heading.left - ALIGNED
    return [one for one in below if one.first_page != heading.first_page or one.left >= left]
