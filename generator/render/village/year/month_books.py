"""A period's money by owner and account, over all of the period's files.

A "book" is one owner's money in one account. An owner is one of the village's own bodies, or a villagers'
group. A book is "idle" if the period's files leave it out but its last balance still counts.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple

from generator.core.language import _, join_list, pgettext, with_term
from generator.core.values.book_kinds import OwnerKind, owner_identity, owner_rank
from generator.core.values.book_names import book_name
from generator.core.values.item import TableSchema
from generator.core.values.resource import Resource
from generator.core.values.table import ZERO, known_sum
from generator.render.answers.ledger_payments import file_of
from generator.render.answers.remarks.carried_books import balance_in
from generator.render.answers.remarks.caveats import remarks_on
from generator.render.answers.remarks.left_out_accounts import left_out_accounts
from generator.render.answers.time_spans import files_of
from generator.render.data.ledger_summary import LedgerSummary, balances_by_period, of_entities
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import ledger_figure
from generator.render.village.year.bill_parts import yuan
from generator.render.village.year.month_sum import SumLine, owner_sum
from generator.subjects.finance.books import Owner, book_named
from generator.subjects.finance.village_balance import joined_parts

# More buttons than this would push the village's totals off a phone's first screen.
_FEW_OWNERS = 7


class AccountLine(NamedTuple):
    """A book's closing balance in 元, with the path and the page of the file that has its entries.

    ``reported`` is the title of the earlier period whose balance an idle book keeps, and otherwise "".
    """

    name: str
    closing: Decimal | None
    path: str
    url: str
    reported: str = ""
    # If the period is split by date, the files with the book's earlier entries.
    earlier_paths: Sequence[str] = ()

    @property
    def figure(self) -> str:
        """Return the balance as a page prints it."""
        return _balance(self.closing)


class OwnerMoney(NamedTuple):
    """One owner's books in a period. The ``lines`` lead from the opening to the closing balance."""

    owner: Owner
    anchor: str
    accounts: Sequence[AccountLine]
    lines: Sequence[SumLine] = ()
    # The period's totals of these books alone; None for an idle owner.
    summary: LedgerSummary | None = None
    # The owners whose books are added up, if this is the choice of all groups.
    members: tuple[Owner, ...] = ()
    # What the ledger's rows show for an owner that no file states: the default of their column.
    default_name: str = ""

    @property
    def name(self) -> str:
        """Return the owner's name as a page prints it."""
        if self.members:
            return _("All groups")
        return book_name(self.owner.name or self.default_name) or _("Owner not stated")

    @property
    def key(self) -> str:
        """Return what identifies the owner in every period and language, unlike the numbered ``anchor``."""
        return self.anchor if self.members else owner_identity(self.owner.name)

    @property
    def owner_names(self) -> frozenset[str]:
        """Return the names under which the ledgers have this money."""
        return frozenset(owner.name for owner in self.members or (self.owner,))

    @property
    def figure(self) -> str:
        """Return the closing balance as a page prints it."""
        return _balance(_closing([self]))

    @property
    def is_idle(self) -> bool:
        """Return whether the period lists none of the owner's books."""
        return all(account.reported for account in self.accounts)

    @property
    def lists_accounts(self) -> bool:
        """Return whether the accounts say more than the owner's balance does."""
        if len(self.accounts) > 1:
            return True
        return any(account.name or account.reported for account in self.accounts)


class MonthBooks(NamedTuple):
    """The owners of a period's books."""

    village: Sequence[OwnerMoney]
    groups: Sequence[OwnerMoney]
    # Why the sums of all books may be incomplete or wrong, worded to be read beside one owner's sum.
    caveats: Sequence[str]
    # The groups that have no book in this period, each with its last balance. No total includes them.
    absent_groups: Sequence[OwnerMoney]
    # The sum of the ``groups``, if there are several beside the village's own books.
    all_groups: OwnerMoney | None = None

    @property
    def choices(self) -> list[OwnerMoney]:
        """Return all that a reader can choose among the period's books, apart from their total."""
        return [*self.owners, self.all_groups] if self.all_groups else self.owners

    @property
    def owners(self) -> list[OwnerMoney]:
        """Return the village's own bodies, and then the groups."""
        return [*self.village, *self.groups]

    @property
    def has_many_owners(self) -> bool:
        """Return whether the choice of an owner is too long to precede the totals."""
        return len(self.owners) + len(self.absent_groups) > _FEW_OWNERS

    @property
    def has_choice(self) -> bool:
        """Return whether readers can choose whose money to see."""
        return len(self.owners) + len(self.absent_groups) > 1

    @property
    def closing(self) -> Decimal | None:
        """Return the balance of all books in 元; None if one is unknown."""
        return _closing(self.owners)

    @property
    def total(self) -> str:
        """Return the ``closing`` balance as a page prints it; "" if it is unknown."""
        return "" if self.closing is None else yuan(self.closing)

    @property
    def groups_share(self) -> str:
        """Return the groups' part of the ``total``; "" unless the books show which part that is."""
        closing = _closing(self.groups)
        # An owner of unknown kind may be a group too.
        is_unsure = any(book.owner.name and book.owner.kind is OwnerKind.UNKNOWN for book in self.village)
        if closing is None or is_unsure or not (self.groups and self.village and self.total):
            return ""
        return yuan(closing)


def month_books(village_data: VillageData, resource: Resource) -> MonthBooks | None:
    """Return the published books of a ledger's period; None unless there are several, with names."""
    return village_data.once(_period_books, files_of(village_data, resource)[0])


def _period_books(village_data: VillageData, first: Resource) -> MonthBooks | None:
    if not first.item.is_ledger or first.item.is_private:
        return None
    published = [
        resource for resource in files_of(village_data, first) if resource.path in village_data.summaries
    ]
    return books_in(village_data, published, absent=list(_absent_groups(village_data, first)))


def books_in(
    village_data: VillageData, files: Sequence[Resource], *, absent: Sequence[OwnerMoney] = ()
) -> MonthBooks | None:
    """Return the books in published ``files`` of one period; None unless there are several, with names."""
    accounts = _accounts_by_owner(village_data, files)
    if len({(owner, line.name) for owner, lines in accounts.items() for line in lines}) + len(absent) < 2:
        return None
    ordered = sorted(accounts, key=lambda owner: owner_rank(owner.name))
    default_name = _default_owner(files[0].item.schema) if files else ""
    owners = [
        OwnerMoney(owner, f"owner-{number}", accounts[owner], default_name=default_name)
        for number, owner in enumerate(ordered, 1)
    ]
    caveats: Sequence[str] = ()
    summaries = village_data.sums_of(files).summaries
    if len(owners) + len(absent) > 1:
        owners = [_with_sum(village_data, owner, summaries) for owner in owners]
        # Each owner's section names its own idle books.
        remarks = remarks_on(village_data, files, names_carried=False)
        caveats = [_("For the total of all books: {remark}").format(remark=remark) for remark in remarks]
    village = [owner for owner in owners if owner.owner.kind is not OwnerKind.GROUP]
    groups = [owner for owner in owners if owner.owner.kind is OwnerKind.GROUP]
    all_groups = _with_sum(village_data, _together(groups), summaries) if village and groups[1:] else None
    return MonthBooks(village, groups, caveats, list(absent), all_groups)


def _default_owner(schema: TableSchema) -> str:
    column = schema.name_of("entity")
    return schema.field_named(column).default if column else ""


def _together(groups: Sequence[OwnerMoney]) -> OwnerMoney:
    return OwnerMoney(
        Owner(OwnerKind.GROUP.value, OwnerKind.GROUP),
        "owner-groups",
        [account for group in groups for account in group.accounts],
        members=tuple(group.owner for group in groups),
    )


def _absent_groups(village_data: VillageData, ledger: Resource) -> Iterator[OwnerMoney]:
    """Yield the groups whose money only earlier periods show."""
    if not ledger.item.schema.book_fields:
        return
    balances: dict[Owner, list[SumLine]] = {}
    for (names, period), closing in left_out_accounts(village_data, ledger).items():
        # A single name is that of an owner, all of whose accounts are left out.
        owner = book_named(str(names[0]) if len(names) == 1 else "", "").owner
        # The standard word for a group stands for all of them.
        if owner.kind is OwnerKind.GROUP and owner.name != owner.kind.value:
            label = _earlier_closing(period.title)
            balances.setdefault(owner, []).append(SumLine(label, closing, role="closing"))
    for number, (owner, lines) in enumerate(balances.items(), 1):
        # If a group's accounts stopped in different periods, no single line is the group's balance.
        yield OwnerMoney(owner, f"absent-{number}", (), tuple(lines) if len(lines) == 1 else ())


def _accounts_by_owner(
    village_data: VillageData, files: Sequence[Resource]
) -> dict[Owner, list[AccountLine]]:
    accounts: dict[Owner, list[AccountLine]] = {}
    for listed in joined_parts(
        account for resource in files for account in file_of(village_data, resource).accounts
    ):
        url = village_data.resource_url(listed.source)
        *earlier, path = listed.paths
        line = AccountLine(book_name(listed.book.account.name), listed.yuan, path, url, earlier_paths=earlier)
        accounts.setdefault(listed.book.owner, []).append(line)
    for idle in balance_in(village_data, files).carried:
        name = book_name(idle.book.account.name)
        url = village_data.resource_url(idle.source)
        line = AccountLine(name, idle.yuan, idle.source.path, url, idle.source.period.title)
        accounts.setdefault(idle.book.owner, []).append(line)
    return accounts


def _with_sum(village_data: VillageData, money: OwnerMoney, summaries: Sequence[LedgerSummary]) -> OwnerMoney:
    if money.is_idle:
        return money._replace(lines=[_last_balance(money)])
    if not any(account.reported for account in money.accounts):
        paths = {path for account in money.accounts for path in (account.path, *account.earlier_paths)}
        summaries = [ledger for ledger in summaries if ledger.resource.path in paths]
    [summary] = balances_by_period(summaries)
    # Summaries keep the money of an unstated owner under the schema's default.
    defaults = (field.default for field in summary.resource.item.schema.fields if field.role == "entity")
    default = next(defaults, "")
    entities = {name or default for name in money.owner_names}
    if "" not in entities:
        summary = of_entities(summary, entities)
    last_day = village_data.covered_until(summary.resource)
    return money._replace(lines=owner_sum(summary, last_day), summary=summary)


def _last_balance(money: OwnerMoney) -> SumLine:
    """Return the only line of an idle owner, whose income and spending in this period nobody has stated."""
    periods = dict.fromkeys(account.reported for account in money.accounts)
    return SumLine(_earlier_closing(join_list(periods)), _closing([money]) or ZERO, role="closing")


def _earlier_closing(period: str) -> str:
    return with_term(pgettext("short", "Closing balance"), period)


def _closing(owners: Sequence[OwnerMoney]) -> Decimal | None:
    return known_sum(account.closing for owner in owners for account in owner.accounts)


def _balance(closing: Decimal | None) -> str:
    return _("Balance not stated") if closing is None else ledger_figure(closing)
