"""Command-line options that several subcommands share."""

from __future__ import annotations

import os
from collections.abc import Iterable
from datetime import UTC, date, datetime
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from generator.commands.terminal import warn, write
from generator.core.config.staff_language import county_around
from generator.core.language import N_, _, for_user, in_user_language
from generator.core.system.atomic_write import replacing, write_all
from generator.core.values.clock import Clock
from generator.core.values.publication_log import CHINA
from generator.privacy.printed_paths import without_personal_paths

if TYPE_CHECKING:
    from generator.core.config.settings import Settings

CLOCK = Clock(lambda: datetime.now(UTC))


def county_here() -> Path:
    """Return the relative path of the county that contains the current folder; "." if there is none."""
    return Path(os.path.relpath(county_around(Path.cwd()) or "."))


def typed_path(name: str | Path, root: Path) -> Path:
    """Resolve a path against the current folder or the county's root, whichever has it."""
    here = Path.cwd()
    paths = [base / name for base in ((here, root) if here.is_relative_to(root) else (root, here))]
    return next(filter(Path.exists, paths), paths[0]).resolve()


root_option = click.option(
    "--root",
    type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path),
    default=county_here,
    help=N_("The county's working folder; defaults to the county that contains the current folder"),
)

workers_option = click.option(
    "--workers",
    type=click.IntRange(1),
    default=None,
    help=N_("Number of worker processes; defaults to the number of processor cores"),
)
output_option = click.option(
    "--output",
    type=click.Path(dir_okay=False, path_type=Path),
    default=None,
    help=N_("Write to this file instead of standard output"),
)


def write_report(text: str, output: Path | None) -> None:
    """Write ``text`` as it is, to the file that was asked for, or to the screen."""
    write_parts([text], output)


def write_report_parts(parts: Iterable[str], output: Path | None) -> None:
    """Write a report in the user's language, part by part: it need not be in memory at once."""
    # A generator formats its parts only when they are written, so the language must still be set then.
    with in_user_language():
        write_parts(map(for_user, parts), output)


def write_parts(parts: Iterable[str], output: Path | None) -> None:
    """Write texts as they are, except for personal data in the paths that they quote."""
    parts = map(without_personal_paths, parts)
    if output is None:
        for part in parts:
            write(part)
        return
    output.parent.mkdir(parents=True, exist_ok=True)
    path = output.resolve()
    # A pipe or a device such as /dev/stdout cannot be replaced by renaming.
    if path.exists() and not path.is_file():
        with path.open("w", encoding="utf-8", newline="\n") as stream:
            stream.writelines(parts)
        return
    # Write a temporary file first, so that a full disk does not destroy the previous report.
    with replacing(str(path), str(path.with_name(f".{path.name}.{os.getpid()}"))) as file:
        for part in parts:
            write_all(file, part.encode())


def settings_without_lists(root: Path) -> Settings:
    """Return a county's settings, and warn if its lists of persons are not available."""
    from generator.core.config.settings import load_settings

    settings = load_settings(root)
    if settings.lists.is_missing:
        warn(_("The private repository is not available, so lists of people were not checked"))
    return settings


class DateParam(click.ParamType[date]):
    """A date written 2026-10-20."""

    name = "date"

    def convert(self, value: Any, param: click.Parameter | None, ctx: click.Context | None) -> date:
        """Return the date, or fail as click does."""
        if isinstance(value, date):
            return value
        try:
            return datetime.strptime(value, "%Y-%m-%d").date()
        except ValueError:
            self.fail(_("Write dates like 2026-01-31"), param, ctx)


as_of_option = click.option(
    "--as-of",
    type=DateParam(),
    help=N_(
        "The date against which deadlines are checked; defaults to today (in a demo, to as_of in county.yaml)"
    ),
)


def effective_date(as_of: date | None, pinned: date | None) -> date:
    """Return the day against which deadlines are checked: the option, else county.yaml's, else today."""
    return as_of or pinned or CLOCK.today()


def china_now() -> datetime:
    """Return the present time in China, whatever zone the machine is set to."""
    return datetime.now(CHINA)
