"""A village is not rendered again for entering the log, unless the log changes what its pages say."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest

from generator._internal.audit.builder.county_audit import AUDIT_STEP
from generator._internal.builder.build_county import BuildPaths, run_build
from generator._internal.model.publication_log import NAME as LOG
from tests.support.build.furnished import WRITTEN, pages
from tests.support.once import made_once
from tests.support.publish.shown_county import AUGUST, LINE, LIST, PERSONS, REGISTER, ShownCounty

pytestmark = pytest.mark.slow


def begin(folder: Path) -> None:
    county = ShownCounty(folder)
    county.begin()
    (county.root / LOG).unlink()
    shutil.rmtree(county.www)


@pytest.fixture
def county(tmp_path_factory: pytest.TempPathFactory, tmp_path: Path) -> ShownCounty:
    """Return a county of one village that has published nothing."""
    return ShownCounty(shutil.copytree(made_once(tmp_path_factory, "unlogged", begin), tmp_path / "own"))


def rendered(county: ShownCounty, *, is_whole: bool = False) -> int:
    """Build, and return how many sites were rendered; the pages must be those of a fresh build."""
    root, day = county.root, date(2026, 9, 25)
    count = run_build(root, BuildPaths.below(root), as_of=day, audit_step=AUDIT_STEP, is_whole=is_whole).built
    built = pages(root)
    for name in WRITTEN:
        shutil.rmtree(root / name)
    run_build(root, BuildPaths.below(root), as_of=day, audit_step=AUDIT_STEP)
    assert built == pages(root)
    return count


@pytest.mark.soak
@pytest.mark.parametrize("is_whole", (False, True))
def test_the_build_after_the_first_publication_renders_no_village(county: ShownCounty, is_whole: bool):
    county.write(LIST, PERSONS)
    county.publish()

    assert rendered(county, is_whole=is_whole) == 0


def a_record_has_two_versions(county: ShownCounty) -> None:
    county.edit(AUGUST, "维修水渠", "维修水塘")


def the_register_has_a_correction(county: ShownCounty) -> None:
    county.append(REGISTER, LINE.replace(",1,公开,", ",2,更正,").replace(",\n", ",抄错了\n"))


@pytest.mark.soak
@pytest.mark.parametrize("change", [a_record_has_two_versions, the_register_has_a_correction])
def test_a_village_with_a_past_is_rendered_again_once_it_is_in_the_log(
    county: ShownCounty, change: Callable[[ShownCounty], None]
):
    change(county)
    county.publish()

    assert rendered(county) == 1


def test_a_first_line_that_names_other_records_than_were_built_makes_a_correction(county: ShownCounty):
    county.commit()
    head = county.git("rev-parse", "HEAD").strip()
    a_record_has_two_versions(county)
    county.publish()
    log = (county.root / LOG).read_bytes()
    county.git("reset", "--quiet", "--hard", head)
    (county.root / LOG).unlink(missing_ok=True)
    rendered(county)
    (county.root / LOG).write_bytes(log)

    assert rendered(county) == 1
