"""Creates and unlocks passphrase-protected SSH keys without exposing the passphrase."""

from __future__ import annotations

import subprocess
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from generator._internal.messages import _
from generator._internal.model.finding import SetupError
from generator._internal.programs.run_program import run_program

_VARIABLE = "CUNWU_PASSPHRASE"
# Every user can read a command line, and a file outlives its use. So the askpass script holds no secret: it
# reads the passphrase from the environment of that one ssh-keygen process.
_ASKPASS_SCRIPT = f"#!/bin/sh\nprintf '%s\\n' \"${_VARIABLE}\"\n"


class WrongPassphraseError(Exception):
    """The passphrase does not open the key."""


@dataclass(frozen=True, slots=True)
class UnlockedKey:
    """A private key, and the variables with which ssh-keygen opens it while the context lasts."""

    path: Path
    variables: Mapping[str, str]


@contextmanager
def unlocked(path: Path, passphrase: str) -> Iterator[UnlockedKey]:
    """Yield the key at ``path`` with the variables that supply its passphrase to ssh-keygen."""
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        script = Path(folder) / "answer"
        script.write_text(_ASKPASS_SCRIPT, encoding="utf-8", newline="\n")
        script.chmod(0o700)
        variables = {
            _VARIABLE: passphrase,
            "SSH_ASKPASS": str(script),
            "SSH_ASKPASS_REQUIRE": "force",
            # Older versions of ssh-keygen use askpass only if DISPLAY is set.
            "DISPLAY": "none:0",
        }
        yield UnlockedKey(path, variables)


def make_locked_key(path: Path, name: str, passphrase: str) -> str:
    """Write a new ed25519 key to ``path``, locked with ``passphrase``, and return its public half.

    Raises SetupError where ssh-keygen is missing or does not lock it.
    """
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    with unlocked(path, passphrase) as key:
        result = _keygen(("-q", "-t", "ed25519", "-C", name, "-f", str(path)), key.variables)
    if result.returncode or not path.is_file():
        problem = result.stderr.decode("utf-8", "replace").strip()
        raise SetupError(_("做不出签名的密钥：{problem}").format(problem=problem))
    path.chmod(0o600)
    public = path.with_name(path.name + ".pub")
    if _opens(path, ""):
        path.unlink()
        public.unlink(missing_ok=True)
        raise SetupError(_("这台电脑的 ssh-keygen 没有给密钥加上口令，请升级 OpenSSH（8.4 以上）"))
    kind, text = public.read_text(encoding="utf-8").split()[:2]
    return f"{kind} {text}"


def _opens(path: Path, passphrase: str) -> bool:
    with unlocked(path, passphrase) as key:
        return _keygen(("-y", "-f", str(path)), key.variables).returncode == 0


def _keygen(arguments: tuple[str, ...], variables: Mapping[str, str]) -> subprocess.CompletedProcess[bytes]:
    return run_program(("ssh-keygen", *arguments), extra=variables)
