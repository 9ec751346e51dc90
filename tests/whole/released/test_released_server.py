"""A server that an earlier release installed, and that has published, goes on under today's program."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from generator.core.git.remote.push_outcome import Outcome
from generator.core.values.publication_log import NAME as LOG
from tests.support.git.repositories import left_alone
from tests.support.publish.office import MONTH, Office, append, commit
from tests.support.publish.shown_county import AUGUST, LEDGER, LINE, REGISTER

ROOT, RELEASE = Path(__file__).parents[3], "172c05c"
CORRECT = f"git pull --quiet --rebase; sed -i s/维修水/又维修水/ {AUGUST}; git commit --all --message 更正"


class ReleasedOffice(Office):
    """A county and its server as the release made them; ``program`` is the code that is installed."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.root, self.lists = folder, folder / "county", folder / "county-private"
        self.store, self.www, self.program = folder / "srv/county.git", folder / "srv/www", folder / "program"
        self.program.mkdir()
        self.root.mkdir()
        self.shell(f"git -C {ROOT} archive {RELEASE} | tar -x -C {self.program}")
        self.shell(f"""
            cunwu init . --code 999900 --name 示范县 --township 清溪镇=999901000000 --start 2026-08-01
            git config user.name 县管理员; git config user.email a@example.invalid
            cunwu new-village qingxi qingshi 青石村 999901201000
            cunwu install-server {self.store} {self.www} --no-night
            git remote add origin {self.store}""")
        append(self.root / AUGUST, LEDGER)
        append(self.root / REGISTER, LINE)
        commit(self.root)
        self.shell("git push --set-upstream origin main")

    def shell(self, script: str) -> str:
        paths = {
            "PYTHONPATH": str(self.program),
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
        }
        done = subprocess.run(
            ["sh", "-ec", f"exec 2>&1\n{script}"],
            cwd=self.root,
            env=left_alone() | paths,
            stdout=subprocess.PIPE,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout
        return done.stdout

    def replace_program(self) -> None:
        """Put today's code where the release was, as pip does."""
        shutil.rmtree(self.program)
        self.program.symlink_to(ROOT)

    def install(self) -> None:
        self.shell(f"cunwu install-server {self.store} {self.www} --no-night")


@pytest.mark.usefixtures("system_tools")
def test_the_oldest_server_publishes_before_and_after_it_is_installed_again(tmp_path: Path):
    office = ReleasedOffice(tmp_path)
    office.replace_program()

    before = office.shell(f"{CORRECT}; git push")
    office.install()
    after = office.shell(f"{CORRECT}; git push")

    assert Outcome.PUBLISHED.line in before
    assert Outcome.PUBLISHED.line in after
    assert "又又维修水渠" in office.page(MONTH)
    assert office.page(LOG).count("\n") == 3
    office.shell(f"git pull --rebase; cunwu verify {office.www}/current --all")
