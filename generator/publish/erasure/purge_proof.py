"""Verifies a purge by searching the data files and the rendered pages for the value.

A purge rewrites the git history to remove a leaked value, such as an ID number.
"""

from __future__ import annotations

import csv
import html
import io
import re
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from pathlib import Path

from generator.compare.corrections.erasures import read_erasures
from generator.core.config.county_config import CountyConfig, load_config
from generator.core.git.run_git import git_output
from generator.core.language import _
from generator.core.system.console import Console
from generator.core.system.parallel_map import parallel_map
from generator.core.values.finding import Finding, SetupError
from generator.core.values.item import FORMATS
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.publication_log import read_log
from generator.core.values.shown_records import REPLACED_VERSIONS
from generator.core.values.village import Village
from generator.privacy.extractors.yaml_text import read_yaml_text
from generator.privacy.purge.value_patterns import ValuePatterns
from generator.read.folders.find_files import walk_county
from generator.read.folders.stored_files import format_of
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.text_piece import Piece
from generator.read.package_reader import PackageReader
from generator.read.village_receipts import read_with_receipts

_INLINE_TAG = re.compile(r"</?(?:a|b|i|u|s|em|strong|span|mark|small|code|br|wbr)\b[^<>]*>")
_TAG = re.compile(r"<[^<>]*>")


@dataclass(frozen=True, slots=True)
class Inspection:
    """What a search for a purged value found. None of these texts repeats the value."""

    places: tuple[str, ...]  # the cells and pages that show the value
    errors: dict[tuple[str, str, str], str]  # the description of each error, by file, column and code
    unseen: tuple[str, ...]  # the lists of persons that are on display, but are not on this machine


def inspect_records(
    root: Path, patterns: ValuePatterns, today: date, *, draws_pages: bool = True
) -> Inspection:
    """Return what the working tree at ``root`` shows of the values, and what is wrong in its records."""
    paths = filter(None, (git_output(root, "ls-files", "-z") or "").split("\0"))
    locations = [place for path in paths for place in cells_with_value(root / path, path, patterns)]
    findings: list[Finding] = []
    unseen: list[str] = []
    errors = {}
    redact = patterns.removed_from_text
    try:
        if (root / "site_config" / "county.yaml").is_file():
            config = load_config(root)
            county = walk_county(config)
            findings += county.findings
            day = config.settings.as_of or today
            inspect_one = partial(
                _inspect_village, day=day, patterns=patterns if draws_pages else ValuePatterns(())
            )
            for pages, village_findings, lists in parallel_map(
                inspect_one, county.villages, make_state=partial(_load_reader, root)
            ):
                locations += pages
                findings += village_findings
                unseen += lists
    except SetupError as problem:
        # An error in the configuration has no file, column or code.
        errors["", "", ""] = redact(str(problem))
    for finding in findings:
        if not finding.is_error:
            continue
        place = finding.place
        where = _format_location(place.file, place.line, place.column)
        key = (redact(place.file), redact(place.column or ""), finding.code)
        # Give only the code, because the message may quote the value in a spelling that is not recognised.
        errors[key] = f"{redact(where)} [{finding.code}]"
    return Inspection(tuple(map(redact, locations)), errors, tuple(map(redact, unseen)))


def confirm_purge(
    root: Path, patterns: ValuePatterns, today: date, console: Console, before: Inspection | None = None
) -> bool:
    """Report where a value is still shown, and errors that are new since ``before``; True if neither."""
    after = inspect_records(root, patterns, today)
    broken = [text for key, text in after.errors.items() if before and key not in before.errors]
    reasons = (erasure.record.reason for erasure in read_erasures(root))
    is_in_reason = any(patterns.removed_from_text(reason) != reason for reason in reasons)
    entries = read_log((root / LOG).read_bytes())[0] if (root / LOG).is_file() else []
    is_address = any(patterns.occur_in_text("/".join(entry.changes)) for entry in entries)
    if is_address:
        message = _(
            "Not fully purged: it is part of a page's former address. The publication log and the "
            "village's {file} keep that address, because the site cannot be verified without it. "
            "Repeating the purge will not remove it"
        )
        console.warn(message.format(file=REPLACED_VERSIONS))
    authors = {author for entry in entries for names in entry.by.values() for author in names.split(",")}
    is_author = any(patterns.are_shown_in(author.partition(":")[2]) for author in authors)
    if is_author:
        console.warn(
            _(
                "Not fully purged: it names an account or a key in the publication log. "
                "The log cannot be rewritten; use another name from now on"
            )
        )
    for location in after.places:
        message = _(
            "Not fully purged: {place} still contains the value in a different spelling. "
            "Purge again, using the spelling in the file"
        )
        if is_in_reason:
            message = _(
                "Not fully purged: {place} still has it. "
                "It appears in the reason for an earlier purge, and no further purge can remove it from there"
            )
        elif is_author:
            message = _("Not fully purged: {place} still contains it")
        console.warn(message.format(place=location))
    for problem in broken:
        message = _(
            "Invalid after the purge, and so taken off the site: {problem}. Run cunwu check, fix it and push"
        )
        console.warn(message.format(problem=problem))
    for title in after.unseen:
        message = _(
            "Not checked: {title} is on display, and this machine lacks the list. "
            "Run this again on a machine that has the lists"
        )
        console.warn(message.format(title=title))
    if unread := after.errors.get(("", "", "")):
        console.warn(
            _("The pages could not be built, so they were not checked: {problem}").format(problem=unread)
        )
    return not (after.places or broken or after.unseen or unread or is_address or is_author)


def cells_with_value(path: Path, display_path: str, patterns: ValuePatterns) -> Iterator[str]:
    """Yield the positions in a table or a document whose text, once it is read, holds a value."""
    is_record = format_of(path.name) in FORMATS and path.is_file()
    text = decode_or_none(path.read_bytes()) if is_record and patterns.values else None
    if text is None:
        return
    if format_of(path.name) == "yaml":
        for scalar in read_yaml_text(text):
            if isinstance(scalar, Piece) and patterns.are_shown_in(scalar.text):
                yield _format_location(display_path, scalar.line)
        return
    try:
        for line, row in enumerate(csv.reader(io.StringIO(text, newline="")), 1):
            if patterns.are_shown_in(",".join(row)):
                yield _format_location(display_path, line)
    except csv.Error:
        if patterns.are_shown_in(text):
            yield display_path


def _load_reader(root: Path) -> tuple[CountyConfig, PackageReader]:
    config = load_config(root)
    return config, PackageReader(config)


def _inspect_village(
    state: tuple[CountyConfig, PackageReader], village: Village, *, day: date, patterns: ValuePatterns
) -> tuple[list[str], list[Finding], list[str]]:
    """Return the pages of a village that show a value (its corrections too), its errors and missing lists."""
    from generator.render.data.load_village import load_village, read_history
    from generator.render.data.public_table import is_on_display
    from generator.render.renderer import Renderer
    from generator.render.village_site import village_site

    config, reader = state
    records = read_with_receipts(reader, village, config)
    village_data = load_village(records, config, day, read_history(village, config))
    errors = [finding for finding in village_data.checked_village.findings if finding.is_error]
    if not patterns.values:
        return [], errors, []
    unseen = [
        village.name + " " + obligation.resource.title
        for obligation in village_data.checked_village.obligations
        if obligation.resource is not None
        and obligation.resource.private_list.is_forgotten
        and is_on_display(obligation)
    ]
    pages = village_site(village_data, Renderer(config.root / "site_config" / "theme")).pages
    return [page.path for page in pages if patterns.are_shown_in(_text_of(page.content))], errors, unseen


def _text_of(content: str) -> str:
    """Return the text of a page, with a bar between its cells and paragraphs."""
    return html.unescape(_TAG.sub("|", _INLINE_TAG.sub("", content)))


def _format_location(file: str, line: int | None, column: str | None = None) -> str:
    return ":".join(str(part) for part in (file, line, column) if part)
