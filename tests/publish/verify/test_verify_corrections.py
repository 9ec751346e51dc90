"""Verifying corrections: a site that leaves out what its log proves was changed does not agree with it."""

from __future__ import annotations

import json
from datetime import UTC, date, datetime

import pytest

from generator.core.values.manifest import Manifest
from generator.core.values.publication_log import START, LogEntry, LogKind, read_log, state_after
from generator.publish.verify.verify_site import verify_corrections
from tests.support.publish.log_entries import next_entry

RECORD, REGISTER = "content/qingxi/qingshi/finance/2026-11.csv", "content/qingxi/qingshi/publications.csv"
OLD, NEW = "a" * 64, "b" * 64


def entries(*states: dict[str, str], back: int = 0) -> list[LogEntry]:
    """Return a log of ``states``, and after it a line by which the site of line ``back`` is served again."""
    content = b""
    moment = datetime(2026, 11, 22, tzinfo=UTC)
    for state in (*states, *([states[back - 1]] if back else [])):
        known = read_log(content)[0]
        is_back = back > 0 and len(known) == len(states)
        entry = next_entry(
            content,
            state,
            moment=moment,
            as_of=date(2026, 11, 22),
            engine="1",
            site=START,
            kind=LogKind.ROLLBACK if is_back else "publication",
            record=known[back - 1].digest if is_back else "",
        )
        content += entry.line() + b"\n"
    entries = read_log(content)[0]
    assert state_after(entries) == states[back - 1]
    return entries


def site(*replaced: tuple[str, str], page: str = "", knows_list: bool = True) -> dict[str, bytes]:
    """Return a site of one village that tells of these versions."""
    listed = json.dumps({"replaced": [{"record": path, "sha256": digest} for path, digest in replaced]})
    files = {
        "manifest.json": Manifest({}, {"qingshi/manifest.json": START}).content(),
        "qingshi/corrections/index.html": page.encode(),
    }
    return files | ({"qingshi/corrections/replaced.json": listed.encode()} if knows_list else {})


def codes(files: dict[str, bytes], log: list[LogEntry]) -> list[tuple[str, str]]:
    return [(finding.place.file, finding.code) for finding in verify_corrections(files.get, log)]


CHANGED = entries({RECORD: OLD, REGISTER: OLD}, {RECORD: NEW, REGISTER: NEW})


def test_a_site_that_names_what_it_replaced_agrees_with_its_log():
    assert codes(site((RECORD, OLD)), CHANGED) == []


@pytest.mark.parametrize("log", [CHANGED, entries({RECORD: OLD}, {})])
def test_a_changed_or_withdrawn_record_that_the_site_does_not_name_is_reported(log: list[LogEntry]):
    assert codes(site(), log) == [(RECORD, "correction-missing")]


def test_a_site_that_was_put_back_need_not_know_of_later_changes():
    assert codes(site(), entries({RECORD: OLD}, {RECORD: NEW}, back=1)) == []


def test_an_older_site_may_name_commits_and_not_say_that_nothing_was_changed():
    with_version = site(page="版本 <code>0a1b2c3</code>", knows_list=False)

    assert codes(with_version, CHANGED) == []
    assert codes(site(page="暂无更正", knows_list=False), CHANGED) == [(RECORD, "correction-missing")]
