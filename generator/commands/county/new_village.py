"""cunwu new-village: creates the folders of one village, or of all new villages in a list."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from datetime import date, datetime
from pathlib import Path

import click

from generator.admin.county.init_answers import FOLDER, AnswerError, VillageAnswer
from generator.admin.county.place_files import place_files
from generator.admin.county.plan_villages import VillagePlan, name_problem, plan_additions
from generator.admin.county.village_list import read_village_list
from generator.commands.arguments import resolve_township
from generator.commands.common_options import effective_date, root_option
from generator.commands.terminal import say
from generator.core.config.county_config import CountyConfig
from generator.core.config.county_language import county_language
from generator.core.git.init_repository import commit_new_files
from generator.core.language import N_, _, ngettext, with_hint
from generator.core.system.atomic_write import write_atomic
from generator.core.system.server_user import require_owner
from generator.core.values.finding import Finding, Place, SetupError
from generator.core.values.period import Period
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import County, walk_county
from generator.read.folders.own_addresses import own_folders

villages_option = click.option(
    "--villages",
    "village_list",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help=N_(
        "A list of villages (Excel or CSV), with columns for the township, "
        "village name and 12-digit division code"
    ),
)


@click.command(name="new-village")
@click.argument("township", default="")
@click.argument("slug", default="")
@click.argument("name", default="")
@click.argument("code", default="")
@click.option(
    "--kind",
    type=click.Choice(["village", "community"]),
    default="village",
    help=N_("Whether to create a village or a community"),
)
@villages_option
@click.option(
    "--first-month",
    type=click.DateTime(["%Y-%m"]),
    metavar="MONTH",
    help=N_(
        "The first month to disclose, such as 2026-09; by default, this month, or that of an earlier record"
    ),
)
@click.option(
    "--commit/--no-commit",
    "commits",
    default=None,
    help=N_("Whether to commit the new files; by default only villages from a list are committed"),
)
@root_option
def new_village(
    township: str,
    slug: str,
    name: str,
    code: str,
    kind: str,
    root: Path,
    village_list: Path | None = None,
    commits: bool | None = None,
    first_month: datetime | None = None,
) -> None:
    """Write each new village's village.yaml and empty register, or none of them."""
    has_wrong_arguments = bool(township) if village_list else not code
    if has_wrong_arguments:
        raise click.UsageError(_("Give either TOWNSHIP SLUG NAME CODE or --villages LIST"))
    require_owner(root)
    config = current_config(root)
    county = walk_county(config)
    if village_list is None:
        village = VillageAnswer(name, code, kind, resolve_township(county, township), slug)
        plan = _plan_of_one(village, county, config.root)
    else:
        try:
            plan = plan_additions(read_village_list(village_list), county, config.settings)
        except AnswerError as error:
            raise click.UsageError(str(error)) from None
    paths = _write(plan, config, county, first_month.date() if first_month else None)
    if village_list is None:
        text = _("Created {path}; add a contact phone number, then create records with your own dates:")
        say(text.format(path=paths[0].parent))
        for command in _first_commands(slug, config):
            say(f"  {command}")
    else:
        text = _("Townships created: {townships}; villages and communities: {villages}")
        say(text.format(townships=len(plan.townships), villages=len(plan.villages)))
    for note in plan.notes:
        say(note)
    if commits is None:
        # Scripts commit a single village themselves, and git would fail if nothing was left to commit.
        commits = village_list is not None
    if paths and commits:
        count = len(plan.villages)
        with county_language(root):
            villages = ngettext(" {count} village or community", " {count} villages and communities", count)
        _commit(root, paths, name or villages.format(count=count))
    elif paths:
        say(
            _(
                "Not committed yet: run git add and git commit; "
                "submitting the village's first table at the desk commits it too"
            )
        )


def _first_commands(slug: str, config: CountyConfig) -> Iterator[str]:
    """Yield the command that creates a blank record of each of the four subjects that the county has."""
    today = effective_date(None, config.settings.as_of)
    stems = {
        "finance": Period.holding(today, "month").text,
        "subsidy": Period.holding(today, "quarter").text + "--farmland",
        "election": today.isoformat(),
        "village_rules": str(today.year),
    }
    for item, stem in stems.items():
        if item in config.catalogue.versions:
            yield f"cunwu new {slug} {item} {stem}"


def _plan_of_one(village: VillageAnswer, county: County, root: Path) -> VillagePlan:
    for other in county.villages:
        if village.slug == other.slug or village.code in (other.code, *other.former_codes):
            raise click.UsageError(
                _("This slug or code is already used by {village}").format(village=other.name)
            )
    if page := own_folders(root).get(village.slug):
        raise click.UsageError(_("This slug or code is already used by {village}").format(village=page))
    if not FOLDER.fullmatch(village.slug):
        finding = Finding.of("folder-name", Place(""), name=village.slug)
        raise click.UsageError(with_hint(finding.message, finding.hint))
    if problem := name_problem(village.name, village.township, county):
        raise click.UsageError(problem)
    return VillagePlan(villages=(village,))


def _write(plan: VillagePlan, config: CountyConfig, county: County, first_day: date | None) -> list[Path]:
    """Write the plan's files and return their paths; removes them again if the county cannot read them."""
    content = config.settings.content
    today = effective_date(None, config.settings.as_of)
    is_late_start = config.settings.disclosure_start < today.replace(day=1)
    files = place_files(
        plan.townships,
        plan.villages,
        config.catalogue,
        first_day,
        config.settings.language,
        added_on=today if is_late_start else None,
    )
    folders = dict.fromkeys((content / name).parent for name in files)
    for folder in folders:
        if folder.exists():
            raise click.UsageError(_("{path} already exists").format(path=folder))
    try:
        for name, text in files.items():
            write_atomic(content / name, text)
        for finding in walk_county(config).findings:
            if finding not in county.findings:
                raise click.UsageError(with_hint(finding.message, finding.hint))
    except BaseException:
        # A half-written village would block the next attempt.
        for folder in folders:
            shutil.rmtree(folder, ignore_errors=True)
        raise
    return [content / name for name in files]


def _commit(root: Path, paths: list[Path], what: str) -> None:
    with county_language(root):
        subject = _("Create {villages}").format(villages=what)
    try:
        commit = commit_new_files(root, paths, " ".join(subject.split()))
    except SetupError as error:
        text = _("The files are written but not committed. Run git add and git commit yourself. {problem}")
        raise SetupError(text.format(problem=error.problem)) from None
    if commit:
        say(_("Committed ({commit})").format(commit=commit[:7]))
