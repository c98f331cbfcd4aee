"""Which columns name the rows: the title, reference and group. Each column is scored, and its header is one signal."""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.extractors.rag_tables.columns import RANK, REPEATING, RagColumn, names_level
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.cell_numbers import has_only_numbers
from agendaparse.grammar.tables.columns import ColumnRole
from agendaparse.grammar.values import has_digits

_CODE = regex.compile(
    r"""(?x)
      \(? (?:[\p{L}&]{1,8}[ .:/_-]{0,3}){0,3} \d++(?:[.:/_ -]\d++)*+ [\s./-]?\(?\p{L}{0,3}\d?[.)]? # ENV 01a, 2.1(b)
    | \(? \p{L} [.)]?                                                                           # (a)"""
)
_WORD = regex.compile(r"\p{Ll}{4}")
_COUNT = regex.compile(r"\b(?:of|total|count)\b|s$", regex.I)  # "Number of visits"
_MAY_COUNT = regex.compile(r"(?<!(?:risk|action|item|ref|rec|pi)\.? )(?:\b(?:no|number)\b|#)", regex.I)
_EVIDENCE = regex.compile(r"\b(?:evidence|in place)\b", regex.I)

MAX_CODE_CHARS = 16
MAX_LABEL_WORDS = 2  # of the name of a department or a theme
MAX_TITLE_WORDS = 50
DECLARED = 100.0  # the score of a column that a profile names
CLOSE = 0.75  # a lead of no more than this is a close choice
_TITLE_HEADERS: dict[ColumnRole | None, float] = {
    "title": 3.0,
    "ref": 3.0,
    None: 1.5,
    "group": 1.0,
    "target": 0.5,
    "commentary": 0.0,
}
"""What a header adds to the score of a title, by its role."""
_OTHER_HEADER = -1.0

Choices = dict[ColumnRole, RagColumn | None]


def naming_columns(columns: Sequence[RagColumn], status: RagColumn, rows: int) -> tuple[Choices, Choices]:
    """The title, reference and group columns, and the runners-up of close choices; empty if nothing names the rows."""
    titles = _title_scores(columns, status, rows)
    if not titles:
        return {}, {}
    title, *others = sorted(titles, key=lambda c: -titles[c])
    refs = {c: _ref_score(c, title) for c in columns if c is not title and c.role in ("ref", "title", "group", None)}
    ref = max((c for c in refs if refs[c] > 0), key=lambda c: (c.role == "ref", len({*c.texts}), refs[c]), default=None)
    return {"title": title, "ref": ref, "group": _group([c for c in refs if c is not ref], title, rows)}, {
        "title": next((c for c in others if titles[title] - titles[c] <= CLOSE and c.header != title.header), None),
        "ref": next((c for c in refs if ref and c.index < ref.index and refs[c] > 0 and c.is_unknown), None),
    }


def _group(columns: Sequence[RagColumn], title: RagColumn, rows: int) -> RagColumn | None:
    texts = [c for c in columns if c.is_text and not all(map(RANK.fullmatch, c.texts))]
    headed = (c for c in texts if c.role == "group" and (c.index < title.index or not c.is_prose or c.repeats))
    repeating = (c for c in texts if c.index < title.index and _repeats(c, rows) and not c.holds_times)
    return next(headed, None) or next(repeating, None)


def _title_scores(columns: Sequence[RagColumn], status: RagColumn, rows: int) -> dict[RagColumn, float]:
    """The score of each column that can be the title. A title differs from row to row and comes early."""
    scores: dict[RagColumn, float] = {}
    earlier: list[RagColumn] = []  # those that would name the rows well enough
    candidates = [c for c in columns if _can_be_title(c, status)]
    aspects = [c for c in candidates if c.role is None and not c.repeats]  # "Cost" and "Benefits" of a "Service"
    for column in candidates:
        is_name = column.is_text and not _holds_codes(column) and not column.holds_times
        is_aspect = len(aspects) > 1 and (column in aspects or aspects[1].index < column.index)
        precedence = sum(_precedence(c, column, status, is_aspect=is_aspect) for c in earlier)
        scores[column] = _title_score(column, rows, is_name=is_name, is_first=not earlier) - precedence
        if is_name and not _repeats(column, rows) and (column.role in _TITLE_HEADERS or column.is_prose):
            earlier.append(column)
    return scores


def _title_score(column: RagColumn, rows: int, *, is_name: bool, is_first: bool) -> float:
    """A column's score by its own header and cells. `is_first` is true if no earlier column names the rows."""
    is_headed = column.role == "title"
    score = _TITLE_HEADERS.get(column.role, _OTHER_HEADER)
    if column.declared_role == "title":
        score += DECLARED
    if not is_name:
        score -= 6.0
    if _repeats(column, rows):
        score -= 3.0
    if not (is_first and is_headed) and _lists_evidence(column):
        score -= 3.0
    if column.mostly(lambda text: text.count(" ") >= MAX_TITLE_WORDS):
        score -= 1.0
    if not is_headed and _holds_labels(column):
        score -= 0.5
    if not is_headed and column.holds_people:
        score -= 0.5
    return score


def _precedence(earlier: RagColumn, column: RagColumn, status: RagColumn, *, is_aspect: bool) -> float:
    """What an earlier column of names takes from a column's score. It takes most if the status is between them."""
    is_group = earlier.role == "group"
    if is_group:
        penalty = 1.25 if is_aspect else 0.0
    elif column.role == "title" and not column.has_runs and earlier.has_runs and _holds_labels(earlier):
        return -1.0  # a bonus: each "Audit" has several rows, and so "Recommendation" names them
    elif column.role == "title" and earlier.role != "title":
        penalty = 0.75 if _holds_labels(earlier) else 1.0
    else:
        penalty = 1.25
    if earlier.index < status.index < column.index and not _holds_labels(earlier):
        penalty += 1.5 if is_group and not earlier.is_prose else 3.0
    return penalty


def _lists_evidence(column: RagColumn) -> bool:
    lists = sum(sum(block.kind == "list_item" for block in cell.blocks) > 1 for cell in column.cells)
    return 2 * lists > len(column.cells) or _EVIDENCE.search(column.header) is not None


def _can_be_title(column: RagColumn, status: RagColumn) -> bool:
    """Whether a column has names. One that is headed as something else must come before a status in colour."""
    if column.declared_role or (status.is_declared and column is not status):
        return bool(column.texts) and column.declared_role in ("title", None)
    is_quantity = column.role == "target" and _holds_quantities(column)
    if column.role == "direction" or (is_quantity and column.index) or all(map(names_level, column.texts)):
        return False
    if not column.is_text:
        return bool(status.lights) and _holds_codes(column) and not column.is_numeric  # "H1"
    if column.role in ("title", "ref", "group", None) or (column.role in _TITLE_HEADERS and column.index < 2):
        return True
    return bool(status.lights) and column.index <= status.index and not column.holds_ratings


def _ref_score(column: RagColumn, title: RagColumn) -> float:
    """Above 0 for references, which are short and unique. Plain numbers may be counts, and need more evidence."""
    if column.declared_role:
        return DECLARED if column.declared_role == "ref" else 0.0
    is_headed = column.role == "ref"
    if not (_holds_codes(column) or (is_headed and column.texts and not column.is_prose)):
        return 0.0
    if not is_headed and (column.holds_times or (column.index > 0 and column.mostly(_WORD.search))):  # "Phase 1"
        return 0.0
    score = _ref_position_score(column, title) + _ref_content_score(column, title)
    if is_headed:
        score += 1.5 if _MAY_COUNT.search(column.header) else 4.0
    return score


def _ref_position_score(column: RagColumn, title: RagColumn) -> float:
    """References usually come first, and are seldom far to the right of the title."""
    if column.index > title.index:
        return -0.5 if column.index == title.index + 1 else -2.0
    return 1.5 if column.index == 0 and not _COUNT.search(column.header) else 1.0


def _ref_content_score(column: RagColumn, title: RagColumn) -> float:
    """Codes such as "H2" score most. Plain numbers must be before the title, and rise or start again: 1, 2, 1."""
    is_in_order = all((len(a), a) < (len(b), b) or (b == column.texts[0] != a) for a, b in pairwise(column.texts))
    score = 1.0
    if column.mostly(has_only_numbers):
        score = 0.5 if is_in_order and column.index < title.index else -1.0
    if column.repeats and not is_in_order:
        score -= 1.5
    if column.is_text and not column.mostly(lambda text: has_digits(text) or text.isupper()):
        score -= 3.0
    return score


def _holds_quantities(column: RagColumn) -> bool:
    return _holds_labels(column) or column.mostly(lambda text: text[0].isdecimal() and not column.names_aim(text))


def _holds_labels(column: RagColumn) -> bool:
    return column.mostly(lambda text: text.count(" ") < MAX_LABEL_WORDS)


def _holds_codes(column: RagColumn) -> bool:
    """Whether it has short codes. Under a header such as "Ref", any text without a word is one."""
    if column.role == "ref" and column.mostly(lambda t: not _WORD.search(t) and (has_digits(t) or t.isupper())):
        return not column.is_prose
    return column.mostly(lambda text: len(text) <= MAX_CODE_CHARS and _CODE.fullmatch(text))


def _repeats(column: RagColumn, rows: int) -> bool:
    """Whether a column groups the rows: its values recur, or are printed only on the first row of each group."""
    return len({*column.texts}) <= REPEATING * rows
