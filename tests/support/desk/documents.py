"""Filling in a document at the desk."""

from __future__ import annotations

import re
from html import unescape

from tests.support.chinese_sample import chinese_sample
from tests.support.desk.clerks import Clerk, Page, work_of

DOCUMENTS = sorted(
    path
    for path in (chinese_sample() / "content").glob("*/*/*/*.yaml")
    if not path.name.endswith((".sealed.yaml", "village.yaml"))
)


def begun(clerk: Clerk, item: str, village: str = "qingshi", **more: str) -> Page:
    return clerk.follow(clerk.post("/documents", {"item": item, "village": village, **more}))


def filled(clerk: Clerk, page: Page, fields: dict[str, str], **more: object) -> Page:
    sent = {f"field.{name}": text for name, text in fields.items()}
    answer = clerk.post(f"{work_of(page)}/document", {"version": page.field("version"), **sent, **more})
    return clerk.follow(answer) if answer.status == 302 else answer


def framed(reader: Clerk, address: str) -> Page:
    """Return the public page that is shown within the review at ``address``."""
    (frame,) = re.findall('<iframe[^>]* src="([^"]*)"', reader.get(address).html)
    return reader.get(frame)


def shown_fields(page: Page) -> dict[str, str]:
    """Return what a browser would send back of a form that nobody touched."""
    values = {}
    for tag in re.findall(r'<input [^>]*name="field\.[^>]*>', page.html):
        values[unescape(re.search(r'name="field\.([^"]*)"', tag)[1])] = unescape(
            re.search(r'value="([^"]*)"', tag)[1]
        )
    for name, text in re.findall(
        r'<textarea [^>]*name="field\.([^"]*)"[^>]*>\n(.*?)</textarea>', page.html, re.S
    ):
        values[unescape(name)] = unescape(text)
    for name, options in re.findall(
        r'<select [^>]*name="field\.([^"]*)"[^>]*>(.*?)</select>', page.html, re.S
    ):
        chosen = re.search(r"<option selected>([^<]*)<", options)
        values[unescape(name)] = unescape(chosen[1]) if chosen else ""
    return values
