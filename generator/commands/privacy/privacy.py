"""cunwu privacy: scans for personal data and reports location and kind, never the value."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import click

from generator.check.reports.leak_report import ErasedPushError, NoRepositoryError, find_leaks, print_leaks
from generator.commands.click_messages import translated_command
from generator.commands.common_options import CLOCK
from generator.commands.terminal import TERMINAL, say, warn
from generator.core.config.staff_language import county_around
from generator.core.language import N_, _
from generator.core.system.crash import print_crash
from generator.core.system.disk_errors import problem_text
from generator.privacy.leaks import has_errors


class _PrivacyGroup(click.Group):
    """Imports the other commands only when asked for one: every commit and push waits for ``scan``."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        self._add_other_commands()
        return super().list_commands(ctx)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        if cmd_name not in self.commands:
            self._add_other_commands()
        return super().get_command(ctx, cmd_name)

    def _add_other_commands(self) -> None:
        from generator.commands.privacy.privacy_hooks import install_hook
        from generator.commands.privacy.privacy_mask import mask
        from generator.commands.privacy.privacy_purge import purge
        from generator.commands.privacy.privacy_seal import expire, seal, withhold
        from generator.commands.privacy.privacy_sweep import sweep

        for command in (seal, expire, withhold, mask, purge, sweep, install_hook):
            self.add_command(translated_command(command))


@click.group(cls=_PrivacyGroup)
def privacy() -> None:
    """Group the commands of the privacy guard."""


@privacy.command(
    help=N_(
        "Scan a folder, a file or the whole repository, "
        "and report the location and type of each match without printing its content"
    )
)
@click.argument("path", type=click.Path(exists=True, path_type=Path), default=".")
@click.option(
    "--history",
    is_flag=True,
    help=N_("Check the whole history of the repository: every version of every file, every commit message"),
)
@click.option(
    "--range",
    "pushed",
    metavar="A..B",
    help=N_("Check all commits that a push adds; for a new branch, A is all zeros"),
)
@click.option("--staged", is_flag=True, help=N_("Check the staged changes"))
@click.option(
    "--message",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help=N_("Check the commit message in this file (for the commit-msg hook)"),
)
@click.option(
    "--format",
    "form",
    type=click.Choice(["text", "json"]),
    default="text",
    help=N_("The format of the report"),
)
@click.option(
    "--exclude",
    multiple=True,
    metavar="NAME",
    help=N_("Skip folders with this name; may be given more than once"),
)
# For the pre-commit hook: after a clean scan, do what ``check --staged`` does, in the same process.
@click.option("--then-check", is_flag=True, hidden=True)
def scan(
    path: Path,
    history: bool,
    pushed: str | None,
    staged: bool,
    message: Path | None,
    form: str,
    exclude: tuple[str, ...],
    then_check: bool = False,
) -> None:
    """Print the leaks and exit 1 when any of them is an error."""
    if sum((history, pushed is not None, staged, message is not None)) > 1:
        raise click.UsageError(_("Give only one of --history, --range, --staged and --message"))
    try:
        reported, tally = find_leaks(
            path,
            CLOCK.today(),
            history=history,
            pushed=pushed,
            staged=staged,
            message=message,
            exclude=exclude,
            progress=TERMINAL.pictures_read,
        )
    except NoRepositoryError as error:
        raise click.UsageError(str(error)) from None
    except ErasedPushError as error:
        warn(str(error))
        raise SystemExit(1) from None
    if form == "json":
        say(json.dumps([leak.facts() for leak in reported], ensure_ascii=False, indent=1))
    else:
        print_leaks(reported, tally, TERMINAL, county_around(path.resolve()))
    if has_errors(reported):
        raise SystemExit(1)
    if staged and then_check:
        with _only_advising():
            from generator.commands.county.check import report_staged

            report_staged(path.resolve(), is_scanned=True)
    if message is not None:
        with _only_advising():
            from generator.commands.privacy.reason_reminder import remind_of_reason

            remind_of_reason(path.resolve(), message)


@contextmanager
def _only_advising() -> Iterator[None]:
    """Print a failure of the block instead of raising it: only the privacy scan may stop a commit."""
    try:
        yield
    except Exception as error:
        if problem := problem_text(error):
            warn(problem)
        else:
            print_crash()
