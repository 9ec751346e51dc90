"""Reads the properties, named styles and list numbers in the XML of a Word file."""

from __future__ import annotations

import re
from collections.abc import Iterator
from decimal import Decimal
from xml.etree.ElementTree import Element, TreeBuilder

from generator.read.formats.cells.numerals import chinese_number
from generator.read.formats.office.xml_parts import local, parse_xml

LEVELS = 9
_HIGHEST = 9_999
_ROMAN = ((100, "c"), (90, "xc"), (50, "l"), (40, "xl"), (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i"))
_SERIES = {
    "decimalEnclosedCircle": "①②③④⑤⑥⑦⑧⑨⑩⑪⑫⑬⑭⑮⑯⑰⑱⑲⑳",
    "decimalEnclosedCircleChinese": "①②③④⑤⑥⑦⑧⑨⑩",
    "decimalEnclosedParen": "⑴⑵⑶⑷⑸⑹⑺⑻⑼⑽⑾⑿⒀⒁⒂⒃⒄⒅⒆⒇",
    "ideographEnclosedCircle": "㈠㈡㈢㈣㈤㈥㈦㈧㈨㈩",
    "ideographTraditional": "甲乙丙丁戊己庚辛壬癸",
    "ideographZodiac": "子丑寅卯辰巳午未申酉戌亥",
    "lowerLetter": "abcdefghijklmnopqrstuvwxyz",
    "upperLetter": "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
}


def word_tree(content: bytes | None) -> Element:
    """Return an XML part without the prefixes of its names, empty for none; raises UnpackError."""
    if content is None:
        return Element("")
    builder = TreeBuilder()

    def start(tag: str, attributes: dict[str, str]) -> None:
        builder.start(tag, {local(name): text for name, text in attributes.items()})

    parse_xml(content, start, builder.end, builder.data)
    return builder.close()


def setting_of(element: Element | None, path: str) -> str | None:
    """Return the value of a property: "" where it stands without one, None where it is absent."""
    child = None if element is None else element.find(path)
    return None if child is None else child.get("val", "")


def whole_setting(text: str | None, default: int) -> int:
    """Return the number in a property, or ``default``."""
    return int(text) if text and text.isdecimal() and len(text) <= len(str(_HIGHEST)) else default


class WordStyles:
    """The named styles of a file."""

    def __init__(self, tree: Element) -> None:
        self._styles = {style.get("styleId"): style for style in tree.iter("style")}

    def setting(self, name: str | None, path: str) -> str | None:
        """Return a property of a style, or of the nearest style that it is based on."""
        for style in self._chain(name):
            setting = setting_of(style, path)
            if setting is not None:
                return setting
        return None

    def fills(self, name: str | None) -> Iterator[Element]:
        """Yield every shading of a style and of those that it is based on."""
        return (shading for style in self._chain(name) for shading in style.iter("shd"))

    def _chain(self, name: str | None) -> Iterator[Element]:
        seen = set()
        while name is not None and name in self._styles and name not in seen:
            seen.add(name)
            yield self._styles[name]
            name = setting_of(self._styles[name], "basedOn")


class WordNumbering:
    """Counts the paragraphs of each list in reading order."""

    def __init__(self, tree: Element, styles: WordStyles) -> None:
        self._styles = styles
        self._definitions = {
            definition.get("abstractNumId"): definition for definition in tree.findall("abstractNum")
        }
        self._lists = {numbering.get("numId"): numbering for numbering in tree.findall("num")}
        # Lists of one definition count on together, unless one of them says where it starts.
        self._counts: dict[str | None, dict[int, int]] = {}
        self._begun: set[tuple[str, int]] = set()

    def count(self, paragraph: Element) -> tuple[str, int] | None:
        """Count a paragraph, and return its label and level; None for one outside all lists."""
        style = setting_of(paragraph, "pPr/pStyle")
        name, depth = (
            setting_of(paragraph, path) or self._styles.setting(style, path)
            for path in ("pPr/numPr/numId", "pPr/numPr/ilvl")
        )
        if not name or name == "0":
            return None
        level = min(whole_setting(depth, 0), LEVELS - 1)
        counts = self._counts.setdefault(setting_of(self._lists.get(name), "abstractNumId"), {})
        restart = setting_of(self._override(name, level), "startOverride")
        if restart is not None and (name, level) not in self._begun:
            counts[level] = whole_setting(restart, 1)
        else:
            counts[level] = counts[level] + 1 if level in counts else self._start(name, level)
        self._begun.add((name, level))
        for upper in range(level):
            counts.setdefault(upper, self._start(name, upper))
        for deeper in range(level + 1, LEVELS):
            if setting_of(self._level(name, deeper), "lvlRestart") != "0":
                counts.pop(deeper, None)
        return self._label(name, level, counts), level

    def _label(self, name: str, level: int, counts: dict[int, int]) -> str:
        definition = self._level(name, level)
        if setting_of(definition, "numFmt") == "bullet":
            return "·"

        def shown(match: re.Match[str]) -> str:
            index = int(match[1]) - 1
            is_legal = setting_of(definition, "isLgl") is not None
            form = "decimal" if is_legal else setting_of(self._level(name, index), ".//numFmt")
            return _numeral(counts.get(index, 1), form or "decimal")

        pattern = setting_of(definition, "lvlText")
        # In the pattern of a label, %1 to %9 stand for the current count at each level.
        return re.sub("%([1-9])", shown, f"%{level + 1}." if pattern is None else pattern[:40])

    def _start(self, name: str, level: int) -> int:
        return whole_setting(setting_of(self._level(name, level), "start"), 1)

    def _override(self, name: str, level: int) -> Element | None:
        numbering = self._lists.get(name)
        return None if numbering is None else numbering.find(f"lvlOverride[@ilvl='{level}']")

    def _level(self, name: str, level: int) -> Element | None:
        override = self._override(name, level)
        if override is not None and override.find("lvl") is not None:
            return override.find("lvl")
        definition = self._definitions.get(setting_of(self._lists.get(name), "abstractNumId"))
        linked = self._styles.setting(setting_of(definition, "numStyleLink"), "pPr/numPr/numId")
        if linked:
            definition = self._definitions.get(setting_of(self._lists.get(linked), "abstractNumId"))
        return None if definition is None else definition.find(f"lvl[@ilvl='{level}']")


def _numeral(number: int, form: str) -> str:
    if form == "none":
        return ""
    if 0 < number <= len(_SERIES.get(form, "")):
        return _SERIES[form][number - 1]
    # Word's "Legal" formats use financial numerals (壹), and its "Counting" formats ordinary ones (一).
    if "Legal" in form:
        return chinese_number(Decimal(number), "2")
    if "Counting" in form or form == "ideographDigital":
        return re.sub("^一十", "十", chinese_number(Decimal(number), "1"))
    if form.endswith("Roman"):
        text = ""
        for worth, letters in _ROMAN:
            times, number = divmod(number, worth)
            text += letters * times
        return text.upper() if form.startswith("upper") else text
    return f"{number:02d}" if form == "decimalZero" else str(number)
