"""A statement is compared with the one book that has its account's money."""

from __future__ import annotations

import pytest

from generator.audit.bank.reconcile import missing_months, reconciliations
from generator.check.bank_marks.lines import Override, WhichBookError
from generator.check.bank_marks.standing_marks import reconciled_pages
from generator.importer.bank.take_statement import BroughtFile, take_statement
from tests.support.bank import export, export_rows
from tests.support.flags.bank_village import Village
from tests.support.flags.books import AS_OF
from tests.support.git.reminders import log_as_published


def ledger(month: int, *accounts: tuple[str, int, int]) -> dict[str, str]:
    """Return a month in which each account has a name, an opening balance and one payment."""
    text = "日期,摘要,主体,账户,收入,支出,结余\n"
    for name, opening, paid in accounts:
        text += f"2026-0{month}-01,上月结转,村集体,{name},,,{opening}\n"
        text += f"2026-0{month}-28,付{name}维修款,村集体,{name},,{paid},{opening - paid}\n"
    if not accounts[0][0]:
        text = text.replace("账户,", "").replace("村集体,,", "村集体,")
    return {f"finance/2026-0{month}.csv": text}


def bring(village: Village, month: int, opening: int, paid: int, book: str = "") -> list[tuple[str, bool]]:
    content = export(export_rows(opening, [(f"2026-0{month}-28", -paid, "转账")]))
    file = BroughtFile("流水.csv", content, book, [Override.WHOLE])
    results = village.write(take_statement(village.books(), file, AS_OF))
    return [(result.ledger.name, result.agrees) for result in results]


@pytest.fixture
def village(tmp_path) -> Village:
    return Village(tmp_path)


def test_one_statement_reconciles_its_own_account_and_no_other(village):
    village.files = ledger(1, ("基本户", 9000, 100), ("专户", 5000, 300), ("定期存款", 70000, 500))

    assert bring(village, 1, 5000, 300) == [("村集体 专户", True)]
    assert [page.entities for page in reconciled_pages(village.books()).values()] == [("村集体 专户",)]
    assert list(missing_months(village.books())) == ["村集体 基本户"]


def test_of_two_accounts_that_fit_one_is_chosen_once(village):
    village.files = ledger(1, ("基本户", 5000, 300), ("专户", 5000, 300))
    village.files |= ledger(2, ("基本户", 4700, 200), ("专户", 4700, 200))
    with pytest.raises(WhichBookError) as asked:
        bring(village, 1, 5000, 300)
    assert asked.value.choices == ("村集体 基本户", "村集体 专户")

    bring(village, 1, 5000, 300, "专户")

    assert bring(village, 2, 4700, 200) == [("村集体 专户", True)]


def test_a_ledger_without_accounts_is_confirmed_once(village):
    village.files = ledger(1, ("", 5000, 300)) | ledger(2, ("", 4700, 200))
    with pytest.raises(WhichBookError):
        bring(village, 1, 5000, 300)

    bring(village, 1, 5000, 300, "村集体")
    bring(village, 2, 4700, 200)

    assert village.marked() == ["2026-01", "2026-02"]


def test_a_payment_that_clears_after_its_account_was_renamed_is_matched(village):
    village.files = ledger(1, ("银行", 5000, 300)) | ledger(2, ("基本户", 4700, 200))
    moves = [("2026-02-02", -300, "转账"), ("2026-02-28", -200, "转账")]

    village.bring(export(export_rows(5000, moves), "起止日期：2026-01-01至2026-02-28"), Override.WHOLE)

    assert village.marked() == ["2026-01", "2026-02"]


def test_a_filed_statement_follows_a_correction_of_its_accounts_name(village):
    village.files = ledger(1, ("银行", 5000, 300))
    bring(village, 1, 5000, 300)

    village.files = ledger(1, ("基本户", 5000, 300), ("专户", 800, 50))

    assert [
        (reconciliation.entity, reconciliation.agrees) for reconciliation in reconciliations(village.books())
    ] == [("村集体 基本户", True)]


def test_a_mark_of_version_0_5_stands_although_the_names_are_now_kept(village):
    # That version read 基本户 as 银行, and so stored the mark of this ledger.
    village.files = ledger(1, ("银行", 5000, 300))
    bring(village, 1, 5000, 300)

    village.files = {path: text.replace(",银行,", ",基本户,") for path, text in village.files.items()}

    assert village.marked() == ["2026-01"]


def test_a_mark_of_version_0_5_for_two_files_stands(village):
    [second] = ledger(1, ("银行", 800, 50)).values()
    village.files = ledger(1, ("银行", 5000, 300))
    village.books()
    # Only an earlier release could publish two books of one name.
    (village.root / "content/dong/xi/finance/2026-01--2.csv").write_text(second, "utf-8")
    log_as_published(village.root)
    village.files["finance/2026-01--2.csv"] = second
    for opening, paid, number in ((5000, 300, "8" * 12), (800, 50, "9" * 12)):
        rows = export_rows(opening, [("2026-01-28", -paid, "转账")])
        village.bring(export(rows, number=number), Override.NEW_ACCOUNT, Override.WHOLE)

    village.files["finance/2026-01--2.csv"] = second.replace(",银行,", ",专户,")

    assert len(village.marked()) == 2
