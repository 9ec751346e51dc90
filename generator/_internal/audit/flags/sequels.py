"""Adds to a flag what the records show beyond its rule: other meetings, and refunds."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from functools import partial

from generator._internal.audit.flags.flagged_rows import flagged_entries, flagged_row, quoted
from generator._internal.audit.flags.income.loose_money import later_from_payee, loose_refunds
from generator._internal.audit.flags.meetings.under_meetings import AROUND
from generator._internal.audit.flags.payments.likeness import NEIGHBOURS, names_payee, same_payee, total_of
from generator._internal.audit.flags.payments.nearby import between, in_order
from generator._internal.audit.flags.payments.perks import is_hospitality
from generator._internal.audit.flags.red_flag import title_of_rows
from generator._internal.checks.books.decisions import limit_of
from generator._internal.checks.books.minutes.meetings import REFUSAL, VALID_FOR, Meeting, meetings_naming
from generator._internal.checks.books.phrases.written_sums import sums_in
from generator._internal.checks.books.rows import LedgerEntry
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import names_matter
from generator._internal.checks.figures import money
from generator._internal.messages import _
from generator._internal.model.flag import Flag
from generator._internal.system.lazy_regex import lazy_regex

_TAKEN_BACK = lazy_regex("[退追收]回|退[还赔]")
_MOST_QUOTED = 2


def with_meetings(flag: Flag, books: Books) -> Flag:
    """Return ``flag`` with the meetings that may be against its payments among its rows, so it reopens."""
    paid, message = _payments(flag, books), flag.message
    meetings = [
        one
        for one in (meetings_naming(books, partial(_names_any, paid)) if paid else ())
        if not _is_cited(flag, one) and _may_be_against(one, paid)
    ]
    for one in meetings[-_MOST_QUOTED:]:
        if (words := quoted(books, one.text, [one.row, *(entry.row for entry in paid)])) not in message:
            said = _("{day} 的会议像是也提到了这件事或这个钱数，请读原话：「{words}」")
            message += said.format(day=one.days[0], words=words)
    return replace(flag, message=message, rows=(*flag.rows, *(flagged_row(one.row) for one in meetings)))


def with_quoted_meetings(flag: Flag, books: Books) -> Flag:
    """Return ``flag`` with every meeting that it quotes among its rows, so no closing outlasts new words."""
    opening = _("{day} 的会议原话：「{words}」").partition("{words}")[0]
    if opening.partition("{day}")[2] not in flag.message:
        return flag
    by_day: dict[date, list[Meeting]] = {}
    for one in meetings_naming(books, bool):
        for day in one.days:
            if opening.format(day=day) in flag.message:
                by_day.setdefault(day, []).append(one)
    versions = books.config.catalogue.versions
    is_listed = any(item.is_private for row in flag.rows for item in versions.get(row.item, ()))
    rows = dict.fromkeys(
        flagged_row(one.row, hides_words=is_listed)
        for own in by_day.values()
        # Where further names were masked, the words do not tell a day's minutes apart.
        for one in [one for one in own if quoted(books, one.text, [one.row]) in flag.message] or own
        if not _is_cited(flag, one)
    )
    return replace(flag, rows=(*flag.rows, *rows))


def _is_cited(flag: Flag, meeting: Meeting) -> bool:
    place = (meeting.row.resource.item.name, meeting.row.resource.stem, meeting.row.line)
    return any((row.item, row.stem, row.line) == place for row in flag.rows)


def _names_any(paid: Sequence[LedgerEntry], text: str) -> bool:
    return bool(_matter_named(paid, text) or _sums_named(paid, text))


def _matter_named(paid: Sequence[LedgerEntry], text: str) -> str:
    return next((one.summary for one in paid[:NEIGHBOURS] if names_matter(text, one.summary)), "")


def _sums_named(paid: Sequence[LedgerEntry], text: str) -> set[Decimal]:
    return {total_of(paid), *(one.paid for one in paid)}.intersection(sums_in(text))


def _may_be_against(meeting: Meeting, paid: Sequence[LedgerEntry]) -> bool:
    """Return whether a meeting refused the matter, or came later and is not read as allowing all of it."""
    first, day, total = paid[0], meeting.days[0], total_of(paid)
    if abs(day - first.day) > VALID_FOR:
        return False
    about = _matter_named(paid, meeting.text)
    if about and not names_matter("。".join(meeting.sentences), about):
        return True
    if day < first.day:
        return False
    objects = not meeting.sentences or bool(REFUSAL.search(meeting.text) or _TAKEN_BACK.search(meeting.text))
    if about:
        return objects or (limit_of(meeting, about)[0] or 0) < total
    # A round sum may well be another matter's budget.
    return any(objects or one % 1000 for one in _sums_named(paid, meeting.text))


def with_refunds(flag: Flag, books: Books) -> Flag:
    """Return ``flag`` with a sentence on the refunds that may be for its payments and were not taken off."""
    paid = _payments(flag, books)
    if not paid:
        return flag
    later = between(books.once(loose_refunds), paid[0].day, paid[-1].day + timedelta(AROUND))
    own = [
        back
        for back in later[: 4 * NEIGHBOURS]
        if back.is_income and any(_may_be_for(books, back, one) for one in paid[:NEIGHBOURS])
    ]
    from_payee = (back for one in paid[:NEIGHBOURS] for back in later_from_payee(books, one))
    own = list(dict.fromkeys((*own, *(back for back in from_payee if back.amount <= total_of(paid)))))
    if not own:
        return flag
    said = _("此后有 {amount} 元像是退款，对方或事由和这里的相近；看不出退的是哪一笔，没有减去：{rows}。")
    rows = title_of_rows([one.row for one in own])
    return replace(flag, message=flag.message + said.format(amount=money(total_of(own)), rows=rows))


def _may_be_for(books: Books, refund: LedgerEntry, entry: LedgerEntry) -> bool:
    return (
        bool(same_payee(books, refund, entry))
        or names_payee(books, refund.summary, entry)
        or names_matter(refund.summary, entry.summary)
        or (is_hospitality(books, refund) and is_hospitality(books, entry))
    )


def _payments(flag: Flag, books: Books) -> list[LedgerEntry]:
    return sorted((one for one in flagged_entries(flag, books) if not one.is_income), key=in_order)
