"""Messages that say who made a correction, and what changed apart from the data file.

Such a change is a ``ShownChange``: it names the "aspects" that differ, which are the logged properties of a
page (state, totals, digests).
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from generator.compare.changes.meanings import TotalsChanged
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.corrections.aspect_changes import (
    READ_ASPECTS,
    apart_amount,
    is_taken_off,
    totals_in,
    whole_amount,
)
from generator.compare.corrections.correction_kinds import Correction, CorrectionKind, ShownChange
from generator.compare.corrections.moved_money import is_sum_of_rows
from generator.compare.corrections.row_reasons import RowReason
from generator.compare.diff.book_titles import title_with_book
from generator.compare.diff.meaning_phrases import changed_total
from generator.core.language import _, join_list, pgettext, with_note
from generator.core.language.stored_notes import translatable_note
from generator.core.language.translate import in_current_language
from generator.core.values.fixed_reasons import worded_reason
from generator.core.values.shown_records import (
    ALTERED,
    APART,
    CARRIES,
    CURRENCY,
    MAPPED,
    NEWLY,
    NIL,
    UNSEALED,
    ShownState,
)


def author_text(correction: Correction) -> str:
    """Return who pushed or signed a correction; "" where the publication log does not say."""
    return authors_text(correction.author)


def authors_text(logged: str) -> str:
    """Return the authors of a change in words, given their names in the publication log."""
    # The log has a comma-separated list, such as "account:li,key:wang". "?" is an unknown author.
    return join_list(_author_phrase(author) for author in logged.split(",") if author)


def _author_phrase(author: str) -> str:
    # The desk pushes the changes of all its users under one account.
    if author == "account:desk":
        return _("submitted through the desk")
    phrases = {"account": _("pushed by account {name}"), "key": _("signed by key {name}")}
    kind, _colon, name = author.partition(":")
    return phrases[kind].format(name=name) if kind in phrases else _("also commits of unknown origin")


def reason_text(correction: Correction, offices: frozenset[str]) -> str:
    """Return the reason for a correction, with a note if the reason is missing for all or part of it."""
    return row_reason_text(RowReason(correction.reason, correction.is_unexplained), correction, offices)


def row_reason_text(stated: RowReason, correction: Correction, offices: frozenset[str]) -> str:
    """Return ``reason_text`` for one row of a correction."""
    reason = worded_reason(redact_text(stated.text, "", offices))
    if correction.is_update:
        # The desk generates the reason of an update, such as "2 rows added", so it can be translated.
        reason = in_current_language(translatable_note(reason))
    if reason and stated.is_incomplete:
        return _("{reason}; no reason was given for another change").format(reason=reason)
    return reason or _no_reason_text(correction)


def _no_reason_text(correction: Correction) -> str:
    """Return the text to print when a correction has no reason.

    A change of a page that no file of the village explains has no commit. Its author may have given a reason
    all the same, so for such a change the result is "".
    """
    if correction.shown is not None and NEWLY in correction.shown.names:
        return _("The file is unchanged; the upgraded program checks more strictly")
    if correction.shown is not None and correction.shown.is_same_file:
        return _("The file has not changed, but the program now reads it differently")
    if correction.is_refused_by_schema:
        return ""
    if correction.is_withheld:
        return _("The table has an error and will be shown once it is fixed")
    if correction.is_replaced and correction.kind == CorrectionKind.RESTORED:
        return _("The earlier table was withdrawn; this is a different one")
    if correction.adds_book or correction.only_follows_schema:
        return ""
    is_rolled_back = correction.after is not None and correction.after.is_back
    is_committed = correction.kind == CorrectionKind.CHANGED or (correction.withdrawal and not is_rolled_back)
    if is_committed and not (correction.commit or correction.shown or correction.is_waiting):
        return _("No commit can be matched to it; see the version history for the reason")
    return "" if correction.is_only_logged else _("No reason given")


def reason_line(reason: str) -> str:
    """Return ``reason`` with its label; "" for an empty reason."""
    return reason and _("Reason: {reason}").format(reason=reason)


def record_title(correction: Correction) -> str:
    """Return what was corrected: a record, or the details of a village."""
    change = correction.shown
    if change is None or not change.is_of_village:
        return title_with_book(correction.subject)
    return _("Village details")


def shown_lines(correction: Correction, *, is_neutral: bool = False) -> Iterator[str]:
    """Yield a sentence for each changed property of a page; no sentence quotes the content of a cell.

    With ``is_neutral``, a ledger's totals are called money in and money out.
    """
    change = correction.shown
    if change is None:
        return
    has_totals = any(isinstance(meaning, TotalsChanged) for meaning in correction.meanings)
    for name in change.names:
        if name == "state":
            yield _state_text(change)
        elif name == "money":
            yield from _money_lines(change, is_neutral=is_neutral or has_totals)
        elif name == APART:
            yield _aspect_text(name, change)
            if not has_totals:
                # Without the old files, the log has only this one amount.
                title = _("Money excluded from income and spending by the village's own categories")
                yield from changed_total(title, apart_amount(change.before), apart_amount(change.after))
        elif name == "register":
            yield from _register_lines(change)
        elif name == "receipts":
            # The aspect starts with the number of receipts that cannot be shown.
            old, new = (aspects.get(name, "0").partition("/")[0] for aspects in (change.before, change.after))
            yield _("Receipts that cannot be shown: {old} → {new}").format(old=old, new=new)
        elif name != NEWLY:
            yield _aspect_text(name, change)
    if change.money and "state" in change.names and is_taken_off(change.before, change.after):
        income, expense, _other = totals_in(change.before)
        measure = _("income and spending added together") if income and expense else ""
        if whole_amount(change.before) or (measure and correction.is_refused_by_schema):
            measure = _row_measure()
        yield withdrawn_text(change.money, measure)


def withdrawn_text(money: Decimal, measure: str = "") -> str:
    """Return a sentence with the total amount of a removed record; ``measure`` says what was added up."""
    text = _("The amounts in this record come to ¥{amount}").format(amount=f"{money:,.2f}")
    return with_note(text, measure) if measure else text


def deleted_measure(correction: Correction) -> str:
    """Return a phrase that explains a deleted file's total; "" unless that total is the sum of its rows.

    The result is also "" for a document or a list of persons.
    """
    item = correction.subject.item
    if item is None or item.is_document or item.is_private or not is_sum_of_rows(correction):
        return ""
    if item.layout == "ledger":
        return _("all income and spending added together; both halves of an internal transfer count too")
    if any(table.entered.statement for table in correction.gone.tables):
        return _("income and spending added together")
    return _row_measure()


def _row_measure() -> str:
    return _("one amount from each row, added up")


def _aspect_text(name: str, change: ShownChange) -> str:
    if change.is_same_file and name in READ_ASPECTS:
        return (
            _("The money that is neither income nor spending has changed")
            if name == APART
            else _("The content or the notes on the page have changed")
        )
    if name == "look" and ALTERED in change.after:
        return _("The county's template hides or changes a figure of this record")
    if name == "cells" and UNSEALED in change.after:
        return _("Something other than the names changed in the list; it has no commitment")
    if name == "declared" and change.before.get("signed", "") == change.after.get("signed"):
        return _("The correction's posting was registered again, with different dates or a different place")
    if name == UNSEALED:
        if name in change.after:
            return _(
                "The list's commitment was removed: "
                "names are no longer compared, so a changed name cannot be seen"
            )
        return _(
            "The list has a commitment again, different from the one removed; "
            "the program cannot tell whether names were changed in the meantime"
        )
    return {
        "village": _("The village's name, code, URL, phone number, number of households or status changed"),
        "look": _("The county's template for this record changed"),
        "rules": _(
            "A setting changed: this record's title, columns, units, computation or legal basis differ"
        ),
        "cells": _(
            "A setting changed, which affects the text shown in cells, "
            "the points that need explaining or whether the record counts as late"
        ),
        MAPPED: _("The file is unchanged, but the village changed what its columns mean"),
        CURRENCY: _("The village changed the currency of its ledger"),
        NIL: _("This period was registered as having nothing to report, and now has content"),
        CARRIES: _(
            "Its figures changed while it was not shown; later balances are computed from it "
            "and changed too. The same money is listed once more when it is shown again"
        ),
        "followed": _(
            "This was recalculated after a correction elsewhere, "
            "and changed back when that correction was reverted"
        ),
        APART: _(
            "One of the village's own categories is now mapped differently, "
            "which changes what is excluded from income and expenses"
        ),
        "order": _("The rows were reordered"),
        "declared": _("A correction entry in the register was changed or deleted"),
    }[name]


def _state_text(change: ShownChange) -> str:
    if not change.after:
        return (
            _("The entry “nothing to report” was withdrawn")
            if NIL in change.before
            else _("The site no longer has this record")
        )
    was_cut = change.before.get("state") == ShownState.CUT
    texts: dict[str, str] = {
        ShownState.HELD: _("This record did not pass the checks; its content is no longer shown"),
        ShownState.CUT: _("The county's template does not show this record's content unaltered"),
        ShownState.MISSING: _(
            "The list is still on display, but the publishing machine lacks it, "
            "and the names are no longer shown"
        ),
        ShownState.ENDED: _(
            "According to the current register, this list is no longer on display; names are no longer shown"
        ),
    }
    return texts.get(
        change.after.get("state", ""),
        _("The content is shown unaltered again") if was_cut else _("The content is shown again"),
    )


def _money_lines(change: ShownChange, *, is_neutral: bool) -> Iterator[str]:
    sides = (
        (pgettext("correction", "Total money in"), pgettext("correction", "Total money out"))
        if is_neutral
        else (pgettext("correction", "Total income"), _("Total expense"))
    )
    titles = (*sides, _("Total amount"))
    for title, old, new in zip(titles, totals_in(change.before), totals_in(change.after), strict=True):
        yield from changed_total(title, old, new)


def _register_lines(change: ShownChange) -> Iterator[str]:
    if "register" not in change.before:
        yield _("Review and posting were added to the register")
    elif "register" not in change.after:
        yield _("Review and posting were deleted from the register")
    else:
        yield _("The preparer, reviewer, dates, place or receipts in the register changed")
    old, new = (aspects.get("posted", _("Not given")) for aspects in (change.before, change.after))
    if old != new:
        yield _("Posting date: {old} → {new}").format(old=old, new=new)
    old, new = (aspects.get("until", _("Not given")) for aspects in (change.before, change.after))
    if old != new and "register" in change.before and "register" in change.after:
        yield _("Posted until: {old} → {new}").format(old=old, new=new)
