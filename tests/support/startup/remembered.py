"""What libraries would work out again in hundreds of tests, always with the same result.

Only the tests' own process remembers: a verb or a desk that is started by itself does all of it.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache, lru_cache
from typing import Any
from unittest.mock import patch


@contextmanager
def remembering() -> Iterator[None]:
    """Compress an asset, look for installed themes and compile the address of a route once."""
    import brotli
    import mkdocs.utils
    from werkzeug.routing import Rule

    builders: dict[str, Any] = {}
    compile_builder = Rule._compile_builder

    def builder(rule: Rule, append_unknown: bool = True) -> Any:
        key = repr((rule.rule, rule._trace, rule.defaults, append_unknown))
        if key not in builders:
            builders[key] = compile_builder(rule, append_unknown)
        return builders[key]

    with (
        patch.object(brotli, "compress", lru_cache(512)(brotli.compress)),
        patch.object(mkdocs.utils, "entry_points", cache(mkdocs.utils.entry_points)),
        patch.object(Rule, "_compile_builder", builder),
    ):
        yield
