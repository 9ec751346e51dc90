"""Hashes a county's theme, custom pages, translations and schemas, to detect changes to how pages look."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from generator import SHIPPED_FOLDER
from generator.core.config.own_site.mkdocs_file import PLUGIN, THEME, MkDocsFile
from generator.core.config.rule_files import RULE_FOLDERS
from generator.core.config.translations import COUNTY as WORDS
from generator.core.values.shown_records import aspect_digest
from generator.publish.builder.digests import built_in_digest
from generator.render.templating.built_in_templates import (
    built_in_file,
    file_digest,
    is_unedited_copy,
)
from generator.render.village.shown_aspects import CountyAppearance

_RULES = (*RULE_FOLDERS, "site_config/privacy_allow.yaml")
# Keys of mkdocs.yml that the build overrules, that only stock MkDocs reads, or that are hashed apart.
_UNUSED = ("site_name", "site_dir", "docs_dir", "hooks", "plugins", "validation", "markdown_extensions")


def read_county_appearance(root: Path) -> CountyAppearance:
    """Return digests of the county's mkdocs.yml, theme, translations and schemas; raises SetupError."""
    own = MkDocsFile(root)
    values = {name: value for name, value in sorted(own.written().items()) if name not in _UNUSED}
    folders = theme_folders(root, own)
    # A theme file may be used by mkdocs.yml or by any template, so search all of them for its name.
    sources = [path for folder in folders for path in _files(folder) if path.suffix in (".j2", ".html")]
    texts = (path.read_text("utf-8", "replace") for path in sources)
    shown = {name: path for name, path in own.files.items() if name not in own.of_domain}
    referencing_text = " ".join([*_texts(values), *shown, *texts])
    files = [(path.relative_to(folder).as_posix(), path) for folder in folders for path in _files(folder)]
    overrides = [
        (name, file_digest(path)) for name, path in files if _affects_pages(name, path, referencing_text)
    ]
    translations = [(path.name, file_digest(path)) for path in _files(root / WORDS) if path.suffix == ".po"]
    # Add entries only for custom pages, logo, colour or copyright that exist. A county without them must keep
    # the digests that are already in its publication log.
    known = dict(files)
    added = [(name, file_digest(path)) for name, path in shown.items() if name not in known]
    if any(look := (own.menu, own.logo, own.colour, own.copyright)):
        added.append((PLUGIN, repr(look)))
    if own.pages and own.extensions:
        added.append(("markdown_extensions", repr(own.extensions)))
    of_pages = [entry for entry in overrides if not entry[0].startswith(("items/", "layouts/"))] + added
    frame = aspect_digest(values, of_pages, translations)
    rules = [
        (path.relative_to(root).as_posix(), file_digest(path))
        for top_folder in _RULES
        for path in _files(root / top_folder)
    ]
    # Hash every theme file here, not only the ``overrides``. An upgrade of cunwu can turn an unmodified copy
    # of a template into an override, and that must not count as a change by the county.
    theme_files = [(name, file_digest(path)) for name, path in files] + added
    templates = tuple(entry for entry in overrides if entry[0].endswith(".j2"))
    setup = aspect_digest(values, translations, rules, theme_files)
    built_in = built_in_digest(root)
    if not built_in:
        return CountyAppearance(setup, frame, templates)
    own_schemas = tuple(name for name, digest in rules if not _is_built_in(name, digest))
    return CountyAppearance(setup, frame, templates, aspect_digest(built_in), own_schemas)


def theme_folders(root: Path, own: MkDocsFile) -> list[Path]:
    """Return the county's default theme folder, and the one that mkdocs.yml names if it is another."""
    custom = root / str(own.values["theme"].get("custom_dir", THEME))
    folders = dict.fromkeys((root / THEME, custom))
    return [folder for folder in folders if folder.resolve().is_relative_to(root.resolve())]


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


def _files(top_folder: Path) -> list[Path]:
    paths = sorted(top_folder.rglob("*"), key=Path.as_posix) if top_folder.is_dir() else [top_folder]
    return [path for path in paths if path.is_file() and not path.is_symlink()]
