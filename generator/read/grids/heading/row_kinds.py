"""Classifies the rows of a sheet as records, totals, footers, notes or page numbers."""

from __future__ import annotations

import unicodedata
from collections.abc import Collection, Iterable, Sequence
from enum import StrEnum
from functools import lru_cache
from itertools import takewhile

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.amounts import read_amount
from generator.read.formats.cells.grid import Cell, Kind
from generator.read.formats.cells.header_names import side_in
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import SIGNATURE, side_by_verb
from generator.read.grids.heading.footers import is_footer

_TOTAL_IN_WORDS = "合计（大写）"


class RowKind(StrEnum):
    """The kind of a row below a heading."""

    BLANK = "blank"
    RECORD = "record"
    TOTAL = "total"
    FOOTER = "footer"
    NOTE = "note"
    PAGE = "page"
    EXAMPLE = "example"
    NUMBERED = "numbered"  # a row number and nothing else
    END = "end"  # marks the rest of a form as unused: 以下空白 (blank below)
    NOTHING = "nothing"  # declares an empty period: 本月无收支 (no transactions this month)
    CAPTION = "caption"  # a section heading, such as 一、收入部分 (1. Income)
    GROUP = "group"  # names the villagers' group of the rows below
    LONE = "lone"  # a single filled cell, where a record has several


# A total's label with an optional scope, such as 合计, 本页小计 (page subtotal) or 本年累计 (year to date).
_TOTAL = lazy_regex(
    r"(?:(?:本|全|当|上|下|第?[一二三四五六七八九十0-9]+)?(?:页|月份?|季度?|期|年度?|半年|村|镇|县|组|表|社|户)?)?"
    r"(?:发生额|收入|支出|收支)?(?:及余额|及结余)?(?:小计|合计|总计|共计|累计|总合计)(?:\(.*\))?:?"
)
# A sum in the numerals used on cheques, such as 合计人民币壹仟元整 (1,000 yuan in all).
_AMOUNT_IN_WORDS = lazy_regex(
    r"(?:小计|合计|总计|共计)?(?:金额|人民币|\(?大写\)?|[:：])*[零壹贰叁肆伍陆柒捌玖拾佰仟万亿元圆角分整正]{3,}(?:[(¥￥:].*)?"
)
_PAGE_CARRY_OVER = lazy_regex(r"(?:承|接)(?:前|上)页(?:余额|结转)?|(?:过|转|结转)(?:次|下)页")
# Labels of a ledger's closing balance. In a financial statement, rows with these labels are records.
_CLOSING = lazy_regex(
    r"(?:本|当)?[月期季年](?:末|底)?(?:累计)?(?:结余|余额|结存)|期末(?:结余|余额|结存)|(?:结转|转入?|转到|过)(?:下|次)[月期季年]"
)
# A total after any name, such as 二组小计 (Group 2 subtotal), or a count, such as 共12户 (12 households).
_ANY_TOTAL = lazy_regex(
    r".{1,12}(?:小计|合计|总计|共计)(?:\(.*\))?:?|(?:以上|合计|总计|共计|总共|共):?[0-9]+(?:人|户|名|笔|项|件|份|亩).*"
)
_DASHES = ("-", "--", "—", "——", "–")
_FOOTER_CELLS = 3
_LONGEST_NAME = 8
_EXAMPLE = lazy_regex(r"\(?(?:示例|样例|填写示例|例)\)?(?:行|[:].*)?|Examplerow:.*")
_NOTE = lazy_regex(r"(?:注|备注|说明|附注|附|填表说明|编制说明)[:0-9]|※")
# Words by which a note speaks of the rows below it.
POINTS_DOWN = lazy_regex("^附|[以如]下|下[列面]")
_CAPTION = lazy_regex(
    r"(?:[一二三四五六七八九十]{1,2}|[0-9]{1,2})[、.]?(?:[^0-9:]{0,6})(?:收入|支出|开支|部分|情况|补贴|类):?|\((?:[一二三四五六七八九十]{1,2})\)[^0-9:]{1,10}"
)
_INCOME_OR_EXPENSE_CAPTION = lazy_regex(
    r"(?:\(?[一二三四五1-5][、.)]\)?)?(?:本[月期])?总?(?:收入|支出|开支)(?:部分|情况|明细|项目|类)?:?"
)
_NUMERAL = lazy_regex(r"\(?[一二三四五][、.)]?")
_PAGE = lazy_regex(r"第[0-9]+页(?:[,，]?共[0-9]+页)?|[0-9]+/[0-9]+页|-[0-9]+-")


_NOTHING_TO_REPORT = lazy_regex(
    r"\(?(?:本|当|该|此)?(?:村|社区)?(?:本|当|该)?(?:期|月份?|季度?|年度?|半年)?(?:暂时?|均|都)?(?:无|没有)"
    r"(?:(?:任何|新增|新的|此项|该项|相关|财务|集体|发生|产生)*"
    r"(?:收支|收入|支出|补贴|发放|业务|内容|变化|变动|记录|数据|发生额?|事项|情况|账目|资金|往来|和|、|及|与|的)*)?\)?[。.]?"
)
# 冲 (offset) or 退 (return) alone is not enough: both occur in words such as 冲洗 (rinse) and 退役 (veteran).
_REVERSAL = lazy_regex("冲[销减回正账帐红转抵多]|红[字冲]|[多错误重]记|记[错重多]")
_END_MARK = lazy_regex("(?:本页)?以下(?:[为為均]?空白?|[无無](?:[内內]容|正文|记录|数据)?)|nothingfollows")
# Every total, balance, footer and end mark that the patterns above find in a row's later cells has one of
# these. They are single characters, because a form may space its words out.
_SUMMARY_TRACE = lazy_regex("[计页余存下次:]|(?i:ollows)")
_MOST_CAPTION_CELLS = 2


def is_ordinary_row(cells: Sequence[Cell]) -> bool:
    """Return whether a row is plainly a record: it starts with a date or a number, and has no summary's word.

    This is a cheap test that most records pass. A row that fails it may be a record too.
    """
    texts = [cell.text for cell in cells if not cell.is_blank]
    if len(texts) <= _MOST_CAPTION_CELLS or not "0" <= texts[0][:1] <= "9":
        return False
    words = unicodedata.normalize("NFKC", "".join(texts))
    return not _SUMMARY_TRACE.search(words) and not words.isdigit()


def is_end_mark(texts: Iterable[str]) -> bool:
    """Return whether the texts of a row only say that no entry follows. Forms space or rule the words out."""
    words = "".join(dict.fromkeys(texts))
    return _END_MARK.fullmatch("".join(filter(str.isalnum, words)).lower()) is not None


def says_reversal(text: str) -> bool:
    """Return whether a text says that its ledger entry reverses an earlier one."""
    return _REVERSAL.search(text) is not None


def says_nothing(cells: Sequence[Cell]) -> bool:
    """Return whether a row only declares an empty period: 本月无收支 (no transactions this month)."""
    filled = [cell for cell in cells if not cell.is_blank and normalise_label(cell.text) not in _DASHES]
    texts = [normalise_label(cell.text) for cell in filled if cell.kind is Kind.TEXT]
    if not texts or any(cell.number for cell in filled):
        return False
    return all(_NOTHING_TO_REPORT.fullmatch(text) for text in texts)


def is_signature(row: Sequence[Cell]) -> bool:
    """Return whether a row is a signature line, with only the signing body, its seal or a date."""
    filled = [cell for cell in row if not cell.is_blank]
    return all(cell.kind is Kind.DAY or SIGNATURE.fullmatch(normalise_label(cell.text)) for cell in filled)


@lru_cache(maxsize=1024)
def is_total(text: str) -> bool:
    """Return whether a text is just a total's label, such as 合计 (total) or 小计 (subtotal).

    A label that carries a sum from one page to the next, such as 承前页 (brought forward), counts too.
    """
    words = normalise_label(text)
    return len(words) <= 16 and bool(_TOTAL.fullmatch(words) or _PAGE_CARRY_OVER.fullmatch(words))


def is_carried(word: str) -> bool:
    """Return whether a label means "brought forward" or "carried forward" between pages."""
    return _PAGE_CARRY_OVER.fullmatch(word) is not None


def total_word(cells: Sequence[Cell]) -> str:
    """Return the label that marks a row as a total, a subtotal or a page carry-over, or ""."""
    for cell in cells:
        if cell.kind is Kind.TEXT and is_total(cell.text) and not _is_remark(cell, cells):
            return normalise_label(cell.text)
    first = next((cell for cell in cells if not cell.is_blank), None)
    if first is not None and first.kind is Kind.TEXT:
        words = normalise_label(first.text)
        if _AMOUNT_IN_WORDS.fullmatch(words):
            return _TOTAL_IN_WORDS
        # A label with a verb, such as 付1-9月电费合计 (paid total electricity, January to September), is a
        # payment.
        if _ANY_TOTAL.fullmatch(words) and not side_by_verb(words):
            return words
    return ""


def _is_remark(cell: Cell, cells: Sequence[Cell]) -> bool:
    """Return whether the word "total" is only a remark, after a data row's number, text and amount."""
    before = [other for other in takewhile(lambda other: other is not cell, cells) if not other.is_blank]
    is_numbered = len(before) > 2 and before[0].text.strip()[:1].isdigit()
    has_text = any(other.kind is Kind.TEXT and read_amount(other.text) is None for other in before[1:])
    return is_numbered and has_text and any(read_amount(other.text) for other in before[2:])


def closing_word(cells: Sequence[Cell]) -> str:
    """Return a row's closing-balance label, such as 本月结余 (this month's balance), or "" if it has none."""
    texts = [normalise_label(cell.text) for cell in cells if cell.kind is Kind.TEXT]
    return next(filter(_CLOSING.fullmatch, texts), "")


def shown_total(word: str) -> str:
    """Return a total's label for use in a message, without any prefix that may be a person's name."""
    if (
        _TOTAL.fullmatch(word)
        or _CLOSING.fullmatch(word)
        or _PAGE_CARRY_OVER.fullmatch(word)
        or word == _TOTAL_IN_WORDS
    ):
        return word
    return next((kind for kind in ("小计", "合计", "总计", "共计") if kind in word), "")


def is_empty(cells: Sequence[Cell]) -> bool:
    """Return whether all cells of a row are empty or hold a dash, which formulas show for no value."""
    return all(cell.is_blank or normalise_label(cell.text) in _DASHES for cell in cells)


def role_of(cells: Sequence[Cell], headed: int, kept_totals: Collection[str]) -> RowKind:
    """Return the kind of a row in a table of ``headed`` columns; ``kept_totals`` count as records."""
    filled = [cell for cell in cells if not cell.is_blank]
    if is_empty(filled):
        return RowKind.BLANK
    word = total_word(cells)
    if word and word not in kept_totals:
        return RowKind.TOTAL
    first = filled[0]
    if first.kind is not Kind.TEXT:
        return RowKind.LONE if len(filled) == 1 and first.kind is Kind.DAY and headed > 2 else RowKind.RECORD
    words = normalise_label(first.text)
    labelled = sum(1 for cell in filled if is_footer(cell.text))
    if labelled and (len(filled) <= _FOOTER_CELLS or 2 * labelled >= len(filled)):
        return RowKind.FOOTER
    if _EXAMPLE.fullmatch(words):
        return RowKind.EXAMPLE
    if len(filled) > 1:
        return RowKind.RECORD
    if _NOTE.match(words):
        return RowKind.NOTE
    if _PAGE.fullmatch(words):
        return RowKind.PAGE
    if headed > 2 and (_CAPTION.fullmatch(words) or _INCOME_OR_EXPENSE_CAPTION.fullmatch(words)):
        return RowKind.CAPTION
    return RowKind.LONE if headed > 2 else RowKind.RECORD


def caption_side(row: Sequence[Cell]) -> str:
    """Return "income" or "expense" for a section heading such as 一、收入 (1. Income), else "".

    The heading may be followed by the section's sum.
    """
    filled = [cell for cell in row if not cell.is_blank]
    if len(filled) > 1 and _NUMERAL.fullmatch(normalise_label(filled[0].text)):
        del filled[0]
    if not filled or len(filled) > _MOST_CAPTION_CELLS or filled[0].kind is not Kind.TEXT:
        return ""
    words = normalise_label(filled[0].text)
    is_caption = _INCOME_OR_EXPENSE_CAPTION.fullmatch(words) or (
        len(filled) == 1 and _CAPTION.fullmatch(words)
    )
    if is_caption and all(read_amount(cell.text) for cell in filled[1:]):
        return side_in(words)
    return ""


def is_sentence(row: Sequence[Cell]) -> bool:
    """Return whether a row holds a single text that is too long to be a name, and so is probably a note."""
    texts = {normalise_label(cell.text) for cell in row if not cell.is_blank}
    return len(texts) == 1 and len(next(iter(texts))) > _LONGEST_NAME
