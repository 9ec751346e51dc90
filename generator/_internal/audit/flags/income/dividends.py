"""The red flag on dividends that differ from the plan."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator._internal.audit.flags.income.sum_flag import SumFlag, is_listed_as_owed
from generator._internal.checks.books.booked_sums import BookedSum, booked_sums
from generator._internal.checks.books.village_books import LEDGER, Books
from generator._internal.messages import N_
from generator._internal.model.flag import Flag, NotCompared
from generator._internal.model.table import ZERO


class DividendDiffers(SumFlag):
    """The ledger paid another dividend than was decided."""

    name = "dividend-differs"
    kind = N_("分红和账不符")
    title = N_("账上发的分红，和分配方案不一样")
    question = N_("分红实际发了多少，发给了谁？")
    rule = N_(
        "账上的分红比分配方案多 {least} 元以上。"
        "或者开始发放两个月以后（没有写发放日的，通过半年以后）还少这么多，债权债务表里也没有这个数的应付款。"
    )
    example = N_(
        "4 月开始发的分红，到年底还没有发完。「成员分配」50,000.00 元，账上有 42,000.00 元，少 8,000.00 元。"
    )
    why = N_("多发的没有经过成员同意，少发的可能被截留了。")
    innocent = N_("补发往年的分红；有的成员还没有领；由乡镇代发。")
    look_at = N_("分红的签领表和银行代发清单。")
    needs = (LEDGER, "distribution")
    also_reads = ("debts",)
    tables = ("distribution",)

    def find(self, books: Books) -> Iterator[Flag | NotCompared]:
        """Yield a flag for each plan of which less or more was paid."""
        yield from super().find(books)
        for one in booked_sums(books, "distribution"):
            yield from self.exceeding(books, one, one.stated.column, one.stated.amount)

    def excused(self, books: Books, one: BookedSum) -> Decimal:
        """Return all that is missing if it is not yet due, or on record as owed."""
        return one.missing if one.stated.until > books.as_of or is_listed_as_owed(books, one) else ZERO
