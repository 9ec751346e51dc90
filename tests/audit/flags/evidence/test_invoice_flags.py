"""What invoices say is held against the payments that they are attached to."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from generator.audit.flags.evidence import invoices as rules
from generator.audit.flags.evidence.overused_invoices import InvoiceOverused
from generator.audit.flags.find_flags import village_flags
from generator.audit.flags.payments.receipts import ReceiptTwice
from generator.core.values.flag import NotCompared
from generator.read.formats.invoices.invoice import Invoice
from generator.read.registers.invoice_file import invoice_content
from tests.support.counties import written
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties
from tests.support.invoices import NUMBER, OTHER

RULES = (
    ReceiptTwice,
    InvoiceOverused,
    rules.InvoiceShort,
    rules.InvoiceOtherBuyer,
    rules.InvoiceOtherSeller,
    rules.InvoiceLate,
    rules.InvoiceInDoubt,
)
ONE = Invoice(NUMBER, date(2026, 1, 5), Decimal(1000), None, "东山镇xi村村民委员会")
READ = {
    "a": ONE,
    "b": ONE._replace(buyer=""),  # another scan
    "c": ONE._replace(number=OTHER, total=Decimal(500), buyer="xi股份经济合作社"),
    "d": ONE._replace(total=None, net=Decimal(1000)),
    "e": ONE._replace(buyer="xi村建材有限公司"),
    "3": ONE._replace(buyer="邻水县东山镇xi村村民委员会"),
    "4": ONE._replace(buyer="西山乡xi村股份经济合作社"),
    "5": ONE._replace(buyer="广西壮族自治区萍乡市示范县xi村村民委员会"),
    "f": ONE._replace(day=date(2026, 5, 20)),
    "2": ONE._replace(seller="示范大酒店"),
    "6": ONE._replace(seller="邻水县宏达建材有限公司"),
    "7": ONE._replace(number=OTHER, total=Decimal(-1000), is_red=True),
    "0": ONE._replace(number=OTHER, total=Decimal(500), buyer="xi村建材有限公司", day=None),
    "8": ONE._replace(number=OTHER, total=Decimal(300), day=date(2026, 9, 1), seller="示范大酒店"),
    "1": ONE._replace(total=None, doubts=("total",)),
}


def books(root: Path, *entries: str, slug: str = "xi"):
    """Return books of ``entries``: month, amount (below 0 an income), receipts, perhaps summary and payee."""
    rows, payees = [], []
    for entry in entries:
        month, amount, receipts, *words = entry.split(" ")
        summary, *payee = words or ["修水渠"]
        payees += (f"2026-{month}-1{len(rows)},,{amount},{payee_name},," for payee_name in payee)
        cell = "；".join(f"发票 sha256:{receipt * 64}" for receipt in receipts)
        money = f"其他收入,{amount[1:]}," if amount[0] == "-" else f"其他支出,,{amount}"
        rows.append(f"2026-{month}-1{len(rows)},{summary},{money},,{cell}")
    kept = invoice_content({key * 64: (invoice,) for key, invoice in READ.items()}).decode()
    written(root, "content/dong/township.yaml", 'name: 东山镇\ncode: "999901000000"\n')
    return books_of(
        root, ledger(*rows, end="2026-04"), private={"_invoices/a.csv": kept} | parties(*payees), slug=slug
    )


@pytest.mark.parametrize(
    ("entries", "expected"),
    [
        (["01 1000 a", "02 500 c"], []),
        (["01 1000 a", "03 1000 b"], ["overused finance/2026-03:3 1000.00"]),
        (["01 600 a", "03 400.01 b"], ["overused finance/2026-03:3 0.01"]),
        (["01 1000 a", "03 1000 a"], ["overused finance/2026-03:3 1000.00"]),
        (["01 600 a", "03 400 a"], []),
        (["01 1200 ac", "02 300 c"], []),
        (["01 500 c", "02 500 c", "03 100 ac"], ["overused finance/2026-02:3 500.00"]),
        (["01 500 ac", "02 1000 a"], []),
        (["01 800 c", "02 100 ac"], ["overused finance/2026-01:3 300.00"]),
        (["01 1300 a"], ["short finance/2026-01:3 300.00"]),
        (["01 1500 ab"], ["short finance/2026-01:3 500.00"]),
        (["01 1500 ac"], []),
        (["01 1300 a9"], []),
        (["01 1130 d"], []),
        (["01 1500 d"], ["short finance/2026-01:3 369.95"]),
        (["01 1000 e 代付材料款"], ["other-buyer finance/2026-01:3 1000.00"]),
        (["01 1000 3"], ["other-buyer finance/2026-01:3 1000.00"]),
        (["01 1000 4"], ["other-buyer finance/2026-01:3 1000.00"]),
        (["01 1000 5"], []),
        (["01 1000 e 代付材料款", "02 -1000  代收材料款"], []),
        (["01 1000 2 电脑 示范电脑公司"], ["other-seller finance/2026-01:3 1000.00"]),
        (["01 1000 2 会场费 示范酒店"], []),
        (["01 1000 2"], []),
        (["01 1000 6 水泥 宏达公司"], []),
        (["01 1000 7"], ["short finance/2026-01:3 1000.00"]),
        (["01 1000 a7"], ["short finance/2026-01:3 1000.00"]),
        (["01 1500 e0"], ["other-buyer finance/2026-01:3 1500.00"]),
        (["01 1000 f"], ["late finance/2026-01:3 1000.00"]),
        (
            ["01 1300 a8 电脑 示范电脑公司"],
            ["other-seller finance/2026-01:3 300.00", "late finance/2026-01:3 300.00"],
        ),
        (["01 500 f", "04 500 f"], []),
        (["01 1000 1"], ["in-doubt finance/2026-01:3 1000.00"]),
    ],
)
def test_a_trace_raises_one_flag_and_an_innocent_payment_none(
    tmp_path: Path, entries: list[str], expected: list[str]
):
    flags = village_flags(books(tmp_path, *entries)).flags

    summaries = [
        f"{f.name.removeprefix('invoice-')} finance/{f.rows[0].stem}:{f.rows[0].line} {f.amount:.2f}"
        for f in flags
        if f.name in {rule.name for rule in RULES}
    ]

    assert sorted(summaries) == sorted(expected)


def test_two_villages_may_share_an_invoice_up_to_its_amount(tmp_path: Path):
    rule, villages = (
        InvoiceOverused(),
        [books(tmp_path, "01 500 b", slug=slug) for slug in ("xi", "bei", "nan")],
    )
    facts = [fact for village in villages for fact in rule.facts(village)]

    files = [fact for village in villages for fact in ReceiptTwice().facts(village)]

    assert list(ReceiptTwice().compare(files, villages[0].config)) == []
    assert list(rule.compare(facts[:2], villages[0].config)) == []
    assert [flag.amount for flag in rule.compare(facts, villages[0].config)] == [500] * 3


def test_a_village_is_told_of_an_invoice_that_it_has(tmp_path: Path):
    rule, entries = InvoiceOverused(), {"xi": "01 900 b", "bei": "01 900 bc", "nan": "01 900 c"}
    villages = [books(tmp_path, entry, slug=slug) for slug, entry in entries.items()]

    flags = rule.compare([fact for village in villages for fact in rule.facts(village)], villages[0].config)

    messages = {flag.village: flag.message for flag in flags}
    assert NUMBER[-8:] in messages["xi"]
    assert OTHER[-8:] in messages["nan"]


def test_a_larger_invoice_on_a_third_payment_covers_none_of_two_villages_payments(tmp_path: Path):
    rule = InvoiceOverused()
    villages = [books(tmp_path, "01 500 c", "02 100 ac"), books(tmp_path, "01 500 c", slug="bei")]

    flags = rule.compare([fact for village in villages for fact in rule.facts(village)], villages[0].config)

    assert sorted((flag.village, flag.amount) for flag in flags if not isinstance(flag, NotCompared)) == [
        ("bei", 500),
        ("xi", 500),
    ]


@pytest.mark.parametrize(
    ("rule", "entries", "amount"),
    [(rules.InvoiceShort, ["01 1300 a9"], 300), (InvoiceOverused, ["01 700 1", "02 600 1"], 1300)],
)
def test_a_paper_of_unknown_amount_leaves_a_gap(tmp_path: Path, rule, entries, amount):
    assert [flag.gap.amount for flag in rule().find(books(tmp_path, *entries))] == [amount]


def test_one_overused_invoice_gives_one_flag_with_its_excess(tmp_path: Path):
    flags = village_flags(books(tmp_path, "01 600 a 购河沙", "02 700 a 购碎石")).flags

    assert [(flag.name, flag.amount, flag.joined) for flag in flags] == [
        ("invoice-overused", 300, ("receipt-twice",))
    ]


@pytest.mark.parametrize(("copies", "field"), [("26", "销售方"), ("af", "开票日期"), ("ab", "")])
def test_copies_of_one_invoice_on_two_payments_must_agree(tmp_path, copies, field):
    flags = rules.InvoiceInDoubt().find(books(tmp_path, f"01 600 {copies[0]}", f"03 400 {copies[1]}"))

    assert [(x.amount, len(x.rows), field in x.message) for x in flags] == (
        [(1000, 2, True)] if field else []
    )
