"""Resolves the village, item and period named on a command line, or explains how to write them."""

from __future__ import annotations

import click

from generator.core.config.catalogue.schemas import Catalogue
from generator.core.language import _, join_list
from generator.core.values.item import DisclosureItem
from generator.core.values.period import Period, read_stem
from generator.core.values.village import Village
from generator.read.folders.find_files import County


def resolve_village(county: County, name: str) -> Village:
    """Return the village called ``name`` (slug, code or a name that only one has); raises UsageError."""
    village = county.village_named(name)
    if village is None:
        raise click.UsageError(
            _(
                "Village “{village}” not found; "
                "use its slug, its 12-digit code, or its name if that is unique"
            ).format(village=name)
        )
    return village


def resolve_township(county: County, name: str) -> str:
    """Return the folder of the township called ``name`` (name or folder); raises UsageError."""
    folders = {township.folder: township.folder for township in county.townships}
    folders |= {township.name: township.folder for township in county.townships}
    if name not in folders:
        raise click.UsageError(
            _("Township “{township}” not found; choose from: {known}").format(
                township=name, known=join_list(folders)
            )
        )
    return folders[name]


def resolve_item(catalogue: Catalogue, wanted: str, covered: Period | None = None) -> DisclosureItem:
    """Return the item named or titled ``wanted``, in the version that governs a period or the newest.

    Raises UsageError.
    """
    versions = catalogue.versions
    titles = {version.title: name for name, items in versions.items() for version in items}
    name = titles.get(wanted, wanted)
    item = None
    if name in versions:
        item = catalogue.governing(name, covered) if covered else versions[name][-1]
    if item is None:
        names = join_list(sorted(versions))
        raise click.UsageError(
            _("There is no disclosure item “{item}”; choose from: {known}").format(item=wanted, known=names)
        )
    return item


def resolve_stem(file_stem: str) -> tuple[Period, str]:
    """Return the period and the slug of a stem such as "2026-09-21--water"; raises UsageError."""
    try:
        return read_stem(file_stem)
    except ValueError:
        raise _invalid_period_error(file_stem) from None


def resolve_period(text: str) -> Period:
    """Return the period in ``text``, which must have no slug; raises UsageError."""
    period, slug = resolve_stem(text)
    if slug:
        raise _invalid_period_error(text)
    return period


def require_applicable(item: DisclosureItem, village: Village | None, covered: Period | None) -> None:
    """Raise UsageError for an item that the village does not disclose, or not in such periods."""
    if village is not None and village.kind not in item.applies_to:
        raise click.UsageError(
            _("{village} does not disclose “{item}”").format(village=village.name, item=item.title)
        )
    kind = item.period_kind
    if covered is not None and kind is not None and not item.takes(covered.kind):
        example = Period.holding(covered.start, kind).text
        raise click.UsageError(
            _("Periods for “{item}” use the format {example}").format(item=item.title, example=example)
        )


def _invalid_period_error(text: str) -> click.UsageError:
    return click.UsageError(
        _("“{period}” is not a period; write it like 2026-03, 2026Q1, 2026 or 2026-03-15").format(period=text)
    )


def resolve_mapping(text: str) -> tuple[str, str]:
    """Return the two sides of a value of --map; raises UsageError."""
    left, separator, right = (part.strip() for part in text.partition("="))
    if not separator or not left:
        raise click.UsageError(_("--map expects HEADING=COLUMN, but got “{text}”").format(text=text))
    return left, right
