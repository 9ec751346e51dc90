"""``functools.cached_property``, without the lock that it has in Python 3.11."""

from __future__ import annotations

import functools
import sys
from typing import TYPE_CHECKING

__all__ = ["cached_property"]

if TYPE_CHECKING or sys.version_info >= (3, 12):
    from functools import cached_property
else:

    class cached_property(functools.cached_property):
        """The lock is shared by all instances of a class, and costs more than most of our properties."""

        def __get__(self, instance, owner=None):
            if instance is None:
                return self
            # If two threads compute the value at once, both get the first result.
            return instance.__dict__.setdefault(self.attrname, self.func(instance))
