"""Adds the program's own schemas to those from which the guards learn which items list people.

``setup`` maps the paths of a county's settings and schemas to their bytes. The "lock" is the file that
says, among other things, whether the county uses the built-in schemas.
"""

from __future__ import annotations

import os
from collections.abc import Iterator, Mapping
from functools import partial

from generator import SHIPPED_FOLDER
from generator.core.config.config_reader import read_yaml_cached
from generator.core.config.engine_version import LOCK
from generator.core.config.folder_names import item_name
from generator.core.config.rule_files import lock_allows_built_in
from generator.core.config.schema_files import is_schema
from generator.core.config.vocabulary import mapping_at
from generator.privacy.county_context import SETTINGS

_SCHEMAS = "schemas"
_VOCABULARIES = "schemas/vocabulary"


def with_built_in_schemas(setup: Mapping[str, bytes]) -> dict[str, bytes]:
    """Return the settings, schemas and vocabularies in ``setup``, with the built-in files that apply.

    ``setup`` also holds the county's lock, and the result does not. A county that does not use the built-in
    files still gets those of the private items that it lacks, so that neither a deleted schema nor a damaged
    lock lets a list of people into a public folder.
    """
    files = {path: content for path, content in setup.items() if not path.endswith(LOCK)}
    counties = [path.removesuffix(SETTINGS) for path in files if path.endswith(SETTINGS)]
    for county in counties:
        if lock_allows_built_in(setup.get(county + LOCK, b"")):
            names = [*_names_in(_SCHEMAS), *_names_in(_VOCABULARIES)]
        else:
            names = list(_of_missing_private_items(files))
        for name in names:
            if county + name not in files:
                files[county + name] = _read(name)
    return dict(sorted(files.items()))


def private_item_names() -> set[str]:
    """Return the names of the built-in items that list people."""
    paths = _of_missing_private_items({})
    return {item_name(path) for path in paths if not path.startswith(_VOCABULARIES)}


def _of_missing_private_items(files: Mapping[str, bytes]) -> Iterator[str]:
    """Yield the paths of the schema and vocabulary of each built-in private item that ``files`` lack."""
    defined = {
        item_name(path)
        for path, content in files.items()
        if path.rpartition("/")[0].endswith(_SCHEMAS) and is_schema(path, files, partial(bytes, content))
    }
    for name in _names_in(_SCHEMAS):
        if item_name(name) in defined:
            continue
        content = _read(name)
        if b"private" not in content:  # This only saves parsing.
            continue
        schema = read_yaml_cached(content.decode()).value
        if isinstance(schema, dict) and mapping_at(schema, "disclosure").get("private") == "true":
            yield name
            if "vocabulary" in schema:
                yield f"{_SCHEMAS}/{schema['vocabulary']}"


def _names_in(folder: str) -> list[str]:
    # Strings are faster than Path objects, and every commit waits for this.
    names = os.listdir(SHIPPED_FOLDER / folder)  # noqa: PTH208
    return [f"{folder}/{name}" for name in names if name.endswith(".yaml")]


def _read(name: str) -> bytes:
    with open(f"{SHIPPED_FOLDER}/{name}", "rb") as file:  # noqa: PTH123 (see above)
        return file.read()
