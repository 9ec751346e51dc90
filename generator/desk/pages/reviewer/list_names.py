"""Says whether the lines of a register put a list's names on the site.

The register is the village's publications.csv. A list of persons is "on display" between the first and the
last day of the posting that its line records.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from generator.core.language import _
from generator.core.values.batch_name import BatchKind
from generator.core.values.item import DisclosureItem
from generator.core.values.resource import Publication, postings_of


def display_of(lines: Sequence[Publication], today: date) -> Publication | None:
    """Return the one of a record's ``lines`` by which it is on display today, or else will be next."""
    starts = sorted(line.posted_from for line in lines if line.posted_from and line.posted_from > today)
    for day in (today, *starts):
        for line in postings_of(lines, day)[-1:]:
            if line.posted_to is not None and day <= line.posted_to:
                return line
    return None


def names_text(item: DisclosureItem, slug: str, lines: Sequence[Publication], today: date) -> str:
    """Return how long the site shows a list's names; "" where the posting makes no difference."""
    if item.pays_in_batches and item.batch_of(slug).kind is BatchKind.RECOVERED:
        return _("This money was taken back. Only its total is published.")
    if item.withholds(slug):
        return _("Only totals are published for this scheme.")
    if not item.is_private or item.name_display.during == item.name_display.after:
        return ""
    line = display_of(lines, today)
    if line is None:
        return (
            _("The site shows no names.")
            if item.name_display.after == "totals"
            else _("The site shows only masked names.")
        )
    names = _("names") if item.name_display.during == "full" else _("masked names")
    text = _("The site shows {names} until {last}.")
    if line.posted_from is not None and line.posted_from > today:
        text = _("The site shows {names} from {first} until {last}.")
    return text.format(names=names, first=line.posted_from, last=line.posted_to)
