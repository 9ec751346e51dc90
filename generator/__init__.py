"""cunwu (村务): villages' records become checked, published sites.

Programs use ``cunwu`` or ``generator.api``. What is in ``generator._internal`` may change with any commit.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec

_CURRENT = ("_internal", "_compat", "api", "cli")


class _FormerModuleFinder:
    """Finds the modules of released versions, none of which lies under its name any more.

    It is asked first, because a folder that an update emptied may still hold compiled files, and Python takes
    such a folder for a package.
    """

    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None = None, target: object = None) -> ModuleSpec | None:
        """Return how to load the module once called ``name``; None where no version had one."""
        package, _dot, module = name.partition(".")
        if package != "generator" or not module or module.partition(".")[0] in _CURRENT:
            return None
        from generator._compat.former_modules import find_module

        return find_module(name)


sys.meta_path.insert(0, _FormerModuleFinder)
