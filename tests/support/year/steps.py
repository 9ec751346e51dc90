"""The steps of a village's year, drawn from a seed without running anything."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from enum import StrEnum, auto
from itertools import product
from random import Random

from tests.support.year.ledgers import FORMS, VILLAGES, Entry, Ledger, Month

MASK = "某某"
_PLACES = ("东湾", "西坡", "南坝", "北沟", "河口", "后山", "桥头", "竹林")
_PURPOSES = ("水渠清淤款", "垃圾清运费", "路灯电费", "树苗款", "场地租金", "砂石运费", "围栏材料款")
_REASONS = ("金额抄错了", "对账时发现", "票据看错了", "监委会指出", "会计复核过", "村民问起")
_PUBLICATIONS = 4

Changes = dict[Month, Ledger | None]


class Kind(StrEnum):
    MONTH_WITH_OPENING = auto()
    MONTH_WITHOUT_OPENING = auto()
    CORRECT = auto()
    RETYPE_OPENING = auto()
    TYPO = auto()
    MEND = auto()
    MASK_WITH_TYPO = auto()
    RESAVE = auto()
    DELETE = auto()
    REVERT = auto()
    MOVE = auto()
    BRANCH = auto()
    MERGE = auto()
    CARRY = auto()
    PUBLISH = auto()


@dataclass(frozen=True)
class Step:
    """What is done on ``day``, and the files that it leaves; ``undoes`` is the index of a reverted step."""

    kind: Kind
    day: date
    changes: Changes = field(default_factory=dict)
    reason: str = ""
    undoes: int | None = None
    masked: str = ""

    def __str__(self) -> str:
        files = [
            f"{month} {ledger.opening} {' '.join(f'{entry.amount:+}' for entry in ledger.entries)}"
            if ledger
            else f"{month} gone"
            for month, ledger in self.changes.items()
        ]
        return f"{self.day} {self.kind} {'; '.join(files)} {self.reason}"


def plan_year(seed: int) -> list[Step]:
    """Return twelve months, with a publication on either side of a New Year's Day."""
    return _Clerk(seed).live()


class _Clerk:
    """Each action adds its steps, or none where no file allows it."""

    def __init__(self, seed: int) -> None:
        self._random = Random(seed)
        self._purposes = self._shuffled(_PLACES, _PURPOSES)
        self._names = self._shuffled("冉牟谭向", ("启槐", "秀芸", "德岚", "茂椿"))
        self._reasons = self._shuffled(_PLACES, _REASONS)
        self._month = Month(VILLAGES[0], date(2025, self._random.randint(3, 8), 1))
        self._writes_opening = self._random.choice((0.2, 0.6, 0.9))
        self._files: dict[Month, Ledger] = {}
        self._steps: list[Step] = []
        self._removals: dict[Month, str] = {}
        self._replaced: list[Changes] = []

    def live(self) -> list[Step]:
        repairs = (self._carry, self._revert, self._mend)
        actions = (
            *(self._correct, self._correct, self._retype_opening, self._typo, self._typo, self._mask),
            *(self._resave, self._delete, self._move, self._branch_and_merge, *repairs),
        )
        published = {2, 11, *self._random.sample(range(3, 11), _PUBLICATIONS - 2)}
        for index in range(12):
            self._new_month()
            if index in published:
                # She first sees to some of what the last publication showed to be wrong.
                count = 1 if index == min(published) else 4
                for action in self._random.sample(repairs, 2) + self._random.choices(actions, k=count):
                    action()
                self._add(Kind.PUBLISH, {})
        return self._steps

    def _new_month(self) -> None:
        month, self._month = self._month, self._month.after
        days = sorted(self._random.sample(range(2, 29), 3))
        entries = (
            Entry(days[0], next(self._purposes), self._amount()),
            Entry(days[1], next(self._purposes), -self._amount()),
            Entry(days[2], next(self._purposes), -self._amount(), next(self._names)),
        )
        if self._steps and self._random.random() > self._writes_opening:
            self._add(Kind.MONTH_WITHOUT_OPENING, {month: Ledger(None, entries)})
            return
        closing = self._random.choice((self._written_closing, self._carried_closing))(month.before)
        self._add(Kind.MONTH_WITH_OPENING, {month: Ledger(closing or 90_000 + self._amount(), entries)})

    def _correct(self) -> None:
        for month, ledger in self._pick():
            reason, index = next(self._reasons), self._random.randrange(3)
            self._add(Kind.CORRECT, {month: _corrected(ledger, index, self._amount(), reason)}, reason)

    def _retype_opening(self) -> None:
        for month, ledger in self._pick(lambda ledger: ledger.opening is not None):
            reason = next(self._reasons)
            reasons = ledger.opening_reasons | {reason}
            new = replace(ledger, opening=ledger.opening + self._amount(), opening_reasons=reasons)
            self._add(Kind.RETYPE_OPENING, {month: new}, reason)

    def _typo(self) -> None:
        for month, ledger in self._pick(lambda ledger: not ledger.has_typo):
            self._add(Kind.TYPO, {month: replace(ledger, has_typo=True)})

    def _mend(self) -> None:
        for month, ledger in self._pick(lambda ledger: ledger.has_typo):
            self._add(Kind.MEND, {month: replace(ledger, has_typo=False)})

    def _mask(self) -> None:
        for month, ledger in self._pick(lambda ledger: ledger.entries[-1].payee != MASK):
            *others, named = ledger.entries
            new = replace(ledger, entries=(*others, named._replace(payee=MASK)), has_typo=True)
            self._add(Kind.MASK_WITH_TYPO, {month: new}, masked=named.payee)

    def _resave(self) -> None:
        for month, ledger in self._pick():
            form = self._random.choice([form for form in FORMS if form != ledger.form])
            self._add(Kind.RESAVE, {month: replace(ledger, form=form)})

    def _delete(self) -> None:
        for month, _ledger in self._pick():
            self._add(Kind.DELETE, {month: None}, self._why_gone(month))

    def _move(self) -> None:
        for month, ledger in self._pick():
            target = month._replace(village=VILLAGES[month.village == VILLAGES[0]])
            self._add(Kind.MOVE, {month: None, target: ledger}, self._why_gone(month))

    def _why_gone(self, month: Month) -> str:
        """Return one reason for each file: the log cannot tell which of a day's deletions it published."""
        return self._removals.setdefault(month, next(self._reasons))

    def _revert(self) -> None:
        """Undo a step whose files nobody has touched since, so that git meets no conflict."""
        kinds = (Kind.CORRECT, Kind.RETYPE_OPENING, Kind.TYPO, Kind.DELETE, Kind.MOVE, Kind.CARRY)
        last = {month: index for index, step in enumerate(self._steps) for month in step.changes}
        indexes = [
            index
            for index, step in enumerate(self._steps)
            if step.kind in kinds and all(last[month] == index for month in step.changes)
        ]
        if indexes:
            index = self._random.choice(indexes)
            self._add(Kind.REVERT, self._replaced[index], undoes=index)

    def _branch_and_merge(self) -> None:
        """Let two clerks correct one file; git merges no UTF-16, and no neighbouring lines."""
        for month, ledger in self._pick(lambda ledger: ledger.form[0] != "utf-16"):
            hers, his, amount = next(self._reasons), next(self._reasons), self._amount()
            on_main = _corrected(ledger, 0, self._amount(), his)
            self._add(Kind.BRANCH, {month: _corrected(ledger, 2, amount, hers)}, hers)
            self._add(Kind.CORRECT, {month: on_main}, his)
            self._add(Kind.MERGE, {month: _corrected(on_main, 2, amount, hers)})

    def _carry(self) -> None:
        """Mend every typo, then bring the written openings up to date."""
        behind = {
            month: closing
            for month, ledger in self._files.items()
            if (closing := self._carried_closing(month.before)) and ledger.opening not in (None, closing)
        }
        if not behind:
            return
        while any(ledger.has_typo for ledger in self._files.values()):
            self._mend()
        self._add(Kind.CARRY, {month: self._opened_with(month, behind[month]) for month in behind})

    def _opened_with(self, month: Month, opening: Decimal) -> Ledger:
        """Return the file with another opening; a return to an earlier version undoes the reasons since."""
        new = replace(self._files[month], opening=opening)
        versions = (step.changes.get(month) for step in reversed(self._steps))
        return next((old for old in versions if old and old.saved(month) == new.saved(month)), new)

    def _written_closing(self, month: Month) -> Decimal | None:
        ledger = self._files.get(month)
        opening = ledger and (ledger.opening or self._written_closing(month.before))
        return opening and opening + ledger.net

    def _carried_closing(self, month: Month) -> Decimal | None:
        ledger = self._files.get(month)
        opening = ledger and (self._carried_closing(month.before) or ledger.opening)
        return opening and opening + ledger.net

    def _pick(self, fits: Callable[[Ledger], bool] = bool) -> list[tuple[Month, Ledger]]:
        """Return one file that fits, if any; old ones are likelier, since more hangs on them."""
        candidates = [(month, ledger) for month, ledger in self._files.items() if fits(ledger)]
        ages = [(self._month.start - month.start).days for month, _ledger in candidates]
        return self._random.choices(candidates, ages) if candidates else []

    def _add(self, kind: Kind, changes: Changes, reason: str = "", **more: int | str) -> None:
        self._steps.append(Step(kind, self._month.start.replace(day=10), changes, reason, **more))
        self._replaced.append({month: self._files.get(month) for month in changes})
        self._files = {month: ledger for month, ledger in (self._files | changes).items() if ledger}

    def _amount(self) -> Decimal:
        return Decimal(self._random.randrange(10_000, 300_000)).scaleb(-2)

    def _shuffled(self, *parts: Sequence[str]) -> Iterator[str]:
        words = list(map("".join, product(*parts)))
        return iter(self._random.sample(words, len(words)))


def _corrected(ledger: Ledger, index: int, amount: Decimal, reason: str) -> Ledger:
    entries = list(ledger.entries)
    entries[index] = entries[index]._replace(amount=amount.copy_sign(entries[index].amount))
    return replace(ledger, entries=tuple(entries), reasons=ledger.reasons | {reason})
