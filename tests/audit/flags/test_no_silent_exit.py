"""A row that has a rule's trace raises a flag or is listed, whatever speaks for it."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.other_payees import PaidToOther
from generator._internal.audit.flags.income.overpaid import DebtDiffers, DividendDiffers, ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import IncomeNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease
from generator._internal.audit.flags.land.missing_contracts import LetWithoutContract
from generator._internal.audit.flags.land.unpaid_rent import UnpaidRent
from generator._internal.audit.flags.lists.listed_twice import ListedTwice
from generator._internal.audit.flags.meetings.undecided import MeetingOnOtherMatter, NoMeetingNamed
from generator._internal.audit.flags.works.overruns import SettlementAboveContract
from generator._internal.audit.flags.works.split_works import SplitWorks
from generator._internal.audit.flags.works.tenders import BuilderNotWinner, SoleValidOffer
from generator._internal.checks.books.resolutions import said_on
from generator._internal.model.flag import Flag
from tests.support.flags import money_tables
from tests.support.flags.books import books_of, ledger
from tests.support.flags.registers import meeting, subsidies, table, tender

DAY = "2026-05-10"
HILL = {"标的": "后山荒坡", "承包方": "向某子", "年租金": 100, "开始日": "2020-01-01", "到期日": "2029-12-31"}
ROAD = {"项目": "三组道路硬化", "预算": 132000, "合同价": 126000, "施工单位": "川水建筑队"}
POND = {"标的": "下坝鱼塘", "承包方": "向某子", "年租金": 9000, "本年应收": 9000}
OWED = POND | {"已收": 0, "欠收": 9000}
WINNER, RIVAL = "川水建筑队,126000,合格", "河口施工队,129000,合格"
HOUSEHOLDS = ("一组,向某子,4.2", "一组,向某丑,3.1")


def hill(**cells):
    return table("contracts/2026", HILL | cells)


def road(**cells):
    return table("projects/2026", ROAD | cells)


def booked(*entries):
    return ledger(*(f"2026-{entry}" for entry in entries), start="2026-01")


def shops(*assets):
    rows = table("assets/2026", *assets, 原值=9000, 使用状况="出租")
    return rows | table("contracts/2026", HILL | {"标的": "门面", "数量": 1, "计量单位": "间"})


def debt(kind, first, more, paid):
    row = {"种类": kind, "对方": "川水商店", "事由": "音响款", "期初余额": first, "本期增加": more}
    return table("debts/2026Q2", row | {"本期减少": paid, "期末余额": first + more - paid})


# The red flag, the files, whether it is a flag, and words of it.
CASES = {
    "renewed for twenty years": (LongCheapLease, hill(备注="期满自动续期二十年"), True, "续"),
    "renewed in the term's cell": (LongCheapLease, hill(期限="10年，到期顺延15年"), True, "续"),
    "renewed without a term": (LongCheapLease, hill(备注="到期后自动续约"), False, "续期"),
    "extended to a year": (LongCheapLease, hill(备注="另签补充协议延至2074年"), False, "续期"),
    "extended to a day": (LongCheapLease, hill(备注="补充协议约定承包到2074.12.31"), False, "续期"),
    "a longer term than its days": (LongCheapLease, hill(期限="30年"), False, "续期"),
    "the first of a chain has ended": (
        LongCheapLease,
        table(
            "contracts/2026",
            HILL | {"开始日": "2010-01-01", "到期日": "2024-12-31"},
            HILL | {"开始日": "2025-01-01", "到期日": "2039-12-31"},
            签订日="2009-12-20",
        ),
        True,
        "30 年",
    ),
    "let by its words, with no area let": (
        LetWithoutContract,
        table("resources/2026", {"名称": "河滩", "面积": 50, "发包": 0, "自用": 50, "经营方式": "对外发包"})
        | hill(),
        True,
        "河滩",
    ),
    "a contract with one word in common": (
        LetWithoutContract,
        table("resources/2026", {"名称": "河边荒坡", "面积": 50, "发包": 50}) | hill(数量=80, 计量单位="亩"),
        False,
        "名称不同",
    ),
    "one contract for two shops": (
        LetWithoutContract,
        shops({"名称": "村口门面"}, {"名称": "老街门面"}),
        False,
        "数量",
    ),
    "one of five shops": (
        LetWithoutContract,
        shops({"名称": "门面", "数量": "5 间"}),
        False,
        "数量",
    ),
    "arrears that only resemble the debt": (
        UnpaidRent,
        table("contracts/2025", OWED | {"约定付款日": "2025-06-30"})
        | booked("02-05,收上坝鱼塘欠款,发包收入,9000,"),
        False,
        "当作了补交",
    ),
    "arrears from a longer name": (
        UnpaidRent,
        table("contracts/2025", OWED | {"约定付款日": "2025-06-30"})
        | booked("02-05,收向某子明欠款,发包收入,9000,"),
        False,
        "当作了补交",
    ),
    "one entry for the rent and the arrears": (
        IncomeNotBooked,
        table("contracts/2026", POND | {"已收": 9000})
        | table(
            "receivables/2026",
            {"对方": "向某子", "事由": "下坝鱼塘承包费", "应收": 9000, "已收": 9000, "尚欠": 0},
            约定日="2025-12-31",
        )
        | ledger("2026-02-05,收向某子下坝鱼塘承包费,发包收入,9000,", start="2025-01"),
        False,
        "往年的欠款",
    ),
    "a dividend of no plan": (
        DividendDiffers,
        {"distribution/2025.yaml": money_tables.dividend(0)}
        | ledger("2025-03-05,发成员分红,其他支出,,8000", start="2025-01"),
        False,
        "哪一年的分配方案",
    ),
    "a loan in a period without a table": (
        DebtDiffers,
        debt("应付款", 500, 0, 0) | booked("02-05,向信用社贷款,其他收入,50000,"),
        False,
        "没有可用的债权债务表",
    ),
    "paid on after the table, with no price": (
        ProjectOverpaid,
        table("projects/2025", ROAD | {"合同价": "", "已付": 0, "开工日": "2025-11-01"})
        | ledger("2026-02-05,付三组道路硬化工程款,工程建设,,190000", start="2025-01"),
        False,
        "合同价",
    ),
    "paid to another after the table": (
        PaidToOther,
        table("projects/2025", ROAD | {"项目号": "2025-01", "已付": 0})
        | booked("02-05,付宏远劳务公司三组道路硬化工程款（项目 2025-01）,工程建设,,90000"),
        True,
        "收款方不是",
    ),
    "large sums that name their months": (
        NoMeetingNamed,
        meeting(DAY, "卫生", "同意打扫。")
        | booked(*(f"0{month}-05,付{month}月砂石,其他支出,,30000" for month in (2, 3, 4))),
        False,
        "不用开会",
    ),
    "a purchase that passes through the debts": (
        NoMeetingNamed,
        debt("应付款", 0, 30000, 30000) | booked("05-05,付川水商店音响款欠款,其他支出,,30000"),
        False,
        "不用开会",
    ),
    "only a loser's offer is valid": (
        SoleValidOffer,
        tender("川水建筑队,126000,不合格", RIVAL),
        True,
        "不是中选单位",
    ),
    "no offer is valid": (
        SoleValidOffer,
        tender("川水建筑队,126000,不合格", "河口施工队,129000,不合格"),
        True,
        "都不合格或高于控制价，中选的也",
    ),
    "a rival without a price": (SoleValidOffer, tender(WINNER, "河口施工队,0,合格"), False, "另一家"),
    "a rival of nearly the winner's name": (
        SoleValidOffer,
        tender(WINNER, "川水建筑工程公司,129000,合格"),
        False,
        "另一家",
    ),
    "a builder of nearly the winner's name": (
        BuilderNotWinner,
        road(施工单位="川水建设工程公司") | tender(WINNER, RIVAL),
        False,
        "写法",
    ),
    "won by a firm, built by the village": (
        BuilderNotWinner,
        road(施工单位="自建", 已付=50000) | tender(WINNER, RIVAL),
        False,
        "自建",
    ),
    "a part with another thing's tender": (
        SplitWorks,
        table(
            "projects/2026",
            {"项目": "五组机耕道东段", "开标日": "2026-06-03"},
            {"项目": "五组机耕道西段"},
            预算=60000,
            施工单位="川水建筑队",
            开工日="2026-06-20",
        )
        | tender(WINNER, RIVAL, 项目="太阳能路灯"),
        False,
        "招标线",
    ),
    "a whole list again": (
        ListedTwice,
        subsidies("2026Q1--farmland", *HOUSEHOLDS) | subsidies("2026Q3--farmland", *HOUSEHOLDS),
        False,
        "下一批",
    ),
    "nearly as much again": (
        ListedTwice,
        subsidies("2026Q1--farmland", *HOUSEHOLDS) | subsidies("2026Q3--farmland", "一组,向某子,4.2,109"),
        False,
        "补发",
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_row_with_the_trace_is_flagged_or_listed(tmp_path, case):
    kind, files, is_flag, words = CASES[case]
    lists = {name: text for name, text in files.items() if name.startswith("subsidy/")}
    books = books_of(tmp_path, {} if lists else files, private=lists)

    found = [(True, x.message) if isinstance(x, Flag) else (False, x.reason) for x in kind().examine(books)]

    assert [one for one, said in found if words in said] == [is_flag], found


@pytest.mark.parametrize(
    "remark",
    [
        "到期不再续租",
        "不得自动续期",
        "手续齐全",
        "2020 年签订",
        "期满同等条件下优先续租",
        "期满续期五年",
        "押金2100元",
    ],
)
def test_a_short_contract_that_is_not_renewed_is_left_alone(tmp_path, remark):
    assert LongCheapLease().examine(books_of(tmp_path, hill(备注=remark))) == []


GEAR = booked(f"05-16,购健身器材,其他支出,,48000,{DAY} 村民代表会议")
HALF_PAID = OWED | {"约定付款日": "2026-03-31", "已收": 4500, "欠收": 4500}
RENT = table("contracts/2026", OWED | {"约定付款日": "2026-03-31"})


@pytest.mark.parametrize(
    ("kind", "files", "words", "said"),
    [
        (MeetingOnOtherMatter, GEAR, "同意购买健身器材，预算 50000 元压减为 30000 元。", "30,000.00 元多"),
        (MeetingOnOtherMatter, GEAR, "购买健身器材预算五万元。经讨论改为三万元。", "30,000.00 元多"),
        (MeetingOnOtherMatter, GEAR, "同意购买健身器材，预算 5 万元，核减 2 万元。", "30,000.00 元多"),
        (MeetingOnOtherMatter, GEAR, "购买健身器材申请 5 万元，核减 1 万元。", "40,000.00 元多"),
        (UnpaidRent, RENT, "下坝鱼塘租金 9000 元，同意减免一半。", "只有 4,500.00 元"),
        (UnpaidRent, RENT, "同意下坝鱼塘租金 9000 元减免 30%。", "只有 2,700.00 元"),
        (UnpaidRent, RENT, "同意减免下坝鱼塘租金的三分之一。", "只有 3,000.00 元"),
        (UnpaidRent, RENT, "同意下坝鱼塘租金缓交两成。", "只有 1,800.00 元"),
        (
            SettlementAboveContract,
            road(结算价=146000),
            "三组道路硬化追加 20000 元，压减为 8000 元。",
            "8,000.00",
        ),
    ],
)
def test_minutes_that_cut_a_sum_down_allow_only_what_is_left(tmp_path, kind, files, words, said):
    [flag] = kind().examine(books_of(tmp_path, files | meeting(DAY, "村务", words)))
    assert words in flag.message and said in flag.message


@pytest.mark.parametrize(
    ("kind", "files", "words"),
    [
        (MeetingOnOtherMatter, GEAR, "购买健身器材预算五万元。路灯改为三万元。"),
        (UnpaidRent, table("contracts/2026", HALF_PAID), "同意下坝鱼塘租金减免一半。"),
        (UnpaidRent, RENT, "同意下坝鱼塘租金减免一半，其余缓交。"),
        (UnpaidRent, RENT, "同意下坝鱼塘租金缓交并按 5% 收违约金。"),
        (UnpaidRent, RENT, "同意受灾 30% 的下坝鱼塘免收租金。"),
    ],
)
def test_a_cut_that_leaves_enough_raises_no_flag(tmp_path, kind, files, words):
    [note] = kind().examine(books_of(tmp_path, files | meeting(DAY, "村务", words)))
    assert words in note.reason


def test_a_flag_quotes_the_minutes_that_were_read_for_its_row_without_a_sum(tmp_path):
    class ReadAndRaised(UnpaidRent):
        def find(self, books):
            [row] = books.rows("contracts")
            said_on(books, row, None, lambda one: one.text)
            yield self.flag([row], None, "")

    [flag] = ReadAndRaised().examine(books_of(tmp_path, RENT | meeting(DAY, "村务", "同意缓交。")))
    assert "同意缓交。" in flag.message


@pytest.mark.parametrize(
    ("topic", "words", "is_flag"),
    [
        ("购健身器材", "供货商报价 48000 元，同意按一半的数量购买，控制在 24000 元以内。", True),
        ("购健身器材", "同意，总价不超过两万元。", True),
        ("购健身器材", "同意，控制在 50000 元以内。", False),
        ("购健身器材", "同意，运费控制在 500 元以内。", False),
        ("购健身器材", "同意，运费另计，不超过 500 元。", False),
        ("购健身器材", "同意，并修路灯，不超过 500 元。", False),
        ("购健身器材和路灯", "同意，后一项从简，不超过 500 元。", False),
    ],
)
def test_a_bare_ceiling_under_a_single_topic_is_that_topics(tmp_path, topic, words, is_flag):
    [found] = MeetingOnOtherMatter().examine(books_of(tmp_path, GEAR | meeting(DAY, topic, words)))
    assert isinstance(found, Flag) == is_flag
