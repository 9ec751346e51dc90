"""A real county of two villages, in which the steps of a year are taken with git and cunwu."""

from __future__ import annotations

import json
import os
from datetime import date
from decimal import Decimal
from pathlib import Path

from tests.support.cli import cunwu
from tests.support.counties import changed, lean
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_whole_county
from tests.support.year.model import Correction
from tests.support.year.refiling import Refiling
from tests.support.year.steps import Kind, Step

_SETTINGS = """county: {name: 示范县, code: "999900000000"}
title: 示范县村务公开
demo: "true"
register: optional
sign_off: optional
disclosure_start: "2025-03-01"
categories: {finance: 财务, community: 社区, affairs: 其他}
"""


def make_county(folder: Path) -> None:
    """Write a county that knows only ledgers and has none yet; it is published, as a first time is slow."""
    root = init_whole_county(folder / "county", *QINGXI)
    county, repo = YearCounty(folder), Repo(root)
    repo.git("config", "core.hooksPath", os.devnull)
    # Git would take the move of a village's only ledger for that of its folder, and ask when it is undone.
    repo.git("config", "merge.directoryRenames", "false")
    county.run("new-village", "qingxi", "qingshi", "青石村", "999901201000")
    county.run("new-village", "qingxi", "liushu", "柳树村", "999901202000")
    repo.write("site_config/county.yaml", _SETTINGS)
    lean(root)
    repo.git("checkout", "schemas/finance.yaml", "schemas/community_fund.yaml")
    # A second kind of ledger, so that entries can be refiled under another item.
    changed(
        root, "schemas/community_fund.yaml", ("[community]", "[village]"), ("{community: [", "{village: [")
    )
    repo.commit()
    county.take(Step(Kind.PUBLISH, date(2025, 3, 1)))


class YearCounty:
    """The county at ``folder``/county, which is served from ``site``."""

    def __init__(self, folder: Path) -> None:
        self.site = folder / "www/current"
        self._repo = Repo(folder / "county")
        self._commits: list[str] = []
        self._unexplained: set[str] = set()

    def run(self, *words: str | Path, codes: tuple[int, ...] = (0,)) -> str:
        done = cunwu(*words, cwd=self._repo.root)
        assert done.returncode in codes, done.stdout + done.stderr
        return done.stdout

    def take(self, step: Step) -> None:
        """Take a step and commit it."""
        git = self._repo.git
        match step.kind:
            case Kind.PUBLISH:
                self.run("build", "--workers", "1", "--as-of", str(step.day), codes=(0, 1))
                self.run("publish", self.site.parent)
            case Kind.REVERT:
                git("revert", "--no-commit", self._commits[step.undoes])
            case Kind.MERGE:
                git("merge", "--no-commit", "other")
            case Kind.CARRY:
                self.run("carry", "--yes", codes=(0, 1))
            case Kind.BRANCH:
                git("checkout", "-B", "other")
                self._write(step)
            case _:
                self._write(step)
        for month, ledger in step.changes.items():
            path = self._repo.root / month.file
            assert path.read_bytes() == ledger.saved(month) if ledger else not path.exists(), month
        self._commits.append(self._repo.commit(f"更正\n\n更正原因: {step.reason}" if step.reason else "记录"))
        if step.kind == Kind.BRANCH:
            git("checkout", "main")
        if step.kind in (Kind.REVERT, Kind.CARRY, Kind.MASK_WITH_TYPO):
            self._unexplained |= {month.file for month in step.changes}

    def refile(self, refiling: Refiling) -> None:
        """Write and delete the files of a refiling, and commit them."""
        for path, content in refiling.files.items():
            if content is None:
                (self._repo.root / path).unlink()
            else:
                self._repo.write(path, content)
        self._repo.commit()

    def corrections(self) -> list[Correction]:
        """Return the auditor's report, sorted."""
        report = json.loads(self.run("diff", "--corrections", "2025-01-01", "2099-12-31", "--format", "json"))
        return sorted(
            Correction(
                correction["file"],
                correction["kind"],
                Decimal(correction["money"]),
                self._reasons(correction),
            )
            for correction in report["corrections"]
        )

    def _write(self, step: Step) -> None:
        for month, ledger in step.changes.items():
            if ledger:
                self._repo.write(month.file, ledger.saved(month))
            else:
                (self._repo.root / month.file).unlink()

    def _reasons(self, correction: dict[str, str]) -> list[str]:
        """Return the reasons given; only where a value changed without one may the report remark on that."""
        remark = "另有改动未说明原因" if correction["file"] in self._unexplained else ""
        return sorted(reason for reason in correction["reason"].split("；") if reason not in ("", remark))
