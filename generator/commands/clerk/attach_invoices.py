"""The part of cunwu attach that finds the payment of each invoice, and keeps what was read."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

import click

from generator.check.reports.finding_text import line_with_file
from generator.commands.terminal import say, warn
from generator.core.config.county_config import CountyConfig
from generator.core.language import _, join_texts, ngettext
from generator.core.language.report_lines import one_line
from generator.core.system.atomic_write import write_atomic
from generator.core.system.shown_names import printable
from generator.core.values.village import Village
from generator.importer.receipts.attach_receipts import AttachResult, ReceiptTarget, attach_files
from generator.importer.receipts.list_receipts import named_receipts
from generator.importer.receipts.propose_rows import (
    PayingRow,
    described,
    invoice_files,
    payments_in,
    propose,
)
from generator.importer.receipts.read_invoices import UploadedFile, with_invoices
from generator.importer.staging.import_target import is_outside
from generator.read.folders.find_files import County
from generator.read.package_reader import PackageReader
from generator.read.registers.invoice_file import Invoices, village_invoices, with_invoices_noted
from generator.read.registers.receipt_store import store_of
from generator.read.stems.village_files import list_files


def write_attached(config: CountyConfig, target: ReceiptTarget, outcome: AttachResult) -> None:
    """Write the changed table, and what was read from its new invoices."""
    if outcome.content != outcome.before and is_outside(outcome.path, config.settings.content):
        raise click.UsageError(_("{path} is a link; nothing was written").format(path=outcome.display_path))
    _note(config, target.village, target.item.name, target.stem, outcome.invoices)
    if outcome.content != outcome.before:
        write_atomic(outcome.path, outcome.content)


def _note(config: CountyConfig, village: Village, item: str, stem: str, invoices: Invoices) -> None:
    if invoices and config.settings.private_content is None:
        say(
            _(
                "There is no private content folder here, so the invoice data was not stored; "
                "run cunwu attach --read on a computer that has it"
            )
        )
    for path, content in with_invoices_noted(config, village.folder, item, stem, invoices).items():
        write_atomic(path, content)
        say(
            _("The invoice data is stored in {path}, which is not public; commit it too").format(
                path=config.display_path(path)
            )
        )


def attach_proposed(
    config: CountyConfig,
    county: County,
    village: Village,
    stem: str,
    uploads: Sequence[UploadedFile],
    day: date,
    *,
    is_confirmed: bool,
    covers: bool,
) -> bool:
    """Print each invoice's proposed payment, attach it if confirmed, and return whether none is left."""
    package = PackageReader(config).read_package(village)
    ledgers = {resource.stem: resource for resource in package.resources if resource.item.name == "finance"}
    parties = {file.stem: file.content for file in package.parties}
    known = village_invoices(config, village.folder)
    payments: list[PayingRow] = []
    for source in list_files(village, config).files:
        ledger = ledgers.get(source.stem) if source.item == "finance" and stem in ("", source.stem) else None
        if ledger and isinstance(content := source.read(), bytes):
            payments += payments_in(
                ledger.item.schema,
                ledger.stem,
                content,
                parties.get(ledger.stem, b""),
                known,
                ledger.mappings,
            )
    if not payments:
        raise click.UsageError(
            _("The ledger has no payment to attach an invoice to; import that period first")
        )
    files, findings = invoice_files(uploads)
    for finding in findings:
        warn(line_with_file(finding))
    done = 0
    left = len(findings)
    for file, proposal in zip(files, propose([file.invoices or () for file in files], payments), strict=True):
        invoices = file.invoices or ()
        name = file.shown_name
        sellers = (
            "· " + _("seller") + " " + printable(invoice.seller) for invoice in invoices if invoice.seller
        )
        say(join_texts(" ", (name, *map(described, invoices), *sellers)))
        if (payment := proposal.payment) is None:
            say("  ? " + proposal.why)
            # An invoice that was attached earlier does not count as left over.
            left += not proposal.is_attached
            equal = [choice for choice in proposal.choices if invoices[0].is_for(choice.amount)]
            if not proposal.is_attached:
                for choice in (equal or proposal.choices)[:3]:
                    say(one_line(f"    --period {choice.stem} --row {choice.title}"))
            continue
        say("  → " + payment.title + " (" + proposal.why + ")")
        if is_confirmed:
            target = ReceiptTarget(village, ledgers[payment.stem].item, payment.stem, payment.key)
            outcome = attach_files(
                config,
                target,
                [replace(file, is_asked=False)],
                has_looked=True,
                as_of=day,
                covers=covers,
                county=county,
            )
            for finding in outcome.findings:
                warn(line_with_file(finding))
            if outcome.has_errors:
                left += 1
                continue
            write_attached(config, target, outcome)
        done += 1
    if is_confirmed:
        say(_("Attached {count}, skipped {left}; run cunwu check, then commit").format(count=done, left=left))
    else:
        text = _(
            "{count} matched to a payment, {left} unmatched. Nothing has been attached yet. "
            "Check the matches and the images, then run the command again with --yes --looked-at"
        )
        say(text.format(count=done, left=left))
    return not left


def read_stored(config: CountyConfig, villages: Sequence[Village]) -> None:
    """Read the invoices among the stored receipts that have not been read."""
    if config.settings.private_content is None:
        raise click.UsageError(_("There is no private content folder in which to store invoice data"))
    store = store_of(config.settings)
    count = 0
    unread = 0
    for village in villages:
        seen = set(village_invoices(config, village.folder))
        for reference in named_receipts(config, [village]):
            digest, stored = reference.receipt.sha256, reference.stored
            if digest not in seen:
                seen.add(digest)
                content = store.get(stored.name) if store and stored.is_sound else None
                files = with_invoices([UploadedFile(stored.name, content or b"", "")])[0]
                invoices = {digest: files[0].invoices} if files and files[0].invoices else {}
                _note(config, village, reference.item, reference.stem, invoices)
                count += len(invoices)
                unread += not invoices
    say(
        ngettext(
            "Read {count} more invoice; "
            "skipped {left} (not an electronic invoice, unreadable or not in the store)",
            "Read {count} more invoices; "
            "skipped {left} (not an electronic invoice, unreadable or not in the store)",
            count,
        ).format(count=count, left=unread)
    )
