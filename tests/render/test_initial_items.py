"""A new county begins with the four subjects; one that chose none keeps all of them in its lists."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.api import open_county
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.new_counties import QINGXI, init_county

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def county(tmp_path_factory: pytest.TempPathFactory) -> Path:
    root = tmp_path_factory.mktemp("small") / "county"
    init_county(root, *QINGXI)
    assert cunwu("new-village", "qingxi", "shan", "山村", "999901201000", "--root", root).returncode == 0
    return root


def test_a_clone_without_the_lists_is_opened(county: Path, tmp_path: Path):
    clone = copy_whole(county, tmp_path / "clone")

    assert "shan" in open_county(clone).villages
    with pytest.warns(UserWarning, match="读不到补贴发放"):
        assert list(open_county(clone).tables("subsidy")) == []
