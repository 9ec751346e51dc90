"""The result of a county's build, as the preview and the MkDocs plugin need it."""

from __future__ import annotations

from collections.abc import Set
from pathlib import Path
from typing import NamedTuple


class BuiltCounty(NamedTuple):
    """What a build left: its public site, and the folders that it was built from.

    ``slugs`` name all villages, ``unbuilt`` those that failed or were withheld. A build that ``is_blocked``
    wrote nothing, because a file that belongs to no village holds personal data. ``warnings`` are those
    of mkdocs.yml.
    """

    site: Path
    sources: tuple[Path, ...]
    has_errors: bool
    is_blocked: bool
    unbuilt: Set[str]
    slugs: Set[str]
    warnings: tuple[str, ...] = ()
