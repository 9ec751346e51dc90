"""Reads a Word file as Word shows it with all changes accepted.

In Word's XML, p is a paragraph, r a *run* of text in one format, and t its characters. tbl, tr and tc are a
table, a row and a cell. A tag that ends in Pr holds properties, and shd is a background shading.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from xml.etree.ElementTree import Element

from generator.core.language import N_, _, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.office.text_blocks import (
    Block,
    DocumentTable,
    Paragraph,
    UnreadPart,
)
from generator.read.formats.office.word_styles import (
    LEVELS,
    WordNumbering,
    WordStyles,
    setting_of,
    whole_setting,
    word_tree,
)
from generator.read.formats.office.zip_reader import UnpackError, ZipMembers
from generator.read.formats.text_piece import DAMAGED

BODY = "word/document.xml"
_OFF = (None, "0", "false", "off")
_MAX_COLUMNS = 63  # Word allows no more columns.
_SUPERSCRIPTS = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
_SPECIAL_CHARACTERS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
# Ticks and boxes of the Wingdings fonts, which Word stores by their codes.
_SYMBOLS = {"F0FC": "√", "F0FB": "×", "F0FE": "☑", "F052": "☑", "0052": "☑", "F0A8": "□", "00A3": "□"}
_STRUCK = N_("struck-out words")
_HIDDEN = N_("hidden words")
_DELETED = N_("words deleted in a revision")
_WHITE_WORDS = N_("white text")
# White or nearly white: red, green and blue are each at least F0.
_WHITE = lazy_regex("#?(?:F[0-9A-F]){3}|white", re.IGNORECASE)


@dataclass(slots=True)
class _ParagraphBuffer:
    """The text of a paragraph so far, and what follows it: text boxes, footnotes and omissions."""

    text: str = ""
    behind: list[Block] = field(default_factory=list)

    def omit(self, what: str, *, may_matter: bool = False) -> None:
        omission = UnreadPart(translate_message(what), may_matter)
        if omission not in self.behind:
            self.behind.append(omission)


def read_word_body(package: ZipMembers) -> tuple[Block, ...]:
    """Return the blocks of a Word file in reading order; raises UnpackError."""
    reader = _WordReader(package)
    body = word_tree(package.read(BODY))
    is_coloured = any(_is_colour(page.get("color")) for page in body.iter("background"))
    try:
        blocks = [*reader.blocks_on(body, is_coloured=is_coloured), *reader.notes]
    except RecursionError:
        # Boxes in boxes or notes on notes, hundreds deep.
        raise UnpackError(DAMAGED) from None
    margins = (name for name in package.names if name.startswith(("word/header", "word/footer")))
    if any(any(word_tree(package.read(name)).itertext()) for name in margins if name.endswith(".xml")):
        blocks.append(UnreadPart(_("page header and footer")))
    return tuple(blocks)


def _children(element: Element, tags: tuple[str, ...]) -> Iterator[Element]:
    """Yield the nearest elements with one of ``tags``; what is stored twice for older programs, once."""
    for child in element[:1] if element.tag == "AlternateContent" else element:
        if child.tag in tags:
            yield child
        # The element rt holds a pronunciation guide above the text.
        elif not child.tag.endswith("Pr") and child.tag != "rt":
            yield from _children(child, tags)


def _is_colour(colour: str | None) -> bool:
    return colour not in (None, "", "auto", "none", "bg1") and not _WHITE.match(colour or "")


def _is_shaded(shadings: Iterable[Element]) -> bool:
    return any(_is_colour(shading.get("fill")) or shading.get("val") == "solid" for shading in shadings)


class _WordReader:
    """Reads the blocks of one file; ``notes`` collects its footnotes in the order of their marks."""

    def __init__(self, package: ZipMembers) -> None:
        self._styles = WordStyles(word_tree(package.get("word/styles.xml")))
        self._numbering = WordNumbering(word_tree(package.get("word/numbering.xml")), self._styles)
        self._unread_notes = {
            (f"{kind}Reference", note.get("id")): note
            for kind in ("footnote", "endnote")
            for note in word_tree(package.get(f"word/{kind}s.xml"))
        }
        self.notes: list[Paragraph] = []
        self._is_on_colour = False

    def blocks_on(self, parent: Element, *, is_coloured: bool) -> list[Block]:
        """Return the blocks of a page, cell or box; on a coloured one, white words can be seen."""
        before = self._is_on_colour
        self._is_on_colour = before or is_coloured
        blocks = list(self.blocks(parent))
        self._is_on_colour = before
        return blocks

    def blocks(self, parent: Element) -> Iterator[Block]:
        buffer = _ParagraphBuffer()
        for element in _children(parent, ("p", "tbl", "altChunk")):
            if element.tag != "p":
                yield from _lines(buffer, None)
                buffer = _ParagraphBuffer()
                is_table = element.tag == "tbl"
                yield from self._table(element) if is_table else [UnreadPart(_("embedded file"), True)]
                continue
            style = setting_of(element, "pPr/pStyle")
            self._read_runs(element, style, buffer)
            mark = element.find("pPr/rPr")
            is_gone = any(setting_of(mark, tag) is not None for tag in ("del", "moveFrom"))
            is_hidden = (setting_of(mark, "vanish") not in _OFF) and not buffer.text.strip()
            # A paragraph whose mark is gone runs on into the next one, and takes no number.
            if not is_gone and not is_hidden:
                yield from _lines(
                    buffer, self._numbering.count(element), is_heading=self._is_heading(element)
                )
                buffer = _ParagraphBuffer()
        yield from _lines(buffer, None)

    def _is_heading(self, paragraph: Element) -> bool:
        style = setting_of(paragraph, "pPr/pStyle")
        alignment, outline = (
            setting_of(paragraph, path) or self._styles.setting(style, path)
            for path in ("pPr/jc", "pPr/outlineLvl")
        )
        return alignment == "center" or whole_setting(outline, LEVELS) < LEVELS

    def _read_runs(self, parent: Element, style: str | None, buffer: _ParagraphBuffer) -> None:
        for run in _children(parent, ("r", "del", "moveFrom", "oMath")):
            if run.tag == "oMath":
                buffer.omit(N_("formula"), may_matter=True)
            elif run.tag != "r":
                buffer.omit(_DELETED)
            elif unseen := self._why_unseen(run, style) or self._why_white(run, parent, style):
                if "".join(run.itertext()).strip():
                    buffer.omit(unseen)
            else:
                self._read_run(run, buffer)

    def _why_unseen(self, run: Element, style: str | None) -> str:
        for tag, why in (("vanish", _HIDDEN), ("strike", _STRUCK), ("dstrike", _STRUCK)):
            settings = (
                setting_of(run, f"rPr/{tag}"),
                self._styles.setting(setting_of(run, "rPr/rStyle"), f"rPr/{tag}"),
                self._styles.setting(style, f"rPr/{tag}"),
            )
            if next((setting for setting in settings if setting is not None), None) not in _OFF:
                return why
        return ""

    def _why_white(self, run: Element, paragraph: Element, style: str | None) -> str:
        style_name = setting_of(run, "rPr/rStyle")
        colours = (
            setting_of(run, "rPr/color"),
            self._styles.setting(style_name, "rPr/color"),
            self._styles.setting(style, "rPr/color"),
        )
        if not _WHITE.fullmatch(next(filter(None, colours), "")) or run.find("t") is None:
            return ""
        shadings = (*run.findall("rPr/shd"), *paragraph.findall("pPr/shd"))
        is_shaded = _is_shaded((*shadings, *self._styles.fills(style_name), *self._styles.fills(style)))
        is_seen = self._is_on_colour or is_shaded or _is_colour(setting_of(run, "rPr/highlight"))
        return "" if is_seen else _WHITE_WORDS

    def _read_run(self, run: Element, buffer: _ParagraphBuffer) -> None:
        is_superscript = setting_of(run, "rPr/vertAlign") == "superscript"
        tags = (
            "t",
            "sym",
            "drawing",
            "pict",
            "object",
            "footnoteReference",
            "endnoteReference",
            *_SPECIAL_CHARACTERS,
        )
        for child in _children(run, tags):
            if child.tag == "t":
                buffer.text += (child.text or "").translate(_SUPERSCRIPTS if is_superscript else {})
            elif child.tag == "sym":
                buffer.text += _SYMBOLS.get(child.get("char", "").upper(), "□")
            elif child.tag in _SPECIAL_CHARACTERS:
                buffer.text += _SPECIAL_CHARACTERS[child.tag]
            elif child.tag.endswith("Reference"):
                buffer.text += self._note(child)
            else:
                self._read_drawing(child, buffer)

    def _note(self, reference: Element) -> str:
        """Keep a footnote for the end of the text, and return its mark."""
        note = self._unread_notes.pop((reference.tag, reference.get("id")), None)
        if note is None:
            return ""
        text = " ".join(_texts(list(self.blocks(note))))
        mark = f"[{len(self.notes) + 1}]"
        self.notes.append(Paragraph(f"{mark} {text}"))
        return mark

    def _read_drawing(self, drawing: Element, buffer: _ParagraphBuffer) -> None:
        fills = [fill.get("val") for fill in drawing.findall(".//spPr/solidFill/*")]
        fills += [shape.get("fillcolor") for shape in drawing.iter()]
        for box in _children(drawing, ("txbxContent",)):
            buffer.behind += self.blocks_on(box, is_coloured=any(map(_is_colour, fills)))
        if drawing.tag == "object":
            buffer.omit(N_("embedded file"), may_matter=True)
        elif any(element.tag in ("blip", "imagedata", "chart", "relIds") for element in drawing.iter()):
            buffer.omit(N_("image"), may_matter=True)

    def _table(self, table: Element) -> Iterator[Block]:
        rows: list[list[str]] = []
        # Each merge is top, left, bottom and right. ``above`` has the latest one that starts in each column.
        merges: list[list[int]] = []
        above: dict[int, list[int]] = {}
        buffer = _ParagraphBuffer()
        of_table = (*table.findall("tblPr/shd"), *self._styles.fills(setting_of(table, "tblPr/tblStyle")))
        for row in _children(table, ("tr",)):
            if setting_of(row, "trPr/del") is not None:
                buffer.omit(_DELETED)
                continue
            cells = [""] * min(whole_setting(setting_of(row, "trPr/gridBefore"), 0), _MAX_COLUMNS)
            for cell in _children(row, ("tc",)):
                left = len(cells)
                span = whole_setting(setting_of(cell, "tcPr/gridSpan"), 1)
                span = max(1, min(span, _MAX_COLUMNS - left))
                if setting_of(cell, "tcPr/vMerge") in ("", "continue") and left in above:
                    above[left][2] = len(rows)
                    text = rows[above[left][0]][left]
                else:
                    above[left] = [len(rows), left, len(rows), left + span - 1]
                    merges.append(above[left])
                    text = self._cell_text(cell, buffer, cell.findall("tcPr/shd") or of_table)
                cells += [text, *[""] * (span - 1)]
            rows.append(cells)
        width = min(max(map(len, rows), default=0), _MAX_COLUMNS * 2)
        if any(map(any, rows)):
            yield DocumentTable(
                tuple((*row, *[""] * (width - len(row))) for row in rows),
                merges=tuple(
                    (top, left, bottom, right)
                    for top, left, bottom, right in merges
                    if (top, left) != (bottom, right)
                ),
            )
        yield from buffer.behind

    def _cell_text(self, cell: Element, buffer: _ParagraphBuffer, shadings: Iterable[Element]) -> str:
        blocks = self.blocks_on(cell, is_coloured=_is_shaded(shadings))
        for block in blocks:
            if isinstance(block, UnreadPart) and block not in buffer.behind:
                buffer.behind.append(block)
        return " ".join(_texts(blocks))


def _texts(blocks: list[Block]) -> Iterator[str]:
    for block in blocks:
        if isinstance(block, Paragraph):
            yield block.text
        elif isinstance(block, DocumentTable):
            # The rows of a merged cell repeat its text.
            repeats = {
                (row + 1, left) for top, left, bottom, _right in block.merges for row in range(top, bottom)
            }
            for row, cells in enumerate(block.rows):
                yield from (
                    text for column, text in enumerate(cells) if text and (row, column) not in repeats
                )


def _lines(
    buffer: _ParagraphBuffer, number: tuple[str, int] | None, *, is_heading: bool = False
) -> Iterator[Block]:
    """Yield each line of a paragraph, the first with its number; then what follows the paragraph."""
    lines = [line.strip() for line in buffer.text.split("\n") if line.strip()]
    # An empty paragraph that has a number is the row number (序号) in a table.
    if number is not None and number[0] and (lines or not buffer.behind):
        label, level = number
        first = lines.pop(0) if lines else ""
        gap = "" if label.endswith(("、", "）")) else " "
        yield Paragraph(f"{label}{gap}{first}".strip(), True, label, level, is_heading=is_heading)
    yield from (Paragraph(line, is_heading=is_heading) for line in lines)
    yield from buffer.behind
