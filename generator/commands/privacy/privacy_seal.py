"""cunwu privacy seal, expire and withhold: hash lists of persons, and delete them on expiry.

A list's commitment is its count, total and salted hash, which stay public after its display period ends.
"""

from __future__ import annotations

import secrets
from datetime import date
from pathlib import Path

import click

from generator.commands.common_options import CLOCK, as_of_option, county_here, root_option
from generator.commands.terminal import TERMINAL, say
from generator.core.language import N_, _, ngettext
from generator.publish.steps.remove_names import clear_expired_posters, day_of_lists, withhold_lists

_SALT_BYTES = 32


@click.command(
    help=N_(
        "Write a commitment (household count, totals and a salted hash) for each private list, "
        "so that the list can still be verified after it expires and is deleted"
    )
)
@root_option
def seal(root: Path) -> None:
    """Write a commitment for every list of persons that has no current one, and list them."""
    from generator.publish.builder.config_cache import current_config
    from generator.publish.expire_lists import commit_to_lists
    from generator.read.folders.find_files import walk_county

    config = current_config(root, needs_private=True)
    written = 0
    for committed in commit_to_lists(config, walk_county(config), lambda: secrets.token_hex(_SALT_BYTES)):
        written += 1
        say(
            ngettext("{title}: {rows} row → {path}", "{title}: {rows} rows → {path}", committed.rows).format(
                title=committed.title, rows=committed.rows, path=committed.path
            )
        )
    say(
        ngettext(
            "Wrote {count} commitment. Commit it together with the lists (commitments "
            "in the public repository, lists and salts in the private folder)",
            "Wrote {count} commitments. Commit them together with the lists (commitments "
            "in the public repository, lists and salts in the private folder)",
            written,
        ).format(count=written)
        if written
        else _("All lists have commitments; nothing to write")
    )


@click.command(
    help=N_(
        "Delete the rows and salts of expired lists, keeping only household counts, totals and commitments"
    )
)
@root_option
@as_of_option
@click.option("--dry-run", is_flag=True, help=N_("Show what would be deleted without changing any files"))
def expire(root: Path, as_of: date | None, dry_run: bool) -> None:
    """Drop the rows of every list whose display is over, and say what was removed."""
    from generator.commands.privacy.expiring_flags import open_flag_lines
    from generator.core.git.queries import find_top
    from generator.publish.builder.config_cache import current_config
    from generator.publish.expire_lists import expire_lists
    from generator.read.folders.find_files import walk_county

    config = current_config(root, needs_private=True)
    day = as_of or day_of_lists(config.settings, CLOCK.today())
    if not dry_run and not config.settings.is_demo:
        # A future --as-of must not delete a list that is still due to be displayed.
        day = min(day, day_of_lists(config.settings, CLOCK.today()))
    if not dry_run:
        clear_expired_posters(root, CLOCK, TERMINAL)
    county = walk_county(config)
    due = list(expire_lists(config, county, day, keeps_files=True))
    open_flags = (
        open_flag_lines(config, county, day, [deleted_list.path for deleted_list in due]) if due else {}
    )
    removed = 0
    for expired in due if dry_run else expire_lists(config, county, day):
        removed += 1
        say(
            ngettext(
                "{title}: {rows} row, on display until {until} → {path}",
                "{title}: {rows} rows, on display until {until} → {path}",
                expired.rows,
            ).format(title=expired.title, rows=expired.rows, until=expired.shown_until, path=expired.path)
        )
        for line in open_flags.get(expired.path, ()):
            say("  " + line)
    if not removed:
        say(_("No lists have expired"))
        return
    say(
        (
            ngettext("{count} list to delete", "{count} lists to delete", removed)
            if dry_run
            else ngettext("Deleted {count} list", "Deleted {count} lists", removed)
        ).format(count=removed)
    )
    if open_flags:
        say(
            _(
                "Flags are not raised on deleted lists. "
                "Questions and answers that were already recorded are kept"
            )
        )
    private = config.settings.private_content
    if private is not None and find_top(private) is not None:
        say(
            _(
                "The folder with the lists has a version history, and older versions still contain them: "
                "purge them with cunwu privacy purge --file"
            )
        )


@click.command(
    help=N_(
        "Remove the lists on display from a built site before it is cached or saved as an artifact; "
        "the next build restores them"
    )
)
@click.argument(
    "site",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    default=lambda: county_here() / "site",
)
@root_option
def withhold(site: Path, root: Path) -> None:
    """Remove the files that show persons from SITE, since a copy of it may outlive their display."""
    from generator.core.config.county_config import load_config

    withhold_lists(site, load_config(root), TERMINAL)
