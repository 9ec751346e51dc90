"""A restic key that opens at once: restic makes keys that cost half a second on every call."""

from __future__ import annotations

import hashlib
import json
import os
import subprocess
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

from generator.admin.backups.restic import Restic


@contextmanager
def cheap_new_keys() -> Iterator[None]:
    """Cheapen the key of each repository that this process creates, before its first backup."""
    create = Restic.create

    def create_and_cheapen(repository: Restic) -> bool:
        is_new = create(repository)
        if is_new:
            cheapen_key(Path(repository.place), repository.key)
        return is_new

    with patch.object(Restic, "create", create_and_cheapen):
        yield


def cheapen_key(repository: Path, password: str) -> None:
    """Wrap the repository's master key anew with the same password and scrypt's lowest cost.

    The format is that of restic's design document; the repository stays encrypted with the same master key.
    """
    (file,) = (repository / "keys").iterdir()
    key = json.loads(file.read_bytes())
    wrapped = b64decode(key["data"])
    master = _aes_ctr(_derive(key, password)[:32], wrapped[:16], wrapped[16:-16])

    key |= {"N": 2, "r": 1, "p": 1}
    derived, nonce = _derive(key, password), os.urandom(16)
    encrypted = _aes_ctr(derived[:32], nonce, master)
    tag = _poly1305(derived[48:], _aes_ctr(derived[32:48], nonce, bytes(16)), encrypted)
    key["data"] = b64encode(nonce + encrypted + tag).decode()

    content = json.dumps(key).encode()
    file.unlink()
    file.with_name(hashlib.sha256(content).hexdigest()).write_bytes(content)


def _derive(key: dict, password: str) -> bytes:
    cost = {"n": key["N"], "r": key["r"], "p": key["p"]}
    return hashlib.scrypt(password.encode(), salt=b64decode(key["salt"]), maxmem=2**28, dklen=64, **cost)


def _aes_ctr(key: bytes, nonce: bytes, content: bytes) -> bytes:
    command = ["openssl", "enc", f"-aes-{8 * len(key)}-ctr", "-K", key.hex(), "-iv", nonce.hex()]
    return subprocess.run(command, input=content, capture_output=True, check=True).stdout


def _poly1305(key: bytes, pad: bytes, content: bytes) -> bytes:
    factor, total = int.from_bytes(key, "little") & 0x0FFFFFFC0FFFFFFC0FFFFFFC0FFFFFFF, 0
    for start in range(0, len(content), 16):
        block = int.from_bytes(content[start : start + 16] + b"\x01", "little")
        total = (total + block) * factor % (2**130 - 5)
    return ((total + int.from_bytes(pad, "little")) % 2**128).to_bytes(16, "little")
