"""Copies a release from this machine to its mirrors: a bucket, or another machine."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import click

from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import N_, _
from generator._internal.publish.mirrors.known_mirrors import KnownMirror, note_mirror
from generator._internal.publish.serving_rules import temporary_lists, temporary_pages_pattern
from generator._internal.server.web_server import languages_below

if TYPE_CHECKING:
    from generator._internal.publish.mirrors.bucket_client import Bucket

_OPTIONS = (
    click.option(
        "--bucket",
        "address",
        default="",
        metavar="s3://NAME/PREFIX",
        help=N_("发布好以后，再放进这个 S3 兼容的存储桶（阿里云 OSS、腾讯云 COS、MinIO）"),
    ),
    click.option("--endpoint", default="", metavar="URL", help=N_("存储服务的地址；亚马逊的不用写")),
    click.option(
        "--rsync",
        "machine",
        default="",
        metavar="USER@HOST:/PATH",
        help=N_("发布好以后，再用 rsync 经 ssh 传到这台机器，传完才切换"),
    ),
    click.option(
        "--ssh",
        default="ssh",
        envvar="RSYNC_RSH",
        metavar="COMMAND",
        help=N_("连那台机器的命令，如 'ssh -p 2222 -i 密钥'；默认 ssh"),
    ),
)


@dataclass(frozen=True, slots=True)
class MirrorTargets:
    """The mirrors of a release: a bucket (or None), and a machine reached by ssh (or "")."""

    bucket: Bucket | None
    machine: str
    ssh: str
    address: str = ""
    endpoint: str = ""


def mirror_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that name the mirrors to a command."""
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


def mirror_targets(address: str, endpoint: str, machine: str, ssh: str) -> MirrorTargets:
    """Return the mirrors; raises SetupError for a bad bucket address, before anything is published."""
    if not address:
        return MirrorTargets(None, machine, ssh)
    from generator._internal.publish.mirrors.bucket_client import Bucket

    return MirrorTargets(Bucket(address, endpoint), machine, ssh, address, endpoint)


def copy_to_mirrors(folder: Path, targets: MirrorTargets, config: CountyConfig) -> None:
    """Copy the release in ``folder`` to each mirror and print what was sent; raises SetupError."""
    if targets.bucket is not None:
        _copy_to_bucket(folder, targets.bucket, config)
        if targets.address:
            note_mirror(folder, KnownMirror(bucket=targets.address, endpoint=targets.endpoint))
    if targets.machine:
        from generator._internal.programs.rsync import rsync_release

        started = time.monotonic()
        sent = rsync_release(folder, targets.machine, folder.name, targets.ssh)
        note_mirror(folder, KnownMirror(machine=targets.machine, ssh=targets.ssh))
        message = _("{machine}：传了 {count} 个文件（{size:.1f} MB），已切换，用时 {seconds:.1f} 秒")
        click.echo(
            message.format(
                machine=targets.machine,
                count=sent.files,
                size=sent.sent / 1e6,
                seconds=time.monotonic() - started,
            )
        )


def _copy_to_bucket(folder: Path, bucket: Bucket, config: CountyConfig) -> None:
    from generator._internal.publish.mirrors.sync_bucket import mirror

    started = time.monotonic()
    list_pages = temporary_pages_pattern(temporary_lists(config), languages_below(config))
    result = mirror(folder, bucket, list_pages)
    click.echo(
        _(
            "存储桶 {bucket}：传了 {put} 个（{size:.1f} MB），删去 {gone} 个，{same} 个没有变化，"
            "用时 {seconds:.1f} 秒"
        ).format(
            bucket=bucket.address,
            put=result.put,
            size=result.sent / 1e6,
            gone=result.gone,
            same=result.same,
            seconds=time.monotonic() - started,
        )
    )
    if result.staged:
        click.echo(_("其中 {staged} 个工作机早已传好，这次只换上").format(staged=result.staged))
