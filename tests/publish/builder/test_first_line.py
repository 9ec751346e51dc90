"""A village is not rendered again for entering the log, unless the log changes what its pages say."""

from __future__ import annotations

import shutil
from contextlib import AbstractContextManager
from datetime import date
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.core.values.publication_log import NAME as LOG
from generator.publish.builder.build_county import BuildPaths, run_build
from tests.support.build.furnished import WRITTEN, pages
from tests.support.git import repositories
from tests.support.once import made_once
from tests.support.publish.shown_county import (
    AUGUST,
    HEAD,
    LINE,
    REGISTER,
    VILLAGE,
    ShownCounty,
)

pytestmark = pytest.mark.slow

SEPTEMBER = f"{VILLAGE}/finance/2026-09.csv"
ENTRY = "001,2026-09-03,记-002,购买树苗,村委会,银行,维修养护,,200.00,,\n"


def committing_on(day: str) -> AbstractContextManager[object]:
    """Return a context in which commits are dated ``day``. The log's entries have today's date."""
    moment = f"{day}T12:00:00+08:00"
    environment = repositories.left_alone() | {"GIT_AUTHOR_DATE": moment, "GIT_COMMITTER_DATE": moment}
    return patch.object(repositories, "left_alone", return_value=environment)


def begin(folder: Path) -> None:
    county = ShownCounty(folder)
    county.begin()
    (county.root / LOG).unlink()
    # No commit counts as older than its parents, so the history starts again on an earlier date.
    with committing_on("2026-09-19"):
        first = county.git("commit-tree", "HEAD^{tree}", "-m", "Start")
    county.git("reset", "--soft", first)
    shutil.rmtree(county.www)


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> ShownCounty:
    """Return a county of one village that has published nothing."""
    return ShownCounty(shutil.copytree(made_once(tmp_path_factory, "unlogged", begin), tmp_path / "own"))


def rendered(county: ShownCounty) -> int:
    """Build, and return how many sites were rendered; the pages must be those of a fresh build."""
    root, day = county.root, date(2026, 9, 25)
    count = run_build(root, BuildPaths.below(root), as_of=day, audit_step=AUDIT_STEP).built
    built = pages(root)
    for name in WRITTEN:
        shutil.rmtree(root / name)
    run_build(root, BuildPaths.below(root), as_of=day, audit_step=AUDIT_STEP)
    assert built == pages(root)
    return count


def test_a_village_is_not_rendered_again_for_a_correction_that_it_already_shows(county: ShownCounty):
    with committing_on("2026-09-22"):
        county.write(SEPTEMBER, HEAD + ENTRY)
        county.commit()
        county.edit(AUGUST, "1000.00", "1100.00")
        county.append(REGISTER, LINE.replace(",1,公开,", ",2,更正,").replace(",\n", ",抄错了\n"))
        county.publish()

    assert rendered(county) == 0


def test_a_first_line_that_names_other_records_than_were_built_makes_a_correction(county: ShownCounty):
    county.commit()
    head = county.git("rev-parse", "HEAD").strip()
    county.edit(AUGUST, "维修水渠", "维修水塘")
    county.publish()
    log = (county.root / LOG).read_bytes()
    county.git("reset", "--quiet", "--hard", head)
    (county.root / LOG).unlink(missing_ok=True)
    rendered(county)
    (county.root / LOG).write_bytes(log)

    assert rendered(county) == 1
