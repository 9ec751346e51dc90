"""The folders and files that a build writes."""

from __future__ import annotations

from pathlib import Path

from generator._internal.model.frozen import frozen

HASHED = b"hashed"


@frozen
class BuildPaths:
    """Where a build writes: the public site, the audit site, and the one folder of its cache.

    A pipeline keeps ``states`` from one run to the next, with the site; anybody may delete it at any time.
    """

    site: Path
    audit: Path
    states: Path

    @classmethod
    def below(cls, root: Path) -> BuildPaths:
        """Return the usual places below ``root``."""
        return cls(root / "site", root / "site-audit", root / "build" / "state")

    @property
    def cache(self) -> Path:
        """Return the cache's database."""
        return self.states / "cache.sqlite"

    @property
    def templates(self) -> Path:
        """Return the folder of compiled templates."""
        return self.states / "templates"

    @property
    def overview(self) -> Path:
        """Return the file without which the next build hashes every page, as ``--whole`` does.

        Whoever has just hashed them writes HASHED into it, and a build empties it.
        """
        return self.states / "pages-trusted"

    @property
    def phones(self) -> Path:
        """Return the note of the office telephones under which the site was last published."""
        return self.states / "office-phones"

    @property
    def flags(self) -> Path:
        """Return the database of flags. It lies outside ``states``, since no pipeline may keep it."""
        return self.states.parent / "flags" / "cache.sqlite"

    @property
    def posters(self) -> Path:
        """Return where posters are written unless another folder is named."""
        return self.states.parent / "posters"
