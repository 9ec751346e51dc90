"""cunwu poster: renders a village's disclosures of one period as PDF for the notice board."""

from __future__ import annotations

from datetime import date
from pathlib import Path

import click

from generator.commands.command_language import typed_language
from generator.commands.common_options import (
    CLOCK,
    as_of_option,
    effective_date,
    root_option,
)
from generator.commands.terminal import TERMINAL, say, warn
from generator.core.language import N_, _, ngettext
from generator.publish.steps.remove_names import clear_expired_posters


@click.command()
@click.argument("village")
@click.argument("period")
@click.option(
    "--item",
    "items",
    multiple=True,
    help=N_("Print only these items (title or code); may be given more than once"),
)
@click.option(
    "--paper",
    type=click.Choice(("a4", "a3"), case_sensitive=False),
    default="a4",
    help=N_("The paper size; defaults to A4"),
)
@click.option(
    "--rows",
    type=click.IntRange(1),
    default=None,
    help=N_("The maximum number of entries to print for a table; longer tables show only totals"),
)
@click.option(
    "--out",
    type=click.Path(file_okay=False, path_type=Path),
    default=None,
    help=N_("Write to this folder; defaults to build/posters"),
)
@root_option
@as_of_option
def poster(
    village: str,
    period: str,
    items: tuple[str, ...],
    paper: str,
    rows: int | None,
    out: Path | None,
    root: Path,
    as_of: date | None,
) -> None:
    """Write one PDF for each disclosure of the period and say what each holds."""
    from generator.check.reports.finding_text import line_with_file
    from generator.core.config.settings import load_settings
    from generator.publish.builder.posters.expired_posters import note_poster
    from generator.publish.builder.posters.render_posters import open_posters
    from generator.render.village.poster_page import MOST_ROWS

    settings = load_settings(root)
    clear_expired_posters(root, CLOCK, TERMINAL)
    posters = open_posters(root, village, effective_date(as_of, settings.as_of), effective_date(None, None))
    if code := typed_language():
        posters = posters.in_language(code)
    if posters.leaks:
        warn(
            _(
                "Not printed, because it contains personal information that must not be disclosed. "
                "Fix the following first:"
            )
        )
        for finding in posters.leaks:
            warn("  " + line_with_file(finding))
        raise SystemExit(1)
    item_names = {name for item in posters.village_data.shown_items() for name in (item.name, item.title)}
    for name in items:
        if name not in item_names:
            raise click.UsageError(_("This village has no disclosure item “{item}”").format(item=name))
    if not settings.site_url:
        warn(_("site_url is not set in site_config/county.yaml, so the notice sheets have no QR code"))
    out = out or root / "build" / "posters"
    count = 0
    for printout in posters.print(period, items, paper=paper.lower(), most_rows=rows or MOST_ROWS):
        out.mkdir(parents=True, exist_ok=True)
        path = out / printout.file.path
        path.write_bytes(printout.file.content)
        if printout.is_list:
            note_poster(root, path, has_names=not (printout.is_closed or printout.is_held_back))
        count += 1
        say(
            ngettext(
                "{title}: {path} ({pages} page)", "{title}: {path} ({pages} pages)", printout.pages
            ).format(title=printout.title, pages=printout.pages, path=path)
        )
        if printout.is_held_back:
            say(_("  This table is awaiting correction; only a note was printed, not the table"))
        if printout.is_lacking:
            say(
                _(
                    "  The list is on display, but it is not on this machine, "
                    "so only households and totals were printed"
                )
            )
        elif printout.is_closed:
            say(
                _(
                    "  The list is outside its display period, so only the household count "
                    "and totals are printed. To print a list in advance, set --as-of to the posting date"
                )
            )
        if printout.is_cut:
            say(
                _(
                    "  Too many entries, so only totals were printed; "
                    "to print them all, add --rows with a larger number"
                )
            )
        if printout.missing:
            say(
                _(
                    "  This computer's fonts lack these characters, which print as empty boxes: {letters}"
                ).format(letters=printout.missing)
            )
    if not count:
        raise click.UsageError(
            _("{village} disclosed nothing in “{period}”. Write periods like 2026-09, 2026Q3 or 2026").format(
                village=posters.village_data.village.name, period=period
            )
        )
    say(_("{count} in total, in {folder}").format(count=count, folder=out))
