"""cunwu import writes a document only when its fields are sound and each of its lines has a disposition."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.importer.documents import errors, imported
from tests.support.importer.statements import BALANCE
from tests.support.importer.word_files import PICTURE, table, word_file
from tests.support.sample import lean_sample

pytestmark = pytest.mark.slow

SIGNED = ("青石村村民委员会", "2026年10月15日")
NOTICE = "content/qingxi/qingshi/notice/2026-10-15.yaml"


@pytest.fixture
def county(tmp_path: Path) -> Path:
    root = lean_sample(tmp_path / "county", "finance", "notice", "meeting", "balance_sheet")
    schema = Path("schemas/interim_balance.yaml")
    (root / schema).write_bytes((Path(__file__).parents[2] / schema).read_bytes())
    return root


def test_a_notice_is_written_but_not_in_a_dry_run_and_replaced_only_on_request(county: Path):
    first, second = (word_file("停水通知", text, *SIGNED) for text in ("明天停水。", "后天停水。"))

    assert (imported(county, first, "--dry-run")[0], (county / NOTICE).exists()) == (0, False)
    assert imported(county, first)[0] == 0
    assert errors(imported(county, second)[1]) == [("document-differs", "")]
    assert "明天" in (county / NOTICE).read_text(encoding="utf-8")
    assert imported(county, second, "--replace")[0] == 0
    assert "后天" in (county / NOTICE).read_text(encoding="utf-8")


def test_an_open_line_stops_the_import_until_it_is_left_out(county: Path):
    content = word_file("停水通知", "范围见图。", PICTURE, *SIGNED)

    assert errors(imported(county, content)[1]) == [("document-line-open", "")]
    assert errors(imported(county, content, "--leave-out", "2-3")[1]) == [("document-line-unknown", "")]
    assert not (county / NOTICE).exists()
    code, report = imported(county, content, "--leave-out", "3")
    assert (code, report["documents"][0]["account"][2]["fate"]) == (0, "left_out")


def test_a_missing_field_is_asked_for_by_the_name_that_set_takes(county: Path):
    lines = (
        "时间：2026年10月14日",
        "主持人：村主任",
        "应到35人，实到31人。",
        "同意修路。同意30人，反对1人。",
    )
    content = word_file("村民代表会议决议", *lines, *SIGNED)
    answers = {"公布日": "2026-10-15", "类别": "公益事业", "表决.1.弃权": "0"}

    assert {cell for _code, cell in errors(imported(county, content)[1])} == {"表决.1.弃权"}
    assert imported(county, content, *(f"--set={name}={text}" for name, text in answers.items()))[0] == 0


def test_a_personal_number_in_a_text_is_never_printed(county: Path):
    number = "".join(("138", "1234", "5678"))

    code, report = imported(county, word_file("停水通知", f"有事打{number}。", *SIGNED))

    assert (code, number in json.dumps(report)) == (1, False)


def test_a_balance_sheet_is_filed_under_its_quarter_unless_a_sum_is_wrong(county: Path):
    path = county / "content/qingxi/qingshi/interim_balance/2026Q3.yaml"

    wrong = imported(county, BALANCE.replace("3,140", "3,141").encode(), name="a.csv")

    assert (errors(wrong[1]), path.exists()) == ([("document-line-doubt", "")], False)
    assert (imported(county, BALANCE.encode(), name="a.csv")[0], path.exists()) == (0, True)


def test_a_ledger_in_a_word_table_gives_the_records_of_the_same_sheet(county: Path):
    title = "青石村村集体2027年1月财务收支公开表"
    rows = (
        "日期|账户|类别|摘要|收入|支出|结余",
        "1月1日|银行|上期结转|上月结转|||100",
        "1月9日|银行|利息|结息|5||105",
    )
    as_sheet = "\n".join((title, *rows)).replace("|", ",").encode()

    report = imported(county, word_file(title, table(*rows), *SIGNED), "--dry-run")[1]

    assert len(report["rows"]) == 2
    assert report["rows"] == imported(county, as_sheet, "--dry-run", name="a.csv")[1]["rows"]


@pytest.mark.parametrize(
    ("content", "options", "code"),
    [
        (word_file("停水通知", "明天停水。", *SIGNED)[:300], (), "document-unread"),
        (word_file("随便写写", "今天天气不错。"), (), "document-item-unknown"),
        (word_file("停水通知", "明天停水。", *SIGNED), ("--item", "finance"), "document-no-table"),
        (word_file("停水通知", "明天停水。", *SIGNED), ("--set", "天气=晴"), "document-field-unknown"),
    ],
    ids=["cut off", "no item", "no table", "no such field"],
)
def test_a_file_that_makes_no_document_is_refused_with_its_cause(county: Path, content, options, code: str):
    assert errors(imported(county, content, *options)[1]) == [(code, "")]


def test_a_day_that_is_taken_from_the_signature_is_reported(county: Path):
    text = ("青石村村民代表会议决议", "会议决定修三组的路。应到35人，实到30人，赞成30人。", *SIGNED)

    findings = imported(county, word_file(*text))[1]["findings"]

    assert "document-inferred" in [finding["code"] for finding in findings]


def test_a_tally_needs_no_date_of_its_own_once_its_period_is_given(tmp_path: Path):
    county = lean_sample(tmp_path / "county", "election")
    tally = "青石村村民委员会选举计票结果,,,\n职务,姓名,得票数,是否当选\n主任,周某甲,410,是\n".encode()

    undated = imported(county, tally, "--item=election", name="a.csv")[1]
    dated = imported(county, tally, "--item=election", "--period=2026-11-08", name="a.csv")[1]

    assert errors(undated) == [("cell-required", "选举日")]
    assert errors(dated) == []
    assert (county / "content/qingxi/qingshi/election/2026-11-08.yaml").is_file()
