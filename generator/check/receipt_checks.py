"""Checks that references to receipts are well-formed and allowed."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.config.county_config import CountyConfig
from generator.core.values.finding import Finding, Place
from generator.core.values.receipt import ROLE, receipts_in
from generator.core.values.resource import (
    Package,
    Resource,
)
from generator.read.village_receipts import place_of_receipts, why_receipts_refused


def form_findings(resource: Resource) -> Iterator[Finding]:
    """Yield a finding for each malformed cell in the column that refers to receipts."""
    table = resource.table
    name = table.schema.name_of(ROLE)
    if name is None:
        return
    for index, text in enumerate(table.texts.get(name, ())):
        if text and not receipts_in(text):
            yield Finding.of("receipt-form", Place(resource.path, table.lines[index], name))


def line_findings(package: Package, config: CountyConfig) -> Iterator[Finding]:
    """Check the receipts that publications.csv attaches to a whole period: are they allowed and valid?"""
    schema = config.catalogue.register.schema
    for line in package.publications:
        if not line.receipts:
            continue
        place = place_of_receipts(package, line, schema)
        why = why_receipts_refused(line, config)
        if why:
            yield Finding.of("receipt-refused", place, why=why)
        elif not receipts_in(line.receipts):
            yield Finding.of("receipt-form", place)
