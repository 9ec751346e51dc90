"""Quotes the words of a contract's row that may give it another rent than its figures do."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal

from generator._internal.audit.flags.flagged_rows import quoted
from generator._internal.audit.flags.land.leases import Lease
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.phrases.written_sums import in_figures
from generator._internal.checks.books.village_books import Books
from generator._internal.messages import _
from generator._internal.model.flag import NotCompared
from generator._internal.system.lazy_regex import lazy_regex

BESIDE_RENT = lazy_regex("押金|保证金|[定订]金|违约金")
_FOR_THE_TERM = lazy_regex("总[价额租]|[共合总]计|年.*共|共.*年.*[租费]|一次性?[付交缴收]|买断|趸")
# Also a figure without its unit, unless it counts something else or is part of a day or a key.
_MONEY = lazy_regex(
    r"[\d?]元|(?<![\d.\-〔\[(])(?!(?:19|20)\d\d(?!\d))\d{3,}+(?![.\d]*[-年号亩平㎡米个间株棵台斤吨户人])"
)
_ONE_FIGURE = lazy_regex(
    "(?:(?P<yearly>每?年(?:租金|承包费)?|(?:租金|承包费)每年)|(?P<price>(?:每年)?每(?:亩|平方米|间)(?:每年)?(?:租金)?)"
    "|(?P<total>(?:合同)?总[价额])|(?P<column>本年应收|已收|欠收)"
    rf"|[另已]?[收交]?(?:履约)?(?:{BESIDE_RENT.pattern}))[为:]?(?P<figure>\d+(?:\.\d+)?)元整?"
)


def worded_rents(red_flag: RedFlag, books: Books, leases: Iterable[Lease]) -> Iterator[NotCompared]:
    """Yield a note for each contract whose words speak of a total, or of any sum but plainly a cell's."""
    reason = _("合同的租金是按表里的数算的；文字里另写着钱数、总价或一次付清，请读原话：「{words}」")
    for lease in leases:
        texts = [text for text in map(lease.row.text, ("标的", "期限", "备注")) if _tells_rent(lease, text)]
        if texts:
            words = quoted(books, "；".join(texts), [lease.row])
            yield from red_flag.unproved(books, reason.format(words=words), [(lease.row, None)])


def _tells_rent(lease: Lease, text: str) -> bool:
    return any(
        (_FOR_THE_TERM.search(clause) or _MONEY.search(clause)) and not _repeats_cell(lease, clause)
        for clause in map(in_figures, clauses_of(text))
    )


def _repeats_cell(lease: Lease, clause: str) -> bool:
    """Return whether a clause says nothing but a deposit, or one of the row's figures by its own name."""
    match = _ONE_FIGURE.fullmatch(clause)
    if not match:
        return False
    row, figure = lease.row, Decimal(match["figure"])
    if match["yearly"]:
        return figure == lease.rent
    if match["price"]:
        quantity = row.number("数量")
        return figure in (row.number("单价"), lease.rent and quantity and round(lease.rent / quantity, 2))
    if match["total"]:
        return figure == row.number("合同总额") != row.number("年租金")
    return not match["column"] or figure == row.number(match["column"])
