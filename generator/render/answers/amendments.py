"""Says how an edition of rules was amended, and what an amendment changes.

An edition is one complete text of a village's rules. An amendment is a separate record that changes some of
its articles.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterator, Sequence
from itertools import accumulate

from generator.core.language import _, join_clauses, with_label, with_qualifier
from generator.core.values.resource import Resource, only_held_back
from generator.read.documents.amendments.change_marks import KeyRole
from generator.render.answers.answer import Doubt
from generator.render.answers.remarks.doubts import record_doubts
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import capitalised, day
from generator.subjects.rules.amended_edition import amended_edition
from generator.subjects.rules.amendment import AmendingText, amendment_period
from generator.subjects.rules.article import citations
from generator.subjects.rules.consolidation import (
    AmendedRules,
    ArticleStep,
    amend,
    amendments_to,
    with_amendment,
)
from generator.subjects.rules.edition import Edition, is_amendment, read_edition, start_date
from generator.subjects.rules.succession import dated_to


def amended_rules(village_data: VillageData, edition: Edition) -> AmendedRules:
    """Return an edition with the amendments that have taken effect."""
    amendments = all_amendments(village_data, edition.resource)
    return amend(edition, [amendment for amendment in amendments if is_effective(village_data, amendment)])


def rules_before(rules: AmendedRules, successor: Resource) -> AmendedRules:
    """Return ``rules`` without the amendments that had not taken effect when ``successor`` replaced them."""
    replaced_on = start_date(successor) or dated_to(successor).end
    amendments = [amendment for amendment in rules.amendments if amendment.text.earliest_start < replaced_on]
    return amend(rules.edition, amendments)


def all_amendments(village_data: VillageData, edition: Resource) -> Sequence[AmendingText]:
    """Return the public amendments of an edition, including drafts and those that are yet to take effect."""
    return village_data.once(_all_amendments, edition)


def _all_amendments(village_data: VillageData, edition: Resource) -> Sequence[AmendingText]:
    return amendments_to(edition, village_data.items[edition.item.name])


def is_effective(village_data: VillageData, amendment: AmendingText) -> bool:
    """Return whether an amendment was adopted, and its first date has come."""
    return not amendment.text.is_draft and village_data.has_come(amendment.text.earliest_start)


def edition_amended_by(village_data: VillageData, amendment: AmendingText) -> Edition | None:
    """Return the public edition that an amendment changes, if there is one."""
    resource = amendment.resource
    target = amended_edition(resource, village_data.items[resource.item.name])
    return read_edition(target) if target else None


def cited_steps(
    village_data: VillageData, amendment: AmendingText, edition: Edition
) -> list[tuple[str, ArticleStep]]:
    """Return what an amendment does, or would do, to each article, with the article's citation."""
    stages = village_data.once(_stages, edition.resource)
    index = bisect_left(stages, amendment.order, lo=1, key=lambda rules: rules.amendments[-1].order)
    articles = with_amendment(stages[index - 1], amendment).articles
    names = citations([entry.article for entry in articles])
    return [
        (name, step)
        for name, entry in zip(names, articles, strict=True)
        for step in entry.steps
        if step.amendment is amendment
    ]


def _stages(village_data: VillageData, resource: Resource) -> list[AmendedRules]:
    """Return an edition as it was adopted, and after each amendment that is not a draft."""
    edition = read_edition(resource)
    assert edition is not None
    adopted = [other for other in all_amendments(village_data, resource) if not other.text.is_draft]
    return list(accumulate(adopted, with_amendment, initial=amend(edition, ())))


def action_mark(action: KeyRole) -> str:
    """Return the word that marks an article that was changed by ``action``."""
    if action is KeyRole.ADD:
        return _("Added")
    return _("Repealed") if action is KeyRole.REPEAL else _("Amended")


def amendment_name(amendment: AmendingText) -> str:
    """Return an amendment's name by its date. The title is not used, because it may name a person."""
    period = amendment_period(amendment)
    when = day(period.start) if period.kind == "day" else period.title
    wording = _("the draft amendment of {when}") if amendment.text.is_draft else _("the amendment of {when}")
    return wording.format(when=when)


def amendment_facts(amendment: AmendingText) -> str:
    """Return an amendment's name, with its effective date if that is another."""
    start = amendment.text.effective_from
    name = amendment_name(amendment)
    if start is None or start == amendment_period(amendment).start:
        return name
    return with_qualifier(name, _("effective from {day}").format(day=day(start)))


def last_amended(rules: AmendedRules) -> str:
    """Return when an edition was last amended; "" if it never was."""
    if not rules.amendments:
        return ""
    period = amendment_period(rules.amendments[-1])
    if period.kind == "day":
        return _("amended on {day}").format(day=day(period.start))
    return _("amended in {period}").format(period=period.title)


def amendment_remarks(village_data: VillageData, rules: AmendedRules) -> Iterator[str]:
    """Yield the doubts about an edition's amendments, and a remark on each that its articles lack."""
    edition = rules.edition.resource
    for amendment in rules.amendments:
        for doubt in record_doubts(amendment.resource):
            yield Doubt(with_label(capitalised(amendment_name(amendment)), doubt))
    if rules.unapplied:
        names = join_clauses(map(amendment_name, rules.unapplied))
        yield _("Read the articles together with {amendments}, which may change them.").format(
            amendments=names
        )
    for amendment in all_amendments(village_data, edition):
        if not is_effective(village_data, amendment):
            yield _("Not yet in force: {amendment}.").format(amendment=amendment_facts(amendment))
    records = village_data.items[edition.item.name]
    held = filter(is_amendment, only_held_back(records))
    if any(amended_edition(record, records) in (edition, None) for record in held):
        yield _("An amendment is awaiting correction, and is not included.")
