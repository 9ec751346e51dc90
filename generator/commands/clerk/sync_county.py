"""cunwu sync: pulls new commits, then pushes local ones with their private lists and receipts.

Lists of persons and scanned receipts go through a second, private repository; ``CarryAlong`` syncs them.
"""

from __future__ import annotations

import os
import sys
from contextlib import redirect_stdout
from functools import partial
from pathlib import Path

import click

from generator.check.reports.leak_report import ErasedPushError, find_leaks, print_leaks
from generator.commands.common_options import CLOCK, root_option
from generator.commands.terminal import TERMINAL, warn
from generator.core.git.remote.outgoing_commits import OutgoingCommits
from generator.core.language import N_, _
from generator.core.system.disk_errors import problem_text
from generator.core.values.finding import SetupError
from generator.privacy.leaks import has_errors
from generator.publish.sync.sync_clone import fetch_receipts, send_before_push, sync_clone


@click.command(name="sync")
@click.argument("address", default="")
@root_option
@click.option(
    "--before-push",
    is_flag=True,
    help=N_("Transfer only lists and receipts; the pre-push hook runs this automatically"),
)
@click.option(
    "--receipts",
    is_flag=True,
    help=N_("Only fetch receipts from CUNWU_PRIVATE; the publishing script runs this automatically"),
)
def sync_county(address: str, root: Path, before_push: bool, receipts: bool) -> None:
    """Exchange commits with the remote, or with the one at ADDRESS from now on; exit 1 if anything stays."""
    if receipts:
        fetch_receipts(
            root, os.environ.get("CUNWU_PRIVATE", ""), TERMINAL, repairs=bool(os.environ.get("CUNWU_NIGHT"))
        )
    elif before_push:
        send_before_push(root, address, TERMINAL)
    elif not sync_clone(root, address, TERMINAL, partial(_passes_scan, root)):
        raise SystemExit(1)


def _passes_scan(root: Path, commits: OutgoingCommits) -> bool:
    """Report the personal data in ``commits`` on standard error, and return whether they may be sent."""
    try:
        if commits.base:
            leaks, tally = find_leaks(root, CLOCK.today(), pushed=commits.span)
        else:
            leaks, tally = find_leaks(root, CLOCK.today(), history=True)
    except ErasedPushError as error:
        warn(str(error))
        raise SystemExit(1) from None
    except SetupError as error:
        warn(problem_text(error) or "")
        warn(
            _(
                "The check for personal information did not finish, so nothing was let through. "
                "See the messages above, fix this and try again."
            )
        )
        return False
    if leaks or tally.unseen:
        with redirect_stdout(sys.stderr):
            print_leaks(leaks, tally, TERMINAL)
    if not has_errors(leaks):
        return True
    warn(
        _(
            "Push not completed: the places above contain personal information that must not be disclosed, "
            "or files that cannot be checked. "
            "What later commits deleted counts too, since it can still be seen in the history. Rewrite the "
            "commits concerned with git rebase -i, or commit anew after git reset --soft, then push."
        )
    )
    return False
