"""What keeps just inside one line is still asked about."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.land.cheap_leases import LongCheapLease
from generator._internal.audit.flags.lists.votes import VotesOutOfSight
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder, OfficerTenant
from generator._internal.audit.flags.officers.taken_money import HandlerApproves, OfficerDebtor
from generator._internal.audit.flags.payments.repeats import PaidAgain
from generator._internal.audit.flags.payments.split_spending import SplitSpending
from generator._internal.audit.flags.works.split_works import SplitWorks
from tests.support.counties import ROOT
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import project
from tests.support.flags.officers import parties, roster
from tests.support.flags.registers import meeting, table


@pytest.mark.parametrize(("end", "rent", "count"), [(2044, 2328, 1), (2044, 30_000, 0), (2030, 2328, 0)])
def test_a_token_rent_is_asked_about_from_half_the_term(tmp_path, end, rent, count):
    row = {
        "标的": "后山林地",
        "承包方": "孔某",
        "开始日": "2026-01-01",
        "到期日": f"{end}-12-31",
        "年租金": rent,
    }
    files = table("contracts/2026", row, 数量=1164, 计量单位="亩") | meeting(
        "2025-01-05", "防火", "同意值班。"
    )

    assert len(raised(LongCheapLease(), books_of(tmp_path, files | ledger()))) == count


@pytest.mark.parametrize(
    ("second", "expected"),
    [
        ("2026-04-05,抽水机检修,维修养护,,2360,永兴五金店", ["flag 2360"]),
        ("2026-05-20,水泵检修,维修养护,,2358,永兴五金店", ["flag 2358"]),
        ("2026-05-20,购电线,维修养护,,2358,永兴五金店", ["note 2358"]),
        ("2026-04-05,抽水机检修,维修养护,,2100,永兴五金店", []),
        ("2026-04-05,抽水机检修,维修养护,,2360,顺达机电", []),
    ],
)
def test_nearly_the_same_sum_to_one_payee_is_a_repeat_too(tmp_path, second, expected):
    assert (
        said(PaidAgain(), booked(tmp_path, {}, "2026-04-05,修水泵,维修养护,,2365,永兴五金店", second))
        == expected
    )


def test_an_approver_who_signs_with_the_handlers_given_name_is_the_handler(tmp_path):
    named = parties("2026-04-05,修水泵,2365,,赵德明,德明")
    files = ledger("2026-04-05,修水泵,维修养护,,2365") | roster("村民委员会,主任,赵德明,2021-04-18")

    assert said(HandlerApproves(), books_of(tmp_path, files, private=named)) == ["flag 2365"]


def test_a_crew_that_bears_an_officers_given_name_is_noted(tmp_path):
    files = {"projects/2026.csv": project(0, 28_400, 施工单位="青松施工队")} | roster()

    assert said(OfficerBuilder(), books_of(tmp_path, files, private={})) == ["note 28400"]


def test_chained_leases_at_a_token_rent_raise_one_flag(tmp_path):
    terms = ({"开始日": f"{year}-01-01", "到期日": f"{year + 14}-12-31"} for year in (2026, 2041))
    usual = {
        "标的": "后山林地",
        "承包方": "孔某",
        "签订日": "2026-01-01",
        "数量": 500,
        "计量单位": "亩",
        "年租金": 900,
    }
    files = table("contracts/2026", *terms, **usual) | meeting("2025-01-05", "防火", "同意值班。")

    assert len(raised(LongCheapLease(), books_of(tmp_path, files | ledger()))) == 1


def test_two_shares_of_votes_just_below_their_lines_are_added_up(tmp_path):
    name = "election/2026-04-18.yaml"
    text = (ROOT / "content/qingxi/qingshi" / name).read_text("utf-8").replace('受托人数: "19", ', "")
    text = text.replace('"408", 投票站: "262", 流动票箱: "32"', '"305", 投票站: "262", 流动票箱: "135"')
    text = text.replace('"35", 本人投票: "667"', '"170", 本人投票: "532"')

    [flag] = VotesOutOfSight().find(books_of(tmp_path, {name: text}))

    assert "135 人用流动票箱，170 人委托别人" in flag.message


@pytest.mark.parametrize(("name", "expected"), [("大湾灌溉沟整治", ["note 134000"]), ("二组广场铺砖", [])])
def test_one_builders_works_under_unlike_names_are_noted_unless_their_groups_differ(tmp_path, name, expected):
    rows = {"项目": "五组水渠衬砌", "合同价": 68_000}, {"项目": name, "合同价": 66_000}
    files = table("projects/2026", *rows, 施工单位="川水建筑队", 预算=70_000, 开工日="2026-05-10")

    assert said(SplitWorks(), books_of(tmp_path, files)) == expected


@pytest.mark.parametrize(("tenant", "count"), [("青松家庭农场", 1), ("丰收家庭农场", 0)])
def test_an_officer_who_pays_the_rent_of_a_farm_of_his_given_name_is_asked_about(tmp_path, tenant, count):
    row = {
        "标的": "下坝鱼塘",
        "承包方": tenant,
        "签订日": "2026-01-05",
        "年租金": 9000,
        "本年应收": 9000,
        "已收": 9000,
    }
    files = table("contracts/2026", row) | roster()
    books = booked(tmp_path, files, "2026-03-05,收下坝鱼塘承包费（合同 2020-01）,发包收入,9000,,甲青松")

    assert raised(OfficerTenant(), books) == ["contracts/2026:2 9000.00"] * count


def test_a_new_loan_to_an_officer_who_still_owes_opens_the_flag_again(tmp_path):
    loans = "2026-03-05,借支,其他支出,,20000,甲青松", "2026-12-05,借支,其他支出,,7100,甲青松"

    [before], [after] = (OfficerDebtor().examine(booked(tmp_path, roster(), *loans[:n])) for n in (1, 2))

    assert (before.id, before.amount) == (after.id, after.amount) and before.digest != after.digest
    assert "7,100.00" in after.message


def test_each_payee_whose_payments_keep_below_the_line_gets_a_note_of_its_own(tmp_path):
    paid = (
        f"2026-{month:02}-05,{words},维修养护,,{amount + month},{payee}"
        for words, amount, payee in (("修围墙", 9100, "永兴建材"), ("购涵管", 9500, "顺达砂场"))
        for month in (1, 5, 9)
    )

    assert said(SplitSpending(), booked(tmp_path, {}, *paid)) == ["note 27315", "note 28515"]
