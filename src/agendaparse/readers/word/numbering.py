"""Automatic numbering: the list numbers that Word prints but does not store in the text."""

from __future__ import annotations

import re
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from agendaparse.readers.numerals import BULLET, format_number
from agendaparse.readers.word.markup import W, attribute_of, child_value, children_of, is_on, parse_number
from agendaparse.readers.word.styles import Formatting, Styles, paragraph_formatting

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

LEVELS = 9

_PLACEHOLDER = re.compile(r"%([1-9])")
_ZERO_PADDED = re.compile(r"(0+1),")  # a custom format is given by example: "001, 002, 003, ..."
_FIELD_FORMATS = {
    "alphabetic": "lowerLetter",
    "ALPHABETIC": "upperLetter",
    "roman": "lowerRoman",
    "ROMAN": "upperRoman",
}
_OUTLINE_FORMATS = ("upperRoman", "upperLetter", "decimal", "lowerLetter")


@dataclass(frozen=True, slots=True)
class Level:
    """One level of a list.

    Attributes:
        format: Word's name for the number format, such as "lowerRoman".
        digits: The least number of digits, for formats such as "001".
        template: The label with placeholders for the numbers of the levels: "%1.%2".
        start: The first number.
        restart: The level (from 1) after which it starts again; 0 for never, None for any level above it.
        suffix: What separates the label from the text.
        legal: Whether the numbers of all levels are shown as decimals.
        style: The paragraph style that is linked to this level.
        formatting: Its paragraph properties.
        run_format: Its run properties.
    """

    format: str
    digits: int
    template: str
    start: int
    restart: int | None
    suffix: str
    legal: bool
    style: str | None
    formatting: Formatting
    run_format: Element | None


@dataclass(frozen=True, slots=True)
class ParagraphLabel:
    """The label of a paragraph, with its depth (from 0) and level."""

    text: str
    depth: int
    level: Level


@dataclass(slots=True)
class _ListInstance:
    """A `w:num`. Lists with the same definition share their counters; `restarts` are each applied once."""

    definition: str
    levels: dict[int, Level] = field(default_factory=dict)
    restarts: dict[int, int] = field(default_factory=dict)


class Numbering:
    """Counts the paragraphs of a file, which must each be passed once and in order."""

    def __init__(self, root: Element | None, styles: Styles) -> None:
        """Read the lists.

        Args:
            root: The numbering part, if there is one.
            styles: The styles of the file, which may refer to lists.
        """
        self._styles = styles
        self._counters: dict[str, dict[int, int]] = {}
        self._field_counters: dict[str, list[int]] = {}
        self._lists: dict[str, _ListInstance] = {}
        if root is None:
            return
        definitions = {
            attribute_of(element, "abstractNumId") or "": element for element in root.findall(f"{W}abstractNum")
        }
        instances = {attribute_of(element, "numId") or "": element for element in root.findall(f"{W}num")}
        levels = {name: dict(map(_level, element.findall(f"{W}lvl"))) for name, element in definitions.items()}
        by_style = {child_value(element, "styleLink"): name for name, element in definitions.items()}
        for name, instance in instances.items():
            definition = child_value(instance, "abstractNumId") or ""
            # A definition may be empty and only name a list style, which has the real one.
            if link := child_value(definitions.get(definition), "numStyleLink"):
                linked = instances.get(self._list_of_style(link)[0] or "")
                definition = by_style.get(link) or child_value(linked, "abstractNumId") or definition
            self._lists[name] = _overridden(_ListInstance(definition, dict(levels.get(definition, {}))), instance)

    def list_level(self, properties: Element | None, style: str | None) -> tuple[str, int] | None:
        """The list and depth of a paragraph, from its properties or its style; None if it is not numbered."""
        own = None if properties is None else properties.find(f"{W}numPr")
        name = child_value(own, "numId")
        depth = parse_number(child_value(own, "ilvl"))
        if name is None:
            name, inherited = self._list_of_style(style)
            depth = inherited if depth is None else depth
        if name is None or name == "0" or name not in self._lists:
            return None
        return name, min(max(depth or 0, 0), LEVELS - 1)

    def _list_of_style(self, style: str | None) -> tuple[str | None, int | None]:
        """The list and the depth that a style gives. Each may be inherited from another style."""
        chain = self._styles.chain(style)[::-1]
        lists = [style_element.find(f"{W}pPr/{W}numPr") for style_element in chain]
        name = next((found for numbering in lists if (found := child_value(numbering, "numId")) is not None), None)
        levels = self._lists[name].levels if name in self._lists else {}
        linked = {level.style: depth for depth, level in levels.items()}
        for style_element, numbering in zip(chain, lists, strict=True):
            depth = linked.get(
                attribute_of(style_element, "styleId") or "", parse_number(child_value(numbering, "ilvl"))
            )
            if depth is not None or child_value(numbering, "numId") is not None:
                return name, depth
        return name, None

    def level(self, list_level: tuple[str, int]) -> Level | None:
        """The definition of a level of a list."""
        return self._lists[list_level[0]].levels.get(list_level[1])

    def next(self, list_level: tuple[str, int]) -> ParagraphLabel | None:
        """Count a paragraph and return its label; None if its level prints none."""
        numbering = self._lists[list_level[0]]
        depth = list_level[1]
        level = numbering.levels.get(depth)
        if level is None:
            return None
        counters = self._count(numbering, depth)
        if level.format == "bullet":
            return ParagraphLabel(_bullet(level.template), depth, level)

        def formatted(match: re.Match[str]) -> str:
            index = int(match.group(1)) - 1
            other = numbering.levels.get(index, level)
            if other.format in ("none", "bullet"):
                return ""
            as_decimal = level.legal and other.format != "decimalZero"
            return format_number(counters.get(index, other.start), "decimal" if as_decimal else other.format).zfill(
                other.digits
            )

        text = _PLACEHOLDER.sub(formatted, level.template)
        return ParagraphLabel(text, depth, level) if text.strip() else None

    def _count(self, numbering: _ListInstance, depth: int) -> dict[int, int]:
        """Advance the counter of a level and restart those below it."""
        levels = numbering.levels
        counters = self._counters.setdefault(numbering.definition, {})
        for above in range(depth):  # a level that was skipped has used its first number: "1.1" is followed by "2."
            if above in levels:
                counters.setdefault(above, levels[above].start)
        following = counters[depth] + 1 if depth in counters else levels[depth].start
        counters[depth] = numbering.restarts.pop(depth, following)
        for below in [index for index in counters if index > depth]:
            restart = levels[below].restart if below in levels else None
            if restart is None or depth < restart:
                del counters[below]
        return counters

    def count_field(self, instruction: str, heading: int | None) -> str:
        """Count a numbering field, which stores no result, and return what it prints; "" for any other field.

        Args:
            instruction: The field code, such as "AUTONUM" or "SEQ minute".
            heading: The heading level of its paragraph, from 1.
        """
        kind, *arguments = instruction.replace('"', " ").split() or [""]
        kind = kind.upper()
        if kind not in ("AUTONUM", "AUTONUMLGL", "AUTONUMOUT", "LISTNUM", "SEQ"):
            return ""
        switches = dict(zip(arguments, [*arguments[1:], ""], strict=False))
        named = kind in ("SEQ", "LISTNUM")
        depth = parse_number(switches.get("\\l")) if named else heading
        depth = min(max(depth or 1, 1), LEVELS)
        counters = self._field_counters.setdefault(f"{kind} {arguments[:1]}" if kind == "SEQ" else kind[:4], [])
        counters[:] = [*counters, *[1] * (depth - 1 - len(counters)), 0][:depth]
        restart = parse_number(switches.get("\\r" if kind == "SEQ" else "\\s")) if named else None
        if restart is not None:
            counters[-1] = restart
        elif "\\c" not in switches:  # which repeats the last number
            counters[-1] += 1
        if kind == "AUTONUMLGL" or "LegalDefault" in switches:
            return ".".join(map(str, counters)) + ("" if "\\e" in switches else ".")
        usual = _OUTLINE_FORMATS[(depth - 1) % 4] if kind == "AUTONUMOUT" else "decimal"
        if kind == "LISTNUM":
            usual = ("decimal", "lowerLetter", "lowerRoman")[(depth - 1) % 3]
        text = format_number(counters[-1], _FIELD_FORMATS.get(switches.get("\\*", ""), usual))
        return "" if "\\h" in switches else text + {"SEQ": "", "LISTNUM": ")"}.get(kind, ".")


def _overridden(numbering: _ListInstance, instance: Element) -> _ListInstance:
    """Apply the overrides of a `w:num` to the levels of its definition."""
    for override in instance.findall(f"{W}lvlOverride"):
        depth = parse_number(attribute_of(override, "ilvl")) or 0
        if (level := override.find(f"{W}lvl")) is not None:
            numbering.levels[depth] = _level(level)[1]
        start = parse_number(child_value(override, "startOverride"))
        if start is not None and depth in numbering.levels:
            numbering.restarts[depth] = start
            numbering.levels[depth] = replace(numbering.levels[depth], start=start)
    return numbering


def _bullet(text: str) -> str:
    """A bullet as it looks; most are private-use characters of a symbol font."""
    text = text.strip()
    return text if text and not any("\ue000" <= c <= "\uf8ff" for c in text) and text != "§" else BULLET


def _level(element: Element) -> tuple[int, Level]:
    number_format = next((child for child in children_of(element) if child.tag == f"{W}numFmt"), None)
    padded = _ZERO_PADDED.match(attribute_of(number_format, "format") or "")
    return parse_number(attribute_of(element, "ilvl")) or 0, Level(
        format=attribute_of(number_format) or "decimal",
        digits=min(len(padded[1]), 10) if padded else 0,
        template=child_value(element, "lvlText") or "",
        start=parse_number(child_value(element, "start")) or 0,
        restart=parse_number(child_value(element, "lvlRestart")),
        suffix={"space": " ", "nothing": ""}.get(child_value(element, "suff") or "", "\t"),
        legal=is_on(element.find(f"{W}isLgl")),
        style=child_value(element, "pStyle"),
        formatting=paragraph_formatting(element.find(f"{W}pPr")),
        run_format=element.find(f"{W}rPr"),
    )
