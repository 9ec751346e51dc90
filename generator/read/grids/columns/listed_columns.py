"""Lists the column names that a clerk can give to --map."""

from __future__ import annotations

from collections.abc import Sequence

from generator.core.language import join_list
from generator.core.language.translate import SubstitutedMessage
from generator.core.values.english_names import english_columns
from generator.core.values.item import Field, TableSchema


def listed_columns(fields: Sequence[Field], schema: TableSchema) -> str:
    """Return the names of ``fields``. Readers of other languages get the English column names."""
    names = join_list(field.name for field in fields)
    english = english_columns(schema)
    return SubstitutedMessage("", [", ".join(english[field.name] for field in fields)], str(names))
