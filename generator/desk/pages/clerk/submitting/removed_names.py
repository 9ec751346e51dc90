"""Finds the personal names that a correction removes from published tables."""

from __future__ import annotations

from generator.desk.pages.clerk.submitting.build_submission import needs_reason
from generator.desk.stores.import_cache import ImportedUpload
from generator.privacy.detectors.normalise import plain_text
from generator.read.tables.csv_file import canonical_csv
from generator.render.answers.named_persons import names_in


def removed_names(imported: ImportedUpload) -> set[str]:
    """Return the names that are in a public table today, and nowhere in its corrected version."""
    removed: set[str] = set()
    for table in filter(needs_reason, imported.tables):
        item = table.draft.item
        target = table.target
        if item.is_private or item.is_document or not target.path.is_file():
            continue
        published = canonical_csv(target.path.read_bytes(), item.schema, target.display_path)
        corrected = plain_text(target.content.decode())
        for cell in published.decode(errors="replace").split(","):
            removed.update(name for name in names_in(cell) if name not in corrected)
    return removed
