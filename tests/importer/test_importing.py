"""Importing: drafts are put in their places, nothing is lost, and nobody is given away."""

from __future__ import annotations

import json
from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.finding import SetupError
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from tests.support.counties import light_county_at
from tests.support.importer.making import HEADING, changed, identity, mobile, with_column, xlsx

MARCH = "content/dong/xi/finance/2026-03.csv"
REGISTER = "content/dong/xi/publications.csv"
TITLE = ["溪口村2026年3月财务收支公开表"]
ROWS = [
    [1, "3月1日", None, "上月结转", "村集体", "银行", "上月结转", None, None, 11479.5, None],
    [2, "3月1日", None, "上月结转", "村集体", "现金", "上月结转", None, None, 150, None],
    [3, "3月5日", "记-001", "收林地租金", "村集体", "银行", "租赁收入", 1800, None, 13279.5, None],
]
SHEET = [TITLE, HEADING, *ROWS]
FOOT = [
    "报账员：张三",
    None,
    "审核人：村务监督委员会",
    None,
    "公示期：2026年4月8日至4月22日",
    None,
    "公示地点：村委会公开栏",
]
WRITTEN = (
    "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
    "001,2026-03-01,,上月结转,村集体,银行,上月结转,,,11479.50,\n"
    "002,2026-03-01,,上月结转,村集体,现金,上月结转,,,150.00,\n"
    "003,2026-03-05,记-001,收林地租金,村集体,银行,租赁收入,1800.00,,13279.50,\n"
)
LIST_HEADING = ["序号", "组别", "户主姓名", "数量", "单位", "标准", "金额", "备注"]
LIST = [
    ["溪口村2026年第一季度高龄津贴公示"],
    LIST_HEADING,
    [1, "一组", "田某甲", 3, "月", 50, 150, None],
    [2, "二组", "田某乙", 3, "月", 50, 150, None],
]


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return light_county_at(tmp_path / "county")


def put(root: Path, *contents: bytes, name: str = "账.xlsx", **wishes: object) -> ImportReport:
    """Return what became of files imported into the county at ``root``."""
    sources = [(name, content) for content in contents]
    return import_tables(sources, load_config(root), ImportOptions(**wishes), date(2026, 4, 9))  # type: ignore[arg-type]


def cells_and_codes(report: ImportReport) -> list[str]:
    return [f"{finding.cell}:{finding.finding.code}" for _file, finding in report.all_findings()]


def tree(root: Path) -> dict[str, bytes]:
    return {
        path.relative_to(root).as_posix(): path.read_bytes() for path in root.rglob("*") if path.is_file()
    }


def test_a_sheet_is_written_as_the_canonical_file(root):
    report = put(root, xlsx(SHEET))

    assert (root / MARCH).read_text(encoding="utf-8") == WRITTEN
    assert cells_and_codes(report) == [":sheet-register-open"]
    assert [imported.state for imported in report.placed] == ["new"]


def test_the_foot_becomes_a_line_of_the_register_with_offices_and_no_names(root):
    before = (root / REGISTER).read_text(encoding="utf-8")

    report = put(root, xlsx([*SHEET, FOOT]))

    line = "财务收支,2026-03,1,公开,报账员,村务监督委员会,,2026-04-08,2026-04-22,村委会公开栏,\n"
    assert (root / REGISTER).read_text(encoding="utf-8") == before + line
    assert cells_and_codes(report) == []


def test_a_dry_run_writes_nothing_and_says_the_same(root):
    before = tree(root)

    dry = put(root, xlsx([*SHEET, FOOT]), writes=False)

    assert tree(root) == before
    wet = put(root, xlsx([*SHEET, FOOT]))
    assert cells_and_codes(dry) == cells_and_codes(wet)
    assert [imported.state for imported in dry.placed] == [imported.state for imported in wet.placed]


def test_other_rows_are_never_overwritten_unasked(root):
    put(root, xlsx(SHEET))
    other = changed(changed(SHEET, 4, 7, 1900), 4, 9, 13379.5)

    report = put(root, xlsx(other))

    assert (root / MARCH).read_text(encoding="utf-8") == WRITTEN
    assert cells_and_codes(report) == [":sheet-differs"]
    difference = report.placed[0].target.difference
    assert [(before[0], after[7]) for before, after in difference.changed] == [("003", "1900.00")]
    assert not difference.added
    assert not difference.removed


def test_replacing_is_asked_for_and_proposes_a_correction(root):
    put(root, xlsx([*SHEET, FOOT]))
    other = changed(changed(SHEET, 4, 7, 1900), 4, 9, 13379.5)

    report = put(root, xlsx([*other, FOOT]), replaces=True)

    assert "1900.00" in (root / MARCH).read_text(encoding="utf-8")
    assert cells_and_codes(report) == [":sheet-register-open"]
    assert "2026-03,2,更正" in report.placed[0].register


def test_an_error_in_one_sheet_keeps_the_whole_ledger_from_being_written(root):
    wrong = changed(changed(SHEET, 0, 0, "溪口村2026年4月财务收支公开表"), 4, 7, "一千八")
    report = put(root, xlsx(SHEET, sheet="3月", more={"4月": wrong}))

    assert not (root / MARCH).exists()
    assert not (root / MARCH.replace("-03", "-04")).exists()
    assert "H5:sheet-amount" in cells_and_codes(report)


def test_the_check_speaks_of_the_clerks_own_cells(root):
    wrong = changed(SHEET, 4, 9, 13000)

    report = put(root, xlsx([[], *wrong]))

    assert "J6:running-balance" in cells_and_codes(report)
    assert not (root / MARCH).is_file()


def test_two_sheets_of_one_month_are_reported_and_neither_is_written(root):
    report = put(root, xlsx(SHEET), xlsx(changed(SHEET, 4, 3, "收别的租金")))

    assert ":sheet-twice" in cells_and_codes(report)
    assert not (root / MARCH).exists()


def test_a_list_of_persons_goes_to_the_private_root_alone(root):
    put(root, xlsx(LIST))

    assert (root / "content_private/dong/xi/subsidy/2026Q1--elderly.csv").is_file()
    assert not (root / "content/dong/xi/subsidy/2026Q1--elderly.csv").exists()


def test_a_county_without_a_private_root_takes_no_list_of_persons(root):
    settings = root / "site_config/county.yaml"
    settings.write_text(
        settings.read_text(encoding="utf-8").replace("private_content: content_private\n", ""),
        encoding="utf-8",
    )
    before = tree(root)

    report = put(root, xlsx(LIST))

    assert cells_and_codes(report) == [":sheet-no-private-root"]
    assert tree(root) == before


def _all_text(report: ImportReport) -> str:
    from generator.importer.reports.import_report import report_facts, report_lines

    return json.dumps(report_facts(report), ensure_ascii=False) + "\n".join(
        report_lines(report, is_dry=False)
    )


@pytest.mark.parametrize(
    "heading",
    ["身份证号", "身份证号码（18位）", "银行账号", "一卡通账号", "联系电话", "家庭住址", "出生年月"],
)
def test_a_value_in_a_personal_column_appears_nowhere(root, heading):
    secrets = [identity(3), identity(4)]
    sheet = with_column(LIST, 3, [None, heading, *secrets])

    report = put(root, xlsx(sheet))

    assert cells_and_codes(report)[0] == "D:sheet-personal-column"
    assert (root / "content_private/dong/xi/subsidy/2026Q1--elderly.csv").is_file()
    written = b"".join(tree(root).values()).decode("utf-8", "replace") + _all_text(report)
    assert not any(secret in written for secret in secrets)


@pytest.mark.parametrize("make", [identity, mobile])
@pytest.mark.parametrize("column", [2, 7])
def test_a_personal_number_in_a_column_that_is_kept_is_refused_and_repeated_nowhere(root, make, column):
    secret = make(5)
    before = tree(root)

    report = put(root, xlsx(changed(LIST, 3, column, f"田某乙 {secret}")))

    assert any(finding.finding.code.startswith("private-") for _file, finding in report.all_findings())
    assert tree(root) == before
    assert secret not in _all_text(report)


@pytest.mark.parametrize("place", [(2, 6), (2, 1), (0, 0), (1, 5)])
def test_a_personal_number_in_the_wrong_place_is_not_repeated(root, place):
    secret = identity(6)
    sheet = changed(
        LIST, place[0], place[1], secret if place[0] != 0 else f"溪口村2026年第一季度高龄津贴公示 {secret}"
    )

    report = put(root, xlsx(sheet))

    assert secret not in _all_text(report)


def test_a_telephone_in_the_foot_does_not_reach_the_register(root):
    secret = mobile(8)

    put(root, xlsx([*SHEET, FOOT[:5], [f"公示地点：公开栏，问 {secret}"]]))

    assert secret not in (root / REGISTER).read_text(encoding="utf-8")
    assert "财务收支,2026-03,1,公开,报账员" in (root / REGISTER).read_text(encoding="utf-8")


def test_the_import_respects_the_county_s_allowances(root):
    secret = mobile(9)
    sheet = changed(SHEET, 4, 10, f"联系 {secret}")
    allowed = [f'allow:\n  - {{file: "{MARCH}", kind: mobile, reason: 公开的值班电话, role: 镇农经站}}\n']

    refused = put(root, xlsx(sheet))
    (root / "site_config/privacy_allow.yaml").write_text(allowed[0], encoding="utf-8")
    taken = put(root, xlsx(sheet))

    assert [imported.state for imported in refused.placed] == ["held"]
    assert [imported.state for imported in taken.placed] == ["new"]


def test_a_confirmed_mapping_is_remembered_for_the_next_month(root):
    renamed = [TITLE, ["借" if h == "收入" else h for h in HEADING], *ROWS]
    april = changed(renamed, 0, 0, "溪口村2026年4月财务收支公开表")
    confirmed = ColumnMapping({"借": "收入"}, {("类别", "林地租金"): "租赁收入"}, {})

    put(root, xlsx(changed(renamed, 4, 6, "林地租金")), confirmed=confirmed)
    report = put(root, xlsx(changed(april, 4, 6, "林地租金")), writes=False)

    public = (root / "mappings/dong/xi.yaml").read_text(encoding="utf-8")
    assert public.endswith('finance:\n  columns:\n    "借": "收入"\n')
    assert [imported.rows()[2]["收入"] for imported in report.placed] == ["1800.00"]
    assert [imported.rows()[2]["类别"] for imported in report.placed] == ["林地租金"]
    assert report.placed[0].draft.records[2].meaning("类别") == "租赁收入"


@pytest.mark.parametrize("file", ["_county.yaml", "dong/_township.yaml", "dong/xi.yaml"])
def test_a_county_or_township_mapping_applies_to_its_villages(root, file):
    path = root / "mappings" / file
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text('finance: {columns: {"借": "收入"}}\n', encoding="utf-8")
    renamed = [TITLE, ["借" if h == "收入" else h for h in HEADING], *ROWS]

    report = put(root, xlsx(renamed))

    assert (root / MARCH).read_text(encoding="utf-8") == WRITTEN
    assert cells_and_codes(report) == [":sheet-register-open"]


@pytest.mark.parametrize(
    ("content", "key"),
    [
        ("finanse: {}\n", "finanse"),
        ('finance: {columns: {"借": "没有的列"}}\n', "finance.columns.借"),
        ('finance: {constants: {"没有的列": "1"}}\n', "finance.constants.没有的列"),
    ],
)
def test_a_broken_file_of_mappings_is_a_broken_set_up(root, content, key):
    path = root / "mappings/dong/xi.yaml"
    path.parent.mkdir(parents=True)
    path.write_text(content, encoding="utf-8")

    with pytest.raises(SetupError) as raised:
        put(root, xlsx(SHEET))

    assert raised.value.key == key


def test_a_link_on_the_way_is_not_followed(root, tmp_path):
    outside = tmp_path / "outside"
    outside.mkdir()
    for path in (root / "content/dong/xi/finance").iterdir():
        path.unlink()
    (root / "content/dong/xi/finance").rmdir()
    (root / "content/dong/xi/finance").symlink_to(outside)

    report = put(root, xlsx(SHEET))

    assert ":file-link" in cells_and_codes(report)
    assert not list(outside.iterdir())


@pytest.mark.parametrize("name", ["../../etc/账.xlsx", "..\\..\\账.xlsx", "."])
def test_a_files_name_leads_nowhere(root, name):
    report = put(root, xlsx(SHEET), name=name)

    assert {imported.target.path for imported in report.placed} == {root / MARCH}
