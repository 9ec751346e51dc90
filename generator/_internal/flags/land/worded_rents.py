"""Quotes the words of a contract's row that may give it another rent than its figures do."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.village_books import Books
from generator._internal.flags.flagged_rows import quoted
from generator._internal.flags.land.leases import Lease
from generator._internal.flags.red_flag import RedFlag
from generator._internal.messages import _
from generator._internal.model.flag import NotCompared
from generator._internal.system.lazy_regex import lazy_regex

BESIDE_RENT = lazy_regex("押金|保证金|[定订]金|违约金")
_FOR_THE_TERM = lazy_regex("总[价额租]|共计|一次性?[付交缴收]|买断|趸")
_FIGURES = ("年租金", "单价", "合同总额", "本年应收", "已收", "欠收")


def worded_rents(red_flag: RedFlag, books: Books, leases: Iterable[Lease]) -> Iterator[NotCompared]:
    """Yield a note for each contract whose words speak of a total, or of a sum that no cell has."""
    reason = _("合同的租金是按表里的数算的；文字里另写着钱数、总价或一次付清，请读原话：「{words}」")
    for lease in leases:
        texts = [text for text in map(lease.row.text, ("标的", "期限", "备注")) if _tells_rent(lease, text)]
        if texts:
            words = quoted(books, "；".join(texts), [lease.row])
            yield from red_flag.unproved(books, reason.format(words=words), [(lease.row, None)])


def _tells_rent(lease: Lease, text: str) -> bool:
    quantity = lease.row.number("数量")
    known = [*map(lease.row.number, _FIGURES), lease.rent and quantity and round(lease.rent / quantity, 2)]
    for clause in (one for one in clauses_of(text) if not BESIDE_RENT.search(one)):
        if _FOR_THE_TERM.search(clause) and not lease.row.number("合同总额"):
            return True
        if set(sums_in(clause)).difference(known):
            return True
    return False
