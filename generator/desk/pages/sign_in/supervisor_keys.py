"""Keeps a supervisor's signing key in step with the account: a new password makes a new key.

A key is listed first, then the account names it, and last the unused one is retired. So a stop at any moment
leaves the supervisor able to sign, and ``retire_unused_keys`` finishes the rest.
"""

from __future__ import annotations

from generator.core.git.repository import GitRefusedError
from generator.core.language import N_, _, translate_message
from generator.desk.accounts.account import Account, AccountRole, AccountState
from generator.desk.web.app_context import AppContext

_REASONS = {
    AccountState.INVITED: N_("the administrator reset the password"),
    AccountState.CLOSED: N_("the administrator closed the account"),
}
_REPLACED = N_("the password was changed, and this key is no longer used")


def new_key(context: AppContext, account: Account, password: str) -> str:
    """Make a supervisor's key, locked by the password, and return its name; "" for the other roles."""
    if account.role is not AccountRole.SUPERVISOR:
        return ""
    consent = _("invitation by {role}").format(role=AccountRole.ADMINISTRATOR.label)
    if account.state is AccountState.ACTIVE:
        consent = _("the owner changed the password; replaces {name}").format(name=account.signer)
    role = context.stored_role(account.role)
    moment = context.clock()
    return context.office.keys.enrol(role, account.places, password, moment, invitation=consent).name


def retire_unused_keys(context: AppContext) -> str:
    """Retire the accounts' keys that no active account uses; return what is left undone, or "".

    The caller holds ``account_lock``.
    """
    states = {account.signer: account.state for account in context.require_county_desk().accounts.all()}
    problem = ""
    for name in context.office.keys.account_keys():
        if states.get(name) is AccountState.ACTIVE:
            continue
        reason = translate_message(_REASONS[states[name]] if name in states else _REPLACED)
        try:
            context.office.keys.retire(name, reason, context.clock())
        except GitRefusedError as refusal:
            problem = _(
                "The former signature is void, but the list of reviewers has not been updated yet: {problem}"
            ).format(problem=refusal)
    return problem
