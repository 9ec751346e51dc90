"""The options that name the mirrors of a release."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import click

from generator._internal.commands.terminal import TERMINAL
from generator._internal.config.county_config import CountyConfig
from generator._internal.messages import N_
from generator._internal.server.copy_release import MirrorTargets, copy_release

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


def mirror_options(command: Callable[..., None]) -> Callable[..., None]:
    """Add the options that name the mirrors to a command."""
    for option in reversed(_OPTIONS):
        command = option(command)
    return command


def copy_to_mirrors(folder: Path, targets: MirrorTargets, config: CountyConfig) -> None:
    """Copy the release in ``folder`` to each mirror and print what was sent; raises SetupError."""
    copy_release(folder, targets, config, TERMINAL)
