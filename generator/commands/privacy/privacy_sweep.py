"""cunwu privacy sweep: removes purged data from the publishing server and its mirrors."""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.common_options import root_option
from generator.commands.terminal import TERMINAL
from generator.core.language import N_
from generator.publish.erasure.sweep import sweep_county


@click.command(
    help=N_(
        "After a purge, delete old commits, caches and retained releases on the publishing machine, "
        "and refresh the site's copies; the publishing script runs this automatically"
    )
)
@click.argument("target", type=click.Path(file_okay=False, resolve_path=True, path_type=Path))
@root_option
def sweep(target: Path, root: Path) -> None:
    """Remove everything from before the erasures of the county at ``root``; exit 1 where something stays."""
    if not sweep_county(root, target, TERMINAL):
        raise SystemExit(1)
