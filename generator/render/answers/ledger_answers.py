"""Computes the answers about one period of a ledger: its income and expense, largest payments and balance.

An "entity" or "owner" is a body with its own money, such as the village or one of its groups. A "carried"
account is missing from the period's tables, but its last balance still counts (see ``idle_books``).
``sums.choose`` picks the second wording if some money has no standard category (see ``money_sums``).
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal

from generator.check.arithmetic.balances import no_balance_text
from generator.core.language import _, stored_word, translate_message
from generator.core.values.book_kinds import OwnerKind, account_kind, owner_kind
from generator.core.values.book_names import book_name
from generator.core.values.resource import Resource
from generator.core.values.table import known_sum
from generator.render.answers.answer import Answer
from generator.render.answers.figures import change, number
from generator.render.answers.ledger_wording import (
    Ledgers,
    LedgerWording,
    money_line,
    with_shares,
)
from generator.render.answers.passing_money import moved_remarks
from generator.render.answers.remarks.carried_books import (
    carried_remark,
    with_absent_books,
    with_remark,
)
from generator.render.answers.remarks.caveats import can_compare, partial_owners, remarks_on
from generator.render.answers.time_spans import (
    files_of,
    other_files,
    part_span,
    previous,
    source_of,
    unfinished_gaps,
    whole_period_url,
)
from generator.render.data.ledger_summary import balance_scope, covered_until
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import (
    YUAN,
    day,
    money_text,
    month_day,
    rounded_amount,
)
from generator.render.parts.owner_scope import owner_names, with_scope
from generator.subjects.finance.village_balance import AccountBalance, by_entity

_MOST_GROUPS = 3
_CASH = stored_word("现金", "Cash")


def _last_day(village_data: VillageData, resources: Sequence[Resource]) -> date | None:
    # If only some books are finished, their dates do not count for the others.
    short = [resource for resource in resources if not village_data.is_whole(resource)]
    if 0 < len(short) < len(resources):
        return max(filter(None, (covered_until(resource, date.min) for resource in resources)), default=None)
    return max(filter(None, map(village_data.covered_until, resources)), default=None)


def period_wording(village_data: VillageData, resources: Sequence[Resource]) -> LedgerWording:
    """Return the wording for one ledger, or for several files of one period together."""
    return village_data.once(_period_wording, *resources)


def _period_wording(village_data: VillageData, *resources: Resource) -> LedgerWording:
    resource = resources[-1]
    period = resource.period
    span = period.title
    last = _last_day(village_data, resources)
    if last != period.end:
        wording = _("{period} (as of {day})") if last else _("{period} (so far)")
        span = wording.format(period=span, day=month_day(last))
    others = other_files(village_data, resource) if len(resources) == 1 else ()
    remarks = tuple(remarks_on(village_data, resources, first=others))
    source = village_data.once(source_of, resource)
    url = whole_period_url(village_data, resource) or village_data.item_url(resource.item.name)
    if len(resources) == 1:
        span = part_span(span, resource)
        url = village_data.resource_url(resource)
    base = Answer(
        item=resource.item.name,
        name="",
        asked=(),
        sentence="",
        span=span,
        start=period.start,
        end=last or period.end,
        source=source,
        url=url,
        remarks=remarks,
    )
    when = period.title
    if period.kind == "month":
        now = village_data.now("month")
        if period == now:
            when = _("this month")
        elif period.following == now:
            when = _("last month")
    return LedgerWording(Ledgers(village_data, resources), base, when)


def month_answer(village_data: VillageData, resources: Sequence[Resource]) -> Answer:
    """Return the answer that leads the ledgers of one period: their income and expense."""
    wording = period_wording(village_data, resources)
    period = resources[-1].period
    month = wording.flows("month", period.title)
    month = month.noting([no_balance_text(*resources)])
    if not month.remarks:
        # A month's details are folded away, so show the known part of its money in as the note instead.
        month = month._replace(remarks=month.details, details=())
    before = [
        resource
        for resource in previous(village_data, resources[-1])
        if resource.path in village_data.summaries
    ]
    is_alike = all(resource.period.kind == period.kind for resource in before)
    if month.end != period.end or not is_alike or not can_compare(village_data, resources, before):
        return month
    sums = village_data.sums_of(resources, beside=before)
    spent = sums.total("expense")
    spent_before = village_data.sums_of(before, beside=resources).total("expense")
    # A negative total consists of refunds, so a difference from it is not a change in spending.
    if spent < 0 or spent_before < 0:
        return month
    compared = change(number(spent, YUAN), number(spent_before, YUAN))
    if compared is None:
        return month
    sentence = sums.choose(_("Spending: {change}."), _("Money out: {change}.")).format(change=compared.text)
    return month._replace(details=(*month.details, sentence))


def flows_statement(village_data: VillageData, resources: Sequence[Resource]) -> Answer:
    """Return one period's income and expense with a short form, which names the owners if some are absent."""
    wording = period_wording(village_data, resources)
    sums = wording.sums
    headline = sums.choose(
        _("Income: {income}; spending: {expense}"), _("In {income}, out {expense}")
    ).format(income=rounded_amount(sums.total("income")), expense=rounded_amount(sums.total("expense")))
    headline = with_scope(headline, partial_owners(village_data, resources))
    answer = wording.flows("month", resources[-1].period.title)
    return answer._replace(headline=headline, dateline=answer.span)


def largest_answers(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[Answer]:
    """Yield the largest payments of the ledgers of one period, if there was any."""
    return period_wording(village_data, resources).largest("largest", resources[-1].period.title)


def _left(wording: str, balance: Decimal | None, resources: Sequence[Resource], **names: str) -> str:
    """Return the sentence on a balance, or why there is none."""
    if balance is None:
        return no_balance_text(*resources)
    return wording.format(amount=money_text(balance), **names)


def balance_answer(village_data: VillageData, resources: Sequence[Resource]) -> Answer:
    """Return what is left at the end of the ledgers of one period."""
    books = period_wording(village_data, resources).books
    answer = _total_balance(books, balance_scope(books.sums.summaries))
    return with_absent_books(answer, village_data, resources)


def _total_balance(books: Ledgers, owners: tuple[str, ...] = (), *, names_carried: bool = True) -> Answer:
    """Return the answer on the balance, without the date of a fixed deposit that it includes.

    ``owners`` are named in its heading and its span, if the balance is only theirs.
    """
    village_data, resources = books.village, books.resources
    base = period_wording(village_data, resources).base
    last = _last_day(village_data, resources)
    span = _("As of {day}").format(day=day(last)) if last else base.span
    span = with_scope(span, owners)
    closing = books.closings()
    remarks = _balance_remarks(village_data, resources, names_carried=names_carried)
    total = known_sum(closing.values())
    answer = LedgerWording(books, base._replace(span=span, remarks=remarks), "").answer(
        "balance",
        _("How much money is left?"),
        _left(_("the balance was {amount}."), total, resources),
        _("Balance of {entity}").format(entity=owner_names(owners)) if owners else _("In the accounts"),
        total,
    )
    lines = tuple(
        money_line(name, value)
        for name, value in _owner_balances(closing)
        if len(closing) > 1 and value is not None
    )
    lines_title = _("Balance of each set of books") if lines else ""
    return answer._replace(lines=lines, lines_title=lines_title, only_owners=owners)


def _owner_balances(closing: Mapping[str, Decimal | None]) -> Iterator[tuple[str, Decimal | None]]:
    """Yield each owner's name and balance. Many groups share one line, to keep the answer short."""
    groups = {entity for entity in closing if owner_kind(entity) is OwnerKind.GROUP}
    together = groups if len(groups) > _MOST_GROUPS else set()
    for entity, value in closing.items():
        if entity not in together:
            yield book_name(entity), value
    if together:
        yield _("The groups' money"), known_sum(closing[entity] for entity in together)


def entity_balances(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[Answer]:
    """Yield what each of several entities has left at the end of the ledgers of one period."""
    books = Ledgers(village_data, resources)
    closing = books.closings()
    wording = LedgerWording(books, _total_balance(books, names_carried=False), "")
    if len(closing) <= 1:
        return
    for entity, value in closing.items():
        name = book_name(entity)
        question = _("How much does {entity} have left?")
        heading = _("Balance of {entity}")
        text = _left(_("{entity} has a balance of {amount}."), value, resources, entity=name)
        answer = wording.answer(
            f"entity_balance/{entity}",
            question.format(entity=name),
            text,
            heading.format(entity=name),
            value,
        )
        accounts = [account for account in books.balance.carried if account.name("entity") == entity]
        yield with_remark(answer, carried_remark(books.balance, accounts))


def account_balances(village_data: VillageData, resources: Sequence[Resource]) -> Iterator[Answer]:
    """Yield what is left in cash, and what in the bank, at the end of the ledgers of one period."""
    if any(resource.table.has_default(resource.table.schema.name_of("account")) for resource in resources):
        return
    books = Ledgers(village_data, resources)
    accounts: dict[str, list[AccountBalance]] = {}
    for balance in books.balance.counted:
        # An account with a name of its own also counts under its kind, so that "the bank" means all of them.
        for word in dict.fromkeys((account_kind(balance.name("account")).value, balance.name("account"))):
            accounts.setdefault(word, []).append(balance)
    closing = {word: by_entity(word_accounts) for word, word_accounts in accounts.items() if word}
    owners = balance_scope(books.sums.summaries)
    wording = LedgerWording(books, _total_balance(books, owners, names_carried=False), "")
    for account, shares in closing.items():
        name = book_name(account)
        value = known_sum(shares.values())
        question = _("{account}: how much is left?").format(account=name)
        text = _left(_("{account}: the balance is {amount}."), value, resources, account=name)
        known = {entity: share for entity, share in shares.items() if share and value is not None}
        answer = wording.answer(f"account_balance/{account}", question, text, name, value)
        yield with_remark(with_shares(answer, known), carried_remark(books.balance, accounts[account]))
    if closing and not any(_CASH in account for account in closing):
        question = _("{account}: how much is left?").format(account=translate_message(_CASH))
        total = known_sum(wording.books.closings().values())
        text = _left(
            _("The published books have no separate cash account. The balance is {amount}."), total, resources
        )
        answer = wording.answer(f"account_balance/{_CASH}", question, text, "", None)
        yield with_remark(answer, carried_remark(books.balance))


def _balance_remarks(
    village_data: VillageData, resources: Sequence[Resource], *, names_carried: bool
) -> tuple[str, ...]:
    """Return what the balance of the ledgers of one period leaves out."""
    count = sum(not resource.is_held_back for resource in files_of(village_data, resources[-1]))
    others = [] if len(resources) >= count else [_("Other tables for this period are not included.")]
    if village_data.unfinished:
        others += unfinished_gaps(village_data, _computed_from(village_data, resources[-1]))
    remarks = remarks_on(village_data, resources, first=others, names_carried=names_carried)
    return (*remarks, *moved_remarks(village_data, resources[-1]))


def _computed_from(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the ledgers up to ``resource`` since the last one that states its balance, oldest first."""
    chain = [resource]
    while chain[0].table.schema.name_of("balance") in chain[0].table.unstated and (
        before := previous(village_data, chain[0])
    ):
        chain = [*before, *chain]
    return chain
