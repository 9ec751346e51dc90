"""Options and messages that ``publish`` and ``rollback`` share."""

from __future__ import annotations

import os
from collections.abc import Container
from dataclasses import dataclass
from datetime import date
from functools import lru_cache
from pathlib import Path

import click

from generator.commands.common_options import day_of_lists, effective_date
from generator.commands.terminal import detail, say, warn
from generator.core.config.county_config import CountyConfig
from generator.core.git.proved_authors import known_pushes
from generator.core.git.ssh_signatures import Signer, find_signer
from generator.core.language import N_, _, ngettext
from generator.core.system.verbose import is_verbose
from generator.core.values.finding import Finding
from generator.core.values.log_signatures import NAMESPACE
from generator.privacy.allowed_in_pages import PageAllowances, page_allowances
from generator.privacy.allowlist import Allowlist, load_allowances, ruleset_hash
from generator.privacy.leaks import Leak
from generator.privacy.purge.purge_record import ALLOWED
from generator.publish.builder.build_paths import BuildPaths
from generator.publish.log.log_file import commit_log
from generator.publish.releases.check_release import ReleaseProblems
from generator.publish.releases.publish_site import PublishOptions, PublishResult
from generator.publish.releases.stricter_rules import stricter_digest
from generator.publish.storage.release_folders import KEEP
from generator.read.folders.find_files import County, office_phones, walk_county

_MAX_FINDINGS_LISTED = 20
_MAX_VILLAGES_LISTED = 10

key_option = click.option(
    "--key",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help=N_("Sign the new log entry with this SSH key"),
)
sign_option = click.option(
    "--sign",
    "signs",
    is_flag=True,
    help=N_("Sign with the key set in the git configuration (user.signingkey)"),
)
keep_option = click.option(
    "--keep",
    type=click.IntRange(1),
    default=KEEP,
    show_default=True,
    help=N_("The number of published sites to keep for rollback, including the current one"),
)
push_option = click.option(
    "--push",
    "pushes",
    is_flag=True,
    help=N_("Commit the new publication log entry to the repository and push it"),
)


def publish_options(
    config: CountyConfig,
    key: Path | None,
    signs: bool,
    *,
    tsa_url: str = "",
    keep: int = KEEP,
    is_whole: bool = False,
    only_changes: bool = False,
    county: County | None = None,
) -> PublishOptions:
    """Return the options for publishing today; ``county`` saves reading the villages again."""
    county = county or walk_county(config)
    allowlist = load_allowances(config.root)
    phones = office_phones(config, county)
    day = day_of_lists(config.settings)
    today = effective_date(None, None)
    return PublishOptions(
        scan=_Scanner(
            tuple(phones), allowlist, today, page_allowances(allowlist, config, county.villages, today)
        ),
        day=day,
        rules_digest=ruleset_hash(phones, allowlist, today),
        stricter_digest=stricter_digest(BuildPaths.below(config.root).phones, phones, allowlist, today),
        signer=_signer(config.root, key, signs),
        tsa_url=tsa_url,
        keep=keep,
        is_whole=is_whole,
        only_changes=only_changes,
        waiting=say_waiting,
        county=county,
        pushes=known_pushes(config.root, os.environ),
    )


def say_waiting() -> None:
    """Say that another publication holds the lock."""
    warn(_("another publication is under way; waiting for it"))


def print_publication(done: PublishResult, tsa_url: str = "") -> None:
    """Print the changed villages, and the digest, signer and time stamp of the new log line."""
    names = done.change.villages
    if names:
        listed = _(", ").join(names[:_MAX_VILLAGES_LISTED])
        message = (
            ngettext("{count} site changed: {names}", "{count} sites changed: {names}", len(names))
            if len(names) <= _MAX_VILLAGES_LISTED
            else _("{count} sites changed: {names} and others")
        )
        say(message.format(count=len(names), names=listed))
    if done.is_early:
        warn(
            _(
                "Note: this computer's clock is behind the last log entry, so check it. "
                "The log is still valid, because sequence numbers prove its order"
            )
        )
    if is_verbose():
        say(_("Log checksum {head}").format(head=done.entry.digest))
    if done.signer:
        detail(_("Signed: {signer}").format(signer=done.signer))
    if done.timestamp_error:
        warn(_("No timestamp: {problem}").format(problem=done.timestamp_error))
    elif tsa_url:
        detail(_("Timestamped"))


def push_log(root: Path, number: int) -> None:
    """Commit line ``number`` of the log and push it; exit 1 where the push fails."""
    if commit_log(root, number, say):
        say(_("The publication log has been committed to the repository"))
        return
    warn(
        _(
            "The site was replaced and the publication log committed, but not pushed: "
            "run git pull --rebase and git push in {folder}"
        ).format(folder=root)
    )
    raise SystemExit(1)


def print_refusal(refusal: ReleaseProblems) -> None:
    """Print why the site was not published."""
    from generator.check.reports.finding_text import line_with_file
    from generator.privacy.scan.privacy_gate import finding_of

    findings: list[Finding] = [*refusal.findings, *map(finding_of, refusal.leaks)]
    warn(_("Nothing was published, and the live site is unchanged:"))
    for finding in findings[:_MAX_FINDINGS_LISTED]:
        warn("  " + line_with_file(finding))
    if len(findings) > _MAX_FINDINGS_LISTED:
        warn("  " + _("{count} more not listed").format(count=len(findings) - _MAX_FINDINGS_LISTED))


def _signer(root: Path, key: Path | None, signs: bool) -> Signer | None:
    return find_signer(root, key, root / ALLOWED, NAMESPACE) if signs or key is not None else None


@dataclass(frozen=True, slots=True)
class _Scanner:
    """Scans files for the personal data that stops a publication; can be sent to worker processes."""

    phones: tuple[str, ...]
    allowlist: Allowlist
    day: date
    in_pages: PageAllowances

    def __call__(self, folder: Path, only: Container[str]) -> list[Leak]:
        # A release without new files needs no scan, and the detectors are slow to import.
        from generator.privacy.detectors.prefilter import may_block
        from generator.privacy.scan.scan_folder import scan_output

        leaks = scan_output(folder, offices=_offices(self.phones), only=only, prefilter=may_block)
        return list(self.in_pages.keep(self.allowlist.keep(leaks, self.day)))


@lru_cache(maxsize=1)  # every village asks, and a city has thousands of offices
def _offices(phones: tuple[str, ...]) -> frozenset[str]:
    from generator.privacy.detectors.detect_personal_data import office_lines

    return office_lines(phones)
