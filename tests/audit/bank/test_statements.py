"""A bank's export is read, proved and matched with the ledger, or refused in one sentence."""

from __future__ import annotations

import io
from collections import Counter
from datetime import date
from decimal import Decimal

import openpyxl
import pytest
import xlwt

from generator.audit.bank.reconcile import reconciliations
from generator.audit.bank.sheets import sheets_of
from generator.audit.flags.evidence.bank_statements import (
    BankBalanceDiffers,
    OnlyAtBank,
    OnlyInLedger,
)
from generator.audit.flags.find_flags import village_flags
from generator.check.bank_marks.lines import BankError, Override
from generator.core.values.flag import Flag
from tests.support.bank import NUMBER, PERSON, export, export_rows, made_up
from tests.support.flags.bank_village import OPENING, Village
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.officers import parties

ENTRIES = (
    "2026-01-03,收鱼塘承包费,发包收入,6000.00,",
    "2026-01-09,保洁工资,环境卫生,,1600.00",
    "2026-01-18,路灯电费,水电费,,312.40",
    "2026-01-22,修水渠,维修养护,,2750.00",
)
MOVES = (
    ("2026-01-03", 6000, ""),
    ("2026-01-10", -1600, ""),
    ("2026-01-18", "-312.40", ""),
    ("2026-01-23", -2750, ""),
)
ROWS = export_rows(OPENING, MOVES)


@pytest.fixture
def village(tmp_path):
    return Village(tmp_path, *ENTRIES)


def table(heading, form):
    balances = [row.split(",")[3] for row in ROWS]
    return [heading, *(form(day, Decimal(x), b) for (day, x, _w), b in zip(MOVES, balances, strict=True))]


def as_xlsx(*sheets):
    book, file = openpyxl.Workbook(write_only=True), io.BytesIO()
    for rows in sheets:
        sheet = book.create_sheet()
        for row in rows:
            sheet.append(row)
    book.save(file)
    return file.getvalue()


def as_xls(rows):
    book, file = xlwt.Workbook(), io.BytesIO()
    sheet = book.add_sheet("明细")
    for number, row in enumerate(rows):
        for column, cell in enumerate(row):
            sheet.write(number, column, cell)
    book.save(file)
    return file.getvalue()


def as_csv(rows):
    return "\n".join(",".join(map(str, row)) for row in rows).encode()


@pytest.mark.parametrize(
    ("heading", "cells"),
    [
        (
            "Transaction Date,Amount (CNY),Running Balance",
            lambda day, amount, balance: [day, amount, balance],
        ),
        (
            "Date,Debit,Credit,Balance",
            lambda day, amount, balance: [day, max(-amount, 0), max(amount, 0), balance],
        ),
    ],
)
def test_a_statement_with_english_headings_is_read(village, heading, cells):
    (result,) = village.bring(as_csv(table(heading.split(","), cells)), Override.WHOLE)

    assert result.agrees


def test_a_mapping_takes_the_english_name_of_a_column(village):
    rows = table(["When", "Amount", "Left"], lambda day, amount, balance: [day, amount, balance])

    (result,) = village.bring(
        as_csv(rows), Override.WHOLE, columns={"When": "date", "Left": "Running balance"}
    )

    assert result.agrees


def test_an_english_heading_in_another_unit_is_not_read_as_yuan(village):
    rows = table(["Date", "Amount ('000)", "Balance"], lambda day, amount, balance: [day, amount, balance])

    with pytest.raises(BankError):
        village.bring(as_csv(rows), Override.WHOLE)


SIDES = table(
    ["记账日期", "借方", "贷方", "余额"], lambda d, x, b: [d, float(max(x, 0)), float(max(-x, 0)), float(b)]
)
SIGNED = table(["交易日期", "交易金额", "本次余额"], lambda d, x, b: [d.replace("-", ""), f"{x:+}", b])
FLAGGED = table(
    ["交易时间", "借贷标志", "发生额(元)", "余额"],
    lambda d, x, b: [f"{d} 09:10:00", "贷 Cr" if x > 0 else "借 Dr", abs(x), b],
)


@pytest.mark.parametrize(
    "content",
    [
        export(
            ROWS, "查询日期：2026-01-01 至 2026-01-31", "期初余额：5000000.00,币种：人民币元", "第1页/共1页"
        ),
        export([*ROWS[:2], "本页小计,1600.00,6000.00", *ROWS[2:], "合计,4662.40,6000.00"][::-1]),
        export(ROWS, "收入总金额,6000.00,收入总笔数,1", "支出总金额,4662.40,支出总笔数,3"),
        export(
            [*ROWS, "共 4 笔,账户余额：5001337.60", "1、如有疑问请在15日内致电95599"],
            "2026年1月,打印时间：2026-02-03 09:10:11,柜员号：0012,开户机构：3101",
        ),
        as_xlsx([["交易明细"], *SIDES]),
        as_xlsx(SIDES[:3], SIDES[3:]),
        as_xls([SIDES[0], *SIDES[:0:-1]]),
        as_csv(SIGNED),
        as_csv(FLAGGED),
    ],
    ids=[
        "titles",
        "newest first",
        "totals",
        "notes",
        "xlsx, 借 is income",
        "continued",
        "xls",
        "signed",
        "flagged",
    ],
)
def test_each_usual_export_of_a_sound_month_marks_it(village, content):
    village.bring(content)

    assert village.marked() == ["2026-01"]


@pytest.mark.parametrize(
    ("content", "words"),
    [
        (export(ROWS, holder="竹园村股份经济合作社"), "别的账户"),
        (export(export_rows(70, [("2026-01-05", 11, ""), ("2026-01-25", -9, "")])), "别的账户"),
        (export(ROWS[:2], "起始日期：20260101,结束日期：20260115"), "不是整月"),
        (export(ROWS, holder="xi村小学"), "别的账户"),
        (export(ROWS, "币种：美元"), "不是人民币"),
        (as_csv([[*SIGNED[0], "币种"], *([*row, "HKD"] for row in SIGNED[1:])]), "不是人民币"),
        (export(ROWS[:2]), "半个月"),
        (export(ROWS[1:]), "开头缺了一页"),
        (export(ROWS[1:], "期初余额：5000000.00"), "开头缺了一页"),
        (export(ROWS[:3], "期末余额：5001337.60"), "末尾缺了一页"),
        (export(ROWS[:3], "总笔数：4"), "缺了一页"),
        *(
            (export([*ROWS[:3], x]), "缺了一页")
            for x in ("共 4 笔", "合计4条记录", "借方 3 笔", "借方笔数：3")
        ),
        *((export(ROWS[:3], x), "缺第 2 页") for x in ("第1页 共2页", "共2页 第1页", "Page 1 of 2", "1/2")),
        *(
            (export([*ROWS[:3], x]), "第 7 行有一个数")
            for x in ("账户余额：5001337.60", "Records 4", "小计,4662.40")
        ),
        (export(ROWS, holder="邻水县xi村股份经济合作社"), "别的账户"),
        (export([*ROWS, "账号：999900001111", ROWS[0]]), "几个账户"),
        (export([ROWS[0], *ROWS[2:]]), "差 1,600.00 元：中间缺了一页"),
        (export(export_rows(OPENING, [*MOVES, ("2026-03-02", 5, "")])), "2026年3月的账还没有公开"),
        (as_csv(row[:2] for row in SIGNED), "没有余额"),
        (export([ROWS[0].replace("6000.00", PERSON, 1)]), "C4 格不是"),
        ("姓名,金额\n".encode(), "不像银行的对账单"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_bad_export_is_refused_with_its_cause_and_no_personal_value(village, content, words):
    with pytest.raises(BankError, match=words) as refusal:
        village.bring(content)

    assert PERSON not in str(refusal.value)
    assert NUMBER[-6:] not in str(refusal.value)


@pytest.mark.parametrize(
    "note",
    [
        "起止日期：2026年1月1日至1月25日",
        "起止日期：2026-01-01至01-25",
        "起止日期：20260101-0125",
        "查询期间：2026年1月1日-25日",
        "期间：1.1~1.25",
        "对账截止日：2026-01-23",
        "起始日期：2026-01-02",
        "起止日期：2026-01-01 至 2026-01-31,打印日期：2026-01-25 10:21:07",
        "导出时间：20260131102107",
        "2026/1/25 10:21",
        "打印日期：25/01/2026",
        "二〇二六年一月二十五日",
        "2026年1月上半月",
    ],
)
def test_a_day_within_the_month_that_a_statement_names_is_asked_about(village, note):
    content = export([*ROWS, "期末余额：5001337.60"], note)

    with pytest.raises(BankError, match="第 3 行写的日子") as refusal:
        village.bring(content)
    village.bring(content, Override.WHOLE)

    assert refusal.value.override is Override.WHOLE
    assert village.marked() == ["2026-01"]


@pytest.mark.parametrize(
    "note",
    [
        "起止日期：2026年1月1日至31日,打印日期：2026年2月1日",
        "起止日期：2026-01-01 00:00:00至01-31 23:59:59",
        "账单期间：202601,开户日期：2019-01-25,导出时间：20260203091011",
        "对账截止日：2026-01-31,请于2月15日前反馈",
        "查询时间,2026-01-01,2026-01-31",
    ],
)
def test_the_ends_of_the_month_and_days_outside_it_are_not_asked_about(village, note):
    village.bring(export(ROWS, note))

    assert village.marked() == ["2026-01"]


@pytest.mark.parametrize(
    "note",
    [
        "利　　率,0.35,账户状态,正常",
        "年息：0.35",
        "账户等级,7",
        "浮动比例：1.25,柜 台：0731",
        "期 初 余 额,5000000.00",
    ],
)
def test_what_the_head_says_of_the_account_is_no_missing_line(village, note):
    village.bring(export(ROWS, note))

    assert village.marked() == ["2026-01"]


@pytest.mark.parametrize(
    ("head", "foot"),
    [
        ("账面结存,77123.50", ""),
        ("明　　细,37", ""),
        ("说明：本表37笔", ""),
        ("流水,37,笔", ""),
        ("截止金额,人民币,77123.50", ""),
        ("77123.50", ""),
        ("", "轧差：77123.50"),
    ],
)
def test_a_figure_that_may_be_a_sum_or_a_count_is_asked_about(village, head, foot):
    with pytest.raises(BankError, match="有一个数，程序看不懂"):
        village.bring(export([*ROWS, foot], head))


def test_a_month_that_is_not_over_takes_no_statement(village):
    with pytest.raises(BankError, match="2026年1月还没有过完"):
        village.bring(export(ROWS), Override.WHOLE, today=date(2026, 1, 31))


def test_a_statement_is_taken_once_and_another_of_its_month_takes_the_mark_away(village):
    village.bring(export(ROWS))
    other = export(export_rows(OPENING, [*MOVES, ("2026-01-30", -900, "现金支取")]))

    for content, words in (
        (export(ROWS), "不用再交"),
        (other, "不一样"),
        (export(ROWS, number="9" * 12), "不是村集体以前"),
    ):
        with pytest.raises(BankError, match=words):
            village.bring(content)
    village.bring(other, Override.REPLACE)

    assert village.marked() == []


def test_two_accounts_of_one_entity_agree_together_despite_a_transfer_between_them(village):
    first = export_rows(OPENING - 9000, [*MOVES[:2], ("2026-01-20", -400, "转账@xi村股份经济合作社")])
    second = export_rows(9000, [*MOVES[2:], ("2026-01-20", 400, "转账@")])

    village.bring(export(first), Override.WHOLE)
    assert (village.marked(), raised(BankBalanceDiffers(), village.books())) == (
        [],
        ["finance/2026-01:0 9000.00"],
    )
    village.bring(export(second, number="9" * 12), Override.NEW_ACCOUNT)

    assert village.marked() == ["2026-01"]


@pytest.mark.parametrize(
    ("entries", "moves", "left"),
    [
        (["2026-01-30,买水泥,工程建设,,800.00"], [("2026-02-04", -800, "")], []),
        (["2026-02-02,买水泥,工程建设,,800.00"], [("2026-01-31", -800, "")], []),
        (["2026-02-20,一季度利息,利息,13.94,"], [("2026-01-21", "13.94", "结息")], []),
        (["2026-01-12,买水泥,工程建设,,800.00", "2026-01-25,冲销买水泥,工程建设,,-800.00"], [], []),
        (
            ["2026-01-12,买水泥,工程建设,,880.00", "2026-01-25,冲多记买水泥,工程建设,,-80.00"],
            [("2026-01-12", -800, "")],
            [],
        ),
        ([], [("2026-01-12", -800, "转账"), ("2026-01-13", 800, "冲正")], []),
        ([], [("2026-01-12", -800, "转账"), ("2026-01-14", 800, "存入")], [-800, 800]),
        (
            ["2026-01-12,买水泥,工程建设,,2000.00", "2026-01-15,音响,公益事业,,3000.00"],
            [("2026-01-14", -5000, "转账")],
            [-5000, -3000, -2000],
        ),
        (
            ["2026-01-12,买水泥,工程建设,,2000.00", "2026-01-12,音响,公益事业,,3000.00"],
            [("2026-01-12", -5000, "现金支取")],
            [-5000, -3000, -2000],
        ),
        (["2026-02-03,保洁工资,环境卫生,,1600.00"], [("2026-01-30", -1600, "转账")], [-1600]),
    ],
)
def test_habits_are_matched_and_coincidences_are_not(tmp_path, entries, moves, left):
    assert Village(tmp_path, *ENTRIES, *entries).left([*MOVES, *moves]) == left


def test_a_cheque_from_before_the_first_statement_explains_the_opening(tmp_path):
    village = Village(tmp_path, "2026-01-30,买水泥,工程建设,,800.00", "2026-02-09,电费,水电费,,61.20")

    assert village.left([("2026-02-03", -800, ""), ("2026-02-09", "-61.20", "")]) == []
    assert village.marked() == ["2026-02"]


@pytest.mark.parametrize(("count", "months", "equal"), [(300, 12, 0.1), (1200, 3, 0.1), (1200, 3, 0.9)])
def test_every_missing_or_invented_line_is_found_and_few_honest_ones_are_left(tmp_path, count, months, equal):
    truth = made_up(count, 36, months=months, equal=equal)

    village = Village(tmp_path, *truth.entries, end=f"2026-{months:02}")
    left = Counter(village.left(truth.moves))

    planted = Counter(truth.missing + truth.invented)
    assert planted
    assert not planted - left
    assert (left - planted).total() <= 0.02 * (len(truth.entries) + len(truth.moves))


def test_a_flagged_line_of_the_bank_is_not_taken_for_the_ledger_s_row_of_that_number(tmp_path):
    village = Village(tmp_path, *ENTRIES, end="2026-01")
    village.bring(export(export_rows(OPENING, [*MOVES, ("2026-01-15", "-4321.09", "取现")])))

    assert raised(OnlyAtBank(), village.books()) == ["finance/2026-01:5 4321.09"]
    assert "共 4,662.40 元" in village_flags(village.books()).spot_check.sentence


@pytest.mark.parametrize(("day", "expected"), [("2026-02-03", []), ("2026-02-04", [48650])])
def test_income_that_reached_the_bank_thirty_days_late_is_noted(tmp_path, day, expected):
    village = Village(tmp_path, *ENTRIES, "2026-01-05,收山林承包款,发包收入,48650.00,")
    rows = export_rows(OPENING, [*MOVES, (day, 48650, "山林承包款")])
    village.bring(export(rows, "查询日期：2026-01-01 至 2026-02-28"))

    notes = OnlyInLedger().find(village.books())
    assert [note.amount for note in notes if "才到银行" in note.reason] == expected


@pytest.mark.parametrize(
    ("old", "new", "marked"),
    [
        ("312.40", "312.50", []),
        ("修水渠", "修路", []),
        ("买水泥", "买砂石", ["2026-01"]),
        ("2026-02-02,买水泥", "2026-02-20,买水泥", []),
    ],
)
def test_a_correction_takes_away_the_marks_that_rest_on_it(tmp_path, old, new, marked):
    entries = (*ENTRIES, "2026-02-02,买水泥,工程建设,,800.00")
    village = Village(tmp_path, *entries)
    village.left([*MOVES, ("2026-01-31", -800, ""), ("2026-02-05", -7, ""), ("2026-02-05", 7, "冲正")])
    assert village.marked() == ["2026-01", "2026-02"]

    village.files = ledger(*(entry.replace(old, new) for entry in entries), end="2026-02")

    assert village.marked() == marked


def test_correcting_an_earlier_cheque_removes_the_reconciled_mark(tmp_path):
    entries = ("2026-01-05,修水渠,维修养护,,{}", "2026-01-30,买水泥,工程建设,,{}")
    village = Village(tmp_path, *map(str.format, entries, (5650, 3000)))
    village.bring(export(export_rows(OPENING - 5650, [("2026-02-02", -3000, "")])), Override.WHOLE)
    assert village.marked() == ["2026-02"]

    village.files = ledger(*map(str.format, entries, (5560, 3090)), end="2026-02")

    assert village.marked() == []


def test_a_stored_statement_that_was_edited_is_not_believed(village, tmp_path):
    village.bring(export(ROWS))
    path = tmp_path / "content_private/dong/xi/_bank/2026-01--1.csv"
    path.write_bytes(path.read_bytes().replace(b"-312.40", b"-312.00"))

    with pytest.raises(BankError, match="被改动过"):
        reconciliations(village.books())


WORKS = "付示范建筑公司工程款,工程建设,,48650.00"


def test_a_gap_between_statements_removes_the_reconciled_mark(village):
    village.bring(export(ROWS))
    february = export(export_rows(Decimal("4971337.60"), [("2026-02-25", 3, "结息")]))

    with pytest.raises(BankError, match="2026年1月的「已与银行对账」因此有疑问"):
        village.bring(february)
    village.bring(february, Override.WHOLE)

    assert village.marked() == []
    assert raised(BankBalanceDiffers(), village.books()) == ["finance/2026-02:0 30000.00"]


def test_a_statement_that_ends_early_must_state_its_range_or_be_vouched_for(tmp_path):
    village = Village(tmp_path, *ENTRIES[:2])

    with pytest.raises(BankError, match="没有写起止日期") as refusal:
        village.bring(export(ROWS[:2]))
    village.bring(export(ROWS[:2], "查询日期：2026-01-01 至 2026-01-31"))

    assert (refusal.value.override, village.marked()) == (Override.WHOLE, ["2026-01"])


@pytest.mark.parametrize(("payee", "payer"), [("周某", "钱某"), ("周某", "xi村股份经济合作社"), ("", "钱某")])
def test_lines_of_two_accounts_are_no_transfer_if_one_names_an_outsider(village, payee, payer):
    first = export_rows(OPENING - 9000, [*MOVES[:2], ("2026-01-20", -400, f"转账@{payee}")])
    second = export_rows(9000, [*MOVES[2:], ("2026-01-21", 400, f"转账@{payer}")])

    village.bring(export(first), Override.WHOLE)
    (result,) = village.bring(export(second, number="9" * 12), Override.NEW_ACCOUNT)

    assert ([item.line.amount for item in result.outstanding], village.marked()) == ([-400, 400], [])


@pytest.mark.parametrize("words", ["现金支取@示范建筑公司", "工程款@周某"])
def test_a_reworded_statement_is_accepted_only_as_a_replacement(tmp_path, words):
    village = Village(tmp_path, *ENTRIES, f"2026-01-14,{WORKS}")
    first, second = (
        export(export_rows(OPENING, [*MOVES, ("2026-01-15", -48650, description)]))
        for description in ("工程款@示范建筑公司", words)
    )
    village.bring(first)

    with pytest.raises(BankError, match="不一样"):
        village.bring(second)
    (sheet,) = sheets_of(village.bring(second, Override.REPLACE), ())

    assert sheet.verdict == "余额相符，1 个户名待核实。"


@pytest.mark.parametrize(
    ("headings", "cells", "verdict"),
    [
        (["收(付)方名称"], ["赵某"], "户名待核实"),
        (["付款人名称", "收款人名称"], ["xi村村民委员会", "赵某"], "户名待核实"),
        (["付款人名称", "收款人名称"], ["xi村村民委员会", "示范建筑公司"], "余额相符。"),
        (["摘要", "现转标志"], ["转账", "现"], "户名待核实"),
    ],
)
def test_the_other_party_and_cash_are_read_under_their_usual_headings(tmp_path, headings, cells, verdict):
    village = Village(tmp_path, f"2026-01-25,{WORKS}")
    rows = [[*SIGNED[0], *headings], ["2026-01-25", -48650, OPENING - 48650, *cells]]

    assert verdict in sheets_of(village.bring(as_csv(rows)), ())[0].verdict


def test_an_empty_account_is_missed_until_it_is_said_to_be_closed(village):
    village.bring(export(ROWS, "查询日期：2026-01-01 至 2026-02-28"))
    empty = export([], "查询日期：2026-01-01 至 2026-01-31", "期末余额：0.00", number="9" * 12)
    village.bring(empty, Override.NEW_ACCOUNT)

    sheet = sheets_of(reconciliations(village.books()), ())[1]
    assert (sheet.verdict, village.marked()) == (
        "还缺尾号 9999 的账户的对账单，这个月不下结论。",
        ["2026-01"],
    )
    village.explain(*sheet.closable, "一月底已销户")
    assert village.marked() == ["2026-01", "2026-02"]


def test_a_stale_payee_of_october_casts_no_doubt_on_a_bank_line_of_january(tmp_path):
    village = Village(tmp_path, *ENTRIES, end="2026-12")
    village.bring(export(export_rows(OPENING, [*MOVES, ("2026-01-15", -4380, "转账")])))
    books = books_of(tmp_path, village.files, private=parties("2026-10-11,招待费,2260,聚福酒楼,,"))

    assert [caveat.caveat for caveat in village_flags(books).flags if caveat.name == OnlyAtBank.name] == [""]


def only_at_bank(village, *moves) -> list[str]:
    village.bring(export(export_rows(OPENING, [*MOVES, *moves]), "查询日期：2026-01-01 至 2026-02-28"))
    return [flag.message for flag in OnlyAtBank().find(village.books()) if isinstance(flag, Flag)]


def test_unbooked_interest_and_fees_weigh_as_much_as_the_larger_direction(village):
    only_at_bank(village, ("2026-01-24", 900, "结息@"), ("2026-01-25", -870, "手续费@"))

    assert [flag.amount for flag in OnlyAtBank().find(village.books()) if isinstance(flag, Flag)] == [900]
