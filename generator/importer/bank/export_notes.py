"""Reads what a bank's export says outside its lines: account, days, pages, balances and totals."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from contextlib import suppress
from decimal import Decimal

from generator.core.system.lazy_regex import lazy_regex
from generator.importer.bank.export import Export, LooseFigure
from generator.importer.bank.named_days import named_days, without_days
from generator.read.formats.cells.date_parser import read_day
from generator.read.formats.cells.grid import Cell

FIGURE = lazy_regex(r"\d+(?:,\d{3})*(?:\.\d+)?")
# A label, its figure and an optional unit of counting: 期末余额:1,200.00 or 支出 12 笔. In all these
# patterns, a bar separates two cells (see ``row_text``).
_STATED = lazy_regex(
    rf"([\u4e00-\u9fff]+)[^\d\-|\u4e00-\u9fff]{{0,8}}\|?\s*(-?{FIGURE.pattern})(?![\d年./-]|,\d)"
    r"(?:[\s|]*([笔条])(?!数))?"
)
# Words that only mark a figure as a sum of the lines.
_SUMMING = "(?:[总合累共]计?|汇总|有|交易|发生|记录|金?额|[笔条]?数)"
# The label of an income or expense total, such as 贷方合计. Group 1 matches only for income.
_OF_SIDE = lazy_regex(rf"(?:(收入|贷方?|存入|转入)|支出|借方?|支取|转出){_SUMMING}*$")
# A cell that is only a label, such as 账号 (account number) or 币种 (currency).
_LABEL = lazy_regex(r"\D*(?:[数额号名称期种别计间]|收入|支出|开户行):?")
_ASIDE_OF_LABEL = lazy_regex(r"\[[A-Za-z .'()/-]*\]|\((?:人民币)?[元笔]\)")
_DAY = r"((?:19|20)\d\d(?:[-/.年]\d\d?[-/.月]\d\d?日?|\d{4}))(?!\d)"
# A date range such as 2026-03-01 至 2026-03-31, and one end of it, such as 起始日期:20260301.
_SPAN = lazy_regex(rf"(?<!\d){_DAY}(?: [\d:]+)?[\s|]*[-~—–至到]+[\s|]*{_DAY}")
_BOUND = lazy_regex(rf"(?:起始|开始|结束|终止|截止)(?:日期?|时间)[\s:|]*{_DAY}")
# The account's number and holder, but not those of the other party (对方).
_NUMBER = lazy_regex(r"(?<!对方)(?:[账帐卡]号|账户(?!.{0,2}余额))[^\d|]{0,6}\|?\s*(\d[\d *-]{5,}\d)")
_HOLDER = lazy_regex(r"(?<!对方)(?:户名|(?:账户|客户|单位)名称)[\s:|]*([^\s|]+)")
# 第 1 页 共 3 页, or "Page 1 of 3".
_PAGE = lazy_regex(
    r"第\s*(\d+)\s*页[\s,/|]*共\s*(\d+)\s*页"
    r"|(?:第|页[码次数]?[\s:|]*|(?i:page)[\s:]*|(?<![^|]))(\d{1,3})\s*(?:/|of)\s*(\d{1,3})(?![\d/])"
)
# Numbers that cannot show whether an export is complete, such as dates, times and rates.
_ASIDE = lazy_regex(
    rf"{_DAY}|\d{{4}}年(?:\d\d?月)?|\d\d?:\d\d(?::\d\d)?|[\d.]+\s*(?:%|个?工作日|[日天月组号])|(?<![\d.,])\d[.、)](?!\d)"
    r"|第\s*1\s*页|共\s*1\s*页"
)
# A value whose label shows that it is not an amount, such as a phone number or a branch.
_LABELLED = lazy_regex(
    r"(?:[号码员]|电话|热线|致电|拨打|客服|机构|网点|利率|时间|日期|期间|月份|年度|地址|开户行|户名|名称|币[种别]|次数)+"
    r"[\s:|]*[^\s|;]+"
)
# A label and its value. The pair describes the account, unless it mentions money, lines or pages.
_PAIR = lazy_regex(r"[\u4e00-\u9fff]{2,}\s*[:|][\s|]*[^\s|;]*\d[^\s|;]*(?:[\s|]+[笔条页元])?")
_MEASURED = lazy_regex("[额余结存款金资币元收支入出借贷付取发生计总共累初末前上笔条页张行项数录细]")
# Forms spread a short label over the width of a long one.
_SPREAD = lazy_regex(r"(?<![\u4e00-\u9fff])[\u4e00-\u9fff](?: +[\u4e00-\u9fff])+(?![\u4e00-\u9fff])")


def beside_labels(rows: Sequence[Sequence[Cell]]) -> list[Cell]:
    """Return a row of labels over a row of their values as one row, each label before its value."""
    pairs = [pair for pair in zip(rows[0], rows[-1], strict=True) if not all(cell.is_blank for cell in pair)]
    if len(pairs) < 2:
        return []
    cells = []
    for label, value in pairs:
        if not _LABEL.fullmatch(row_text([label])) or _LABEL.fullmatch(row_text([value])):
            return []
        if not value.is_blank:
            cells += [label, value]
    return cells


def cell_text(cell: Cell) -> str:
    """Return a cell's text; banks write ="0012" or '0012 to keep it from being taken for a number."""
    return cell.text.strip().lstrip("='`").strip('"').strip()


def row_text(cells: Sequence[Cell]) -> str:
    """Return the filled cells between bars, without translations and units of their labels."""
    text = "|".join(cell_text(cell) for cell in cells if not cell.is_blank)
    text = _ASIDE_OF_LABEL.sub("", unicodedata.normalize("NFKC", text))
    return _SPREAD.sub(lambda label: label[0].replace(" ", ""), text)


def _stated_name(label: str, unit: str) -> str:
    """Return which of the export's own figures has this label, or ""."""
    if re.search("(?:期初|上期|上月|起始|月初)(?:余额|结余|结转)$", label):
        return "opening"
    if re.search("(?:期末|月末)(?:余额|结余)$", label):
        return "closing"
    is_count = unit or re.search("[笔条]数|记录数", label)
    side = _OF_SIDE.search(label)
    if side is None or re.search("[年日]|小计", label):
        return "count" if is_count and re.fullmatch(f"{_SUMMING}{{2,}}|总?共|[合总]计", label) else ""
    name = "in" if side[1] else "out"
    if is_count:
        return f"{name} count"
    return name if re.search("[总计额](?!.*数)", label) else ""


def read_note(export: Export, cells: Sequence[Cell], row: int, *, is_head: bool) -> bool:
    """Note what a row outside the lines says, and return whether it states a figure.

    Each part that is understood is replaced by "#". Any figure that remains goes to ``export.loose``, for
    ``prove_export`` to explain. ``is_head`` means that the row is above the column headings.
    """
    text = row_text(cells)
    if not re.search("[本当]日|日小?计|小计", text):
        export.named_days += named_days(text, row)
    export.numbers.update(_NUMBER.findall(text))
    export.holder = export.holder or "".join(_HOLDER.findall(text)[:1])
    text = re.sub(r"(共\s*\d+\s*页)[\s,/|]*(第\s*\d+\s*页)", r"\2\1", text)
    for page, count, other_page, other_count in _PAGE.findall(text):
        export.pages.add((int(page or other_page), int(count or other_count)))
    with suppress(ValueError):
        export.days += [read_day(day, None) for span in _SPAN.findall(text) for day in span]
        export.days += [read_day(day, None) for day in _BOUND.findall(text)]
    is_stating = False
    if "本页" not in text:
        for match in _STATED.finditer(text):
            if name := _stated_name(match[1], match[3]):
                export.state(name, Decimal(match[2].replace(",", "")))
                text = text.replace(match[0], "#", 1)
                is_stating = True
    text = without_days(_NUMBER.sub("#", text))
    for pattern in (_PAGE, _ASIDE, _LABELLED):
        text = pattern.sub("#", text)
    if is_head:
        text = _PAIR.sub(lambda pair: pair[0] if _MEASURED.search(pair[0]) else "#", text)
    if "本页" in text or "小计" in text:
        text = re.sub(r"\d+[\s|]*[笔条]|[笔条]数[\s:|]*\d+", "#", text)
    if "年累计" not in text:
        for cell in re.split(r"(?<=[\d#])\|", text):
            figures = (Decimal(written.replace(",", "")) for written in FIGURE.findall(cell))
            export.loose += (
                LooseFigure(row, len(export.lines), figure, cell) for figure in figures if figure
            )
    return is_stating
