"""A new county's unchanged pipelines, on Gitea with act and on gitlab-ci-local, with no network."""

from __future__ import annotations

import io
import json
import subprocess
import sys
import time
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from urllib.error import HTTPError
from zipfile import ZipFile

import pytest

from tests.support.git.repositories import Repo
from tests.support.gitea import BUILD, OWNER, PROGRAMS, Gitea, Runner, ask, bare_machine, running_gitea
from tests.support.wheel import copy_source, install_program, without_source

pytestmark = pytest.mark.soak

MONTH = f"{date.today().replace(day=1) - timedelta(days=1):%Y-%m}"
QUARTER = f"{date.today():%Y}Q{(date.today().month + 2) // 3}"
LEDGER, PAGE = f"content/qingxi/qingshi/finance/{MONTH}.csv", f"qingshi/finance/{MONTH}/index.html"
ROWS = f"日期,摘要,收入,支出\n{MONTH}-01,上月结转,52000,\n{MONTH}-20,修水渠,,3200\n"
LIST = "姓名,组,补贴项目,面积（亩）,标准,金额\n张某甲,一组,耕地地力保护补贴,5,100,500\n"
PEOPLE = """editors:
  - {name: qingshi, role: 青石村报账员, places: [qingxi/qingshi], accounts: ["@qingshi"]}
  - {name: zhuyuan, role: 竹园村报账员, places: [qingxi/zhuyuan], accounts: ["@zhuyuan"]}
keepers:
  - {name: admin, role: 县管理员, accounts: ["@county-admin"]}
"""


class County(Repo):
    """A county with one village, as the administrator makes it with ``program``."""

    def __init__(self, program: Path, folder: Path) -> None:
        self.program, self.root = program, folder
        place = ("--code", "999900", "--name", "示范县", "--township", "清溪镇=999901000000")
        self.cunwu("init", "county", *place, "--start", f"{MONTH}-01")
        super().__init__(folder / "county")
        self.cunwu("new-village", "qingxi", "qingshi", "青石村", "999901201000")
        with (self.root / "site_config/county.yaml").open("a", encoding="utf-8") as settings:
            settings.write("private_hosts: [127.0.0.1]\n")
        self.commit("青石村")

    def cunwu(self, *words: str | Path) -> str:
        done = subprocess.run(
            [self.program, *words],
            cwd=self.root,
            env=without_source(),
            capture_output=True,
            text=True,
            check=False,
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout


@pytest.fixture(scope="module")
def gitea() -> Iterator[Gitea]:
    with running_gitea() as server:
        yield server


def first_push(gitea: Gitea, county: County, name: str) -> tuple[Runner, Path]:
    """Send the county to a new repository and publish it; return the runner and the served folder."""
    folder, address = county.root.parent, gitea.repository(name)
    gitea.send(f"repos/{OWNER}/{name}/actions/variables/CUNWU_TARGET", {"value": str(folder / "www")})
    lists = {"data": gitea.repository(f"{name}-private")}
    gitea.send(f"repos/{OWNER}/{name}/actions/secrets/CUNWU_PRIVATE", lists, "PUT")
    runner = Runner(gitea, name, folder / "runner")
    county.cunwu("sync", address)
    done = runner.work()
    assert done.returncode == 0, done.stdout
    assert "青石村" in (folder / "www/current/qingshi/index.html").read_text("utf-8")
    return runner, folder / "www/current"


def test_a_county_installed_from_a_wheel_publishes_through_gitea(
    gitea: Gitea, installed: Path, tmp_path: Path
):
    county, api = County(installed, tmp_path), f"repos/{OWNER}/county"
    runner, site = first_push(gitea, county, "county")
    county.cunwu("sync")
    county.git("switch", "--quiet", "--create", "ledger")
    county.write(LEDGER, ROWS.replace("3200", "三千多"))
    county.commit("上个月的账")
    county.git("push", "--quiet", "origin", "ledger")
    gitea.send(f"{api}/pulls", {"title": "上个月的账", "head": "ledger", "base": "main"})

    done = runner.work()
    assert done.returncode == 1, done.stdout
    (comment,) = json.loads(gitea.get(f"{api}/issues/1/comments"))
    assert f"{MONTH}.csv" in comment["body"]
    assert "三千多" in comment["body"]

    county.write(LEDGER, ROWS)
    county.commit("改好金额")
    county.git("push", "--quiet", "origin", "ledger")
    done = runner.work()
    assert done.returncode == 0, done.stdout
    (comment,) = json.loads(gitea.get(f"{api}/issues/1/comments"))
    assert "三千多" not in comment["body"]
    assert not (site / PAGE).exists()
    assert "48,800" in preview_of(gitea, "county").read(f"site/{PAGE}").decode(), done.stdout

    merge(gitea, f"{api}/pulls/1")
    done = runner.work()
    assert done.returncode == 0, done.stdout
    assert "48,800" in (site / PAGE).read_text("utf-8")

    county.git("switch", "--quiet", "main")
    county.cunwu("sync")
    (tmp_path / "list.csv").write_text(LIST, "utf-8")
    where = ("--village", "青石村", "--item", "subsidy", "--period", QUARTER)
    county.cunwu("import", "--display", tmp_path / "list.csv", *where)
    county.commit("补贴")
    county.cunwu("sync")
    done = runner.work()
    assert done.returncode == 0, done.stdout
    assert any("张某甲" in page.read_text("utf-8") for page in site.glob("qingshi/subsidy/**/*.html"))
    assert gitea.get(f"{api}/raw/disclosure-log.jsonl") == (site / "disclosure-log.jsonl").read_bytes()
    kept = [path for path in (runner.home / ".cache/cunwu-pipeline").rglob("*") if path.is_file()]
    assert kept
    assert not [path for path in kept if "张某甲".encode() in path.read_bytes()]
    county.cunwu("sync")
    county.cunwu("verify", site)


def test_a_broken_main_does_not_block_other_clerks(gitea: Gitea, installed: Path, tmp_path: Path):
    county, api, clerks = County(installed, tmp_path), f"repos/{OWNER}/clerks", ("qingshi", "zhuyuan")
    for number, (slug, name) in enumerate(
        {"zhuyuan": "竹园村", "hexi": "河西村", "hedong": "河东村"}.items(), 2
    ):
        county.cunwu("new-village", "qingxi", slug, name, f"99990120{number}000")
    county.write("site_config/people.yaml", PEOPLE)
    county.commit("各村和报账员")
    runner, site = first_push(gitea, county, "clerks")
    county.cunwu("sync")

    county.git("branch", "qingshi")
    county.write(LEDGER.replace("qingshi", "hexi"), ROWS.replace("3200", "三千多"))
    county.write(LEDGER.replace("qingshi", "hedong"), ROWS)
    county.git("branch", "zhuyuan", county.commit("两个村的账"))
    county.git("push", "--quiet", "origin", "main")
    done = runner.work()
    assert done.returncode == 1, done.stdout
    assert "三千多" in done.stdout.partition("cunwu-status: published")[2], done.stdout
    assert "48,800" in (site / PAGE.replace("qingshi", "hedong")).read_text("utf-8")

    for number, clerk in enumerate(clerks, 1):
        county.git("switch", "--quiet", clerk)
        county.write(LEDGER.replace("qingshi", clerk), ROWS)
        county.commit("上个月的账")
        county.git("push", "--quiet", "origin", clerk)
        gitea.colleague(clerk, "clerks").send(f"{api}/pulls", {"title": "账", "head": clerk, "base": "main"})
        done = runner.work()
        assert done.returncode == 0, done.stdout
        (comment,) = json.loads(gitea.get(f"{api}/issues/{number}/comments"))
        assert "hexi" not in comment["body"]
        assert "48,800" in preview_of(gitea, "clerks").read(f"site/{PAGE}".replace("qingshi", clerk)).decode()

    # One run publishes both.
    merge(gitea, f"{api}/pulls/1")
    merge(gitea, f"{api}/pulls/2")
    wait_for_run_of_main(gitea, api)
    done = runner.work()
    assert done.returncode == 0, done.stdout
    for clerk in clerks:
        assert "48,800" in (site / PAGE.replace("qingshi", clerk)).read_text("utf-8")


def merge(gitea: Gitea, request: str) -> None:
    """Merge a request; Gitea answers 405 while it looks for conflicts."""
    for _try in range(120):
        try:
            gitea.send(f"{request}/merge", {"Do": "merge"})
            return
        except HTTPError as error:
            if error.code != 405:
                raise
            time.sleep(0.5)
    raise TimeoutError(request)


def wait_for_run_of_main(gitea: Gitea, api: str) -> None:
    """Wait until the newest push has its run: that cancels the one before, also in a runner's hands."""
    tip = json.loads(gitea.get(f"{api}/branches/main"))["commit"]["id"]
    for _try in range(120):
        if tip in (run["head_sha"] for run in json.loads(gitea.get(f"{api}/actions/runs"))["workflow_runs"]):
            return
        time.sleep(0.5)
    raise TimeoutError(tip)


def preview_of(gitea: Gitea, name: str) -> ZipFile:
    """Return the preview of the newest run, as its page hands it out."""
    gitea.send(f"repos/{OWNER}/{name}", {"private": False}, "PATCH")
    runs = json.loads(gitea.get(f"repos/{OWNER}/{name}/actions/runs"))["workflow_runs"]
    address = max(runs, key=lambda run: run["id"])["html_url"]
    download = ZipFile(io.BytesIO(ask(f"{address}/artifacts/preview", {})))
    gitea.send(f"repos/{OWNER}/{name}", {"private": True}, "PATCH")
    return ZipFile(io.BytesIO(download.read("site.zip")))


def test_from_a_git_address_the_first_push_is_published_by_that_very_commit(gitea: Gitea, tmp_path: Path):
    copy_source(tmp_path / "source")
    source, address = Repo(tmp_path / "source"), f"{gitea.address}/{OWNER}/program.git"
    source.commit("源代码")
    commit = source.git("rev-parse", "HEAD").strip()
    source.git("push", "--quiet", pushing := gitea.repository("program", is_private=False), "main")
    county = County(install_program(tmp_path, f"git+{address}"), tmp_path)
    source.write("generator/cli.py", "raise SystemExit(1)\n")
    source.commit("后来改坏了")
    source.git("push", "--quiet", pushing, "main")

    first_push(gitea, county, "pinned")

    assert (county.root / "ci/engine.txt").read_text("utf-8") == f"cunwu @ git+{address}@{commit}\n"
    assert not list(county.root.glob("ci/*.whl"))


def test_from_a_clone_the_first_push_is_published_by_gitlab_s_pipeline(tmp_path: Path):
    county, host = (
        County(Path(sys.executable).with_name("cunwu"), tmp_path),
        Repo(tmp_path / "host", bare=True),
    )
    county.write(LEDGER, ROWS)
    county.commit("上个月的账")
    county.git("push", "--quiet", host.root, "main")
    county.git("clone", "--quiet", host.root, job := tmp_path / "job/county")
    program = (PROGRAMS / "node", BUILD / "gitlab/node_modules/gitlab-ci-local/dist/index.js")
    options = ("--force-shell-executor", f"--variable=CI_PROJECT_DIR={job}", "pages")

    done = subprocess.run(
        [*program, *options],
        cwd=job,
        env=bare_machine(tmp_path / "runner"),
        capture_output=True,
        text=True,
        check=False,
    )

    assert done.returncode == 0, done.stdout + done.stderr
    assert "48,800" in (job / "public" / PAGE).read_text("utf-8")
    log = (job / "public/disclosure-log.jsonl").read_text("utf-8")
    assert host.git("show", "main:disclosure-log.jsonl").strip() == log.strip()
