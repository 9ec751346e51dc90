"""Pages and flags agree about which payments were cancelled."""

from __future__ import annotations

from random import Random

import pytest

from generator.check.cross_checks.village_books import Books
from generator.render.answers.ledger_payments import Payment, payments_of, standing
from generator.render.data.village_data import VillageData
from tests.support.pages.answers import text_of
from tests.support.pages.drawing import SmallCounty

pytestmark = pytest.mark.slow

HEADER = "日期,凭证号,摘要,类别,收入,支出,关联,备注"
OPENING = "2026-07-01,,上月结转,上月结转,900000,,,"
CATEGORIES = ("", "", "杂项甲", "杂项乙", "工程建设", "借出款")


def july(county: SmallCounty, *payments: tuple[str, str, int]) -> VillageData:
    rows = [
        f"2026-07-{day:02},,{label},{category},,{amount},,"
        for day, (label, category, amount) in enumerate(payments, 2)
    ]
    county.put("finance/2026-07.csv", "\n".join((HEADER, OPENING, *rows, "")))
    return county.book()


def listed(village: VillageData) -> list[Payment]:
    return payments_of(village, village.items["finance"])


@pytest.mark.parametrize("category", ["杂项甲", "工程建设"])
def test_a_payment_reversed_without_a_category_is_not_the_largest(county: SmallCounty, category: str):
    village = july(county, ("错记水渠", category, 32000), ("冲销", "", -32000), ("修水渠", category, 3200))
    (summary,) = village.summaries.values()

    home = text_of(county.site(), "")

    assert [entry.amount for entry in summary.largest.values()] == [3200]
    assert "修水渠" in home
    assert "错记水渠" not in home


def test_an_uncertain_reversal_is_mentioned_if_no_equal_payment_is_left(county: SmallCounty):
    village = july(county, ("修路", "杂项甲", 800), ("冲销", "杂项乙", -800))

    (payment,) = standing(listed(village))

    assert payment.marked(payment.label) == "修路（账上另有同样金额的退回或冲销）"


def write_random_ledgers(county: SmallCounty, random: Random) -> None:
    """Write three months of payments, some of which are reversed with or without citing their voucher."""
    paid: list[tuple[str, str, int]] = []
    for month in ("2026-07", "2026-08", "2026-09"):
        rows = [HEADER] if paid else [HEADER, OPENING]
        for day in range(10, 28):
            start = f"{month}-{day},记-{day}"
            remark = random.choice(("", "", "（合同 A1）", "（合同 A2）"))
            if paid and random.random() < 0.3:
                voucher, category, amount = random.choice(paid)
                category = random.choice((category, random.choice(CATEGORIES)))
                link = random.choice(("", "", voucher))
                rows.append(f"{start},冲销,{category},,{-amount},{link},{remark}")
            else:
                category = random.choice(CATEGORIES)
                amount = random.choice((800, random.randrange(100, 9000)))
                paid.append((f"凭证 {month} 记-{day}", category, amount))
                rows.append(f"{start},付款,{category},,{amount},,{remark}")
        county.put(f"finance/{month}.csv", "\n".join((*rows, "")))


def test_pages_and_flags_agree_about_what_was_cancelled(county: SmallCounty):
    random = Random(1)
    for _round in range(20):
        write_random_ledgers(county, random)
        village = county.book()
        checked = village.checked_village
        flagged = Books(checked.package, village.config, checked.as_of).ledger.net_entries

        for_flags = {(flag.row.resource.path, flag.row.index) for flag in flagged if not flag.amount}
        removed = {entry.place for entry in listed(village) if entry.is_reversed}
        uncertain = {entry.place for entry in listed(village) if entry.unplaced}

        assert for_flags
        assert removed | uncertain == for_flags
