"""Each kind of form is sent twice, and then from a window that was opened before it was sent."""

from __future__ import annotations

import re
import sqlite3
from contextlib import closing
from dataclasses import replace
from html import unescape
from io import BytesIO
from pathlib import Path

import pytest

from generator.desk.forms.stamps import subject_at
from generator.desk.forms.subjects import MERGING_ROUTES
from tests.support.desk.cheap_keys import cheap_keys
from tests.support.desk.clerks import NOW, Page, git
from tests.support.desk.every_form import FORMS, Fields, Form, Office
from tests.support.sample import tree

pytestmark = pytest.mark.slow


def everything_stored(form: Form) -> dict[str, object]:
    """Return what a form can change: drafts, accounts, git, the private folder and the desk's other files."""
    context = form.sender.context
    stored: dict[str, object] = {
        # Showing a draft notes what it has seen, which is not an edit.
        "drafts": [replace(upload, seen={}) for upload in context.uploads.listed(NOW)],
        "git": git(context.root, "for-each-ref"),
        "private": tree(context.root / "content_private"),
    }
    for name, content in tree(context.home).items():
        if content.startswith(b"SQLite"):
            stored[str(name)] = rows_in(context.home / name)
        elif not str(name).endswith("work.json"):
            stored[str(name)] = content
    return stored


def rows_in(database: Path) -> dict[str, object]:
    """Return the rows of each table but the log of events, and only the number of sessions."""
    with closing(sqlite3.connect(database)) as connection:
        tables = [
            name for (name,) in connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'")
        ]
        rows = {name: connection.execute(f"SELECT * FROM {name}").fetchall() for name in tables}
    return {name: row for name, row in rows.items() if row} | {
        "events": None,
        "sessions": len(rows.get("sessions", ())),
    }


def opened(form: Form) -> dict[str, str]:
    """Open the form's page in a window, and return the token and the stamp that the form has there."""
    page = form.sender.get(form.page)
    with form.sender.client.application.test_request_context():
        for action, content in re.findall(r'<form[^>]* action="([^"]*)"(.*?)</form>', page.html, re.DOTALL):
            fields = dict(re.findall(r'name="(csrf_token|stamp)" value="([^"]*)"', content))
            if fields and subject_at(unescape(action)) == subject_at(form.action):
                return fields
    raise AssertionError(page.text)


def send(form: Form, window: Fields, changed: Fields | None = None) -> Page:
    fields: dict[str, object] = {**form.fields, **(changed or {}), **window}
    for name, value in fields.items():
        if isinstance(value, tuple):
            fields[name] = (BytesIO(value[0]), value[1])
    return form.sender.post(form.action, fields, token=str(window["csrf_token"]))


def test_every_route_that_compares_versions_itself_is_tried():
    assert set(FORMS) >= MERGING_ROUTES


@pytest.mark.parametrize("endpoint", sorted(FORMS))
def test_a_form_is_done_once_and_not_from_an_outdated_page(endpoint: str, tmp_path: Path):
    with cheap_keys():
        form = FORMS[endpoint](Office(tmp_path))
        routes = form.sender.client.application.url_map.bind("")
        assert routes.match(form.action.partition("?")[0], "POST")[0] == endpoint
        older_window = opened(form)
        window = opened(form)
        before = everything_stored(form)

        first = send(form, window)
        done = everything_stored(form)
        second = send(form, window)

        assert first.status in (200, 302), first.text
        assert done != before
        assert everything_stored(form) == done
        if endpoint != "account.leave":
            assert second.status in (200, 302), second.text
        if form.older is None:
            return
        if second.onward:
            # The page takes the messages of the first window away.
            form.sender.get(second.onward)
        form.meanwhile()
        done = everything_stored(form)

        outdated = send(form, older_window, form.older)

        assert everything_stored(form) == done
        if endpoint == "submit.keep_both":
            # Its only possible wish has been met, so there is nothing to report.
            return
        is_refused = 400 <= outdated.status < 500
        assert is_refused or 'class="flash"' in form.sender.follow(outdated).html
