"""Reads the editions and amendments of a village's rules."""

from __future__ import annotations

from collections.abc import Mapping

from generator.core.values.resource import Resource
from tests.support.subjects.records import read_records


def edition(head: str = "", title: str = "Village rules") -> str:
    """Return the YAML text of an edition with one article."""
    return f"title: {title}\n{head}\narticles: [Be kind.]\n"


def rules_records(texts: Mapping[str, str]) -> dict[str, Resource]:
    """Return the record of each YAML text, by the stem of its file."""
    records = read_records({f"village_rules/{stem}.yaml": text for stem, text in texts.items()})
    return {record.stem: record for record in records}
