"""The inside of the package, grouped by feature. No name in here is promised to anybody."""

from pathlib import Path

# The folder ``generator``, in a checkout or installed.
PACKAGE_FOLDER = Path(__file__).parents[1]
