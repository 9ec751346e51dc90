"""The build before a publication makes pages, and the one after it red flags and what the log changes."""

from __future__ import annotations

import shutil
from datetime import date
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP, CountyAudit
from generator.publish.builder.build_county import BuildPaths, run_build
from tests.support.build.furnished import WRITTEN, pages
from tests.support.publish.shown_county import AUGUST, HEAD, VILLAGE, ShownCounty

pytestmark = [pytest.mark.soak, pytest.mark.usefixtures("system_tools")]

SEPTEMBER = f"{VILLAGE}/finance/2026-09.csv"
ENTRY = "001,2026-09-03,记-002,购买树苗,村委会,银行,维修养护,,200.00,,\n"


def build(root: Path, *, has_audit_site: bool) -> tuple[int, int]:
    """Return how many villages were rendered, and how many examined for red flags."""
    paths, day = BuildPaths.below(root), date(2026, 9, 25)
    with patch.object(CountyAudit, "flags", autospec=True, side_effect=CountyAudit.flags) as flags:
        report = run_build(root, paths, as_of=day, audit_step=AUDIT_STEP, has_audit_site=has_audit_site)
    assert not report.failures
    return report.built, flags.call_count


def push(county: ShownCounty) -> list[tuple[int, int]]:
    """Return the counts of both builds; both sites must then equal those of a build from nothing."""
    county.commit()
    counts = [build(county.root, has_audit_site=False)]
    county.run("publish", county.www)
    county.commit()
    counts.append(build(county.root, has_audit_site=True))
    fresh = county.root.with_name("fresh")
    shutil.copytree(county.root, fresh, ignore=shutil.ignore_patterns(*WRITTEN))
    build(fresh, has_audit_site=True)
    assert pages(county.root) == pages(fresh)
    shutil.rmtree(fresh)
    return counts


def test_a_village_is_examined_once_and_rendered_twice_only_where_the_log_shows(tmp_path: Path):
    county = ShownCounty(tmp_path)
    county.begin()

    county.write(SEPTEMBER, HEAD + ENTRY)
    assert push(county) == [(1, 0), (0, 1)]

    county.edit(AUGUST, "1000.00", "1100.00")
    assert push(county) == [(1, 0), (1, 1)]

    for old, new in (("200.00", "200.0o"), ("200.0o", "250.00")):
        county.edit(SEPTEMBER, old, new)
        push(county)
    (county.root / SEPTEMBER).unlink()
    push(county)


def test_a_whole_build_repairs_a_page_although_only_the_log_has_grown(tmp_path: Path):
    county = ShownCounty(tmp_path)
    county.begin()
    county.write(SEPTEMBER, HEAD + ENTRY)
    county.publish()
    county.write("site/qingshi/index.html", "坏了")

    county.run("build", "--whole")

    assert (county.root / "site/qingshi/index.html").read_text("utf-8") == county.served("index.html")
