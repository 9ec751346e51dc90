"""One cell or caption does not outweigh what the other records show."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.income.overpaid import ProjectOverpaid
from generator._internal.audit.flags.income.unbooked import ProjectPaymentNotBooked
from generator._internal.audit.flags.land.cheap_leases import LongCheapLease
from generator._internal.audit.flags.land.missing_contracts import LetWithoutContract
from generator._internal.audit.flags.meetings.undecided import NoMeetingNamed
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder
from generator._internal.audit.flags.payments.receipts import NoReceipt
from generator._internal.audit.flags.works.tenders import BuilderNotWinner, StartBeforeTender
from generator._internal.model.flag import Flag
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import booked, said
from tests.support.flags.money_tables import project
from tests.support.flags.officers import roster
from tests.support.flags.registers import meeting, table, tender


@pytest.mark.parametrize(
    ("last", "short", "over"), [(42_000, 0, 0), (73_000, 0, 31_000), (30_000, 12_000, 0)]
)
def test_a_project_is_never_both_short_of_entries_and_overpaid(tmp_path, last, short, over):
    books = booked(
        tmp_path,
        {"projects/2026.csv": project(62_000, 62_000)},
        "2026-07-10,预付三组水泥地工程款,工程建设,,20000,川水建筑队",
        f"2026-08-20,三组混凝土进度款,工程建设,,{last},川水建筑队",
    )

    for rule, amount in ((ProjectPaymentNotBooked(), short), (ProjectOverpaid(), over)):
        assert sum(one.amount for one in rule.examine(books) if isinstance(one, Flag)) == amount


def ended(received):
    row = {
        "标的": "后山林地",
        "承包方": "孔某",
        "开始日": "2026-01-01",
        "到期日": "2065-12-31",
        "状态": "已终止",
    }
    row |= {"数量": 1164, "计量单位": "亩", "年租金": 2328, "本年应收": received, "已收": received, "欠收": 0}
    return table("contracts/2026", row) | meeting("2025-01-05", "防火", "同意值班安排。") | ledger()


@pytest.mark.parametrize(("received", "count"), [(2328, 1), (500, 0), (0, 0)])
def test_a_contract_that_is_called_ended_counts_while_its_whole_rent_comes_in(tmp_path, received, count):
    assert len(raised(LongCheapLease(), books_of(tmp_path, ended(received)))) == count


def test_land_that_is_still_let_under_an_ended_contract_is_noted(tmp_path):
    land = {"名称": "后山林地", "种类": "林地", "面积": 1164, "发包": 1164, "经营方式": "发包"}

    [note] = LetWithoutContract().examine(books_of(tmp_path, ended(0) | table("resources/2026", land)))

    assert "终止" in note.reason and "「2026年 资源」第 2 行" in note.reason


@pytest.mark.parametrize(
    ("caption", "expected"),
    [
        *(
            (one, ["flag 4370"])
            for one in ("白条", "情况说明", "送货单", "无发票", "发票遗失证明", "发票待补")
        ),
        *((one, ["note 4370"]) for one in ("收条", "老板写的纸")),
        *((one, []) for one in ("发票", "收款收据", "发票及送货单", "车票")),
    ],
)
def test_an_attachment_passes_among_invoices_only_if_it_is_called_a_bill(tmp_path, caption, expected):
    entries = [
        f"2026-04-0{n},购第{n}种用品,办公费,,{300 + n},,发票 sha256:{str(n) * 64}" for n in (1, 2, 3, 9)
    ]
    files = ledger(*entries, f"2026-04-05,购水泥,维修养护,,4370,,{caption} sha256:{'a' * 64}")

    assert said(NoReceipt(), books_of(tmp_path, files)) == expected


@pytest.mark.parametrize(
    ("rule", "remark"),
    [
        (OfficerBuilder, "施工队负责人甲青松"),
        (BuilderNotWinner, "实际由顺发劳务队施工"),
        (StartBeforeTender, "实际3月2日已进场施工"),
    ],
)
def test_a_projects_remark_that_contradicts_its_cells_is_noted(tmp_path, rule, remark):
    def found(name, text):
        files = {"projects/2026.csv": project(0, 126_000, 备注=text)} | tender() | roster()
        return said(rule(), books_of(tmp_path / name, files, private={}))

    assert found("telling", remark) == ["note 126000"]
    assert found("plain", "由川水建筑队施工；6月22日进场；甲青松验收") == []


def test_collected_money_that_is_handed_on_in_other_words_is_only_noted(tmp_path):
    books = booked(
        tmp_path,
        meeting("2026-01-05", "防火", "同意值班安排。"),
        "2026-11-05,代收村民医保费,其他收入,48000,,",
        "2026-11-28,上缴城乡居民医疗保险,其他支出,,48000,",
    )

    assert said(NoMeetingNamed(), books) == ["note 48000"]
