"""cunwu attach: stores photographs and PDF files as receipts of a payment, or reports why it cannot."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from pathlib import Path

import click

from generator.check.reports.finding_text import line_with_file
from generator.check.reports.source_lines import SourceLines
from generator.commands.arguments import resolve_item, resolve_stem, resolve_village
from generator.commands.clerk.attach_invoices import attach_proposed, read_stored, write_attached
from generator.commands.common_options import as_of_option, effective_date, root_option
from generator.commands.terminal import say, warn
from generator.core.config.county_config import CountyConfig
from generator.core.language import (
    N_,
    _,
    join_list,
    join_texts,
    ngettext,
    stored_word,
    translate_message,
    translate_term,
)
from generator.core.language.languages import ENGLISH
from generator.core.system.atomic_write import write_atomic
from generator.core.system.clutter import is_hidden_or_clutter
from generator.core.system.server_user import require_owner
from generator.core.values.item import DisclosureItem
from generator.core.values.receipt import SHA256
from generator.core.values.village import Village
from generator.importer.receipts.attach_receipts import (
    AttachResult,
    ReceiptTarget,
    UploadedFile,
    attach_files,
    detach_receipt,
)
from generator.importer.receipts.list_receipts import (
    ReceiptReference,
    named_receipts,
    unused_receipts,
)
from generator.importer.receipts.propose_rows import described
from generator.ocr.reader import ocr_problem, use_models
from generator.privacy.scan.private_folders import require_receipt_store
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import County, walk_county
from generator.read.registers.invoice_file import erase_invoices
from generator.read.registers.receipt_store import (
    ERASED,
    ReceiptFolder,
    digest_of,
    erasure_reasons,
    store_of,
)

_READ_LIMIT = 64_000_000
# The default captions in a Chinese and in an English county.
_RECEIPT = (stored_word("票据", "Receipts"), "Receipt")
_INVOICE = (stored_word("发票", "Invoice"), "Invoice")
_DIGEST_PREFIX = 8


@click.command()
@click.argument("files", nargs=-1, type=click.Path(path_type=Path))
@root_option
@as_of_option
@click.option("--village", default="", help=N_("The village (its name, slug or 12-digit code)"))
@click.option("--item", default="", help=N_("The item (its title, or a code such as finance)"))
@click.option("--period", default="", help=N_("The period (2026-03, 2026Q1, 2026)"))
@click.option(
    "--row",
    default="",
    help=N_(
        "The row to attach to (its number or reference); "
        "by default, the receipt is attached to the whole period"
    ),
)
@click.option(
    "--caption",
    "captions",
    multiple=True,
    help=N_(
        "A caption for the receipt, such as “electricity invoice”; "
        "give one for each file, or one for all files"
    ),
)
@click.option(
    "--looked-at",
    "has_looked",
    is_flag=True,
    help=N_(
        "Confirm that you have checked every image and that none shows an ID, bank card or mobile number"
    ),
)
@click.option(
    "--redact",
    "covers",
    is_flag=True,
    help=N_(
        "Black out ID, phone and account numbers before storing the images; "
        "you must cover faces and signatures yourself"
    ),
)
@click.option(
    "--detach",
    default="",
    metavar="SHA256",
    help=N_(
        "Detach this receipt (give at least the first 8 characters of its checksum); "
        "the image stays in the receipt store"
    ),
)
@click.option(
    "--erase",
    default="",
    metavar="SHA256",
    help=N_(
        "Permanently delete this image; after a push, it is also deleted from the server and other computers"
    ),
)
@click.option(
    "--reason",
    default="",
    help=N_("The reason for erasing the image, for the publication log; do not repeat what the image shows"),
)
@click.option("--list", "lists", is_flag=True, help=N_("List the receipts already attached"))
@click.option(
    "--unused",
    is_flag=True,
    help=N_("List the images in the receipt store that no table refers to; nothing is deleted"),
)
@click.option(
    "--propose",
    "proposes",
    is_flag=True,
    help=N_("Read invoices and match each to its payment; implied when you give a folder"),
)
@click.option(
    "--yes",
    "is_confirmed",
    is_flag=True,
    help=N_(
        "Attach invoices to the matching payments instead of only listing the matches, "
        "and agree to publish only an excerpt of any invoice from a private individual"
    ),
)
@click.option("--read", "reads", is_flag=True, help=N_("Read the invoices that were attached earlier"))
def attach(
    files: tuple[Path, ...],
    root: Path,
    as_of: date | None,
    village: str,
    item: str,
    period: str,
    row: str,
    captions: tuple[str, ...],
    has_looked: bool,
    covers: bool,
    detach: str,
    lists: bool,
    unused: bool,
    erase: str = "",
    reason: str = "",
    proposes: bool = False,
    is_confirmed: bool = False,
    reads: bool = False,
) -> None:
    """Attach ``files`` and print the outcome; exit 1 when a file must not be published."""
    require_owner(root)
    config = current_config(root, needs_private=bool(erase))
    require_receipt_store(config, is_needed=bool(files))
    if erase:
        _erase(config, erase.lower(), " ".join(reason.split()))
        return
    if reason:
        raise click.UsageError(_("--reason requires --erase"))
    county = walk_county(config)
    chosen_village = resolve_village(county, village) if village else None
    if unused:
        _print_unused(config, county)
        return
    if lists:
        _print_receipts(config, county, chosen_village, item, period)
        return
    if reads:
        read_stored(config, [chosen_village] if chosen_village else county.villages)
        return
    if not row and any(path.is_dir() for path in files):
        proposes = True
    files = _expand_folders(files)
    if not detach and not files:
        raise click.UsageError(_("Specify the photos or PDFs to attach"))
    day = effective_date(as_of, config.settings.as_of)
    _prepare_ocr(config, is_required=covers and not detach)
    if proposes:
        if chosen_village is None or row or detach or not _is_ledger(config, item, period, day):
            raise click.UsageError(
                _("Invoices are matched only with the ledger: give --village, and neither --row nor --detach")
            )
        if is_confirmed and not has_looked:
            raise click.UsageError(_("--yes requires --looked-at: somebody must have checked every image"))
        uploads = _uploads(files, captions or _default_caption(config, *_INVOICE))
        is_done = attach_proposed(
            config, county, chosen_village, period, uploads, day, is_confirmed=is_confirmed, covers=covers
        )
        if is_confirmed:
            _report_missing_ocr()
        raise SystemExit(0 if is_done else 1)
    target = _target(config, chosen_village, item, period, row)
    if detach:
        _require_row(config, target, detach.lower())
        _write(config, target, detach_receipt(config, target, detach.lower()), is_detached=True)
        return
    outcome = attach_files(
        config,
        target,
        _uploads(files, captions or _default_caption(config, *_RECEIPT)),
        has_looked=has_looked,
        as_of=day,
        covers=covers,
        county=county,
        is_confirmed=is_confirmed,
    )
    _write(config, target, outcome, is_detached=False)
    if outcome.added:
        _report_missing_ocr()


def _prepare_ocr(config: CountyConfig, *, is_required: bool) -> None:
    """Select the OCR models; raises UsageError if --redact requires OCR and this machine has none."""
    use_models(config.settings.ocr_models)
    if is_required and ocr_problem():
        raise click.UsageError(
            _(
                "This machine cannot read text in images, so it cannot black out numbers automatically: {why}"
            ).format(why=translate_message(ocr_problem()))
        )


def _report_missing_ocr() -> None:
    """Print that a person must check the pictures, if this machine cannot read them."""
    if ocr_problem():
        say(
            _(
                "The text and QR codes in the images were not scanned ({why}), "
                "so they must be checked by hand"
            ).format(why=translate_message(ocr_problem()))
        )


def _is_ledger(config: CountyConfig, item: str, period: str, day: date) -> bool:
    """Return whether --item means the ledger, which is the default for invoices."""
    return not item or _item(config, item, period or f"{day:%Y-%m}").name == "finance"


def _target(config: CountyConfig, village: Village | None, item: str, period: str, row: str) -> ReceiptTarget:
    """Return the record or row that the options name; raises UsageError if they are incomplete."""
    if village is None or not item or not period:
        raise click.UsageError(
            _("Use --village, --item and --period to specify where to attach the receipts")
        )
    key = tuple(row.split(",")) if row else ()
    return ReceiptTarget(village, _item(config, item, period), period, key)


def _erase(config: CountyConfig, digest: str, reason: str) -> None:
    """Delete a receipt here, and list it as erased, so that no other store keeps it or sends it again."""
    from generator.privacy.scan.scan_message import scan_message

    if any(leak.is_error for leak in scan_message(reason)):
        raise click.UsageError(
            _(
                "--reason contains personal data. "
                "Reword it, because the publication log cannot be changed later"
            )
        )
    store = ReceiptFolder(config.settings.receipts or config.root / "receipts")
    matching = {digest_of(name) for name in store.names() if digest_of(name).startswith(digest)}
    matching |= {digest} if SHA256.fullmatch(digest) else set()
    if len(matching) != 1 or len(digest) < _DIGEST_PREFIX:
        raise click.UsageError(
            _(
                "No such receipt in the store. "
                "Give at least the first 8 characters of its checksum, as shown by cunwu attach --list"
            )
        )
    reasons = erasure_reasons(config.root)
    reasons |= {sha256: reason or reasons.get(sha256, "") for sha256 in matching}
    lines = (f"{sha256} {why}".strip() for sha256, why in sorted(reasons.items()))
    write_atomic(config.root / ERASED, "".join(f"{line}\n" for line in lines).encode())
    store.remove(matching)
    message = _(
        "Deleted from the local receipt store. Commit {file} and push; records that still refer to the "
        "image will show that the receipt's image is missing"
    )
    say(message.format(file=ERASED))
    for path in erase_invoices(config, matching):
        message = _(
            "The invoice data was deleted from {file}; "
            "commit that too, and remove it from the history with cunwu privacy purge"
        )
        say(message.format(file=config.display_path(path)))
    if not all(reasons[sha256] for sha256 in matching):
        say(_("No --reason given: the publication log will say that a receipt was erased, but not why"))


def _item(config: CountyConfig, wanted: str, period: str) -> DisclosureItem:
    return resolve_item(config.catalogue, wanted, resolve_stem(period)[0])


def _expand_folders(paths: Sequence[Path]) -> tuple[Path, ...]:
    """Return ``paths`` with each folder replaced by the files in it."""
    return tuple(file for path in paths for file in (_files_in(path) if path.is_dir() else [path]))


def _files_in(folder: Path) -> list[Path]:
    return sorted(
        path for path in folder.rglob("*") if path.is_file() and not is_hidden_or_clutter(path.name)
    )


def _default_caption(config: CountyConfig, chinese: str, english: str) -> tuple[str]:
    """Return a caption in the county's language, whatever the user reads, because the record stores it."""
    return (english if config.settings.language == ENGLISH else chinese,)


def _uploads(files: Sequence[Path], captions: Sequence[str]) -> list[UploadedFile]:
    pairs = zip(files, _captions(files, captions), strict=True)
    return [UploadedFile(path.name, _content(path), caption) for path, caption in pairs]


def _captions(files: Sequence[Path], captions: Sequence[str]) -> list[str]:
    if len(captions) == 1:
        return [captions[0]] * len(files)
    if len(captions) != len(files):
        raise click.UsageError(
            ngettext(
                "There is {files} file but {captions} captions; give one for each file, or only one",
                "There are {files} files but {captions} captions; give one for each file, or only one",
                len(files),
            ).format(files=len(files), captions=len(captions))
        )
    return list(captions)


def _content(path: Path) -> bytes:
    if not path.is_file():
        raise click.UsageError(_("{path} not found").format(path=path))
    with path.open("rb") as file:
        # A bounded read is enough to see that the file is over the size limit.
        return file.read(_READ_LIMIT)


def _write(config: CountyConfig, target: ReceiptTarget, outcome: AttachResult, *, is_detached: bool) -> None:
    for finding in SourceLines(config).in_own_words(outcome.display_path, outcome.findings):
        warn(line_with_file(finding))
    if outcome.has_errors:
        warn(
            _("Nothing was attached and nothing changed")
            if not is_detached
            else _("Nothing was detached and nothing changed")
        )
        raise SystemExit(1)
    write_attached(config, target, outcome)
    for receipt in outcome.added:
        sign = "-" if is_detached else "+"
        say(f"  {sign} {receipt.caption} {receipt.sha256[:_DIGEST_PREFIX]}")
        for invoice in outcome.invoices.get(receipt.sha256, ()):
            say("    " + described(invoice))
    if outcome.covered:
        message = ngettext(
            "{count} number was blacked out; check the stored images again",
            "{count} numbers were blacked out; check the stored images again",
            outcome.covered,
        )
        say(message.format(count=outcome.covered))
    if not outcome.added:
        say(_("These receipts are already attached; nothing changed"))
    else:
        text = ngettext(
            "Wrote {path} ({count} receipt attached here); run cunwu check, then commit",
            "Wrote {path} ({count} receipts attached here); run cunwu check, then commit",
            len(outcome.receipts),
        )
        say(text.format(path=outcome.display_path, count=len(outcome.receipts)))


def _require_row(config: CountyConfig, target: ReceiptTarget, digest: str) -> None:
    """Raise UsageError if no row is named, although only rows of the period have this receipt."""
    if target.key:
        return
    keys = []
    for reference in named_receipts(config, (target.village,)):
        is_same_record = (reference.item, reference.stem) == (target.item.name, target.stem)
        if is_same_record and reference.receipt.sha256.startswith(digest):
            keys.append(",".join(reference.key))
    # An empty key would mean that the whole period has the receipt too.
    if keys and all(keys):
        problem = _(
            "This receipt is attached to no. {keys}; "
            "use --row to choose the row to detach it from, such as --row {key}"
        )
        raise click.UsageError(problem.format(keys=join_list(keys), key=keys[0]))


def _print_receipts(
    config: CountyConfig, county: County, chosen_village: Village | None, item: str, period: str
) -> None:
    villages = county.villages if chosen_village is None else (chosen_village,)
    name = _item(config, item, period).name if item and period else item
    count = 0
    for reference in named_receipts(config, villages):
        titles = {version.title for version in config.catalogue.versions[reference.item]}
        if name and name != reference.item and name not in titles:
            continue
        if period and period != reference.stem:
            continue
        count += 1
        say(_receipt_line(config, reference))
    say(_("{count} in total").format(count=count))


def _receipt_line(config: CountyConfig, reference: ReceiptReference) -> str:
    title = config.catalogue.versions[reference.item][-1].title
    where = _("no. {key}").format(key=",".join(reference.key)) if reference.key else _("whole period")
    state = ""
    if reference.stored.is_changed:
        state = _(" (does not match the recorded checksum)")
    elif not reference.stored.kind:
        state = _(" (image not in the receipt store)")
    caption, digest = reference.receipt.caption, reference.receipt.sha256
    words = (reference.village.name, translate_term(title), reference.stem, where, caption, digest)
    return join_texts(" ", words) + state


def _print_unused(config: CountyConfig, county: County) -> None:
    store = store_of(config.settings)
    names = list(unused_receipts(config, county, store)) if store is not None else []
    for name in names:
        say(name)
    say(
        ngettext(
            "The receipt store has {count} image that no table refers to. "
            "Earlier versions may still use it, so the county must decide whether to delete it",
            "The receipt store has {count} images that no table refers to. "
            "Earlier versions may still use them, so the county must decide whether to delete them",
            len(names),
        ).format(count=len(names))
    )
