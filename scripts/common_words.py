"""Writes the common words that the privacy guard tells names from.

Usage: python scripts/common_words.py jieba/dict.txt, with the dictionary of jieba 0.42.1 (MIT licence).
"""

from __future__ import annotations

import sys
from pathlib import Path

TARGET = Path(__file__).parents[1] / "generator/core/names/common_words.txt"
HEAD = "# Words of two characters from the dictionary of jieba, copyright (c) 2013 Sun Junyi, MIT licence.\n"
LEAST_COUNT = 60


def main(dictionary: Path) -> None:
    """Write one line for each first character: that character, then the second ones."""
    seconds: dict[str, set[str]] = {}
    for line in dictionary.read_text(encoding="utf-8").splitlines():
        word, count, tag = line.split()
        if len(word) == 2 and int(count) >= LEAST_COUNT and not tag.startswith("nr"):
            seconds.setdefault(word[0], set()).add(word[1])
    lines = (f"{first}{''.join(sorted(rest))}\n" for first, rest in sorted(seconds.items()))
    TARGET.write_text(HEAD + "".join(lines), encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
