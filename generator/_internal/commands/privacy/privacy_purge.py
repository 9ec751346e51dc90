"""cunwu privacy purge: takes a leaked value, or whole files, out of a repository's history.

A purge commits a "record" of itself: a signed JSON file with the role, the reason and the rewritten commits.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from pathlib import Path

import click

from generator._internal.commands.common_options import effective_date
from generator._internal.commands.terminal import TERMINAL, say, warn
from generator._internal.git.purge.find_value import SearchResult, find_values
from generator._internal.git.purge.purge_history import (
    PurgeRefusedError,
    PurgeRequest,
    PurgeResult,
    purge_history,
    push_commands,
    require_reachable,
    require_rewritable,
)
from generator._internal.git.purge.purge_record import list_records
from generator._internal.git.purge.value_patterns import REMOVED, ValuePatterns, ValueTooShortError
from generator._internal.git.run_git import git_output
from generator._internal.git.ssh_signatures import Signer
from generator._internal.messages import N_, _, for_user, in_user_language, ngettext
from generator._internal.messages.findings.privacy_findings import KINDS
from generator._internal.messages.findings.record_findings import RENEW_COMMITMENT
from generator._internal.privacy.scan.embedded_texts import embedded_texts
from generator._internal.privacy.scan.leak_scanner import LeakScanner
from generator._internal.privacy.scan.scan_message import scan_message
from generator._internal.records.stored_files import PARTIES_SUFFIX
from generator._internal.server.erasure.purge_lists import county_beside, holds_lists, purge_signer
from generator._internal.server.erasure.purge_proof import confirm_purge, inspect_records
from generator._internal.server.erasure.purge_push import (
    PurgedRemote,
    finish_here,
    has_no_old_site,
    is_published,
    open_remote,
    push_purge,
)

_MAX_COMMITS_LISTED = 8
_PUSH = ("git push --force --all", "git push --force --tags")
_NO_KIND = ("unreadable", "allowance-unused")
_KINDS = (*(kind for kind in KINDS if kind not in _NO_KIND), "name", "other")


@click.command(
    help=N_(
        "从仓库的全部历史里清除泄露的内容，或整个移除文件（--file）。"
        "不加 --yes 只说明会做什么。要清除的内容从键盘（不显示）、标准输入或文件读入，不写在命令行里"
    )
)
@click.option(
    "--root",
    type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path),
    default=".",
    help=N_("仓库所在的文件夹，默认是当前文件夹"),
)
@click.option("--file", "files", multiple=True, metavar="PATH", help=N_("整个移除这个文件或文件夹，可写多次"))
@click.option("--ask", is_flag=True, help=N_("另外从键盘输入要清除的内容（没有 --file 时不必写）"))
@click.option("--value-from", metavar="FILE", help=N_("从文件读要清除的内容，每行一个；写 - 从标准输入读"))
@click.option("--kind", type=click.Choice(_KINDS), help=N_("泄露的是什么，写进记录"))
@click.option("--role", help=N_("由哪个角色清除，写进记录，如 县农经科管理员；不写姓名"))
@click.option("--reason", help=N_("为什么清除，写进记录；不要写出清除的内容"))
@click.option(
    "--key", type=click.Path(exists=True, dir_okay=False, path_type=Path), help=N_("签名用的 SSH 密钥")
)
@click.option("--unsigned", is_flag=True, help=N_("记录不签名；别人无法确认是谁清除的"))
@click.option("--yes", is_flag=True, help=N_("真的改写历史；不能撤销"))
@click.option(
    "--push",
    "pushes",
    is_flag=True,
    help=N_("先取齐远端的内容，清除以后推送上去，并看服务器是不是已经换好网站"),
)
def purge(
    root: Path,
    files: tuple[str, ...],
    ask: bool,
    value_from: str | None,
    kind: str | None,
    role: str | None,
    reason: str | None,
    key: Path | None,
    unsigned: bool,
    yes: bool,
    pushes: bool = False,
) -> None:
    """Explain what a purge would do, or with --yes do it and leave a record."""
    today = effective_date(None, None)
    try:
        patterns = _read_patterns(root, bool(files), ask, value_from)
        paths = tuple(_path_in_repository(file) for file in files)
        _require_no_leak_in_paths(paths, patterns)
        obstacle = _why_not_rewritable(root, patterns)
        if obstacle and (yes or git_output(root, "rev-parse", "--is-inside-work-tree") != "true"):
            raise PurgeRefusedError(obstacle)
        if pushes and unsigned and not holds_lists(root):
            raise PurgeRefusedError(_("服务器不收没有签名的清除记录：--push 不能和 --unsigned 一起写"))
        remote = open_remote(root, key) if pushes and yes else None
        matches = find_values(root, patterns, paths, embedded_texts)
        if matches.is_empty and not paths:
            _print_lines(_unread_lines(matches))
            _finish_without_matches(root, patterns, remote, today)
            return
        _print_lines(_found_lines(matches))
        if not yes:
            _print_lines(_plan_lines(matches, obstacle))
            return
        require_reachable(matches)
        request = _purge_request(patterns, paths, kind, role, reason)
        request = replace(request, onto=remote.tracking if remote else "")
        signer = None if unsigned else purge_signer(root, key)
        before = inspect_records(root, patterns, today, draws_pages=False)
        changes_files = _changes_present_files(root, patterns, matches)
        outcome = purge_history(root, request, matches, embedded_texts, signer)
    except PurgeRefusedError as refusal:
        warn(_("没有执行，什么也没有改：{problem}").format(problem=refusal))
        raise SystemExit(1) from None
    _print_lines(_outcome_lines(outcome, signer))
    is_done = finish_here(root, patterns, TERMINAL)
    if remote is not None:
        is_done &= push_purge(root, remote, outcome.record, TERMINAL) & has_no_old_site(root, TERMINAL)
    else:
        say(_("还没有推送：服务器和网站上现在还有。管理员强制推送（暂时放开分支保护），所有远端都要推："))
        _print_lines(f"       {command}" for command in push_commands(root) or _PUSH)
    is_done &= confirm_purge(root, patterns, today, TERMINAL, before)
    if changes_files and county_beside(root) is not None:
        say(_("改了字的名单对不上原来的承诺，会被扣下。") + _(RENEW_COMMITMENT))
    _print_lines(_follow_up_lines())
    if not (outcome.is_clean and is_done):
        raise SystemExit(1)


def _finish_without_matches(
    root: Path, patterns: ValuePatterns, remote: PurgedRemote | None, today: date
) -> None:
    """Report that git holds none of the values, and finish any earlier purge; exit 1 if that fails."""
    say(_("仓库的历史、提交说明和 git 自己的文件里都没有找到，什么也没有改"))
    if remote is not None:
        say(_("填报台上还没有送到服务器的表没有查：刚交的，请过五分钟再运行一次"))
    is_done = finish_here(root, patterns, TERMINAL) & confirm_purge(root, patterns, today, TERMINAL)
    # A repeated command must not report success until the server has published the earlier purge.
    if remote is not None and (records := list(list_records(root))):
        is_done &= is_published(root, remote, records[-1].relative_to(root).as_posix(), TERMINAL)
        is_done &= has_no_old_site(root, TERMINAL)
    if not is_done:
        raise SystemExit(1)


def _changes_present_files(root: Path, patterns: ValuePatterns, matches: SearchResult) -> bool:
    """Return whether the purge will edit a text file in the working tree, other than a file of parties."""
    texts = (path for path in matches.texts if not path.endswith(PARTIES_SUFFIX))
    present = (root / path for path in texts if (root / path).is_file())
    return any(patterns.occur_in(path.read_bytes()) for path in present)


def _read_patterns(root: Path, has_files: bool, ask: bool, value_from: str | None) -> ValuePatterns:
    if value_from == "-" or (value_from is None and not has_files and not ask and not sys.stdin.isatty()):
        text = sys.stdin.buffer.read()
    elif value_from is not None:
        path = Path(value_from)
        if not path.is_file():
            raise click.UsageError(_("找不到 {path}").format(path=path))
        if path.resolve().is_relative_to(root):
            raise PurgeRefusedError(_("写有要清除内容的文件不能放在仓库里；请移到别处，用完删掉"))
        text = path.read_bytes()
    elif ask or not has_files:
        text = click.prompt(for_user(_("要清除的内容（不显示）")), hide_input=True, err=True).encode()
    else:
        return ValuePatterns(())
    try:
        patterns = ValuePatterns.of(text.decode("utf-8-sig").splitlines())
    except UnicodeDecodeError:
        raise PurgeRefusedError(_("要清除的内容应当是 UTF-8 文字")) from None
    except ValueTooShortError:
        raise PurgeRefusedError(
            _("要清除的内容太短，会误伤别处：数字和字母至少 5 个，汉字至少 2 个")
        ) from None
    if not patterns.values:
        raise PurgeRefusedError(_("没有给出要清除的内容"))
    return patterns


def _why_not_rewritable(root: Path, patterns: ValuePatterns) -> str:
    try:
        require_rewritable(root, patterns)
    except PurgeRefusedError as refusal:
        return str(refusal)
    return ""


def _path_in_repository(file: str) -> str:
    """Return a path as git writes it: below the top, no dots."""
    parts = [part for part in file.replace("\\", "/").split("/") if part not in ("", ".")]
    if file.startswith("/") or ".." in parts or not parts:
        raise click.UsageError(_("--file 写相对仓库顶层的路径，例如 content/a.xlsx"))
    return "/".join(parts)


def _require_no_leak_in_paths(paths: tuple[str, ...], patterns: ValuePatterns) -> None:
    scanner = LeakScanner()
    for path in paths:
        if any(leak.is_error for leak in scanner.scan_name(patterns.removed_from_text(path))):
            raise PurgeRefusedError(
                _("要移除的文件名里就有个人信息，会写进记录；请把那段内容也作为要清除的内容给出（--ask）")
            )


def _purge_request(
    patterns: ValuePatterns, paths: tuple[str, ...], kind: str | None, role: str | None, reason: str | None
) -> PurgeRequest:
    missing = [name for name, text in (("--kind", kind), ("--role", role), ("--reason", reason)) if not text]
    if missing:
        raise PurgeRefusedError(_("请写明 {options}，要写进记录").format(options=_("、").join(missing)))
    assert kind and role and reason
    statement = f"{role}\n{reason}"
    if patterns.occur_in_text(statement) or any(leak.is_error for leak in scan_message(statement)):
        raise PurgeRefusedError(_("--role 或 --reason 里有个人信息；记录是公开的，请换个说法"))
    return PurgeRequest(patterns, paths, kind, role, reason, effective_date(None, None))


def _print_lines(lines: Iterator[str]) -> None:
    with in_user_language():
        for line in lines:
            say(line)


def _found_lines(matches: SearchResult) -> Iterator[str]:
    """Yield where the value occurs, by path and abbreviated commit."""
    yield _("找到的地方：{files} 个文件、{messages} 条提交说明，由 {commits} 个提交写入").format(
        files=len({*matches.texts, *matches.packed, *matches.files, *matches.names}),
        messages=len(matches.messages),
        commits=len(matches.commits),
    )
    yield from _path_lines(matches.texts, _("替换其中的字"))
    yield from _path_lines(matches.files, _("整个移除"))
    yield from _path_lines(matches.packed, _("压缩或二进制文件，改不了其中的字，要用 --file 整个移除"))
    for name in matches.names:
        yield "  " + _("文件名：{name}").format(name=name)
    if matches.messages:
        yield "  " + _("提交或标签的说明、署名：{commits}").format(commits=_first_commits(matches.messages))
    if matches.loose:
        yield "  " + _("不在任何分支上、但仍留在仓库里的旧内容：{count} 处").format(count=matches.loose)
    if matches.notes:
        yield "  " + _("git 自己的文件：{files}").format(files=_("、").join(matches.notes))
    if matches.chained:
        line = _(
            "公开日志或以前的清除记录里也有（文件名、账号或清除的原因），改了就无法核对，所以不改：{files}"
        )
        yield "  " + line.format(files=_("、").join(matches.chained))
    if matches.shared:
        yield "  " + _("与要移除的文件内容相同、会留下来的：{files}").format(
            files=_("、").join(matches.shared)
        )
    yield from _unread_lines(matches)


def _path_lines(locations: Mapping[str, tuple[str, ...]], heading: str) -> Iterator[str]:
    for path, commits in locations.items():
        yield "  " + _("{path}（提交 {commits}）：{what}").format(
            path=path, commits=_first_commits(commits), what=heading
        )


def _unread_lines(matches: SearchResult) -> Iterator[str]:
    if matches.unread:
        yield _("无法检查，请人工核对，有问题的用 --file 移除：{files}").format(
            files=_("、").join(matches.unread)
        )


def _first_commits(commits: tuple[str, ...]) -> str:
    text = _("、").join(commits[:_MAX_COMMITS_LISTED]) or _("没有")
    if len(commits) > _MAX_COMMITS_LISTED:
        text += _(" 等 {count} 个").format(count=len(commits))
    return text


def _plan_lines(matches: SearchResult, obstacle: str) -> Iterator[str]:
    """Yield what will be done and what people must do afterwards."""
    yield ""
    yield _("加上 --yes 会做这些（现在什么也没有改）：")
    if matches.texts or matches.names or matches.messages:
        yield _(
            "  1. 改写全部分支和标签的历史，把它换成{removed}，包括中间有空格、短横、全角数字的写法"
        ).format(removed=REMOVED)
    else:
        yield _("  1. 改写全部分支和标签的历史，移除上面的文件")
    yield _("  2. 删去旧的提交、日志和不再用到的内容，再把整个仓库查一遍")
    yield _(
        "  3. 提交一份签名的记录 purges/日期-序号.json：何时、由哪个角色、为什么、哪些文件、新旧提交号对照"
    )
    yield _("     记录里没有被清除的内容；受影响的提交编号都会改变，提交和标签上原有的签名会失效")
    yield _("  4. 写了 --push，就强制推送；服务器随即重新发布，删去留着的网站、缓存和旧的提交")
    if matches.packed:
        yield _("  还差一步：上面要整个移除的文件，先各加一项 --file")
    if obstacle:
        yield _("  现在还不能执行：{problem}").format(problem=obstacle)
    for file in matches.missing:
        yield _("  注意：历史中没有 {path}").format(path=file)
    yield ""
    yield _("执行以前：请所有人先推送改动、停止提交；不写 --push 的，先用 git fetch --all 取齐分支")
    yield from _follow_up_lines()


def _follow_up_lines() -> Iterator[str]:
    yield _("执行以后，还要由人做：")
    yield _("  1. 所有人删掉旧的克隆重新克隆，单机的填报台也是：旧克隆里还有，它的推送会被服务器拒绝")
    yield _("     服务器上全县的填报台会自己清理，不要删它的克隆")
    yield _("     这次没有查到的、等待审核的表，它会清空并退回，请交表的人核对后再交")
    yield _("  2. 请托管平台清理缓存、合并请求和已关闭的分支；复刻（fork）、别的远端和备份要逐个清除")
    yield _("  3. 刷新 CDN 和搜索引擎的缓存，揭下印有它的张贴页；票据图像上有的，从票据库里删去")
    yield _("  4. 告知当事人并按规定报告：内容公开过就可能有人存下，仍要当作已经泄露来处理")
    yield _("  5. 运行 cunwu privacy scan --history，看还有没有别的")


def _outcome_lines(outcome: PurgeResult, signer: Signer | None) -> Iterator[str]:
    yield ""
    if outcome.is_clean:
        yield ngettext(
            "已清除：改写了 {count} 个提交；重新查过全部内容，没有再找到", len(outcome.commits)
        ).format(count=len(outcome.commits))
    else:
        yield ngettext(
            "没有清除干净：改写了 {count} 个提交，但重新检查时仍有下列地方，请交技术人员处理：",
            len(outcome.commits),
        ).format(count=len(outcome.commits))
        yield from _found_lines(outcome.left)
    if signer is None:
        yield _("记录没有签名：{path}，别人无法确认是谁清除的").format(path=outcome.record)
    else:
        yield _("记录已签名并提交：{path}（签名人 {name}）").format(path=outcome.record, name=signer.name)
    yield ""
