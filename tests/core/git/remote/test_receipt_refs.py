"""Git finds the receipts that a record names, however the record was saved."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.git.remote.receipt_refs import named_digests
from generator.publish.deploy.work_clone import WorkClone
from tests.support.git.repositories import Repo

FIRST, SECOND = "0a" * 32, "1b" * 32
# In UTF-16 one byte of 上 is a line feed.
ROW = f"上月电费,发票 sha256:{FIRST}；收据 sha256:{SECOND}\r\n"


@pytest.mark.parametrize(
    ("name", "encoding"),
    [("a.csv", "gb18030"), ("a.csv", "utf-16-le"), ("a.CSV", "utf-16-be"), ("a.yaml", "utf-8")],
)
def test_receipts_are_found_on_the_main_branch_in_a_proposal_and_as_new(tmp_path: Path, name, encoding):
    repo, clone = Repo(tmp_path), WorkClone(tmp_path, tmp_path / ".git", "")
    start = repo.commit()
    repo.write(name, "\ufeff摘要,票据\r\n".encode(encoding))
    repo.commit()
    assert not clone.names_new_receipts(start)

    repo.write(name, f"\ufeff摘要,票据\r\n{ROW}".encode(encoding))
    repo.commit()

    assert named_digests(tmp_path, with_proposals=False) == {FIRST, SECOND}
    assert clone.names_new_receipts(start)
    repo.git("checkout", "--quiet", start)
    assert named_digests(tmp_path, with_proposals=False) == set()
    assert named_digests(tmp_path, with_proposals=True) == {FIRST, SECOND}
