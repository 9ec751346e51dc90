"""The export's English views and row versions answer an auditor's questions."""

from __future__ import annotations

import json
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.manual.blocks import blocks_of
from tests.support.new_counties import QINGXI, init_county

pytestmark = pytest.mark.slow


VILLAGE = "content/qingxi/qingshi"
LEDGER = "finance/2026-09.csv"
ELECTION = "election/2026-09-20.yaml"
FILES = {
    LEDGER: """日期,摘要,类别,收入,支出
2026-09-01,期初结余,,90000,
2026-09-05,修路砂石,维修养护,,18400
2026-09-11,办公用品,,,960.10
2026-09-19,向镇里借款,借入款,12000,
""",
    ELECTION: """地点: 村小学
登记选民: 8120
参加投票: 7020
候选人:
  - {姓名: 周甲, 职务: 主任, 得票: 3713, 结果: 当选}
  - {姓名: 吴乙, 职务: 主任, 得票: 3217, 结果: 未当选}
""",
    "subsidy_totals/2026.csv": "补贴项目,户数,金额\n耕地补贴,120,48000\n种粮补贴,9,900\n合计,129,48900\n",
}


def publish_and_export(repo: Repo, name: str, *edits: tuple[str, str, str]) -> None:
    for file, old, new in edits:
        path = repo.root / VILLAGE / file
        path.write_text(path.read_text("utf-8").replace(old, new), encoding="utf-8")
    repo.git("add", "--all")
    repo.git("commit", "--no-verify", "--message", "记录\n\n更正原因: 抄错了")
    for verb in (("build",), ("publish", "../public"), ("export", f"../{name}")):
        done = cunwu(*verb, cwd=repo.root)
        assert done.returncode == 0, done.stdout + done.stderr


@pytest.fixture(scope="module")
def exports(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder with the export of each of a village's publications."""
    folder = tmp_path_factory.mktemp("views")
    repo = Repo(init_county(folder / "county", *QINGXI))
    assert cunwu("new-village", "qingxi", "qingshi", "青石村", "999901201000", cwd=repo.root).returncode == 0
    for file, text in FILES.items():
        repo.write(f"{VILLAGE}/{file}", text)
    publish_and_export(repo, "first")
    recount = ((ELECTION, "3713", "3731"), (ELECTION, "村小学", "村礼堂"))
    publish_and_export(repo, "second", (LEDGER, "18400", "14300"), *recount)
    inserted = (LEDGER, "2026-09-05", "2026-09-02,电费,,,200.20\n2026-09-05")
    publish_and_export(repo, "third", (LEDGER, "14300", "13400"), inserted)
    repo.git("rm", f"{VILLAGE}/{LEDGER}")
    publish_and_export(repo, "withdrawn")
    return folder


def ask(folder: Path, question: str) -> list[tuple[object, ...]]:
    with closing(sqlite3.connect(folder / "county.sqlite")) as database:
        return database.execute(question).fetchall()


def queries_of(page: str) -> list[str]:
    return [block.text for block in blocks_of(page) if block.language == "sql"]


def test_the_guide_s_queries_give_the_right_rows(exports: Path):
    assert [ask(exports / "third", query) for query in queries_of("guides/auditors")] == [
        [("qingshi", "2026-09-05", "修路砂石", 13400)],
        [("qingshi", "2026-09", 12000, 14560.30)],
        [("周甲", 3713, 3731, "抄错了")],
    ]


def test_both_guides_have_the_same_queries():
    assert queries_of("zh/guides/auditors") == queries_of("guides/auditors")


def test_the_ledger_tells_earnings_from_loans_and_has_no_opening(exports: Path):
    assert ask(exports / "first", "SELECT description, kind FROM ledger ORDER BY line") == [
        ("修路砂石", "standard"),
        ("办公用品", "unclassified"),
        ("向镇里借款", "passing"),
    ]


def test_a_total_row_is_not_added_to_the_subsidies(exports: Path):
    assert ask(exports / "first", "SELECT sum(households), sum(amount) FROM subsidies") == [(129, 48900)]


def test_a_subject_without_records_has_an_empty_view(exports: Path):
    assert ask(exports / "first", "SELECT village, text FROM articles") == []


def test_a_row_keeps_its_id_and_versions_when_it_moves_down(exports: Path):
    question = "SELECT row_id FROM ledger WHERE description = '修路砂石'"
    versions = f"SELECT version, field, value + 0 FROM row_versions WHERE row_id = ({question})"

    assert ask(exports / "second", question) == ask(exports / "third", question)
    assert ask(exports / "third", versions) == [(1, "支出", 18400), (2, "支出", 14300), (3, "支出", 13400)]


def test_a_withdrawn_row_keeps_its_id_and_figures(exports: Path):
    ((row_id,),) = ask(exports / "third", "SELECT row_id FROM ledger WHERE description = '修路砂石'")
    question = f"SELECT old_number, new_number FROM changes WHERE row_id = '{row_id}' AND field = '支出'"

    rows = ask(exports / "withdrawn", f"{question} ORDER BY version")

    assert rows == [(18400, 14300), (14300, 13400), (13400, None)]


def test_a_withdrawn_record_s_free_text_is_not_exported(exports: Path):
    content = (exports / "withdrawn/county.sqlite").read_bytes()

    assert [text for text in ("修路砂石", "向镇里借款", "电费") if text.encode() in content] == []


def test_a_correction_in_a_document_joins_to_its_own_row(exports: Path):
    question = "SELECT 姓名 FROM corrections JOIN election_3 USING (村标识, 期间, 行号) WHERE 列 = '得票'"

    assert ask(exports / "second", question) == [("周甲",)]


def test_a_correction_in_a_document_s_head_names_the_field(exports: Path):
    question = "SELECT field, old, old_number FROM changes WHERE new = '村礼堂'"

    assert ask(exports / "second", question) == [("地点", "村小学", None)]


def test_datasette_opens_the_export_and_runs_a_ready_query(exports: Path):
    folder = exports / "third"
    expected = ask(folder, (folder / "late_corrections.sql").read_text("utf-8"))
    command = [sys.executable, "-m", "datasette", "serve", folder, "--get", "/county/late_corrections.json"]

    done = subprocess.run(command, capture_output=True, check=True)

    assert json.loads(done.stdout)["rows"] == [list(row) for row in expected]
