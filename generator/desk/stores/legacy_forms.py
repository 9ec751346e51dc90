"""Converts the JSON that the desk stored before 0.4.0, in which an object was a list of its fields.

Each function returns JSON that is already in today's form unchanged.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

_RENAMED = {"says": "hints", "mends": "edits", "compared": "has_compared", "taken_up": "is_taken_up"}
_HINTS = ("village", "item", "period", "slug")
_RECEIPT_CHANGE = ("display_path", "key", "words", "caption", "sha256", "is_taken", "origin", "invoices")
_INVOICE = ("number", "day", "total", "net", "buyer", "seller", "doubts", "is_red")


def current_upload(stored: Any) -> dict[str, Any]:
    """Return the state of an upload in today's form."""
    if "says" not in stored:
        return dict(stored)
    upload = {_RENAMED.get(name, name): value for name, value in dict(stored).items()}
    upload["hints"] = _named(_HINTS, upload["hints"])
    upload["sheets"] = [[*key, _named(_HINTS, hints)] for *key, hints in upload["sheets"]]
    upload["receipts"] = [_receipt_change(change) for change in upload.get("receipts", ())]
    upload["figures"] = [_figure_row(*figure) for figure in upload.get("figures", ())]
    upload["found"] = {
        "paths": upload.get("found", ()),
        "problem": upload.pop("problem", ""),
        "is_published": upload.pop("is_published", False),
    }
    return upload


def current_invoice(stored: Any) -> Any:
    """Return an invoice in today's form."""
    if not isinstance(stored, list):
        return stored
    invoice = _named(_INVOICE, stored)
    for name in ("day", "total", "net"):
        if invoice[name] == "None":
            invoice[name] = None
    return invoice


def current_removal(stored: Any) -> Any:
    """Return the note about a deleted upload in today's form."""
    if not isinstance(stored, list):
        return stored
    return _named(("begun", "places", "reason", "moment"), stored)


def current_sheet(stored: Any) -> Any:
    """Return a sheet of a submission's original in today's form."""
    if not isinstance(stored, list):
        return stored
    title, rows, is_excerpt = stored
    return {"title": title, "rows": [_sheet_row(*row) for row in rows], "is_excerpt": is_excerpt}


def _sheet_row(number: int, cells: list[Any], remark: str) -> dict[str, Any]:
    named_cells = [_named(("text", "heading", "edit"), cell) for cell in cells]
    return {"number": number, "cells": named_cells, "remark": remark}


def _receipt_change(stored: list[Any]) -> dict[str, Any]:
    change = _named(_RECEIPT_CHANGE, stored)
    change["receipt"] = {"caption": change.pop("caption"), "sha256": change.pop("sha256")}
    change["invoices"] = [current_invoice(invoice) for invoice in change.get("invoices", ())]
    return change


def _figure_row(names: list[str], amount: str | None, reason: str) -> list[Any]:
    if amount is None:
        return [*names, None]
    return [*names, {"amount": amount, "names": names, "reason": reason}]


def _named(names: Sequence[str], values: list[Any]) -> dict[str, Any]:
    # The oldest lists lack the last fields, which then get their defaults.
    return dict(zip(names, values, strict=False))
