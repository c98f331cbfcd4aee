"""The early exits before patterns only save time: without them, every result is the same.

After a failure, widen the cheap test until it passes all that its pattern matches. See `shortcuts.py`.
"""

import ast
import inspect
from annotationlib import Format
from pathlib import Path

import pytest

import agendaparse
from tests.invariance.shortcuts import CHEAP_FUNCTION, WithoutShortcuts, slow_code, switched_off
from tests.support.corpus import all_pdfs
from tools.accuracy.plain_forms import as_text, read_pack
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

TESTS = Path(__file__).parents[1]
PARTS = 8


def example_lines():
    """The lines of every string in the tests of the grammar and the split, with spaces as layout leaves them."""
    lines = set()
    for path in [*TESTS.glob("grammar/**/*.py"), *TESTS.glob("split/**/*.py")]:
        nodes = list(ast.walk(ast.parse(path.read_text("utf8"))))
        docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
        for node in nodes:
            if isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in docstrings:
                lines.update(" ".join(line.split()) for line in node.value.splitlines())
    # A pattern that ignores case matches "s" to a long s, and `str.lower` does not.
    return sorted(line for line in lines if line and "\N{LATIN SMALL LETTER LONG S}" not in line)


def reads_one_text(function):
    parameters = inspect.signature(function, annotation_format=Format.STRING).parameters.values()
    required = [parameter.annotation for parameter in parameters if parameter.default is parameter.empty]
    return required == ["str"] and not CHEAP_FUNCTION.search(function.__doc__ or "")


def results(lines, sources):
    """What each function with a shortcut makes of each line, and what the parser makes of each paper."""
    found = {name: agendaparse.parse(source, ocr=False) for name, source in sources.items()}
    for function in filter(reads_one_text, slow_code()):
        for line in lines:
            value = function(line)
            call = f"{function.__module__}.{function.__name__}({line!r})"
            found[call] = repr(list(value) if inspect.isgenerator(value) else value)
    return found


@pytest.mark.sample(every=PARTS)
@pytest.mark.parametrize("part", range(PARTS))
def test_no_result_depends_on_a_shortcut(part):
    """Each part has some of the papers, and the first also has all lines."""
    assert len(slow_code()) > 100
    assert sum(map(reads_one_text, slow_code())) > 50
    lines = example_lines() if part == 0 else []
    sources = {str(path): path for path in all_pdfs()[part::PARTS]}
    for path in sorted(FIXTURES.glob("plain/*.txt"))[part::PARTS]:
        sources[str(path)] = as_text(read_pack(path.read_text("utf8")))
    fast = results(lines, sources)
    with switched_off():
        slow = results(lines, sources)
    differences = [name for name in fast if fast[name] != slow[name]]
    assert not differences, "\n".join(differences[:50])


@pytest.mark.parametrize(
    "body",
    [
        'return "asked" in text and VERB.search(text)',
        'return VERB.search(text) if contains_any(text, ["asked"]) else None',
        'if "asked" not in text: return None\n return VERB.search(text)',
        'may_ask = "asked" in text\n return may_ask and VERB.search(text)',
        '"A cheap test."\n return "asked" in text',
    ],
)
def test_each_form_of_shortcut_is_switched_off(body):
    source = (
        "import re\nfrom agendaparse.grammar.text import contains_any\nVERB = re.compile('asked|invited')\n"
        f"def asks(text) -> bool:\n {body}"
    )
    rewritten = ast.unparse(WithoutShortcuts("example").visit(ast.parse(source)))
    fast, slow = {}, {}
    exec(source, fast)
    exec(rewritten, slow)
    assert not fast["asks"]("Members are invited to agree.")
    assert slow["asks"]("Members are invited to agree.")
