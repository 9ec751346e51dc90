"""HTTP responses that send a file: a download, or a stored receipt."""

from __future__ import annotations

from urllib.parse import quote

from flask import Response

from generator.core.language import for_user
from generator.desk.stores.uploads import UploadNotFoundError
from generator.read.registers.receipt_store import ReceiptStore, look_up


def download(content: bytes, name: str) -> Response:
    """Return a file to be saved under ``name``, which is worded for the reader."""
    response = Response(content, mimetype="application/octet-stream")
    response.headers["Content-Disposition"] = f"attachment; filename*=UTF-8''{quote(for_user(name), safe='')}"
    return response


def stored_response(store: ReceiptStore | None, sha256: str) -> Response:
    """Return a picture or PDF file of ``store``; raises UploadNotFoundError."""
    stored = look_up(store, sha256)
    content = store.get(stored.name) if store is not None and stored.is_sound else None
    if content is None:
        raise UploadNotFoundError(sha256)
    if stored.kind == "pdf":
        return download(content, f"{sha256[:8]}.pdf")
    return Response(content, mimetype="image/jpeg")
