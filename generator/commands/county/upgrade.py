"""cunwu upgrade: previews or applies the upgrade of a county's repository to this version.

The "engine" is this program, whose version a county's repository pins.
"""

from __future__ import annotations

import difflib
from collections.abc import Iterator, Sequence
from dataclasses import replace
from pathlib import Path

import click

from generator.admin.county.engine_lock import is_pinned, unpinned
from generator.admin.county.template_files import NIGHTLY_WORKFLOW
from generator.admin.health.mirror_health import examine_mirrors
from generator.admin.health.server_health import Health
from generator.admin.migrations.records_upgrade import RecordsUpgrade
from generator.admin.migrations.upgrade_files import (
    FileAction,
    Upgrade,
    UpgradeStep,
    apply_upgrade,
    editor_steps,
    plan_upgrade,
)
from generator.admin.migrations.upgrade_records import plan_records, upgraded_config
from generator.check.reports.finding_json import masked
from generator.check.reports.finding_text import line_with_file
from generator.commands.common_options import county_here, effective_date
from generator.commands.county.upgrade_theme import copy_deletions, template_failures
from generator.commands.terminal import say
from generator.core.config.county_config import load_config
from generator.core.config.engine_version import engine_version
from generator.core.language import N_, _, join_clauses, ngettext, translate_message
from generator.core.system.atomic_write import write_atomic
from generator.core.values.finding import SetupError

_TITLES = {
    FileAction.ADDED: N_("Added"),
    FileAction.CHANGED: N_("Changed"),
    FileAction.REMOVED: N_("Deleted"),
    FileAction.KEPT: N_(
        "Changed both by this county and in the new version; the county's copy was kept and needs review"
    ),
    FileAction.EDITED: N_("Different from this version's copy; the county's copy was kept"),
    FileAction.GONE: N_("Deleted by this county; not restored"),
}


@click.command()
@click.argument(
    "folder",
    metavar="[DIR]",
    type=click.Path(exists=True, file_okay=False, resolve_path=True, path_type=Path),
    default=county_here,
)
@click.option(
    "--apply",
    "applies",
    is_flag=True,
    help=N_("Apply the changes; without this option, only show what would change"),
)
@click.option("--diff", "shows_diff", is_flag=True, help=N_("List the changes to each file line by line"))
@click.option(
    "--engine",
    "requirement",
    help=N_("This program's wheel (.whl) or a pip requirement; defaults to the previous source"),
    default="",
)
@click.option(
    "--carry",
    "carries",
    is_flag=True,
    help=N_("Copy the program's wheel into ci/ for the pipelines to install"),
)
@click.option(
    "--records",
    "shortens",
    is_flag=True,
    help=N_(
        "Clear balances and totals that can be calculated from other cells, so that correcting a figure "
        "changes one line in git. This edits the records, but not the pages or downloads"
    ),
)
def upgrade(
    folder: Path, applies: bool, shows_diff: bool, requirement: str, shortens: bool, carries: bool = False
) -> None:
    """Say what the installed engine would change in DIR, and with --apply change it."""
    if shortens:
        _clear_derived_cells(folder, applies=applies)
        return
    plan = plan_upgrade(folder, engine_version(), requirement, carries=carries)
    for line in _lines(plan, shows_diff=shows_diff):
        say(line)
    for line in _runner_lines(plan):
        say(line)
    for line in _schedule_lines(plan):
        say(line)
    if not is_pinned(plan.new.requirement):
        say(unpinned())
    elif plan.keeps_old_program and not (carries or requirement):
        say(
            _(
                "The pipelines still install the previous version. "
                "To update them, run cunwu upgrade --carry --apply"
            )
        )
    try:
        config = upgraded_config(folder, plan)
        as_of = effective_date(None, config.settings.as_of)
        records = plan_records(config, as_of)
        problem = None
        if for_editor := tuple(editor_steps(config)):
            say(
                ngettext(
                    "Editor schemas in .vscode/ to update ({count} file)",
                    "Editor schemas in .vscode/ to update ({count} files)",
                    len(for_editor),
                ).format(count=len(for_editor))
            )
            plan = replace(plan, steps=(*plan.steps, *for_editor))
        copies = tuple(copy_deletions(folder))
        for line in _copy_lines(copies):
            say(line)
        plan = replace(plan, steps=(*plan.steps, *copies))
        for line in template_failures(folder, as_of):
            say(line)
    except SetupError as error:
        records = RecordsUpgrade()
        problem = error
        say(
            _(
                "The new version rejects this setting, "
                "and the site will not be updated until it is corrected: {problem}"
            ).format(problem=error)
        )
    for line in _record_lines(records):
        say(line)
    for reading in examine_mirrors(folder):
        if reading.state is not Health.GOOD:
            say(reading.message)
    plan = replace(plan, steps=(*plan.steps, *records.steps))
    if not plan.is_needed:
        if problem is None and not (records.errors or records.reread or records.doubts):
            say(_already_upgraded(plan))
        return
    if not applies:
        say(_("Nothing has been changed yet; add --apply to make these changes"))
        return
    apply_upgrade(folder, plan)
    say(_upgraded(plan))
    if problem is not None:
        raise problem


def _upgraded(plan: Upgrade) -> str:
    """Return the last line of an upgrade that has written files."""
    count = sum(1 for step in plan.steps if step.is_taken)
    if plan.old.engine == plan.new.engine:
        message = ngettext(
            "The version is still {new}; {count} file changed. "
            "Review git diff, then run git add and git commit",
            "The version is still {new}; {count} files changed. "
            "Review git diff, then run git add and git commit",
            count,
        )
    else:
        message = ngettext(
            "Upgraded from version {old} to {new}; {count} file changed. "
            "Review git diff, then run git add and git commit",
            "Upgraded from version {old} to {new}; {count} files changed. "
            "Review git diff, then run git add and git commit",
            count,
        )
    return message.format(old=plan.old.engine, new=plan.new.engine, count=count)


def _already_upgraded(plan: Upgrade) -> str:
    """Return the last line of an upgrade that has nothing to write."""
    if any(step.action is FileAction.EDITED for step in plan.steps):
        message = _(
            "Already version {engine}. The files above are not merged automatically; "
            "see the upgrade guide in cunwu docs"
        )
    else:
        message = _("Already version {engine}; nothing to change")
    return message.format(engine=plan.new.engine)


def _runner_lines(plan: Upgrade) -> Iterator[str]:
    """Yield what a person must do so that no runner keeps the private lists."""
    if plan.adds_clean_up:
        yield _(
            "Earlier pipelines left the private lists on their runners. If you have your own runner, "
            "delete its old job folders once; see the upgrade guide in cunwu docs"
        )
    for path in plan.pipelines_without_clean_up():
        yield _(
            "{file} has been edited, and still leaves the private lists on the runner. "
            "Make its publishing job end with sh ci/clean.sh, even after a failure, "
            "and copy the other changes that the upgrade guide in cunwu docs lists"
        ).format(file=path)


def _schedule_lines(plan: Upgrade) -> Iterator[str]:
    """Yield what a person must do so that GitHub keeps publishing both pushes and nights."""
    for workflow in plan.workflows:
        if workflow.endangers_changes:
            yield _(
                "{file} still has a schedule. After 60 days without activity, GitHub may disable the whole "
                "workflow, so that pushes are not published. Delete its schedule and cron lines, and run "
                "cunwu upgrade --apply before you commit; that adds {nightly}"
            ).format(file=workflow.path, nightly=NIGHTLY_WORKFLOW)
    if plan.adds_nightly_beside_edits:
        yield _(
            "{nightly} has the standard publishing job. If you have edited that job in your own workflow, "
            "make the same changes here, and keep the same concurrency group in both. To let a push enable "
            "the nightly run again, your workflow needs the job enable-nightly; see cunwu upgrade --diff"
        ).format(nightly=NIGHTLY_WORKFLOW)


def _copy_lines(deletions: Sequence[UpgradeStep]) -> Iterator[str]:
    if deletions:
        yield _("These unedited copies of built-in files are no longer used, and are deleted:")
    for step in deletions:
        yield "  " + step.path


def _record_lines(records: RecordsUpgrade) -> Iterator[str]:
    if records.steps:
        yield _("Total and “of which” rows were being counted twice. They are changed as follows:")
    for step in records.steps:
        yield from _diff(step)
    if records.steps:
        yield _(
            "This is listed as a correction, so add this line to the commit message: “Correction-Reason: "
            "The total counted a row twice”"
        )
    if records.reread:
        yield _(
            "These tables were previously misread. You do not need to change the files; "
            "the next publication will correct their figures and list the changes as corrections:"
        )
        yield "  " + _("(These are column totals, which may include loans and money held for others)")
    for table in records.reread:
        totals = zip((_("income"), _("expense"), _("Amount")), table.logged, table.now, strict=True)
        changes = (f"{name} {before:,.2f} → {now:,.2f}" for name, before, now in totals if before != now)
        yield "  " + table.path + " " + join_clauses(changes)
    if records.to_review:
        yield _(
            "This version may read these village rules and vote tallies differently. You do not need "
            "to change the files, but after publishing, compare each page with its source file:"
        )
    for path in records.to_review:
        yield "  " + path
    if records.doubts:
        yield _(
            "These tables stay online unchanged, with the questionable rows noted on their pages. "
            "Ask the villages to check them:"
        )
    for doubt in records.doubts:
        yield "  " + line_with_file(masked(doubt))
    if records.to_purge:
        yield _(
            "These places hold personal data that this version refuses in new text. "
            "Nothing goes offline, and the site masks it in records:"
        )
    for leak in records.to_purge:
        yield "  " + line_with_file(masked(leak))
    if records.unconfirmed:
        yield _("These lists stay online, but show only totals until the county confirms their schemes:")
    for warning in records.unconfirmed:
        yield "  " + line_with_file(masked(warning))
    if records.errors:
        yield _(
            "These published records fail the new version's checks "
            "and cannot be published again until they are corrected:"
        )
    for error in records.errors:
        yield "  " + line_with_file(masked(error))


def _clear_derived_cells(folder: Path, *, applies: bool) -> None:
    """Empty the derived cells of all records, or only count the files that have any."""
    from generator.importer.staging.shorten_records import shorten_county

    shortened = dict(shorten_county(load_config(folder)))
    if applies:
        for path, content in shortened.items():
            write_atomic(folder / path, content)
        message = ngettext(
            "Cleared the calculated cells in {count} file. Run cunwu check, then git commit",
            "Cleared the calculated cells in {count} files. Run cunwu check, then git commit",
            len(shortened),
        )
    else:
        message = ngettext(
            "{count} file contains balances and totals that can be calculated. Nothing was changed; "
            "add --apply to clear them",
            "{count} files contain balances and totals that can be calculated. Nothing was changed; "
            "add --apply to clear them",
            len(shortened),
        )
    say(message.format(count=len(shortened)))


def _lines(plan: Upgrade, *, shows_diff: bool) -> Iterator[str]:
    if plan.old.engine != plan.new.engine:
        yield _("Program: {old} → {new}").format(old=plan.old.engine, new=plan.new.engine)
    if plan.wheel:
        yield _("The pipelines install the program from {file}").format(file=plan.wheel.path)
    for action, title in _TITLES.items():
        steps = [step for step in plan.steps if step.action is action]
        if steps:
            yield ngettext("{title} ({count} file):", "{title} ({count} files):", len(steps)).format(
                title=translate_message(title), count=len(steps)
            )
        for step in steps:
            added, removed = step.counts()
            yield f"  {step.path}  +{added} −{removed}"
            if shows_diff and action is not FileAction.GONE:
                yield from _diff(step)


def _diff(step: UpgradeStep) -> Iterator[str]:
    old, new = (
        (content or b"").decode("utf-8", "replace").splitlines() for content in (step.before, step.after)
    )
    for line in difflib.unified_diff(old, new, step.path, step.path, lineterm=""):
        yield f"    {line}"
