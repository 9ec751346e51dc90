"""A published county: ``county`` and ``www`` in one folder, and the verbs that are run there."""

from __future__ import annotations

import re
from pathlib import Path

from generator.publish.storage.release_folders import files_below
from tests.support.cli import cunwu
from tests.support.counties import ROOT, changed, county_at, lean
from tests.support.git.repositories import Repo

REGISTER = "content/dong/xi/publications.csv"
LEDGER = "content/dong/xi/finance/2026-02.csv"
LIST = "xi/subsidy/2025Q4--elderly/index.html"
DATA = "xi/data/subsidy-2025q4-elderly.csv"
EXAMPLE = re.compile(rb'"example":"[^"]*"')
PERSONS = ("田某", "冉某", "向某")


def publish_twice(work: Path) -> None:
    """Make below ``work`` a county that was published, corrected and published again while a list hung."""
    repo = Repo(work / "county")
    lean(county_at(repo.root))
    (repo.root / "mkdocs.yml").write_bytes((ROOT / "mkdocs.yml").read_bytes())
    (repo.root / ".gitignore").write_text("/site/\n/site-audit/\n/build/\n/content_private/\n", "utf-8")
    register = repo.root / REGISTER
    head, shown, *others = register.read_text(encoding="utf-8").splitlines()
    assert "elderly" in shown
    register.write_text("\n".join([head, shown.replace("2026-01-25", "2026-03-20"), *others, ""]), "utf-8")
    repo.commit("起点")
    put_out(work)
    changed(repo.root, LEDGER, ("修三组路灯", "修三组路灯和水管"))
    repo.commit("改一行")
    put_out(work)


def put_out(work: Path, *options: str) -> None:
    for done in (
        cunwu("build", "--root", work / "county", "--workers", "1"),
        cunwu("publish", work / "www", "--root", work / "county", *options),
    ):
        assert done.returncode == 0, done.stdout + done.stderr


def put_back(work: Path, *options: str) -> str:
    done = cunwu("rollback", work / "www", "--root", work / "county", *options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def night(work: Path, day: str, *options: str) -> str:
    """Build as on ``day`` and publish as the nightly job does; return what was said."""
    done = cunwu("build", "--root", work / "county", "--workers", "1", "--as-of", day)
    assert done.returncode == 0, done.stderr
    done = cunwu("publish", work / "www", "--root", work / "county", "--if-changed", *options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def today_is(work: Path, day: str) -> None:
    changed(work / "county", "site_config/county.yaml", ('as_of: "2026-03-10"', f'as_of: "{day}"'))


def shown_in(folder: Path) -> list[str]:
    """Return the files below ``folder`` that name a person of the list, but for the examples of schemas."""
    files = [path for path in files_below(folder) if "dictionary/" not in path]
    names = [person.encode() for person in PERSONS]
    contents = {path: EXAMPLE.sub(b"", (folder / path).read_bytes()) for path in files}
    return [path for path, content in contents.items() if any(name in content for name in names)]


def served(work: Path, path: str) -> str:
    return (work / "www/current" / path).read_text(encoding="utf-8")


def verified(work: Path) -> str:
    done = cunwu("verify", work / "www/current", "--root", work / "county")
    assert done.returncode == 0, done.stdout
    return done.stdout
