"""A village's validated data, with the lookups that its pages share.

To compare a date with today's, use ``has_come`` or ``is_past``, which note when the page must next be
rebuilt.

An item is a kind of record, and a ``Resource`` is one record. An "obligation" is one period of one item that
the village should disclose. The "register" is the village's publications.csv.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from hashlib import sha256
from typing import Any, TypeVar, TypeVarTuple

from generator.check.bank_marks.standing_marks import Reconciled, reconciled_pages
from generator.check.calendar.obligations import Obligation, first_owed_day
from generator.check.check_village import CheckedVillage
from generator.check.cross_checks.village_books import Books
from generator.compare.changes.rows.redaction import with_texts, without_names
from generator.compare.corrections.correction_kinds import (
    NO_CORRECTIONS,
    Correction,
    CorrectionHistory,
)
from generator.compare.corrections.followed_balances import BalanceCause, followed_balances
from generator.compare.corrections.masked_corrections import (
    names_removed_by,
    without_named_facts,
    without_removed_names,
    without_withheld,
)
from generator.compare.corrections.register_corrections import corrected_lines, with_register
from generator.compare.versions.online_days import with_online_days
from generator.compare.versions.timeline import NO_TIMELINE, Timeline
from generator.compare.versions.unfinished_tables import unfinished_tables
from generator.core.config.county_config import CountyConfig
from generator.core.git.queries import NO_VERSIONS, LastCommits
from generator.core.language import stored_word, translate_message, translate_term
from generator.core.language.narrow_marks import with_narrow_marks
from generator.core.language.translate import current_language
from generator.core.values.entry_mark import without_mark
from generator.core.values.item import CADENCES, DisclosureItem
from generator.core.values.period import Period
from generator.core.values.receipt import Stored
from generator.core.values.resource import Package, Resource, publishable, without_lists
from generator.core.values.row_references import PageName, PageReferences
from generator.core.values.shown_records import ShownVillage
from generator.core.values.spoken_references import is_sayable, row_keys
from generator.core.values.table import Table
from generator.core.values.village import NO_SUPERIORS, Superiors, Village
from generator.privacy.detectors.masking import masked_text, without_any_name
from generator.read.package_reader import display_order
from generator.read.tables.stated_currency import in_stated_currency
from generator.render.data.ledger_summary import LedgerSummary, covered_until, summarise_all
from generator.render.data.lookups.guides_in_force import GuideInForce, guides_in_force
from generator.render.data.lookups.question_replies import Reply, replies_in
from generator.render.data.lookups.thing_finder import ThingId, Things
from generator.render.data.mask_records import masked_village
from generator.render.data.money_sums import MoneySums
from generator.render.data.public_table import Totals, public_table, totals_of_closed
from generator.subjects.subsidies.batch import scheme_key
from generator.subjects.subsidies.scheme import Scheme, schemes_of

_KEY_DIGITS = 12
_UNKNOWN: Any = object()
_Result = TypeVar("_Result")
_Facts = TypeVarTuple("_Facts")


@dataclass(frozen=True, slots=True)
class VillageData:
    """A checked village, with everything that its pages may show."""

    checked_village: CheckedVillage
    config: CountyConfig
    versions: LastCommits
    # By path: the records' obligations, the money tables' summaries, and the public tables.
    obligations: Mapping[str, Obligation]
    summaries: Mapping[str, LedgerSummary]
    tables: Mapping[str, Table]
    # By path, the totals of the lists that may not be shown today. These lists are not in ``tables``.
    closed: Mapping[str, Totals]
    # The records of each item.
    items: Mapping[str, tuple[Resource, ...]]
    # The stored receipts, by SHA-256.
    receipts: Mapping[str, Stored] = field(default_factory=dict)
    # The published answers, by the path of the record that was asked about.
    replies: Mapping[str, tuple[Reply, ...]] = field(default_factory=dict)
    corrections: CorrectionHistory = NO_CORRECTIONS
    # The folder of the current language, such as "en/". The addresses that this class returns omit it.
    prefix: str = ""
    # The subjects, such as roads, that have a page of their own.
    things: Things = field(default_factory=lambda: Things((), {}))
    # The fingerprint of the pages, for the publication log.
    shown: ShownVillage | None = None
    # Today's date, if the village is checked as of another date.
    today: date | None = None
    _computed: dict[tuple[object, ...], Any] = field(
        default_factory=dict, init=False, repr=False, compare=False
    )
    superiors: Superiors = NO_SUPERIORS
    guides: tuple[GuideInForce, ...] = ()
    # The ledgers that agreed with the bank as they are now, by path.
    reconciled: Mapping[str, Reconciled] = field(default_factory=dict)
    # The future dates on which one of the pages rendered so far would change. Copies share this set.
    awaited: set[date] = field(default_factory=set, repr=False, compare=False)
    # The paths of the tables that were submitted before their period was over.
    unfinished: frozenset[str] = frozenset()
    # By path, the earlier records whose corrections changed a published balance.
    followed: Mapping[str, list[BalanceCause]] = field(default_factory=dict)
    # The subsidy schemes, the most recently paid first.
    schemes: list[Scheme] = field(default_factory=list, repr=False, compare=False)

    def first_day(self, item: str) -> date:
        """Return the day from which the village owes the periods of ``item``."""
        return first_owed_day(self.checked_village.package, self.config, item)

    def has_come(self, day: date) -> bool:
        """Return whether it is ``day`` or later. Pages ask here, so that they are built again on that day."""
        if day > self.checked_village.as_of:
            self.awaited.add(day)
        return day <= self.checked_village.as_of

    def is_past(self, day: date) -> bool:
        """Return whether ``day`` is over. If it is not, the pages are built again on the day after."""
        if day < self.checked_village.as_of:
            return True
        if day < date.max:
            self.awaited.add(day + timedelta(days=1))
        return False

    def now(self, kind: str) -> Period:
        """Return the current month or year."""
        period = Period.holding(self.checked_village.as_of, kind)
        self.is_past(period.end)
        return period

    def committed_on(self, resource: Resource) -> date | None:
        """Return the day of a record's last commit, which dates it in a county that needs no register."""
        last = None if self.config.settings.requires_register else self.versions.of(resource.path)
        return last.day if last is not None and self.has_come(last.day) else None

    def is_whole(self, resource: Resource) -> bool:
        """Return whether a table covers its period to the last day."""
        return self.is_past(resource.period.end) and resource.path not in self.unfinished

    def covered_until(self, resource: Resource) -> date | None:
        """Return the last day that a money table covers today."""
        return resource.period.end if self.is_whole(resource) else covered_until(resource, date.min)

    def page_table(self, resource: Resource) -> Table | None:
        """Return the table on a record's own page. Unlike ``tables``, this includes an uncounted ledger."""
        if resource.is_uncounted and not resource.is_withheld:
            return in_stated_currency(resource.table)
        return self.tables.get(resource.path)

    def sums_of(self, resources: Iterable[Resource], beside: Iterable[Resource] = ()) -> MoneySums:
        """Return the sums of published money tables, in words that also fit the tables ``beside`` them."""
        compared = (self.summaries[resource.path] for resource in beside)
        return MoneySums((self.summaries[resource.path] for resource in resources), beside=compared)

    def once(self, compute: Callable[[VillageData, *_Facts], _Result], *facts: *_Facts) -> _Result:
        """Return ``compute(self, *facts)``, cached for each language. Callers must not change the result.

        A resource among the ``facts`` is identified by its path. A copy made by ``replace`` starts empty.
        """
        language = current_language()
        key: tuple[object, ...] = (compute, language and language.code)
        for fact in facts:
            key += (fact.path if isinstance(fact, Resource) else fact,)
        result: _Result = self._computed.get(key, _UNKNOWN)
        if result is _UNKNOWN:
            result = self._computed[key] = compute(self, *facts)
        return result

    def forget(self) -> None:
        """Clear the cache of ``once``.

        Its values refer back to this object, so only the garbage collector could free the village's tables,
        and that takes several times as long.
        """
        self._computed.clear()

    @property
    def village(self) -> Village:
        """Return the village itself."""
        return self.checked_village.package.village

    @property
    def url(self) -> str:
        """Return the address of the village's home."""
        return f"{self.checked_village.package.village.slug}/"

    def item_url(self, item: str) -> str:
        """Return the address of an item's page."""
        return f"{self.url}{item}/"

    def category_title(self, category: str) -> str:
        """Return a category's title; the finance category has the same name as its subject."""
        title = self.config.settings.categories[category]
        return translate_message(title) if title == stored_word("财务", "Money") else translate_term(title)

    def category_url(self, category: str) -> str:
        """Return the address of a category's page."""
        return f"{self.url}topics/{category}/"

    def resource_url(self, resource: Resource) -> str:
        """Return the address of a resource's page."""
        return f"{self.url}{resource.item.name}/{resource.stem}/"

    def thing_url(self, thing: ThingId) -> str:
        """Return the address of a thing's page; "no-" keeps it apart from the addresses of periods.

        A key that no address can hold, such as 青合字〔2026〕4号, is replaced by a hyphen and its digest.
        """
        item, key = thing
        name = key if is_sayable(key) else f"-{sha256(key.encode()).hexdigest()[:_KEY_DIGITS]}"
        return f"{self.item_url(item)}no-{name}/"

    def latest_item(self, name: str) -> DisclosureItem:
        """Return the newest version of an item."""
        return self.config.catalogue.versions[name][-1]

    def shown_items(self) -> list[DisclosureItem]:
        """Return the items that have a page: those that this village discloses or must disclose by law.

        They are sorted by category; within one, featured items come first, then the most frequent.
        """
        return list(self.once(VillageData._sorted_items))

    def _sorted_items(self) -> list[DisclosureItem]:
        order = list(self.config.settings.categories)
        featured = self.config.settings.doors
        owed = {
            obligation.item.name for obligation in self.checked_village.obligations if _has_a_page(obligation)
        }
        items = [self.latest_item(name) for name in owed | set(self.items)]
        return sorted(
            items,
            key=lambda item: (
                order.index(item.category),
                item.name not in featured,
                CADENCES.index(item.cadence),
                item.name,
            ),
        )


def _has_a_page(obligation: Obligation) -> bool:
    """Return whether an obligation is in the register or has a binding due date; others are suggestions."""
    return obligation.publication is not None or (obligation.due is not None and obligation.due.is_binding)


def village_data(
    checked_village: CheckedVillage,
    config: CountyConfig,
    versions: LastCommits,
    receipts: Mapping[str, Stored] | None = None,
    corrections: CorrectionHistory = NO_CORRECTIONS,
    timeline: Timeline = NO_TIMELINE,
) -> VillageData:
    """Return the data of a checked village; ``receipts`` are the stored receipts by SHA-256.

    The corrections declared in publications.csv are added to ``corrections``. Names that appear together with
    an illness, welfare or a child are masked here, for all pages and exports.
    """
    reconciled = reconciled_pages(Books(checked_village.package, config, checked_village.as_of))
    checked_village = masked_village(checked_village, config.root)
    checked_village = with_online_days(checked_village, timeline.logged, config.settings)
    checked_village = _with_references(checked_village, corrections.references)
    checked_village = _with_stated_dates(checked_village)
    resources = checked_village.package.resources
    obligations = {
        obligation.resource.path: obligation
        for obligation in checked_village.obligations
        if obligation.resource is not None
    }
    items: dict[str, list[Resource]] = {}
    for resource in resources:
        items.setdefault(resource.item.name, []).append(resource)
    tables = {}
    closed = {}
    for resource in publishable(resources):
        table = public_table(resource, obligations.get(resource.path))
        if table is None:
            closed[resource.path] = totals_of_closed(resource)
        else:
            tables[resource.path] = table
    # The commits of a demonstration were not made on its days.
    history = (versions, timeline) if config.settings.as_of is None else (NO_VERSIONS, NO_TIMELINE)
    return VillageData(
        checked_village=checked_village,
        config=config,
        versions=versions,
        obligations=obligations,
        summaries=summarise_all(checked_village.package),
        tables=tables,
        closed=closed,
        items={name: tuple(item_resources) for name, item_resources in items.items()},
        receipts=receipts or {},
        replies=replies_in(resources, tables),
        things=Things(resources, tables),
        schemes=_read_schemes(resources, config),
        reconciled=reconciled,
        unfinished=unfinished_tables(checked_village.package, *history),
        followed=followed_balances(checked_village.package, corrections.entries, timeline.logged),
        guides=guides_in_force(config, checked_village.package.village.kind, checked_village.as_of),
        corrections=corrections_for_readers(corrections, checked_village.package, config),
    )


def _with_references(village: CheckedVillage, pages: Mapping[PageName, PageReferences]) -> CheckedVillage:
    """Return the village with the permanent references in each table whose rows were renumbered."""
    if not pages:
        return village
    revised = {}
    for resource in village.package.resources:
        table = resource.table
        page = pages.get((resource.item.name, resource.stem))
        # Without a publication log, the history does not include a file's uncommitted rows.
        if page is not None and page.numbers == tuple(row_keys(table, table.schema)):
            revised[resource.path] = replace(resource, table=replace(table, references=page.references))
    return _with_revised(village, revised)


def _with_stated_dates(village: CheckedVillage) -> CheckedVillage:
    """Return the village with each document under its stated date, so that all pages use that date."""
    revised = {
        resource.path: replace(resource, period=resource.stated_period, address_period=resource.period)
        for resource in village.package.resources
        if resource.stated_period != resource.period
    }
    return _with_revised(village, revised) if revised else village


def _with_revised(village: CheckedVillage, revised: Mapping[str, Resource]) -> CheckedVillage:
    """Return the village with other versions of some resources, which are given by path."""
    resources = [revised.get(resource.path, resource) for resource in village.package.resources]
    obligations = []
    for obligation in village.obligations:
        if obligation.resource is not None and obligation.resource.path in revised:
            resource = revised[obligation.resource.path]
            obligations.append(obligation._replace(resource=resource, period=resource.period))
        else:
            obligations.append(obligation)
    package = replace(village.package, resources=tuple(sorted(resources, key=display_order)))
    return village._replace(package=package, obligations=tuple(obligations))


def _read_schemes(resources: Sequence[Resource], config: CountyConfig) -> list[Scheme]:
    items = (item for item in config.catalogue.latest() if item.pays_in_batches)
    listed = {slug: name for item in items for slug, name in item.schemes.items()}
    translations = {
        scheme_key(language.terms[name], listed): scheme_key(name, listed)
        for language in config.languages
        for name in listed.values()
        if name in language.terms
    }
    schemes = schemes_of(resources, listed, aliases=translations)
    return sorted(schemes.values(), key=lambda scheme: scheme.batches[-1].period.end, reverse=True)


def corrections_for_readers(
    corrections: CorrectionHistory, package: Package, config: CountyConfig
) -> CorrectionHistory:
    """Return the corrections with their names masked, and with those of the masked ``package``'s register."""
    masked = replace(corrections, entries=tuple(map(_without_names, corrections.entries)), rereads=())
    combined = with_register(masked, corrected_lines(package, config))
    entries = without_withheld(without_named_facts(combined.entries), package)
    # The unmasked entries still have the names that were removed, and the register adds further rows.
    names = names_removed_by((*corrections.entries, *combined.entries))
    public = without_removed_names(entries, names, package)
    return replace(combined, entries=tuple(map(_shown_correction, public)), for_auditors=tuple(entries))


def _shown_correction(correction: Correction) -> Correction:
    """Return a correction that quotes its record in the words that readers see."""
    item = correction.subject.item
    reword = with_narrow_marks if item and item.is_document else without_mark
    changes = with_texts(correction.changes, reword)
    if changes == correction.changes:
        # The audit site finds a correction's row on the public page by the identity of its changes.
        changes = correction.changes
    return replace(correction, changes=changes, gone=with_texts(correction.gone, reword))


def _without_names(correction: Correction) -> Correction:
    changes = without_names(correction.changes)
    gone = without_names(correction.gone)
    item = correction.subject.item
    reason = without_any_name(correction.reason) if item and item.is_private else correction.reason
    return replace(correction, changes=changes, gone=gone, reason=masked_text(reason))


def after_display(village_data: VillageData, resource: Resource) -> VillageData:
    """Return the data from which the page of a list on display is made once that display is over."""
    path = resource.path
    tables = dict(village_data.tables)
    closed = dict(village_data.closed)
    obligation = closed_unless_displayed(village_data.obligations[path], date.max)
    if (table := public_table(resource, obligation)) is None:
        del tables[path]
        closed[path] = totals_of_closed(resource)
    else:
        tables[path] = table
    obligations = {**village_data.obligations, path: obligation}
    return replace(village_data, obligations=obligations, tables=tables, closed=closed, today=date.max)


def closed_unless_displayed(obligation: Obligation, today: date) -> Obligation:
    """Return ``obligation``, with a list's display stopped if ``today`` is outside its dates."""
    display = obligation.display
    if display is None or not obligation.item.is_private or display.start <= today <= display.end:
        return obligation
    return obligation._replace(display=display._replace(is_running=False))


def searchable(village_data: VillageData) -> list[Resource]:
    """Return the resources to index, newest first; never a list of persons, even while on display."""
    public = without_lists(village_data.checked_village.package.resources)
    return sorted(public, key=lambda resource: resource.period.end, reverse=True)
