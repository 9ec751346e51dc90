"""A bank's export is read, proved and matched with the ledger, or refused in one sentence."""

from __future__ import annotations

import io
from collections import Counter
from datetime import date
from decimal import Decimal

import openpyxl
import pytest
import xlwt

from generator._internal.audit.bank.reconcile import reconciliations
from generator._internal.audit.bank.sheets import sheets_html, sheets_of, sheets_text
from generator._internal.audit.flags.evidence.bank_statements import (
    BankBalanceDiffers,
    OnlyAtBank,
    OnlyInLedger,
)
from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.checks.bank_marks.lines import BankError, Override
from generator._internal.checks.bank_marks.standing_marks import reconciled_pages
from generator._internal.checks.books.named_party import is_other_seller
from generator._internal.formats.invoices.invoice import Invoice
from generator._internal.model.flag import Flag
from generator._internal.records.invoice_file import invoice_content
from tests.support.bank import NUMBER, PERSON, export, export_rows, made_up
from tests.support.flags.bank_village import OPENING, Village
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.officers import parties, roster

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

    assert PERSON not in str(refusal.value) and NUMBER[-6:] not in str(refusal.value)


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
    assert planted and not planted - left
    results = reconciliations(village.books())
    asked = {x for r in results for one in r.questions for match, _why in one.doubts for x in match}
    assert (left - planted).total() + len(asked) <= 0.02 * (len(truth.entries) + len(truth.moves))


def test_a_flagged_line_of_the_bank_is_not_taken_for_the_ledger_s_row_of_that_number(tmp_path):
    village = Village(tmp_path, *ENTRIES, end="2026-01")
    village.bring(export(export_rows(OPENING, [*MOVES, ("2026-01-15", "-4321.09", "取现")])))

    assert raised(OnlyAtBank(), village.books()) == ["finance/2026-01:5 4321.09"]
    assert "3 笔支出，共 4,662.40 元" in village_flags(village.books()).spot_check.sentence


def test_an_open_line_is_a_flag_once_the_next_month_is_overdue_and_stays_one_if_only_explained(tmp_path):
    village = Village(tmp_path, *ENTRIES, "2026-01-12,买水泥,工程建设,,800.00", end="2026-01")
    moves = [*MOVES, ("2026-01-15", "-4321.09", f"取现 {PERSON}")]
    (result,) = village.bring(export(export_rows(OPENING, moves)))

    assert raised(OnlyAtBank(), village.books(date(2026, 2, 20))) == []
    for rule, amount in ((OnlyAtBank(), Decimal("4321.09")), (OnlyInLedger(), 800)):
        notes = rule.find(village.books(date(2026, 2, 20)))
        assert [note.amount for note in notes if note.amount] == [amount]
    assert raised(OnlyAtBank(), village.books()) == ["finance/2026-01:5 4321.09"]
    assert raised(OnlyInLedger(), village.books()) == ["finance/2026-01:5 800.00"]
    assert PERSON not in repr(list(OnlyAtBank().find(village.books())))
    for text, words in (
        (NUMBER, "太短"),
        (f"转到定期账户{NUMBER}", "不要写账号"),
        (".", "太短"),
        ("好好好好", "太短"),
    ):
        with pytest.raises(BankError, match=words):
            village.explain(result.outstanding[0].reference, text)
    for item in result.outstanding:
        assert village.marked() == []
        village.explain(item.reference)

    assert raised(OnlyAtBank(), village.books()) == ["finance/2026-01:5 4321.09"]
    assert (raised(OnlyInLedger(), village.books()), village.marked()) == ([], ["2026-01"])
    [note] = (one for one in OnlyInLedger().find(village.books()) if one.amount)
    assert note.amount == 800 and "第 5 行" in note.reason


@pytest.mark.parametrize(("day", "expected"), [("2026-02-03", []), ("2026-02-04", [48650])])
def test_income_that_reached_the_bank_thirty_days_late_is_noted(tmp_path, day, expected):
    village = Village(tmp_path, *ENTRIES, "2026-01-05,收山林承包款,发包收入,48650.00,")
    rows = export_rows(OPENING, [*MOVES, (day, 48650, "山林承包款")])
    village.bring(export(rows, "查询日期：2026-01-01 至 2026-02-28"))

    notes = OnlyInLedger().find(village.books())
    assert [note.amount for note in notes if "才到银行" in note.reason] == expected


def test_money_that_was_taken_and_put_back_is_named_though_explained(village):
    rows = export_rows(OPENING, [*MOVES, ("2026-01-12", -900, "现金支取"), ("2026-01-25", 900, "存入")])
    january, _february = village.bring(export(rows, "查询日期：2026-01-01 至 2026-02-28"))
    for item in january.outstanding:
        village.explain(item.reference)

    [note] = OnlyAtBank().find(village.books())

    assert note.amount == 900 and "2026-01-12" in note.reason and "2026-01-25" in note.reason


@pytest.mark.parametrize(("back", "marked"), [(7, ["2026-01"]), (900, ["2026-01", "2026-02"])])
def test_an_explanation_holds_for_its_month_unless_the_lines_cancel(village, back, marked):
    moves = [("2026-01-12", -900, "现金支取"), ("2026-01-25", back, "存入")]
    rows = export_rows(OPENING, [*MOVES, *moves])
    january, _february = village.bring(export(rows, "查询日期：2026-01-01 至 2026-02-28"))

    for item in january.outstanding:
        village.explain(item.reference)
    assert village.marked() == marked
    for item in reconciliations(village.books())[1].outstanding:
        village.explain(item.reference)

    assert village.marked() == ["2026-01", "2026-02"]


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


def test_a_correction_of_a_cheque_from_before_the_first_statement_takes_the_mark_away(tmp_path):
    entries = ("2026-01-05,修水渠,维修养护,,{}", "2026-01-30,买水泥,工程建设,,{}")
    village = Village(tmp_path, *map(str.format, entries, (5650, 3000)))
    village.bring(export(export_rows(OPENING - 5650, [("2026-02-02", -3000, "")])), Override.WHOLE)
    assert village.marked() == ["2026-02"]

    village.files = ledger(*map(str.format, entries, (5560, 3090)), end="2026-02")

    assert village.marked() == []


@pytest.mark.parametrize(
    ("later", "end", "words", "is_likely"),
    [
        ([], "2026-01", "下个月的账还没有公开", False),
        ([], "2026-02", "也没有对得上的", False),
        (["2026-02-09,补记挖机费,工程建设,,3000.00"], "2026-02", "可能就是它", True),
    ],
)
def test_a_flag_says_of_the_next_month_s_ledger_only_what_is_known(tmp_path, later, end, words, is_likely):
    village = Village(tmp_path, *ENTRIES, *later, end=end)
    village.left([*MOVES, ("2026-01-24", -3000, "")])

    (flag,) = (one for one in OnlyAtBank().find(village.books()) if isinstance(one, Flag))

    assert words in flag.message and flag.is_likely == is_likely


def test_a_stored_statement_that_was_edited_is_not_believed(village, tmp_path):
    village.bring(export(ROWS))
    path = tmp_path / "content_private/dong/xi/_bank/2026-01--1.csv"
    path.write_bytes(path.read_bytes().replace(b"-312.40", b"-312.00"))

    with pytest.raises(BankError, match="被改动过"):
        reconciliations(village.books())


WORKS, WAGES = "付示范建筑公司工程款,工程建设,,48650.00", "付保洁员工资,环境卫生,,9000.00"


@pytest.mark.parametrize(
    ("entries", "moves", "agrees"),
    [
        ([WORKS], [(-48650, "工程款@东山县示范建筑工程有限公司")], True),
        ([WORKS], [(-48650, "工程款")], False),
        ([WORKS], [(-48650, "转账@赵*芳")], False),
        ([WORKS], [(-48650, f"转账@{NUMBER}/赵某")], False),
        ([WORKS], [(-48650, f"转账@{NUMBER}/示范建筑公司")], True),
        ([WORKS.replace("款", "款（从备用金列支）")], [(-48650, "现金支取@")], False),
        (["现金存入银行,其他收入,900.00,"], [(900, "租金@顺风商贸有限公司")], False),
        (["现金存入银行,其他收入,900.00,"], [(900, "现金存入")], True),
        ([WORKS], [(-48650, "工程款@示范大酒店")], False),
        ([WORKS], [(-18650, "工程款@示范建筑公司"), (-30000, "网银转账")], False),
        ([WORKS], [(-18650, "工程款@示范建筑公司"), (-30000, "工程款")], False),
        ([WORKS], [(-48650, "现金支取@")], False),
        (["提取备用金,其他支出,,900.00"], [(-900, "现金支取@")], True),
        (["提取备用金,其他支出,,900.00"], [(-900, "现金支取")], True),
        (["提取备用金,其他支出,,900.00"], [(-900, "支取@xi村股份经济合作社")], True),
        (["提取备用金,其他支出,,900.00"], [(-900, "转账@顺风商贸有限公司")], False),
        (["提取备用金,其他支出,,900.00"], [(-900, "转账支取")], False),
        (["付现金奖励,其他支出,,900.00"], [(-900, "转账")], True),
        *(
            ([WORKS], [(-48650, f"{word}@")], False)
            for word in ("卡取", "折取", "ａｔｍ", "柜面提款", "CWD", "现付")
        ),
        (["购宏达建材有限公司水泥,工程建设,,900.00"], [(-900, "借款")], False),
        (["付供电公司电费,水电费,,900.00"], [(-900, "@国网某省电力有限公司")], True),
        ([WAGES], [(-2000, "代发工资@钱某"), (-2000, "代发工资@孙某"), (-5000, "代发工资")], True),
        ([WAGES], [(-2000, "转钱某@钱某"), (-7000, "转孙某@孙某")], True),
        ([WAGES], [(-2000, "代发工资@钱某"), (-2000, "代发工资@孙某"), (-5000, "网银转账")], False),
        (["付绿化工程款,工程建设,,400.00", "冲销多收捐款,其他收入,400.00,"], [], False),
        (["付绿化工程款,工程建设,,400.00", "冲销买水泥,工程建设,,-400.00"], [], False),
        ([], [(-800, "转账"), (800, "退回@孙某")], False),
        (
            [WORKS, WORKS.replace("示范建筑", "宏远路桥")],
            [(-48650, "工程款@宏远路桥公司"), (-48650, "工程款@示范建筑公司")],
            True,
        ),
    ],
)
def test_equal_amounts_do_not_match_where_the_two_sides_say_different_things(
    tmp_path, entries, moves, agrees
):
    village = Village(tmp_path, *ENTRIES, *(f"2026-01-14,{entry}" for entry in entries))

    village.left([*MOVES, *(("2026-01-15", *move) for move in moves)])

    flags = raised(OnlyAtBank(), village.books()) + raised(OnlyInLedger(), village.books())
    assert (village.marked(), bool(flags)) == (["2026-01"] * agrees, not agrees)


def test_the_sheet_says_why_an_equal_amount_was_not_matched(tmp_path):
    village = Village(tmp_path, *ENTRIES, f"2026-01-14,{WORKS}")

    (sheet,) = sheets_of(
        village.bring(export(export_rows(OPENING, [*MOVES, ("2026-01-15", -48650, "")]))), ()
    )

    assert [item.state for item in sheet.items] == ["有金额相同的一笔，但银行的对方不是账上写的那一个"] * 2


def test_the_flags_say_why_an_equal_amount_was_not_matched(tmp_path):
    village = Village(tmp_path, *ENTRIES, f"2026-01-14,{WORKS}")

    village.bring(export(export_rows(OPENING, [*MOVES, ("2026-01-15", -48650, "")])))

    found = (one for rule in (OnlyAtBank(), OnlyInLedger()) for one in rule.find(village.books()))
    assert ["但银行的对方不是" in one.message for one in found if isinstance(one, Flag)] == [True, True]


def test_a_statement_that_does_not_join_questions_the_mark_before_it_and_takes_it_away(village):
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
def test_a_statement_with_other_words_or_parties_is_another_and_can_replace_the_first(tmp_path, words):
    village = Village(tmp_path, *ENTRIES, f"2026-01-14,{WORKS}")
    first, second = (
        export(export_rows(OPENING, [*MOVES, ("2026-01-15", -48650, said)]))
        for said in ("工程款@示范建筑公司", words)
    )
    village.bring(first)

    with pytest.raises(BankError, match="不一样"):
        village.bring(second)
    (sheet,) = sheets_of(village.bring(second, Override.REPLACE), ())

    assert village.marked() == []
    assert (
        sheet.verdict
        == "没有对平：银行有 1 笔没有对上，共 48,650.00 元；账上有 1 笔没有对上，共 48,650.00 元。"
    )


@pytest.mark.parametrize(
    "summary",
    [
        "购宏达建材有限公司水泥",
        "宏达建材有限公司砂石款",
        "付水泥款-宏达建材有限公司",
        "付水泥款（宏达建材有限公司）",
        "付9月水泥款给宏达公司",
        "三组道路硬化宏达公司水泥款",
        "付宏达建材水泥款",
        "付水泥款（永兴砂石厂、宏达建材有限公司）",
    ],
)
def test_a_firm_counts_wherever_a_summary_names_it(summary):
    names = ("示范县宏达建材有限公司", "示范县醉仙楼酒店有限公司", "周某")

    assert [is_other_seller(summary, "", name) for name in names] == [False, True, True]


@pytest.mark.parametrize(
    "summary",
    [
        "接待宏达公司考察餐费",
        "付去宏达公司车费",
        "茶叶加工厂电费",
        "支付酒店住宿费",
        "付修路建材款",
        "宏达公司门口清淤",
    ],
)
def test_a_firm_that_is_only_the_occasion_is_not_the_party(summary):
    assert not is_other_seller(summary, "", "示范县顺风商贸有限公司")


@pytest.mark.parametrize(
    ("entry", "moves"),
    [
        (WORKS, [(-48650, "工程款@东山镇财政所")]),
        (WORKS, [(-48650, "付示范建筑公司@")]),
        (WORKS, [(-48650, "转账@示*建筑公司")]),
        (WORKS, [(-48650, "转账@示范建材公司")]),
        (WAGES, [(-9000, "转账@鑫源烟酒店")]),
        ("付工程款（从备用金列支）,工程建设,,900.00", [(-900, "现金支取@")]),
        ("提取备用金,其他支出,,900.00", [(-900, "备用金")]),
        ("银行手续费,其他支出,,900.00", [(-900, "转账")]),
        ("存款利息,利息,900.00,", [(900, "租金@顺风商贸有限公司")]),
        ("", [(-800, "转账"), (800, "退回")]),
    ],
)
def test_a_match_that_the_bank_does_not_bear_out_waits_for_one_confirmation(tmp_path, entry, moves):
    village = Village(tmp_path, *ENTRIES, *[f"2026-01-14,{entry}"] * bool(entry))
    (sheet,) = sheets_of(
        village.bring(export(export_rows(OPENING, [*MOVES, *(("2026-01-15", *m) for m in moves)]))), ()
    )

    assert (sheet.verdict, village.marked()) == ("没有对平：1 处只有金额相同，还没有人确认。", [])
    assert PERSON not in repr(sheet)
    village.explain(sheet.questions[0].reference)
    assert village.marked() == ["2026-01"]


@pytest.mark.parametrize(
    ("headings", "cells", "verdict"),
    [
        (["收(付)方名称"], ["赵某"], "没有对上"),
        (["付款人名称", "收款人名称"], ["xi村村民委员会", "赵某"], "没有对上"),
        (["付款人名称", "收款人名称"], ["xi村村民委员会", "示范建筑公司"], "余额相符"),
        (["摘要", "现转标志"], ["转账", "现"], "没有对上"),
        (["Beneficiary"], ["赵某"], "还没有人确认"),
        (["Beneficiary"], ["示范建筑有限公司"], "余额相符"),
    ],
)
def test_every_column_is_evidence_whatever_its_heading(tmp_path, headings, cells, verdict):
    village = Village(tmp_path, f"2026-01-25,{WORKS}")
    rows = [[*SIGNED[0], *headings], ["2026-01-25", -48650, OPENING - 48650, *cells]]

    assert verdict in sheets_of(village.bring(as_csv(rows)), ())[0].verdict


def test_a_row_of_a_month_without_a_statement_is_only_a_likely_match(tmp_path):
    village = Village(tmp_path, *ENTRIES, "2026-02-02,买水泥,工程建设,,800.00")

    assert (village.left([*MOVES, ("2026-01-30", -800, "转账")]), village.marked()) == ([], [])
    assert next(OnlyAtBank().find(village.books())).reason == "村集体有 1 个月没有对账单，没有比对：2026-02"


def test_an_empty_account_is_missed_until_it_is_said_to_be_closed(village):
    village.bring(export(ROWS, "查询日期：2026-01-01 至 2026-02-28"))
    empty = export([], "查询日期：2026-01-01 至 2026-01-31", "期末余额：0.00", number="9" * 12)
    village.bring(empty, Override.NEW_ACCOUNT)

    sheet = sheets_of(reconciliations(village.books()), ())[1]
    assert (sheet.verdict, village.marked()) == ("没有对平：还缺尾号 9999 的账户的对账单。", ["2026-01"])
    village.explain(sheet.questions[0].reference, "一月底已销户")
    assert village.marked() == ["2026-01", "2026-02"]


def test_the_sheet_says_what_was_not_compared_and_a_later_payee_is_asked_about_at_once(tmp_path):
    village = Village(tmp_path, *ENTRIES, end="2026-01")
    (sheet,) = sheets_of(village.bring(export(ROWS)), ())
    assert "末尾缺不缺" in sheet.notes[0]

    village.name("2026-01-22,2750.00,示范建筑公司")

    books = village.books(date(2026, 2, 2))
    assert raised(OnlyAtBank(), books) == ["finance/2026-01:6 2750.00"]
    assert "网页上却还写着" in next(OnlyAtBank().find(books)).reason


FIRM = "示范县宏达建材有限公司"


def paid(root, summary, payee, parties, receipt=""):
    """Return a village that booked 9,000 yuan once, and its sheet; the bank paid ``parties`` alike."""
    village = Village(root, f"2026-01-25,{summary},工程建设,,9000.00,,{receipt}", end="2026-01")
    village.name(f"2026-01-25,9000.00,{payee}")
    moves = [("2026-01-25", -9000 // len(parties), f"转账@{party}") for party in parties]
    return village, sheets_of(village.bring(export(export_rows(OPENING, moves))), ())[0]


@pytest.mark.parametrize(
    ("summary", "payee", "parties"),
    [
        (f"付{FIRM}水泥款", "刘某", "刘某"),
        (f"付{FIRM}劳务报酬", "刘某", "刘某"),
        ("付永兴砂石厂砂石款", FIRM, FIRM),
        ("付水泥款", FIRM, "邻水县宏达建材有限公司"),
        ("付水泥款", FIRM, "示范县宏达建材经营部"),
        ("付水泥款", FIRM, "示范县宏达建材厂"),
        ("付水泥款", FIRM, "示范县宏达建材股份有限公司"),
        ("付水泥款", FIRM, f"{FIRM}工会委员会"),
        ("付水泥款", "宏达公司", f"{FIRM}邻水分公司"),
        ("付水泥款", "宏达公司", "宏达鑫建材有限公司"),
        ("付水泥款", "宏达建材有限公司", "新新宏达建材有限公司"),
        ("付水泥款", "宏达（四川）建材有限公司", "宏达（重庆）建材有限公司"),
        ("付工程款", "金龙建筑有限公司", "金龙建筑队"),
        ("付工程款", "示范县华安建筑有限公司", "示范县华安建筑劳务有限公司"),
        ("付租车费", "恒通汽车租赁公司", "示范县恒通汽车有限公司"),
        ("付水泥款", "宏达建材", "宏达建材运输有限公司"),
        ("付水泥款", "示范县宏达有限公司", FIRM),
        ("付工程款", "示范县建筑工程公司", "示范县鑫源建筑工程公司"),
        ("付材料款", "李某某", "李某某五金店"),
        ("付水泥款（永兴砂石厂、宏达建材有限公司）", "", FIRM),
        ("付征地补偿款", "孙某等12户", "孙某"),
        ("付征地补偿款（十二户）", "孙某", "孙某"),
        ("付征地补偿款（12户）", "", "孙某 钱某"),
        ("发养老保险补贴（12人）", "孙某", "孙某"),
        ("付务工费", "赵某、钱某、周某", "赵某"),
        ("付赵某、周某务工费", "赵某", "赵某"),
        ("发村干部报酬（5人）", "", "刘某"),
        ("发村干部报酬", "鑫源烟酒店", "鑫源烟酒店"),
        ("付务工费，见发放表", "刘某", "刘某"),
        ("银行手续费", "刘某", "刘某"),
    ],
)
def test_money_that_may_have_gone_to_another_earns_no_mark_unasked(tmp_path, summary, payee, parties):
    assert paid(tmp_path, summary, payee, parties.split())[0].marked() == []


@pytest.mark.parametrize(
    ("summary", "payee", "parties", "is_shown"),
    [
        ("付宏达公司水泥款", "宏达建材", FIRM, True),
        ("付水泥款", "示范宏达建材有限责任公司", FIRM, True),
        ("付水泥款", FIRM, f"某某省{FIRM}", True),
        ("付务工费（2人）", "赵某、钱某", "钱某 赵某", False),
        ("接待 8 人餐费", "赵某（小吃摊）", "赵某", True),
        ("付务工费（3人）", "赵某等3人", "钱某 赵某 周某", False),
        ("付保险公司保费", "", "示范财产保险股份有限公司", False),
        ("付水泥、石子款", "", "赵某", False),
        ("付水泥款", "", "东山镇财政所", False),
    ],
)
def test_an_honest_payment_is_marked_and_listed_unless_its_party_was_shown(
    tmp_path, summary, payee, parties, is_shown
):
    village, sheet = paid(tmp_path, summary, payee, parties.split())

    assert village.marked() == ["2026-01"]
    for shown in ("".join(sheets_text("xi", [sheet])), sheets_html("xi", [sheet])):
        assert ("1 处，共 9,000.00 元" in shown and summary in shown) != is_shown
        assert "赵某" not in shown


@pytest.mark.parametrize(("seller", "marked"), [(FIRM, ["2026-01"]), ("示范县宏达建材厂", [])])
def test_an_attached_invoice_must_be_from_whom_the_bank_paid(tmp_path, seller, marked):
    path = tmp_path / "content_private/dong/xi/_invoices/a.csv"
    path.parent.mkdir(parents=True)
    path.write_bytes(invoice_content({"a" * 64: (Invoice("1", seller=seller),)}))

    assert paid(tmp_path, "付水泥款", FIRM, [FIRM], f"发票 sha256:{'a' * 64}")[0].marked() == marked


def test_a_payment_that_is_the_total_of_a_pay_table_is_not_for_one_person(tmp_path):
    village = Village(tmp_path, "2026-01-25,发报酬,其他支出,,9000.00", end="2026-01")
    village.files["cadre_pay/2026Q1.csv"] = (
        "编号,主体,岗位,人数,标准,计算单位,数量,发放金额,标准依据,备注\n"
        "B01,村委会,主任,1,2000.00,月,3,6000.00,镇发 3 号,\n"
        "B02,村委会,委员,1,1000.00,月,3,3000.00,镇发 3 号,\n"
    )

    assert (village.left([("2026-01-25", -9000, "转账")]), village.marked()) == ([], [])


def test_a_hidden_party_is_not_called_the_bank_and_the_mark_counts_what_was_explained(tmp_path):
    village, sheet = paid(tmp_path, "付务工费", "赵某、钱某", ["赵某", "刘某"])
    (line,) = sheet.questions[0].lines
    assert line.count("个人，户名不显示") == 2 and "经手" not in line

    village.explain(sheet.questions[0].reference)

    assert [page.explained for page in reconciled_pages(village.books()).values()] == [1]


def test_a_payment_that_the_bank_reversed_is_listed(village):
    moves = [*MOVES, ("2026-01-12", -800, "转账"), ("2026-01-13", 800, "冲正")]

    (sheet,) = sheets_of(village.bring(export(export_rows(OPENING, moves))), ())

    assert "5 处，共 11,462.40 元" in sheet.unproved_text


def test_flags_on_an_equal_amount_in_the_next_month_name_each_other(tmp_path):
    village = Village(tmp_path, f"2026-01-28,{WORKS}")
    moves = [("2026-02-02", -48650, "转账")]
    village.bring(export(export_rows(OPENING, moves), "查询日期：2026-01-01 至 2026-02-28"), Override.WHOLE)

    found = (one for rule in (OnlyAtBank(), OnlyInLedger()) for one in rule.find(village.books()))
    at_bank, in_ledger = (one for one in found if isinstance(one, Flag))

    assert "2026-01-28 有金额相同的一笔，但银行的对方不是" in at_bank.message
    assert "2026-02-02 有金额相同的一笔，但银行的对方不是" in in_ledger.message
    assert "也没有" not in in_ledger.message
    assert len(at_bank.rows) == 2 and at_bank.rows == in_ledger.rows[::-1]


@pytest.mark.parametrize(
    ("rule", "payee", "party", "amount"),
    [(OnlyAtBank, FIRM, "东山镇财政所", 9000), (OnlyInLedger, "", "赵某", None)],
)
def test_a_match_on_the_amount_alone_is_named_with_row_and_money(tmp_path, rule, payee, party, amount):
    village, _sheet = paid(tmp_path, "付水泥款", payee, [party])

    [note] = rule().find(village.books())

    assert note.amount == amount and "第 3 行" in note.reason
    assert note.amount or "9,000.00 元" in note.reason


def test_money_that_went_out_and_came_back_is_named_though_it_is_called_a_reversal(village):
    village.left([*MOVES, ("2026-01-12", -800, "转账"), ("2026-01-13", 800, "冲正")])

    [note] = (one for one in OnlyAtBank().find(village.books()) if one.amount)

    assert note.amount == 800 and "2026-01-12" in note.reason


@pytest.mark.parametrize(("party", "is_said"), [("甲青松", True), (PERSON, False)])
def test_a_bank_line_to_an_officers_name_says_so_without_the_name(village, party, is_said):
    village.files |= roster()
    moves = [*MOVES[:3], ("2026-01-23", -2750, f"转账@{party}"), ("2026-01-15", -4380, f"转账@{party}")]
    village.bring(export(export_rows(OPENING, moves)))

    found = list(OnlyAtBank().find(village.books()))

    [flag] = (one for one in found if isinstance(one, Flag))
    notes = [one.amount for one in found if not isinstance(one, Flag) and "村干部" in one.reason]
    assert ("村干部" in flag.message, notes) == (is_said, [2750] if is_said else [])
    assert party not in repr(found)


def test_a_stale_payee_of_october_casts_no_doubt_on_a_bank_line_of_january(tmp_path):
    village = Village(tmp_path, *ENTRIES, end="2026-12")
    village.bring(export(export_rows(OPENING, [*MOVES, ("2026-01-15", -4380, "转账")])))
    books = books_of(tmp_path, village.files, private=parties("2026-10-11,招待费,2260,聚福酒楼,,"))

    assert [one.caveat for one in village_flags(books).flags if one.name == OnlyAtBank.name] == [""]


def only_at_bank(village, *moves) -> list[str]:
    village.bring(export(export_rows(OPENING, [*MOVES, *moves]), "查询日期：2026-01-01 至 2026-02-28"))
    return [one.message for one in OnlyAtBank().find(village.books()) if isinstance(one, Flag)]


def test_unbooked_interest_and_fees_are_given_by_direction(village):
    moves = ("2026-01-24", 900, "结息@"), ("2026-01-25", -870, "手续费@"), ("2026-01-26", -20, "手续费@")
    (message,) = only_at_bank(village, *moves)

    assert "收入 900.00 元" in message and "支出 890.00 元" in message and "1,790" not in message


def test_an_unbooked_payment_and_an_unbooked_receipt_of_one_amount_mention_each_other(village):
    paid, received = only_at_bank(village, ("2026-01-05", -20000, "转账"), ("2026-01-25", 20000, "转账"))

    assert "2026-01-25" in paid and "2026-01-05" in received


def test_unbooked_interest_and_fees_weigh_as_much_as_the_larger_direction(village):
    only_at_bank(village, ("2026-01-24", 900, "结息@"), ("2026-01-25", -870, "手续费@"))

    assert [one.amount for one in OnlyAtBank().find(village.books()) if isinstance(one, Flag)] == [900]


def on_officers(village, moves) -> list[Decimal | None]:
    village.files |= roster()
    village.left(moves)
    notes = [one for one in OnlyAtBank().find(village.books()) if not isinstance(one, Flag)]
    assert "甲青松" not in repr(notes)
    return [one.amount for one in notes if "村干部" in one.reason]


def test_a_reversed_line_to_an_officers_name_says_so(village):
    own = ("2026-01-12", -800, "转账@甲青松"), ("2026-01-13", 800, "冲正@甲青松")
    others = ("2026-01-14", -70, "转账"), ("2026-01-15", 70, "冲正")

    assert on_officers(village, [*MOVES, *own, *others]) == [800]


@pytest.mark.parametrize(
    ("entry", "amounts"), [("付保洁员工资,环境卫生", [3600]), ("付1月报酬,干部报酬", [])]
)
def test_anothers_wages_that_went_to_an_officers_name_say_so(tmp_path, entry, amounts):
    village = Village(tmp_path, f"2026-01-10,{entry},,3600.00")

    assert on_officers(village, [("2026-01-10", -3600, "工资@甲青松")]) == amounts


def test_an_income_that_was_struck_out_later_is_not_said_to_have_reached_the_bank(tmp_path):
    entries = "2026-01-10,收鱼塘款,其他收入,47060,", "2026-02-20,冲销1月10日鱼塘款,其他收入,-47060,"
    village = Village(tmp_path, *entries, "2026-01-28,电费,水电费,,31", "2026-02-27,电费,水电费,,32")
    moves = [("2026-01-28", -31, "电费@"), ("2026-02-27", -32, "电费@")]

    results = village.bring(export(export_rows(OPENING, moves)), Override.WHOLE)

    shown = "".join(sheets_text("xi", sheets_of(results, ())))
    assert "2026-02-20 账上冲销，银行没有这一笔" in shown and "已对上" not in shown
