"""The ways in which a clerk refiles published ledgers after the year, changing a payment each time."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import replace
from decimal import Decimal
from random import Random
from typing import NamedTuple

from tests.support.year.ledgers import VILLAGES, Entry, Ledger, Month
from tests.support.year.steps import MASK


class Refiling(NamedTuple):
    """One commit: the new content by path (None deletes the file), and the texts that it takes out.

    ``continued`` are the deleted files whose months the new files cover, in the same village and item.
    """

    name: str
    files: dict[str, bytes | None]
    removed: frozenset[str] = frozenset()
    continued: tuple[str, ...] = ()


def plan_refilings(seed: int, files: Mapping[Month, Ledger]) -> list[list[Refiling]]:
    """Return the commits of two publications. Each way gets a ledger of its own, as long as there is one."""
    random = Random(seed)
    ledgers = {month: Ledger(ledger.opening, ledger.entries) for month, ledger in sorted(files.items())}
    quarters = Counter(map(_quarter, ledgers))
    quarter = random.choice([name for name, count in quarters.items() if count > 1])
    steps = [_join({month: ledgers.pop(month) for month in list(ledgers) if _quarter(month) == quarter})]
    (month, ledger), *others = random.sample(list(ledgers.items()), len(ledgers))
    correction = Refiling("correct", {month.file: _lowered(ledger).saved(month)})
    deletion = Refiling("delete after a correction", {month.file: None}, frozenset(ledger.texts))
    ways = random.sample(WAYS, len(WAYS))
    steps += (way(*other) for way, other in zip(ways, others, strict=False))
    random.shuffle(steps)
    return [[correction, *steps[::2]], [deletion, *steps[1::2]]]


def _other_period(month: Month, ledger: Ledger) -> Refiling:
    earlier = month._replace(start=month.start.replace(year=month.start.year - 1))
    return Refiling("other period", {month.file: None, earlier.file: _lowered(ledger).saved(earlier)})


def _other_suffix(month: Month, ledger: Ledger) -> Refiling:
    files = {month.file: None, _part(month, 2): _continuing(ledger).saved(month)}
    return Refiling("other suffix", files, continued=(month.file,))


def _other_village(month: Month, ledger: Ledger) -> Refiling:
    target = month._replace(village=VILLAGES[month.village == VILLAGES[0]])
    return Refiling("other village", {month.file: None, target.file: _lowered(ledger).saved(target)})


def _other_item(month: Month, ledger: Ledger) -> Refiling:
    path = f"content/qingxi/{month.village}/community_fund/{month.start.year}.csv"
    rows = "".join(_fund_rows(month, _lowered(ledger).entries))
    return Refiling("other item", {month.file: None, path: rows.encode()})


def _fund_rows(month: Month, entries: tuple[Entry, ...]) -> Iterator[str]:
    yield "日期,基金,摘要,类别,捐入,支出,结余\n"
    yield f"{month.start},村基金,上年结转,上年结转,,,90000.00\n"
    for entry in entries:
        sides = f"{entry.amount}," if entry.amount > 0 else f",{-entry.amount}"
        yield f"{month.start.replace(day=entry.day)},村基金,{entry.text},其他,{sides},\n"


def _split(month: Month, ledger: Ledger) -> Refiling:
    entries = _lowered(ledger).entries
    first = Ledger(None, entries[:2]).saved(month)
    second = Ledger(None, entries[2:]).saved(month)
    files = {month.file: None, _part(month, 3): first, _part(month, 4): second}
    return Refiling("split", files, continued=(month.file,))


def _join(ledgers: Mapping[Month, Ledger]) -> Refiling:
    first, *later = sorted(ledgers, key=lambda month: month.start)
    joined = _continuing(ledgers[first]).saved(first)
    for month in later:
        joined += Ledger(None, ledgers[month].entries).saved(month).partition(b"\n")[2]
    path = first.file.replace(first.stem, _quarter(first))
    files = {month.file: None for month in ledgers} | {path: joined}
    continued = tuple(month.file for month in ledgers if month.village == first.village)
    return Refiling("join", files, continued=continued)


def _quarter(month: Month) -> str:
    return f"{month.start.year}Q{(month.start.month + 2) // 3}"


def _mask(month: Month, ledger: Ledger) -> Refiling:
    *others, named = _lowered(ledger).entries
    masked = Ledger(None, (*others, named._replace(payee=MASK)))
    files = {month.file: None, _part(month, 5): masked.saved(month)}
    return Refiling("mask while refiling", files, frozenset({named.payee} - {MASK}), continued=(month.file,))


def _part(month: Month, number: int) -> str:
    return month.file.replace(".csv", f"--{number}.csv")


def _continuing(ledger: Ledger) -> Ledger:
    """Return a changed ledger without its opening, which a change of the month before would make wrong."""
    return Ledger(None, _lowered(ledger).entries)


def _lowered(ledger: Ledger) -> Ledger:
    income, payment, last = ledger.entries
    return replace(ledger, entries=(income, payment._replace(amount=payment.amount + Decimal(50)), last))


WAYS = (_other_period, _other_suffix, _other_village, _other_item, _split, _mask)
