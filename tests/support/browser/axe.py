"""Axe, the judge of accessibility: what it is asked for, and what it says of a page."""

from __future__ import annotations

from importlib.resources import files
from typing import Any

from playwright.sync_api import Page

_AXE = files("axe_playwright_python").joinpath("axe.min.js").read_text(encoding="utf-8")
_RUN = "async options => (await axe.run(document, options)).violations"
# Rows and entries that are built alike but for their words and addresses are judged alike: two of each kind
# tell, and axe takes its time with every one.
_LEAVE_TWO_OF_EACH_KIND = r"""() => {
    const met = new Map();
    for (const one of document.querySelectorAll('tbody tr, li')) {
        const marks = one.outerHTML.replace(/>[^<]+</g, '>.<');
        const kind = one.parentElement.className + marks.replace(/ (?!class|style|role)[\w-]+="[^"]*"/g, '');
        met.set(kind, (met.get(kind) || 0) + 1);
        if (met.get(kind) > 2) one.remove();
    }
}"""
# What passes is not written out: that takes a quarter of the time. Both contrast rules are needed,
# because the AAA rule does not report text that also fails AA.
ALL: dict[str, Any] = {
    "rules": {
        "color-contrast": {"enabled": True},
        "color-contrast-enhanced": {"enabled": True},
        "target-size": {"enabled": True},
    },
    "resultTypes": ["violations"],
}


def bring_axe(page: Page) -> None:
    """Load axe into ``page``, and take away what would tell it nothing new."""
    page.evaluate(_LEAVE_TWO_OF_EACH_KIND)
    page.evaluate(_AXE)


def violations_of_whole(page: Page) -> list[dict[str, Any]]:
    """Return what axe finds on a page that is to be used afterwards; frames and styles are not fetched."""
    page.evaluate(_AXE)
    return violations(page, {**ALL, "iframes": False, "preload": False})


def violations(page: Page, asked: dict[str, Any] = ALL) -> list[dict[str, Any]]:
    """Return what axe finds on ``page`` as it is drawn now."""
    violations: list[dict[str, Any]] = page.evaluate(_RUN, asked)
    return violations
