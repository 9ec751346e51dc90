"""A rule that compares names or invoices says where the records have none."""

from __future__ import annotations

from generator.audit.flags.find_flags import village_flags
from generator.audit.flags.registry import RED_FLAGS
from tests.support.flags.books import books_of, ledger
from tests.support.flags.officers import parties, roster

PAID = ledger("2026-09-20,购水泥,维修养护,,830", "2026-10-18,购砂石,维修养护,,670")
SEPTEMBER, OCTOBER = (
    "2026-09-20,购水泥,830,鑫源建材,乙山,甲青松",
    "2026-10-18,购砂石,670,顺达砂场,乙山,甲青松",
)


def noted(root, files, words, *lines):
    flag_report = village_flags(books_of(root, files, private=parties(*lines)))
    return {
        omission.name: omission.reason for omission in flag_report.not_compared if words in omission.reason
    }


def test_the_rules_on_officers_say_that_there_is_no_roster(tmp_path):
    assert noted(tmp_path / "a", PAID, "干部名册").keys() >= {"officer-builder", "officer-debtor"}
    assert not noted(tmp_path / "b", PAID | roster(), "干部名册")


def test_a_payment_without_payee_or_approver_is_counted(tmp_path):
    assert noted(tmp_path, PAID, "（1 笔）", SEPTEMBER).keys() >= {"split-spending", "handler-approves"}


def test_a_ledger_is_told_of_missing_payees_only_if_some_are_missing(tmp_path):
    assert "split-spending" in noted(tmp_path / "a", PAID, "收款方")
    assert not noted(tmp_path / "b", PAID, "收款方", SEPTEMBER, OCTOBER)


def test_every_rule_on_invoices_says_that_none_was_read(tmp_path):
    assert noted(tmp_path, PAID, "电子发票").keys() == {
        rule.name for rule in RED_FLAGS if "invoice" in rule.name
    }


def test_the_rules_on_unbooked_money_say_that_a_ledger_has_no_table_beside_it(tmp_path):
    assert noted(tmp_path, PAID, "和账对照的表").keys() == {"income-not-booked", "fund-not-booked"}


def test_an_officer_in_a_second_column_of_payees_is_asked_about(tmp_path):
    named = {"finance/2026-03.parties.csv": "日期,金额,收款单位,领款人\n2026-03-05,7210,顺达施工队,甲青松\n"}
    books = books_of(tmp_path, ledger("2026-03-05,挡墙工程款,工程建设,,7210") | roster(), private=named)

    assert "officer-builder" in {flag.name for flag in village_flags(books).flags}
