"""Tells corrections from their followers: later periods that only carry a corrected balance forward."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from decimal import Decimal

from generator._internal.diff.file_diff import count_followers, effects_in, is_entered
from generator._internal.diff.manual_changes import with_typed_openings
from generator._internal.diff.text_table import ZERO
from generator._internal.formats.cells.units import money_factor
from generator._internal.history.corrections.correction_kinds import Correction, CorrectionKind
from generator._internal.model.period import read_stem


def without_followers(corrections: Iterable[Correction]) -> tuple[Correction, ...]:
    """Return ``corrections`` by day, newest first, without the periods that only carry on a balance."""
    found = list(corrections)
    groups: dict[tuple[str, str, str], list[Correction]] = {}
    for correction in found:
        groups.setdefault(_group(correction), []).append(correction)
    kept = [correction for group in groups.values() for correction in _first_of_series(group)]
    order = {(correction.path, _group(correction)): at for at, correction in enumerate(found)}
    kept.sort(key=lambda correction: (correction.path, order[correction.path, _group(correction)]))
    # The sort is stable: of one file the newest stays first, even where a clock was wrong.
    return tuple(sorted(kept, key=lambda correction: correction.since, reverse=True))


def _group(correction: Correction) -> tuple[str, str, str]:
    """Return a key shared by files of which one may carry on another's balance."""
    subject = correction.subject
    slug = read_stem(subject.stem)[1] if subject.item is not None else correction.path
    # What one publication changed belongs together, in however many commits it was made.
    origin = str(correction.after.line) if correction.after is not None else correction.commit
    return origin, subject.name, slug


def _first_of_series(group: list[Correction]) -> Iterator[Correction]:
    group.sort(key=lambda correction: correction.subject.stem)
    group = list(_with_opening_changes(group))
    counts = count_followers([correction.changes for correction in group])
    covered_until = -1
    for position, (correction, count) in enumerate(zip(group, counts, strict=True)):
        balances = effects_in(correction.changes)
        is_carried = (
            position and balances and not correction.opened and all(e.opening == e.closing for e in balances)
        )
        follows = position <= covered_until or (
            is_carried and correction.kind in (CorrectionKind.CHANGED, CorrectionKind.PUT_BACK)
        )
        if is_entered(correction.changes) or not follows:
            yield replace(correction, followed_by=count)
        covered_until = max(covered_until, position + count)


def _with_opening_changes(periods: Iterable[Correction]) -> Iterator[Correction]:
    """Yield each period's correction with how far its openings moved beyond what the earlier ones explain."""
    carried: dict[str, Decimal] = {}
    for correction in periods:
        unexplained = into_new_series = out_of_old_series = ZERO
        typed = set()
        for balance in effects_in(correction.changes):
            earlier = carried.get(balance.series, ZERO)
            if balance.opening:
                moved = (money_factor(balance.unit) or ZERO) * abs(balance.opening - earlier)
                unexplained += moved
                typed |= set() if earlier or balance.is_new else {balance.series}
                into_new_series += moved if balance.is_new else ZERO
                out_of_old_series += moved if balance.is_gone else ZERO
            carried[balance.series] = balance.closing + (ZERO if balance.opening else earlier)
        tables = tuple(
            replace(table, entered=with_typed_openings(table.entered, table.difference, typed))
            for table in correction.changes.tables
        )
        changes = replace(correction.changes, tables=tables)
        # What left one series for a new one, as where an account is renamed, moved once.
        yield replace(
            correction, changes=changes, opened=unexplained - min(into_new_series, out_of_old_series)
        )
