"""Says which books a balance includes although its period does not list them, and when they were reported.

A book is one owner's money in one account. It is "carried" if the balance still counts its last figure, as
with a fixed deposit that had no entries; see ``idle_books``. A ``series`` is the cells that name a book.
"""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import _, join_list
from generator.core.values.period import Period
from generator.core.values.resource import Resource, publishable
from generator.core.values.table import ZERO
from generator.render.answers.answer import Answer
from generator.render.answers.figures import number
from generator.render.answers.remarks.left_out_accounts import (
    account_name,
    not_carried_remarks,
    shortest_name,
)
from generator.render.answers.time_spans import files_of
from generator.render.data.ledger_summary import balance_of
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import YUAN, join_sentences
from generator.subjects.finance.village_balance import AccountBalance, VillageBalance, yuan_in


def balance_in(village_data: VillageData, files: Sequence[Resource]) -> VillageBalance:
    """Return the balance at the end of the last period of the published ones among ``files``."""
    return village_data.once(_balance_in, *files)


def _balance_in(village_data: VillageData, *files: Resource) -> VillageBalance:
    summaries = [village_data.summaries[file.path] for file in files if file.path in village_data.summaries]
    return balance_of(summaries) if summaries else VillageBalance()


def carried_remark(balance: VillageBalance, counted: Sequence[AccountBalance] | None = None) -> str:
    """Return the remark on the carried books of a balance, or of its ``counted`` part; "" if it has none."""
    keys = {account.key for account in (balance.carried if counted is None else counted)}
    by_period: dict[Period, list[AccountBalance]] = {}
    for account in balance.carried:
        if account.key in keys:
            by_period.setdefault(account.source.period, []).append(account)
    return join_sentences(*(_sentence(period, by_period[period], balance) for period in sorted(by_period)))


def absent_book_remarks(village_data: VillageData, files: Sequence[Resource]) -> list[str]:
    """Return the remarks on the books that the balance of one period's ``files`` omits or carries."""
    is_whole_period = len(files) >= len(publishable(files_of(village_data, files[-1])))
    remarks = not_carried_remarks(village_data, files) if is_whole_period else []
    if carried := carried_remark(balance_in(village_data, files)):
        remarks.append(carried)
    if remarks and _has_withdrawn_file(village_data, files[-1]):
        withdrawn = _("Some accounts that were published for this period have been withdrawn.")
        remarks[-1] = join_sentences(remarks[-1], withdrawn)
    return remarks


def _has_withdrawn_file(village_data: VillageData, ledger: Resource) -> bool:
    withdrawn = (entry.subject for entry in village_data.corrections.entries if entry.is_plain_withdrawal)
    return any(
        record_path.name == ledger.item.name and record_path.period == ledger.period
        for record_path in withdrawn
    )


def with_absent_books(answer: Answer, village_data: VillageData, files: Sequence[Resource]) -> Answer:
    """Return an answer on the balance of one period's ``files`` with all ``absent_book_remarks``."""
    for remark in absent_book_remarks(village_data, files):
        answer = with_remark(answer, remark)
    return answer


def with_remark(answer: Answer, remark: str) -> Answer:
    """Return an answer that has ``remark``. No other remark may displace it, because it limits the figure."""
    if not remark or any(remark in other for other in answer.remarks):
        return answer
    return answer._replace(remarks=(*answer.remarks, remark))


def _sentence(period: Period, accounts: Sequence[AccountBalance], balance: VillageBalance) -> str:
    names = dict.fromkeys(_name(account, balance) for account in accounts)
    if all(names):
        wording = _(
            "There are no accounts for {entity} in this period. "
            "The balance includes the {amount} last reported for {period}."
        )
    else:
        wording = _(
            "Some books have no accounts in this period. "
            "The balance includes the {amount} last reported for them in {period}."
        )
    amount = number(yuan_in(accounts) or ZERO, YUAN).text
    return wording.format(entity=join_list(names), amount=amount, period=period.title)


def _name(account: AccountBalance, balance: VillageBalance) -> str:
    """Return a book's name, or "" if no name distinguishes it from the listed books."""
    present = [account_balance.series for account_balance in balance.listed]
    if account.series in present:
        return ""
    name = shortest_name(account.source.item, account.series, present)
    if name == (account.name("entity"),):
        return account_name(name)
    unnamed = account.source.item.schema.unnamed_book
    return account_name(tuple(cell for cell in name if cell not in unnamed))
