"""Reads a few files as a village's records, without checks or pages."""

from __future__ import annotations

import tempfile
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path

from generator.check.derived_cells import complete_package
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.resource import Resource
from generator.core.values.village import Village
from generator.read.package_reader import PackageReader
from tests.support.counties import sample_config, written


def read_records(files: Mapping[str, str], *, kind: str = "village") -> list[Resource]:
    """Return the records in ``files``, oldest first, with their derived cells. No file may have an error.

    A file is named as in a village's folder, such as ``finance/2026-07.csv``.
    """
    village = Village("xi", "西村", "999901201000", kind, "dong", "dong/xi")
    sample = sample_config()
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder)
        for name, text in files.items():
            content = "private" if name.startswith("subsidy/") else "public"
            written(root, f"{content}/{village.folder}/{name}", text)
        settings = replace(sample.settings, content=root / "public", private_content=root / "private")
        config = replace(sample, root=root, settings=settings)
        package = complete_package(PackageReader(config).read_package(village))
    assert len(package.resources) == len(files), package.findings
    assert [error for record in package.resources for error in record.errors] == []
    return list(package.resources)


def held_back(record: Resource) -> Resource:
    """Return a record with an error."""
    return record.with_findings([Finding("cell-type", Place(record.path), "", "", Severity.ERROR)])
