"""Files the ledger of a villagers' group beside the village's own, instead of in its place.

Balances are carried only between files with the same slug, so a group has one slug for all its months. A
*draft* is a table that is not written yet.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from generator.core.names.pinyin import typed
from generator.core.values.book_kinds import OwnerKind, owner_identity, owner_kind, short_group_name
from generator.core.values.period import is_slug
from generator.core.values.resource import Package, Resource
from generator.core.values.village import Village
from generator.importer.recognise.parsed_table import ParsedTable
from generator.importer.recognise.stored_groups import repeats_rows
from generator.read.folders.overlapping_ledgers import owners_of
from generator.subjects.finance.ledger_file import LedgerFile


def with_group_slugs(
    file_drafts: Sequence[tuple[str, ParsedTable]], read: Callable[[Village], Package]
) -> list[tuple[str, ParsedTable]]:
    """Return the drafts with their files. A group's draft has the slug under which that group is filed."""
    drafts = [draft for _file, draft in file_drafts]
    slugged = []
    for file, draft in file_drafts:
        group = "" if draft.slug else _sole_group(draft)
        if not group:
            slugged.append((file, draft))
            continue
        stored = read(draft.village).of_item(draft.item.name)
        slug = _stored_slug(group, draft, stored)
        if slug is None:
            ledger = [
                table
                for table in drafts
                if (table.village, table.item.name) == (draft.village, draft.item.name)
            ]
            slug = _new_slug(group, ledger, stored)
        slugged.append((file, replace(draft, slug=slug)))
    return slugged


def _sole_group(draft: ParsedTable) -> str:
    """Return the group that owns all the rows of a ledger, or ""."""
    column = draft.item.schema.name_of("entity")
    if column is None or not draft.item.is_ledger:
        return ""
    owners = {record.cells[column] for record in draft.records}
    owner = owners.pop() if len(owners) == 1 else ""
    return owner if owner_kind(owner) is OwnerKind.GROUP else ""


def _stored_slug(group: str, draft: ParsedTable, stored: Sequence[Resource]) -> str | None:
    """Return the slug of the files that already have the group's book; None if there are no such files."""
    identity = owner_identity(group)
    of_owner = [resource for resource in stored if identity in map(owner_identity, owners_of(resource))]
    if not of_owner:
        return None
    nearest = [resource for resource in of_owner if resource.period == draft.period]
    slugs = {resource.slug for resource in nearest}
    if not nearest:
        latest = max(resource.period.end for resource in of_owner)
        slugs = {resource.book_set for resource in of_owner if resource.period.end == latest}
    return slugs.pop() if len(slugs) == 1 else ""


def _new_slug(group: str, drafts: Sequence[ParsedTable], stored: Sequence[Resource]) -> str:
    """Return a slug for a group that is new to a village with other ledgers; "" if it needs none."""
    group_drafts = [draft for draft in drafts if _sole_group(draft) == group]
    periods = {draft.period for draft in group_drafts}
    # Sheets that are imported together are joined into one file.
    is_joined = any(draft.period in periods and not draft.slug and not _sole_group(draft) for draft in drafts)
    if is_joined or all(resource.slug for resource in stored):
        return ""
    if any(_may_be_stored_book(group, draft, resource) for draft in group_drafts for resource in stored):
        return ""
    slug, _initials = typed(group).rsplit(maxsplit=1)
    is_free = all(resource.slug != slug for resource in stored)
    return slug if is_slug(slug) and is_free else ""


def _may_be_stored_book(group: str, draft: ParsedTable, stored: Resource) -> bool:
    """Return whether a group's draft may correct or continue a book that is stored under another name."""
    if owner_identity(short_group_name(group) or group) in map(owner_identity, owners_of(stored)):
        return True
    if stored.period.overlaps(draft.period):
        return repeats_rows(draft, stored)
    opening = draft.opening or draft.records[0].balance_before
    return bool(opening) and any(account.closing == opening for account in LedgerFile(stored).accounts)
