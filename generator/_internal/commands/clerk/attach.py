"""cunwu attach: stores photographs and PDF files as receipts of a payment, or reports why it cannot."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from pathlib import Path

import click

from generator._internal.commands.arguments import resolve_item, resolve_stem, resolve_village
from generator._internal.commands.clerk.attach_invoices import attach_proposed, read_stored, write_attached
from generator._internal.commands.common_options import as_of_option, effective_date, root_option
from generator._internal.commands.terminal import say, warn
from generator._internal.config.county_config import CountyConfig, load_config
from generator._internal.formats.ocr.reader import ocr_problem, use_models
from generator._internal.importer.receipts.attach_receipts import (
    AttachResult,
    ReceiptTarget,
    UploadedFile,
    attach_files,
    detach_receipt,
)
from generator._internal.importer.receipts.list_receipts import (
    ReceiptReference,
    named_receipts,
    unused_receipts,
)
from generator._internal.importer.receipts.propose_rows import described
from generator._internal.messages import N_, _, ngettext
from generator._internal.model.item import DisclosureItem
from generator._internal.model.receipt import SHA256
from generator._internal.model.village import Village
from generator._internal.privacy.scan.private_folders import require_receipt_store
from generator._internal.programs.server_user import require_owner
from generator._internal.records.find_files import County, walk_county
from generator._internal.records.invoice_file import erase_invoices
from generator._internal.records.receipt_store import (
    ERASED,
    ReceiptFolder,
    digest_of,
    erasure_reasons,
    store_of,
)
from generator._internal.reports.finding_text import line_with_file
from generator._internal.system.atomic_write import write_atomic

_READ_LIMIT = 64_000_000
_DIGEST_PREFIX = 8


@click.command()
@click.argument("files", nargs=-1, type=click.Path(path_type=Path))
@root_option
@as_of_option
@click.option("--village", default="", help=N_("是哪个村（村名、网址名或 12 位代码）"))
@click.option("--item", default="", help=N_("是哪一项（名称或 finance 这样的代号）"))
@click.option("--period", default="", help=N_("是哪一期（2026-03、2026Q1、2026）"))
@click.option("--row", default="", help=N_("附在哪一行（表里的序号或编号）；不写是附在整期上"))
@click.option(
    "--caption",
    "captions",
    multiple=True,
    help=N_("是什么票据，例如 电费发票；几个文件可以各写一次，写一次的都用这一句"),
)
@click.option(
    "--looked-at",
    "has_looked",
    is_flag=True,
    help=N_("我已看过每张图，图上没有身份证号、银行卡号、手机号"),
)
@click.option(
    "--redact",
    "covers",
    is_flag=True,
    help=N_("图上的身份证号、手机号、账号自动涂黑再存；人脸和签名要自己遮"),
)
@click.option(
    "--detach", default="", metavar="SHA256", help=N_("去掉这一张（校验值的前 8 位以上），图像仍留在票据库")
)
@click.option(
    "--erase", default="", metavar="SHA256", help=N_("销毁这一张图像：推送以后，服务器和别的电脑上的也删去")
)
@click.option("--reason", default="", help=N_("为什么销毁，写进公开日志；不要写出图上的内容"))
@click.option("--list", "lists", is_flag=True, help=N_("列出已附的票据"))
@click.option("--unused", is_flag=True, help=N_("列出票据库里没有哪张表提到的图像；不会删去"))
@click.option(
    "--propose", "proposes", is_flag=True, help=N_("读发票，找出每张是哪一笔支出；给的是文件夹就不用写")
)
@click.option(
    "--yes",
    "is_confirmed",
    is_flag=True,
    help=N_("照找出的那一笔附上，不写只列出来；个人的发票同意只公开摘录"),
)
@click.option("--read", "reads", is_flag=True, help=N_("补读以前附的发票"))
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
    config = load_config(root, needs_private=bool(erase))
    require_receipt_store(config, is_needed=bool(files))
    if erase:
        _erase(config, erase.lower(), " ".join(reason.split()))
        return
    if reason:
        raise click.UsageError(_("--reason 要和 --erase 一起写"))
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
    proposes = proposes or (not row and any(path.is_dir() for path in files))
    files = _expand_folders(files)
    if not detach and not files:
        raise click.UsageError(_("请写明要附的照片或 PDF"))
    day = effective_date(as_of, config.settings.as_of)
    _prepare_ocr(config, is_required=covers and not detach)
    if proposes:
        if chosen_village is None or row or detach or not _is_ledger(config, item, period, day):
            raise click.UsageError(_("发票只和财务收支对：请写 --village，不写 --row 和 --detach"))
        if is_confirmed and not has_looked:
            raise click.UsageError(_("--yes 要和 --looked-at 一起写：每张图都要有人看过"))
        uploads = _uploads(files, captions or (_("发票"),))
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
        _uploads(files, captions),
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
        raise click.UsageError(_("这台电脑不会认图上的字，不能自动涂黑：{why}").format(why=_(ocr_problem())))


def _report_missing_ocr() -> None:
    """Print that a person must check the pictures, if this machine cannot read them."""
    if ocr_problem():
        say(_("图上的字和二维码程序没有看（{why}），要人看").format(why=_(ocr_problem())))


def _is_ledger(config: CountyConfig, item: str, period: str, day: date) -> bool:
    """Return whether --item means the ledger, which is the default for invoices."""
    return not item or _item(config, item, period or f"{day:%Y-%m}").name == "finance"


def _target(config: CountyConfig, village: Village | None, item: str, period: str, row: str) -> ReceiptTarget:
    """Return the record or row that the options name; raises UsageError if they are incomplete."""
    if village is None or not item or not period:
        raise click.UsageError(_("请用 --village、--item、--period 写明附在哪里"))
    key = tuple(row.split(",")) if row else ()
    return ReceiptTarget(village, _item(config, item, period), period, key)


def _erase(config: CountyConfig, digest: str, reason: str) -> None:
    """Delete a receipt here, and list it as erased, so that no other store keeps it or sends it again."""
    from generator._internal.privacy.scan.scan_message import scan_message

    if any(leak.is_error for leak in scan_message(reason)):
        raise click.UsageError(_("--reason 里有个人信息；公开日志改不了，请换个说法"))
    store = ReceiptFolder(config.settings.receipts or config.root / "receipts")
    found = {digest_of(name) for name in store.names() if digest_of(name).startswith(digest)}
    found |= {digest} if SHA256.fullmatch(digest) else set()
    if len(found) != 1 or len(digest) < _DIGEST_PREFIX:
        raise click.UsageError(_("票据库里没有这一张：请写校验值的前 8 位以上，cunwu attach --list 看得到"))
    reasons = erasure_reasons(config.root)
    reasons |= {sha256: reason or reasons.get(sha256, "") for sha256 in found}
    lines = (f"{sha256} {why}".strip() for sha256, why in sorted(reasons.items()))
    write_atomic(config.root / ERASED, "".join(f"{line}\n" for line in lines).encode())
    store.remove(found)
    message = _("已从这里的票据库删去。请提交 {file} 并推送；还附着它的记录会写「票据图像暂缺」")
    say(message.format(file=ERASED))
    for path in erase_invoices(config, found):
        message = _("发票上读到的已从 {file} 删去，请一起提交；历史里的用 cunwu privacy purge 清除")
        say(message.format(file=config.display_path(path)))
    if not all(reasons[sha256] for sha256 in found):
        say(_("没有写 --reason：公开日志只记销毁了一张票据，不记为什么"))


def _item(config: CountyConfig, wanted: str, period: str) -> DisclosureItem:
    return resolve_item(config.catalogue, wanted, resolve_stem(period)[0])


def _expand_folders(paths: Sequence[Path]) -> tuple[Path, ...]:
    """Return ``paths`` with each folder replaced by the files in it."""
    return tuple(file for path in paths for file in (_files_in(path) if path.is_dir() else [path]))


def _files_in(folder: Path) -> list[Path]:
    paths = (
        path for path in folder.rglob("*") if path.is_file() and path.name not in ("Thumbs.db", "desktop.ini")
    )
    return sorted(path for path in paths if not path.name.startswith("."))


def _uploads(files: Sequence[Path], captions: Sequence[str]) -> list[UploadedFile]:
    pairs = zip(files, _captions(files, captions), strict=True)
    return [UploadedFile(path.name, _content(path), caption) for path, caption in pairs]


def _captions(files: Sequence[Path], captions: Sequence[str]) -> list[str]:
    if len(captions) <= 1:
        return [captions[0] if captions else _("票据")] * len(files)
    if len(captions) != len(files):
        raise click.UsageError(
            _("有 {files} 个文件，写了 {captions} 句说明；请一个文件一句，或只写一句").format(
                files=len(files), captions=len(captions)
            )
        )
    return list(captions)


def _content(path: Path) -> bytes:
    if not path.is_file():
        raise click.UsageError(_("找不到 {path}").format(path=path))
    with path.open("rb") as file:
        # A bounded read is enough to see that the file is over the size limit.
        return file.read(_READ_LIMIT)


def _write(config: CountyConfig, target: ReceiptTarget, outcome: AttachResult, *, is_detached: bool) -> None:
    for finding in outcome.findings:
        warn(line_with_file(finding))
    if outcome.has_errors:
        warn(_("没有附上，什么也没有改") if not is_detached else _("没有去掉，什么也没有改"))
        raise SystemExit(1)
    write_attached(config, target, outcome)
    for receipt in outcome.added:
        sign = "-" if is_detached else "+"
        say(f"  {sign} {receipt.caption} {receipt.sha256[:_DIGEST_PREFIX]}")
        for invoice in outcome.invoices.get(receipt.sha256, ()):
            say("    " + described(invoice))
    if outcome.covered:
        message = ngettext("图上涂黑了 {count} 处，请打开票据库里的图再看一眼", outcome.covered)
        say(message.format(count=outcome.covered))
    if not outcome.added:
        say(_("这些票据已经附过，没有变化"))
    else:
        text = ngettext(
            "{path} 已写好，这里现在有票据 {count} 张；请运行 cunwu check，再提交", len(outcome.receipts)
        )
        say(text.format(path=outcome.display_path, count=len(outcome.receipts)))


def _require_row(config: CountyConfig, target: ReceiptTarget, digest: str) -> None:
    """Raise UsageError if no row is named, although only rows of the period have this receipt."""
    keys = [
        ",".join(reference.key)
        for reference in named_receipts(config, () if target.key else (target.village,))
        if (reference.item, reference.stem) == (target.item.name, target.stem)
        and reference.receipt.sha256.startswith(digest)
    ]
    if keys and all(keys):
        problem = _("这张票据附在第 {keys} 号上，请用 --row 写明从哪一行去掉，如 --row {key}")
        raise click.UsageError(problem.format(keys=_("、").join(keys), key=keys[0]))


def _print_receipts(
    config: CountyConfig, county: County, chosen_village: Village | None, item: str, period: str
) -> None:
    villages = county.villages if chosen_village is None else (chosen_village,)
    name = _item(config, item, period).name if item and period else item
    count = 0
    for reference in named_receipts(config, villages):
        titles = {version.title for version in config.catalogue.versions[reference.item]}
        if (name and name != reference.item and name not in titles) or (period and period != reference.stem):
            continue
        count += 1
        say(_receipt_line(config, reference))
    say(_("共 {count} 张").format(count=count))


def _receipt_line(config: CountyConfig, reference: ReceiptReference) -> str:
    title = config.catalogue.versions[reference.item][-1].title
    where = _("第 {key} 号").format(key=",".join(reference.key)) if reference.key else _("整期")
    state = ""
    if reference.stored.is_changed:
        state = _("（与登记的校验值不符）")
    elif not reference.stored.kind:
        state = _("（图像不在票据库里）")
    caption, digest = reference.receipt.caption, reference.receipt.sha256
    return f"{reference.village.name} {title} {reference.stem} {where} {caption} {digest}{state}"


def _print_unused(config: CountyConfig, county: County) -> None:
    store = store_of(config.settings)
    names = list(unused_receipts(config, county, store)) if store is not None else []
    for name in names:
        say(name)
    say(
        ngettext(
            "票据库里没有哪张表提到的图像 {count} 张；以前的版本可能还提到，删不删由县里定", len(names)
        ).format(count=len(names))
    )
