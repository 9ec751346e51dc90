"""What an import stores follows the county, and never the language of the person who runs it."""

from __future__ import annotations

import shutil

import pytest
import yaml
from frictionless import Resource, Schema

from generator.core.config.county_config import load_config
from generator.core.values.column_mapping import ColumnMapping
from generator.importer.recognise.answers.saved_answers import SavedAnswers, answers_path
from generator.read.folders.find_files import walk_county
from generator.read.registers.mapping_file import confirmed_path, confirmed_text, load_confirmed
from tests.support.cli import chinese_in, cunwu
from tests.support.english_county import LEDGER, PAYEES, RULES, VILLAGE, EnglishCounty
from tests.support.new_counties import init_county

pytestmark = pytest.mark.slow

CHINESE_LEDGER = """\
日期,摘要,类别,收入,支出,结余,对方
2026-10-01,上月结转,,,,52000,
2026-10-08,鱼塘租金,租赁收入,8000,,60000,鱼塘
"""


@pytest.fixture(scope="module")
def new_county(tmp_path_factory):
    return EnglishCounty(tmp_path_factory.mktemp("english"))


@pytest.fixture
def county(new_county):
    yield new_county
    new_county.git("clean", "-fdq", "content", "mappings")
    new_county.git("checkout", "-q", "content")
    shutil.rmtree(load_config(new_county.root).settings.private_content / "qingxi", ignore_errors=True)


def import_ledger(county, text, *options):
    where = ("--village", "qingshi", "--item", "finance", "--period", "2026-10")
    county.run("import", county.write("../sheet.csv", text), *where, *options)
    return county.root / VILLAGE / "finance/2026-10.csv"


def stock_errors(county, path, item):
    schema = Schema.from_descriptor(yaml.safe_load((county.root / f"schemas/en/{item}.yaml").read_bytes()))
    return Resource(path.read_bytes(), format="csv", schema=schema).validate().flatten(["type", "fieldName"])


def test_a_new_ledger_is_english_and_valid_against_the_english_schema(county):
    path = import_ledger(county, LEDGER, "--lang", "zh-Hans")

    assert chinese_in(path.read_text("utf-8")) == []
    assert stock_errors(county, path, "finance") == []


def test_a_new_list_and_its_commitment_are_english_and_valid(county):
    county.import_list(PAYEES, "--display")

    private = load_config(county.root).settings.private_content
    path = private / "qingxi/qingshi/subsidy/2026Q3--farmland.csv"
    commitment = county.root / VILLAGE / "subsidy/2026Q3--farmland.sealed.yaml"
    assert chinese_in(path.read_text("utf-8") + commitment.read_text("utf-8")) == []
    assert stock_errors(county, path, "subsidy") == []
    assert "seal-" not in county.run("check", "--workers", "1", "--format", "json")


def test_a_sheet_with_chinese_choices_equals_the_english_file_that_it_became(county):
    path = import_ledger(county, CHINESE_LEDGER)
    first = path.read_text("utf-8")

    import_ledger(county, CHINESE_LEDGER)

    assert ",鱼塘租金,,,Rental income," in first
    assert path.read_text("utf-8") == first


def test_an_existing_chinese_ledger_keeps_its_headings_and_choices(county):
    stored = CHINESE_LEDGER.replace(",对方", "").replace("52000,", "52000").replace(",鱼塘\n", "\n")
    county.write(f"{VILLAGE}/finance/2026-10.csv", stored)

    path = import_ledger(county, stored.replace("租赁收入", "发包收入"), "--replace")

    assert path.read_text("utf-8") == stored.replace("租赁收入", "发包收入")


def test_fixing_an_english_ledger_leaves_it_in_english(county):
    path = county.write(f"{VILLAGE}/finance/2026-10.csv", LEDGER)

    county.run("check", "--workers", "1", "--fix")

    assert path.read_text("utf-8").startswith("number,date,voucher_number,description,")
    assert chinese_in(path.read_text("utf-8")) == []


def test_a_new_document_is_english(county):
    item = "village_rules"
    period = "2026"
    source = county.write("../document.yaml", RULES)

    county.run("import", source, "--village", "qingshi", "--item", item, "--period", period)

    assert chinese_in((county.root / VILLAGE / item / f"{period}.yaml").read_text("utf-8")) == []


def test_saved_mappings_are_english_and_read_back(county):
    config = load_config(county.root)
    mapping = ColumnMapping({"Out": "支出", "Who": "对方"}, {("类别", "Pens"): "办公费"}, {"类别": "税费"})
    saved = {"finance": mapping, "bank_statement": ColumnMapping({"Left": "余额"})}
    text = confirmed_text(saved, config)

    county.write(confirmed_path(county.root, "qingxi/qingshi"), text)

    assert chinese_in(text) == []
    assert load_confirmed(county.root, "qingxi/qingshi", config.catalogue.versions) == saved


def test_saved_answers_are_english_and_read_back(county):
    config = load_config(county.root)
    village = walk_county(config).village_named("qingshi")
    topics = {
        "类别:支出": {"Pens": "办公费", "Tea": "Drinks"},
        "行": {"Sum": "合计"},
        "标题": {"Draft": "照收"},
    }
    answers = SavedAnswers(config, {})
    answers.of(village, "finance").learnt.update(topics)
    text = answers.file_with_new(village, ["finance"])

    county.write(answers_path(config, village.folder), text)

    assert chinese_in(text) == []
    assert SavedAnswers(config, {}).of(village, "finance").saved == topics


def stored_by_a_clerk(folder, *language):
    """Return the files that a clerk's commands store in a new Chinese county."""
    county = folder / "county"
    names = ("--code", "999900", "--name", "示范县", "--township", "青溪镇=999901000000=qingxi")
    init_county(county, *names, "--engine", "cunwu")
    (folder / "sheet.csv").write_text(CHINESE_LEDGER, "utf-8")
    for command in (
        ("new-village", "qingxi", "qingshi", "青石村", "999901201000"),
        ("import", "../sheet.csv", "--village", "qingshi", "--item", "finance", "--period", "2026-10"),
        ("register", "qingshi", "finance", "2026-10", "--reviewed-by", "村务监督委员会"),
        ("new", "qingshi", "election", "2026-10-04"),
        ("new", "qingshi", "finance", "2026-11"),
        ("template", "finance", "--out", "content"),
    ):
        done = cunwu(*command, *language, cwd=county)
        assert done.returncode == 0, done.stdout + done.stderr
    paths = (*county.glob("content/**/*.*"), *folder.glob("county-private/qingxi/**/*.*"))
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in paths}


def test_a_chinese_county_stores_the_same_chinese_bytes_under_lang_en(tmp_path):
    plain = stored_by_a_clerk(tmp_path / "plain")

    assert stored_by_a_clerk(tmp_path / "english", "--lang", "en") == plain
    assert plain[f"county/{VILLAGE}/finance/2026-10.csv"].decode() == (
        "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
        "001,2026-10-01,,上月结转,,,上月结转,,,52000.00,\n"
        "002,2026-10-08,,鱼塘租金,,,租赁收入,8000.00,,60000.00,\n"
    )
