"""cunwu carry: writes corrected balances into the later tables that repeat them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import click

from generator.check.arithmetic.continuity import account_prefix, carried_flows
from generator.check.figures import money
from generator.check.reports.finding_json import masked
from generator.check.reports.finding_text import line_with_file
from generator.commands.arguments import resolve_village
from generator.commands.common_options import effective_date, root_option
from generator.commands.terminal import say
from generator.core.config.county_config import load_config
from generator.core.language import _, ngettext, pgettext
from generator.core.language.report_lines import lines_text
from generator.core.system.atomic_write import write_atomic
from generator.core.system.server_user import require_owner
from generator.importer.write.catch_up import CaughtUp, catch_up
from generator.read.folders.find_files import list_files, walk_county
from generator.read.package_reader import PackageReader


@click.command()
@click.argument("village", required=False)
@root_option
def carry(village: str | None, root: Path) -> None:
    """Carry in VILLAGE, else in the village around this folder, else in all; exit 1 if errors remain."""
    require_owner(root)
    config = load_config(root)
    county = walk_county(config)
    reader = PackageReader(config)
    day = effective_date(None, config.settings.check_as_of)
    around = [
        one for one in county.villages if Path.cwd().is_relative_to(config.settings.content / one.folder)
    ]
    count = 0
    errors = []
    for one in [resolve_village(county, village)] if village else around or county.villages:
        listing = list_files(one, config)
        tables, left = catch_up(reader.read_package(one, listing), config, day)
        for table in tables:
            path = next(Path(file.path) for file in listing.files if file.display_path == table.old.path)
            write_atomic(path, table.content, mode=path.stat().st_mode & 0o777)
            say(lines_text(_change_lines(table), "  "))
        count += len(tables)
        errors += left
    if count:
        say(
            ngettext(
                "Carried balances forward into {count} table. Review the changes, then commit",
                "Carried balances forward into {count} tables. Review the changes, then commit",
                count,
            ).format(count=count)
        )
    if errors:
        say(_("Carrying forward cannot fix these errors. Correct them, then run it again:"))
        for error in errors:
            # The usual hint would advise this very command.
            hint = error.sheet_hint if error.code == "continuity" else error.hint
            say(line_with_file(masked(replace(error, hint=hint))))
        raise SystemExit(1)
    if not count:
        say(_("No balance was carried forward"))


def _change_lines(table: CaughtUp) -> Iterator[str]:
    yield table.old.village.name + " " + table.old.title
    for old, new in zip(carried_flows(table.old), carried_flows(table.new), strict=True):
        figures = (
            (pgettext("short", "Opening balance"), old.opening, new.opening),
            (_("Money in"), old.income, new.income),
            (_("Money out"), old.expense, new.expense),
            (pgettext("short", "Closing balance"), old.closing, new.closing),
        )
        if changes := [word + f" {money(was)} → {money(now)}" for word, was, now in figures if was != now]:
            yield account_prefix(table.old, old) + pgettext("clauses", ", ").join(changes)
