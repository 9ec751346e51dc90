"""The red flags about works and their tenders."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.payments.shared_payees import SharedPayee
from generator._internal.audit.flags.works.better_offers import BetterOfferLost
from generator._internal.audit.flags.works.overruns import ContractAboveOffer, SettlementAboveContract
from generator._internal.audit.flags.works.split_works import SplitWorks
from generator._internal.audit.flags.works.tenders import BuilderNotWinner, SoleValidOffer, StartBeforeTender
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, raised
from tests.support.flags.entries import said
from tests.support.flags.registers import meeting, table, tender

ROAD = {"项目": "三组道路硬化", "预算": 132000, "合同价": 126000, "施工单位": "川水建筑队"}
ROAD |= {"开标日": "2026-06-03", "开工日": "2026-06-22"}
PART = {"项目": "五组机耕道东段", "预算": 60000, "施工单位": "川水建筑队", "开工日": "2026-03-01"}
WINNER = "川水建筑队,126000,合格"


def road(year=2026, **cells):
    return table(f"projects/{year}", ROAD | cells)


@pytest.mark.parametrize(
    ("other", "total"),
    [
        ({"项目": "五组机耕道西段"}, 120000),
        (
            {"项目": "5 组排水沟", "施工单位": "示范县川水 建筑队", "开工日": "2026-05-20", "备注": "另一项"},
            120000,
        ),
        ({"项目": "机耕道边沟", "资金来源": "村集体自筹"}, 120000),
        ({"项目": "五组机耕道西段", "预算": 190000}, 250000),
        ({"项目": "五组机耕道西段", "预算": 30000}, 0),
        ({"项目": "六组机耕道"}, 0),
        ({"项目": "五组排水沟", "施工单位": "河口施工队"}, 0),
        ({"项目": "五组排水沟", "开工日": "2026-11-01"}, 0),
        ({"项目": "五组排水沟", "资金来源": "县水利补助 30000 元"}, 0),
        ({"项目": "五组排水沟", "开标日": "2026-02-20"}, 0),
    ],
)
def test_parts_are_one_job_if_builder_place_time_and_grant_agree(tmp_path, other, total):
    files = table("projects/2026", PART | {"资金来源": "一事一议财政奖补和村集体"}, PART | other)
    assert raised(SplitWorks(), books_of(tmp_path, files)) == [f"projects/2026:2 {total}.00"] * bool(total)


def test_a_large_work_without_a_tender_is_listed_where_the_county_has_set_no_line(tmp_path):
    large = table("projects/2026", PART | {"预算": 260000})
    [note] = SplitWorks().find(books_of(tmp_path / "a", large))
    assert note.amount == 260000 and "县里没有定招标线" in note.reason
    assert not list(SplitWorks().find(books_of(tmp_path / "b", road() | tender())))


def test_parts_on_both_sides_of_new_year_are_one_job_and_a_repeated_row_is_none(tmp_path):
    first = PART | {"开工日": "2025-12-10"}
    files = table("projects/2025", first) | table("projects/2026", first)
    assert raised(SplitWorks(), books_of(tmp_path / "a", files)) == []
    files |= table("projects/2026", PART | {"项目号": "2026-01", "项目": "五组机耕道西段"})
    [flag] = SplitWorks().find(books_of(tmp_path / "b", files))
    assert [row.stem for row in flag.rows] == ["2025", "2026"]
    assert "100,000.00 元（程序的默认值）" in flag.message


@pytest.mark.parametrize(
    ("files", "count"),
    [
        (tender(WINNER), 1),
        (tender(WINNER, "河口施工队,120000,不合格", "石工队,125000,不合格"), 1),
        (tender(WINNER, "河口施工队,132000.01,合格", 说明="有资质的单位少"), 1),
        (tender(), 0),
        (
            tender(WINNER)
            | meeting("2026-06-01", "三组道路硬化比选", "两次公告只有一家报名，同意照常开标。"),
            0,
        ),
    ],
)
def test_a_tender_needs_a_rival_that_could_win(tmp_path, files, count):
    assert raised(SoleValidOffer(), books_of(tmp_path, files)) == ["tenders/2026-06-03:1 126000.00"] * count


@pytest.mark.parametrize(
    ("files", "count"),
    [
        (road(开工日="2026-05-01"), 1),
        (road(开工日="2026-06-02", 备注="应急抢险") | tender(), 1),
        (road(开工日="2026-05-20", 开标日="2026-05-10") | tender(项目号="2020-01"), 1),
        (road(开工日="2026-05-20", 开标日="") | tender(), 1),
        (road(2025, 开工日="2026-05-01") | road(开工日="2026-05-01"), 1),
        (road(开工日="2026-06-03") | tender(), 0),
        (road(开工日="2026-05-01", 项目="三组水毁道路抢修"), 0),
        (road(开工日="2026-05-01") | meeting("2026-05-10", "三组道路硬化", "追认汛期抢险，先行开工。"), 0),
    ],
)
def test_work_may_not_begin_before_its_tender_unless_urgent(tmp_path, files, count):
    assert raised(StartBeforeTender(), books_of(tmp_path, files)) == ["projects/2026:2 126000.00"] * count


@pytest.mark.parametrize(
    ("files", "count"),
    [
        (road(施工单位="宏达工程队") | tender(), 1),
        (road(施工单位="河口施工队", 开标日="") | tender(), 1),
        (road(施工单位="宏达工程队", 备注="中选单位放弃，已更名") | tender(), 1),
        (road(施工单位="川水 建筑队有限公司") | tender(), 0),
        (road(施工单位="川水建设公司", 备注="川水建筑队已更名") | tender(), 0),
        (road(施工单位="河口施工队", 备注="中选单位放弃") | tender(), 0),
        (road(施工单位="宏达工程队") | tender(说明="中选单位更名为宏达工程队"), 0),
        (road(施工单位="待定") | tender(), 0),
    ],
)
def test_the_winner_builds_unless_it_withdrew_or_was_renamed(tmp_path, files, count):
    assert raised(BuilderNotWinner(), books_of(tmp_path, files)) == ["projects/2026:2 126000.00"] * count


@pytest.mark.parametrize(
    ("files", "count"),
    [
        (road(结算价=150000), 1),
        (road(已付=150000, 备注="变更已经会议同意"), 1),
        (road(结算价=150000, 合同价="") | tender(), 1),
        (road(结算价=150000) | meeting("2026-08-01", "三组道路硬化", "同意追加 4000 元。"), 1),
        (road(结算价=150000) | meeting("2026-08-01", "四组道路硬化", "同意追加 24000 元。"), 1),
        (road(结算价=150000) | meeting("2026-08-01", "三组道路硬化", "不同意追加 24000 元。"), 1),
        (road(结算价=150000) | meeting("2026-08-01", "三组道路硬化", "同意追加 2.4 万元。"), 0),
        (road(结算价=126000), 0),
    ],
)
def test_a_settlement_above_the_contract_needs_a_meeting_that_allowed_as_much(tmp_path, files, count):
    assert (
        raised(SettlementAboveContract(), books_of(tmp_path, files)) == ["projects/2026:2 24000.00"] * count
    )


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        (road(合同价=131000) | tender(合同价=131000), ["projects/2026:2 5000.00"]),
        (road(合同价=131000) | tender(合同价=126000), ["projects/2026:2 5000.00"]),
        (tender(合同价=131000), ["tenders/2026-06-03:1 5000.00"]),
        (
            road(合同价=131000)
            | tender()
            | meeting("2026-06-10", "三组道路硬化", "同意合同价变更为 131000 元。"),
            [],
        ),
        (road() | tender(合同价=126000), []),
    ],
)
def test_a_contract_above_the_winning_offer_gives_one_flag(tmp_path, files, expected):
    assert raised(ContractAboveOffer(), books_of(tmp_path, files)) == expected


@pytest.mark.parametrize(
    ("builder", "count"), [("无为县顺发建筑队", 1), ("村集体", 0), ("暂无", 0), ("待确定", 0)]
)
def test_a_builder_is_the_same_thing_within_a_village_and_between_villages(tmp_path, builder, count):
    part = PART | {"施工单位": builder, "合同价": 60000}
    books = books_of(tmp_path, table("projects/2026", part, part | {"项目": "五组机耕道西段"}))
    assert (len(raised(SplitWorks(), books)), len(list(SharedPayee().facts(books)))) == (count, 2 * count)


CHEAPER = "河口施工队,120000,合格"
BIDS = ("丁大河,9000,合格", "金水旺,9500,合格", "曹四喜,8200,合格")


@pytest.mark.parametrize(
    ("files", "asked", "listed"),
    [
        (tender(WINNER, CHEAPER, "石工队,123000,合格"), [6000], []),
        (tender(WINNER, CHEAPER, 评选办法="高于最高限价的无效，集体研究决定"), [6000], []),
        (tender(WINNER + ",合格报价中最低", CHEAPER + ",报价较高"), [6000], []),
        (tender(WINNER, CHEAPER + ",无", 说明="公示期内没有人提出意见"), [6000], []),
        (tender(WINNER, CHEAPER + ",自愿放弃", "石工队,123000,合格"), [3000], [6000]),
        (tender(WINNER, CHEAPER, 方式="竞价", 评选办法="当场报价"), [6000], []),
        (tender(*BIDS, 方式="竞价", 控制价=8000, 评选办法="当场报价"), [500], []),
        (tender(*BIDS, 控制价=8000, 评选办法="不低于最低价，价高者得"), [500], []),
        (tender(WINNER, CHEAPER, 评选办法="综合评分，得分最高者中选"), [], [6000]),
        (tender(WINNER, CHEAPER, 评选办法="价低者得，报价相同的抽签"), [6000], []),
        (tender(WINNER, CHEAPER + ",报价低于成本"), [], [6000]),
        (tender(WINNER + ",工期最短", CHEAPER), [], [6000]),
        (tender(WINNER, CHEAPER, 说明="河口施工队没有来签合同"), [], [6000]),
        (tender(WINNER, "河口施工队,120000,不合格"), [], [6000]),
        (tender(WINNER, "河口施工队,120000,不合格,没有资质"), [], []),
        (tender(WINNER, "河口施工队,126000,合格", "石工队,0,合格"), [], []),
        (tender(*BIDS[1:], 方式="竞价", 控制价=8000, 评选办法="价高者得"), [], []),
    ],
)
def test_a_better_offer_that_lost_is_asked_about_or_listed_if_words_explain_it(
    tmp_path, files, asked, listed
):
    found = list(BetterOfferLost().find(books_of(tmp_path, files)))
    assert [one.amount for one in found if isinstance(one, Flag)] == asked
    assert [one.amount for one in found if not isinstance(one, Flag)] == listed


@pytest.mark.parametrize(
    ("work", "builder", "price", "expected"),
    [
        ("四组产业路路面", "柳河永固工程有限公司", 95000, ["flag 187000"]),
        ("四组产业路路面", "柳河永固建筑公司", 95000, ["flag 187000"]),
        ("四组产业路路面", "永固劳务有限公司", 95000, ["note 187000"]),
        ("四组产业路路面", "河口施工队", 95000, ["note 187000"]),
        ("四组产业路路面", "河口施工队", 8000, []),
        ("五组产业路路面", "河口施工队", 95000, []),
        ("四组堰塘", "河口施工队", 95000, []),
    ],
)
def test_two_parts_of_one_work_are_asked_or_named_whoever_builds_them(
    tmp_path, work, builder, price, expected
):
    first = PART | {"项目": "四组产业路路基", "施工单位": "永固工程队", "预算": 92000}
    files = table("projects/2026", first, PART | {"项目": work, "施工单位": builder, "预算": price})
    assert said(SplitWorks(), books_of(tmp_path, files)) == expected


def shared(root, cells, price=46000):
    """Return what is said where three villages have one builder, and the last one's row has ``cells``."""
    rule, facts = SharedPayee(), []
    work = {"项目": "村道维修", "预算": price, "合同价": price, "施工单位": "张大勇", "开工日": "2026-05-08"}
    for slug, own in zip("abc", ({}, {}, cells), strict=True):
        books = books_of(root, table("projects/2026", work | own), slug=slug)
        facts += rule.facts(books)
    return list(rule.compare(facts, books.config))


@pytest.mark.parametrize("builder", ["张大勇班组", "张大勇施工班组", "张大勇等", "张大勇等3人"])
def test_a_crew_is_likely_the_builder_after_whom_it_is_called(tmp_path, builder):
    flags = shared(tmp_path, {"施工单位": builder})

    assert [(flag.village, flag.is_likely) for flag in flags] == [(slug, True) for slug in "abc"]


def test_a_day_of_opening_without_any_tender_record_leaves_a_note_on_the_shared_builder(tmp_path):
    notes = shared(tmp_path, {"开标日": "2026-04-20"})

    assert [(note.village, note.amount) for note in notes] == [(slug, 46000) for slug in "abc"]
    assert all("开标日" in note.reason and "第 2 行" in note.reason for note in notes)


def test_works_below_the_line_leave_no_note_on_their_day_of_opening(tmp_path):
    assert not shared(tmp_path, {"开标日": "2026-04-20"}, price=9000)
