"""A pipeline's first publication does each thing once, and writes only what its target uses."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from pathlib import Path

import pytest

from generator.core.values.site import AFTER
from generator.privacy.leaks import Leak
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.read.formats.text_piece import Extracted
from tests.support.cli import cunwu
from tests.support.once import as_first_made
from tests.support.publish.cached_runs import Pipeline, pages
from tests.support.publish.shown_county import AUGUST

pytestmark = pytest.mark.slow

# The template holds no number, and its page has no long run of digits for the build to notice.
SPLIT_MOBILE = "<p>{{ 100 + 39 }}<b>{{ 2 * 617 }}</b>{{ 10 * 567 }}</p>"


def _connect(folder: Path) -> None:
    Pipeline(folder).connect()


@pytest.fixture
def pipeline(tmp_path_factory: pytest.TempPathFactory) -> Pipeline:
    return Pipeline(as_first_made(tmp_path_factory, _connect))


def test_each_file_is_scanned_once_and_the_site_without_replacement_pages_is_reproduced(
    pipeline, monkeypatch
):
    # The process remembers clean files, so the ledger must differ from those of other tests.
    pipeline.edit(AUGUST, "维修水渠", "维修北渠首段")
    pipeline.send()
    scans = Counter[str]()
    scan = LeakScanner.scan

    def counting(scanner: LeakScanner, file: str, extracts: Iterable[Extracted], **options) -> list[Leak]:
        scans[file] += 1
        return scan(scanner, file, extracts, **options)

    monkeypatch.setattr(LeakScanner, "scan", counting)

    pipeline.deploy()

    assert scans[AUGUST] == 1
    assert {scans[path] for path in pages(pipeline.www / "current") if path.endswith(".html")} == {1}

    done = cunwu("reproduce", "HEAD~1", pipeline.www / "current", cwd=pipeline.work)

    assert [path for path in pages(pipeline.www / "current") if path.endswith(AFTER)] == []
    assert done.returncode == 0, done.stdout + done.stderr


def test_a_number_that_tags_split_in_a_page_stops_the_publication(pipeline):
    pipeline.write("site_config/theme/items/finance.html.j2", SPLIT_MOBILE)
    pipeline.send()

    output = pipeline.deploy(1)

    assert "qingshi/finance/2026-08/index.html" in output
    assert "private-mobile" in output
    assert not (pipeline.www / "current").exists()
