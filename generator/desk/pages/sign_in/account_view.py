"""Describes accounts, and what happened to them."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from generator.core.language import N_, join_texts, translate_message
from generator.desk.accounts.account import Account, AccountState
from generator.desk.accounts.account_store import AccountEvent
from generator.desk.accounts.database import EventKind
from generator.desk.pages.sign_in.account_faults import AccountFault
from generator.desk.pages.views.choices import place_titles
from generator.desk.stores.county_cache import CountySnapshot
from generator.desk.web.app_context import current_context

# The word, look and icon of each state.
_STATES = {
    AccountState.INVITED: (N_("No passphrase yet"), "due", "due"),
    AccountState.ACTIVE: (N_("Active"), "live", "done"),
    AccountState.CLOSED: (N_("No longer in use"), "none", "none"),
}
_EVENTS = {
    EventKind.INVITED: N_("Invitation issued"),
    EventKind.ACCEPTED: N_("Passphrase set by invitation"),
    EventKind.RESET: N_("Passphrase reset"),
    EventKind.CLOSED: N_("Account disabled"),
    EventKind.PASSWORD_CHANGED: N_("Passphrase changed"),
    EventKind.SIGNED_IN: N_("Signed in"),
    EventKind.REFUSED: N_("Somebody tried to sign in and failed"),
    EventKind.SESSIONS_ENDED: N_("Signed out everywhere"),
}


@dataclass(frozen=True, slots=True)
class AccountView:
    """An account with the titles of its places, and the word, look and icon of its state."""

    account: Account
    places: str
    state: str
    look: str
    icon: str
    advice: str = ""

    @property
    def search_text(self) -> str:
        """Return the words by which an administrator finds it."""
        return " ".join((self.account.name, self.account.role.label, self.places, self.state))


def account_view(
    account: Account, snapshot: CountySnapshot, fault: AccountFault | None = None
) -> AccountView:
    """Return an account as pages show it."""
    places = place_titles(account.places, snapshot)
    if fault is not None:
        return AccountView(account, places, fault.word, "held", "held", fault.advice)
    word, look, icon = _STATES[account.state]
    return AccountView(account, places, translate_message(word), look, icon)


def event_lines(events: Iterable[AccountEvent]) -> list[tuple[str, str]]:
    """Return the time and the sentence of each event."""
    return [
        (
            f"{current_context().dated(event.moment):%Y-%m-%d %H:%M}",
            join_texts(" ", filter(None, (event.actor, translate_message(_EVENTS[event.kind])))),
        )
        for event in events
    ]
