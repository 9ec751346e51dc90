"""Refuses guessable passwords, and hashes the others; wraps zxcvbn and argon2-cffi."""

from __future__ import annotations

import re
import threading
import unicodedata
from collections.abc import Iterable
from functools import cache

from argon2 import PasswordHasher
from argon2.exceptions import VerificationError

from generator.core.language import _

SHORTEST = 8
LONGEST = 200
_FEWEST_GUESSES = 10**8
_SCORED_LENGTH = 72  # zxcvbn takes no more
# OWASP's smallest setting for Argon2id, 19 MiB, so that many can sign in at once on a small server.
_HASHER = PasswordHasher(time_cost=2, memory_cost=19 * 1024, parallelism=1)
# Each hash takes 19 MiB and a whole core, so more than two at once would be no faster.
_HASHING = threading.Semaphore(2)
# zxcvbn's lists are American. Neighbours know these numbers: mobile, identity card, birthday.
_KNOWN_NUMBER = re.compile(r"\d{17}[\dXx]|1[3-9]\d{9}|(?:19|20)\d\d(?:0[1-9]|1[0-2])[0-3]\d")
_COMMON_WORDS = (
    *("5201314", "1314520", "520520", "1314", "520", "168", "518", "147258", "258369", "147258369"),
    *("woaini", "aini", "nihao", "mima", "kouling", "wodemima", "zhongguo", "beijing", "facai", "pingan"),
    *("cunwu", "gongkai", "cunweihui", "cunwei", "caiwu", "kuaiji", "baozhang", "shenhe", "guanliyuan"),
    *("一二三四五六七八", "一二三四五六七八九", "一二三四五六七八九十", "村务公开", "村务监督委员会"),
)


def password_problem(password: str, own_words: Iterable[str] = ()) -> str:
    """Return why a new password is refused, or ""; ``own_words`` are the person's name and village."""
    from zxcvbn import zxcvbn  # its word lists take 15 MB, and most requests set no password

    if not SHORTEST <= len(password) <= LONGEST or not password.isprintable():
        text = _("The passphrase must have {shortest} to {longest} characters and no line breaks")
        return text.format(shortest=SHORTEST, longest=LONGEST)
    plain = unicodedata.normalize("NFKC", password)
    if plain.isdecimal():
        return _(
            "A passphrase cannot be all digits. "
            "Join a few words that nobody would think of, such as the names of three things."
        )
    unknown = _KNOWN_NUMBER.sub("1", plain)[:_SCORED_LENGTH]
    if zxcvbn(unknown, user_inputs=[*own_words, *_COMMON_WORDS])["guesses"] < _FEWEST_GUESSES:
        return _(
            "This passphrase is too easy to guess. Use no phone number, birthday, "
            "village name or common passphrase; join a few words that nobody would think of."
        )
    return ""


def hash_password(password: str) -> str:
    """Return the salted Argon2id hash of a password."""
    with _HASHING:
        return _HASHER.hash(password)


def is_password(password: str, stored_hash: str) -> bool:
    """Return whether a password has this hash; without a hash the answer takes just as long."""
    try:
        with _HASHING:
            return _HASHER.verify(stored_hash or _unused_hash(), password) and bool(stored_hash)
    except VerificationError:
        return False


@cache
def _unused_hash() -> str:
    return _HASHER.hash("")
