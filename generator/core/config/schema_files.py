"""Finds a county's schema files."""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Container, Iterable, Mapping
from functools import partial
from pathlib import Path

from generator.core.config.rule_files import RuleFiles, files_in
from generator.core.system.clutter import is_clutter
from generator.core.system.program_files import file_content
from generator.core.values.shown_records import aspect_digest

# The folders whose files decide how records are read.
SCHEMA_FOLDERS = ("schemas", "schemas/vocabulary")
# The digest of a county that has only built-in schemas.
_NO_FILES = "none"


def is_schema(path: str, neighbours: Container[str], read: Callable[[], bytes]) -> bool:
    """Return whether a file in schemas/ is a schema, given the paths of the files beside it.

    Earlier releases read only .yaml files, so the folder may contain exported copies and unrelated files with
    the other suffixes. Those are not schemas.
    """
    stem, _dot, suffix = path.rpartition(".")
    if suffix not in ("yml", "json"):
        return suffix == "yaml"
    is_copy = f"{stem.removesuffix('.schema')}.yaml" in neighbours
    return not is_copy and b"fields" in read()


def schema_names(files: RuleFiles) -> list[str]:
    """Return the paths of a county's schemas, in order of name."""
    names = dict.fromkeys(files.names("schemas", "*.*"))
    return [name for name in names if is_schema(name, names, partial(_read, files, name))]


def schemas_among(paths: Iterable[str], read: Callable[[str], bytes]) -> dict[str, bytes]:
    """Return the content of those of a county's files that are schemas or vocabularies, by path."""
    names = {path for path in paths if path.rpartition("/")[0] in SCHEMA_FOLDERS and not is_clutter(path)}
    return {name: read(name) for name in sorted(names) if is_schema(name, names, partial(read, name))}


def own_schemas(root: Path) -> dict[str, bytes]:
    """Return the schemas and vocabularies that the county at ``root`` has on disk, by path."""
    paths = [f"{folder}/{name}" for folder in SCHEMA_FOLDERS for name in files_in(root / folder)]
    return schemas_among(paths, lambda path: file_content(f"{root}/{path}"))


def schemas_digest(schemas: Mapping[str, bytes]) -> str:
    """Return a short digest of a county's own schemas. Git may change line endings, so they do not count."""
    digests = [
        (path, hashlib.sha256(text.replace(b"\r\n", b"\n")).hexdigest()) for path, text in schemas.items()
    ]
    return aspect_digest(sorted(digests)) or _NO_FILES


def _read(files: RuleFiles, name: str) -> bytes:
    return files.path(name).read_bytes()
