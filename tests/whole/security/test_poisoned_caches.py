"""What a build remembers, and where it writes: none of it is taken from a commit."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.system.cache_database import open_database
from generator.core.values.finding import SetupError
from generator.publish.builder.build_county import BuildPaths
from generator.publish.builder.config_cache import cached_config
from generator.publish.builder.write_output import require_own_output, write_files
from tests.support.counties import county_at, written
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow


@pytest.fixture
def county(tmp_path: Path) -> Repo:
    repo = Repo(tmp_path / "county")
    county_at(repo.root)
    written(repo.root, ".gitignore", "/site/\n/site-audit/\n/build/\n")
    repo.commit("起点")
    return repo


def require(root: Path) -> None:
    paths = BuildPaths.below(root)
    require_own_output(root, (paths.site, paths.audit, paths.states.parent))


@pytest.mark.parametrize(
    "path",
    [
        "site/xi/index.html",
        "site-audit/index.html",
        "build/state/cache.sqlite",
        "build/guard/xi.json",
        "build/history/commits.json",
        "build/templates/__jinja2_0.cache",
    ],
)
def test_pages_and_memories_that_are_kept_in_git_stop_the_build(county: Repo, path: str):
    written(county.root, path, "{}")
    require(county.root)
    county.git("add", "--force", path)

    with pytest.raises(SetupError, match="不能放在仓库里") as caught:
        require(county.root)

    assert caught.value.file == path


def test_committed_caches_stop_the_build_in_a_county_below_the_top_of_its_repository(tmp_path: Path):
    repo = Repo(tmp_path / "all")
    county_at(repo.root / "county")
    repo.commit("起点")
    require(repo.root / "county")
    written(repo.root, "county/build/state/xi.json", "{}")
    repo.git("add", "--force", "county/build")

    with pytest.raises(SetupError, match="不能放在仓库里"):
        require(repo.root / "county")


@pytest.mark.parametrize(
    "path", ["site", "build", "schemas/finance-2.yaml", "site_config/people.yaml", "disclosure-log.jsonl"]
)
def test_a_link_in_a_commit_is_neither_read_nor_written_through(county: Repo, path: str):
    goal = county.root.parent / "elsewhere" / "kept.txt"
    written(county.root.parent, "elsewhere/kept.txt", "不动\n")
    (county.root / path).symlink_to(goal.parent if "." not in path else goal)
    county.git("add", "--force", path)

    with pytest.raises(SetupError):
        require(county.root)

    assert goal.read_text(encoding="utf-8") == "不动\n"


def test_a_cached_configuration_cannot_call_a_function(county: Repo, tmp_path: Path):
    later = 2**62
    with open_database(tmp_path / "cache") as cache:
        expected = cached_config(county.root, cache, later).digest
        [(key, _pickled)] = cache.items("config")
        cache.put("config", key, f"cos\nmkdir\n(V{tmp_path}/called\ntR.".encode())

        assert cached_config(county.root, cache, later).digest == expected
    assert not (tmp_path / "called").exists()


def test_a_state_that_names_files_elsewhere_has_none_of_them_removed(tmp_path: Path):
    written(tmp_path, "kept.txt", "不动\n")
    written(tmp_path, "site/old.html", "旧")
    names = ["../kept.txt", str(tmp_path / "kept.txt"), "a/../../kept.txt", "old.html"]

    assert write_files(tmp_path / "site", [], names).removed == 1
    assert (tmp_path / "kept.txt").exists()
