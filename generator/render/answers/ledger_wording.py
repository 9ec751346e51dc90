"""Adds up published ledgers, and words the answers about one span of time.

An "entity" is a body with its own money, and a "side" is "income" or "expense". ``sums.choose`` picks its
second wording if some money has no standard category (see ``money_sums``). The translation context
"unclassified" marks such a wording where only the Chinese differs.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from functools import cached_property

from generator.core.language import _, join_clauses, pgettext, translate_term
from generator.core.values.book_kinds import owner_rank
from generator.core.values.book_names import book_name
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO
from generator.read.formats.cells.units import money_factor
from generator.render.answers.answer import Answer, AnswerLine, SentenceVariants
from generator.render.answers.declared.declared_answers import shares_of
from generator.render.answers.ledger_payments import Payment, decision_on, payments_of, standing
from generator.render.answers.passing_money import moved_remarks, passing_remarks, passing_sums
from generator.render.answers.remarks.carried_books import balance_in
from generator.render.answers.time_spans import dated, months_of, months_text
from generator.render.data.item_coverage import item_coverage
from generator.render.data.money_sums import MoneySums
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, money_text
from generator.render.parts.owner_scope import states_owners
from generator.subjects.finance.totals import SIDES
from generator.subjects.finance.village_balance import VillageBalance, by_entity

# A category's name, its sum, and each entity's part of that sum.
_Category = tuple[str, Decimal, dict[str, Decimal]]
_LARGEST = 5
# The names of the answers that add up all income or all spending, each with the sides that it reports.
_SUMS: dict[str, Sequence[str]] = {
    **dict.fromkeys(("month", "year", "part_of_year", "income", "entity_income", "entity_month"), SIDES),
    **dict.fromkeys(("spending", "entity_spending", "large", "largest", "year_largest"), SIDES[1:]),
}


def money_line(label: str, value: Decimal, note: str = "", url: str = "") -> AnswerLine:
    return AnswerLine(label, money_text(value), value, note, url)


def flows_sentence(sums: MoneySums) -> str:
    """Return the sentence on what came in and what went out."""
    return flows_text(sums, sums.total("income"), sums.total("expense"))


def flows_text(sums: MoneySums, income: Decimal, expense: Decimal) -> str:
    """Return the ``flows_sentence`` for a part of ``sums``."""
    wording = sums.choose(
        _("income was {income} and spending {expense}."), _("{income} came in and {expense} went out.")
    )
    return wording.format(income=money_text(income), expense=money_text(expense))


class Ledgers:
    """Published ledgers of one item, oldest first, added up in 元."""

    def __init__(self, village_data: VillageData, resources: Sequence[Resource]) -> None:
        self.village, self.resources = village_data, resources
        self.sums = village_data.sums_of(resources)
        self._summaries = [(summary, money_factor(summary.unit) or 1) for summary in self.sums.summaries]
        self._categories: dict[str, list[_Category]] = {}

    def by_entity(self, figure: str) -> dict[str, Decimal]:
        """Return each entity's sum of income or expense."""
        sums: dict[str, Decimal] = {}
        for summary, factor in self._summaries:
            for account in summary.accounts:
                sums[account.entity] = sums.get(account.entity, ZERO) + factor * getattr(account, figure)
        return sums

    @cached_property
    def balance(self) -> VillageBalance:
        """Return the balance at the end of the last period."""
        return balance_in(self.village, self.resources)

    def closings(self) -> dict[str, Decimal | None]:
        """Return what each entity has left in ledgers of one period; None where that is unknown."""
        accounts = sorted(self.balance.listed, key=lambda account: account.source.position)
        closings = by_entity([*accounts, *self.balance.carried])
        return {entity: closings[entity] for entity in sorted(closings, key=owner_rank)}

    def total(self, figure: str) -> Decimal:
        """Return the sum of one figure over all entities."""
        return sum(self.by_entity(figure).values(), ZERO)

    def by_category(self, side: str) -> Sequence[_Category]:
        """Return the categories of income or expense, largest first."""
        if side not in self._categories:
            self._categories[side] = self._add_up_categories(side)
        return self._categories[side]

    def _add_up_categories(self, side: str) -> list[_Category]:
        sums: dict[str, dict[str, Decimal]] = {}
        for summary, factor in self._summaries:
            for (entity, category), value in getattr(summary, f"{side}_by").items():
                shares = sums.setdefault(category, {})
                shares[entity] = shares.get(entity, ZERO) + factor * value
        rows = [(category, sum(shares.values(), ZERO), shares) for category, shares in sums.items()]
        return sorted(rows, key=lambda row: (-row[1], row[0]))

    def category_lines(self, side: str, entity: str = "") -> tuple[AnswerLine, ...]:
        """Return a line for each category of income or expense that has a sum, in all books or in one."""
        sums = {
            name: shares.get(entity, ZERO) if entity else total
            for name, total, shares in self.by_category(side)
        }
        names = sorted(filter(sums.get, sums), key=lambda name: -sums[name])
        return tuple(money_line(translate_term(name) or _("Not given"), sums[name]) for name in names)

    @cached_property
    def owners(self) -> tuple[str, ...]:
        """Return the entities that have books here; none if the ledgers name no entity."""
        return tuple(self.by_entity("income")) if any(map(states_owners, self.resources)) else ()

    @cached_property
    def payments(self) -> list[Payment]:
        """Return the payments, largest first."""
        return standing(payments_of(self.village, self.resources))

    def label(self, payment: Payment) -> str:
        """Return what a payment was for, without the number of its project or contract."""
        label = payment.label or payment.category
        return self.village.things.label_and_thing(label)[0] or label

    def payment_lines(
        self, payments: Iterable[Payment], *, has_remarks: bool = False
    ) -> Iterator[AnswerLine]:
        """Yield a line for each payment, which leads to its row."""
        for payment in payments:
            table = payment.resource.table
            is_named = table.schema.name_of("entity") not in table.unstated
            notes = [payment.day_text, book_name(payment.entity) if is_named else ""]
            if has_remarks:
                notes += (payment.note, decision_on(self.village, payment))
            url = f"{self.village.url}{payment.url}"
            yield money_line(
                payment.marked(self.label(payment)),
                payment.amount,
                join_clauses(filter(None, notes)),
                url,
            )

    def entity_lines(self) -> tuple[AnswerLine, ...]:
        """Return each entity's expense and income, where there are several."""
        income = self.by_entity("income")
        expense = self.by_entity("expense")
        note = self.sums.choose(_("income {amount}"), _("Money in {amount}"))
        return tuple(
            money_line(book_name(entity), spent, note.format(amount=money_text(income[entity])))
            for entity, spent in expense.items()
            if len(expense) > 1
        )


class LedgerWording:
    """Makes the answers about one span of time; ``when`` is what people call it today."""

    def __init__(self, books: Ledgers, base: Answer, when: str) -> None:
        self.books = books
        self.sums = books.sums
        self.base = base
        self._when = when
        self._asked = {rule.name: rule.asked for rule in books.resources[-1].item.answers}

    def answer(self, name: str, question: str, text: str, heading: str, value: Decimal | None) -> Answer:
        """Return an answer that begins with the span; ``name`` may end in "/" and a category or entity."""
        rule, _slash, category = name.partition("/")
        asked = (
            words.format(when=self._when, category=category, entity=category, account=category)
            for words in self._asked.get(rule, ())
        )
        base = self.base
        entity = category if rule.startswith("entity") else ""
        sides = _SUMS.get(rule, ())
        passing = [amount for amount in passing_sums(self.sums.summaries, entity) if amount[0] in sides]
        owners = (entity,) if entity else self.books.owners
        if owners and rule in ("balance", "account_balance"):
            # A balance includes the books that are carried over without a table in this period.
            owners = tuple(self.books.closings())
        is_incoming = "balance" in rule or "income" in rule
        answer = Answer(
            item=base.item,
            name=name,
            asked=(question, *asked),
            sentence=dated(text, base.span),
            span=base.span,
            start=base.start,
            end=base.end,
            source=base.source,
            url=base.url,
            heading=heading if value is not None else "",
            value=value,
            unit=YUAN if value is not None else "",
            is_outgoing=not is_incoming,
            variants=SentenceVariants(undated=text),
            owners=owners,
        )
        return answer.noting((*base.remarks, *passing_remarks(passing)))

    def of_entity(self, entity: str) -> LedgerWording:
        """Return the wording for one entity, with a remark if its books cover only some of the months."""
        resources, summaries = self.books.resources, self.books.village.summaries
        months = months_of(
            resource.period
            for resource in resources
            if any(totals.entity == entity for totals in summaries[resource.path].accounts)
        )
        if months == months_of(resource.period for resource in resources):
            return self
        coverage = item_coverage(self.books.village, resources[-1].item.name)
        for month in sorted(coverage.empty_months(resources[-1].period.end.year)):
            if month - 1 in months:
                months.add(month)
        remark = _("{entity} has books only for {months}.").format(
            entity=book_name(entity), months=months_text(months)
        )
        return LedgerWording(self.books, self.base._replace(remarks=(remark,)), self._when)

    def flows(self, name: str, title: str) -> Answer:
        """Return what came in and what went out."""
        question = self.sums.choose(
            _("What came in and went out in {period}?"),
            pgettext("unclassified", "What came in and went out in {period}?"),
        )
        heading = self.sums.choose(_("Total spending"), _("Total money out"))
        answer = self.answer(
            name,
            question.format(period=title),
            flows_sentence(self.sums),
            heading,
            self.books.total("expense"),
        )
        lines = self.books.entity_lines()
        # The answer's page, picture and broadcast text show the balance too, so they need its remarks.
        answer = answer.noting(moved_remarks(self.books.village, self.books.resources[-1]))
        lines_title = (
            self.sums.choose(_("Spending in each set of books"), _("Money out in each set of books"))
            if lines
            else ""
        )
        return answer._replace(lines=lines, lines_title=lines_title, details=self.sums.known_part())

    def _largest_sentence(self, first: Payment) -> str:
        wording = (
            self.sums.choose(
                _("The largest payment was “{label}” on {day}: {amount}."),
                pgettext("unclassified", "The largest payment was “{label}” on {day}: {amount}."),
            )
            if first.day
            else self.sums.choose(
                _("The largest payment was “{label}”: {amount}."),
                pgettext("unclassified", "The largest payment was “{label}”: {amount}."),
            )
        )
        amount = first.marked(money_text(first.amount))
        return wording.format(day=first.day_text, label=self.books.label(first), amount=amount)

    def largest(self, name: str, title: str) -> Iterator[Answer]:
        """Yield the largest payments, if there was any."""
        if payments := self.books.payments:
            question = self.sums.choose(
                _("What were the largest payments in {period}?"),
                pgettext("unclassified", "What were the largest payments in {period}?"),
            )
            heading = self.sums.choose(_("Largest payment"), pgettext("unclassified", "Largest payment"))
            answer = self.answer(
                name,
                question.format(period=title),
                self._largest_sentence(payments[0]),
                heading,
                payments[0].amount,
            )
            lines = tuple(self.books.payment_lines(payments[:_LARGEST]))
            yield answer._replace(lines=lines, lines_title=_("Largest payments"))


def with_shares(answer: Answer, shares: Mapping[str, Decimal]) -> Answer:
    # Add a sentence that divides the answer's sum among the entities, if there are several.
    parts = {entity: money_text(value) for entity, value in shares.items() if value}
    return answer._replace(details=(*answer.details, *shares_of(answer.heading, parts)))
