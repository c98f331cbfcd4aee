"""The Python examples of the README and the docs."""

import doctest
import re
from contextlib import contextmanager
from unittest import mock

from tools.folders import ROOT

BLOCK = re.compile(r"^```(python|pycon)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
PAGES = {path.name: path.read_text("utf8") for path in (ROOT / "README.md", *sorted((ROOT / "docs").rglob("*.md")))}
EXAMPLES = {name: blocks for name, text in PAGES.items() if (blocks := BLOCK.findall(text))}


def run_examples(page, until=None):
    """Run the examples of a page in order, or those above the heading `until`, and check the output that they show."""
    run_code(PAGES[page][: PAGES[page].index(until)] if until else PAGES[page], page)


def sections_with_code(page):
    """The text of each section of a page that has Python, by its heading."""
    return {text.partition("\n")[0]: text for text in PAGES[page].split("\n## ") if BLOCK.search(text)}


def source_of(language, code):
    """The Python of a block, without its prompts and output."""
    if language == "python":
        return code
    return "".join(example.source for example in doctest.DocTestParser().get_examples(code))


@contextmanager
def without_mistakes():
    """Fail if the library warns of a mistaken call or command. Warnings about a paper are allowed."""
    with mock.patch("agendaparse.utils.advice.warnings") as advice:
        yield
    advice.warn.assert_not_called()


@without_mistakes()
def run_code(text, page):
    """Run the examples in some text of a page, starting with no names defined."""
    names = {}
    for language, code in BLOCK.findall(text):
        if language == "python":
            exec(compile(code, page, "exec"), names)
            continue
        test = doctest.DocTestParser().get_doctest(code, names, page, page, 0)
        failures = []
        runner = doctest.DocTestRunner(verbose=False, optionflags=doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE)
        runner.run(test, out=failures.append, clear_globs=False)
        assert not failures, "".join(failures)
        names = test.globs
