"""The files of one period, which share the results of checks that need all of them."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar, cast

from generator.core.values.resource import Resource

_Value = TypeVar("_Value")


class PeriodFiles:
    """An item's ``files`` of one period, and what has been computed from all of them together."""

    def __init__(self) -> None:
        self.files: list[Resource] = []
        self._computed: dict[object, Any] = {}

    def once(self, compute: Callable[..., _Value], *arguments: object) -> _Value:
        """Return ``compute(files, *arguments)``, which is computed for the first file that asks."""
        if compute not in self._computed:
            self._computed[compute] = compute(self.files, *arguments)
        return cast(_Value, self._computed[compute])
