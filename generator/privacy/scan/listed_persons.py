"""Looks up the names in a commit message in the county's private lists."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from functools import cached_property
from pathlib import Path

from generator.core.config.county_config import CountyConfig, load_config
from generator.core.config.folder_names import in_own_folder, item_of_folder
from generator.core.config.settings import load_settings
from generator.core.config.staff_language import SETTINGS
from generator.core.git.cat_file import BlobReader
from generator.core.git.run_git import git_lines, git_output
from generator.core.values.finding import SetupError
from generator.privacy.detectors.placeholders import NO_NAME
from generator.privacy.scan.listed_names import persons_in
from generator.read.folders.source_file import read_bytes
from generator.read.formats.cells.normalise_label import readable_label
from generator.read.formats.decode_text import searchable_texts

# A correction often names somebody whom it removes, so the versions that these commits replaced count too.
_RECENT_COMMITS = 20
# township/village/item/file
_LISTS = "*/*/*/*.[cC][sS][vV]"


class ListedPersons:
    """The persons on the lists that this machine has for the county in ``folder``, or in its repository."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder

    def are_named(self, text: str, likely: Collection[str], changed: Collection[str] = ()) -> bool:
        """Return whether ``text`` names one of the persons.

        The ``likely`` names in the text are looked up in all lists. The ``changed`` lists, given as
        township/village/item/stem, are compared name by name, which finds unusual names too.
        """
        try:
            persons = self._persons(likely, changed)
            return any(name in likely or _is_spelt_out(name, text) for name in persons)
        except SetupError:
            return False  # a county that cannot be loaded must still be able to commit its repair

    def _persons(self, likely: Collection[str], changed: Collection[str]) -> Iterator[str]:
        private = load_settings(self._root).private_content
        if private is None or not private.is_dir():
            return
        wanted = [name.replace(" ", "") for name in likely]
        for path, content in _versions(private, None if likely else changed):
            cells = "\n".join(searchable_texts(content)).replace(" ", "").replace("\u3000", "")
            if _without_suffix(path) not in changed and not any(name in cells for name in wanted):
                continue
            items = self._config.catalogue.versions.get(item_of_folder(Path(path).parent.name))
            if items and items[-1].is_private:
                yield from map(readable_label, persons_in(content, items[-1].schema) or ())

    @cached_property
    def _root(self) -> Path:
        # A server's repository is bare, and its lists are beside the checkout from which it publishes.
        if checkout := git_output(self._folder, "config", "cunwu.work", in_hook=True):
            return Path(checkout)
        if (self._folder / SETTINGS).is_file():
            return self._folder
        nested = git_output(self._folder, "ls-files", "-z", f"*/{SETTINGS}", in_hook=True) or ""
        return self._folder / nested.partition(SETTINGS)[0]

    @cached_property
    def _config(self) -> CountyConfig:
        return load_config(self._root)


def _is_spelt_out(name: str, text: str) -> bool:
    """Return whether a text has a name that is too long to be an ordinary word, as 文明 or May can be."""
    if name.isascii():
        return " " in name and re.search(rf"(?ai)\b{re.escape(name)}\b", text) is not None
    return len(name) > 2 and NO_NAME not in name and name in text


def _without_suffix(path: str) -> str:
    return in_own_folder(path).rpartition(".")[0]


def _versions(private: Path, only: Collection[str] | None) -> Iterator[tuple[str, bytes]]:
    """Yield the path and content of the private tables, and then of their recently replaced versions."""

    def is_wanted(path: str) -> bool:
        return only is None or _without_suffix(path) in only

    for file in private.glob(_LISTS):
        path = file.relative_to(private).as_posix()
        if is_wanted(path) and file.is_file() and isinstance(content := read_bytes(str(file), ""), bytes):
            yield path, content
    replaced = {blob: path for path, blob in _replaced_blobs(private) if is_wanted(path)}
    if replaced:
        with BlobReader(private) as reader:
            for path, earlier in zip(replaced.values(), reader.read_all(replaced), strict=True):
                yield path, earlier or b""


def _replaced_blobs(private: Path) -> Iterator[tuple[str, str]]:
    options = ("--raw", "--no-abbrev", "--no-renames", "--relative", "--diff-filter=MD", "HEAD", "--", _LISTS)
    uncommitted = git_lines(private, "diff-index", *options)
    committed = git_lines(private, "log", f"--max-count={_RECENT_COMMITS}", "--format=", *options)
    for line in (*uncommitted, *committed):
        if line.startswith(":"):
            modes_and_blobs, _tab, path = line.partition("\t")
            # The fields are the old mode, the new mode, the old blob, the new blob and the status.
            yield path, modes_and_blobs.split()[2]
