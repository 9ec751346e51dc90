"""A photograph of a printed table is a sheet, and its own arithmetic proves the reading."""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import date
from html import unescape
from pathlib import Path
from random import Random

import pytest
from PIL import Image, ImageFilter

from generator.core.config.county_config import load_config
from generator.importer.import_options import ImportOptions
from generator.importer.import_results import ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.workbooks.open_file import open_workbook
from tests.support.cli import cunwu
from tests.support.desk.clerks import Clerk, lean_git_county, work_of
from tests.support.ocr.photographs import (
    HEADING,
    WIDTHS,
    jpeg,
    ledger_page,
    ledger_rows,
    photographed,
    printed,
)
from tests.support.receipts import paper, saved
from tests.support.sample import lean_sample

pytestmark = pytest.mark.usefixtures("readings")
TARGET = "content/qingxi/qingshi/finance/2026-10.csv"
DAY = date(2026, 11, 22)


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return lean_sample(tmp_path / "county", "finance")


def imported(root: Path, *pictures: bytes, **wishes: bool) -> ImportReport:
    sources = [(f"照片{number}.jpg", picture) for number, picture in enumerate(pictures, start=1)]
    return import_tables(sources, load_config(root), ImportOptions(writes=False, **wishes), DAY)


def asked(report: ImportReport) -> list[tuple[str, str]]:
    findings = [cell_finding.finding for _file, cell_finding in report.all_findings()]
    return [(finding.code, finding.message) for finding in findings if finding.code.startswith("picture-")]


def test_a_printed_ledger_is_imported_as_it_was_photographed(root: Path, tmp_path: Path):
    rows = ledger_rows(Random(3), 9)
    photo = tmp_path / "照片.jpg"
    photo.write_bytes(photographed(ledger_page(rows), Random(4)))

    done = cunwu("import", photo, "--root", root, "--as-of", DAY.isoformat())

    assert done.returncode == 0, done.stdout
    lines = (root / TARGET).read_text(encoding="utf-8").splitlines()[1:]
    for row, line in zip(rows, lines, strict=True):
        day, voucher, words, kind, *amounts = row
        cells = line.split(",")
        assert cells[1:4] == [day, voucher, words]
        assert kind in cells
        assert [amount.replace(",", "") for amount in amounts] == cells[-4:-1]


def test_a_figure_that_the_balances_contradict_is_reported_with_what_would_fit(root: Path):
    rows = ledger_rows(Random(5), 6)
    spent = rows[3][5] or rows[3][4]
    wrong = f"{'7' if spent[0] != '7' else '1'}{spent[1:]}"
    rows[3] = [wrong if cell == spent else cell for cell in rows[3]]
    photo = jpeg(ledger_page(rows))

    report = imported(root, photo)

    ((code, message),) = asked(report)
    assert code == "picture-figure"
    assert wrong.replace(",", "") in message
    assert spent.replace(",", "") in message
    assert [imported_table.state for imported_table in report.placed] == ["held"]
    assert [imported_table.state for imported_table in imported(root, photo, has_compared=True).placed] == [
        "held"
    ]


def without_balances() -> bytes:
    """Return one picture for all tests of unproved figures: a process reads it once."""
    rows = [row[:6] for row in ledger_rows(Random(6), 4)[1:]]
    return jpeg(printed([HEADING[:6], *rows], WIDTHS[:6], titles=("青石村2026年10月财务收支公开表",)))


def test_figures_that_nothing_proves_are_asked_about(root: Path):
    assert "picture-unproved" in dict(asked(imported(root, without_balances())))


def test_a_day_that_cannot_be_seen_is_asked_about_and_not_taken_from_above(root: Path):
    page = ledger_page(ledger_rows(Random(5), 4))
    day = (84, 246, 236, 282)
    page.paste(page.crop(day).filter(ImageFilter.GaussianBlur(5)), day)

    assert "picture-faint" in dict(asked(imported(root, jpeg(page))))


def test_several_photographs_make_one_table(root: Path):
    rows = ledger_rows(Random(8), 3)
    pages = [jpeg(ledger_page(part)) for part in (rows[:2], rows[2:])]

    report = imported(root, *pages)

    (imported_table,) = report.placed
    assert len(imported_table.draft.records) == len(rows)
    assert asked(report) == []


def test_a_clerk_sees_the_piece_of_the_photograph_and_says_that_it_is_compared(tmp_path: Path):
    clerk = Clerk(lean_git_county(tmp_path / "county"), tmp_path / "home")

    work = work_of(clerk.put_in("青石村2026年10月财务收支.jpg", without_balances()))
    shown = clerk.get(work)
    (address, *_more) = re.findall(r'class="piece" src="([^"]+)"', shown.html)

    assert "没有结余或合计可以核对" in shown.text
    assert clerk.get(unescape(address)).content.startswith(b"\x89PNG")
    form = {name: shown.field(name) for name in ("version", "file", "sheet")}
    after = clerk.follow(clerk.post(f"{work}/compared", form | {"compared": "1"}))
    assert "没有结余或合计可以核对" not in after.text


WHITE, DOT = Image.new("RGB", (800, 600), "white"), Image.new("1", (40, 40))


@pytest.mark.parametrize(
    ("name", "make", "code"),
    [
        ("白纸.jpg", lambda: jpeg(WHITE), "sheet-empty"),
        ("太大.png", lambda: saved(Image.new("1", (12_000, 9_000)), "PNG"), "picture-large"),
        ("一百页.pdf", lambda: saved(DOT, "PDF", save_all=True, append_images=[DOT] * 99), "picture-pages"),
        ("通知.pdf", paper, "sheet-other"),
        ("断了.jpg", lambda: jpeg(WHITE)[:900], "sheet-damaged"),
    ],
    ids=["blank", "pixels", "pages", "text", "damaged"],
)
def test_a_picture_that_is_no_table_gets_one_clear_sentence(name: str, make: Callable[[], bytes], code: str):
    workbook, problems = open_workbook(make(), name)

    assert workbook.grids == ()
    assert [finding.finding.code for finding in problems] == [code]
