"""cunwu serve: runs a local preview server that rebuilds when files change."""

from __future__ import annotations

import time
from contextlib import nullcontext
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

import click

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.common_options import as_of_option, effective_date, root_option
from generator.commands.county.clone_hooks import ensure_hooks
from generator.commands.terminal import TERMINAL, draw_progress, say, warn
from generator.core.config.own_site.mkdocs_file import MkDocsFile
from generator.core.config.settings import load_settings
from generator.core.config.user_language import in_user_edition
from generator.core.language import N_, _
from generator.core.values.finding import SetupError
from generator.core.values.publication_log import SET_UP_PATHS
from generator.publish.builder.build_county import BuildPaths, run_build
from generator.publish.builder.jobs import manifest_path
from generator.publish.steps.build_step import print_report
from generator.render.mkdocs.built_county import BuiltCounty

if TYPE_CHECKING:
    from generator.render.mkdocs.background_builds import PagesWritten


@click.command()
@root_option
@as_of_option
@click.option(
    "--port",
    type=click.IntRange(0, 65535),
    default=8000,
    show_default=True,
    help=N_("The port on which to show the preview"),
)
def serve(root: Path, as_of: date | None, port: int) -> None:
    """Build, serve on the loopback address, and build again when a watched file changes."""
    from generator.core.system.loopback_server import serving_audit_site
    from generator.render.mkdocs.live_reload import serve_and_reload as serve_output

    paths = BuildPaths.below(root)

    def preview(first_pages: PagesWritten | None = None) -> BuiltCounty:
        county = build_preview(root, as_of=as_of, first_pages=first_pages)
        for warning in county.warnings:
            warn(warning)
        return county

    def rebuild(first_pages: PagesWritten) -> None:
        # The readers are slow to import, and the start of an unchanged county needs none.
        from generator.read.tables.recent_tables import remembering_tables

        # Half-written settings are normal during editing, so the server stays up.
        try:
            with remembering_tables():
                preview(first_pages)
        except SetupError as error:
            warn(_("Error in the settings: {problem}").format(problem=error))

    sources = preview().sources
    settings = load_settings(root)
    ensure_hooks(root, settings)
    address = f"http://127.0.0.1:{port}/{in_user_edition(paths.site, '')}"
    say(_("Open {address} in a browser; press Ctrl+C to stop").format(address=address))
    with serving_audit_site(paths.audit, say) if settings.is_demo else nullcontext():
        serve_output(paths.site, sources, rebuild, ("127.0.0.1", port))


def build_preview(
    root: Path,
    emptied: Path | None = None,
    *,
    as_of: date | None = None,
    first_pages: PagesWritten | None = None,
) -> BuiltCounty:
    """Build the county at ``root`` and print the report; ``emptied`` is a folder that MkDocs has cleaned."""
    started = time.monotonic()
    paths = BuildPaths.below(root)
    report = run_build(
        root,
        paths,
        as_of=lambda settings: effective_date(as_of, settings.as_of),
        audit_step=AUDIT_STEP,
        is_whole=emptied is not None and emptied.resolve() == paths.site.resolve(),
        progress=draw_progress,
        today=effective_date(None, None),
        first_pages=first_pages,
    )
    print_report(report, time.monotonic() - started, root, TERMINAL)
    settings = load_settings(root)
    if settings.lists.is_missing:
        warn(_("The private repository is not available, so lists of people are neither checked nor shown"))
    sources = (settings.content, settings.private_content, *(root / name for name in SET_UP_PATHS))
    existing_sources = tuple(folder for folder in sources if folder is not None and folder.exists())
    has_villages = bool(report.built or report.unchanged or report.unbuilt)
    return BuiltCounty(
        paths.site,
        existing_sources,
        has_errors=bool(report.failures or report.errors),
        is_blocked=bool(report.errors) and not has_villages,
        unbuilt=report.unbuilt,
        slugs={manifest.parent.name for manifest in paths.site.glob(manifest_path("*"))},
        warnings=tuple(MkDocsFile(root).warnings),
    )
