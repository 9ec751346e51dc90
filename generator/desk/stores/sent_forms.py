"""Remembers the forms that were sent, and the pages that answered them.

All of it stays in the memory of the request process, because a page may show an invitation or a list of
persons.
"""

from __future__ import annotations

import threading
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TypeVar

_PAGE_LIFETIME = timedelta(minutes=30)
_MOST_PAGES = 200
_MOST_FORMS = 10_000
_Value = TypeVar("_Value")


@dataclass(frozen=True, slots=True)
class FormOutcome:
    """The ``address`` that shows the result of an accepted form, and the messages that were shown there."""

    address: str
    messages: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class AnswerPage:
    """The page that answered a form, by language. ``reader`` identifies the only session that may see it."""

    reader: str
    moment: datetime
    status: int
    html: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Autosave:
    """The version and the state of a draft after its open page has saved it."""

    version: str = ""
    state: str = ""


class SentForms:
    """What the desk knows of recent forms. The oldest entries make room for new ones."""

    def __init__(self) -> None:
        self._changed = threading.Condition()
        # The subject that each running request has to itself.
        self._held: dict[str, str] = {}
        self._outcomes: dict[str, FormOutcome] = {}
        self._pages: dict[str, AnswerPage] = {}
        self._autosaves: dict[str, Autosave] = {}

    def acquire(self, request_id: str, subject: str) -> None:
        """Wait until no other form about ``subject`` is being carried out, and make later ones wait."""
        with self._changed:
            if request_id not in self._held:
                self._changed.wait_for(lambda: subject not in self._held.values())
                self._held[request_id] = subject

    def release(self, request_id: str) -> None:
        """Let the next form about a request's subject begin."""
        with self._changed:
            self._held.pop(request_id, None)
            self._changed.notify_all()

    def outcome(self, fingerprint: str) -> FormOutcome | None:
        """Return the outcome of a form, or None if it has not been accepted."""
        return self._outcomes.get(fingerprint)

    def note_outcome(self, fingerprint: str, outcome: FormOutcome) -> None:
        """Record that a form was accepted."""
        self._put(self._outcomes, fingerprint, outcome, _MOST_FORMS)

    def autosave(self, page_id: str) -> Autosave:
        """Return the last autosave of a page; an empty one if there was none."""
        return self._autosaves.get(page_id, Autosave())

    def note_autosave(self, page_id: str, autosave: Autosave) -> None:
        """Record that a page has saved its draft and stays open."""
        self._put(self._autosaves, page_id, autosave, _MOST_FORMS)

    def page(self, name: str, moment: datetime) -> AnswerPage | None:
        """Return a kept page, or None if it is gone."""
        self.forget_old_pages(moment)
        return self._pages.get(name)

    def keep_page(self, name: str, page: AnswerPage) -> None:
        """Keep a page for half an hour."""
        self._put(self._pages, name, page, _MOST_PAGES)

    def forget_old_pages(self, moment: datetime) -> None:
        """Forget the pages whose time is up."""
        with self._changed:
            for name, page in list(self._pages.items()):
                if moment - page.moment >= _PAGE_LIFETIME:
                    del self._pages[name]

    def forget_pages(self) -> None:
        """Forget all pages, because they may show what has been erased."""
        with self._changed:
            self._pages.clear()

    def _put(self, entries: dict[str, _Value], key: str, value: _Value, limit: int) -> None:
        with self._changed:
            entries[key] = value
            if len(entries) > limit:
                del entries[next(iter(entries))]
