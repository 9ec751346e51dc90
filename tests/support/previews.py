"""Waits for the pages of `cunwu serve`."""

from __future__ import annotations

import time
import urllib.request


def wait_for(url: str, text: str, seconds: float = 40) -> str:
    """Return the page at ``url`` once it holds ``text``; fail when it does not in time."""
    deadline = time.monotonic() + seconds
    page = ""
    while time.monotonic() < deadline:
        try:
            with urllib.request.urlopen(url, timeout=5) as answer:
                page = answer.read().decode("utf-8")
        except OSError:
            page = ""
        if text in page:
            return page
        time.sleep(0.1)
    raise AssertionError(f"{url} never showed {text!r}")
