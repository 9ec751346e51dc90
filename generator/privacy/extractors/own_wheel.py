"""Leaves the running program's own files out of the scan of the wheel that a county carries."""

from __future__ import annotations

import base64
import hashlib
from collections.abc import Iterable, Iterator

from generator.core.system.program_files import is_program_file
from generator.read.formats.office.zip_reader import Member


def without_program_files(members: Iterable[Member]) -> Iterator[Member]:
    """Yield the members of a zip file, except those that equal our own files byte for byte.

    A wheel's RECORD lists the name, hash and size of each member. The lines for our own files are emptied.
    """
    own_lines: set[bytes] = set()
    for name, content in members:
        if isinstance(content, str):
            yield name, content
        elif is_program_file(name, content):
            own_lines.update(_record_lines(name, content))
        elif name.endswith(".dist-info/RECORD"):
            lines = (b"" if line.removesuffix(b"\r") in own_lines else line for line in content.split(b"\n"))
            yield name, b"\n".join(lines)
        else:
            yield name, content


def _record_lines(name: str, content: bytes) -> tuple[bytes, bytes]:
    """Return the line of a RECORD for a file, with and without quotes around the name."""
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
    facts = f"sha256={digest},{len(content)}"
    return f"{name},{facts}".encode(), f'"{name}",{facts}'.encode()
