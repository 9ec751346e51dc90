"""Server places: a folder that every user of this machine may read, with a program that all may run."""

from __future__ import annotations

import shutil
import subprocess
import sys
import sysconfig
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).parents[2]


def _python() -> Path:
    """Return the tests' own Python, or the machine's where that one lies where only root can read."""
    own = Path(sys.executable).resolve()
    return own if all(folder.stat().st_mode & 0o001 for folder in own.parents) else Path("/usr/bin/python3")


@contextmanager
def readable_place() -> Iterator[tuple[Path, Path]]:
    """Yield a folder that is removed at the end, and the program cunwu in it."""
    folder = Path(tempfile.mkdtemp())
    folder.chmod(0o755)
    try:
        subprocess.run([_python(), "-m", "venv", "--without-pip", folder / "venv"], check=True)
        (library,) = (folder / "venv/lib").glob("python*/site-packages")
        lent = f"{ROOT}\nimport site; site.addsitedir({sysconfig.get_paths()['purelib']!r})\n"
        (library / "lent.pth").write_text(lent, encoding="utf-8")
        program = folder / "venv/bin/cunwu"
        program.write_text(
            f'#!/bin/sh\nexec {folder}/venv/bin/python -P -m generator.cli "$@"\n', encoding="ascii"
        )
        program.chmod(0o755)
        yield folder, program
    finally:
        shutil.rmtree(folder)
