"""A user who reads only English gets English errors and pages from a county made with --english."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from tests.support.cli import chinese_in, cunwu
from tests.support.counties import written

INIT = "init county --english --code 999900 --name Demo --township Qingxi=999901000000"
WELLS = """
title: Wells
fields: [{name: Well}, {name: Passed, type: boolean}, {name: Votes, type: integer, unit: votes}]
"""
TABLE = "content/qingxi/qingshi/wells/2026.csv"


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
def root(repositories: Path, tmp_path: Path, sweep: None) -> Path:
    return shutil.copytree(repositories, tmp_path / "copy") / "county"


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


def test_init_without_answers_says_that_it_made_the_fictitious_county(tmp_path: Path, sweep: None):
    assert "the fictitious sample county was created" in in_english(tmp_path, "init", "county")


@pytest.mark.parametrize("verb", ["check", "build"])
def test_a_broken_main_template_is_reported_in_english(root: Path, verb: str):
    written(root, "site_config/theme/main.html", '{% extends "base.html" %}\n{% block announce %}Closed')

    report = in_english(root, verb)

    assert "site_config/theme/main.html, line 2: The template has an error" in report
    assert chinese_in(report) == []


def test_a_missing_style_sheet_is_reported_in_english(root: Path):
    settings = (root / "mkdocs.yml").read_text(encoding="utf-8")
    written(root, "mkdocs.yml", settings.replace("assets/cunwu.css", "missing.css"))

    report = in_english(root, "build")

    assert "missing.css" in report
    assert chinese_in(report) == []


def test_the_example_of_a_boolean_is_english(root: Path):
    written(root, TABLE, "Well,Passed,Votes\nNorth,maybe,3\n")

    report = in_english(root, "check", TABLE)

    assert "such as Yes" in report
    assert chinese_in(report) == []


def test_a_reading_names_its_table_once(root: Path):
    written(root, TABLE, "Well,Passed,Votes\nNorth,yes,3\n")

    assert "Wells, 2026: 1 entry." in in_english(root, "check", TABLE)


def test_english_pages_have_english_titles_and_repeat_no_unit(root: Path):
    written(root, TABLE, "Well,Passed,Votes\nNorth,yes,3\n")

    in_english(root, "build")

    pages = [path.read_text(encoding="utf-8") for path in root.glob("site/en/**/index.html")]
    titles = [page.partition("<title>")[2].partition("</title>")[0] for page in pages]
    guides = [title for title in titles if title.startswith("Filing guide")]
    assert guides and chinese_in("".join(guides)) == []
    assert "Votes (votes)" not in (root / "site/en/qingshi/wells/2026/index.html").read_text(encoding="utf-8")
