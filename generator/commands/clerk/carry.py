"""cunwu carry: writes corrected balances into the later tables that repeat them.

For example, a correction to March changes the balance that April opens with, and so April's later balances.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import click

from generator.check.reports.finding_json import masked
from generator.check.reports.finding_text import line_with_file
from generator.commands.arguments import resolve_village
from generator.commands.common_options import effective_date, root_option
from generator.commands.terminal import say
from generator.compare.changes.later_changes import LaterChange
from generator.core.language import N_, _, for_user, join_list, ngettext
from generator.core.language.report_lines import lines_text
from generator.core.system.atomic_write import write_atomic
from generator.core.system.server_user import require_owner
from generator.importer.write.catch_up import catch_up
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.stems.village_files import list_files


@click.command()
@click.argument("village", required=False)
@root_option
@click.option(
    "--yes",
    "is_confirmed",
    is_flag=True,
    help=N_("Replace closing balances without asking; compare them with the passbook first"),
)
def carry(village: str | None, root: Path, is_confirmed: bool) -> None:
    """Carry in VILLAGE, else in the village around this folder, else in all; exit 1 if work remains."""
    require_owner(root)
    config = current_config(root)
    county = walk_county(config)
    reader = PackageReader(config)
    day = effective_date(None, config.settings.check_as_of)
    around = [
        place
        for place in county.villages
        if Path.cwd().is_relative_to(config.settings.content / place.folder)
    ]
    count = 0
    errors = []
    disagreements = []
    is_declined = False
    for place in [resolve_village(county, village)] if village else around or county.villages:
        listing = list_files(place, config)
        result = catch_up(reader.read_package(place, listing), config, day)
        for change in result.changes:
            say(_change_text(change))
        if not _has_consent(result.changes, is_confirmed=is_confirmed):
            text = _(
                "Nothing was changed in {village}. If the passbook agrees, run again with --yes. "
                "Otherwise, look for another mistake in the entries"
            )
            say(text.format(village=place.name))
            is_declined = True
            continue
        paths = {file.display_path: Path(file.path) for file in listing.files}
        for table in result.carried:
            write_atomic(paths[table.resource.path], table.content)
        count += len(result.carried)
        errors += result.errors
        disagreements += result.disagreements
    if count:
        say(
            ngettext(
                "Carried balances forward into {count} table. Review the changes, then commit",
                "Carried balances forward into {count} tables. Review the changes, then commit",
                count,
            ).format(count=count)
        )
    if disagreements:
        say(_("These statements do not agree with the ledgers, and must be corrected by hand:"))
        for warning in disagreements:
            say(line_with_file(masked(warning)))
    if errors:
        say(_("Carrying forward cannot fix these errors. Correct them, then run it again:"))
        for error in errors:
            # The usual hint would advise this very command.
            hint = error.sheet_hint if error.code == "continuity" else error.hint
            say(line_with_file(masked(replace(error, hint=hint))))
    if errors or is_declined:
        raise SystemExit(1)
    if not count:
        say(_("No balance was carried forward"))


def _change_text(change: LaterChange) -> str:
    lines = [change.resource.village.name + " " + change.resource.title, *change.lines]
    if not change.is_rewritten:
        lines.append(_("These figures are computed, so the file stays as it is"))
    return lines_text(lines, "  ")


def _has_consent(changes: Sequence[LaterChange], *, is_confirmed: bool) -> bool:
    """Say which closing balances would be replaced, and return whether the clerk agrees.

    A script cannot be asked, so it needs ``--yes``.
    """
    replaced = [change for change in changes if change.closing is not None]
    if not replaced:
        return True
    titles = join_list(change.resource.title for change in replaced)
    text = _(
        "This replaces the closing balance written in: {titles}. "
        "Compare the new balances with the passbook before you commit"
    )
    say(text.format(titles=titles))
    if is_confirmed:
        return True
    if not sys.stdin.isatty():
        return False
    return click.confirm(for_user(_("Do they agree with the passbook?")))
