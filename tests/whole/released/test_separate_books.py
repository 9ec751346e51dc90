"""Two unnamed books that version 0.7.0 published keep their figures and a doubt until that is answered."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import pytest

from generator.check.kept_versions import tables_as_shown
from generator.core.config.county_config import load_config
from generator.core.values.resource import Resource
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.render.answers.remarks.doubts import record_doubts
from tests.support.git.released_counties import unpack_county

HEAD = "date,description,income,expense\n"


@pytest.fixture
def root(tmp_path: Path) -> Path:
    return unpack_county("29364e62a-english", tmp_path).root


def ledgers(root: Path, slug: str = "elm") -> dict[str, Resource]:
    config = load_config(root)
    [village] = (village for village in walk_county(config).villages if village.slug == slug)
    package = tables_as_shown(PackageReader(config).read_package(village), config, date(2026, 12, 5))
    return {ledger.stem: ledger for ledger in package.of_item("finance") if ledger.stem >= "2026-10"}


def outcome(root: Path) -> dict[str, tuple[int, bool, list[str]]]:
    """Return each ledger's last balance, whether it is in doubt, and the codes of its errors."""
    return {
        stem: (
            ledger.table.column("结余")[-1],
            any("2026-10--2" in str(doubt) or "2026-11--2" in str(doubt) for doubt in record_doubts(ledger)),
            [finding.code for finding in ledger.waiting or ledger.findings if finding.is_error],
        )
        for stem, ledger in ledgers(root).items()
    }


def edit(root: Path, stem: str, *changes: tuple[str, str]) -> None:
    path = root / f"content/east/elm/finance/{stem}.csv"
    text = path.read_text("utf-8")
    for old, new in changes:
        text = text.replace(old, new)
    path.write_text(text, "utf-8")


def test_the_second_book_keeps_its_balance_and_has_the_doubt(root: Path):
    assert outcome(root) == {"2026-10": (56800, False, []), "2026-10--2": (52150, True, [])}


def test_the_first_book_can_be_corrected(root: Path):
    edit(root, "2026-10", ("3200", "3100"), ("56800", "56900"))

    assert outcome(root) == {"2026-10": (56900, False, []), "2026-10--2": (52150, True, [])}


def test_both_books_can_be_continued(root: Path):
    finance = root / "content/east/elm/finance"
    (finance / "2026-11.csv").write_text(f"{HEAD}2026-11-03,Paper,,20\n", "utf-8")
    (finance / "2026-11--2.csv").write_text(f"{HEAD}2026-11-09,Bulbs,,50\n", "utf-8")

    result = outcome(root)

    assert (result["2026-11"], result["2026-11--2"]) == ((56780, False, []), (52100, True, []))


def test_an_edit_of_the_second_book_waits_for_the_answer(root: Path):
    edit(root, "2026-10--2", ("300", "310"))

    assert outcome(root)["2026-10--2"] == (52150, True, ["continuity"])


def test_deleting_the_second_opening_joins_the_files(root: Path):
    edit(root, "2026-10--2", ("2026-10-01,Opening balance,52000,\n", ""))

    assert outcome(root) == {"2026-10": (56800, False, []), "2026-10--2": (56950, False, [])}


def test_a_payment_that_was_taken_from_the_wrong_numbered_account_has_a_doubt(root: Path):
    october = ledgers(root, "ash")["2026-10"]

    assert [finding.code for finding in october.findings] == ["shown-error", "balance-missing"]
