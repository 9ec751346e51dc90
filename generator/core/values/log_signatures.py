"""Signatures of the publication log's lines, stored beside the log as JSON lines."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass

NAME = "disclosure-log.sig.jsonl"
NAMESPACE = "cunwu-log"


@dataclass(frozen=True, slots=True)
class LogSignature:
    """One signature: the number of the log's line, the line's SHA-256, the signer's name, the SSH signature.

    The signature covers the bytes of the line, without its line break.
    """

    number: int
    digest: str
    signer: str
    signature: str

    def line(self) -> bytes:
        """Return the signature as a line of its file, without the line break."""
        return json.dumps(asdict(self), ensure_ascii=False, separators=(",", ":")).encode()


def read_signatures(content: bytes) -> tuple[list[LogSignature], list[int]]:
    """Return the signatures in ``content``, and the lines (counted from 1) that hold none."""
    signatures: list[LogSignature] = []
    broken: list[int] = []
    for position, line in enumerate(content.splitlines(), start=1):
        signature = _read_line(line)
        if signature is None:
            broken.append(position)
        else:
            signatures.append(signature)
    return signatures, broken


def without_later(content: bytes, last: int) -> bytes:
    """Return ``content`` without the signatures of lines after number ``last``; all else stays as it is."""
    kept = []
    for line in content.splitlines(keepends=True):
        signature = _read_line(line.rstrip(b"\r\n"))
        if signature is None or signature.number <= last:
            kept.append(line)
    return b"".join(kept)


def _read_line(line: bytes) -> LogSignature | None:
    try:
        fields = json.loads(line)
        signature = LogSignature(fields["number"], fields["digest"], fields["signer"], fields["signature"])
        texts = (signature.digest, signature.signer, signature.signature)
        is_valid = type(signature.number) is int and all(isinstance(text, str) for text in texts)
        # Require an exact round trip, so that a line cannot carry hidden extra data.
        return signature if is_valid and signature.line() == line else None
    except (ValueError, KeyError, TypeError):
        return None
