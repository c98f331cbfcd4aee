"""The syntax trees of the library's source files, for tests of its structure."""

import ast
import gc
from collections import defaultdict
from functools import cache
from pathlib import Path

PACKAGE = Path(__file__).parents[2] / "src/agendaparse"


@cache
def source_trees() -> dict[str, ast.Module]:
    """Every module, by its path inside the package."""
    trees = {}
    for path in sorted(PACKAGE.rglob("*.py")):
        trees[path.relative_to(PACKAGE).as_posix()] = ast.parse(path.read_text("utf-8"))
        gc.freeze()  # the trees live for the whole run, and scanning them for cycles takes longer than parsing them
    return trees


@cache
def module_names() -> set[str]:
    """The dotted name of every module and package."""
    paths = (path.relative_to(PACKAGE.parent).with_suffix("") for path in PACKAGE.rglob("*.py"))
    return {".".join(path.parts).removesuffix(".__init__") for path in paths}


def existing_modules(*names: str) -> set[str]:
    """The full names of some of the library's modules. A stale name fails here, as it would pass a negative test."""
    modules = {f"agendaparse.{name}" for name in names}
    assert modules <= module_names(), f"no such modules: {modules - module_names()}"
    return modules


def source_nodes(kind: type[ast.AST]) -> list[tuple[str, ast.AST]]:
    """Every node of one type, with the path of its module."""
    return _nodes_by_type()[kind]


@cache
def _nodes_by_type() -> dict[type[ast.AST], list[tuple[str, ast.AST]]]:
    nodes = defaultdict(list)
    for path, tree in source_trees().items():
        queue = [tree]  # the order of `ast.walk`, whose generators take twice as long
        for node in queue:
            nodes[type(node)].append((path, node))
            for value in vars(node).values():
                if isinstance(value, ast.AST):
                    queue.append(value)
                elif isinstance(value, list):
                    queue += [child for child in value if isinstance(child, ast.AST)]
    return nodes
