"""A fixture that notes which villages are read, for tests that a command reads no more than it needs."""

from __future__ import annotations

import pytest

from generator.read.package_reader import PackageReader


@pytest.fixture
def villages_read(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return the slugs of the villages that this process reads from now on."""
    slugs: list[str] = []
    read_package = PackageReader.read_package

    def noting(reader, village, listing=None):
        slugs.append(village.slug)
        return read_package(reader, village, listing)

    monkeypatch.setattr(PackageReader, "read_package", noting)
    return slugs
