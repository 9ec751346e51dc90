"""cunwu privacy mask: rewrites data files with sensitive names masked."""

from __future__ import annotations

from datetime import UTC, datetime
from pathlib import Path

import click

from generator.commands.terminal import say, warn
from generator.core.config.staff_language import county_around
from generator.core.language import N_, _
from generator.core.system.atomic_write import write_atomic
from generator.core.values.clock import china_date
from generator.privacy.allowlist import load_allowances
from generator.privacy.county_context import offices_at
from generator.privacy.redact.mask_files import masked_file


@click.command(
    help=N_(
        "Mask contact details, and names linked to an illness, welfare or a child, in these files; "
        "change nothing else"
    )
)
@click.argument(
    "files", nargs=-1, required=True, type=click.Path(exists=True, dir_okay=False, path_type=Path)
)
def mask(files: tuple[Path, ...]) -> None:
    """Rewrite each file; exit 1 when one of them must be reworded by hand."""
    day = china_date(datetime.now(UTC))
    needs_manual_edit = False
    for file in files:
        path = file.resolve()
        root = county_around(path.parent) or path.parent
        is_allowed = load_allowances(root).of_file(path.relative_to(root).as_posix(), day)
        content = path.read_bytes()
        masked = masked_file(path.name, content, is_allowed, offices_at(root))
        if masked is None:
            needs_manual_edit = True
            warn(
                _(
                    "{file}: cannot be rewritten automatically; open it and replace the names with “(name"
                    " withheld)”"
                ).format(file=file)
            )
        elif masked == content:
            say(_("{file}: no name to mask was found").format(file=file))
        else:
            write_atomic(path, masked)
            say(_("{file}: rewritten; review it with git diff, then run git add").format(file=file))
    if needs_manual_edit:
        raise SystemExit(1)
