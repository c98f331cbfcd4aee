"""Data flows one way: no import cycles, no stage imports a later one, and no stage changes its input."""

import ast
import re
from dataclasses import fields
from graphlib import TopologicalSorter
from importlib import import_module

import pytest

from agendaparse import api
from agendaparse.document.texts import blocks_in
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.support.source_files import existing_modules, module_names, source_nodes, source_trees
from tools.folders import FIXTURES, ROOT

pytestmark = pytest.mark.extended


def imported(node: ast.AST, within: str = "agendaparse") -> set[str]:
    """The parts of a package that code imports anywhere, except for type checking only."""
    if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING":
        return set()
    if isinstance(node, ast.ImportFrom) and (node.module or "").startswith(within):
        names = (f"{node.module}.{alias.name}".removeprefix(f"{within}.") for alias in node.names)
        return {name.partition(".")[0] for name in names} - {"__version__"}
    children = (child for child in ast.iter_child_nodes(node) if not isinstance(child, ast.expr))
    return {package for child in children for package in imported(child, within)}


def test_there_is_no_import_cycle() -> None:
    packages: dict[str, set[str]] = {}
    for path, tree in source_trees().items():
        package = path.partition("/")[0].removesuffix(".py")
        packages.setdefault(package, set()).update(imported(tree) - {package, *METHODS_OF_RESULTS.get(path, ())})
    del packages["__init__"]
    assert list(TopologicalSorter(packages).static_order())  # raises CycleError naming the cycle


GENERAL = {"utils", "runtime", "diagnostics", "grammar"}  # every other package may import these
STAGES = {"document", "readers", "layout", "split", "extractors"}
PARSING = {*STAGES, "models", "matching", "model_reader", "pipeline", "corrections"}
OUTPUTS = {"models", "matching", "exporters", "tabular", "figures", "display"}
MAY_IMPORT = {
    "models": set(),
    "document": set(),
    "readers": {"document", "models"},
    "layout": {"document"},
    "split": {"document", "layout", "models"},
    "matching": {"models"},
    "extractors": {"document", "layout", "split", "models", "matching"},
    "model_reader": {"document", "models"},
    "pipeline": PARSING - {"corrections"},
    "corrections": {"models", "matching", "readers", "pipeline"},
    "exporters": {"models", "matching", "document", "readers"},
    "tabular": {"models", "matching", "exporters"},
    "figures": {"models", "exporters", "tabular"},
    "display": {"models", "matching", "exporters", "tabular"},
    "archive": (PARSING | OUTPUTS) - {"layout", "split", "extractors"},
    "inspection": PARSING | OUTPUTS | {"archive"},
    "batch": PARSING | OUTPUTS | {"archive", "inspection"},
    "cli": PARSING | OUTPUTS | {"archive", "inspection", "batch"},
    "_pyinstaller": set(),
}
METHODS_OF_RESULTS = {"archive/reader.py": {"inspection"}}  # `Archive.check`; the models' are in `models/methods.py`


def test_each_package_imports_only_what_the_table_allows() -> None:
    packages = {path.partition("/")[0] for path in source_trees() if "/" in path}
    assert packages == GENERAL | set(MAY_IMPORT)
    forbidden = {}
    for path, tree in source_trees().items():
        if (package := path.partition("/")[0]) in packages:
            allowed = {package, *GENERAL, *MAY_IMPORT.get(package, ()), *METHODS_OF_RESULTS.get(path, ())}
            if found := (imported(tree) & packages) - allowed:
                forbidden[path] = found
    assert forbidden == {}


@pytest.mark.parametrize(
    ("package", "later"),
    [
        ("grammar", "models"),
        ("matching", "tabular|archive"),
        ("display", "archive|inspection"),
        ("tabular", "archive|display|inspection"),
    ],
)
def test_packages_do_not_import_back_even_for_types(package: str, later: str) -> None:
    imports = ((path, node.module) for path, node in source_nodes(ast.ImportFrom) if path.startswith(f"{package}/"))
    assert [path for path, module in imports if re.match(rf"agendaparse\.({later})\b", module)] == []


def test_an_archives_queries_do_not_import_its_displays() -> None:
    """The displays register themselves, and only the `Archive` imports them."""
    queries = {path: imported(tree, "agendaparse.archive") for path, tree in trees("archive/query").items()}
    assert queries
    assert [path for path, parts in queries.items() if parts & {"displays", "reader"}] == []
    displays = trees("archive/displays").items()
    assert [path for path, tree in displays if "reader" in imported(tree, "agendaparse.archive")] == []


EXTRACTORS_USE = {  # besides `common`
    "agenda": {"applications"},
    "meeting": {"agenda", "membership"},
    "minutes": {"meeting", "applications"},
    "reports": {"applications"},
}
EXTRACTOR_SUBJECTS = {
    "membership": "membership",
    "agenda": "agenda",
    "minutes": "minutes",
    "reports": "report",
    "rag_tables": "rag_tables",
}
STYLE_ATTRIBUTES = {
    "bold", "italic", "underlined", "capitals", "centred", "indent", "lead", "bold_spans", "emphasis", "emphasised",
    "size", "number_left", "left", "top", "first_line_box", "drawings", "fill",
}  # fmt: skip

PACKS = FIXTURES / "packs"
UNPAGED = b"""# Pier Committee
A meeting will be held in the Town Hall on 4 June 2031 at 7 pm.
# Agenda
1. Apologies
2. Minutes
# Minutes of a meeting of the Pier Committee held on 7 May 2031
Present: Councillors Ash and Elm
## 1. Letting
RESOLVED that the pier be let.
"""


def trees(package: str) -> dict[str, ast.Module]:
    prefix = f"{package}/"
    return {path.removeprefix(prefix): tree for path, tree in source_trees().items() if path.startswith(prefix)}


def test_extractors_import_each_other_in_one_order() -> None:
    found: dict[str, set[str]] = {}
    for path, tree in trees("extractors").items():
        folder, _, module = path.partition("/")
        if module and (others := imported(tree, "agendaparse.extractors") - {folder, "common"}):
            found.setdefault(folder, set()).update(others)
    assert found == EXTRACTORS_USE


@pytest.mark.parametrize(("folder", "subject"), EXTRACTOR_SUBJECTS.items())
def test_the_main_extractors_have_one_shape(folder: str, subject: str) -> None:
    """Each has `label.label_…` and `records.build_…`, and its docstring lists the modules of its steps."""
    package = import_module(f"agendaparse.extractors.{folder}")
    for name, module in ((f"label_{subject}", "label"), (f"build_{subject}", "records")):
        assert f"`{name}`" in package.__doc__
        assert callable(getattr(import_module(f"{package.__name__}.{module}"), name))

    first_modules = re.findall(r"^\d\. `(\w+)`", package.__doc__, re.MULTILINE)
    assert first_modules[-1] == "records"
    assert {f"{package.__name__}.{module}" for module in first_modules} <= module_names()


def test_modules_that_are_named_in_strings_exist() -> None:
    """These are the lazy imports and the workers' preloads, which no linter follows."""
    texts = (node.value for _, node in source_nodes(ast.Constant) if isinstance(node.value, str))
    named = {match[1] for text in texts if (match := re.fullmatch(r"(agendaparse(?:\.\w+)+)(?::\w+)?", text))}
    assert "agendaparse.batch.work" in named
    assert named - module_names() == set()


def test_layout_knows_nothing_about_meetings() -> None:
    """Layout may use the grammar of any document. It gets the words of meetings in a `Wording`.

    The rules for a header may also use the words of any table, such as those for money and colours.
    """
    general = (
        "dates", "lazy_regex", "line_breaks", "numbers.examples", "numbers.labels", "numbers.pages", "sentences",
        "tables.periods", "tables.typed_rows", "text", "text_widths", "values", "vocabulary", "furniture.lines",
        "numbers.amounts", "numbers.units", "tables.captions", "tables.cell_numbers", "tables.repeated_headers",
    )  # fmt: skip
    allowed = tuple(f"{module}." for module in existing_modules(*(f"grammar.{name}" for name in general)))
    found = [
        f"{name}: {path}"
        for name, tree in trees("layout").items()
        for node in ast.walk(tree)
        if isinstance(node, ast.ImportFrom)
        for path in (f"{node.module}.{alias.name}." for alias in node.names)
        if path.startswith("agendaparse.grammar.") and not path.startswith(allowed)
        if not (name.endswith("tables/header_rows.py") and path.startswith("agendaparse.grammar.tables."))
    ]
    assert found == []


def test_the_model_reader_is_independent_of_the_rules() -> None:
    found = {name for tree in trees("model_reader").values() for name in imported(tree)}
    assert found == {"document", "errors", "grammar", "model_reader", "models", "runtime", "utils"}


def test_records_are_built_without_reading_styles() -> None:
    extractors = trees("extractors")
    records = [path for path in extractors if "/records" in path]
    folders = {path.partition("/")[0] for path in extractors if "/" in path}
    assert {path.partition("/")[0] for path in records} == folders - {"common"}
    found = [
        f"{name}:{node.lineno} .{node.attr}"
        for name in (*records, "resolve.py", "section_text.py")
        for node in ast.walk(extractors[name])
        if isinstance(node, ast.Attribute) and node.attr in STYLE_ATTRIBUTES
    ]
    assert found == []


def state_of(layout):
    """Every attribute of every block, also those that equality ignores, and the pages that hold them."""
    blocks = (block for page in layout.pages for block in blocks_in(page.items))
    return [repr([getattr(block, field.name) for field in fields(block)]) for block in blocks], repr(layout.pages)


@pytest.mark.parametrize("file", ["brackenshire-scrutiny/pack.pdf", "ashlow-plans/plans.pdf", None])
def test_the_stages_after_layout_leave_it_unchanged(file: str | None) -> None:
    layout = lay_out_pack(read(PACKS / file) if file else read(UNPAGED, form="markdown"))
    before = state_of(layout)
    assert api.parse_layout(layout).sections
    assert state_of(layout) == before


def test_there_is_one_type_of_block() -> None:
    assert [node.name for _, node in source_nodes(ast.ClassDef) if "Block" in map(ast.unparse, node.bases)] == []


def test_nothing_imports_a_test_file() -> None:
    """Shared samples are in helper modules, so that a test file can be changed or deleted alone."""
    import_of_tests = re.compile(r"^ *(?:from|import) tests\b.*\btest_", re.MULTILINE)
    files = (ROOT / "tests").rglob("*.py")
    assert [file.name for file in files if import_of_tests.search(file.read_text("utf-8"))] == []


def test_the_tools_import_no_tests() -> None:
    import_of_tests = re.compile(r"^ *(?:from|import) tests\b", re.MULTILINE)
    files = (ROOT / "tools").rglob("*.py")
    assert [file.name for file in files if import_of_tests.search(file.read_text("utf-8"))] == []
