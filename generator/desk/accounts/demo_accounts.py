"""The accounts of the demonstration, which its sign-in page opens with one click."""

from __future__ import annotations

from typing import NamedTuple

from generator.core.config.people import EVERYWHERE
from generator.desk.accounts.account import AccountRole


class DemoAccount(NamedTuple):
    """A login name, with its role and the folder of its village or township."""

    name: str
    role: AccountRole
    place: str


DEMO_ACCOUNTS = (
    *(
        DemoAccount(role.value, role, place)
        for role, place in (
            (AccountRole.CLERK, "qingxi/qingshi"),
            (AccountRole.SUPERVISOR, "qingxi/qingshi"),
            (AccountRole.TOWNSHIP, "qingxi"),
            (AccountRole.AUDITOR, EVERYWHERE),
            (AccountRole.ADMINISTRATOR, EVERYWHERE),
        )
    ),
    # Willow Village keeps its records in English.
    DemoAccount("willow-clerk", AccountRole.CLERK, "riverside/willow"),
    DemoAccount("willow-supervisor", AccountRole.SUPERVISOR, "riverside/willow"),
)
