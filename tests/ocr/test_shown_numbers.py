"""Numbers that are seen in pictures are found like those that are written in files."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest
from PIL import ImageDraw

from generator.privacy.scan.scan_folder import scan_path
from generator.privacy.scan.tally import Tally
from tests.support.cli import cunwu, started
from tests.support.ocr.photographs import jpeg, printed
from tests.support.privacy.generators import citizen, mobile
from tests.support.receipts import scan


def kinds(folder: Path) -> dict[str, set[str]]:
    kinds_by_file: dict[str, set[str]] = {}
    for leak in scan_path(folder):
        kinds_by_file.setdefault(leak.file, set()).add(leak.kind)
    return kinds_by_file


@pytest.mark.usefixtures("readings")
def test_a_scanned_paper_that_lies_on_its_side_is_read(tmp_path: Path):
    sheet = printed([["联系电话", mobile(Random(2))]], (200, 400), titles=("领款单",))
    (tmp_path / "a.pdf").write_bytes(scan(jpeg(sheet.rotate(90, expand=True))))

    assert kinds(tmp_path) == {"a.pdf": {"mobile"}}


def test_a_reading_is_kept_unless_something_personal_stands_in_it(tmp_path: Path, readings: Path):
    harmless, personal = printed([["三月份工资表"]], (500,)), printed([[citizen(Random(1))]], (500,))
    for name, sheet in (("a", harmless), ("b", personal)):
        (tmp_path / f"{name}.png").write_bytes(jpeg(sheet))

    assert kinds(tmp_path) == {"b.png": {"citizen-id"}}
    kept = [path.read_text(encoding="utf-8") for path in readings.rglob("*") if path.is_file()]
    assert sum('"lines"' in text for text in kept) == 1


def test_without_models_pictures_are_counted_and_not_called_clean(tmp_path: Path):
    (tmp_path / "a.jpg").write_bytes(jpeg(printed([[citizen(Random(1))]], (500,))))
    tally = Tally()

    assert list(scan_path(tmp_path, tally=tally)) == []
    assert (tally.files, tally.unseen) == (1, 1)
    assert "1 张图片上的字没有看（没有文字识别的模型" in cunwu("privacy", "scan", tmp_path).stdout


@pytest.mark.usefixtures("readings")
def test_writing_that_is_too_faint_to_be_read_is_reported_and_holds_nothing_back(tmp_path: Path):
    page = printed([["手机 " + mobile(Random(4))]], (500,), size=30)
    draw = ImageDraw.Draw(page)
    for x in range(190, 330, 16):
        draw.line((x, 40, x + 20, 90), fill="black", width=4)
    (tmp_path / "village.yaml").write_text("name: 青石村\n", encoding="utf-8")
    (tmp_path / "手写.jpg").write_bytes(jpeg(page))

    (leak,) = scan_path(tmp_path)

    assert (leak.kind, leak.is_error) == ("unreadable", False)
    assert (leak.where or "").endswith(";unclear")


def test_reading_pictures_prepares_no_report_to_anybody(tmp_path: Path, readings: Path):
    (tmp_path / "a.jpg").write_bytes(jpeg(printed([["三月份工资表"]], (500,))))
    started("privacy", "scan", tmp_path)

    assert [path.name for path in readings.iterdir()] == ["cunwu"]
