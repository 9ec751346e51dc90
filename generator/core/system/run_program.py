"""Starts other programs, without the variables that point git at a particular repository."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Mapping, Sequence
from itertools import pairwise
from pathlib import Path

from generator.core.language import _
from generator.core.system.verbose import is_verbose, log_step
from generator.core.values.finding import SetupError

# Variables that hold a user's preferences for git.
_PREFERENCE_VARIABLES = frozenset(
    (
        *("GIT_ATTR_SOURCE", "GIT_DIFF_OPTS", "GIT_EXTERNAL_DIFF", "GIT_GLOB_PATHSPECS"),
        *("GIT_ICASE_PATHSPECS", "GIT_LITERAL_PATHSPECS", "GIT_NOGLOB_PATHSPECS", "GIT_NOTES_DISPLAY_REF"),
        *("GIT_NOTES_REF", "GIT_REDIRECT_STDERR", "GIT_REDIRECT_STDIN", "GIT_REDIRECT_STDOUT"),
    )
)
# Git sets these for a hook. They would redirect a command for any other repository to the hook's.
_REPOSITORY_VARIABLES = frozenset(
    (
        *("GIT_ALTERNATE_OBJECT_DIRECTORIES", "GIT_COMMON_DIR", "GIT_CONFIG", "GIT_DIR", "GIT_GRAFT_FILE"),
        *("GIT_IMPLICIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_NAMESPACE", "GIT_OBJECT_DIRECTORY"),
        *("GIT_PREFIX", "GIT_QUARANTINE_PATH", "GIT_REPLACE_REF_BASE", "GIT_SHALLOW_FILE", "GIT_WORK_TREE"),
    )
)


def environment(*, in_hook: bool = False) -> dict[str, str]:
    """Return the environment without what points git at a certain repository, its messages in English.

    ``in_hook`` keeps what git set around a hook: hooks need these variables to see quarantined objects and
    the temporary index. Without a hook it makes no difference.
    """
    left_out = _PREFERENCE_VARIABLES if in_hook else _PREFERENCE_VARIABLES | _REPOSITORY_VARIABLES
    variables = {key: value for key, value in os.environ.items() if key not in left_out}
    quarantine = os.environ.get("GIT_QUARANTINE_PATH")
    if quarantine and not in_hook:
        # Objects of a pending push stay readable, but we write nothing into its quarantine.
        variables["GIT_ALTERNATE_OBJECT_DIRECTORIES"] = quarantine
    # Replace refs and grafts would let git show another history than the committed one.
    variables |= {"GIT_NO_REPLACE_OBJECTS": "1", "GIT_GRAFT_FILE": ""}
    # LANGUAGE wins over every locale but the plain "C".
    return variables | {"LC_ALL": "C.UTF-8", "LANGUAGE": "en", "GIT_TERMINAL_PROMPT": "0"}


def run_program(
    command: Sequence[str],
    *,
    content: bytes = b"",
    extra: Mapping[str, str] | None = None,
    seconds: float | None = None,
    folder: Path | None = None,
    in_hook: bool = False,
) -> subprocess.CompletedProcess[bytes]:
    """Run a program with ``content`` as input and ``extra`` variables, and return its result.

    Raises SetupError where it is not installed, TimeoutError where it took longer than ``seconds``.
    """
    log_program(command)
    try:
        return subprocess.run(
            command,
            input=content,
            capture_output=True,
            check=False,
            cwd=folder,
            env=environment(in_hook=in_hook) | dict(extra or {}),
            timeout=seconds,
        )
    except FileNotFoundError:
        raise not_installed(command[0]) from None
    except subprocess.TimeoutExpired:
        raise TimeoutError from None


def run_while_alive(command: Sequence[str]) -> None:
    """Wait for a program whose input stays open, and empty, for as long as this process lives."""
    with subprocess.Popen(
        command, stdin=subprocess.PIPE, stderr=subprocess.DEVNULL, env=environment()
    ) as process:
        process.wait()


def log_program(command: Sequence[str]) -> None:
    """Log a program and its subcommand for --verbose. Other arguments may be names, and are left out."""
    if not is_verbose():
        return
    # Skip setpriv and its two arguments, and log the program that it starts.
    if command[0] == "setpriv":
        command = command[3:]
    verb = ""
    if command[0] in ("git", "restic", "openssl", "systemctl"):
        words = (word for before, word in pairwise(command) if not before.startswith("-"))
        verb = next((word for word in words if not word.startswith("-")), "")
    log_step(f"  {Path(command[0]).name} {verb}".rstrip())


def not_installed(program: str) -> SetupError:
    """Return the error for a missing program."""
    if program == "ssh-keygen":
        return SetupError(_("ssh-keygen is not installed (Debian package openssh-client)"))
    if program == "openssl":
        return SetupError(
            _(
                "openssl is not installed, and timestamps need it (Debian package openssl; "
                "on Windows use Git Bash from the full Git installation)"
            )
        )
    return SetupError(_("{program} is not installed").format(program=program))
