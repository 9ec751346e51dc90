"""Scans skip a shipped schema only while it has the bytes that were found clean."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from random import Random

import pytest

from generator import PACKAGE_FOLDER
from generator.privacy.scan.shipped_schemas import DIGESTS, is_shipped_schema
from tests.shipped_schemas import clean_digests, listed_digests, shipped_schemas
from tests.support.copies import copy_whole
from tests.support.git.repositories import Repo
from tests.support.privacy.generators import mobile

FINANCE = "schemas/finance.yaml"
ADDED = f"# 联系电话{mobile(Random(23))}\n".encode()


@pytest.mark.slow
def test_the_listed_schemas_are_those_that_a_scan_finds_clean():
    listed = DIGESTS.read_text("utf-8").splitlines()

    assert listed == listed_digests(), "run make catalogue"


def test_a_schema_is_recognised_until_it_is_edited():
    content = shipped_schemas()[FINANCE]

    assert is_shipped_schema(FINANCE, content)
    assert not is_shipped_schema(FINANCE, content + ADDED)


def test_regenerating_the_list_does_not_excuse_a_schema_with_a_leak():
    assert list(clean_digests({FINANCE: shipped_schemas()[FINANCE] + ADDED})) == []


@pytest.mark.usefixtures("system_tools")
@pytest.mark.parametrize("options", [["--staged"], ["--exclude", "generator"]])
def test_a_schema_edited_in_the_program_s_own_checkout_is_scanned(tmp_path: Path, options: list[str]):
    checkout = Repo(tmp_path)
    copy_whole(PACKAGE_FOLDER, tmp_path / "generator")
    checkout.git("add", checkout.write(FINANCE, shipped_schemas()[FINANCE] + ADDED))

    # Python's -m prefers the package in the current folder to the installed one.
    command = [sys.executable, "-m", "generator.cli", "privacy", "scan", *options]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    assert done.returncode == 1
    assert FINANCE in done.stdout
    assert "有手机号码" in done.stdout
