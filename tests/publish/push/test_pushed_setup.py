"""A push that would stop the county's build is refused."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.core.values.finding import SetupError
from generator.publish.push.pushed_setup import require_sound_setup
from tests.support.counties import changed, county_at, lean
from tests.support.git.repositories import Repo

pytestmark = pytest.mark.slow

VILLAGE = 'slug: {slug}\nname: 新村\ncode: "999901209000"\nkind: village\n'
NEW = "content/dong/xin/village.yaml"


@pytest.fixture
def repo(tmp_path: Path) -> Repo:
    repo = Repo(lean(county_at(tmp_path / "county")))
    repo.write("mkdocs.yml", "site_name: 村务公开\nplugins: [cunwu]\nnav: [about.md]\n")
    for name in ("about.md", "xi.md", "dong/map.svg"):
        repo.write(f"docs/{name}", "# 介绍")
    repo.commit("起点")
    return repo


def push(repo: Repo, path: str, text: str) -> None:
    repo.write(path, text)
    repo.commit("改")
    require_sound_setup(repo.root, "HEAD~1", "HEAD")


@pytest.mark.parametrize(
    ("path", "text", "blamed"),
    [
        ("mkdocs.yml", "site_name: 村务公开\nplugins: [cunwu]\nnav: [xi.md]\n", "docs/xi.md"),
        ("mkdocs.yml", "site_name: [\n", "mkdocs.yml"),
        ("docs/about.md", "[西村](xi.md)", "docs/xi.md"),
        ("docs/about.md", "![图](dong/map.svg)", "docs/dong/map.svg"),
        (NEW, VILLAGE.format(slug="about"), "docs/about.md"),
    ],
)
def test_a_push_after_which_nothing_could_be_built_is_refused(repo: Repo, path: str, text: str, blamed: str):
    with pytest.raises(SetupError) as refusal:
        push(repo, path, text)

    assert refusal.value.file == blamed


@pytest.mark.parametrize(
    ("path", "text"), [("docs/about.md", "# 关于"), (NEW, VILLAGE.format(slug="xin")), (NEW, "slug: [\n")]
)
def test_a_push_that_leaves_every_page_its_address_is_taken(repo: Repo, path: str, text: str):
    push(repo, path, text)


def test_a_new_village_is_not_held_up_by_a_set_up_that_was_broken_before(repo: Repo):
    changed(repo.root, "mkdocs.yml", ("about.md", "xi.md"))
    repo.commit("占了西村的网址")

    push(repo, NEW, VILLAGE.format(slug="xin"))
