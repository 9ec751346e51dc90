"""cunwu owners: generates the CODEOWNERS file that says who must approve which changes."""

from __future__ import annotations

from pathlib import Path

import click

from generator.admin.county.engine_lock import read_lock
from generator.commands.common_options import output_option, root_option, write_report
from generator.commands.terminal import warn
from generator.core.config.code_owners import FORMS, code_owners
from generator.core.config.county_language import county_language
from generator.core.config.engine_version import LOCK
from generator.core.config.people import load_staff
from generator.core.language import N_, _, join_list
from generator.publish.builder.config_cache import current_config
from generator.read.folders.find_files import walk_county


@click.command()
@click.option(
    "--format",
    "form",
    type=click.Choice(FORMS),
    help=N_("The code hosting platform; defaults to the --host given to cunwu init, or github"),
)
@root_option
@output_option
def owners(form: str | None, root: Path, output: Path | None) -> None:
    """Write the owners of each village's files; exit 1 if people.yaml names an unknown place."""
    config = current_config(root)
    county = walk_county(config)
    people = load_staff(root)
    titles = {village.folder: village.name for village in county.villages}
    titles |= {township.folder: township.name for township in county.townships}
    content = config.settings.content.relative_to(root).as_posix()
    if form is None:
        hosts = read_lock(root).hosts if (root / LOCK).is_file() else ()
        form = hosts[0] if len(hosts) == 1 else "github"
    # The file is committed, so its comments follow the county.
    with county_language(root):
        text = code_owners(people, content, form, titles)
    write_report(text, output)
    listed = {scope for person in (*people.editors, *people.reviewers) for scope in person.places}
    unknown = sorted(listed - {".", *titles})
    if unknown:
        warn(
            _("These places are listed but do not exist in content: {places}").format(
                places=join_list(unknown)
            )
        )
        raise SystemExit(1)
