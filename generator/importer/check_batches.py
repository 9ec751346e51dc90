"""Holds back a batch that would count a payment twice, or that contradicts what was paid.

A *scheme* is a payment programme, such as a grain subsidy, and a *batch* is one round of its payments. A
*recovery* is a batch of money that was taken back.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from generator.check.figures import money
from generator.core.values.batch_name import BatchKind
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Package
from generator.core.values.schemes import spelt_name
from generator.core.values.table import ZERO
from generator.importer.import_results import ImportedTable
from generator.importer.import_run import ImportRun
from generator.importer.prove.check_tables import sound_by_village
from generator.importer.recognise.identity.batch_address import batch_identity, summarised_scheme
from generator.importer.recognise.identity.stated_scheme import repeats
from generator.importer.staging.import_target import ImportState
from generator.importer.staging.preview_checks import with_staged
from generator.read.formats.cells.quoting import typed
from generator.read.grids.cell_findings import CellFinding
from generator.subjects.subsidies.batch import Batch, batches_of, scheme_key


def hold_wrong_batches(run: ImportRun) -> None:
    """Compare each new or changed list with its village's other batches, stored or imported with it."""
    # A payment that is held back for its own error may be the one that a recovery refers to.
    unfinished = {table.draft.village for table in run.report.placed if not table.is_sound}
    for village, tables in sound_by_village(run.report).items():
        _hold_wrong_summaries(tables)
        lists = {table.target.display_path: table for table in tables if table.draft.item.pays_in_batches}
        changed = {path: table for path, table in lists.items() if table.state != ImportState.SAME}
        if not changed:
            continue
        package = run.full_package(village)
        _hold_stale_titles(changed.values(), package)
        batches = list(_batches(_with_lists(package, list(changed.values())), run))
        for batch in batches:
            table = changed.get(batch.resource.path)
            if table is None or not table.is_sound or not batch.scheme:
                continue
            of_scheme = [other for other in batches if other.scheme == batch.scheme]
            finding = None
            if table.state == ImportState.NEW:
                finding = _overlap(table, batch, of_scheme) or _renamed(table, batch, batches, lists)
            if finding is None and batch.is_recovery and village not in unfinished:
                related = [other for other in batches if other.scheme in ("", batch.scheme)]
                finding = _excess(table, batch, related)
            if finding is not None and finding.is_error:
                table.hold(finding)
            elif finding is not None:
                table.findings.append(CellFinding(finding, table.draft.sheet))


def _hold_stale_titles(tables: Iterable[ImportedTable], package: Package) -> None:
    """Hold back a list that would replace a stored or expired one, although it was paid at another time."""
    stored = {(resource.item.name, resource.stem) for resource in package.resources}
    for table in tables:
        draft = table.draft
        if draft.coverage.paid_outside and (draft.item.name, draft.stem) in stored:
            facts = {
                "stated": draft.period.title,
                "paid": draft.coverage.paid_outside,
                "period": draft.period.text,
            }
            table.hold(Finding.of("sheet-batch-dates", Place(table.file), **facts))


def _hold_wrong_summaries(tables: Sequence[ImportedTable]) -> None:
    """Hold back a village's summary by group that differs from the lists in the same workbook."""
    for summary in tables:
        name = summarised_scheme(summary.draft)
        if not name:
            continue
        beside = [
            table
            for table in tables
            if (table.file, table.draft.period) == (summary.file, summary.draft.period)
        ]
        lists = [
            table
            for table in beside
            if table.draft.item.is_private and table.draft.item.scheme_named(table.draft.slug) == name
        ]
        stated = _imported_sum([summary])
        counted = _imported_sum(lists)
        if lists and stated != counted:
            facts = {"stated": money(stated), "counted": money(counted)}
            summary.hold(Finding.of("sheet-summary-differs", Place(summary.file), **facts))


def _imported_sum(tables: Sequence[ImportedTable]) -> Decimal:
    return sum((sums.result for table in tables for sums in table.verdict.tallies), ZERO)


def _with_lists(package: Package, tables: Sequence[ImportedTable]) -> Package:
    """Return a village's records with ``tables`` in place of their stored or expired versions."""
    replaced = {(table.draft.item.name, table.draft.stem) for table in tables}
    others = tuple(
        resource for resource in package.resources if (resource.item.name, resource.stem) not in replaced
    )
    return with_staged(replace(package, resources=others), [table.staged for table in tables], ())


def _batches(package: Package, run: ImportRun) -> Iterator[Batch]:
    listed = {slug: name for item in run.config.catalogue.latest() for slug, name in item.schemes.items()}
    for resource in package.resources:
        for batch in batches_of(resource, listed):
            if batch.is_list:
                name = batch_identity(resource.item, resource.slug, run.context.directory)
                yield from _by_category(replace(batch, scheme=name.scheme, kind=name.kind, label=name.label))
            else:
                yield batch


def _by_category(batch: Batch) -> list[Batch]:
    """Return a batch for each scheme of a welfare list that mixes them; any other batch as it is."""
    item, table = batch.resource.item, batch.resource.table
    category = item.schema.name_of("category")
    if batch.scheme or category is None or batch.amount is None or not len(table):
        return [batch]
    sums = defaultdict[str, Decimal](Decimal)
    amounts = table.amounts(item.schema.name_of("amount") or "")
    for name, amount in zip(table.column(category), amounts, strict=True):
        sums[scheme_key(str(name), item.schemes)] += amount
    return [replace(batch, scheme=scheme, amount=amount) for scheme, amount in sums.items()]


def _overlap(table: ImportedTable, batch: Batch, others: Sequence[Batch]) -> Finding | None:
    """Return the error for a month inside a quarter that has a list, or for a quarter around such a month."""
    for other in others:
        # A list that is filed under a date does not say which months it covers.
        has_months = "day" not in (batch.period.kind, other.period.kind)
        if other is not batch and other.is_list and has_months and batch.may_repeat(other):
            return Finding.of(
                "sheet-batch-overlap", Place(table.file), period=other.period.text, **_naming(other)
            )
    return None


def _renamed(
    table: ImportedTable, batch: Batch, batches: Sequence[Batch], imported: Mapping[str, ImportedTable]
) -> Finding | None:
    """Return the finding for a new list that has another list's rows under another scheme or batch.

    A typed slug says that these people were paid again. It may still be a second name for one scheme.
    """
    draft = table.draft
    for other in batches:
        beside = imported.get(other.resource.path)
        if not _may_be_renamed(batch, other, is_stored=beside is None):
            continue
        # One sheet that names two schemes in its rows means two payments.
        if beside is not None and beside.file == table.file and beside.draft.sheet == draft.sheet:
            continue
        if not repeats(draft, other.resource):
            continue
        if not draft.has_given_slug:
            slug = typed(spelt_name(draft.slug) if draft.slug == batch.scheme else "") or draft.slug
            return Finding.of("sheet-batch-repeated", Place(table.file), slug=slug, **_naming(other))
        if other.scheme != batch.scheme:
            return Finding.of("sheet-batch-alike", Place(table.file), **_naming(other))
    return None


def _may_be_renamed(batch: Batch, other: Batch, *, is_stored: bool) -> bool:
    """Return whether ``batch`` may be the list ``other`` again, judging by all but their rows."""
    if batch.is_recovery or other.is_recovery or other.resource.item.name != batch.resource.item.name:
        return False
    if other.resource is batch.resource or not other.scheme or not other.period.overlaps(batch.period):
        return False
    if other.scheme == batch.scheme:
        is_first = other.kind is BatchKind.REGULAR and not other.label
        return is_stored and is_first and other.period == batch.period and other.rows == batch.rows
    # A corrected list may have gained or lost some rows. Of an expired list only the total can be compared.
    if other.resource.private_list.is_forgotten:
        return other.rows == batch.rows
    # The new list has more than half as many rows as the other.
    return 2 * batch.rows > other.rows


def _naming(batch: Batch) -> dict[str, str]:
    return {"village": batch.resource.village.name, "title": batch.resource.title}


def _excess(table: ImportedTable, batch: Batch, others: Sequence[Batch]) -> Finding | None:
    """Return the error for recoveries that exceed all that the scheme had paid in the village by then."""
    earlier = [other for other in others if other.period.start <= batch.period.end]
    if any(other.amount is None for other in earlier):
        return None
    lists = [other for other in earlier if other.is_list and not other.is_recovery]
    totals = [other for other in earlier if not other.is_list]
    # A committed total may be the same money as the lists of its period.
    repeated = [listed for listed in lists if any(listed.period.overlaps(total.period) for total in totals)]
    paid = _sum(lists) + max(ZERO, _sum(totals) - _sum(repeated))
    recovered = _sum([other for other in earlier if other.is_recovery])
    if recovered <= paid:
        return None
    return Finding.of(
        "sheet-recovery-larger",
        Place(table.file, table.draft.records[0].row + 1),
        recovered=money(recovered),
        paid=money(paid),
        **_naming(batch),
    )


def _sum(batches: Sequence[Batch]) -> Decimal:
    return sum((batch.amount or ZERO for batch in batches), ZERO)
