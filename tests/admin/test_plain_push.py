"""A push of records alone leaves the lists' repository alone, and any other push does not."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.support.git.repositories import without_hooks
from tests.support.publish.office import LIST, Office, append, commit, git


def asks_for_lists(office: Office) -> bool:
    """Commit and push a change, and return whether the lists' clone spoke to its remote."""
    append(office.root / "README.md", "一行\n")
    commit(office.root)
    git(office.root, "pull", "--quiet", "--rebase", "origin", "main")
    fetched = office.lists / ".git/FETCH_HEAD"
    fetched.unlink(missing_ok=True)
    with without_hooks(office.store), without_hooks(office.carrier):
        git(office.root, "push", "origin", "main")
    return fetched.exists()


@pytest.mark.soak
def test_a_push_carries_again_as_soon_as_a_list_or_a_receipt_is_new(tmp_path: Path):
    office = Office(tmp_path)
    commit(office.root)
    with without_hooks(office.store), without_hooks(office.carrier):
        git(office.root, "push", "origin", "main")

    assert not asks_for_lists(office)

    office.post_list()
    assert asks_for_lists(office)
    assert "向某甲" in git(office.carrier, "show", f"main:{LIST}")

    stored = office.attach()
    assert asks_for_lists(office)
    assert stored.stem in git(office.carrier, "for-each-ref", "refs/receipts")

    append(office.lists / LIST, "002,一组,向某乙,3.00,月,50.00,150.00,\n")
    assert [asks_for_lists(office), asks_for_lists(office)] == [True, True]
