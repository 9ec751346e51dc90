"""Keeps a supervisor's signing key in step with the account: a new password makes a new key."""

from __future__ import annotations

from generator._internal.desk.accounts.account import Account, AccountRole
from generator._internal.desk.web.app_context import AppContext


def new_key(context: AppContext, account: Account, password: str) -> str:
    """Make a supervisor's key, locked by the password, and return its name; "" for the other roles."""
    if account.role is not AccountRole.SUPERVISOR:
        return ""
    return context.office.enrol(account.role.label, account.places, password, context.clock()).name
