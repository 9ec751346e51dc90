"""Finds the area of land that a contract lets by the piece: in its words, or in the register of resources."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from decimal import Decimal

from generator._internal.audit.flags.land.leases import BUILDINGS, Lease, areas_in, kind_of, leases_of
from generator._internal.checks.books.phrases.own_sums import clauses_of
from generator._internal.checks.books.village_books import Books
from generator._internal.checks.books.wording import plain
from generator._internal.system.lazy_regex import lazy_regex

# A remark that gives the thing's own size, unlike 灌溉 200 亩.
_OWN_AREA = lazy_regex(
    r"(?:[共总合计约有为:]|面积|实[有测际]|占地|水面)*[\d.,一二两三四五六七八九十百千零]+[多余来]?(?:亩|平方米|公顷)(?:左右)?"
)
_OTHER_AREA = lazy_regex("[每各旁]|灌|[之其]中|中的|部分")


def with_named_areas(books: Books) -> dict[Lease, Lease]:
    """Return each such contract as one of that area; ask through ``books.once``."""
    leases = books.once(leases_of)
    names = Counter(plain(lease.name) for lease in leases)
    registered = {
        plain(row.text("名称")): row.number("发包") or row.number("面积") for row in books.rows("resources")
    }
    found = {}
    for lease in (one for one in leases if not one.area and kind_of(one.name) not in BUILDINGS):
        name = plain(lease.name)
        if area := _in_words(lease) or (registered.get(name) if names[name] == 1 else None):
            found[lease] = replace(lease, area=area, is_area_named=True)
    return found


def _in_words(lease: Lease) -> Decimal | None:
    texts = [one for one in clauses_of(lease.row.text("备注")) if _OWN_AREA.fullmatch(plain(one))]
    texts += [] if _OTHER_AREA.search(lease.name) else [lease.name]
    return min((area for text in texts for area in areas_in(text)), default=None)
