"""A county that was published, and has been changed and built again since."""

from __future__ import annotations

from pathlib import Path

from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed, county_at, lean
from tests.support.git.repositories import Repo

LEDGER = "content/dong/xi/finance/2026-02.csv"


def make_changed(work: Path) -> None:
    """Make below ``work`` a county that was published once, and has been changed and built again since."""
    repo = Repo(work / "county")
    lean(county_at(repo.root))
    (repo.root / "mkdocs.yml").write_bytes((ROOT / "mkdocs.yml").read_bytes())
    (repo.root / ".gitignore").write_text("/site/\n/site-audit/\n/build/\n/content_private/\n", "utf-8")
    repo.commit("起点")
    build(repo.root)
    done = cunwu("publish", work / "www", "--root", repo.root)
    assert done.returncode == 0, done.stderr
    repo.commit("登记")
    changed(repo.root, LEDGER, ("修三组路灯", "修三组路灯和水管"))
    repo.commit("改一行")
    build(repo.root)


def build(root: Path) -> None:
    """Build the county at ``root``, which must succeed."""
    done = cunwu("build", "--root", root, "--workers", "1")
    assert done.returncode == 0, done.stdout + done.stderr
