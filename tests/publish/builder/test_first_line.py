"""A village is not rendered again for entering the log, unless the log changes what its pages say."""

from __future__ import annotations

import shutil
from collections.abc import Callable
from contextlib import AbstractContextManager
from datetime import UTC, date, datetime
from pathlib import Path
from unittest.mock import patch

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import ONLINE
from generator.publish.builder.build_county import BuildPaths, run_build
from tests.support.build.furnished import WRITTEN, pages
from tests.support.git import repositories
from tests.support.once import made_once
from tests.support.publish.shown_county import (
    AUGUST,
    HEAD,
    LINE,
    LIST,
    PERSONS,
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
@pytest.mark.parametrize("is_whole", [False, True])
def test_the_build_after_the_first_publication_renders_no_village(county: ShownCounty, is_whole: bool):
    county.write(LIST, PERSONS)
    county.publish()

    assert rendered(county, is_whole=is_whole) == 0


def a_record_has_two_versions(county: ShownCounty) -> None:
    county.edit(AUGUST, "维修水渠", "维修水塘")


def the_register_has_a_correction(county: ShownCounty) -> None:
    county.append(REGISTER, LINE.replace(",1,公开,", ",2,更正,").replace(",\n", ",抄错了\n"))


def an_amount_was_corrected_with_a_reason(county: ShownCounty) -> None:
    county.write(SEPTEMBER, HEAD + ENTRY)
    county.commit()
    county.edit(AUGUST, "1000.00", "1100.00")
    the_register_has_a_correction(county)


def a_record_was_edited_but_never_posted(county: ShownCounty) -> None:
    county.write(SEPTEMBER, HEAD + ENTRY)
    county.commit()
    county.edit(SEPTEMBER, "200.00", "250.00")


def a_list_was_edited(county: ShownCounty) -> None:
    county.append(REGISTER, LINE.replace("财务收支,2026-08", "补贴发放,2026Q2--elderly"))
    for persons in (PERSONS, PERSONS.replace("2.00,月,50.00,100.00", "1.00,月,50.00,50.00")):
        county.write(LIST, persons)
        county.run("privacy", "seal")
        county.commit()


def a_correction_was_reverted(county: ShownCounty) -> None:
    a_record_has_two_versions(county)
    county.commit()
    county.edit(AUGUST, "维修水塘", "维修水渠")


def a_corrected_record_was_posted_online(county: ShownCounty) -> None:
    county.edit(REGISTER, "村委会公开栏", ONLINE)
    a_record_has_two_versions(county)


@pytest.mark.parametrize(
    ("change", "count"),
    [
        (an_amount_was_corrected_with_a_reason, 0),
        pytest.param(a_record_has_two_versions, 0, marks=pytest.mark.soak),
        pytest.param(the_register_has_a_correction, 0, marks=pytest.mark.soak),
        pytest.param(a_record_was_edited_but_never_posted, 0, marks=pytest.mark.soak),
        pytest.param(a_list_was_edited, 0, marks=pytest.mark.soak),
        pytest.param(a_correction_was_reverted, 1, marks=pytest.mark.soak),
        pytest.param(a_corrected_record_was_posted_online, 1, marks=pytest.mark.soak),
    ],
)
def test_a_village_is_rendered_again_only_if_the_log_affects_it(
    county: ShownCounty, change: Callable[[ShownCounty], None], count: int
):
    with committing_on("2026-09-22"):
        change(county)
        county.publish()

    assert rendered(county) == count


@pytest.mark.soak
def test_a_village_edited_on_its_first_day_is_rendered_again(county: ShownCounty):
    with (
        committing_on("2026-09-22"),
        patch("generator.commands.common_options.datetime", wraps=datetime) as clock,
    ):
        clock.now.return_value = datetime(2026, 9, 22, 8, tzinfo=UTC)
        a_record_has_two_versions(county)
        county.publish()
    assert "维修水渠" in county.served("corrections/index.html")

    assert rendered(county) == 1


@pytest.mark.soak
def test_a_damaged_page_of_a_village_with_a_past_is_not_kept(county: ShownCounty):
    with committing_on("2026-09-22"):
        a_record_has_two_versions(county)
        county.publish()
    county.write("site/qingshi/index.html", "坏了")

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
