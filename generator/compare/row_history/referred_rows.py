"""Finds the row that a link or an inquiry number means, if corrections have renumbered its table.

A row's "reference" is the number under which it was first published; see ``corrections.reference_register``.
"""

from __future__ import annotations

from datetime import date

from generator.check.check_village import CheckedVillage
from generator.compare.corrections.published_corrections import read_corrections
from generator.compare.row_history.asked_rows import Words, words_of
from generator.compare.versions.timeline import Timeline
from generator.core.config.county_config import CountyConfig
from generator.core.values.row_references import ReferredRow
from generator.core.values.spoken_references import reference_in
from generator.core.values.village import Village
from generator.read.package_reader import PackageReader
from generator.read.record_path import RecordPath


def asked_reference(text: str, row: Words, subject: RecordPath, village: Village) -> Words:
    """Return the row's reference in a link or an inquiry number; nothing if ``text`` is neither of these."""
    # A link to a row ends in its anchor, such as "#n005b".
    if "#n" in text:
        return words_of(text.rpartition("#n")[2])
    page = reference_in(village.slug, subject.name, subject.stem)
    return row if text.lower().startswith(f"{page}-".lower()) else ()


def row_referred_to(
    reference: Words, subject: RecordPath, village: Village, timeline: Timeline, config: CountyConfig
) -> ReferredRow | None:
    """Return the row that has a reference; None if the table's references are simply its rows' numbers."""
    package = PackageReader(config).read_package(village)
    history = read_corrections(CheckedVillage(package, (), date.max, None), timeline, config)
    page = history.references.get((subject.name, subject.stem))
    if page is None:
        return None
    return next((row for given, row in page.given.items() if words_of(given) == reference), None)
