"""Checks a table's village, period and item against the folder and file names on its path.

A name that is not understood may refer to another place or time. The sheet itself must then state its village
or its period.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from generator.check.arithmetic.balances import RunningBalance
from generator.core.values.finding import Finding, Place
from generator.importer.recognise.identity.own_words import OwnWords
from generator.importer.recognise.identity.path_parts import (
    PathPart,
    with_full_years,
)
from generator.importer.recognise.parsed_table import ParsedTable, date_field, has_group_book
from generator.importer.recognise.table_identity import (
    CountyIndex,
    GivenIdentity,
    UnidentifiedTableError,
    item_of,
    village_of,
    villages_in,
    years_in,
)
from generator.read.formats.cells.filing_words import GROUP, NUMERALS
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import find_dates, written_time

_LIKE_A_PLACE = re.compile(r"[\u4e00-\u9fff](?:村|社区|嘎查|镇|乡|街道|苏木)(?: |$)")
_LIKE_A_TIME = re.compile("[0-9年月季]")
# A year without a number before a month or quarter, as in 去年三月 (March of last year).
_YEAR_IN_WORDS = re.compile(f"(?<![{NUMERALS}])年度?[{NUMERALS}第]")


def path_findings(
    file: str,
    parts: Sequence[PathPart],
    draft: ParsedTable,
    own_words: OwnWords,
    asked: GivenIdentity,
    index: CountyIndex,
) -> Iterator[Finding]:
    """Yield an error for each of village, period and item that the path contradicts or leaves uncertain.

    ``parts`` are the path's parsed names, and ``draft`` is the parsed table. ``own_words`` is what the sheet
    itself states; ``asked`` is what the user specified.
    """
    words = _words_of(draft)
    unknown = [_unknown_in(component, words, draft) for component in parts]
    place = Place(file)
    village = draft.village
    period = draft.period
    codes = {cell_finding.finding.code for cell_finding in draft.findings}
    if other := _other_place(parts, draft, own_words, asked, index):
        yield Finding.of("sheet-path-conflict", place, name=other, read=village.name)
    elif not asked.village and (name := _unclear_place(parts, unknown, draft, own_words, index)):
        yield Finding.of("sheet-path-conflict", place, name=name, read=village.name)
    is_reported = "sheet-period-conflict" in codes
    if not is_reported and (other := _other_time(parts, draft, own_words)):
        stated = (text for text in own_words.titles if (period.start, period.end) in find_dates(text).spans)
        read = next(map(written_time, stated), period.title)
        yield Finding.of("sheet-path-conflict", place, name=other, read=read)
    elif not is_reported and not asked.period:
        name = _unclear_time(parts, unknown, draft, own_words)
        if name:
            yield Finding.of("sheet-path-conflict", place, name=name, read=period.title)
    for component, unexplained in zip(parts, unknown, strict=True):
        if "sheet-scheme-conflict" not in codes and _is_other_item(
            component, unexplained, draft, asked, index
        ):
            title = draft.item.scheme_named(draft.slug) or draft.item.title
            yield Finding.of("sheet-path-conflict", place, name=component.name, read=title)


def _words_of(draft: ParsedTable) -> set[str]:
    """Return what the county calls a table's item, its schemes and its accounts."""
    item = draft.item
    values = (
        value
        for column in item.schema.fields
        if column.role == "account"
        for value in column.constraints.get("enum", ())
    )
    books = {record.cells[field.name] for field in item.schema.book_fields for record in draft.records} - {""}
    schemes = (item.scheme_named(draft.slug), *item.schemes.values())
    return {item.name, item.title, draft.slug, *item.called, *schemes, *values, *books, "存款"}


def _unknown_in(component: PathPart, words: set[str], draft: ParsedTable) -> str:
    """Return the words of a name that ``draft`` does not explain."""
    unexplained = component.unknown(words)
    belongs_to_group = has_group_book(draft)
    if belongs_to_group or not draft.item.has_check(RunningBalance):
        unexplained = GROUP.sub("", unexplained)
    is_month = (
        unexplained.isdecimal()
        and draft.period.kind == "month"
        and int(unexplained) == draft.period.start.month
    )
    return "" if is_month else unexplained.strip()


def _other_place(
    components: Sequence[PathPart],
    draft: ParsedTable,
    in_sheet: OwnWords,
    requested: GivenIdentity,
    index: CountyIndex,
) -> str:
    """Return a name on the path or in the titles that is another village's or township's, or ""."""
    for component in components:
        if component.villages and draft.village not in component.villages:
            return component.name
        if component.townships and draft.village.township not in component.townships:
            return component.name
    titles = " ".join(in_sheet.titles)
    try:
        if not (requested.village or draft.item.is_document or in_sheet.has_villages):
            village_of(index, GivenIdentity(), [titles])
    except UnidentifiedTableError as error:
        if (
            error.code == "sheet-village-several"
            and len({village.name for village in villages_in(index, titles)}) > 1
        ):
            return "、".join(dict.fromkeys(str(error.facts["names"]).split("、")))
        return str(error.facts["name"]) if error.code == "sheet-village-unknown" else ""
    return ""


def _unclear_place(
    components: Sequence[PathPart],
    unknown: Sequence[str],
    draft: ParsedTable,
    in_sheet: OwnWords,
    index: CountyIndex,
) -> str:
    """Return a name that may be another place's, unless the sheet names its village, or ""."""
    first = next((number for number, component in enumerate(components) if component.villages), None)
    if first is None or in_sheet.has_villages:
        return ""
    titles = normalise_label(" ".join(in_sheet.titles))
    for number, (component, unexplained) in enumerate(zip(components, unknown, strict=True)):
        # Above the village's folder, only what looks like a place name matters.
        if re.search(r"[^\d ]", unexplained) if number >= first else _LIKE_A_PLACE.search(unexplained):
            text = titles
            for word in unexplained.split():
                text = text.replace(word + draft.village.name, " ")  # 石板王村 does not confirm 王村
            if draft.village not in villages_in(index, text):
                return component.name
    return ""


def _other_time(components: Sequence[PathPart], draft: ParsedTable, in_sheet: OwnWords) -> str:
    """Return a name on the path, or a year in the titles, that excludes the table's period, or ""."""
    years = _years_of(in_sheet)
    if draft.item.period_kind and years and draft.period.start.year not in years and not in_sheet.has_years:
        return str(years[0])
    return next((component.name for component in components if not component.admits(draft.period)), "")


def _unclear_time(
    components: Sequence[PathPart], unknown: Sequence[str], draft: ParsedTable, in_sheet: OwnWords
) -> str:
    """Return a name that may be of another time, unless the sheet states its period, or ""."""
    has_subperiod = any(dates.spans or dates.parts for dates in map(find_dates, in_sheet.titles))
    has_subperiod = has_subperiod or draft.period.kind == "year" or date_field(draft.item) is not None
    if in_sheet.has_years or (has_subperiod and draft.period.start.year in _years_of(in_sheet)):
        return ""
    first = next((number for number, component in enumerate(components) if component.spans), 0)
    for component, unexplained in zip(components[first:], unknown[first:], strict=True):
        # Beside unknown words, a year may be that of anything: 2024年重打.
        if _LIKE_A_TIME.search(unexplained) or (unexplained and component.spans):
            return component.name
    relative = _YEAR_IN_WORDS.search(normalise_label(" ".join(in_sheet.titles)))
    return relative.string[max(relative.start() - 1, 0) : relative.end() - 1] if relative else ""


def _years_of(in_sheet: OwnWords) -> list[int]:
    titles = []
    for text in in_sheet.titles:
        may_have_short_year = "年" in text or text.isdecimal()
        titles.append(with_full_years(text) if may_have_short_year else text)
    return years_in(titles)


def _is_other_item(
    component: PathPart, unexplained: str, draft: ParsedTable, requested: GivenIdentity, index: CountyIndex
) -> bool:
    try:
        name, slug = item_of(index, [component.name])
    except UnidentifiedTableError:
        return False
    if name == draft.item.name:
        return not requested.slug and bool(slug) and draft.slug in draft.item.schemes and slug != draft.slug
    # 误工补贴发放 holds the title of another item, but is itself a name of this item.
    names_this_item = any(word in component.name for word in (draft.item.title, *draft.item.called))
    return not requested.item and bool(unexplained) and not names_this_item
