"""cunwu import --accept: saves one of the numbered proposals for how to read a ledger's columns.

The choice goes into the village's mappings.yaml. A ledger that is already in its village's folder stays as it
is.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

import click

from generator.commands.clerk.import_sources import village_holding
from generator.commands.terminal import say
from generator.core.config.county_config import CountyConfig
from generator.core.language import _
from generator.core.system.atomic_write import write_atomic
from generator.core.values.column_mapping import ColumnMapping
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import Resource
from generator.importer.import_options import ImportOptions
from generator.importer.recognise.answers.saved_mappings import SavedMappings
from generator.read.folders.find_files import County
from generator.read.folders.shown_files import ShownFiles
from generator.read.formats.money.currencies import currency_code
from generator.read.grids.columns.mapped_direction import contradicts, direction_of
from generator.read.grids.columns.mapped_headings import matching
from generator.read.grids.proposals.proposal import Proposal, numbered
from generator.read.package_reader import PackageReader
from generator.read.registers.village_mappings import (
    item_mappings,
    mappings_path,
    records_read_with,
    stored_mappings,
)
from generator.read.tables.mapping_questions import is_currency_open, proposals_for


def parse_accepted(answers: Sequence[str], files: Sequence[Path]) -> list[int | str]:
    """Return the values of --accept, with a bare number as an integer; raises UsageError."""
    parsed: list[int | str] = []
    for answer in answers:
        name, _colon, number = answer.rpartition(":")
        is_clear = name or (len(answers) == len(files) == 1 and not files[0].is_dir())
        if not (is_clear and number.isdecimal() and int(number)):
            raise click.UsageError(
                _("Write --accept N for a single file, or --accept FILE:N for each of several files")
            )
        parsed.append(answer if name else int(number))
    return parsed


def parse_currency(text: str) -> str:
    """Return the code for the value of --currency; raises UsageError."""
    code = currency_code(text.upper())
    if not code:
        raise click.UsageError(_("Write a currency's three-letter code, such as USD"))
    return code


def stored_record(path: Path, config: CountyConfig, county: County) -> Resource | None:
    """Return the public record that is stored at ``path``; None for any other file."""
    path = path.resolve()
    village = village_holding(path, config, county)
    if village is None:
        return None
    records = PackageReader(config, reads_tables=False).read_package(village).resources
    return next((record for record in records if (config.root / record.path).resolve() == path), None)


def stored_proposals(
    path: Path, config: CountyConfig, county: County, options: ImportOptions
) -> list[Proposal] | None:
    """Return the proposals for the record that is stored at ``path``; None for any other file."""
    ledger = stored_record(path, config, county)
    return _proposals(ledger, config, options) if ledger else None


def _proposals(ledger: Resource, config: CountyConfig, options: ImportOptions) -> list[Proposal]:
    """Return the proposals for a stored ledger, in the order in which they are both listed and accepted."""
    given = SavedMappings(config, options.confirmed).of(None, ledger.item.name)
    is_open = is_currency_open(_other_ledgers(ledger, config), ShownFiles(config.root / LOG))
    return proposals_for(
        ledger, given.columns, values=given.values, currency=given.currency, may_set_currency=is_open
    )


def accept_mapping(ledger: Resource, number: int, config: CountyConfig, options: ImportOptions) -> None:
    """Save the proposal with this ``number``, and print it; raises ClickException."""
    if error := stored_mappings(config, ledger.village.folder)[1]:
        raise click.ClickException(error.message)
    proposals = _proposals(ledger, config, options)
    if number > len(proposals):
        problem = _("There is no proposal {number} for this file.{proposals}")
        raise click.ClickException(problem.format(number=number, proposals=numbered(proposals)))
    proposal = proposals[number - 1]
    _refuse_reversal(ledger, proposal.mapping, config)
    say(proposal.text)
    if options.writes:
        mappings = SavedMappings(config, options.confirmed)
        files = mappings.file_with_headed(ledger.village, [(ledger.item.name, proposal.mapping)])
        for path, content in files.items():
            write_atomic(path, content)
        file = config.display_path(mappings_path(config, ledger.village.folder))
        say(_("Saved in {file}. Commit that file together with the ledger.").format(file=file))


def _other_ledgers(ledger: Resource, config: CountyConfig) -> list[Resource]:
    ledgers = PackageReader(config).read_package(ledger.village).of_item(ledger.item.name)
    return [resource for resource in ledgers if resource.path != ledger.path]


def _refuse_reversal(ledger: Resource, mapping: ColumnMapping, config: CountyConfig) -> None:
    """Raise ClickException if saving ``mapping`` would reverse another of the village's ledgers."""
    item = ledger.item
    saved = matching([mapping.headings], item_mappings(config, ledger.village.folder, item.name))
    if not (saved and direction_of(saved, item.schema) and contradicts(mapping, saved, item.schema)):
        return
    if affected := records_read_with(saved, _other_ledgers(ledger, config)):
        problem = _(
            "This would also reverse the amounts in {other}, which has the same headings. "
            "Give this file's amount column another heading, or edit mappings.yaml to reverse both"
        )
        raise click.ClickException(problem.format(other=affected[0].path))
