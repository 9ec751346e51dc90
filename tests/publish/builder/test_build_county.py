"""The build: same input, same bytes; what did not change is not touched; trouble stays where it is."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.publish.builder import make_site
from tests.support.build.light import build, light_county
from tests.support.sample import tree

pytestmark = pytest.mark.slow

LEDGER = "content/baiyun/shiqiao/finance/2026-03.csv"


@pytest.fixture
def county(built_county: Path) -> Path:
    """Return the sample county, built."""
    return built_county


def note_on_second_row(county: Path) -> None:
    """Add a remark to the second row of a ledger, which changes one page and its download."""
    path = county / LEDGER
    lines = path.read_text(encoding="utf-8").split("\n")
    lines[2] += "补充说明"
    path.write_text("\n".join(lines), encoding="utf-8", newline="")


def outputs(county: Path) -> dict[str, bytes]:
    return {**tree(county / "site"), **{f"audit/{k}": v for k, v in tree(county / "site-audit").items()}}


def test_a_second_build_builds_nothing_and_touches_no_file(county):
    before = {path: path.stat().st_mtime_ns for path in (county / "site").rglob("*") if path.is_file()}

    report = build(county)

    assert (report.built, report.changed, report.removed, report.unchanged) == (0, 0, 0, 5)
    assert {path: path.stat().st_mtime_ns for path in before} == before


def test_one_changed_row_rewrites_only_what_shows_it(county):
    before = outputs(county)
    note_on_second_row(county)

    report = build(county)

    after = outputs(county)
    changed = {path for path in after if after[path] != before.get(path)}
    assert report.built == 1
    assert changed == {
        "shiqiao/finance/2026-03/index.html",
        "shiqiao/data/finance-2026-03.csv",
        "shiqiao/data/finance-2026-03-excel.csv",
        "shiqiao/data/datapackage.json",
        "shiqiao/data/datapackage.zip",
        "shiqiao/index.html",
        "shiqiao/search/0.json",
        "shiqiao/search/titles.json",
        "shiqiao/manifest.json",
        "manifest.json",
    }


def test_pages_that_were_deleted_or_tampered_with_are_put_right(county):
    expected = outputs(county)
    (county / "site/shiqiao/finance/2026-03/index.html").unlink()
    (county / "site/zhuyuan/index.html").write_text("改过的", encoding="utf-8")
    (county / "site/index.html").write_text("改过的", encoding="utf-8")

    build(county)

    assert outputs(county) == expected


def test_a_build_on_another_day_says_what_a_clean_build_of_that_day_says(county, tmp_path):
    day = date(2026, 11, 16)
    build(county, as_of=day)
    clean = light_county(tmp_path / "clean")
    build(clean, as_of=day)

    assert outputs(county) == outputs(clean)


def test_a_village_that_fails_to_render_keeps_its_former_pages(county, monkeypatch):
    before = tree(county / "site/shiqiao")
    note_on_second_row(county)
    note = county / "content/qingxi/zhuyuan/finance/2026-03.csv"
    lines = note.read_text(encoding="utf-8-sig").split("\n")
    lines[2] += "补充说明"
    note.write_text("\n".join(lines), encoding="utf-8", newline="")
    draw = make_site.village_sites

    def draw_or_break(book, renderer, villages=()):
        if book.village.slug == "shiqiao":
            raise ZeroDivisionError("broken on purpose")
        return draw(book, renderer, villages)

    monkeypatch.setattr(make_site, "village_sites", draw_or_break)
    report = build(county)

    assert [(failure.slug, failure.name) for failure in report.failures] == [("shiqiao", "石桥村")]
    assert "broken on purpose" in report.failures[0].reason
    assert "这次没有更新" in (county / "site/households/baiyun/index.html").read_text(encoding="utf-8")
    assert tree(county / "site/shiqiao") == before
    assert "补充说明" in (county / "site/zhuyuan/finance/2026-03/index.html").read_text(encoding="utf-8")


def test_the_lateness_board_is_never_inside_the_public_site(county):
    texts = {path: content for path, content in tree(county / "site").items() if not path.endswith(".png")}
    public = b"".join(texts.values()).decode("utf-8", "replace")
    board = (county / "site-audit/index.html").read_text(encoding="utf-8")
    assert "不对外排名" in board
    assert "逾期未公开" in board
    assert "不对外排名" not in public
