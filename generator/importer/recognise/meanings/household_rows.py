"""Asks about a list's rows that the sheet shows not to be one household, by columns that are not stored.

Kinship, counts and identifying numbers never reach a record. ``check.household_doubts`` judges the rest.
"""

from __future__ import annotations

import re
from collections.abc import Hashable, Iterator, Mapping

from generator.check.household_doubts import NOT_HOUSEHOLD, SEVERAL_HOUSEHOLDS, bare_name, has_several_names
from generator.core.language import _, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.importer.recognise.item_reading import ItemReading
from generator.read.formats.cells.grid import parse_cell_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.row_data.row_records import Record

_COUNT_HEADING = re.compile("户数")
_SEVERAL = lazy_regex("(?:[2-9]|[1-9][0-9]+)户?")
_HOUSEHOLD_NUMBER_HEADING = re.compile("^(?:家庭|低保|农)?户编?号")
_KINSHIP_HEADING = re.compile("关系|称谓|成员身份")
# These headings are about who fetched the money or looks after the person, not about the row's own person.
_PROXY_HEADING = lazy_regex("代|领[取款]|监护|联系|照料|干部|持卡|开户")
_KIN = lazy_regex("配偶|[夫妻子女儿媳婿孙父母兄弟姐妹]|成员|家属")
# The headings of numbers that tell namesakes apart: ID, account or household number.
_IDENTIFIES = re.compile("身份证|证件号|[账帐卡折]号|一[卡折]通|户号|户编[号码]")
_MASKED = lazy_regex("[*×]|某$")
# These are paid to a person, whoever heads the household.
_PERSONAL_SCHEMES = ("elderly",)


def ask_about_households(reading: ItemReading) -> list[CellFinding]:
    """Return questions about rows that are family members, several households or duplicates."""
    schema, scheme = reading.item.schema, reading.slug
    person = schema.name_of("person")
    if reading.options.keeps_plain or person is None or schema.name_of("amount") is None:
        return []
    measure = schema.name_of("measure") or ""
    members = [
        record
        for record in reading.records
        if record.cells.get(measure) != "人" and _is_member(reading, record)
    ]
    if scheme in _PERSONAL_SCHEMES or any(record.row in reading.answered for record in members):
        members = []
    reasons = dict(_rows_with_repeated_name(reading, schema, person))
    if scheme not in _PERSONAL_SCHEMES:
        reasons.update(_rows_with_repeated_number(reading, schema))
    further = _(
        "If this row is a back payment or a recovery, add a column “Type”, "
        "and write “back payment” or “recovered” in it"
    )
    advice = dict.fromkeys(reasons if reading.batches else (), further)
    for record in reading.records:
        if _is_several_households(reading, record, person):
            reasons[_position(record)] = translate_message(SEVERAL_HOUSEHOLDS)
    if members:
        reason = _("This row is a member of a householder's family (rows like it: {count})")
        reasons = {_position(members[0]): reason.format(count=len(members))}
    # A row that may be a total already has its question.
    settled = {*reading.answered, *_rows_in_doubt(reading)}
    return [
        reading.ask(
            NOT_HOUSEHOLD,
            record,
            person,
            doubt=reasons[_position(record)],
            first_hint=advice.get(_position(record), ""),
        )
        for record in reading.records
        if _position(record) in reasons and record.row not in settled
    ]


def _rows_in_doubt(reading: ItemReading) -> Iterator[int]:
    for asked in reading.rows.findings:
        if asked.finding.code == "sheet-row-doubt" and (cell := parse_cell_name(asked.cell)):
            yield cell[0]


def _position(record: Record) -> tuple[int, int]:
    return record.row, record.block


def _is_several_households(reading: ItemReading, record: Record, person: str) -> bool:
    """Return whether a row stands for several households, by its names or a count."""
    # The record has lost the space between two names.
    column = reading.plan.blocks[record.block].column_of(person)
    cells = reading.grid.rows[record.row]
    name = cells[column.index].text if column and column.index < len(cells) else record.cells.get(person, "")
    counts = reading.texts(record, _COUNT_HEADING).values()
    return has_several_names(name) or any(map(_SEVERAL.fullmatch, counts))


def _is_member(reading: ItemReading, record: Record) -> bool:
    texts = reading.texts(record, _KINSHIP_HEADING)
    return any(_KIN.search(text) for label, text in texts.items() if not _PROXY_HEADING.search(label.text))


def _rows_with_repeated_name(
    reading: ItemReading, schema: TableSchema, person: str
) -> Iterator[tuple[tuple[int, int], str]]:
    """Yield each row that repeats the name of an earlier one, unless the sheet tells the two apart."""
    distinguishing = [name for role in ("group", "category") if (name := schema.name_of(role))]
    seen: dict[tuple[Hashable, ...], list[Record]] = {}
    for record in reading.records:
        name = bare_name(normalise_label(record.cells.get(person, "")))
        if not name or _MASKED.search(name):
            continue
        earlier = seen.setdefault(
            (name, *_list_of(reading, record), *(record.cells.get(column, "") for column in distinguishing)),
            [],
        )
        numbers = reading.texts(record, _IDENTIFIES) if earlier else {}
        same = next(
            (other for other in earlier if not _differ(numbers, reading.texts(other, _IDENTIFIES))), None
        )
        if same is None:
            earlier.append(record)
        else:
            yield _position(record), _("This row has the same name as row {line}").format(line=same.row + 1)


def _rows_with_repeated_number(
    reading: ItemReading, schema: TableSchema
) -> Iterator[tuple[tuple[int, int], str]]:
    """Yield each row that repeats the number of a household in its group."""
    group, measure = (schema.name_of(role) or "" for role in ("group", "measure"))
    first: dict[tuple[Hashable, ...], Record] = {}
    for record in reading.records:
        number = "".join(reading.texts(record, _HOUSEHOLD_NUMBER_HEADING).values())
        if number and not _MASKED.search(number) and record.cells.get(measure) != "人":
            earlier = first.setdefault(
                (number, *_list_of(reading, record), record.cells.get(group, "")), record
            )
            if earlier is not record:
                yield (
                    _position(record),
                    _("This row has the same household number as row {line}").format(line=earlier.row + 1),
                )


def _list_of(reading: ItemReading, record: Record) -> tuple[Hashable, ...]:
    """Return the village, the scheme and the batch that a row names: each has a list of its own."""
    village = record.village or reading.plan.villages.get(record.row, "")
    schemes = [reading.grid.rows[record.row][column].text for column in reading.scheme_columns]
    if reading.batches is None:
        return village, *schemes
    words = reading.batches.words_of(record.row, record.cells[reading.schema.name_of("amount") or ""])
    return village, *schemes, reading.batches.spans.get(record.row), words.kind, words.label


def _differ(first: Mapping[HeadingLabel, str], other: Mapping[HeadingLabel, str]) -> bool:
    pairs = [pair for pair in zip(first.values(), other.values(), strict=False) if all(pair)]
    return bool(pairs) and all(left != right for left, right in pairs)
