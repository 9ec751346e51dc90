"""Wraps MkDocs and its Material theme, which turn page content into complete HTML pages."""

from __future__ import annotations

import os

# Material prints a notice about MkDocs 2 when its theme is first loaded; it concerns the maintainers of
# this package, not the clerk who reads the terminal.
os.environ.setdefault("NO_MKDOCS_2_WARNING", "1")
