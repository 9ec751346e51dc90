"""Logs the steps of a command to standard error under --verbose."""

from __future__ import annotations

import os
import sys
import time

# A variable, so that worker processes, hooks and scripts follow it too.
VERBOSE = "CUNWU_VERBOSE"
_STARTED = time.monotonic()


def is_verbose() -> bool:
    """Return whether steps are logged."""
    return os.environ.get(VERBOSE) == "1"


def log_step(text: str) -> None:
    """Log a step with the seconds since the start; ``text`` must hold no cell, key or address."""
    if not is_verbose():
        return
    # A hook's command loads this module before it is handed over to a standby, and must not wait for more.
    from generator.core.language.translate import for_terminal

    sys.stderr.write(f"[{time.monotonic() - _STARTED:7.2f}] {for_terminal(text)}\n")
