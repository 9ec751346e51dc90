"""A village that will be dissolved is called so from the day after its last, and no sooner."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.api import open_county
from tests.support.counties import changed
from tests.support.sample import lean_sample


@pytest.mark.soak
def test_pages_call_a_village_dissolved_once_its_last_day_is_over(tmp_path: Path):
    root = lean_sample(tmp_path, "finance", villages=("qingxi/qingshi", "qingxi/_township"))
    changed(root, "content/qingxi/qingshi/village.yaml", ("kind:", 'valid_to: "2026-10-22"\nkind:'))

    office = next(slug for slug, village in open_county(root).villages.items() if village.kind == "township")

    def telling(day: date) -> set[str]:
        open_county(root).build(day)
        pages = (path for path in (root / "site").glob("*/index.html") if "撤销" in path.read_text("utf-8"))
        return {path.parent.name for path in pages}

    assert telling(date(2026, 10, 22)) == set()
    assert telling(date(2026, 10, 23)) == {"qingxi", "qingshi", office}
