"""cunwu admit: the administrator approves a reviewer who applied at a single-computer desk."""

from __future__ import annotations

from pathlib import Path

import click

from generator.commands.common_options import china_now, root_option
from generator.commands.terminal import say, warn
from generator.core.config.people import EVERYWHERE
from generator.core.git.repository import GitRefusedError
from generator.core.language import N_, _, for_user, join_list
from generator.desk.admission.by_administrator import AdmittedAt, admit_as_administrator
from generator.desk.submissions.admission_request import read_request
from generator.desk.submissions.record_roots import RecordRoots
from generator.read.folders.find_files import walk_county


@click.command()
@click.argument("code")
@root_option
@click.option(
    "--yes",
    "is_confirmed",
    is_flag=True,
    help=N_("Skip the confirmation prompt; use this if you have already checked with the person"),
)
@click.option(
    "--offline",
    "is_offline",
    is_flag=True,
    help=N_("Record the approval only on this offline computer, without contacting the server"),
)
def admit(code: str, root: Path, is_confirmed: bool, is_offline: bool) -> None:
    """Show the request CODE, ask, and list its reviewer; exit 1 if nobody was admitted."""
    try:
        request = read_request(code)
        record_roots = RecordRoots(root)
        county = walk_county(record_roots.open())
        titles = {place.folder: place.name for place in county.townships}
        titles |= {place.folder: place.name for place in county.villages} | {EVERYWHERE: _("Whole county")}
        places = join_list(titles.get(place, place) for place in request.person.places)
        text = _("{role} has applied to be a reviewer for {places}; the check number is {number}")
        say(text.format(role=request.person.role, places=places, number=request.check_number))
        if not is_confirmed and not click.confirm(
            for_user(
                _(
                    "Has this person confirmed the check number, "
                    "and are they someone who does not submit tables?"
                )
            )
        ):
            raise GitRefusedError(_("Not admitted"))
        moment = china_now()
        admitted_at = admit_as_administrator(record_roots, request, moment, is_offline=is_offline)
    except GitRefusedError as refusal:
        warn(str(refusal))
        raise SystemExit(1) from None
    if admitted_at is AdmittedAt.SERVER:
        say(
            _(
                "Approved, and the server has accepted the change. The applicant can start reviewing "
                "after pressing “Send” under “Published” at the desk"
            )
        )
        return
    say(_("Approved; the approval is recorded only on this computer"))
    if is_offline:
        say(
            _(
                "Also run cunwu admit with this code on the server and on the computer that receives "
                "bundles. If the county lists keepers, those machines do not accept approvals made elsewhere"
            )
        )
