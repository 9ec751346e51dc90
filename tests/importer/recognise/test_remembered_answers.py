"""A guess is no fact, and what a clerk confirms holds for her village and for as long as it can."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.recognise.filling.category_words import recognise_category
from tests.support.cli import cunwu
from tests.support.counties import changed
from tests.support.importer import outcomes
from tests.support.importer.making import xlsx
from tests.support.new_counties import init_county

HEADING = ["日期", "摘要", "收入", "支出"]
UNSURE = "sheet-category-unsure"
RANGER = "付护林员张有财10月工资"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    county = tmp_path / "county"
    init_county(county, "--code", "999900", "--name", "安和县", "--township", "柳河镇=999901000000")
    for slug, name, code in (("xi", "溪口村", "999901201000"), ("ba", "坝上村", "999901202000")):
        assert cunwu("new-village", "liuhe", slug, name, code, "--root", county).returncode == 0
    private(county).mkdir(exist_ok=True)
    return county


def private(root: Path) -> Path:
    folder = load_config(root, needs_private=False).settings.private_content
    return folder or root / "content_private"


def ledger(*rows: list[object], month: int = 10, title: str = "溪口村村集体{}银行存款日记账", more=()):
    entries = [[f"2026-{month}-01", *row] for row in rows]
    if month == 10 and not more:
        entries, more = [["2026-10-01", "期初", None, None, 500], *entries], ("余额",)
    return [[title.format(f"2026年{month}月")], [*HEADING, *more], *entries]


def put(root: Path, rows: list[list[object]], **wishes: object) -> ImportReport:
    options = ImportOptions(**{"writes": True, **wishes})
    return import_tables([("账.xlsx", xlsx(rows))], load_config(root), options, date(2026, 12, 18))


def column(report: ImportReport, name: str = "类别") -> list[str]:
    return [record.cells[name] for record in report.placed[0].draft.records]


def reported_codes(report: ImportReport) -> set[str]:
    return {finding.finding.code for _file, finding in (*report.all_findings(), *report.read_back())}


def sample(*rows: list[object], more: tuple[str, ...] = ()) -> ImportReport:
    sheet = ledger(*rows, title="石桥村村集体{}银行存款日记账", more=more or ("备注",))
    return outcomes.put(("账.xlsx", xlsx(sheet)))


def public_text(root: Path) -> str:
    return "".join(path.read_text() for path in (root / "mappings").rglob("*.yaml"))


@pytest.mark.parametrize(
    ("summary", "category", "is_sure"),
    [("付保洁员工资", "环境卫生", True), ("付护林员10月工资", "未分类", False)],
)
def test_pay_is_the_cadres_only_where_the_summary_says_so(summary, category, is_sure):
    report = sample([summary, None, 100])

    assert (column(report), UNSURE not in reported_codes(report)) == ([category], is_sure)


def test_general_words_in_a_countys_own_list_accuse_nobody():
    keywords = {"干部报酬": ["干部报酬", "工资", "报酬"], "环境卫生": ["保洁"], "其他支出": []}

    assert [recognise_category(text, keywords) for text in ("付保洁员工资", "付值班报酬")] == ["环境卫生", ""]


@pytest.mark.slow
def test_wages_stay_as_written_and_under_a_closed_list_do_not_say_whose(root: Path):
    rows = [[text, None, 100, "工资"] for text in ("付保洁员", "付村干部", "付值班")]
    sheet = ledger(*rows, ["付护林员工资", None, 70, "工资福利"], more=("类别",))
    assert column(put(root, sheet, writes=False)) == ["工资", "工资", "工资", "工资福利"]

    changed(
        root, "schemas/finance.yaml", (" {required: true}\n    words:", "\n      required: true\n      enum:")
    )

    assert column(put(root, sheet, writes=False)) == ["环境卫生", "干部报酬", "未分类", "未分类"]


@pytest.mark.parametrize(
    ("row", "category", "is_sure"),
    [
        (["付茶叶款", None, 100, "管理费用—办公费"], "管理费用-办公费", True),
        (["付值班工资", None, 100, "管理费用—工资"], "管理费用", True),
        (["付值班工资", None, 100, "513"], "未分类", False),
        (["取款", None, 100, "库存现金"], "内部转账", True),
    ],
)
def test_the_counter_account_is_the_category_whatever_the_description_suggests(row, category, is_sure):
    report = sample(row, more=("对方科目",))

    assert (column(report), UNSURE not in reported_codes(report)) == ([category], is_sure)


def test_a_confirmed_category_is_known_next_month_and_only_proposed_elsewhere(root):
    answer = {"cell_edits": {("账.xlsx", "Sheet1", "H5"): "公益事业"}}
    october = put(root, ledger(["收租金", 900, None], [RANGER, None, 100]), **answer)
    later = ["付护林员张有财11月工资", None, 100]

    november = put(root, ledger(later, month=11))
    elsewhere = put(root, ledger(later, title="坝上村村集体{}银行存款日记账"))

    assert column(october)[-1] == column(november)[-1] == column(elsewhere)[-1] == "公益事业"
    assert [UNSURE in reported_codes(report) for report in (october, november, elsewhere)] == [
        False,
        False,
        True,
    ]
    assert "张有财" not in public_text(root)
    assert "answers.yaml" not in cunwu("check", "--root", root).stdout


def test_a_wording_that_fits_no_row_stays_out_of_the_public_repository(root):
    put(
        root,
        ledger(["收租金", 900, None]),
        confirmed=ColumnMapping(values={("类别", "付张三工资"): "办公费"}),
    )

    assert "张三" not in public_text(root)


def test_without_a_private_root_the_clerk_is_informed_that_nothing_is_remembered(root):
    shutil.rmtree(private(root))
    settings = root / "site_config/county.yaml"
    lines = settings.read_text().splitlines(keepends=True)
    settings.write_text("".join(line for line in lines if not line.startswith("private_content")))
    answer = ColumnMapping(values={("类别", RANGER): "公益事业"})

    report = put(root, ledger(["收租金", 900, None], [RANGER, None, 100]), confirmed=answer)

    assert "sheet-answers-forgotten" in reported_codes(report)
    assert "张有财" not in public_text(root)


@pytest.mark.parametrize(
    ("first", "later", "entity"),
    [
        ("溪口村{}日记账", "溪口村村委会{}日记账", "村委会"),
        ("溪口村村委会{}日记账", "溪口村村委会{}日记账", "村集体"),
    ],
)
def test_a_remembered_owner_gives_way_to_a_title_that_she_has_not_overruled(root, first, later, entity):
    answer = ColumnMapping(constants={"主体": "村集体", "账户": "银行"})
    put(root, ledger(["收租金", 900, None], title=first), confirmed=answer)

    report = put(root, ledger(["收租金", 500, None], month=11, title=later))

    assert column(report, "主体")[-1] == entity


def test_an_answer_about_a_monthly_rate_is_not_remembered(root):
    def welfare(quarter: str) -> list[list[object]]:
        return [[f"溪口村2026年第{quarter}季度高龄津贴发放表"], ["姓名", "金额（元/月）"], ["甲某一", 100]]

    answered = put(root, welfare("三"), confirmed=ColumnMapping({"金额（元/月）": "金额"}))

    assert column(answered, "金额") == ["100.00"]
    assert "sheet-amount-meaning" not in reported_codes(answered)
    assert "sheet-amount-meaning" in reported_codes(put(root, welfare("四")))
