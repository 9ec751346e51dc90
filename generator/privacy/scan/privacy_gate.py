"""Scans a village's records before a build, and its finished pages after it, for personal data."""

from __future__ import annotations

import re
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING

from generator.core.config.county_config import CountyConfig
from generator.core.config.own_site.mkdocs_file import FILE, THEME, MkDocsFile
from generator.core.language import WORDING, side_by_side, translate_message
from generator.core.language.findings.privacy_findings import (
    describe_location,
)
from generator.core.values.finding import Finding, Place, Severity
from generator.core.values.site import AFTER, File
from generator.core.values.village import Contact, Township, Village
from generator.ocr.reader import use_models
from generator.privacy.allowed_in_pages import page_allowances
from generator.privacy.allowlist import Allowlist, load_allowances
from generator.privacy.detectors.detect_personal_data import office_lines
from generator.privacy.extractors.extract import read_file
from generator.privacy.leak_advice import advice_for
from generator.privacy.leaks import PERSON_LIST, UNREAD_FILE, UNREADABLE, Leak, oversized_as_warning
from generator.privacy.redact.clean_own_file import shown_content
from generator.privacy.scan.leak_scanner import LeakScanner
from generator.privacy.scan.listed_names import listed_name_leaks, notes_in
from generator.privacy.scan.scan_folder import scan_entries
from generator.read.folders.find_files import County, VillageFiles, public_contacts
from generator.read.registers.receipt_store import ReceiptFolder
from generator.read.stems.village_files import list_files

if TYPE_CHECKING:
    from generator.privacy.scan.refused_files import WorkTree

_MISNAMED = "period-unknown"
_PARTLY_READ = ("extra-unshown", "item-must-be-private", _MISNAMED)
_SETUP_FOLDERS = ("site_config", "schemas")
# In our own output no tag splits a number, so any identifier shows as a long run of digits or as full-width
# digits. Files of other types always get the full scan.
_GENERATED_SUFFIXES = (".html", ".csv", ".json", ".yaml", ".ics", ".xml")
# Eleven digits, the length of a mobile number, after _DIGITS_TO_ZERO has turned each into "0" (byte 48).
_RUN = b"0" * 11
_DIGITS_TO_ZERO = bytes(48 if 48 <= code <= 57 else code for code in range(256))
# A mobile number, or as many digits as the shortest old identity number, not inside a hash.
_LONG_RUN = re.compile(
    rb"(?<![0-9A-Fa-f.])(?:1[ -]?[3-9](?:[ -]?[0-9]){9}(?![0-9])|[0-9](?:[ -]?[0-9]){13,})(?![0-9A-Fa-f])"
)
# Maps digits and their separators to one byte, so that candidates are found by length alone.
_CANDIDATE_TABLE = bytes(48 if code in b"0123456789 -" else 126 for code in range(256))
_CANDIDATE = re.compile(_RUN + b"0*")
# A full-width digit in UTF-8.
_WIDE_DIGIT = re.compile(rb"\xef\xbc[\x90-\x99]")
# The number of bytes at the end of a page in which the offices are named. A number further up is still
# found, by the slower search.
_PAGE_END = 12_000


class PrivacyGate:
    """Scans villages one by one, honouring the allowlist and the offices' public telephone numbers."""

    def __init__(self, config: CountyConfig, townships: Iterable[Township], day: date) -> None:
        self._config = config
        use_models(config.settings.ocr_models)
        self._allowlist: Allowlist = load_allowances(config.root)
        self._day = day
        # A "guest" is the public item of totals that is kept in the folder of a private list.
        guests = (config.catalogue.guest_of(item.name) for item in config.catalogue.private_items())
        self._totals = {guest.name: guest.schema for guest in guests if guest}
        self._contacts = {township.folder: township.contacts for township in townships}

    def leaks_of_records(
        self, village: Village, listing: VillageFiles | None = None, over_limit: Container[str] = ()
    ) -> list[Leak]:
        """Return the leaks in the village's folders of both roots, reusing the bytes of ``listing``.

        The records at the paths ``over_limit`` get a warning instead of a scan. The caller must refuse them.
        """
        folders = [root / village.folder for root in self._roots()]
        files = listing or list_files(village, self._config)
        record_leaks = self._scan_paths(
            filter(Path.is_dir, folders), self._offices(village), files, over_limit
        )
        leaks = list(map(oversized_as_warning, record_leaks))
        register = files.publications
        if register and isinstance(content := register.read(), bytes):
            where = register.display_path, village.folder, self._config
            leaks += self._not_allowed(listed_name_leaks(notes_in(content), *where, Severity.WARNING))
        return leaks + self._not_allowed(self._named_totals(files))

    def _named_totals(self, files: VillageFiles) -> Iterator[Leak]:
        for file in files.files:
            if file.item not in self._totals:
                continue
            from generator.privacy.scan.admission.named_totals import named_row

            content = file.read()
            if not isinstance(content, bytes):
                continue
            if row := named_row(content, self._totals[file.item]):
                yield Leak(file.display_path, PERSON_LIST, Severity.ERROR, row)

    def leaks_of_named(self, paths: Sequence[str]) -> list[Leak]:
        """Return what the commit hook finds in the files ``paths``, and the other scans do not look for."""
        root = self._config.root
        files = (root / path for path in paths)
        # The other scans cover only what a build reads, but any file of the repository can be committed.
        strays = [
            file
            for file in files
            if file.is_relative_to(root) and not any(map(file.is_relative_to, self._roots()))
        ]
        refused = self._not_allowed(self._work_tree.refused(paths))
        return refused + self._scan_paths(strays, self._offices(None))

    def unshown_people(self, findings: Iterable[Finding]) -> list[Leak]:
        """Return the hook's verdict on the files that were not read whole, going by ``findings``."""
        codes = {finding.place.file: finding.code for finding in findings if finding.code in _PARTLY_READ}
        leaks = self._not_allowed(self._work_tree.refused(sorted(codes))) if codes else []
        # The reader's error already says why a misnamed file was not read.
        return [leak for leak in leaks if leak.kind != UNREAD_FILE or codes.get(leak.file) != _MISNAMED]

    def loose_lists(self) -> list[Leak]:
        """Return the lists of people in the tables that git tracks outside the content folder."""
        return self._not_allowed(self._work_tree.refused(self._work_tree.loose_tables()))

    def stored_people(self) -> list[Leak]:
        """Return the columns and lists of people that any committed file keeps in the history."""
        leaks = self._work_tree.refused(self._work_tree.tracked_files())
        return self._not_allowed(leak for leak in leaks if not leak.is_error)

    @cached_property
    def _work_tree(self) -> WorkTree:
        # A build never needs these rules, and they are slow to import.
        from generator.privacy.scan.refused_files import WorkTree

        return WorkTree(self._config)

    def leaks_of_setup(self) -> list[Leak]:
        """Return the leaks in the county's settings, theme, schemas and own pages.

        Raises SetupError for a PDF or picture of those pages that cannot be cleaned.
        """
        mkdocs_file = MkDocsFile(self._config.root)
        paths = self._published_paths(mkdocs_file)
        # The theme and the custom pages are published, so none of their files may go unscanned.
        published = (f"{THEME}/", *map(self._config.display_path, paths))
        leaks = [
            leak if leak.file.startswith(published) else oversized_as_warning(leak)
            for leak in self._scan_paths(self._setup_paths(paths), self._offices(None))
        ]
        if not any(leak.is_error for leak in leaks):
            for path in mkdocs_file.files.values():
                shown_content(path)
        return leaks

    def maskable_leaks(self, villages: Iterable[Village]) -> list[Leak]:
        """Return the text in the public records, settings and custom pages that is refused when it is new."""
        config = self._config
        setup = self._setup_paths(self._published_paths(MkDocsFile(config.root)))
        leaks = self._scan_paths(setup, self._offices(None))
        for village in villages:
            folder = config.settings.content / village.folder
            if folder.is_dir():
                leaks += self._scan_paths([folder], self._offices(village))
        return [leak for leak in leaks if leak.is_maskable]

    def _published_paths(self, mkdocs_file: MkDocsFile) -> list[Path]:
        paths = list(mkdocs_file.files.values())
        if mkdocs_file.menu or mkdocs_file.copyright:
            paths.append(self._config.root / FILE)
        return paths

    def _setup_paths(self, published: Sequence[Path]) -> list[Path]:
        root = self._config.root
        folders = [root / name for name in _SETUP_FOLDERS if (root / name).is_dir()]
        return [*folders, *(path for path in published if not any(map(path.is_relative_to, folders)))]

    def leaks_beside(self, county: County) -> list[Leak]:
        """Return the leaks in files that are in the content roots but in no village."""
        village_folders = {village.folder for village in county.villages}
        stray_paths: list[Path] = []
        for root in self._roots():
            for path in sorted(root.glob("*")):
                if path.name == ".git":
                    continue
                if not path.is_dir():
                    stray_paths.append(path)
                elif path.relative_to(root).as_posix() not in village_folders:
                    for inner in sorted(path.glob("*")):
                        if inner.relative_to(root).as_posix() not in village_folders:
                            stray_paths.append(inner)
        return list(map(oversized_as_warning, self._scan_paths(stray_paths, self._offices(None))))

    def leaks_of_receipts(
        self, villages: Iterable[Village], progress: Callable[[int, int], None], copies: Sequence[Path] = ()
    ) -> list[Leak]:
        """Return the leaks visible on the stored receipts, or on ``copies`` of some; each is read once."""
        folder = self._config.settings.receipts
        if folder is None:
            return []
        from generator.privacy.scan.scan_pictures import Picture, scan_pictures

        contacts = (contact for village in villages for contact in self._contacts_of(village))
        offices = office_lines(public_contacts(self._config, contacts))
        paths = copies or [folder / name for name in ReceiptFolder(folder).names()]
        pictures = [Picture(str(path), is_content=True, sha256=path.stem) for path in paths]
        leaks_by_path = scan_pictures(pictures, offices, progress)
        return self._not_allowed(
            leak._replace(file=self._config.display_path(folder.joinpath(*Path(path).parts[-2:])))
            for path, leaks in leaks_by_path.items()
            for leak in leaks
        )

    def leaks_of_files(self, village: Village | None, files: Iterable[File]) -> list[Leak]:
        """Return the blocking leaks in output files; ``village`` is None for the portal."""
        offices = self._offices(village)
        scanner = LeakScanner(offices)
        # The village's own offices come first: most pages name no others.
        contacts = [*(village.contacts if village else ()), *self._contacts_of(village)]
        links = {link: _count_runs(link) for contact in contacts for link in _links_to(contact)}
        leaks: list[Leak] = []
        contents: dict[str, bytes] = {}
        for file in files:
            if _may_leak(file.path, file.content, links):
                found = scanner.scan(file.path, read_file(file.path, file.content), is_content=False)
                for leak in self._not_allowed(found):
                    if leak.is_error:
                        leaks.append(leak)
                        contents[leak.file] = file.content
        allowed = page_allowances(self._allowlist, self._config, [village] if village else [], self._day)
        return allowed.keep(leaks, contents.__getitem__, offices)

    def leaking_files(self, village: Village, folder: Path, names: Sequence[str]) -> list[str]:
        """Return those of the files ``names`` below ``folder`` that hold a blocking leak."""
        paths = [(name, folder / name) for name in names]
        files = (File(name, path.read_bytes()) for name, path in paths if path.is_file())
        return [file.path for file in files if self.leaks_of_files(village, [file])]

    def _roots(self) -> list[Path]:
        settings = self._config.settings
        return [root for root in (settings.content, settings.private_content) if root is not None]

    def _scan_paths(
        self,
        paths: Iterable[Path],
        offices: frozenset[str],
        listing: VillageFiles | None = None,
        over_limit: Container[str] = (),
    ) -> list[Leak]:
        named = [(path, self._config.display_path(path)) for path in paths]
        return self._not_allowed(scan_entries(named, offices=offices, listing=listing, over_limit=over_limit))

    def _not_allowed(self, leaks: Iterable[Leak]) -> list[Leak]:
        return list(self._allowlist.keep(leaks, self._day))

    def _offices(self, village: Village | None) -> frozenset[str]:
        return office_lines(public_contacts(self._config, self._contacts_of(village)))

    def _contacts_of(self, village: Village | None) -> list[Contact]:
        contacts: list[Contact] = [*self._config.settings.contacts]
        if village is None:
            contacts += [
                contact for township_contacts in self._contacts.values() for contact in township_contacts
            ]
        else:
            contacts += [*village.contacts, *self._contacts.get(village.township, ())]
        return contacts


def finding_of(leak: Leak) -> Finding:
    """Return a leak as a finding: its location, its kind, what to do; never the value."""
    wording = WORDING[f"private-{leak.kind}"]
    place = Place(leak.file, leak.line, leak.cell or leak.column)
    message = translate_message(wording.message)
    if location := describe_location(leak.sheet, leak.where):
        # The reason why a file is unreadable ends in a comma and a space.
        message = location + message if leak.kind == UNREADABLE else side_by_side(location, message)
    return Finding(f"private-{leak.kind}", place, message, advice_for(leak), leak.severity)


def _links_to(contact: Contact) -> tuple[bytes, ...]:
    """Return an office's number in the forms that pages print, each with its delimiters."""
    digits = "".join(char for char in contact.phone if char.isdigit() or char == "+")
    return f'"tel:{digits}"'.encode(), f">{contact.phone}<".encode(), f"> {contact.phone}<".encode()


def _may_leak(path: str, content: bytes, links: Mapping[bytes, int]) -> bool:
    """Return whether an output file needs the full scan; ``links`` maps office links to their digit runs."""
    if not path.removesuffix(AFTER).endswith(_GENERATED_SUFFIXES):
        return True
    runs = _count_runs(content)
    # Every page names an office. When office numbers account for all digit runs, there is nothing to search.
    for link, runs_in_link in links.items():
        if not runs:
            break
        runs -= content.count(link, -_PAGE_END) * runs_in_link
    if runs and _has_long_run(_without_links(content, links)):
        return True
    return _WIDE_DIGIT.search(content) is not None


def _count_runs(content: bytes) -> int:
    return content.translate(_DIGITS_TO_ZERO, b" -").count(_RUN)


def _has_long_run(content: bytes) -> bool:
    candidates = _CANDIDATE.finditer(content.translate(_CANDIDATE_TABLE))
    return any(_LONG_RUN.search(content, candidate.start(), candidate.end() + 1) for candidate in candidates)


def _without_links(content: bytes, links: Iterable[bytes]) -> bytes:
    for link in links:
        # A delimiter stays, so that a number before the link does not run into the letters after it.
        content = content.replace(link, b">")
    return content
