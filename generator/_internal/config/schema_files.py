"""Finds a county's schema files."""

from __future__ import annotations

from collections.abc import Callable, Container
from functools import partial
from pathlib import PurePosixPath

from generator._internal.config.rule_files import RuleFiles


def item_name(path: str) -> str:
    """Return the item that a schema file describes: "water" for water--2028.yaml or water.schema.json."""
    return PurePosixPath(path).stem.removesuffix(".schema").partition("--")[0]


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


def _read(files: RuleFiles, name: str) -> bytes:
    return files.path(name).read_bytes()
