"""What a person sees on a real terminal."""

from __future__ import annotations

import pytest

from generator.commands.terminal import say


def test_control_characters_are_spelt_out(capsys: pytest.CaptureFixture[str]):
    say("a\x1b]0;b\x07\rc")

    assert capsys.readouterr().out == "a\\u001b]0;b\\u0007\\u000dc\n"
