"""Reads from a heading what its column counts, or what its rate is for."""

from __future__ import annotations

from generator.core.system.lazy_regex import lazy_regex
from generator.read.formats.cells.normalise_label import normalise_label, without_brackets
from generator.read.formats.cells.units import MEASURES, unit_of_heading

TIME_UNITS = frozenset(("年", "季", "月", "日", "天"))
_AREA = "面积"
_AREA_UNITS = frozenset(("亩", "万亩", "公顷", "平方米", "平方公里"))
_COUNTING_WORDS = {_AREA: "亩", "人口": "人", "人口数": "人", "年限": "年"} | {
    f"{unit}数": unit for unit in "亩年月天人户次头台株袋只箱股"
}
_ALTERNATIVES = lazy_regex("[或/、,和及]")
_RATE_UNITS = "平方米|平米|m2|公顷|公斤|小时|工日|[亩人户台间个件套辆头株吨份次年季月日天股只箱袋]"
# What a rate is per: 元/亩, 每人 and 户均 (each household), or "per month".
_PER = lazy_regex(
    rf"(?:[/每]|(?<=/.)[·.*•、,或]?)(?:个(?=[人月]))?({_RATE_UNITS})|([人户亩月])均"
    r"|(?i:(?:per|/)(mu|person|household|month|year))"
)
_SYNONYMS = {
    **{"平米": "平方米", "m2": "平方米", "日": "天"},
    **{"mu": "亩", "person": "人", "household": "户", "month": "月", "year": "年"},
}


def counted_units(heading: str) -> set[str]:
    """Return every unit that a heading allows: 月 of 发放月数, and both 人 and 亩 of 人口或亩数."""
    words, notes = without_brackets(heading)
    parts = [part for text in (words, *notes) for part in _ALTERNATIVES.split(text)]
    in_brackets = _ALTERNATIVES.split(unit_of_heading(heading))
    units = {part for part in parts if part in MEASURES}
    units.update(unit for unit in in_brackets if unit in MEASURES or unit in _AREA_UNITS)
    has_area_unit = not units.isdisjoint(_AREA_UNITS)
    for word, unit in _COUNTING_WORDS.items():
        if word == _AREA and has_area_unit:
            continue
        if any(part.endswith(word) for part in parts):
            units.add(unit)
    if len(units) > 1:
        # 个 (items) counts anything, as in 月数(个).
        units.discard("个")
    return units


def rate_units(heading: str) -> set[str]:
    """Return the units that a heading's figures are per: 人 and 月 of 标准(元/月、人)."""
    units = (match[1] or match[2] or match[3].lower() for match in _PER.finditer(normalise_label(heading)))
    return {_SYNONYMS.get(unit, unit) for unit in units}
