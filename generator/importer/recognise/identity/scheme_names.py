"""Finds the name of a scheme in a title or a file's name, and the item whose list it is.

A *scheme* is one payment programme, such as a grain subsidy. An item has ``open_schemes`` if it also
accepts schemes that its schema does not list.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from generator.core.values.english_names import scheme_in_english
from generator.core.values.item import DisclosureItem
from generator.core.values.period import is_slug
from generator.core.values.schemes import slug_of, without_words
from generator.importer.recognise.batch_words import batch_words
from generator.importer.recognise.identity.english_titles import english_scheme
from generator.importer.recognise.identity.path_parts import read_part
from generator.importer.recognise.identity.recognise_item import TITLE_ROWS, holds_totals
from generator.importer.recognise.identity.sheet_wording import without_county
from generator.importer.recognise.identity.welfare_rows import welfare_scheme
from generator.importer.recognise.table_identity import CountyIndex
from generator.privacy.detectors.detect_personal_data import detect
from generator.read.formats.cells.filing_words import GROUP
from generator.read.formats.cells.grid import Grid
from generator.read.formats.cells.header_names import Vocabulary
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.row_words import names_a_scheme
from generator.read.formats.cells.scheme_titles import LISTED, PAID
from generator.read.grids.titles.scheme_labels import heads_schemes


def typed_slug(text: str, items: Iterable[DisclosureItem], chosen: str) -> str | None:
    """Return the slug for a slug or a scheme's name that a clerk typed; None if it can be neither."""
    if not text or is_slug(text):
        return text
    items = list(items)
    listed = {slug: name for item in items for slug, name in item.schemes.items()}
    slug = slug_of(text, listed)
    if slug not in listed:
        slug = scheme_in_english(text, listed) or slug
    is_open = any(item.open_schemes for item in items if chosen in ("", item.name))
    is_name = is_open and len(text) > 1 and text[0].isalnum() and is_slug(slug) and not detect(text)
    return slug if slug in listed or is_name else None


def name_in(text: str, item: DisclosureItem, index: CountyIndex, *, is_title: bool) -> str:
    """Return what a text says is paid; "" if it says no more than 补贴.

    Files are called anything, so only a title can name a scheme without a word of payment.
    """
    if name := english_scheme(text, item, index, is_title=is_title):
        return name
    rest = GROUP.sub(" ", read_part(without_county(batch_words(text).rest, index), index).rest)
    match = PAID.search(rest) or (LISTED.search(rest) if is_title else None)
    return match[1] if match and len(_particular(match[1], item, index)) > 1 else ""


def item_of_export(grid: Grid, index: CountyIndex) -> str:
    """Return the item of a list of persons whose rows name their subsidies; otherwise ""."""
    for *_earlier, item in index.items.values():
        if item.open_schemes is None:
            continue
        vocabulary = Vocabulary(item.schema)
        for row in grid.rows[:TITLE_ROWS]:
            labels = [normalise_label(cell.text) for cell in row]
            if not any(heads_schemes(label, item) for label in labels):
                continue
            roles = {column.role for column in map(vocabulary.field_called, labels) if column}
            if {"person", "amount"} <= roles and any(map(names_a_scheme, _column_values(grid, item))):
                return item.name
    return ""


def is_all_welfare(grid: Grid, item: DisclosureItem, index: CountyIndex) -> bool:
    """Return whether every scheme that the rows name belongs to another item than ``item``."""
    names = filter(names_a_scheme, _column_values(grid, item))
    return all(welfare_scheme(batch_words(name).rest, item, index) for name in names)


def list_of_other_item(
    item: DisclosureItem, texts: Iterable[str], grid: Grid, index: CountyIndex
) -> tuple[str, str] | None:
    """Return the item and slug of mere totals, or of a scheme with an item of its own, as 低保 has."""
    if item.open_schemes is None:
        return None
    guest = item.accepts.also_holds
    if guest in index.items and holds_totals(grid, index.items[guest][-1]):
        return guest, ""
    others = [
        versions[-1]
        for versions in index.items.values()
        if versions[-1].schemes and versions[-1].name != item.name
    ]
    values = "、".join(_column_values(grid, item))
    for text in [values] if values else map(normalise_label, texts):
        for other in (other for other in others if other.is_private):
            words = [word for word in (other.title, *other.schemes.values(), *other.called) if word in text]
            if words and not _particular(without_county(text, index), item, index, words):
                slugs = [slug for slug, name in other.schemes.items() if name in text]
                return other.name, slugs[0] if len(slugs) == len(words) == 1 else ""
        if name_in(text, item, index, is_title=False):
            break
    return None


# Returns what remains of a text without places, times and the words that any scheme's name may have.
def _particular(text: str, item: DisclosureItem, index: CountyIndex, known: Iterable[str] = ()) -> str:
    general = item.open_schemes.general if item.open_schemes else ()
    return without_words(read_part(text, index).unknown(()), (*general, *known))


def _column_values(grid: Grid, item: DisclosureItem) -> Iterator[str]:
    for number, row in enumerate(grid.rows[:TITLE_ROWS], 1):
        for column, cell in enumerate(row):
            if heads_schemes(normalise_label(cell.text), item):
                yield from sorted({below[column].text for below in grid.rows[number:]} - {""})
