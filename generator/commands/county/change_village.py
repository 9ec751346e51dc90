"""cunwu village: merges, splits, renames or moves villages."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path

import click

from generator.admin.county.plan_villages import name_problem
from generator.admin.county.reorganise_villages import (
    ChangeError,
    NewVillage,
    close_and_succeed,
    renamed,
    write_changes,
)
from generator.commands.arguments import resolve_township, resolve_village
from generator.commands.common_options import DateParam, root_option
from generator.commands.terminal import say
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _, join_list, with_hint
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import walk_county

_day_option = click.option(
    "--on",
    "first",
    type=DateParam(),
    required=True,
    help=N_("The date on which the new village takes effect, such as 2027-01-01"),
)
_into_option = click.option(
    "--into",
    multiple=True,
    required=True,
    help=N_("The successor village, as SLUG=NAME=12-DIGIT-CODE, or the slug of an existing village"),
)


@click.group()
def change_village() -> None:
    """Group the commands that change villages."""


@change_village.command(
    help=N_(
        "Merge villages: cunwu village merge qingshi zhuyuan --into qingzhu=Qingzhu=999901203000 --on "
        "2027-01-01"
    )
)
@click.argument("olds", metavar="VILLAGE...", nargs=-1, required=True)
@_into_option
@_day_option
@root_option
def merge(olds: tuple[str, ...], into: tuple[str, ...], first: date, root: Path) -> None:
    """Close one or more villages and name their successor."""
    if len(into) != 1:
        raise click.UsageError(
            _(
                "A merge creates one village, so give --into only once; "
                "to create several, use cunwu village split"
            )
        )
    _replace_villages(root, olds, into, "", first)


@change_village.command(
    help=N_("Split a village: cunwu village split qingshi --into SLUG=NAME=CODE --into … --on 2027-01-01")
)
@click.argument("old", metavar="VILLAGE")
@_into_option
@_day_option
@root_option
def split(old: str, into: tuple[str, ...], first: date, root: Path) -> None:
    """Close a village and name its successors."""
    if len(into) < 2:
        raise click.UsageError(_("A split requires at least two --into options"))
    _replace_villages(root, (old,), into, "", first)


@change_village.command(
    help=N_(
        "Transfer a village to another township: "
        "cunwu village move qingshi baiyun --into SLUG=NAME=CODE --on 2027-01-01"
    )
)
@click.argument("old", metavar="VILLAGE")
@click.argument("township")
@_into_option
@_day_option
@root_option
def move(old: str, township: str, into: tuple[str, ...], first: date, root: Path) -> None:
    """Close a village and create its successor, with a new address, in another township."""
    if len(into) != 1 or "=" not in into[0]:
        raise click.UsageError(_("A transferred village gets a new URL; give --into once, as SLUG=NAME=CODE"))
    _replace_villages(root, (old,), into, township, first)


@change_village.command(
    help=N_("Change a village's name or code; its URL stays the same, and the old code redirects to it")
)
@click.argument("old", metavar="VILLAGE")
@click.option("--name", default="", help=N_("The village's new name"))
@click.option("--code", default="", help=N_("The village's new 12-digit division code"))
@root_option
def rename(old: str, name: str, code: str, root: Path) -> None:
    """Give a village another name, another code or both."""
    config = current_config(root)
    county = walk_county(config)
    village = resolve_village(county, old)
    problem = name_problem(name, village.township, county, village.slug)
    if problem and name.strip() != village.name:
        raise click.UsageError(problem)
    try:
        files = renamed(config, village, name.strip(), code.strip())
    except ChangeError as error:
        raise click.UsageError(str(error)) from None
    _write(config, files)
    if name:
        say(
            _("{old} was renamed to {new}; the URL {slug}/ is unchanged").format(
                old=village.name, new=name, slug=village.slug
            )
        )
    if code:
        say(
            _("The code changes from {old} to {new}; the old code still redirects here").format(
                old=village.code, new=code
            )
        )
    _print_next_steps()


def _replace_villages(
    root: Path, olds: Sequence[str], into: Sequence[str], township: str, first: date
) -> None:
    config = current_config(root)
    county = walk_county(config)
    closing = [resolve_village(county, old) for old in olds]
    folder = resolve_township(county, township) if township else closing[0].township
    new_villages = [_parse_new_village(text, folder) for text in into if "=" in text]
    existing = [resolve_village(county, text) for text in into if "=" not in text]
    try:
        files = close_and_succeed(config, county, closing, new_villages, existing, first)
    except ChangeError as error:
        raise click.UsageError(str(error)) from None
    _write(config, files)
    names = join_list([*(new.name for new in new_villages), *(village.name for village in existing)])
    for village in closing:
        message = _(
            "{old} ({slug}/) is succeeded by {names} from {day}. "
            "Its records, URLs and QR codes are kept, and no further disclosures are required from it"
        )
        say(message.format(old=village.name, slug=village.slug, day=first, names=names))
    for new in new_villages:
        path = config.display_path(config.settings.content / new.township / new.slug)
        say(_("Created {name}: {path}, URL {slug}/").format(name=new.name, path=path, slug=new.slug))
    say(
        _(
            "In the new village's first ledger, use the old village's final closing balance as the opening "
            "balance, and name that village and period in the remarks"
        )
    )
    _print_next_steps()


def _write(config: CountyConfig, files: Mapping[Path, bytes]) -> None:
    errors = write_changes(config, files)
    if errors:
        raise click.UsageError(
            _("Nothing was changed, because the change would cause an error: {problem}").format(
                problem=with_hint(errors[0].message, errors[0].hint)
            )
        )
    for path in files:
        say(_("Wrote {path}").format(path=config.display_path(path)))


def _print_next_steps() -> None:
    say(
        _(
            "Review git diff before you commit. "
            "Update people.yaml if needed, then regenerate the server configuration with cunwu server-config"
        )
    )


def _parse_new_village(text: str, township: str) -> NewVillage:
    parts = [part.strip() for part in text.split("=")]
    if len(parts) != 3 or not all(parts):
        raise click.UsageError(
            _("--into expects SLUG=NAME=12-DIGIT-CODE, for example qingzhu=Qingzhu=999901203000")
        )
    return NewVillage(parts[0], parts[1], parts[2], township)
