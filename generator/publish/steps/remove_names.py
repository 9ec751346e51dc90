"""Removes names from a working folder: posters that have expired, and the lists in a built site."""

from __future__ import annotations

from datetime import date
from pathlib import Path

from generator.core.config.county_config import CountyConfig
from generator.core.config.settings import Settings, load_settings
from generator.core.language import _, ngettext
from generator.core.system.console import Console
from generator.core.values.clock import Clock
from generator.publish.builder.build_paths import BuildPaths


def day_of_lists(settings: Settings, today: date) -> date:
    """Return the date that decides whether a list has expired: only a demonstration may pin it."""
    return settings.as_of or today


def clear_expired_posters(root: Path, clock: Clock, console: Console) -> None:
    """Delete the posters whose names may no longer be shown, and say which."""
    if not BuildPaths.below(root).posters.is_dir():
        return
    from generator.publish.builder.posters.expired_posters import clear_posters

    for path in clear_posters(root, day_of_lists(load_settings(root), clock.today())):
        console.warn(
            _("The display period has ended, so this poster with names was deleted: {path}").format(path=path)
        )


def withhold_lists(site: Path, config: CountyConfig, console: Console) -> None:
    """Remove the files that show persons from ``site``, since a copy of it may outlive their display."""
    from generator.publish.builder.jobs import manifest_path
    from generator.publish.private_pages import files_with_persons
    from generator.publish.serving_rules import temporary_lists

    count = 0
    for path in list(files_with_persons(site, temporary_lists(config))):
        path.unlink()
        for name in path.relative_to(site).parts:
            # The manifest's new modification time shows the next build that pages are missing.
            manifest = site / manifest_path(name)
            if manifest.is_file():
                manifest.touch()
        count += 1
    console.say(
        ngettext(
            "Removed {count} file containing lists of people from the build folder",
            "Removed {count} files containing lists of people from the build folder",
            count,
        ).format(count=count)
    )
