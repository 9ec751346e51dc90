"""Decides, without reading a record, which villages may have changed since the last build."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, suppress
from pathlib import Path

from generator.compare.versions.history_cache import HistoryCache, PackedHistory
from generator.compare.versions.log_cache import LogCache
from generator.core.config.settings import Settings
from generator.core.git.queries import HeadState, known_folder_of, read_head_state
from generator.core.git.work_tree import index_digests, uncommitted_in_background
from generator.core.system.cache_database import CacheDatabase
from generator.core.system.file_stats import StatUnreliableError, digest, tree_stats
from generator.core.values.finding import SetupError
from generator.publish.builder.built_sites import BuiltSite, BuiltSites
from generator.publish.builder.jobs import BuildContext, VillageJob
from generator.publish.builder.reuse import is_untouched
from generator.read.folders.find_files import County
from generator.render.village.related_villages import SuperiorOffices, VillageRelations


class ContentRoot:
    """The public or the private content folder.

    Creating one starts a background git process that lists uncommitted changes; closing ``stack`` ends it.
    The size and time of a file modified after ``before`` (in nanoseconds) are too recent to be trusted.
    """

    def __init__(self, path: Path, state: HeadState | None, before: int, stack: ExitStack) -> None:
        self.state = state
        self._path = path
        self._before = before
        self.uncommitted: dict[str, list[str]] = {}
        self._index: dict[str, str] = {}
        if state is not None:
            self._wait_for_git = stack.enter_context(uncommitted_in_background(path, state.prefix))

    def ask_git(
        self, folders: set[str], cache: CacheDatabase, kind: str, *, across_clones: bool = False
    ) -> None:
        """Group git's index digests and uncommitted paths by village folder.

        The index digests are cached until the index changes.
        """
        if self.state is None:
            return
        key = digest((str(self._path), self.state.index, across_clones))
        self._index = cache.get_json(kind, key) or {}
        if not self._index:
            self._index = index_digests(self._path, across_clones=across_clones)
            cache.replace_json(kind, key, self._index)
        # If git's index has no village, treat the whole root (the path "") as uncommitted.
        for path in self._wait_for_git() if self._index else [""]:
            if folder := known_folder_of(path, "", folders):
                self.uncommitted.setdefault(folder, []).append(path)
            elif path.endswith("/") or not path:
                # A whole township is untracked, or the whole root.
                self.uncommitted |= {name: [f"{name}/"] for name in folders if name.startswith(path)}

    def digest(self, folder: str) -> str:
        """Return a digest that changes with any file of a village: from git where it can, else from stats.

        The result is "" if file stats are needed and are unreliable.
        """
        return (folder not in self.uncommitted and self._index.get(folder)) or self.stat_digest(folder)

    def stat_digest(self, folder: str) -> str:
        """Return a digest of the stats of a village's files, "" where the stats are unreliable."""
        path = f"{self._path}/{folder}"
        try:
            return digest(tree_stats(path, self._before, depth=1)) if os.path.isdir(path) else "none"  # noqa: PTH112
        except StatUnreliableError:
            return ""


def open_roots(settings: Settings, before: int, stack: ExitStack) -> list[ContentRoot]:
    """Return the public folder and, where the county has one, the private folder; raises SetupError."""
    roots = [ContentRoot(settings.content, read_head_state(settings.content), before, stack)]
    if settings.private_content is not None:
        state = None
        # If git cannot read the private repository, fall back on file stats, which is only slower.
        with suppress(SetupError):
            state = read_head_state(settings.private_content)
        roots.append(ContentRoot(settings.private_content, state, before, stack))
    return roots


def find_changed_villages(
    county: County,
    context: BuildContext,
    roots: list[ContentRoot],
    sites: BuiltSites,
    cache: CacheDatabase,
    *,
    is_whole: bool,
    has_flags: Callable[[str, BuiltSite], bool] = lambda _slug, _site: True,
) -> Iterator[VillageJob]:
    """Yield a job for each village whose inputs differ from the cached ones; with ``is_whole``, for all.

    The worker then compares file contents, and builds only if they differ too. An unchanged village also gets
    a job if ``has_flags`` says that its red flags are out of date. Raises SetupError if git fails.
    """
    config, public = context.config, roots[0]
    folders = {village.folder for village in county.villages}
    relations = VillageRelations(county, context.as_of)
    offices = SuperiorOffices(county, config)
    display_path = config.display_path(config.settings.content)
    history = HistoryCache(
        config.settings.content, display_path, public.state, cache, context.setup, config.settings.last_day
    )
    log = LogCache(config, folders, cache, context.setup)
    head, is_shallow = (public.state.head, public.state.is_shallow) if public.state else ("", False)
    for number, content_root in enumerate(roots):
        # Pages are hashed beforehand only in a pipeline, whose cache comes from another clone.
        content_root.ask_git(folders, cache, f"git index {number}", across_clones=context.are_pages_hashed)
    for village in county.villages:
        folder = village.folder
        links = relations.of(village)
        site = sites.get(village.slug)
        files = [content_root.digest(folder) for content_root in roots]
        uncommitted = public.uncommitted.get(folder, [])
        history_key = (bool(head), is_shallow, history.digests.get(folder), uncommitted)
        # A village's metadata file is already covered by ``files``. A township office's metadata is in
        # township.yaml, outside its folder, so it is hashed separately.
        identity = village if village.kind == "township" else folder
        superiors = offices.of(village)
        inputs_without_log = digest((context.inputs_digest, identity, links, superiors, files, history_key))
        inputs = inputs_without_log + log.digest(folder) if all(files) else ""
        is_current = (
            not is_whole and all(files) and is_untouched(site, context, inputs_without_log, log, folder)
        )
        if not is_current or (context.has_audit_site and not has_flags(village.slug, site)):
            changed = frozenset(f"{display_path}/{path}" for path in uncommitted)
            packed = PackedHistory(head, history.packed(folder), changed, log.packed(folder), is_shallow)
            yield VillageJob(
                village=village,
                inputs=inputs,
                villages=links,
                past=packed,
                former=site,
                superiors=superiors,
                is_current=is_current,
            )
