"""A preview's build writes the saved record's page and the home page before the others."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import run_build
from generator.publish.builder.build_paths import BuildPaths
from tests.support.counties import changed
from tests.support.languages import speak
from tests.support.sample import AS_OF, lean_sample

pytestmark = pytest.mark.slow


def test_the_first_pages_have_the_bytes_that_the_whole_build_gives_them(tmp_path: Path):
    root = lean_sample(tmp_path, "finance")
    speak(root, "zh-Hans", "en")
    changed(root, "content/qingxi/qingshi/finance/2025-11.csv", ("出租旋耕机", "出租农机"))
    paths = BuildPaths.below(root)
    early = {}

    def note(written):
        early.update({path: (paths.site / path).read_bytes() for path in written if "qingshi/" in path})

    run_build(root, paths, as_of=AS_OF, audit_step=AUDIT_STEP, has_audit_site=False, first_pages=note)

    assert list(early) == [
        "qingshi/finance/2025-11/index.html",
        "en/qingshi/finance/2025-11/index.html",
        "qingshi/index.html",
        "en/qingshi/index.html",
    ]
    for path, content in early.items():
        assert content.decode() == (paths.site / path).read_text("utf-8")
