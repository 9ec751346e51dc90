"""Finds the built-in templates, and recognises a county's unedited copies of those of any release."""

from __future__ import annotations

from functools import cache
from pathlib import Path

from generator.core.config.setup_files import content_digest, file_digest
from generator.core.language.embedded_messages import file_with_chinese_messages
from generator.render.templating.own_assets import PACKAGE_THEME

_SITE = Path(__file__).parents[1]
# Macros and layouts, which many pages share. A page's template is beside its module, in one of the others.
TEMPLATES = _SITE / "templates"
FOLDERS = (
    TEMPLATES,
    *(_SITE / name for name in ("village", "portal", "search", "village/households", "village/year")),
    *(_SITE / name for name in ("village/entitlement", "guides", "village/kinds", "village/schemes")),
    # A county's template may name any of the package's, the audit site's too.
    _SITE.parent / "audit" / "pages",
)
# The name and digest of each template and theme file of every release.
RELEASED_DIGESTS = Path(__file__).with_name("released_templates.tsv")


def built_in_file(name: str) -> Path | None:
    """Return the template or theme file that a county's file ``name`` replaces; None if there is none."""
    folders = FOLDERS if name.endswith(".j2") else (PACKAGE_THEME,)
    paths = (folder / name for folder in folders)
    return next((path for path in paths if path.is_file()), None)


def is_unedited_copy(name: str, path: Path) -> bool:
    """Return whether the file at ``path`` is the built-in file ``name`` of this or an earlier release."""
    original = built_in_file(name)
    if original == path:
        return True
    if f"{name}\t{file_digest(path)}" in _released_digests():
        return True
    return original is not None and _digest_in_chinese(path) == _digest_in_chinese(original)


@cache
def _released_digests() -> frozenset[str]:
    return frozenset(RELEASED_DIGESTS.read_text("utf-8").splitlines())


def _digest_in_chinese(path: Path) -> str:
    """Return a digest that is the same whether the file's messages are written in English or in Chinese."""
    return content_digest(file_with_chinese_messages(path.read_bytes(), path.suffix), path.suffix)
