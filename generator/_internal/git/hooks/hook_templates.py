"""The shell scripts of the git hooks: before a commit, before a push, and on the receiving server."""

from __future__ import annotations

import shlex
import sys
from collections.abc import Iterator
from pathlib import Path

from generator._internal.git.remote.carried_note import CARRY_ALONG
from generator._internal.messages import _

MARK = "# cunwu privacy hook"
CHAINED = ".chained"
NIGHT = "cunwu-night"

_HEAD = """\
#!/bin/sh
{mark}: made by `cunwu privacy install-hook`, which also renews it. Do not edit.
# {chained} beside it, where there is one, is the hook that was here before: it runs first.
guard() {{
    if [ -x {python} ]; then
        {python} -P -m generator.cli "$@"
    elif command -v cunwu >/dev/null 2>&1; then
        cunwu "$@"
    else
        echo {missing} >&2
        return 3
    fi
}}
refuse() {{ # exit code of what looked, what to do where it said no, and where it could not read the set-up
    # Python also ends with 1 where it cannot load the program at all.
    if [ "$1" = 70 ] || {{ [ "$1" = 1 ] && ! guard --version >/dev/null 2>&1; }}; then
        echo {crashed} >&2
    elif [ "$1" = 1 ]; then
        echo "$2" >&2
    elif [ "$1" = 3 ] && [ -n "${{3:-}}" ]; then
        echo "$3" >&2
    else
        echo {failed} >&2
    fi
    exit 1
}}
before="$(dirname "$0")/{chained}"
"""
_BEFORE = """\
if [ -x "$before" ]; then
    "$before" "$@" || exit $?
fi
"""
_COMMIT = """\
guard privacy scan --staged >&2 || refuse $? {advice}
"""
# The file names and (with -v) the diff that git adds to the draft are not part of the message.
_MESSAGE = """\
draft=$(mktemp) || refuse 3
trap 'rm -f "$draft"' EXIT
sed -e '/^. -\\{{20,\\}} >8 -\\{{20,\\}}$/,$d' -e '/^#\t/d' "$1" >"$draft" || refuse 3
guard privacy scan --message "$draft" >&2 || refuse $? {advice}
"""
_LINES = """\
given=$(cat)
if [ -x "$before" ]; then
    printf '%s\\n' "$given" | "$before" "$@" || exit $?
fi
[ -n "$given" ] || exit 0
"""
# Scan from a commit that the remote already has; without one, scan the whole history.
_PUSH = """\
printf '%s\\n' "$given" | while read -r _ref new _remote old; do
    case $new in *[!0]*) ;; *) continue ;; esac
    brought=$(git rev-list --max-count=1 "$new" --not --remotes="$1") || refuse 3
    [ -n "$brought" ] || continue
    if ! git cat-file -e "$old^{{commit}}" 2>/dev/null; then
        old=$(git rev-list --boundary "$new" --not --remotes="$1" | sed -n 's/^-//p' | sed 1q)
    fi
    if [ -n "$old" ]; then
        guard privacy scan --range "$old..$new" >&2 || refuse $? {advice}
    else
        guard privacy scan --history >&2 || refuse $? {advice}
    fi
done || exit 1
"""
# A push brings the commits that no ref reaches yet; all of them are scanned, not only the last. A bare
# repository has no files, so settings and allowlist are taken from the pushed commit.
_RECEIVE = """\
GIT_NO_REPLACE_OBJECTS=1
export GIT_NO_REPLACE_OBJECTS
place=$(mktemp -d) || refuse 3
trap 'rm -rf "$place"' EXIT
mkdir "$place/site_config"
store=$(git rev-parse --absolute-git-dir) || refuse 3
look() {{ # what to look at, and what for
    (
        GIT_DIR=$store GIT_WORK_TREE=$place
        export GIT_DIR GIT_WORK_TREE
        guard privacy scan "$1" "$2" "$place" >&2
    )
}}
scan() {{ # the name of $ref, and the commits that it brings
    kind=$(git cat-file -t "$new") || refuse 3
    case $kind:$ref in
        tag:* | *[0-9][0-9][0-9][0-9][0-9][0-9]*)
            printf '%s\\n' "$ref" >"$place/said"
            [ "$kind" != tag ] || git cat-file tag "$new" | sed '1,/^$/d' >>"$place/said"
            look --message "$place/said" || refuse $? {renaming}
            ;;
    esac
    brought=$(git rev-list --max-count=1 "$new" --not --all) || refuse 3
    [ -n "$brought" ] || return 0
    for file in county.yaml privacy_allow.yaml; do
        rm -f "$place/site_config/$file"
        if git cat-file -e "$new:site_config/$file" 2>/dev/null; then
            git cat-file blob "$new:site_config/$file" >"$place/site_config/$file" || refuse 3
        fi
    done
    look --range "$old..$new" || refuse $? {advice}
}}
rules=$(git config --type=bool cunwu.rules)
printf '%s\\n' "$given" | while read -r old new ref; do
    brought=
    case $new in *[!0]*) scan ;; esac
    [ -n "$rules" ] || continue
    [ -z "${{CUNWU_PUBLISHING:-}}" ] || rules=false
    zeros=$(printf '%s' "$new" | tr '0-9a-f' 0)
    if [ "$ref" != "$(git symbolic-ref HEAD)" ]; then
        # Any other branch is a proposal, judged from where it leaves the main one.
        [ "$rules" = true ] && [ -n "$brought" ] || continue
        guard check --root "$store" --as "$who" --range "$zeros..$new" --proposed >&2 || refuse $? {theirs}
        continue
    fi
    # Every move of the main branch is judged: a rewind, or a move onto a proposal, brings no commit.
    [ "$rules" = true ] || who=
    if [ "$old" = "$zeros" ] || git merge-base --is-ancestor "$old" "$new" 2>/dev/null; then
        [ "$rules" = true ] || continue
        guard check --root "$store" --as "$who" --range "$old..$new" >&2 || refuse $? {theirs} {broken}
    else
        guard check --root "$store" --as "$who" --range "$old..$new" >&2 || refuse $? {rewound} {broken}
    fi
done || exit 1
"""
# The pusher's name comes from the code host, the web server or the operating system.
_WHO = """\
who=${{CUNWU_USER:-${{GL_USERNAME:-${{GITEA_PUSHER_NAME:-${{REMOTE_USER:-$(id -un)}}}}}}}}
"""
# Notes who brought which commits, for the publication log: one publication may show several people's pushes.
_NOTE = """\
[ -n "${{CUNWU_PUBLISHING:-}}" ] || printf '%s\\n' "$given" | while read -r old new ref; do
    printf '%s %s %s\\n' "$old" "$new" "$who"
done >>"$(git rev-parse --absolute-git-dir)/cunwu-pushes"
"""
# Publishes after a push to the main branch, and shows the pusher the result. Pushed content is treated as
# plain files: the checkout makes no links, runs no filter or hook, and fetches no submodule.
_PUBLISH = """\
[ -z "${{CUNWU_PUBLISHING:-}}" ] || exit 0
store=$(git rev-parse --absolute-git-dir) || exit 0
main=$(git symbolic-ref HEAD) || exit 0
printf '%s\\n' "$given" | grep -q " $main\\$" || exit 0
target=$(git config cunwu.target) || exit 0
work=$(git config cunwu.work) || exit 0
CUNWU_KEY=${{CUNWU_KEY:-$(git config cunwu.key)}}
# The server's own key signs from the day on which the county lists it.
if [ -z "$CUNWU_KEY" ] && own=$(git config cunwu.ownkey) && listed=$(cut -d' ' -f2 "$own.pub") &&
    git grep -q -F -e "$listed" HEAD -- site_config/allowed_signers; then
    CUNWU_KEY=$own
fi
CUNWU_PRIVATE=${{CUNWU_PRIVATE:-$(git config cunwu.lists)}}
CUNWU_TIMESTAMP=${{CUNWU_TIMESTAMP:-$(git config cunwu.timestamp)}}
unset $(git rev-parse --local-env-vars)
fail() {{ # what went wrong
    echo {unpublished} "$1" >&2
    exit 1
}}
if command -v flock >/dev/null 2>&1; then
    exec 8>"$store/cunwu.lock" && flock 8
fi
[ -d "$work/.git" ] || git clone --quiet --no-checkout "$store" "$work" || fail "$work"
cd "$work" || fail "$work"
for setting in core.symlinks=false core.hooksPath=/dev/null core.fsmonitor=false submodule.recurse=false \\
    filter.lfs.smudge= filter.lfs.process= filter.lfs.required=false; do
    git config "${{setting%%=*}}" "${{setting#*=}}" || fail "$work"
done
if ! git config user.email >/dev/null; then
    git config user.name {role} && git config user.email role@desk.invalid || fail "$work"
fi
# A git that was killed leaves its lock behind.
find .git -maxdepth 1 -name index.lock -mmin +10 -delete
git rebase --quit 2>/dev/null
git fetch --quiet origin || fail "$work"
git checkout --quiet --force -B "${{main#refs/heads/}}" "origin/${{main#refs/heads/}}" || fail "$work"
if [ -x {python} ]; then
    CUNWU={program}
else
    CUNWU=cunwu
fi
CUNWU_BRANCH=${{main#refs/heads/}}
# Whoever pushed met the hook that looks at each commit: it need not be looked at twice.
[ ! -x "$store/hooks/pre-receive" ] || CUNWU_RECEIVED=1
export CUNWU CUNWU_BRANCH CUNWU_KEY CUNWU_PRIVATE CUNWU_RECEIVED CUNWU_TIMESTAMP
sh {publish} "$target" 2>&1
"""
# Earlier backups hold what was just erased, so they are replaced at once and not at night.
_AFTER_ERASURE = """\
code=$?
git --git-dir="$store" config cunwu.backup >/dev/null || exit $code
[ -d purges ] || [ -f site_config/erased_receipts.txt ] ||
    git --git-dir="$CUNWU_PRIVATE" cat-file -e HEAD:purges 2>/dev/null || exit $code
guard backup "$store" --if-erased 2>&1 && exit $code
"""
# The nightly job runs the same steps, then the backup. A failure of either is piped to the alarm.
_NIGHT = """\
cd {store} || exit 1
if [ ! -O . ]; then
    echo {foreign} >&2
    exit 1
fi
GIT_DIR=.
export GIT_DIR
git rev-parse --verify --quiet HEAD >/dev/null || exit 0
given="0 0 $(git symbolic-ref HEAD)"
CUNWU_NIGHT=1
export CUNWU_NIGHT
(
{body}) >cunwu-night.txt 2>&1
code=$?
cat cunwu-night.txt
[ $code != 0 ] || date +%Y-%m-%dT%H:%M:%S%z >cunwu-night.good
saved=
if [ "${{1:-}}" != --no-backup ] && git config cunwu.backup >/dev/null; then
    saved=$(guard backup "$PWD" 2>&1) || code=$?
    printf '%s\\n' "$saved"
fi
[ $code != 0 ] || exit 0
alarm=$(git config cunwu.alarm) && {{ cat cunwu-night.txt; printf '%s' "$saved"; }} | sh -c "$alarm"
exit $code
"""


def scripts(is_server: bool) -> Iterator[tuple[str, str]]:
    """Yield the name and the text of each hook that a server, or a clone, needs."""
    rewrite = _(
        "推送没有完成：上面这些地方有不该公开的个人信息，后来的提交已删去的也算，历史里仍看得到。"
        "请用 git rebase -i 改写有问题的提交，或 git reset --soft 后重新提交，再推送。"
    )
    if is_server:
        rename = _("推送没有完成：分支或标签的名称、说明里有不该公开的个人信息。请换个名称或说明后再推送。")
        theirs = _("推送没有完成：上面这些改动不在推送人的职责范围内，或缺少签名。请照提示处理后再推送。")
        broken = _("推送没有完成：上面的设置有误，收下就发布不了。请改好那一行，提交后再推送。")
        rewound = _("推送没有完成：主分支不能倒退、改写或删去。要撤回一次改动，请用 git revert 再推送。")
        yield _script(
            "pre-receive",
            _LINES + _WHO + _RECEIVE,
            renaming=rename,
            advice=rewrite,
            theirs=theirs,
            broken=broken,
            rewound=rewound,
        )
        return
    remove = _(
        "没有提交：上面这些地方有不该公开的个人信息。请照提示删去，再运行 git add 和 git commit。"
        "还没有进入历史，删去即可。"
    )
    reword = _("没有提交：提交说明里有不该公开的个人信息。请删去后重新提交。")
    yield _script("pre-commit", _BEFORE + _COMMIT, advice=remove)
    yield _script("pre-merge-commit", _BEFORE + _COMMIT, advice=remove)
    yield _script("commit-msg", _BEFORE + _MESSAGE, advice=reword)
    # Rebasing, cherry-picking and --no-verify make commits without asking.
    unsent = _("推送没有完成：名单或票据没有送到，记录也先不送。请照上面的提示处理后再推送。")
    yield _script("pre-push", _LINES + _PUSH + CARRY_ALONG, advice=rewrite, unsent=unsent)


def publishing_script(publish: Path) -> tuple[str, str]:
    """Return the name and the text of the hook that publishes what was pushed, by the script ``publish``."""
    return _script(
        "post-receive", _LINES + _WHO + _NOTE + _PUBLISH + _AFTER_ERASURE, **_publishing_values(publish)
    )


def nightly_script(store: Path, publish: Path) -> tuple[str, str]:
    """Return the name and the text of the script that publishes from the repository ``store`` nightly."""
    return _script(
        NIGHT,
        _NIGHT.replace("{body}", _PUBLISH),
        store=str(store),
        foreign=_("{folder} 属于另一个用户，没有运行。请用那个用户运行").format(folder=store),
        **_publishing_values(publish),
    )


def _publishing_values(publish: Path) -> dict[str, str]:
    return {
        "unpublished": _("没有发布，网站保持原样；请管理员查看："),
        "role": _("发布"),
        "publish": str(publish),
        "program": f"{sys.executable} -P -m generator.cli",
    }


def _script(name: str, body: str, **words: str) -> tuple[str, str]:
    head = _HEAD.format(
        mark=MARK,
        chained=name + CHAINED,
        python=shlex.quote(sys.executable),
        missing=shlex.quote(_("找不到 cunwu，没法检查个人信息。请重新运行 cunwu privacy install-hook。")),
        failed=shlex.quote(_("个人信息检查没有做完，所以没有放行。请看上面的提示，改好后重试。")),
        crashed=shlex.quote(_("程序自己出了错，没有检查完，所以没有放行。请管理员看上面的提示。")),
    )
    quoted = {key: shlex.quote(text) for key, text in words.items()}
    return name, head + body.format(python=shlex.quote(sys.executable), **quoted)
