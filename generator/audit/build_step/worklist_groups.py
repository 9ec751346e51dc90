"""Plans the worklist's pages in groups, so that a changed flag renews only the pages that show it.

Each group has a key made from its inputs, and is rendered again only when that key changes. An *edition* is
the audit site in one language.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import partial
from typing import cast

from generator.audit.flags.examined_village import ExaminedVillage
from generator.audit.flags.flag_log import FlagState, file_store
from generator.audit.pages.audit_site import worklist_site
from generator.audit.pages.question_views import MOST_ROWS
from generator.audit.pages.worklist import Question, Worklist, gather_worklist, with_latin_names
from generator.audit.pages.worklist_addresses import Addresses, Selection, TranslatedAddresses
from generator.audit.pages.worklist_pages import SCRIPT, STYLES, WorklistPages, asset_content
from generator.core.config.county_config import CountyConfig
from generator.core.language.translate import lazy_messages, use_language
from generator.core.system.packed_text import digest_of
from generator.core.values.receipt import Stored
from generator.core.values.site import Page
from generator.core.values.village import Village
from generator.publish.builder.flag_cache import FlagCache
from generator.publish.builder.portal.page_groups import LazyFile, PageGroup
from generator.publish.builder.portal.portal_context import PortalContext
from generator.read.folders.find_files import County
from generator.read.registers.receipt_store import look_up, receipt_stat
from generator.render.audit_editions import AuditEdition, audit_editions
from generator.render.data.public_receipts import receipt_file
from generator.render.mkdocs.page_renderer import PageRenderer
from generator.render.parts.file_links import with_file_links
from generator.render.renderer import Renderer


def groups_by_edition(
    config: CountyConfig, county: County, context: PortalContext, flags: FlagCache, seed: str
) -> list[WorklistGroups]:
    """Gather the worklist from the cached summaries once, and return its groups in each edition."""
    digests = flags.digests()
    loaded = (
        (village.slug, flags.load_summary(village.slug))
        for village in county.villages
        if village.slug in digests
    )
    examined = {slug: summary for slug, summary in loaded if isinstance(summary, ExaminedVillage)}
    with lazy_messages():
        worklist = gather_worklist(config, county, examined, context.as_of, seed)
    # Free the facts before the templates are loaded, to keep peak memory low.
    examined = {slug: village.without_facts() for slug, village in examined.items()}
    worklist = replace(worklist, examined=examined)
    keys = {id(question): digest_of(repr(question)) for question in worklist.questions}
    editions = audit_editions(config)
    return [WorklistGroups(config, context, worklist, flags, edition, keys) for edition in editions]


class WorklistGroups:
    """Makes the lazy page groups of one edition. ``keys`` has each question's digest by its ``id``."""

    def __init__(
        self,
        config: CountyConfig,
        context: PortalContext,
        worklist: Worklist,
        flags: FlagCache,
        edition: AuditEdition,
        keys: Mapping[int, str],
    ) -> None:
        self._config = config
        self._setup = context.setup
        self._flags = flags
        self._digests = flags.digests()
        self._worklist = worklist
        self._language = edition.language
        self._prefix = edition.prefix
        self._moved_pages = edition.moved_pages
        self._to = TranslatedAddresses() if edition.prefix else Addresses()
        renderer = Renderer(config.root / "site_config" / "theme")
        with use_language(self._language):
            self._site = edition.localised(worklist_site())
            self._pages = WorklistPages(with_latin_names(worklist), self._to, renderer)
        self._page_renderer = PageRenderer(config.root, config.settings, context.cache, context.setup)
        self._keys = keys

    def front(self) -> str:
        """Return the content of the first page."""
        with use_language(self._language):
            return self._pages.listing(Selection()).content

    def keep(self) -> None:
        """Cache the rendered page frames for later builds."""
        self._page_renderer.keep()

    def all(self) -> list[PageGroup]:
        """Return every group."""
        with use_language(self._language):
            return list(self._groups())

    def _groups(self) -> Iterator[PageGroup]:
        worklist = self._worklist
        pages = self._pages
        addresses = self._to
        raised = pages.raised_rules()
        shared = digest_of(
            repr((worklist.as_of, bool(worklist.seed), worklist.townships, worklist.notices, raised))
        )
        for township in ("", *worklist.townships):
            yield self._lists(Selection(township=township), shared)
        yield from (self._lists(Selection(rule=name), shared) for name in raised)
        yield from map(self._village, worklist.villages.values())
        rules = (
            self._lazy(addresses.rule(name), partial(pages.rule, name), addresses.rule())
            for name in ("", *worklist.rules)
        )
        yield self._group("rules", (pages.rule_views, pages.gone_by_rule), lambda: rules)
        numbers = range(1, len(pages.coverage_rows) + 1)
        coverage = (
            self._lazy(addresses.coverage(number), partial(pages.coverage, number)) for number in numbers
        )
        yield self._group("coverage", pages.coverage_rows, lambda: coverage)
        assets = [
            (self._prefix + addresses.asset(name), partial(asset_content, name)) for name in (STYLES, SCRIPT)
        ]
        yield self._group("assets", (), lambda: assets)

    def _lists(self, scope: Selection, shared: str) -> PageGroup:
        pages, addresses = self._pages, self._to

        def make() -> Iterator[LazyFile]:
            for selection in pages.selections(scope):
                if selection != Selection():
                    yield self._lazy(addresses.listing(selection), partial(pages.listing, selection))
            if not scope.rule:
                yield self._lazy(addresses.visits(scope.township), partial(pages.visit_sheet, scope.township))

        township = scope.township
        gone = [pages.gone_in(scope._replace(state=state)) for state in ("", FlagState.CLOSED)]
        around = (shared, pages.visits(township), pages.village_counts[township], gone, pages.gaps_in(scope))
        return self._group(repr(scope), (around, self._keys_of(pages.within(scope))), make)

    def _village(self, village: Village) -> PageGroup:
        worklist, slug = self._worklist, village.slug
        questions = self._pages.by_village.get(slug, ())
        rows = [row for question in questions for row in question.flag.rows[:MOST_ROWS]]
        receipts = {sha256: receipt_stat(worklist.store, sha256) for row in rows for sha256 in row.receipts}
        store = file_store(village, worklist.private)
        examined = worklist.examined.get(slug)
        steps_by_flag = examined.log.steps if examined else {}
        steps = (step for flag_steps in steps_by_flag.values() for step in flag_steps)
        files = {sha256: receipt_stat(store, sha256) for step in steps for sha256 in step.files}

        def make() -> Iterator[LazyFile]:
            yield self._lazy(self._to.village(slug), partial(self._village_page, village))
            if self._prefix:
                return
            # The audit site needs its own copies of the files, because it is served separately.
            for stored in (look_up(worklist.store, sha256) for sha256 in receipts):
                if stored.is_sound:
                    yield self._to.receipt(slug, stored), partial(self._receipt, stored)
            for stored in (look_up(store, sha256) for sha256 in files):
                if store and stored.is_sound:
                    yield self._to.answer_file(slug, stored), partial(bytes, store.get(stored.name) or b"")

        village_inputs = (
            self._digests.get(slug),
            worklist.county_notes.get(slug),
            worklist.gone.get(slug),
            village.name,
        )
        names = sorted({worklist.names.get(row.village, "") for row in rows})
        asked = (worklist.as_of, self._keys_of(questions), receipts, names) if questions else ()
        return self._group(f"village {slug}", (village_inputs, asked, files, worklist.gaps.get(slug)), make)

    def _village_page(self, village: Village) -> Page:
        """Render a village's page from its full flags, which are in memory for one village at a time."""
        in_full = self._flags.load(village.slug) if village.slug in self._worklist.examined else None
        return self._pages.village(village, cast("ExaminedVillage | None", in_full))

    def _receipt(self, stored: Stored) -> bytes:
        return receipt_file(self._config, "", stored).content

    def _keys_of(self, questions: Iterable[Question]) -> str:
        return "".join(self._keys[id(question)] for question in questions)

    def _group(self, name: str, inputs: object, make: Callable[[], Iterable[LazyFile]]) -> PageGroup:
        key = digest_of(self._setup, repr(inputs))
        return PageGroup(self._prefix + name, key, partial(self._with_moved_pages, make))

    def _with_moved_pages(self, make: Callable[[], Iterable[LazyFile]]) -> Iterator[LazyFile]:
        for path, content in make():
            yield path, content
            if path.endswith(".html"):
                yield from ((file.path, partial(bytes, file.content)) for file in self._moved_pages([path]))

    def _lazy(self, url: str, make: Callable[[], Page], section: str = "") -> LazyFile:
        return self._prefix + url, partial(self._rendered, make, section)

    def _rendered(self, make: Callable[[], Page], section: str) -> bytes:
        with use_language(self._language):
            page = make()
            page = replace(page, url=self._prefix + page.url, section=self._prefix + section)
            return with_file_links(self._page_renderer.print(self._site, page))
