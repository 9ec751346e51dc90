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
from tests.support.git.upgraded_counties import corrections
from tests.support.publish.office import LISTED, MONTH, Office, append, commit, git
from tests.support.publish.shown_county import AUGUST, LEDGER, LINE, REGISTER

pytestmark = pytest.mark.soak
ROOT, RELEASE = Path(__file__).parents[3], "172c05c"
CORRECT = f"git pull --quiet --rebase; sed -i s/维修水/又维修水/ {AUGUST}; git commit --all --message 更正"
ELSEWHERE = "cunwu build; cunwu publish ../elsewhere; git add --all; git commit --quiet --message 登记"


class ReleasedOffice(Office):
    """A county and its server as the release made them; ``program`` is the code that is installed."""

    def __init__(self, folder: Path, release: str = RELEASE) -> None:
        self.folder, self.root, self.lists = folder, folder / "county", folder / "county-private"
        self.store, self.www, self.program = folder / "srv/county.git", folder / "srv/www", folder / "program"
        self.program.mkdir()
        self.root.mkdir()
        self.shell(f"git -C {ROOT} archive {release} | tar -x -C {self.program}")
        self.shell(f"""
            cunwu init . --code 999900 --name 示范县 --township 清溪镇=999901000000 --start 2026-08-01
            git config user.name 县管理员; git config user.email a@example.invalid
            cunwu new-village qingxi qingshi 青石村 999901201000
            cunwu install-server {self.store} {self.www} --no-night
            git remote add origin {self.store}""")
        append(self.root / AUGUST, LEDGER)
        append(self.root / REGISTER, LINE)
        commit(self.root)
        self.shell(f"git push --set-upstream origin main; {CORRECT}; git push")
        assert self.lines() == 2
        assert ("cunwu.lists" in git(self.store, "config", "--list")) == (release != RELEASE)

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

    def install(self, options: str = "") -> str:
        return self.shell(f"cunwu install-server {self.store} {self.www} --no-night {options}")

    def lines(self) -> int:
        return self.page(LOG).count("\n")


def test_an_upgraded_server_publishes_with_lists_and_receipts_and_continues_its_log(tmp_path: Path):
    office = ReleasedOffice(tmp_path)
    shutil.copy(office.www / "current" / LOG, tmp_path / "kept.jsonl")
    office.replace_program()
    assert "已发布" in office.shell(f"{CORRECT}; git push")

    office.install(f"--backup {tmp_path}/disk")

    assert "已发布" in office.shell(f"{CORRECT}; git push")
    office.shell(f"sh {office.store}/hooks/cunwu-night")
    office.shell(
        "git pull --rebase; cunwu upgrade --apply; git add --all; git commit --message 升级; cunwu sync"
    )
    office.post_list()
    stored = office.attach()
    commit(office.root)
    assert "已同步" in office.shell("cunwu sync")
    assert "向某甲" in office.page(LISTED)
    assert stored.name in office.page(MONTH)
    assert "又又又维修水渠" in office.page(MONTH)
    assert "票据图像暂缺" not in office.page(MONTH)
    office.shell(f"sh {office.store}/hooks/cunwu-night; git pull --rebase; cunwu doctor {office.store}")
    office.shell(f"cunwu verify; cunwu verify {office.www}/current --all --log ../kept.jsonl")


def test_an_operator_who_also_publishes_elsewhere_can_push_the_log(tmp_path: Path):
    office = ReleasedOffice(tmp_path)
    both = f"{CORRECT}; {ELSEWHERE}; git push"
    office.shell(both)
    office.replace_program()
    office.shell(both)

    assert "--own-log" in office.install()

    before = office.lines()
    assert "已发布" in office.shell(both)
    assert office.lines() > before
    office.shell(f"{CORRECT}; git push; git pull --rebase; cunwu verify {office.www}/current --all")
    office.install("--own-log")
    office.install()
    assert "push-log" in office.shell(f"{both} || :")


def test_the_released_pipeline_script_works_with_today_s_program(tmp_path: Path):
    office = ReleasedOffice(tmp_path)
    office.shell(
        f"git pull --rebase; git clone --bare . ../host.git; git remote set-url origin {tmp_path}/host.git"
    )
    office.replace_program()

    office.shell(
        f"{CORRECT}; git push; git clone ../host.git ../job/county\n"
        "cd ../job/county; CI=true sh ci/publish.sh ../www"
    )

    assert git(tmp_path / "host.git", "show", f"main:{LOG}").count("\n") == 3


@pytest.mark.parametrize(
    "release", ["88cd3edd", "ca2d3983", "0f269dcc", "1522c920f", "359aa3a77", "29364e62a"]
)
def test_a_later_release_s_server_publishes_before_and_after_it_is_installed_again(
    tmp_path: Path, release: str
):
    office = ReleasedOffice(tmp_path, release)
    office.replace_program()

    before = office.shell(f"{CORRECT}; git push")
    office.install()
    after = office.shell(f"{CORRECT}; git push")

    assert Outcome.PUBLISHED.line in before
    assert Outcome.PUBLISHED.line in after
    assert "又又又维修水渠" in office.page(MONTH)
    assert office.lines() == 4
    office.shell(f"git pull --rebase; cunwu verify {office.www}/current --all")


def test_upgrade_deletes_old_theme_copies_without_a_correction(tmp_path: Path):
    office = ReleasedOffice(tmp_path, "0f269dcc")
    office.shell("git pull --rebase")
    theme = office.root / "site_config/theme"
    names = ("partials/footer.html", "assets/cunwu.css", "assets/cunwu.js")
    for name in names:
        append(theme / name, git(ROOT, "show", f"88cd3edd:generator/_internal/site/mkdocs/theme/{name}"))
    commit(office.root)
    office.shell("git push; git pull --rebase")
    office.replace_program()
    before = corrections(office.root)

    office.shell(
        "cunwu upgrade --apply; git add --all; git commit --message 升级; git push; git pull --rebase"
    )

    assert [name for name in names if (theme / name).exists()] == []
    assert corrections(office.root) == before
