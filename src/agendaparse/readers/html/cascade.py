"""Find the declarations that a page's own style sheets give each of its elements."""

from __future__ import annotations

import math
from collections.abc import Iterable
from contextlib import suppress
from functools import cache, lru_cache
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple

import tinycss2
from cssselect2 import ElementWrapper
from tinycss2.ast import Node

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.css import UNREADABLE, Declarations, attribute_colour, colour_of, parts_of
from agendaparse.readers.html.selectors import Selectors

if TYPE_CHECKING:
    from lxml.html import HtmlElement

HIDING = ("none", "hidden", "collapse")
MAX_NESTED_CHARS = 1000  # of the copies of its parents' selectors in a nested rule, which can double at each level
MAX_PARENTS = 30  # selectors, each of which is compiled again for each nested block
MAX_LAYER_DEPTH = 8  # of a name such as "theme.dark"
MAX_VARIABLE_CHARS = 100  # a longer value is no colour or length, and would be copied for each use
DESKTOP_PX = 1024  # the width of the narrowest desktop window

_PIXELS = {"px": 1, "em": 16, "rem": 16}
_MIN_WIDTH = regex.compile(r"\(\s*(?:min-width\s*:|width\s*>=?)\s*(?P<size>\d+(?:\.\d+)?)(?P<unit>px|r?em)\s*\)")
_SCREENS = frozenset({"", "all", "screen", "only screen"})
_ATTRIBUTES = {"bgcolor": "background-color", "background": "background-image", "color": "color", "text": "color"}
_MARK = {"background-color": "yellow", "color": "black"}  # the browser's own style of `mark`
_BACKGROUND_WORDS = frozenset(
    """none initial inherit unset revert repeat no-repeat repeat-x repeat-y space round scroll fixed local left right
    top bottom center auto cover contain border-box padding-box content-box""".split()
)
_SHOWN_BY_NONE = ("clip-path", "transform", "max-height")
_STATES = {":open": "[open]", ":popover-open": ":hover"}  # which cssselect2 lacks. Nothing matches the last
_STATE = regex.compile(r"(?<![\\:]):(?:popover-)?open(?![\w-])")
_FIRST_NAME = regex.compile(r"^[^.#(\[]*+[.#]([\w-]++)")
_NAME = regex.compile(r"[\w-]++")
_VARIABLE = regex.compile(r"var\(\s*+(--[\w-]++)\s*+(?:,([^()]*+))?\)")  # with any default
_OFFSET = regex.compile(r"(?<=(?:^|;) ?(?:top|left): ?)[\d.]++")  # hides nothing, and is read as 0 to share a parse
_SOME_BROWSERS = regex.compile(r"(?<![\w:-])(?:not\b|-[a-z]++-)")  # in `@supports`: a negation, or a vendor's prefix

_Rank = tuple[float, ...]  # of a declaration: whether it is important, then its layer. The highest wins


class _Declaration(NamedTuple):
    rank: _Rank
    name: str
    value: str


class _Scope(NamedTuple):
    """What the rules around a block say of it. Unless it `is_certain`, it may show text but hides none."""

    selectors: tuple[str, ...] = ()
    layer: tuple[int, ...] = ()  # the place of each layer around it, from the outermost
    is_certain: bool = True

    def on(self, media: str) -> _Scope:
        """The scope of a block for some media."""
        applies = any(_is_for_desktop(query.strip()) for query in media.split(","))
        return self._replace(is_certain=self.is_certain and applies)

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
        """Read the style sheets in a tree. It `is_complete` without an external one."""
        self.is_complete = not root.xpath("//link[contains(@rel, 'tylesheet')] | //style[contains(., '@import')]")
        self.applied: dict[HtmlElement, Declarations] = {}  # to the elements so far that any rule matches
        self._rules: Selectors[_Declaration] = Selectors(root)
        self.root = self._rules.root
        self._variables: Declarations = {}
        self._layers: dict[tuple[tuple[int, ...], str | int], int] = {}  # places, by the layer around and the name
        self._inline = cache(self._read_inline)
        self._names = set(_NAME.findall(" ".join(root.xpath("//@class | //@id"))))
        for sheet in root.xpath("//style[not(ancestor::noscript)]"):
            with suppress(*UNREADABLE):
                if (media := sheet.get("media", "").lower()) != "print":
                    self._add(tinycss2.parse_stylesheet(sheet.text or "", skip_comments=True), _Scope().on(media))

    def of(self, node: ElementWrapper) -> Declarations:
        """The declarations of an element. What its columns, `::before` or `::after` paint may be behind its text.

        Raises:
            TooLargeError: The page's selectors have taken too many steps.
        """
        element = node.etree_element
        found = [_Declaration((), name, value) for name, value in _presentation(element).items()]
        behind: list[str] = []
        has_rule = False
        for pseudo_element, declarations, is_certain in self._rules.matching(node):
            if pseudo_element:
                behind += [one.name for one in declarations]
            else:
                found += declarations if is_certain else _in_doubt(declarations)
                has_rule = True
        found += self._style_of(element)
        declared: Declarations = {}
        for _, name, value in sorted(found, key=lambda one: one.rank):
            declared |= _longhands(name, self._resolved(value))
        if has_rule:
            self.applied[element] = declared
        if element.tag in ("table", "colgroup"):
            columns = (child for child in node.iter_children() if child.local_name in ("col", "colgroup"))
            behind += [name for column in columns for name in self.of(column)]
        is_painted = any(name.startswith("background") for name in behind)
        return declared | {"background-image": "unknown"} if is_painted else declared

    def own(self, element: HtmlElement) -> Declarations:
        """The declarations of an element's `style` attribute."""
        return {one.name: self._resolved(one.value) for one in self._style_of(element)}

    def _style_of(self, element: HtmlElement) -> list[_Declaration]:
        if style := element.get("style"):
            with suppress(*UNREADABLE):
                return self._inline(_OFFSET.sub("0", style))
        return []

    def _add(self, block: Iterable[Node], scope: _Scope) -> None:
        """Add the declarations and the rules of a block, in their order."""
        for are_declarations, nodes in groupby(block, key=lambda node: node.type == "declaration"):
            if are_declarations:
                found = list(self._declarations(nodes, scope))
                for selector in scope.selectors:
                    self._rules.add(selector, found)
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

    def _read_inline(self, style: str) -> list[_Declaration]:
        """The declarations of a `style` attribute, which beat all rules of the same importance."""
        found = self._declarations(tinycss2.parse_blocks_contents(style), _Scope())
        return [one._replace(rank=(one.rank[0], math.inf)) for one in found]

    def _in_use(self, tokens: list[Node]) -> list[str]:
        """The selectors of a list, except those of a class or id that the page lacks. Compiling them is slow."""
        groups = groupby(tokens, key=lambda token: token == ",")
        selectors = (tinycss2.serialize(group) for is_comma, group in groups if not is_comma)
        used = (one for one in selectors if self._names.issuperset(_FIRST_NAME.findall(one)[:1]))
        return [_STATE.sub(lambda state: _STATES[state[0]], one) for one in used]

    def _declarations(self, block: Iterable[Node], scope: _Scope) -> list[_Declaration]:
        """The declarations of a block. Variables are noted."""
        nodes = (node for node in block if node.type == "declaration")
        found = [_Declaration(scope.rank(node.important), node.lower_name, _value_of(node)) for node in nodes]
        found = found if scope.is_certain else _in_doubt(found)
        for _, name, value in found:
            if name.startswith("--"):
                is_settled = self._variables.get(name, value) == value and len(value) <= MAX_VARIABLE_CHARS
                self._variables[name] = value if is_settled else "unknown"
        return [one for one in found if not one.name.startswith("--")]

    def _resolved(self, value: str) -> str:
        """A value with its variables replaced. An external style sheet may set one that has a default."""

        def replacement(use: regex.Match[str]) -> str:
            default = use[2].strip() if use[2] and self.is_complete else "unknown"
            return self._variables.get(use[1], default)

        return _VARIABLE.sub(replacement, value) if "var(" in value else value


def _is_for_desktop(query: str) -> bool:
    """Whether a media query holds on any desktop screen: "screen", "(min-width: 40em)".

    What it hides is for phones only, such as a copy of a table's header in each cell.
    """
    conditions = [part.strip() for part in query.split(" and ") if part.strip() not in _SCREENS]
    widths = [_MIN_WIDTH.fullmatch(condition) for condition in conditions]
    return all(width and float(width["size"]) * _PIXELS[width["unit"]] <= DESKTOP_PX for width in widths)


def _value_of(declaration: Node) -> str:
    text: str = tinycss2.serialize(part for part in declaration.value if part.type != "comment")
    return text.strip().lower()


def _in_doubt(declarations: list[_Declaration]) -> list[_Declaration]:
    """The declarations of a rule that may or may not apply. They may show text, but hide none."""
    showing = (one for one in declarations if one.value not in HIDING or one.name in _SHOWN_BY_NONE)
    return [one._replace(value="unknown") for one in showing]


def _presentation(element: HtmlElement) -> Declarations:
    """What an element's tag and old attributes, such as `bgcolor`, say of its style."""
    attributes = element.items()
    declared = {_ATTRIBUTES[key]: attribute_colour(value) for key, value in attributes if key in _ATTRIBUTES and value}
    if element.get("size"):
        declared["font-size"] = "unknown"
    return _MARK | declared if element.tag == "mark" else declared


@lru_cache(maxsize=1024)
def _longhands(name: str, value: str) -> Declarations:
    """The properties that a declaration sets. Of the shorthands, only `background` and `font` can hide text."""
    if name == "background":
        return _background(value)
    if name == "font":  # "bold 700 12px/1.5 Arial", where a number other than 0 is a weight
        sizes = (
            part.serialize()
            for part in parts_of(value)
            if part.type in ("dimension", "percentage") or (part.type == "number" and part.value == 0)
        )
        return {"font-size": "unknown" if "(" in value else next(sizes, value)}
    return {name: value}


def _background(value: str) -> Declarations:
    """The colour and picture of a value such as "black none repeat scroll 0% 0%". It clears what it does not name."""
    declared = {"background-color": "transparent", "background-image": "none"}
    for part in parts_of(value):
        word = part.value if part.type == "ident" else None
        if word == "currentcolor" or colour_of(part) is not None:
            declared["background-color"] = part.serialize()
        elif part.type in ("url", "function"):
            declared["background-image"] = "unknown"
        elif word == "text":
            declared["background-clip"] = word
        elif word is not None and word not in _BACKGROUND_WORDS:  # "unknown", or a colour of the system
            declared["background-color"] = "unknown"
    return declared
