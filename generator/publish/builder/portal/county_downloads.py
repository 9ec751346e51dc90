"""Writes all villages' records as downloads for analysis, where the county's settings ask for them."""

from __future__ import annotations

import hashlib
import shutil
import zipfile
from datetime import date
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.render.exports.export_county import BOTH, export_county
from generator.render.portal.downloads_page import DOWNLOADS, SQLITE, TABLES, Download, Downloads

# Fixed date and permissions keep the ZIP the same from build to build.
_DAY = (1980, 1, 1, 0, 0, 0)
_READABLE = 0o644 << 16
_UNIX = 3
_PIECE = 1 << 20


def write_downloads(config: CountyConfig, site: Path, work: Path, as_of: date) -> Downloads:
    """Write the county's downloads below ``site``, and describe them; ``work`` is a scratch folder.

    Only one village is in memory at a time, and files are streamed. This takes as long as reading the whole
    county, which is why downloads must be switched on in the settings.
    """
    shutil.rmtree(work, ignore_errors=True)
    exported = export_county(config.root, work / "draft", BOTH, as_of=as_of)
    _pack(work / "draft", work / TABLES)
    (work / "draft" / SQLITE).replace(work / SQLITE)
    destination = site / DOWNLOADS
    destination.mkdir(parents=True, exist_ok=True)
    files = []
    for name in (SQLITE, TABLES):
        with (work / name).open("rb") as content:
            digest = hashlib.file_digest(content, "sha256").hexdigest()
        files.append(Download(name, (work / name).stat().st_size, digest))
        shutil.move(work / name, destination / name)
    shutil.rmtree(work)
    return Downloads(tuple(files), exported.held, tuple(exported.withheld))


def _pack(folder: Path, target: Path) -> None:
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, compresslevel=6) as archive:
        for path in sorted(path for path in folder.iterdir() if path.name != SQLITE):
            entry = zipfile.ZipInfo(path.name, _DAY)
            entry.create_system = _UNIX
            entry.external_attr = _READABLE
            entry.compress_type = zipfile.ZIP_DEFLATED
            with path.open("rb") as content, archive.open(entry, "w", force_zip64=True) as packed:
                shutil.copyfileobj(content, packed, _PIECE)
