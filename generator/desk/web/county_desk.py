"""The services that the desk has on the county's server, and lacks on one PC."""

from __future__ import annotations

import threading
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import urlsplit

from generator.desk.accounts.account_store import AccountStore, Invitation
from generator.desk.accounts.database import AccountDatabase
from generator.desk.accounts.sessions import Sessions
from generator.desk.accounts.setting_changes import SettingChanges
from generator.desk.accounts.throttle import Throttle
from generator.desk.stores.packet_store import PacketStore


@dataclass(frozen=True, slots=True)
class CountyDesk:
    """The accounts of a county's desk, and its link to the server."""

    # The address at which browsers reach the desk, without a path.
    address: str
    accounts: AccountStore
    sessions: Sessions
    packets: PacketStore
    setting_changes: SettingChanges
    # The folder into which the server publishes.
    site: Path | None = None
    throttle: Throttle = field(default_factory=Throttle)
    # Held while an account and its signing key change together.
    account_lock: threading.Lock = field(default_factory=threading.Lock)
    # Set only in the demonstration, which shows this password and lets everybody in.
    demo_password: str = ""
    # The command that passes a request to the server's gate; empty if the desk has no server.
    server_gate: tuple[str, ...] = ()

    @classmethod
    def open(
        cls, address: str, home_folder: Path, site: Path | None = None, server_gate: tuple[str, ...] = ()
    ) -> CountyDesk:
        """Return the desk whose accounts are in ``home_folder``; raises SetupError."""
        database = AccountDatabase(home_folder)
        return cls(
            address.rstrip("/"),
            AccountStore(database),
            Sessions(database),
            PacketStore(database),
            SettingChanges(database),
            site,
            server_gate=server_gate,
        )

    @property
    def has_tls(self) -> bool:
        """Return whether the address is an encrypted one; only a demonstration on loopback is not."""
        return urlsplit(self.address).scheme == "https"

    def is_at(self, scheme: str, host: str) -> bool:
        """Return whether a request came to this desk's address."""
        return f"{scheme}://{host}".lower() == self.address.lower()

    def link_of(self, invitation: Invitation) -> str:
        """Return the link that an invited person opens."""
        return f"{self.address}/invitation/{invitation.token}"
