"""cunwu reproduce: rebuilds a published site from its commit, and lists the differences."""

from __future__ import annotations

import os
from datetime import date
from pathlib import Path

import click

from generator.audit.build_step.county_audit import AUDIT_STEP
from generator.commands.common_options import root_option, workers_option
from generator.commands.terminal import say
from generator.core.language import N_, _, ngettext, translate_message
from generator.publish.builder.reproduce_site import MismatchKind, SiteMismatch, reproduce_site
from generator.publish.releases.release_notice import kept_notes

_MAX_LISTED = 50
_CAUSED_BY_LIST = N_("Differs only because lists that were on display then have expired or are unavailable")


_KINDS = {
    MismatchKind.MISSING: N_("on the published site, but not in the rebuilt one"),
    MismatchKind.EXTRA: N_("in the rebuilt site, but not on the published one"),
    MismatchKind.DIFFERENT: N_("different content"),
}


@click.command()
@click.argument("commit")
@click.argument("site", type=click.Path(exists=True, file_okay=False, path_type=Path))
@root_option
@workers_option
def reproduce(commit: str, site: Path, root: Path, workers: int | None) -> None:
    """Build COMMIT as of the day in SITE's manifest; exit 1 if a file differs."""
    result = reproduce_site(root, commit, site, audit_step=AUDIT_STEP, workers=workers or os.cpu_count() or 1)
    for note in kept_notes(result.published):
        say(note)
    _print_mismatches(result.mismatches, result.by_lists, commit, result.day)


def _print_mismatches(
    mismatches: list[SiteMismatch], by_lists: list[SiteMismatch], commit: str, day: date
) -> None:
    others = [mismatch for mismatch in mismatches if mismatch not in by_lists]
    for mismatch in others[:_MAX_LISTED]:
        say(mismatch.path + _(": ") + translate_message(_KINDS[mismatch.kind]))
    if len(others) > _MAX_LISTED:
        say(_("{count} more not listed").format(count=len(others) - _MAX_LISTED))
    if by_lists:
        for mismatch in by_lists[:_MAX_LISTED]:
            say(_("{path}: {what}").format(path=mismatch.path, what=translate_message(_CAUSED_BY_LIST)))
        say(
            ngettext(
                "{count} list file differs: "
                "lists are not in the public history, so only their commitments can be verified",
                "{count} list files differ: "
                "lists are not in the public history, so only their commitments can be verified",
                len(by_lists),
            ).format(count=len(by_lists))
        )
    verdict = _("all other files are the same") if by_lists else _("byte-for-byte identical")
    if others:
        verdict = ngettext("{count} file differs", "{count} files differ", len(others)).format(
            count=len(others)
        )
    say(
        _("Rebuilt from version {commit} as of {day}: {told}").format(
            commit=commit, day=day.isoformat(), told=verdict
        )
    )
    if others:
        raise SystemExit(1)
