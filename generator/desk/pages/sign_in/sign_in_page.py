"""Renders the form for signing in."""

from __future__ import annotations

from flask import render_template, request

from generator.desk.accounts.account import Account, AccountState
from generator.desk.accounts.account_store import LONGEST_NAME
from generator.desk.accounts.demo_accounts import DEMO_ACCOUNTS
from generator.desk.pages.sign_in.account_view import account_view
from generator.desk.web.app_context import current_context


def sign_in_page(problem: str, target: str, held: str = "") -> str:
    """Return the form, which leads on to ``target``; ``held`` is a form to be sent there again, as JSON."""
    name = request.form.get("login", "")[:LONGEST_NAME]
    context = current_context()
    return render_template(
        "sign_in.html.j2",
        problem=problem,
        target=target,
        held=held,
        login=name,
        demo_accounts=[account_view(account, context.whole_county()) for account in one_click_accounts()],
        demo_password=context.require_county_desk().demo_password,
    )


def one_click_accounts() -> list[Account]:
    """Return the accounts that open with one click; only the demonstration has any."""
    county_desk = current_context().require_county_desk()
    named = (
        county_desk.accounts.named(demo_account.name)
        for demo_account in DEMO_ACCOUNTS
        if county_desk.demo_password
    )
    return [account for account in named if account is not None and account.state is AccountState.ACTIVE]
