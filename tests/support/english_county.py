"""The tutorial's English county and its files."""

from __future__ import annotations

from pathlib import Path

from tests.support.cli import cunwu
from tests.support.git.repositories import Repo

VILLAGE = "content/qingxi/qingshi"
LEDGER = """\
id,date,description,Money in,Money out
1,2026-10-01,Opening balance,52000,
2,2026-10-08,Fish pond rent,8000,
3,2026-10-20,Canal repair,,3200
"""
ELECTION = """\
registered_voters: 812
turnout: 702
candidates:
  - {name: Zhou Jia, post: Chair, votes: 421, result: elected}
  - {name: Wu Yi, post: Chair, votes: 251, result: not elected}
"""
RULES = "adopted: 2026-09-25\narticles:\n  - Do not dump rubbish.\n"
PAYEES = "name,area_mu,rate,amount\nZhang Jia,5,100,500\nLi Yi,3.5,100,350\n"


class EnglishCounty(Repo):
    """A county made with ``init --english``, with one village and without the hooks."""

    def __init__(self, folder: Path) -> None:
        county = ("--code", "999900", "--name", "Demo County", "--township", "Qingxi=999901000000")
        assert cunwu("init", folder / "county", "--english", *county).returncode == 0
        super().__init__(folder / "county")
        self.git("config", "core.hooksPath", "none")
        self.run("new-village", "qingxi", "qingshi", "Qingshi", "999901201000", "--commit")

    def run(self, *arguments: str | Path, code: int = 0) -> str:
        """Run a verb, which must end with ``code``, and return its output."""
        done = cunwu(*arguments, cwd=self.root)
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout + done.stderr

    def import_list(self, text: str, *options: str, code: int = 0) -> str:
        """Import a subsidy list, and return the report."""
        where = ("--village", "qingshi", "--item", "subsidy", "--period", "2026Q3", "--slug", "farmland")
        return self.run("import", self.write("../list.csv", text), *where, *options, code=code)
