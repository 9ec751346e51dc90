"""Reads the text of an election as a committed file."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from generator.read.documents.document_file import read_document
from generator.read.tables.table_reader import TableReader
from tests.support.counties import sample_config


def read_election_text(text: str, name: str = "2026.csv", reader: Callable[..., Any] = read_document) -> Any:
    """Return the top-level fields, the lists and the findings of the file ``name``."""
    item = sample_config().catalogue.versions["election"][-1]
    parts = {part: TableReader(schema) for part, schema in item.parts.items()}
    return reader(text.encode(), name, TableReader(item.schema), parts)
