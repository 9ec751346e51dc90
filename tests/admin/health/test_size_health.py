"""Doctor compares a site with its limit, also where no pipeline has noted the size."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.admin.health.server_health import Health, ServerPaths
from generator.admin.health.size_health import examine_size
from generator.core.config.county_config import load_config
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import NAME as LOG
from generator.publish.deploy.deploy_job import DeployJob
from generator.publish.deploy.size_report import size_trailers
from generator.publish.site_size import HOST_LIMITS, MB, HostUsage, SiteSize
from tests.support.counties import changed, county_at, lean, written
from tests.support.git.repositories import Repo


@pytest.fixture
def root(tmp_path: Path) -> Path:
    root = tmp_path / "county"
    lean(county_at(root))
    written(root, ".github/workflows/cunwu.yml", "")
    return root


def write_site(folder: Path, megabytes: int) -> None:
    folder.mkdir(parents=True)
    (folder / MANIFEST).write_bytes(Manifest({"index.html": "0" * 64}).content())
    with (folder / "index.html").open("wb") as page:
        page.truncate(megabytes * MB)


def states(paths: ServerPaths) -> list[Health]:
    return [reading.state for reading in examine_size(paths, load_config(paths.root), date(2026, 3, 10))]


@pytest.mark.parametrize(
    ("megabytes", "state"), [(500, Health.GOOD), (1023, Health.DOUBTFUL), (1025, Health.BAD)]
)
def test_a_clone_s_built_site_is_compared_with_its_host_s_limit(root: Path, megabytes: int, state: Health):
    write_site(root / "site", megabytes)

    assert states(ServerPaths(root)) == [state]


def test_a_server_has_only_the_limit_that_its_county_sets(root: Path, tmp_path: Path):
    write_site(tmp_path / "www/current", 2000)
    server = ServerPaths(root, target=tmp_path / "www")
    assert states(server) == []

    changed(root, "site_config/county.yaml", ("demo:", "size_limit_mb: 1500\ndemo:"))

    assert states(server) == [Health.BAD]


@pytest.mark.parametrize(("entries", "state"), [(1000, Health.GOOD), (199_000, Health.DOUBTFUL)])
def test_a_clone_learns_the_number_of_entries_from_gitlab_s_last_publication(
    root: Path, entries: int, state: Health
):
    day = date(2026, 3, 10)
    job = DeployJob(root, root / "www", day, pages_host="gitlab", is_pipeline=True)
    trailers = size_trailers(
        job, HostUsage(SiteSize(40 * MB, entries=entries), HOST_LIMITS["gitlab"], day, 0)
    )
    written(root, LOG, "")
    Repo(root).commit("Log\n\n" + "".join(f"{name}: {value}\n" for name, value in trailers.items()))

    assert states(ServerPaths(root)) == [state]
