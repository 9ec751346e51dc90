"""Sealed lists: what is said of a list that is gone is held against what was bound while it hung."""

from __future__ import annotations

import hashlib
from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path

import pytest

from generator.core.config.county_config import load_config
from generator.core.config.translations import language_of_page, load_language
from generator.core.language import use_language
from generator.core.values.list_commitment import ListCommitment
from generator.core.values.publication_log import LogEntry
from generator.publish.verify.verify_commitments import (
    replaced_commitments,
    verify_commitments,
    verify_lists,
)
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.registers.commitment_file import commitment_bytes, commitment_text, read_commitment
from generator.render.answers.plain_answers import totals_sentence
from generator.render.data.public_table import totals_of_closed
from tests.support.counties import ROOT, changed, county_at
from tests.support.publish.log_entries import next_entry

SEAL = ListCommitment(3, {"金额": Decimal("1650.00"), "人数": Decimal(1200)}, "a" * 64)
PAGE, FILE = "xi/welfare_list/2025Q4--elderly/index.html", "xi/data/welfare-list-2025q4-elderly.sealed.yaml"
SAID = "高龄津贴共 3 户（人），金额合计 1,650.00 元，人数合计 1,200 人。"
LIST = "content_private/dong/xi/subsidy/2025Q4--elderly.csv"


def site(sentence: str = SAID, seal: ListCommitment = SEAL) -> dict[str, bytes]:
    return {PAGE: f"<p>{sentence}</p>".encode(), FILE: commitment_text(seal).encode()}


def log_of(seal: ListCommitment) -> list[LogEntry]:
    record = {"content/dong/xi/x.sealed.yaml": hashlib.sha256(commitment_text(seal).encode()).hexdigest()}
    moment = datetime(2026, 1, 10, tzinfo=UTC)
    return [next_entry(b"", record, moment=moment, as_of=date(2026, 1, 10), engine="1", site="0" * 64)]


def date_mentions_in(files: dict[str, bytes], seal: ListCommitment = SEAL) -> list[tuple[str, str]]:
    findings = verify_commitments(files.get, sorted(files), log_of(seal))
    return [(finding.place.file, finding.code) for finding in findings]


def test_a_page_that_matches_the_commitment_made_during_the_display_verifies():
    assert date_mentions_in(site()) == []


def test_each_number_that_a_page_says_otherwise_is_a_finding():
    for old, new in (("共 3 户", "共 2 户"), ("1,650.00", "1,560.00"), ("1,200", "1,201")):
        assert date_mentions_in(site(SAID.replace(old, new))) == [(PAGE, "seal-page-differs")]


@pytest.mark.parametrize(
    ("old", "new"),
    [("1,200", "1,200,000"), ("1,200", "1,200.5"), ("共 3 户（人）", "entries: 30")],
)
def test_a_number_that_only_begins_like_the_committed_one_is_a_finding(old: str, new: str):
    assert date_mentions_in(site(SAID.replace(old, new))) == [(PAGE, "seal-page-differs")]


def test_the_next_paragraph_does_not_continue_a_number():
    sentence = "金额合计 1,650.00 元，人数合计 1,200 人，entries: 3.</p><p>2026-01-10"

    assert date_mentions_in(site(sentence)) == []


def test_the_total_on_the_card_is_held_to_the_commitment_like_the_sentence():
    for total, expected in (("1,650 元", []), ("¥1,650", []), ("1,560 元", [(PAGE, "seal-page-differs")])):
        assert date_mentions_in(site(f'{SAID}</p><p class="big">{total}')) == expected


def test_a_closed_list_without_its_page_says_nothing_of_its_seal():
    files = site()
    del files[PAGE]

    assert date_mentions_in(files) == [(FILE, "seal-page-differs")]


def test_a_seal_that_the_log_never_registered_proves_nothing():
    other = ListCommitment(2, SEAL.totals, SEAL.root)

    assert date_mentions_in(site(SAID.replace("共 3", "共 2"), other)) == [(FILE, "seal-not-logged")]


OPEN = "posted=2026-01-10"
CLOSED = "state=closed"


def list_entry(content: bytes, aspects: str) -> LogEntry:
    """Return a log entry that changes a list's commitment and its page, unless the argument is empty."""
    folder = "content/dong/xi"
    record = "welfare_list/2025Q4--elderly.sealed.yaml"
    changes = {f"{folder}/{record}": hashlib.sha256(content).hexdigest()} if content else {}
    return replace(log_of(SEAL)[0], changes=changes, shown={folder: {record: aspects}} if aspects else {})


@pytest.mark.parametrize(
    ("steps", "displayed", "never_displayed"),
    [
        pytest.param([(b"new", OPEN), (b"", CLOSED)], [], [], id="never replaced"),
        pytest.param([(b"old", OPEN), (b"new", ""), (b"", CLOSED)], [FILE], [], id="during the display"),
        pytest.param([(b"old", CLOSED), (b"new", ""), (b"", OPEN), (b"", CLOSED)], [FILE], [], id="before"),
        pytest.param([(b"old", OPEN), (b"new", CLOSED)], [], [FILE], id="as the display ends"),
        pytest.param([(b"old", OPEN), (b"", CLOSED), (b"new", "")], [], [FILE], id="afterwards"),
        pytest.param([(b"old", OPEN), (b"new", ""), (b"third", ""), (b"new", CLOSED)], [], [FILE], id="back"),
        pytest.param([(b"old", ""), (b"new", "")], [], [FILE], id="a log without pages"),
    ],
)
def test_the_log_shows_whether_a_replaced_commitment_was_displayed(steps, displayed, never_displayed):
    replaced = replaced_commitments({FILE: b"new"}.get, [FILE], [list_entry(*step) for step in steps])

    assert (replaced.displayed, replaced.never_displayed) == (displayed, never_displayed)


def test_a_seal_that_cannot_be_read_is_named():
    assert date_mentions_in(site() | {FILE: b"rows: 3\n"}) == [(FILE, "seal-form")]


def test_a_seal_is_published_as_it_stands_in_the_records_for_the_log_knows_its_hash():
    content = commitment_text(SEAL).encode().replace(b"\n", b"\r\n")

    commitment = read_commitment(content, FILE)

    assert commitment == SEAL
    assert isinstance(commitment, ListCommitment)
    assert commitment_bytes(commitment) == content


@pytest.mark.parametrize("code", ["en", "zh-Hant"])
def test_a_page_is_held_against_its_seal_in_its_own_language(code: str, tmp_path: Path):
    config = load_config(county_at(tmp_path))
    villages = walk_county(config).villages
    (resource,) = (
        list_resource for village in villages for list_resource in PackageReader(config).read_lists(village)
    )
    assert resource.private_list.commitment is not None
    with use_language(load_language(ROOT, code)):
        sentence = totals_sentence(resource, totals_of_closed(resource))
    files = site(f'<html lang="{code}">{sentence}', resource.private_list.commitment)
    language = language_of_page(ROOT, files[PAGE])

    assert list(verify_commitments(files.get, sorted(files), [], language)) == []
    assert [f.code for f in verify_commitments(files.get, sorted(files), [])] == ["seal-page-differs"]


@pytest.mark.parametrize("code", ["en", "zh-Hans"])
def test_a_page_matches_a_seal_that_names_its_columns_in_english(code: str, tmp_path: Path):
    config = load_config(county_at(tmp_path))
    reader = PackageReader(config)
    (resource,) = (
        listed for village in walk_county(config).villages for listed in reader.read_lists(village)
    )
    language = load_language(ROOT, code)
    with use_language(language):
        sentence = totals_sentence(resource, totals_of_closed(resource))
    seal = commitment_text(resource.private_list.commitment, "en", resource.item.schema)
    files = site(sentence) | {FILE: seal.encode()}

    assert "  amount: " in seal
    assert list(verify_commitments(files.get, sorted(files), [], language)) == []


def lists_of(root: Path) -> list[str | None]:
    config = load_config(root)
    reader = PackageReader(config)
    findings = [
        finding for village in walk_county(config).villages for finding in verify_lists(reader, village)
    ]
    return [None if finding is None else f"{finding.place.file} {finding.code}" for finding in findings]


def test_a_list_that_is_still_held_must_be_the_one_that_was_sealed(tmp_path: Path):
    root = county_at(tmp_path)
    assert lists_of(root) == [None]

    changed(root, LIST, ("150.00", "105.00"))

    assert lists_of(root) == [f"{LIST} seal-stale"]


def test_verify_asks_nothing_more_of_a_list_that_is_gone(tmp_path: Path):
    root = county_at(tmp_path)
    (root / LIST).unlink()

    assert lists_of(root) == []
