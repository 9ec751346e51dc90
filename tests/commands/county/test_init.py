"""Founding a county: with the wheel as it is installed, and nothing of the engine's source around."""

from __future__ import annotations

import hashlib
import json
import os
import pty
import subprocess
import time
from pathlib import Path

import pytest

from tests.support.cli import cunwu
from tests.support.copies import copy_whole
from tests.support.wheel import without_source

pytestmark = pytest.mark.slow


def run(program: Path, *arguments: str | Path, cwd: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        [program, *map(str, arguments)],
        capture_output=True,
        text=True,
        stdin=subprocess.DEVNULL,
        cwd=cwd,
        env=without_source(),
        check=False,
    )


@pytest.fixture(scope="module")
def demo(installed: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the county that is made where nobody is asked."""
    folder = tmp_path_factory.mktemp("demo")
    done = run(installed, "init", "county", cwd=folder)
    assert done.returncode == 0, done.stderr
    assert "演示县" in done.stdout
    return folder / "county"


def test_the_wheel_is_what_runs(installed: Path, tmp_path: Path):
    python = installed.with_name("python")
    code = "import generator.admin.county.template_files as s; print(s.shipped_folder())"
    done = subprocess.run(
        [python, "-c", code], capture_output=True, text=True, cwd=tmp_path, env=without_source(), check=True
    )

    assert Path(done.stdout.strip()).is_relative_to(installed.parents[1])


@pytest.mark.soak
def test_without_a_terminal_the_made_up_county_is_made_and_holds(installed: Path, demo: Path):
    done = run(installed, "check", cwd=demo)

    assert done.returncode == 0, done.stdout
    assert "错误 0 处" in done.stdout
    assert "演示数据" in (demo / "README.md").read_text(encoding="utf-8")
    assert not (demo / "generator").exists()
    assert len(list(demo.glob("site_config/demo_receipts/*/*"))) == 14


def test_a_new_county_is_a_repository_with_everything_committed_and_guarded(demo: Path):
    def git(*arguments: str) -> str:
        command = ["git", "-C", str(demo), *arguments]
        return subprocess.run(
            command, capture_output=True, text=True, env=without_source(), check=True
        ).stdout.strip()

    assert git("status", "--porcelain") == ""
    assert git("log", "--format=%cs", "--grep=更正原因").split() == ["2026-10-16", "2026-09-02", "2026-06-18"]
    assert git("branch", "--show-current") == "main"
    assert (demo / ".git/hooks/pre-commit").exists()
    assert git("config", "diff.cunwu.command")
    assert git("check-attr", "diff", "content/x.csv").endswith("cunwu")
    for name in ("CODEOWNERS", ".gitlab-ci.yml", ".github/workflows/cunwu.yml", "ci/publish.sh"):
        assert git("ls-files", name) == name
    assert git("ls-files", "--stage", "ci/publish.sh").startswith("100755")


def test_the_lock_names_the_engine_and_every_file_that_it_brought(demo: Path):
    lock = json.loads((demo / "site_config/engine.lock").read_bytes())

    assert lock["engine"]
    assert (demo / "ci/engine.txt").read_text() == f"{lock['requirement']}\n"
    digest = hashlib.sha256((demo / f"ci/cunwu-{lock['engine']}-py3-none-any.whl").read_bytes()).hexdigest()
    assert lock["requirement"] == f"cunwu=={lock['engine']} --hash=sha256:{digest}"
    assert {"schemas/finance.yaml", "ci/publish.sh", "site_config/profiles/national.yaml"} <= set(
        lock["files"]
    )


@pytest.mark.soak
def test_a_fresh_county_needs_no_upgrade(installed: Path, demo: Path):
    done = run(installed, "upgrade", cwd=demo)

    assert done.returncode == 0
    assert "没有要改的" in done.stdout


@pytest.mark.soak
def test_an_upgrade_lists_its_changes_and_makes_them_only_on_request(
    installed: Path, demo: Path, tmp_path: Path
):
    county = copy_whole(demo, tmp_path / "county")
    finance_schema, stale = county / "schemas/finance.yaml", county / "ci/check.sh"
    finance_schema.write_bytes(finance_schema.read_bytes() + b"# ours\n")
    content = stale.read_bytes()
    lock = county / "site_config/engine.lock"
    facts = json.loads(lock.read_bytes())
    stale.write_bytes(b"# old\n")
    facts["files"]["ci/check.sh"] = hashlib.sha256(b"# old\n").hexdigest()
    lock.write_text(json.dumps(facts), encoding="utf-8")

    upgrade = run(installed, "upgrade", cwd=county)
    assert "ci/check.sh" in upgrade.stdout
    assert "加上 --apply 才改" in upgrade.stdout
    assert stale.read_bytes() == b"# old\n"
    done = run(installed, "upgrade", "--apply", cwd=county)

    assert done.returncode == 0, done.stderr
    assert stale.read_bytes() == content
    assert finance_schema.read_bytes().endswith(b"# ours\n")
    assert "保留本县的" in done.stdout
    assert "仍是 " in done.stdout
    assert "升级到" not in done.stdout


@pytest.mark.soak
def test_a_kept_file_is_not_called_up_to_date_after_the_upgrade(installed: Path, demo: Path, tmp_path: Path):
    county = copy_whole(demo, tmp_path / "county")
    (county / "ci/check.sh").write_bytes(b"# old\n# ours\n")
    lock = county / "site_config/engine.lock"
    facts = json.loads(lock.read_bytes())
    facts["files"]["ci/check.sh"] = hashlib.sha256(b"# old\n").hexdigest()
    lock.write_text(json.dumps(facts), encoding="utf-8")
    run(installed, "upgrade", "--apply", cwd=county)

    report = run(installed, "upgrade", cwd=county).stdout

    assert "ci/check.sh" in report
    assert "不会自动合并" in report
    assert "程序没有变" not in report
    assert "没有要改的" not in report


@pytest.mark.soak
def test_a_county_is_made_from_options(tmp_path: Path):
    words = ("--code", "500199", "--name", "某某县", "--township", "清溪镇=500199101")

    done = cunwu("init", "county", *words, "--host", "gitlab", cwd=tmp_path)

    assert done.returncode == 0, done.stderr
    assert "site_name 只有 MkDocs 需要" in done.stdout
    county = tmp_path / "county"
    assert cunwu("check", cwd=county).returncode == 0
    settings = (county / "site_config/county.yaml").read_text(encoding="utf-8")
    assert 'code: "500199000000"' in settings
    assert "profile: chongqing" in settings
    assert (tmp_path / "county-private/.git").is_dir()
    assert (county / "content/qingxi/township.yaml").is_file()
    assert not (county / ".github").exists()
    result = cunwu("new-village", "qingxi", "shan", "山村", "500199101201", cwd=county)
    assert result.returncode == 0, result.stderr
    assert cunwu("check", cwd=county).returncode == 0


@pytest.mark.parametrize(
    ("words", "problem"),
    [
        (("--code", "999900"), "要一起写"),
        (("--code", "12", "--name", "县"), "6 位或 12 位"),
        (("--sample", "--name", "县"), "不能和"),
        (("--code", "999900", "--name", "县", "--township", "镇"), "写成"),
        (("--code", "999900", "--name", "县", "--private", "county/lists"), "不能放在公开的仓库里面"),
    ],
)
def test_half_an_answer_makes_nothing(tmp_path: Path, words: tuple[str, ...], problem: str):
    done = cunwu("init", "county", *words, cwd=tmp_path)

    assert done.returncode == 2
    assert problem in done.stderr
    assert list(tmp_path.iterdir()) == []


def test_a_folder_that_holds_something_is_left_alone(tmp_path: Path):
    (tmp_path / "county").mkdir()
    (tmp_path / "county" / "notes.txt").write_text("x", encoding="utf-8")

    done = cunwu("init", "county", cwd=tmp_path)

    assert done.returncode == 3
    assert [path.name for path in (tmp_path / "county").iterdir()] == ["notes.txt"]


@pytest.mark.soak
def test_at_a_terminal_three_things_are_asked_and_again_when_wrong(installed: Path, tmp_path: Path):
    leader, follower = pty.openpty()
    process = subprocess.Popen(
        [installed, "init", "county"],
        stdin=follower,
        stdout=follower,
        stderr=follower,
        cwd=tmp_path,
        env=without_source() | {"PYTHONUTF8": "1"},
    )
    os.close(follower)
    answers = iter(("99", "999900", "某某县", "清溪镇", "清溪镇=999901000", ""))
    output = b""
    asked = 0
    while process.poll() is None:
        try:
            output += os.read(leader, 4096)
        except OSError:
            break
        prompts = output.count("位）: ".encode()) + output.count("名称: ".encode())
        prompts += sum(output.count(f"   {number}: ".encode()) for number in (1, 2))
        if prompts > asked:
            asked = prompts
            os.write(leader, next(answers).encode() + b"\n")
        time.sleep(0.01)
    process.wait(timeout=60)
    os.close(leader)

    text = output.decode("utf-8", "replace")
    assert process.returncode == 0, text
    assert "区划代码是 6 位或 12 位数字" in text
    assert "清溪镇，代码 999901000000，文件夹 qingxi" in text
    assert (tmp_path / "county/content/qingxi/township.yaml").is_file()


def test_an_old_git_is_named_before_anything_is_made(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    (git := tmp_path / "git").write_text("#!/bin/sh\necho git version 2.25.1\n", "ascii")
    git.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path))

    done = cunwu("init", tmp_path / "county", "--code", "999900", "--name", "安和县")

    assert "git 太旧" in done.stderr
    assert list(tmp_path.iterdir()) == [git]


@pytest.mark.soak
def test_the_address_and_the_host_that_are_given_stay_with_the_county(tmp_path: Path):
    root = tmp_path / "county"
    cunwu("init", root, "--code=999900", "--name=安和县", "--host=gitea", "--site-url=https://a.invalid/")
    (root / "site_config/people.yaml").write_text(
        "keepers: [{name: a, role: 管理员, accounts: ['@a']}]", "utf-8"
    )

    assert '\nsite_url: "https://a.invalid/"\n' in (root / "site_config/county.yaml").read_text("utf-8")
    assert "!content/.* @a" in cunwu("owners", "--root", root).stdout
