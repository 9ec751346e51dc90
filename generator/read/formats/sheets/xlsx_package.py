"""Moves the parts of an .xlsx to the standard paths at which readers look for them.

A "part" is a file inside the workbook's zip file.
"""

from __future__ import annotations

import io
import posixpath
import zipfile
from collections.abc import Mapping

from generator.read.formats.office.xlsx_parts import MAIN, read_relations
from generator.read.formats.office.xml_parts import parse_xml
from generator.read.formats.office.zip_reader import ZipMembers

# By relation type, the parts that readers open by a fixed path.
_STANDARD_PATHS = {"styles": "xl/styles.xml", "sharedStrings": "xl/sharedStrings.xml"}


def read_workbook_parts(package: ZipMembers) -> Mapping[str, bytes]:
    """Return the XML parts of a workbook under their usual names; raises UnpackError."""
    names = [name for name in package.names if name.endswith((".xml", ".rels"))]
    return usual_parts({name: package.read(name) for name in names})


def usual_parts(parts: Mapping[str, bytes]) -> Mapping[str, bytes]:
    """Return the parts of a workbook under their standard paths; those of other documents unchanged.

    Some programs call the main part workbook2.xml, or use no folder; Excel opens both.
    """
    main = _related_paths(parts, "").get("officeDocument", MAIN)
    if MAIN in parts or main not in parts or "sheet" not in _content_type(parts, main):
        return parts
    folder, name = posixpath.split(main)
    moved = {_below_xl(path, folder): content for path, content in parts.items()}
    for kind, path in _related_paths(parts, main).items():
        if kind in _STANDARD_PATHS and path in parts:
            moved[_STANDARD_PATHS[kind]] = parts[path]
    moved[MAIN] = parts[main]
    moved["xl/_rels/workbook.xml.rels"] = parts.get(posixpath.join(folder, "_rels", f"{name}.rels"), b"")
    return moved


def packed(parts: Mapping[str, bytes]) -> bytes:
    """Return a zip file of ``parts``."""
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for name, content in parts.items():
            archive.writestr(zipfile.ZipInfo(name), content)
    return buffer.getvalue()


def _related_paths(parts: Mapping[str, bytes], part: str) -> dict[str, str]:
    return dict(read_relations(parts, part).values())


def _below_xl(name: str, folder: str) -> str:
    if not folder and "/" not in name:
        return f"xl/{name}"
    return f"xl/{name.removeprefix(folder).lstrip('/')}" if folder and name.startswith(f"{folder}/") else name


def _content_type(parts: Mapping[str, bytes], part: str) -> str:
    """Return the declared content type of a part; an undeclared part may be a workbook."""
    content_types: list[str] = []

    def start(_name: str, attributes: dict[str, str]) -> None:
        if attributes.get("PartName", "").replace("\\", "/").lstrip("/") == part:
            content_types.append(attributes.get("ContentType", ""))

    if "[Content_Types].xml" in parts:
        parse_xml(parts["[Content_Types].xml"], start)
    return content_types[0] if content_types else "sheet"
