"""The modules that a server's standby process preloads: those that check and publish an ordinary push.

While the desk runs, every hook runs in a fork of this process, so importing a module must not read a county
or start a thread. The process belongs to the server's user, so the desk never has the key that signs the log.
"""

from __future__ import annotations

import sys
from importlib import import_module
from pathlib import Path

from generator.commands.standby import stand_by
from generator.core.system.lazy_regex import compile_all
from generator.core.system.loaded_program import require_unchanged_program, reread_engine_state
from generator.core.values.finding import SetupError

# Neither these modules nor any that they import may start a thread or read a county.
_MODULES = (
    "commands.privacy.privacy",
    "privacy.scan.scan_git",
    "commands.county.check",
    "publish.push.push_rules",
    "publish.push.pushed_setup",
    "commands.server.deploy",
    "compare.versions.history_index",
    "read.formats.office.office_zip",
    "publish.builder.build_county",
    "publish.builder.village_builder",
    "publish.builder.portal.portal_renderer",
    "audit.build_step.county_audit",
    "audit.build_step.worklist_groups",
    "audit.flags.read_flags",
)


def stand_by_for_hooks(name: str) -> None:
    """Return in a new fork for each command that a hook hands over."""
    require_unchanged_program(reread_engine_state())
    libraries = _library_stamps()

    def is_current() -> bool:
        try:
            require_unchanged_program(reread_engine_state())
        except SetupError:
            return False
        return _library_stamps() == libraries

    stand_by(name, _load, is_current)


def _load() -> None:
    for module in _MODULES:
        import_module(f"generator.{module}")
    compile_all()


def _library_stamps() -> list[int]:
    """Return when the folders of libraries last changed, as they do with every installation."""
    return [folder.stat().st_mtime_ns for folder in map(Path, sys.path) if folder.name.endswith("-packages")]
