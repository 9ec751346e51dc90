"""Finds and masks the text that a page can omit: names that are linked to a fact, and personal details.

Such text is refused when it is new, because git would never forget it, and masked when it is stored already.
``offices`` are the public phone numbers and e-mail addresses, as ``office_lines`` returns them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from itertools import chain

from generator.privacy.detectors.analyse_text import every_name
from generator.privacy.detectors.contact_details import contact_hits, may_hold_contact
from generator.privacy.detectors.fact_words import may_state_facts
from generator.privacy.detectors.named_facts import Cells, cells_with_facts, named_hits
from generator.privacy.detectors.personal_details import detail_hits, may_hold_detail
from generator.privacy.detectors.placeholders import name_placeholder, text_placeholder
from generator.privacy.leaks import NAMED_KINDS, Match

# Whether the county lets a kind appear in a column of one file.
IsAllowed = Callable[[str, str], bool]
NO_OFFICES: frozenset[str] = frozenset()


def nothing_allowed(_column: str, _kind: str) -> bool:
    """Return False: the county has made no exception."""
    return False


def may_need_mask(text: str) -> bool:
    """Return whether anything may have to be masked in a text, or in a row or file that contains it."""
    return may_state_facts(text) or may_hold_contact(text) or may_hold_detail(text)


def possible_hits(cells: Cells, offices: frozenset[str] = NO_OFFICES) -> list[tuple[int, Match]]:
    """Return what must be masked in a row of (heading, text), each hit with the index of its cell.

    A hit without a mask may be a name or ordinary words. The hits are in reading order, and never overlap.
    """
    hits = named_hits(cells)
    if may_hold_contact("\n".join(chain.from_iterable(cells))):
        for index, (heading, text) in enumerate(cells):
            if contacts := contact_hits(text, heading, offices):
                mask = text_placeholder(text)
                hits += [(index, hit._replace(mask=mask)) for hit in contacts]
    for index, hit in detail_hits(cells):
        hits.append((index, hit._replace(mask=text_placeholder(cells[index][1]))))
    if len(hits) < 2:
        return hits
    disjoint: list[tuple[int, Match]] = []
    for index, hit in sorted(hits, key=lambda pair: (pair[0], pair[1].start, -pair[1].end)):
        if not disjoint or disjoint[-1][0] != index or disjoint[-1][1].end <= hit.start:
            disjoint.append((index, hit))
    return disjoint


def maskable_hits(cells: Cells, offices: frozenset[str] = NO_OFFICES) -> list[tuple[int, Match]]:
    """Return those of the ``possible_hits`` that are certain."""
    return [(index, hit) for index, hit in possible_hits(cells, offices) if hit.mask]


def masked_cells(
    cells: Cells, is_allowed: IsAllowed = nothing_allowed, offices: frozenset[str] = NO_OFFICES
) -> list[str]:
    """Return the texts of a row with their hits masked, except those that ``is_allowed`` in their column."""
    by_cell: dict[int, list[Match]] = {}
    for index, hit in maskable_hits(cells, offices):
        if not is_allowed(cells[index][0], hit.kind):
            by_cell.setdefault(index, []).append(hit)
    return [with_masks(text, by_cell.get(index, ())) for index, (_heading, text) in enumerate(cells)]


def masked_text(text: str, offices: frozenset[str] = NO_OFFICES) -> str:
    """Return a text that is not part of a row, such as a reason, with its hits masked."""
    return masked_cells([("", text)], offices=offices)[0]


def with_masks(text: str, hits: Iterable[Match]) -> str:
    """Return a text in which the mask of each of the ``hits``, in reading order, replaces what it found."""
    parts = []
    end = 0
    for hit in hits:
        parts += [text[end : hit.start], hit.mask]
        end = hit.end
    return "".join(parts) + text[end:]


def without_any_name(text: str) -> str:
    """Return a text with every name masked. In a reason about a list, any name reveals who is listed."""
    for start, end in reversed(every_name(text)):
        text = text[:start] + name_placeholder(text[start:end]) + text[end:]
    return text


def revealing_cells(cells: Cells) -> set[int]:
    """Return the cells of a row that hold a personal detail, or either half of a name with a fact."""
    named = {index for index, hit in named_hits(cells) if hit.kind in NAMED_KINDS}
    revealing = {index for index, _hit in detail_hits(cells)}
    if named:
        revealing |= named | cells_with_facts(cells)
    return revealing
