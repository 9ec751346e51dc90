"""An office's clone of a server, with a ledger and a private list."""

from __future__ import annotations

import subprocess
from datetime import date, timedelta
from pathlib import Path

from tests.support.cli import cunwu
from tests.support.counties import lean
from tests.support.git.repositories import left_alone
from tests.support.new_counties import QINGXI, init_whole_county
from tests.support.publish.shown_county import AUGUST, LEDGER, LINE, REGISTER
from tests.support.receipts import photograph

LIST = "content/qingxi/qingshi/subsidy/2026Q3--elderly.csv"
PERSONS = "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,向某甲,3.00,月,50.00,150.00,\n"
MONTH, LISTED = "qingshi/finance/2026-08/index.html", "qingshi/subsidy/2026Q3--elderly/index.html"
WHERE = ("--village", "青石村", "--item", "finance", "--period", "2026-08", "--looked-at")


class Office:
    """A county with a ledger, its lists' clone, and a server that nothing was pushed to."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.root, self.lists = folder, folder / "county", folder / "county-private"
        self.store, self.www = folder / "srv/county.git", folder / "srv/www"
        self.carrier = folder / "srv/county-private.git"
        init_whole_county(self.root, *QINGXI)
        self.run("new-village", "qingxi", "qingshi", "青石村", "999901201000")
        append(self.root / AUGUST, LEDGER)
        append(self.root / REGISTER, LINE)
        subsidy = (self.root / "schemas/subsidy.yaml").read_bytes()
        (lean(self.root) / "schemas/subsidy.yaml").write_bytes(subsidy)
        self.run("install-server", self.store, self.www, "--no-night")
        git(self.root, "remote", "add", "origin", self.store)

    def run(self, *words: str | Path) -> str:
        done = cunwu(*words, cwd=self.root)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout + done.stderr

    def post_list(self) -> None:
        append(self.lists / LIST, PERSONS)
        days = ",".join(str(date.today() + timedelta(days)) for days in (-2, -1, 14))
        line = f"补贴发放,2026Q3--elderly,1,公开,报账员,村务监督委员会,{days},村委会公开栏,\n"
        append(self.root / REGISTER, line)
        self.run("privacy", "seal")
        commit(self.lists)

    def attach(self) -> Path:
        (self.folder / "收据.png").write_bytes(photograph())
        self.run("attach", self.folder / "收据.png", *WHERE, "--row", "002")
        (stored,) = self.root.glob("receipts/*/*.jpg")
        return stored

    def page(self, path: str) -> str:
        return (self.www / "current" / path).read_text("utf-8")


def git(folder: Path, *words: str | Path, may_fail: bool = False) -> str:
    command = ["git", "-C", folder, "-c", "user.name=管理员", "-c", "user.email=a@example.invalid", *words]
    done = subprocess.run(command, env=left_alone(), capture_output=True, text=True, check=False)
    assert bool(done.returncode) == may_fail, done.stderr
    return done.stdout + done.stderr


def commit(folder: Path) -> None:
    git(folder, "add", "--all")
    git(folder, "commit", "--quiet", "--no-verify", "--message", "记录")


def append(path: Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("a", encoding="utf-8") as file:
        file.write(text)
