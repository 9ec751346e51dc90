"""Lists a county's villages and each village's files, from paths alone."""

from __future__ import annotations

import os
import re
import shlex
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_of_folder
from generator.core.config.permissions import BANK_FOLDER, BANK_MARKS
from generator.core.language import _
from generator.core.system.clutter import is_hidden_or_clutter
from generator.core.system.shown_names import mask_digits, printable
from generator.core.values.finding import Finding, Place
from generator.core.values.item import TABLE_FORMATS
from generator.core.values.publication_log import NAME as LOG
from generator.core.values.resource import MAPPING_FILE, WORDS
from generator.core.values.village import Contact, Township, Village
from generator.read.folders.guest_tables import is_guest
from generator.read.folders.shown_files import ShownFiles
from generator.read.folders.source_file import SourceFile
from generator.read.folders.stored_files import (
    COMMITMENT_SUFFIX,
    CONTENT_README,
    PARTIES_SUFFIX,
    format_of,
)
from generator.read.folders.village_file import (
    last_readable,
    neighbour_findings,
    read_township,
    read_village,
)

LEDGER = "finance"
COUNTY = "_county"
TOWNSHIP = "_township"
# The file of a clerk's answers to the importer's questions. It is in the private content folder, and is not a
# record.
ANSWERS = "answers.yaml"
# The log of questions and answers about a village's audit flags, and the folder of the answers' attachments.
# Both are in the private content folder.
FLAG_LOG = "flags.csv"
FLAG_FILES = "_flags"
# The private file that links ledger entries to contracts or meetings after they were published.
LINKS = "links.csv"
# The private folder that holds the data extracted from invoices.
INVOICES = "_invoices"
RESERVED_SLUGS = frozenset(
    {
        *("about-qr", "assets", "corrections", "county", "dictionary", "downloads", "households"),
        *("offline", "villages", "search", "404"),
    }
)
_FOLDER = re.compile(r"[a-z0-9][a-z0-9-]{0,39}")
# Maps a folder's path to all of its entries, including hidden ones, sorted by name.
FolderEntries = dict[str, list[os.DirEntry[str]]]


@dataclass(frozen=True, slots=True)
class VillageFiles:
    """The files of one village."""

    # The files of its records.
    files: tuple[SourceFile, ...]
    publications: SourceFile | None
    # The findings about the layout of its folders, and not about the contents of files.
    findings: tuple[Finding, ...] = ()
    # The salted hashes of its lists of persons, and their salts.
    commitments: tuple[SourceFile, ...] = ()
    # Its village.yaml.
    village_file: SourceFile | None = None
    # The folder listings are kept for the privacy scan, which also reads files that are not records.
    folders: FolderEntries = field(default_factory=dict, compare=False, repr=False)
    # The private files that name the payees, handlers and approvers of ledger entries.
    parties: tuple[SourceFile, ...] = ()
    # The private bank files, and the public list of reconciled months.
    bank: tuple[SourceFile, ...] = ()
    invoices: tuple[SourceFile, ...] = ()
    links: SourceFile | None = None
    words: SourceFile | None = None
    # The public files in places where no record is read. Their ``item`` is "" outside an item's folder.
    strays: tuple[SourceFile, ...] = ()
    mappings: SourceFile | None = None

    @property
    def all_files(self) -> list[SourceFile]:
        """Return the records first, then the supporting files, then publications.csv and village.yaml."""
        side_files = filter(
            None, (self.links, self.words, self.mappings, self.publications, self.village_file)
        )
        return [*self.files, *self.commitments, *self.parties, *self.bank, *self.invoices, *side_files]


@dataclass(frozen=True, slots=True)
class County:
    """All villages and offices, sorted by folder. ``findings`` are those that belong to no one village.

    Files are not listed here but one village at a time (``list_files``), to keep memory use constant.
    ``stand_ins`` are the paths of broken village.yaml and township.yaml files, for which the last readable
    version in git is used instead.
    """

    townships: tuple[Township, ...]
    villages: tuple[Village, ...]
    findings: tuple[Finding, ...]
    stand_ins: tuple[str, ...] = ()

    def village_named(self, name: str) -> Village | None:
        """Return the village with this slug, code or Chinese name; None if unknown or ambiguous."""
        for match in (
            lambda village: village.slug == name,
            lambda village: name in (village.code, *village.former_codes),
            lambda village: village.name == name,
        ):
            matching = [village for village in self.villages if match(village)]
            if len(matching) > 1:
                # After a merger, the successor may reuse a former village's code or name. Prefer the village
                # that still exists.
                matching = [village for village in matching if village.valid_to is None]
            if len(matching) == 1:
                return matching[0]
        return None


def office_phones(config: CountyConfig, county: County) -> list[str]:
    """Return the public phone numbers of the county, its townships and villages, and its e-mail address."""
    contacts = [*config.settings.contacts]
    contacts += [contact for township in county.townships for contact in township.contacts]
    contacts += [contact for village in county.villages for contact in village.contacts]
    return public_contacts(config, contacts)


def public_contacts(config: CountyConfig, contacts: Iterable[Contact]) -> list[str]:
    """Return the phone numbers of ``contacts``, and the address to which villagers may send questions."""
    email = config.settings.asking.email
    return [*(contact.phone for contact in contacts), *([email] if email else [])]


def walk_county(config: CountyConfig, memory: object = None) -> County:
    """Return every village in the content folders, with a finding for each unexpected file or folder.

    ``memory`` is ignored; programs written for 0.1 pass it.
    """
    findings: list[Finding] = []
    townships: list[Township] = []
    villages: list[Village] = []
    stand_ins: list[str] = []
    settings = config.settings
    for entry in _entries(settings.content, config, findings):
        if entry.name == CONTENT_README and entry.is_file():
            continue
        if not entry.is_dir(follow_symlinks=False):
            findings.append(_unexpected(entry.path, config))
        elif entry.name == COUNTY:
            villages.append(
                Village(
                    slug="county",
                    name=settings.county_name,
                    code=settings.county_code,
                    kind="county",
                    township="",
                    folder=COUNTY,
                    contacts=settings.contacts,
                )
            )
        else:
            _walk_township(config, Path(entry.path), townships, villages, findings, stand_ins)
    findings.extend(_unexpected_private(config, villages))
    unique = tuple(_unique_slugs(config, villages, findings))
    findings.extend(neighbour_findings(unique, config))
    return County(tuple(townships), unique, tuple(findings), tuple(stand_ins))


def _walk_township(
    config: CountyConfig,
    path: Path,
    townships: list[Township],
    villages: list[Village],
    findings: list[Finding],
    stand_ins: list[str],
) -> None:
    township: Township | Finding | None = read_township(path, config)
    if isinstance(township, Finding):
        findings.append(township)
        township = last_readable(path / "township.yaml", partial(read_township, path, config))
        if township:
            stand_ins.append(config.display_path(path / "township.yaml"))
    if township is None:
        return
    if not _FOLDER.fullmatch(path.name) or _is_reserved(path.name, config):
        findings.append(
            Finding.of("folder-name", Place(config.display_path(path)), name=mask_digits(path.name))
        )
        return
    townships.append(township)
    office = Village(
        slug=path.name,
        name=township.name,
        code=township.code,
        kind="township",
        township=path.name,
        folder=f"{path.name}/{TOWNSHIP}",
        contacts=township.contacts,
    )
    villages.append(office)
    for entry in _entries(path, config, findings):
        if entry.name in (TOWNSHIP, "township.yaml"):
            continue
        if not entry.is_dir(follow_symlinks=False):
            findings.append(_unexpected(entry.path, config))
            continue
        read = partial(_read_village, Path(entry.path), config, township.folder)
        village: Village | Finding | None = read(None)
        if isinstance(village, Finding):
            findings.append(village)
            village = last_readable(Path(entry.path, "village.yaml"), read)
            if village:
                stand_ins.append(config.display_path(Path(entry.path, "village.yaml")))
        if village is not None:
            villages.append(village)


def _read_village(
    folder: Path, config: CountyConfig, township: str, content: bytes | None
) -> Village | Finding:
    village = read_village(folder, config, township, content)
    if isinstance(village, Finding):
        return village
    if _FOLDER.fullmatch(village.slug) and not _is_reserved(village.slug, config):
        return village
    return Finding.of(
        "folder-name", Place(config.display_path(folder / "village.yaml"), 1, "slug"), name=village.slug
    )


def find_files(village: Village, config: CountyConfig) -> VillageFiles:
    """Return the village's files in order of name. ``list_files`` adds their canonical names."""
    findings: list[Finding] = []
    files: list[SourceFile] = []
    bank: list[SourceFile] = []
    folders: FolderEntries = {}
    invoices: tuple[SourceFile, ...] = ()
    by_name: dict[str, SourceFile] = {}
    for entry, is_private in _village_entries(village, config, findings, folders):
        if entry.is_dir(follow_symlinks=False):
            folder = Path(entry.path)
            if is_private and entry.name == INVOICES:
                invoices = _private_files(folder, config, findings, folders)
            elif is_private and entry.name == BANK_FOLDER:
                bank += _private_files(folder, config, findings, folders)
            else:
                files += _item_files(folder, config, is_private, findings, folders)
        elif is_private:
            if entry.name == LINKS:
                by_name[LINKS] = _supporting_file(entry, config, is_private=True)
            elif entry.name not in (ANSWERS, FLAG_LOG):
                findings.append(_unexpected(entry.path, config))
        elif entry.name == BANK_MARKS:
            bank.append(_supporting_file(entry, config, is_private=False))
        elif entry.name in ("publications.csv", "village.yaml", WORDS, MAPPING_FILE):
            by_name[entry.name] = _supporting_file(entry, config, is_private=False)
        elif entry.name.lower() == "publications.csv":
            place = Place(config.display_path(Path(entry.path)))
            findings.append(Finding.of("file-suffix", place, suffix="csv", name=entry.name.lower()))
        else:
            findings.append(_unexpected(entry.path, config))
    records, commitments, parties = _split_item_files(files, config)
    return VillageFiles(
        files=records,
        publications=by_name.get("publications.csv"),
        findings=tuple(findings),
        commitments=commitments,
        village_file=by_name.get("village.yaml"),
        folders=folders,
        parties=parties,
        bank=tuple(bank),
        invoices=invoices,
        links=by_name.get(LINKS),
        mappings=by_name.get(MAPPING_FILE),
        words=by_name.get(WORDS),
        strays=tuple(_stray_files(village, config, findings, folders)) if findings else (),
    )


def _stray_files(
    village: Village, config: CountyConfig, findings: list[Finding], folders: FolderEntries
) -> Iterator[SourceFile]:
    """Yield the public files and symlinks that ``findings`` reject, and those in the rejected folders."""
    base = config.settings.content / village.folder
    rejected = {finding.place.file for finding in findings}
    paths = (Path(entry.path) for entries in folders.values() for entry in entries)
    for path in paths:
        if not path.is_relative_to(base) or config.display_path(path) not in rejected:
            continue
        top = item_of_folder(path.relative_to(base).parts[0])
        item = top if top in config.catalogue.versions else ""
        for file in _files_at(path):
            yield SourceFile(str(file), config.display_path(file), item, file.name, is_private=False)


def _files_at(path: Path) -> Iterator[Path]:
    """Yield ``path`` itself, or the visible files below it. A symlink is yielded and never followed."""
    pending = [path]
    while pending:
        path = pending.pop()
        with suppress(OSError):
            if path.is_symlink() or path.is_file():
                yield path
            else:
                pending += (
                    Path(entry.path) for entry in sorted_entries(path) if not is_hidden_or_clutter(entry.name)
                )


def _village_entries(
    village: Village, config: CountyConfig, findings: list[Finding], folders: FolderEntries
) -> Iterator[tuple[os.DirEntry[str], bool]]:
    """Yield (entry, is_private) for the village's public folder, and then for its private folder."""
    roots = [(config.settings.content / village.folder, False)]
    if config.settings.private_content is not None:
        roots.append((config.settings.private_content / village.folder, True))
    for base, is_private in roots:
        if not base.is_dir():
            continue
        for entry in _entries(base, config, findings, folders):
            if not (is_private and entry.name == FLAG_FILES):
                yield entry, is_private


def _supporting_file(entry: os.DirEntry[str], config: CountyConfig, *, is_private: bool) -> SourceFile:
    """Return a file that belongs to the village as a whole rather than to an item, such as village.yaml."""
    return SourceFile(entry.path, config.display_path(Path(entry.path)), "", entry.name, is_private)


def _private_files(
    folder: Path, config: CountyConfig, findings: list[Finding], folders: FolderEntries
) -> tuple[SourceFile, ...]:
    """Return the files in a village's private folder of invoices or of bank statements."""
    entries = _entries(folder, config, findings, folders)
    return tuple(_supporting_file(entry, config, is_private=True) for entry in entries)


def _split_item_files(
    files: list[SourceFile], config: CountyConfig
) -> tuple[tuple[SourceFile, ...], tuple[SourceFile, ...], tuple[SourceFile, ...]]:
    """Split the files from the items' folders into records, commitments with salts, and files of parties."""
    commitments = tuple(file for file in files if file.is_commitment)
    versions = config.catalogue.versions
    parties = tuple(file for file in files if file.is_private and not versions[file.item][-1].is_private)
    others = (file for file in files if not file.is_commitment)
    records = tuple(file for file in others if not (file.is_private and file in parties))
    return records, commitments, parties


def _unknown_item(folder: Path, config: CountyConfig) -> Finding:
    """Return the finding for a folder that is not an item's, with the nearest name if one is close."""
    from difflib import get_close_matches

    finding = Finding.of("item-unknown", Place(config.display_path(folder)), folder=mask_digits(folder.name))
    typed = folder.name.lower()
    names = config.catalogue.versions
    longer = [name for name in names if typed in name.split("_")]
    near = get_close_matches(typed, names, 1, cutoff=0.7) or get_close_matches(typed, longer, 1, cutoff=0)
    if not near:
        return finding
    question = _("Did you mean {possibility}?").format(possibility=f"{near[0]}/")
    return replace(finding, hint=question + " " + finding.hint)


def _item_files(
    folder: Path, config: CountyConfig, is_private: bool, findings: list[Finding], folders: FolderEntries
) -> Iterator[SourceFile]:
    item = item_of_folder(folder.name)
    versions = config.catalogue.versions.get(item)
    if versions is None:
        findings.append(_unknown_item(folder, config))
        return
    display_path = config.display_path(folder)
    entries = _entries(folder, config, findings, folders)
    # The public folder of a private item may hold tables of totals, which belong to another item.
    if versions[-1].is_private and not is_private:
        for entry in list(entries):
            file = SourceFile(entry.path, f"{display_path}/{printable(entry.name)}", item, entry.name, False)
            if (file := placed(file, config)).item != item:
                entries.remove(entry)
                yield file
    # On the other side of its item, only two kinds of file are allowed: a list's commitment in the public
    # folder, and a ledger's file of parties in the private one.
    if versions[-1].is_private != is_private:
        if versions[-1].is_private or item == LEDGER:
            suffix = PARTIES_SUFFIX if is_private else COMMITMENT_SUFFIX
            for entry in entries:
                if entry.name.endswith(suffix):
                    path = f"{display_path}/{printable(entry.name)}"
                    yield SourceFile(entry.path, path, item, entry.name, is_private)
            if all(entry.name.endswith(suffix) for entry in entries):
                return
        if is_private:
            findings.append(Finding.of("item-must-be-public", Place(display_path), item=versions[-1].title))
        else:
            findings += _list_folder_findings(entries, item, display_path, config)
        return
    shown = ShownFiles(config.root / LOG)
    for entry in entries:
        if entry.is_dir(follow_symlinks=False):
            findings.append(_unexpected(entry.path, config))
        else:
            path = f"{display_path}/{printable(entry.name)}"
            yield SourceFile(
                path=entry.path,
                display_path=path,
                item=item,
                name=entry.name,
                is_private=is_private,
                published=shown,
            )


def _list_folder_findings(
    entries: Iterable[os.DirEntry[str]], item: str, display_path: str, config: CountyConfig
) -> Iterator[Finding]:
    """Yield the errors of the files, other than totals, in the public folder of an item that lists people."""
    title = config.catalogue.versions[item][-1].title
    for entry in entries:
        if not entry.name.endswith(COMMITMENT_SUFFIX):
            path = f"{display_path}/{printable(entry.name)}"
            file = shlex.quote(mask_digits(path))
            yield Finding.of("item-must-be-private", Place(path), item=title, file=file)


def placed(file: SourceFile, config: CountyConfig) -> SourceFile:
    """Return ``file``, or a copy assigned to another item if the file is a table of that item.

    One item's folder may also hold tables of a second item (see ``guest_tables``). The file's columns decide
    between the two.

    Only public tables are examined.
    """
    guest = config.catalogue.guest_of(file.item)
    if guest is None or file.is_private or format_of(file.name) not in TABLE_FORMATS or file.is_commitment:
        return file
    content = file.read()
    if isinstance(content, bytes) and is_guest(content, config.catalogue.versions[file.item][-1], guest):
        return replace(file, item=guest.name).holding(content)
    return file


def sorted_entries(folder: Path | str) -> list[os.DirEntry[str]]:
    """Return all entries of a folder in order of name; raises OSError."""
    with os.scandir(folder) as listing:
        return sorted(listing, key=lambda entry: entry.name)


def _entries(
    folder: Path, config: CountyConfig, findings: list[Finding], folders: FolderEntries | None = None
) -> list[os.DirEntry[str]]:
    """Return a folder's files and subfolders, sorted by name, without hidden ones and clutter.

    Symlinks, which can lead out of the tree, and special files are left out and reported in ``findings``. An
    unreadable folder is reported there too, and gives an empty list.
    """
    try:
        entries = sorted_entries(folder)
    except OSError:
        findings.append(Finding.of("file-unreadable", Place(config.display_path(folder))))
        return []
    if folders is not None:
        folders[os.fspath(folder)] = entries
    kept = []
    for entry in entries:
        if is_hidden_or_clutter(entry.name):
            continue
        if entry.is_symlink():
            findings.append(Finding.of("file-link", Place(config.display_path(Path(entry.path)))))
        elif entry.is_dir(follow_symlinks=False) or entry.is_file(follow_symlinks=False):
            kept.append(entry)
        else:
            # A pipe or a device: reading it might never end.
            findings.append(Finding.of("file-unreadable", Place(config.display_path(Path(entry.path)))))
    return kept


def _unexpected_private(config: CountyConfig, villages: list[Village]) -> Iterator[Finding]:
    private = config.settings.private_content
    if private is None:
        return
    known = {village.folder for village in villages}
    findings: list[Finding] = []
    for township in _entries(private, config, findings):
        if township.name == COUNTY and COUNTY in known:
            continue
        if not township.is_dir(follow_symlinks=False):
            yield _unexpected(township.path, config)
            continue
        for entry in _entries(Path(township.path), config, findings):
            if f"{township.name}/{entry.name}" not in known:
                yield _unexpected(entry.path, config)
    yield from findings


def _unique_slugs(
    config: CountyConfig, villages: list[Village], findings: list[Finding]
) -> Iterator[Village]:
    seen: dict[str, str] = {}
    for village in sorted(villages, key=lambda village: village.folder):
        folder = config.settings.content / village.folder
        if village.slug in seen:
            is_office = village.kind in ("township", "county")
            place = Place(config.display_path(folder if is_office else folder / "village.yaml"))
            findings.append(Finding.of("slug-duplicate", place, slug=village.slug, other=seen[village.slug]))
            continue
        seen[village.slug] = config.display_path(folder)
        yield village


def _is_reserved(name: str, config: CountyConfig) -> bool:
    """Return whether the site needs this folder name for a built-in page or for a language."""
    return name in RESERVED_SLUGS or name in config.settings.languages


def _unexpected(path: str, config: CountyConfig) -> Finding:
    return Finding.of("file-unexpected", Place(config.display_path(Path(path))))
