"""Recognises an English list of people by its cells, where the heading "name" could also mean a thing's."""

from __future__ import annotations

from collections.abc import Sequence

from generator._internal.privacy.detectors.english.facts import latin_name_spans

# This many cells are enough to tell a column of people from one of goods or projects.
_MOST_CELLS = 200


def is_column_of_people(cells: Sequence[str]) -> bool:
    """Return whether at least half of the filled cells are each one person's name in Latin letters."""
    filled = [cell.strip() for cell in cells if cell.strip()][:_MOST_CELLS]
    names = [cell for cell in filled if latin_name_spans(cell) == [(0, len(cell))]]
    return bool(names) and 2 * len(names) >= len(filled)
