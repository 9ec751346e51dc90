"""Corrections: what counts as one, against repositories whose every edit is known."""

from __future__ import annotations

import hashlib
from datetime import date
from pathlib import Path

import pytest

from generator.compare.corrections.correction_kinds import CorrectionKind
from generator.compare.corrections.record_corrections import (
    Correction,
    PublishedFile,
    corrections_of,
)
from generator.compare.versions.history_index import read_timeline
from generator.compare.versions.public_versions import PublicVersion
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.git.cat_file import BlobReader
from generator.read.record_path import parse_record_path
from tests.support.chinese_sample import chinese_sample
from tests.support.git.recording import Records

FOLDER = "content/dong/xi/finance"
JANUARY, FEBRUARY, MARCH = (f"{FOLDER}/2026-0{month}.csv" for month in (1, 2, 3))
HEAD = "序号,日期,凭证号,摘要,主体,账户,类别,收入,支出,结余,备注\n"
POSTED = {JANUARY: date(2026, 2, 10), FEBRUARY: date(2026, 3, 10), MARCH: date(2026, 4, 10)}


def ledger(opening: int, spent: int, *, label: str = "办公用品", note: str = "") -> str:
    """Return a ledger of an opening row and one expense."""
    return HEAD + (
        f"001,2026-01-01,,上月结转,村集体,银行,上月结转,,,{opening}.00,\n"
        f"002,2026-01-05,记-001,{label},村集体,银行,办公费,,{spent}.00,{opening - spent}.00,{note}\n"
    )


@pytest.fixture(scope="module")
def config() -> CountyConfig:
    return load_config(chinese_sample())


@pytest.fixture
def records(tmp_path: Path) -> Records:
    """Return a repository in which three months were committed before they were posted."""
    repository = Records(tmp_path)
    repository.write(JANUARY, ledger(1000, 380))
    repository.write(FEBRUARY, ledger(620, 20))
    repository.write(MARCH, ledger(600, 50))
    repository.commit("2026-02-01")
    return repository


def corrected(
    records: Records, config: CountyConfig, posted: dict[str, date] | None = None
) -> tuple[Correction, ...]:
    timeline = read_timeline(records.root / "content", "content")
    days = POSTED if posted is None else posted
    published = [
        PublishedFile(path, parse_record_path(path, config), timeline.of(path), day)
        for path, day in days.items()
    ]
    with BlobReader(records.root) as reader:
        return tuple(change for change in corrections_of(published, reader.read) if not change.only_carries)


def cells(correction: Correction) -> list[tuple[str, str, str]]:
    return [
        (cell.column, cell.before, cell.after)
        for table in correction.changes.tables
        for row in table.entered.changed
        for cell in row.cells
    ]


def test_a_change_before_posting_is_drafting(records: Records, config: CountyConfig):
    records.write(JANUARY, ledger(1000, 381))
    records.commit("2026-02-10")

    assert corrected(records, config) == ()


def test_a_change_after_posting_says_when_who_why_and_what(records: Records, config: CountyConfig):
    records.write(JANUARY, ledger(1000, 308))
    commit = records.commit("2026-02-20", "更正\n\n更正原因: 票据录入错误\n审核: 监委会\n编制: 会计\n")

    (correction,) = corrected(records, config)
    assert (correction.path, correction.day, correction.commit) == (JANUARY, date(2026, 2, 20), commit[:7])
    assert (correction.role, correction.reason, correction.reviewed) == ("会计", "票据录入错误", "监委会")
    assert cells(correction) == [("支出", "380.00", "308.00")]


def test_later_periods_that_only_carry_the_balance_are_counted_and_not_listed(
    records: Records, config: CountyConfig
):
    records.write(JANUARY, ledger(1000, 308))
    records.write(FEBRUARY, ledger(692, 20))
    records.write(MARCH, ledger(672, 50))
    records.commit("2026-05-01", "更正\n\n更正原因: 抄错\n")

    (correction,) = corrected(records, config)
    assert (correction.path, correction.chain.followed_by) == (JANUARY, 2)


def test_a_later_period_with_a_change_of_its_own_is_listed(records: Records, config: CountyConfig):
    records.write(JANUARY, ledger(1000, 308))
    records.write(FEBRUARY, ledger(692, 20, note="补记"))
    records.commit("2026-05-01")

    corrections = corrected(records, config)
    assert [(c.path, c.chain.followed_by) for c in corrections] == [(JANUARY, 1), (FEBRUARY, 0)]


def test_an_opening_that_moved_by_itself_is_listed(records: Records, config: CountyConfig):
    records.write(FEBRUARY, ledger(692, 20))
    records.commit("2026-05-01")

    (correction,) = corrected(records, config)
    assert correction.path == FEBRUARY
    assert cells(correction) == [("结余", "620.00", "692.00")]
    assert [effect.opening for table in correction.changes.tables for effect in table.entered.effects] == [72]


def test_the_first_version_counts_as_published_when_history_begins_after_posting(
    records: Records, config: CountyConfig
):
    records.write(JANUARY, ledger(1000, 308))
    records.commit("2026-02-20")

    (correction,) = corrected(records, config, {JANUARY: date(2025, 1, 1)})
    assert cells(correction) == [("支出", "380.00", "308.00")]


def test_a_file_that_changed_its_encoding_is_no_correction(records: Records, config: CountyConfig):
    records.write(JANUARY, ledger(1000, 380).replace("\n", "\r\n").encode("gb18030"))
    records.commit("2026-02-20")

    assert corrected(records, config) == ()


def test_a_broken_version_is_reported_and_the_others_work(records: Records, config: CountyConfig):
    records.write(JANUARY, ledger(1000, 380) + '"')
    records.commit("2026-02-20", "坏了")
    records.write(JANUARY, ledger(1000, 308))
    records.commit("2026-02-21", "好了")

    after, broken = corrected(records, config)
    assert broken.changes.unread == "after"
    assert cells(after) == [("支出", "380.00", "308.00")]


def test_keys_that_became_duplicates_in_one_version_are_refused_there(records: Records, config: CountyConfig):
    twice = ledger(1000, 380) + ledger(1000, 380).splitlines()[2] + "\n"
    records.write(JANUARY, twice)
    records.commit("2026-02-20")

    (correction,) = corrected(records, config)
    assert correction.changes.refusal is not None
    assert not correction.changes.unread


def test_a_file_taken_away_and_put_back_is_reported_as_such(records: Records, config: CountyConfig):
    (records.root / JANUARY).unlink()
    records.commit("2026-02-20", "撤下\n\n撤回原因: 重复\n")
    records.write(JANUARY, ledger(1000, 380))
    records.commit("2026-02-22")

    assert [(c.kind, c.reason) for c in corrected(records, config)] == [
        ("restored", ""),
        ("removed", "重复"),
    ]


def test_a_wrong_clock_makes_no_correction_a_draft(records: Records, config: CountyConfig):
    records.commit("2026-02-19")
    records.write(JANUARY, ledger(1000, 308))
    records.commit("2001-01-01")

    (correction,) = corrected(records, config)
    assert correction.day == date(2001, 1, 1)


def test_a_version_that_a_clone_lacks_is_reported_as_missing(records: Records, config: CountyConfig):
    records.write(JANUARY, ledger(1000, 308))
    records.commit("2026-02-20")
    timeline = read_timeline(records.root / "content", "content")
    published = PublishedFile(
        JANUARY, parse_record_path(JANUARY, config), timeline.of(JANUARY), POSTED[JANUARY]
    )
    last = timeline.of(JANUARY)[-1].blob

    with BlobReader(records.root) as reader:
        (correction,) = corrections_of([published], lambda blob: None if blob == last else reader.read(blob))
    assert correction.changes.unread == "after"


def test_a_correction_that_was_undone_keeps_who_made_each_and_why(records: Records, config: CountyConfig):
    day = date(2026, 2, 20)
    versions: list[PublicVersion] = []
    for number, (spent, reason) in enumerate(((380, "初稿"), (308, "抄错"), (380, "没有抄错")), start=1):
        content = ledger(1000, spent)
        records.write(JANUARY, content)
        records.commit(day.isoformat(), f"更正\n\n更正原因: {reason}\n")
        digest = hashlib.sha256(content.encode()).hexdigest()
        versions.append(PublicVersion(number, day, day, digest, JANUARY))
    timeline = read_timeline(records.root / "content", "content")
    subject = parse_record_path(JANUARY, config)
    file = PublishedFile(JANUARY, subject, timeline.of(JANUARY), None, public=versions)

    with BlobReader(records.root) as reader:
        corrections = corrections_of([file], reader.read)
    assert [(correction.role, correction.reason) for correction in corrections] == [
        ("报账员", "没有抄错"),
        ("报账员", "抄错"),
    ]


def test_a_removed_file_s_contents_are_known(records: Records, config: CountyConfig):
    (records.root / MARCH).unlink()
    records.commit("2026-04-20")

    (correction,) = corrected(records, config)
    assert not correction.changes
    assert [len(table.entered.removed) for table in correction.gone.tables] == [2]


def test_an_author_who_only_renamed_a_published_file_is_named(records: Records, config: CountyConfig):
    now, day = f"{FOLDER}/2026-01--main.csv", date(2026, 2, 20)
    digest = hashlib.sha256(ledger(1000, 380).encode()).hexdigest()
    records.git("mv", JANUARY, now)
    records.commit(day.isoformat(), "换名\n\n更正原因: 分账\n", author="会计")
    timeline = read_timeline(records.root / "content", "content")
    public = [PublicVersion(1, day, day, digest, JANUARY), PublicVersion(2, day, day, digest, now)]
    file = PublishedFile(now, parse_record_path(now, config), timeline.of(now), None, public=public)

    with BlobReader(records.root) as reader:
        (correction,) = corrections_of([file], reader.read)
    assert (correction.kind, correction.role, correction.reason) == (CorrectionKind.MOVED, "会计", "分账")
