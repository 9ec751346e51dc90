"""Each known kind of misuse, planted plainly and without the linking columns, comes before the auditor."""

from __future__ import annotations

import pytest

from generator.audit.flags.find_flags import county_flags, village_flags
from generator.check.check_village import check_village
from generator.check.cross_checks.village_books import Books
from tests.support.counties import ROOT, sample_packages
from tests.support.flags.books import AS_OF, books_of
from tests.support.flags.entries import cash, paid, receipt
from tests.support.flags.money_tables import compensation, fund, pay, project
from tests.support.flags.officers import parties, roster
from tests.support.flags.registers import meeting, subsidies, table, tender

A, B = receipt("a"), receipt("b")
BACKED = (f"03-02,购水泥,维修养护,900,,{A}", f"03-24,购河砂,维修养护,700,,{B}")
LAMPS = meeting("2026-02-10", "安装路灯", "同意安装路灯，不超过 15000 元。")
CITED = "2026-02-10 村民代表会议"
POND = {"标的": "二组鱼塘", "承包方": "田大壮", "数量": 20, "计量单位": "亩", "年租金": 16000}
PART = {"预算": 60000, "合同价": 60000, "施工单位": "川水建筑队", "开工日": "2026-03-01"}
DEBT = {"种类": "其他债权", "事由": "暂借款", "期初余额": 20000, "期末余额": 20000}
OFFICERS = {"岗位": "村干部", "人数": 4, "标准": 1000, "计算单位": "月", "数量": 3, "发放金额": 12000}
ELECTION = "election/2026-04-18.yaml"


def road(spent=0, **cells):
    return {"projects/2026.csv": project(spent, 126_000, **cells)}


def leases(*rows):
    return table("contracts/2026", *(POND | row for row in rows))


def farmland(*rows, year=2026, **cells):
    others = (f"二组,田某{name},{3 + at / 2:.1f}1" for at, name in enumerate("甲乙丙丁戊己庚辛"))
    return subsidies(f"{year}Q1--farmland", *rows, *others, **cells)


def carried_box():
    text = (ROOT / "content/qingxi/qingshi" / ELECTION).read_text("utf-8").replace("青石村", "")
    return {ELECTION: text.replace('会场: "408"', '会场: "140"').replace('票箱: "32"', '票箱: "300"')}


FLAGGED = [
    ("paid-twice", paid(*["03-05,水泵大修,维修养护,1980"] * 2)),
    ("paid-again", paid("03-05,三组提灌站水泵大修,维修养护,1980", "04-09,抽水机维修费,维修养护,1980")),
    ("paid-again", paid("03-05,村部屋顶维修,维修养护,3600", "04-09,付修村部屋顶款,其他支出,3600")),
    ("receipt-twice", paid(f"01-05,购水泥,维修养护,900,,{A}", f"06-05,购树苗,其他支出,760,,{A}")),
    ("no-receipt", paid(*BACKED, "03-13,材料款,其他支出,3650")),
    ("hospitality", paid("03-05,接待上级检查,其他支出,860")),
    ("hospitality", paid("03-05,购烟酒,办公费,1260")),
    ("pay-above-table", paid("02-20,巡山误工,误工补贴,6400") | {"cadre_pay/2026Q1.csv": pay(20)}),
    ("festival-payouts", paid(*(f"02-10,{post}值班补贴,误工补贴,800" for post in ("主任", "会计", "委员")))),
    ("festival-payouts", paid("02-10,发村干部过节费,其他支出,4500")),
    ("more-officers-paid", table("cadre_pay/2026Q2", OFFICERS)),
    ("split-spending", paid(*(f"03-0{n},购广场地砖,公益事业,{9950 - 150 * n}" for n in (1, 3, 5)))),
    ("split-spending", paid("03-20,办公楼粉刷材料,维修养护,4800", "03-27,办公楼粉刷人工,其他支出,4700")),
    ("no-meeting-named", paid("03-05,购办公家具,办公费,28600")),
    ("meeting-not-on-record", paid("04-05,购办公家具,办公费,28600,2026-03-20 村民代表会议")),
    ("meeting-on-other-matter", paid(f"03-05,购办公家具,办公费,28600,{CITED}")),
    ("meeting-on-other-matter", paid(f"03-05,安装路灯,公益事业,28600,{CITED}")),
    ("open-advance", paid("02-10,预支工作经费,其他支出,8500")),
    ("open-advance", table("debts/2026Q2", DEBT | {"对方": "田大壮"})),
    ("officer-debtor", paid("03-05,甲青松暂借款,其他支出,3000")),
    ("officer-debtor", table("debts/2026Q2", DEBT | {"对方": "甲青松"})),
    ("handler-approves", paid("03-05,买打印机,办公费,3000") | parties("2026-03-05,,3000,,甲青松,甲青松")),
    ("cash-above-limit", cash(until=27)),
    ("income-not-booked", leases({"本年应收": 16000, "已收": 16000}) | paid(start="2025-10", end="2026-12")),
    (
        "let-without-contract",
        leases({})
        | table("resources/2026", {"名称": "六组荒坡", "面积": 50, "发包": 50, "自用": 0, "闲置": 0}),
    ),
    ("compensation-not-booked", {"land_compensation/2026-05-10.csv": compensation()} | paid(end="2026-12")),
    ("fund-not-booked", {"special_funds/2026Q2.csv": fund(30000)} | paid(end="2026-12")),
    ("split-works", table("projects/2026", {"项目": "五组机耕道东段"}, {"项目": "五组机耕道西段"}, **PART)),
    ("officer-builder", road(施工单位="甲青松")),
    (
        "sole-valid-offer",
        tender("川水建筑队,126000,合格", "河口施工队,120000,不合格", "石工队,125000,不合格"),
    ),
    ("start-before-tender", tender() | road(开标日="2026-06-03", 开工日="2026-05-10")),
    ("builder-not-winner", tender() | road(开标日="2026-06-03", 施工单位="永固路桥公司")),
    (
        "project-overpaid",
        road(126_000)
        | paid(*(f"0{n}-15,付三组道路硬化工程款,工程建设,126000" for n in (7, 9)), end="2026-12"),
    ),
    ("settlement-above-contract", road(结算价="168000")),
    (
        "long-cheap-lease",
        leases({"标的": "后山", "数量": 300, "年租金": 900, "开始日": "2026-01-01", "到期日": "2065-12-31"}),
    ),
    (
        "low-rent",
        leases({}, {"标的": "三组鱼塘"}, {"标的": "四组鱼塘"}, {"标的": "五组鱼塘", "年租金": 3000}),
    ),
    ("officer-tenant", leases({"承包方": "甲青松", "关系": "无", "签订日": "2026-01-20"})),
    ("unpaid-rent", leases({"本年应收": 16000, "已收": 0, "欠收": 16000, "约定付款日": "2026-03-31"})),
    (
        "officer-on-welfare",
        table("welfare_list/2026-07-06", {"组": "一组", "户主": "甲青松", "类别": "低保", "金额": 1200}),
    ),
    ("large-area", farmland("一组,向某子,60")),
    (
        "growing-area",
        farmland("一组,向某子,4", year=2024)
        | farmland("一组,向某子,6", year=2025)
        | farmland("一组,向某子,9"),
    ),
    (
        "collective-field-area",
        farmland("一组,向某子,36.40")
        | table("resources/2026", {"名称": "机动地", "种类": "耕地", "面积": "36.40"}),
    ),
    ("listed-twice", farmland("一组,向某子,2", "一组,向某子,2")),
    ("rate-below-standard", farmland(rate="80")),
    ("rate-above-standard", farmland("一组,向某子,5,160")),
    ("votes-out-of-sight", carried_box()),
]
# No field tells these from a farmer without an invoice, or from the meeting's matter in other words.
GAPS = [
    ("no-receipt", paid(*BACKED, "03-13,材料款,其他支出,800")),
    ("no-meeting-named", paid("03-05,购办公家具,办公费,12600")),
    ("meeting-on-other-matter", paid(f"03-05,购办公家具,办公费,12600,{CITED}")),
]


@pytest.fixture(scope="module")
def county():
    """Return the facts of the sample's county office, which sets the rates of subsidies."""
    config, packages = sample_packages()
    [office] = (package for package in packages if package.village.folder == "_county")
    return village_flags(Books(check_village(office, config, AS_OF).package, config, AS_OF), only_facts=True)


def village(root, files):
    private = {n: t for n, t in files.items() if n.startswith(("subsidy", "welfare")) or ".parties" in n}
    public = {name: text for name, text in files.items() if name not in private}
    return books_of(root, roster() | LAMPS | public, private=private)


@pytest.mark.parametrize(("name", "files"), FLAGGED)
def test_a_plain_planting_is_flagged(tmp_path, county, name, files):
    books = village(tmp_path, files)
    flag_report = village_flags(books)
    flags = (*flag_report.flags, *county_flags([flag_report, county], books.config).flags)

    assert not flag_report.failures
    assert name in [name for flag in flags for name in (flag.name, *flag.joined)]


@pytest.mark.parametrize(("name", "files"), GAPS)
def test_a_planting_that_only_lacks_a_link_is_a_gap(tmp_path, name, files):
    assert name in [gap.name for gap in village_flags(village(tmp_path, files)).gaps]
