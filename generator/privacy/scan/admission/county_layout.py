"""Decides from a file's path whether it is a record, another file of ours, or one that nothing reads."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Sequence
from enum import Enum, auto
from functools import cache, cached_property, partial
from typing import NamedTuple

from generator.core.config.engine_version import LOCK
from generator.core.config.folder_names import item_name, item_of_folder
from generator.core.config.permissions import BANK_MARKS
from generator.core.config.schema_files import is_schema
from generator.core.config.vocabulary import VOCABULARY_PATH
from generator.core.system.clutter import is_clutter
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.privacy.county_context import SETTINGS
from generator.privacy.scan.admission.built_in_schemas import with_built_in_schemas
from generator.privacy.scan.admission.schema_file import SchemaFile, lenient_mapping
from generator.read.folders.stored_files import COMMITMENT_SUFFIX, format_of, is_named_freely, record_stem

SCHEMAS = "schemas/"
SHEET_FORMATS = ("csv", "tsv", "xlsx", "xlsm", "xlsb", "xltx", "xls", "et", "ods", "fods", "numbers")
OFFICE_FORMATS = (*SHEET_FORMATS, "docx", "docm", "doc", "wps", "odt", "rtf")
_SETUP = lazy_regex(rf"(.*/)?(?:{SETTINGS}|{LOCK}|{SCHEMAS}[^/]+\.(?:ya?ml|json))")
_VOCABULARY = lazy_regex(rf"(.*/)?{SCHEMAS}{VOCABULARY_PATH.pattern}")
_COUNTY_FOLDER = "_county"
_OF_VILLAGE = ("village.yaml", "publications.csv", WORDS, MAPPING_FILE, BANK_MARKS)
_NOTE_FORMATS = ("md", "txt")
# Git's users put files whose names begin like this into any folder.
_FOLDER_FILES = (".", "readme")


class Use(Enum):
    """What a county does with a file."""

    # A public record, with or without errors.
    RECORD = auto()
    # A file in the public folder of an item that lists people. Only totals may be there.
    AMONG_LISTS = auto()
    # Any other file below the content folder that nothing reads.
    UNREAD = auto()
    # A table or Word file outside the content folder. Only a custom page may have a use for it.
    LOOSE_TABLE = auto()
    # Settings, pages, notes, commitments and the like.
    OTHER = auto()
    # A file outside every county, or one of the made-up lists that a demo keeps in its own repository.
    EXEMPT = auto()


class Placement(NamedTuple):
    """A file's use, the county's folder in the repository, and the item in whose folder the file is."""

    use: Use
    county: str = ""
    item: str = ""
    is_content: bool = False


class _County(NamedTuple):
    """The folders of a county, each empty or ending in a slash. The last two are in lower case."""

    top: str
    content: str
    demo_lists: str


def is_setup(path: str) -> bool:
    """Return whether ``path`` may be a county's settings, its lock, or one of its schemas or vocabularies."""
    return bool(_SETUP.fullmatch(path) or _VOCABULARY.fullmatch(path)) and not is_clutter(path)


class CountyLayout:
    """The folders and items of the counties that the ``setup`` files (path and bytes) describe."""

    def __init__(self, setup: Iterable[tuple[str, bytes]]) -> None:
        self._counties: list[_County] = []
        self._schemas: dict[str, list[SchemaFile]] = {}
        files = with_built_in_schemas(dict(setup))
        for path, content in files.items():
            if path.endswith(SETTINGS):
                self._counties.append(_county(path.removesuffix(SETTINGS), content))
            elif not _VOCABULARY.fullmatch(path) and is_schema(path, files, partial(bytes, content)):
                self._schemas.setdefault(item_name(path), []).append(SchemaFile(path, files))
        # A county in a subfolder comes before the one around it.
        self._counties.sort(key=lambda county: len(county.top), reverse=True)
        # Finding an item's totals searches the text of every schema.
        self.totals_schema = cache(self._totals_schema)

    def placement(self, path: str) -> Placement:
        """Return what the file at ``path`` is, judging by its path alone."""
        lowered = path.lower()
        for county in self._counties:
            if lowered.startswith(county.content):
                use, item = self._use_in_content(lowered.removeprefix(county.content))
                return Placement(use, county.top, item, is_content=True)
        around = next((county for county in self._counties if path.startswith(county.top)), None)
        if around is None or (around.demo_lists and lowered.startswith(around.demo_lists)):
            return Placement(Use.EXEMPT)
        return Placement(Use.LOOSE_TABLE if format_of(path) in OFFICE_FORMATS else Use.OTHER, around.top)

    def versions(self, item: str) -> Sequence[SchemaFile]:
        """Return the schemas of an item; none for an unknown one."""
        return self._schemas.get(item, ())

    def is_private(self, item: str) -> bool:
        """Return whether an item lists people."""
        return self._private_schema(item) is not None

    def _totals_schema(self, item: str) -> TableSchema | None:
        """Return the columns of the totals that a list's folder also holds, for that folder or their own."""
        for host, versions in self._schemas.items():
            content = versions[-1].content
            # This only saves parsing.
            if b"also_holds" not in content or (host != item and item.encode() not in content):
                continue
            schema = self._private_schema(host)
            # The "host" is the private item, and its "guest" is the item of totals in the same folder.
            guest = schema.disclosure("also_holds") if schema else ""
            if item in (host, guest) and guest in self._schemas and not self.is_private(guest):
                return self._schemas[guest][-1].table
        return None

    @cached_property
    def list_words(self) -> frozenset[str]:
        """Return the headings that any list of people may have, as ``heading_word`` writes them."""
        schemas = filter(None, map(self._private_schema, self._schemas))
        return frozenset().union(*(schema.column_words for schema in schemas))

    def _use_in_content(self, path: str) -> tuple[Use, str]:
        """Return the use and the item of a file, given its lower-case path below the content folder."""
        *folders, name = path.split("/")
        # A village's files are in township/village/, and the county's own are in _county/.
        village_depth = 1 if folders[:1] == [_COUNTY_FOLDER] else 2
        folders[village_depth:] = (
            item_of_folder(folder, self._schemas) for folder in folders[village_depth:]
        )
        item = next((folder for folder in reversed(folders[1:]) if folder in self._schemas), "")
        suffix = format_of(name)
        # An editor's backup of a table, such as list.csv~, is a table too.
        is_table = suffix.rstrip("~#") in OFFICE_FORMATS
        if (name.startswith(_FOLDER_FILES) or is_clutter(name)) and not is_table:
            return Use.OTHER, item
        if item and self.is_private(item):
            return Use.OTHER if name.endswith(COMMITMENT_SUFFIX) else Use.AMONG_LISTS, item
        if len(folders) == village_depth and name in _OF_VILLAGE:
            return Use.OTHER, ""
        if len(folders) == 1 and name == "township.yaml":
            return Use.OTHER, ""
        if not record_stem(name) and not is_named_freely(path):
            return (Use.OTHER if suffix in _NOTE_FORMATS else Use.UNREAD), item
        is_in_item_folder = folders[village_depth:] == [item]
        if is_in_item_folder and any(suffix in schema.formats for schema in self.versions(item)):
            return Use.RECORD, item
        # A note may have a date in its name, unless it would then pass for one of an item's records.
        is_note = suffix in _NOTE_FORMATS and not item
        return (Use.OTHER if is_note else Use.UNREAD), item

    def _private_schema(self, item: str) -> SchemaFile | None:
        """Return the newest schema of an item that lists people; None for any other."""
        versions = self.versions(item)
        if not any(b"private" in schema.content for schema in versions):  # This only saves parsing.
            return None
        newest = max(versions, key=lambda schema: schema.disclosure("valid_from"))
        return newest if newest.disclosure("private") == "true" else None


def _county(top: str, settings_file: bytes) -> _County:
    settings = lenient_mapping(settings_file)
    content = _folder(top, settings.get("content") or "content")
    if settings.get("demo") == "true" and settings.get("private_content"):
        return _County(top, content, _folder(top, settings["private_content"]))
    return _County(top, content, "")


def _folder(top: str, written: object) -> str:
    return posixpath.normpath(f"{top}{written}").lower() + "/"
