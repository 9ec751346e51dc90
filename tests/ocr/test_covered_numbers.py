"""Numbers on a receipt are covered: what is stored has no trace of them."""

from __future__ import annotations

from io import BytesIO
from pathlib import Path
from random import Random

import pytest

from generator.ocr.reader import read_picture
from tests.support.cli import cunwu
from tests.support.desk.clerks import TARGET, Clerk, lean_git_county, ledger, work_of
from tests.support.ocr.photographs import jpeg, printed
from tests.support.ocr.places import WHERE
from tests.support.privacy.generators import citizen, mobile
from tests.support.receipts import county_with_store


@pytest.mark.usefixtures("readings")
def test_a_receipt_with_numbers_is_refused_and_kept_once_they_are_black(tmp_path: Path):
    root = county_with_store(tmp_path / "county")
    person, phone = citizen(Random(4)), mobile(Random(4))
    sheet = printed(
        [["收款人 张某", f"身份证号 {person}"], ["电话", phone]], (300, 500), titles=("收款收据",)
    )
    photo = tmp_path / "收据.jpg"
    photo.write_bytes(jpeg(sheet.rotate(3, expand=True, fillcolor="grey")))

    refused = cunwu("attach", photo, "--root", root, *WHERE)
    assert refused.returncode == 1
    assert "处有身份证号" in refused.stderr
    assert "--redact" in refused.stderr

    done = cunwu("attach", photo, "--root", root, *WHERE, "--redact")
    assert done.returncode == 0, done.stderr
    assert "涂黑了 2 处" in done.stdout
    (stored,) = (root / "receipts").rglob("*.jpg")
    shown = "".join(line.text for line in read_picture(stored.read_bytes()).lines)
    assert "收款人张某" in shown.replace(" ", "")
    assert not any(mark.isdigit() for mark in shown)


def test_without_models_nothing_is_called_covered(tmp_path: Path):
    root = county_with_store(tmp_path / "county")
    photo = tmp_path / "收据.jpg"
    photo.write_bytes(jpeg(printed([["收据"]], (300,))))

    refused = cunwu("attach", photo, "--root", root, *WHERE, "--redact")

    assert refused.returncode == 2
    assert "不能自动涂黑" in refused.stderr


@pytest.mark.usefixtures("readings")
def test_the_desk_shows_what_it_would_cover_and_takes_more(tmp_path: Path):
    county = lean_git_county(tmp_path / "county")
    clerk = Clerk(county, tmp_path / "home")
    work = work_of(clerk.put_in("账.csv", ledger()))
    photo = jpeg(printed([["签名 张某某"], [f"电话 {mobile(Random(1))}"]], (500,)))
    row = {"table": TARGET, "key_": "003", "looked": "1"}

    asked = clerk.post(
        f"{work}/receipts", {**row, "file.0": (BytesIO(photo), "发票.jpg"), "caption.0": "水渠发票"}
    )
    assert (asked.status, "涂黑：有手机号码" in asked.text) == (422, True)

    form = {name: asked.field(name) for name in ("picture.0", "file.0", "caption.0", "bar.0")}
    signature = {"left.0": "0", "right.0": "100", "top.0": "0", "bottom.0": "50"}
    more = clerk.post(f"{work}/receipts/cover", {**row, **form, **signature, "act": "add"})
    assert "涂黑：自己加的" in more.text

    done = clerk.follow(clerk.post(f"{work}/receipts/cover", {**row, **form, **signature}))
    assert "附好 1 张" in done.text
    (stored,) = (county / "receipts").rglob("*.jpg")
    shown = "".join(line.text for line in read_picture(stored.read_bytes()).lines)
    assert "签名" not in shown
    assert not any(mark.isdigit() for mark in shown)
    assert list((tmp_path / "home" / "works").rglob("*.jpg")) == []
