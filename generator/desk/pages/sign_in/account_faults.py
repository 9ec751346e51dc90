"""Finds the accounts that cannot do their work, because the county's files changed after they were made."""

from __future__ import annotations

from collections.abc import Iterable
from enum import Enum
from functools import cache

from generator.core.config.people import EVERYWHERE, folders_without_permission
from generator.core.language import N_, translate_message
from generator.core.values.finding import SetupError
from generator.desk.accounts.account import Account, AccountRole, AccountState
from generator.desk.submission_service import GitRefusedError
from generator.desk.web.app_context import AppContext


class AccountFault(Enum):
    """What is wrong with an account: the word for its state, and what the administrator does about it."""

    NO_PLACE = (
        N_("Place is gone"),
        N_(
            "This account's place is no longer on the county's list. "
            "Press “Disable” and send a new invitation."
        ),
    )
    CLOSED_VILLAGE = (
        N_("Village closed"),
        N_(
            "This account covers only a village that has closed. Send a new invitation for its successor; "
            "once the old books are done, press “Disable”."
        ),
    )
    NO_KEY = (
        N_("Cannot approve"),
        N_(
            "This account's signature is no longer valid. If the person still reviews, "
            "press “Reset passphrase”; if they have left office, close the account."
        ),
    )

    @property
    def word(self) -> str:
        """Return the word that is shown instead of the account's state."""
        return translate_message(self.value[0])

    @property
    def advice(self) -> str:
        """Return the cause, and the button to press on the account's page."""
        return translate_message(self.value[1])


def account_faults(context: AppContext, accounts: Iterable[Account]) -> dict[int, AccountFault]:
    """Return the faults of those ``accounts`` that are not closed, by account number."""
    snapshot = context.whole_county()
    county = snapshot.county
    today = context.day(snapshot)
    known = {
        EVERYWHERE,
        *(township.folder for township in county.townships),
        *(village.folder for village in county.villages),
    }
    closed = {village.folder for village in county.villages if village.is_closed_on(today)}

    @cache
    def places_by_key() -> dict[str, tuple[str, ...]] | None:
        try:
            return {
                reviewer.name: reviewer.places
                for reviewer in context.office.keys.reviewers()
                if reviewer.has_key
            }
        except (GitRefusedError, SetupError):
            return None  # no single account's fault; the board reports it

    faults = {}
    for account in accounts:
        if account.state is AccountState.CLOSED:
            continue
        signs = account.role is AccountRole.SUPERVISOR and account.state is AccountState.ACTIVE
        keys = places_by_key() if signs else None
        if known.isdisjoint(account.places):
            faults[account.number] = AccountFault.NO_PLACE
        elif keys is not None and folders_without_permission(keys.get(account.signer, ()), account.places):
            faults[account.number] = AccountFault.NO_KEY
        elif closed.issuperset(account.places):
            faults[account.number] = AccountFault.CLOSED_VILLAGE
    return faults
