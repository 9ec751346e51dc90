"""Whatever a file holds, its readers give a result or a refusal: no crash and no hang."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.sample import ROOT
from tests.whole.fuzz.targets import TARGETS


@pytest.mark.soak
@pytest.mark.parametrize("target", TARGETS)
def test_the_fuzzer_finds_no_fault(target: str, tmp_path: Path):
    command = [sys.executable, "-m", "tests.whole.fuzz", target, str(tmp_path)]
    environment = os.environ | {"PYTHONHASHSEED": "0"}

    done = subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, text=True, errors="replace", check=False
    )

    assert done.returncode == 0, done.stdout + done.stderr[-2000:]
    assert "0 kinds of fault" in done.stdout
