"""Repositories as auditors find them: without history, cut off, detached, broken in the middle, retold."""

from __future__ import annotations

import json
import shutil
import subprocess
from datetime import UTC, date, datetime
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from generator.cli import verbs
from generator.core.config.county_config import load_config
from generator.core.git.repository_health import require_git
from generator.core.values.finding import SetupError
from generator.core.values.manifest import Manifest, manifest_of
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.site import File
from generator.publish.releases.record_hashes import record_hashes
from tests.support.counties import county_at, lean
from tests.support.git.recording import Records
from tests.support.publish.log_entries import next_entry
from tests.support.sample import tree

pytestmark = pytest.mark.slow

LEDGER = "content/dong/xi/finance/2026-01.csv"


def run(*arguments: str | Path) -> Result:
    return CliRunner().invoke(verbs, [str(argument) for argument in arguments])


@pytest.fixture
def records(tmp_path: Path) -> Records:
    """Return a county of two commits whose log registered what each of them held."""
    root = lean(county_at(tmp_path / "county"))
    repository = Records(root)
    repository.commit("2026-01-31", "开始")
    log = registered(root, b"")
    path = root / LEDGER
    path.write_bytes(path.read_bytes().replace(b"\n", b"\r\n"))
    repository.commit("2026-02-10", "换行")
    (root / LOG).write_bytes(registered(root, log))
    return repository


def registered(root: Path, log: bytes) -> bytes:
    """Return the log with one more line, for the records as they lie."""
    line = next_entry(
        log,
        record_hashes(load_config(root)),
        moment=datetime(2026, 2, 11, tzinfo=UTC),
        as_of=date(2026, 2, 11),
        engine="1",
        site="0" * 64,
    )
    return log + line.line() + b"\n"


def cloned(records: Records, target: Path, *options: str) -> Path:
    command = ["git", "clone", "--quiet", *options, f"file://{records.root}", str(target)]
    subprocess.run(command, check=True, capture_output=True)
    shutil.copy(records.root / LOG, target / LOG)
    return target


def small_site(folder: Path, **facts: str) -> Path:
    """Return a site of one file, with the manifest that it needs to be made anew, or put out."""
    manifest_facts = {"as_of": "2026-02-11", "engine": "1"} | facts
    top = Manifest(manifest_of([File("index.html", b"")]).files, {}, manifest_facts)
    folder.mkdir()
    (folder / "index.html").write_bytes(b"")
    (folder / "manifest.json").write_bytes(top.content())
    return folder


def test_a_whole_history_holds_every_version_that_the_log_registered(records: Records):
    done = run("verify", "--root", records.root)

    assert done.exit_code == 0, done.output
    assert "仓库历史：核对了日志登记的" in done.output


def test_a_shallow_clone_says_that_older_versions_were_not_looked_at(records: Records, tmp_path: Path):
    done = run("verify", "--root", cloned(records, tmp_path / "clone", "--depth=1"))

    assert done.exit_code == 0, done.output
    assert "没有完整的历史" in done.output
    assert "--unshallow" in done.output


def test_a_county_with_a_history_is_neither_built_nor_published_without_git(
    records: Records, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    small_site(records.root / "site")
    before = tree(records.root / "site")
    monkeypatch.setenv("PATH", str(tmp_path / "empty"))

    for words in (("build",), ("publish", tmp_path / "www"), ("export", tmp_path / "data")):
        done = run(*words, "--root", records.root)
        assert isinstance(done.exception, SetupError)
        assert "没有安装 git" in done.exception.problem
    assert tree(records.root / "site") == before
    assert not (tmp_path / "www").exists()
    assert "没有安装 git，没有核对以前的版本" in run("verify", "--root", records.root).output


def test_a_publication_log_counts_as_a_history_without_git(records: Records, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setenv("PATH", "")
    shutil.rmtree(records.root / ".git")
    assert isinstance(run("build", "--root", records.root).exception, SetupError)

    (records.root / LOG).unlink()
    # A folder that never had a history is built as it is.
    require_git(records.root)


def test_a_clone_that_was_cut_off_after_a_replaced_version_is_not_published(records: Records, tmp_path: Path):
    clone, www = cloned(records, tmp_path / "clone", "--depth=1"), tmp_path / "www"
    small_site(clone / "site")

    done = run("publish", www, "--root", clone)
    assert isinstance(done.exception, SetupError)
    assert "git fetch --unshallow" in done.exception.problem
    assert not (www / "current").exists()

    subprocess.run(["git", "-C", str(clone), "fetch", "--quiet", "--unshallow"], check=True)
    assert run("publish", www, "--root", clone).exit_code == 0


def test_a_clone_that_was_cut_off_will_do_where_nothing_was_replaced(records: Records, tmp_path: Path):
    clone = cloned(records, tmp_path / "clone", "--depth=1")
    (clone / LOG).write_bytes(registered(clone, b""))
    small_site(clone / "site")

    assert run("publish", tmp_path / "www", "--root", clone).exit_code == 0


def test_a_site_that_was_made_in_a_shallow_clone_is_made_anew_once_that_is_whole(
    records: Records, tmp_path: Path
):
    small_site(records.root / "site", history="shallow")

    done = run("publish", tmp_path / "www", "--root", records.root)

    assert isinstance(done.exception, SetupError)
    assert "请重新运行 cunwu build" in done.exception.problem


def test_a_site_without_a_history_does_not_replace_one_with_corrections(records: Records, tmp_path: Path):
    head = records.git("rev-parse", "HEAD").strip()
    site, www = small_site(records.root / "site", commit=head), tmp_path / "www"
    assert run("publish", www, "--root", records.root).exit_code == 0
    shutil.rmtree(records.root / ".git")
    shutil.rmtree(site)
    small_site(site, commit="")

    done = run("publish", www, "--root", records.root)

    assert isinstance(done.exception, SetupError)
    assert "没有版本历史（.git）" in done.exception.problem


def test_nothing_is_published_in_the_middle_of_a_rebase(records: Records, tmp_path: Path):
    small_site(records.root / "site")
    records.git("-c", "sequence.editor=sed -i s/^pick/edit/", "rebase", "--quiet", "--interactive", "HEAD~1")

    done = run("publish", tmp_path / "www", "--root", records.root)

    assert isinstance(done.exception, SetupError)
    assert "git rebase" in done.exception.problem


def test_a_head_before_the_last_publication_lacks_what_was_published(records: Records):
    records.git("checkout", "--quiet", "--detach", "HEAD~1")
    done = run("verify", "--root", records.root, "--format", "json")

    findings = json.loads(done.stdout)["findings"]
    assert done.exit_code == 1
    assert [(finding["file"], finding["code"]) for finding in findings] == [(LEDGER, "history-rewritten")]


def test_a_repository_in_which_nothing_was_committed_is_one_clear_error(tmp_path: Path):
    root = lean(county_at(tmp_path / "county"))
    Records(root)
    site = small_site(tmp_path / "site")

    assert "那时还没有记录" in run("diff", "2026-01-31", "--root", root).output
    assert "没有版本历史" in run("verify", "--root", root).output
    done = run("reproduce", "HEAD", site, "--root", root)
    assert isinstance(done.exception, SetupError)
    assert "没有版本 HEAD" in done.exception.problem


def test_a_commit_that_a_shallow_clone_lacks_is_asked_for_by_its_way_back(records: Records, tmp_path: Path):
    clone = cloned(records, tmp_path / "clone", "--depth=1")
    done = run("reproduce", "HEAD~1", small_site(tmp_path / "site"), "--root", clone)

    assert isinstance(done.exception, SetupError)
    assert "--unshallow" in done.exception.problem


def test_outside_of_any_repository_nothing_can_be_made_anew(tmp_path: Path):
    root = lean(county_at(tmp_path / "county"))
    done = run("reproduce", "HEAD", small_site(tmp_path / "site"), "--root", root)

    assert isinstance(done.exception, SetupError)
    assert "不在 git 仓库里" in done.exception.problem


@pytest.mark.parametrize(
    ("spoil", "code"),
    [
        (lambda lines: [lines[0].replace(b'"number":1', b'"number":7'), lines[1]], "log-chain"),
        (lambda lines: [lines[0], lines[1][:-20]], "log-chain"),
        (lambda lines: [lines[0], b"{}\n"], "log-chain"),
    ],
    ids=["changed", "truncated", "replaced"],
)
def test_a_log_that_was_tampered_with_is_named_line_by_line(records: Records, spoil, code: str):
    log = records.root / LOG
    log.write_bytes(b"".join(spoil(log.read_bytes().splitlines(keepends=True))))

    done = run("verify", "--root", records.root, "--format", "json")

    assert done.exit_code == 1
    findings = json.loads(done.stdout)["findings"]
    assert code in [finding["code"] for finding in findings]
    assert all(finding["hint"] and finding["message"] for finding in findings)
