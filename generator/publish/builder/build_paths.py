"""The folders and files that a build writes."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

HASHED = b"hashed"


@dataclass(frozen=True, slots=True)
class BuildPaths:
    """Where a build writes: the public site, the audit site, and the cache folder (``states``).

    A pipeline keeps the cache and the site from one run to the next. The cache may be deleted at any time.
    """

    site: Path
    audit: Path
    states: Path

    @classmethod
    def below(cls, root: Path) -> BuildPaths:
        """Return the default folders for the county at ``root``."""
        return cls(root / "site", root / "site-audit", root / "build" / "state")

    @property
    def cache(self) -> Path:
        """Return the cache's database."""
        return self.states / "cache.sqlite"

    @property
    def templates(self) -> Path:
        """Return the folder of cached page frames."""
        return self.states / "templates"

    @property
    def overview(self) -> Path:
        """Return the marker file which says that the pages on disk can be trusted.

        If it is missing, the next build hashes every page, as ``--whole`` does. Code that has just verified
        the pages' hashes writes HASHED into it, and the next build empties it again.
        """
        return self.states / "pages-trusted"

    @property
    def phones(self) -> Path:
        """Return the file that records which office phone numbers were allowed at the last publication."""
        return self.states / "office-phones"

    @property
    def flags(self) -> Path:
        """Return the database of red flags. They are confidential, so it is outside a pipeline's cache."""
        return self.states.parent / "flags" / "cache.sqlite"

    @property
    def clean_records(self) -> Path:
        """Return the file that identifies the records in which ``cunwu upgrade`` last found no people."""
        return self.states.parent / "clean-records"

    @property
    def mkdocs(self) -> Path:
        """Return where ``mkdocs build`` copies the site unless ``site_dir`` is changed."""
        return self.states.parent / "mkdocs"

    @property
    def posters(self) -> Path:
        """Return where posters are written unless another folder is named."""
        return self.states.parent / "posters"
