"""Recognises lists of persons among the public records, by their folder or by their headings.

A name beside an amount looks harmless to the detectors. Settings and schemas are read leniently and from
bytes: a server has no work tree, and a county that cannot be built is scanned all the same.
"""

from __future__ import annotations

import posixpath
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import islice
from typing import Any

from generator._internal.config.config_reader import read_yaml_cached
from generator._internal.config.county_config import printable
from generator._internal.config.engine_version import LOCK
from generator._internal.config.schema_files import is_schema, item_name
from generator._internal.config.vocabulary import VOCABULARY_PATH, MergedSchema, fields_of, mapping_at
from generator._internal.formats.cells.normalise_label import folded, normalise_label, without_brackets
from generator._internal.formats.cells.party_headings import ANY_NAME, POLITICAL_PARTY
from generator._internal.formats.decode_text import decode_or_none
from generator._internal.formats.text_piece import Limits, Piece, Row
from generator._internal.formats.yaml_table import yaml_table
from generator._internal.model.cached_property import cached_property
from generator._internal.model.finding import Severity
from generator._internal.model.item import Field, TableSchema
from generator._internal.model.resource import MAPPING_FILE
from generator._internal.privacy.county_context import SETTINGS
from generator._internal.privacy.extractors.extract import read_file
from generator._internal.privacy.leaks import PARTY_COLUMN, PERSON_LIST, UNREAD_FILE, Leak
from generator._internal.privacy.scan.built_in_schemas import with_built_in_schemas
from generator._internal.privacy.scan.leak_scanner import LeakScanner
from generator._internal.privacy.scan.party_columns import (
    column_of_names,
    csv_rows,
    filled_party_columns,
    is_party_heading,
)
from generator._internal.records.stored_files import COMMITMENT_SUFFIX
from generator._internal.system.lazy_regex import lazy_regex

SCHEMAS = "schemas/"
_SETUP = lazy_regex(rf"(.*/)?(?:{SETTINGS}|{LOCK}|{SCHEMAS}[^/]+\.(?:ya?ml|json))")
_VOCABULARY = lazy_regex(rf"(.*/)?{SCHEMAS}{VOCABULARY_PATH.pattern}")
_SHEETS = (".csv", ".tsv", ".xlsx", ".xlsm", ".xls", ".et", ".ods")
_TABLES = (*_SHEETS, ".txt", ".docx")
_YAML = (".yaml", ".yml")
# These describe a village or a township. Their keys, such as "name", are not the headings of a table.
_SETTINGS_OF_A_PLACE = ("village.yaml", "township.yaml", MAPPING_FILE)
_SEPARATOR = lazy_regex(r'[,，;|"\t\r\n]')
_MAY_BE_REGISTER = lazy_regex("科\\s*目|借\\s*方")
_HEAD_LINES = 20
_HEAD_CELLS = 500
_REGISTER = "publications.csv"
# Hidden files and notes that may lie beside the commitments.
_NO_RECORDS = (".", "readme", "thumbs.db", "desktop.ini")

_Read = Callable[[], bytes | None]


def is_setup(path: str) -> bool:
    """Return whether ``path`` may be a county's settings, its lock, or one of its schemas or vocabularies."""
    return bool(_SETUP.fullmatch(path) or _VOCABULARY.fullmatch(path))


class _SchemaFile:
    """One version of an item's schema. It is parsed only when needed, because every commit waits for it."""

    def __init__(self, path: str, files: Mapping[str, bytes]) -> None:
        self.content = files[path]
        self._path = path
        self._files = files

    @cached_property
    def written(self) -> Mapping[str, Any]:
        """Return the schema without its vocabulary."""
        return _mapping(self.content)

    @cached_property
    def merged(self) -> Mapping[str, Any]:
        """Return the schema with the vocabulary that it names, if any."""
        path = f"{posixpath.dirname(self._path)}/{self.written.get('vocabulary', '')}"
        if path not in self._files:
            return self.written
        return MergedSchema(self.written, _mapping(self._files[path])).value

    @cached_property
    def column_words(self) -> frozenset[str]:
        """Return the names and aliases of all columns, in the form in which headings are compared."""
        return frozenset(map(_word, _column_names(self.merged)))

    @property
    def is_ledger(self) -> bool:
        """Return whether the item has columns of money in and money out."""
        # The schema is not validated here, so a role may be any value, such as a list.
        roles = [field.get("role") for field in fields_of(self.written)]
        return "income" in roles and "expense" in roles

    @property
    def is_document(self) -> bool:
        """Return whether the item's records are documents, and not tables."""
        stated = self.disclosure("document")
        return stated == "true" if stated else bool(mapping_at(self.written, "parts"))

    def fits(self, headings: Sequence[str]) -> bool:
        """Return whether a table has at least half of the columns that the item needs in every file."""
        needed = [
            field
            for field in fields_of(self.merged)
            if mapping_at(field, "constraints").get("required") == "true"
            and field.keys().isdisjoint(("default", "derived"))
        ]
        spellings = (map(_word, _column_names({"fields": [field]})) for field in needed)
        present = sum(not set(headings).isdisjoint(words) for words in spellings)
        return 2 * present >= len(needed)

    def may_name_people(self, heading: str) -> bool:
        """Return whether a column is one of the item's own, or is for office use, such as who approved."""
        # Most files have the columns' own names, and then no vocabulary needs to be parsed.
        if any(field.get("name") == heading for field in fields_of(self.written)):
            return True
        from generator._internal.formats.cells.header_names import Vocabulary
        from generator._internal.tables.columns.extra_columns import is_for_filing

        unshown = {_word(str(word)) for word in self.merged.get("unshown") or ()}
        if _word(heading) in unshown or is_for_filing(normalise_label(heading)):
            return True
        return Vocabulary(_table_schema(self.merged)).field_called(heading) is not None

    def disclosure(self, key: str) -> str:
        """Return the text at a key of ``disclosure``, or ""."""
        return str(mapping_at(self.written, "disclosure").get(key, ""))


class PublicFolders:
    """The folders of public records and the items, as the ``setup`` files (path and bytes) state them."""

    def __init__(self, setup: Iterable[tuple[str, bytes]]) -> None:
        self._roots: list[str] = []
        self._schemas: dict[str, list[_SchemaFile]] = {}
        files = with_built_in_schemas(dict(setup))
        for path, content in files.items():
            if path.endswith(SETTINGS):
                folder = _mapping(content).get("content") or "content"
                self._roots.append(posixpath.normpath(f"{path.removesuffix(SETTINGS)}{folder}").lower() + "/")
            elif not _VOCABULARY.fullmatch(path) and is_schema(path, files, partial(bytes, content)):
                self._schemas.setdefault(item_name(path), []).append(_SchemaFile(path, files))

    def leak_in(self, path: str, read: _Read) -> Leak | None:
        """Return the error that the file at ``path`` is by its place and columns, if it is one."""
        read = cache(read)
        name, read_table = self._as_table(path, read)
        if self.holds_list(name, read_table):
            return self._list_refusal(
                path, read() or b"", self._heading_of_persons(name, read_table() or b"")
            )
        # The CSV text of a YAML table lacks its comments.
        if name != path and (row := self._row_of_name(path, read() or b"")):
            return _refusal(path, PERSON_LIST, row, "")
        column = self._column_of_parties(name.lower(), read_table)
        return _refusal(path, PARTY_COLUMN, None, column) if column else None

    def people_in_accounts(self, path: str, read: _Read) -> dict[str, Leak]:
        """Return an error for each person in the sub-accounts of a voucher register or a trial balance."""
        item, _name = self._place_of(path) or (None, "")
        if item is None:
            return {}
        name, read_table = self._as_table(path, cache(read))
        text = decode_or_none(read_table() or b"") if name.lower().endswith(".csv") else None
        # The table reader is slow to import, and most ledgers have neither accounts nor debits.
        if text is None or not _MAY_BE_REGISTER.search(text):
            return {}
        from generator._internal.privacy.detectors.account_names import personal_sub_accounts
        from generator._internal.records.register_accounts import register_accounts

        leaks: dict[str, Leak] = {}
        for cell in register_accounts(text, _table_schema(self._schemas[item][-1].merged)):
            for person in personal_sub_accounts(cell.text):
                # The rows of a YAML table are not its lines.
                line = cell.line if name == path else None
                leaks.setdefault(person, _refusal(path, PARTY_COLUMN, line, cell.heading))
        return leaks

    def _as_table(self, path: str, read: _Read) -> tuple[str, _Read]:
        """Return the name and the bytes by which a file is judged: those of the same CSV, if it is YAML."""
        place = self._place_of(path)
        if place is None or not path.lower().endswith((*_YAML, ".csv")):
            return path, read
        item, name = place
        is_commitment = name.endswith(COMMITMENT_SUFFIX) and item is not None and self._private_schema(item)
        if is_commitment or (item is None and name in _SETTINGS_OF_A_PLACE):
            return path, read
        text = decode_or_none(read() or b"") or ""
        if yaml_table(text) is None:
            if name.endswith(".csv") or (item is not None and self._is_document(item)):
                return path, read
            # In the folder of a list, only a valid table can be totals.
            if item is not None and self._private_schema(item):
                return path, read
        from generator._internal.privacy.scan.yaml_rows import guarded_csv

        return f"{path}.csv", partial(str.encode, guarded_csv(text))

    def _place_of(self, path: str) -> tuple[str | None, str] | None:
        """Return the item, if any, and the lower-case name of a public file; None for a file elsewhere."""
        path = path.lower()
        root = next((root for root in self._roots if path.startswith(root)), None)
        if root is None:
            return None
        *folders, name = path.removeprefix(root).split("/")
        return next((folder for folder in reversed(folders[1:]) if folder in self._schemas), None), name

    def _is_document(self, item: str) -> bool:
        return all(one.is_document for one in self._schemas[item])

    def _list_refusal(self, path: str, content: bytes, heading: str) -> Leak:
        """Return the error for a file that may be a list. It is called one only if that was seen."""
        from generator._internal.records.list_folder import is_known_list, unread_line

        row = self._row_of_name(path, content)
        item, name = self._place_of(path) or (None, "")
        totals = self._totals_schema(item) if item else None
        is_refused_by_place = item is not None and bool(totals or self._private_schema(item))
        shows_people = row is not None or (heading and _word(heading) != ANY_NAME)
        if is_refused_by_place and not shows_people and not is_known_list(name, content, totals):
            return _refusal(path, UNREAD_FILE, unread_line(name, content), "")
        return _refusal(path, PERSON_LIST, row, heading)

    def _row_of_name(self, path: str, content: bytes) -> int | None:
        """Return the row for which a table of totals is refused; None for any other file."""
        from generator._internal.privacy.scan.named_totals import named_row

        totals = self._totals_schema(posixpath.basename(posixpath.dirname(path)))
        return named_row(content, totals) if totals else None

    def _heading_of_persons(self, path: str, content: bytes) -> str:
        """Return what a list calls its column of persons; "" if it has no known heading for one."""
        of_persons = {word for words, _of_amounts in self._list_headings for word in words}
        is_readable = path.lower().endswith(_TABLES) or decode_or_none(content) is not None
        texts = islice(_texts(path, content), _HEAD_CELLS) if is_readable else ()
        return next((text.strip() for text in texts if _word(text) in of_persons), "")

    def _column_of_parties(self, path: str, read: _Read) -> str:
        """Return a public table's column of private persons that its item does not publish, or ""."""
        if not path.startswith(tuple(self._roots)) or not path.endswith(_SHEETS):
            return ""
        content = read() or b""
        text = decode_or_none(content)
        rows = csv_rows(text or "")
        if text is None:
            headings = set(filter(is_party_heading, _texts(path, content)))
        else:
            headings = set(filled_party_columns(rows))
        versions = [one for folder in path.split("/") for one in self._schemas.get(folder, ())]
        own = {word for one in versions for word in one.column_words} if headings else set()
        if unknown := [heading for heading in headings if _word(heading) not in own]:
            return min(unknown)
        if not any(one.is_ledger for one in versions):
            return ""
        return column_of_names(rows, lambda heading: any(one.may_name_people(heading) for one in versions))

    def holds_list(self, path: str, read: _Read) -> bool:
        """Return whether the file at ``path`` may be a list of persons in a public folder."""
        place = self._place_of(path)
        if place is None:
            return False
        item, name = place
        if item is None:
            return name != _REGISTER and name.endswith(_TABLES) and self._has_headings(name, read() or b"")
        if name.endswith(".csv") and (totals := self._totals_schema(item)):
            from generator._internal.privacy.scan.named_totals import lists_persons

            return lists_persons(read() or b"", totals)
        if not self._private_schema(item):
            return name.endswith(_TABLES) and self._is_in_place_of(item, name, read() or b"")
        if name.endswith(COMMITMENT_SUFFIX):
            return False
        return name.endswith(_TABLES) or not name.startswith(_NO_RECORDS)

    def _private_schema(self, item: str) -> _SchemaFile | None:
        """Return the newest schema of an item that lists persons; None for any other."""
        versions = self._schemas[item]
        if not any(b"private" in one.content for one in versions):  # This only saves parsing.
            return None
        newest = max(versions, key=lambda schema: schema.disclosure("valid_from"))
        return newest if newest.disclosure("private") == "true" else None

    def _totals_schema(self, item: str) -> TableSchema | None:
        """Return the columns of the totals that a list's folder also holds, for that folder or their own."""
        hosts = (
            name
            for name, (*_older, last) in self._schemas.items()
            if b"also_holds" in last.content and (name == item or item.encode() in last.content)
        )
        for host in hosts:
            schema = self._private_schema(host)
            guest = schema.disclosure("also_holds") if schema else ""
            if item in (host, guest) and guest in self._schemas and not self._private_schema(guest):
                return _table_schema(self._schemas[guest][-1].merged)
        return None

    def _is_in_place_of(self, item: str, name: str, content: bytes) -> bool:
        """Return whether a public item's file has a column of persons that the item does not have."""
        if not name.endswith(".csv"):
            return self._has_headings(name, content)
        versions = self._schemas[item]
        lines = (decode_or_none(content) or "").split("\n", _HEAD_LINES)[:_HEAD_LINES]
        first = lines[0].strip().split(",")
        # Most files have the columns' own names, and then no vocabulary needs to be parsed.
        names = {str(field.get("name")) for one in versions for field in fields_of(one.written)}
        if len(first) > 1 and names.issuperset(first):
            return False
        own = {word for one in versions for word in one.column_words}
        if ANY_NAME in "".join(lines).lower() and self._lists_english_names(versions, content):
            return True
        if len(first) > 1 and own.issuperset(map(_word, first)):
            return False
        for line in lines:
            texts = set(map(_word, _SEPARATOR.split(line)))
            unknown = texts - own
            # Beside a public item's own columns, as in a ledger headed "date,name,amount", the word "name"
            # does not make a table a list of persons.
            if ANY_NAME in unknown and self._has_more_than_amounts(texts & own):
                unknown.remove(ANY_NAME)
            if self._are_headings(unknown, texts):
                return True
        return False

    def _lists_english_names(self, versions: Sequence[_SchemaFile], content: bytes) -> bool:
        """Return whether a table that is not of its folder's item has people under "name", and amounts.

        In the item's own tables, that heading may be a thing's name or an official's.
        """
        rows = csv_rows(decode_or_none(content) or "")
        for index, row in enumerate(rows[:_HEAD_LINES]):
            headings = list(map(_word, row))
            if ANY_NAME not in headings or not self._are_headings({ANY_NAME}, set(headings)):
                continue
            # cunwu fills in most of a ledger's required columns, so its headings prove nothing.
            if any(one.is_ledger or one.fits(headings) for one in versions):
                return False
            from generator._internal.privacy.scan.english_lists import is_column_of_people

            column = headings.index(ANY_NAME)
            return is_column_of_people(["".join(later[column : column + 1]) for later in rows[index + 1 :]])
        return False

    def _has_more_than_amounts(self, headings: set[str]) -> bool:
        return bool(headings.difference(*(of_amounts for _of_persons, of_amounts in self._list_headings)))

    def _are_headings(self, persons: set[str], amounts: set[str]) -> bool:
        return any(
            not persons.isdisjoint(of_persons) and not amounts.isdisjoint(of_amounts)
            for of_persons, of_amounts in self._list_headings
        )

    @cached_property
    def _list_headings(self) -> list[tuple[set[str], set[str]]]:
        schemas = [one.merged for one in map(self._private_schema, self._schemas) if one]
        return [({*_headings(schema, "person")}, {*_headings(schema, "amount")}) for schema in schemas]

    def _has_headings(self, name: str, content: bytes) -> bool:
        """Return whether a table has what a list calls its persons, and what it calls their amounts."""
        texts = set(map(_word, _texts(name, content)))
        return self._are_headings(texts, texts)


def _refusal(path: str, kind: str, row: int | None, column: str) -> Leak:
    scanner = LeakScanner()
    return Leak(scanner.shown(printable(path)), kind, Severity.ERROR, row, scanner.label(column))


def _mapping(content: bytes) -> Mapping[str, Any]:
    value = read_yaml_cached(decode_or_none(content) or "").value
    return value if isinstance(value, dict) else {}


def _table_schema(written: Mapping[str, Any]) -> TableSchema:
    fields = tuple(map(_field, fields_of(written)))
    words = mapping_at(written, "glossary")
    return TableSchema(fields, glossary=tuple((str(text), word) for word in words for text in words[word]))


def _field(written: Mapping[str, Any]) -> Field:
    name, kind, role, unit = (str(written.get(key, "")) for key in ("name", "type", "role", "unit"))
    aliases, fillers, heads = (tuple(map(str, written.get(x) or ())) for x in ("aliases", "fillers", "heads"))
    return Field(name, kind, {}, role, unit, aliases=aliases, fillers=fillers, heads=heads)


def _word(heading: str) -> str:
    return folded(without_brackets(heading)[0])


def _column_names(table: Mapping[str, Any]) -> Iterator[str]:
    """Yield the name, English name and aliases of each column of a schema and of its parts."""
    from generator._internal.model.english_names import english_name

    keys = mapping_at(mapping_at(table, "short"), "keys")
    for field in fields_of(table):
        name = str(field.get("name"))
        yield name
        yield english_name(name)
        yield from map(str, field.get("aliases") or ())
        yield from map(str, keys.get(name) or ())
    if any(_headings(table, "candidate")) and any(_headings(table, "votes")):
        yield POLITICAL_PARTY
    parts = mapping_at(table, "parts")
    for name in parts:
        yield from _column_names(mapping_at(parts, name))


def _headings(schema: Mapping[str, Any], role: str) -> Iterator[str]:
    for field in fields_of(schema):
        if field.get("role") == role:
            names = (field.get("name"), *(field.get("aliases") or ()))
            yield from (folded(str(name)) for name in names)


def _texts(name: str, content: bytes) -> Iterator[str]:
    """Yield the cells of a table; the scan's own reader of text passes over those that hold no number."""
    if text := decode_or_none(content):
        yield from _SEPARATOR.split(text)
    for extracted in read_file(name, content, Limits()):
        pieces = extracted.pieces if isinstance(extracted, Row) else (extracted,)
        yield from (piece.text for piece in pieces if isinstance(piece, Piece))
