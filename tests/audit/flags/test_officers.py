"""The red flags about officers find careless and careful cases, pass the innocent ones, and print no name."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator._internal.audit.flags.officers.head_count import MoreOfficersPaid
from generator._internal.audit.flags.officers.own_interest import (
    OfficerBuilder,
    OfficerOnWelfare,
    OfficerTenant,
)
from generator._internal.audit.flags.officers.taken_money import HandlerApproves, OfficerDebtor
from generator._internal.audit.flags.red_flag import RedFlag
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.officers import DIRECTOR, LEADER, parties, roster
from tests.support.flags.registers import meeting, table, tender

Files = dict[str, str]
_NEW_MEMBER = roster(DIRECTOR, "村民委员会,委员,乙山,2026-03-02", LEADER, published="2026-03-10")
_NEW_TERM = roster(
    "村民委员会,主任,甲青松,2026-03-02", "村民委员会,委员,乙山,2026-03-02", published="2026-03-10"
)

_ELECTED = {
    "election/2026-04-18.yaml": (
        Path(__file__).parents[3] / "content/qingxi/qingshi/election/2026-04-18.yaml"
    )
    .read_text(encoding="utf-8")
    .replace("戊氏冬梅", "甲氏青松")
    .replace("己氏秧田", "丙氏秋兰")
}


def paid(*entries: str) -> Files:
    return ledger(*entries, start="2026-03", end="2026-07")


def project(builder: str, **cells: object) -> Files:
    row = {"主体": "村集体", "项目": "三组道路硬化", "预算": 90000, "合同价": 80000, "开工日": "2026-06-22"}
    return table("projects/2026", row | {"施工单位": builder} | cells)


def contract(tenant: str, **cells: object) -> Files:
    row = {"主体": "村集体", "标的": "二组鱼塘", "关系": "无", "签订日": "2026-01-20", "年租金": 9000}
    return table("contracts/2026", row | {"承包方": tenant} | cells)


def debt(party: str, kind: str = "其他债权") -> Files:
    row = {"主体": "村集体", "种类": kind, "对方": party, "事由": "往来款", "期初余额": 0, "本期增加": 20000}
    return table("debts/2026Q2", row | {"期末余额": 20000})


def pay(*rows: tuple[str, int, int], stem: str = "2026Q2") -> Files:
    cells = (
        {"岗位": post, "人数": n, "数量": months, "发放金额": 1000 * n * months} for post, n, months in rows
    )
    return table(f"cadre_pay/{stem}", *cells, 主体="村委会", 标准=1000, 计算单位="月")


def welfare(name: str, group: str = "一组") -> Files:
    return table(
        "welfare_list/2026-07-06", {"编号": "001", "组": group, "户主": name, "类别": "低保", "金额": 1200}
    )


_ADVANCE = "2026-03-05,预支采购款,其他支出,,3000"
_TAKER = parties("2026-03-05,预支采购款,3000,乙 山,,")
_PAPER = paid("2026-03-05,买打印机,办公费,,3000")
_DITCH = paid("2026-03-05,清沟,其他支出,,3000")
_FIRST, _PROJECT, _POND = (
    ["finance/2026-03:3 3000.00"],
    ["projects/2026:2 80000.00"],
    ["contracts/2026:2 9000.00"],
)
_VOTED = meeting("2026-03-01", "三组道路硬化", "同意三组道路硬化由乙山施工队承建，本人回避表决")
_CASES: dict[str, tuple[RedFlag, Files, Files, list[str]]] = {
    "the director borrows": (OfficerDebtor(), paid("2026-03-05,甲青松暂借款,其他支出,,3000"), {}, _FIRST),
    "only the payee tells who took it": (OfficerDebtor(), paid(_ADVANCE), _TAKER, _FIRST),
    "it came back late": (
        OfficerDebtor(),
        paid(_ADVANCE, "2026-07-20,退回预支采购款,其他收入,3000,"),
        _TAKER,
        _FIRST,
    ),
    "it was soon settled": (
        OfficerDebtor(),
        paid(_ADVANCE, "2026-04-02,退回预支采购款,其他收入,3000,"),
        _TAKER,
        [],
    ),
    "the debtor is a post": (OfficerDebtor(), debt("村主任"), {}, ["debts/2026Q2:2 20000.00"]),
    "the village owes the officer": (OfficerDebtor(), debt("甲青松", "借款"), {}, []),
    "one signs twice": (HandlerApproves(), _PAPER, parties("2026-03-05,,3000,,甲青松,甲青松"), _FIRST),
    "once with a title": (
        HandlerApproves(),
        _PAPER,
        parties("2026-03-05,,3000,,甲 青松,主任甲青松（代）"),
        _FIRST,
    ),
    "once by surname and post": (
        HandlerApproves(),
        _PAPER,
        parties("2026-03-05,,3000,,甲青松,甲主任"),
        _FIRST,
    ),
    "once by an everyday title": (
        HandlerApproves(),
        _PAPER,
        parties("2026-03-05,,3000,,甲青松,甲村长"),
        _FIRST,
    ),
    "once by surname and a deputy's post": (
        HandlerApproves(),
        _PAPER | roster("村民委员会,主任,甲青松,2021-04-18", "村民委员会,副主任,丁建平,2021-04-18"),
        parties("2026-03-05,,3000,,丁建平,丁副主任"),
        _FIRST,
    ),
    "once by his post alone": (HandlerApproves(), _PAPER, parties("2026-03-05,,3000,,甲青松,村主任"), _FIRST),
    "the director approves another": (
        HandlerApproves(),
        _PAPER,
        parties("2026-03-05,,3000,,甲小松,甲主任"),
        [],
    ),
    "the builder is a surname and a post": (
        OfficerBuilder(),
        paid("2026-03-05,付甲主任修路款,维修养护,,3000"),
        {},
        _FIRST,
    ),
    "the builder has another surname": (
        OfficerBuilder(),
        paid("2026-03-05,付丁主任修路款,维修养护,,3000"),
        {},
        [],
    ),
    "a bonus is no works": (
        OfficerBuilder(),
        paid("2026-03-05,两委成员年终辛苦费,其他支出,,3000"),
        parties("2026-03-05,,3000,甲青松等3人,,"),
        [],
    ),
    "a second approves": (HandlerApproves(), _PAPER, parties("2026-03-05,,3000,,甲青松,甲青松、乙山"), []),
    "the table pays three": (MoreOfficersPaid(), pay(("村干部", 3, 3)), {}, ["cadre_pay/2026Q2:2 3000.00"]),
    "the third has a row": (
        MoreOfficersPaid(),
        pay(("村干部", 2, 3), ("副主任", 1, 3)),
        {},
        ["cadre_pay/2026Q2:2 3000.00"],
    ),
    "the ledger pays him later": (
        MoreOfficersPaid(),
        paid(
            "2026-03-15,发 3 月村干部报酬（2 人）,干部报酬,,2000",
            "2026-04-09,补发3月两委报酬一人,其他支出,,1000",
        ),
        {},
        ["finance/2026-03:3 1000.00"],
    ),
    "the third is hired": (
        MoreOfficersPaid(),
        pay(("村干部", 2, 3), ("聘用文书", 1, 3))
        | paid("2026-04-15,发 4 月村干部报酬（3 人）,干部报酬,,3000"),
        {},
        [],
    ),
    "one follows another": (
        MoreOfficersPaid(),
        pay(("主任", 1, 3), ("委员", 1, 1), ("新任委员", 1, 2)),
        {},
        [],
    ),
    "a month of handover": (
        MoreOfficersPaid(),
        _NEW_MEMBER | paid("2026-03-15,发 3 月村干部报酬（3 人）,干部报酬,,3000"),
        {},
        [],
    ),
    "the last committee was larger": (
        MoreOfficersPaid(),
        _NEW_TERM | pay(("村干部", 3, 3), stem="2025Q4"),
        {},
        [],
    ),
    "the replaced are still paid": (
        MoreOfficersPaid(),
        _ELECTED | pay(("村干部", 4, 3), stem="2026Q3"),
        {},
        ["cadre_pay/2026Q3:2 6000.00"],
    ),
    "old and new share a month": (
        MoreOfficersPaid(),
        _ELECTED | pay(("村干部", 2, 3), ("委员", 2, 1)),
        {},
        [],
    ),
    "a builder who was voted out": (OfficerBuilder(), _ELECTED | project("乙山施工队"), {}, []),
    "the director builds": (OfficerBuilder(), project("甲青松"), {}, _PROJECT),
    "a remark is no vote": (OfficerBuilder(), project("乙山施工队", 备注="已申报，已回避表决"), {}, _PROJECT),
    "he wins the tender": (
        OfficerBuilder(),
        tender("丙平川建筑队,80000,合格"),
        {},
        ["tenders/2026-06-03:1 80000.00"],
    ),
    "only the payee tells who built": (
        OfficerBuilder(),
        _DITCH,
        parties("2026-03-05,,3000,乙山劳务队,,"),
        _FIRST,
    ),
    "he is paid for any other job": (
        OfficerBuilder(),
        _DITCH,
        parties("2026-03-05,,3000,乙山,,"),
        _FIRST,
    ),
    "he is paid back for a purchase": (OfficerBuilder(), _PAPER, parties("2026-03-05,,3000,乙山,,"), []),
    "he only handled it": (OfficerBuilder(), paid("2026-03-05,修水渠（甲青松经手）,维修养护,,3000"), {}, []),
    "a longer word": (OfficerBuilder(), project("太乙山建筑公司"), {}, []),
    "declared and voted": (OfficerBuilder(), project("乙山施工队") | _VOTED, {}, []),
    "the director rents": (OfficerTenant(), contract("甲青松"), {}, _POND),
    "behind a farm": (OfficerTenant(), contract("乙山家庭农场", 关系=""), {}, _POND),
    "the relation is declared": (
        OfficerTenant(),
        contract("乙山", 关系="村干部", 决议="2026-01-10 村民代表会议"),
        {},
        [],
    ),
    "let before he joined": (OfficerTenant(), _NEW_MEMBER | contract("乙山"), {}, []),
    "let before the term": (OfficerTenant(), _NEW_TERM | contract("乙山"), {}, []),
    "a head may have served before": (OfficerTenant(), _NEW_TERM | contract("甲青松"), {}, _POND),
    "or not": (OfficerTenant(), _NEW_TERM | contract("甲青松", 备注="当选前签订"), {}, []),
}


def check(root: Path, red_flag: RedFlag, files: Files, private: Files, expected: list[str]) -> None:
    listed = {} if any(name.startswith("roster") for name in files) else roster()
    books = books_of(root, listed | files, private=private)
    assert raised(red_flag, books) == expected
    said = "".join(f"{one.message}{one.subject}" for one in red_flag.find(books) if isinstance(one, Flag))
    assert not [name for name in ("青松", "乙山", "平川") if name in said]


@pytest.mark.parametrize("case", _CASES)
def test_a_red_flag_tells_the_planted_case_from_the_innocent_one(tmp_path: Path, case: str) -> None:
    check(tmp_path, *_CASES[case])


@pytest.mark.parametrize(
    ("files", "private", "is_raised"),
    [
        ({}, welfare("甲青松"), True),
        ({}, welfare("丙 平川"), True),
        ({}, welfare("丙平川", "五组"), False),
        ({}, welfare("乙山河"), False),
        (
            meeting("2026-06-20", "低保评议", "同意低保名单；其中一户是村干部家庭，已向镇里备案"),
            welfare("甲青松"),
            False,
        ),
    ],
)
def test_an_officer_on_the_welfare_list_is_asked_about_unless_the_records_explain_it(
    tmp_path: Path, files: Files, private: Files, is_raised: bool
) -> None:
    check(tmp_path, OfficerOnWelfare(), files, private, ["welfare_list/2026-07-06:2 1200.00"] * is_raised)


def test_a_count_that_comes_from_an_election_is_not_called_the_rosters(tmp_path: Path) -> None:
    [flag] = MoreOfficersPaid().find(
        books_of(tmp_path, roster() | _ELECTED | pay(("村干部", 4, 3), stem="2026Q3"))
    )
    assert isinstance(flag, Flag)
    assert "同时在任的至多 2 位" in flag.message
    assert "名册上" not in flag.message
