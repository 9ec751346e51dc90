"""A branch or a project office is its firm, for every red flag that compares names."""

from __future__ import annotations

import pytest

from generator.audit.flags.income.other_payees import PaidToOther
from generator.audit.flags.payments.shared_payees import SharedPayee
from generator.audit.flags.payments.split_spending import SplitSpending
from generator.audit.flags.works.split_works import SplitWorks
from generator.audit.flags.works.tenders import BuilderNotWinner, SoleValidOffer
from generator.check.cross_checks.sameness import party_groups, same_party
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.officers import parties
from tests.support.flags.registers import table, tender

FIRM = "永固建筑有限公司"
BRANCH, OFFICE = f"{FIRM}河湾分公司", f"{FIRM}第二项目部"
ROAD = {"项目": "三组道路硬化", "预算": 60000, "合同价": 60000, "开工日": "2026-06-22"}


@pytest.mark.parametrize(
    ("first", "second", "is_one"),
    [
        (FIRM, BRANCH, True),
        (OFFICE, BRANCH, True),
        (FIRM, "永固建筑公司第二项目部（乙山）", True),
        (FIRM, "示范县永固建筑有限责任公司 第 3 施工队", True),
        (FIRM, "永固建筑河湾分公司", True),
        ("远山路桥有限公司", "远山路桥第二分公司", True),
        (f"{FIRM}一组项目部", f"{FIRM}二组项目部", True),
        ("示范供电分公司", "国网电力公司示范供电分公司", True),
        (BRANCH, "金桥建设有限公司河湾分公司", False),
        (FIRM, f"{FIRM}工会委员会", False),
        ("第一项目部", "第二项目部", False),
    ],
)
def test_a_branch_is_one_party_with_its_own_firm_only(first, second, is_one):
    assert same_party(first, second) is same_party(second, first) is is_one


def test_branches_are_grouped_with_their_firm():
    assert set(party_groups([BRANCH, FIRM, OFFICE]).values()) == {BRANCH}


def test_works_split_between_a_firm_and_its_office_are_one_job(tmp_path):
    files = table("projects/2026", *(ROAD | {"施工单位": party} for party in (FIRM, OFFICE)))
    assert raised(SplitWorks(), books_of(tmp_path, files)) == ["projects/2026:2 120000.00"]


def test_works_of_a_firms_branches_in_several_villages_are_added_up(tmp_path):
    rule, facts = SharedPayee(), []
    for slug, builder in zip("abc", (FIRM, BRANCH, OFFICE), strict=True):
        books = books_of(tmp_path, table("projects/2026", ROAD | {"施工单位": builder}), slug=slug)
        facts += rule.facts(books)
    assert [flag.village for flag in rule.compare(facts, books.config)] == ["a", "b", "c"]


def test_a_branch_is_no_rival_of_its_firm(tmp_path):
    files = tender(f"{FIRM},126000,合格", f"{BRANCH},129000,合格")
    assert len(raised(SoleValidOffer(), books_of(tmp_path, files))) == 1


@pytest.mark.parametrize("builder", [OFFICE, f"{FIRM}劳务分公司"])
def test_the_winners_branch_may_build_and_be_paid(tmp_path, builder):
    row = ROAD | {"施工单位": builder, "开标日": "2026-06-03", "已付": 9000}
    files = table("projects/2026", row) | tender(f"{FIRM},60000,合格")
    summary = "付三组道路硬化工程款（项目 2020-01）"
    files |= ledger(f"2026-07-06,{summary},工程建设,,9000")
    books = books_of(tmp_path, files, private=parties(f"2026-07-06,{summary},9000,{BRANCH},,"))
    assert [*BuilderNotWinner().find(books), *PaidToOther().find(books)] == []


def test_payments_to_a_firm_and_its_branches_are_added_up(tmp_path):
    rows = [("02", "购护栏", 4900, FIRM), ("03", "购油漆", 4800, BRANCH), ("04", "购焊条", 4700, OFFICE)]
    files = ledger(*(f"2026-05-{day},{what},维修养护,,{amount}" for day, what, amount, _who in rows))
    private = parties(*(f"2026-05-{day},{what},{amount},{who},," for day, what, amount, who in rows))
    [flag] = SplitSpending().find(books_of(tmp_path, files, private=private))
    assert flag.amount == 14400
