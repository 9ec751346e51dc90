"""cunwu new: creates an empty data file for one village, item and period."""

from __future__ import annotations

from pathlib import Path

import click

from generator._internal.commands.arguments import (
    require_applicable,
    resolve_item,
    resolve_stem,
    resolve_village,
)
from generator._internal.commands.common_options import root_option
from generator._internal.config.catalogue.describe_field import form_comment
from generator._internal.config.county_config import load_config
from generator._internal.formats.csv_text import format_csv
from generator._internal.messages import _
from generator._internal.model.item import DisclosureItem, Field
from generator._internal.programs.server_user import require_owner
from generator._internal.records.find_files import walk_county
from generator._internal.system.atomic_write import write_atomic


@click.command()
@click.argument("village")
@click.argument("item")
@click.argument("period")
@root_option
def new(village: str, item: str, period: str, root: Path) -> None:
    """Write a table's header, or a document's outline, at the record's path."""
    require_owner(root)
    config = load_config(root)
    found_village = resolve_village(walk_county(config), village)
    parsed_period, _slug = resolve_stem(period)
    version = resolve_item(config.catalogue, item, parsed_period)
    require_applicable(version, found_village, parsed_period)
    base = config.settings.private_content if version.is_private else config.settings.content
    if base is None:
        raise click.UsageError(
            _("「{item}」列有个人，请先在 county.yaml 写明 private_content").format(item=version.title)
        )
    path = base / found_village.folder / version.name / f"{period}.{'yaml' if version.is_document else 'csv'}"
    if path.exists():
        raise click.UsageError(_("{path} 已经存在").format(path=path))
    write_atomic(path, blank_form(version).encode())
    click.echo(_("已新建 {path}，填好后运行 cunwu check").format(path=path))


def blank_form(item: DisclosureItem) -> str:
    """Return the header of a table, or the outline of a document with examples as comments."""
    if not item.is_document:
        return format_csv([[field.name for field in item.schema.columns_of(())]])
    lines = [_("# {title}：{question}").format(title=item.title, question=item.question)]
    lines += [f'{field.name}: ""{_comment(field)}' for field in item.schema.fields]
    for name, part_schema in item.parts.items():
        lines += [f"{name}:"]
        for position, field in enumerate(part_schema.fields):
            lines.append(f'  {"-" if position == 0 else " "} {field.name}: ""{_comment(field)}')
    return "\n".join(lines) + "\n"


def _comment(field: Field) -> str:
    comment = form_comment(field)
    return f"  {comment}" if comment else ""
