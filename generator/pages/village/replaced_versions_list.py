"""The file beside the page of corrections that lists every version which is no longer public.

``cunwu verify`` compares it with the publication log: a site that omits a version hides a correction.
"""

from __future__ import annotations

import json
from collections.abc import Iterator

from generator.model.site import File
from generator.pages.village_data import VillageData

NAME = "corrections/replaced.json"


def replaced_file(book: VillageData) -> Iterator[File]:
    """Yield the village's list, if its corrections are known."""
    if book.corrections.is_told or book.corrections.replaced:
        versions = [
            {"record": version.path, "sha256": version.digest, "line": version.line}
            for version in book.corrections.replaced
        ]
        content = json.dumps({"replaced": versions}, ensure_ascii=False, indent=1)
        yield File(f"{book.url}{NAME}", f"{content}\n".encode())
