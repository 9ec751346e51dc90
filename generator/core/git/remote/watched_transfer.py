"""Runs a fetch or a push for as long as it makes progress; a fixed limit would stop a large upload."""

from __future__ import annotations

import os
import re
import subprocess
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import IO

from generator.core.git.run_git import git_failure, start_git

_POLL_SECONDS = 0.5
# Git redraws a progress line after a carriage return.
_PROGRESS_LINE = re.compile(rb"^.*\r.+\n?", re.MULTILINE)


def http_timeout_options(seconds: int) -> tuple[str, ...]:
    """Return the options that end git's HTTP helper on a silent connection; the helper can outlive git."""
    return ("-c", "http.lowSpeedLimit=1", "-c", f"http.lowSpeedTime={seconds}")


def run_transfer(root: Path, verb: str, *arguments: str, silent_seconds: int) -> None:
    """Run ``git fetch`` or ``git push``; raises SetupError, or TimeoutError if git makes no progress."""
    # A fetch reports progress only if it keeps the objects as a pack.
    options = (*http_timeout_options(silent_seconds), "-c", "fetch.unpackLimit=1")
    with (
        tempfile.TemporaryFile() as stderr,
        start_git(root, *options, verb, "--progress", *arguments, stderr=stderr) as process,
    ):
        try:
            _wait_while_writing(process, stderr, silent_seconds)
        finally:
            process.terminate()
        if process.returncode:
            stderr.seek(0)
            raise git_failure(process.returncode, _PROGRESS_LINE.sub(b"", stderr.read()))


def _wait_while_writing(process: subprocess.Popen[bytes], output: IO[bytes], silent_seconds: int) -> None:
    last_size = 0
    last_change = time.monotonic()
    while process.returncode is None:
        size = os.fstat(output.fileno()).st_size
        if size != last_size:
            last_size = size
            last_change = time.monotonic()
        if time.monotonic() - last_change > silent_seconds:
            raise TimeoutError
        with suppress(subprocess.TimeoutExpired):
            process.communicate(timeout=_POLL_SECONDS)
