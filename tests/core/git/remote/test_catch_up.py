"""A clone that cannot follow its remote names the files that are in the way."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.git.remote.catch_up import catch_up
from generator.core.values.finding import HaltError
from tests.support.git.repositories import Repo


@pytest.mark.parametrize(("file", "is_ahead"), [("both.csv", False), ("新.csv", False), ("ours.csv", True)])
def test_only_the_uncommitted_file_in_the_way_is_named(tmp_path: Path, file: str, is_ahead: bool):
    repo = Repo(tmp_path)
    first = repo.commit(both="1", ours="1")
    repo.write("新.csv", "2")
    theirs = repo.commit(both="2")
    repo.git("reset", "--hard", first)
    if is_ahead:
        repo.commit(ours="2")
    repo.write("unrelated.csv", "3")
    edited = repo.write(file, "3")

    with pytest.raises(HaltError, match=f"里的 {file} 改了还没有提交"):
        catch_up(tmp_path, theirs)

    assert edited.read_text() == "3"
