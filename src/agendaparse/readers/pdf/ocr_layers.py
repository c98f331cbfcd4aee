"""Keep one text layer of a scan that was recognised more than once."""

from collections.abc import Iterator, Sequence
from itertools import accumulate, product

from agendaparse.document import Page, Run

CELL_PT = 3.0  # the side of the squares in which the places of words are compared
MAX_WIDTH_PT = 5_000.0  # that is compared, whatever a damaged file claims


def drop_repeated_layers(page: Page) -> None:
    """Of hidden layers that lie on each other, keep the one with the most text, or else the newest."""
    while page.mostly_images and (start := _start_of_repeat(hidden := [run for run in page.runs if run.hidden])):
        dropped = set(map(id, min(hidden[:start], hidden[start:], key=_length)))
        page.runs = [run for run in page.runs if id(run) not in dropped]


def _start_of_repeat(runs: Sequence[Run]) -> int | None:
    """The index from which most of the text lies on earlier text."""
    weights = [len(run.text) * (1 if repeats else -1) for run, repeats in zip(runs, _repeats(runs), strict=True)]
    totals = list(accumulate(reversed(weights)))[::-1]
    return totals.index(max(totals)) if max(totals, default=0) > 0 else None


def _repeats(runs: Sequence[Run]) -> Iterator[bool]:
    """For each run, whether its centre is on the middle of an earlier one."""
    taken: set[tuple[int, int]] = set()
    for run in runs:
        yield (int(run.box.mid_x // CELL_PT), int(run.box.mid_y // CELL_PT)) in taken
        columns = range(round(max(run.box.x0, 0) / CELL_PT), round(min(run.box.x1, MAX_WIDTH_PT) / CELL_PT))
        rows = (int((run.box.mid_y + side * min(CELL_PT, run.box.height / 4)) // CELL_PT) for side in (-1, 0, 1))
        taken.update(product(columns, rows))


def _length(runs: Sequence[Run]) -> int:
    return sum(len("".join(run.text.split())) for run in runs)
