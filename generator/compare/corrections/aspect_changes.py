"""Compares the logged properties (aspects) of two versions of a page, and sums the change.

Aspects are name/value pairs such as ``state``, ``money`` (totals) and ``cells`` (a digest); see
``core.values.shown_records``. The "register" is a village's publications.csv. A list of persons is "unsealed"
while it has no commitment (a salted hash of its rows).

The aspect ``rules`` is a digest of what the schema and settings put on a page, and ``look`` a digest of the
custom templates that change it. Among a village's own aspects, ``setup`` is a digest of the county's
configuration, and ``village`` one of village.yaml.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from operator import sub

from generator.compare.corrections.correction_kinds import CorrectionKind
from generator.compare.corrections.register_aspects import is_register_changed, lost_declarations
from generator.core.values.display_holds import HOLD
from generator.core.values.page_rules import OPTIONAL, logged_rules
from generator.core.values.shown_records import (
    AMENDMENT,
    APART,
    BUILT_IN,
    CARRIES,
    CURRENCY,
    OWN_ITEMS,
    TEXT,
    UNSEALED,
    WHOLE,
    ShownState,
)
from generator.core.values.table import ZERO

Aspects = Mapping[str, str]
# The aspects that concern a record's rows in publications.csv; see ``register_aspects``.
OF_REGISTER = frozenset(("register", "posted", "until", "declared", "signed", "followed", HOLD))
# The aspects that depend on how the program reads a file.
READ_ASPECTS = frozenset(("money", "cells", "order", APART, TEXT, AMENDMENT))
# None stands for a record that the site does not have. A record that is shown in full has the state "".
_HIDDEN_STATES = (None, ShownState.HELD, ShownState.CUT, ShownState.MISSING, ShownState.ENDED)


def has_other_rules(before: Aspects, after: Aspects) -> bool:
    """Return whether a village's aspects show a change of the configuration or of its village.yaml."""
    return any(before.get(name) != after.get(name) for name in ("setup", "village"))


def has_upgraded_schema(item: str, before: Aspects, after: Aspects) -> bool:
    """Return whether a village's aspects show new built-in schemas, and that ``item`` has such a schema."""
    if BUILT_IN not in before or BUILT_IN not in after or before[BUILT_IN] == after[BUILT_IN]:
        return False
    return not any(item in aspects.get(OWN_ITEMS, "").split("/") for aspects in (before, after))


def can_file_explain_rules(record: tuple[Aspects, Aspects], village: tuple[Aspects, Aspects]) -> bool:
    """Return whether filling other optional columns can explain a change of a record's "rules" aspect.

    ``record`` and ``village`` are pairs of aspects: before and after.
    """
    is_broken_down = [OPTIONAL in aspects for aspects in village]
    if not any(is_broken_down):
        # Logs from before this aspect existed must keep showing the corrections that they published.
        return False
    if not all(is_broken_down):
        # One of the two entries lacks the aspect, so the log cannot prove that the schema changed.
        return True
    before, after = map(logged_rules, record, village)
    return before.has_same_schema(after)


def is_away(aspects: Aspects) -> bool:
    """Return whether a record is held back by an error or removed, so that its content is not logged."""
    return _state(aspects) in (None, ShownState.HELD)


def content_of(aspects: Aspects) -> Aspects:
    """Return the aspects that describe a record's content, without its state and posting details."""
    return {name: value for name, value in aspects.items() if name != "state" and name not in OF_REGISTER}


def changed_aspects(before: Aspects, after: Aspects, *, has_new_rules: bool) -> Iterator[str]:
    """Yield the names of the logged page properties (aspects) whose change counts as a correction."""
    was = _state(before)
    now = _state(after)
    # A list of persons appears and disappears on schedule with its display period. That is not a correction.
    is_scheduled_change = ShownState.CLOSED in (was, now) and not {was, now} & {ShownState.HELD, None}
    # A record that goes from held back to deleted, or the reverse, is off the site both times.
    if was != now and not is_scheduled_change and {was, now} != {ShownState.HELD, None}:
        yield "state"
    if not {was, now} & {ShownState.HELD, None}:
        yield from _changed_content(before, after, has_new_rules=has_new_rules)
    if before and after:
        if is_register_changed(before, after):
            yield "register"
        # A new row in publications.csv that declares a correction is reported elsewhere. Removing such a row
        # is reported here, because it would hide the correction.
        if lost_declarations(before, after):
            yield "declared"


def _changed_content(before: Aspects, after: Aspects, *, has_new_rules: bool) -> Iterator[str]:
    """Yield the names of the changed aspects that describe a record's rows, totals and appearance."""
    # The logged amounts are in yuan, so they cannot be compared across a change of currency.
    has_same_currency = before.get(CURRENCY) == after.get(CURRENCY)
    compared = ("money", "receipts", APART) if has_same_currency else (CURRENCY, "receipts")
    yield from (name for name in compared if before.get(name) != after.get(name))
    # These two aspects can also change after a program upgrade or an edit to another record. They count as a
    # correction only if the configuration changed.
    if has_new_rules:
        for name in ("rules", "look"):
            if before.get(name) != after.get(name):
                yield name
    # The log has a digest of the cells of a list of persons only while the list has no commitment (salted
    # hash). So the digests are not comparable if a commitment was added or removed.
    is_comparable = (UNSEALED in before) == (UNSEALED in after)
    if UNSEALED in after and not is_comparable:
        yield UNSEALED
    is_changed = is_comparable and before.get("cells") != after.get("cells")
    # Adding or removing a row also changes the digest of the row order. So a new order is reported only if
    # the totals are unchanged.
    has_same_totals = before.get("money") == after.get("money")
    if is_changed and (has_new_rules or UNSEALED in after):
        yield "cells"
    elif has_same_totals and "order" in before and "order" in after and before["order"] != after["order"]:
        yield "order"


def _state(aspects: Aspects) -> str | None:
    return aspects.get("state", "") if aspects else None


def kind_of(names: Sequence[str], before: Aspects, after: Aspects) -> CorrectionKind:
    """Return the kind of the correction in which the aspects ``names`` changed."""
    was = _state(before)
    now = _state(after)
    if "state" in names and ShownState.CUT not in (was, now):
        return CorrectionKind.REMOVED if now in _HIDDEN_STATES else CorrectionKind.RESTORED
    if "state" in names or "look" in names:
        return CorrectionKind.REMOVED if now in (None, ShownState.HELD) else CorrectionKind.LOOK
    if "rules" in names or ("cells" in names and UNSEALED not in after):
        return CorrectionKind.RULES
    return CorrectionKind.REGISTER if OF_REGISTER.issuperset(names) else CorrectionKind.CHANGED


def moved_totals(before: Aspects, after: Aspects, names: Sequence[str]) -> Decimal:
    """Return the change of the totals in yuan, or the full amount if the rows were taken off the site.

    ``names`` are the page properties that changed. The result is 0 if none of them concerns an amount.
    """
    if "state" in names and is_taken_off(before, after):
        return whole_amount(before) or totals_difference(before, {})
    if APART in names:
        return abs(apart_amount(after) - apart_amount(before))
    return totals_difference(before, after) if "money" in names else ZERO


def whole_amount(aspects: Aspects) -> Decimal:
    """Return the logged sum in yuan of all money in a table of balances; 0 for any other table."""
    return _amount(aspects.get(WHOLE, ""))


def apart_amount(aspects: Aspects) -> Decimal:
    """Return the amount in yuan that the village's own words keep out of income and expense."""
    return _amount(aspects.get(APART, "").partition("/")[0])


def carried_amount(aspects: Aspects) -> Decimal:
    """Return the amount in yuan that a table carries forward into the balances of later tables."""
    return _amount(aspects.get(CARRIES, "").partition("/")[0])


def _amount(text: str) -> Decimal:
    try:
        return Decimal(text)
    except ArithmeticError:
        return ZERO


def totals_difference(before: Aspects, after: Aspects) -> Decimal:
    """Return the sum of the absolute changes of income, expense and other amounts, in yuan."""
    return sum((abs(old - new) for old, new in zip(totals_in(before), totals_in(after), strict=True)), ZERO)


def unexplained_difference(
    change: tuple[Aspects, Aspects], causes: Sequence[tuple[Aspects, Aspects]]
) -> Decimal:
    """Return the part of a change of totals, in yuan, that the changes in ``causes`` do not explain.

    ``change`` and each cause are a pair of aspects: before and after.
    """
    moves = (map(sub, totals_in(after), totals_in(before)) for before, after in (change, *causes))
    return sum((abs(first_move - sum(others)) for first_move, *others in zip(*moves, strict=True)), ZERO)


def is_taken_off(before: Aspects, after: Aspects) -> bool:
    """Return whether a record's rows were on the site before and are hidden or removed now."""
    return _state(before) not in _HIDDEN_STATES and _state(after) in _HIDDEN_STATES


def totals_in(aspects: Aspects) -> tuple[Decimal, Decimal, Decimal]:
    """Return a page's logged totals of income, expense and other amounts; zeros if it has none."""
    try:
        # The aspect has three totals, as in "0/1000.00/0".
        income, expense, other = map(Decimal, aspects.get("money", "").split("/"))
    except (ValueError, ArithmeticError):
        return ZERO, ZERO, ZERO
    return income, expense, other
