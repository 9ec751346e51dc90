"""Asks the web server of this machine for its version."""

from __future__ import annotations

import re
import shutil

from generator.core.system.run_program import run_program

_VERSION_ARGUMENT = {"nginx": "-v", "caddy": "version"}


def version_in(text: str) -> tuple[int, ...]:
    """Return the numbers of the first version in ``text``, () where there is none."""
    match = re.search(r"[0-9]+(\.[0-9]+)+", text)
    return tuple(map(int, match[0].split("."))) if match else ()


def installed_version(server: str) -> tuple[int, ...]:
    """Return the version of "nginx" or "caddy", () where it is not installed."""
    program = shutil.which(server) or shutil.which(server, path="/usr/sbin")
    if program is None:
        return ()
    result = run_program((program, _VERSION_ARGUMENT[server]))
    return version_in((result.stdout + result.stderr).decode("utf-8", "replace"))
