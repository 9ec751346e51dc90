"""Classes of version 0.1 whose fields have changed, with the constructors that they had then."""

from __future__ import annotations

from decimal import Decimal
from inspect import Parameter, Signature
from typing import Any

from generator._compat.former_calls import FormerConstructor
from generator._compat.former_tables import ReadContext
from generator._internal.formats.cells import amounts
from generator._internal.messages import _
from generator._internal.site.village.period import group_filter, period_page


class Amount(amounts.Amount, metaclass=FormerConstructor):
    def __init__(self, number: Decimal, has_unit: bool) -> None:
        amounts.Amount.__init__(self, number, "元" if has_unit else "")


class Desk(ReadContext, metaclass=FormerConstructor):
    def __init__(
        self, grid: Any, item: Any, manner: Any, constants: Any, speaker: Any, filled: Any, reading: Any
    ) -> None:
        ReadContext.__init__(self, grid, item, manner, constants, (), speaker, filled, reading)


class GroupsView(group_filter.GroupsView, metaclass=FormerConstructor):
    def __init__(self, column: str, links: tuple[tuple[str, str, str], ...]) -> None:
        title = _("To find your household, filter by {column}:").format(column=column)
        group_filter.GroupsView.__init__(self, title, column, links)


_REQUIRED = """self title subtitle question chip remark held equations sentences corrections notes charts
facts texts rounds blocks table sign_off basis downloads proof older newer item_title item_url home_url"""
_OPTIONAL = ("closed", "receipts", "asking", "groups", "corrected")
_PERIOD_VIEW = Signature(
    [Parameter(name, Parameter.POSITIONAL_OR_KEYWORD) for name in _REQUIRED.split()]
    + [Parameter(name, Parameter.POSITIONAL_OR_KEYWORD, default=None) for name in _OPTIONAL]
)


class PeriodView(period_page.PeriodView, metaclass=FormerConstructor):
    def __init__(*arguments: Any, **keywords: Any) -> None:
        given = _PERIOD_VIEW.bind(*arguments, **keywords).arguments
        download = next(iter(given.pop("downloads")), None)
        period_page.PeriodView.__init__(given.pop("self"), **given, spreadsheet="", download=download)

    __init__.__signature__ = _PERIOD_VIEW  # type: ignore[attr-defined]
