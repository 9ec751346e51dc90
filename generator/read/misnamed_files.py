"""Reports files with a wrong name or format, and suggests the command that fixes each one."""

from __future__ import annotations

import os
import re
import shlex
from dataclasses import replace
from itertools import count
from pathlib import Path, PurePosixPath

from generator.core.config.county_config import CountyConfig
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.lazy_regex import lazy_regex
from generator.core.system.shown_names import mask_digits, printable
from generator.core.values.finding import Finding, Place
from generator.core.values.item import FORMATS, DisclosureItem
from generator.core.values.period import PLACEHOLDERS, Period, read_stem, stem_of
from generator.core.values.village import Village
from generator.read.documents.elections.tally_notes import has_colon
from generator.read.folders.find_files import placed
from generator.read.folders.source_file import SourceFile
from generator.read.folders.stored_files import book_in_name, format_of, record_stem
from generator.read.formats.cells.name_dates import period_in_name
from generator.read.formats.cells.normalise_label import normalise_label
from generator.read.formats.cells.title_dates import find_dates, period_of
from generator.read.formats.yaml_table import as_csv
from generator.read.stems.headings import heading_of
from generator.read.stems.standing_files import stored_records
from generator.read.tables.csv_file import decode_csv

_IMPORTED = ("xlsx", "xlsm", "xls", "et", "ods", "fods", "csv", "tsv", "txt", "docx", "doc", "wps")
INCOME_STATEMENT = lazy_regex("收益及?(?:收益)?分配表|收益表")
# This item takes the statement for any period. The item `distribution` needs the details of a dividend.
_STATEMENT_ITEM = "interim_income"
_TITLE_CHARACTERS = 100_000
_TITLE_LINES = 3


def misnamed_finding(file: SourceFile, village: Village, config: CountyConfig) -> Finding:
    """Return the finding for a file whose format its item does not accept, or whose name has no period."""
    item = config.catalogue.versions[file.item][-1]
    place = Place(file.display_path)
    path = Path(file.path)
    suffix = format_of(file.name)
    if suffix in item.formats:
        advice = _rename_advice(file, item, config)
        return Finding.of("period-unknown", place, name=mask_digits(file.name), advice=advice)
    if other := stored_records(path.parent, item.formats).get(file.stem):
        shown = PurePosixPath(file.display_path).with_name(other.name)
        return duplicate_finding(file, replace(file, display_path=str(shown)), config)
    if statement := income_statement_finding(file, village, config):
        return statement
    if suffix in _IMPORTED:
        words = ["cunwu", "import", _from_root(file, config), "--village", village.slug, "--item", item.name]
        if file.stem and (slug := read_stem(file.stem)[1]):
            words += ("--slug", slug)
        advice = _("Import it, then move it out of the repository: {command}").format(
            command=shell_command(*words)
        )
        return file_type_finding(item, place, advice)
    return file_type_finding(item, place)


def file_type_finding(item: DisclosureItem, place: Place, advice: str = "") -> Finding:
    """Return the finding that lists the formats of ``item``. The default advice names the first."""
    usual, *others = item.formats
    endings = usual
    for other in others:
        endings = _("{first} or .{second}").format(first=endings, second=other)
    if not advice:
        advice = _("Please save it as a .{suffix} file; renaming alone is not enough").format(suffix=usual)
    return Finding.of("file-type", place, item=item.title, suffix=endings, advice=advice)


def income_statement_finding(file: SourceFile, village: Village, config: CountyConfig) -> Finding | None:
    """Return the command that imports a CSV file titled as the statutory income statement; else None."""
    if file.is_private or format_of(file.name) != "csv" or _STATEMENT_ITEM not in config.catalogue.versions:
        return None
    content = file.read()
    text = decode_csv(content, "") if isinstance(content, bytes) else ""
    lines = text[:_TITLE_CHARACTERS].splitlines()[:_TITLE_LINES] if isinstance(text, str) else []
    titles = (line for line in lines if "," not in line.strip(", "))
    if not any(INCOME_STATEMENT.search(normalise_label(title)) for title in titles):
        return None
    path = _from_root(file, config)
    options = ("--village", village.slug, "--item", _STATEMENT_ITEM)
    command = shell_command("cunwu", "import", path, *options)
    return Finding.of("file-income-statement", Place(file.display_path), command=command)


def duplicate_finding(file: SourceFile, other: SourceFile, config: CountyConfig) -> Finding:
    """Return the finding for a file that is skipped because ``other`` covers the same period."""
    advice = _(
        "To correct it, edit that file and delete this one; "
        "for a second record of the period, end the name with --2"
    )
    period, _dashes, slug = file.stem.partition("--")
    if slug.isdigit():
        taken = stored_records(Path(file.path).parent, FORMATS)
        free = next(number for number in count(int(slug) + 1) if f"{period}--{number}" not in taken)
        advice = _(
            "Both names end with --{taken}. If this file is a copy, delete it; "
            "otherwise end its name with --{free}"
        ).format(taken=slug, free=free)
    of_host, guest = sorted(
        (placed(source_file, config) for source_file in (file, other)),
        key=lambda source_file: source_file.item != file.item,
    )
    if of_host.item != guest.item:
        folder = _from_root(guest, config).parent.with_name(guest.item)
        command = _move_command(guest, folder / guest.name, config)
        if not (config.root / folder).is_dir():
            command = f"{shell_command('mkdir', folder)}; {command}"
        advice = _("Move the statement to its own folder: {command}").format(command=command)
    return Finding.of("period-duplicate", Place(file.display_path), other=other.display_path, advice=advice)


def _move_command(file: SourceFile, new: PurePosixPath, config: CountyConfig) -> str:
    git = ["git"]
    old = _from_root(file, config)
    if file.is_private:
        git = ["git", "-C", str(old.parent)]
        old = PurePosixPath(old.name)
        new = PurePosixPath(new.name)
    command = shell_command(*git, "mv", old, new)
    is_new = git_output(Path(file.path).parent, "ls-files", "--others", "--", f":(literal){file.name}")
    return f"{shell_command(*git, 'add', old)}; {command}" if is_new else command


def _rename_advice(file: SourceFile, item: DisclosureItem, config: CountyConfig) -> str:
    if period := _period_of_file(file, item):
        command = rename_command(file, item, period, config)
        return _("Rename it to match the dates in it: {command}").format(command=command)
    placeholder = PLACEHOLDERS.get(item.period_kind or "", "YYYY-MM-DD")
    name = PurePosixPath(file.name).with_stem(placeholder)
    return _("Name the file after its period, in the form {name}").format(name=name)


def rename_command(file: SourceFile, item: DisclosureItem, period: Period, config: CountyConfig) -> str:
    """Return the command that names a file after ``period``."""
    path = _from_root(file, config)
    taken = stored_records(config.root / path.parent, item.formats)
    stems = (stem_of(period, str(number) if number > 1 else "") for number in count(1))
    free = next(stem for stem in stems if stem not in taken)
    # A ledger keeps a name that says whose book it is, such as cash.csv.
    of_book = path.with_name(f"{period.text}-{file.name}")
    if book_in_name(str(of_book)) and record_stem(of_book.name) == period.text:
        free = of_book.stem
    return _move_command(file, path.with_stem(free), config)


def _period_of_file(file: SourceFile, item: DisclosureItem) -> Period | None:
    return _stated_period(file, item) or _period_leading_name(file, item)


def _period_leading_name(file: SourceFile, item: DisclosureItem) -> Period | None:
    """Return the period that a name begins with. A later date in the name may be that of a copy."""
    digits = re.split(r"[^\d年月日.-]", file.name, maxsplit=1)[0]
    period = period_in_name(digits.rstrip(".-"))
    return period if period and (item.period_kind is None or item.takes(period.kind)) else None


def _stated_period(file: SourceFile, item: DisclosureItem) -> Period | None:
    """Return the period that a file's content states; None if it states none, or is private."""
    content = file.read()
    # Ignore the dates in a list of persons, because they may be dates of birth.
    if not isinstance(content, bytes) or file.is_private:
        return None
    if item.is_document and item.period_kind is None:
        return heading_of(item, content, file.name).period
    if item.is_ledger and (period := heading_of(item, content, file.name).period):
        return period
    text = decode_csv(content, "")
    return _period_of_dates(as_csv(text), file, item) if isinstance(text, str) else None


def _period_of_dates(text: str, file: SourceFile, item: DisclosureItem) -> Period | None:
    """Return the period of the dates in a table.

    For an item without regular periods, the first date decides. Otherwise use a period in the file's name, or
    else the shortest period that contains all the dates.
    """
    # A labelled date outside the rows may be that of anything, such as the export.
    lines = [line for line in text.splitlines() if "," in line.strip(", ") or not has_colon(line)]
    # Remove decimal amounts first, so that 2000.10 is not read as October 2000.
    texts = (re.sub(r"(?<![\d.])\d+\.\d+(?![\d.])", "", line) for line in lines)
    spans = [span for line in texts for span in find_dates(line).spans[:1]]
    if not spans:
        return None
    first = spans[0][0]
    if item.cadence == "standing":
        return Period.holding(first, "year")
    if item.period_kind is None:
        return period_of(spans[0])
    named = period_in_name(f"{first.year}年 {file.name}")
    if named and named.kind != "year" and item.takes(named.kind):
        return named
    for kind in filter(item.takes, ("month", "quarter", "half", "year")):
        period = Period.holding(first, kind)
        if all(period.start <= start and end <= period.end for start, end in spans):
            return period
    return None


def _from_root(file: SourceFile, config: CountyConfig) -> PurePosixPath:
    # A public file needs its display path, because the commit hook reads a temporary copy. A private file
    # needs its real path, because it may be outside the county's root.
    path = Path(os.path.relpath(file.path, config.root)).as_posix() if file.is_private else file.display_path
    return PurePosixPath(path)


def shell_command(*words: object) -> str:
    """Return a command that can be printed and pasted."""
    quoted = (word if re.fullmatch(r"[\w./-]+", word) else shlex.quote(word) for word in map(str, words))
    return mask_digits(printable(" ".join(quoted)))
