"""Assigns a village's contracts to the resources and assets that it has let."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from generator.audit.flags.land.leases import BUILDINGS, Lease, kind_of
from generator.check.cross_checks.newest_rows import current_rows
from generator.check.cross_checks.village_books import Books
from generator.check.phrases.wording import are_alike
from generator.core.values.table import ZERO
from generator.read.formats.cells.plain_text import plain
from generator.subjects.finance.rows import Row

# The words with which a resource's 经营方式 (form of use) begins if it is let.
_LET = ("发包", "出租", "承包", "租赁", "流转", "对外")
# The units in which machines and vehicles are counted.
_MACHINES = ("台", "辆")


@dataclass(slots=True, eq=False)
class LetThing:
    """A resource or asset that is let, with the contracts that cover it."""

    row: Row
    area: Decimal = ZERO  # in mu; 0 if the row does not state it
    leases: list[Lease] = field(default_factory=list)
    covered: Decimal = ZERO  # the part of the area that has contracts
    is_pooled: bool = False  # whether it was given contracts only because they are of the same kind


def let_things(books: Books) -> tuple[list[LetThing], list[LetThing]]:
    """Return the resources and the assets that are let. Machines are hired by the job, without contracts."""
    land = []
    for row in current_rows(books, "resources"):
        area = row.number("发包")
        if area or (area is None and row.text("经营方式").startswith(_LET)):
            land.append(LetThing(row, area or ZERO))
    assets = []
    for row in current_rows(books, "assets"):
        if row.text("使用状况") != "出租":
            continue
        quantity = row.text("数量") + row.text("计量单位")
        if not quantity.endswith(_MACHINES):
            assets.append(LetThing(row))
    return land, assets


def cover(things: Sequence[LetThing], leases: Sequence[Lease]) -> None:
    """Assign contracts by the same name, then a similar name, then the same kind. No area counts twice."""
    left = {lease: lease.area for lease in leases}
    named: dict[str, list[Lease]] = {}
    for lease in leases:
        named.setdefault(plain(lease.name), []).append(lease)
    for fits in (None, _is_alike, _may_be):
        spent = set()
        uncovered = [thing for thing in things if not thing.leases or thing.covered < thing.area]
        for thing in uncovered:
            same_name = named.get(plain(thing.row.text("名称")), ())
            candidates = (lease for lease in left if fits(thing, lease)) if fits else same_name
            for lease in candidates:
                if (area := left[lease]) == 0:
                    continue
                thing.leases.append(lease)
                thing.is_pooled = fits is _may_be
                if area and thing.area:
                    taken = min(area, thing.area - thing.covered)
                    thing.covered += taken
                    left[lease] = area - taken
                else:
                    thing.covered = thing.area
                    spent.add(lease)
                if thing.area and thing.covered == thing.area:
                    break
        left = {lease: area for lease, area in left.items() if area != 0 and lease not in spent}


def _is_alike(thing: LetThing, lease: Lease) -> bool:
    return are_alike(thing.row.text("名称"), lease.name)


def _may_be(thing: LetThing, lease: Lease) -> bool:
    """Return whether both are buildings, or both land."""
    is_land = lease.row.text("计量单位") == "亩" or kind_of(lease.name) not in ("", "大棚", *BUILDINGS)
    if thing.row.resource.item.name == "assets":
        return not is_land
    return is_land or not kind_of(lease.name) or thing.row.text("种类") == "集体建设用地"
