"""The name of a file and the title of a sheet say something about each row, as a column does."""

from __future__ import annotations

import pytest

from generator.privacy.detectors.masking import nothing_allowed
from generator.privacy.extractors.extract import read_file
from generator.privacy.printed_paths import without_personal_paths
from generator.privacy.redact.mask_files import masked_file
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.stored_names import new_against

PAYMENT = "日期,摘要,支出\n2026-10-08,付杨秀芝,300\n"
ENGLISH_PAYMENT = "date,description,expense\n2026-10-08,Paid John Smith,300\n"
DISABILITY_FUND = "2026-10 残疾人补贴专户.csv"


def places(name: str, text: str, earlier: tuple[tuple[str, bytes], ...] = ()) -> list[tuple]:
    is_new = new_against(lambda: earlier)
    leaks = LeakScanner().scan(name, read_file(name, text.encode()), is_content=True, is_new=is_new)
    return [(leak.file, leak.line, leak.column or leak.where, leak.is_error) for leak in leaks]


@pytest.mark.parametrize(
    ("name", "text", "line", "column"),
    [
        (DISABILITY_FUND, PAYMENT, 2, "摘要"),
        ("2026-10.csv", f"残疾人补贴专户明细账\n{PAYMENT}", 3, "摘要"),
        ("2026-10 disability fund.csv", ENGLISH_PAYMENT, 2, "description"),
        ("2026-10 残疾人补贴.yaml", "摘要: 付杨秀芝\n", 1, "摘要"),
    ],
)
def test_a_payee_below_a_sensitive_title_is_refused(name: str, text: str, line: int, column: str):
    assert places(name, text) == [(name, line, column, True)]


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("2026-10 专户.csv", PAYMENT),
        (DISABILITY_FUND, "日期,摘要,支出,经办人\n2026-10-08,发放补贴,300,杨秀芝\n"),
        ("2026-10.csv", "收支明细,,填表人：王建国\n日期,摘要,支出\n2026-10-08,慰问困难户,300\n"),
        ("2026Q3--disability.csv", "head_of_household,amount\nJohn Smith,300\n"),
    ],
    ids=["no fact", "an officer", "a signature", "a list"],
)
def test_a_title_that_ties_nobody_to_a_fact_passes(name: str, text: str):
    assert places(name, text) == []


def test_a_name_in_the_file_name_of_medical_rows_is_refused_once():
    rows = "日期,摘要,支出\n2026-10-08,癌症治疗费,300\n2026-10-09,化疗费,200\n"

    assert places("2026-10 吴春梅专户.csv", rows) == [("2026-10 ***专户.csv", None, "filename", True)]


@pytest.mark.parametrize(("old_name", "is_error"), [("2026-10.csv", True), (DISABILITY_FUND, False)])
def test_a_stored_payee_is_new_only_if_the_file_name_newly_ties_them_to_a_fact(old_name: str, is_error: bool):
    leak_places = places(DISABILITY_FUND, PAYMENT, ((old_name, PAYMENT.encode()),))

    assert leak_places == [(DISABILITY_FUND, 2, "摘要", is_error)]


def test_masking_a_file_follows_its_name():
    masked = masked_file(DISABILITY_FUND, PAYMENT.encode(), nothing_allowed)

    assert masked == PAYMENT.replace("杨秀芝", "某某").encode()


@pytest.mark.parametrize(
    ("text", "printed"),
    [
        ("finance/2026-10 吴春梅大病救助专户.csv row 2", "finance/2026-10 ***大病救助专户.csv row 2"),
        ('"file": "docs/john-smith-cancer.md"', '"file": "docs/**********-cancer.md"'),
        ("docs/大病救助/吴春梅.csv", "docs/大病救助/***.csv"),
        ("finance/2026-10 王建国经手.csv", "finance/2026-10 王建国经手.csv"),
    ],
)
def test_a_printed_path_has_stars_for_a_name_that_would_be_refused(text: str, printed: str):
    assert without_personal_paths(text) == printed
