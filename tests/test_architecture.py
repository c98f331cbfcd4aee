"""The rooms of the package stand in a row: none imports, at the start or later, one that imports it."""

from __future__ import annotations

import ast
from graphlib import TopologicalSorter
from pathlib import Path

import pytest

PACKAGE = Path(__file__).parents[1] / "src/agendaparse"


def imported(node: ast.AST) -> set[str]:
    """The rooms that code imports, wherever it does; what only the type checker reads does not count."""
    if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING":
        return set()
    if isinstance(node, ast.ImportFrom) and (node.module or "").startswith("agendaparse"):
        return {f"{node.module}.{alias.name}".split(".")[1] for alias in node.names} - {"__version__"}
    return {room for child in ast.iter_child_nodes(node) for room in imported(child)}


def test_no_room_looks_back() -> None:
    rooms: dict[str, set[str]] = {}
    for path in PACKAGE.rglob("*.py"):
        room = path.relative_to(PACKAGE).parts[0].removesuffix(".py")
        rooms.setdefault(room, set()).update(imported(ast.parse(path.read_text("utf-8"))) - {room})
    del rooms["__init__"]
    assert list(TopologicalSorter(rooms).static_order())  # raises CycleError with the circle


ROW = ["grammar", "document", "readers", "layout", "roles", "split", "extractors", "checks"]
LOOKS = {
    "bold", "italic", "underlined", "capitals", "centred", "indent", "lead", "strong", "look", "set_apart", "size",
    "edge", "left", "top",
}  # fmt: skip
TABLES = ("rag/", "workplans/", "printed_tables.py")  # rated tables, plans and heads of columns are read by their cells


def trees(room: str) -> dict[str, ast.Module]:
    folder = PACKAGE / room
    return {path.relative_to(folder).as_posix(): ast.parse(path.read_text("utf-8")) for path in folder.rglob("*.py")}


@pytest.mark.parametrize("room", ROW[ROW.index("roles") :])
def test_data_flows_one_way(room: str) -> None:
    asked = {name for tree in trees(room).values() for name in imported(tree)}
    assert not asked & {"readers", *ROW[ROW.index(room) + 1 :]}


def test_extractors_do_not_ask_how_a_block_is_set() -> None:
    asked = [
        f"{name}:{node.lineno} .{node.attr}"
        for name, tree in trees("extractors").items()
        for node in ast.walk(tree)
        if isinstance(node, ast.Attribute) and node.attr in LOOKS and not name.startswith(TABLES)
    ]
    assert asked == []


def test_there_is_one_type_of_line() -> None:
    classes = [node for tree in trees("").values() for node in ast.walk(tree) if isinstance(node, ast.ClassDef)]
    assert [one.name for one in classes if "Block" in map(ast.unparse, one.bases)] == []
