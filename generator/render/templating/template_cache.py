"""Caches compiled templates, because compiling them takes longer than rendering a village.

Compiled templates are executed, so they are never stored in a county. Jinja stores them in the temporary
folder, in a subfolder that only this user can open, and all counties and processes of the user share them.
"""

from __future__ import annotations

import pickle
from contextlib import suppress
from functools import cache
from pathlib import Path
from types import CodeType

from jinja2 import BytecodeCache, Environment, FileSystemBytecodeCache
from jinja2.bccache import Bucket

from generator import PACKAGE_FOLDER
from generator.core.system.loaded_program import engine_state

# The code that this process compiled or loaded, by the key and the checksum of its bucket.
_compiled: dict[tuple[str, str], CodeType] = {}
# The keys of templates that may be a county's begin with this. Their text must not outlive a purge, so they
# are cached only in memory.
_CUSTOM = "custom"
# Jinja raises RuntimeError if its folder belongs to another user. The last two errors mean a damaged file.
_CACHE_ERRORS = (OSError, RuntimeError, EOFError, pickle.UnpicklingError)


class TemplateCache(BytecodeCache):
    """The cache for ``environment``. If Jinja's folder is unusable, each process compiles its templates."""

    def __init__(self, environment: Environment) -> None:
        self._is_sandboxed = environment.sandboxed

    def get_cache_key(self, name: str, filename: str | None = None) -> str:
        """Return a template's key. Code that was compiled without the sandbox lacks its checks."""
        key = super().get_cache_key(name, filename)
        if not self._is_sandboxed:
            return key
        is_built_in = Path(filename or "").is_relative_to(PACKAGE_FOLDER)
        return f"sandboxed-{key}" if is_built_in else f"{_CUSTOM}-{key}"

    def get_source_checksum(self, source: str) -> str:
        """Return a hash of a template and of the program, whose messages and options are compiled into it."""
        return super().get_source_checksum(_program_digest() + source)

    def load_bytecode(self, bucket: Bucket) -> None:
        """Fill ``bucket`` with the cached code, if there is any."""
        bucket.code = _compiled.get((bucket.key, bucket.checksum))
        if bucket.code is None and not bucket.key.startswith(_CUSTOM):
            with suppress(*_CACHE_ERRORS):
                _disk_cache().load_bytecode(bucket)
            _remember(bucket)

    def dump_bytecode(self, bucket: Bucket) -> None:
        """Store the code that Jinja has just compiled."""
        _remember(bucket)
        if not bucket.key.startswith(_CUSTOM):
            with suppress(*_CACHE_ERRORS):
                _disk_cache().dump_bytecode(bucket)


def _remember(bucket: Bucket) -> None:
    if bucket.code is not None:
        _compiled[bucket.key, bucket.checksum] = bucket.code


def _disk_cache() -> FileSystemBytecodeCache:
    """Return Jinja's cache; raises OSError or RuntimeError if somebody else could have written its files.

    The folder is checked at every use, because the system may delete it, and another user create it again.
    """
    files = FileSystemBytecodeCache(pattern="cunwu-%s.cache")
    # TMPDIR may point into a repository, and Python uses the current folder if it finds no temporary one.
    for folder in Path(files.directory).resolve().parents:
        if (folder / ".git").exists() or (folder / "site_config").exists():
            raise PermissionError(folder)
    return files


@cache
def _program_digest() -> str:
    program = engine_state()
    return program.stats or program.content_digest()
