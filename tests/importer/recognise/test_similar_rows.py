"""Rows of one day and summary keep their own numbers, names and receipts, or the clerk is told."""

from __future__ import annotations

import csv
from datetime import date

import pytest

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_tables import import_tables
from tests.support.sample import lean_sample

MONTH = "qingxi/qingshi/finance/2026-10"


@pytest.fixture
def root(tmp_path):
    lean_sample(tmp_path, "finance", villages=("qingxi/qingshi",))
    for path in (tmp_path / "content" / MONTH).parent.iterdir():
        path.unlink()
    (tmp_path / "content_private").mkdir(exist_ok=True)
    return tmp_path


def imported(root, rows, more):
    """Import rows of voucher, amount and the columns ``more``."""
    head = [
        "青石村村集体2026年10月银行存款日记账",
        f"日期,摘要,类别,收入,凭证号,支出,{more}".rstrip(","),
        "2026-10-01,期初,期初,9000,," + "," * (bool(more) + more.count(",")),
    ]
    sheet = "\n".join([*head, *(f"2026-10-18,砍草用工,环境卫生,,{row}" for row in rows)]).encode()
    return import_tables(
        [("账.csv", sheet)], load_config(root), ImportOptions(replaces=True), date(2026, 11, 8)
    )


def put(root, *rows, more=""):
    report = imported(root, rows, more)
    assert report.placed[0].is_sound, report.all_findings()
    return {cell_finding.finding.code for _file, cell_finding in report.all_findings()}


def stored(root):
    lines = (root / f"content_private/{MONTH}.parties.csv").read_text().splitlines()
    return [
        f"{row['序号']} {row['金额'].removesuffix('.00')} {row['对方']}".strip()
        for row in csv.DictReader(lines)
    ]


def test_a_name_follows_a_changed_row_only_if_no_like_row_may_be_meant(root):
    expected = ["002 450", "003 600"]
    put(root, "记-1,300,周一", "记-2,450,吴二", more="收款人")
    codes = put(root, "记-1,450", "记-2,600")

    assert sorted(stored(root)) == sorted(expected)
    assert ("sheet-parties-lost" in codes) == ("周一" not in str(expected))


def test_payees_tell_equal_rows_apart(root):
    second = "记-2"
    put(root, "记-1,300,周一", f"{second},300,吴二", more="收款人")
    put(root, "记-1,300,郑三", "记-1,300,周一", "记-2,300,吴二", more="收款人")

    assert sorted(stored(root)) == sorted(["004 300 郑三", "002 300 周一", "003 300 吴二"])


def test_the_clerk_is_told_when_a_receipt_may_be_that_of_an_equal_row(root):
    put(root, f"记-1,300,收据 sha256:{'a' * 64}", more="票据")

    assert "sheet-receipts-alike" not in put(root, "记-1,300", "记-2,310")
    assert "sheet-receipts-alike" in put(root, "记-1,300,", "记-2,300,[单独一笔]", more="备注")


@pytest.mark.parametrize(("heading", "is_told"), [("报账人", False), ("负责人", True)])
def test_the_clerk_is_told_of_names_that_stay_from_an_earlier_sheet(root, heading, is_told):
    put(root, "记-1,300,周一,吴二", more="收款人,经办人")

    assert ("sheet-parties-stayed" in put(root, "记-1,300,周一,郑三", more=f"收款人,{heading}")) == is_told


def test_like_rows_without_vouchers_lose_their_names_when_they_change_places(root):
    put(root, ",300,周一", ",450,吴二", more="收款人")

    assert "sheet-parties-lost" in put(root, ",450", ",300")


def test_replaced_names_stay_beside_their_row(root):
    for name in ("周一", "吴二", "郑三"):
        put(root, f"记-1,300,{name}", more="收款人")
    put(root, "记-1,310")

    assert (
        (root / f"content_private/{MONTH}.parties.csv").read_text().endswith("310.00,郑三,,,周一；吴二,,\n")
    )


@pytest.mark.parametrize("heading", ["收款人/备注", "领款人及说明"])
def test_no_guess_publishes_a_column_that_names_persons_too(root, heading):
    report = imported(root, ["记-1,300,谭德旺"], heading)

    assert heading[:2] in str(report.all_findings())
    assert "谭德旺" not in report.placed[0].target.content.decode()


def test_exchanging_payees_questions_their_receipts(root):
    put(root, f",300,周一,收据 sha256:{'a' * 64}", ",450,吴二,", more="收款人,票据")

    assert "sheet-receipts-moved" in put(root, ",300,吴二", ",450,周一", more="收款人")
    assert stored(root) == ["002 300 吴二", "003 450 周一"]


@pytest.mark.parametrize(("remark", "is_told"), [("令狐二虎领", True), ("宏达建材送货", False)])
def test_the_clerk_is_told_when_a_public_cell_repeats_a_private_name(root, remark, is_told):
    assert (
        "sheet-parties-public" in put(root, f",300,宏达建材,令狐二虎,{remark}", more="收款人,经办人,备注")
    ) == is_told
