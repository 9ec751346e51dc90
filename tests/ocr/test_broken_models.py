"""A broken set-up for reading pictures is told in words, and never blamed on the picture."""

from __future__ import annotations

import io
import shutil
import sys
from pathlib import Path

import pytest
from PIL import Image

from generator.core.values.finding import SetupError
from generator.ocr import reader
from tests.support.cli import cunwu
from tests.support.ocr.models import MODELS

FINDER, READER = reader.KNOWN_MODELS


@pytest.fixture
def models(readings: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    folder = tmp_path / "models"
    folder.mkdir()
    shutil.copy(MODELS / FINDER, folder)
    monkeypatch.setenv(reader.VARIABLE, str(folder))
    return folder


def picture(form: str, grey: int) -> bytes:
    stream = io.BytesIO()
    Image.new("RGB", (640, 480), (grey, grey, grey)).save(stream, form)
    return stream.getvalue()


def test_one_model_of_two_and_a_wrong_folder_are_each_named(models: Path):
    assert reader.ocr_problem() == reader.MODEL_MISSING
    shutil.rmtree(models)
    assert reader.ocr_problem() == reader.NO_FOLDER


@pytest.mark.parametrize(("name", "form"), [(READER, "PNG"), ("own_rec.onnx", "PNG"), (READER, "PDF")])
def test_a_model_that_was_cut_off_stops_the_scan(models: Path, tmp_path: Path, name: str, form: str):
    (models / name).write_bytes((MODELS / READER).read_bytes()[:100_000])
    scanned = tmp_path / f"receipt.{form.lower()}"
    scanned.write_bytes(picture(form, 201))

    done = cunwu("privacy", "scan", scanned)

    assert done.returncode == 3, done.stdout + done.stderr
    assert "重新下载" in done.stderr


def test_a_model_with_one_byte_changed_is_not_used(models: Path):
    content = bytearray((MODELS / READER).read_bytes())
    content[len(content) // 2] ^= 1
    (models / READER).write_bytes(content)

    with pytest.raises(SetupError, match="重新下载"):
        reader.read_picture(picture("PNG", 202))


def test_a_library_that_does_not_load_is_reported(models: Path, monkeypatch: pytest.MonkeyPatch):
    shutil.copy(MODELS / READER, models)
    monkeypatch.setitem(sys.modules, "generator.ocr.read_text", None)

    with pytest.raises(SetupError, match="启动不了"):
        reader.read_picture(picture("PNG", 203))


def test_the_manual_gives_the_digests_that_are_compared():
    page = (Path(__file__).parents[2] / "docs/guides/personal-data.md").read_text("utf-8")

    assert all(digest in page for digest in reader.KNOWN_MODELS.values())
