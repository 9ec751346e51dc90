"""The private implementation, grouped by feature. Nothing in here is a stable API."""

from pathlib import Path

# The folder ``generator``, in a checkout or installed.
PACKAGE_FOLDER = Path(__file__).parents[1]
_IN_WHEEL = PACKAGE_FOLDER / "_internal" / "scaffold" / "shipped"
# Where the schemas, the sample county and the manual lie: setup.py copies them from the top of a checkout.
SHIPPED_FOLDER = _IN_WHEEL if _IN_WHEEL.is_dir() else PACKAGE_FOLDER.parent
MANUAL_FOLDER = SHIPPED_FOLDER / "docs"
