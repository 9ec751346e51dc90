"""Reads a county's list of villages: a sheet of names and division codes, in the layouts that offices use."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from generator.admin.county.init_answers import AnswerError
from generator.core.language import _, join_texts, with_hint
from generator.core.system.shown_names import printable
from generator.core.values.finding import Finding
from generator.read.folders.source_file import read_bytes
from generator.read.formats.cells.grid import Cell, Grid, Kind, column_name

CODE = re.compile(r"[0-9]{12}")
VILLAGE_NAME = re.compile(r".+(村|社区|嘎查|委会|委员会|[村居]委)")
# Official names hold digits, brackets and 、; seven digits in a row may be somebody's number.
PLACE_NAME = re.compile(r"(?=.*[^\W\d])(?!.*(?:[0-9][ .]?){7})[\w(][\w·、()'’.,& -]{0,39}")
TOWNSHIP_NAME = re.compile(r".+(镇|乡|街道|办事处|苏木)")
# The parts of a header: "belonging to", and the words for a township, a village and a division code.
_OF = "(所属|所在)?"
_TOWNSHIP = "(?=.*[乡镇街])[乡镇街道办事处苏木场级]+"
_VILLAGE = "(行政|建制)?(?=.*[村居社])[村居社区委员会民嘎查级]+"
_CODE = "(12位)?(统计用|行政)?(区划|区域)?(代码|编码|码)(12位)?"
# What a column holds, by its header without spaces and punctuation.
_HEADERS = {
    "township_code": re.compile(f"{_OF}{_TOWNSHIP}{_CODE}|townshipcode"),
    "township": re.compile(f"{_OF}{_TOWNSHIP}(名称|名)?|township(name)?"),
    "code": re.compile(f"({_VILLAGE})?{_CODE}|(village)?code"),
    "name": re.compile(f"{_VILLAGE}(名称|名)?|(单位|(行政)?区划)?名称|village|(village)?name"),
    "county": re.compile(f"{_OF}(?=.*[县旗])[县市区旗]+(名称|名)?|county(name)?"),
    "kind": re.compile("(村居)?(类型|类别|性质)|kind"),
    "slug": re.compile("网址名|slug"),
    "households": re.compile("总?户数户?|(numberof)?households"),
}
# What the cells of a column look like where no header names it.
_CELL_PATTERNS = {"code": CODE, "name": VILLAGE_NAME, "township": TOWNSHIP_NAME}
# A heading without its number and its remark in brackets: 一、清溪镇(12个村) gives 清溪镇.
_HEADING = re.compile(r"(?:[一二三四五六七八九十0-9]+[、.])?(.+?)(?:\(.*\))?")
# A total, a note, or the line that says who prepared or checked the sheet.
_FOOTNOTE = re.compile(
    r"(合计|小计|总计|共计?[0-9]|备?注[:0-9]|说明|填[表报]|制表|审核|联系).*|.*(合计|小计)"
)
# Words that say that a village was dissolved or merged.
_ENDED = re.compile(r"撤销|撤并|注销|并入|已合并")
_DITTO = frozenset({"同上", "〃", '"', "′′", "”"})
_MAX_PROBLEMS = 20


class ListError(AnswerError):
    """All that is wrong with a list of villages, each problem with its cell."""

    def __init__(self, problems: Sequence[str]) -> None:
        self.problems = list(dict.fromkeys(problems))
        lines = [_("The list of villages needs correcting first; nothing was created:")]
        lines += self.problems[:_MAX_PROBLEMS]
        if len(self.problems) > _MAX_PROBLEMS:
            lines.append(_("And {count} more").format(count=len(self.problems) - _MAX_PROBLEMS))
        super().__init__(join_texts("\n  ", lines))


class ListRow(NamedTuple):
    """A row with a name and a code: a village, a township or the county. What it does not say is ""."""

    sheet: str
    line: int
    columns: Mapping[str, int]
    name: str
    code: str
    township: str = ""
    township_code: str = ""
    county: str = ""
    kind: str = ""
    slug: str = ""
    households: str = ""
    heading: str = ""  # the township under whose name the row stands

    @property
    def household_count(self) -> int | None:
        """Return the number of households, or None unless the row states a whole number above zero."""
        digits = self.households.replace(",", "").removesuffix("户")
        return int(digits) if re.fullmatch("[1-9][0-9]{0,5}", digits) else None

    def problem(self, role: str, text: str) -> str:
        """Return ``text`` with the place of the cell that it is about; a form's row has no ``sheet``."""
        if not self.sheet:
            return text
        return _with_location(self.sheet, self.line, self.columns.get(role, self.columns["name"]), text)


def read_village_list(path: Path) -> list[ListRow]:
    """Return the rows of all visible sheets; raises ListError unless every village in them is read."""
    file = printable(path.name)
    content = read_bytes(str(path), file)
    if isinstance(content, Finding):
        raise ListError([file + _(": ") + with_hint(content.message, content.hint)])
    # Most counties are created without a list, and need not wait for the readers of workbooks.
    from generator.importer.workbooks.open_file import open_workbook

    workbook, findings = open_workbook(content, file)
    errors = [located.finding for located in findings if located.finding.is_error]
    problems = [file + _(": ") + with_hint(error.message, error.hint) for error in errors]
    if any(grid.seen for grid in workbook.grids):
        problems.append(
            _("{file}: codes in a photograph may be misread. Use a spreadsheet").format(file=file)
        )
    rows: list[ListRow] = []
    if not problems:
        for grid in workbook.grids:
            if not grid.is_hidden:
                sheet = file if len(workbook.grids) == 1 else f"{file} {grid.name}"
                read = list(_rows_of(grid, sheet, problems))
                if not problems:
                    problems += _wrong_total(grid, sheet, read)
                rows += read
    if not rows and not problems:
        problems.append(
            _(
                "{file}: no village was found. It needs the three columns “township”, “village” and “code”"
            ).format(file=file)
        )
    if problems:
        raise ListError(problems)
    return rows


def _rows_of(grid: Grid, sheet: str, problems: list[str]) -> Iterator[ListRow]:
    texts = [[_text(cell) for cell in row] for row in grid.rows]
    for merge in grid.merges:
        for row in texts[merge.top : merge.bottom + 1]:
            for column in range(merge.left, min(merge.right + 1, len(row))):
                row[column] = texts[merge.top][merge.left]
    first = next((index for index, row in enumerate(texts) if _is_entry(row)), None)
    if first is None:
        return
    if _ENDED.search(grid.name) and not grid.is_text_file:
        problems.append(
            _(
                "{sheet}: the sheet name mentions dissolution or merger. "
                "If its villages no longer exist, delete the sheet"
            ).format(sheet=sheet)
        )
        return
    columns = _columns(texts, first, sheet, problems)
    if not columns:
        return
    heading = grid.name if TOWNSHIP_NAME.fullmatch(grid.name) and not grid.is_text_file else ""
    above = heading
    for index, row in enumerate(texts):
        cells = {role: row[column] for role, column in columns.items() if row[column] not in _DITTO}
        name = cells.setdefault("name", "")
        code = cells.setdefault("code", "")
        if township := _heading(row):
            heading = above = township
        elif not CODE.fullmatch(code) and (stray := _stray_code(row, columns)) is not None:
            text = _("This row's name or code is not in its column; move it there")
            problems.append(_with_location(sheet, index + 1, stray, text))
        elif not CODE.fullmatch(code) and (index < first or _is_filler_row(name, code)):
            continue
        elif problem := _row_problem(grid, index, row, columns):
            problems.append(_with_location(sheet, index + 1, *problem))
        else:
            # Only the first row below a heading takes its township from it. The later rows keep the heading
            # in ``above``, to be compared with the township that their codes give.
            above = "" if TOWNSHIP_NAME.fullmatch(name) else above
            cells["township"] = cells.get("township") or heading
            heading = ""
            yield ListRow(sheet, index + 1, columns, heading=above, **cells | {"code": code.ljust(12, "0")})


def _wrong_total(grid: Grid, sheet: str, rows: Sequence[ListRow]) -> list[str]:
    """Return a problem if a sheet's total rows disagree with the number of villages that were read."""
    totals = []
    for line, cells in enumerate(grid.rows, start=1):
        texts = [_text(cell) for cell in cells]
        if {"合计", "总计"}.isdisjoint(texts):
            continue
        for column, cell_text in enumerate(texts):
            if match := re.fullmatch("([0-9]{1,5})个村?", cell_text):
                totals.append((line, column, int(match[1])))
    count = sum(bool(VILLAGE_NAME.fullmatch(row.name)) for row in rows)
    stated = [total for _line, _column, total in totals]
    # A stated total, or the sum of all of them, may count either the villages or all rows.
    if not rows or not totals or {count, len(rows)} & {*stated, sum(stated)}:
        return []
    text = _(
        "The total says {stated}, and {count} villages were read. Look for missing ones, or correct the total"
    )
    return [_with_location(sheet, *totals[-1][:2], text.format(stated=stated[-1], count=count))]


def _text(cell: Cell) -> str:
    number = cell.number
    if cell.kind is Kind.NUMBER and number is not None and number == number.to_integral_value():
        return str(int(number))
    return plain_text(cell.text)


def plain_text(typed: str) -> str:
    """Return a name or code without the spaces and marks typed around it; private-use characters stay."""
    normalised = unicodedata.normalize("NFKC", typed)
    kept = (
        character
        for character in normalised
        if character.isprintable() or character.isspace() or unicodedata.category(character) == "Co"
    )
    # Offices put an apostrophe before a code to keep its digits.
    text = _with_word_spaces("".join(kept)).lstrip("'")
    # Spreadsheets may also write a code as ="123" or as 123.0.
    return re.sub(r'^="([0-9]+)"$|^([0-9]+)\.0+$', r"\1\2", text)


def _with_word_spaces(text: str) -> str:
    """Return ``text`` with one space between words, and without the spaces that are only layout.

    Offices group the digits of a code, and space out short names in a script that has no word spaces.
    """
    words = text.split()
    if not any(map(str.isalpha, text)):
        return "".join(words)
    joined = "".join(words[:1])
    for word in words[1:]:
        widths = {unicodedata.east_asian_width(joined[-1]), unicodedata.east_asian_width(word[0])}
        if "W" not in widths:
            joined += " "
        joined += word
    return joined


def _is_entry(row: Sequence[str]) -> bool:
    """Return whether a row is past the title and the header: it has a code, or names a village."""
    is_title = len(set(filter(None, row))) < 2 or sum(bool(_role(text)) for text in row) > 1
    names = (text for text in row if VILLAGE_NAME.fullmatch(text) and not _role(text) and ":" not in text)
    return any(map(CODE.fullmatch, row)) or (not is_title and any(names))


def _role(header: str) -> str:
    word = re.sub(r"[\W_]", "", header).lower()
    return next((role for role, pattern in _HEADERS.items() if pattern.fullmatch(word)), "")


def _columns(texts: Sequence[Sequence[str]], first: int, sheet: str, problems: list[str]) -> dict[str, int]:
    """Return the column of each role; {} with a problem where those of names and codes are not certain."""
    positions: dict[str, list[int]] = {}
    for column in range(len(texts[0])):
        above = ["", *dict.fromkeys(row[column] for row in texts[:first] if row[column])]
        # The lowest header counts, read together with the one that spans it: 乡镇 above 代码.
        roles = (
            _role(above[level - 1] + above[level]) or _role(above[level])
            for level in range(len(above) - 1, 0, -1)
        )
        positions.setdefault(next(filter(None, roles), ""), []).append(column)
    for role, pattern in _CELL_PATTERNS.items():
        counts = {
            candidate: sum(bool(pattern.fullmatch(row[candidate])) for row in texts[first:])
            for candidate in positions.get("", ())
        }
        alike = [candidate for candidate, count in counts.items() if count and count == max(counts.values())]
        if role not in positions and alike:
            positions[role] = alike
            positions[""] = [column for column in positions[""] if column not in alike]
    positions.pop("", None)
    if "name" not in positions or "code" not in positions:
        text = _(
            "It is unclear which column has the names and which the 12-digit codes. Write “village” and "
            "“code” in the header"
        )
        problems.append(_with_location(sheet, max(first, 1), 0, text))
        return {}
    for role in _CELL_PATTERNS:
        leftmost, *others = positions.get(role, [0])
        for other in others:
            if any(row[other] not in ("", row[leftmost]) for row in texts[first:]):
                text = _(
                    "This column has the same kind of content as column {column}, "
                    "so it is unclear which to use. Combine them into a single list, with one village per row"
                )
                problems.append(
                    _with_location(sheet, max(first, 1), other, text.format(column=column_name(leftmost)))
                )
                return {}
    return {role: indexes[0] for role, indexes in positions.items()}


def _heading(row: Sequence[str]) -> str:
    """Return the township that a row names with nothing beside it, or ""."""
    filled = set(filter(None, row))
    match = _HEADING.fullmatch(filled.pop()) if len(filled) == 1 else None
    is_township = match and TOWNSHIP_NAME.fullmatch(match[1]) and not _role(match[1]) and ":" not in match[1]
    return match[1] if match and is_township else ""


def _stray_code(row: Sequence[str], columns: Mapping[str, int]) -> int | None:
    """Return the column in which a row has a village's code though the codes appear in another, or None."""
    codes = (column for column, text in enumerate(row) if CODE.fullmatch(text))
    has_village = any(VILLAGE_NAME.fullmatch(text) for text in row)
    return next((column for column in codes if has_village and column != columns.get("township_code")), None)


def _is_filler_row(name: str, code: str) -> bool:
    """Return whether a row without a code is blank, a repeated header, a total or a note."""
    is_note = name == code or _FOOTNOTE.fullmatch(name) or _FOOTNOTE.fullmatch(code)
    is_count = re.fullmatch(r"[0-9]{0,4}(个村?)?", name) and not re.search(r"[0-9]{5}", code)
    return bool(is_note or is_count or _role(code) == "code" or _role(name) == "name")


def _row_problem(
    grid: Grid, index: int, row: Sequence[str], columns: Mapping[str, int]
) -> tuple[int, str] | None:
    """Return the column and the wording of what keeps a row from being read."""
    name, code = row[columns["name"]], row[columns["code"]]
    if re.fullmatch(r"[0-9.]+[Ee]\+?[0-9]+", code):
        return columns["code"], _(
            "The code was saved like 9.999E+11, and its last digits are lost. Use the original Excel file"
        )
    # A county's code may have only 6 digits, and a township's 9.
    is_above_villages = not VILLAGE_NAME.fullmatch(name) and re.fullmatch(r"[0-9]{6}([0-9]{3})?", code)
    if not CODE.fullmatch(code) and not is_above_villages:
        return columns["code"], _("Enter the 12-digit division code")
    if not PLACE_NAME.fullmatch(name):
        return columns["name"], _(
            "Write the village's name, at most 40 characters, with nothing else and no private-use characters"
        )
    positions = {(index, columns["name"]), (index, columns["code"])}
    if index in grid.hidden_rows or positions & (grid.struck | grid.unseen):
        return columns["name"], _(
            "This row is hidden or struck out: restore it if the village still exists, or delete it"
        )
    for column, text in enumerate(row):
        # A remark such as 「由某村并入」 (absorbed another village) is about a village that still exists.
        if _ENDED.search(text) and not text.startswith(("由", "原")):
            return column, _(
                "This says that the village was dissolved or merged. If it no longer exists, delete the row; "
                "otherwise, delete these words"
            )
    return None


def _with_location(sheet: str, line: int, column: int, text: str) -> str:
    return _("{sheet} row {line}, column {column}: {text}").format(
        sheet=sheet, line=line, column=column_name(column), text=text
    )
