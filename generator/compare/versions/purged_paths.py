"""Matches the files in a purge record with the paths in the publication log.

A purge record has a file's real path, with a mark in place of the erased value. The log has the path under
which the file was published, such as finance/2026-10--book-cash.csv for "finance/2026-10 cash.csv".
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from generator.core.config.folder_names import in_own_folder
from generator.core.values.erased_marks import ERASED, has_erased_mark
from generator.privacy.purge.purge_record import name_pattern
from generator.read.folders.stored_files import is_named_freely, possible_paths, record_stem


class PurgedPaths:
    """The paths that the log may have for the files that a purge record calls ``names``."""

    def __init__(self, names: Iterable[str]) -> None:
        patterns = [name_pattern(logged) for name in names for logged in _logged_names(name)]
        self._pattern = re.compile("|".join(patterns))

    def __contains__(self, path: str) -> bool:
        return self._pattern.fullmatch(path) is not None


def _logged_names(name: str) -> Iterator[str]:
    yield name
    yield from possible_paths(name)
    folder, slash, file_name = in_own_folder(name).rpartition("/")
    if is_named_freely(name):
        # The name does not say which stem the file was published under.
        yield f"{folder}{slash}{ERASED}.{file_name.rpartition('.')[2]}"
    period = record_stem(name).partition("--")[0]
    if period and has_erased_mark(file_name):
        # The published slug may have been derived from the erased value, so any slug of the period matches.
        suffix = file_name.rpartition(".")[2]
        yield f"{folder}{slash}{period}--{ERASED}.{suffix}"
