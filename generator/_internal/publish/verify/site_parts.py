"""Sorts a site's files by the manifests that name them, holding one village at a time."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from itertools import groupby

from generator._internal.model.manifest import NAME as MANIFEST
from generator._internal.model.manifest import Manifest, sound_manifest
from generator._internal.model.publication_log import is_log_file
from generator._internal.publish.releases.precompress import original_of
from generator._internal.system.packed_paths import PackedPaths


@dataclass(frozen=True, slots=True)
class SitePart:
    """Files of a site with the SHA-256 that the manifest ``name`` gives them.

    ``copies`` pairs each compressed file with its original.
    """

    name: str
    files: Mapping[str, str]
    copies: tuple[tuple[str, str], ...] = ()


class SiteParts:
    """The parts of the site with the manifest ``top`` and the files ``names``; its own part comes last.

    Once they are gone through, ``changed`` are the villages' manifests that are not what ``top`` says, and
    ``extra`` the files that no manifest names.
    """

    def __init__(self, read: Callable[[str], bytes | None], top: Manifest, names: Iterable[str]) -> None:
        self._read, self._top = read, top
        self.changed: list[str] = []
        self.extra: list[str] = []
        self._names: dict[str, PackedPaths] = defaultdict(PackedPaths)
        self._homes = {part.rpartition("/")[0]: part for part in top.parts}
        for owner, paths in groupby(names, self._owner):
            self._names[owner].extend(paths)

    def __iter__(self) -> Iterator[SitePart]:
        top = self._top
        # The files that the top manifest names, or a village's outside its own folders.
        common = {MANIFEST, *top.parts, *top.files}
        left = set(self._names.pop("", ()))
        for part, root in sorted(top.parts.items()):
            manifest = sound_manifest(self._read(part))
            files = manifest.files if manifest is not None else {}
            common.update(path for path in files if self._owner(path) != part)
            village_files = {part, *files}
            copies, others = _copies(set(self._names.pop(part, ())) - village_files, village_files)
            left.update(others)
            if manifest is not None and manifest.root == root:
                yield SitePart(part, files, copies)
            else:
                self.changed.append(part)
                yield SitePart(part, {}, copies)
        copies, others = _copies(left - common, common)
        self.extra = [path for path in others if not is_log_file(path)]
        yield SitePart(MANIFEST, top.files, copies)

    def _owner(self, path: str) -> str:
        """Return the manifest of the village in whose folder ``path`` lies, in any language; else ""."""
        first, _slash, rest = path.partition("/")
        return self._homes.get(first) or self._homes.get(rest.partition("/")[0], "")


def _copies(paths: Iterable[str], listed: Collection[str]) -> tuple[tuple[tuple[str, str], ...], list[str]]:
    """Return those of ``paths`` that are copies of ``listed`` files, with their originals, and the others."""
    pairs = [(path, original_of(path, listed)) for path in sorted(paths)]
    copies = tuple((path, original) for path, original in pairs if original is not None)
    return copies, [path for path, original in pairs if original is None]
