"""Distinguishes replacing a contractor or other counterparty from fixing a typo in its name."""

from __future__ import annotations

from generator.check.cross_checks.newest_rows import NO_PARTY
from generator.check.cross_checks.sameness import Sameness, sameness
from generator.check.phrases.wording import party_of
from generator.compare.changes.rows.masked_words import MASK
from generator.compare.changes.rows.table_diff import CellChange

# The columns that name a counterparty: builder, winning bidder, contractor, donor and so on. They are
# recognised by heading, because giving them a role in the schemas would be logged as a correction in every
# county.
PARTIES = frozenset(("施工单位", "中选单位", "承包方", "承接单位", "承接机构", "执行单位", "捐赠方", "对方"))
# Names for the village itself, when it does the work without a contractor.
_VILLAGE_ITSELF = ("自建", "村集体", "村委会")


def is_other_party(cell: CellChange) -> bool:
    """Return whether a counterparty was replaced or removed; fixing or masking its name does not count.

    Nor does filling in a cell that named no party before, or changing a cell that is hidden.
    """
    if cell.column not in PARTIES or not cell.before or cell.is_hidden:
        return False
    # ``NO_PARTY`` matches the words that clerks write in place of a counterparty's name.
    named_no_party = cell.before not in _VILLAGE_ITSELF and NO_PARTY.fullmatch(party_of(cell.before))
    is_masked = len(MASK.findall(cell.after)) > len(MASK.findall(cell.before))
    return not (named_no_party or is_masked) and sameness(cell.before, cell.after) == Sameness.OTHER
