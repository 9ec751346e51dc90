"""Masks personal details in a village's data, and names that are linked to an illness, welfare or a minor.

Pages, search, feeds, downloads, posters and exports all take their text from what this returns. The checks
run before it, on the true text, so that masking holds no table back.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, timedelta
from functools import cached_property
from operator import is_
from pathlib import Path

from generator.check.calendar.obligations import Obligation
from generator.check.check_village import CheckedVillage
from generator.core.values.finding import Finding
from generator.core.values.resource import Publication, Resource
from generator.core.values.table import Table
from generator.privacy.allowlist import Allowlist, load_allowances
from generator.privacy.county_context import offices_at
from generator.privacy.detectors.birth_dates import is_birth_heading
from generator.privacy.detectors.contact_details import may_hold_contact
from generator.privacy.detectors.masking import (
    NO_OFFICES,
    IsAllowed,
    maskable_hits,
    masked_cells,
    masked_text,
    may_need_mask,
    without_any_name,
)
from generator.privacy.detectors.named_facts import TITLE, Cells
from generator.privacy.detectors.row_prefilter import may_mask_table, rows_to_mask
from generator.privacy.extractors.titles import table_titles
from generator.privacy.leaks import ACCOUNT, CONTACT, DETAIL_KINDS, LISTED_NAME, NAMED_KINDS
from generator.privacy.legacy.digested_masks import (
    digested_line,
    digested_resource,
    keeping_details,
)
from generator.privacy.redact.mask_files import masked_file
from generator.read.formats.decode_text import decode_or_none
from generator.read.formats.yaml_table import as_csv
from generator.render.data.shown_words import shown_resource

_MASKED_KINDS = (*NAMED_KINDS, *DETAIL_KINDS, ACCOUNT, CONTACT, LISTED_NAME)


def masked_village(checked_village: CheckedVillage, root: Path) -> CheckedVillage:
    """Return the village as it may be shown, by the allowlist of the county at ``root``."""
    package = checked_village.package
    masker = _VillageMasker(root, package.village.folder, checked_village.as_of)
    resources = [masker.resource(resource) for resource in package.resources]
    lists = {resource.item.name for resource in package.resources if resource.item.is_private}
    lines = {
        line.line: masker.line(line, package.publications_path, is_of_list=line.item in lists)
        for line in package.publications
    }
    by_path = {resource.path: shown_resource(masker.with_masked_findings(resource)) for resource in resources}

    def shown(obligation: Obligation) -> Obligation:
        resource, line = obligation.resource, obligation.publication
        if not masker.has_hits and (resource is None or by_path[resource.path] is resource):
            return obligation
        corrections = tuple(lines[correction.line] for correction in obligation.corrections)
        return obligation._replace(
            resource=resource and by_path[resource.path],
            publication=line and lines[line.line],
            corrections=corrections,
        )

    package = replace(
        package,
        resources=tuple(by_path.values()),
        publications=tuple(lines.values()),
        findings=masker.findings(package.findings),
    )
    days = [day for day in (checked_village.next_change, *masker.days_of_change()) if day is not None]
    obligations = tuple(map(shown, checked_village.obligations))
    return checked_village._replace(
        package=package, obligations=obligations, next_change=min(days, default=None)
    )


class _VillageMasker:
    """Masks the data of one village; the allowlist is read only if there is something to mask."""

    def __init__(self, root: Path, folder: str, day: date) -> None:
        self._root = root
        self._folder = folder
        self._day = day
        self.has_hits = False
        self._masks: dict[str, str] = {}

    @cached_property
    def _allowlist(self) -> Allowlist:
        return load_allowances(self._root)

    @cached_property
    def _offices(self) -> frozenset[str]:
        return offices_at(self._root, self._folder)

    def _is_allowed(self, path: str) -> IsAllowed:
        def is_allowed(column: str, kind: str) -> bool:
            self.has_hits = True
            return self._allowlist.of_file(path, self._day)(column, kind)

        return is_allowed

    def days_of_change(self) -> list[date]:
        """Return the future days on which an allowlist entry has just expired, so that more is masked."""
        entries = self._allowlist.entries if self.has_hits else ()
        ends = [entry.until for entry in entries if entry.kind in _MASKED_KINDS and entry.until is not None]
        return [end + timedelta(days=1) for end in ends if self._day <= end < date.max]

    def resource(self, resource: Resource) -> Resource:
        """Return a resource with its cells, and the bytes that are offered for download, masked."""
        titles = _titles_of(resource)
        if not titles and _is_clean(resource):
            return resource
        is_allowed = self._is_allowed(resource.path)
        masked = self._resource(resource, titles, is_allowed)
        if masked is resource or resource.item.is_private:
            return masked
        with_details = self._resource(resource, titles, keeping_details(is_allowed))
        return replace(masked, digested=digested_resource(resource, with_details))

    def _resource(self, resource: Resource, titles: Cells, is_allowed: IsAllowed) -> Resource:
        content = resource.committed
        table = self._table(resource.table, titles, is_allowed)
        parts = {name: self._table(part, titles, is_allowed) for name, part in resource.parts.items()}
        is_masked = table is not resource.table or any(
            parts[name] is not resource.parts[name] for name in parts
        )
        # A YAML comment, which begins with "#", is in no cell but is in the download.
        if content and (is_masked or (resource.item.is_document and b"#" in content)):
            offices = self._offices_for(decode_or_none(content) or "")
            content = masked_file(resource.path, content, is_allowed, offices) or None
        if not is_masked and content is resource.committed:
            return resource
        return replace(resource, table=table, parts=parts, committed=content, is_masked=True)

    def _table(self, table: Table, titles: Cells, is_allowed: IsAllowed) -> Table:
        strings = {field.name for field in table.schema.fields if field.type == "string"}
        present = [field.name for field in table.schema.fields if field.name in table.texts]
        names = [name for name in present if name in strings or is_birth_heading(name)]
        texts: dict[str, list[str]] = {}
        values: dict[str, list[object]] = {}
        columns = {name: table.texts[name] for name in names}
        for row in range(len(table)) if titles else rows_to_mask(columns):
            cells = [(name, table.texts[name][row]) for name in names]
            for (name, text), masked in zip(cells, self._cells([*cells, *titles], is_allowed), strict=False):
                if masked != text:
                    if name not in texts:
                        texts[name] = list(table.texts[name])
                        values[name] = list(table.values[name])
                    texts[name][row] = masked
                    values[name][row] = masked if name in strings else None
        if not texts:
            return table
        return replace(table, texts={**table.texts, **texts}, values={**table.values, **values})

    def _cells(self, cells: Cells, is_allowed: IsAllowed) -> list[str]:
        texts = [text for _name, text in cells]
        if not maskable_hits(cells):
            return texts
        offices = self._offices_for("\n".join(texts))
        for index, hit in maskable_hits(cells, offices):
            self._masks[texts[index][hit.start : hit.end]] = hit.mask
        return masked_cells(cells, is_allowed, offices)

    def _offices_for(self, text: str) -> frozenset[str]:
        """Return the public contacts; their files are read only for a text that may hold one."""
        return self._offices if may_hold_contact(text) else NO_OFFICES

    def line(self, line: Publication, path: str, *, is_of_list: bool) -> Publication:
        """Return a line of publications.csv with its free texts masked; the note on a list names nobody."""
        is_allowed = self._is_allowed(path)
        masked = self._line(line, is_allowed, is_of_list=is_of_list)
        if masked is line:
            return line
        with_details = self._line(line, keeping_details(is_allowed), is_of_list=is_of_list)
        return replace(masked, digested=digested_line(line, with_details))

    def _line(self, line: Publication, is_allowed: IsAllowed, *, is_of_list: bool) -> Publication:
        note = without_any_name(line.note) if is_of_list and line.note else line.note
        # 说明 is the register's column for the note.
        if note != line.note and not is_allowed("说明", LISTED_NAME):
            line = replace(line, note=note)
        texts = [line.prepared_by, line.reviewed_by, line.location, line.note, line.receipts]
        if not may_need_mask("\n".join(texts)):
            return line
        # The register's headings for these five texts.
        cells = list(zip(("编制", "审核", "地点", "说明", "票据"), texts, strict=True))
        prepared, reviewed, place, note, receipts = self._cells(cells, is_allowed)
        return replace(
            line, prepared_by=prepared, reviewed_by=reviewed, location=place, note=note, receipts=receipts
        )

    def with_masked_findings(self, resource: Resource) -> Resource:
        """Return ``resource`` with its findings masked. If none changes, return the same object.

        Pages then share what the checks computed from the resource.
        """
        findings = self.findings(resource.findings)
        waiting = self.findings(resource.waiting)
        if all(map(is_, (*findings, *waiting), (*resource.findings, *resource.waiting))):
            return resource
        return replace(resource, findings=findings, waiting=waiting)

    def findings(self, findings: Iterable[Finding]) -> tuple[Finding, ...]:
        """Return findings without what they quote of masked cells: pages show some, the audit site all."""
        return tuple(map(self._finding, findings))

    def _finding(self, finding: Finding) -> Finding:
        message = finding.message
        hint = finding.hint
        arguments = dict(finding.facts)
        for name, argument in finding.facts.items():
            if isinstance(argument, str) and (masked := self._mask_quotation(argument)) != argument:
                message = message.replace(argument, masked)
                hint = hint.replace(argument, masked)
                arguments[name] = masked
        if arguments == finding.facts:
            return finding
        return replace(finding, message=message, hint=hint, facts=arguments)

    def _mask_quotation(self, text: str) -> str:
        for value in sorted(self._masks, key=lambda value: (-len(value), value)):
            text = text.replace(value, self._masks[value]) if value in text else text
        return masked_text(text, self._offices_for(text)) if may_need_mask(text) else text


def _titles_of(resource: Resource) -> Cells:
    """Return the titles of a public record's file, as further cells of its rows."""
    if resource.item.is_private:
        return ()
    # A canonical file has no line above its heading.
    has_lines_above = resource.table.written is not None and not resource.item.is_document
    text = decode_or_none(resource.committed or b"") if has_lines_above else ""
    return [(TITLE, title) for title in table_titles(resource.path, as_csv(text or ""))]


def _is_clean(resource: Resource) -> bool:
    """Return whether a look at a record's whole file shows that nothing in it needs a mask."""
    # Only a canonical file has the headings and cells that are shown.
    text = decode_or_none(resource.committed or b"") if resource.table.written is None else None
    if not text:
        return False
    if not resource.item.is_document:
        return not may_mask_table(as_csv(text))
    # A document may write its text as escapes.
    return "\\" not in text and not may_need_mask(text)
