"""People with accounts at a county's desk, each with a browser of their own."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

from generator.desk.accounts.account import AccountRole
from generator.desk.web.access_control import AccessControl
from generator.desk.web.app_context import AppContext
from generator.desk.web.county_desk import CountyDesk
from tests.support.desk.apps import app_for
from tests.support.desk.authenticator import code_at
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.desk.clerks import NOW, PORT, Clerk, Page

ADDRESS = "https://tianbao.example.invalid"
PASSWORD = "shuiqu-hetao-denglong"
QINGSHI, ZHUYUAN = "qingxi/qingshi", "qingxi/zhuyuan"


class Desk:
    """A county's desk whose clock stands until it is moved."""

    def __init__(
        self,
        root: Path,
        home: Path,
        site: Path | None = None,
        address: str = ADDRESS,
        gate: tuple[str, ...] = (),
    ) -> None:
        self.now = NOW
        self.county_desk = replace(CountyDesk.open(address, home, site), server_gate=gate)
        self.context = AppContext.open(root, home, lambda: self.now, AccessControl(PORT), self.county_desk)
        self.app = app_for(self.context)

    def wait(self, **span: float) -> None:
        """Move the clock on."""
        self.now += timedelta(**span)

    def browser(self, address: str = "198.51.100.7") -> Person:
        """Return a browser that is not signed in."""
        return Person(self, address)

    def person(self, role: str, place: str = QINGSHI, name: str = "") -> Person:
        """Return somebody who has accepted an invitation, and so is signed in."""
        role = AccountRole(role)
        places = (".",) if role is AccountRole.ADMINISTRATOR else (place,)
        invitation = self.county_desk.accounts.invite(name or f"{role}-{place}", role, places, self.now)
        person = self.browser()
        person.name, person.code_secret = invitation.account.name, invitation.code_secret
        answer = person.accept(f"/invitation/{invitation.token}", code=person.code())
        assert answer.status == 302, answer.text
        return person


class Person(Clerk):
    """A browser at the county's desk."""

    _FORM, host = "/sign-in", ADDRESS.removeprefix("https://")

    def __init__(self, desk: Desk, address: str) -> None:
        self.desk, self.context, self.address = desk, desk.context, address
        self.client = desk.app.test_client()
        self.name = self.code_secret = ""

    def code(self) -> str:
        """Return what the authenticator app shows now; "" without one."""
        return code_at(self.code_secret, self.desk.now) if self.code_secret else ""

    def accept(self, link: str, password: str = PASSWORD, **form: str) -> Page:
        """Set a password by an invitation."""
        with cheap_keys():
            return self.post(link.removeprefix(ADDRESS), {"password": password, "again": password, **form})

    def sign_in(self, name: str, password: str = PASSWORD, form: Mapping[str, str] | None = None) -> Page:
        """Send the form for signing in."""
        return self.post("/sign-in", {"login": name, "password": password, **(form or {})})

    def board(self) -> Page:
        """Return the first page. A township's has two tabs, and the other tables are appended."""
        page = self.get("/")
        if "tab=others" in page.html:
            page.html += self.get("/?tab=others").html
        return page

    def is_signed_in(self) -> bool:
        """Return whether one's own account opens."""
        return self.get("/account").status == 200

    def _from(self) -> dict[str, Any]:
        # Over TLS, a form is taken only from a page of the same site.
        headers = {"Referer": f"{ADDRESS}/"}
        return {"base_url": ADDRESS, "headers": headers, "environ_base": {"REMOTE_ADDR": self.address}}
