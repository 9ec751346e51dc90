"""The hook that mkdocs.yml names; it stays at this path, whatever moves inside the package."""

from generator._internal.site.mkdocs.mkdocs_hook import *  # noqa: F403
