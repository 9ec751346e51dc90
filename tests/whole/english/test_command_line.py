"""An English county has no Chinese in anything that its commands print, write or publish.

Every input is English, so any Chinese in an output comes from the program.
"""

from __future__ import annotations

import pytest

from tests.support.sweep.first_months import work_through_first_months
from tests.support.sweep.recorder import ENVIRONMENT, Recorder


@pytest.mark.usefixtures("system_tools")
def test_no_output_of_an_english_county_has_chinese(tmp_path, monkeypatch):
    for name, value in ENVIRONMENT.items():
        monkeypatch.setenv(name, value)
    recorder = Recorder(tmp_path)

    work_through_first_months(recorder)

    leaks = [f"{name}: {' '.join(words)}" for name, words in recorder.leaks().items()]
    assert not leaks, "\n".join(leaks)
