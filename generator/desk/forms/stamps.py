"""Stamps each form of a page with the page's id and the state of the form's subject.

A stamp is a hidden field, by which ``guard`` recognises a repeated or outdated form. The subject is what the
form acts on (see ``subjects``). The stamps are added to the finished HTML, so no template can leave one out.
"""

from __future__ import annotations

import json
import re
import secrets
from html import unescape
from urllib.parse import parse_qsl, unquote, urlsplit

from flask import current_app, g, request
from markupsafe import Markup, escape
from werkzeug.exceptions import HTTPException

from generator.desk.forms.subjects import FormSubject, subject_of
from generator.desk.web.app_context import current_context
from generator.desk.web.form_stamp import STAMP, Stamp

# The field that lists the names of a form's boxes for text. A box for a passphrase is never among them.
TEXT_BOXES = "text_boxes"
_NOT_TEXT = ("hidden", "password", "file", "checkbox", "radio", "submit")
# Users' text is escaped, so only a template can have written these tags.
_FORM = re.compile(r'<form\b([^>]*\smethod="post"[^>]*)>(.*?)</form>', re.DOTALL)
_BOX = re.compile(r"<(?:input|textarea)\b([^>]*)>")
_ATTRIBUTE = re.compile(r'([\w-]+)="([^"]*)"')


def requested_subject() -> FormSubject | None:
    """Return the subject of the current request."""
    return subject_of(request.endpoint or "", request.view_args or {}, request.args)


def subject_at(address: str) -> FormSubject | None:
    """Return the subject of a form that is sent to ``address``."""
    url = urlsplit(address)
    try:
        endpoint, arguments = current_app.url_map.bind("").match(unquote(url.path), "POST")
    except HTTPException:
        return None
    return subject_of(endpoint, arguments, dict(parse_qsl(url.query)))


def note_shown_state() -> None:
    """Read the state of a page's subject before its route does.

    If the subject changes while the page is being made, the page's forms are then outdated from the start.
    """
    subject = requested_subject()
    if request.method == "GET" and subject is not None and request.blueprint != "preview":
        _known_states()[subject] = subject.state(current_context())


def _known_states() -> dict[FormSubject, str]:
    states: dict[FormSubject, str] = g.setdefault("subject_states", {})
    return states


def _shown_state(subject: FormSubject | None) -> str:
    if subject is None:
        return ""
    states = _known_states()
    if subject not in states:
        states[subject] = subject.state(current_context())
    return states[subject]


def stamped(html: str) -> str:
    """Return a page with a stamp in each form that is posted."""
    page_id = g.setdefault("page_id", secrets.token_hex(12))

    def stamp_form(match: re.Match[str]) -> str:
        attributes, content = match.groups()
        if f'name="{STAMP}"' in content:
            # The page offers to resend an earlier form, which must keep the stamp of the state that it was
            # filled in for.
            return match[0]
        action = _attributes_in(attributes).get("action")
        if action is None:
            # A page that answers a form is shown again at another address.
            action = request.path
            attributes += f' action="{escape(action)}"'
        fields = _hidden(STAMP, str(Stamp(page_id, _shown_state(subject_at(action)))))
        if boxes := _text_boxes(content):
            fields += _hidden(TEXT_BOXES, json.dumps(boxes, ensure_ascii=False))
        return f"<form{attributes}>{content}{fields}</form>"

    return _FORM.sub(stamp_form, html)


def _text_boxes(html: str) -> list[str]:
    boxes = map(_attributes_in, _BOX.findall(html))
    names = [box["name"] for box in boxes if "name" in box and box.get("type") not in _NOT_TEXT]
    return list(dict.fromkeys(names))


def _attributes_in(tag: str) -> dict[str, str]:
    return {name: unescape(value) for name, value in _ATTRIBUTE.findall(tag)}


def _hidden(name: str, value: str) -> str:
    return str(Markup('<input type="hidden" name="{}" value="{}">').format(name, value))
