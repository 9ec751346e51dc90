"""A proposed way to read a ledger, in words that show the clerk how it differs from the others."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from generator.core.language import N_, _, join_texts, pgettext, translate_message
from generator.core.language.report_lines import CONTINUATION, one_line
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import TableSchema
from generator.core.values.period import Period
from generator.read.formats.cells.header_names import DAY_FIRST, DEBIT, SINGLE_AMOUNT, Vocabulary
from generator.read.formats.cells.quoting import quoted_heading
from generator.read.grids.layouts.money_notation import currency_of

_PHRASES = {
    "date": N_("“{heading}” is the date"),
    "lead": N_("“{heading}” is the description"),
    "names": N_("“{heading}” is published as the description (choose this only if it names nobody)"),
    "income": N_("“{heading}” is money in"),
    "signed": N_("“{heading}” is money in if positive and money out if negative"),
    "expense": N_("“{heading}” is money out"),
    "amount": N_("“{heading}” is the amount in or out"),
    "balance": N_("“{heading}” is the balance"),
    "none": N_("“{heading}” is not shown"),
}


@dataclass(frozen=True, slots=True)
class DateExample:
    """A cell such as 03/11/2026, with its row in the spreadsheet and the date that a mapping makes of it."""

    line: int
    text: str
    day: date

    def after(self, order: str) -> str:
        """Return the phrase for an ``order`` of day and month, followed by this example."""
        title = Period.holding(self.day, "day").title
        phrase = _("{order} ({text} in row {line} is {day})")
        return phrase.format(order=order, text=self.text, line=self.line, day=title)


@dataclass(frozen=True, slots=True)
class Proposal:
    """A mapping, with the money in and out that would follow; None if an entry cannot be read."""

    mapping: ColumnMapping
    schema: TableSchema
    totals: tuple[Decimal, Decimal] | None
    header_line: int
    # The field of each column that the mapping does not mention, because its heading is known.
    by_heading: Mapping[str, str]
    has_money_out: bool
    date_example: DateExample | None = None
    # The first row of the spreadsheet with an error that makes the totals unknown.
    unread_line: int | None = None
    may_publish_names: bool = False
    # Whether a column that is read as amounts looks like reference numbers.
    counts_references: bool = False
    # Whether a column that is read as amounts is only a part of another, as Net is of Gross.
    counts_a_part: bool = False
    is_mostly_refunds: bool = False
    # Whether no word for a side is in more than one row, so that the words may be anything.
    has_lone_words: bool = False

    @property
    def rank(self) -> tuple[int, ...]:
        """Return the key that sorts the likeliest and safest proposal first."""
        return (
            self.counts_references,
            self.is_mostly_refunds,
            self.counts_a_part,
            self._leaves_out_amount,
            self.may_publish_names,
            self.totals is None,
            len(self.mapping.optional),
            self.has_lone_words,
        )

    @property
    def _leaves_out_amount(self) -> bool:
        left_out = (heading for heading, name in self.mapping.columns.items() if not name)
        return any(map(Vocabulary(self.schema).is_amount, left_out))

    @property
    def text(self) -> str:
        """Return the proposal in one line, which quotes headings, words for sides, and at most one date."""
        return self.text_without(())

    def text_without(self, headings: Collection[str]) -> str:
        """Return the proposal in one line, without the columns that have these ``headings``."""
        parts = [phrase for heading, phrase in self.phrases.items() if heading not in headings]
        columns = join_texts(_(", "), [*parts, *notation_phrases(self.mapping, self.date_example)])
        if self.totals is not None:
            received, paid = self.totals
            return _("{columns}: {received} in, {paid} out").format(
                columns=columns, received=f"{received:,.2f}", paid=f"{paid:,.2f}"
            )
        if self.unread_line is None:
            return columns
        text = _("{columns}: no totals yet, because row {line} would then have an error")
        return text.format(columns=columns, line=self.unread_line)

    @property
    def phrases(self) -> dict[str, str]:
        """Return how each column is read, by heading."""
        roles = self._roles()
        return {
            heading: translate_message(phrase).format(heading=self._quoted(heading))
            for role, phrase in _PHRASES.items()
            for heading in roles
            if roles[heading] == role
        }

    def _roles(self) -> dict[str, str | None]:
        """Return the key of ``_PHRASES`` for each heading."""
        names = {**self.by_heading, **self.mapping.columns}
        roles: dict[str, str | None] = {field.name: field.role for field in self.schema.fields}
        roles |= {SINGLE_AMOUNT: "amount", "": "none"}
        has_expenses = "expense" in map(roles.get, names.values())
        if self.has_money_out and not has_expenses and DEBIT not in names and not self.mapping.values:
            roles[self.schema.name_of("income") or ""] = "signed"
        if self.may_publish_names:
            roles[self.schema.name_of("lead") or ""] = "names"
        return {heading: roles.get(name) for heading, name in names.items()}

    def _quoted(self, heading: str) -> str:
        if heading == DEBIT and heading not in self.mapping.headings:
            return pgettext("mark in a row", "debit")
        return quoted_heading(heading)


def notation_phrases(mapping: ColumnMapping, example: DateExample | None = None) -> Iterator[str]:
    """Yield a phrase for each of a mapping's answers about how entries are written."""
    for (_heading, word), side in mapping.values.items():
        yield translate_message(_PHRASES[side]).format(heading=quoted_heading(word))
    if mapping.dates:
        order = _("day before month") if mapping.dates == DAY_FIRST else _("month before day")
        yield example.after(order) if example else order
    if mapping.decimals:
        yield _("decimal comma")
    if mapping.payments:
        yield _("payments have a minus or brackets")
    if "date" in mapping.optional:
        yield _("entries may have no day")
    if "description" in mapping.optional:
        yield _("entries may have no description")
    if mapping.currency:
        yield _("the village's ledger is in {currency}").format(currency=mapping.currency)


def numbered(proposals: Sequence[Proposal], *, asks_currency: bool = False) -> str:
    """Return the proposals as a list, with the numbers that --accept takes."""
    shared = _shared_phrases(proposals)
    lines = [
        _("({number}) {proposal}.").format(number=number, proposal=proposal.text_without(shared))
        for number, proposal in enumerate(proposals, 1)
    ]
    if shared:
        lines.append(_("In each of these, {columns}.").format(columns=join_texts(_(", "), shared.values())))
    # A sheet in Chinese that states no currency is in yuan.
    if asks_currency and "".join(proposals[0].mapping.headings).isascii():
        advice = _("If the amounts are not in {currency}, add --currency CODE.")
        lines.append(advice.format(currency=currency_of(proposals[0].schema)))
    return join_texts(CONTINUATION, ["", *map(one_line, lines)])


def _shared_phrases(proposals: Sequence[Proposal]) -> dict[str, str]:
    """Return the phrases for the known or unshown columns that several proposals all read alike."""
    if len(proposals) < 2:
        return {}
    first, *others = proposals
    shared = {text: phrase for text, phrase in first.phrases.items() if not first.mapping.columns.get(text)}
    for other in others:
        phrases = other.phrases
        shared = {text: phrase for text, phrase in shared.items() if phrases.get(text) == phrase}
    return shared
