"""What a record's page says when its table is withheld, or its balance has followed a correction."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from generator.check.arithmetic.continuity import left_behind
from generator.compare.corrections.correction_kinds import CorrectionKind
from generator.core.language import _, join_list, translate_term
from generator.core.values.finding import Finding
from generator.core.values.resource import Resource
from generator.render.answers.remarks.caveats import conflicting_sum
from generator.render.data.village_data import VillageData
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import day
from generator.render.village.correction_pages import corrections_url
from generator.render.village.withdrawn_records import predecessors, withdrawal_anchor


class HeldBackNotice(NamedTuple):
    """Why a table is held back: which version, since when, and each finding as (place, message, hint)."""

    version: str
    since: str
    findings: tuple[tuple[str, str, str], ...]


def held_back_notice(village_data: VillageData, resource: Resource) -> HeldBackNotice:
    """Return the notice of a withheld table; one that was shown is dated by its withdrawal."""
    version = village_data.versions.of(resource.path)
    days = [
        correction.day
        for correction in village_data.corrections.of(resource.path)
        if correction.kind == CorrectionKind.REMOVED
    ]
    since = max(days, default=version.day if version else None)
    return HeldBackNotice(
        version=version.commit if version else "",
        since=day(since) if since else "",
        findings=tuple(map(_held_line, resource.errors)),
    )


def _held_line(finding: Finding) -> tuple[str, str, str]:
    # These findings concern a list of persons and its commitment, the public file with its hash.
    if finding.code.startswith("seal-"):
        return (
            "",
            _(
                "The list does not match the record made when it was posted, "
                "and will not be shown until this is resolved."
            ),
            "",
        )
    where = []
    if finding.place.line is not None:
        where.append(_("row {line}").format(line=finding.place.line))
    if finding.place.column:
        where.append(_("“{column}”").format(column=translate_term(finding.place.column)))
    return " ".join(where), *finding.translated()


def followed_link(village_data: VillageData, resource: Resource) -> ListLink | None:
    """Return the link from a recalculated balance to the correction that changed it."""
    causes = village_data.followed.get(resource.path)
    if not causes or resource.is_held_back:
        return None
    # Figures that no longer agree with the other tables have not followed every correction.
    if left_behind(resource) or conflicting_sum(resource):
        return None
    corrected = [cause.record for cause in causes if cause.record]
    withdrawn = [cause.period for cause in causes if not cause.record]
    url = corrections_url(village_data)
    if len(causes) == len(corrected) == 1:
        url = f"{village_data.resource_url(corrected[0])}#corrections"
    if not corrected:
        wording = _("This balance was recalculated after accounts for {withdrawn} were withdrawn")
    elif withdrawn:
        wording = _(
            "This balance was recalculated after {period} was corrected "
            "and accounts for {withdrawn} were withdrawn"
        )
    elif corrected[0].item.name == resource.item.name:
        wording = _("This balance was recalculated after {period} was corrected")
    else:
        wording = _("These figures were recalculated after {period} was corrected")
    text = wording.format(
        period=join_list(record.period.title for record in corrected),
        withdrawn=join_list(period.title for period in withdrawn),
    )
    return ListLink(text, "", None, url)


def predecessor_links(village_data: VillageData, resource: Resource) -> Iterator[ListLink]:
    """Yield a line for each withdrawn record whose place this record took, leading to the difference."""
    for correction in predecessors(village_data, resource.path):
        text = _("A similar record, “{title}”, was published and then withdrawn. See the differences").format(
            title=correction.subject.title
        )
        yield ListLink(text, "", None, f"{corrections_url(village_data)}#{withdrawal_anchor(correction)}")
