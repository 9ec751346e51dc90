"""The banks' own layouts are read at once, and any other after one mapping; all rows are made up."""

from __future__ import annotations

import pytest

from generator.check.bank_marks.lines import BankError, ColumnsError
from tests.support.bank import NUMBER
from tests.support.bank_layouts import LAYOUTS, MOVES, laid_out
from tests.support.flags.bank_village import OPENING, Village

ENTRIES = (
    "2026-01-03,保洁工资,环境卫生,,1600.00",
    "2026-01-09,收鱼塘承包费,发包收入,6000.00,",
    "2026-01-27,修水渠,维修养护,,2750.40",
)
UNKNOWN = "起算={day},进={in},出={out},存量={balance},往来人={party}"
MAPPING = {"起算": "日期", "进": "收入", "出": "支出", "存量": "余额", "往来人": "对方"}


@pytest.fixture
def village(tmp_path):
    return Village(tmp_path, *ENTRIES)


def lines_of(results):
    return [(str(x.day), x.amount, x.party) for x in results[0].statements[0].lines]


@pytest.mark.parametrize("bank", LAYOUTS)
def test_a_banks_layout_is_read_with_its_sides_and_parties(village, bank):
    assert lines_of(village.bring(laid_out(LAYOUTS[bank]))) == list(MOVES)
    assert village.marked() == ["2026-01"]


@pytest.mark.parametrize("bank", ["农业银行", "建设银行", "中国银行", "招商银行"])
def test_a_banks_own_totals_show_that_its_last_line_is_missing(village, bank):
    with pytest.raises(BankError, match="缺了一页") as refusal:
        village.bring(laid_out(LAYOUTS[bank], MOVES[:2], summed=MOVES))

    assert refusal.value.override is None


def test_a_heading_of_two_rows_is_read(village):
    content = f"交易日期,发生额,,余额\n,借方,贷方,\n2026-01-03,1600,,{OPENING - 1600}\n"
    content += f"2026-01-09,,6000,{OPENING + 4400}\n2026-01-27,2750.40,,{OPENING + 1649}.60\n"
    village.bring(content.encode())

    assert village.marked() == ["2026-01"]


def test_an_unknown_layout_is_mapped_once_for_the_township(village, tmp_path):
    with pytest.raises(ColumnsError) as refusal:
        village.bring(laid_out(UNKNOWN))
    assert refusal.value.columns == dict.fromkeys(MAPPING, "")

    assert lines_of(village.bring(laid_out(UNKNOWN), columns=MAPPING)) == list(MOVES)
    assert '"存量": "余额"' in (tmp_path / "mappings/dong/_township.yaml").read_text("utf-8")
    with pytest.raises(BankError, match="不用再交"):
        village.bring(laid_out(UNKNOWN))


@pytest.mark.parametrize(
    ("wrong", "words"),
    [
        ({"进": "支出", "出": "收入"}, "指反了"),
        ({"进": "余额", "存量": "收入"}, "按指明的列读不通"),
        ({"出": ""}, "只认得一列"),
        ({"往来人": "余额", "存量": ""}, "不是到分的金额"),
        ({"没有的": "余额"}, "不在这份对账单里"),
        ({"进": "进项"}, "列名不对"),
    ],
)
def test_a_wrong_mapping_is_refused(village, wrong, words):
    with pytest.raises(ColumnsError, match=words):
        village.bring(laid_out(UNKNOWN), columns=MAPPING | wrong)


def lone(columns, *notes, opening=OPENING):
    head = f"账号：{NUMBER},起止日期：2026-01-01至2026-01-31"
    return laid_out(
        "\n".join((head, *notes, f"交易日期={{day}},{columns},余额={{balance}}")), MOVES[:1], opening=opening
    )


@pytest.mark.parametrize(
    "content",
    [
        lone("借贷标志={flag},转出金额={out},转入金额={in}", opening=9000),
        lone("收入金额={in},支出金额={signed}", opening=9000),
        lone("借贷标志={flag},交易金额={signed}", opening=9000),
        lone("交易金额={amount}", "期初余额：{opening}", opening=9000),
        lone("交易金额={amount}", "支出合计：{outs}", opening=9000),
        lone("交易金额={amount}"),
    ],
    ids=["flag and column", "minus and column", "minus and flag", "opening", "total", "ledger's opening"],
)
def test_the_side_of_a_lone_line_follows_from_words_or_a_balance(tmp_path, content):
    assert lines_of(Village(tmp_path, ENTRIES[0]).bring(content))[0][1] == -1600


@pytest.mark.parametrize(
    "content",
    [lone("交易金额={amount}", opening=9000), lone("借方={out},贷方={in}", opening=OPENING + 3200)],
    ids=["no words", "the ledger's opening contradicts the words"],
)
def test_a_lone_line_whose_side_nothing_proves_is_refused(tmp_path, content):
    with pytest.raises(BankError, match="看不出第 3 行是收入还是支出"):
        Village(tmp_path, ENTRIES[0]).bring(content)
