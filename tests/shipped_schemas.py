"""Scans the shipped schemas and profiles, and lists those that are clean (``make catalogue``)."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from generator._internal.formats.text_piece import Limits
from generator._internal.privacy.extractors.extract import read_file
from generator._internal.privacy.scan.leak_scanner import LeakScanner
from generator._internal.privacy.scan.shipped_schemas import DIGESTS, digest_line, is_schema_path
from generator._internal.scaffold.template_files import built_in_rules
from tests.generated_schemas import write_generated_files


def shipped_schemas() -> dict[str, bytes]:
    """Return the schemas and profiles that come with the program, by path."""
    return {name: content for name, content in built_in_rules().items() if is_schema_path(name)}


def clean_digests(files: Mapping[str, bytes]) -> Iterator[str]:
    """Yield the digest of each file that adds nothing to a scan: no leak, mask or unread picture."""
    for name, content in files.items():
        scanner = LeakScanner()
        leaks = scanner.scan(name, read_file(name, content, Limits()), is_content=True)
        if not (leaks or scanner.has_masks or scanner.unseen):
            yield digest_line(name, content)


if __name__ == "__main__":
    write_generated_files()
    lines = clean_digests(shipped_schemas())
    DIGESTS.write_text("".join(f"{line}\n" for line in lines), "utf-8", newline="\n")
