"""A closing covers no new money, and no debt, table or refund drops out without a word."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

from generator.audit.flags.examined_village import examine
from generator.audit.flags.find_flags import village_flags
from generator.audit.flags.flag_log import read_flag_log
from generator.audit.flags.land.missing_contracts import LetWithoutContract
from generator.audit.flags.land.unpaid_rent import UnpaidRent
from generator.audit.pages.visits import next_visits
from generator.audit.pages.worklist import gather_worklist
from generator.core.values.flag import NotCompared
from generator.read.folders.find_files import County
from tests.support.flags import money_tables
from tests.support.flags.books import AS_OF, books_of, ledger, raised
from tests.support.flags.officers import roster
from tests.support.flags.registers import subsidies, table

ORCHARD = {"标的": "南坡果园", "承包方": "黄小毛", "年租金": 10000, "约定付款日": "2026-06-30"}
OWED = ORCHARD | {"本年应收": 10000, "已收": 0, "欠收": 10000}
DEBT = {"对方": "黄小毛", "事由": "2025 年果园承包费", "应收": 10000, "已收": 0, "尚欠": 10000}
# These ask about a contract's terms, a thing, a project's total or a debt, which a later table only repeats.
CARRIED_ON = {
    ("let-without-contract", "resources"),
    ("long-cheap-lease", "contracts"),
    ("low-rent", "contracts"),
    ("officer-tenant", "contracts"),
    ("officer-builder", "projects"),
    ("project-payment-not-booked", "projects"),
    ("settlement-above-contract", "projects"),
    ("split-works", "projects"),
    ("start-before-tender", "projects"),
    ("unpaid-rent", "receivables"),
}


def reasons(rule, books) -> str:
    return "".join(flag.reason for flag in rule.find(books) if isinstance(flag, NotCompared))


def year_of(year: int) -> tuple[dict[str, str], dict[str, str]]:
    """Return public and private tables full of traces, which are the same in every year."""
    pond = {"标的": "鱼塘", "数量": 10, "计量单位": "亩", "承包方": "丁大河", "年租金": 8000}
    leases = (OWED, pond | {"已收": 8000}, pond, pond | {"年租金": 900})
    leases += ({"标的": "后山", "承包方": "甲青松", "期限": "40 年", "年租金": 1, "签订日": "2026-06-01"},)
    road = {"项目": "三组道路", "施工单位": "甲青松", "开工日": "2025-06-01", "预算": 60000, "合同价": 60000}
    late = road | {"结算价": 70000, "已付": 500, "开标日": "2025-07-01", "项目": "水渠"}
    files = table(f"contracts/{year}", *leases) | table(f"projects/{year}", road, road, late)
    files |= table(f"receivables/{year}", DEBT | {"对方": "戊小河", "约定日": "2025-06-30"})
    files |= table(f"resources/{year}", {"名称": "六组荒坡", "面积": 50, "经营方式": "对外承包"})
    files |= {f"special_funds/{year}Q1.csv": money_tables.fund(9000, 9000)}
    files |= {f"cadre_pay/{year}Q1.csv": money_tables.pay(1)}
    homes = (f"一组,田{name},5" for name in "一二三四五六七八九十甲乙丙丁戊己庚辛壬癸一")
    return files, subsidies(f"{year}Q2--farmland", *homes, "二组,李大,90", "二组,李二,50")


def test_only_a_matter_that_is_carried_on_keeps_its_closing_in_the_next_year_s_table(tmp_path: Path):
    paid = (f"{year}-03-05,误工补贴,误工补贴,,900" for year in (2025, 2026))
    files, lists, flags_by_step = ledger(*paid, start="2025-01") | roster(), {}, []
    for year in (2025, 2026):
        files, lists = files | year_of(year)[0], lists | year_of(year)[1]
        read = books_of(tmp_path, files, private=lists)
        resources = tuple(replace(r, findings=()) for r in read.package.resources)
        flags_by_step.append(
            village_flags(type(read)(replace(read.package, resources=resources), read.config, AS_OF))
        )
    closed = {(flag.id, flag.digest) for flag in flags_by_step[0].flags}
    newer = [flag for flag in flags_by_step[1].flags if any(row.stem.startswith("2026") for row in flag.rows)]
    kept = {(flag.name, flag.rows[0].item) for flag in newer if (flag.id, flag.digest) in closed}

    assert kept <= CARRIED_ON
    assert len(kept) > 6
    assert {"unpaid-rent", "income-not-booked", "fund-not-booked", "pay-above-table", "large-area"} <= {
        flag.name for flag in newer if (flag.id, flag.digest) not in closed
    }
    assert {flag.id for flag in flags_by_step[0].flags if flag.name == "unpaid-rent"} < {
        f.id for f in flags_by_step[1].flags
    }


def test_rent_that_fell_due_after_the_ledger_s_end_is_named_as_not_compared(tmp_path: Path):
    books = books_of(tmp_path, table("receivables/2025", DEBT | {"约定日": "2026-01-31"}))

    assert "第 001 号" in reasons(UnpaidRent(), books)


def test_a_table_that_is_due_and_missing_is_named_with_its_periods(tmp_path: Path):
    files = {f"cadre_pay/{stem}.csv": money_tables.pay(1) for stem in ("2025Q4", "2026Q1", "2026Q2")}
    books = books_of(tmp_path, files | ledger("2026-08-05,误工补贴,误工补贴,,900", end="2026-09"))
    notes = {(note.name, note.reason) for note in village_flags(books).not_compared}

    assert ("pay-above-table", "没有干部报酬与误工补贴（2026Q3），没有比对") in notes
    assert any(name == "fund-not-booked" and "2026Q1、2026Q2、2026Q3" in note for name, note in notes)


def test_a_contract_that_was_ended_in_an_earlier_year_covers_no_land(tmp_path: Path):
    files = table("resources/2026", {"名称": "南坡果园", "面积": 50, "经营方式": "对外承包"})
    files |= table("contracts/2025", ORCHARD | {"状态": "已终止"})
    files |= table("contracts/2026", ORCHARD | {"合同号": "2026-01", "标的": "门面"})

    assert raised(LetWithoutContract(), books_of(tmp_path, files)) == ["resources/2026:2 0.00"]


def test_a_visit_counts_no_flag_as_open_whose_state_is_unknown(tmp_path: Path):
    books = books_of(tmp_path, table("contracts/2026", OWED, OWED))
    county = County(villages=(books.village,), townships=(), findings=())
    worklist = gather_worklist(books.config, county, {"xi": examine(books)}, AS_OF, "")
    [visit] = next_visits(worklist, [books.village], worklist.questions)

    assert visit.reason.startswith("共列出 2 件事")
    assert "没有办结" not in visit.reason


def test_an_emptied_file_of_steps_is_pointed_out(tmp_path: Path):
    books = books_of(tmp_path, {}, private={"flags.csv": ""})

    assert "是空的" in "".join(read_flag_log(books.village, books.config, AS_OF).problems)
