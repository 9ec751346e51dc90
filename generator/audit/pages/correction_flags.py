"""Lists all corrections for supervisors, each with the marks that the red flags on corrections give it."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS
from generator.audit.flags.corrections.correction_cases import correction_cases
from generator.audit.pages.audit_boards import AuditScope
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.corrections.correction_phrases import author_text
from generator.compare.corrections.record_corrections import Correction
from generator.compare.corrections.site_change_phrases import auditor_rows
from generator.core.language import _, pgettext, translate_message
from generator.core.values.site import Page
from generator.core.values.site_change import SiteChange
from generator.render.data.village_data import VillageData
from generator.render.feeds.correction_reasons import ACCOUNT
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.village.correction_pages import correction_view
from generator.render.village_summaries import FlaggedCorrection, VillageSummary

CORRECTIONS = "corrections/"
_FIRST_ROWS = 3


def flag_rules() -> dict[str, tuple[str, str]]:
    """Return the title and the rule of each flag; a rule is worded as a question, not a verdict."""
    return {
        kind.key: (translate_message(kind.title), translate_message(kind.question))
        for kind in CORRECTION_FLAGS
    }


def correction_facts(village_data: VillageData, *, is_complete: bool = False) -> list[FlaggedCorrection]:
    """Return a village's corrections that have a flag; if ``is_complete``, the others too."""
    flagged = []
    online = {} if village_data.config.settings.requires_register else village_data.corrections.logged
    for case in correction_cases(
        village_data.corrections.for_auditors, village_data.checked_village.obligations, online
    ):
        correction = case.correction
        flags = [kind.key for kind in CORRECTION_FLAGS if kind().marks(case)]
        if flags or is_complete:
            view = correction_view(village_data, correction, _FIRST_ROWS)
            source = _("; ").join(
                filter(None, (*_accounts(correction), view.source, _unpublished(correction)))
            )
            flagged.append(
                FlaggedCorrection(
                    view.title, view.heading, view.reason, view.rows + view.sums, view.commit, flags, source
                )
            )
    return flagged


def _accounts(correction: Correction) -> Iterator[str]:
    """Yield who made a correction as far as the log proves it, and the reviewer's key that it names."""
    if author := author_text(correction):
        yield _("Publication log: {author}").format(author=author)
    if accounts := redact_text(_(", ").join(ACCOUNT.findall(correction.reviewed))):
        yield _("Reviewer named in the commit: {account}").format(account=accounts)


def _unpublished(correction: Correction) -> str:
    """Return a note for a correction that is not in the publication log yet, else ""."""
    return (
        _(
            "Not yet published when this page was built; "
            "see the publication log for whether it has been published and who made the change"
        )
        if correction.is_waiting
        else ""
    )


def corrections_board(
    villages: Sequence[VillageSummary],
    names: Mapping[str, str],
    renderer: Renderer,
    place: AuditScope,
    site_changes: Sequence[SiteChange] = (),
) -> Page:
    """Return the audit page of corrections; villages are ordered by folder and never ranked.

    ``names`` are the townships' names by folder.
    """
    rules = flag_rules()
    rows = [
        {
            "village": place_name(village),
            "township": names.get(village.township, ""),
            **entry._asdict(),
            "flags": [rules[flag][0] for flag in entry.flags],
        }
        for village in villages
        for entry in village.details.translated().flagged
    ]
    counts = flag_counts(villages)
    content = renderer.content(
        "audit_corrections.html.j2",
        place.url,
        place=place,
        rules=counts,
        rows=rows,
        site_changes=auditor_rows(site_changes),
    )
    title = pgettext("overview", "Corrections")
    return Page(place.url, f"{place.title}{title}", title, content, section=place.section)


def flag_counts(villages: Sequence[VillageSummary]) -> list[tuple[str, str, int]]:
    """Return each flag's title, its rule, and how many corrections have it."""
    return flag_lines(count_flags(villages))


def count_flags(villages: Sequence[VillageSummary]) -> Counter[str]:
    """Return how many corrections have each flag."""
    return Counter(flag for village in villages for entry in village.details.flagged for flag in entry.flags)


def flag_lines(counts: Mapping[str, int]) -> list[tuple[str, str, int]]:
    """Return each flag's title, its rule, and its count."""
    return [(title, rule, counts.get(flag, 0)) for flag, (title, rule) in flag_rules().items()]
