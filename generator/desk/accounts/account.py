"""An account: one person with one role, for certain villages."""

from __future__ import annotations

from dataclasses import dataclass
from enum import StrEnum

from generator.core.language import N_, translate_message
from generator.core.language.translate import WordedError


class AccountRole(StrEnum):
    """What a person does at the desk."""

    CLERK = "clerk"
    SUPERVISOR = "supervisor"
    TOWNSHIP = "township"
    AUDITOR = "auditor"
    ADMINISTRATOR = "administrator"

    @property
    def label(self) -> str:
        """Return the role as a message."""
        return translate_message(_LABELS[self])


_LABELS = {
    AccountRole.CLERK: N_("Accounts clerk"),
    AccountRole.SUPERVISOR: N_("Village affairs supervision committee"),
    AccountRole.TOWNSHIP: N_("Township agency accountant"),
    AccountRole.AUDITOR: N_("Auditor"),
    AccountRole.ADMINISTRATOR: N_("County administrator"),
}


class AccountState(StrEnum):
    """Whether an account can sign in."""

    INVITED = "invited"  # it has no password yet, or no longer
    ACTIVE = "active"
    CLOSED = "closed"


@dataclass(frozen=True, slots=True)
class Account:
    """A person's account; ``name`` is typed to sign in, and never enters a record.

    ``places`` are folders below the content root, "." for all. ``signer`` is the name of a supervisor's key
    in site_config/allowed_signers, "" for the other roles.
    """

    number: int
    name: str
    role: AccountRole
    places: tuple[str, ...]
    state: AccountState
    signer: str = ""

    @property
    def needs_second_factor(self) -> bool:
        """Return whether signing in takes a one-time code beside the password."""
        return self.role is AccountRole.ADMINISTRATOR


class AccountError(WordedError):
    """A request about an account is refused; the message is meant for the user."""
