"""The guard, end to end: a leak in any carrier stops the check, the commit, the push and the build."""

from __future__ import annotations

import shutil
from pathlib import Path

import pytest

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.check.reports.county_check import check_county
from generator.core.git.hooks.install_hooks import install_hooks
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.build_report import BuildReport
from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.counties import AS_OF, county_at, lean
from tests.support.git.repositories import Repo
from tests.support.privacy.planted import CARRIERS, number
from tests.support.sample import ROOT, tree


def build(root: Path) -> BuildReport:
    """Build the small county."""
    return run_build(root, BuildPaths.below(root), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1)


@pytest.fixture(scope="module")
def built(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a county that was committed and built, for each test to copy."""
    root = lean(county_at(tmp_path_factory.mktemp("guarded") / "county"))
    shutil.copy2(ROOT / "mkdocs.yml", root)
    shutil.copytree(ROOT / "site_config" / "theme", root / "site_config" / "theme")
    repo = Repo(root)
    repo.write(".gitignore", "/site/\n/site-audit/\n/build/\n")
    repo.commit("第一次")
    assert build(root).errors == []
    return root


@pytest.fixture
def repo(built: Path, tmp_path: Path) -> Repo:
    """Return a built county in a repository whose hooks are installed."""
    root = copy_whole(built, tmp_path / "county")
    install_hooks(root, is_server=False, force=False)
    return Repo(root)


# What stands around the villages concerns them all, and is told before any of them is looked at.
AROUND = ("schema",)


@pytest.mark.parametrize("carriers", [tuple(CARRIERS.keys() - AROUND), AROUND], ids=["village", "county"])
def test_a_leak_in_any_carrier_stops_check_commit_push_and_build_and_shows_nowhere(
    carriers: tuple[str, ...], repo: Repo
):
    before = pages(repo.root)
    values = {name: number(place) for place, name in enumerate(sorted(carriers))}
    files = sorted(CARRIERS[name](repo.root, value) for name, value in values.items())

    def tells_of_each(output: str) -> bool:
        assert [value for value in values.values() if value in output] == []
        return [file for file in files if file not in output] == []

    findings = check_county(repo.root, as_of=AS_OF, workers=1).findings
    leaks = [f for f in findings if f.code == "private-citizen-id" and f.is_error]
    assert sorted(f.place.file for f in leaks) == files
    assert tells_of_each(str(list(findings)))

    repo.git("add", "--all")
    refused = repo.attempt("commit", "--quiet", "--message", "更新")
    assert refused.returncode != 0
    assert tells_of_each(refused.stdout + refused.stderr)

    base = repo.git("rev-parse", "HEAD")
    repo.git("commit", "--quiet", "--no-verify", "--message", "更新")
    pushed = cunwu("privacy", "scan", repo.root, "--range", f"{base}..HEAD")
    assert pushed.returncode == 1
    assert tells_of_each(pushed.stdout)

    errors = [error for error in build(repo.root).errors if error.code.startswith("private-")]
    assert sorted(error.place.file for error in errors) == files
    assert {error.code for error in errors} == {"private-citizen-id"}
    after = pages(repo.root)
    # The county's and the township's pages stop vouching for a village that is withheld.
    vouching = {"index.html", "households/dong/index.html"}
    assert {name for name in before | after if before.get(name) != after.get(name)} <= vouching
    assert tells_of_each("".join(files) + b"".join(after.values()).decode("utf-8", "replace"))


def pages(root: Path) -> dict[str, bytes]:
    """Return the site, less the line that says at which commit it was last looked at."""
    files = tree(root / "site")
    del files["manifest.json"]
    return files
