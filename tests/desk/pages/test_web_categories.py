"""A category that the clerk confirms at the desk goes with her table; a guess at income does not."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.desk.pages.clerk.submitting.build_submission import build_submissions
from tests.support.desk.clerks import (
    EXPENSE,
    INCOME,
    OPENING,
    TARGET,
    Clerk,
    enrolled,
    git,
    git_county,
    hand_in,
    ledger,
    reviewed,
    waiting,
    work_of,
)

pytestmark = pytest.mark.slow

SUMMARY = "付护林员10月工资"


@pytest.mark.soak
@pytest.mark.parametrize(("way", "category"), [("cell", "公益事业"), ("form", "其他支出")])
def test_a_category_is_confirmed_in_its_cell_or_in_the_form(tmp_path: Path, way: str, category: str):
    county = git_county(tmp_path / "county")
    clerk = Clerk(county, tmp_path / "home")
    cells = EXPENSE.split(",")
    cells[3], cells[6] = SUMMARY, ""
    page = clerk.put_in("账.csv", ledger(OPENING, INCOME, ",".join(cells)))
    assert page.field("spelling.0") == SUMMARY

    if way == "cell":
        page = clerk.mend(page, {"G5": category})
    else:
        form = {"version": page.field("version"), "file": "账.csv", "sheet": "账"}
        form |= {"spelling.0": SUMMARY, "of.0": "类别", "word.0": category}
        page = clerk.follow(clerk.post(f"{work_of(page)}/words", form))

    imported = clerk.context.read(clerk.context.uploads.load(work_of(page)[-16:]))
    (submission,) = build_submissions(imported, {"role": "报账员"})
    ((path, content),) = submission.beside.items()
    assert path == county / "content_private/qingxi/qingshi/answers.yaml"
    assert f'"付护林员工资": "{category}"' in content.decode()
    assert "看不出是哪一类" not in page.text


@pytest.mark.soak
def test_an_own_word_for_a_loan_is_mapped_once_and_shown_to_the_reviewer(tmp_path: Path):
    county = git_county(tmp_path / "county")
    clerk = Clerk(county, tmp_path / "home")
    enrolled(clerk)
    loan, upkeep = INCOME.replace("发包收入", "贷款"), EXPENSE.replace("维修养护", "环卫费")
    page = clerk.put_in("账.csv", ledger(OPENING, loan, upkeep))
    assert "算哪一类？" not in page.text

    form = {"version": page.field("version"), "file": "账.csv", "sheet": "账"}
    form |= {"spelling.0": "贷款", "of.0": "类别", "word.0": "借入款"}
    hand_in(clerk, clerk.follow(clerk.post(f"{work_of(page)}/words", form)))
    assert "「贷款」算作借入款，不算收支" in clerk.get(waiting(clerk)).text
    words = county / "content/qingxi/qingshi/words.csv"
    words.write_text(meanwhile := "项目,列,写法,算作\nfinance,类别,差旅费,办公费\n")
    git(county, "add", str(words))
    git(county, "commit", "-m", "叫法")
    reviewed(clerk, waiting(clerk))

    assert words.read_text() == f"{meanwhile}finance,类别,贷款,借入款\n"
    stored = (county / TARGET).read_text().splitlines()[2:]
    assert [line.split(",")[6] for line in stored] == [
        "贷款",
        "环卫费",
    ]
    assert "算哪一类" not in clerk.put_in("账.csv", ledger(OPENING, loan)).text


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
