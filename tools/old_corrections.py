"""Make corrections from the results of each release, and apply them to today's results.

    python -m tools.old_corrections [--every N] [COMMIT_OR_SOURCE_TREE ...]

Each record that has changed since the release is deleted, and has its text or person corrected. Every table has one
cell corrected, and only that cell may change. The exit code is 1 if a correction fails without a warning. The old
results are kept in build/old-results.
"""

import argparse
import json
import os
import subprocess
import sys
from collections import Counter
from functools import cache
from pathlib import Path

import agendaparse
from agendaparse.corrections import Change, compare, correct
from agendaparse.corrections.cells import cells_in, with_cells
from agendaparse.corrections.find import is_empty, is_nearby, path_of, records_like, steps_of, value_at, words_of
from tools.accuracy.papers import fixture_papers, papers
from tools.benchmark.bench import source_of
from tools.folders import ROOT
from tools.releases import releases_from

RELEASES = releases_from("a1d3603f")  # the first that could save corrections
ITEM = "minutes[0].items[0]"
MAIN_FIELDS = {
    "agenda[0]": "title", "membership[0]": "person", "minutes[0].attendance[0]": "person", ITEM: "title",
    f"{ITEM}.declarations[0]": "interest", f"{ITEM}.resolutions[0]": "text", f"{ITEM}.motions[0]": "text",
    f"{ITEM}.tables[0]": "rows", "reports[0].tables[0]": "rows", "reports[0].recommendations[0]": "text",
    "rag_tables[0].rows[0]": "title", "reports[0]": "author", "minutes[0]": "committee",
}  # fmt: skip
TABLES = [path for path, field in MAIN_FIELDS.items() if field == "rows"]
MAX_RECORDS = 3  # of one kind in one paper
MARK = "Zzyzx"
PARSE = """
import agendaparse, pathlib, sys
for paper, result in zip(sys.argv[1::2], sys.argv[2::2]):
    try:
        text = agendaparse.parse(paper, ocr=False).to_json()
    except Exception:
        text = "{}"
    pathlib.Path(result).write_text(text, "utf8")
"""


def old_results(commit, chosen):
    """Yield each paper that a release could parse, with its result."""
    folder = ROOT / "build" / "old-results" / Path(commit).name
    folder.mkdir(parents=True, exist_ok=True)
    files = {paper.path: folder / f"{paper.name.replace('/', '-')}.json" for paper in chosen}
    if missing := [name for paper, file in files.items() if not file.exists() for name in (paper, file)]:
        environment = os.environ | {"PYTHONPATH": str(source_of(commit))}
        subprocess.run([sys.executable, "-c", PARSE, *missing], env=environment, check=True)
    yield from ((paper, result) for paper, file in files.items() if (result := json.loads(file.read_text("utf8"))))


@cache
def parsed(path):
    return agendaparse.parse(path, ocr=False)


def scalar_fields(record):
    """What the review page saves of a record."""
    return {
        name: scalar_fields(value) if isinstance(value, dict) else value
        for name, value in record.items()
        if not is_empty(value) and not (isinstance(value, list) and isinstance(value[0], dict | list))
    }


def changes_of(old, field):
    saved, read = {"record": scalar_fields(old.record), "where": old.where}, old.record[field]
    yield Change(action="strike", path=path_of(old.steps), **saved)
    if field != "rows":
        value = read | {"name": MARK} if field == "person" else f"{read} {MARK}"
        yield Change(action="correct", path=path_of((*old.steps, field)), read=read, value=value, **saved)


def wording(found, field):
    """The person of a record, and its main words."""
    person = (found.record.get("person") or {}).get("name")
    return person, f" {' '.join(words_of(person if field == 'person' else found.record[field]))} "


def outcome(pack, change, old, field, others):
    """Apply a change. `others` are the wordings of the release's other records, which must survive."""
    result = correct(pack, [change])
    if {"correction-unplaced", "correction-outdated"} & {one.code for one in result.diagnostics}:
        return "warned"
    before, after = (records_like(one.model_dump(mode="json"), old.steps) for one in (pack, result))
    if (others & {wording(one, field) for one in before}) - {wording(one, field) for one in after}:
        return "CHANGED ANOTHER RECORD"
    if change.action == "strike":
        person, words = wording(old, field)
        left = {wording(one, field) for one in after if is_nearby(one, old)} - others
        return "CAME BACK" if any(who == person and text.strip() and text in words for who, text in left) else "applied"
    return "applied" if any(MARK in str(one.record[field]) for one in after) else "LOST"


def outcomes(released, pack):
    today = pack.model_dump(mode="json")
    for path, field in MAIN_FIELDS.items():
        known = [one for one in records_like(released, steps_of(path)) if one.record.get(field)]
        current = [one.record[field] for one in records_like(today, steps_of(path))]
        for old in [one for one in known if one.record[field] not in current][:MAX_RECORDS]:
            others = {wording(one, field) for one in known} - {wording(old, field)}
            yield from ((change, outcome(pack, change, old, field, others)) for change in changes_of(old, field))


def cell_changes(released):
    """Yield the correction of the middle cell of each table, as a review page saves it: the whole grid."""
    tables = (table for path in TABLES for table in records_like(released, steps_of(path)))
    for number, table in enumerate(tables):
        rows = table.record["rows"]
        if filled := [steps for steps, text in cells_in(rows) if text]:
            cell, mark = filled[len(filled) // 2], f"{MARK}{number}"
            saved = {"record": scalar_fields(table.record), "where": table.where, "read": rows}
            path = path_of((*table.steps, "rows"))
            yield Change(action="correct", path=path, value=with_cells(rows, {cell: mark}), **saved), cell, mark


def cells_of(result):
    """The text of each heading and cell of a result's tables, by its path."""
    tables = (table for path in TABLES for table in records_like(result, steps_of(path)))
    grids = ((table.record[field], (*table.steps, field)) for table in tables for field in ("columns", "rows"))
    return {steps: text for grid, path in grids for steps, text in cells_in(grid, path)}


def cell_outcomes(released, pack):
    """Apply the corrections of all tables together. Each has its own mark, by which its cell is found."""
    today = pack.model_dump(mode="json")
    changes = list(cell_changes(released))
    before = cells_of(today)
    after = cells_of(correct(pack, [change for change, _, _ in changes]).model_dump(mode="json"))
    changed = {steps for steps in before | after if before.get(steps) != after.get(steps)}
    is_rest_same = all(steps in before and after.get(steps, "").startswith(MARK) for steps in changed)
    for change, cell, mark in changes:
        marked = [steps for steps in changed if after.get(steps) == mark]
        if not is_rest_same or len(marked) > 1:
            yield change, "CHANGED OTHER CELLS"
        elif compare(today, change).state in ("unplaced", "outdated"):
            yield change, "cell warned"
        elif not marked:
            yield change, "LOST"
        else:
            row = value_at(change.read, cell[:1])
            has_same_text = list(words_of(before[marked[0]])) == list(words_of(row[cell[1]]))
            is_same_row = set(words_of(row)) <= set(words_of(value_at(today, marked[0][:-1])))
            yield change, "cell applied" if has_same_text and is_same_row else "CHANGED ANOTHER CELL"


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commits", nargs="*", default=RELEASES, metavar="COMMIT")
    parser.add_argument("--every", type=int, default=1, metavar="N", help="use only each Nth paper")
    args = parser.parse_args()
    chosen = [one for one in (*fixture_papers(), *papers()) if not one.wide and one.path.suffix in (".pdf", ".html")]
    has_failed = False
    for commit in args.commits:
        counts = Counter()
        for paper, released in old_results(commit, chosen[:: args.every]):
            for change, found in (*outcomes(released, parsed(paper)), *cell_outcomes(released, parsed(paper))):
                counts[found] += 1
                if found.isupper():
                    has_failed = True
                    print(f"{commit} {paper}: {found}: {change.action} {change.path}")
        print(commit, dict(counts))
    sys.exit(has_failed)


if __name__ == "__main__":
    main()
