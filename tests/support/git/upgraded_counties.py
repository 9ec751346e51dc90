"""The counties of earlier releases, upgraded and published by today's program."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.git.released_counties import unpack_county
from tests.support.git.repositories import Repo
from tests.support.once import made_once

VILLAGE = "content/dong/xi"


def publish(repo: Repo) -> None:
    repo.git("add", "--all")
    repo.git("commit", "--quiet", "--allow-empty", "-m", "升级", "-m", "更正原因: 总数里多算了一行")
    cunwu("build", "--workers", "1", cwd=repo.root)
    done = cunwu("publish", "../www", cwd=repo.root)
    assert done.returncode == 0, done.stdout + done.stderr
    repo.git("commit", "--quiet", "--all", "--message", "登记")


def upgraded_county(release: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    def make(work: Path) -> None:
        repo = unpack_county(release, work)
        done = cunwu("upgrade", "--apply", repo.root)
        assert done.returncode == 0, done.stderr
        publish(repo)

    return made_once(tmp_path_factory, f"upgraded-{release}", make) / "county"


def page(county: Path, address: str, village: str = "xi") -> str:
    return (county / "../www/current" / village / address / "index.html").read_text("utf-8")


def corrections(county: Path) -> list[tuple[str, str]]:
    report = json.loads(
        cunwu("diff", "--corrections", "2000-01-01", "2099-12-31", "--format", "json", cwd=county).stdout
    )
    return sorted((one["file"].rpartition(f"{VILLAGE}/")[2], one["kind"]) for one in report["corrections"])
