"""Writes all villages' records as downloads for analysis, where the county's settings ask for them."""

from __future__ import annotations

import hashlib
import shutil
import zipfile
from datetime import date
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.render.downloads.download_sets import DownloadSet, download_sets
from generator.render.exports.export_county import export_downloads
from generator.render.portal.downloads_page import DOWNLOADS, SQLITE, TABLES, Download, Downloads

# Fixed date and permissions keep the ZIP the same from build to build.
_DAY = (1980, 1, 1, 0, 0, 0)
# ZIP stores the Unix mode in the upper 16 bits, and calls Unix system 3.
_READABLE = 0o644 << 16
_UNIX = 3
_PIECE = 1 << 20


def write_downloads(config: CountyConfig, site: Path, work: Path, as_of: date) -> Downloads:
    """Write the county's downloads below ``site``, and describe them; ``work`` is a scratch folder.

    Only one village is in memory at a time, and files are streamed. This takes as long as reading the whole
    county, which is why downloads must be switched on in the settings.
    """
    shutil.rmtree(work, ignore_errors=True)
    languages: dict[str, DownloadSet] = {}
    for download_set in download_sets(config):
        # These files are large, so a site whose main language is English gets no second copy.
        languages.setdefault(download_set.language, download_set)
    exported = export_downloads(config, {language: work / language for language in languages}, as_of)
    destination = site / DOWNLOADS
    destination.mkdir(parents=True, exist_ok=True)
    files = []
    for language, download_set in languages.items():
        _pack(work / language, work / TABLES)
        (work / language / SQLITE).replace(work / SQLITE)
        files += [_place(work / name, destination / download_set.name_of(name)) for name in (SQLITE, TABLES)]
    shutil.rmtree(work)
    return Downloads(tuple(files), exported.held, tuple(exported.withheld))


def _place(source: Path, target: Path) -> Download:
    with source.open("rb") as content:
        digest = hashlib.file_digest(content, "sha256").hexdigest()
    shutil.move(source, target)
    return Download(target.name, target.stat().st_size, digest)


def _pack(folder: Path, target: Path) -> None:
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED, compresslevel=6) as archive:
        for path in sorted(path for path in folder.iterdir() if path.name != SQLITE):
            entry = zipfile.ZipInfo(path.name, _DAY)
            entry.create_system = _UNIX
            entry.external_attr = _READABLE
            entry.compress_type = zipfile.ZIP_DEFLATED
            with path.open("rb") as content, archive.open(entry, "w", force_zip64=True) as packed:
                shutil.copyfileobj(content, packed, _PIECE)
