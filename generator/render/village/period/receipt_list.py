"""Lists receipts folded away, so that a phone loads pictures only when the reader opens them."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping

from markupsafe import Markup, escape

from generator.core.language import _, ngettext, with_note
from generator.core.values.receipt import ROLE, Receipt, Stored, receipts_in
from generator.core.values.resource import Resource
from generator.core.values.table import Table
from generator.read.village_receipts import receipts_of
from generator.render.data.public_receipts import receipt_path
from generator.render.data.village_data import VillageData
from generator.render.renderer import relative_link_function


def hidden_columns(table: Table) -> tuple[str, ...]:
    """Return the optional columns of which a page has nothing to show: absent, or receipts of no row."""
    hidden = []
    for field in table.schema.fields:
        if not field.is_optional:
            continue
        if field.name not in table.texts or (field.role == ROLE and not any(table.texts[field.name])):
            hidden.append(field.name)
    return tuple(hidden)


def drawn_receipts(village_data: VillageData, resource: Resource, table: Table) -> Mapping[str, list[str]]:
    """Return the cells of the column of receipts as HTML; nothing for a table without any."""
    receipts_by_row = receipts_of(table)
    name = table.schema.name_of(ROLE)
    if not receipts_by_row or name is None:
        return {}
    url = village_data.resource_url(resource)
    cells = [""] * len(table)
    for index, receipts in receipts_by_row.items():
        cells[index] = str(receipts_html(village_data, receipts, url))
    return {name: cells}


def period_receipts(village_data: VillageData, resource: Resource) -> Markup | None:
    """Return the receipts of a whole period, or None if publications.csv names none."""
    receipts = tuple(dict.fromkeys(_register_receipts(village_data, resource)))
    return receipts_html(village_data, receipts, village_data.resource_url(resource)) if receipts else None


def receipts_html(
    village_data: VillageData, receipts: Iterable[Receipt], url: str, counted: str = ""
) -> Markup:
    """Return receipts for the page at ``url``, one below the other, behind a line that counts them.

    ``counted`` replaces that line, for lists that also hold photographs.
    """
    receipt_list = list(receipts)
    title = escape(
        counted
        or ngettext("{count} receipt", "{count} receipts", len(receipt_list)).format(count=len(receipt_list))
    )
    entries = "".join(
        _entry(village_data, receipt, relative_link_function(url, village_data.prefix))
        for receipt in receipt_list
    )
    html = f'<details class="receipts"><summary>{title}</summary>{entries}</details>'
    return Markup(html)  # noqa: S704 (title and entries are escaped)


def receipt_paths(village_data: VillageData) -> dict[str, Stored]:
    """Return the stored receipts to publish with a village, sorted by output path.

    These are the receipts named by the published tables of public items; a held-back table publishes none.
    """
    if not village_data.receipts:
        return {}
    by_path: dict[str, Stored] = {}
    for resource in village_data.checked_village.package.resources:
        table = village_data.tables.get(resource.path)
        if table is None or resource.item.is_private:
            continue
        named = [receipt for receipts in receipts_of(table).values() for receipt in receipts]
        for receipt in (*named, *_register_receipts(village_data, resource)):
            stored = village_data.receipts.get(receipt.sha256)
            if stored is not None and stored.is_sound:
                by_path[receipt_path(village_data, stored)] = stored
    return dict(sorted(by_path.items()))


def _register_receipts(village_data: VillageData, resource: Resource) -> list[Receipt]:
    """Return the receipts that the register names for a period; none for private or held-back tables."""
    if resource.item.is_private or resource.path not in village_data.tables:
        return []
    return [
        receipt
        for line in village_data.checked_village.package.publications
        if line.receipts and (line.item, line.stem) == (resource.item.name, resource.stem)
        for receipt in receipts_in(line.receipts)
    ]


def _entry(village_data: VillageData, receipt: Receipt, link: Callable[[str], str]) -> str:
    stored = village_data.receipts.get(receipt.sha256, Stored(receipt.sha256))
    caption = escape(receipt.caption)
    if not stored.is_sound:
        reason = (
            _("Not shown, because it does not match the registered fingerprint")
            if stored.is_changed
            else _("The receipt image is currently unavailable")
        )
        return f'<p class="sub">{caption}{escape(_(": "))}{escape(reason)}</p>'
    target = link(receipt_path(village_data, stored))
    if stored.kind == "pdf":
        size = _("PDF, {size} kB").format(size=max(1, round(stored.size / 1000)))
        named = escape(with_note(receipt.caption, size))
        return f'<p><a href="{target}">{named}</a></p>'
    return (
        f'<figure><a href="{target}"><img src="{target}" alt="{caption}" loading="lazy" decoding="async" '
        f'width="{stored.width}" height="{stored.height}"></a><figcaption>{caption}</figcaption></figure>'
    )
