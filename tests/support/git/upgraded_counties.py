"""The counties of earlier releases, upgraded and published by today's program."""

from __future__ import annotations

import json
import re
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
        (work / "upgrade.txt").write_text(done.stdout, "utf-8")
        publish(repo)

    return made_once(tmp_path_factory, f"upgraded-{release}", make) / "county"


def upgrade_report(county: Path) -> str:
    """Return what ``upgrade --apply`` printed for an upgraded county."""
    return county.with_name("upgrade.txt").read_text("utf-8")


def page(county: Path, address: str, village: str = "xi") -> str:
    return (county / "../www/current" / village / address / "index.html").read_text("utf-8")


def text(county: Path, village: str, address: str) -> str:
    return " ".join(re.sub("<[^>]*>|\u2060", "", page(county, address, village)).split())


def log_entries(county: Path) -> list[dict]:
    return [json.loads(line) for line in (county / "disclosure-log.jsonl").read_text("utf-8").splitlines()]


def released_aspects(county: Path) -> dict[tuple[str, str], str]:
    """Return the totals and digests that were last logged before the upgrade, by village and record."""
    logged = {}
    for entry in log_entries(county)[:-1]:
        for folder, records in entry.get("shown", {}).items():
            logged |= _by_record(folder, records)
    return logged


def built_aspects(county: Path) -> dict[tuple[str, str], str]:
    """Return the totals and digests of the published site, by village and record."""
    built = {}
    for path in (county / "../www/current").glob("*/shown.json"):
        village = json.loads(path.read_bytes())
        built |= _by_record(village["folder"], village["records"])
    return built


def _by_record(folder: str, records: dict[str, str]) -> dict[tuple[str, str], str]:
    # The name "." stands for the village's settings.
    return {(folder, name): aspects for name, aspects in records.items() if name != "."}


def site_changes(county: Path) -> list[dict]:
    report = cunwu("diff", "--corrections", "2000-01-01", "2099-12-31", "--format", "json", cwd=county)
    return json.loads(report.stdout)["site_changes"]


def corrections(county: Path) -> list[tuple[str, str]]:
    report = json.loads(
        cunwu("diff", "--corrections", "2000-01-01", "2099-12-31", "--format", "json", cwd=county).stdout
    )
    return sorted(
        (correction["file"].rpartition(f"{VILLAGE}/")[2], correction["kind"])
        for correction in report["corrections"]
    )
