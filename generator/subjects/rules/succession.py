"""Orders the editions of a village's rules, and decides which one is in force.

The order is partial: two editions whose dates and periods do not tell them apart have no order. Neither a
slug nor the order of the given records ever decides.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from datetime import date

from generator.core.values.per_village import per_village
from generator.core.values.period import Period
from generator.core.values.resource import Resource
from generator.read.documents.edition_titles import subject_in
from generator.subjects.rules.edition import (
    RULES,
    adoption_date,
    amendment_of,
    is_amendment,
    read_edition,
    start_date,
    subject_of,
    title_of,
)

HasCome = Callable[[date], bool]


def rules_in_force(records: Iterable[Resource], has_come: HasCome) -> list[Resource]:
    """Return the latest edition of a village's general rules that has taken effect.

    ``records`` may be of any items. The list is empty if no edition has taken effect, and has several if
    nothing decides between them. Drafts, held-back records and other texts, such as a charter, are ignored.
    """
    general = (record for record in records if record.item.name == RULES and not subject_of(record))
    return latest([resource for resource in general if has_taken_effect(resource, has_come)])


def has_taken_effect(resource: Resource, has_come: HasCome) -> bool:
    """Return whether a record is a public edition that is not a draft, and whose first date has come."""
    text = read_edition(resource)
    return text is not None and not text.is_draft and has_come(text.earliest_start)


def is_draft(resource: Resource) -> bool:
    """Return whether a record is a public draft of rules."""
    text = read_edition(resource)
    return text is not None and text.is_draft


def text_key(resource: Resource) -> str:
    """Return what the versions of one text share: the subject of village rules, or another record's slug."""
    return subject_of(resource) if resource.item.name == RULES else resource.slug


def versions_of(resource: Resource, records: Iterable[Resource]) -> list[Resource]:
    """Return those of an item's ``records`` that are versions of the same text as ``resource``."""
    if is_amendment(resource) and not resource.is_held_back:
        return [resource]
    key = text_key(resource)
    return [record for record in records if _is_version(record, key, resource.slug)]


def _is_version(record: Resource, key: str, slug: str) -> bool:
    if record.item.name != RULES or not record.is_held_back:
        return text_key(record) == key
    if is_amendment(record):
        return False
    if title := title_of(record):
        return subject_in(title, record.village.name) == key
    # The error may be that the file cannot be read, and then only its name connects it with a text.
    return record.slug == slug


@per_village
def dated_to(resource: Resource) -> Period:
    """Return the date of an edition's latest adoption or amendment, or else the period of its file.

    The result is a month or a year if the text states no more than that.
    """
    adopted = adoption_date(resource)
    amendment = amendment_of(resource)
    if adopted and (amendment is None or amendment.day <= adopted):
        return Period.holding(adopted, "day")
    if amendment is None or _includes(amendment.period, resource.period):
        return resource.period
    return amendment.period


def _includes(whole: Period, part: Period) -> bool:
    return whole.start <= part.start and part.end <= whole.end


def precedes(earlier: Resource, later: Resource) -> bool:
    """Return whether the records show that ``earlier`` came before ``later``."""
    if earlier.item.name != RULES:
        return earlier.period < later.period
    return _edition_precedes(earlier, dated_to(earlier), later, dated_to(later))


def _edition_precedes(earlier: Resource, first: Period, later: Resource, second: Period) -> bool:
    """Return whether the edition ``earlier``, dated to ``first``, precedes ``later``, dated to ``second``."""
    if earlier is later:
        return False
    if not first.overlaps(second):
        return first.end < second.start
    if not earlier.period.overlaps(later.period):
        return earlier.period.end < later.period.start
    if first.kind == second.kind == "day":
        # Two texts that were adopted on one date need not replace each other, whenever they take effect.
        return False
    first_start = start_date(earlier)
    second_start = start_date(later)
    return bool(first_start and second_start and first_start < second_start)


def latest(versions: Sequence[Resource]) -> list[Resource]:
    """Return the ``versions`` that no other one follows: one, or several that have no order.

    The records of other items than village rules have the package's order, in which they must be given.
    """
    if versions and versions[0].item.name != RULES:
        return [versions[-1]]
    dated = [(version, dated_to(version)) for version in versions]
    last = [
        resource
        for resource, period in dated
        if not any(_edition_precedes(resource, period, *other) for other in dated)
    ]
    # Dates and periods can contradict each other in a circle, and then they decide nothing.
    return last or list(versions)


def earliest(versions: Sequence[Resource]) -> list[Resource]:
    """Return the ``versions`` that follow no other one."""
    return [version for version in versions if not any(precedes(other, version) for other in versions)]


def naming_period(resource: Resource, versions: Iterable[Resource]) -> Period:
    """Return the year, month or date after which an edition is named.

    This is the year of its file, unless that would confuse it with another of the ``versions``.
    """
    others = [version for version in versions if version.path != resource.path and not is_draft(version)]
    names = _possible_names(resource)
    for index, name in enumerate(names):
        if not any(_confuses(resource, name, other, _possible_names(other)[index]) for other in others):
            return name
    return resource.period


def _possible_names(resource: Resource) -> list[Period]:
    """Return the periods after which an edition could be named, the most familiar first."""
    names = [Period.holding(resource.period.start, "year")]
    dated = dated_to(resource)
    for kind in ("year", "month", "day"):
        name = Period.holding(dated.start, kind)
        names.append(name if _includes(name, dated) else dated)
    return names


def _confuses(resource: Resource, name: Period, other: Resource, other_name: Period) -> bool:
    """Return whether two editions' names are equal, or suggest the reverse of their order."""
    if name.end < other_name.start:
        return precedes(other, resource)
    if other_name.end < name.start:
        return precedes(resource, other)
    return name == other_name
