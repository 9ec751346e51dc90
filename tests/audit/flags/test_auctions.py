"""An auction ends in a contract or a sale with the winner at the price, in a flag, or in a note."""

from __future__ import annotations

import pytest

from generator._internal.audit.flags.works.auction_ends import AuctionWithoutContract, LetToOther
from generator._internal.audit.flags.works.better_offers import LetBelowOffer
from generator._internal.audit.flags.works.tenders import BuilderNotWinner
from tests.support.flags.books import books_of
from tests.support.flags.entries import said
from tests.support.flags.registers import table, tender

POND = {"标的": "六组鱼塘", "承包方": "韩老四", "签订日": "2026-06-10", "年租金": 24000}
OTHER = POND | {"标的": "一组果园", "承包方": "孙有福"}
LOSER = POND | {"承包方": "马老六", "年租金": 15200}
TRACTOR = {"名称": "拖拉机", "原值": 50000, "使用状况": "已处置"}


def auction(name="六组鱼塘发包", **cells):
    usual = {"方式": "竞价", "控制价": 15000, "评选办法": "价高者得", "合同签订日": "2026-06-10"}
    return tender("韩老四,24000,合格", "马老六,15200,合格", 项目=name, **usual | cells)


def leases(*rows, year=2026):
    return table(f"contracts/{year}", *rows)


def sale(**cells):
    return auction("拖拉机拍卖") | table("assets/2026", TRACTOR | cells)


CASES = {
    "the winner at the price": (auction() | leases(POND), []),
    "the winner for less": (auction() | leases(POND | {"年租金": 15200}), ["note 8800"]),
    "the winner for more": (auction() | leases(POND | {"年租金": 30000}), ["note 24000"]),
    "the winner without a rent": (auction() | leases(POND | {"年租金": ""}), ["note 24000"]),
    "the winner under another name": (auction() | leases(POND | {"标的": "水面"}), ["note 24000"]),
    "the winner without a day": (auction() | leases(POND | {"签订日": ""}), ["note 24000"]),
    "the loser": (auction() | leases(LOSER), ["flag 8800"]),
    "somebody who did not bid": (auction() | leases(LOSER | {"承包方": "孙有福"}), ["flag 8800"]),
    "the loser after a withdrawal": (auction(说明="韩老四放弃") | leases(LOSER), ["note 24000"]),
    "no contract": (auction() | leases(OTHER), ["flag 24000"]),
    "only the former tenant": (auction() | leases(LOSER | {"签订日": "2021-01-01"}), ["flag 24000"]),
    "no table": (auction(), ["note 24000"]),
    "only an older table": (auction() | leases(OTHER | {"签订日": ""}, year=2025), ["note 24000"]),
    "not yet signed": (auction(day="2026-12-20", 合同签订日="") | leases(OTHER), ["note 24000"]),
    "one contract for two auctions": (
        auction() | auction("鱼塘发包", day="2026-06-04") | leases(POND),
        ["note 24000"],
    ),
    "sold at the price": (sale(处置收入=24000), []),
    "sold for less": (sale(处置收入=15200), ["note 24000"]),
    "sold and still in use": (sale(使用状况="自用"), ["flag 24000"]),
}


@pytest.mark.parametrize("case", CASES)
def test_no_auction_passes_in_silence(tmp_path, case):
    files, expected = CASES[case]
    books = books_of(tmp_path, files)

    kinds = (LetBelowOffer, LetToOther, AuctionWithoutContract)
    assert [one for kind in kinds for one in said(kind(), books)] == expected


def test_bidding_for_works_that_no_project_shows_is_named(tmp_path):
    files = tender(方式="竞价") | table("projects/2026", {"项目": "村部围墙", "预算": 4300})

    assert said(BuilderNotWinner(), books_of(tmp_path, files)) == ["note 126000"]
