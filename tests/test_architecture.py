"""Packages import in one direction: no cycles, and no stage imports a later one."""

from __future__ import annotations

import ast
from graphlib import TopologicalSorter

import pytest

from tests.source_files import source_nodes, source_trees


def imported(node: ast.AST) -> set[str]:
    """The packages that code imports anywhere, except for type checking only."""
    if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING":
        return set()
    if isinstance(node, ast.ImportFrom) and (node.module or "").startswith("agendaparse"):
        return {f"{node.module}.{alias.name}".split(".")[1] for alias in node.names} - {"__version__"}
    children = (child for child in ast.iter_child_nodes(node) if not isinstance(child, ast.expr))
    return {package for child in children for package in imported(child)}


def test_there_is_no_import_cycle() -> None:
    packages: dict[str, set[str]] = {}
    for path, tree in source_trees().items():
        package = path.partition("/")[0].removesuffix(".py")
        packages.setdefault(package, set()).update(imported(tree) - {package})
    del packages["__init__"]
    assert list(TopologicalSorter(packages).static_order())  # raises CycleError naming the cycle


STAGES = ["grammar", "document", "readers", "layout", "roles", "split", "extractors", "checks"]
STYLE_ATTRIBUTES = {
    "bold", "italic", "underlined", "capitals", "centred", "indent", "lead", "bold_spans", "emphasis", "emphasised",
    "size", "number_left", "left", "top", "first_line_box",
}  # fmt: skip
TABLES = ("rag/", "workplans/", "printed_tables.py")  # these read table cells directly


def trees(package: str) -> dict[str, ast.Module]:
    prefix = f"{package}/"
    return {path.removeprefix(prefix): tree for path, tree in source_trees().items() if path.startswith(prefix)}


@pytest.mark.parametrize("package", STAGES[STAGES.index("roles") :])
def test_data_flows_one_way(package: str) -> None:
    found = {name for tree in trees(package).values() for name in imported(tree)}
    assert not found & {"readers", *STAGES[STAGES.index(package) + 1 :]}


def test_extractors_do_not_read_styles() -> None:
    found = [
        f"{name}:{node.lineno} .{node.attr}"
        for name, tree in trees("extractors").items()
        for node in ast.walk(tree)
        if isinstance(node, ast.Attribute) and node.attr in STYLE_ATTRIBUTES and not name.startswith(TABLES)
    ]
    assert found == []


def test_there_is_one_type_of_block() -> None:
    assert [node.name for _, node in source_nodes(ast.ClassDef) if "Block" in map(ast.unparse, node.bases)] == []
