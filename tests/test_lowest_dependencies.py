"""The lowest versions that pyproject.toml allows work, because pip keeps those that are already installed."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.manual.blocks import Reader, blocks_of
from tests.support.receipts import photograph
from tests.support.wheel import ROOT

UV = Path(sys.executable).with_name("uv")
ATTACH = """
cunwu attach ../receipt.jpg --village qingshi --item finance --period 2026-10 --row 003 \
    --caption "Canal receipt" --looked-at
git add --all
git commit --no-verify --message "Attach a receipt"
cunwu build --workers 1
"""
# The tutorial does not start the desk, which needs libraries of its own.
IMPORT_DESK = "python -c 'import generator.commands.clerk.desk_server'"


@pytest.fixture
def lowest_program(installed: Path, tmp_path: Path) -> Path:
    """Return the program of an environment with the wheel and the lowest of its direct dependencies."""
    (wheel,) = installed.parents[2].glob("cunwu-*.whl")
    python = tmp_path / "venv/bin/python"
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", tmp_path / "venv"], check=True)
    # Old versions that have no wheel for a newer Python often cannot be compiled for it either.
    options = ("--quiet", "--python", python, "--only-binary", ":all:", "--resolution", "lowest-direct")
    subprocess.run([UV, "pip", "install", *options, "-r", ROOT / "pyproject.toml", wheel], check=True)
    return python.with_name("cunwu")


def test_the_tutorial_s_ledger_and_a_receipt_are_built(lowest_program: Path, tmp_path: Path):
    reader = Reader(tmp_path, {"cunwu serve\n": ""}, lowest_program)
    (tmp_path / "receipt.jpg").write_bytes(photograph())
    county, ledger, *_rest = (block for block in blocks_of("start/tutorial") if block.language == "sh")
    reader.follow(county)
    reader.follow(ledger)

    done = reader.run(ATTACH + IMPORT_DESK)

    assert done.returncode == 0, done.stdout + done.stderr
    page = (tmp_path / "county/site/en/qingshi/finance/2026-10/index.html").read_text("utf-8")
    assert "56,800" in page
    assert "Canal receipt" in page
    assert list((tmp_path / "county/site/qingshi").rglob("*.jpg"))
