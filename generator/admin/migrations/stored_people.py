"""Finds the people in a county's committed files, and remembers when there were none.

The scan reads every cell of every year, and an upgrade is run at least twice: as a preview, and with --apply.
"""

from __future__ import annotations

from contextlib import suppress
from datetime import date

from generator.core.config.county_config import CountyConfig
from generator.core.git.run_git import git_output
from generator.core.system.cache_file import read_cache, write_cache
from generator.core.system.file_stats import StatUnreliableError, digest, racy_threshold
from generator.core.system.loaded_program import engine_state
from generator.core.values.finding import HaltError
from generator.privacy.leaks import Leak
from generator.privacy.scan.privacy_gate import PrivacyGate
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.config_cache import config_key, path_stats


def stored_people(gate: PrivacyGate, config: CountyConfig, as_of: date) -> list[Leak]:
    """Return ``gate.stored_people()``. A scan that found nobody is not repeated until an input changes."""
    paths = BuildPaths.below(config.root)
    inputs = _inputs_digest(config, as_of).encode()
    if inputs and read_cache(paths.clean_records) == inputs:
        return []
    leaks = gate.stored_people()
    # A preview must not create the build folder, which an old county's .gitignore may not name.
    if inputs and not leaks and paths.states.is_dir():
        with suppress(HaltError):
            write_cache(paths.clean_records, inputs)
    return leaks


def _inputs_digest(config: CountyConfig, as_of: date) -> str:
    """Return a digest of all that the scan reads, valid on this machine only; "" if stats are unreliable."""
    root = config.root
    before = racy_threshold()
    setup = config_key(root, before, engine_state())
    if not setup:
        return ""
    # The scan compares each file with its committed version.
    head = git_output(root, "rev-parse", "HEAD")
    tracked = git_output(root, "ls-files", "-z") or ""
    files = [root / name for name in tracked.split("\0") if name]
    try:
        # The content folder may have untracked mappings, which decide how a record is read.
        stats = [path_stats(path, before) for path in (config.settings.content, *files)]
    except StatUnreliableError:
        return ""
    return digest((setup, as_of, head, tracked, stats))
