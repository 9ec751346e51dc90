"""The scan skips the lines of a lock file that hold only a hash, and reads everything beside them."""

from __future__ import annotations

import hashlib

import pytest

from generator.privacy.extractors.extract import read_file
from generator.privacy.scan.leak_scanner import LeakScanner
from tests.support.privacy.planted import number

HASH = f"    --hash=sha256:{hashlib.sha256(b'').hexdigest()}"


def lines_with_leaks(*lines: str) -> list[int | None]:
    pieces = read_file("requirements.txt", "\n".join(lines).encode())
    return [leak.line for leak in LeakScanner().scan("ci/requirements.txt", pieces, is_content=False)]


def test_a_line_of_a_hash_alone_is_not_passed_to_the_detectors():
    assert list(read_file("requirements.txt", f"{HASH} \\\n{HASH}\n".encode())) == []


@pytest.mark.parametrize("start", ["# ", f"{HASH} # ", "    --hash=sha256:"])
def test_an_identity_number_among_hashes_is_found_at_its_line(start: str):
    assert lines_with_leaks("click==8.1 \\", f"{HASH} \\", start + number(1), HASH) == [3]
