"""What a red flag has seen in the records is in its flag, or in a note."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator._internal.audit.flags.find_flags import village_flags
from generator._internal.audit.flags.lists.areas import GrowingArea
from generator._internal.audit.flags.lists.listed_twice import ListedTwice
from generator._internal.audit.flags.officers.own_interest import OfficerBuilder, OfficerOnWelfare
from generator._internal.audit.flags.payments.receipts import NoReceipt, ReceiptTwice
from generator._internal.audit.flags.payments.shared_payees import SharedPayee
from tests.support.flags.books import books_of, ledger, raised
from tests.support.flags.entries import said
from tests.support.flags.officers import roster
from tests.support.flags.registers import table

ELECTION = "election/2026-04-18.yaml"
ELECTED = {ELECTION: (Path(__file__).parents[3] / "content/qingxi/qingshi" / ELECTION).read_text("utf-8")}
ROAD = {"项目": "三组道路硬化", "预算": 60000, "合同价": 60000, "开工日": "2026-06-22"}


def welfare(name: str) -> dict[str, str]:
    return table("welfare_list/2026-07-06", {"组": "一组", "户主": name, "类别": "低保", "金额": 1200})


@pytest.mark.parametrize(
    ("post", "count"),
    [
        ("主任,甲青松,2022-01-16,2027-01-15", 1),
        ("妇女主任,甲青松,2022-01-16", 1),
        ("主任,甲青松,2021-06-01,2026-05-31", 0),
    ],
)
def test_an_officer_whom_the_roster_shows_in_term_is_asked_about_after_an_election(tmp_path, post, count):
    files = roster(f"村民委员会,{post}", published="2026-01-12") | ELECTED
    flags = list(OfficerOnWelfare().find(books_of(tmp_path, files, private=welfare("甲青松"))))

    assert ["两份记录不一致" in flag.message for flag in flags] == [True] * count


@pytest.mark.parametrize(("listed", "written"), [("赵德贵", "趙德貴"), ("趙德貴", "赵德贵")])
def test_an_officer_is_known_and_masked_in_traditional_characters(tmp_path, listed, written):
    files = roster(f"村民委员会,主任,{listed},2021-04-18") | table(
        "projects/2026", ROAD | {"施工单位": f"{written}施工队"}
    )
    flags = village_flags(books_of(tmp_path, files, private=welfare(written))).flags

    assert {OfficerOnWelfare.name, OfficerBuilder.name} <= {flag.name for flag in flags}
    assert written not in repr(flags)


@pytest.mark.parametrize(("names", "count"), [(("刘桂花", "劉桂花"), 1), (("李乾", "李干"), 0)])
def test_a_household_in_traditional_characters_is_the_same_household(tmp_path, names, count):
    rows = ({"组": "一组", "户主": name, "类别": "低保", "金额": 1200} for name in names)
    books = books_of(tmp_path, {}, private=table("welfare_list/2026-07-06", *rows))

    assert len(raised(ListedTwice(), books)) == count


def with_papers(root: Path, *captions: str):
    rows = (
        f"2026-03-1{at},购电缆,维修养护,,{3840 + at},,{caption and f'{caption} sha256:{str(at) * 64}'}"
        for at, caption in enumerate(captions)
    )
    return books_of(root, ledger(*rows))


@pytest.mark.parametrize(
    ("captions", "expected"),
    [
        (("现场照片", "收据", "收据", "收据"), ["flag 3840"]),
        (("收据照片", "收据", "收据", "收据"), []),
        (("现场照片", "现场照片"), ["note 7681"]),
        (("", "银行回单", "银行回单"), ["flag 3840", "note 7683"]),
    ],
)
def test_a_picture_of_the_site_is_no_receipt(tmp_path, captions, expected):
    assert said(NoReceipt(), with_papers(tmp_path, *captions)) == expected


def test_a_receipt_that_villages_share_is_shown_on_all_its_rows(tmp_path):
    paper, facts = f"收条 sha256:{'a' * 64}", []
    for slug, amounts in (("xi", (2460, 3180)), ("nan", (2480,))):
        rows = (f"2026-03-03,修桥,维修养护,,{amount},,{paper}" for amount in amounts)
        files = {name: text.replace("记-002", "记-001") for name, text in ledger(*rows).items()}
        facts += ReceiptTwice().facts(books := books_of(tmp_path, files, slug=slug))
    flags = list(ReceiptTwice().compare(facts, books.config))

    assert [(one.village, one.amount, len(one.rows)) for one in flags] == [("xi", 5640, 3), ("nan", 2480, 3)]
    assert all("2 个村" in flag.message for flag in flags)


@pytest.mark.parametrize(
    ("builders", "count"),
    [
        (("平川县鑫源建筑有限公司", "平川县鑫源建筑有限公司", "鑫源建司"), 3),
        (("赵三施工队", "赵三", "包工头赵三"), 3),
        (("赵三施工队", "赵三", "包工头赵四"), 0),
    ],
)
def test_a_builder_is_known_by_what_people_call_him(tmp_path, builders, count):
    facts = []
    for slug, builder in zip("abc", builders, strict=True):
        books = books_of(tmp_path, table("projects/2026", ROAD | {"施工单位": builder}), slug=slug)
        facts += SharedPayee().facts(books)

    assert len(list(SharedPayee().compare(facts, books.config))) == count


def test_the_note_on_a_single_year_names_its_subsidy(tmp_path):
    row = {"组": "一组", "户主": "张有田", "数量": 5, "单位": "亩", "标准": 110, "金额": 550}
    (note,) = GrowingArea().find(books_of(tmp_path, {}, private=table("subsidy/2026Q2--farmland", row)))

    assert "耕地地力保护补贴" in note.reason
