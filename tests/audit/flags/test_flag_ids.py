"""A flag keeps its id while rows move, says nothing personal, and costs no more in a long table."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest

from generator.audit.flags import find_flags
from generator.audit.flags.find_flags import village_flags
from generator.audit.flags.red_flag import RedFlag
from generator.check.cross_checks.village_books import Books
from generator.core.values.flag import Flag
from tests.support.counties import sample_config
from tests.support.flags.books import books_of, ledger

PIPES = "2026-03-10,买水管,维修养护,,1200.00"


class EveryPayment(RedFlag):
    name, needs, rule = "every-payment", ("finance",), "超过 {large_expense} 元"
    large_expense: Decimal = Decimal(1000)

    def find(self, books: Books) -> Iterator[Flag]:
        for entry in books.ledger.entries:
            if entry.amount > self.large_expense:
                yield self.flag([entry.row], entry.amount, f"「{entry.summary}」")


class OneSubject(EveryPayment):
    name = "one-subject"

    def find(self, books: Books) -> Iterator[Flag]:
        return (flag._replace(subject="同一件") for flag in super().find(books))


class Broken(EveryPayment):
    name = "broken"

    def find(self, books: Books) -> Iterator[Flag]:
        raise KeyError(books.ledger.entries[0].summary)


class OfPersons(EveryPayment):
    name, names_persons = "of-persons", True


class OfContracts(EveryPayment):
    name, needs = "of-contracts", ("finance", "contracts")


@pytest.fixture(autouse=True)
def only_these(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(find_flags, "RED_FLAGS", (Broken, EveryPayment, OneSubject, OfPersons, OfContracts))


def march(root: Path, *entries: str) -> Books:
    return books_of(root, ledger(*entries, start="2026-03", end="2026-03"))


def flags_of(root: Path, *entries: str) -> list[Flag]:
    return [flag for flag in village_flags(march(root, *entries)).flags if flag.name == "every-payment"]


def test_a_row_inserted_above_changes_neither_id_nor_digest(tmp_path: Path):
    (before,) = flags_of(tmp_path, PIPES)
    (after,) = flags_of(tmp_path, "2026-03-02,买纸,办公费,,30.00", PIPES)

    assert (before.rows[0].line, after.rows[0].line) == (3, 4)
    assert (after.id, after.digest) == (before.id, before.digest)


def test_a_changed_amount_keeps_the_id_and_changes_the_digest(tmp_path: Path):
    (before,), (after,) = flags_of(tmp_path, PIPES), flags_of(tmp_path, PIPES.replace("1200", "1300"))

    assert after.id == before.id
    assert after.digest != before.digest


def test_equal_rows_and_equal_subjects_get_ids_of_their_own(tmp_path: Path):
    assert len({flag.id for flag in village_flags(march(tmp_path, PIPES, PIPES, PIPES)).flags}) == 6


def test_a_name_with_an_illness_and_a_telephone_stay_out_of_message_and_cells(tmp_path: Path):
    phone = "139" + "0417" + "2846"
    entries = (
        "2026-03-10,慰问村民张建国,福利慰问,,1200.00,患癌症",
        f"2026-03-11,运费 电话{phone},办公费,,1100.00",
    )
    flags_text = repr(flags_of(tmp_path, *entries))

    assert "慰问" in flags_text
    assert "运费" in flags_text
    assert "张建国" not in flags_text
    assert phone not in flags_text


def test_a_flag_on_a_list_gives_no_name_and_nothing_to_guess_one_by(tmp_path: Path):
    rows = "编号,组,户主,数量,单位,标准,金额,备注\n001,一组,田大有,5.00,亩,110.00,550.00,田二有的哥哥\n"
    name = "subsidy/2026Q1--farmland.csv"
    files = ledger("2026-03-10,付田大有工钱,维修养护,,1200.00", start="2026-03", end="2026-03")

    def flag_with(salt: str, person: str = "田大有") -> Flag:
        read = books_of(tmp_path, files, private={name: rows.replace("田大有", person)})
        resources = tuple(
            replace(r, private_list=r.private_list._replace(salt=salt), findings=())
            if r.item.is_private
            else r
            for r in read.package.resources
        )
        books = Books(replace(read.package, resources=resources), read.config, read.as_of)
        flagged_rows = [books.rows("subsidy")[0], books.ledger.entries[0].row]
        return EveryPayment().flag(flagged_rows, None, f"{person}在名单上", subject=person)

    flag, other = flag_with("a" * 64), flag_with("b" * 64)

    assert "田" not in repr(flag)
    assert ("金额", "550.00") in flag.rows[0].cells
    assert flag.id == other.id == flag_with("", "李小四").id
    assert flag.digest != other.digest


def test_a_red_flag_that_cannot_run_says_why_and_stops_no_other(tmp_path: Path):
    flag_report = village_flags(march(tmp_path, PIPES))

    assert {note.name: note.reason for note in flag_report.not_compared if "财务收支" not in note.lacks} == {
        "broken": "程序出错，这一条没有比对",
        "of-persons": "这里没有不公开的目录，涉及个人的不比对",
        "of-contracts": "没有承包租赁合同，没有比对",
    }
    assert len(flag_report.flags) == 2
    assert "KeyError" in flag_report.failures[0]
    assert "买水管" not in flag_report.failures[0]


def test_a_field_takes_the_county_s_threshold_and_says_whose_it_is(tmp_path: Path):
    with_lines, without = sample_config(), march(tmp_path).config

    assert EveryPayment.of(with_lines).stated_rule == "超过 5000 元"
    assert EveryPayment.of(without).stated_rule == "超过 1000 元"
    assert [RedFlag.whose("large_expense", variant) for variant in (with_lines, without)] == [
        "县里定的",
        "程序的默认值",
    ]
