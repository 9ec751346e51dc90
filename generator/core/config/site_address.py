"""Finds the site's public address, which links, QR codes and feeds state."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path

from generator.core.config.config_reader import load_section
from generator.core.language import N_
from generator.core.values.finding import SetupError

# Where a server or a pipeline notes the address that it serves.
SERVED_AT = "site_config/served_at.yaml"
NO_ADDRESS = N_("This must be the site's address, such as https://cunwu.example.gov.cn/")
_ADDRESS = re.compile(r"https?://[A-Za-z0-9.-]+(:[0-9]{1,5})?(/[A-Za-z0-9._~/%-]*)?", re.ASCII)


def is_address(text: str) -> bool:
    """Return whether ``text`` can be a site's address."""
    return _ADDRESS.fullmatch(text) is not None


def find_address(root: Path) -> tuple[str, str]:
    """Return the first valid ``site_url`` and its file; without one, "" and the file that would get it."""
    for file in ("site_config/county.yaml", "mkdocs.yml", SERVED_AT):
        with suppress(SetupError):  # a broken file is reported by its own reader
            address = load_section(root / file, root).text("site_url", "")
            if is_address(address):
                return address, file
    return "", SERVED_AT
