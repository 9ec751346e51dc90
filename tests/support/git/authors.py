"""Keys of authors, and commits signed with them."""

from __future__ import annotations

import subprocess
from pathlib import Path

from tests.support.git.repositories import Repo


def commit(repo: Repo, file: str, text: str, *options: str) -> str:
    (repo.root / file).parent.mkdir(parents=True, exist_ok=True)
    (repo.root / file).write_text(text, "utf-8")
    repo.git("add", "--all")
    repo.git(*options, "commit", "--quiet", "--message", "改")
    return repo.git("rev-parse", "HEAD").strip()


def key_at(path: Path) -> tuple[str, tuple[str, ...]]:
    """Return a new public key, and the options with which git signs by it."""
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", path], check=True)
    settings = ("gpg.format=ssh", f"user.signingKey={path}", "commit.gpgSign=true")
    return path.with_suffix(".pub").read_text(), tuple(
        word for setting in settings for word in ("-c", setting)
    )
