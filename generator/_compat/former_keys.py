"""The released way to unlock a key, whose variables also let ssh-keygen open it."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from generator._internal.programs.locked_keys import VARIABLE, UnlockedKey


@contextmanager
def unlocked(path: Path, passphrase: str) -> Iterator[UnlockedKey]:
    """Yield the key at ``path``; a wrong passphrase shows when it signs."""
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        script = Path(folder) / "answer"
        script.write_text(f"#!/bin/sh\nprintf '%s\\n' \"${VARIABLE}\"\n", encoding="utf-8", newline="\n")
        script.chmod(0o700)
        askpass = {"SSH_ASKPASS": str(script), "SSH_ASKPASS_REQUIRE": "force", "DISPLAY": "none:0"}
        yield UnlockedKey(path, {VARIABLE: passphrase, **askpass})
