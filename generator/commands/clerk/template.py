"""cunwu template: writes a blank Excel form for an item, ready to fill in and import."""

from __future__ import annotations

import re
from pathlib import Path

import click

from generator.commands.arguments import (
    require_applicable,
    resolve_item,
    resolve_period,
    resolve_village,
)
from generator.commands.common_options import county_here, root_option
from generator.commands.terminal import say
from generator.core.config.county_language import county_language
from generator.core.language import N_, _
from generator.core.system.atomic_write import write_atomic
from generator.core.values.item import DisclosureItem
from generator.importer.excel_output.workbook_template import form_period, form_title, template_bytes
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import walk_county

_UNSAFE = re.compile(r'[<>:"/\\|?*\x00-\x1f]')


@click.command()
@click.argument("items", nargs=-1, required=True, metavar="ITEM…")
@root_option
@click.option("--village", default="", help=N_("Fill in the village (its name, slug or 12-digit code)"))
@click.option("--period", default="", help=N_("Fill in the period (2026-03, 2026Q1, 2026)"))
@click.option(
    "--out",
    type=click.Path(file_okay=False, path_type=Path),
    default=county_here,
    help=N_("The folder to write to; defaults to the county that contains the current folder"),
)
def template(items: tuple[str, ...], root: Path, village: str, period: str, out: Path) -> None:
    """Write a workbook for each of ``items``; nothing that a clerk may have filled in is overwritten."""
    config = current_config(root)
    given_village = resolve_village(walk_county(config), village) if village else None
    given_period = resolve_period(period) if period else None
    workbooks = []
    for name in dict.fromkeys(items):
        item = resolve_item(config.catalogue, name, given_period)
        _require_table(item)
        require_applicable(item, given_village, given_period)
        village_name = given_village.name if given_village else ""
        with county_language(root):
            when = form_period(given_period)
            path = out / (_UNSAFE.sub("", form_title(item, village_name, when)) + ".xlsx")
            content = template_bytes(item, village=village_name, period=when)
        if path.exists() and path.read_bytes() != content:
            raise click.UsageError(_("{path} already exists").format(path=path))
        workbooks.append((path, content))
    out.mkdir(parents=True, exist_ok=True)
    for path, content in workbooks:
        write_atomic(path, content)
        say(_("Wrote {path}; fill it in, then run cunwu import").format(path=path))


def _require_table(item: DisclosureItem) -> None:
    if item.is_document:
        raise click.UsageError(
            _("“{item}” is a document, not a table; run cunwu new for a blank document").format(
                item=item.title
            )
        )
