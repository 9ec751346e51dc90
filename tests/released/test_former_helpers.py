"""The released helpers of git and the web servers answer as they did."""

from __future__ import annotations

from importlib import import_module

import pytest

from generator._internal.model.finding import SetupError


def test_the_released_ways_to_stream_git_give_its_output_and_raise_its_errors(tmp_path):
    git = import_module("generator.git.run_git")

    assert b"".join(git.stream_git(tmp_path, "version")).startswith(b"git version")
    with git.git_in_background(tmp_path, "version") as wait:
        assert wait().startswith(b"git version")
    with pytest.raises(SetupError):
        list(git.stream_git(tmp_path, "no-such-verb"))
    with git.git_in_background(tmp_path, "no-such-verb") as wait, pytest.raises(SetupError):
        wait()


def test_the_released_block_indents_its_body():
    block = import_module("generator.publish.web_server").block

    assert block("http", "a;\nb;\n") == "http {\n    a;\n    b;\n}\n"
