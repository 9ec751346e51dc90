"""Loads the frame's templates. Material's base.html has another name, because that one is our frame's.

The "frame" is everything around a page's content: the head, the header, the menu and the footer.
"""

from __future__ import annotations

import re
from collections.abc import MutableMapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

import jinja2

from generator.render.templating.county_theme import CountyTheme
from generator.render.templating.own_assets import PACKAGE_THEME

if TYPE_CHECKING:
    from mkdocs.theme import Theme

MATERIAL_BASE = "material/base.html"
# These blocks are renamed to "around_footer" and so on. frame.html declares the original names inside them,
# next to the content that a custom template must not remove.
_WRAPPED_BLOCK = re.compile(r"(\{%[-+]?\s*(?:end)?block\s+)(site_meta|libs|hero|footer)\b")


class _FrameLoader(jinja2.ChoiceLoader):
    """Gives each template its globals as a dict, because every include reads them and a ChainMap is slow."""

    def load(
        self, environment: jinja2.Environment, name: str, globals: MutableMapping[str, Any] | None = None
    ) -> jinja2.Template:
        return super().load(environment, name, dict(globals or {}))


def material_base(theme: Theme, custom: CountyTheme) -> tuple[str, str, None]:
    """Return Material's base.html, or the county's replacement for it, as a Jinja loader does."""
    for folder in map(Path, theme.dirs):
        path = folder / "base.html"
        is_ignored = folder == custom.folder and path.name not in custom.used
        if folder != PACKAGE_THEME and not is_ignored and path.is_file():
            return _WRAPPED_BLOCK.sub(r"\1around_\2", path.read_text("utf-8")), str(path), None
    raise jinja2.TemplateNotFound(MATERIAL_BASE)


def frame_loader(theme: Theme, custom: CountyTheme) -> jinja2.BaseLoader:
    """Return a loader for MATERIAL_BASE, the county's templates that are used, and the built-in ones."""
    base = jinja2.FunctionLoader(lambda name: material_base(theme, custom) if name == MATERIAL_BASE else None)
    folders = (
        custom.loader() if Path(folder) == custom.folder else jinja2.FileSystemLoader(folder)
        for folder in theme.dirs
    )
    return _FrameLoader([base, *folders])
