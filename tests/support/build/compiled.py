"""Compiled templates for a build in another process, which would spend most of its time compiling them."""

from __future__ import annotations

import atexit
import shutil
import tempfile
from functools import cache
from pathlib import Path

from generator.core.system.loaded_program import engine_state
from generator.render.templating.template_cache_guard import discard_foreign_cache
from tests.support.build.furnished import build, furnished
from tests.support.copies import lay

_CACHE = "build/state/templates"


def with_compiled_templates(root: Path) -> Path:
    """Return the county at ``root`` with the cache of templates that an earlier build would have left."""
    discard_foreign_cache(root / _CACHE, engine_state().content_digest())
    lay(_compiled(), root / _CACHE, without="made-here.txt")
    return root


@cache
def _compiled() -> Path:
    folder = Path(tempfile.mkdtemp(prefix="cunwu-compiled-"))
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    build(furnished(folder))
    return folder / _CACHE
