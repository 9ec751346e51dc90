"""Decides which password git sends to a code host, and how often a person must type it."""

from __future__ import annotations

import os
import re
import shlex
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from generator.core.git.remote.remote_sync import is_attended, with_prompts
from generator.core.git.run_git import git_output, try_git
from generator.core.system.windows import IS_WINDOWS

_WITH_ACCOUNT = re.compile(r"(?P<scheme>https?://)(?P<account>[^/]*)@(?P<place>.+)")


@contextmanager
def asking_once() -> Iterator[dict[str, str]]:
    """Yield variables with which git asks a person for a password, and remembers it until the block ends.

    One sync calls the host up to a dozen times. The password stays in the memory of git's credential cache.
    """
    # Git for Windows has no such cache, and comes with a credential manager.
    if IS_WINDOWS or not is_attended():
        yield with_prompts()
        return
    with tempfile.TemporaryDirectory(prefix="cunwu-") as folder:
        socket = f"--socket={folder}/socket"
        count = int(os.environ.get("GIT_CONFIG_COUNT") or 0)
        helper = {
            "GIT_CONFIG_COUNT": str(count + 1),
            f"GIT_CONFIG_KEY_{count}": "credential.helper",
            f"GIT_CONFIG_VALUE_{count}": f"cache {shlex.quote(socket)}",
        }
        try:
            yield with_prompts() | helper
        finally:
            try_git(Path(folder), "credential-cache", socket, "exit")


def own_token_options(clone: Path, address: str) -> tuple[str, ...]:
    """Return the options with which git in ``clone`` sends the token in ``address``, and saves it nowhere.

    GitHub's checkout leaves the job's token in the clone, as a header for the whole host. That header wins
    over the address, and the job's token opens no other repository.
    """
    parts = _WITH_ACCOUNT.fullmatch(address)
    if parts is None:
        return ()
    options: tuple[str, ...] = ()
    if ":" in parts["account"]:
        # Git hands a token that worked to the machine's credential helpers, which may write it to a file.
        options += ("-c", "credential.helper=")
    url = parts["scheme"] + parts["place"]
    header = git_output(clone, "config", "--get-urlmatch", "http.extraheader", url) or ""
    if header.lower().startswith("authorization:"):
        options += ("-c", f"http.{url}.extraheader=")
    return options


def without_password(text: str) -> str:
    """Return ``text`` without the password that an address in it may hold."""
    return re.sub(r"(://[^/:@\s]+):[^@\s]+@", r"\1@", text)
