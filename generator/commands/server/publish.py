"""cunwu publish: serve the built site as a new release, and add a line to the publication log."""

from __future__ import annotations

import os
import re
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
from generator.commands.terminal import TERMINAL, warn
from generator.core.config.county_config import CountyConfig
from generator.core.language import N_, _
from generator.core.values.finding import SetupError
from generator.publish.builder.config_cache import load_county
from generator.publish.mirrors.hosting_limits import exceeded_limits
from generator.publish.mirrors.known_mirrors import KnownMirror, find_mirror
from generator.publish.releases.check_release import ReleaseProblems
from generator.publish.releases.publish_site import PublishOptions
from generator.publish.serving_rules import temporary_lists, temporary_pages_pattern
from generator.publish.steps.publish_options import publish_options
from generator.publish.steps.publish_step import (
    publish_and_report,
)
from generator.publish.storage.release_folders import files_below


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
        clock=CLOCK,
        console=TERMINAL,
        tsa_url=authority,
        keep=keep,
        is_whole=whole,
        only_changes=only_changes,
        county=county,
    )
    options = options._replace(dropped=dropped, branch=os.environ.get("CUNWU_BRANCH", ""))
    try:
        result = publish_and_report(config, target, options, clock=CLOCK, console=TERMINAL)
    except SetupError:
        _take_down(root, target, options, pushes=pushes)
        raise
    if isinstance(result, ReleaseProblems):
        _take_down(root, target, options, pushes=pushes)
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


def _take_down(root: Path, target: Path, options: PublishOptions, *, pushes: bool) -> None:
    # Imported late, because only a refused publication needs the steps of a deployment.
    from generator.audit.build_step.county_audit import AUDIT_STEP
    from generator.publish.deploy.deploy_county import take_down_after_refusal
    from generator.publish.deploy.deploy_job import DeployJob
    from generator.publish.deploy.job_steps import JobSteps

    job = DeployJob(
        root=root,
        target=target.absolute(),
        day=CLOCK.today(),
        branch=options.branch,
        key=options.signer.key if options.signer else None,
        tsa_url=options.tsa_url,
    )
    take_down_after_refusal(JobSteps(job, AUDIT_STEP, CLOCK, TERMINAL), pushes=pushes)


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
