"""Compacts the package's own scripts and style sheets, and names them by their content."""

from __future__ import annotations

import hashlib
import re
from functools import lru_cache
from pathlib import Path, PurePosixPath

PACKAGE_THEME = Path(__file__).parents[1] / "mkdocs" / "theme"
# Matches margin-inline and its like, with the first value and the last, which may be the same one.
_BOTH_SIDES = re.compile(rb"((?:margin|padding)-(?:inline|block)):(?=([^ ;}]+))(?:\2 )?([^ ;}!]+)(?=[;}])")
# Matches the spaces around a script's punctuation. The first group is text that must stay as it is: a string,
# or the rest of a line from a slash, which may begin a regular expression.
_SPACED = re.compile(
    rb"""("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|[/`].*)"""
    # A line break after these marks cannot stand for a semicolon, so it goes too.
    rb"| *([{;,])\s*"
    rb"| *([}()=:&|<>]|\?(?! \.)) *"
)


def with_digest(name: str, content: bytes) -> str:
    """Return ``name`` with a digest of ``content`` before its suffix."""
    path = PurePosixPath(name)
    return str(path.with_name(f"{path.stem}.{hashlib.sha256(content).hexdigest()[:8]}{path.suffix}"))


@lru_cache(maxsize=64)
def compact(content: bytes, suffix: str) -> bytes:
    """Return a style sheet or script of this package without comments and spacing, spelt for old phones."""
    if suffix == ".css":
        content = re.sub(rb"/\*.*?\*/", b"", content, flags=re.DOTALL)
        content = re.sub(rb'("[^"]*")|\s*([{};,>~!/])\s*|(:)\s+', _kept_group, content)
        content = _BOTH_SIDES.sub(rb"\1-start:\2;\1-end:\3", content)
        content = content.replace(b"position:sticky", b"position:-webkit-sticky;position:sticky")
        return content.replace(b";}", b"}").strip()
    if suffix == ".js":
        content = re.sub(rb"^[ \t]*(//.*)?\n?", b"", content, flags=re.MULTILINE)
        return _SPACED.sub(_kept_group, content)
    return content


def _kept_group(match: re.Match[bytes]) -> bytes:
    """Return the one group that matched. This is several times faster than a template with three groups."""
    return match[match.lastindex or 0]
