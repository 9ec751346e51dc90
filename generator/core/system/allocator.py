"""Keeps a process with many threads from holding on to the memory that each of them once used."""

from __future__ import annotations

import ctypes
import sys

# glibc's malloc.h
_M_MMAP_THRESHOLD = -3
_M_ARENA_MAX = -8


def share_memory_between_threads() -> None:
    """Make glibc use two heaps instead of one per thread, and release large blocks. Linux only."""
    mallopt = getattr(ctypes.CDLL(None), "mallopt", None) if sys.platform == "linux" else None
    if mallopt is not None:
        mallopt(_M_ARENA_MAX, 2)
        mallopt(_M_MMAP_THRESHOLD, 4 * 1024 * 1024)
