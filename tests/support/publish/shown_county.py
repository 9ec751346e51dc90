"""A published county of one village, in which a test changes one input and asks what the auditor is told."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from generator.core.values.publication_log import NAME as LOG
from tests.support.cli import cunwu
from tests.support.counties import changed, lean, written
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_whole_county

VILLAGE = "content/qingxi/qingshi"
AUGUST, REGISTER = f"{VILLAGE}/finance/2026-08.csv", f"{VILLAGE}/publications.csv"
LIST = "content_private/qingxi/qingshi/subsidy/2026Q2--elderly.csv"
HEAD = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
LEDGER = f"""{HEAD}001,2026-08-01,,期初,村委会,银行,期初,,,50000.00,
002,2026-08-03,记-001,维修水渠,村委会,银行,维修养护,,1000.00,,
"""
LINE = "财务收支,2026-08,1,公开,报账员,村务监督委员会,2026-09-18,2026-09-20,2026-10-05,村委会公开栏,\n"
PERSONS = """编号,组,户主,数量,单位,标准,金额,备注
001,一组,冉某戊,3.00,月,50.00,150.00,
002,一组,牟某壬,2.00,月,50.00,100.00,
"""
SETTINGS = """county: {name: 示范县, code: "999900000000"}
title: 示范县村务公开
private_content: content_private
receipts: receipts
demo: "true"
as_of: "2026-09-25"
disclosure_start: "2026-08-01"
categories: {finance: 财务, welfare: 补贴, affairs: 其他}
"""


class ShownCounty:
    """A county at ``folder``/county that is served from ``folder``/www."""

    def __init__(self, folder: Path) -> None:
        self.root, self.www = folder / "county", folder / "www"

    def begin(self) -> None:
        """Make the county, with a ledger of August, and publish it."""
        self.begin_with({})

    def begin_with(self, files: dict[str, str]) -> None:
        """Do what ``begin`` does, with further files: their texts by path."""
        init_whole_county(self.root, *QINGXI)
        self.run("new-village", "qingxi", "qingshi", "青石村", "999901201000")
        self.write("site_config/county.yaml", SETTINGS)
        (self.root / "content_private").mkdir(exist_ok=True)
        self.write(AUGUST, LEDGER)
        self.append(REGISTER, LINE)
        for file, text in files.items():
            self.write(file, text)
        # The schema of an item stays only where it has a record.
        self.write(LIST, PERSONS)
        lean(self.root)
        (self.root / LIST).unlink()
        self.git("config", "core.hooksPath", "/dev/null")
        self.publish()

    def git(self, *arguments: str) -> str:
        return Repo(self.root).git(*arguments)

    def run(self, *words: str | Path) -> str:
        done = cunwu(*words, cwd=self.root)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def write(self, file: str, text: str) -> None:
        written(self.root, file, text)

    def append(self, file: str, text: str) -> None:
        self.write(file, (self.root / file).read_text("utf-8") + text)

    def edit(self, file: str, old: str, new: str) -> None:
        changed(self.root, file, (old, new))

    def commit(self, *options: str) -> None:
        self.git("add", "--all")
        self.git("commit", "--quiet", "--allow-empty", "--message", "改", *options)

    def publish(self, *options: str) -> str:
        """Commit, build and publish, and return the notices; a table with an error is held back."""
        self.commit()
        built = cunwu("build", "--workers", "1", cwd=self.root)
        assert built.returncode in (0, 1), built.stderr
        done = cunwu("publish", self.www, *options, cwd=self.root)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stderr

    def corrections(self) -> list[dict[str, Any]]:
        report = self.run("diff", "--corrections", "2026-01-01", "2099-12-31", "--format", "json")
        corrections: list[dict[str, Any]] = json.loads(report)["corrections"]
        return corrections

    def site_changes(self) -> list[dict[str, Any]]:
        report = self.run("diff", "--corrections", "2026-01-01", "2099-12-31", "--format", "json")
        return json.loads(report)["site_changes"]

    def correction_summaries(self) -> list[tuple[str, str, str]]:
        """Return title, kind and amount of each correction in the auditor's report."""
        return [
            (correction["title"], correction["kind"], correction["money"])
            for correction in self.corrections()
        ]

    def served(self, path: str) -> str:
        return (self.www / "current" / "qingshi" / path).read_text("utf-8")

    def audit(self) -> str:
        """Return all pages of the audit site."""
        return "".join(path.read_text("utf-8") for path in (self.root / "site-audit").rglob("*.html"))

    def last_line(self) -> bytes:
        return (self.root / LOG).read_bytes().splitlines(keepends=True)[-1]
