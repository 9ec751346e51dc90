"""Runs cunwu with a demonstration of one village and two months: to publish the whole sample takes long."""

from __future__ import annotations

import tempfile
from pathlib import Path
from typing import Any
from unittest.mock import patch

from generator.admin.county.create_repository import county_files
from generator.cli import main
from generator.desk.hosting import demonstration
from tests.support.sample import lean_sample, since_august, tree


def _fewer_files(*arguments: Any) -> dict[str, bytes]:
    with tempfile.TemporaryDirectory() as folder:
        small = tree(since_august(lean_sample(Path(folder), "finance", "subsidy")))
    return {
        name: small.get(name, content)
        for name, content in county_files(*arguments).items()
        if name in small or name == "content/README.md" or not name.startswith(("content", "schemas/"))
    }


if __name__ == "__main__":
    with patch.object(demonstration, "county_files", _fewer_files):
        main()
