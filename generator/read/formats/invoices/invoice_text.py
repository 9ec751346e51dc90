"""Reads an invoice from its QR code, and from the text of its page."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.look_alikes import without_look_alikes
from generator.read.formats.cells.numerals import read_sum
from generator.read.formats.invoices.invoice import Invoice, by_number, joined

# Version, kind, code, number, amount, day; then check code and checksum.
_CODE = lazy_regex(
    r"01,[0-9]{2},(?:[0-9]{0,12},([0-9]{20})|([0-9]{10}|[0-9]{12}),([0-9]{8})),([^,]*),([0-9]{8})(?:,.*)?"
)
# A fiscal receipt (财政电子票据): mark, version, code, number, check code, day, total.
_FISCAL_CODE = lazy_regex(r"CZ-EI-[0-9]{2},[^,]*,([0-9]{8}),([0-9]{10}),[^,]*,([0-9]{8}),([^,]*)(?:,.*)?")
# The address at which the tax platform hands the whole invoice to whoever scans it.
DOWNLOAD_CODE = lazy_regex(r"https?://[\w.-]+\.chinatax\.gov\.cn(?::[0-9]+)?/.*2_[0-9]{20}")
_AMOUNT = lazy_regex(r"-?(?:[0-9]{1,12}(?:\.[0-9]{1,2}0*)?|\.[0-9]{1,2})")
_DAY = lazy_regex(r"(20[0-9]{2})[-/年]?([0-9]{1,2})[-/月]?([0-9]{1,2})")
_SUM = r"(-?[0-9][0-9,]*\.[0-9]{2})"
# Not the 项目名称 or 工程名称 of a remark.
_NAME = lazy_regex(r"(?<![目程物务品户行位])名\s*称\s*:[ \t]*(.*?)(?=\t|名\s*称\s*:|$)", re.MULTILINE)
# The headings of the boxes run downwards, so one of their characters may follow a name.
_AFTER_NAME = lazy_regex(r"(?: [购买销售方信息密码区备注])+ *$|(?:销售方|购买方|统一社会|纳税人识别号).*")
_SELLER_ON_LEFT = lazy_regex(r"^销(?=[\t 名]).*[\t ]购(?=[\t 名]|$)", re.MULTILINE)
_LONGEST_NAME = 60


class PlacedText(NamedTuple):
    """A run of text that begins at ``left`` on the baseline ``top``, in letters of ``size``."""

    text: str
    left: float
    top: float
    size: float


def amount_in(text: str) -> Decimal | None:
    """Return the amount that ``text`` is, or None."""
    text = re.sub(",(?=[0-9]{3}(?![0-9]))", "", text).strip()
    return Decimal(text).quantize(Decimal("0.01")) if _AMOUNT.fullmatch(text) else None


def day_in(text: str) -> date | None:
    """Return the day with which ``text`` begins, or None."""
    match = _DAY.match(text.strip())
    try:
        return date(*map(int, match.groups())) if match else None
    except ValueError:
        return None


def name_in(text: str) -> str:
    """Return a party's name without spaces and long numbers; "" if any character of it cannot be read."""
    text = re.sub("[0-9][0-9Xx*-]{6,}", "", unicodedata.normalize("NFKC", without_look_alikes(text)))
    if re.search(r"[^\w\s()·•.,、。:;&/'\"“”《》\[\]【】—+-]", text):
        return ""
    name = re.sub(r"[^\w()·]", "", text).replace("()", "")
    return name[:_LONGEST_NAME] if len(name) > 1 else ""


def invoice_of_code(text: str) -> Invoice | None:
    """Return the invoice whose QR code says ``text``; the older code has only the amount without tax."""
    if fiscal := _FISCAL_CODE.fullmatch(text.strip()):
        return Invoice(f"{fiscal[1]}-{fiscal[2]}", day_in(fiscal[3]), total=amount_in(fiscal[4]))
    match = _CODE.fullmatch(text.strip())
    if match is None:
        return None
    number, code, serial, amount, day = match.groups()
    if number:
        return Invoice(number, day_in(day), total=amount_in(amount))
    return Invoice(f"{code}-{serial}", day_in(day), net=amount_in(amount))


def invoices_on_page(texts: Iterable[PlacedText], codes: Iterable[str]) -> tuple[Invoice, ...]:
    """Return the invoices that a page's text and its QR codes state."""
    printed = _printed(as_seen(texts))
    coded = [*filter(None, map(invoice_of_code, dict.fromkeys(codes)))]
    if len(coded) > 1:
        # Several invoices on one page: its text cannot be shared out among them.
        return by_number(coded)
    return (joined([*coded, *printed]),) if coded or printed else ()


def as_seen(texts: Iterable[PlacedText]) -> str:
    """Return a page as it is seen, with a tab for each gap: issuers draw labels and values apart."""
    rows: list[list[PlacedText]] = []
    for run in sorted(texts, key=lambda run: run.top):
        if not rows or run.top - rows[-1][0].top > run.size * 0.6:
            rows.append([])
        rows[-1].append(run)
    parts = []
    for row in rows:
        end = None
        last = dict[str, PlacedText]()
        for run in sorted(row, key=lambda run: run.left):
            # Text is made bold by drawing it again, a little to the side. A run at exactly the same
            # position is not such a copy: a PDF reader gives all characters of a phrase one position.
            twin = last.get(run.text, run)
            if twin != run and run.left - twin.left < run.size / 5:
                continue
            last[run.text] = run
            if end is None:
                parts.append("\n")
            elif run.left - end > run.size:
                parts.append("\t")
            parts.append(run.text)
            end = run.left + run.size * sum(0.5 if char.isascii() else 1 for char in run.text)
    return unicodedata.normalize("NFKC", "".join(parts))


def _printed(page: str) -> Sequence[Invoice]:
    packed = page.replace(" ", "").replace("\t", "")

    def after(pattern: str) -> str:
        match = re.search(pattern, packed, re.MULTILINE)
        return match[1] if match else ""

    # The labels mean invoice number, invoice code and, below, date of issue (开票日期).
    serial = after(r"发票号码:?([0-9]{20}|[0-9]{8})(?![0-9])")
    code = after(r"发票代码:?([0-9]{12}|[0-9]{10})")
    if len(serial) == 20:
        number = serial
    elif code and serial:
        number = f"{code}-{serial}"
    else:
        return ()
    # A list of invoices, or a form that quotes an invoice's number, is not an invoice.
    printed_numbers = set(re.findall(r"^.*?发票号码:?([0-9]+)", packed, re.MULTILINE))
    if "开票日期" not in packed or len(printed_numbers) > 1:
        return ()
    names = [name_in(_AFTER_NAME.sub("", name)) for name in _NAME.findall(page)]
    buyer, seller = names[:2] if len(names) > 1 else ("", "")
    is_seller_first = after("(购买方|销售方)(?:信息)?\n?名称") == "销售方"
    if _SELLER_ON_LEFT.search(page) or (is_seller_first and "购买方" in packed.partition("销售方")[2]):
        buyer, seller = seller, buyer
    # 价税合计 is the total with tax, which 小写 gives in digits and 大写 in words. 合计 is the net amount.
    total = amount_in(after(rf"小写\)?:?¥?{_SUM}") or after(rf"价税合计[^0-9\n-]*{_SUM}"))
    net = amount_in(after(rf"^合计¥{_SUM}"))
    printed = Invoice(
        number=number,
        day=day_in(after(r"开票日期:?(.*)")),
        total=total,
        net=net,
        buyer=buyer,
        seller=seller,
        doubts=(),
        is_red="销项负数" in packed,
    )
    words = after(r"价税合计\(大写\)[^\w\n]?([零壹贰叁肆伍陆柒捌玖拾佰仟万亿圆元角分整]+)(?:\(小写|¥|$)")
    return (printed, Invoice(number, total=read_sum(words) if words else None))
