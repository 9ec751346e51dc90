"""A new county with one village, for tests of what its clerk does first."""

from __future__ import annotations

import re
from pathlib import Path

from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.new_counties import QINGXI, init_county

VILLAGE = "content/qingxi/liushu"
LEDGER = "日期,摘要,收入,支出\n2026-08-01,上月结转,52000,\n2026-08-05,路灯电费,,300\n"


class NewCounty(Repo):
    """The county's repository, without the hooks, which take a second for each commit."""

    def __init__(self, folder: Path) -> None:
        super().__init__(init_county(folder / "county", *QINGXI))
        self.git("config", "core.hooksPath", "none")
        self.run("new-village", "qingxi", "liushu", "柳树村", "999901201000")
        self.commit()

    def run(self, *arguments: str | Path, code: int = 0) -> str:
        """Run a verb, which must end with ``code``, and return what it said."""
        done = cunwu(*arguments, cwd=self.root)
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout + done.stderr

    def import_ledger(self, text: str = LEDGER) -> str:
        """Import the ledger of August, and return the report."""
        book = ("--village", "柳树村", "--set", "主体=村集体", "--set", "账户=银行")
        return self.run("import", self.write("../book.csv", text), *book, "--replace")

    def register_lines(self) -> list[str]:
        """Return the lines of the village's register."""
        return (self.root / VILLAGE / "publications.csv").read_text("utf-8").splitlines()[1:]

    def page(self, address: str) -> str:
        """Return the words of one of the village's built pages, without spaces."""
        html = (self.root / "site/liushu" / address / "index.html").read_text("utf-8")
        return re.sub(r"<[^>]*>|\s", "", html)
