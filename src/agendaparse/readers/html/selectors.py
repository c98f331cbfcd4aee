"""Match CSS selectors with cssselect2, in a bounded number of steps.

A step is a look at one element. cssselect2 tries every way in which a selector could match, so "h3 ~ p ~ p ~ p" looks
at every three of a page's paragraphs. It reaches other elements only through their wrappers, which therefore count.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from functools import cached_property
from itertools import groupby
from typing import TYPE_CHECKING, Any

import tinycss2
from cssselect2 import ElementWrapper, Matcher, SelectorError, compile_selector_list

from agendaparse import limits
from agendaparse.errors import TooLargeError
from agendaparse.runtime.deadline import checkpoint

if TYPE_CHECKING:
    from lxml.html import HtmlElement
    from tinycss2.ast import Node

ELEMENTS_PER_ALLOWANCE = 10_000  # for so many elements, a page gets the steps of its limits once more
SELECTOR_CHARS_PER_STEP = 200  # a longer selector takes longer to look at an element, and counts as several
STEPS_TO_COMPILE = 20  # a selector without searches; Python takes twice as long for each that is inside another

# It is compiled to Python, which limits brackets. "[*|name]" is not implemented.
_UNSUPPORTED = (SelectorError, SyntaxError, NotImplementedError)


class _TooSlowError(Exception):
    """One selector has taken too many steps."""


class _Steps:
    """The steps that a page may take. `of_selector` is what the selector that is being matched has left."""

    def __init__(self, root: HtmlElement) -> None:
        scale = 1 + sum(1 for _ in root.iter("*")) / ELEMENTS_PER_ALLOWANCE
        self.for_each_selector = scale * limits.MAX_SELECTOR_STEPS
        self.for_page = round(scale * limits.MAX_STYLE_STEPS)
        self.of_selector = math.inf  # between matches, walking the tree is free
        self._total = 0.0

    def take(self, count: int) -> None:
        """Count some steps of a selector before they are taken."""
        if count > self.of_selector:
            raise _TooSlowError
        self.of_selector -= count

    def add(self, count: float) -> None:
        """Add to the total of the page."""
        self._total += count
        if self._total > self.for_page:
            raise TooLargeError.beyond("The file", self.for_page, "steps in matching its CSS selectors")


class _Children(list["HtmlElement"]):
    """The children of an element, as `:has()` and `:nth-of-type()` walk or slice them."""

    steps: _Steps

    def __iter__(self) -> Iterator[HtmlElement]:
        self.steps.take(len(self))
        return super().__iter__()

    def __getitem__(self, place: Any) -> Any:
        self.steps.take(len(range(len(self))[place]) if isinstance(place, slice) else 1)
        return super().__getitem__(place)


class _CountingWrapper(ElementWrapper):  # type: ignore[misc]
    """An element that counts the steps to its relatives."""

    @cached_property
    def steps(self) -> _Steps:
        return _Steps(self.etree_element) if self.parent is None else self.parent.steps

    @cached_property
    def etree_children(self) -> _Children:
        children = _Children(self.etree_element.iterchildren("*"))
        children.steps = self.steps
        return children

    @property
    def ancestors(self) -> Sequence[ElementWrapper]:
        found: Sequence[ElementWrapper] = super().ancestors
        self.steps.take(len(found))
        return found

    @property
    def previous_siblings(self) -> Iterator[ElementWrapper]:
        self.steps.take(self.index)
        sibling = self
        while (sibling := sibling.previous) is not None:
            yield sibling


class Selectors[Declaration]:
    """The rules of a page, by their selectors. `root` is the top of the tree in which they can be matched."""

    def __init__(self, root: HtmlElement) -> None:
        """Start without rules."""
        self.root = _CountingWrapper.from_html_root(root)
        self._matcher = Matcher()
        self._too_slow: set[str] = set()

    def add(self, selector: str, declarations: list[Declaration]) -> None:
        """Add a rule, unless its selector is too deep, or cssselect2 cannot read it.

        Raises:
            TooLargeError: The page has taken too many steps.
        """
        depth = _search_depth(tinycss2.parse_component_value_list(selector, skip_comments=True))
        if depth > limits.MAX_SELECTOR_DEPTH:
            return
        self.root.steps.add(STEPS_TO_COMPILE * 2**depth * _weight(selector))
        with suppress(*_UNSUPPORTED):
            compiled = compile_selector_list(selector)[0]
            compiled.test = self._bounded(compiled.test, selector)
            self._matcher.add_selector(compiled, (selector, declarations))

    def matching(self, node: ElementWrapper) -> Iterator[tuple[str | None, list[Declaration], bool]]:
        """The pseudo-element and declarations of each rule, from the weakest, and whether it is known to match.

        Raises:
            TooLargeError: The page has taken too many steps.
        """
        checkpoint()
        if not self._matcher.order:  # the number of its rules
            return
        for *_, pseudo_element, (selector, declarations) in self._matcher.match(node):
            self.root.steps.add(len(declarations))
            yield pseudo_element, declarations, selector not in self._too_slow

    def _bounded(self, test: Callable[[ElementWrapper], bool], selector: str) -> Callable[[ElementWrapper], bool]:
        """A test that gives up when it runs out of steps. The element may then match."""
        steps = self.root.steps
        weight = _weight(selector)
        left = steps.for_each_selector

        def may_match(node: ElementWrapper) -> bool:
            nonlocal left
            steps.of_selector = left
            try:
                return test(node)
            except _TooSlowError:
                self._too_slow.add(selector)
                return True
            finally:
                taken = left - steps.of_selector
                left -= taken
                steps.of_selector = math.inf
                steps.add(weight * (1 + taken))

        return may_match


def _weight(selector: str) -> int:
    return 1 + len(selector) // SELECTOR_CHARS_PER_STEP


def _search_depth(tokens: Sequence[Node]) -> int:
    """How many searches of ancestors, siblings or descendants a list of selectors may have inside each other."""
    selectors = (list(own) for is_comma, own in groupby(tokens, key=lambda token: token == ",") if not is_comma)
    return max(map(_search_depth_of_one, selectors), default=0)


def _search_depth_of_one(tokens: Sequence[Node]) -> int:
    runs = [(is_joint, list(run)) for is_joint, run in groupby(tokens, key=_is_in_combinator)]
    searches = sum(is_joint and ">" not in run and "+" not in run for is_joint, run in runs[1:-1])
    functions = (token for token in tokens if token.type == "function")
    return searches + max((_search_depth(one.arguments) + (one.lower_name == "has") for one in functions), default=0)


def _is_in_combinator(token: Node) -> bool:
    return token.type == "whitespace" or token in (">", "+", "~")
