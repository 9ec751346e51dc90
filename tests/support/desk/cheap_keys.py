"""Reviewers' keys that open at once: ssh-keygen locks a key so that each use takes a fifth of a second."""

from __future__ import annotations

import os
import shlex
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch


@contextmanager
def cheap_keys() -> Iterator[None]:
    """Have the real ssh-keygen lock new keys with one round of its key derivation instead of sixteen."""
    real = shutil.which("ssh-keygen")
    assert real is not None
    with tempfile.TemporaryDirectory() as folder:
        script = Path(folder) / "ssh-keygen"
        script.write_text(f'#!/bin/sh\nexec {shlex.quote(real)} -a 1 "$@"\n', encoding="utf-8")
        script.chmod(0o700)
        with patch.dict(os.environ, PATH=f"{folder}{os.pathsep}{os.environ['PATH']}"):
            yield
