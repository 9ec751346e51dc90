"""A category that the clerk confirms at the desk goes with her table; a guess at income does not."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TARGET,
    Clerk,
    enrolled,
    hand_in,
    ledger,
    reviewed,
    waiting,
    work_of,
)

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("answer", ["", "发包收入"])
def test_guessed_income_is_stored_only_if_the_clerk_confirms_it(clerk: Clerk, county: Path, answer: str):
    enrolled(clerk)
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME.replace("发包收入", ""), EXPENSE))
    assert "就算「发包收入」" in page.text

    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账"}
    form |= {"spelling.0": "收鱼塘承包费", "of.0": "类别", "word.0": answer}
    hand_in(clerk, clerk.follow(clerk.post(f"{work_of(page)}/words", form)))
    reviewed(clerk, waiting(clerk))

    assert (county / TARGET).read_text().splitlines()[2].split(",")[6] == answer


def test_no_category_is_proposed_for_money_that_may_be_a_loan(clerk: Clerk):
    loan = INCOME.replace("发包收入", "").replace("收鱼塘承包费", "向信用社借款")

    page = clerk.put_in("账.csv", ledger(OPENING, loan, EXPENSE))

    assert "就算「" not in page.text
    assert "算哪一类" not in page.text
    assert "收支可能算错" not in clerk.get(f"{work_of(page)}/submit").text


def test_a_summary_at_odds_with_its_own_word_is_asked_about(clerk: Clerk, county: Path):
    summary, word, likely = "付信用社利息", "贷款", "利息"
    (county / "content/qingxi/qingshi/words.csv").write_text(
        "项目,列,写法,算作\nfinance,类别,贷款,归还借款\n"
    )
    cells = EXPENSE.split(",")
    cells[3], cells[6] = summary, word
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME, ",".join(cells)))
    assert f"就算「{likely}」" in page.text
    assert f"像是「{likely}」" in clerk.get(f"{work_of(page)}/submit").text

    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账"}
    form |= {"spelling.0": summary, "of.0": "类别", "word.0": likely}
    page = clerk.follow(clerk.post(f"{work_of(page)}/words", form))

    [table] = clerk.context.read(clerk.context.uploads.load(work_of(page)[-16:])).tables
    assert table.draft.records[-1].cells["类别"] == likely
    assert not table.words
    assert "算哪一类" not in page.text
