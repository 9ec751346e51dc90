"""cunwu import --display: imports lists of persons, and prepares them for publication with one commit.

A list is "on display" during the days on which the site shows its names. To "seal" it is to write its
commitment: the public count, total and salted hash that remain after the list is deleted.
"""

from __future__ import annotations

import secrets
import shutil
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import date
from functools import lru_cache
from itertools import count
from pathlib import Path

import click

from generator.commands.clerk.private_commit import commit_lists
from generator.core.config.county_config import CountyConfig
from generator.core.config.folder_names import item_of_folder
from generator.core.git.init_repository import unstage
from generator.core.git.remote.remotes import repository_root
from generator.core.language import _
from generator.core.system.shown_names import mask_digits, printable
from generator.core.values.resource import Package, postings_of
from generator.importer.documents.import_documents import DocumentImport
from generator.importer.import_results import ImportedTable, ImportReport
from generator.importer.import_tables import import_tables
from generator.importer.recognise.answers.saved_answers import answers_path
from generator.importer.recognise.table_identity import GivenIdentity
from generator.importer.register.edit_register import StatementError
from generator.importer.register.plan_display import plan_displays
from generator.importer.write.write_tables import write_tables
from generator.privacy.scan.private_folders import require_private_root
from generator.publish.expire_lists import write_commitment
from generator.read.folders.source_file import read_bytes
from generator.read.folders.stored_files import SALT_SUFFIX, record_stem
from generator.read.package_reader import PackageReader

_SALT_BYTES = 32


def display_lists(
    names: Mapping[Path, str], run: DocumentImport, until: date | None
) -> tuple[ImportReport, list[str]]:
    """Import, seal and register the lists in the files ``names``; return the report and further notes.

    Nothing is written or moved unless all lists are valid.
    """
    config = run.config
    if config.settings.signing.requires_sign_off:
        raise click.UsageError(
            _(
                "In this county a reviewer must sign lists: "
                "move the file out of the repository and submit it at the desk"
            )
        )
    require_private_root(config)
    identities = {printable(name): _identity_of(path, run) for path, name in names.items()}
    options = replace(run.options, files=identities, writes=False)
    sources = ((name, read_bytes(str(path), name)) for path, name in names.items())
    report = import_tables(sources, config, options, run.as_of, run.county)
    if other := next((table.draft.item for table in report.placed if not table.draft.item.is_private), None):
        raise click.UsageError(
            _("“{item}” is not a list of people; import it without --display").format(item=other.title)
        )
    try:
        registers = plan_displays(report, config, today=run.as_of, until=until, replaces=run.options.replaces)
    except StatementError as error:
        raise click.UsageError(str(error)) from None
    if report.has_errors or not run.options.writes:
        return report, []
    write_tables(report, config, registers)
    # A village's lists follow one another, so it is enough to keep one village in memory.
    read_package = lru_cache(maxsize=1)(PackageReader(config).read_package)
    notes = [_seal(table, read_package(table.draft.village), run) for table in report.placed]
    lists = [table.target.path for table in report.placed]
    salts = [path.with_name(record_stem(path.name) + SALT_SUFFIX) for path in lists]
    answers = (answers_path(config, table.draft.village.folder) for table in report.placed)
    commit_lists([*lists, *salts, *filter(None, answers)], config)
    return report, [*notes, *(note for path in names for note in _move_out(path, config))]


def _identity_of(path: Path, run: DocumentImport) -> GivenIdentity:
    """Return what the options say of a file, completed by the folders of a village and an item above it."""
    asked = run.options.asked
    folder = path.absolute().parent
    above = f"{folder.as_posix().lower()}/"
    item = item_of_folder(folder.name.lower())
    village = next((place for place in run.county.villages if f"/{place.folder}/" in above), None)
    if village is None or item not in run.config.catalogue.versions:
        item = ""
    return replace(asked, village=asked.village or village, item=asked.item or item)


def _seal(table: ImportedTable, package: Package, run: DocumentImport) -> str:
    """Write the commitment to a stored list, and return on which days its names are shown."""
    draft = table.draft
    resource = next(stored for stored in package.of_item(draft.item.name) if stored.stem == draft.stem)
    write_commitment(run.config, draft.village, resource, lambda: secrets.token_hex(_SALT_BYTES))
    lines = (line for line in package.publications if (line.item, line.stem) == (draft.item.name, draft.stem))
    display = postings_of(lines)[-1]
    text = _(
        "{title}: commitment written; names are shown from {start} to {end}. "
        "Now run git add --all, then commit and push as usual"
    )
    if draft.item.withholds(draft.slug):
        text = _(
            "{title}: commitment written; the site shows totals only. "
            "Now run git add --all, then commit and push as usual"
        )
    elif display.posted_to is not None and display.posted_to < run.as_of:
        text = _(
            "{title}: commitment written. The display period ended on {end}, so the site shows totals only; "
            "to display the list again, add --until DATE"
        )
    return text.format(
        title=draft.village.name + " " + resource.title, start=display.posted_from, end=display.posted_to
    )


def _move_out(path: Path, config: CountyConfig) -> Iterator[str]:
    """Move a clerk's file out of the public repository; it is kept, as it may hold more than was imported."""
    path = path.parent.resolve() / path.name
    private = config.settings.private_content
    repository = repository_root(config.settings.content)
    top = repository or config.root
    if not path.is_relative_to(top) or (private is not None and path.is_relative_to(private.resolve())):
        return
    was_committed = repository is not None and unstage(path)
    originals = top.with_name(f"{top.name}-originals")
    below = path.relative_to(top)
    target = next(free for number in count(1) if not (free := originals / str(number) / below).exists())
    originals.mkdir(mode=0o700, exist_ok=True)
    target.parent.mkdir(parents=True, exist_ok=True)
    shutil.move(path, target)
    # Remove the folder if it is empty, or a folder such as Subsidy/ would be reported as an unknown item.
    with suppress(OSError):
        path.parent.rmdir()
    shown = printable(str(target.with_name(mask_digits(target.name))))
    yield _(
        "The original cannot stay in the public repository and was moved to {path}; "
        "delete it once you no longer need it"
    ).format(path=shown)
    if was_committed:
        yield _(
            "The file has already been committed, so the history still contains the names. "
            "If you have not pushed, undo that commit with git reset --soft and commit again. "
            "If you have pushed, ask the administrator to run cunwu privacy purge --file"
        )
