"""cunwu log: shows the versions of one row, or of the changed rows of a table or a village."""

from __future__ import annotations

import json
import os
from pathlib import Path

import click

from generator.commands.common_options import output_option, root_option, write_report
from generator.commands.terminal import warn
from generator.compare.row_history.asked_rows import UnknownRowError
from generator.compare.row_history.row_log import asked_row_log
from generator.compare.row_history.row_log_json import log_as_dict
from generator.compare.row_history.row_log_text import row_log_lines
from generator.core.language import N_, for_user, in_user_language
from generator.core.language.report_lines import one_line
from generator.publish.builder.config_cache import copied_histories, load_county


@click.command()
@click.argument(
    "names",
    nargs=-1,
    required=True,
    metavar=N_("VILLAGE [ITEM PERIOD] [NUMBER or VOUCHER] | REFERENCE | URL | PATH"),
)
@root_option
@click.option(
    "--format",
    "form",
    type=click.Choice(["text", "json"]),
    default="text",
    help=N_("The format of the report"),
)
@output_option
def log(names: tuple[str, ...], root: Path, form: str, output: Path | None) -> None:
    """Print the versions; exit 2 if there is no such village or row."""
    path = Path(names[0]).resolve()
    if path.parent != root and root in path.parents and os.path.exists(path):  # noqa: PTH110 (any words)
        names = (path.relative_to(root).as_posix(), *names[1:])
    config, county = load_county(root)
    try:
        row_log = asked_row_log(" ".join(names), config, county, copied_histories(root))
    except UnknownRowError as unknown:
        warn(str(unknown))
        raise SystemExit(2) from None
    if form == "json":
        lines = [json.dumps(log_as_dict(row_log, config), ensure_ascii=False, indent=1)]
    else:
        with in_user_language():
            lines = [one_line(for_user(line)) for line in row_log_lines(row_log)]
    write_report("\n".join(lines).rstrip("\n") + "\n", output)
