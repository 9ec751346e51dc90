"""cunwu restore: brings a backup onto a new server, and continues the public log from its newest line.

The log is the hash-chained list of all releases; ``given_log`` is a possibly newer copy from --log. A purge
is a rewrite of the git history that removed personal data. Lists are the private lists of persons.
"""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, datetime
from pathlib import Path
from typing import NoReturn

import click

from generator._internal.commands.common_options import day_of_lists
from generator._internal.commands.server.backup import (
    become_owner,
    full_destination,
    prepare_destination,
    repository_argument,
)
from generator._internal.config.county_config import load_config
from generator._internal.git.hooks.hook_templates import NIGHT
from generator._internal.messages import N_, _
from generator._internal.model.finding import HaltError, SetupError
from generator._internal.model.publication_log import CHINA, LogKind, read_log
from generator._internal.programs.restic import Restic, ResticSnapshot, local_folder
from generator._internal.programs.run_program import run_program
from generator._internal.publish.lacking_files import lacking_files
from generator._internal.publish.log_file import LogFile, log_files_in
from generator._internal.publish.releases.release_folders import current_release
from generator._internal.server.backups.backup_state import (
    continues,
    erasure_tag,
    restored_lines,
    stored_log,
    tip_of,
)
from generator._internal.server.backups.continue_log import (
    lacks_purge,
    later_lines,
    lost_records,
    settle_log,
    stale_lists,
)
from generator._internal.server.backups.logged_state import (
    changed_lists,
    changed_set_up,
    outdated_parts,
    unproved_lists,
)
from generator._internal.server.backups.restore_backup import choose_snapshot, restore_backup
from generator._internal.server.server_state import ServerState, read_state
from generator._internal.system.file_lock import file_lock


@click.command()
@repository_argument
@click.option("--from", "place", default="", metavar="PLACE", help=N_("备份在哪里；历史是从克隆推上来的不写"))
@click.option(
    "--key", type=click.Path(exists=True, dir_okay=False, path_type=Path), help=N_("备份的密钥文件")
)
@click.option("--snapshot", default="", metavar="ID", help=N_("用这一份备份，默认是最新的"))
@click.option(
    "--log",
    "kept",
    type=click.Path(exists=True, path_type=Path),
    help=N_("找得到的最新的公开日志：disclosure-log.jsonl，或有它的克隆、网站副本"),
)
@click.option("--no-newer-log", is_flag=True, help=N_("问过了，谁也没有更新的公开日志：从仓库里的接着记"))
@click.option("--lists-synced", is_flag=True, help=N_("交名单的人都运行过 cunwu sync 了：照这里的名单发布"))
@click.option("--accept-older", is_flag=True, help=N_("备份以后改的设置、登记簿等找不回来了：照这里旧的发布"))
def restore(
    repository: Path,
    place: str,
    key: Path | None,
    snapshot: str,
    kept: Path | None,
    no_newer_log: bool,
    lists_synced: bool = False,
    accept_older: bool = False,
) -> None:
    """Restore the server at REPOSITORY and publish; exit 3 until it can, and 1 where something is lost."""
    if bool(place) != bool(key):
        raise click.UsageError(_("--from 和 --key 要一起写"))
    state = read_state(repository)
    if current_release(state.target) is not None:
        raise SetupError(
            _("{folder} 正在公开网站，没有改动它。恢复要在新装的服务器上做").format(folder=state.target)
        )
    # Read while still root: these files are the operator's.
    restic = Restic(full_destination(place), key.read_text("utf-8", "replace").strip()) if key else None
    given_log = _read_log_copy(kept) if kept else None
    if restic is not None and (folder := local_folder(restic.place)) and (folder / "config").is_file():
        prepare_destination(repository, restic.place)
    home_folder = become_owner(repository)
    try:
        with file_lock(repository / "cunwu.lock", lambda process: None):
            newest = _restore(state, restic, snapshot, home_folder, given_log) if restic else None
            _require_newest_log(state, given_log, newest, is_vouched=no_newer_log)
            if not lists_synced:
                _require_verifiable_lists(repository, given_log)
            _require_last_published(repository, given_log, accepts_older=accept_older)
            settle_log(state, given_log or LogFile())
    except HaltError:
        raise
    except SetupError as problem:
        raise HaltError(_("没有恢复好：{problem}").format(problem=problem)) from None
    if newest is not None and newest.tags["erasures"] != erasure_tag(state):
        message = _("备份里还有后来清除的内容。恢复好以后运行 cunwu backup {folder}，就删去了")
        click.echo(message.format(folder=repository))
    _publish(state)


def _read_log_copy(kept: Path) -> LogFile:
    """Return the log in the file or folder ``kept``, with the signatures and stamps that lie beside it."""
    beside = log_files_in(kept if kept.is_dir() else kept.parent)
    return beside if kept.is_dir() or beside.log == kept.read_bytes() else LogFile(kept.read_bytes())


def _restore(
    state: ServerState, restic: Restic, name: str, home_folder: Path | None, given_log: LogFile | None
) -> ResticSnapshot:
    """Restore a backup and return the newest; nothing is written if ``given_log`` names a later purge."""
    chosen, newest = choose_snapshot(restic, name)
    if given_log is not None and continues(given_log.log, chosen):
        size = int(chosen.tags["log"].partition("-")[0])
        if lacks_purge(state.repository, given_log.log, after=given_log.log[:size].count(b"\n")):
            _stop_for_purge()
    for notice in restore_backup(
        state, restic, chosen, home_folder, datetime.now(UTC).astimezone(CHINA).date()
    ):
        click.echo(notice)
    click.echo(
        _("已取回北京时间 {moment} 的备份。这以后推送的记录、名单和票据不在里面，请各人再送一次").format(
            moment=f"{chosen.moment.astimezone(CHINA):%Y-%m-%d %H:%M}"
        )
    )
    return newest


def _stop_for_purge() -> NoReturn:
    raise HaltError(
        _(
            "还没有发布：公开日志里有一次清除，这里的历史是清除以前的。"
            "请先从清除以后的克隆强制推送（git push --force），再运行一次这条命令"
        )
    )


def _require_newest_log(
    state: ServerState, given_log: LogFile | None, newest: ResticSnapshot | None, *, is_vouched: bool
) -> None:
    """Raise HaltError unless the newest log is at hand, with every record and purge that it names."""
    repository = state.repository
    if not tip_of(repository):
        raise SetupError(_("仓库还是空的。请加 --from 和 --key，或先推送一份克隆"))
    stored = stored_log(repository)
    later = later_lines(stored, given_log) if given_log is not None else ()
    log = given_log.log if given_log is not None and later else stored
    if newest is not None and not continues(log, newest):
        raise HaltError(_("还没有发布：最新的备份里的公开日志比这一份长。请用 --log 给出那么长的一份"))
    # A copy that ends before ours says nothing about what came after.
    if not is_vouched and (given_log is None or len(given_log.log) < len(stored)):
        entries = read_log(stored)[0]
        raise HaltError(
            _(
                "还没有发布：这里的公开日志到第 {number} 条（{moment}），旧服务器可能还公开过后面的，"
                "另记一条就和别人留的对不上了。请向审计人员要、从各人的克隆或网站副本里找最新的 "
                "disclosure-log.jsonl，加 --log 再运行一次；确实没有更新的，加 --no-newer-log"
            ).format(
                number=len(entries),
                moment=f"{entries[-1].moment.astimezone(CHINA):%Y-%m-%d %H:%M}" if entries else "—",
            )
        )
    if lacks_purge(repository, log, after=stored.count(b"\n")):
        _stop_for_purge()
    if problem := stale_lists(state.lists, log):
        raise HaltError(_("还没有发布：{problem}；然后再运行一次这条命令").format(problem=problem))
    if lost := lost_records(repository, later):
        raise HaltError(
            _("还没有发布：下面的记录公开过的版本不在这里。请从交它们的克隆或填报台推送，再运行一次这条命令")
            + _listed(lost)
        )


def _require_verifiable_lists(repository: Path, given_log: LogFile | None) -> None:
    """Raise HaltError where a list or a record might be published as it was before a later change."""
    log = max(stored_log(repository), given_log.log if given_log else b"", key=len)
    if unproved := unproved_lists(read_log(log)[0], restored_lines(repository, log)):
        raise HaltError(
            _(
                "还没有发布：下面的是没有写承诺的名单，或后来撤下过，看不出这里的是不是最后公开的样子。"
                "请交它们的人运行 cunwu sync（收下，先不发布），再加 --lists-synced 运行一次这条命令"
            )
            + _listed(unproved)
        )


def _require_last_published(repository: Path, given_log: LogFile | None, *, accepts_older: bool) -> None:
    """Raise HaltError where a file or a setting is older here than the old server last showed it."""
    entries, stored = read_log(given_log.log if given_log else b"")[0], stored_log(repository).count(b"\n")
    outdated = list(outdated_parts(repository, entries, stored)) if len(entries) > stored else []
    if outdated and accepts_older:
        click.echo(_("下面的退回到以前的样子：") + _listed(outdated), err=True)
    elif outdated:
        raise HaltError(
            _(
                "还没有发布：下面的在旧服务器上改过、公开过，这里的还是改以前的。"
                "请从改它们的克隆推送（收下，先不发布），再运行一次这条命令；找不回来了，加 --accept-older"
            )
            + _listed(outdated)
        )


def _listed(paths: Iterable[str]) -> str:
    return "".join(f"\n  {path}" for path in paths)


def _publish(state: ServerState) -> None:
    """Run the nightly publishing script, and report lists, receipts and settings that were not restored."""
    entries = read_log(stored_log(state.repository))[0]
    if entries and entries[-1].kind == LogKind.ROLLBACK:
        click.echo(_("旧服务器停在退回以后的样子；退回用的网站不备份，现在发布的是最新的记录"), err=True)
    done = run_program(["sh", str(state.repository / "hooks" / NIGHT), "--no-backup"])
    click.echo((done.stdout + done.stderr).decode("utf-8", "replace"), nl=False)
    if done.returncode:
        is_unpublished = done.returncode == 1 and current_release(state.target) is None
        raise SystemExit(3 if is_unpublished else done.returncode)
    config = load_config(state.work, needs_private=False)
    lacking = lacking_files(config, day_of_lists(config.settings))
    if lacking.lists:
        click.echo(_("没有找回的名单，请交它们的人运行 cunwu sync：") + _listed(lacking.lists), err=True)
    if lacking.receipts:
        click.echo(
            _("这些记录的票据没有找回，请交它们的人运行 cunwu sync：") + _listed(lacking.receipts), err=True
        )
    now = read_log(stored_log(state.repository))[0]
    differing = changed_lists(entries, now)
    if differing:
        text = _("这些名单和旧服务器最后公开的不一样，请交它们的人核对，运行 cunwu sync：")
        click.echo(text + _listed(differing), err=True)
    if set_up := changed_set_up(entries, now):
        text = _("这些设置和旧服务器最后公开的不一样，请改过它们的人核对，运行 cunwu sync：")
        click.echo(text + _listed(set_up), err=True)
    if lacking.lists or lacking.receipts or differing or set_up:
        raise SystemExit(1)
    click.echo(_("已恢复：公开日志接着第 {number} 条记，网页要的名单和票据都在").format(number=len(entries)))
