"""Only a cash book becomes the ledger, whole, in the right account, and joined to the month before."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.language.findings.import_findings import SHEETS
from generator.core.values.column_mapping import ColumnMapping
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.recognise.table_identity import GivenIdentity
from generator.read.folders.find_files import walk_county
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.importer.columns import column, rows_of
from tests.support.importer.making import xlsx
from tests.support.new_counties import init_county

pytestmark = pytest.mark.slow

HEAD = "日期,摘要,收入,支出"
RENT, POWER = "9月3日,收门面租金,900,", "9月8日,付电费,,200"
SEPTEMBER = Path("content/liuhe/xi/finance/2026-09.csv")


def book(title: str, rows: str, month: int = 9) -> bytes:
    return xlsx([[f"溪口村2026年{month}月{title}"], *rows_of(rows)])


def put(root: Path, *books: bytes, **wishes: object) -> ImportReport:
    options = ImportOptions(**{"confirmed": ColumnMapping(constants={"主体": "村集体"}), **wishes})
    files = [(f"账{number}.xlsx", content) for number, content in enumerate(books)]
    return import_tables(files, load_config(root), options, date(2026, 12, 18))


def stops(report: ImportReport) -> set[str]:
    return {finding.finding.code for _file, finding in report.all_findings() if finding.finding.is_error}


def read_back(report: ImportReport) -> set[str]:
    return {finding.finding.code for _file, finding in report.read_back()}


def closings(report: ImportReport) -> dict[str, int]:
    return {sums.names[-1]: int(sums.result) for sums in report.placed[-1].verdict.tallies}


@pytest.fixture(scope="module")
def august(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a county whose one village closed August with 5000 in the bank."""
    county = tmp_path_factory.mktemp("books") / "county"
    init_county(county, "--code", "999900", "--name", "安和县", "--township", "柳河镇=999901000000")
    assert cunwu("new-village", "liuhe", "xi", "溪口村", "999901201000", "--root", county).returncode == 0
    assert not stops(put(county, book("银行存款日记账", f"{HEAD},余额;8月1日,期初余额,,,5000", 8)))
    return county


@pytest.fixture
def root(august: Path, tmp_path: Path) -> Path:
    return copy_whole(august.parent, tmp_path / "copy") / "county"


def test_income_that_awaits_confirmation_has_no_category_but_a_guessed_expense_has(root: Path):
    report = put(root, book("银行存款日记账", f"{HEAD};{RENT};{POWER}"), confirms_income=True)

    assert column(report, "类别")[-2:] == ["未分类", "水电费"]
    assert "sheet-income-unconfirmed" in read_back(report)


PASSBOOK = book("银行存款日记账", f"{HEAD};{RENT};{POWER}")
OTHER_PASSBOOK = book("银行存款日记账", f"{HEAD};9月1日,上月结转,7000,;9月5日,付征地款,,3000")
CASH = book("现金日记账", f"{HEAD};9月1日,上月结转,300,;9月5日,买纸,,30")
INCOME = book("收入明细", "日期,摘要,金额;9月3日,门面租金,900")
EXPENSE = book("支出明细", "日期,摘要,金额;9月8日,电费,200")


def test_neither_of_two_unnamed_passbooks_goes_in_as_the_whole_account(root: Path):
    assert stops(put(root, PASSBOOK, OTHER_PASSBOOK)) == {"sheet-account-twice"}
    assert not (root / SEPTEMBER).exists()


def test_a_name_of_its_own_admits_another_account_and_no_second_book_of_one(root: Path):
    put(root, PASSBOOK)

    assert stops(put(root, OTHER_PASSBOOK, asked=GivenIdentity(slug="zhuanhu"))) == {"sheet-account-twice"}
    assert not stops(put(root, CASH, asked=GivenIdentity(slug="xianjin")))


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (INCOME, EXPENSE),
        (PASSBOOK, CASH),
        (PASSBOOK, book("收支明细", f"{HEAD};9月20日,收捐款,50,;9月21日,买扫帚,,20")),
    ],
    ids=["side", "account", "days"],
)
def test_one_part_of_a_month_does_not_replace_another_but_both_together_do(root: Path, first, second):
    put(root, first)
    before = (root / SEPTEMBER).read_bytes()

    assert stops(put(root, second, replaces=True)) == {"sheet-part-lost"}
    assert (root / SEPTEMBER).read_bytes() == before
    assert not stops(put(root, first, second, replaces=True))


def test_a_title_that_contradicts_the_filing_gets_the_finding_of_a_commit(august: Path):
    title = "溪口村2026年8月收支明细"
    config = load_config(august)
    options = ImportOptions(asked=GivenIdentity("finance", walk_county(config).village_named("xi")))
    content = f"{title}\n{HEAD}\n{RENT}\n".encode()

    assert stops(import_tables([("2026-09.csv", content)], config, options, date(2026, 12, 18))) == {
        "title-period"
    }


def test_a_balance_is_carried_across_an_empty_month_and_not_across_a_missing_one(root: Path):
    october = book("收支明细", f"{HEAD};10月8日,付电费,,200", 10)
    report = put(root, october, writes=False)
    assert (stops(report), column(report, "结余")) == (set(), [""])

    with (root / SEPTEMBER.parents[1] / "publications.csv").open("a", encoding="utf-8") as register:
        register.write("财务收支,2026-09,1,本期无,报账员,村务监督委员会,,,,,\n")

    assert closings(put(root, october)) == {"银行": 4800}


def test_a_minus_before_every_payment_is_not_by_itself_a_reversal(august):
    rows = f"{HEAD};{RENT};9月8日,付电费,,-200;9月9日,买纸,,-30;,合计,900,-230"
    report = put(august, book("收支明细", rows), writes=False)

    assert (stops(report), closings(report)) == (set(), {"银行": 5670})


def test_a_minus_that_is_dropped_is_read_back(august: Path):
    report = put(august, book("收支明细", f"{HEAD};9月8日,付电费,,-200"), writes=False)

    assert "sheet-minus-dropped" in read_back(report)


def test_a_reversal_among_negative_payments_is_asked_about(august: Path):
    rows = f"{HEAD};9月8日,付电费,,-200;9月9日,冲销多记电费,,-30"

    assert stops(put(august, book("收支明细", rows), writes=False)) == {"expenses-negative"}


def test_accounts_of_income_and_costs_tell_what_debit_and_credit_mean(august: Path):
    rows = "日期,摘要,科目,借方,贷方;9月3日,鱼塘承包款,发包及上交收入,,900;9月8日,修路款,公益支出,200,"

    report = put(august, book("收支明细账", rows), writes=False)

    assert closings(report) == {"银行": 5700}
    assert "sheet-bank-sides" in read_back(report)


def test_the_halves_of_a_transfer_are_paired_by_day_and_amount(august: Path):
    bank = book("银行存款日记账", f"{HEAD};9月5日,取备用金,,400;9月6日,转定期存款,,1000")
    cash = book("现金日记账", f"{HEAD};9月1日,上月结转,0,;9月5日,从信用社领回,400,;9月7日,杂项,400,")

    report = put(august, bank, cash, writes=False)

    assert "sheet-transfer-paired" in read_back(report)
    entries = zip(column(report, "摘要"), column(report, "类别"), strict=True)
    assert {text for text, kind in entries if kind == "内部转账"} == {"取备用金", "从信用社领回"}


def test_a_note_that_names_the_account_counts_for_more_than_last_month(august: Path):
    rows = f"{HEAD},备注;9月1日,上月结转,300,,现金;{RENT},银行;{POWER},现金"

    assert closings(put(august, book("收支明细", rows), writes=False)) == {"银行": 5900, "现金": 100}


def test_a_title_that_names_cash_is_not_booked_to_the_bank(august: Path):
    assert stops(put(august, book("现金及银行收支明细", f"{HEAD};{POWER}"), writes=False)) == {
        "sheet-column-missing"
    }


@pytest.mark.parametrize(
    ("entry", "category", "is_guess"),
    [
        ("田某甲现金存入鱼塘租金,900,,", "租赁收入", True),
        ("付村干部及保洁员工资,,900,", "未分类", True),
        ("村干部9月工资,,900,管理费用", "管理费用", False),
    ],
)
def test_a_summary_of_two_categories_is_only_a_guess(august: Path, entry: str, category: str, is_guess: bool):
    report = put(august, book("收支明细", f"{HEAD},类别;9月3日,{entry}"), writes=False)

    assert (column(report, "类别"), "sheet-category-unsure" in read_back(report)) == ([category], is_guess)


@pytest.mark.parametrize(("names", "is_asked"), [("甲乙丙丁", False), ("甲乙丙己", True)])
def test_a_list_that_loses_several_persons_replaces_the_whole_only_on_request(
    root: Path, tmp_path: Path, names: str, is_asked: bool
):
    def imported(people: str, *options: str) -> str:
        rows = "".join(f"一组,田某{name},300\n" for name in people)
        (tmp_path / "名单.csv").write_text(
            f"溪口村2026年第三季度高龄津贴发放表\n组,户主,金额\n{rows}", "utf-8"
        )
        done = cunwu("import", tmp_path / "名单.csv", "--root", root, *options)
        return done.stdout + done.stderr

    imported("甲乙丙丁戊")
    answer = f"原有的行:xi/subsidy/2026Q3--elderly/{len(set('甲乙丙丁戊') - set(names))}=不要了"
    output = imported(names, "--replace")
    assert (answer in output) == (SHEETS["sheet-rows-lost"].message.rpartition("}")[2] in output) == is_asked

    imported(names, "--replace", "--map", answer)
    (stored,) = root.parent.rglob("2026Q3--elderly.csv")
    assert stored.read_text("utf-8").count("田某") == len(names)
    assert not any("不要了" in path.read_text("utf-8") for path in root.parent.rglob("*.yaml"))


def test_the_clerk_of_one_of_two_namesakes_is_not_asked_which(root: Path):
    namesake = root / "content/liuhe/xi2/village.yaml"
    namesake.parent.mkdir()
    namesake.write_text('slug: xi2\nname: 溪口村\ncode: "999901202000"\nkind: village\n', "utf-8")
    village = next(village for village in walk_county(load_config(root)).villages if village.slug == "xi")

    assert not stops(put(root, PASSBOOK, asked=GivenIdentity(usual_village=village)))
    assert (root / SEPTEMBER).exists()


def test_a_person_keeps_her_number_when_her_row_comes_to_equal_one_that_goes(root: Path, tmp_path: Path):
    for rows in (
        "1,田某甲,2,50,100,十一月起\n2,田某乙,3,50,150,\n3,田某丙,3,200,600,\n合计,,,,850,",
        "1,田某甲,3,50,150,\n2,田某丙,3,200,600,",
    ):
        sheet = f"溪口村2026年第三季度高龄津贴发放表\n序号,户主,数量,标准,金额,备注\n{rows}\n"
        (tmp_path / "名单.csv").write_text(sheet, "utf-8")
        cunwu("import", tmp_path / "名单.csv", "--root", root, "--replace")

    (stored,) = root.parent.rglob("2026Q3--elderly.csv")
    lines = [line.split(",") for line in stored.read_text("utf-8").splitlines()[1:]]
    assert [(int(cells[0]), cells[2]) for cells in lines] == [(1, "田某甲"), (3, "田某丙")]
