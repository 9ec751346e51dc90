"""Reads the expiry date of a web server's certificate with OpenSSL."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

from generator._internal.model.finding import SetupError
from generator._internal.programs.run_program import run_program


def certificate_end(path: Path) -> datetime | None:
    """Return the last moment (UTC) of the certificate in a file, None where none can be read there."""
    command = ["openssl", "x509", "-noout", "-enddate", "-in", str(path)]
    try:
        not_after = run_program(command).stdout.decode("ascii").strip().removeprefix("notAfter=")
        return datetime.strptime(not_after, "%b %d %H:%M:%S %Y GMT").replace(tzinfo=UTC)
    except (SetupError, ValueError):
        return None
