"""The sample county without its English records and its English site, which would double every build.

Tests and scripts take the checkout's records and settings from here, unless they test the English parts.
"""

from __future__ import annotations

import atexit
import shutil
import tempfile
from functools import cache
from pathlib import Path

_CHECKOUT = Path(__file__).parents[2]
_FOLDERS = ("content", "content_private", "schemas", "site_config")
_ENGLISH_PLACES = ("riverside", "yunling/fengxiang", "yunling/meiling")


@cache
def chinese_sample() -> Path:
    """Return the root of a copy that the whole process shares. Copy it again before changing a file."""
    root = Path(tempfile.mkdtemp(prefix="cunwu-sample-")).resolve()
    atexit.register(shutil.rmtree, root, ignore_errors=True)
    # Some tests run commands as another user.
    root.chmod(0o755)
    for folder in _FOLDERS:
        shutil.copytree(_CHECKOUT / folder, root / folder)
    shutil.copy2(_CHECKOUT / "mkdocs.yml", root)
    remove_english(root)
    return root


def remove_english(root: Path) -> None:
    """Remove the English villages, the English rates and the English site from a copy of the sample."""
    for place in _ENGLISH_PLACES:
        shutil.rmtree(root / "content" / place)
        shutil.rmtree(root / "content_private" / place)
    (root / "content/README.md").unlink()
    _drop_lines(root / "content/_county/subsidy_standard/2026.csv", "County agriculture bureau")
    _drop_lines(root / "site_config/county.yaml", "languages:")


def _drop_lines(path: Path, word: str) -> None:
    lines = path.read_bytes().splitlines(keepends=True)
    path.write_bytes(b"".join(line for line in lines if word.encode() not in line))
