"""A user who reads only English gets English errors and pages from a county made with --english."""

from __future__ import annotations

from pathlib import Path

import pytest
from PIL import Image

from tests.support.cli import chinese_in, cunwu
from tests.support.copies import copy_whole
from tests.support.counties import written

pytestmark = pytest.mark.slow

INIT = "init county --english --code 999900 --name Demo --township Qingxi=999901000000"
WELLS = """
title: Wells
fields: [{name: Well}, {name: Passed, type: boolean}, {name: Votes, type: integer, unit: votes}]
"""
FINANCE = "content/qingxi/qingshi/finance"
LEDGER = "date,description,income,expense\n2026-08-01,Opening balance,500,\n2026-08-03,Sand,,100\n"


def in_english(root: Path, *words: str) -> str:
    done = cunwu("--lang", "en", *words, cwd=root)
    return done.stdout + done.stderr


@pytest.fixture(scope="module")
def repositories(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("english")
    in_english(folder, *INIT.split(), "--engine", "cunwu")
    root = folder / "county"
    in_english(root, "new-village", "qingxi", "qingshi", "Qingshi", "999901201000")
    written(root, "schemas/wells.yaml", WELLS)
    return folder


@pytest.fixture
def root(repositories: Path, tmp_path: Path) -> Path:
    return copy_whole(repositories, tmp_path / "copy") / "county"


def test_a_displayed_list_gets_an_english_register_comment_and_steps(root: Path):
    written(root, "../list.csv", "name,amount\nAlma Thornquist,500\n")
    place = ("--village", "qingshi", "--item", "subsidy", "--period", "2026Q3")
    cunwu("--lang", "zh-Hans", "import", "--display", "../list.csv", *place, cwd=root)
    village = root / "content/qingxi/qingshi"
    register = (village / "publications.csv").read_text("utf-8")
    [sealed] = village.glob("subsidy/*.sealed.yaml")

    done = cunwu("check", "--verbose", cwd=root)

    assert done.returncode == 0
    assert "\nsubsidy,2026Q3" in register
    assert chinese_in(register + sealed.read_text("utf-8").splitlines()[0] + done.stderr) == []


def test_init_without_answers_says_that_it_made_the_fictitious_county(tmp_path: Path):
    assert "the fictitious sample county was created" in in_english(tmp_path, "init", "county")


@pytest.mark.parametrize("verb", ["check", "build"])
def test_a_broken_main_template_is_reported_in_english(root: Path, verb: str):
    written(root, "site_config/theme/main.html", '{% extends "base.html" %}\n{% block announce %}Closed')

    report = in_english(root, verb)

    assert "site_config/theme/main.html, line 2: The template has an error" in report
    assert chinese_in(report) == []


def attach_to_row(root: Path, row: str, language: str = "en") -> str:
    written(root, f"{FINANCE}/2026-08.csv", LEDGER)
    picture = root.parent / "invoice.png"
    Image.new("RGB", (600, 400), "white").save(picture)
    target = ("--village", "qingshi", "--item", "finance", "--period", "2026-08", "--row", row)
    done = cunwu("--lang", language, "attach", picture, *target, "--looked-at", cwd=root)
    return done.stdout + done.stderr


@pytest.mark.parametrize("language", ["en", "zh-Hans"])
def test_a_receipt_without_a_caption_gets_an_english_one_whoever_attaches_it(root: Path, language: str):
    attach_to_row(root, "002", language)

    assert "Receipt sha256:" in (root / FINANCE / "2026-08.csv").read_text("utf-8")


def test_a_missing_row_is_reported_in_english(root: Path):
    printed = attach_to_row(root, "9")

    assert "[attach-row]" in printed
    assert not chinese_in(printed)
