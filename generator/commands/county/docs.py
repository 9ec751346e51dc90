"""cunwu docs: writes the installed version's manual as a site."""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.terminal import say
from generator.core.language import _
from generator.core.language.languages import ENGLISH
from generator.core.language.translate import terminal_language
from generator.core.values.site import File

# The manual's folder with the built-in schemas and profiles, from which a county copies those to edit.
_BUILT_IN = "built-in"


@click.command()
@click.argument("target", metavar="DIR", type=click.Path(file_okay=False, path_type=Path))
def docs(target: Path) -> None:
    """Write the manual into DIR, which must be empty."""
    from generator.admin.county.template_files import built_in_rules
    from generator.publish.builder.write_output import write_files
    from generator.render.mkdocs.manual import build_manual

    if target.exists() and any(target.iterdir()):
        raise click.UsageError(_("{folder} is not an empty folder").format(folder=target))
    build_manual(target)
    rules = [File(f"{_BUILT_IN}/{name}", content) for name, content in built_in_rules().items()]
    write_files(target, rules, ())
    say(_("Wrote the manual. Open {page} in a browser").format(page=target / _home_page()))


def _home_page() -> str:
    """Return the path of the manual's first page in the reader's language, or else in Chinese."""
    language = terminal_language()
    if language is not None and language.code == ENGLISH:
        return "index.html"
    return "zh/index.html"
