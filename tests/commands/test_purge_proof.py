"""A purge exits 0 only where no reader meets the value any more and no record has become invalid."""

from __future__ import annotations

import shutil
import subprocess
from pathlib import Path

import pytest

from generator.privacy.purge.value_patterns import REMOVED, ValuePatterns
from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed, county_at, lean, written
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

NAME = "周大勇"
LEDGER, PLAIN = "content/dong/xi/finance/2026-02.csv", "修三组路灯"


@pytest.fixture
def county(tmp_path: Path) -> Repo:
    county = Repo(tmp_path / "county")
    lean(county_at(county.root))
    shutil.copy(ROOT / "mkdocs.yml", county.root)
    written(county.root, ".gitignore", "/site/\n/site-audit/\n/build/\n/content_private/\n")
    return county


def erase(county: Repo, value: str = NAME) -> subprocess.CompletedProcess[str]:
    county.commit("记录")
    written(county.root.parent, "name", value)
    purge_options = ("--kind", "name", "--role", "县管理员", "--reason", "误写姓名", "--unsigned", "--yes")
    done = cunwu(
        "privacy", "purge", "--root", county.root, "--value-from", county.root.parent / "name", *purge_options
    )
    assert value not in done.stdout + done.stderr
    return done


@pytest.mark.parametrize("encoding", ["utf-8", "gb18030", "utf-16"])
@pytest.mark.parametrize(
    "text",
    [
        "正文: |\n  请周大\n  勇来\n",
        "正文: >\r\n      请周\r\n      大勇来\r\n",
        '正文: "请周大\\\n  勇来"\n',
        '正文: "请周\\u200b\\U00005927\\n勇来"\n',
        '1,"请周大\n勇来",2\n',
        "请周**大**\n勇来\n",
        "请周\u2f24\u00ad勇来",
    ],
)
def test_a_name_goes_however_a_file_breaks_or_escapes_it(text: str, encoding: str):
    new = ValuePatterns.of([NAME]).removed_from(text.encode(encoding)).decode(encoding)

    assert f"请{REMOVED}来" in new


@pytest.mark.parametrize("text", ["1,李\n明天,2\n", "- 姓: 李\n  明细: 无\n", "- 李\n- 明\n"])
def test_two_rows_keys_or_entries_are_never_joined(text: str):
    assert not ValuePatterns.of(["李明"]).occur_in_text(text)


def test_a_full_cell_stays_published_and_the_copy_that_mkdocs_built_is_deleted(county: Repo):
    changed(county.root, LEDGER, (PLAIN, f"付{NAME}{'修路' * 97}款"))
    page = "build/mkdocs/xi/index.html"
    written(county.root, page, f"<p>付{NAME}修路灯</p>")

    done = erase(county)

    assert done.returncode == 0, done.stderr
    assert not (county.root / page).exists()
    assert cunwu("build", "--root", county.root, "--workers", "1").returncode == 0
    assert f"付{REMOVED}修路" in (county.root / "site/xi/finance/2026-02/index.html").read_text("utf-8")


def test_the_mark_of_an_erasure_does_not_lift_a_cell_s_limit(county: Repo):
    changed(county.root, LEDGER, (PLAIN, f"{REMOVED}{'修路' * 100}"))

    assert "[cell-length]" in cunwu("check", "--root", county.root).stdout


def test_a_record_that_the_erasure_breaks_is_named(county: Repo):
    row = next(row for row in (county.root / LEDGER).read_text("utf-8").split("\n") if PLAIN in row)

    done = erase(county, row.split(",")[1])

    assert done.returncode == 1
    assert "会从网站上撤下" in done.stderr
    assert "日期 [cell-type]" in done.stderr


def test_a_spelling_that_the_rewrite_misses_is_named_by_its_cell_and_its_page(county: Repo):
    changed(county.root, LEDGER, (PLAIN, "付周\U000e0100大勇修路灯"))

    done = erase(county)

    assert done.returncode == 1
    assert f"{LEDGER}:" in done.stderr
    assert "xi/finance/2026-02/index.html" in done.stderr


def test_a_list_on_display_that_this_machine_lacks_is_not_called_clean(county: Repo):
    changed(county.root, LEDGER, (PLAIN, f"付{NAME}修路灯"))
    register = (county.root / "content/dong/xi/publications.csv").read_text("utf-8")
    line = next(line for line in register.split("\n") if "elderly" in line)
    cells = line.split(",")
    changed(
        county.root,
        "content/dong/xi/publications.csv",
        (line, ",".join([*cells[:8], "2026-03-31", *cells[9:]])),
    )
    assert cunwu("privacy", "seal", "--root", county.root).returncode == 0
    shutil.rmtree(county.root / "content_private")

    done = erase(county)

    assert done.returncode == 1
    assert "这里没有这份名单" in done.stderr


def test_a_private_list_in_yaml_that_still_has_the_value_is_named(county: Repo):
    changed(county.root, LEDGER, (PLAIN, f"付{NAME}修路灯"))
    written(
        county.root, "content_private/dong/xi/subsidy/2025Q4--elderly.yaml", f"- 姓名: {NAME}\n  金额: 360\n"
    )

    done = erase(county)

    assert done.returncode == 1
    assert "2025Q4--elderly.yaml 里也有" in done.stderr
