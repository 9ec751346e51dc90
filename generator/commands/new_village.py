"""cunwu new-village: a folder for a village that does not have one yet."""

from __future__ import annotations

import shutil
from pathlib import Path

import click

from generator.commands.arguments import resolve_township
from generator.commands.common_options import root_option
from generator.config.county_config import load_config
from generator.git.server_user import require_owner
from generator.messages import N_, _
from generator.readers.find_files import walk_county
from generator.system.atomic_write import write_atomic


@click.command(name="new-village")
@click.argument("township")
@click.argument("slug")
@click.argument("name")
@click.argument("code")
@click.option("--kind", type=click.Choice(["village", "community"]), default="village", help=N_("村或社区"))
@root_option
def new_village(township: str, slug: str, name: str, code: str, kind: str, root: Path) -> None:
    """Write village.yaml and an empty register; remove them again if they are invalid."""
    require_owner(root)
    config = load_config(root)
    county = walk_county(config)
    folder = resolve_township(county, township)
    for village in county.villages:
        if slug == village.slug or code in (village.code, *village.former_codes):
            raise click.UsageError(_("网址名或代码已被{village}使用").format(village=village.name))
    path = config.settings.content / folder / slug
    if path.exists():
        raise click.UsageError(_("{path} 已经存在").format(path=path))
    start = config.settings.disclosure_start.isoformat()
    village_yaml = (
        f'slug: {slug}\nname: {name}\ncode: "{code}"\nkind: {kind}\nvalid_from: "{start}"\ncontacts: []\n'
    )
    header = ",".join(field.name for field in config.catalogue.register.schema.columns_of(()))
    try:
        write_atomic(path / "village.yaml", village_yaml.encode())
        write_atomic(path / "publications.csv", f"{header}\n".encode())
    except OSError:
        # A half-written village would block the next attempt.
        shutil.rmtree(path, ignore_errors=True)
        raise
    findings = [
        f for f in walk_county(config).findings if f.place.file.startswith(path.relative_to(root).as_posix())
    ]
    if findings:
        for file in path.iterdir():
            file.unlink()
        path.rmdir()
        raise click.UsageError(f"{findings[0].message}。{findings[0].hint}")
    click.echo(_("已新建 {path}，请补上联系电话，再用 cunwu new 建表").format(path=path))
