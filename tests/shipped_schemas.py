"""Scans the shipped schemas and profiles, and lists those that are clean (``make catalogue``)."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory

from generator.admin.county.template_files import built_in_rules
from generator.core.config.rule_files import RULE_FOLDERS
from generator.core.system.program_files import files_below
from generator.privacy.extractors.extract import read_file
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.shipped_schemas import DIGESTS, digest_line, is_schema_path
from generator.read.formats.text_piece import ReadingLimits
from tests.generated_schemas import write_generated_files

_LAST_RELEASE = Path(__file__).parent / "whole/released/counties/3ff21099b/county.bundle"


def shipped_schemas() -> dict[str, bytes]:
    """Return the schemas and profiles that come with the program, by path."""
    return {name: content for name, content in built_in_rules().items() if is_schema_path(name)}


def released_schemas() -> dict[str, bytes]:
    """Return the schemas and profiles of the last release, which a county has until it upgrades."""
    with TemporaryDirectory() as folder:
        subprocess.run(["git", "clone", "--quiet", "--branch", "main", _LAST_RELEASE, folder], check=True)
        files = files_below(Path(folder), RULE_FOLDERS)
        return {name: path.read_bytes() for name, path in files.items() if is_schema_path(name)}


def listed_digests() -> list[str]:
    """Return the lines of the list: the program's clean files, and then the last release's other ones."""
    shipped = shipped_schemas()
    released = {name: content for name, content in released_schemas().items() if content != shipped.get(name)}
    return [*clean_digests(shipped), *clean_digests(released)]


def clean_digests(files: Mapping[str, bytes]) -> Iterator[str]:
    """Yield the digest of each file that adds nothing to a scan: no leak, mask or unread picture."""
    for name, content in files.items():
        scanner = LeakScanner()
        leaks = scanner.scan(name, read_file(name, content, ReadingLimits()), is_content=True)
        if not (leaks or scanner.has_masks or scanner.unseen):
            yield digest_line(name, content)


if __name__ == "__main__":
    write_generated_files()
    lines = listed_digests()
    DIGESTS.write_text("".join(f"{line}\n" for line in lines), "utf-8", newline="\n")
