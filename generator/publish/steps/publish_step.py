"""Serves the built site as a new release, and prints the result."""

from __future__ import annotations

import time
from collections.abc import Iterator
from datetime import datetime
from functools import partial
from itertools import islice
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.config.user_language import in_user_edition
from generator.core.language import _, join_list, ngettext
from generator.core.system.console import Console
from generator.core.system.disk_errors import publish_disk_errors
from generator.core.system.verbose import is_verbose
from generator.core.values.clock import Clock
from generator.core.values.finding import Finding
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.builder.outdated_villages import outdated_folders
from generator.publish.mirrors.known_mirrors import note_target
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
from generator.read.folders.find_files import County, office_phones
from generator.read.record_path import stored_subject

_MOST_PAGES = 4
_MAX_FINDINGS_LISTED = 20
_MAX_VILLAGES_LISTED = 10


def publish_and_report(
    config: CountyConfig,
    target: Path,
    options: PublishOptions,
    *,
    clock: Clock,
    console: Console,
    is_staged: bool = False,
) -> PublishResult | UnchangedSite | ReleaseProblems:
    """Publish the built site, and print and return the result."""
    started = time.monotonic()
    root = config.root
    uploaded = options.pipeline.uploaded if options.pipeline else ()
    options = options._replace(outdated=partial(outdated_folders, BuildPaths.below(root), uploaded=uploaded))
    with publish_disk_errors(target):
        result = _publish_or_hold(config, target, options, clock.now())
        note_target(root, target)
    if isinstance(result, ReleaseProblems):
        # Pages may have been damaged since they were built: the next build checks every one.
        BuildPaths.below(root).overview.unlink(missing_ok=True)
        print_refusal(result, console)
        return result
    if options.county:
        note_phones(BuildPaths.below(root).phones, office_phones(config, options.county))
    if isinstance(result, UnchangedSite):
        _print_unchanged(result, target, console)
    elif is_staged:
        # Do not list the changed villages: the target began empty, so every village appears to have changed.
        console.say(
            _("The site is ready (log entry {number}); the pipeline deploys it next").format(
                number=result.number
            )
        )
        print_publication(
            result._replace(change=result.change._replace(villages=())), console, options.tsa_url
        )
    else:
        _print_published(result, time.monotonic() - started, options.tsa_url, target, console)
    if isinstance(result, PublishResult) and options.county and result.entry.changes:
        # Imported only now, so that the new pages are served first.
        from generator.publish.steps.published_readings import print_readings

        print_readings(config, options.county, result.entry, console)
    for line in notice_lines(result.notice, target):
        console.warn(line)
    if isinstance(result, PublishResult) and options.county and not is_staged:
        pages = list(islice(_changed_pages(config, options.county, result), _MOST_PAGES + 1))
        url = config.settings.site_url
        if not 0 < len(pages) <= _MOST_PAGES:
            pages = [""]  # the home page
        for page in pages:
            address = f"{url.rstrip('/')}/{page}" if url else target / "current" / page / "index.html"
            console.say(_("See {address}").format(address=address))
    return result


def print_publication(result: PublishResult, console: Console, tsa_url: str = "") -> None:
    """Print the changed villages, and the digest, signer and time stamp of the new log line."""
    names = result.change.villages
    if names:
        listed = join_list(names[:_MAX_VILLAGES_LISTED])
        if len(names) <= _MAX_VILLAGES_LISTED:
            message = ngettext("{count} site changed: {names}", "{count} sites changed: {names}", len(names))
        else:
            message = _("{count} sites changed: {names} and others")
        console.say(message.format(count=len(names), names=listed))
    if result.is_early:
        console.warn(
            _(
                "Note: this computer's clock is behind the last log entry, so check it. "
                "The log is still valid, because sequence numbers prove its order"
            )
        )
    if is_verbose():
        console.say(_("Log checksum {head}").format(head=result.entry.digest))
    if result.signer:
        console.detail(_("Signed: {signer}").format(signer=result.signer))
    if result.timestamp_error:
        console.warn(_("No timestamp: {problem}").format(problem=result.timestamp_error))
    elif tsa_url:
        console.detail(_("Timestamped"))


def print_refusal(refusal: ReleaseProblems, console: Console) -> None:
    """Print why the site was not published."""
    from generator.check.reports.finding_text import line_with_file
    from generator.privacy.scan.privacy_gate import finding_of

    findings: list[Finding] = [*refusal.findings, *map(finding_of, refusal.leaks)]
    console.warn(_("Nothing was published, and the live site is unchanged:"))
    for finding in findings[:_MAX_FINDINGS_LISTED]:
        console.warn("  " + line_with_file(finding))
    if len(findings) > _MAX_FINDINGS_LISTED:
        console.warn("  " + _("{count} more not listed").format(count=len(findings) - _MAX_FINDINGS_LISTED))


def _changed_pages(config: CountyConfig, county: County, result: PublishResult) -> Iterator[str]:
    """Yield the pages of the records that a publication added or changed, in the user's edition."""
    slugs = {village.folder: village.slug for village in county.villages}
    # A removed file has no digest, and is skipped.
    for path in filter(result.entry.changes.get, result.entry.changes):
        record = stored_subject(path, config)
        page = f"{slugs.get(record.village)}/{record.name}/{record.stem}/"
        if record.item and (result.folder / page).is_dir():
            yield in_user_edition(result.folder, page)


def _publish_or_hold(
    config: CountyConfig, target: Path, options: PublishOptions, moment: datetime
) -> PublishResult | UnchangedSite | ReleaseProblems:
    """Publish the county's site, unless a rollback is to stay in force."""
    held = keep_rollback(config, target, moment, options) if options.only_changes else None
    if held is None:
        return publish_site(config, config.root / "site", target, moment, options)
    return held.publication if isinstance(held, RollbackResult) else held


def _print_unchanged(result: UnchangedSite, target: Path, console: Console) -> None:
    if result.is_held:
        message = _(
            "The site stays as it was after the rollback (log entry {number}): "
            "records and settings did not change, so nothing new was published. Fix the records and push "
            "to publish again. To restore the newest site, run cunwu publish {target}"
        )
    else:
        message = _("Nothing changed; the site is unchanged (log entry {number}), and no log entry was added")
    console.say(message.format(number=result.number, target=target))


def _print_published(
    result: PublishResult, seconds: float, authority: str, target: Path, console: Console
) -> None:
    console.highlight(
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
    print_publication(result, console, authority)
    console.detail(_("Point the web server's root folder to {folder}").format(folder=target / "current"))
