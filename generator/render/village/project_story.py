"""What opens a project's page: photographs, paid and unpaid, whose money, and who does the work.

A project is a "thing" (see ``thing_finder``). Its ``rule`` names the columns of the contract price (``of``),
the final price (``final``) and the amount paid (``done``).
"""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import NamedTuple

from generator.check.cross_checks.meetings import Result
from generator.core.language import _, join_clauses, translate_term
from generator.core.values.table import ZERO
from generator.render.answers.answer import AnswerLine
from generator.render.answers.project_funding import Funding, current_projects, funding_of
from generator.render.answers.village_answers import thing_answer
from generator.render.data.lookups.thing_finder import Thing, ThingId
from generator.render.data.lookups.thing_states import is_finished, is_under_way, state_of
from generator.render.data.village_data import VillageData
from generator.render.parts.charts import bar_percent
from generator.render.parts.links import ListLink
from generator.render.parts.number_text import in_unit, plain_amount
from generator.render.village.project_bids import Tender, tenders_of
from generator.render.village.small_pictures import (
    PHOTOGRAPH,
    THUMBNAIL,
    SmallPicture,
    attachments_of,
)
from generator.render.village.thing_links import states_of

# The columns "contractor" and "budget".
_BUILDER = "施工单位"
_BUDGET = "预算"
_MAX_OTHER_WORKS = 3


class Progress(NamedTuple):
    """The price, the amount paid, and the difference either way. ``percent`` is at most 100."""

    price: AnswerLine
    paid: AnswerLine
    rest: AnswerLine
    percent: int


class ProjectStory(NamedTuple):
    """The facts about a project that come before its timeline."""

    title: str
    url: str
    state: str
    is_finished: bool
    # The other cells about the project's state, such as the clerk's remark.
    note: str
    # The date or period of the figures, and any warning that they are out of date.
    span: str
    remarks: tuple[str, ...]
    # The first and the last picture in the project's own rows.
    photographs: tuple[SmallPicture, ...]
    progress: Progress | None
    # The amounts and the builder, where neither ``progress`` nor the bids show them.
    facts: tuple[AnswerLine, ...]
    funding: Funding
    tenders: tuple[Tender, ...]
    # Whether there is a single tender, and its winner is the builder in the project's row.
    is_built_by_winner: bool
    other_works: tuple[ListLink, ...]

    @property
    def thumbnail(self) -> SmallPicture | None:
        """Return the last photograph in the size for the home page."""
        return SmallPicture(self.photographs[-1].original, *THUMBNAIL) if self.photographs else None


def project_story(village_data: VillageData, project_id: ThingId) -> ProjectStory:
    """Return the story of one project."""
    project = village_data.things.by_id[project_id]
    row = project.newest
    notes = list(states_of(project, village_data))
    state = notes.pop(0) if state_of(project.rule, row) else ""
    answer = thing_answer(village_data, project)
    progress = _progress(project)
    funding = village_data.once(funding_of, project_id)
    tenders = tuple(tenders_of(village_data, project))
    builder = row.cell(_BUILDER)
    winners = [bid.bidder for tender in tenders for bid in tender.bids if bid.is_chosen]
    is_built_by_winner = len(tenders) == 1 and winners == [builder]
    facts = list(_other_amounts(project, progress, funding))
    if builder and not is_built_by_winner:
        facts.append(AnswerLine(translate_term(_BUILDER), builder))
    # Only a tender shows that the cell names one firm, and is not a phrase such as "local craftsmen".
    other_works = _other_works(village_data, project) if is_built_by_winner else ()
    return ProjectStory(
        title=project.title,
        url=village_data.thing_url(project_id),
        state=state,
        is_finished=is_finished(project.rule, row),
        note=join_clauses(notes),
        span=answer.span if answer else row.resource.period.title,
        remarks=answer.remarks if answer else (),
        photographs=_photographs(village_data, project),
        progress=progress,
        facts=tuple(facts),
        funding=funding,
        tenders=tenders,
        is_built_by_winner=is_built_by_winner,
        other_works=other_works,
    )


def project_under_way(village_data: VillageData) -> ProjectStory | None:
    """Return the current project with the largest budget among those recorded as under construction."""
    projects = [thing for thing in current_projects(village_data) if is_under_way(thing.rule, thing.newest)]
    if not projects:
        return None
    largest = max(projects, key=lambda project: project.newest.cell(_BUDGET) or ZERO)
    return village_data.once(project_story, largest.id)


def _photographs(village_data: VillageData, project: Thing) -> tuple[SmallPicture, ...]:
    attached = {
        attachment.url: attachment for row in project.own for attachment in attachments_of(village_data, row)
    }
    pictures = [
        SmallPicture(attachment, *PHOTOGRAPH) for attachment in attached.values() if attachment.is_picture
    ]
    return (pictures[0], pictures[-1]) if len(pictures) > 1 else tuple(pictures)


def _progress(project: Thing) -> Progress | None:
    row = project.newest
    price_column = row.whole_column(project.rule)
    price = row.cell(price_column)
    paid = row.cell(project.rule.done)
    if paid is None or not price:
        return None
    if paid < price and _may_be_cancelled(project):
        return None
    price_name = translate_term(price_column)
    label = (
        _("Paid above the price ({price})").format(price=price_name) if paid > price else _("Not yet paid")
    )
    unit = row.table.schema.field_named(price_column).unit
    return Progress(
        price=AnswerLine(price_name, row.figure(price_column)),
        paid=AnswerLine(translate_term(project.rule.done), row.figure(project.rule.done)),
        rest=AnswerLine(label, in_unit(plain_amount(Decimal(abs(price - paid))), unit)),
        percent=bar_percent(min(paid, price), price),
    )


def _may_be_cancelled(project: Thing) -> bool:
    """Return whether minutes revoke a decision on an idle project, whose price may then never be due."""
    if is_under_way(project.rule, project.newest) or is_finished(project.rule, project.newest):
        return False
    return any(entry.text("result") == Result.REVOKED for entry in project.others)


def _other_amounts(project: Thing, progress: Progress | None, funding: Funding) -> Iterator[AnswerLine]:
    """Yield the amounts in the project's row that neither bar shows."""
    row, rule = project.newest, project.rule
    columns = [_BUDGET, rule.of, rule.final, rule.done]
    if progress:
        columns.remove(row.whole_column(rule))
        columns.remove(rule.done)
    if row.value("off_books") and not funding.shares:
        columns.append(row.table.schema.name_of("off_books") or "")
    for column in columns:
        if figure := row.figure(column):
            yield AnswerLine(translate_term(column), figure)


def _other_works(village_data: VillageData, project: Thing) -> tuple[ListLink, ...]:
    """Return the latest other projects that the same builder finished in this village."""
    works = [
        ListLink(other.title, "", None, village_data.thing_url(other.id))
        for other in village_data.things.by_id.values()
        if other.id != project.id
        and other.newest.cell(_BUILDER) == project.newest.cell(_BUILDER)
        and is_finished(other.rule, other.newest)
    ]
    return tuple(works[-_MAX_OTHER_WORKS:])
