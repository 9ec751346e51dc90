"""Writes and checks ed25519 signatures in the form of ``ssh-keygen -Y sign`` (OpenSSH's PROTOCOL.sshsig)."""

from __future__ import annotations

import hashlib
from base64 import b64decode, b64encode

from generator.core.git.locked_keys import UnlockedKey

_BEGIN = b"-----BEGIN SSH SIGNATURE-----\n"
_END = b"-----END SSH SIGNATURE-----\n"
_MAGIC = b"SSHSIG"
_VERSION = b"\0\0\0\1"
_KIND = b"ssh-ed25519"
_HASH = b"sha512"
_WIDTH = 70
# The position of the public key in a signature.
_KEY = slice(33, 65)
# The length of the raw signature, which comes last.
_SIGNATURE_SIZE = 64


def sign(key: UnlockedKey, content: bytes, namespace: str) -> bytes:
    """Return the armoured signature over ``content``; raises WrongPassphraseError and DamagedKeyError."""
    signature = key.private.sign(_signed_data(content, namespace))
    return _armoured(key.private.public_key().public_bytes_raw(), signature, namespace)


def signing_key(armoured: bytes, content: bytes, namespace: str) -> str | None:
    """Return the base64 of the public key that signed ``content``; "" if the signature is not valid.

    None means that the signature does not have exactly the form that ``sign`` writes.
    """
    from cryptography.exceptions import InvalidSignature
    from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

    try:
        blob = b64decode(armoured.removeprefix(_BEGIN).removesuffix(_END))
    except ValueError:
        return None
    public, signature = blob[_KEY], blob[-_SIGNATURE_SIZE:]
    if armoured != _armoured(public, signature, namespace):
        return None
    try:
        Ed25519PublicKey.from_public_bytes(public).verify(signature, _signed_data(content, namespace))
    except (InvalidSignature, ValueError):
        return ""
    return b64encode(_strings(_KIND, public)).decode()


def _signed_data(content: bytes, namespace: str) -> bytes:
    return _MAGIC + _strings(namespace.encode(), b"", _HASH, hashlib.sha512(content).digest())


def _armoured(public: bytes, signature: bytes, namespace: str) -> bytes:
    fields = _strings(_strings(_KIND, public), namespace.encode(), b"", _HASH, _strings(_KIND, signature))
    text = b64encode(_MAGIC + _VERSION + fields)
    lines = (text[start : start + _WIDTH] + b"\n" for start in range(0, len(text), _WIDTH))
    return _BEGIN + b"".join(lines) + _END


def _strings(*parts: bytes) -> bytes:
    return b"".join(len(part).to_bytes(4, "big") + part for part in parts)
