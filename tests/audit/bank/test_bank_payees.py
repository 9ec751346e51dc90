"""What the bank and the invoices show of a payment reaches the red flags on persons and meals."""

from __future__ import annotations

import pytest

from generator.audit.flags.find_flags import village_flags
from generator.read.formats.invoices.invoice import Invoice
from generator.read.registers.invoice_file import invoice_content
from tests.support.counties import written
from tests.support.flags.bank_village import Village
from tests.support.flags.officers import roster
from tests.support.invoices import NUMBER

OFFICER, RECEIPT = "甲青松", f"发票 sha256:{'a' * 64}"


def looked_at(root, entries, moves=(), *, payee="", end="2026-03", since="2021-04-18", **invoice):
    """Return the flags by rule, and the notes; ``payee`` is that of the first entry."""
    village = Village(root, *entries, end=end)
    village.files |= roster(f"村民委员会,主任,{OFFICER},{since}", published=since)
    if payee:
        day, _summary, _category, income, expense = entries[0].split(",")[:5]
        village.name(f"{day},{income or expense},{payee}")
    if invoice:
        content = invoice_content({"a" * 64: (Invoice(NUMBER, **invoice),)})
        written(root, "content_private/dong/xi/_invoices/a.csv", content.decode())
    if moves:
        village.left(moves)
    flag_report = village_flags(village.books())
    assert not flag_report.failures
    assert OFFICER not in repr((flag_report.flags, flag_report.not_compared))
    return {flag.name: flag for flag in flag_report.flags}, flag_report.not_compared


@pytest.mark.parametrize(("name", "rule"), [(OFFICER, "officer-builder"), ("醉仙餐饮公司", "hospitality")])
@pytest.mark.parametrize("source", ["发票", "对账单"])
def test_a_name_that_only_the_bank_or_the_invoice_has_is_asked_about(tmp_path, name, rule, source):
    shown = {"seller": name} if source == "发票" else {"moves": [("2026-01-05", -4720, f"转账@{name}")]}
    flags, _notes = looked_at(tmp_path, [f"2026-01-05,购砂石,工程建设,,4720,,{RECEIPT}"], **shown)

    assert flags[rule].amount == 4720


@pytest.mark.parametrize(("seller", "is_asked"), [("晨光文具店", False), (OFFICER, True)])
def test_an_officer_may_be_repaid_for_a_shops_invoice_and_not_for_his_own(tmp_path, seller, is_asked):
    entries, moves = (
        [f"2026-01-05,购文具,办公费,,1720,,{RECEIPT}"],
        [("2026-01-05", -1720, f"转账@{OFFICER}")],
    )

    assert ("officer-builder" in looked_at(tmp_path, entries, moves, seller=seller)[0]) == is_asked


def test_an_officers_share_of_a_batch_does_not_make_him_its_payee(tmp_path):
    moves = [("2026-01-05", -3100, f"代发@{name}") for name in (OFFICER, "周某某")]

    assert "officer-builder" not in looked_at(tmp_path, ["2026-01-05,清淤劳务,维修养护,,6200"], moves)[0]


@pytest.mark.parametrize(("booked", "is_asked"), [(6, False), (7, True)])
def test_a_quarters_fees_may_be_booked_at_once(tmp_path, booked, is_asked):
    moves = [(f"2026-0{month}-25", -2, "短信服务费@") for month in (1, 2, 3)]

    assert (
        bool(looked_at(tmp_path, [f"2026-03-28,银行短信费,办公费,,{booked}"], moves, end="2026-05")[0])
        == is_asked
    )


def test_a_flag_keeps_its_id_when_the_bank_gives_another_party(tmp_path):
    first, second = (
        looked_at(tmp_path / name, [], [("2026-01-05", -4101, f"转账@{name}")])[0]["only-at-bank"]
        for name in ("孙丽", "周大海")
    )

    assert first.id == second.id
    assert first.digest != second.digest


def test_a_reversed_large_transfer_to_an_officer_is_questioned(tmp_path):
    moves = [("2026-01-05", -80000, f"转账@{OFFICER}"), ("2026-01-08", 80000, f"冲正@{OFFICER}")]

    assert looked_at(tmp_path, [], moves)[0]["only-at-bank"].amount == 80000
