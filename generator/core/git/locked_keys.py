"""Creates and unlocks ed25519 keys in OpenSSH's format, locked by a passphrase; wraps cryptography.

The library is imported where it is used: every command that reads git loads this module, and few sign.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.language import _, pgettext
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import SetupError

if TYPE_CHECKING:
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

VARIABLE = "CUNWU_PASSPHRASE"
# Rounds of the key derivation, as many as ssh-keygen takes.
ROUNDS = 16


class WrongPassphraseError(Exception):
    """The passphrase does not open the key."""


class DamagedKeyError(Exception):
    """The file is missing, or is not a locked ed25519 key."""


@dataclass(frozen=True)
class UnlockedKey:
    """The key at ``path``; ``variables`` hold its passphrase as VARIABLE."""

    path: Path
    variables: Mapping[str, str] = field(repr=False)

    @cached_property
    def private(self) -> Ed25519PrivateKey:
        """Return the private key, decrypted once; raises WrongPassphraseError and DamagedKeyError."""
        from cryptography.exceptions import UnsupportedAlgorithm
        from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
        from cryptography.hazmat.primitives.serialization import load_ssh_private_key

        try:
            content = self.path.read_bytes()
            load_ssh_private_key(content, None)
        except TypeError:
            pass  # the key is intact, and needs its passphrase
        except (FileNotFoundError, ValueError, UnsupportedAlgorithm):
            raise DamagedKeyError from None
        else:
            # The key has no passphrase, so anybody could sign with it.
            raise DamagedKeyError
        try:
            key = load_ssh_private_key(content, self.variables.get(VARIABLE, "").encode())
        except (TypeError, ValueError):
            raise WrongPassphraseError from None
        if not isinstance(key, Ed25519PrivateKey):
            raise DamagedKeyError
        return key


def unlock(path: Path, passphrase: str) -> UnlockedKey:
    """Return the key at ``path``, ready to sign; raises WrongPassphraseError and DamagedKeyError."""
    key = UnlockedKey(path, {VARIABLE: passphrase})
    _decrypted = key.private
    return key


def make_locked_key(path: Path, name: str, passphrase: str) -> str:
    """Write a new key to ``path``, locked with ``passphrase``, and return its public half.

    The public half is also written beside it, with ``name`` as its comment. Raises SetupError for an empty
    passphrase, and where a key is there already.
    """
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
    from cryptography.hazmat.primitives.serialization import Encoding, PrivateFormat, PublicFormat

    if not passphrase or path.exists():
        problem = (
            pgettext("key file", "{path} already exists").format(path=path.name)
            if passphrase
            else _("there is no passphrase")
        )
        raise SetupError(_("Could not create a signing key: {problem}").format(problem=problem))
    key = Ed25519PrivateKey.generate()
    lock = PrivateFormat.OpenSSH.encryption_builder().kdf_rounds(ROUNDS).build(passphrase.encode())
    public = key.public_key().public_bytes(Encoding.OpenSSH, PublicFormat.OpenSSH).decode()
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    write_atomic(path.with_name(f"{path.name}.pub"), f"{public} {name}\n".encode())
    write_atomic(path, key.private_bytes(Encoding.PEM, PrivateFormat.OpenSSH, lock), mode=0o600)
    return public
