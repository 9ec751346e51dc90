"""Publishing and verifying a real county: its folder, its git history, its web server's address."""

from __future__ import annotations

import hashlib
import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from click.testing import CliRunner, Result

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.cli import verbs
from generator.core.values.finding import Finding, SetupError
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest, read_manifest
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.receipt import Receipt
from generator.privacy.redact.clean_image import clean_image
from generator.privacy.redact.clean_pdf import clean_pdf
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.releases import stage_release
from generator.publish.storage.release_folders import files_below, kept_releases, log_line_number
from generator.publish.verify.verify_site import Read, VerifyParts, verify_site
from tests.support.counties import AS_OF, ROOT, changed, lean
from tests.support.git.repositories import allow, make_key
from tests.support.publish.authority import Authority
from tests.support.receipts import county_with_store, kept, named_in_ledger, paper, photograph
from tests.support.web import served

pytestmark = pytest.mark.slow


def git(root: Path, *arguments: str) -> str:
    environment = {
        **os.environ,
        "GIT_CONFIG_GLOBAL": os.devnull,
        "GIT_CONFIG_SYSTEM": os.devnull,
        **{f"GIT_{who}_{what}": "x" for who in ("AUTHOR", "COMMITTER") for what in ("NAME", "EMAIL")},
    }
    command = ["git", "-C", str(root), *arguments]
    return subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout


def run(*arguments: str | Path) -> Result:
    return CliRunner().invoke(verbs, [str(argument) for argument in arguments])


def record(root: Path) -> Path:
    """Return a record of the county that a test may change."""
    return sorted((root / "content").rglob("*.csv"))[0]


def built(root: Path) -> None:
    report = run_build(root, BuildPaths.below(root), as_of=AS_OF, audit_step=AUDIT_STEP, workers=1)
    assert report.failures == []


def committed(root: Path, message: str) -> None:
    git(root, "add", "--all")
    git(root, "commit", "--quiet", "--message", message)


def with_receipts(root: Path) -> Path:
    """Return the county with a photograph and a paper beside two rows of its ledger."""
    photo, sheet = clean_image(photograph()), clean_pdf(paper())
    digests = [hashlib.sha256(content).hexdigest() for content in (photo, sheet)]
    kept(root, digests[0], photo)
    kept(root, digests[1], sheet, "pdf")
    named_in_ledger(root, 3, *(Receipt("发票", digest) for digest in digests))
    return root


@pytest.fixture(scope="module")
def published(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder with a county that was committed, built, and published twice."""
    work = tmp_path_factory.mktemp("published")
    root = with_receipts(lean(county_with_store(work / "county")))
    (root / "mkdocs.yml").write_bytes((ROOT / "mkdocs.yml").read_bytes())
    (root / ".gitignore").write_text(
        "/site/\n/site-audit/\n/build/\n/content_private/\n/receipts/\n", encoding="utf-8"
    )
    git(root, "init", "--quiet")
    committed(root, "开始")
    built(root)
    done = run("publish", work / "www", "--root", root)
    assert done.exit_code == 0, done.output
    (work / "older.jsonl").write_bytes((root / LOG).read_bytes())
    path = record(root)
    path.write_bytes(path.read_bytes().replace(b"\n", b"\r\n"))
    committed(root, "换行")
    built(root)
    done = run("publish", work / "www", "--root", root)
    assert done.exit_code == 0, done.output
    return work


@pytest.fixture
def copy(published: Path, tmp_path: Path) -> Path:
    """Return a copy of it that a test may spoil."""
    subprocess.run(["cp", "-a", f"{published}/.", str(tmp_path)], check=True)
    return tmp_path


def verified(work: Path, *options: str | Path) -> tuple[int, list[tuple[str, str]]]:
    done = run("verify", work / "www" / "current", "--root", work / "county", "--format", "json", *options)
    findings = json.loads(done.stdout)["findings"]
    return done.exit_code, [(finding["file"], finding["code"]) for finding in findings]


def test_a_published_site_matches_its_manifest_its_log_and_the_history(published: Path):
    assert verified(published, "--log", published / "older.jsonl") == (0, [])


def test_the_log_tells_only_what_changed(published: Path):
    first, second = (json.loads(line) for line in (published / "county" / LOG).read_text().splitlines())
    path = record(published / "county").relative_to(published / "county").as_posix()

    assert len(first["changes"]) > 1
    assert list(second["changes"]) == [path]


def test_releases_are_kept_to_go_back_to_and_unchanged_files_are_not_stored_twice(published: Path):
    new, old = kept_releases(published / "www")

    assert (log_line_number(new), log_line_number(old)) == (2, 1)
    assert (new / "sw.js").samefile(old / "sw.js")
    assert (new / "dong/index.html").samefile(old / "dong/index.html")
    assert not (new / "xi/manifest.json").samefile(old / "xi/manifest.json")
    assert (new / "xi/notice/index.html").samefile(old / "xi/notice/index.html")


def test_the_oldest_releases_beyond_the_limit_are_removed(copy: Path):
    for _time in range(3):
        done = run("publish", copy / "www", "--root", copy / "county", "--keep", "2")
        assert done.exit_code == 0, done.output

    # The first is the only one that differs from the others: one can go back to it.
    assert [log_line_number(folder) for folder in kept_releases(copy / "www")] == [5, 4, 1]
    shown = {path.resolve().parents[1].name for path in (copy / "www/releases").glob("*/xi")}
    assert {path.name.rpartition("-")[0] for path in (copy / "www/villages").iterdir()} == {"dong", "xi"}
    assert shown == {path.name for path in (copy / "www/villages").glob("xi-*")}


KINDS = {"table": "*.csv", "receipt as a picture": "receipts/*/*.jpg", "packed by gzip": "*.gz"}


@pytest.mark.parametrize("pattern", KINDS.values(), ids=list(KINDS))
def test_one_flipped_byte_in_any_kind_of_file_is_named(copy: Path, pattern: str):
    current = copy / "www" / "current"
    path = next(
        path
        for path in files_below(current)
        if Path(path).match(pattern) and Path(path).name != "manifest.json"
    )
    flip(current / path)

    assert (1, (path, "site-file-changed")) == first_of(copy)


@pytest.mark.parametrize(
    ("path", "code"), [("manifest.json", "site-no-manifest"), ("xi/manifest.json", "site-file-changed")]
)
def test_one_flipped_byte_in_a_manifest_is_named(copy: Path, path: str, code: str):
    flip(copy / "www" / "current" / path)

    assert (path, code) in verified(copy)[1]


def flip(path: Path) -> None:
    content = bytearray(path.read_bytes())
    content[len(content) // 2] ^= 1
    # The release before may hold the same file under another name.
    path.unlink()
    path.write_bytes(content)


def first_of(work: Path) -> tuple[int, tuple[str, str]]:
    code, findings = verified(work)
    return code, findings[0]


@pytest.mark.parametrize("field", ["number", "before", "kind", "as_of", "engine", "site", "changes"])
def test_a_holder_of_the_repository_cannot_change_a_field_of_the_newest_line(copy: Path, field: str):
    for log in (copy / "www" / "current" / LOG, copy / "county" / LOG):
        first, second = log.read_text(encoding="utf-8").splitlines(keepends=True)
        log.write_text(first + spoilt(second, field), encoding="utf-8")

    assert verified(copy)[0] == 1


def test_the_time_of_the_newest_line_is_held_by_a_copy_of_the_log_that_somebody_kept(copy: Path):
    (copy / "kept.jsonl").write_bytes((copy / "county" / LOG).read_bytes())
    for log in (copy / "www" / "current" / LOG, copy / "county" / LOG):
        first, second = log.read_text(encoding="utf-8").splitlines(keepends=True)
        log.write_text(first + spoilt(second, "moment"), encoding="utf-8")

    assert (LOG, "log-not-grown") in verified(copy, "--log", copy / "kept.jsonl")[1]


def spoilt(line: str, field: str) -> str:
    """Return a line of the log with the last digit or letter of one field changed."""
    start = line.index(f'"{field}":') + len(field) + 3
    end = start + len(json.dumps(json.loads(line)[field], ensure_ascii=False, separators=(",", ":")))
    at = max(place for place in range(start, end) if line[place].isalnum() and line[place] != "Z")
    changed_to = "1" if line[at] != "1" else "2"
    return line[:at] + changed_to + line[at + 1 :]


def test_a_clone_that_has_not_pulled_is_told_so_once_and_accused_of_nothing(copy: Path):
    root = copy / "county"
    git(root, "reset", "--hard", git(root, "rev-list", "--max-parents=0", "HEAD").strip())
    (root / LOG).write_bytes((copy / "older.jsonl").read_bytes())

    assert verified(copy) == (1, [(LOG, "history-behind")])


def test_a_rewritten_history_is_seen(copy: Path):
    root = copy / "county"
    first = git(root, "rev-list", "--max-parents=0", "HEAD").strip()
    git(root, "update-ref", "HEAD", git(root, "commit-tree", "HEAD^{tree}", "-m", "一直如此").strip())

    code, findings = verified(copy)

    path = record(root).relative_to(root).as_posix()
    assert first not in git(root, "rev-list", "HEAD")
    assert (code, findings) == (1, [(path, "history-rewritten")])


def test_a_log_that_was_made_anew_is_distinguished_from_the_one_that_was_kept(copy: Path):
    root = copy / "county"
    (root / LOG).unlink()
    shutil.rmtree(copy / "www")
    assert run("publish", copy / "www", "--root", root).exit_code == 0

    assert verified(copy) == (0, [])
    assert verified(copy, "--log", copy / "older.jsonl") == (1, [(LOG, "log-not-grown")])


def test_the_head_that_a_poster_printed_is_known_to_the_log(published: Path):
    lines = (published / "county" / LOG).read_bytes().splitlines()
    head = json.loads(lines[1])["before"]

    assert verified(published, "--head", head[:8]) == (0, [])
    assert verified(published, "--head", "0" * 8)[0] == 1


def test_uncommitted_work_is_not_published(copy: Path):
    root = copy / "county"
    path = record(root)
    path.write_bytes(path.read_bytes().replace(b"\r\n", b"\n"))
    built(root)
    before = (copy / "www" / "current").resolve()

    done = run("publish", copy / "www", "--root", root)

    assert done.exit_code == 1
    assert "[record-loose]" in done.output
    assert (copy / "www" / "current").resolve() == before


def test_a_site_that_was_touched_after_the_build_is_not_published(copy: Path):
    root = copy / "county"
    page = root / "site" / "index.html"
    page.write_bytes(page.read_bytes() + b" ")
    lines = (root / LOG).read_bytes()

    done = run("publish", copy / "www", "--root", root)

    assert done.exit_code == 1
    assert "index.html" in done.output
    assert (root / LOG).read_bytes() == lines


@pytest.mark.parametrize("held_bytes", [10**7, 0])
def test_personal_data_in_a_page_that_matches_its_manifest_is_not_published(
    copy: Path, monkeypatch: pytest.MonkeyPatch, held_bytes: int
):
    monkeypatch.setattr(stage_release, "_MOST_HELD", held_bytes)
    site, before = copy / "county/site", (copy / "www/current").resolve()
    number = "138" + "00138000"
    page = (site / "xi/index.html").read_bytes() + number.encode()
    (site / "xi/index.html").write_bytes(page)
    part = read_manifest((site / "xi/manifest.json").read_bytes())
    part = Manifest({**part.files, "xi/index.html": hashlib.sha256(page).hexdigest()})
    (site / "xi/manifest.json").write_bytes(part.content())
    whole = read_manifest((site / MANIFEST).read_bytes())
    whole = Manifest(whole.files, {**whole.parts, "xi/manifest.json": part.root}, whole.facts)
    (site / MANIFEST).write_bytes(whole.content())

    done = run("publish", copy / "www", "--root", copy / "county", "--whole")

    assert done.exit_code == 1, done.output
    assert "手机号" in next(line for line in done.output.splitlines() if "xi/index.html" in line)
    assert number not in done.output
    assert (copy / "www/current").resolve() == before
    assert not [path for path in (copy / "www/villages").iterdir() if path.name.startswith(".")]


def test_a_stray_file_is_left_where_it_lies(copy: Path):
    (copy / "county" / "site" / "notes.txt").write_text("x")

    assert run("publish", copy / "www", "--root", copy / "county").exit_code == 0
    assert not (copy / "www" / "current" / "notes.txt").exists()


def test_a_log_that_is_served_and_was_lost_in_the_repository_is_gone_on_with(copy: Path):
    root = copy / "county"
    (root / LOG).write_bytes((copy / "older.jsonl").read_bytes())

    assert run("publish", copy / "www", "--root", root).exit_code == 0

    assert len((root / LOG).read_bytes().splitlines()) == 3
    assert verified(copy, "--log", copy / "older.jsonl") == (0, [])


def test_a_log_that_is_another_than_the_one_that_is_served_is_not_written_on(copy: Path):
    root, before = copy / "county", (copy / "www/current").resolve()
    first, second = (root / LOG).read_text(encoding="utf-8").splitlines(keepends=True)
    (root / LOG).write_text(first + spoilt(second, "moment"), encoding="utf-8")

    done = run("publish", copy / "www", "--root", root)

    assert isinstance(done.exception, SetupError)
    assert "各有各的行" in str(done.exception)
    assert (copy / "www/current").resolve() == before


def test_a_broken_log_is_not_written_on(copy: Path):
    log = copy / "county" / LOG
    log.write_bytes(log.read_bytes().replace(b'"number":1', b'"number":7'))

    done = run("publish", copy / "www", "--root", copy / "county")

    assert done.exit_code != 0
    assert "log-chain" in run("verify", "--root", copy / "county").output


def test_a_folder_that_holds_something_else_is_not_touched(copy: Path):
    (copy / "home").mkdir()
    (copy / "home" / "letter.txt").write_text("x")

    done = run("publish", copy / "home", "--root", copy / "county")

    assert done.exit_code != 0
    assert [path.name for path in (copy / "home").iterdir()] == ["letter.txt"]


def test_a_switch_during_a_verification_does_not_mix_two_sites(copy: Path, monkeypatch: pytest.MonkeyPatch):
    newer, older = kept_releases(copy / "www")
    link = copy / "www" / "current"
    assert link.resolve() == newer

    def verify_while_switched(read: Read, names: list[str], look: VerifyParts) -> Iterator[Finding]:
        link.unlink()
        link.symlink_to(Path("releases") / older.name)
        yield from verify_site(read, names, look)

    monkeypatch.setattr("generator.publish.verify.verify_county.verify_site", verify_while_switched)

    assert verified(copy) == (0, [])
    assert link.resolve() == older


def test_a_site_is_verified_over_the_web(published: Path):
    with served(published / "www" / "current") as address:
        done = run("verify", address, "--all", "--root", published / "county")

        assert done.exit_code == 0, done.output
        assert "全部相符" in done.output


def test_a_difference_from_another_commit_is_listed_file_by_file(published: Path):
    done = run("reproduce", "HEAD^", published / "www" / "current", "--root", published / "county")

    assert done.exit_code == 1
    assert "：内容不同" in done.output
    assert git(published / "county", "worktree", "list").count("\n") == 1


def test_a_commit_that_nobody_knows_is_a_clear_error(published: Path):
    done = run("reproduce", "0" * 40, published / "www" / "current", "--root", published / "county")

    assert isinstance(done.exception, SetupError)
    assert "没有版本" in done.exception.problem


def allowed_key(work: Path, options: str = 'namespaces="cunwu-log"') -> Path:
    key = make_key(work)
    allow(work / "county" / "site_config" / "allowed_signers", "县农经科", key, options)
    return key


def test_a_signed_and_stamped_line_is_published_beside_the_log_and_verified(copy: Path):
    root, key, authority = copy / "county", allowed_key(copy), Authority(copy / "tsa")
    with authority.served() as address:
        done = run("publish", copy / "www", "--root", root, "--key", key, "--timestamp", address)

    assert done.exit_code == 0, done.output
    assert "已签名：县农经科" in done.output
    assert "已盖时间戳" in done.output
    assert verified(copy, "--tsa-ca", authority.ca) == (0, [])
    output = run("verify", copy / "www" / "current", "--root", root, "--tsa-ca", authority.ca).output
    assert "第 3 条：签名成立（县农经科）" in output
    assert "第 3 条：时间戳成立" in output
    with served(copy / "www" / "current") as address:
        output = run("verify", address, "--root", root, "--tsa-ca", authority.ca).output
        assert "第 3 条：签名成立（县农经科）" in output
        assert "第 3 条：时间戳成立" in output


def test_a_failing_authority_never_stops_a_publication(copy: Path):
    done = run("publish", copy / "www", "--root", copy / "county", "--timestamp", "http://127.0.0.1:9/")

    assert done.exit_code == 0
    assert "没有盖上时间戳：连不上" in done.output
    assert verified(copy) == (0, [])


def test_a_key_that_may_not_sign_the_log_publishes_nothing(copy: Path):
    root, key = copy / "county", allowed_key(copy, 'namespaces="cunwu-purge"')
    before = (root / LOG).read_bytes()

    done = run("publish", copy / "www", "--root", root, "--key", key)

    assert isinstance(done.exception, SetupError)
    assert (root / LOG).read_bytes() == before


def test_a_county_that_asks_for_signatures_publishes_and_verifies_nothing_without(copy: Path):
    root, key = copy / "county", allowed_key(copy)
    changed(root, "site_config/county.yaml", ("profile:", "log_signatures: required\nprofile:"))
    committed(root, "签名")
    built(root)

    done = run("publish", copy / "www", "--root", root)

    assert done.exit_code == 1
    assert "[log-unsigned]" in done.output
    assert verified(copy) == (1, [(LOG, "log-unsigned")])
    assert run("publish", copy / "www", "--root", root, "--key", key).exit_code == 0
    assert verified(copy) == (0, [])


def test_verify_reports_unchecked_signatures_without_a_signer_list(copy: Path):
    root, key = copy / "county", allowed_key(copy)
    assert run("publish", copy / "www", "--root", root, "--key", key).exit_code == 0
    (root / "site_config" / "allowed_signers").unlink()

    done = run("verify", copy / "www" / "current", "--root", root)

    assert done.exit_code == 0
    assert "日志有签名，这里没有 site_config/allowed_signers，没有核对" in done.output


def test_a_setting_that_says_neither_is_named_by_its_key(copy: Path):
    root = copy / "county"
    changed(root, "site_config/county.yaml", ("profile:", "log_signatures: always\nprofile:"))

    done = run("publish", copy / "www", "--root", root)

    assert isinstance(done.exception, SetupError)
    assert done.exception.key == "log_signatures"


def test_the_key_in_gits_settings_signs_when_it_is_asked_for(copy: Path):
    root, key = copy / "county", allowed_key(copy)
    git(root, "config", "user.signingkey", str(key))

    done = run("publish", copy / "www", "--root", root, "--sign")

    assert done.exit_code == 0, done.output
    assert "已签名：县农经科" in done.output
