"""Flags list rows that are not exactly one household, since pages count rows as households."""

from __future__ import annotations

import re
from collections.abc import Hashable, Iterator, Mapping

from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.item import TableSchema
from generator.core.values.surnames import SURNAMES
from generator.importer.recognise.item_reading import ItemReading
from generator.read.formats.cells.grid import parse_cell_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.grids.cell_findings import CellFinding
from generator.read.grids.heading.header_rows import HeadingLabel
from generator.read.grids.row_data.row_records import Record

_COUNT = "[0-9一二两三四五六七八九十百]+"
# A name that stands for several households: 张某等3户 (Zhang and others), or 全组 (the whole group).
_MANY = lazy_regex(
    rf"..等(?:{_COUNT}[户人名家]?|农?户|人)?\)?$|(?<![0-9一])(?!1户|一户){_COUNT}户\)?$|^(?:全[村组]|其[他余它]|各农?户)"
)
_COUNT_HEADING = re.compile("户数")
_SEVERAL = lazy_regex("(?:[2-9]|[1-9][0-9]+)户?")
_BRACKETED = lazy_regex("[(（][^)）]*[)）]?")
# A space separates only Chinese names. A name in another script has spaces of its own.
_BETWEEN_NAMES = lazy_regex(
    r"(?:[、,，/／;；&＆+和及与]\s*|(?<=[\u4e00-\u9fff])\s+|(?<![A-Za-z.\s])\s+(?=[\u4e00-\u9fff]))+"
)
_REMARK_HEADING = re.compile("备注|说明")
_SAYS_SEVERAL = lazy_regex("(?<!第)(?:[两二三四五六七八九2-9]|[1-9][0-9])户|同一?户|一家人")
_GROUP = lazy_regex(rf"(?:.*村)?第?{_COUNT}[社队]|.+(?:组|生产队)")
# Names of the collective, of an institution, or of land that nobody holds, such as 机动地.
_COLLECTIVE = lazy_regex(
    "集体|[村居]民?委|[村组]部$|本[村组]|经济(?:合作|联合)?社|经联社|机动[地田]|公[用共有]|未[分确承发]|^无主|待定"
    "|^.{3,}村$|社区$|^村|林场$|[小中]学$|[养敬]老院$"
)
_MONEY_ENDING = lazy_regex("[金额余息存支项税出入]$")
_MONEY_WORD = lazy_regex("..[费款]$|^(?:余[额款]|利息|[结节剩]余)")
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
    """Return questions about rows that are family members, groups, several households or duplicates."""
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
    groups = []
    is_numbered = 2 * sum(_has_number(reading, record) for record in reading.records) > len(reading.records)
    for record in reading.records:
        name = normalise_label(record.cells.get(person, ""))
        if _GROUP.fullmatch(name):
            groups.append(record)
        elif _COLLECTIVE.search(name):
            reasons[_position(record)] = _("This row names the collective, not a household")
        elif _is_no_person(name, lacks_number=is_numbered and not _has_number(reading, record)):
            reasons[_position(record)] = _("This row does not seem to name a person")
        elif _is_several_households(reading, record, person):
            reasons[record.row, record.block] = _("This row seems to stand for several households")
    if members:
        reason = _("This row is a member of a householder's family (rows like it: {count})")
        reasons = {_position(members[0]): reason.format(count=len(members))}
    if groups and not any(record.row in reading.answered for record in groups):
        for group in groups:
            reasons.pop(_position(group), None)
        reason = _("This row names a group, not a head of household (rows like it: {count})")
        reasons[_position(groups[0])] = reason.format(count=len(groups))
    # A row that may be a total already has its question.
    settled = {*reading.answered, *_rows_in_doubt(reading)}
    return [
        reading.ask(
            "sheet-not-household",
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


def _has_number(reading: ItemReading, record: Record) -> bool:
    cells = reading.grid.rows[record.row]
    return any(not cells[index].is_blank for index in reading.plan.blocks[record.block].serials)


def _is_no_person(name: str, *, lacks_number: bool) -> bool:
    """Return whether a row names money, such as 工作经费 or 结余. A rare surname alone is not enough."""
    words = _BRACKETED.sub("", name)
    if not words or "某" in words:
        return False
    signs = (lacks_number, words[:1] not in SURNAMES, _MONEY_ENDING.search(words) is not None)
    return sum(signs) > 1 or _MONEY_WORD.search(words) is not None


def _is_several_households(reading: ItemReading, record: Record, person: str) -> bool:
    """Return whether a row stands for several households, by its name, a count or a remark."""
    # The record has lost the space between two names.
    column = reading.plan.blocks[record.block].column_of(person)
    cells = reading.grid.rows[record.row]
    name = cells[column.index].text if column and column.index < len(cells) else record.cells.get(person, "")
    names = _BETWEEN_NAMES.split(_BRACKETED.sub("", name).strip())
    return bool(
        sum(len(name) > 1 for name in names) > 1
        or _MANY.search(normalise_label(name))
        or any(map(_SEVERAL.fullmatch, reading.texts(record, _COUNT_HEADING).values()))
        or any(map(_SAYS_SEVERAL.search, reading.texts(record, _REMARK_HEADING).values()))
    )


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
        name = _BRACKETED.sub("", normalise_label(record.cells.get(person, "")))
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
