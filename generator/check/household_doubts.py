"""Finds the rows of a list of payments that are not one household, such as a group or the collective."""

from __future__ import annotations

from collections.abc import Iterator

from generator.core.language import N_, translate_message
from generator.core.system.lazy_regex import lazy_regex
from generator.core.values.entry_mark import REMARKS, is_marked
from generator.core.values.finding import Finding, Place
from generator.core.values.resource import Resource
from generator.read.formats.cells.normalise_label import normalise_label

NOT_HOUSEHOLD = "not-household"
SEVERAL_HOUSEHOLDS = N_("This row seems to stand for several households")

_COUNT = "[0-9一二两三四五六七八九十百]+"
# A name that stands for several households: 张某等3户 (Zhang and others), or 全组 (the whole group).
_MANY = lazy_regex(
    rf"..等(?:{_COUNT}[户人名家]?|农?户|人)?\)?$|(?<![0-9一])(?!1户|一户){_COUNT}户\)?$|^(?:全[村组]|其[他余它]|各农?户)"
)
_BRACKETED = lazy_regex("[(（][^)）]*[)）]?")
# A space separates only Chinese names. A name in another script has spaces of its own.
_BETWEEN_NAMES = lazy_regex(
    r"(?:[、,，/／;；&＆+和及与]\s*|(?<=[\u4e00-\u9fff])\s+|(?<![A-Za-z.\s])\s+(?=[\u4e00-\u9fff]))+"
)
_SAYS_SEVERAL = lazy_regex("(?<!第)(?:[两二三四五六七八九2-9]|[1-9][0-9])户|同一?户|一家人")
_GROUP = lazy_regex(rf"(?:.*村)?第?{_COUNT}[社队]|.+(?:组|生产队)")
# Names of the collective, of an institution, or of land that nobody holds, such as 机动地.
_COLLECTIVE = lazy_regex(
    "集体|[村居]民?委|[村组]部$|本[村组]|经济(?:合作|联合)?社|经联社|机动[地田]|公[用共有]|未[分确承发]|^无主|待定"
    "|^.{3,}村$|社区$|^村|林场$|[小中]学$|[养敬]老院$"
)
# Names of money, such as 工作经费 (running costs) or 结余 (balance).
_MONEY = lazy_regex("..[费款]$|^(?:余[额款]|利息|[结节剩]余)")


def household_doubts(resource: Resource) -> Iterator[Finding]:
    """Yield a doubt for each such row that the clerk has not confirmed, but only one for all groups.

    The doubt quotes nothing, because a published one is shown on the page, where names may be masked.
    """
    table = resource.table
    person = table.schema.name_of("person")
    if resource.is_held_back or person is None or table.schema.name_of("amount") is None:
        return
    remarks = table.texts.get(REMARKS)
    has_group = False
    for row, name in enumerate(table.texts[person]):
        if _GROUP.fullmatch(normalise_label(name)):
            reason = "" if has_group else N_("This row names a group, not a head of household")
            has_group = True
        else:
            reason = _reason(name, remarks[row] if remarks else "")
        if reason and not is_marked(table, row):
            place = Place(resource.path, table.lines[row], person)
            yield Finding.of(NOT_HOUSEHOLD, place, doubt=translate_message(reason), is_newer=True)


def _reason(name: str, remark: str) -> str:
    """Return the untranslated reason why a row may not be one household, or ""."""
    label = normalise_label(name)
    if _COLLECTIVE.search(label):
        return N_("This row names the collective, not a household")
    if _MONEY.search(bare_name(label)):
        return N_("This row does not seem to name a person")
    if has_several_names(name) or _MANY.search(label) or _SAYS_SEVERAL.search(normalise_label(remark)):
        return SEVERAL_HOUSEHOLDS
    return ""


def has_several_names(cell: str) -> bool:
    """Return whether a cell lists two or more names."""
    names = _BETWEEN_NAMES.split(bare_name(cell))
    return sum(len(name) > 1 for name in names) > 1


def bare_name(cell: str) -> str:
    """Return a name without its notes in brackets."""
    return _BRACKETED.sub("", cell).strip()
