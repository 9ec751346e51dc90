"""A number that was committed is taken out of the whole history."""

from __future__ import annotations

from pathlib import Path

import pytest

from generator.privacy.purge.purge_record import read_purge_record
from generator.privacy.purge.value_patterns import REMOVED
from tests.support.git.repositories import Repo
from tests.support.privacy import files
from tests.support.privacy.purging import DONE, PERSON, PHONE, leaked, run


@pytest.fixture
def repository(tmp_path: Path) -> Repo:
    return leaked(tmp_path / "county")


def test_without_yes_it_explains_and_changes_nothing(repository: Repo):
    before = repository.git("for-each-ref"), repository.stored()
    first, second = (repository.git("rev-parse", "--short=7", ref) for ref in ("HEAD~1", "HEAD"))

    done = run(repository)

    assert done.exit_code == 0
    for words in (
        *("1 个文件、1 条提交说明，由 2 个提交写入", f"content/a.csv（提交 {first}）", second, REMOVED),
        *("什么也没有改", "purges/", "强制推送", "删掉旧的克隆", "复刻", "缓存", "告知当事人"),
    ):
        assert words in done.output, words
    assert PHONE not in done.output
    assert (repository.git("for-each-ref"), repository.stored()) == before


def test_the_value_may_come_from_a_file_outside_the_repository_one_a_line(repository: Repo, tmp_path: Path):
    repository.commit(content__b=f"乙,{PERSON}\n")
    listed = tmp_path / "values.txt"
    listed.write_text(f"\ufeff{PHONE}\r\n\r\n{PERSON}\r\n", encoding="utf-8")

    done = run(repository, "--value-from", listed, *DONE, given="")

    assert done.exit_code == 0, done.output
    assert not any(value.encode() in repository.stored() for value in (PHONE, PERSON))


def test_a_workbook_must_be_named_to_go_whole(repository: Repo):
    repository.write("台账.xlsx", files.workbook([["户主", "电话"], ["甲", PHONE]]))
    repository.commit()

    explained = run(repository)
    refused = run(repository, *DONE)
    done = run(repository, "--file", "台账.xlsx", "--ask", *DONE)

    assert explained.exit_code == 0
    assert "改不了其中的字" in explained.output
    assert refused.exit_code == 1
    assert "--file：台账.xlsx" in refused.output
    assert done.exit_code == 0, done.output
    assert not (repository.root / "台账.xlsx").exists()


def test_a_file_named_after_somebody_is_not_recorded_by_its_name(repository: Repo):
    repository.commit(**{f"照片__{PERSON}": "没有"})
    name = f"照片/{PERSON}.csv"

    refused = run(repository, "--file", name, *DONE, given="")
    done = run(repository, "--file", name, "--ask", *DONE, given=f"{PERSON}\n")

    assert refused.exit_code == 1
    assert PERSON not in refused.output
    assert done.exit_code == 0, done.output
    (path,) = (repository.root / "purges").glob("*.json")
    assert read_purge_record(path).removed == (f"照片/{REMOVED}.csv",)
    assert PERSON.encode() not in repository.stored()
