"""Lets a publication reuse site/ and build/state only if they match what an earlier publication sealed.

A "seal" is a SHA-256 that is kept outside the cache: in the commit of the log's last line for a pipeline,
in the clone's git folder for a server. It covers the page frames, and the build's database, which has the
hash of every page.

A "pack" is one encrypted file that holds the files of one village; see ``village_packs``.
"""

from __future__ import annotations

import hashlib
import os
import shutil
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import date
from functools import partial
from itertools import compress
from pathlib import Path
from zipfile import ZipFile

from generator.core.system.cache_database import delete_database, open_database
from generator.core.system.cache_file import remove_file
from generator.core.system.file_stats import racy_threshold
from generator.core.values.manifest import NAME as MANIFEST
from generator.core.values.manifest import RULES, UNBUILT, Manifest, unverified_manifest
from generator.core.values.shown_records import NAME as SHOWN
from generator.core.values.shown_records import REPLACED_VERSIONS
from generator.core.values.site import TITLES
from generator.core.values.village import Village
from generator.privacy.allowlist import load_allowances, ruleset_hash
from generator.publish.builder.build_lock import build_lock
from generator.publish.builder.build_paths import HASHED, BuildPaths
from generator.publish.builder.built_sites import PORTAL, BuiltSites
from generator.publish.builder.config_cache import adopt_config, cached_config, cached_villages, layout_digest
from generator.publish.builder.forget_purged import PURGES_SEEN
from generator.publish.builder.frame_cache_guard import adopt_frames
from generator.publish.builder.jobs import manifest_path
from generator.publish.builder.portal.page_groups import recorded_groups
from generator.publish.builder.village_output import manifest_at
from generator.publish.builder.write_output import require_own_output
from generator.publish.deploy.village_packs import Pack, Packer
from generator.publish.deploy.work_clone import WorkClone
from generator.publish.log.log_file import committed_seal
from generator.publish.releases.stage_release import link_or_copy, names_in
from generator.publish.releases.stricter_rules import stricter_digest
from generator.publish.serving_rules import languages_below
from generator.read.folders.find_files import office_phones, sorted_entries

_NOTE = "cunwu-cache"


@contextmanager
def sealed_in_place(clone: WorkClone) -> Iterator[None]:
    """Discard a server's build cache if it has changed since the last such block, and seal it afterwards."""
    paths = BuildPaths.below(clone.root)
    if paths.states.exists() and clone.note(_NOTE) != _seal_in_place(paths):
        with build_lock(paths.states):
            delete_database(paths.cache)
            remove_file(paths.templates)
    try:
        yield
    finally:
        clone.write_note(_NOTE, _seal_in_place(paths))


def _seal_in_place(paths: BuildPaths) -> str:
    """Return a server's seal: it covers what is read back from the cache without a manifest's check."""
    files = [str(paths.cache), str(paths.site / MANIFEST), *sorted(map(str, paths.templates.rglob("*")))]
    for top in filter(os.DirEntry.is_dir, sorted_entries(paths.site) if paths.site.is_dir() else ()):
        inside = [entry.path for entry in sorted_entries(top.path)]
        files += (path for path in inside if path.endswith(".json"))
        # A language's folder has no manifest, and holds the villages once more.
        villages = [top.path] if f"{top.path}/{MANIFEST}" in inside else [top.path, *inside]
        files += (f"{village}/search/{TITLES}" for village in villages)
    return hashlib.sha256("".join(map(_sha256, filter(os.path.isfile, files))).encode()).hexdigest()


class SealedCache:
    """A pipeline's cache, without the files that do not match the log; raises SetupError."""

    def __init__(self, root: Path) -> None:
        self._paths = paths = BuildPaths.below(root)
        self._archive = paths.states / "sealed.zip"
        self._packs = paths.states / "packs"
        require_own_output(root, (paths.site, paths.states.parent))
        for folder in (paths.site, paths.states, self._packs):
            if folder.is_symlink() or folder.is_file():
                folder.unlink()
            folder.mkdir(parents=True, exist_ok=True)
        # The root hashes of the villages whose files are all in site/, and were hashed by this run.
        self.restored: set[str] = set()
        # The villages whose pages were left in their packs: the files that each has in site/, by root hash.
        self.still_packed: dict[str, set[str]] = {}
        self._published = self._unpack(*committed_seal(root))
        with open_database(paths.cache) as cache:
            before = racy_threshold()
            if adopt_config(root, cache, before):
                adopt_frames(paths.templates, cache.program)
            else:
                remove_file(paths.templates)
            loaded = cached_config(root, cache, before)
            self.config = loaded.config
            self._county = cached_villages(loaded, cache, layout_digest(loaded, before))

    def restore(self, *, uploaded: Container[str]) -> None:
        """Make site/ fit for a build. The pages of the villages ``uploaded`` (root hashes) stay packed."""
        with open_database(self._paths.cache) as cache:
            self._restore_pages(BuiltSites(cache), uploaded)
        self._paths.overview.write_bytes(HASHED)

    def _unpack(self, seal: str, logged_root: str) -> Manifest:
        for path in set(self._paths.states.iterdir()) - {self._archive, self._packs}:
            remove_file(path)
        if self._archive.is_symlink() or _sha256(self._archive) != seal:
            remove_file(self._archive)
            return Manifest({})
        with ZipFile(self._archive) as archive:
            archive.extractall(self._paths.states)
        return _manifest_with(logged_root, self._paths.states / MANIFEST)

    def _restore_pages(self, sites: BuiltSites, uploaded: Container[str]) -> None:
        """Leave in site/ only files with the hash that ``sites`` recorded, and give them back their times."""
        site = self._paths.site
        villages = list(self._villages(sites))
        expected = _portal_files(sites)
        for village, manifest in villages:
            expected |= manifest.files
            content = manifest.content(sites.get(village.slug).root)
            expected[manifest_path(village.slug)] = hashlib.sha256(content).hexdigest()
        sound = _prune(str(site), "", partial(_has_hash, expected))
        packs = {}
        for village, manifest in villages:
            root_hash = sites.get(village.slug).root
            pack = self._packs / root_hash
            indexes = self._indexes(village)
            if root_hash in uploaded and pack.is_file() and indexes & manifest.files.keys() <= sound:
                receipts = _receipts(village, manifest.files)
                self.still_packed[root_hash] = {manifest_path(village.slug), *indexes, *receipts}
            else:
                packs[root_hash] = Pack(village, pack, manifest.files)
        results = Packer(self.config, site).for_each(Packer.unpack, list(packs.values()))
        self.restored.update(compress(packs, results))
        for village, manifest in villages:
            root_hash = sites.get(village.slug).root
            name = manifest_path(village.slug)
            if root_hash not in self.restored and root_hash not in self.still_packed:
                # A village without its manifest is built again.
                (site / name).unlink(missing_ok=True)
            elif name not in sound:
                (site / name).write_bytes(manifest.content(root_hash))
        for name in (PORTAL, *(village.slug for village, _manifest in villages)):
            for path, (_size, time) in sites.get(name).stats.items():
                with suppress(OSError):
                    os.utime(site / path, ns=(time, time))

    def _villages(self, sites: BuiltSites) -> Iterator[tuple[Village, Manifest]]:
        for village in self._county.villages:
            path = self._paths.site / manifest_path(village.slug)
            if (manifest := _manifest_with(sites.get(village.slug).root, path)).files:
                yield village, manifest

    def passed_on(self, day: date) -> Manifest | None:
        """Return the manifest of the log's last line, if its files passed the privacy rules of ``day``."""
        config = self.config
        rules = office_phones(config, self._county), load_allowances(config.root), day
        digests = ruleset_hash(*rules), stricter_digest(self._paths.phones, *rules)
        return self._published if self._published.facts.get(RULES, "") in digests else None

    def forget(self, slugs: Container[str]) -> bool:
        """Drop what earlier builds recorded of these villages, and return whether there was any."""
        with open_database(self._paths.cache) as cache:
            sites = BuiltSites(cache)
            known = [slug for slug in sites.names() if slug in slugs and sites.get(slug).root]
            for slug in known:
                sites.forget(slug)
        return bool(known)

    def restore_copies(self, served: Path) -> Container[str]:
        """Give the unchanged villages in ``served`` their compressed copies; return their manifests' paths.

        The copies never enter site/, where a build would leave them beside pages that it has changed.
        """
        parts = manifest_at(served / MANIFEST).parts
        packs = {}
        for village in self._county.villages:
            name = manifest_path(village.slug)
            if parts.get(name) in self.restored:
                packs[name] = Pack(village, self._packs / parts[name], names_in(served / name))
        Packer(self.config, served).for_each(Packer.unpack_copies, list(packs.values()))
        return packs.keys()

    def seal(self, served: Path, *, is_staged: bool, has_bucket: bool) -> str:
        """Return the seal, after packing the villages' files that ``served`` has and site/ lacks.

        Those are the lists of persons. With ``is_staged`` they are all pages, because the code host uploads
        the cache after every run, and each file costs time.
        """
        paths = self._paths
        with open_database(paths.cache, read_only=True) as cache:
            sites = BuiltSites(cache)
        # Pages that stay from an earlier release may show lists that a pack's key does not cover.
        release = manifest_at(served / MANIFEST)
        villages = {
            root_hash: village
            for village in self._county.villages
            if village.slug not in release.named(UNBUILT)
            and (root_hash := sites.get(village.slug).root) == release.parts.get(manifest_path(village.slug))
        }
        released = [village for root_hash, village in villages.items() if root_hash not in self.still_packed]
        if is_staged:
            self._remove_pages(sites, villages)
            self._copy_manifests_and_receipts(released, served)
        self._update_packs(villages, served)
        if is_staged and has_bucket:
            self._copy_indexes(released, served)
        # Without a new line there is no commit, so the archive of the last one must stay.
        if _read(served / MANIFEST) != self._published.content():
            with ZipFile(self._archive, "w") as archive:
                for file in (served / MANIFEST, paths.cache, paths.phones, paths.states / PURGES_SEEN):
                    if file.is_file():
                        archive.write(file, file.name)
                for file in filter(Path.is_file, paths.templates.glob("*")):
                    archive.write(file, file.relative_to(paths.states))
        return _sha256(self._archive)

    def _remove_pages(self, sites: BuiltSites, villages: Mapping[str, Village]) -> None:
        """Leave in site/ only the portal, and the files of those ``villages`` whose pages stayed packed."""
        site = self._paths.site
        portal = _portal_files(sites)
        beside_packs = set[str]()
        for root_hash in self.still_packed.keys() & villages.keys():
            beside_packs |= self.still_packed[root_hash]
            # The new modification time shows a preview's build that pages are missing.
            os.utime(site / manifest_path(villages[root_hash].slug))
        _prune(str(site), "", lambda path, file: path in beside_packs or _has_hash(portal, path, file))

    def _copy_manifests_and_receipts(self, villages: Iterable[Village], served: Path) -> None:
        site = self._paths.site
        for village in villages:
            name = manifest_path(village.slug)
            (site / name).parent.mkdir(exist_ok=True)
            # The copy's new modification time shows a preview's build that pages are missing.
            shutil.copyfile(served / name, site / name)
            for path in _receipts(village, names_in(served / name)):
                link_or_copy(served / path, site / path)

    def _copy_indexes(self, villages: Iterable[Village], served: Path) -> None:
        """Put the indexes of ``villages`` into site/, so that the next run need not open their packs."""
        for village in villages:
            for path in self._indexes(village):
                if (served / path).is_file():
                    link_or_copy(served / path, self._paths.site / path)

    def _indexes(self, village: Village) -> set[str]:
        """Return the files that the portal and the publication read of every village. None lists persons."""
        slug = village.slug
        homes = (slug, *(f"{language}/{slug}" for language in languages_below(self.config)))
        titles = (f"{home}/search/{TITLES}" for home in homes)
        return {f"{slug}/{SHOWN}", f"{slug}/{REPLACED_VERSIONS}", *titles}

    def _update_packs(self, villages: Mapping[str, Village], served: Path) -> None:
        """Keep the sound or unopened packs of ``villages``, given by root hash, and pack the others."""
        self._packs.mkdir(exist_ok=True)  # a purge deletes the folder
        reusable = (self.restored | self.still_packed.keys()) & villages.keys()
        for file in list(self._packs.iterdir()):
            if file.name not in reusable:
                remove_file(file)
        site = self._paths.site
        packs = []
        for root_hash, village in villages.items():
            if os.path.lexists(self._packs / root_hash):
                continue
            files = names_in(served / manifest_path(village.slug))
            if lacking := {path: files[path] for path in files if not os.access(f"{site}/{path}", os.F_OK)}:
                packs.append(Pack(village, self._packs / root_hash, lacking))
        Packer(self.config, served).for_each(Packer.pack, packs)


def _portal_files(sites: BuiltSites) -> dict[str, str]:
    return dict(recorded_groups(sites.get(PORTAL)).get("files", {}))


def _receipts(village: Village, paths: Iterable[str]) -> list[str]:
    """Return the receipts among ``paths``. They may be gigabytes, too much for a pack, which is in memory."""
    folder = f"{village.slug}/receipts/"
    return [path for path in paths if path.startswith(folder)]


def _has_hash(expected: Mapping[str, str], path: str, file: str) -> bool:
    return path in expected and _sha256(file) == expected[path]


def _prune(folder: str, prefix: str, is_kept: Callable[[str, str], bool]) -> set[str]:
    """Return the plain files below ``folder`` that ``is_kept`` accepts, and remove all else.

    ``is_kept`` gets a file's path in the site, and its path on disk.
    """
    kept = set[str]()
    for entry in sorted_entries(folder):
        path = prefix + entry.name
        if entry.is_dir(follow_symlinks=False):
            if inside := _prune(entry.path, f"{path}/", is_kept):
                kept |= inside
            else:
                with suppress(OSError):
                    os.rmdir(entry)  # noqa: PTH106 (paths stay text: a county has 50,000)
        elif entry.is_file(follow_symlinks=False) and is_kept(path, entry.path):
            kept.add(path)
        else:
            Path(entry).unlink()
    return kept


def _manifest_with(root_hash: str, path: Path) -> Manifest:
    """Return the manifest at ``path`` if its entries hash to ``root_hash``, or else an empty one."""
    manifest = unverified_manifest(_read(path))
    return manifest if manifest is not None and manifest.root == root_hash else Manifest({})


def _read(path: Path | str) -> bytes:
    """Return the bytes of a plain file, and none of anything else: reading a pipe might never end."""
    if os.path.isfile(path):  # noqa: PTH113 (as above)
        with suppress(OSError), open(path, "rb", buffering=0) as file:  # noqa: PTH123
            return file.read()
    return b""


def _sha256(path: Path | str) -> str:
    return hashlib.sha256(_read(path)).hexdigest()
