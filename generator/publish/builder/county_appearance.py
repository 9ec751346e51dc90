"""Hashes a county's theme, custom pages, translations and schemas, to detect changes to how pages look."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from generator import SHIPPED_FOLDER
from generator.core.config.logged_settings import file_values
from generator.core.config.setup_files import SetupFiles, file_digest
from generator.core.values.shown_records import aspect_digest
from generator.publish.builder.digests import built_in_digest
from generator.render.templating.built_in_templates import built_in_file, is_unedited_copy
from generator.render.village.shown_aspects import CountyAppearance


def read_county_appearance(root: Path) -> CountyAppearance:
    """Return digests of the county's mkdocs.yml, theme, translations and schemas; raises SetupError."""
    files = SetupFiles(root)
    # A theme file may be used by mkdocs.yml or by any template, so search all of them for its name.
    sources = [path for _name, path in files.theme_paths if path.suffix in (".j2", ".html")]
    texts = (path.read_text("utf-8", "replace") for path in sources)
    referencing_text = " ".join([*_texts(files.values), *files.published, *texts])
    overrides = [
        (name, file_digest(path))
        for name, path in files.theme_paths
        if _affects_pages(name, path, referencing_text)
    ]
    of_pages = [entry for entry in overrides if not entry[0].startswith(("items/", "layouts/"))]
    # The "frame" covers the files that affect every page, unlike the templates of one item or layout.
    frame = aspect_digest(files.values, of_pages + files.added, files.translations)
    templates = tuple(entry for entry in overrides if entry[0].endswith(".j2"))
    appearance = CountyAppearance(files.digest, frame, templates, values=file_values(files))
    built_in = built_in_digest(root)
    if not built_in:
        return appearance
    own_schemas = tuple(name for name, digest in files.rules if not _is_built_in(name, digest))
    return appearance._replace(built_in=aspect_digest(built_in), own_schemas=own_schemas)


def _is_built_in(name: str, digest: str) -> bool:
    """Return whether a county's file is an unmodified copy of the program's."""
    original = SHIPPED_FOLDER / name
    return original.is_file() and file_digest(original) == digest


def _affects_pages(name: str, path: Path, referencing_text: str) -> bool:
    """Return whether a custom theme file can change a page. An unmodified copy of a built-in file cannot."""
    if is_unedited_copy(name, path):
        return False
    if built_in_file(name) is not None:
        return True
    return path.suffix in (".j2", ".html") or name in referencing_text


def _texts(value: object) -> Iterator[str]:
    if isinstance(value, dict | list):
        for inner in value.values() if isinstance(value, dict) else value:
            yield from _texts(inner)
    else:
        yield str(value)
