"""The configuration that commands take from the last build."""

from __future__ import annotations

import time
from pathlib import Path

import pytest

from generator.check.registry import require_valid_checks
from generator.core.system.cache_database import open_database
from generator.core.system.file_stats import RACY_NS, racy_threshold
from generator.core.values.finding import SetupError
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.config_cache import cached_config, current_config
from tests.support.checks.few_schemas import county_with_few_schemas
from tests.support.counties import changed


@pytest.mark.slow
def test_checks_count_as_valid_only_until_a_schema_changes(tmp_path: Path):
    root = county_with_few_schemas(tmp_path)
    cache_file = BuildPaths.below(root).cache
    cache_file.parent.mkdir(parents=True)
    time.sleep(RACY_NS / 1e9)  # nothing is cached about a file that was written a moment ago
    with open_database(cache_file) as cache:
        cached_config(root, cache, racy_threshold())
    assert current_config(root).catalogue.has_valid_checks

    changed(root, "schemas/finance.yaml", ("running_balance:", "walking_balance:"))

    with pytest.raises(SetupError) as caught:
        require_valid_checks(current_config(root).catalogue)
    assert caught.value.key == "disclosure.laws.walking_balance"
