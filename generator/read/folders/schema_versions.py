"""Loads the schemas that a county had in a commit, in a publication or in another folder.

Only the county's own files have earlier versions. Built-in schemas always come from the running program.
"""

from __future__ import annotations

import json
import tempfile
from collections.abc import Callable, Mapping
from functools import cache, lru_cache
from pathlib import Path

from generator.core.config.catalogue.schemas import Catalogue, load_catalogue
from generator.core.config.county_config import CountyConfig
from generator.core.config.engine_version import LOCK
from generator.core.config.rule_files import BUILT_IN_KEY
from generator.core.config.schema_files import SCHEMA_FOLDERS, schemas_among, schemas_digest
from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import git_output
from generator.core.values.finding import SetupError

Schemas = Mapping[str, bytes]


def catalogue_of(schemas: Schemas, config: CountyConfig) -> Catalogue | None:
    """Return the items of a county that has the files ``schemas``; None if the program refuses them."""
    if schemas_digest(schemas) == config.catalogue.digest:
        return config.catalogue
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder)
        (root / LOCK).parent.mkdir(parents=True, exist_ok=True)
        (root / LOCK).write_text(json.dumps({BUILT_IN_KEY: config.uses_built_in}), "utf-8")
        for path, content in schemas.items():
            (root / path).parent.mkdir(parents=True, exist_ok=True)
            (root / path).write_bytes(content)
        try:
            return load_catalogue(root, config.settings.categories, config.settings.words)
        except SetupError:
            return None


def committed_catalogue(config: CountyConfig, commit: str, reader: BlobReader) -> Catalogue | None:
    """Return the items as of ``commit``; None if the program refuses that commit's schemas."""
    return catalogue_of(_committed_schemas(config.root, commit, reader.read), config)


def logged_catalogue(config: CountyConfig, digest: str, head: str) -> Catalogue | None:
    """Return the items whose files have ``digest``; None if no commit up to ``head`` has readable ones."""
    if digest == config.catalogue.digest:
        return config.catalogue
    schemas = _schemas_with_digest(config.root, digest, head)
    return None if schemas is None else catalogue_of(schemas, config)


@lru_cache(maxsize=32)
def _schemas_with_digest(root: Path, digest: str, head: str) -> Schemas | None:
    """Search the history once for all villages."""
    if digest == schemas_digest({}):
        return {}
    commits = git_output(root, "rev-list", "--full-history", head, "--", SCHEMA_FOLDERS[0]) if head else ""
    with BlobReader(root) as reader:
        read = cache(reader.read)
        versions = (_committed_schemas(root, commit, read) for commit in (commits or "").split())
        return next((schemas for schemas in versions if schemas_digest(schemas) == digest), None)


def _committed_schemas(root: Path, commit: str, read: Callable[[str], bytes | None]) -> Schemas:
    listing = git_output(root, "ls-tree", "-r", "-z", commit, "--", SCHEMA_FOLDERS[0]) or ""
    blobs = {}
    for entry in filter(None, listing.split("\0")):
        head, _tab, path = entry.partition("\t")
        blobs[path] = head.split()[2]
    return schemas_among(blobs, lambda path: read(blobs[path]) or b"")
