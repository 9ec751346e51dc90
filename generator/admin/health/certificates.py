"""Reads the expiry date of a web server's certificate."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path


def certificate_end(path: Path) -> datetime | None:
    """Return the last moment (UTC) of the certificate in a file, None where none can be read there."""
    from cryptography.x509 import load_pem_x509_certificate

    try:
        return load_pem_x509_certificate(path.read_bytes()).not_valid_after_utc
    except (OSError, ValueError):
        return None
