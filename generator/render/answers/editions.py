"""Says which edition of a village's rules is in force.

An edition is one complete text of the rules, such as that of 2026. An item with the cadence "standing" has
such texts, which apply until they are replaced. ``subjects.rules.succession`` puts editions in order.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from generator.core.language import _, join_clauses, ngettext, translate_term
from generator.core.values.answer_rule import AnswerRule
from generator.core.values.period import Period
from generator.core.values.resource import Resource, publishable
from generator.read.documents.edition_titles import mentions_rules
from generator.read.folders.stored_files import record_stem
from generator.render.answers.amendments import (
    amended_rules,
    amendment_remarks,
    edition_amended_by,
    is_effective,
    last_amended,
)
from generator.render.answers.answer import Answer
from generator.render.answers.documents import change_remarks, day_of, head_cell
from generator.render.answers.remarks.doubts import record_doubts
from generator.render.answers.time_spans import begun, source_of
from generator.render.data.village_data import VillageData
from generator.render.parts.number_text import capitalised, day
from generator.subjects.rules.amendment import read_amendment
from generator.subjects.rules.consolidation import AmendedRules
from generator.subjects.rules.edition import RULES, Edition, read_edition, subject_of, title_of
from generator.subjects.rules.succession import (
    earliest,
    has_taken_effect,
    is_draft,
    latest,
    naming_period,
    precedes,
    rules_in_force,
    text_key,
    versions_of,
)

# The name of the answer that opens the page of an edition or an amendment.
LEAD = "summary"


class EditionStatus(NamedTuple):
    """An edition's ``text``, with the ``former`` edition and the ``later`` ones, which may be held back.

    ``rivals`` are the editions that have taken effect and are neither earlier nor later than this one.
    """

    text: Edition
    former: Resource | None
    later: tuple[Resource, ...]
    replaced_by: Resource | None
    is_coming: bool
    # The edition with the amendments that have taken effect.
    amended: AmendedRules
    rivals: tuple[Resource, ...] = ()

    @property
    def resource(self) -> Resource:
        """Return the edition's record."""
        return self.text.resource

    @property
    def is_repealed(self) -> bool:
        """Return whether the edition that follows this one is known to have been adopted."""
        newer = read_edition(self.replaced_by) if self.replaced_by else None
        return newer is not None and newer.records_procedure


def edition_of(village_data: VillageData, resource: Resource) -> EditionStatus | None:
    """Return a record as an edition of rules; None if it is none, or is held back."""
    if resource.item.cadence != "standing":
        return None
    return village_data.once(_edition_status, resource)


def _edition_status(village_data: VillageData, resource: Resource) -> EditionStatus | None:
    if (text := read_edition(resource)) is None:
        return None
    series = _series(village_data, resource)
    effective = [record for record in series if _has_begun(village_data, record)]
    in_force = latest(effective)
    others = [record for record in series if record.path != resource.path]
    before = latest([record for record in others if precedes(record, resource) and not is_draft(record)])
    rivals = tuple(record for record in in_force if record.path != resource.path)
    # ``rivals`` is ``in_force`` without this edition, so it is shorter only if this edition is in force.
    is_in_force = len(rivals) < len(in_force)
    newer = [] if is_in_force else latest([record for record in effective if precedes(resource, record)])
    former = before[0] if len(before) == 1 else None
    later = tuple(record for record in others if _may_follow(record, resource))
    return EditionStatus(
        text,
        former=former,
        later=later,
        replaced_by=next(iter(newer), None),
        is_coming=not _has_begun(village_data, resource),
        amended=amended_rules(village_data, text),
        rivals=rivals if is_in_force else (),
    )


def _series(village_data: VillageData, resource: Resource) -> list[Resource]:
    return village_data.once(_versions, resource)


def _versions(village_data: VillageData, resource: Resource) -> list[Resource]:
    return versions_of(resource, village_data.items[resource.item.name])


def _may_follow(other: Resource, resource: Resource) -> bool:
    """Return whether ``other`` is later, or is held back and may turn out to be later."""
    if other.is_held_back:
        return not precedes(other, resource)
    return precedes(resource, other)


def current_versions(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return a text's version in force, or else the first to come; several if they have no order."""
    return latest(begun(village_data, publishable(_series(village_data, resource))))


def current_editions(village_data: VillageData, item_name: str = RULES) -> list[Resource]:
    """Return the ``current_versions`` of an item's general rules, or else of its first other text."""
    records = village_data.items.get(item_name, ())
    if in_force := rules_in_force(records, village_data.has_come):
        return in_force
    editions = [record for record in records if read_edition(record)]
    if not editions:
        return []
    return current_versions(village_data, min(editions, key=lambda resource: bool(text_key(resource))))


def current_edition(village_data: VillageData, item_name: str = RULES) -> EditionStatus | None:
    """Return the only one of ``current_editions``; None if there are several, or none."""
    current = current_editions(village_data, item_name)
    return edition_of(village_data, current[0]) if len(current) == 1 else None


def neighbouring_editions(edition: EditionStatus) -> tuple[Resource | None, Resource | None]:
    """Return the editions directly before and after ``edition``, where the records show which they are."""
    following = earliest([resource for resource in edition.later if precedes(edition.resource, resource)])
    return edition.former, following[0] if len(following) == 1 else None


def edition_period(village_data: VillageData, resource: Resource) -> Period:
    """Return the year, month or date after which an edition is named."""
    return village_data.once(_naming_period, resource)


def _naming_period(village_data: VillageData, resource: Resource) -> Period:
    return naming_period(resource, _series(village_data, resource))


def edition_name(village_data: VillageData, resource: Resource) -> str:
    """Return 2026年版, or 2026年11月版 where the year has several."""
    period = edition_period(village_data, resource)
    if period.kind == "year":
        return _("the {year} edition").format(year=period.start.year)
    return _("the {period} edition").format(period=period.title)


def edition_note(village_data: VillageData, resource: Resource) -> str:
    """Return that rules are replaced, yet to come or amended; "" for any other record."""
    edition = edition_of(village_data, resource)
    is_amended = edition is not None and bool(edition.amended.amendments)
    return force_note(village_data, resource) or (_("Since amended") if is_amended else "")


def force_note(village_data: VillageData, resource: Resource) -> str:
    """Return that an edition or an amendment is replaced or yet to come; "" for any other record."""
    if amendment := read_amendment(resource):
        if not is_effective(village_data, amendment):
            return _("Not yet in force")
        amended = edition_amended_by(village_data, amendment)
        return force_note(village_data, amended.resource) if amended else ""
    edition = edition_of(village_data, resource)
    if edition and edition.replaced_by:
        return _("No longer in use") if edition.is_repealed else _("A newer edition exists")
    return _("Not yet in force") if edition and edition.is_coming else ""


def may_be_quoted(village_data: VillageData, edition: EditionStatus) -> bool:
    """Return whether an edition's articles, as amended, are known to be those that apply."""
    if edition.rivals or edition.amended.unapplied or edition.text.has_statuses:
        return False
    return not force_note(village_data, edition.resource)


def rules_statement(village_data: VillageData) -> Answer | None:
    """Return which edition of the rules is in force, with its short form; None if no edition is public."""
    current = current_editions(village_data)
    edition = edition_of(village_data, current[0]) if current else None
    if edition is None:
        return None
    answer = edition_answer(village_data, edition)
    if len(current) > 1:
        count = ngettext("{count} edition", "{count} editions", len(current)).format(count=len(current))
        dateline = _("The records do not show which is later")
        return answer._replace(
            headline=count, dateline=dateline, url=village_data.item_url(RULES), remarks=()
        )
    resource = edition.resource
    headline = edition.text.title if subject_of(resource) else capitalised(_sized(village_data, edition))
    dateline = last_amended(edition.amended) or _since(village_data, resource)
    return answer._replace(headline=headline, dateline=dateline)


def edition_answer(village_data: VillageData, edition: EditionStatus) -> Answer:
    """Return the lead of an edition; only one that is not replaced answers everyday questions."""
    resource, item = edition.resource, edition.resource.item
    rules = translate_term(item.title)
    if item.name == RULES and village_data.village.kind == "community":
        rules = _("Residents' covenant")
    has_own_title = bool(text_key(resource))
    if has_own_title:
        rules = edition.text.title or rules
    asked = next((rule.asked for rule in item.answers if rule.name == LEAD), ())
    if edition.replaced_by:
        question = _("Previous edition")
        asked = ()
        wording = _("{rules}: {edition} was followed by {newer}.")
        if edition.is_repealed:
            wording = _("{rules}: {edition} is no longer in force; see {newer}.")
        sentence = wording.format(
            edition=edition_name(village_data, resource),
            rules=rules,
            newer=edition_name(village_data, edition.replaced_by),
        )
    else:
        question = rules
        wording = _("{rules}: {edition}.")
        is_last_text = not edition.rivals and not _later_texts(village_data, resource)
        if is_last_text and _is_surely_in_force(edition):
            question = _("{rules} in force").format(rules=rules)
            wording = _("{rules}: the text in force is {edition}.")
        elif is_last_text and not (edition.later or edition.is_coming or has_own_title):
            wording = _("{rules}: the latest published text is {edition}.")
        facts = edition_facts(village_data, edition)
        sentence = wording.format(rules=rules, edition=facts)
    remarks: tuple[str, ...] = ()
    if not edition.replaced_by:
        remarks = (
            *record_doubts(resource),
            *_remarks(village_data, edition),
            force_note(village_data, resource),
        )
    return Answer(
        item=item.name,
        name=LEAD,
        asked=(question, *asked),
        sentence=sentence,
        span=resource.period.title,
        start=resource.period.start,
        end=resource.period.end,
        source=source_of(village_data, resource),
        url=village_data.resource_url(resource),
    ).noting(remarks)


def edition_facts(village_data: VillageData, edition: EditionStatus) -> str:
    """Return the name of an edition, with its number of articles and its dates if the texts give them."""
    facts = (
        _sized(village_data, edition),
        _since(village_data, edition.resource),
        last_amended(edition.amended),
    )
    return join_clauses(filter(None, facts))


def _is_surely_in_force(edition: EditionStatus) -> bool:
    """Return whether an edition may be called current."""
    if edition.is_coming or not edition.text.records_procedure:
        return False
    return not any(resource.is_held_back for resource in edition.later)


def _later_texts(village_data: VillageData, resource: Resource) -> list[Resource]:
    """Return the later texts with another title. No field says whether they replace ``resource``."""
    records = village_data.items[resource.item.name]
    later = (record for record in records if precedes(resource, record) and _has_begun(village_data, record))
    return [record for record in later if _may_replace(record, resource)]


def _may_replace(other: Resource, resource: Resource) -> bool:
    """Return whether ``other`` is another text that is filed like ``resource``, or named after the rules."""
    subject = subject_of(resource)
    if subject_of(other) == subject:
        return False
    # A file that is named only for its subject, such as ferry.yml, does not choose its slug.
    are_dated_by_name = record_stem(other.path) and record_stem(resource.path)
    if are_dated_by_name and other.slug == resource.slug:
        return True
    return not subject and mentions_rules(title_of(other))


def _has_begun(village_data: VillageData, resource: Resource) -> bool:
    return has_taken_effect(resource, village_data.has_come)


def _sized(village_data: VillageData, edition: EditionStatus) -> str:
    # For example, "the 2026 edition (12 articles)".
    name = edition_name(village_data, edition.resource)
    count = edition.amended.article_count
    if count is None:
        return name
    return ngettext("{edition} ({count} article)", "{edition} ({count} articles)", count).format(
        edition=name, count=count
    )


def predates_edition(village_data: VillageData, text: Edition, stated: date) -> bool:
    """Return whether a ``stated`` date is too early to apply to this edition's text.

    An amended text often keeps the dates of its first edition.
    """
    resource = text.resource
    amendment = text.amendment
    if amendment and stated < amendment.day:
        return True
    earlier = (record for record in _series(village_data, resource) if precedes(record, resource))
    return any(stated <= _start_of(resource) for resource in earlier if not is_draft(resource))


def _start_of(resource: Resource) -> date:
    text = read_edition(resource)
    return text.effective_from if text and text.effective_from else day_of(resource)


def is_dated_by_amendment(resource: Resource) -> bool:
    """Return whether a record is an edition whose date of adoption is that of its latest amendment."""
    text = read_edition(resource)
    amendment = text.amendment if text else None
    return amendment is not None and amendment.is_exact and amendment.day == day_of(resource)


def with_amendment_named(resource: Resource, rule: AnswerRule) -> AnswerRule:
    """Return the schema's answer on adoption, reworded for an amendment; any other answer as it is."""
    if rule.name != "adopted" or not is_dated_by_amendment(resource):
        return rule
    placeholders = {role: f"{{{resource.item.schema.name_of(role)}}}" for role in ("lead", "date")}
    first, *further = rule.sentences
    first = first._replace(say=_("{lead} was amended on {date}.").format(**placeholders))
    return rule._replace(sentences=(first, *further))


def adoption_words(resource: Resource) -> str:
    """Return a dated edition's date, worded as an amendment if the text calls it one."""
    wording = _("amended on {day}") if is_dated_by_amendment(resource) else _("adopted on {day}")
    return wording.format(day=day(day_of(resource)))


def _since(village_data: VillageData, resource: Resource) -> str:
    text = read_edition(resource)
    if text is None:
        return ""
    if text.is_draft:
        return _("draft")
    start = text.effective_from
    stated = start or text.adopted_on
    if not stated or predates_edition(village_data, text, stated):
        return ""
    return _("effective from {day}").format(day=day(start)) if start else adoption_words(resource)


def _remarks(village_data: VillageData, edition: EditionStatus) -> Iterator[str]:
    yield from change_remarks(village_data, edition.resource)
    yield from amendment_remarks(village_data, edition.amended)
    if edition.rivals:
        yield _("There is another edition, and the records do not show which is later.")
    for later in edition.later:
        state = (
            _("Awaiting correction")
            if later.is_held_back
            else _since(village_data, later) or _("Not yet in force")
        )
        yield _("There is also {edition} ({state}).").format(
            edition=edition_name(village_data, later), state=state
        )
    for other in _later_texts(village_data, edition.resource)[-1:]:
        yield _("There is also a later text, “{title}”.").format(
            title=head_cell(other, "lead") or other.title
        )
