"""The stamp by which a form says which page it comes from, and what that page showed."""

from __future__ import annotations

from dataclasses import dataclass

from flask import request

STAMP = "stamp"


@dataclass(frozen=True, slots=True)
class Stamp:
    """The random id of one showing of a page, and the state in which it showed a form's subject."""

    page_id: str
    state: str

    @classmethod
    def sent(cls) -> Stamp:
        """Return the stamp of the current request; its ``page_id`` is "" if there is none."""
        page_id, _colon, state = request.form.get(STAMP, "")[:200].partition(":")
        return cls(page_id, state)

    def __str__(self) -> str:
        """Return the value of the form's field."""
        return f"{self.page_id}:{self.state}"
