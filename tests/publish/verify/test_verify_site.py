"""Verifying: one byte that differs is named, and what is lawful is told from what is not."""

from __future__ import annotations

import hashlib
import os
import time
from collections.abc import Callable
from datetime import UTC, date, datetime, timedelta
from pathlib import Path

import pytest

from generator.core.language.findings.verification_findings import VERIFICATION
from generator.core.system.file_stats import RACY_NS
from generator.core.values.finding import Finding, Place
from generator.core.values.manifest import Manifest, manifest_of
from generator.core.values.publication_log import START, LogEntry, LogKind, read_log
from generator.core.values.site import File
from generator.publish.storage.release_folders import files_below
from generator.publish.verify.verify_folder import (
    ExpiryWatcher,
    FolderVerifier,
    VerifyCache,
    reader_of,
)
from generator.publish.verify.verify_site import (
    verify_clone,
    verify_growth,
    verify_head,
    verify_log,
    verify_site,
    verify_versions,
)
from tests.support.publish.log_entries import next_entry

HOME, PAGE, SHEET = "index.html", "qingshi/finance/index.html", "qingshi/data/finance.csv"
FILES = {HOME: b"<h1>", PAGE: b"<h2>", SHEET: b"a,b\n"}
MOMENT = datetime(2026, 11, 22, tzinfo=UTC)
RECORD = "content/qingxi/qingshi/finance/2026-09.csv"


def site() -> dict[str, bytes]:
    part = manifest_of(File(path, FILES[path]) for path in (PAGE, SHEET))
    top = Manifest(
        manifest_of([File(HOME, FILES[HOME])]).files,
        {"qingshi/manifest.json": part.root},
        {"as_of": "2026-10-20", "engine": "0.1.0"},
    )
    return FILES | {"manifest.json": top.content(), "qingshi/manifest.json": part.content()}


def verify_findings(files: dict[str, bytes]) -> list[tuple[str, str]]:
    return [(finding.place.file, finding.code) for finding in verify_site(files.get, files)]


def log_of(*states: dict[str, str], site: str = START) -> bytes:
    content = b""
    for state in states:
        entry = next_entry(content, state, moment=MOMENT, as_of=date(2026, 11, 1), engine="1", site=site)
        content += entry.line() + b"\n"
    return content


def test_a_clock_that_went_back_is_reported_once_and_is_no_error():
    content = b""
    for hours in (3, 1, 2, 1):
        moment = MOMENT + timedelta(hours=hours)
        entry = next_entry(content, {}, moment=moment, as_of=date(2026, 11, 1), engine="1", site=START)
        content += entry.line() + b"\n"

    (finding,) = verify_log(content, START)

    assert (finding.code, finding.place.line, finding.is_error) == ("log-time", 2, False)
    assert "共 2 行" in finding.message


def test_a_clone_that_is_behind_gets_a_reminder():
    old, new = log_of({}), log_of({}, {"a": "1" * 64})

    assert [(finding.code, finding.is_error) for finding in verify_clone(old, new)] == [("log-behind", False)]


def test_a_clone_that_is_level_or_ahead_has_no_findings():
    old, new = log_of({}), log_of({}, {"a": "1" * 64})

    assert list(verify_clone(new, new)) == []
    assert list(verify_clone(new, old)) == []


def test_a_clone_with_another_log_is_reported():
    findings = verify_clone(log_of({"b": "2" * 64}), log_of({}, {"a": "1" * 64}))

    assert [finding.code for finding in findings] == ["log-not-grown"]


def test_verify_reports_nothing_for_an_intact_site():
    assert verify_findings(site()) == []


@pytest.mark.parametrize("path", [HOME, PAGE, SHEET])
def test_one_flipped_byte_is_named_by_its_page(path: str):
    files = site()
    files[path] = bytes([files[path][0] ^ 1]) + files[path][1:]

    assert verify_findings(files) == [(path, "site-file-changed")]


def test_a_file_that_is_gone_or_was_slipped_in_is_named():
    files = site()
    del files[SHEET]
    files["qingshi/list.csv"] = b""

    assert verify_findings(files) == [(SHEET, "site-file-missing"), ("qingshi/list.csv", "site-file-extra")]


def test_a_part_that_was_made_anew_for_a_changed_page_does_not_fit_the_whole():
    files = site() | {PAGE: b"<h2>0"}
    files["qingshi/manifest.json"] = manifest_of(File(p, files[p]) for p in (PAGE, SHEET)).content()

    assert verify_findings(files) == [("qingshi/manifest.json", "site-file-changed")]


@pytest.mark.parametrize("content", [None, b"", b"{}"])
def test_verify_proves_nothing_without_a_manifest(content: bytes | None):
    files = site()
    del files["manifest.json"]
    if content is not None:
        files["manifest.json"] = content

    assert verify_findings(files) == [("manifest.json", "site-no-manifest")]


@pytest.mark.parametrize(
    "path", ["disclosure-log.jsonl", "disclosure-log.sig.jsonl", "disclosure-log.tsr/000001.tsr"]
)
def test_the_log_and_what_proves_it_beside_the_site_are_no_stray_files(path: str):
    assert verify_findings(site() | {path: b""}) == []


def test_anything_else_beside_the_log_is_a_stray_file():
    assert verify_findings(site() | {"disclosure-log.tsr/a.html": b""}) == [
        ("disclosure-log.tsr/a.html", "site-file-extra")
    ]


def test_a_log_of_another_site_is_reported_and_its_own_is_not():
    site_digest, other = "a" * 64, "b" * 64
    log = log_of({RECORD: "1" * 64}, site=site_digest)

    assert [f.code for f in verify_log(log, site_digest)] == []
    assert [f.code for f in verify_log(log, other)] == ["site-not-logged"]
    assert [f.code for f in verify_log(b"", other)] == ["site-not-logged"]
    assert [f.code for f in verify_log(None, other)] == ["log-missing"]


@pytest.mark.parametrize("field", ["as_of", "engine"])
def test_a_log_that_contradicts_the_manifest_is_reported_by_field(field: str):
    facts = {"as_of": "2026-11-01", "engine": "1"}
    log = log_of({RECORD: "1" * 64}, site="a" * 64)

    assert list(verify_log(log, "a" * 64, facts=facts)) == []
    findings = list(verify_log(log, "a" * 64, facts=facts | {field: "2026-11-02"}))
    assert [(f.place.line, f.place.column, f.code) for f in findings] == [(1, field, "site-not-logged")]


def test_faults_of_the_log_are_reported_at_their_lines():
    log = log_of({RECORD: "1" * 64}, {RECORD: "2" * 64})
    second = log[log.index(b"\n") + 1 :]

    assert [(f.place.line, f.code) for f in verify_log(second, None)] == [(1, "log-chain")]


def test_a_log_that_was_begun_anew_is_not_the_older_one_grown():
    older, newer = log_of({RECORD: "1" * 64}), log_of({RECORD: "2" * 64}, {RECORD: "3" * 64})

    assert [(f.place.line, f.code) for f in verify_growth(older, newer)] == [(1, "log-not-grown")]
    assert list(verify_growth(older, older)) == []


def test_the_head_on_a_poster_is_found_by_its_first_digits():
    entries, _faults = read_log(log_of({RECORD: "1" * 64}, {RECORD: "2" * 64}))
    head = entries[0].digest

    assert list(verify_head(entries, head)) == []
    assert list(verify_head(entries, head[:12].upper())) == []
    assert list(verify_head(entries, f"{head[:4]}-{head[4:8]}-{head[8:12]}-{head[12:16]}")) == []
    assert [f.code for f in verify_head(entries, head[:7])] == ["log-not-grown"]
    assert [f.code for f in verify_head(entries, "0" * 12)] == ["log-not-grown"]


def history(*contents: bytes) -> Callable[[str, str], bool]:
    """Return a function that says whether a path and a digest are those of one of the record's versions."""
    versions = {(RECORD, hashlib.sha256(content).hexdigest()) for content in contents}
    return lambda path, digest: (path, digest) in versions


def entries_of(*contents: bytes) -> list[LogEntry]:
    states = [{RECORD: hashlib.sha256(content).hexdigest()} for content in contents]
    return read_log(log_of(*states))[0]


def test_a_version_that_was_published_and_is_in_no_history_is_a_rewrite():
    entries = entries_of(b"1", b"2")

    assert list(verify_versions(entries, history(b"1", b"2", b"3"), {})) == []
    findings = list(verify_versions(entries, history(b"2"), {}))
    assert [(f.place.file, f.code) for f in findings] == [(RECORD, "history-rewritten")]
    assert "第 1 条" in findings[0].message


def purge(record: str) -> LogEntry:
    return LogEntry(3, START, LogKind.PURGE, MOMENT, date(2026, 11, 1), "1", START, {}, record)


def test_a_purge_whose_signed_record_names_the_file_explains_what_is_missing():
    entries = [*entries_of(b"1", b"2"), purge("c" * 64)]

    assert list(verify_versions(entries, history(b"2"), {"c" * 64: frozenset([RECORD])})) == []


@pytest.mark.parametrize("known", [{}, {"c" * 64: None}])
def test_a_purge_without_a_record_that_holds_explains_nothing(known):
    entries = [*entries_of(b"1", b"2"), purge("c" * 64)]

    codes = [f.code for f in verify_versions(entries, history(b"2"), known)]

    assert codes == ["purge-unproved", "history-rewritten"]


def test_a_purge_explains_no_other_file():
    entries = [*entries_of(b"1"), purge("c" * 64)]

    codes = [f.code for f in verify_versions(entries, history(), {"c" * 64: frozenset(["other.csv"])})]

    assert codes == ["history-rewritten"]


def test_every_code_is_shown_by_a_test():
    tests = Path(__file__).parents[2]
    names = ("publish", "admin", "core/values", "whole/scenarios")
    paths = [path for name in names for path in (tests / name).rglob("*.py")]
    tested = "".join(path.read_text(encoding="utf-8") for path in paths)
    shown = {code for code in VERIFICATION if f'"{code}"' in tested or f"[{code}]" in tested}

    assert set(VERIFICATION) - shown == set()


def test_a_part_that_has_not_changed_is_not_read_again_and_never_called_right(tmp_path: Path):
    folder, memory = tmp_path / "site", tmp_path / "memory"
    for path, content in site().items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)
        # Young files are trusted here, so a change within the same tick of the clock must still show.
        os.utime(folder / path, (1, 1))

    def looked(*, forgets: bool = False) -> tuple[list[str], int]:
        look = FolderVerifier(folder, VerifyCache(memory, "site", time.time_ns() + RACY_NS, forgets=forgets))
        findings = verify_site(reader_of(folder), files_below(folder), look)
        return [finding.place.file for finding in findings], look.unread

    assert looked() == ([], 0)
    assert looked() == ([], len(FILES))
    assert looked(forgets=True) == ([], 0)
    (folder / PAGE).write_bytes(b"<h3>")
    assert [looked(), looked()] == [([PAGE], 1), ([PAGE], 1)]


def test_a_list_that_the_server_withholds_since_its_last_day_is_no_missing_file():
    watched = ExpiryWatcher({}.get, {"xi/subsidy/a/index.html"})
    missing = [Finding.of("site-file-missing", Place(f"xi/subsidy/{name}/index.html")) for name in "ab"]

    codes = [finding.code for finding in watched.with_expiry_findings(missing, date(2026, 3, 1))]

    assert codes == ["list-withheld", "site-file-missing"]
