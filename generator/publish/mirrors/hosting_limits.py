"""Warns when a site exceeds the size limits of static hosts such as GitHub Pages."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from generator.core.language import _
from generator.publish.site_size import HOST_LIMITS, MB
from generator.publish.storage.release_folders import files_below

# The hosts' published limits, in MB. GitLab's is the default of a self-hosted installation.
_GITHUB_SITE = HOST_LIMITS["github"].megabytes
_GITHUB_FILE = 100
_GITLAB_SITE = 100


def exceeded_limits(release: Path) -> Iterator[str]:
    """Yield warnings if ``release`` as a whole, or one of its files, is too large for a static host.

    Compressed copies are not counted. Of the limits on the total size, only the highest one exceeded is
    named.
    """
    paths = (path for path in files_below(release) if not path.endswith((".gz", ".br")))
    sizes = {path: (release / path).stat().st_size / MB for path in paths}
    total = sum(sizes.values())
    if total > _GITHUB_SITE:
        yield _(
            "The site is {size:.0f} MB, and GitHub Pages allows at most 1 GB: use a server of your own"
        ).format(size=total)
    elif total > _GITLAB_SITE:
        yield _(
            "The site is {size:.0f} MB. GitLab Pages allows at most 100 MB by default: "
            "if you host it there, ask the GitLab administrator to raise the limit"
        ).format(size=total)
    for path, size in sizes.items():
        if size > _GITHUB_FILE:
            yield _("{path} is {size:.0f} MB, but GitHub does not accept files over 100 MB").format(
                path=path, size=size
            )
