"""Reads the settings that the privacy scan needs: a county's public contacts, and where its records are.

The files are read leniently, because a county that cannot be built must still be scanned.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from generator.core.config.strict_yaml.yaml_document import read_yaml
from generator.privacy.detectors.detect_personal_data import office_lines
from generator.read.formats.decode_text import decode_or_none

SETTINGS = "site_config/county.yaml"
# The files that list the phone numbers of offices.
NAMES = frozenset(("village.yaml", "township.yaml", "county.yaml"))
_PHONES = ("phone", "office_phone")
# The settings that name a folder of records, each with its default.
_ROOTS = {"content": "content", "private_content": ""}


class CountyContext(NamedTuple):
    """The phone numbers and e-mail address that are public, and the folders that hold records."""

    offices: frozenset[str]
    roots: tuple[str, ...]

    def holds(self, file: str) -> bool:
        """Return whether a file is one of the county's records."""
        return any(file.startswith(root) for root in self.roots)


def offices_at(root: Path, village: str = "*/*") -> frozenset[str]:
    """Return the public contacts of the county at ``root``, or only those that one village may show."""
    settings = root / SETTINGS
    county = read_county_context([(SETTINGS, settings.read_bytes())] if settings.is_file() else [])
    township = village.partition("/")[0]
    patterns = (f"{township}/township.yaml", f"{village}/village.yaml")
    places = (path for top in county.roots for name in patterns for path in (root / top).glob(name))
    files = ((path.name, path.read_bytes()) for path in places if path.is_file())
    return county.offices | read_county_context(files).offices


def read_county_context(files: Iterable[tuple[str, bytes]]) -> CountyContext:
    """Return the public contacts and content roots that the settings ``files`` state.

    ``files`` are (path, bytes) of the files named as in NAMES; a broken file is ignored.
    """
    phones: list[str] = []
    roots: list[str] = []
    for path, content in files:
        value = read_yaml(decode_or_none(content) or "").value
        if not isinstance(value, dict):
            continue
        phones.extend(_phones(value))
        phones.extend(_asking_email(value))
        if path == SETTINGS or path.endswith(f"/{SETTINGS}"):
            roots.extend(_roots(path.removesuffix(SETTINGS), value))
    return CountyContext(office_lines(phones), tuple(roots))


def _phones(value: Mapping[str, object]) -> Iterator[str]:
    contacts = value.get("contacts")
    for entry in (value, *(contacts if isinstance(contacts, list) else ())):
        if isinstance(entry, dict):
            yield from (entry[key] for key in _PHONES if isinstance(entry.get(key), str))


def _asking_email(value: Mapping[str, object]) -> Iterator[str]:
    asking = value.get("asking")
    if isinstance(asking, dict) and isinstance(email := asking.get("email"), str):
        yield email


def _roots(top_folder: str, value: Mapping[str, object]) -> Iterator[str]:
    for key, usual in _ROOTS.items():
        folder = value.get(key) or usual
        if isinstance(folder, str) and folder:
            yield posixpath.normpath(f"{top_folder}{folder}") + "/"
