"""In a terminal, ``cunwu init`` asks for the county's code, name and townships."""

from __future__ import annotations

import io
import sys
from pathlib import Path

import pytest

from tests.support.cli import cunwu


class Keyboard(io.StringIO):
    def isatty(self) -> bool:
        return True


@pytest.mark.slow
def test_a_wrong_answer_is_asked_for_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    answers = ("12", "999901", "云山县", "清溪镇", "清溪镇=999901201=qingxi", "")
    monkeypatch.setattr(sys, "stdin", Keyboard("\n".join(answers) + "\n"))

    done = cunwu("init", "county", cwd=tmp_path)

    assert done.returncode == 0, done.stderr
    settings = (tmp_path / "county/site_config/county.yaml").read_text("utf-8")
    assert "云山县" in settings
    assert "999901201000" in done.stdout
