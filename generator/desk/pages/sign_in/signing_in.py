"""Ties a browser to a session on the server; wraps Flask-Login."""

from __future__ import annotations

from dataclasses import dataclass

from flask import Flask, session
from flask_login import (  # type: ignore[import-untyped]
    LoginManager,
    UserMixin,
    current_user,
    login_user,
    logout_user,
)

from generator.desk.accounts.account import Account
from generator.desk.web.app_context import current_context
from generator.desk.web.county_desk import CountyDesk


@dataclass
class _SessionUser(UserMixin):  # type: ignore[misc]
    """Flask-Login's user. Its ``id`` is the session's token, so the cookie is void once the session ends."""

    id: str
    account: Account


def add_sessions(app: Flask, county_desk: CountyDesk) -> None:
    """Let the application keep people signed in."""
    # Lax, since a link in a chat must open signed in; no GET changes anything.
    app.config.update(SESSION_COOKIE_SAMESITE="Lax", SESSION_COOKIE_NAME="cunwu-county")
    if county_desk.has_tls:
        # With this prefix the public site, on a neighbouring name, cannot set the cookie.
        app.config.update(SESSION_COOKIE_SECURE=True, SESSION_COOKIE_NAME="__Host-cunwu-county")
    manager = LoginManager(app, add_context_processor=False)
    # A phone changes its address between two requests.
    manager.session_protection = None
    manager.user_loader(_load_user)


def _load_user(token: str) -> _SessionUser | None:
    context = current_context()
    account = context.require_county_desk().sessions.account_of(token, context.clock())
    return None if account is None else _SessionUser(token, account)


def signed_in_account() -> Account | None:
    """Return the account whose session the request belongs to."""
    return current_user.account if current_user.is_authenticated else None


def signed_in_number() -> int | None:
    """Return the number of that account; None without a session, and on the desk of one PC."""
    if current_context().county_desk is None:
        return None
    account = signed_in_account()
    return account.number if account else None


def sign_in(account: Account) -> None:
    """Begin a new session in this browser, in place of any that it had."""
    context = current_context()
    sessions = context.require_county_desk().sessions
    if current_user.is_authenticated:
        sessions.end(current_user.id)
    login_user(_SessionUser(sessions.begin(account, context.clock()), account))


def sign_out() -> None:
    """End this browser's session."""
    if current_user.is_authenticated:
        current_context().require_county_desk().sessions.end(current_user.id)
    logout_user()
    session.clear()
