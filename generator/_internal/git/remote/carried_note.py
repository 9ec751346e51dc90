"""Notes what a clone has carried to the server, so that a push of records alone need not start Python."""

from __future__ import annotations

import os
from contextlib import suppress
from pathlib import Path

from generator._internal.git.run_git import git_output

_NOTE = "cunwu-carried"
# The lists' commit, how far it is from the remote's, and every file that is not committed.
_STATUS = ("status", "--porcelain=v2", "--branch", "--untracked-files=all")

# The part of the hook before a push that sends lists and receipts first. A forced push is an erasure, which
# nothing may hold up. A server that lacks the noted commit may have been restored, and lack the lists too.
CARRY_ALONG = f"""\
[ -z "${{{{CUNWU_CARRIED:-}}}}${{{{CUNWU_PUBLISHING:-}}}}" ] && [ -f site_config/county.yaml ] || exit 0
printf '%s\\n' "$given" | while read -r _ref new _remote old; do
    case $old in *[!0]*) git merge-base --is-ancestor "$old" "$new" 2>/dev/null || exit 1 ;; esac
done || exit 0
is_carried() ( # whether lists, receipts and settings are as noted for this address
    exec <"$(git rev-parse --git-path {_NOTE})"
    read -r noted && IFS= read -r address && IFS= read -r lists && [ "$address" = "$1" ] || exit 1
    state=$(cat)
    printf '%s\\n' "$given" | while read -r _ref new _remote old; do
        git merge-base --is-ancestor "$noted" "$old" && git diff --quiet "$noted" "$new" -- site_config &&
            named=$(git diff --name-only --text --no-textconv -G ' sha256:' "$noted" "$new" --) &&
            [ -z "$named" ] || exit 1
    done || exit 1
    unset $(git rev-parse --local-env-vars)
    [ -z "$lists" ] || [ "$(git -C "$lists" {" ".join(_STATUS)})" = "$state" ]
) 2>/dev/null
! is_carried "$2" || exit 0
guard sync --before-push -- "$2" >&2 && exit 0
echo {{unsent}} >&2
exit 1
"""


def forget_carried(root: Path) -> None:
    """Remove the note of the clone at ``root``, so that the next push looks at everything."""
    if path := _note_of(root):
        with suppress(OSError):
            path.unlink()


def note_carried(root: Path, address: str, lists: Path | None) -> None:
    """Note that the server at ``address`` has the receipts that HEAD names, and the clone ``lists``."""
    path, head = _note_of(root), git_output(root, "rev-parse", "--verify", "--quiet", "HEAD")
    state = git_output(lists, *_STATUS) if lists is not None else ""
    if path and head and state is not None:
        with suppress(OSError):  # without the note a push only takes longer
            path.write_bytes(os.fsencode(f"{head}\n{address}\n{lists or ''}\n{state}\n"))


def _note_of(root: Path) -> Path | None:
    path = git_output(root, "rev-parse", "--git-path", _NOTE)
    return root / path if path else None
