"""cunwu bank: imports a bank statement, compares it with the ledger, and prints the reconciliation.

A "sheet" is the reconciliation statement of one month. A "mark" is the public record that a month was
reconciled with the bank.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import Any, TypeVar

import click

from generator.audit.bank.bank_change import (
    BankChange,
    bank_folder,
    change_with,
    explain_line,
    join_lines,
    part_lines,
)
from generator.audit.bank.bank_files import Explanation
from generator.audit.bank.reconcile import reconciliations
from generator.audit.bank.reconciliation import Reconciliation
from generator.audit.bank.sheets import sheets_html, sheets_of, sheets_text
from generator.check.bank_marks.lines import BankError, ColumnsError, Override, WhichBookError
from generator.check.bank_marks.standing_marks import standing_marks
from generator.check.check_village import check_village
from generator.check.cross_checks.village_books import Books
from generator.commands.arguments import resolve_mapping, resolve_period, resolve_village
from generator.commands.common_options import (
    as_of_option,
    effective_date,
    output_option,
    root_option,
    write_report,
)
from generator.commands.terminal import say, warn
from generator.core.config.permissions import BANK_MARKS
from generator.core.language import N_, _, for_user, in_user_language, join_list, translate_message
from generator.core.language.report_lines import lines_text
from generator.core.system.atomic_write import write_atomic
from generator.core.system.shown_names import mask_digits
from generator.core.values.names import names_in, readers_language
from generator.importer.bank.take_statement import BroughtFile, take_statement
from generator.privacy.scan.private_folders import require_private_root
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import walk_county
from generator.read.formats.bank.statement_names import COLUMN_NAMES
from generator.read.package_reader import PackageReader

_Command = TypeVar("_Command", bound=Callable[..., Any])
_ADVICE = {
    Override.NEW_ACCOUNT: N_("If it is a new village account, add --new-account."),
    Override.WHOLE: N_("If these are whole months, add --whole."),
    Override.REPLACE: N_("To use this one, add --replace."),
}


@click.group()
def bank() -> None:
    """Group the commands about the bank's statements."""


def _village_options(command: _Command) -> _Command:
    village = click.option(
        "--village", required=True, help=N_("The village: its slug, 12-digit code or name")
    )
    return village(root_option(as_of_option(command)))


@contextmanager
def _books(root: Path, village: str, as_of: date | None) -> Iterator[Books]:
    """Yield the village's books. A BankError in the block prints a message and exits with code 1."""
    config = current_config(root)
    require_private_root(config)
    package = PackageReader(config).read_package(resolve_village(walk_county(config), village))
    day = effective_date(as_of, config.settings.as_of)
    try:
        yield Books(check_village(package, config, day).package, config, day)
    except BankError as error:
        advice = translate_message(_ADVICE[error.override]) if error.override else ""
        if isinstance(error, WhichBookError):
            advice = _(" Give the book's name with --entity.")
        if isinstance(error, ColumnsError) and error.columns:
            names = names_in(readers_language())
            advice = _(
                "\nCurrent column mapping: {read}\nTo correct it, use --map HEADING=COLUMN; "
                "the mapping is remembered. The columns are: {names}"
            ).format(
                read=join_list(f"{heading}={names.column(name)}" for heading, name in error.columns.items()),
                names=join_list(names.columns(COLUMN_NAMES)),
            )
        warn(
            _("Nothing was changed: {problem}.").format(problem=for_user(str(error)).rstrip("。. ")) + advice
        )
        raise SystemExit(1) from None


def _apply(books: Books, change: BankChange) -> None:
    """Write a change. Print its reconciliation sheets, and the months that are no longer reconciled."""
    marks = books.package.marks
    for path, content in change.files.items():
        if content is None:
            path.unlink(missing_ok=True)
        else:
            write_atomic(path, content)
        marks = (content or b"") if path.name == BANK_MARKS else marks
    before = {(mark.month, mark.entity) for mark in standing_marks(books)}
    books.package = replace(books.package, marks=marks)
    now = list(standing_marks(books))
    with in_user_language():
        say(lines_text(sheets_text(books.village.name, sheets_of(change.concerned, now))))
    for month, entity in sorted(before - {(mark.month, mark.entity) for mark in now}):
        say(
            _("{month} {entity} is no longer marked as reconciled with the bank.").format(
                month=month, entity=entity
            )
        )
    for path in change.files:
        say(_("Updated {path}").format(path=books.config.display_path(path)))
    if change.files:
        say(_("Commit these files, then run cunwu sync."))


def _required(results: Sequence[Reconciliation], books: Books) -> Sequence[Reconciliation]:
    if not results:
        raise BankError(
            _("{village} has no statement to compare; import one with cunwu bank import").format(
                village=books.village.name
            )
        )
    return results


@bank.command(
    "import", help=N_("Import a bank statement (xlsx, xls, csv), and compare it with the ledger line by line")
)
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@_village_options
@click.option(
    "--entity",
    default="",
    help=N_(
        "The account's owner or name, such as “Village collective” or “Special account”; not needed "
        "if it can be inferred"
    ),
)
@click.option(
    "--new-account",
    is_flag=True,
    help=N_("Confirm that this is a village account that has not been imported before"),
)
@click.option(
    "--whole",
    is_flag=True,
    help=N_("Confirm that the statement covers whole months and has no missing pages"),
)
@click.option(
    "--replace",
    "replaces",
    is_flag=True,
    help=N_("Replace the statement already imported for the same month"),
)
@click.option(
    "--map",
    "mappings",
    multiple=True,
    metavar=N_("heading=column"),
    help=N_("Map a heading to a column; the mapping is remembered"),
)
def import_statement(
    file: Path,
    village: str,
    root: Path,
    as_of: date | None,
    entity: str,
    new_account: bool,
    whole: bool,
    replaces: bool,
    mappings: Sequence[str] = (),
) -> None:
    """Put a statement on file; exit 1 if it is refused."""
    given = [
        override for override, is_set in zip(Override, (new_account, whole, replaces), strict=True) if is_set
    ]
    with _books(root, village, as_of) as books:
        columns = dict(map(resolve_mapping, mappings))
        brought = BroughtFile(mask_digits(file.name), file.read_bytes(), entity, given, columns)
        _apply(books, take_statement(books, brought, books.as_of))


@bank.command(
    help=N_(
        "Show the bank reconciliations without changing anything; exit with code 1 if any does not balance"
    )
)
@_village_options
@click.option("--period", help=N_("Show only this period, such as 2026-03 or 2026Q1"))
@click.option(
    "--format",
    "form",
    type=click.Choice(["text", "html"]),
    default="text",
    help=N_("The format of the report"),
)
@output_option
def show(
    village: str, root: Path, as_of: date | None, period: str | None, form: str, output: Path | None
) -> None:
    """Print the sheets; exit 1 unless all agree."""
    span = resolve_period(period) if period else None
    with _books(root, village, as_of) as books:
        bank_folder(books)
        wanted = [
            result
            for result in reconciliations(books)
            if span is None or span.start <= result.month.start <= span.end
        ]
        results = _required(wanted, books)
        marks = list(standing_marks(books))
        name = books.village.name
    with in_user_language():
        sheets = sheets_of(results, marks)
        lines = sheets_text(name, sheets, "" if span else "matched")
        write_report(sheets_html(name, sheets) if form == "html" else lines_text(lines), output)
    raise SystemExit(int(not all(sheet.agrees for sheet in sheets)))


@bank.command(
    help=N_(
        "Reconcile again after the ledger has changed, "
        "and update the reconciliation status shown on the site; exit with code 1 if a month does not balance"
    )
)
@_village_options
def reconcile(village: str, root: Path, as_of: date | None) -> None:
    """Bring the marks up to date; exit 1 unless all months agree."""
    with _books(root, village, as_of) as books:
        change = change_with(books, {}, books.as_of)
        if not change.files:
            _required(change.results, books)
        _apply(books, change)
    raise SystemExit(int(not change.results or not all(result.agrees for result in change.results)))


@bank.command(
    help=N_(
        "Record an explanation for an unmatched line, or answer a reconciliation question: "
        "cunwu bank explain REFERENCE REASON --village qingshi"
    )
)
@click.argument("reference")
@click.argument("text")
@_village_options
@click.option(
    "--by",
    "role",
    default="",
    help=N_("The role (not the name) of the person giving the explanation; defaults to the auditor"),
)
def explain(reference: str, text: str, village: str, root: Path, as_of: date | None, role: str) -> None:
    """Put an explanation on record."""
    with _books(root, village, as_of) as books:
        _apply(books, explain_line(books, Explanation(reference, text, role or _("Auditor"), books.as_of)))


@bank.command(
    help=N_(
        "Pair unmatched ledger entries with bank transactions: "
        "cunwu bank pair REFERENCE REFERENCE --village qingshi"
    )
)
@click.argument("references", nargs=-1, required=True)
@_village_options
@click.option(
    "--undo", is_flag=True, help=N_("Undo the pairing of these lines, or take back an answer about a payee")
)
@click.option(
    "--by",
    "role",
    default="",
    help=N_("The role (not the name) of the person giving the explanation; defaults to the auditor"),
)
def pair(
    references: Sequence[str], village: str, root: Path, as_of: date | None, undo: bool, role: str
) -> None:
    """Make one match of some lines, or undo one."""
    with _books(root, village, as_of) as books:
        _apply(books, (part_lines if undo else join_lines)(books, references, role or _("Auditor")))


@bank.command(hidden=True)
@root_option
@click.option("--as", "user", required=True, help=N_("The user who is pushing"))
def guard(root: Path, user: str) -> None:
    """Exit 1 if ``user`` may not push the lists' paths on standard input; ``root`` holds the records."""
    from generator.publish.push.push_rules import forbidden_evidence

    if forbidden_evidence(root, user, sys.stdin.read().splitlines()):
        raise SystemExit(1)
