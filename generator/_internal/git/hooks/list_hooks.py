"""The shell scripts of the hooks of a server's repository of lists and receipts."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from pathlib import Path

from generator._internal.git.hooks.hook_templates import CHAINED, MARK
from generator._internal.git.remote.receipt_refs import PUBLISH, RECEIPTS
from generator._internal.messages import _

_HEAD = """\
#!/bin/sh
{mark}: made by `cunwu install-server`, which also renews it. Do not edit.
given=$(cat)
if [ -x "$0{chained}" ]; then
    printf '%s\\n' "$given" | "$0{chained}" "$@" || exit $?
fi
main=$(git symbolic-ref HEAD) || exit 1
is_stale() {{ # whether it leads to a commit that a purge has replaced
    git cat-file -e HEAD:purges 2>/dev/null || return 1
    replaced=$(git rev-list "$1" --not HEAD | sed 's/.*/"&":/')
    [ -n "$replaced" ] && printf '%s\\n' "$replaced" | git grep -q -F -f - HEAD -- purges
}}
is_rewritten() {{ # old, new
    case $1 in *[!0]*) ! git merge-base --is-ancestor "$1" "$2" 2>/dev/null ;; *) return 1 ;; esac
}}
"""
_RECEIVE = """\
printf '%s\\n' "$given" | while read -r old new ref; do
    case $ref in {receipts}*) continue ;; esac
    case $new in *[!0]*) ;; *) continue ;; esac
    if is_stale "$new"; then
        echo {stale} >&2
        exit 1
    fi
    if [ "$ref" = "$main" ] && is_rewritten "$old" "$new" &&
        git diff --quiet --diff-filter=A "$old" "$new" -- purges; then
        echo {rewound} >&2
        exit 1
    fi
done
"""
# A list that is published before its records would not match their commitment, so the pusher says when.
_RECEIVED = """\
erased=$(printf '%s\\n' "$given" | while read -r old new ref; do
    case $ref in "$main" | {receipts}*) ! is_rewritten "$old" "$new" || echo "$ref" ;; esac
done)
if [ -n "$erased" ]; then
    git for-each-ref --format='%(refname)' refs/heads refs/tags refs/cunwu | while read -r ref; do
        ! is_stale "$ref" || git update-ref -d "$ref"
    done
    git reflog expire --expire=now --all && git gc --quiet --prune=now
fi
case ${{GIT_PUSH_OPTION_0:-}}:$erased in {publish}:* | *"$main"*) ;; *) exit 0 ;; esac
unset $(git rev-parse --local-env-vars)
cd {store} || exit 1
GIT_DIR=.
export GIT_DIR
tip=$(git rev-parse --verify --quiet HEAD) || exit 0
echo "$tip $tip $(git symbolic-ref HEAD)" | "$(git rev-parse --git-path hooks)/post-receive"
"""


def list_scripts(store: Path) -> Iterator[tuple[str, str]]:
    """Yield the name and the text of each hook of the lists' repository; ``store`` is the public one."""
    words = {
        "stale": _("推送没有完成：这份克隆里还有清除以前的名单。请删掉它，重新克隆。"),
        "rewound": _("推送没有完成：名单的历史只能由 cunwu privacy purge 改写。"),
        "store": str(store),
    }
    quoted = {key: shlex.quote(text) for key, text in words.items()}
    for name, body in (("pre-receive", _RECEIVE), ("post-receive", _RECEIVED)):
        text = (_HEAD + body).format(mark=MARK, chained=CHAINED, receipts=RECEIPTS, publish=PUBLISH, **quoted)
        yield name, text
