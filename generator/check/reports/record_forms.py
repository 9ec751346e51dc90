"""Chooses the form to show for each file in a county's folders that cannot be read."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import date
from pathlib import PurePosixPath

from generator.check.reports.finding_text import by_file
from generator.check.reports.layout_errors import FormChoice, may_need_form, with_form
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_of_folder
from generator.core.values.finding import Finding
from generator.core.values.item import DisclosureItem
from generator.core.values.names import language_of_text
from generator.core.values.period import read_stem
from generator.read.folders.source_file import read_bytes
from generator.read.folders.stored_files import format_of, record_stem
from generator.read.formats.decode_text import decode_or_none
from generator.read.record_path import parse_record_path

_LIST = ("person-list", "private-person-list")
_PARTIES = ("party-column", "private-party-column")
_UNREAD = ("unread-file", "private-unread-file")


def with_record_forms(findings: Iterable[Finding], config: CountyConfig) -> Iterator[Finding]:
    """Yield ``findings``, with one error for each file that cannot be read."""
    for file, of_file in by_file(findings):
        item = _item_of(file, config) if any(map(may_need_form, of_file)) else None
        if item is None:
            yield from of_file
        else:
            yield from with_form(
                _without_repeated_refusal(of_file), _form_choice(file, item, of_file, config)
            )


def _without_repeated_refusal(findings: list[Finding]) -> list[Finding]:
    """Leave out the reader's refusal of a file's folder or name, if the privacy scan refuses the file."""
    codes = {finding.code for finding in findings}
    repeated = set()
    if codes.intersection((*_LIST, *_UNREAD)):
        repeated.add("item-must-be-private")
    if codes.intersection((*_LIST, *_PARTIES)):
        repeated.add("period-unknown")
    return [finding for finding in findings if finding.code not in repeated]


def _item_of(file: str, config: CountyConfig) -> DisclosureItem | None:
    versions = config.catalogue.versions.get(item_of_folder(PurePosixPath(file).parent.name))
    return versions[-1] if versions else None


def _form_choice(
    file: str, item: DisclosureItem, findings: list[Finding], config: CountyConfig
) -> FormChoice:
    content = read_bytes(str(config.root / file), file)
    if not isinstance(content, bytes):
        content = b""
    item = parse_record_path(file, config).holding(content).item or item
    is_public = (config.root / file).is_relative_to(config.settings.content)
    if item.is_private and is_public and not any(finding.code in _LIST for finding in findings):
        item = config.catalogue.guest_of(item.name) or item
    suffix = format_of(file)
    text = decode_or_none(content) if suffix in item.formats else None
    language = language_of_text(text) if text else config.settings.language
    return FormChoice(item, language, suffix, _first_day(file))


def _first_day(file: str) -> date | None:
    stem = record_stem(PurePosixPath(file).name)
    return read_stem(stem)[0].start if stem else None
