"""The reading of a ledger or statement: opening + money in − money out = closing.

A "reading" is the summary that shows a file's author how the file was understood.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from generator.check.arithmetic.balances import flows_of, no_balance_text
from generator.core.language import N_, NP_, _, join_texts, translate_term, with_title
from generator.core.language.translate import SubstitutedMessage
from generator.core.values.english_names import english_name
from generator.core.values.reading import Reading, UnmappedWord
from generator.read.formats.cells.units import money_factor
from generator.read.formats.csv_text import format_csv
from generator.render.data.ledger_summary import LedgerSummary
from generator.render.data.money_sums import MoneySums
from generator.render.parts.number_text import in_unit, plain_amount
from generator.subjects.finance.totals import SIDES, EntityTotals


def money_reading(title: str, summary: LedgerSummary) -> Reading:
    """Return the reading of a money table, with one equation for each body that keeps its own books."""
    equations = []
    for totals in summary.accounts:
        names = [totals.entity] if len(summary.accounts) > 1 else []
        equations.append(_named(names, _equation(totals, summary)))
    figures = join_texts(N_("; "), equations)
    has_closing = all(totals.closing is not None for totals in summary.accounts)
    is_compared = has_closing and summary.resource.item.is_ledger
    return Reading(
        summary.resource.path,
        title,
        figures,
        is_closing_written=summary.is_closing_written if is_compared else None,
        no_balance_note=no_balance_text(summary.resource),
        earnings=tuple(_earnings(summary)),
        accounts=tuple(_account_equations(summary)),
        unmapped_words=tuple(_unmapped_words(summary)),
    )


def _equation(totals: EntityTotals, summary: LedgerSummary) -> str:
    """Return the equation; without a known opening balance, only the figures that the file gives."""
    money_in, money_out = _movements(totals, summary)
    if totals.opening is None or totals.closing is None or summary.is_opening_assumed:
        known = [money_in, money_out]
        if totals.moved:
            known.append(_("internal transfers") + " " + _figure(totals.moved, summary))
        if totals.closing is not None:
            known.append(_("balance") + " " + _figure(totals.closing, summary))
        return join_texts(NP_("clauses", ", "), known)
    terms = [_figure(totals.opening, summary), "+", money_in, "−", money_out]
    if totals.moved:
        sign = "+" if totals.moved > 0 else "−"
        terms += [sign, _("internal transfers"), _figure(abs(totals.moved), summary)]
    return join_texts(" ", (*terms, "=", _figure(totals.closing, summary)))


def _movements(totals: EntityTotals, summary: LedgerSummary) -> tuple[str, str]:
    """Return both sides with their words. The village's books may include loans, so theirs are neutral."""
    came = _figure(totals.money_in, summary)
    went = _figure(totals.money_out, summary)
    item = summary.resource.item
    if item.is_ledger or item.ledger:
        return _("money in {figure}").format(figure=came), _("money out {figure}").format(figure=went)
    return translate_term(summary.income) + " " + came, translate_term(summary.expense) + " " + went


def _figure(value: Decimal, summary: LedgerSummary) -> str:
    if factor := money_factor(summary.unit):
        return plain_amount(value * factor)
    return in_unit(plain_amount(value), summary.unit).strip()


def _named(names: Sequence[str], equation: str) -> str:
    if not names:
        return equation
    return with_title(join_texts(" ", map(translate_term, names)), equation)


def _earnings(summary: LedgerSummary) -> Iterator[str]:
    """Yield the known income and expense, where they are only a part of the money in and out."""
    if not summary.resource.item.is_ledger:
        return
    sums = MoneySums([summary])
    passing_sides = {key[0] for key, amount in summary.passing.items() if amount}
    wordings = (_("Money in booked as income: {amount}"), _("Money out booked as spending: {amount}"))
    for side, wording in zip(SIDES, wordings, strict=True):
        if sums.unknown(side):
            yield from sums.known_part(side)
        elif side in passing_sides and sums.known(side):
            yield wording.format(amount=plain_amount(sums.known(side)))


def _account_equations(summary: LedgerSummary) -> Iterator[str]:
    """Yield the equation of each account of the village's ledger, if a body has more than one."""
    resource = summary.resource
    flows = flows_of(resource)
    # In other tables, such as a time bank, the accounts may be persons.
    if not resource.item.is_ledger or len(flows) == len(summary.accounts):
        return
    for flow in flows:
        names = [str(name) for name in flow.series if name not in resource.item.schema.unnamed_book]
        totals = EntityTotals("", flow.opening, flow.income, flow.expense, flow.moved, flow.closing)
        yield _named(names, _equation(totals, summary))


def _unmapped_words(summary: LedgerSummary) -> Iterator[UnmappedWord]:
    """Yield the categories that map to no standard one. Their meaning is left for the clerk to fill in."""
    item = summary.resource.item.ledger or summary.resource.item
    column = item.schema.name_of("category") or ""
    for word in dict.fromkeys(word for _side, word in MoneySums([summary]).unmapped_words):
        yield UnmappedWord(word, _word_line(item.name, column, word))


def _word_line(item: str, column: str, word: str) -> str:
    """Return a line for words.csv. Its translation has the column's English name."""
    chinese = format_csv([(item, column, word, "")]).rstrip()
    english = format_csv([(item, english_name(column), word, "")]).rstrip()
    return SubstitutedMessage("", [english], chinese) + _("CATEGORY")
