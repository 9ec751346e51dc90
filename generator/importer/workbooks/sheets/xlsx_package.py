"""Finds the parts of an .xlsx, whatever their names.

A "part" is a file inside the workbook's zip file. Some programs call the main part workbook2.xml, or use no
folder; Excel opens both.
"""

from __future__ import annotations

import io
import posixpath
import zipfile
from collections.abc import Mapping

from generator.read.formats.office.xlsx_parts import MAIN, read_relations, read_sheet_list, relations_path
from generator.read.formats.office.zip_reader import ZipMembers

# Calamine opens these kinds of part and the main part by their usual names, so they are copied there.
_OPENED_BY_NAME = ("styles", "sharedStrings")


def read_workbook_parts(package: ZipMembers) -> Mapping[str, bytes]:
    """Return the XML parts of a workbook, or none for another document; raises UnpackError."""
    parts = {name: package.read(name) for name in package.names if name.endswith((".xml", ".rels"))}
    main = main_part(parts)
    if main not in parts or not (main == MAIN or read_sheet_list(parts, main)):
        return {}
    for kind, path in read_relations(parts, main).values():
        if kind in _OPENED_BY_NAME and path in parts:
            parts[usual_path(main, kind)] = parts[path]
    usual_main = usual_path(main, "workbook")
    parts[usual_main] = parts[main]
    parts[relations_path(usual_main)] = parts.get(relations_path(main), b"")
    return parts


def main_part(parts: Mapping[str, bytes]) -> str:
    """Return the path of the part that lists a workbook's sheets."""
    paths = dict(read_relations(parts, "").values())
    return paths.get("officeDocument", MAIN)


def usual_path(main: str, kind: str) -> str:
    """Return where calamine looks for the part of a ``kind``: in the folder of the part ``main``."""
    return posixpath.join(posixpath.dirname(main), f"{kind}.xml")


def packed(parts: Mapping[str, bytes]) -> bytes:
    """Return a zip file of ``parts``."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, content in parts.items():
            archive.writestr(zipfile.ZipInfo(name), content)
    return buffer.getvalue()
