"""cunwu publish: serve the built site as a new release, and add a line to the publication log."""

from __future__ import annotations

import re
import time
from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from itertools import islice
from pathlib import Path

import click

from generator.commands.common_options import root_option
from generator.commands.server.mirrors import mirror_options, named_mirrors, update_and_report
from generator.commands.server.publish_common import (
    keep_option,
    key_option,
    print_publication,
    print_refusal,
    publish_options,
    push_log,
    push_option,
    sign_option,
)
from generator.commands.terminal import detail, in_user_edition, say, warn
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _, ngettext
from generator.core.system.disk_errors import publish_disk_errors
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.config_cache import load_county
from generator.publish.builder.outdated_villages import outdated_folders
from generator.publish.mirrors.hosting_limits import exceeded_limits
from generator.publish.mirrors.known_mirrors import KnownMirror, find_mirror, note_target
from generator.publish.releases.check_release import ReleaseProblems
from generator.publish.releases.publish_site import (
    PublishOptions,
    PublishResult,
    UnchangedSite,
    publish_site,
)
from generator.publish.releases.release_notice import notice_lines
from generator.publish.releases.rollback_site import RollbackResult, keep_rollback
from generator.publish.releases.stricter_rules import note_phones
from generator.publish.serving_rules import temporary_lists, temporary_pages_pattern
from generator.publish.storage.release_folders import files_below
from generator.read.folders.find_files import County, office_phones
from generator.read.record_path import stored_subject

_MOST_PAGES = 4


@click.command()
@click.argument("target", type=click.Path(file_okay=False, path_type=Path))
@root_option
@key_option
@sign_option
@click.option(
    "--timestamp",
    "authority",
    default="",
    metavar="URL",
    help=N_(
        "Ask this timestamp authority (RFC 3161) to timestamp the new log entry; "
        "if that fails, publish anyway"
    ),
)
@keep_option
@click.option(
    "--whole",
    is_flag=True,
    help=N_(
        "Copy and verify every file again, "
        "ignoring earlier checks (use this if files on the server were damaged)"
    ),
)
@click.option(
    "--if-changed",
    "only_changes",
    is_flag=True,
    help=N_(
        "Skip publishing and logging if the site is unchanged, "
        "or if no record has changed since a rollback (for scheduled runs)"
    ),
)
@click.option(
    "--drop",
    "dropped",
    multiple=True,
    metavar="SLUG",
    help=N_(
        "Remove this village's published pages if they can no longer be built; "
        "by default, the last published pages stay online. May be repeated"
    ),
)
@push_option
@mirror_options
@click.option(
    "--branch",
    default="",
    metavar="NAME",
    help=N_("After publishing, also commit the site to this dedicated branch, such as gh-pages"),
)
@click.option(
    "--remote",
    default="",
    metavar="NAME",
    help=N_("Push --branch to this remote, such as origin; by default it is not pushed"),
)
@click.option(
    "--forget",
    "forgets",
    is_flag=True,
    help=N_("Keep only the current site on --branch and discard its history (force pushes must be allowed)"),
)
def publish(
    target: Path,
    root: Path,
    key: Path | None,
    signs: bool,
    authority: str,
    keep: int,
    whole: bool,
    only_changes: bool,
    pushes: bool,
    address: str,
    endpoint: str,
    machine: str,
    ssh: str,
    branch: str,
    remote: str,
    forgets: bool,
    dropped: tuple[str, ...] = (),
) -> None:
    """Publish site/ below TARGET; exit 1 when it does not match its manifest or shows personal data."""
    mirrors = named_mirrors(address, endpoint, machine, ssh)
    config, county = load_county(root, needs_private=True)
    on_branch = KnownMirror(branch=branch, remote=remote, forgets=forgets)
    _require_branch_options(config, target, on_branch)
    if branch:
        mirrors.append(on_branch)
    only_changes = only_changes and not whole
    options = publish_options(
        config,
        key,
        signs,
        tsa_url=authority,
        keep=keep,
        is_whole=whole,
        only_changes=only_changes,
        county=county,
    )
    result = publish_and_report(config, target, replace(options, dropped=dropped))
    if isinstance(result, ReleaseProblems):
        raise SystemExit(1)
    try:
        if pushes:
            push_log(root, result.number)
    finally:
        # The site has changed even if the log could not be pushed.
        update_and_report(root, target, mirrors)
    if branch:
        for line in exceeded_limits(result.folder):
            warn(line)


def publish_and_report(
    config: CountyConfig, target: Path, options: PublishOptions, *, is_staged: bool = False
) -> PublishResult | UnchangedSite | ReleaseProblems:
    """Publish the built site, and print and return what came of it."""
    started = time.monotonic()
    root = config.root
    options = replace(options, outdated=partial(outdated_folders, BuildPaths.below(root)))
    with publish_disk_errors(target):
        result = _publish_or_hold(config, target, options)
        note_target(root, target)
    if isinstance(result, ReleaseProblems):
        # Pages may have been damaged since they were built: the next build checks every one.
        BuildPaths.below(root).overview.unlink(missing_ok=True)
        print_refusal(result)
        return result
    if options.county:
        note_phones(BuildPaths.below(root).phones, office_phones(config, options.county))
    if isinstance(result, UnchangedSite):
        _print_unchanged(result, target)
    elif is_staged:
        # The target began empty, so it tells nothing of what changes on the code host.
        say(
            _("The site is ready (log entry {number}); the pipeline deploys it next").format(
                number=result.number
            )
        )
        print_publication(replace(result, change=replace(result.change, villages=())), options.tsa_url)
    else:
        _print_published(result, time.monotonic() - started, options.tsa_url, target)
    if isinstance(result, PublishResult) and options.county and result.entry.changes:
        # Imported only now, so that the new pages are served first.
        from generator.commands.server.published_readings import print_readings

        print_readings(config, options.county, result.entry)
    for line in notice_lines(result.notice, target):
        warn(line)
    if isinstance(result, PublishResult) and options.county and not is_staged:
        pages = list(islice(_changed_pages(config, options.county, result), _MOST_PAGES + 1))
        url = config.settings.site_url
        for page in pages if 0 < len(pages) <= _MOST_PAGES else [""]:
            address = f"{url.rstrip('/')}/{page}" if url else target / "current" / page / "index.html"
            say(_("See {address}").format(address=address))
    return result


def _changed_pages(config: CountyConfig, county: County, result: PublishResult) -> Iterator[str]:
    """Yield the pages of the records that a publication added or changed, in the user's edition."""
    slugs = {village.folder: village.slug for village in county.villages}
    for path in filter(result.entry.changes.get, result.entry.changes):
        record = stored_subject(path, config)
        page = f"{slugs.get(record.village)}/{record.name}/{record.stem}/"
        if record.item and (result.folder / page).is_dir():
            yield in_user_edition(result.folder, page)


def _publish_or_hold(
    config: CountyConfig, target: Path, options: PublishOptions
) -> PublishResult | UnchangedSite | ReleaseProblems:
    """Publish the county's site, unless a rollback is to stay in force."""
    moment = datetime.now(UTC)
    held = keep_rollback(config, target, moment, options) if options.only_changes else None
    if held is None:
        return publish_site(config, config.root / "site", target, moment, options)
    return held.publication if isinstance(held, RollbackResult) else held


def _print_unchanged(result: UnchangedSite, target: Path) -> None:
    if result.is_held:
        message = _(
            "The site stays as it was after the rollback (log entry {number}): "
            "records and settings did not change, so nothing new was published. Fix the records and push "
            "to publish again. To restore the newest site, run cunwu publish {target}"
        )
    else:
        message = _("Nothing changed; the site is unchanged (log entry {number}), and no log entry was added")
    say(message.format(number=result.number, target=target))


def _print_published(result: PublishResult, seconds: float, authority: str, target: Path) -> None:
    say(
        ngettext(
            "Published (log entry {number}): {added} file added, {changed} changed, {removed} deleted, "
            "{same} unchanged, in {seconds:.1f} seconds",
            "Published (log entry {number}): {added} files added, {changed} changed, {removed} deleted, "
            "{same} unchanged, in {seconds:.1f} seconds",
            result.change.added,
        ).format(
            number=result.entry.number,
            added=result.change.added,
            changed=result.change.changed,
            removed=result.change.removed,
            same=result.change.same,
            seconds=seconds,
        ),
        "green",
    )
    print_publication(result, authority)
    detail(_("Point the web server's root folder to {folder}").format(folder=target / "current"))


def _require_branch_options(config: CountyConfig, target: Path, mirror: KnownMirror) -> None:
    """Raise UsageError where no branch is named, or the branch's history would keep lists of persons."""
    if (mirror.remote or mirror.forgets) and not mirror.branch:
        raise click.UsageError(_("--remote and --forget require --branch"))
    if not mirror.branch or mirror.forgets:
        return
    noted = find_mirror(target, mirror)
    if noted is not None and noted.forgets:
        return
    from generator.render.portal.dictionary_pages import DICTIONARY

    list_pages = re.compile(temporary_pages_pattern(temporary_lists(config)))
    # The data dictionary has pages with the items' names, but they list no persons.
    paths = (path for path in files_below(config.root / "site") if not path.startswith(DICTIONARY))
    if any(list_pages.search(f"/{path}") for path in paths):
        raise click.UsageError(
            _(
                "The site has lists with a limited display period, and the branch's history would keep them "
                "permanently. Add --forget to keep only the current site"
            )
        )
