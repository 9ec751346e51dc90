"""cunwu serve: show the sites on this machine and rebuild what changes."""

from __future__ import annotations

import time
from datetime import date
from pathlib import Path

import click

from generator._internal.build.build_county import BuildPaths, run_build
from generator._internal.commands.common_options import as_of_option, effective_date, root_option
from generator._internal.commands.county.build import print_report
from generator._internal.config.settings import load_settings
from generator._internal.messages import N_, _
from generator._internal.model.finding import SetupError


@click.command()
@root_option
@as_of_option
@click.option("--port", type=click.IntRange(0, 65535), default=8000, show_default=True, help=N_("端口"))
def serve(root: Path, as_of: date | None, port: int) -> None:
    """Build, serve on the loopback address, and build again when a watched file changes."""
    from generator._internal.site.mkdocs.live_reload import serve_and_reload as serve_output

    settings = load_settings(root)
    paths = BuildPaths.below(root)

    def rebuild() -> None:
        started = time.monotonic()
        report = run_build(
            root,
            paths,
            as_of=lambda settings: effective_date(as_of, settings.as_of),
            workers=1,
            today=effective_date(None, None),
        )
        print_report(report, time.monotonic() - started)

    def rebuild_or_say_why() -> None:
        # Half-written settings are normal during editing, so the server stays up.
        try:
            rebuild()
        except SetupError as error:
            click.echo(_("设置有误：{problem}").format(problem=error), err=True)

    rebuild()
    watched = [settings.content, root / "schemas", root / "site_config"]
    if settings.private_content is not None:
        watched.append(settings.private_content)
    click.echo(_("请用浏览器打开 http://127.0.0.1:{port}/ ，按 Ctrl+C 结束").format(port=port))
    serve_output(paths.site, watched, rebuild_or_say_why, ("127.0.0.1", port))
