"""Every command that changes a ledger leaves the file that its clerk would have saved for the new facts."""

from __future__ import annotations

from dataclasses import replace
from decimal import Decimal
from pathlib import Path
from random import Random

import pytest

from tests.support.clerks_ledgers import Ledger, corrected, random_habits, random_ledger
from tests.support.cli import cunwu
from tests.support.receipts import county_with_store, photograph

pytestmark = pytest.mark.slow

# The form and the language of the ledgers, by seed.
SEEDS = {0: ("csv", "zh"), 1: ("csv", "en"), 3: ("flow", "en"), 4: ("block", "zh")}


class Books:
    """A village's January and February, as one clerk saved them."""

    def __init__(self, folder: Path, seed: int) -> None:
        self.random = Random(seed)
        form, language = SEEDS[seed]
        habits = random_habits(self.random, language, form)
        self.january = random_ledger(self.random, habits, 1, Decimal(52000))
        self.february = random_ledger(self.random, habits, 2, self.january.closing)
        self.root = county_with_store(folder / "county")
        if language == "en":
            settings = self.root / "site_config/county.yaml"
            settings.write_text(settings.read_text("utf-8") + "language: en\n", "utf-8")
        self._folder = self.root / "content/dong/xi/finance"
        for path in self._folder.iterdir():
            path.unlink()
        self.save(self.january)
        self.save(self.february)

    def save(self, ledger: Ledger) -> None:
        (self._folder / ledger.name).write_bytes(ledger.content())

    def stored(self, ledger: Ledger) -> bytes:
        return (self._folder / ledger.name).read_bytes()

    def run(self, *arguments: str | Path) -> None:
        done = cunwu(*arguments, "--root", self.root)
        assert done.returncode == 0, done.stdout + done.stderr


def in_month(period: str) -> tuple[str, ...]:
    return ("--village", "xi", "--item", "finance", "--period", period)


@pytest.mark.parametrize("seed", SEEDS)
def test_attaching_adds_only_the_receipt(tmp_path: Path, seed: int):
    books = Books(tmp_path, seed)
    ledger = books.february
    (tmp_path / "receipt.jpg").write_bytes(photograph())
    row = ("--row", f"{books.random.randrange(2, 6):03}", "--caption", "Receipt", "--looked-at")

    books.run("attach", tmp_path / "receipt.jpg", *in_month("2026-02"), *row)

    assert books.stored(ledger).count(b"Receipt") == 1
    assert ledger.without_added_columns(books.stored(ledger)) == ledger.text()


@pytest.mark.parametrize("seed", SEEDS)
def test_replacing_changes_only_the_corrected_rows_and_what_follows(tmp_path: Path, seed: int):
    books = Books(tmp_path, seed)
    january = corrected(books.random, books.january)
    (tmp_path / "sheet.csv").write_bytes(january.as_sheet())

    books.run("import", tmp_path / "sheet.csv", *in_month("2026-01"), "--replace")

    assert january.without_added_columns(books.stored(january)) == january.text()
    assert books.stored(books.february) == replace(books.february, opening=january.closing).content()


@pytest.mark.parametrize("seed", SEEDS)
def test_carrying_changes_only_the_balances(tmp_path: Path, seed: int):
    books = Books(tmp_path, seed)
    january = corrected(books.random, books.january)
    books.save(january)

    books.run("carry", "xi", "--yes")

    assert books.stored(january) == january.content()
    assert books.stored(books.february) == replace(books.february, opening=january.closing).content()


@pytest.mark.parametrize("seed", SEEDS)
def test_fixing_leaves_a_file_that_git_does_not_have(tmp_path: Path, seed: int):
    books = Books(tmp_path, seed)
    # Extra cells are a finding, and a file with a finding is never rewritten.
    ledger = replace(
        books.january, entries=tuple(replace(entry, mark=None) for entry in books.january.entries)
    )
    books.save(ledger)

    cunwu("check", "--fix", "--root", books.root)

    assert books.stored(ledger) == ledger.content()
    assert books.stored(books.february) == books.february.content()
