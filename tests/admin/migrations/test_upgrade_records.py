"""An upgrade lists the published rules that it reads differently."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.admin.migrations.published_records import paths_to_review
from tests.support.counties import county_at, verdict_on, written

RULES = "content/dong/xi/village_rules/2026.yaml"
NUMBERED = """\
名称: 村规民约
通过日期: 2026-01-05
条款:
  - 第一条 门前三包。
  - 第二条 养犬拴绳。
"""


@pytest.mark.parametrize(("last_entry", "is_listed"), [("", False), ("  - 请大家互相监督。\n", True)])
def test_rules_in_yaml_are_listed_only_if_they_are_partly_numbered(
    tmp_path: Path, last_entry: str, is_listed: bool
):
    root = written(county_at(tmp_path), RULES, NUMBERED + last_entry)
    resources = verdict_on(root).checked_villages["xi"].package.resources

    assert (RULES in paths_to_review(resources, logged="")) == is_listed
