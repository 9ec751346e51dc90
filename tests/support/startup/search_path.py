"""Where the processes that tests start look for modules."""

from __future__ import annotations

import os
from pathlib import Path


def python_path(*folders: str | Path) -> str:
    """Return a PYTHONPATH of ``folders``, and of this one for its ``sitecustomize``."""
    return os.pathsep.join(dict.fromkeys(map(str, (*folders, Path(__file__).parent))))
