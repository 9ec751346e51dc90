"""Finds the processes of a running desk, and their memory, in Linux's /proc."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path


def children_of(process: int) -> list[int]:
    """Return the processes that any thread of ``process`` has started, and that are still there."""
    children: list[int] = []
    for task in Path(f"/proc/{process}/task").glob("*"):
        children += map(int, _read(task / "children").split())
    return sorted(children)


def descendants_of(process: int) -> list[int]:
    """Return the children of a process, their children, and so on."""
    return [pid for child in children_of(process) for pid in (child, *descendants_of(child))]


def pool_of(desk: int) -> list[int]:
    """Return the processes of a desk's pool."""
    return [child for child in children_of(desk) if "spawn_main" in _command(child)]


def own_processes(desk: int) -> list[int]:
    """Return a desk's process, its pool, and the resource tracker that Python starts with a pool."""
    return [desk, *(child for child in children_of(desk) if "multiprocessing" in _command(child))]


def is_running(process: int) -> bool:
    """Return whether a process exists, and is not merely waiting for its parent to note its end."""
    return bool(_command(process))


def megabytes(process: int, field: str) -> float:
    """Return a figure of a process's memory, such as VmRSS; 0 if the process has ended."""
    match = re.search(rf"{field}:\s*(\d+)", _read(Path(f"/proc/{process}/status")))
    return int(match[1]) / 1024 if match else 0


def _command(process: int) -> str:
    return _read(Path(f"/proc/{process}/cmdline"))


def _read(path: Path) -> str:
    with suppress(OSError):
        return path.read_text("utf-8", "replace")
    return ""
