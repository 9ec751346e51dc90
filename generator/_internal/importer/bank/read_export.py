"""Reads the lines of a bank's export, and what it states about itself above, between and below them.

Nothing is passed over: words under unknown headings go with their line, and figures outside the lines are
kept to be accounted for. No message repeats a cell: it may hold a name or an account number.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from generator._internal.checks.bank_marks.lines import BankError, says_cash
from generator._internal.formats.cells.amounts import is_nothing, read_amount
from generator._internal.formats.cells.date_parser import day_of_serial, read_day
from generator._internal.formats.cells.grid import BLANK, Cell, Grid, cell_name
from generator._internal.formats.cells.normalise_label import normalise_label, without_brackets
from generator._internal.importer.bank.named_days import NamedDay, named_days, without_days
from generator._internal.messages import _
from generator._internal.model.table import ZERO
from generator._internal.system.lazy_regex import lazy_regex
from generator._internal.workbooks.open_file import open_workbook
from generator._internal.workbooks.picture_sheet import is_picture

_SUM = "(?:金额|发生额|发生数|额)?"
_NAME = "(?:(?:账号[与及和/]?)?(?:户名|名称|账户名称?|单位(?:名称)?|信息|姓名|全称)(?:[与及和/]账号)?)"
# Of two headings for one column the earlier pattern counts; all columns of text are read.
_HEADINGS = tuple(
    (name, lazy_regex(words))
    for name, words in (
        ("day", "(?:记账|入账|账务|会计)日期?"),
        ("day", "(?:交易|发生|业务)?日期?(?:[/及和]?时间)?"),
        ("day", "(?:交易|记账|入账)?时间"),
        ("in", f"(?:收入|存入|转入|汇入|进账|入账|收方|收款|收){_SUM}"),
        ("out", f"(?:支出|支取|转出|汇出|出账|付方|付款|付出|支|付){_SUM}"),
        ("in", f"贷方?{_SUM}(?:/收入{_SUM})?"),
        ("out", f"借方?{_SUM}(?:/支[出取]{_SUM})?"),
        ("amount", "(?:交易|发生|记账|收支|收[入]?/支[出]?|存入/支[取出])(?:金额|额)|金额|收入/支出"),
        ("side", "(?:借/?贷|收/?[支付])(?:标[志识记]|方向|类型|状态)?|(?:交易|资金)?方向"),
        ("balance", "(?:账户|账面|本次|当前|交易后?|联机)?余额|结余|结存"),
        ("balance", "可用余额"),
        ("party", f"(?:(?:交易)?(?:对方|对手方?)|收/?付款?[人方]){_NAME}?|往来{_NAME}"),
        ("payee", f"收款[人方]{_NAME}?|收[款方]{_NAME}"),
        ("payer", f"[付汇]款[人方]{_NAME}?|付[款方]{_NAME}"),
        ("text", "(?:交易|业务)?(?:摘要|类型|名称|种类)(?:说明|描述)?"),
        ("purpose", "(?:交易|客户|转账)?(?:用途|附言|备注|说明)"),
        ("serial", "序号"),
        ("currency", "(?:交易)?(?:币种|币别|货币)"),
        ("own", "(?:本方|交易|查询|企业)?(?:[账帐]号|卡号|账号/卡号)"),
        ("holder", "(?:本方|账户|客户)?户名|(?:本方)?(?:账户|客户)名称"),
    )
)
_MONEY = r"[^\d\-|]{0,8}\|?\s*(-?[\d,]+(?:\.\d+)?)(?![\d年./-])"
_IN, _OUT = "(?:收入|贷方|存入|转入)", "(?:支出|借方|支取|转出)"
_STATED = tuple(
    (name, lazy_regex(words + _MONEY))
    for name, words in (
        ("opening", "(?:期初|上期|上月|起始|月初)(?:余额|结余|结转)"),
        ("closing", "(?:期末|月末)(?:余额|结余)"),
        ("in count", f"(?:{_IN}(?:总|合计|交易)?笔数|总{_IN}笔数)"),
        ("out count", f"(?:{_OUT}(?:总|合计|交易)?笔数|总{_OUT}笔数)"),
        ("in", f"(?:{_IN}(?:发生额?|金额)?(?:总金?额|合计|总计)(?!笔)|总{_IN}(?!笔))"),
        ("out", f"(?:{_OUT}(?:发生额?|金额)?(?:总金?额|合计|总计)(?!笔)|总{_OUT}(?!笔))"),
        ("count", r"(?<![\u4e00-\u9fff])(?:总笔数|交易总?笔数|合计笔数|总记录数|总条数)"),
    )
) + tuple(
    (name, lazy_regex(words + r"[\s:|]*(\d+)[\s|]*[笔条](?!数)"))
    for name, words in (
        ("in count", f"{_IN}(?:共计?|[合总]计)?"),
        ("out count", f"{_OUT}(?:共计?|[合总]计)?"),
        ("count", r"(?<![\u4e00-\u9fff])(?:总?共[计有]?|[合总]计)"),
    )
)
_DAY = r"((?:19|20)\d\d(?:[-/.年]\d\d?[-/.月]\d\d?日?|\d{4}))(?!\d)"
_SPAN = lazy_regex(rf"(?<!\d){_DAY}(?: [\d:]+)?[\s|]*[-~—–至到]+[\s|]*{_DAY}")
_BOUND = lazy_regex(rf"(?:起始|开始|结束|终止|截止)(?:日期?|时间)[\s:|]*{_DAY}")
_NUMBER = lazy_regex(r"(?<!对方)(?:[账帐]\s*号|卡\s*号|账户(?!.{0,2}余额))[^\d|]{0,6}\|?\s*(\d[\d *-]{5,}\d)")
_HOLDER = lazy_regex(r"(?<!对方)(?:户\s*名|(?:账户|客户|单位)名称)[\s:|]*([^\s|]+)")
_PAGE = lazy_regex(
    r"第\s*(\d+)\s*页[\s,/|]*共\s*(\d+)\s*页"
    r"|(?:第|页[码次数]?[\s:|]*|(?i:page)[\s:]*|(?<![^|]))(\d{1,3})\s*(?:/|of)\s*(\d{1,3})(?![\d/])"
)
# Numbers that say nothing of how much an export holds.
_ASIDE = lazy_regex(
    rf"{_DAY}|\d{{4}}年(?:\d\d?月)?|\d\d?:\d\d(?::\d\d)?|[\d.]+\s*(?:%|个?工作日|[日天月组号])|(?<![\d.,])\d[.、)](?!\d)"
    r"|第\s*1\s*页|共\s*1\s*页"
)
_LABELLED = lazy_regex(
    r"(?:[号码员]|电话|热线|致电|拨打|客服|机构|网点|利率|时间|日期|期间|月份|年度|地址|开户行|户名|名称|币[种别]|次数)"
    r"[\s:|]*[^\s|;]+"
)
_FIGURE = lazy_regex(r"\d+(?:,\d{3})*(?:\.\d+)?")
_NUMBER_BY_NAME = lazy_regex(r"[\s/|,，:：(（-]*(?<![\d*])(?=[\d* -]*\d)[\d*][\d* -]{5,}[\s/|,，:：)）-]*")
_WORDS = lazy_regex(r"[\u4e00-\u9fff]|^[A-Za-z ]+$")
_FOREIGN = lazy_regex(
    r"(?:(?<!\w)|币种)(?:(?:[美欧日港澳加韩外]|澳门|澳大利亚|加拿大|新加坡|新西兰|新?台)[元币]|美金|英镑|(?:瑞士)?法郎|卢布|泰铢"
    r"|USD|EUR|JPY|HKD|MOP|TWD|GBP|AUD|CAD|SGD|NZD|CHF|KRW|RUB|THB)(?:现?[汇钞]|(?![\u4e00-\u9fff]))"
)
_OPENING = lazy_regex("^(?:期初|上期|上月|月初|承前|承上|接上页|上页)")
_CLOSING = lazy_regex("^(?:期末|月末)(?:余额|结余)")
_SUBTOTAL = lazy_regex("^(?:本?[日月页期年]|当[日月]|.{1,8}月份?)?(?:[合小总累]计|汇总)|^(?:过次页|转下页)")
_WHOLE_TOTAL = lazy_regex("(?:本期)?[合总]计:?")
_INWARD, _OUTWARD = lazy_regex("贷|收|入|存|来|^C|^\\+"), lazy_regex("借|支|付|出|取|往|^D|^-")
Columns = dict[str, list[int]]


@dataclass(slots=True)
class ExportLine:
    """A line at ``row`` of its sheet; ``amount`` is positive if, in a bank's usual sense, it came in.

    ``parties`` are what stands under 对方, 收款人 and 付款人; ``more`` are the words of all other columns.
    """

    row: int
    day: date
    amount: Decimal
    balance: Decimal | None
    text: str
    parties: tuple[str, str, str]
    more: str


@dataclass(frozen=True, slots=True)
class LooseFigure:
    """A figure at ``row`` that is no line's and has no known label, after ``place`` lines."""

    row: int
    place: int
    figure: Decimal
    cell: str


@dataclass(slots=True)
class Export:
    """An export as it is written. ``stated`` are its own figures, ``pages`` each as number and count."""

    lines: list[ExportLine] = field(default_factory=list)
    stated: dict[str, list[Decimal]] = field(default_factory=dict)
    days: list[date] = field(default_factory=list)
    named_days: list[NamedDay] = field(default_factory=list)
    numbers: set[str] = field(default_factory=set)
    holder: str = ""
    pages: set[tuple[int, int]] = field(default_factory=set)
    serials: set[int] = field(default_factory=set)
    loose: list[LooseFigure] = field(default_factory=list)

    def state(self, name: str, figure: Decimal | None) -> None:
        """Note a figure that the export gives for itself."""
        if figure is not None:
            self.stated.setdefault(name, []).append(figure)


def read_export(content: bytes, name: str) -> Export:
    """Return what the sheets of a file hold; raises BankError."""
    if is_picture(content):
        raise BankError(_("照片和 PDF 不能当对账单，请向银行要导出的表（xlsx、xls 或 csv）"))
    workbook, findings = open_workbook(content, name)
    if error := next((found.finding for found in findings if found.finding.is_error), None):
        raise BankError(_("{problem}。{hint}").format(problem=error.message, hint=error.hint))
    export, columns = Export(), Columns()
    for grid in workbook.grids:
        columns = _read_sheet(grid, export, columns)
    if not columns:
        raise BankError(_("这不像银行的对账单：找不到写着日期和金额（收入、支出，或借方、贷方）的表头"))
    return export


def _read_sheet(grid: Grid, export: Export, columns: Columns) -> Columns:
    """Read a sheet, which without headings continues the one before, and return its last ``columns``."""
    padding = [BLANK] * (max(map(max, columns.values()), default=0) + 1 - grid.width)
    for number, row in enumerate(grid.rows):
        cells = [*row, *padding] if padding else row
        day = _day(cells[columns["day"][0]], grid) if columns else None
        said = cells if day is None else [cells[at] for at in columns.get("currency", ())]
        if any(_FOREIGN.search(cell.text) for cell in said):
            raise BankError(_("这份对账单的币种不是人民币，不能和账核对"))
        if day is None and (headings := _columns(cells)):
            columns = headings
        elif any(not cell.is_blank for cell in cells):
            _read_row(export, cells, number, day, columns)
    return columns


def _columns(cells: Sequence[Cell]) -> Columns:
    words = [re.sub("[A-Za-z]", "", without_brackets(cell.text)[0]) for cell in cells]
    columns: Columns = {}
    for name, pattern in _HEADINGS:
        if places := [at for at, word in enumerate(words) if pattern.fullmatch(word)]:
            columns.setdefault(name, []).extend(places)
    if "day" not in columns or not {"in", "out", "amount"} & columns.keys():
        return {}
    if any("万元" in cell.text for cell in cells):
        raise BankError(_("对账要对到分，请导出以元为单位的对账单"))
    if "in" in columns and "out" in columns:
        columns.pop("amount", None)
    elif "amount" not in columns:
        columns["amount"] = columns.get("in") or columns["out"]
    placed = {at for places in columns.values() for at in places}
    if others := [at for at in range(len(cells)) if at not in placed]:
        columns["more"] = others
    return columns


def _day(cell: Cell, grid: Grid) -> date | None:
    if cell.day is not None or cell.is_blank:
        return cell.day
    with suppress(ValueError):
        if cell.number is not None:
            return day_of_serial(Decimal(int(cell.number)), counts_from_1904=grid.counts_from_1904)
        return read_day(_text(cell), None)
    return None


def _text(cell: Cell) -> str:
    # Banks write ="0012" or '0012 to keep a spreadsheet from taking a text for a number.
    return cell.text.strip().lstrip("='`").strip('"').strip()


def _figure(cell: Cell) -> Decimal | None:
    """Return a cell's amount, None if it is empty; raises ValueError."""
    number = cell.number
    if number is None and not cell.is_blank and not is_nothing(cell.text):
        amount = read_amount(cell.exact or _text(cell))
        if amount is None:
            raise ValueError
        number = amount.number
    if number is not None and abs(number - round(number, 2)) > Decimal("0.0001"):
        raise ValueError
    return None if number is None else round(number, 2)


def _read_row(export: Export, cells: Sequence[Cell], number: int, day: date | None, columns: Columns) -> None:
    def texts(name: str) -> list[str]:
        return [text for at in columns.get(name, ()) if (text := _text(cells[at]))]

    def figure(name: str) -> Decimal | None:
        try:
            return _figure(cells[columns[name][0]]) if name in columns else None
        except (ValueError, ArithmeticError):
            if day is None:
                return None
            cell = cell_name(number, columns[name][0])
            raise BankError(_("{cell} 格不是到分的金额，请用银行导出的原件").format(cell=cell)) from None

    balance, income, expense = figure("balance"), figure("in"), figure("out")
    amount = (figure("amount") or ZERO) if "amount" in columns else (income or ZERO) - (expense or ZERO)
    words = [*texts("text"), *texts("purpose")]
    labels = [normalise_label(text) for text in (words if day else (cell.text for cell in cells))]
    names = [[_NUMBER_BY_NAME.sub("", text) for text in texts(name)] for name in ("party", "payee", "payer")]
    party, payee, payer = (next(filter(None, own), "") for own in names)
    if day is not None and amount and (party or payee or payer or not any(map(_SUBTOTAL.fullmatch, labels))):
        side = "".join(texts("side")).upper()
        if _OUTWARD.search(side) and not _INWARD.search(side):
            amount = -amount
        unplaced = (*names[0][1:], *texts("more"), *filter(says_cash, texts("side")))
        more = "｜".join(dict.fromkeys(x for x in unplaced if x != party and _WORDS.search(x)))
        text = "｜".join(dict.fromkeys(words))
        export.lines.append(ExportLine(number + 1, day, amount, balance, text, (party, payee, payer), more))
        export.numbers.update(text for text in texts("own") if text[-4:].isdigit())
        export.holder = export.holder or "".join(texts("holder")[:1])
    elif balance is not None and any(map(_OPENING.search, labels)):
        export.state("opening", balance)
    elif balance is not None and any(map(_CLOSING.search, labels)):
        export.state("closing", balance)
        export.named_days += named_days(str(day or _joined(cells)), number + 1)
    elif day is not None:
        if not any(map(_SUBTOTAL.search, labels)) and not (balance or amount or words):
            export.named_days += named_days(str(day), number + 1)
        figures = (x for x in (balance, income, expense, amount and figure("amount")) if x)
        export.loose += (LooseFigure(number + 1, len(export.lines), abs(x), "") for x in figures)
    else:
        if any(map(_WHOLE_TOTAL.fullmatch, labels)) and "amount" not in columns and (income or expense):
            export.state("in", income or ZERO)
            export.state("out", expense or ZERO)
            cells = [cell for at, cell in enumerate(cells) if at not in (columns["in"][0], columns["out"][0])]
        if not _read_note(export, cells, number + 1) and amount and not any(map(_SUBTOTAL.search, labels)):
            raise BankError(_("第 {line} 行有金额，却读不出日期，请用银行导出的原件").format(line=number + 1))
    if day is not None:
        export.serials.update(int(text) for text in texts("serial") if text.isdecimal())


def _joined(cells: Sequence[Cell]) -> str:
    return unicodedata.normalize("NFKC", "|".join(_text(cell) for cell in cells if not cell.is_blank))


def _read_note(export: Export, cells: Sequence[Cell], row: int) -> bool:
    """Note what a row outside the lines says, and return whether it states a figure."""
    text = _joined(cells)
    if not re.search("[本当]日|日小?计|小计", text):
        export.named_days += named_days(text, row)
    export.numbers.update(_NUMBER.findall(text))
    export.holder = export.holder or "".join(_HOLDER.findall(text)[:1])
    text = re.sub(r"(共\s*\d+\s*页)[\s,/|]*(第\s*\d+\s*页)", r"\2\1", text)
    export.pages.update((int(a or c), int(b or d)) for a, b, c, d in _PAGE.findall(text))
    with suppress(ValueError):
        export.days += [read_day(day, None) for span in _SPAN.findall(text) for day in span]
        export.days += [read_day(day, None) for day in _BOUND.findall(text)]
    is_stating = False
    for name, pattern in _STATED:
        if "本页" not in text and (match := pattern.search(text)):
            amount = read_amount(match[1])
            export.state(name, amount.number if amount else None)
            text, is_stating = text.replace(match[0], "#", 1), True
    text = without_days(_NUMBER.sub("#", text))
    for pattern in (_PAGE, _ASIDE, _LABELLED):
        text = pattern.sub("#", text)
    if "本页" in text or "小计" in text:
        text = re.sub(r"\d+[\s|]*[笔条]|[笔条]数[\s:|]*\d+", "#", text)
    for cell in () if "年累计" in text else re.split(r"(?<=[\d#])\|", text):
        figures = (Decimal(written.replace(",", "")) for written in _FIGURE.findall(cell))
        export.loose += (LooseFigure(row, len(export.lines), x, cell) for x in figures if x)
    return is_stating
