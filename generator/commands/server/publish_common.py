"""The options that ``publish`` and ``rollback`` share."""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.terminal import say, warn
from generator.core.language import N_, _
from generator.publish.log.log_file import commit_log
from generator.publish.storage.release_folders import KEEP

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
