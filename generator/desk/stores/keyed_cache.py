"""A cache for many threads: computing one entry does not block those that want another."""

from __future__ import annotations

import threading
from collections import OrderedDict
from collections.abc import Callable, Hashable
from dataclasses import dataclass, field
from typing import Generic, TypeVar

_Value = TypeVar("_Value")


@dataclass(slots=True)
class _Slot(Generic[_Value]):
    value: _Value | None = None
    made_from: object = None
    weight: int = 0
    users: int = 0
    lock: threading.Lock = field(default_factory=threading.Lock)


class KeyedCache(Generic[_Value]):
    """Keeps the most recently used values, until their weights by ``weigh`` add up to ``capacity``."""

    def __init__(self, capacity: int, weigh: Callable[[_Value], int]) -> None:
        self._capacity, self._weigh = capacity, weigh
        self._lock = threading.Lock()
        self._slots: OrderedDict[Hashable, _Slot[_Value]] = OrderedDict()

    def get(
        self,
        key: Hashable,
        made_from: object,
        make: Callable[[], _Value],
        is_current: Callable[[_Value], bool] = lambda _value: True,
    ) -> _Value:
        """Return a key's value; ``make`` it if it is missing, outdated or ``made_from`` other inputs."""
        with self._lock:
            slot = self._slots.setdefault(key, _Slot())
            self._slots.move_to_end(key)
            slot.users += 1
        try:
            with slot.lock:
                if slot.value is None or slot.made_from != made_from or not is_current(slot.value):
                    slot.value = None
                    slot.weight = 0
                    slot.value = make()
                    slot.made_from = made_from
                    slot.weight = self._weigh(slot.value)
                return slot.value
        finally:
            with self._lock:
                self._trim()
                slot.users -= 1
                if slot.value is None and not slot.users:
                    del self._slots[key]

    def forget(self, key: Hashable) -> None:
        """Let go of a key's value, unless a thread is using it."""
        with self._lock:
            if key in self._slots and not self._slots[key].users:
                del self._slots[key]

    def _trim(self) -> None:
        excess = sum(slot.weight for slot in self._slots.values()) - self._capacity
        for key, slot in list(self._slots.items()):
            if excess <= 0:
                return
            if not slot.users:
                excess -= self._slots.pop(key).weight
