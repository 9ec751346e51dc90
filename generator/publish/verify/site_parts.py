"""Groups a site's files by manifest, keeping only one village in memory at a time."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from itertools import groupby
from typing import NamedTuple

from generator.core.system.packed_paths import PackedPaths
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import Manifest, sound_manifest
from generator.core.values.publication_log import is_log_file
from generator.publish.storage.precompress import original_of


class SitePart(NamedTuple):
    """Files of a site with the SHA-256 that the manifest ``name`` gives them.

    ``copies`` pairs each compressed file with its original.
    """

    name: str
    files: Mapping[str, str]
    copies: tuple[tuple[str, str], ...] = ()


class SiteParts:
    """The files ``names`` of a site, grouped by manifest; those of ``site_manifest`` come last.

    After iteration, ``changed`` lists the village manifests that do not match ``site_manifest``, and
    ``extra`` the files that no manifest lists.
    """

    def __init__(
        self, read: Callable[[str], bytes | None], site_manifest: Manifest, names: Iterable[str]
    ) -> None:
        self._read = read
        self._top = site_manifest
        self.changed: list[str] = []
        self.extra: list[str] = []
        self._names: dict[str, PackedPaths] = defaultdict(PackedPaths)
        # The path of each village's manifest, by the village's folder.
        self._homes = {
            manifest_name.rpartition("/")[0]: manifest_name for manifest_name in site_manifest.parts
        }
        for owner, paths in groupby(names, self._owner):
            self._names[owner].extend(paths)

    def __iter__(self) -> Iterator[SitePart]:
        site_manifest = self._top
        # The files listed in the site's top manifest, and those that a village lists outside its own folders.
        common = {MANIFEST, *site_manifest.parts, *site_manifest.files}
        left = set(self._names.pop("", ()))
        for manifest_name, root_hash in sorted(site_manifest.parts.items()):
            manifest = sound_manifest(self._read(manifest_name))
            files = manifest.files if manifest is not None else {}
            common.update(path for path in files if self._owner(path) != manifest_name)
            village_files = {manifest_name, *files}
            copies, others = _copies(set(self._names.pop(manifest_name, ())) - village_files, village_files)
            left.update(others)
            if manifest is not None and manifest.root == root_hash:
                yield SitePart(manifest_name, files, copies)
            else:
                self.changed.append(manifest_name)
                yield SitePart(manifest_name, {}, copies)
        copies, others = _copies(left - common, common)
        self.extra = [path for path in others if not is_log_file(path)]
        yield SitePart(MANIFEST, site_manifest.files, copies)

    def _owner(self, path: str) -> str:
        """Return the manifest of the village whose folder, in any language, contains ``path``; else ""."""
        first, _slash, rest = path.partition("/")
        return self._homes.get(first) or self._homes.get(rest.partition("/")[0], "")


def _copies(paths: Iterable[str], listed: Collection[str]) -> tuple[tuple[tuple[str, str], ...], list[str]]:
    """Split ``paths`` into (compressed copy, original) pairs for the ``listed`` files, and the rest."""
    pairs = [(path, original_of(path, listed)) for path in sorted(paths)]
    copies = tuple((path, original) for path, original in pairs if original is not None)
    return copies, [path for path, original in pairs if original is None]
