"""The tutorial's English county and its files."""

from __future__ import annotations

from pathlib import Path

from tests.support.cli import cunwu
from tests.support.git.repositories import Repo
from tests.support.languages import speak
from tests.support.new_counties import init_county

VILLAGE = "content/qingxi/qingshi"
AUTHOR = ("--author", "Clerk <clerk@example.invalid>")
LEDGER = """\
id,date,description,Money in,Money out
1,2026-10-01,Opening balance,52000,
2,2026-10-08,Fish pond rent,8000,
3,2026-10-20,Canal repair,,3200
"""
CLASSIFIED_LEDGER = """\
date,description,category,income,expense
2026-10-01,Opening balance,,52000,
2026-10-08,Fish pond rent,Rental income,8000,
2026-10-20,Canal repair,Construction,,3200
2026-10-21,Stamps,,,10
"""
TOTALS = "subsidy,households,amount\nSeed grant,21,10500\nTotal,21,10500\n"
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
        super().__init__(init_county(folder / "county", "--english", *county))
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


def county_with_records(folder: Path, *languages: str) -> EnglishCounty:
    """Return an English county with a record of each subject, and a list that is on display today.

    ``languages`` replace those that ``init --english`` gives the site.
    """
    county = EnglishCounty(folder)
    if languages:
        speak(county.root, *languages)
    with (county.root / "site_config/county.yaml").open("a", encoding="utf-8") as settings:
        settings.write("site_url: https://demo.example/\n")
    county.write(f"{VILLAGE}/finance/2026-10.csv", CLASSIFIED_LEDGER)
    county.write(f"{VILLAGE}/election/2026-09-20.yaml", ELECTION)
    county.write(f"{VILLAGE}/village_rules/2026-09-25.yaml", RULES)
    county.write(f"{VILLAGE}/subsidy_totals/2026Q2.csv", TOTALS)
    county.import_list(PAYEES, "--display", "--against", "850")
    county.git("add", "--all")
    county.git("commit", *AUTHOR, "-m", "Add records")
    return county
