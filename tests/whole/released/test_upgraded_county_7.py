"""The counties of 359aa3a77 keep what they published and customised; see ``counties/make-7*.sh``."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.git.released_counties import COUNTIES, unpack_county
from tests.support.git.upgraded_counties import (
    VILLAGE,
    built_aspects,
    corrections,
    log_entries,
    page,
    released_aspects,
    text,
    upgraded_county,
)

CHINESE = "359aa3a77"
ENGLISH = "359aa3a77-english"
CORRECTIONS = {
    CHINESE: [("content/dong/ping/finance/2026-08.csv", "改动")],
    ENGLISH: [("content/east/willow/finance/2026-08.csv", "Personal data erased")],
}
# The release also listed the split month as a correction, although no entry changed.
SPLIT_MONTH = ("content/dong/ping/finance/2026-09 现金.csv", "改动")
# The release judged this run-off as a first round. Its page now states another threshold.
RUNOFF = "election/2026-04-25.yaml"


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return upgraded_county(CHINESE, tmp_path_factory)


@pytest.fixture
def english_county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return upgraded_county(ENGLISH, tmp_path_factory)


def corrections_besides_the_split_month(county: Path) -> list[tuple[str, str]]:
    """Return the corrections, also without that of the run-off, which has a test of its own."""
    return [
        correction for correction in corrections(county) if correction not in (SPLIT_MONTH, (RUNOFF, "改动"))
    ]


def besides_the_runoff(aspects: dict[tuple[str, str], str]) -> dict[tuple[str, str], str]:
    return {key: digests for key, digests in aspects.items() if key != (VILLAGE, RUNOFF)}


@pytest.mark.parametrize(("release", "count"), [(CHINESE, 22), (ENGLISH, 3)])
def test_every_record_has_the_totals_and_digests_that_the_release_logged(
    tmp_path_factory: pytest.TempPathFactory, release: str, count: int
):
    county = upgraded_county(release, tmp_path_factory)

    logged = released_aspects(county)

    assert len(logged) == count
    assert besides_the_runoff(built_aspects(county)) == besides_the_runoff(logged)
    assert log_entries(county)[-1]["changes"] == {}


@pytest.mark.parametrize("release", CORRECTIONS)
def test_the_logged_corrections_stay_and_the_upgrade_adds_none(
    tmp_path_factory: pytest.TempPathFactory, release: str
):
    county = upgraded_county(release, tmp_path_factory)

    assert corrections_besides_the_split_month(county) == CORRECTIONS[release]


def test_the_new_threshold_of_a_runoff_is_attributed_to_the_program(county: Path):
    shown = text(county, "xi", "election/2026-04-25")

    assert "234票" in shown.replace(" ", "")
    assert "未显示达到" not in shown
    assert "文件没有改，是程序现在的读法和原来不同" in text(county, "xi", "corrections")


def test_a_correction_keeps_its_figures_and_its_reason(county: Path):
    shown = text(county, "ping", "corrections")

    assert re.search("付电费.{,10}230.{,10}320", shown)
    assert "两笔金额抄错了" in shown


@pytest.mark.parametrize(
    ("address", "figures"),
    [
        ("finance/2026-09", ["300", "3,200", "56,500"]),
        ("finance/2026-10", ["2,000", "450", "54,950"]),
    ],
    ids=["e-mail address", "illness"],
)
@pytest.mark.parametrize("village", ["willow", "en/willow"])
def test_a_ledger_with_personal_data_in_a_description_keeps_its_figures_online(
    english_county: Path, village: str, address: str, figures: list[str]
):
    shown = text(english_county, village, address)

    assert [figure for figure in figures if figure not in shown] == []


def test_a_ledger_with_personal_data_in_its_file_name_keeps_its_figures_online(county: Path):
    shown = text(county, "he", "finance/2026-10")

    assert [figure for figure in ("5,000.00", "300.00", "4,700.00") if figure not in shown] == []


def test_rules_with_personal_data_keep_their_other_sentences_online(county: Path):
    shown = text(county, "he", "village_rules/2026")

    assert "不乱倒垃圾。" in shown
    assert "每户每年交卫生费60元。" in shown


@pytest.mark.parametrize(
    ("village", "address", "words"),
    [
        ("gou", "finance/2026-07", "修水渠"),
        ("gou", "finance/2026-08", "修路灯"),
        ("gou", "finance/2026-09", "买象棋"),
        ("ping", "finance/2026-09", "买扫帚"),
        ("ping", "finance/2026-09--book-bank", "收鱼塘租金"),
        ("xi", "election/2026-04-25", "330"),
        ("xi", "village_rules/2026", "婚宴不超过30桌"),
        ("xi", "village_rules/2026--xiuding", "婚宴不超过20桌"),
    ],
    ids=[
        "cash journal",
        "budget",
        "association",
        "split cash",
        "split bank",
        "run-off",
        "rules",
        "revised rules",
    ],
)
def test_a_record_stays_at_its_address(county: Path, village: str, address: str, words: str):
    assert words in text(county, village, address)


def test_the_balances_of_named_books_are_added(county: Path):
    assert "151,240.00" in text(county, "bei", "finance/2026-08")


def test_a_loan_under_the_village_s_own_word_is_not_income(county: Path):
    assert re.search("借入款[^0-9]*20,000", text(county, "bei", "finance/2026-08"))


@pytest.mark.parametrize(
    ("stem", "names", "total", "last_day"),
    [
        ("2026Q3--farmland", ["田某甲", "冉某乙"], "893.75", "2099年12月31日"),
        ("2026Q2--elderly", [], "250", "2026年11月17日"),
        ("2026Q3--elderly", [], "390", "2026年11月20日"),
    ],
)
def test_a_list_has_its_total_its_dates_and_while_open_its_names(
    county: Path, stem: str, names: list[str], total: str, last_day: str
):
    shown = text(county, "bei", f"subsidy/{stem}")

    assert set(re.findall(".某[甲乙丙丁戊己庚辛壬癸子]", shown)) == set(names)
    assert f"{total} 元" in shown
    assert f"2026年11月2日至{last_day}网上公示" in shown


@pytest.mark.parametrize(
    ("release", "name"),
    [(ENGLISH, "Nora Quill"), (CHINESE, "龚某壬"), (CHINESE, "杨秀芝"), (CHINESE, "吴春梅")],
    ids=["purged", "expired list", "masked in rules", "file name"],
)
def test_a_name_that_the_release_hid_is_in_no_file_of_the_site(
    tmp_path_factory: pytest.TempPathFactory, release: str, name: str
):
    county = upgraded_county(release, tmp_path_factory)

    files = [path for path in (county / "site").rglob("*") if path.is_file()]

    assert files
    assert [path for path in files if name.encode() in path.read_bytes()] == []


def test_the_purge_record_still_explains_the_rewritten_history(tmp_path: Path):
    root = unpack_county(ENGLISH, tmp_path).root
    assert cunwu("verify", cwd=root).returncode == 0
    (record,) = root.glob("purges/*.json")

    record.unlink()

    assert "[history-rewritten]" in cunwu("verify", cwd=root).stdout


def test_a_reconciled_month_stays_reconciled(county: Path):
    done = cunwu("bank", "show", "--village", "xi", "--period", "2026-08", cwd=county)

    assert done.returncode == 0
    assert "已与银行对账" in page(county, "finance/2026-08")


def test_answered_flags_keep_their_identifiers_states_and_answers(county: Path):
    released = json.loads((COUNTIES[CHINESE] / "flags.json").read_bytes())
    answers = {"xi": "村民代表会议通过，记录在村里", "ping": "已对照原始凭证"}

    flags = json.loads(cunwu("flags", "--format", "json", cwd=county).stdout)

    assert {flag["id"]: flag["state"] for flag in flags} == {flag["id"]: flag["state"] for flag in released}
    assert [answers[flag["village"]] in str(flag) for flag in flags] == [True, True, True]


def test_a_saved_mapping_serves_the_next_import(tmp_path: Path):
    root = unpack_county(CHINESE, tmp_path).root
    sheet = tmp_path / "溪口村2026年11月财务收支.csv"
    sheet.write_text(
        "日期,摘要,票子,类别,收入,支出,余额\n"
        "2026-11-01,上月结转,,上月结转,,,71914.25\n"
        "2026-11-09,修水渠,甲3,维修养护,,900,71014.25\n",
        "utf-8",
    )

    done = cunwu("import", sheet, cwd=root)

    assert done.returncode == 0, done.stdout
    assert ",甲3,修水渠,村集体,银行," in (root / VILLAGE / "finance/2026-11.csv").read_text("utf-8")


def test_an_edited_schema_keeps_its_edit(county: Path):
    assert "aliases: [做啥]" in (county / "schemas/finance.yaml").read_text("utf-8")


def test_a_deleted_schema_stays_deleted(county: Path, english_county: Path):
    assert not (county / "schemas/homesteads.yaml").exists()
    assert "homesteads" not in cunwu("items", cwd=county).stdout
    assert "homesteads" in cunwu("items", cwd=english_county).stdout


def test_unedited_copies_of_templates_are_deleted(county: Path):
    assert list((county / "site_config/theme").rglob("*.j2")) == []
