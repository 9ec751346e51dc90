"""Reads the made-up texts of ``verdicts.txt``, each with the verdict that it should get as new text."""

from __future__ import annotations

import re
from pathlib import Path
from typing import NamedTuple

REFUSED = "refused"
WARNED = "warned"
PASSED = "passed"


class Judged(NamedTuple):
    """A text, its verdict, and the personal values in it."""

    text: str
    verdict: str
    values: tuple[str, ...]


def judged_texts() -> list[Judged]:
    """Return all texts, in the order of the file."""
    texts = []
    verdict = ""
    for line in Path(__file__).with_suffix(".txt").read_text("utf-8").splitlines():
        if line.startswith("["):
            verdict = line.strip("[]")
        elif line and not line.startswith("#"):
            texts.append(Judged(re.sub("[{}]", "", line), verdict, tuple(re.findall("{(.*?)}", line))))
    return texts
