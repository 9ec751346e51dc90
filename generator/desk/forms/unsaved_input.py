"""Adds to the page of a refusal what was typed and is not on that page, and says that files were not kept.

A template marks the place with ``_MARK``. A page that keeps the input in its own way leaves the mark out.
"""

from __future__ import annotations

import json
from html.parser import HTMLParser
from http import HTTPStatus

from flask import render_template, request
from werkzeug.exceptions import RequestEntityTooLarge

from generator.desk.forms.stamps import TEXT_BOXES
from generator.desk.forwarding.request_jobs import uploaded_names
from generator.desk.web.problem_page import page_before

_MARK = "<!-- unsaved input -->"
# A script opens the cells of a sheet for typing, so the page's list of boxes lacks them.
_CELL = "cell."


class _PageTexts(HTMLParser):
    """The ``texts`` of a page's elements and the values of its fields."""

    def __init__(self, html: str) -> None:
        super().__init__()
        self.texts: set[str] = set()
        self.feed(html)

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.handle_data(dict(attrs).get("value") or "")

    def handle_data(self, data: str) -> None:
        self.texts.add(_plain(data))


def with_unsaved_input(html: str, status: int) -> str:
    """Return the page that answers a form, with the input that a refusal would otherwise lose."""
    # Another site must not be able to put its words on a page of the desk.
    if status < HTTPStatus.BAD_REQUEST or _MARK not in html or not page_before():
        return html
    try:
        typed = _typed_texts()
        has_files = bool(uploaded_names())
    except RequestEntityTooLarge:
        typed = []
        has_files = request.mimetype == "multipart/form-data"
    shown = _PageTexts(html).texts
    texts = [text for text in typed if _plain(text) not in shown]
    return html.replace(_MARK, render_template("_unsaved_input.html.j2", texts=texts, has_files=has_files))


def _typed_texts() -> list[str]:
    try:
        boxes = set(json.loads(request.form.get(TEXT_BOXES, "[]")))
    except (ValueError, TypeError, RecursionError):
        boxes = set()
    texts = []
    for name, text in request.form.items(multi=True):
        if text.strip() and (name in boxes or name.startswith(_CELL)):
            texts.append(text)
    return list(dict.fromkeys(texts))


def _plain(text: str) -> str:
    return " ".join(text.split())
