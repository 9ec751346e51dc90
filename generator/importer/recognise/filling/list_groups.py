"""Finds a household's group in its address, and reports the households that are left without one.

A group is a villagers' group (村民小组). ``draft`` is the column mapping in progress.
"""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.importer.recognise.item_reading import ItemReading
from generator.read.formats.cells.grid import column_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.answers import Answers
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.columns.column_plan import BlockDraft
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.rows.group_names import group_in_titles, is_group_name

# The address of a plot or a dealer says nothing about a household's group.
_OWN_ADDRESS = lazy_regex("(?:行政|区划|户籍|所[在属]|农户|详细|具体)*(?:地址|区划)")
_HOUSE_NUMBER = lazy_regex("(?<=[组社队屯湾])[-0-9附]+号?$")
_VILLAGE = lazy_regex("(?<!自然)村(?!民)|社区")


def read_groups_in_addresses(draft: BlockDraft) -> None:
    """Take the groups of a list that has no column for them from its addresses, and nothing else."""
    is_whole_sheet = (draft.first, draft.last) == (0, draft.grid.width - 1)
    if not (draft.is_of_payments and is_whole_sheet and draft.vocabulary.schema.name_of("group")):
        return
    if draft.in_role("group"):
        return
    for label in draft.labels:
        texts = draft.cells.texts(label) if _is_address(draft, label) else {}
        groups = {row: _group_in_address(text, draft.answers) for row, text in texts.items()}
        if 2 * sum(map(bool, groups.values())) <= len(draft.cells.entries):
            continue
        draft.plan.address_groups = {row: groups.get(row, "") for row in draft.cells.entries}
        letters = column_name(label.column)
        draft.plan.skipped[:] = [
            skipped_cells for skipped_cells in draft.plan.skipped if skipped_cells.column != letters
        ]
        draft.leave(label, _("an address, from which only the group is read"))
        return


def _is_address(draft: BlockDraft, label: HeadingLabel) -> bool:
    if draft.vocabulary.is_confirmed(label.upper, label.lower):
        return False
    is_personal = draft.vocabulary.personal_kind(label.upper, label.lower) == "address"
    return is_personal or _OWN_ADDRESS.fullmatch(label.text) is not None


def _group_in_address(address: str, answers: Answers) -> str:
    """Return the group that an address names; "" if it names none, or one in another village."""
    rest = _after_village(address, answers.village_name)
    if _VILLAGE.search(rest):
        return ""
    name = _HOUSE_NUMBER.sub("", rest)
    if group := group_in_titles([name]):
        return group
    return name if rest != address and is_group_name(name) else ""


def _after_village(text: str, village: str) -> str:
    """Return what follows the name of ``village`` or of its committee; all of ``text`` if it has neither."""
    if not village or village not in text:
        return text
    rest = text.rpartition(village)[2]
    for committee in ("民委员会", "村民委员会", "居民委员会", "委会", "村委会", "居委会"):
        rest = rest.removeprefix(committee)
    return rest.lstrip("-/、,")


def settle_groups(reading: ItemReading) -> Iterator[CellFinding]:
    """Remove the village's name from a list's groups, and report the rows that no block gives a group."""
    schema = reading.schema
    column = schema.name_of("group") if schema.name_of("person") else None
    if column is None or reading.options.keeps_plain:
        return
    directory = reading.answers.directory
    for record in reading.records:
        names = [reading.answers.village_name]
        if record.village and directory is not None:
            names = [village.name for village in directory.villages_called(record.village)]
        for name in names:
            record.cells[column] = _without_village(record.cells[column], name)
    without = [record for record in reading.records if not record.cells[column]]
    if without and len(without) < len(reading.records) and any(block.groups for block in reading.plan.blocks):
        yield reading.reporter.finding("sheet-group-missing", without[0].row, count=len(without))


def _without_village(group: str, village: str) -> str:
    """Return 一组 for 青石村一组. In 青石村民小组, 村 belongs to the group's name, which stays whole."""
    label = normalise_label(group)
    rest = _after_village(label, village)
    is_group = is_group_name(rest) or group_in_titles([rest]) == rest
    return rest if rest and rest != label and is_group and not rest.startswith("民小组") else group
