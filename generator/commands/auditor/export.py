"""cunwu export: all records of the county with their history, in files for analysis."""

from __future__ import annotations

import os
from datetime import date
from pathlib import Path

import click

from generator.commands.common_options import (
    as_of_option,
    effective_date,
    root_option,
    settings_without_lists,
)
from generator.commands.terminal import draw_progress, say, warn
from generator.core.language import N_, _, join_list, ngettext

_FORMATS = ("sqlite", "datapackage", "csv", "parquet")


@click.command()
@click.argument("target", type=click.Path(file_okay=False, path_type=Path))
@click.option(
    "--format",
    "form",
    type=click.Choice(_FORMATS),
    default="sqlite",
    help=N_(
        "sqlite: a single database file (default); datapackage: CSV files with column descriptions; "
        "csv: CSV files for use in a spreadsheet; parquet: Parquet files (requires pyarrow)"
    ),
)
@root_option
@as_of_option
def export(target: Path, form: str, root: Path, as_of: date | None) -> None:
    """Write the county's records into TARGET; exit 1 when a village had to be left out."""
    from generator.audit.query_lines import QUERY_LINES
    from generator.publish.builder.config_cache import current_config
    from generator.render.exports.export_county import export_county

    day = effective_date(as_of, settings_without_lists(root).as_of)
    result = export_county(
        current_config(root),
        target,
        form,
        as_of=day,
        workers=os.cpu_count() or 1,
        query_lines=QUERY_LINES,
        progress=draw_progress,
    )
    say(
        ngettext(
            "Exported {rows} row to {folder} (villages, townships and county: {villages})",
            "Exported {rows} rows to {folder} (villages, townships and county: {villages})",
            result.rows,
        ).format(villages=result.villages, rows=result.rows, folder=target)
    )
    say(_("Private lists, such as those for subsidies and relief, are not included"))
    if result.held:
        say(
            ngettext(
                "{count} table awaiting correction was not exported; see the periods table",
                "{count} tables awaiting correction were not exported; see the periods table",
                result.held,
            ).format(count=result.held)
        )
    if result.withheld:
        warn(
            _(
                "Not exported, because these contain personal information that must not be disclosed: "
                "{villages}. Run cunwu check first"
            ).format(villages=join_list(result.withheld))
        )
        raise SystemExit(1)
