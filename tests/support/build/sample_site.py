"""Building, committing and copying the sample county."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.build_report import BuildReport
from tests.support.sample import AS_OF, copy_sample


def build(root: Path) -> BuildReport:
    """Build the county at ``root`` in this process; every village must succeed."""
    report = run_build(root, BuildPaths.below(root), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1)
    assert report.failures == []
    return report


def commit(root: Path, day: str) -> str:
    """Commit all of ``root`` as on ``day``; return the short id."""
    environment = {
        **os.environ,
        "GIT_CONFIG_GLOBAL": os.devnull,
        "GIT_CONFIG_SYSTEM": os.devnull,
        **{f"GIT_{who}_{what}": "x" for who in ("AUTHOR", "COMMITTER") for what in ("NAME", "EMAIL")},
        **{f"GIT_{who}_DATE": f"{day}T12:00:00+08:00" for who in ("AUTHOR", "COMMITTER")},
    }

    def git(*arguments: str) -> str:
        command = ["git", "-C", str(root), *arguments]
        return subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout

    if not (root / ".git").exists():
        git("init", "--quiet")
        (root / ".gitignore").write_text(
            "/site/\n/site-audit/\n/build/\n/content_private/\n", encoding="utf-8"
        )
    git("add", "--all")
    git("commit", "--quiet", "--message", day)
    return git("rev-parse", "--short", "HEAD").strip()


def build_sample(root: Path) -> None:
    """Make ``root`` the sample county, built."""
    copy_sample(root)
    settings = root / "site_config/county.yaml"
    text = settings.read_text(encoding="utf-8")
    # The tests serve it below a prefix; only the page for lost addresses needs to know.
    settings.write_text(
        text.replace("https://cunwu.example/\n", "https://cunwu.example/a/b/\n"), encoding="utf-8"
    )
    build(root)


def copy_site(sample: Path, target: Path) -> Path:
    """Return ``target`` as a copy of the sample's portal and of 青石村, for a test to change."""
    villages = ("hexin", "shiqiao", "zhuyuan", "tongzi")
    others = shutil.ignore_patterns("dictionary", "county", "baiyun", "qingxi", "yunling", *villages)
    return Path(shutil.copytree(sample / "site", target, ignore=others))


def pages_of(files: dict[str, bytes]) -> dict[str, str]:
    """Return the pages among ``files``."""
    return {path: content.decode("utf-8") for path, content in files.items() if path.endswith(".html")}
