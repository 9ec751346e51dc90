"""cunwu verify: check that a published site, its log and the repository agree.

The log is the hash-chained list of all releases. A list is a list of persons, which is deleted after its
display period; its commitment is the salted hash that stays. A purge rewrites the git history to remove
leaked personal data.
"""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.common_options import effective_date, root_option
from generator.commands.terminal import TERMINAL
from generator.core.config.staff_language import staff_language
from generator.core.language import N_, _
from generator.core.system.verbose import is_verbose
from generator.publish.http_client import is_web_address
from generator.publish.steps.verify_step import print_verification
from generator.publish.verify.verify_county import (
    VerifyOptions,
    verify_county,
)


@click.command()
@click.argument("site", required=False)
@root_option
@click.option(
    "--log",
    "older",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help=N_("An earlier copy of the publication log; verify that the current log continues it"),
)
@click.option(
    "--head", default="", help=N_("The log checksum printed on a poster; the first 8 characters are enough")
)
@click.option(
    "--tsa-ca",
    "authority",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help=N_(
        "Root certificate (PEM) of the timestamp authority, used to verify the timestamps of log entries"
    ),
)
@click.option(
    "--no-history",
    "skips_history",
    is_flag=True,
    help=N_("Skip verifying the git history (use this if you do not have the repository)"),
)
@click.option(
    "--no-lists",
    "skips_lists",
    is_flag=True,
    help=N_("Do not compare the rows of lists with their commitments"),
)
@click.option(
    "--all",
    "reads_all",
    is_flag=True,
    help=N_(
        "Read every file again. "
        "By default, local files that are unchanged since the last check are skipped, and the output says so"
    ),
)
@click.option(
    "--format",
    "form",
    type=click.Choice(["text", "json"]),
    default="text",
    help=N_("The format of the report"),
)
def verify(
    site: str | None,
    root: Path,
    older: Path | None,
    head: str,
    authority: Path | None,
    skips_history: bool,
    reads_all: bool,
    form: str,
    skips_lists: bool = False,
) -> None:
    """Check SITE, a folder or an address (without it the log alone); exit 1 on any mismatch."""
    if site is not None and not is_web_address(site) and not Path(site).is_dir():
        raise click.UsageError(_("{path} not found").format(path=site))
    notes_head = is_verbose() or form == "json"
    options = VerifyOptions(
        site=site,
        older_log=older,
        head=head,
        tsa_certificate=authority,
        skips_history=skips_history,
        skips_lists=skips_lists,
        reads_all=reads_all,
        notes_head=notes_head,
    )
    result = verify_county(root, options, effective_date(None, None))
    print_verification(result, TERMINAL, form, staff_language(root))
    if any(finding.is_error for finding in result.findings):
        raise SystemExit(1)
