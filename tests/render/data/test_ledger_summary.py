"""Accounts: per entity, never mixed, transfers counted on neither side."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from generator.render.data.ledger_summary import by_category, covered_until, sum_periods
from generator.subjects.finance.totals import EntityTotals
from tests.support.pages.drawing import SmallCounty, ledger

TWO_ENTITIES = ledger(
    "1,期初,村委会,银行,期初,,,1000.00",
    "1,期初,村委会,现金,期初,,,50.00",
    "1,期初,村集体,银行,期初,,,500.00",
    "3,取备用金,村委会,银行,内部转账,,200.00,800.00",
    "3,取备用金,村委会,现金,内部转账,200.00,,250.00",
    "5,收租金,村集体,银行,租赁收入,300.00,,800.00",
    "6,购纸张,村委会,现金,办公费,,30.50,219.50",
    "7,修水管,村集体,银行,维修养护,,120.00,680.00",
    "8,存回现金,村委会,现金,内部转账,,100.00,119.50",
)


def figures(accounts: tuple[EntityTotals, ...]) -> list[tuple[str, ...]]:
    return [
        (a.entity, str(a.opening), str(a.income), str(a.expense), str(a.moved), str(a.closing))
        for a in accounts
    ]


def test_each_entity_is_summed_separately_without_transfers(county: SmallCounty):
    county.put("finance/2026-09.csv", TWO_ENTITIES)
    (summary,) = county.book().summaries.values()

    assert figures(summary.accounts) == [
        ("村委会", "1050.00", "0", "30.50", "-100.00", "919.50"),
        ("村集体", "500.00", "300.00", "120.00", "0", "680.00"),
    ]
    assert (summary.income_count, summary.expense_count) == (1, 2)
    assert by_category([summary.expense_by], "村委会") == [("办公费", Decimal("30.50"))]
    assert by_category([summary.expense_by], "村集体") == [("维修养护", Decimal("120.00"))]
    assert {entity: entry.label for entity, entry in summary.largest.items()} == {
        "村委会": "购纸张",
        "村集体": "修水管",
    }


def test_the_total_rows_of_a_statement_are_not_added_to_what_they_total(books):
    for name in ("qingshi", "zhuyuan", "shiqiao", "hexin"):
        book = books[name]
        for resource in book.items["finance_summary"]:
            for account in book.summaries[resource.path].accounts:
                assert account.opening + account.money_in - account.money_out == account.closing


def test_a_quarter_s_statement_agrees_with_its_three_ledgers(books):
    book = books["qingshi"]
    for statement in book.items["finance_summary"]:
        months = [
            book.summaries[r.path]
            for r in book.items["finance"]
            if statement.period.start <= r.period.start <= statement.period.end
        ]

        assert len(months) == 3
        assert sum_periods(months) == book.summaries[statement.path].accounts


def test_every_account_of_the_sample_adds_up(books):
    for book in books.values():
        for summary in book.summaries.values():
            for a in summary.accounts:
                assert a.opening + a.income - a.expense + a.moved == a.closing, summary.resource.path


def test_over_time_keeps_the_first_opening_and_the_last_closing(books):
    book = books["hexin"]
    summaries = [book.summaries[r.path] for r in book.items["finance"]]

    for account in sum_periods(summaries):
        entity_accounts = [a for s in summaries for a in s.accounts if a.entity == account.entity]
        assert (account.opening, account.closing) == (entity_accounts[0].opening, entity_accounts[-1].closing)
        assert account.income == sum(a.income for a in entity_accounts)


def test_a_ledger_covers_its_whole_period_only_after_the_last_day(county: SmallCounty):
    county.put("finance/2026-09.csv", TWO_ENTITIES)
    (september,) = county.book().items["finance"]

    assert covered_until(september, date(2026, 9, 30)) == date(2026, 9, 8)
    assert covered_until(september, date(2026, 10, 1)) == date(2026, 9, 30)
