"""A balance says that a table is not counted, whatever kept the table out, and only then."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.render.answers.village_answers import item_answers
from generator.render.portal.township_page import newest_books
from generator.render.village.poster_page import poster_view
from tests.support.counties import lean, with_copied_schemas
from tests.support.pages.corrections import words
from tests.support.pages.drawing import SmallCounty, draw

HEADING = "日期,摘要,收入,支出,余额\n"
CASH = HEADING + "2026-09-01,上月结转,,,1700\n2026-09-16,付打印费,,150,1550\n"
BANK = HEADING + "2026-09-01,上月结转,,,184800\n2026-09-09,付电费,,400,184400\n"
NOTE = "2026年9月还有别的表，未计入。"


@pytest.fixture
def county(tmp_path: Path) -> SmallCounty:
    county = SmallCounty(tmp_path)
    county.put("finance/2026-09.csv", CASH)
    lean(with_copied_schemas(tmp_path))
    return county


def balance_note(county: SmallCounty) -> str:
    (balance,) = (answer for answer in item_answers(county.book(), "finance") if answer.name == "balance")
    return "".join(balance.remarks)


@pytest.mark.parametrize(
    "path",
    ["finance/银行.csv", "finance/2026-09--2.xlsx", "finance/2026-09.txt", "finance/bank/2026-09.csv"],
)
def test_a_skipped_ledger_is_mentioned_beside_the_balance(county: SmallCounty, path: str):
    county.put(path, BANK)

    assert balance_note(county) == NOTE


def test_no_period_is_guessed_for_a_workbook_that_names_none(county: SmallCounty):
    county.put("finance/银行.xlsx", b"PK")

    assert balance_note(county) == "另有期间不明的表，未计入。"


@pytest.mark.parametrize(
    ("path", "text"),
    [
        pytest.param("finance/说明.txt", "每月 5 日以前交表。", id="note"),
        pytest.param("finance/~$2026-09.xlsx", "1", id="lock file"),
        pytest.param("finance/银行.csv", BANK.replace("-09-", "-08-"), id="other month"),
    ],
)
def test_a_file_that_adds_no_money_to_the_period_is_not_mentioned(county: SmallCounty, path: str, text: str):
    county.put(path, text)

    assert balance_note(county) == ""


@pytest.mark.parametrize(("opening", "note"), [("", NOTE), ("2026-10-01,上月结转,,,1550\n", "")])
def test_a_later_balance_has_the_note_if_it_is_computed_from_that_period(
    county: SmallCounty, opening: str, note: str
):
    county.put("finance/2026年9月修改版.csv", BANK)
    county.put("finance/2026-10.csv", f"{HEADING}{opening}2026-10-08,付水费,,50,\n")

    assert balance_note(county) == note


@pytest.mark.parametrize(
    ("name", "text"),
    [("2026年9月修改版.csv", BANK), ("2026-09--2.csv", BANK.replace(",400,", ",4OO,"))],
    ids=["skipped", "held back"],
)
def test_every_page_answer_and_poster_with_the_balance_has_the_note(
    county: SmallCounty, name: str, text: str
):
    county.put(f"finance/{name}", text)
    book = county.book()

    pages = {page.url: words(page.content) for page in draw(book).pages if "1,550" in page.content}
    poster = poster_view(book, book.items["finance"][0])

    assert pages.keys() >= {"liuhe/", "liuhe/finance/", "liuhe/finance/2026-09/", "liuhe/year/"}
    assert [url for url, page in pages.items() if "未计入" not in page] == []
    assert [answer.name for answer in item_answers(book, "finance") if "未计入" not in answer.in_short] == []
    assert "未计入" in "".join(poster.page.sentences)
    assert newest_books(book)[0].is_partial
