"""Maps the name of a file to its record.

A name may spell its period in any unambiguous way, and may contain other words. URLs, downloads,
publications.csv and the publication log use only the *canonical stem*. For 2026年10月财务收支.csv (October
2026 income and expenses), that is 2026-10.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from functools import lru_cache
from itertools import starmap
from pathlib import Path

from generator.core.config.folder_names import in_own_folder, item_of_folder
from generator.core.system.clutter import is_clutter, is_hidden_or_clutter
from generator.core.values.book_kinds import (
    AccountKind,
    OwnerKind,
    account_kind,
    group_number,
    owner_kind,
    released_group_name,
)
from generator.core.values.item import FORMATS, TABLE_FORMATS
from generator.core.values.period import read_stem, stem_of
from generator.core.values.resource import BOOK_SLUG

_LEDGER_FOLDER = "finance"
# The items whose files need no period in their names, because they state their own dates.
NAMED_FREELY = (_LEDGER_FOLDER, "election", "village_rules")
COMMITMENT_SUFFIX = ".sealed.yaml"
SALT_SUFFIX = ".salt"
# The suffix of the private file that names the payee, handler and approver of each ledger entry.
PARTIES_SUFFIX = ".parties.csv"
_OF_VILLAGE = ("village.yaml", "publications.csv", "township.yaml", "reconciled.csv")
# The content folder may explain its layout in this file, which is not a record.
CONTENT_README = "README.md"


def format_of(name: str) -> str:
    """Return a file's normalised suffix: "csv" for 2026-03.CSV, "yaml" for 2026.yml."""
    suffix = name.rpartition(".")[2].lower()
    return "yaml" if suffix == "yml" else suffix


def precedence(path: str, *, is_online: bool) -> tuple[bool, bool]:
    """Return a key that sorts first the table which is kept, if two files have the same rows or period.

    A table that is online is kept. Otherwise a CSV file is: version 0.6 read that, and skipped the YAML.
    """
    return not is_online, format_of(path) != "csv"


def item_of_path(path: str) -> str:
    """Return the name of the item in whose folder the file at ``path`` is."""
    folder = path.rpartition("/")[0]
    return item_of_folder(folder.rpartition("/")[2])


def record_stem(path: str) -> str:
    """Return the canonical stem of the record in the file at ``path``; "" if its name states no period."""
    return _read_name(path.rpartition("/")[2])[0]


def canonical_path(path: str) -> str:
    """Return ``path`` with the item's own name for its folder, and its canonical stem for its name.

    The publication log and the pages use this form, because other words in a name may be personal data.

    The stem is the period, as in 2026-10.csv. A path without a period or a record's suffix is returned
    unchanged.
    """
    folder, slash, name = path.rpartition("/")
    stem, suffix = _read_name(name)
    if not stem or format_of(suffix) not in FORMATS:
        return path
    return in_own_folder(f"{folder}{slash}{stem}{suffix}")


def record_key(path: str) -> str:
    """Return the folder and canonical stem, which identify a record whatever its file name and format.

    For a file that is not a record, this is its ``canonical_path``.
    """
    folder, slash, name = path.rpartition("/")
    stem, suffix = _read_name(name)
    is_record = stem and format_of(suffix) in FORMATS and suffix != COMMITMENT_SUFFIX
    return in_own_folder(f"{folder}{slash}{stem}") if is_record else canonical_path(path)


def is_named_freely(path: str) -> bool:
    """Return whether a file's name is not enough to give its stem, which ``stems.free_names`` then decides.

    This holds for a ledger whose name has no year. It holds for an election or a set of rules too, unless the
    name is a canonical stem or has a period and a slug.
    """
    name = path.rpartition("/")[2]
    stem, suffix = _read_name(name)
    if name == stem + suffix or "--" in stem:
        return False
    item = item_of_path(path)
    if item not in NAMED_FREELY or _is_special(name) or name.lower().startswith("readme"):
        return False
    if item == _LEDGER_FOLDER:
        # A year without a readable period is a typo, or the date of a copy.
        return not stem and format_of(name) in TABLE_FORMATS and not re.search(r"\d{4}", name)
    return format_of(name) in FORMATS


# Caching pays off because all villages use much the same file names.
@lru_cache(maxsize=4_096)
def _read_name(name: str) -> tuple[str, str]:
    """Return the canonical stem, or "", and the suffix as it is written."""
    special_suffix = next(
        (suffix for suffix in (COMMITMENT_SUFFIX, SALT_SUFFIX) if name.endswith(suffix)), ""
    )
    written = name.rpartition(".")[0] or name
    if special_suffix:
        written = name.removesuffix(special_suffix)
    suffix = name.removeprefix(written)
    with suppress(ValueError):
        return stem_of(*read_stem(written)), suffix
    if _is_special(name):
        return "", suffix
    from generator.read.formats.cells.name_dates import period_in_name

    words, _dashes, slug = written.rpartition("--")
    if period := period_in_name(words):
        with suppress(ValueError):
            return stem_of(*read_stem(stem_of(period, slug.lower()))), suffix
    period = period_in_name(written)
    return period.text if period else "", suffix


def _is_special(name: str) -> bool:
    """Return whether a name cannot be one that a person chose for a record."""
    is_of_program = name.endswith((COMMITMENT_SUFFIX, SALT_SUFFIX, PARTIES_SUFFIX)) or name in _OF_VILLAGE
    # A name that is not valid UTF-8 or has control characters is displayed in an altered form, under which
    # git cannot find the file.
    is_unprintable = re.search("[\x00-\x1f\udc80-\udcff\ufffd]", name) is not None
    return is_of_program or is_unprintable or is_hidden_or_clutter(name)


def book_in_name(path: str, village: str = "") -> Mapping[str, str]:
    """Return the "entity" and the "account" that the name of a ledger's file states, if any.

    ``village`` is the name of the ledger's village, which is not a part of a group's name.
    """
    name = path.rpartition("/")[2]
    # Only a group's name can depend on the village. Other names are cached once for all villages.
    village = village if owner_kind(name) is OwnerKind.GROUP else ""
    return _read_book(name, village) if item_of_path(path) == _LEDGER_FOLDER else {}


@lru_cache(maxsize=4_096)
def _read_book(name: str, village: str) -> Mapping[str, str]:
    stem, suffix = _read_name(name)
    if not stem or name == stem + suffix or format_of(name) not in TABLE_FORMATS:
        return {}
    from generator.read.formats.cells.book_names import name_in_titles, names_a_statement

    if names_a_statement(name):
        return {}
    names = {role: name_in_titles(role, [name], village) for role in ("entity", "account")}
    return {role: book_name for role, book_name in names.items() if book_name}


def with_short_group(names: Mapping[str, str]) -> Mapping[str, str]:
    """Return the result of ``book_in_name`` as version 0.6 read it, which knew 东三组 only as 三组."""
    if "entity" not in names:
        return names
    return {**names, "entity": released_group_name(names["entity"])}


def book_path(path: str) -> str:
    """Return the canonical path that a file has as a further book of its period: 2026-10--book-cash.csv.

    For a file that names no book, or has a slug already, this is its ``canonical_path``.
    """
    return _path_of_book(path, book_in_name(path))


def short_book_path(path: str) -> str:
    """Return the ``book_path`` that version 0.6 gave a file, which differs for a group such as 东三组."""
    return _path_of_book(path, with_short_group(book_in_name(path)))


def _path_of_book(path: str, names: Mapping[str, str]) -> str:
    canonical = canonical_path(path)
    if not names or "--" in record_stem(path):
        return canonical
    stem, dot, suffix = canonical.rpartition(".")
    return f"{stem}--{BOOK_SLUG}{'-'.join(starmap(_in_ascii, names.items()))}{dot}{suffix}"


def _in_ascii(role: str, name: str) -> str:
    kind = owner_kind(name) if role == "entity" else account_kind(name)
    if kind is OwnerKind.GROUP or (kind is AccountKind.BANK and name != kind.value):
        # A village may have several of these kinds.
        return f"{kind.name.lower()}-{group_number(name) or hashlib.sha256(name.encode()).hexdigest()[:6]}"
    return kind.name.lower()


def possible_paths(path: str) -> tuple[str, ...]:
    """Return the canonical paths under which a file may be published, depending on the files beside it."""
    return tuple(dict.fromkeys((canonical_path(path), book_path(path), short_book_path(path))))


def search_keys(path: str) -> tuple[str, ...]:
    """Return a file's ``possible_paths``, and its folder if it may hold any record of that folder."""
    if is_named_freely(path):
        return (*possible_paths(path), in_own_folder(path).rpartition("/")[0])
    return possible_paths(path)


def lookup_keys(path: str) -> tuple[str, str]:
    """Return the ``search_keys`` of which a file has one if it may hold the record with a logged ``path``."""
    return path, path.rpartition("/")[0]


def book_key(path: str) -> str:
    """Return a ``record_key`` that tells apart the files that are named after different books."""
    return record_key(book_path(path))


def name_rank(path: str, usual_format: str = "csv") -> tuple[object, ...]:
    """Return a key that sorts first the file which gets a record's canonical name, if none is published.

    The format decides only between files of the same book, because a further book can have its own slug.
    """
    name = path.rpartition("/")[2]
    suffix = format_of(name)
    # A document's formats have been read alike in every version.
    is_second_format = usual_format == "csv" and suffix != "csv"
    unusual = canonical_path(name) != name, suffix != usual_format, not name.endswith(f".{suffix}")
    # A file that names no book can have no other place. The village's book comes before a group's.
    book = book_in_name(path)
    is_of_group = owner_kind(book.get("entity", "")) is OwnerKind.GROUP
    has_own_slug = book_path(path) != canonical_path(path)
    return has_own_slug, is_of_group, is_second_format, bool(book), *unusual, len(name), name


def renamed_books(deleted: Iterable[str], added: Iterable[str], kept: Iterable[str]) -> dict[str, str]:
    """Map each of the ``added`` paths to the ``deleted`` one that it continues by its name alone, if any.

    A period's main file is published under the period's name, so it stays the same record if its name gains,
    loses or changes a book. A further file does not: if Group 2's file goes and Group 1's comes, only their
    contents can show that they are one book. ``kept`` are the files that exist both before and after.
    """
    old_files = _main_files(deleted)
    new_files = _main_files(path for path in added if record_key(path) in old_files)
    if not new_files:
        return {}
    kept_files = _main_files(path for path in kept if record_key(path) in new_files)
    renamed = {}
    for period, new in sorted(new_files.items()):
        old = old_files[period]
        if period not in kept_files or name_rank(old) < name_rank(kept_files[period]):
            renamed[new] = old
    return renamed


def _main_files(paths: Iterable[str]) -> dict[str, str]:
    """Return the first of each period's files in the order of ``name_rank``, by ``record_key``."""
    files: dict[str, list[str]] = {}
    for path in paths:
        files.setdefault(record_key(path), []).append(path)
    return {key: min(period_files, key=name_rank) for key, period_files in files.items()}


def stored_files(folder: Path, suffix: str = "", pattern: str = "*.*") -> list[Path]:
    """Return the files of one format in ``folder``, or else its tables, in the order of their periods."""
    formats = (suffix,) if suffix else TABLE_FORMATS
    files = (path for path in folder.glob(pattern) if not is_clutter(path.name))
    paths = (path for path in files if format_of(path.name) in formats)
    return sorted(paths, key=lambda path: (path.parent, f"{record_stem(path.name)}.", path.name))
