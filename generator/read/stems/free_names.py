"""Finds the stems of freely named files, such as ferry.yml, from the publication log and the git history.

The log has the hash of each published version under its stem. The stem of any other version follows from
replaying the commits, so every clone finds the same one.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache, cached_property, lru_cache, partial
from pathlib import Path

from generator.core.config.catalogue.county_words import FILE as SETTINGS
from generator.core.config.catalogue.schemas import load_catalogue
from generator.core.config.folder_names import item_folders, item_of_folder
from generator.core.config.settings import load_settings
from generator.core.git.cat_file import BlobReader
from generator.core.git.file_versions import changed_blobs
from generator.core.git.ref_stamp import file_stamp, ref_stamp
from generator.core.values.item import DisclosureItem
from generator.core.values.publication_log import NAME as LOG
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.source_file import read_bytes
from generator.read.folders.stored_files import is_named_freely, item_of_path, record_stem
from generator.read.stems.stem_book import FileContent, StemBook

# The name and the bytes of each file of one item in one village.
_Files = tuple[tuple[str, bytes], ...]


def free_stem(path: Path) -> str:
    """Return the stem of a file, even if it has since been renamed or deleted; "" if it has none."""
    folder = _item_folder(path.parent, path.parent)
    if path.name in folder.present:
        return folder.present[path.name]
    return folder.replayed.get(path.name) or record_stem(path.name)


def free_stems(folder: Path, read_from: Path | None = None) -> Mapping[str, str]:
    """Return the stem of each freely named file of an item's ``folder`` by its name; "" if it has none.

    The commit hook reads copies of the files, which are in ``read_from``.
    """
    return _item_folder(folder, read_from or folder).present


def _item_folder(folder: Path, read_from: Path) -> _ItemFolder:
    root = next((parent for parent in folder.parents if (parent / SETTINGS).is_file()), folder.parent)
    own_folder = folder.with_name(item_of_folder(folder.name))
    files = tuple(sorted(_files_in(read_from)))
    return _cached_folder(root, own_folder, files, file_stamp(root / LOG), ref_stamp(root / ".git"))


@lru_cache(maxsize=16)
def _cached_folder(root: Path, folder: Path, files: _Files, *_stamps: object) -> _ItemFolder:
    return _ItemFolder(root, folder, files)


def _files_in(folder: Path) -> Iterator[tuple[str, bytes]]:
    for stored_in in item_folders(folder):
        for path in stored_in.glob("*.*"):
            if _is_record(path.as_posix()) and path.is_file() and not path.is_symlink():
                content = read_bytes(str(path), "")
                yield path.name, content if isinstance(content, bytes) else b""


def _is_record(path: str) -> bool:
    return bool(record_stem(path)) or is_named_freely(path)


class _ItemFolder:
    """The files of one item in one village, with their history."""

    def __init__(self, root: Path, folder: Path, files: _Files) -> None:
        self._root = root
        self._item = folder.name
        self._path = folder.relative_to(root).as_posix()
        self._shown = ShownFiles(root / LOG)
        self._logged = self._shown.stems_in(self._path)
        self._version = cache(partial(FileContent, self._item, item=cache(self._load_item)))
        self._files = [self._version(name, content) for name, content in files]

    @cached_property
    def present(self) -> dict[str, str]:
        """Return the stem of each freely named file that exists. Published files need no history."""
        book = StemBook(self._logged, self._is_online)
        stems = {file.name: book.logged_stem(file) for file in self._files if file.is_free}
        if all(stems.values()):
            return stems
        return {name: self.replayed[name] for name in stems}

    @cached_property
    def replayed(self) -> dict[str, str]:
        """Return the last stem of every file that exists or was ever committed."""
        states = list(self._committed_states())
        book = StemBook(self._logged, cache(self._is_online), (file for state in states for file in state))
        for files in (*states, self._files):
            book.assign(files)
        return book.stems

    def _committed_states(self) -> Iterator[list[FileContent]]:
        """Yield the files after each commit that changed any of them, oldest first."""
        files: dict[str, FileContent] = {}
        with BlobReader(self._root) as reader:
            for changes in changed_blobs(self._root, self._path.rpartition("/")[0] or "."):
                paths = [path for path in changes if item_of_path(path) == self._item and _is_record(path)]
                for path in paths:
                    files.pop(path, None)
                    if changes[path]:
                        content = reader.read(changes[path]) or b""
                        files[path] = self._version(path.rpartition("/")[2], content)
                if paths:
                    yield list(files.values())

    def _is_online(self, stem: str) -> bool:
        return bool(self._shown.online(self._shown.online_path(f"{self._path}/{stem}.yaml")))

    def _load_item(self) -> DisclosureItem | None:
        if not (self._root / SETTINGS).is_file():
            return None
        settings = load_settings(self._root)
        catalogue = load_catalogue(self._root, settings.categories, only=[self._item])
        return next(iter(catalogue.latest()), None)
