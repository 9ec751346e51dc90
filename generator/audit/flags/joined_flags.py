"""Lists one flag where several rules ask about the same rows and money."""

from __future__ import annotations

from collections.abc import Sequence

from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS
from generator.core.values.flag import Flag, FlaggedRow

# The rules on payments for which no fitting meeting is found.
_UNDECIDED = ("no-meeting-named", "meeting-not-on-record", "meeting-on-other-matter")
_PAID_TOO_MUCH = ("project-overpaid", "invoice-overused", "receipt-twice")
_ON_CHANGES = {
    kind.name: tuple(greater_kind.name for greater_kind in kind.yields_to) for kind in CORRECTION_FLAGS
}
# Maps a red flag to those into which its flags may be merged. Every rule runs independently of the others.
_JOINS = {
    "no-receipt": _UNDECIDED,
    "round-sum": ("split-spending", *_UNDECIDED),
    "paid-twice": _PAID_TOO_MUCH,
    "paid-again": _PAID_TOO_MUCH,
    "receipt-twice": ("invoice-overused",),
    "invoice-short": ("invoice-overused",),
    "only-in-ledger": ("only-at-bank",),
    "festival-payouts": ("hospitality",),
    "open-advance": ("officer-debtor",),
    "officer-builder": ("officer-debtor", "festival-payouts"),
    "large-area": ("collective-field-area",),
    **_ON_CHANGES,
}


def joined_flags(flags: Sequence[Flag]) -> list[Flag]:
    """Return ``flags``, merging each flag that another covers into the details of that other flag."""
    kept = dict(enumerate(flags))
    by_name = dict[str, list[int]]()
    by_row: dict[tuple[str, FlaggedRow], list[int]] = {}
    for index, flag in kept.items():
        by_name.setdefault(flag.name, []).append(index)
        for row in flag.rows:
            by_row.setdefault((flag.name, row), []).append(index)
    for lesser, greater in _JOINS.items():
        for index in by_name.get(lesser, ()):
            flag = kept[index]
            on_same_row = (other for name in greater for other in by_row.get((name, flag.rows[0]), ()))
            for other in on_same_row:
                if other in kept and _stands_for(kept[other], flag):
                    kept[other] = _with(kept[other], kept.pop(index))
                    break
    return list(kept.values())


def _stands_for(main: Flag, flag: Flag) -> bool:
    # Several corrections may touch the same rows.
    return main.covers(flag) and (flag.name not in _ON_CHANGES or main.subject == flag.subject)


def _with(main: Flag, flag: Flag) -> Flag:
    _message, *details = dict.fromkeys((main.message, *main.details, flag.message, *flag.details))
    return main._replace(details=tuple(details), joined=(*main.joined, flag.name, *flag.joined))
