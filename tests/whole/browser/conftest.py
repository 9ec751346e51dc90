"""The sample county, built once: with a git history, without, and with things added or planted."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.browser.addresses import PREFIX
from tests.support.sample import tree
from tests.support.web import served_below


@pytest.fixture(scope="session")
def outputs(sample: Path) -> dict[str, bytes]:
    """Return every file of the public site."""
    return tree(sample / "site")


@pytest.fixture(scope="module")
def address(sample: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Serve the site below a prefix on this machine; yield its address."""
    with served_below(sample / "site", PREFIX, tmp_path_factory.mktemp("web")) as address:
        yield address
