"""Money that is booked as moved between accounts must arrive in one."""

from __future__ import annotations

from decimal import Decimal

import pytest

from generator.audit.flags.payments.transfers import TransferUnmatched
from generator.core.values.flag import Flag
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties


def moves(*entries: str, end: str = "2026-06") -> dict[str, str]:
    """Return ledgers with transfers, each 月-日,摘要,账户,收入,支出."""
    files = ledger(start="2026-04", end=end)
    balances = {"银行": Decimal(5_000_000), "现金": Decimal(100_000)}
    for name, text in files.items():
        head, opening = text.splitlines()
        rows = [head]
        for account, balance in balances.items():
            cells = opening.split(",")
            cells[0], cells[5], cells[9] = f"{len(rows):03}", account, f"{balance:.2f}"
            rows.append(",".join(cells))
        for day, summary, account, income, expense in (entry.split(",") for entry in entries):
            if f"2026-{day[:2]}" in name:
                balances[account] += Decimal(income or 0) - Decimal(expense or 0)
                rows.append(
                    f"{len(rows):03},2026-{day},,{summary},村集体,{account},内部转账,"
                    f"{income},{expense},{balances[account]:.2f},,"
                )
        files[name] = "\n".join(rows) + "\n"
    return files


def transfer_flags(tmp_path, files, private=None):
    """Return what is raised as its kind, its amount and, of a flag, the number of its rows."""
    return [
        ("flag", flag.amount, len(flag.rows)) if isinstance(flag, Flag) else ("gap", flag.amount)
        for flag in TransferUnmatched().find(books_of(tmp_path, files, private=private))
    ]


CASES = {
    "cash that is drawn": (["05-05,提现,银行,,9000", "05-05,提现,现金,9000,"], []),
    "cash on its way at a month's end": (["04-30,存现,现金,,900", "05-06,存现,银行,900,"], []),
    "cash that is paid in in parts": (
        ["05-05,存现,现金,,900", "05-05,存现,银行,400,", "05-06,存现,银行,500,"],
        [],
    ),
    "between two accounts at the bank": (["05-05,转专户,银行,,900", "05-05,转专户,银行,900,"], []),
    "a slip that is reversed": (["04-12,提现,银行,,900", "06-01,冲销提现,银行,,-900"], []),
    "a payment": (["05-05,付广场工程款,银行,,45000"], [("flag", 45000, 1)]),
    "an income": (["05-05,收鱼塘承包费,银行,8000,"], [("flag", 8000, 1)]),
    "less arrives": (["05-05,提现,银行,,9000", "05-05,提现,现金,3000,"], [("flag", 6000, 2)]),
    "one arrival for two": (
        ["05-05,提现,银行,,900", "05-06,提现,现金,900,", "05-06,提现,银行,,900"],
        [("flag", 900, 1)],
    ),
    "taken and put back": (["05-05,转出,银行,,80000", "05-09,转回,银行,80000,"], [("flag", 80000, 2)]),
    "arrives weeks later": (["05-05,提现,银行,,900", "06-05,提现,现金,900,"], [("flag", 900, 2)]),
    "two in a year": (["04-15,提现,银行,,900", "06-05,提现,银行,,700"], [("flag", 1600, 2)]),
    "a fixed deposit": (["05-05,转存一年定期,银行,,50000"], [("gap", 50000)]),
    "the ledger's last days": (["06-28,存现,现金,,900"], [("gap", 900)]),
}


@pytest.mark.parametrize("case", CASES)
def test_a_transfer_without_its_other_half_is_flagged_or_a_gap(tmp_path, case):
    entries, expected = CASES[case]
    assert transfer_flags(tmp_path, moves(*entries)) == expected


@pytest.mark.parametrize(
    ("payee", "kind"),
    [("甲青松", "flag"), ("银行路烟酒店", "flag"), ("示范农商银行", "gap")],
)
def test_a_fixed_deposit_is_flagged_if_it_was_paid_to_a_person(tmp_path, payee, kind):
    private = parties(f"2026-05-05,转存定期,50000,{payee},,")
    assert [flag[0] for flag in transfer_flags(tmp_path, moves("05-05,转存定期,银行,,50000"), private)] == [
        kind
    ]
