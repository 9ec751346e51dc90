"""Counts how many of the made-up summaries are found, and how many harmless ones raise an alarm.

``python -m tests.support.privacy.summary_figures [report|tuning]`` prints the figures;
``-v`` adds the wrong ones.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from itertools import cycle
from pathlib import Path

from generator.privacy.detectors.masking import masked_cells

HARMLESS = "harmless"
_TIMES = 4


def summaries(name: str) -> Iterator[tuple[str, str, list[str]]]:
    """Yield the sort, the text and the names of each summary of a set."""
    sections: dict[str, list[str]] = {}
    lines: list[str] = []
    for line in (Path(__file__).with_name("summaries") / f"{name}.txt").read_text("utf-8").splitlines():
        if line.startswith("["):
            lines = sections[line.strip("[]")] = []
        else:
            lines.append(line)
    names = cycle(" ".join(sections.pop("names")).split())
    for sort, patterns in sections.items():
        for pattern in patterns:
            for _time in range(_TIMES if "@" in pattern else 1):
                chosen = [next(names) for _place in range(pattern.count("@"))]
                yield sort, pattern.replace("@", "{}").format(*chosen), chosen


def judged(name: str) -> dict[str, list[tuple[str, bool]]]:
    """Return by sort each masked wording, and whether it is right.

    A summary is found only when no two neighbouring characters of any of its names are left.
    """
    by_sort: dict[str, list[tuple[str, bool]]] = {}
    for sort, text, names in summaries(name):
        masked = "|".join(masked_cells(list(zip(("摘要", "备注"), text.split("|"), strict=False))))
        is_left = any(name[n : n + 2] in masked for name in names for n in range(len(name) - 1))
        is_right = masked == text if sort == HARMLESS else not is_left
        by_sort.setdefault(sort, []).append((f"{text} → {masked}", is_right))
    return by_sort


if __name__ == "__main__":
    for sort, results in judged("tuning" if "tuning" in sys.argv else "report").items():
        wrong = [text for text, is_right in results if not is_right]
        count, what = (
            (len(wrong), "false alarms") if sort == HARMLESS else (len(results) - len(wrong), "found")
        )
        print(f"{sort}: {count} of {len(results)} {what}", *(wrong if "-v" in sys.argv else ()), sep="\n  ")
