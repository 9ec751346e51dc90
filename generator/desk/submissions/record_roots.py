"""Finds the repositories and folders that hold a county's data, and resolves paths in them.

A county has up to two "content roots": the public one, and the private one with the lists of persons. A
"record root" is the repository that contains one of them or the settings, or the content root itself if git
does not track it. "Parties" are the payees, handlers and approvers of a ledger.
"""

from __future__ import annotations

import os
import threading
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from pathlib import Path

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.git.ref_stamp import file_stamp
from generator.core.git.remote.remotes import is_ignored, repository_root
from generator.core.git.repository import GitRefusedError, Repository
from generator.core.git.run_git import has_git
from generator.core.language import _
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.desk.submissions.contacts import CONTACTS, FILE, STEM
from generator.importer.staging.import_target import is_outside
from generator.privacy.scan.private_folders import require_private_root
from generator.read.folders.find_files import ANSWERS, INVOICES, LEDGER, County, walk_county
from generator.read.folders.stored_files import format_of, is_named_freely, record_key
from generator.read.mapping_versions import (
    mappings_of,
)
from generator.read.record_path import parse_record_path
from generator.read.registers.mapping_file import FOLDER as MAPPINGS
from generator.read.registers.mapping_file import keeps_shared_answers
from generator.read.registers.party_file import parties_path

_CONFIG_FOLDERS = ("site_config", "schemas")


@dataclass(frozen=True, slots=True)
class RecordRoot:
    """A folder with records; ``repository`` is None if it is not under git."""

    folder: Path
    repository: Repository | None

    def name(self, path: Path) -> str:
        """Return ``path`` relative to this root."""
        return path.relative_to(self.folder).as_posix()


@dataclass(frozen=True, slots=True)
class TableLocation:
    """Where a table belongs."""

    path: Path
    base: Path  # the content root, public or private
    folder: str  # the village's folder below ``base``
    item: DisclosureItem
    stem: str  # the period, with the slug if there is one
    mappings: Sequence[ColumnMapping] = field(default=(), compare=False)


class RecordRoots:
    """All record roots of one county.

    While it ``is_watched``, only ``reload`` looks at the configuration files. ``counties`` returns the
    county's villages; an owner that caches them may replace that function.
    """

    def __init__(self, root: Path) -> None:
        self.root = Path(os.path.realpath(root))
        self.is_watched = False
        self.counties: Callable[[], County] = lambda: walk_county(self.open())
        self._lock = threading.Lock()
        self._config: CountyConfig | None = None
        self._loaded_stats: tuple[int, int] = (0, 0)
        self._record_roots: tuple[RecordRoot, ...] = ()
        self._bases: tuple[Path, ...] = ()

    def refresh(self) -> None:
        """Reload the configuration and the roots if the configuration files have changed.

        Raises SetupError for a broken configuration, and GitRefusedError if there is no repository.
        """
        if self._config is None or not self.is_watched:
            self.reload()

    def reload(self) -> None:
        """Do what ``refresh`` does, also while the roots are watched."""
        with self._lock:
            stats = self._config_stats()
            if self._config is None or stats != self._loaded_stats:
                config = load_config(self.root, needs_private=True)
                require_private_root(config)
                # Keep the known objects, because the cached status of submissions is keyed by the repository
                # object.
                known = {root.folder: root for root in self._record_roots if root.repository is not None}
                self._record_roots = tuple(
                    known.get(root.folder, root) if root.repository else root for root in _find_roots(config)
                )
                roots = (config.settings.content, config.settings.private_content)
                self._bases = tuple(Path(os.path.realpath(root)) for root in roots if root is not None)
                self._config, self._loaded_stats = config, stats

    def day_of(self, moment: datetime) -> date:
        """Return the date that the county's records give to ``moment``: in a demo, its fixed date."""
        return self.open().settings.demo_day or moment.date()

    def open(self) -> CountyConfig:
        """Return the configuration as of the last refresh."""
        if self._config is None:
            self.refresh()
        assert self._config is not None
        return self._config

    @property
    def main_repository(self) -> Repository:
        """Return the repository of the settings, whose commit messages record every submission."""
        self.open()
        repository = self._record_roots[0].repository
        assert repository is not None
        return repository

    def repositories(self) -> list[Repository]:
        """Return the repositories of the record roots, the main one first."""
        return [record_root.repository for record_root in self.all() if record_root.repository is not None]

    def all(self) -> tuple[RecordRoot, ...]:
        """Return every record root, the main repository first."""
        self.open()
        return self._record_roots

    def of(self, path: Path) -> RecordRoot:
        """Return the record root that contains ``path``; raises GitRefusedError if none does."""
        for record_root in sorted(self.all(), key=lambda record_root: -len(record_root.folder.parts)):
            if path.is_relative_to(record_root.folder):
                return record_root
        raise GitRefusedError(_("{path} is not in this county's folder").format(path=path.name))

    def committed(self, path: Path) -> bytes | None:
        """Return the committed content of ``path``, or the content on disk in a root without git."""
        record_root = self.of(path)
        if record_root.repository is None:
            return path.read_bytes() if path.is_file() else None
        return record_root.repository.read([f"HEAD:{record_root.name(path)}"])[0]

    def real(self, path: Path) -> Path:
        """Return ``path`` with the symlinks among its folders resolved, as they are in record roots."""
        return Path(os.path.realpath(path.parent)) / path.name

    def content_roots(self) -> tuple[Path, ...]:
        """Return the content roots, the public one first, links followed."""
        self.open()
        return self._bases

    def display_path(self, path: Path) -> str:
        """Return the display path of ``path``, the form that findings use."""
        for base in (self.root, *(base.parent for base in self.content_roots())):
            if path.is_relative_to(base):
                return path.relative_to(base).as_posix()
        return path.name

    def locate(self, display_path: str) -> TableLocation:
        """Return the location of the table with the display path ``display_path``.

        Paths may come from another machine, so GitRefusedError is raised for any that is not a table's.
        A village.yaml counts as a table, because a submission can change its phone numbers.
        """
        config = self.open()
        for base in self.content_roots():
            candidates = (self.root / display_path, base.parent / display_path)
            path = next((candidate for candidate in candidates if candidate.is_relative_to(base)), None)
            if path is None or ".." in path.parts or self.display_path(path) != display_path:
                continue
            parsed = parse_record_path(path.relative_to(base.parent).as_posix(), config)
            is_own_file = parsed.has_village and path == self.content_roots()[0] / parsed.village / FILE
            if is_own_file and not is_outside(path, base):
                return TableLocation(path, base, parsed.village, CONTACTS, STEM)
            if (
                parsed.item is None
                or not parsed.has_village
                or format_of(path.name) not in parsed.item.formats
            ):
                continue
            if path.parent.parent != base / parsed.village or is_outside(path, base):
                continue
            is_private_root = base != self.content_roots()[0]
            is_standing = parsed.stem == record_key(path.name) or is_named_freely(display_path)
            if parsed.item.is_private == is_private_root and is_standing:
                return TableLocation(
                    path, base, parsed.village, parsed.item, parsed.stem, mappings_of(parsed)
                )
        raise GitRefusedError(
            _("“{path}” is not a place for this county's disclosures; it was not taken in").format(
                path=display_path
            )
        )

    def keeps_answers(self, submitted: bytes | None, current: bytes | None) -> bool:
        """Return whether a ledger that was submitted with one mappings.yaml can do with the current one."""
        return keeps_shared_answers(submitted, current, self.open().catalogue.versions)

    def is_mapping(self, path: Path) -> bool:
        """Return whether ``path`` is a mapping file, which stores the confirmed layouts of sheets.

        A village's saved answers to import questions, in the private content folder, count as one; so
        do what was read from its invoices, and its words.csv.
        """
        public = self.content_roots()[0]
        if path.name in (WORDS, MAPPING_FILE) and path.is_relative_to(public):
            # The file is directly in a village's folder, which has one or two levels: <township>/<village>,
            # or an office of the county.
            return len(path.relative_to(public).parts) in (2, 3) and not is_outside(path, public)
        for private in self.content_roots()[1:]:
            if path.parent.name == INVOICES and path.suffix == ".csv" and path.is_relative_to(private):
                return len(path.relative_to(private).parts) in (3, 4) and not is_outside(path, private)
            if path.name == ANSWERS and path.is_relative_to(private):
                return len(path.relative_to(private).parts) in (2, 3) and not is_outside(path, private)
        base = self.root / MAPPINGS
        return path.suffix == ".yaml" and path.is_relative_to(base) and not is_outside(path, base)

    def parties_beside(self, location: TableLocation) -> TableLocation | None:
        """Return where a ledger's parties belong; None on a machine without the private content folder."""
        for private in self.content_roots()[1:]:
            path = parties_path(private, location.folder, location.item.name, location.stem)
            if location.item.name == LEDGER and not is_outside(path, private):
                return replace(location, path=path, base=private)
        return None

    def register_of(self, location: TableLocation) -> Path:
        """Return the path of the publications.csv in which a table's publications are listed."""
        return self.content_roots()[0] / location.folder / "publications.csv"

    def _config_stats(self) -> tuple[int, int]:
        paths = (
            f"{folder}/{file}"
            for name in _CONFIG_FOLDERS
            for folder, _folders, files in os.walk(self.root / name)
            for file in files
            if file.endswith(".yaml")
        )
        times = [stamp[0] for stamp in map(file_stamp, paths) if stamp]
        return len(times), max(times, default=0)


def _find_roots(config: CountyConfig) -> Iterator[RecordRoot]:
    """Yield the repository of the settings first, then the others and the folders without git."""
    settings = config.settings
    repo_root = repository_root(config.root)
    if not has_git():
        raise GitRefusedError(
            detail=_("git is not installed, so nothing can be submitted. Install git and try again.")
        )
    if repo_root is None:
        raise GitRefusedError(
            detail=_(
                "{folder} is not in a git repository, so submissions have nowhere to go. "
                "Ask the administrator to run git init, git add . and git commit in this folder, then come "
                "back. First list the generated files (build/, site/) and the private folder in .gitignore."
            ).format(folder=config.root.name)
        )
    yield RecordRoot(repo_root, Repository(repo_root))
    seen = {repo_root}
    for base in (settings.content, settings.private_content):
        if base is None:
            continue
        folder = Path(os.path.realpath(base))
        folder_repo_root = repository_root(folder)
        if folder_repo_root is None or (folder_repo_root in seen and is_ignored(folder_repo_root, folder)):
            yield RecordRoot(folder, None)
        elif folder_repo_root not in seen:
            seen.add(folder_repo_root)
            yield RecordRoot(folder_repo_root, Repository(folder_repo_root))
