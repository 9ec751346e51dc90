"""cunwu deploy: everything between a commit and the served page, for hooks, the night and pipelines."""

from __future__ import annotations

import os
from pathlib import Path

import click

from generator._internal.commands.common_options import effective_date, root_option
from generator._internal.commands.server.deploy_county import DeployJob, deploy_county


@click.command()
@click.argument("target", type=click.Path(readable=False, path_type=Path))
@root_option
def deploy(target: Path, root: Path) -> None:
    """Publish the committed records below TARGET, and end with a status line."""
    given = {name: value for name, value in os.environ.items() if value}
    job = DeployJob(
        root=root,
        target=target,
        day=effective_date(None, None),
        branch=given.get("CUNWU_BRANCH", "main"),
        lists_address=given.get("CUNWU_PRIVATE", ""),
        key=Path(given["CUNWU_KEY"]) if "CUNWU_KEY" in given else None,
        tsa_url=given.get("CUNWU_TIMESTAMP", ""),
        check_format=given.get("CUNWU_FORMAT", "text"),
        is_server="CUNWU_RECEIVED" in given,
        is_night=given.get("CUNWU_NIGHT", "0") != "0",
        is_pipeline="CI" in given,
        is_staged="CUNWU_STAGED" in given,
    )
    result = deploy_county(job)
    click.echo(result.outcome.line)
    raise SystemExit(result.exit_code)
