"""A person's request to become a reviewer, and the code in which she sends it."""

from __future__ import annotations

import hashlib
from base64 import b64decode, b64encode, urlsafe_b64decode, urlsafe_b64encode
from dataclasses import dataclass

from generator.core.config.people import Person, is_key_name, is_place
from generator.core.git.repository import GitRefusedError
from generator.core.language import _

# The prefix of a code: "review" (审核) in pinyin.
_START = "shenhe-"
_KIND = "ssh-ed25519"
# What precedes an Ed25519 key in SSH's format: the length and name of its type, and the key's length.
_KEY_HEAD = b"\0\0\0\x0bssh-ed25519\0\0\0\x20"
_KEY_SIZE = 32
_CHECK_SIZE = 4


@dataclass(frozen=True, slots=True)
class AdmissionRequest:
    """Who asks, and the ``public`` half of the key as allowed_signers writes it; nothing in it is secret."""

    person: Person
    public: str

    @property
    def code(self) -> str:
        """Return the request as one word, which means nothing to a shell or a chat program."""
        content = self._content()
        text = urlsafe_b64encode(content + hashlib.sha256(content).digest()[:_CHECK_SIZE]).decode()
        return _START + text.rstrip("=")

    @property
    def check_number(self) -> str:
        """Return the digits that two people compare on the phone, to confirm that it is the same request."""
        digits = f"{int.from_bytes(hashlib.sha256(self._content()).digest(), 'big') % 10**12:012}"
        return f"{digits[:4]} {digits[4:8]} {digits[8:]}"

    def _content(self) -> bytes:
        words = (self.person.name, self.person.role, *self.person.places)
        return b64decode(self.public.split()[1])[-_KEY_SIZE:] + "\n".join(words).encode()


def read_request(code: str) -> AdmissionRequest:
    """Return the request that ``code`` stands for; raises GitRefusedError for a damaged one."""
    refusal = GitRefusedError(
        _("The request code is incomplete or mistyped. Ask the person to press “Copy” and send it again.")
    )
    word = "".join(code.split())
    try:
        content = urlsafe_b64decode(f"{word.removeprefix(_START)}==")[:-_CHECK_SIZE]
        name, role, *places = content[_KEY_SIZE:].decode().split("\n")
    except ValueError:
        raise refusal from None
    public = f"{_KIND} {b64encode(_KEY_HEAD + content[:_KEY_SIZE]).decode()}"
    request = AdmissionRequest(Person(name, role, tuple(places)), public)
    is_sound = is_key_name(name) and role.isprintable() and places and all(map(is_place, places))
    if request.code != word or not is_sound:
        raise refusal
    return request
