"""cunwu register: writes a record's review, posting, correction or nil report into publications.csv.

That file is the village's register. A "posting" is when and where a record was put on the notice board, and a
nil report (本期无) declares that a period had nothing to publish.
"""

from __future__ import annotations

from datetime import date
from pathlib import Path

import click

from generator.check.calendar.obligations import nil_lines
from generator.commands.arguments import (
    require_applicable,
    resolve_item,
    resolve_stem,
    resolve_village,
)
from generator.commands.common_options import DateParam, root_option
from generator.commands.terminal import say
from generator.core.language import N_, _, join_list
from generator.core.system.atomic_write import write_atomic
from generator.core.system.server_user import require_owner
from generator.core.values.period import stem_of
from generator.core.values.resource import Package, RegisterKind
from generator.importer.register.edit_register import RegisterStatement, StatementError, with_statement
from generator.privacy.detectors.detect_personal_data import detect
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import walk_county
from generator.read.package_reader import PackageReader
from generator.read.registers.publications_file import empty_register


@click.command()
@click.argument("village")
@click.argument("item")
@click.argument("period")
@root_option
@click.option(
    "--prepared-by",
    default="",
    help=N_("The role of the person who prepared the record, such as “Accounts clerk”"),
)
@click.option(
    "--reviewed-by",
    default="",
    help=N_("Who reviewed the record, such as “Supervisory committee”"),
)
@click.option("--reviewed-on", type=DateParam(), help=N_("The date of the review"))
@click.option("--posted-from", type=DateParam(), help=N_("The first date on which the notice is posted"))
@click.option(
    "--posted-to",
    type=DateParam(),
    help=N_(
        "The last date on which the notice is posted; the names in a private list are shown until this date"
    ),
)
@click.option("--place", default="", help=N_("Where the notice is posted, such as the village notice board"))
@click.option("--note", default="", help=N_("A note for the register, which will be made public"))
@click.option("--correction", default="", help=N_("Register a correction with this reason"))
@click.option("--nothing", is_flag=True, help=N_("Declare that there is nothing to report for this period"))
def register(
    village: str,
    item: str,
    period: str,
    root: Path,
    prepared_by: str,
    reviewed_by: str,
    reviewed_on: date | None,
    posted_from: date | None,
    posted_to: date | None,
    place: str,
    note: str,
    correction: str,
    nothing: bool,
) -> None:
    """Write what the options state, and nothing else, into the record's newest line or a new one."""
    if correction and (nothing or note):
        raise click.UsageError(_("--correction cannot be used with --nothing or --note"))
    kind = ""
    if correction:
        kind = RegisterKind.CORRECTED
    elif nothing:
        kind = RegisterKind.NOTHING_TO_REPORT
    statement = RegisterStatement(
        kind=kind,
        prepared_by=prepared_by,
        reviewed_by=reviewed_by,
        reviewed_on=reviewed_on,
        posted_from=posted_from,
        posted_to=posted_to,
        location=place,
        note=correction or note,
    )
    if not statement.cells:
        raise click.UsageError(_('Specify what to register, such as --reviewed-by "Supervisory committee"'))
    if any(hit.is_error or hit.mask for text in statement.cells.values() for hit in detect(text)):
        raise click.UsageError(_("The register is public; do not include personal data"))
    require_owner(root)
    config = current_config(root)
    resolved = resolve_village(walk_county(config), village)
    covered, slug = resolve_stem(period)
    version = resolve_item(config.catalogue, item, covered)
    stem = stem_of(covered, slug)
    require_applicable(version, resolved, covered)
    stem = _record_meant(PackageReader(config).read_package(resolved), version.name, stem, kind)
    path = config.settings.content / resolved.folder / "publications.csv"
    before = path.read_bytes() if path.is_file() else b""
    before = before or empty_register(config.catalogue.register.schema, config.settings.language)
    file = config.display_path(path)
    try:
        after = with_statement(
            before, file, item=version, stem=stem, statement=statement, catalogue=config.catalogue
        )
    except StatementError as error:
        raise click.UsageError(str(error)) from None
    if after == before:
        say(_("This is already registered"))
        return
    write_atomic(path, after)
    say(_("Written to {path}; please commit it").format(path=file))


def _record_meant(package: Package, item: str, stem: str, kind: str) -> str:
    """Return the stem to register; a period alone stands for its only record. Raises UsageError."""
    stems = [
        resource.stem for resource in package.of_item(item) if stem in (resource.stem, resource.period.text)
    ]
    is_nil = any(line.stem == stem for line in nil_lines(package, item))
    if kind == RegisterKind.NOTHING_TO_REPORT:
        if stems:
            raise click.UsageError(
                _("This period has a record, so it cannot be registered as “Nothing this period”")
            )
        return stem
    if not stems and (kind or not is_nil):
        raise click.UsageError(
            _("This period has no record yet; submit one, or add --nothing if there is nothing to report")
        )
    if stems and is_nil and not kind:
        raise click.UsageError(
            _("This period is registered as “Nothing this period”; please give the reason with --correction")
        )
    if len(stems) > 1 and stem not in stems:
        raise click.UsageError(
            _("This period has several records; choose one: {names}").format(names=join_list(stems))
        )
    return stems[0] if len(stems) == 1 else stem
