"""Names that are stored with an illness or with welfare are masked in all that is made from the records."""

from __future__ import annotations

import zipfile
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.desk.clerks import git
from tests.support.sample import lean_sample, since_august, tree

pytestmark = pytest.mark.slow

VILLAGE = "content/qingxi/qingshi"
LEDGER, MINUTES = f"{VILLAGE}/finance/2026-09.csv", f"{VILLAGE}/meeting/2026-06-26.yaml"
PAGE = "site/qingshi/finance/2026-09/index.html"
NAMES = ("李四", "吴十一", "王秀英", "刘德全", "陈大牛", "赵铁柱")


def change(root: Path, file: str, old: str, new: str) -> None:
    text = (root / file).read_text(encoding="utf-8")
    assert old in text
    (root / file).write_text(text.replace(old, new, 1), encoding="utf-8")


def names_below(folder: Path) -> set[tuple[str, str]]:
    files = tree(folder)
    for path in folder.rglob("*.zip"):
        with zipfile.ZipFile(path) as archive:
            files |= {f"{path.name}/{name}": archive.read(name) for name in archive.namelist()}
    return {(path, name) for path, content in files.items() for name in NAMES if name.encode() in content}


def test_no_page_download_correction_or_export_shows_them_and_the_table_stays_up(tmp_path: Path):
    root = since_august(lean_sample(tmp_path / "county", "finance", "meeting"))
    (root / ".gitignore").write_text("/site*/\n!/site_config/\n/build/\n/content_private/\n/receipts/\n")
    change(root, LEDGER, "印制法律宣传单", "慰问李四癌症")
    change(root, LEDGER, "公厕疏通", "五保户王秀英丧葬费")
    change(root, LEDGER, "43810.38,", "43810.38,低保户赵铁柱")
    change(root, MINUTES, "每户两桶。", "每户两桶。同意吴十一纳入低保。")
    git(root, "init", "--quiet", "--initial-branch=main")
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message", "记录")
    assert cunwu("build", "--workers", "1", cwd=root).returncode == 0
    assert cunwu("publish", tmp_path / "www", cwd=root).returncode == 0
    change(root, LEDGER, "五保户王秀英丧葬费", "丧葬费")
    with (root / VILLAGE / "publications.csv").open("a", encoding="utf-8") as register:
        width = (root / VILLAGE / "publications.csv").read_text("utf-8").partition("\n")[0].count(",")
        line = "财务收支,2026-09,2,更正,报账员,监委会,2026-11-02,2026-11-02,2026-11-12,,漏记陈大牛低保金"
        register.write(line + "," * (width - line.count(",")) + "\n")
    git(root, "commit", "--quiet", "--all", "--message", "更正\n\n原因: 刘德全患癌症住院")

    assert cunwu("build", "--workers", "1", cwd=root).returncode == 0
    assert cunwu("publish", tmp_path / "www", cwd=root).returncode == 0
    assert cunwu("export", tmp_path / "export", cwd=root).returncode == 0

    for folder in (root / "site", root / "site-audit", tmp_path / "www" / "current", tmp_path / "export"):
        assert tree(folder)
        assert names_below(folder) == set()
    page = (root / PAGE).read_text(encoding="utf-8")
    assert "慰问某某癌症" in page
    assert "有的字已遮住" in page
    assert "漏记某某低保金" in page
    assert "同意某某纳入低保" in (root / "site/qingshi/data/meeting-2026-06-26.yaml").read_text("utf-8")


def test_an_allowed_name_is_shown_until_the_last_day_of_its_allowance(tmp_path: Path):
    root = since_august(lean_sample(tmp_path / "county", "finance"))
    change(root, LEDGER, "印制法律宣传单", "慰问李四癌症")
    entry = f'{{file: {LEDGER}, kind: health, reason: 本人要求公开, role: 镇纪委, until: "2026-11-27"}}'
    (root / "site_config/privacy_allow.yaml").write_text(f"allow:\n  - {entry}\n", encoding="utf-8")

    shown = []
    for day in ("2026-11-27", "2026-11-28"):
        assert cunwu("build", "--workers", "1", "--as-of", day, cwd=root).returncode == 0
        shown.append("李四" in (root / PAGE).read_text(encoding="utf-8"))

    assert shown == [True, False]
