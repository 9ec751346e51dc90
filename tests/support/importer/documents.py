"""Importing a document from the command line."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

from tests.support.cli import cunwu


def imported(county: Path, content: bytes, *options: str, name: str = "a.docx") -> tuple[int, dict[str, Any]]:
    path = county.parent / name
    path.write_bytes(content)
    done = cunwu("import", path, "--root", county, "--as-of", "2026-12-18", "--format", "json", *options)
    return done.returncode, json.loads(done.stdout)


def errors(report: dict[str, Any]) -> list[tuple[str, str]]:
    return [
        (finding["code"], finding["cell"]) for finding in report["findings"] if finding["severity"] == "error"
    ]
