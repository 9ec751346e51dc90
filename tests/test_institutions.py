"""Every institution in the list is served by an item with a sample, a page and checks that can fail."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.language import WORDING
from tests.support.chinese_sample import chinese_sample

PROMISES = load_config(chinese_sample())
INSTITUTIONS = PROMISES.institutions
_ALMOST_ALL = 75


@pytest.fixture(scope="module")
def site(sample: Path) -> Path:
    return sample / "site"


def test_the_rows_are_those_of_the_list():
    rows = [institution.row for institution in INSTITUTIONS]

    assert rows == sorted(set(rows))
    assert set(rows) <= set(range(1, 81))
    assert len(rows) >= _ALMOST_ALL


def test_every_institution_has_a_sample_with_a_page(site: Path):
    items = {item for institution in INSTITUTIONS for item in institution.items}
    for item in sorted(items - {PROMISES.catalogue.register.name}):
        assert list(site.glob(f"*/{item}/*/index.html")), f"{item} has no page with a sample"
        assert (site / "dictionary" / item / "index.html").is_file(), item


def test_every_institution_has_a_question_and_checks_that_exist():
    for institution in INSTITUTIONS:
        assert set(institution.checks) <= set(WORDING), institution.row
        assert institution.question.endswith("？"), institution.row


def test_no_item_is_a_catch_all():
    for name in PROMISES.catalogue.versions:
        rows = [institution.row for institution in INSTITUTIONS if name in institution.items]
        assert len(rows) <= 6, f"{name} serves {rows}"
