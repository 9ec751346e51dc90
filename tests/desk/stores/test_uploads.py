"""Works: what was begun is kept whole, for thirty days, and never overwritten by who came late."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from generator.core.values.receipt import Receipt
from generator.desk.stores.uploads import (
    KEPT_DAYS,
    EditConflictError,
    TableHints,
    Upload,
    UploadNotFoundError,
    UploadStore,
)
from generator.importer.receipts.receipt_changes import ReceiptChange
from tests.support.desk.clerks import NOW


@pytest.fixture
def works(tmp_path: Path) -> UploadStore:
    return UploadStore(tmp_path / "works")


def begun(works: UploadStore) -> Upload:
    return works.begin([("账.csv", b"1"), ("账.csv", b"2")], TableHints(village="qingshi"), NOW)


def test_a_work_comes_back_as_it_was_kept(works: UploadStore):
    work = replace(
        begun(works),
        sheets={("账.csv", "账"): TableHints("qingshi", "finance", "2026-10", "")},
        edits={("账.csv", "账", "H4"): "3000"},
        columns={"票子": "凭证号"},
        values={("类别", "修补"): "维修养护"},
        constants={"主体": "村集体"},
        given_up=("content/x.csv",),
        form={"role": "报账员"},
    )

    assert works.load(works.save(work).key) == replace(work, version=2)
    assert works.contents(work) == [("账.csv", b"1"), ("账(2).csv", b"2")]


def test_a_late_writer_overwrites_nothing(works: UploadStore):
    work = begun(works)
    works.save(replace(work, form={"role": "甲"}))

    with pytest.raises(EditConflictError) as caught:
        works.save(replace(work, form={"role": "乙"}))

    assert caught.value.current.form == {"role": "甲"}
    assert works.load(work.key).form == {"role": "甲"}


def test_a_target_s_first_content_is_remembered(works: UploadStore):
    work = works.note_seen(begun(works), {"content/x.csv": "first"})
    work = works.note_seen(work, {"content/x.csv": "later", "content/y.csv": ""})

    assert work.seen == {"content/x.csv": "first", "content/y.csv": ""}
    assert works.load(work.key).version == 1


def test_after_thirty_days_a_work_and_its_files_are_gone(works: UploadStore, tmp_path: Path):
    work = begun(works)

    assert list(works.listed(NOW + timedelta(days=KEPT_DAYS))) == [work]
    assert list(works.listed(NOW + timedelta(days=KEPT_DAYS, seconds=1))) == []
    assert list((tmp_path / "works").iterdir()) == []


@pytest.mark.parametrize("key", ["", "..", "../../etc", "0123456789ABCDEF", "0123456789abcdef", "x" * 16])
def test_only_uploads_that_were_begun_exist(works: UploadStore, key: str):
    with pytest.raises(UploadNotFoundError):
        works.load(key)
    works.drop(key)


def test_a_state_that_was_damaged_is_no_work_and_no_crash(works: UploadStore, tmp_path: Path):
    work = begun(works)
    (tmp_path / "works" / work.key / "work.json").write_text('{"version": 1', encoding="utf-8")

    with pytest.raises(UploadNotFoundError):
        works.load(work.key)
    assert list(works.listed(NOW)) == []


def receipt_of(row: str, caption: str = "发票", *, is_taken: bool = False) -> ReceiptChange:
    return ReceiptChange("content/x.csv", (row,), ("修水渠",), Receipt(caption, "4d" * 32), is_taken)


def test_receipts_add_up_with_whatever_else_is_done_and_the_last_word_on_each_counts(works: UploadStore):
    work = begun(works)
    works.put_receipts(work.key, [receipt_of("001"), receipt_of("002")])
    saved = works.save(replace(work, form={"role": "甲"}))
    works.put_receipts(work.key, [receipt_of("001", is_taken=True)])

    kept = works.load(work.key)

    assert saved.receipts == (receipt_of("001"), receipt_of("002"))
    assert kept == replace(saved, receipts=(receipt_of("002"), receipt_of("001", is_taken=True)))


def test_a_work_that_an_older_desk_kept_is_still_read(works: UploadStore, tmp_path: Path):
    work = begun(works)
    path = tmp_path / "works" / work.key / "work.json"
    facts = {"version": 1, "begun": NOW.isoformat(), "files": work.files, "says": ["qingshi", "", "", ""]}
    facts |= {key: [] for key in ("sheets", "mends", "values", "given_up")}
    facts |= {key: {} for key in ("columns", "constants", "seen", "form")}
    path.write_text(json.dumps(facts), encoding="utf-8")

    assert works.load(work.key) == work
