"""cunwu words: writes the .po file for a new language, and lists missing translations."""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.common_options import output_option, root_option, write_report
from generator.commands.terminal import say, warn
from generator.core.language import N_, _


@click.command()
@click.argument("language")
@click.option(
    "--missing",
    is_flag=True,
    help=N_("List missing translations without writing a file; exit with code 1 if there are any"),
)
@root_option
@output_option
def words(language: str, missing: bool, root: Path, output: Path | None) -> None:
    """Write the county's catalogue for LANGUAGE with existing translations, or list the missing ones."""
    from generator.admin.county.po_export import po_text, state_of
    from generator.publish.builder.config_cache import current_config

    state = state_of(current_config(root), language)
    if missing:
        for message in state.missing:
            write_report(f"{message}\n", None)
        for message in state.unknown:
            warn(_("This message no longer exists and can be deleted: {message}").format(message=message))
        warn(_summary(language, state.known, len(state.missing)))
        raise SystemExit(1 if state.missing else 0)
    target = output or root / state.path
    if output is None:
        target.parent.mkdir(parents=True, exist_ok=True)
    write_report(po_text(state), target)
    say(_("Written to {file}").format(file=target))
    say(_summary(language, state.known, len(state.missing)))


def _summary(language: str, translated: int, missing: int) -> str:
    return _("{language}: {count} messages, {known} translated, {missing} missing").format(
        language=language, count=translated + missing, known=translated, missing=missing
    )
