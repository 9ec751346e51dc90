"""Asks the web server of this machine for its version."""

from __future__ import annotations

import re
import shutil

from generator._internal.programs.run_program import run_program

_ASK = {"nginx": "-v", "caddy": "version"}


def version_in(text: str) -> tuple[int, ...]:
    """Return the numbers of the first version in ``text``, () where there is none."""
    match = re.search(r"[0-9]+(\.[0-9]+)+", text)
    return tuple(map(int, match[0].split("."))) if match else ()


def installed_version(server: str) -> tuple[int, ...]:
    """Return the version of "nginx" or "caddy", () where it is not installed."""
    program = shutil.which(server) or shutil.which(server, path="/usr/sbin")
    if program is None:
        return ()
    done = run_program((program, _ASK[server]))
    return version_in((done.stdout + done.stderr).decode("utf-8", "replace"))
