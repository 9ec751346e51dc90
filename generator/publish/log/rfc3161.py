"""Builds requests for RFC 3161 timestamps, and verifies the tokens, with OpenSSL."""

from __future__ import annotations

import hashlib
import re
import subprocess
import tempfile
from datetime import UTC, datetime
from pathlib import Path
from typing import NamedTuple

from generator.core.language import N_, _, translate_message
from generator.core.system.run_program import run_program
from generator.core.values.finding import SetupError

# A line of OpenSSL's output, such as "Time stamp: Mar 5 08:15:00 2026 GMT".
_TIME = re.compile(r"^Time stamp: (\w{3} +\d{1,2} \d\d:\d\d:\d\d)(?:\.\d+)? (\d{4}) GMT$", re.M)
# A line of OpenSSL's hex dump of the stamped hash, such as " 0000 - 3a 7f …".
_DUMP = re.compile(r"^ {4}[0-9a-f]{4} - ((?:[0-9a-f]{2}[ -]?)+)", re.M)
# Phrases in OpenSSL's output, each with our message for it.
_CAUSES = (
    (
        "message imprint mismatch",
        N_("The content does not match the timestamp; it was changed after stamping"),
    ),
    (
        "certificate verify error",
        N_("The timestamp was not issued by an authority that the given certificate trusts"),
    ),
)


class Timestamp(NamedTuple):
    """The content of a token: the SHA-256 (hex) of the stamped text, and the time (UTC)."""

    digest: str
    moment: datetime


class TimestampVerdict(NamedTuple):
    """Whether a token is valid for a text, and the reason if it is not."""

    holds: bool
    problem: str = ""


def query_for(content: bytes) -> bytes:
    """Return the timestamp request for ``content``; raises SetupError without OpenSSL."""
    with tempfile.TemporaryDirectory() as folder:
        source = Path(folder) / "content"
        query = Path(folder) / "query"
        source.write_bytes(content)
        result = _openssl("-query", "-data", str(source), "-sha256", "-cert", "-out", str(query))
        if result.returncode:
            raise SetupError(_("openssl failed: {problem}").format(problem=_output(result).strip()))
        return query.read_bytes()


def read_timestamp(token: bytes) -> Timestamp | None:
    """Parse a token without verifying it; return None if the authority granted no timestamp."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "token"
        path.write_bytes(token)
        result = _openssl("-reply", "-in", str(path), "-text")
    text = result.stdout.decode("utf-8", "replace").replace("\r\n", "\n")
    time = _TIME.search(text)
    imprint = text.partition("Message data:")[2].partition("Serial number:")[0]
    digest = "".join(re.sub("[ -]", "", run) for run in _DUMP.findall(imprint))
    if result.returncode or time is None or len(digest) != hashlib.sha256().digest_size * 2:
        return None
    moment = datetime.strptime(f"{time[1]} {time[2]}", "%b %d %H:%M:%S %Y").replace(tzinfo=UTC)
    return Timestamp(digest, moment)


def verify_timestamp(token: bytes, content: bytes, authority: Path) -> TimestampVerdict:
    """Return whether ``token`` covers ``content`` and chains to the certificates in ``authority``.

    Certificates are checked as of the token's time, so a timestamp stays valid after they expire.
    """
    timestamp = read_timestamp(token)
    if timestamp is None:
        return TimestampVerdict(False, _("Not a timestamp"))
    if timestamp.digest != hashlib.sha256(content).hexdigest():
        return TimestampVerdict(
            False, _("The content does not match the timestamp; it was changed after stamping")
        )
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "token"
        stamped = Path(folder) / "content"
        path.write_bytes(token)
        stamped.write_bytes(content)
        unix_time = str(int(timestamp.moment.timestamp()))
        files = ("-in", str(path), "-data", str(stamped))
        trust = ("-CAfile", str(authority), "-attime", unix_time)
        result = _openssl("-verify", *files, *trust)
    if result.returncode == 0:
        return TimestampVerdict(True)
    output = _output(result)
    problem = translate_message(
        next((problem for words, problem in _CAUSES if words in output), N_("Timestamp not valid"))
    )
    return TimestampVerdict(False, problem)


def _output(result: subprocess.CompletedProcess[bytes]) -> str:
    return (result.stderr + result.stdout).decode("utf-8", "replace")


def _openssl(*arguments: str) -> subprocess.CompletedProcess[bytes]:
    return run_program(("openssl", "ts", *arguments))
