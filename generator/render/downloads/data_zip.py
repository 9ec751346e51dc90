"""Packs a village's Data Package into a ZIP that has the same bytes on every machine."""

from __future__ import annotations

import io
from collections.abc import Iterable, Sequence
from zipfile import ZipFile, ZipInfo

from generator.core.values.site import File
from generator.render.data.village_data import VillageData
from generator.render.downloads.data_package import PACKAGE, ResourceFiles, entries_of, package_file
from generator.render.downloads.download_sets import ENGLISH_COPIES, DownloadSet

NAME = "datapackage.zip"
NAMES = (NAME, ENGLISH_COPIES.name_of(NAME))
# Every member has the same date, system and mode, so that the bytes do not depend on the build.
_DATE = (1980, 1, 1, 0, 0, 0)
_UNIX = 3
_FILE_MODE = 0o100644 << 16


def zipped_package(
    village_data: VillageData, public: Sequence[ResourceFiles], download_set: DownloadSet
) -> File:
    """Return one ZIP of a village's ``public`` tables and documents, which exclude the lists of persons.

    Each schema is a separate file: inline, the uncompressed ZIP would repeat it for every table.
    """
    folder = f"{village_data.url}data/"
    schemas = {entry.schema_name: entry.schema for entry in entries_of(public)}
    files = [file for downloads in public for file in downloads.files]
    files += [File(f"{folder}{name}.json", schema.encode()) for name, schema in schemas.items()]
    package = package_file(village_data, public, download_set, has_schema_files=True)
    # Tools look for the standard name inside a ZIP, whatever its language.
    files.append(File(f"{folder}{PACKAGE}", package.content))
    files.sort(key=lambda file: file.path)
    content = uncompressed_zip((file.path.removeprefix(folder), file.content) for file in files)
    return File(f"{folder}{download_set.name_of(NAME)}", content)


def uncompressed_zip(files: Iterable[tuple[str, bytes]]) -> bytes:
    """Return a ZIP of ``files`` in their order.

    Nothing is compressed, because compressed bytes depend on the library's version and builds must be
    reproducible.
    """
    packed = io.BytesIO()
    with ZipFile(packed, "w") as archive:
        for path, content in files:
            member = ZipInfo(path, _DATE)
            member.create_system = _UNIX
            member.external_attr = _FILE_MODE
            archive.writestr(member, content)
    return packed.getvalue()
