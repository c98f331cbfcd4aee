"""Find the declarations that a page's own style sheets give each of its elements."""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cache
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

import tinycss2
from cssselect2 import ElementWrapper, Matcher, SelectorError, compile_selector_list
from tinycss2.ast import Node

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.html.styles import UNREADABLE, Declarations

if TYPE_CHECKING:
    from lxml.html import HtmlElement

HIDING = ("none", "hidden", "collapse")
MAX_NESTED_CHARS = 1000  # of the copies of its parents' selectors in a nested rule, which can double at each level
MAX_PARENTS = 30  # selectors, each of which is compiled again for each nested block
MAX_LAYER_DEPTH = 8  # of a name such as "theme.dark"

_SCREENS = frozenset({"", "all", "screen", "only screen"})
_ATTRIBUTES = {"bgcolor": "background", "background": "background-image", "color": "color", "text": "color"}
_SHORTHANDS = {"background-color": "background", "font": "font-size"}  # one name for both, so that the later wins
_SHOWN_BY_NONE = ("clip-path", "transform", "max-height")
_STATES = {":open": "[open]", ":popover-open": ":hover"}  # which cssselect2 lacks. Nothing matches the last
_STATE = regex.compile(r"(?<![\\:]):(?:popover-)?open(?![\w-])")
_FIRST_NAME = regex.compile(r"^[^.#(\[]*+[.#]([\w-]++)")
_NAME = regex.compile(r"[\w-]++")
_VARIABLE = regex.compile(r"var\(\s*+(--[\w-]++)[^()]*+\)")
_OFFSET = regex.compile(r"(?<=(?:^|;) ?(?:top|left): ?)[\d.]++")  # hides nothing, and is read as 0 to share a parse
_SOME_BROWSERS = regex.compile(r"(?<![\w:-])(?:not\b|-[a-z]++-)")  # in `@supports`: a negation, or a vendor's prefix

_Rank = tuple[float, ...]  # of a declaration: whether it is important, then its layer. The highest wins


class _Scope(NamedTuple):
    """What the rules around a block say of it. Unless it `is_certain`, it may show text but hides none."""

    selectors: tuple[str, ...] = ()
    layer: tuple[int, ...] = ()  # the place of each layer around it, from the outermost
    is_certain: bool = True

    def on(self, media: str) -> _Scope:
        """The scope of a block for some media."""
        is_for_all = not _SCREENS.isdisjoint(map(str.strip, media.split(",")))
        return self._replace(is_certain=self.is_certain and is_for_all)

    def affordable(self, copies: int) -> _Scope:
        """This scope, or that of any element if its selectors are too long to be copied so often."""
        is_short = len(self.selectors) <= MAX_PARENTS and copies * sum(map(len, self.selectors)) <= MAX_NESTED_CHARS
        return self if is_short else _Scope(("*",), self.layer, is_certain=False)

    def within(self, selectors: list[str]) -> _Scope:
        """The scope of the block of a rule."""
        if not self.selectors:
            return self._replace(selectors=tuple(selectors))
        whole = [one if "&" in one and one.lstrip()[0] not in ">+~" else f"& {one}" for one in selectors]
        outer = self.affordable(sum(one.count("&") for one in whole))
        parents = f":is({','.join(outer.selectors)})"
        return outer._replace(selectors=tuple(one.replace("&", parents) for one in whole))

    def rank(self, is_important: bool) -> _Rank:
        """A later layer beats an earlier one, and loses to the rules outside it. Importance reverses that."""
        places = (*self.layer, math.inf)
        return (1, *(-place for place in places)) if is_important else (0, *places)


class Cascade:
    """The rules of a page. A value is "unknown" if it depends on the screen, or on a variable with several values."""

    def __init__(self, root: HtmlElement) -> None:
        """Read the style sheets in a tree. It `is_complete` without an external one. A button shows its `panels`."""
        self.panels = set(root.xpath("//@aria-controls"))
        self.is_complete = not root.xpath("//link[contains(@rel, 'tylesheet')] | //style[contains(., '@import')]")
        self.sheets: list[list[Node]] = []  # as tokens, which are slow to make
        self._rules = Matcher()
        self._variables: Declarations = {}
        self._layers: dict[tuple[tuple[int, ...], str | int], int] = {}  # places, by the layer around and the name
        self._inline = cache(self._read_inline)
        self._names = set(_NAME.findall(" ".join(root.xpath("//@class | //@id"))))
        for sheet in root.xpath("//style[not(ancestor::noscript)]"):
            with suppress(*UNREADABLE):
                self.sheets.append(tinycss2.parse_component_value_list(sheet.text or "", skip_comments=True))
                if (media := sheet.get("media", "").lower()) != "print":
                    self._add(tinycss2.parse_stylesheet(self.sheets[-1]), _Scope().on(media))

    def of(self, node: ElementWrapper) -> Declarations:
        """The declarations of an element. What its columns, `::before` or `::after` paint may be behind its text."""
        element = node.etree_element
        matches = self._rules.match(node)
        found: list[tuple[_Rank, str, str]] = []
        found += [((), name, value.lower()) for key, name in _ATTRIBUTES.items() if (value := element.get(key))]
        found += [((), "background", "yellow")] if element.tag == "mark" else []
        found += [((), "font-size", "unknown")] if element.get("size") else []
        found += [one for *_, part, declarations in matches if not part for one in declarations]
        with suppress(*UNREADABLE):
            found += self._inline(_OFFSET.sub("0", element.get("style", "")))
        declared = {name: self._resolved(value) for _, name, value in sorted(found, key=lambda one: one[0])}
        behind = [name for *_, part, declarations in matches if part for _, name, _ in declarations]
        if element.tag in ("table", "colgroup"):
            columns = (child for child in node.iter_children() if child.local_name in ("col", "colgroup"))
            behind += [name for column in columns for name in self.of(column)]
        is_painted = any(name.startswith("background") for name in behind)
        return declared | {"background-image": "unknown"} if is_painted else declared

    def _add(self, block: Iterable[Node], scope: _Scope) -> None:
        """Add the declarations and the rules of a block, in their order."""
        for are_declarations, nodes in groupby(block, key=lambda node: node.type == "declaration"):
            if are_declarations:
                found = list(self._declarations(nodes, scope))
                for selector in scope.selectors:
                    with suppress(SelectorError, SyntaxError):  # it is compiled to Python, which limits brackets
                        self._rules.add_selector(compile_selector_list(selector)[0], found)
                continue
            scope = scope.affordable(1)
            for rule in nodes:
                if (inner := self._scope_of(rule, scope)) is not None and rule.content:
                    self._add(tinycss2.parse_blocks_contents(rule.content, skip_whitespace=True), inner)

    def _scope_of(self, rule: Node, scope: _Scope) -> _Scope | None:
        """The scope of a rule's block; None if it has no effect on a screen."""
        if rule.type == "qualified-rule":
            selectors = self._in_use(rule.prelude)
            return scope.within(selectors) if selectors else None
        if rule.type != "at-rule":
            return None
        prelude = tinycss2.serialize(rule.prelude).strip()
        if rule.lower_at_keyword == "layer":  # which may only list names, to set their order
            layers = [self._layer(name.strip(), scope.layer) for name in prelude.split(",")]
            return scope._replace(layer=layers[0])
        if rule.lower_at_keyword == "media":
            return None if prelude.lower() == "print" else scope.on(prelude.lower())
        is_supported = rule.lower_at_keyword == "supports" and _SOME_BROWSERS.search(prelude.lower()) is None
        return scope if is_supported else scope._replace(is_certain=False)

    def _layer(self, name: str, around: tuple[int, ...]) -> tuple[int, ...]:
        """The places of a layer, which its first mention sets. One without a name is always new."""
        for part in name.split(".", MAX_LAYER_DEPTH):
            around = (*around, self._layers.setdefault((around, part or len(self._layers)), len(self._layers)))
        return around

    def _read_inline(self, style: str) -> list[tuple[_Rank, str, str]]:
        """The declarations of a `style` attribute, which beat all rules of the same importance."""
        found = self._declarations(tinycss2.parse_blocks_contents(style), _Scope())
        return [((rank[0], math.inf), name, value) for rank, name, value in found]

    def _in_use(self, tokens: list[Node]) -> list[str]:
        """The selectors of a list, except those of a class or id that the page lacks. Compiling them is slow."""
        groups = groupby(tokens, key=lambda token: token == ",")
        selectors = (tinycss2.serialize(group) for is_comma, group in groups if not is_comma)
        used = (one for one in selectors if self._names.issuperset(_FIRST_NAME.findall(one)[:1]))
        return [_STATE.sub(lambda state: _STATES[state[0]], one) for one in used]

    def _declarations(self, block: Iterable[Node], scope: _Scope) -> Iterator[tuple[_Rank, str, str]]:
        """The rank, name and value of each declaration. Variables are noted."""
        is_certain = scope.is_certain
        for node in block:
            if node.type == "declaration":
                value = tinycss2.serialize(part for part in node.value if part.type != "comment").strip().lower()
                if is_certain or value not in HIDING or node.lower_name in _SHOWN_BY_NONE:
                    name, value = _SHORTHANDS.get(node.lower_name, node.lower_name), value if is_certain else "unknown"
                    if name.startswith("--") and self._variables.setdefault(name, value) != value:
                        self._variables[name] = "unknown"
                    is_picture = name == "background" and "url(" in value  # which a later colour does not replace
                    yield scope.rank(node.important), "background-image" if is_picture else name, value

    def _resolved(self, value: str) -> str:
        return _VARIABLE.sub(lambda variable: self._variables.get(variable[1], "unknown"), value)
