"""The balance on a village's home page, as its summary passes it to the portal."""

from __future__ import annotations

from generator.core.language import use_language
from generator.core.language.languages import SOURCE
from generator.core.values.resource import publishable
from generator.read.formats.money.currencies import is_foreign_currency
from generator.render.answers.answer import Answer
from generator.render.answers.remarks.caveats import is_complete
from generator.render.answers.remarks.later_records import overdue_remarks
from generator.render.answers.remarks.uncounted_tables import skipped_remark
from generator.render.answers.time_spans import files_of
from generator.render.data.community_terms import own_terms
from generator.render.data.village_data import VillageData
from generator.render.localised_sites import language_argument
from generator.render.village.home_money import HomeMoney, home_money
from generator.render.village.year.ledger_year import main_ledger_item
from generator.render.village_summaries import HomeBalance
from generator.subjects.finance.balances import unit_of


def home_balance(village_data: VillageData) -> HomeBalance | None:
    """Return the home page's balance with its notices in every language; None if the page has none."""
    languages = list(map(language_argument, village_data.config.languages)) or [None]
    notices = {}
    for language in languages:
        with use_language(language), own_terms(village_data):
            money = village_data.once(home_money, main_ledger_item(village_data))
            if money is None:
                return _in_other_currency(village_data)
            texts = _notices(village_data, money)
        # Most balances have no notice, and need not be computed again in the other languages.
        if not texts:
            break
        notices[language.code if language else SOURCE] = texts
    assert money is not None
    balance = money.balance
    files = publishable(files_of(village_data, money.newest))
    return HomeBalance(
        amount="" if balance.value is None else str(balance.value),
        unit=balance.unit,
        until=balance.end.isoformat() if _is_dated(village_data, balance) else "",
        notices=notices,
        is_overdue=any(overdue_remarks(village_data, money.newest)),
        is_old=bool(money.notices.behind),
        has_gaps=bool(money.notices.gaps) or not is_complete(village_data, files),
        only_owners=balance.only_owners,
    )


def _in_other_currency(village_data: VillageData) -> HomeBalance | None:
    """Return only the unit of a ledger that is not in yuan, whose balance is not listed beside the others."""
    ledgers = publishable(village_data.items.get(main_ledger_item(village_data) or "", ()))
    unit = unit_of(ledgers[-1]) if ledgers else ""
    return HomeBalance(amount="", unit=unit, until="", notices={}) if is_foreign_currency(unit) else None


def _notices(village_data: VillageData, money: HomeMoney) -> list[str]:
    balance = money.balance
    notices = list(money.notes)
    # The home page gives this omission separately if the balance is from an earlier table.
    skipped = skipped_remark(village_data, [money.newest])
    if skipped not in " ".join(notices):
        notices.append(skipped)
    if balance.value is None:
        notices.insert(0, balance.sentence)
    elif not _is_dated(village_data, balance):
        notices.insert(0, balance.span)
    elif overdue := list(overdue_remarks(village_data, money.newest)):
        # The table says this with the date and its overdue mark.
        notices = [notice for notice in notices if notice not in (*overdue, money.notices.behind)]
    return [str(notice) for notice in notices]


def _is_dated(village_data: VillageData, balance: Answer) -> bool:
    """Return whether the books are known to reach the balance's last day. Unfinished ones may name no day."""
    resources = reversed(village_data.items[balance.item])
    ledgers = (
        resource
        for resource in resources
        if resource.period.start == balance.start and not resource.is_held_back
    )
    return any(map(village_data.covered_until, ledgers))
