"""cunwu rollback: serve an earlier release again, without its expired lists, and log the rollback."""

from __future__ import annotations

import time
from pathlib import Path

import click

from generator.commands.common_options import CLOCK, root_option
from generator.commands.server.mirrors import mirror_options, named_mirrors, update_and_report
from generator.commands.server.publish_common import (
    keep_option,
    key_option,
    push_log,
    push_option,
    sign_option,
)
from generator.commands.terminal import TERMINAL, say
from generator.core.language import N_, _, join_list, ngettext
from generator.core.system.disk_errors import publish_disk_errors
from generator.core.system.server_user import require_owner
from generator.core.values.publication_log import NAME as LOG
from generator.publish.builder.config_cache import load_county
from generator.publish.releases.check_release import ReleaseProblems
from generator.publish.releases.rollback_site import roll_back
from generator.publish.steps.publish_options import publish_options
from generator.publish.steps.publish_step import print_publication, print_refusal


@click.command()
@click.argument("target", type=click.Path(exists=True, file_okay=False, path_type=Path))
@click.option(
    "--to",
    "wanted",
    type=click.IntRange(1),
    metavar="NUMBER",
    help=N_("The log entry to roll back to; defaults to the last site that differs from the current one"),
)
@root_option
@key_option
@sign_option
@keep_option
@push_option
@mirror_options
def rollback(
    target: Path,
    wanted: int | None,
    root: Path,
    key: Path | None,
    signs: bool,
    keep: int,
    pushes: bool,
    address: str,
    endpoint: str,
    machine: str,
    ssh: str,
) -> None:
    """Serve an older release below TARGET again; exit 1 when it shows personal data by today's rules."""
    started = time.monotonic()
    require_owner(target)
    mirrors = named_mirrors(address, endpoint, machine, ssh)
    config, county = load_county(root, needs_private=True)
    options = publish_options(
        config, key=key, signs=signs, clock=CLOCK, console=TERMINAL, keep=keep, county=county
    )
    with publish_disk_errors(target):
        result = roll_back(config, target, wanted, CLOCK.now(), options)
    if isinstance(result, ReleaseProblems):
        print_refusal(result, TERMINAL)
        raise SystemExit(1)
    change = result.publication.change
    say(
        ngettext(
            "Rolled back to the site of publication {back} (log entry {number}): "
            "{added} file added, {changed} changed, {removed} removed, {same} unchanged, in {seconds:.2f} s",
            "Rolled back to the site of publication {back} (log entry {number}): "
            "{added} files added, {changed} changed, {removed} removed, {same} unchanged, in {seconds:.2f} s",
            change.added,
        ).format(
            back=result.number,
            number=result.publication.entry.number,
            added=change.added,
            changed=change.changed,
            removed=change.removed,
            same=change.same,
            seconds=time.monotonic() - started,
        )
    )
    if result.withdrawal.lists:
        say(
            ngettext(
                "{count} expired list was restored without names, "
                "because the display period has ended: {villages}",
                "{count} expired lists were restored without names, "
                "because the display period has ended: {villages}",
                result.withdrawal.lists,
            ).format(count=result.withdrawal.lists, villages=join_list(result.withdrawal.villages))
        )
    print_publication(result.publication, TERMINAL)
    say(
        _(
            "The records in the repository have not changed. "
            "The rollback stays in effect until the affected village (or the settings) changes, "
            "regardless of other villages' pushes and nightly publications. To undo records, use git revert. "
            "To serve the newest site, run cunwu publish {target}"
        ).format(target=target)
    )
    try:
        if pushes:
            push_log(root, result.publication.entry.number)
        else:
            say(_("Commit {log} to the repository (with --push that is done for you)").format(log=LOG))
    finally:
        # The site has changed even if the log could not be pushed.
        update_and_report(root, target, mirrors)
