"""Invites an administrator from outside the desk."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path

from generator.core.config.people import EVERYWHERE
from generator.core.language import _
from generator.core.values.finding import SetupError
from generator.desk.accounts.account import AccountError, AccountRole
from generator.desk.accounts.account_store import INVITATION_DAYS
from generator.desk.web.county_desk import CountyDesk


def invite_administrator(address: str, home_folder: Path, name: str, now: datetime) -> str:
    """Return the sentence with a new invitation for the administrator ``name``; raises SetupError."""
    county_desk = CountyDesk.open(address, home_folder)
    accounts = county_desk.accounts
    existing = county_desk.accounts.named(name)
    if existing is not None and existing.role is not AccountRole.ADMINISTRATOR:
        raise SetupError(_("“{name}” is not an administrator; use another login name").format(name=name))
    try:
        invitation = (
            accounts.reset(existing, now)
            if existing
            else accounts.invite(name, AccountRole.ADMINISTRATOR, (EVERYWHERE,), now)
        )
    except AccountError as refused:
        raise SetupError(str(refused)) from None
    text = _(
        "The administrator “{name}” must open this invitation within {days} days; it can be used once: {link}"
    )
    return text.format(
        name=invitation.account.name, days=INVITATION_DAYS, link=county_desk.link_of(invitation)
    )
