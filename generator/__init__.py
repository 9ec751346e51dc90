"""cunwu (村务): villages' records become checked, published sites.

Programs use ``cunwu`` or ``generator.api``. Every other module may change with any commit.
"""

from pathlib import Path

# The folder ``generator``, in a checkout or installed.
PACKAGE_FOLDER = Path(__file__).parent
_IN_WHEEL = PACKAGE_FOLDER / "admin" / "county" / "shipped"
# The folder with the schemas, the sample county and the manual, which setup.py copies into a wheel.
SHIPPED_FOLDER = _IN_WHEEL if _IN_WHEEL.is_dir() else PACKAGE_FOLDER.parent
MANUAL_FOLDER = SHIPPED_FOLDER / "docs"
