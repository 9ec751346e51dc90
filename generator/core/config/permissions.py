"""Maps a file to the village or office that owns it, and loads the county's rules for changes."""

from __future__ import annotations

import posixpath
from pathlib import Path
from typing import NamedTuple

from generator.core.config.config_reader import load_section
from generator.core.config.people import People, load_staff
from generator.core.config.settings import is_required

MAPPINGS = "mappings"
# The bank statements, in a village's private folder.
BANK_FOLDER = "_bank"
# The months that agree with the bank statements, in a village's public folder.
BANK_MARKS = "reconciled.csv"
# A village's file has at least a township, a village and a name in its path.
_LEAST_PARTS = 3


class Permissions(NamedTuple):
    """A county's rules for changes: its people, its content roots, and the signatures that it requires.

    ``roots`` are the content roots inside the repository, as paths from its top.
    """

    people: People
    top: str
    roots: tuple[str, ...]
    needs_signed_commits: bool = False
    needs_sign_off: bool = False

    def place_of(self, path: str) -> str:
        """Return the folder of the village or office that owns a file; "" for a configuration file.

        A township's own files are its office's, "qingxi/_township"; so is a village's evidence from the bank.
        """
        for content_root in self.roots:
            if path.startswith(f"{content_root}/"):
                return evidence_owner(path) or _place(path.removeprefix(f"{content_root}/").split("/"))
        mappings = f"{self.top}{MAPPINGS}/"
        if path.startswith(mappings) and path.endswith(".yaml"):
            # A village's confirmed sheet layouts are stored in <township>/<village>.yaml.
            return path.removeprefix(mappings).removesuffix(".yaml")
        return ""


def evidence_owner(path: str) -> str:
    """Return the township's office if ``path`` is evidence from the bank, else "".

    A village may not change such evidence.
    """
    parts = path.split("/")
    for index, part in enumerate(parts[2:], 2):
        # Some file systems ignore case.
        if part.lower() in (BANK_FOLDER, BANK_MARKS):
            return f"{parts[index - 2]}/_township"
    return ""


def _place(parts: list[str]) -> str:
    if parts[0] == "_county":
        return parts[0] if len(parts) > 1 else ""
    if len(parts) >= _LEAST_PARTS:
        return "/".join(parts[:2])
    # township.yaml, or a file where a village belongs.
    return f"{parts[0]}/_township" if len(parts) > 1 else ""


def load_rules(root: Path, repo_root: str = "") -> Permissions:
    """Return the permissions configured below ``root``; raises SetupError.

    ``repo_root`` is the county's folder in its repository, with a trailing slash. Only settings and people
    are read, since they may come from a commit whose records are not checked out.
    """
    section = load_section(root / "site_config" / "county.yaml", root)
    configured = (section.text("content", "content"), section.text("private_content", ""))
    roots = (posixpath.normpath(f"{repo_root}{name}") for name in configured if name)
    return Permissions(
        load_staff(root),
        repo_root,
        tuple(root for root in roots if not root.startswith(("../", "/"))),
        is_required(section, "commit_signatures"),
        is_required(section, "sign_off"),
    )
