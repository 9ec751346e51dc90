"""One sentence for each change of meaning, shared by all reports.

Such a change is not visible in the edited cells; ``compare.changes.meanings`` defines each kind.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from decimal import Decimal

from generator.compare.changes.meanings import (
    AccountRenamed,
    BatchRefiled,
    BookAdded,
    ClauseMoved,
    ColumnRecounted,
    ColumnRedefined,
    EnteredOffice,
    EntriesArrived,
    EntriesLeft,
    LeftOffice,
    Meaning,
    OwnerChanged,
    RefusedBySchema,
    RulesReplaced,
    TotalsChanged,
)
from generator.compare.changes.rows.redaction import redact_text
from generator.core.language import _, join_list, ngettext, pgettext, translate_term, with_note, with_term
from generator.core.language.translate import in_current_language
from generator.core.values.book_names import book_name


def meaning_lines(meanings: Iterable[Meaning]) -> Iterator[str]:
    """Yield the sentences for ``meanings``."""
    for meaning in meanings:
        if isinstance(meaning, TotalsChanged):
            for title, old, new in titled_totals(meaning):
                yield from changed_total(title, old, new)
        else:
            yield _sentence(meaning, shown_names(meaning))


def shown_names(meaning: Meaning) -> list[str]:
    """Return the names of a meaning in the current language, without personal data."""
    if isinstance(meaning, RulesReplaced):
        return [_("the {period} edition").format(period=period.title) for period in meaning.editions]
    return [redact_text(in_current_language(name)) for name in meaning.names]


def _sentence(meaning: Meaning, names: list[str]) -> str:
    if isinstance(meaning, AccountRenamed):
        return _("Renamed in the books: {old} → {new}").format(
            old=stated_book(names[0]), new=stated_book(names[1])
        )
    if isinstance(meaning, OwnerChanged):
        wording = _("The owner of a whole book changed: {old} → {new}")
        if meaning.amount:
            wording = _("The owner of a whole book changed: {old} → {new} (¥{amount})")
        return wording.format(
            old=stated_book(names[0]), new=stated_book(names[1]), amount=f"{meaning.amount:,.2f}"
        )
    if isinstance(meaning, BookAdded):
        return _added_book(meaning, " ".join(map(book_name, filter(None, names))))
    if isinstance(meaning, EntriesLeft):
        wording = ngettext(
            "{count} entry was moved to {period}", "{count} entries were moved to {period}", meaning.count
        )
        return wording.format(count=meaning.count, period=meaning.period.title)
    if isinstance(meaning, EntriesArrived):
        wording = ngettext(
            "{count} entry was moved here from {period}",
            "{count} entries were moved here from {period}",
            meaning.count,
        )
        return wording.format(count=meaning.count, period=meaning.period.title)
    if isinstance(meaning, ColumnRedefined):
        wording = _("A column has another name or unit: {old} → {new}")
        return wording.format(old=_column(*names[:2]), new=_column(*names[2:]))
    if isinstance(meaning, ColumnRecounted):
        wording = _("The amounts in the column “{column}” now count differently in the totals (¥{amount})")
        return wording.format(column=translate_term(names[0]), amount=f"{meaning.amount:,.2f}")
    if isinstance(meaning, RefusedBySchema):
        return _(
            "The file is unchanged, but the county changed the rules for it, and it no longer meets them"
        )
    if isinstance(meaning, ClauseMoved):
        wording = _("“{clause}” was listed under “{old}”, and is now listed under “{new}”")
        return wording.format(clause=names[0], old=names[1], new=names[2])
    if isinstance(meaning, RulesReplaced):
        return _replaced_rules(names)
    if isinstance(meaning, LeftOffice):
        return _("No longer listed as in office: {names}").format(names=join_list(names))
    if isinstance(meaning, EnteredOffice):
        return _("Now listed as in office: {names}").format(names=join_list(names))
    assert isinstance(meaning, BatchRefiled)
    text = _("A payment of ¥{amount} was refiled: {old} → {new}").format(
        amount=f"{meaning.total:,.2f}", old=names[0], new=names[1]
    )
    if meaning.recipients is None:
        return text
    rows = ngettext("{count} row in the list", "{count} rows in the list", meaning.recipients)
    return with_note(text, rows.format(count=meaning.recipients))


def _replaced_rules(editions: list[str]) -> str:
    if not editions:
        return _("Another text of the rules is now the latest")
    old, new = editions
    return _("Another text of the rules is now the latest: {old} → {new}").format(old=old, new=new)


def stated_book(name: str) -> str:
    """Return the name of an owner or an account, or that the record gives none."""
    return book_name(name) if name else _("Not given")


def _column(name: str, unit: str) -> str:
    title = translate_term(name)
    return with_term(title, translate_term(unit)) if unit else title


def _added_book(book: BookAdded, name: str) -> str:
    text = _(
        "A book was added to a period that already had a ledger ({book}): "
        "money in ¥{money_in}, money out ¥{money_out}"
    ).format(
        book=name or _("Owner not stated"),
        money_in=f"{book.money_in:,.2f}",
        money_out=f"{book.money_out:,.2f}",
    )
    if book.closing is None:
        return text
    return _("{sums}, closing balance ¥{closing}").format(sums=text, closing=f"{book.closing:,.2f}")


def titled_totals(totals: TotalsChanged) -> Iterator[tuple[str, Decimal, Decimal]]:
    """Yield the title, the old amount and the new amount of each side."""
    old = totals.before
    new = totals.after
    if old.is_classified and new.is_classified:
        titles = (pgettext("correction", "Total income"), _("Total expense"))
    else:
        titles = (
            _("Total money in (without known loans and other non-income)"),
            _("Total money out (without known repayments and other non-spending)"),
        )
    yield titles[0], old.money_in, new.money_in
    yield titles[1], old.money_out, new.money_out


def changed_total(title: str, old: Decimal, new: Decimal) -> Iterator[str]:
    """Yield a total before and after, if it changed."""
    if old != new:
        yield _("{title}: ¥{old} → ¥{new}").format(title=title, old=f"{old:,.2f}", new=f"{new:,.2f}")
