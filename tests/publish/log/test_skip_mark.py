"""The log's commit stops a code host's pipeline only if it is pushed alone."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.values.publication_log import NAME as LOG
from generator.publish.log.log_file import commit_log
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("is_alone", [True, False])
def test_a_push_that_carries_records_is_not_marked(tmp_path: Path, is_alone: bool):
    host = Repo(tmp_path / "host.git", bare=True)
    clone = Repo(tmp_path / "county")
    clone.git("remote", "add", "origin", str(host.root))
    clone.write("content/2026-10.csv", "日期\n")
    clone.commit("十月的账")
    if is_alone:
        clone.git("push", "--quiet", "origin", "main")
    clone.write(LOG, "{}\n")

    assert commit_log(clone.root, 1)

    assert ("[skip ci]" in host.git("log", "--format=%B", "main")) == is_alone
