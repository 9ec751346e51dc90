"""cunwu export-docs: one village as a plain docs tree that stock MkDocs can build."""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.common_options import effective_date, root_option
from generator.commands.terminal import say
from generator.core.language import _


@click.command(name="export-docs")
@click.argument("village")
@click.argument("target", type=click.Path(file_okay=False, path_type=Path))
@root_option
def export_docs(village: str, target: Path, root: Path) -> None:
    """Write the village's pages as Markdown files beside a mkdocs.yml."""
    from generator.core.config.settings import load_settings
    from generator.render.mkdocs.load_site import load_site
    from generator.render.mkdocs.mkdocs_export import write_docs_tree as export

    if target.exists() and any(target.iterdir()):
        raise click.UsageError(_("{folder} is not an empty folder").format(folder=target))
    site = load_site(root, village, effective_date(None, None))
    export(site, load_settings(root), target, root=root)
    say(
        _("Exported {pages} pages to {folder}; run mkdocs build there").format(
            pages=len(site.pages), folder=target
        )
    )
