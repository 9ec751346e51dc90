"""Finds the column by which the rows of one table belong to several villages."""

from __future__ import annotations

from generator.importer.recognise.columns.column_plan import BlockDraft
from generator.importer.recognise.columns.heading_hints import OF_OTHERS
from generator.messages import _

# A column of the county or the township names offices, which keep no such table.
_KINDS = ("village", "community")


def village_column(draft: BlockDraft) -> int | None:
    """Return the column that gives each row its village; ask about other villages' names that may not."""
    directory, own, vocabulary = draft.setting.directory, draft.setting.village, draft.vocabulary
    if directory is None:
        return None
    # 村组 is read as the group, and 单位 as the unit, until their cells say more.
    group, measure = draft.in_role("group"), draft.in_role("measure")
    homes = [
        label for label in draft.labels if vocabulary.personal_kind(label.upper, label.lower) == "address"
    ]
    homes = [
        label
        for label in homes
        if draft.is_of_payments and not vocabulary.is_left_out(label.upper, label.lower)
    ]
    for label in (*draft.unplaced, *filter(None, (group, measure)), *homes):
        if OF_OTHERS.search(label.text) or vocabulary.is_unshown(label.upper, label.lower):
            continue
        named = {
            text: [village for village in directory.villages_called(text) if village.kind in _KINDS]
            for text in set(draft.cells.texts(label).values())
        }
        if not any(named.values()):
            continue
        has_own = any(own in found for found in named.values())
        has_others = any(found and own not in found for found in named.values())
        are_villages = all(found or directory.is_like_village(text) for text, found in named.items())
        is_headed = "村" in label.text or "社区" in label.text
        may_route = are_villages and label not in homes and (own is None or has_own)
        if may_route and (is_headed or draft.is_of_payments):
            if has_others or not all(named.values()):
                if label != group:
                    draft.release(label)
                return label.column
            if label != group:
                draft.leave(label, _("各行都是本村"))
        elif has_others and own is not None and (are_villages or draft.is_of_payments):
            if label in draft.unplaced:
                draft.ask("sheet-column-matters", label, holds=_("别的村的村名"))
            elif not vocabulary.is_confirmed(label.upper, label.lower):
                draft.say("sheet-column-matters", label, holds=_("别的村的村名"))
    return None
