"""Lists all corrections for supervisors, each with the marks that the red flags on corrections give it.

In this module, a correction's ``flags`` are the keys of its marks, such as "late". A marked correction need
not be on the worklist; see ``flags/corrections/correction_flag``.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal
from itertools import groupby

from generator.audit.flags.corrections.changed_records import CORRECTION_FLAGS
from generator.audit.flags.corrections.correction_cases import correction_cases
from generator.audit.pages.audit_boards import AuditScope
from generator.audit.pages.public_address import public_address
from generator.compare.changes.rows.redaction import redact_text
from generator.compare.corrections.amount_phrases import amount_text, is_amount_unknown
from generator.compare.corrections.correction_phrases import author_text
from generator.compare.corrections.moved_money import moved_money
from generator.compare.corrections.record_corrections import Correction
from generator.compare.corrections.site_change_phrases import auditor_rows
from generator.core.language import _, join_list, join_statements, ngettext, pgettext, translate_message
from generator.core.values.period import Period
from generator.core.values.site import Page
from generator.core.values.site_change import ChangeOfSite
from generator.render.data.village_data import VillageData
from generator.render.feeds.correction_reasons import ACCOUNT
from generator.render.parts.place_names import place_name
from generator.render.renderer import Renderer
from generator.render.village.correction_pages import correction_view
from generator.render.village_summaries import FlaggedCorrection, VillageSummary

CORRECTIONS = "corrections/"
_FIRST_ROWS = 3
ListedCorrection = tuple[VillageSummary, FlaggedCorrection]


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
            source = join_statements(
                filter(None, (*_accounts(correction), view.source, _unpublished(correction)))
            )
            money = moved_money(correction)
            is_counted = not (correction.is_progress or is_amount_unknown(correction, money))
            quarter = Period.holding(correction.since, "quarter")
            page = f"{view.url}{view.fragment}" if view.url else f"{village_data.url}{CORRECTIONS}"
            flagged.append(
                FlaggedCorrection(
                    title=view.title,
                    heading=view.heading,
                    reason=view.reason,
                    sums=view.rows + view.sums,
                    commit=view.commit,
                    flags=flags,
                    source=source,
                    money=str(money) if is_counted else "0",
                    amount=amount_text(correction, money),
                    quarter=quarter.title,
                    quarter_key=quarter.text,
                    page=public_address(page, village_data.config),
                )
            )
    return flagged


def _accounts(correction: Correction) -> Iterator[str]:
    """Yield who made a correction as far as the log proves it, and the reviewer's key that it names."""
    if author := author_text(correction):
        yield _("Publication log: {author}").format(author=author)
    if accounts := redact_text(join_list(ACCOUNT.findall(correction.reviewed))):
        yield _("Reviewer named in the commit: {account}").format(account=accounts)


def _unpublished(correction: Correction) -> str:
    """Return a note for a correction that is not in the publication log yet, else ""."""
    if not correction.is_waiting:
        return ""
    return _(
        "Not yet published when this page was built; "
        "see the publication log for whether it has been published and who made the change"
    )


def by_quarter(villages: Sequence[VillageSummary]) -> list[ListedCorrection]:
    """Return the villages' corrections, the latest quarter first, and the largest amount first within it."""
    listed = [(village, entry) for village in villages for entry in village.details.translated().flagged]
    return sorted(listed, key=lambda pair: (pair[1].quarter_key, abs(Decimal(pair[1].money))), reverse=True)


def _subtotal(entries: Sequence[FlaggedCorrection]) -> str:
    money = sum(abs(Decimal(entry.money)) for entry in entries)
    return ngettext(
        "{count} change in this quarter; known amount: ¥{amount}",
        "{count} changes in this quarter; known amounts: ¥{amount}",
        len(entries),
    ).format(count=len(entries), amount=f"{money:,.2f}")


def corrections_board(
    listed: Sequence[ListedCorrection],
    names: Mapping[str, str],
    renderer: Renderer,
    place: AuditScope,
    site_changes: Sequence[ChangeOfSite] = (),
    *,
    whole: Sequence[ListedCorrection],
) -> Page:
    """Return the audit page of the ``listed`` corrections.

    ``names`` are the townships' names by folder. A quarter may continue on another page, so its subtotal
    comes from the ``whole`` list.
    """
    rules = flag_rules()
    rows = [
        {
            "village": place_name(village),
            "township": names.get(village.township, ""),
            **entry._asdict(),
            "flags": [rules[flag][0] for flag in entry.flags],
        }
        for village, entry in listed
    ]
    subtotals = {
        key: _subtotal([entry for _village, entry in pairs])
        for key, pairs in groupby(whole, lambda pair: pair[1].quarter_key)
    }
    counts = flag_lines(Counter(flag for _village, entry in listed for flag in entry.flags))
    content = renderer.content(
        "audit_corrections.html.j2",
        place.url,
        place=place,
        rules=counts,
        rows=rows,
        subtotals=subtotals,
        site_changes=auditor_rows(site_changes),
    )
    title = pgettext("overview", "Corrections")
    return Page(place.url, f"{place.title}{title}", title, content, section=place.section)


def count_flags(villages: Sequence[VillageSummary]) -> Counter[str]:
    """Return how many corrections have each flag."""
    return Counter(flag for village in villages for entry in village.details.flagged for flag in entry.flags)


def flag_lines(counts: Mapping[str, int]) -> list[tuple[str, str, int]]:
    """Return each flag's title, its rule, and its count."""
    return [(title, rule, counts.get(flag, 0)) for flag, (title, rule) in flag_rules().items()]
