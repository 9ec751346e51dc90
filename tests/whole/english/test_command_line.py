"""An English county has no Chinese in anything that its commands print, write or publish.

Every input is English, so any Chinese in an output comes from the program.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.sweep.first_months import work_through_first_months
from tests.support.sweep.recorder import ENVIRONMENT, Recorder

# The outputs that still have Chinese. Remove a line when its output is fixed, and never add one.
KNOWN_LEAKS = Path(__file__).with_name("known_leaks.txt")


@pytest.mark.usefixtures("system_tools")
def test_no_output_of_an_english_county_has_chinese(tmp_path, monkeypatch):
    for name, value in ENVIRONMENT.items():
        monkeypatch.setenv(name, value)
    recorder = Recorder(tmp_path)

    work_through_first_months(recorder)

    known = set(KNOWN_LEAKS.read_text(encoding="utf-8").splitlines())
    leaks = recorder.leaks()
    new = [f"{name}: {' '.join(words)}" for name, words in leaks.items() if name not in known]
    assert not new, "\n".join(new)
    assert known - leaks.keys() == set()
