"""Decides what an account may do, and for which villages."""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum

from generator.core.config.people import folders_without_permission
from generator.desk.accounts.account import Account, AccountRole, AccountState


class Action(StrEnum):
    """Something that takes a right."""

    OVERVIEW = "overview"  # see what is due and what is public, the guides, and one's own account
    READ = "read"  # see what was handed in, with its lists, originals and receipts
    PREPARE = "prepare"  # see and change drafts, and hand them in
    APPROVE = "approve"  # sign, or send back
    # bring the bank's statements, see the bank reconciliation (调节表), and explain its lines
    RECONCILE = "reconcile"
    PACKET = "packet"  # bring ledgers and statements together, and submit many villages at once
    INQUIRE = "inquire"  # see the flags, ask about them, and note answers
    CLOSE = "close"  # close a flag
    TRACE = "trace"  # see which account changed which setting
    MANAGE = "manage"  # change settings, add villages; invite, reset and close accounts


# No role both prepares and approves, and the role that makes accounts does neither. The township keeps
# the villages' books, so it closes no question about them.
_GRANTS = {
    AccountRole.CLERK: (Action.OVERVIEW, Action.READ, Action.PREPARE),
    AccountRole.TOWNSHIP: (
        Action.OVERVIEW,
        Action.READ,
        Action.PREPARE,
        Action.RECONCILE,
        Action.PACKET,
        Action.INQUIRE,
    ),
    AccountRole.SUPERVISOR: (Action.OVERVIEW, Action.READ, Action.APPROVE),
    AccountRole.AUDITOR: (
        Action.OVERVIEW,
        Action.READ,
        Action.RECONCILE,
        Action.INQUIRE,
        Action.CLOSE,
        Action.TRACE,
    ),
    AccountRole.ADMINISTRATOR: (Action.OVERVIEW, Action.MANAGE, Action.TRACE),
}


def is_allowed(account: Account, action: Action, folders: Iterable[str] = ()) -> bool:
    """Return whether ``account`` may do ``action`` in all of ``folders``, which are villages or townships."""
    return (
        account.state is AccountState.ACTIVE
        and action in _GRANTS[account.role]
        and not folders_without_permission(account.places, folders)
    )
