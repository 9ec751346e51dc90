"""cunwu flags: prints the red flags that the records raise, and records questions and answers.

A "flag" is one result of an audit rule. A "step" is a question, a reminder, an answer or the closing of a
flag. A flag is "gone" if it has steps, but the records no longer raise it.
"""

from __future__ import annotations

import os
from collections.abc import Sequence
from contextlib import nullcontext, suppress
from datetime import date
from itertools import chain
from pathlib import Path

import click

from generator.audit.flags.flag_log import (
    FlagLogError,
    Step,
    StepKind,
    log_path,
    read_flag_log,
    with_step,
)
from generator.audit.flags.flag_report import FlagReport
from generator.audit.flags.read_flags import CountyFlags, read_flags
from generator.check.registry import require_valid_checks
from generator.commands.arguments import resolve_period, resolve_village
from generator.commands.common_options import (
    as_of_option,
    effective_date,
    output_option,
    root_option,
    typed_path,
    workers_option,
    write_parts,
    write_report_parts,
)
from generator.commands.terminal import say, warn
from generator.core.config.county_config import CountyConfig
from generator.core.config.county_language import in_county_language
from generator.core.language import N_, _
from generator.core.language.report_lines import lines_text, one_line
from generator.core.language.translate import lazy_messages
from generator.core.system.atomic_write import write_atomic
from generator.core.values.period import Period
from generator.publish.builder.config_cache import load_county
from generator.read.folders.find_files import County

_CRASHED = 70


@click.command()
@click.argument("names", nargs=-1, metavar=N_("[VILLAGE, TOWNSHIP, PATH, PERIOD…]"))
@root_option
@click.option(
    "--village", "villages", multiple=True, help=N_("Show only this village (its slug, code or name)")
)
@click.option(
    "--period", "periods", multiple=True, help=N_("Show only this period, such as 2026-03, 2026Q1 or 2026")
)
@as_of_option
@click.option(
    "--format",
    "form",
    type=click.Choice(["text", "csv", "json"]),
    default="text",
    help=N_("The format of the report"),
)
@output_option
@workers_option
@click.option("--open", "hides_closed", is_flag=True, help=N_("Hide closed flags"))
@click.option("--ask", metavar="ID", help=N_("Record that the village was asked about this flag"))
@click.option("--remind", metavar="ID", help=N_("Record that the village was reminded to answer"))
@click.option("--answer", metavar="ID", help=N_("Record the village's answer, given in --text"))
@click.option("--close", metavar="ID", help=N_("Close this flag, giving the reason with --text"))
@click.option("--text", default="", help=N_("The question, the answer, or the reason for closing"))
@click.option("--by", default="", help=N_("The role or account of the person taking this step"))
def flags(
    names: tuple[str, ...],
    root: Path,
    villages: tuple[str, ...],
    periods: tuple[str, ...],
    as_of: date | None,
    form: str,
    output: Path | None,
    workers: int | None,
    hides_closed: bool,
    text: str,
    by: str,
    **ids: str | None,
) -> None:
    """Print the flags, most money first, or note one step; exit 0 however many there are."""
    steps = [(StepKind[option.upper()], name) for option, name in ids.items() if name is not None]
    has_stray_options = not steps and (text or by)
    if len(steps) > 1 or has_stray_options:
        raise click.UsageError(
            _("Use only one of --ask, --remind, --answer and --close; --text and --by require one of them")
        )
    config, county = load_county(root)
    require_valid_checks(config.catalogue)
    slugs = {resolve_village(county, name).slug for name in villages}
    spans = list(map(resolve_period, periods))
    below = list[str]()
    for name in names:
        named = _named(name, config, county)
        if isinstance(named, Period):
            spans.append(named)
        else:
            slugs |= named[0]
            below += named[1]
    # A step stores its flag's message in the county's language, which need not be the user's.
    with lazy_messages() if steps else nullcontext():
        county_flags = read_flags(
            config,
            county,
            effective_date(as_of, config.settings.check_as_of),
            slugs=slugs or None,
            workers=workers or os.cpu_count() or 1,
        )
    report = FlagReport(county_flags, tuple(spans), tuple(below), hides_closed)
    if steps:
        kind, name = steps[0]
        by = by or in_county_language(root, _("village") if kind is StepKind.ANSWER else _("auditor"))
        _note(county_flags, Step.on_gone(name.strip().lower(), kind, county_flags.as_of, by, text))
    elif form == "text":
        write_report_parts(report.text(), output)
    else:
        if form == "json":
            write_parts(report.json(), output)
        else:
            # Spreadsheet programs recognise UTF-8 only by its byte order mark.
            write_report_parts(chain("\ufeff" if output else "", report.csv()), output)
        for note in report.notes():
            warn(note)
    if county_flags.failures:
        warn("\n".join(dict.fromkeys(county_flags.failures)))
        raise SystemExit(_CRASHED)


def _named(name: str, config: CountyConfig, county: County) -> Period | tuple[set[str], Sequence[str]]:
    """Return the period that an argument names, or its villages and the paths in them; raises UsageError."""
    if village := county.village_named(name):
        is_township = village.kind == "township"
        members = (
            neighbour.slug
            for neighbour in county.villages
            if is_township and neighbour.township == village.township
        )
        return {village.slug, *members}, ()
    with suppress(ValueError):
        return Period.parse(name)
    roots = list(filter(None, (config.settings.content, config.settings.private_content)))
    paths = (typed_path(name, config.root), *((root / name).resolve() for root in roots))
    for path in filter(Path.exists, paths):
        folders = [(place.slug, root.resolve() / place.folder) for root in roots for place in county.villages]
        if inside := {slug for slug, folder in folders if folder.is_relative_to(path)}:
            return inside, ()
        if around := {slug for slug, folder in folders if path.is_relative_to(folder)}:
            return around, [config.display_path(path)]
    problem = _(
        "“{name}” is not a village (slug, code or unique name), a township, "
        "a period (2026Q3) or a path to records"
    )
    raise click.UsageError(problem.format(name=name))


def _note(county_flags: CountyFlags, step: Step) -> None:
    """Add a step to its village's file, also if the flag is gone; raises UsageError."""
    gaps = ((gap, None) for slug in county_flags.villages for gap in county_flags.unseen(slug).gaps)
    matching = (pair for pair in chain(county_flags.flags(), gaps) if pair[0].id == step.id)
    flag, before = next(matching, (None, None))
    slugs = [flag.village] if flag else [slug for slug, gone in county_flags.gone if gone.id == step.id]
    if not slugs and len(county_flags.villages) > 1:
        problem = _(
            "No current flag has the id {id}. "
            "Check the id, or add --village to record a step for a flag that is no longer raised"
        )
        raise click.UsageError(problem.format(id=step.id))
    village = county_flags.villages[next(iter(slugs or county_flags.villages))]
    path = log_path(village, county_flags.config)
    if path is None:
        raise click.UsageError(
            _(
                "Cannot record this step: "
                "questions and answers are stored in the private content folder, which is not available"
            )
        )
    if flag:
        step = Step.on(flag, step.kind, step.day, step.by, step.text)
    stored = path.read_bytes() if path.is_file() else b""
    try:
        config = county_flags.config
        write_atomic(path, with_step(stored, step.as_stored(config.root), config.settings.language))
    except FlagLogError as error:
        raise click.UsageError(str(error)) from None
    log = read_flag_log(village, county_flags.config, county_flags.as_of)
    say(_("Recorded in {file}").format(file=county_flags.config.display_path(path)))
    if flag:
        say(lines_text((flag.message, log.status(flag).title)))
        if before and before.note:
            say(one_line(_("Note that before this step: {note}").format(note=before.note)))
    else:
        unseen = county_flags.unseen(village.slug)
        gone = log.gone((), is_unsure=bool(unseen.left_out), unfit=unseen.unfit)
        say(lines_text(gone_flag.sentence for gone_flag in gone if gone_flag.id == step.id))
